//! The view of disk corruption.

use serde::Serialize;

/// What disks corrupted, and what came of it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DiskFigures {
    /// Entries and results that were corrupted.
    pub corrupted: u64,
    /// Corrupted entries that a peer's copy or snapshot replaced.
    pub repaired: u64,
    /// Entries that were cut off logs, from a corrupted one on.
    pub truncated: u64,
    /// Control nodes that found a corrupted entry and have not started since.
    pub down: u64,
    /// Corrupted results that workers discarded.
    pub discarded_results: u64,
    /// Tasks that were recorded as done with a corrupted result.
    pub wrong_results: u64,
    /// Safety violations.
    pub broken: u64,
}
