//! Links to a student's code and to a failing run.
//!
//! A link holds the recorded run, so that the page can show it without running any code, and
//! whatever the program's language is.

use crate::{Failure, Stage, limits};
use serde::{Deserialize, Serialize};
use switchyard_base::packing::{pack, unpack};

/// The start of the fragment of such a link. The digit is the version of the format.
pub const LINK_PREFIX: &str = "r1.";

/// The content of a link.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SharedRaft {
    /// The stage that is selected.
    pub stage: Stage,
    /// The JavaScript source, unless the program is written in another language.
    pub source: Option<String>,
    /// The failing run, if there is one.
    pub failure: Option<Failure>,
}

impl SharedRaft {
    /// Returns the fragment of the link, without its `#`. Returns `None` if the content is too
    /// large for a link.
    pub fn encode(&self) -> Option<String> {
        let json = serde_json::to_vec(self).ok()?;
        let fragment = format!("{LINK_PREFIX}{}", pack(&json));
        Self::decode(&fragment).map(|_| fragment)
    }

    /// Reads a fragment. Returns `None` if it is of another kind, damaged or too large.
    pub fn decode(fragment: &str) -> Option<Self> {
        let json = unpack(fragment.strip_prefix(LINK_PREFIX)?).ok()?;
        let shared: Self = serde_json::from_str(&json).ok()?;

        if shared.source.as_ref().is_some_and(|source| source.len() > limits::SOURCE_BYTES) {
            return None;
        }
        if let Some(failure) = &shared.failure {
            let has_node = failure.node.is_none_or(|node| node < failure.run.nodes.len());
            if !has_node || !failure.run.is_well_formed() {
                return None;
            }
        }
        Some(shared)
    }
}
