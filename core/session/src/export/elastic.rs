//! The section of the text summary on autoscalers, sharded data and node costs.

use super::summary::format_seconds;
use std::fmt::{Result, Write as _};
use switchyard_world::view::{
    AutoscalerView, BillLine, CpuRecommendation, PoolMetrics, ShardMetrics, View,
};

/// Writes the section if the run has metrics on elasticity (scaling and shard movement).
pub(super) fn write_elastic(out: &mut String, view: &View) -> Result {
    let Some(elastic) = &view.metrics.elastic else { return Ok(()) };
    for AutoscalerView { name, replicas, peak, changes, reversals, cpu } in &elastic.autoscalers {
        writeln!(
            out,
            "autoscaler {name:.20}: replicas {replicas}, peak {peak}; changes {changes}, reversals {reversals}"
        )?;
        if let Some(CpuRecommendation { target, lower, upper }) = cpu {
            writeln!(
                out,
                "  recommended CPU request: {target:.3} (bounds {lower:.3} to {upper:.3})"
            )?;
        }
    }
    if let Some(PoolMetrics { nodes, peak, added, removed, replaced, reclaimed }) = elastic.pools {
        writeln!(
            out,
            "pools: nodes {nodes}, peak {peak}; added {added}, removed {removed}, replaced {replaced}, reclaimed {reclaimed}"
        )?;
    }
    if let Some(shards @ ShardMetrics { moved, pending, aborted, under_replicated, lost, .. }) =
        elastic.data
    {
        let percent = shards.moved_share * 100.0;
        writeln!(
            out,
            "data moved: {moved:.1} ({percent:.2} % of all); shard replicas to move {pending}, aborted {aborted}"
        )?;
        let ShardMetrics { failed_reads, misdirected, .. } = shards;
        writeln!(
            out,
            "  shards under-replicated {under_replicated}, lost {lost}; reads failed {failed_reads}, misdirected {misdirected}"
        )?;
    }
    writeln!(out, "\n{:<20}{:>12}{:>16}{:>12}", "bill", "node hours", "price per hour", "amount")?;
    for BillLine { pool, hours, price } in &elastic.bill.lines {
        let name = if pool.is_empty() { "fixed nodes" } else { pool };
        writeln!(out, "{name:<20.19}{hours:>12.4}{price:>16.4}{:>12.2}", hours * price)?;
    }
    write!(out, "{:<20}{:>12.4}{:>28.2}", "total", elastic.bill.node_hours, elastic.bill.total)?;
    if let Some(p99) = view.metrics.p99() {
        write!(out, "  at a p99 of {}", format_seconds(p99))?;
    }
    writeln!(out, "\n")
}
