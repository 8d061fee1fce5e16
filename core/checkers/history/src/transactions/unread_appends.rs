//! The order of the appends that no read returns, under snapshot isolation.
//!
//! Two transactions that append to one key must not overlap, even if nobody reads their items. Each
//! transaction has a begin and a commit, which the dependencies order. The search arranges these
//! events, orders the writers that then overlap, and repeats. If that closes a cycle, it reverses
//! the latest choice to blame (conflict-directed backjumping).

use super::dependencies::edge;
use super::versions::Versions;
use crate::graph::Graph;
use crate::verdict::Dependency::{Rw, Ww};
use crate::verdict::{Anomaly, Edge};
use crate::work_budget::BudgetExhausted;
use crate::{Value, WorkBudget};
use switchyard_sort::Sort as _;

/// The label of the edge between a transaction's begin and its commit.
const WITHIN_TRANSACTION: usize = usize::MAX;

/// An assumed order of two writers of a key.
struct Choice {
    edge: Edge,
    /// The indices of the earlier choices that rule out the opposite order, if it has been tried.
    reversed_by: Option<Vec<usize>>,
}

/// Returns `None` if some order of the unread appends is snapshot isolated, and otherwise the cycle
/// that one of the orders has. The `known` edges must have no cycle that the level forbids.
pub(super) fn find_anomaly(
    versions: &Versions,
    known: &[Edge],
    work: &mut WorkBudget,
) -> Result<Option<(Anomaly, Vec<Edge>)>, BudgetExhausted> {
    let mut writers_by_key = unread_writers(versions);
    if writers_by_key.is_empty() {
        return Ok(None);
    }

    let count = versions.committed.len();
    let mut choices: Vec<Choice> = Vec::new();
    let mut example = None;
    loop {
        let edges: Vec<_> = known.iter().chain(choices.iter().map(|choice| &choice.edge)).collect();
        let graph = predecessor_graph(count, &edges);
        let Some(mut labels) = graph.find_cycle(work)? else {
            let overlaps = order_overlaps(count, &graph, &mut writers_by_key);
            if overlaps.is_empty() {
                return Ok(None);
            }
            work.spend(overlaps.iter().map(|edge| 32 + edge.key.copy_cost()).sum())?;
            choices.extend(overlaps.into_iter().map(|edge| Choice { edge, reversed_by: None }));
            continue;
        };

        labels.retain(|&label| label != WITHIN_TRANSACTION);
        let cycle: Vec<_> = labels.iter().rev().map(|&label| edges[label].clone()).collect();
        // Without anti-dependencies some order always fits, so such a cycle is no evidence.
        match cycle.iter().filter(|edge| edge.dependency == Rw).count() {
            0 => {}
            1 => example = Some((Anomaly::GSingle, cycle)),
            _ => example = Some((Anomaly::GNonadjacent, cycle)),
        }

        let blamed = labels.iter().filter_map(|label| label.checked_sub(known.len())).collect();
        if !reverse_latest(&mut choices, blamed) {
            return Ok(example);
        }
    }
}

/// Returns each list to which several transactions appended unread items, with those transactions.
fn unread_writers<'h>(versions: &Versions<'h>) -> Vec<(&'h Value, Vec<usize>)> {
    let mut writers_by_key = Vec::new();
    for (name, key) in versions.keys.iter().filter(|(_, key)| key.is_list) {
        let writers: Vec<_> =
            key.unranked(&versions.committed).map(|(_, write)| write.writer).collect();
        if writers.len() > 1 {
            writers_by_key.push((*name, writers));
        }
    }
    writers_by_key
}

/// Returns the node of a transaction's commit. The node of its begin is its index. A depth-first
/// search starts at the highest node, and so takes the commits in the order of the history.
fn commit_node(count: usize, transaction: usize) -> usize {
    2 * count - 1 - transaction
}

/// Builds the graph that leads from each begin or commit to the events that must precede it.
fn predecessor_graph(count: usize, edges: &[&Edge]) -> Graph {
    let mut graph = Graph::new(2 * count);
    for (label, edge) in edges.iter().enumerate() {
        if edge.dependency == Rw {
            graph.add_edge(commit_node(count, edge.to), edge.from, label);
        } else {
            graph.add_edge(edge.to, commit_node(count, edge.from), label);
        }
    }
    // These edges are followed last, so that a transaction begins as late as it can.
    for transaction in 0..count {
        graph.add_edge(commit_node(count, transaction), transaction, WITHIN_TRANSACTION);
    }
    graph
}

/// Arranges the events of the acyclic `graph`, and returns an edge in the order of commits for each
/// two successive writers of a key that overlap.
fn order_overlaps(
    count: usize,
    graph: &Graph,
    writers_by_key: &mut [(&Value, Vec<usize>)],
) -> Vec<Edge> {
    let mut times = vec![0; 2 * count];
    for (time, node) in graph.reverse_postorder().into_iter().rev().enumerate() {
        times[node] = time;
    }

    let mut overlaps = Vec::new();
    for (name, writers) in writers_by_key {
        writers.order_by_key(|&writer| times[commit_node(count, writer)]);
        for (&first, &second) in writers.iter().zip(&writers[1..]) {
            if times[second] < times[commit_node(count, first)] {
                overlaps.push(edge(first, Ww, second, name));
            }
        }
    }
    overlaps
}

/// Reverses the latest of the `blamed` choices that has an untried order, and drops all later ones.
/// Returns false if none has.
fn reverse_latest(choices: &mut Vec<Choice>, mut blamed: Vec<usize>) -> bool {
    loop {
        blamed.sort_unstable();
        blamed.dedup();
        let Some(latest) = blamed.pop() else { return false };

        choices.truncate(latest + 1);
        let choice = &mut choices[latest];
        if let Some(earlier) = choice.reversed_by.take() {
            blamed.extend(earlier);
        } else {
            std::mem::swap(&mut choice.edge.from, &mut choice.edge.to);
            choice.reversed_by = Some(blamed);
            return true;
        }
    }
}
