//! The section of the text summary on data corruption.

use std::fmt::{Result, Write as _};
use switchyard_world::view::{DiskMetrics, View};

pub(super) fn write_disks(out: &mut String, view: &View) -> Result {
    let Some(metrics) = view.metrics.disks else { return Ok(()) };
    let DiskMetrics {
        corrupted,
        repaired: repaired_entries,
        truncated: truncated_entries,
        down: nodes_down,
        discarded_results,
        wrong_results,
        ..
    } = metrics;
    writeln!(
        out,
        "disks: {corrupted} corrupted; entries: {repaired_entries} repaired, {truncated_entries} truncated; nodes down: {nodes_down}"
    )?;
    writeln!(out, "corrupted results: {discarded_results} discarded, {wrong_results} accepted\n")
}
