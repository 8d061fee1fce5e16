//! The view of disk corruption.

use serde::Serialize;

/// Counts of disk corruptions and their consequences.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(rename = "DiskFigures"))]
pub struct DiskMetrics {
    /// Entries and results that were corrupted.
    pub corrupted: u64,
    /// Corrupted entries that a peer's copy or snapshot replaced.
    pub repaired: u64,
    /// Entries that were truncated from logs, starting at a corrupted entry.
    pub truncated: u64,
    /// Control nodes that found a corrupted entry and have not started since.
    pub down: u64,
    /// Corrupted results that workers discarded.
    pub discarded_results: u64,
    /// Tasks that were recorded as done with a corrupted result.
    pub wrong_results: u64,
    /// The number of safety violations.
    #[serde(rename = "broken")]
    pub violations: u64,
}
