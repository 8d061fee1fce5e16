//! Writes each kube-scheduler placement as a text "funnel": how many nodes passed each filter and
//! why the others failed, how each plugin scored the remaining nodes, and which node was chosen.
//!
//! The `World` discards old decisions, so they must be written periodically during the run.

use super::text_table::{Column, TextTable};
use std::io::{self, Write};
use switchyard_algorithms::kube::{Outcome, Reason, Rejection};
use switchyard_base::ids::{NodeId, Seq};
use switchyard_base::order::Sort as _;
use switchyard_trace::trace::{DecisionCandidate, Event, EventKind, Sink};
use switchyard_world::view::{FunnelNode, FunnelView};
use switchyard_world::world::World;

/// The maximum number of scored nodes that are listed for one decision.
const NODES_MAX: usize = 20;
/// The maximum number of rejected nodes that are named for one filter.
const NAMED_MAX: usize = 6;

/// An event sink that collects placement decisions and writes each once.
#[derive(Default)]
pub struct FunnelWriter {
    /// Decisions that may have a funnel and have not been written yet.
    unwritten: Vec<Event>,
    written_count: u64,
    /// The number of decisions that the `World` discarded before they could be written.
    discarded_count: u64,
}

impl Sink for FunnelWriter {
    fn emit(&mut self, event: Event, _candidates: &[DecisionCandidate]) {
        if decision_target(&event.kind).is_some() {
            self.unwritten.push(event);
        }
    }
}

/// The kind of object that a decision places.
enum DecisionTarget {
    Container,
    Task,
}

fn decision_target(kind: &EventKind) -> Option<DecisionTarget> {
    match kind {
        EventKind::ContainerPlaced { .. } | EventKind::ContainerUnplaced { .. } => {
            Some(DecisionTarget::Container)
        }
        EventKind::TaskAssigned { .. } => Some(DecisionTarget::Task),
        _ => None,
    }
}

impl FunnelWriter {
    /// Writes the decisions collected since the last call. Decisions by other policies have no
    /// funnel and are skipped.
    ///
    /// # Errors
    /// Returns an error if writing to `out` fails.
    pub fn write_pending(&mut self, world: &World, out: &mut impl Write) -> io::Result<()> {
        let first = world.explainable_placements().next();
        for event in std::mem::take(&mut self.unwritten) {
            match world.placement_explanation(event.seq) {
                Some(funnel) => {
                    if self.written_count > 0 {
                        writeln!(out)?;
                    }
                    self.written_count += 1;
                    write_funnel(world, &event, &funnel, out)?;
                }
                None => {
                    self.discarded_count +=
                        u64::from(first.is_some_and(|first: Seq| event.seq < first))
                }
            }
        }
        Ok(())
    }

    /// Writes a closing note if there were no funnels, or if some were discarded before they could
    /// be written.
    ///
    /// # Errors
    /// Returns an error if writing to `out` fails.
    pub fn finish(&self, out: &mut impl Write) -> io::Result<()> {
        match (self.written_count, self.discarded_count) {
            (0, 0) => writeln!(out, "no placement by the kube-scheduler's rules"),
            (_, 0) => Ok(()),
            (_, count) => writeln!(out, "\n{count} more: too many at one moment to keep them all"),
        }
    }
}

fn write_funnel(
    world: &World,
    event: &Event,
    funnel: &FunnelView,
    out: &mut impl Write,
) -> io::Result<()> {
    let node_name = |id: NodeId| world.node_name(id);
    let (subject, attempt) = match event.kind {
        EventKind::ContainerPlaced { container, attempt, .. } => {
            (world.container_name(container), attempt)
        }
        EventKind::ContainerUnplaced { container, .. } => (world.container_name(container), 0),
        EventKind::TaskAssigned { task, attempt, .. } => (Some(world.task_name(task)), attempt),
        _ => (None, 0),
    };
    let subject = subject.unwrap_or_default();
    write!(out, "{} {} {subject}", event.at, event.seq)?;
    match (funnel.chosen, &funnel.pending) {
        (Some(chosen), _) => write!(out, " goes to {}, attempt {attempt}", node_name(chosen))?,
        (None, Some(pending)) => write!(out, " waits: {pending}")?,
        (None, None) => write!(out, " waits")?,
    }
    writeln!(out)?;

    let mut table = TextTable::new(&[Column::name(22), Column::right(5), Column::left(0).gap(2)]);
    table.row(&[&"  nodes", &funnel.looked_at]);
    // Each stage is one filter. `out` counts the nodes that it ruled out, and `left` those that
    // remain.
    for stage in funnel.stages.iter().filter(|stage| stage.out > 0) {
        let is_rejected_by_stage = |candidate: &&FunnelNode| match &candidate.outcome {
            Outcome::Rejected(reasons) => {
                reasons.first().is_some_and(|first| first.filter == stage.filter)
            }
            _ => false,
        };
        let mut rejections: Vec<String> = Vec::new();
        for candidate in funnel.nodes.iter().filter(is_rejected_by_stage).take(NAMED_MAX) {
            let Outcome::Rejected(reasons) = &candidate.outcome else { continue };
            rejections.extend(reasons.first().map(|first| {
                format!("{}: {}", node_name(candidate.node), describe_rejection(first))
            }));
        }
        if stage.out as usize > NAMED_MAX {
            rejections.push(format!("and {} more", stage.out as usize - NAMED_MAX));
        }
        let note = format!("-{}  {}", stage.out, rejections.join("; "));
        table.row(&[&format!("  {:?}", stage.filter), &stage.left, &note]);
    }
    write!(out, "{table}")?;
    write_scores(world, funnel, out)
}

/// Writes a row for each scored node, the chosen one first and the rest by descending total, with a
/// column for each plugin.
fn write_scores(world: &World, funnel: &FunnelView, out: &mut impl Write) -> io::Result<()> {
    let scored = funnel.nodes.iter().filter_map(|candidate| match &candidate.outcome {
        Outcome::Scored { plugins, total } => Some((candidate.node, plugins, *total)),
        _ => None,
    });
    let mut rows: Vec<_> = scored.collect();
    if rows.is_empty() {
        return Ok(());
    }
    rows.order_by_key(|(node, _, total)| (Some(*node) != funnel.chosen, -total));

    let mut table = TextTable::new(&[Column::name(22), Column::right(5), Column::right(16).gap(2)]);
    let headings = funnel.plugins.iter().map(|(plugin, weight)| format!("{plugin:?} x{weight}"));
    table.labelled_row("  scored", ["total".to_owned()].into_iter().chain(headings));
    for (node, scores, total) in rows.iter().take(NODES_MAX) {
        let mut cells = vec![total.to_string()];
        for (plugin, _) in &funnel.plugins {
            cells.push(match scores.iter().find(|score| score.plugin == *plugin) {
                Some(score) => format!("{} -> {}", score.normalized, score.weighted),
                None => "0".to_owned(),
            });
        }
        let mark = if Some(*node) == funnel.chosen { "*" } else { "" };
        table.labelled_row(&format!("    {}{mark}", world.node_name(*node)), cells);
    }
    write!(out, "{table}")?;

    if rows.len() > NODES_MAX {
        writeln!(out, "    and {} more", rows.len() - NODES_MAX)?;
    }
    if funnel.ties > 1 {
        writeln!(out, "    {} have the largest total", funnel.ties)?;
    }
    Ok(())
}

/// Describes why a node was rejected, with resource amounts in the scenario's units.
fn describe_rejection(rejection: &Rejection) -> String {
    match &rejection.reason {
        Reason::Insufficient { resource, asked: requested, free, allocatable } => {
            // The amounts are stored in thousandths.
            let [requested, free, allocatable] =
                [requested, free, allocatable].map(|amount| *amount as f64 / 1_000.0);
            format!("{resource}: {requested} asked, {free} free of {allocatable}")
        }
        other => other.to_string(),
    }
}
