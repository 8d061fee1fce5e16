//! What nodes keep on their disks, and what they do about a disk that returns something else than was written.

use crate::trace::Checksums;
use serde::{Deserialize, Serialize};

/// How the nodes of a replicated control plane and their workers use their disks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Disks {
    /// What a node does about corrupted data, which it reads when it restarts.
    pub checksums: Checksums,
    /// Workers keep the result of a task on disk until it is acknowledged, and report it again after a crash.
    pub results: bool,
}
