//! Disk settings: checksums and durable results.

use serde::{Deserialize, Serialize};
use switchyard_trace::trace::ChecksumPolicy;

/// Disk settings of control nodes and workers, for a replicated control plane.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Disks {
    /// Checksum policy: a node's reaction to corrupted data, which it reads when it restarts.
    pub checksums: ChecksumPolicy,
    /// Durable results: whether a worker keeps a task's result on disk until it is acknowledged,
    /// and reports it again after a crash.
    pub results: bool,
}
