//! The result of a model check, as plain data: the laboratory makes it, and its page shows it without the core.

use crate::Text;
use serde::{Deserialize, Serialize};

/// What a walk through all states found.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Exploration {
    /// Distinct states.
    pub states: u64,
    /// Steps that were taken.
    pub transitions: u64,
    /// The longest of the shortest paths.
    pub depth: u32,
    /// True when no state is left out.
    pub complete: bool,
    /// What came of each property.
    pub properties: Vec<Outcome>,
}

/// What came of one property.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Outcome {
    /// The property.
    pub name: Text,
    /// `always`, `sometimes` or `eventually`.
    pub expect: String,
    /// None while the states that were left out could decide it.
    pub holds: Option<bool>,
    /// The length of the path in `text`.
    pub steps: usize,
    /// A shortest counterexample, or for `sometimes` an example, as a scenario.
    pub text: Option<String>,
}
