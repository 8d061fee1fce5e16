//! Strict serializability: no cycle of dependencies and real time (Elle's `-realtime` anomalies).
//!
//! A transaction precedes every transaction that is called after its response, which can mean n²
//! edges. To avoid that, each call is also a node, with an edge to its transaction and one to the
//! next call. A transaction then needs only one edge, to the first call after its response.

use super::dependencies::Dependencies;
use super::versions::Versions;
use super::{Isolation, build_verdict, close_cycle, plus_linear_pass_cost, record_cycle_anomalies};
use crate::graph::Graph;
use crate::verdict::Dependency::{self, Rw, Wr, Ww};
use crate::verdict::{Anomaly, Edge, Finding};
use crate::work_budget::BudgetExhausted;
use crate::{Error, History, Operation, Verdict, WorkBudget};

/// The label of every real-time edge.
const REAL_TIME: usize = usize::MAX;

/// Checks strict serializability. This takes nearly linear time if the history satisfies it.
///
/// A cycle that needs real time is the first finding; see [`Finding::real_time_edges`]. The others
/// break serializability itself.
///
/// # Errors
/// Returns an error in the same cases as [`super::check`].
pub fn strictly_serializable(history: &History, work: WorkBudget) -> Result<Verdict, Error> {
    let mut versions = Versions::new(history, None)?;
    versions.add_real_time_order(history);
    Ok(judge(history, &versions, work))
}

/// Checks strict serializability, but infers a register's version order from reads alone, as
/// Maelstrom's checker does.
pub(crate) fn strictly_serializable_by_reads(
    history: &History,
    work: WorkBudget,
) -> Result<Verdict, Error> {
    Ok(judge(history, &Versions::new(history, None)?, work))
}

fn judge(history: &History, versions: &Versions, work: WorkBudget) -> Verdict {
    let mut dependencies = Dependencies::default();
    let mut work = plus_linear_pass_cost(history, work);
    let mut cycle_finding = None;
    let searched = dependencies.collect(history, versions, &mut work).and_then(|()| {
        cycle_finding = find_cycle(history, &versions.committed, &dependencies.edges, &mut work)?;
        if cycle_finding.is_some() {
            // The verdict is already certain, so running out of work for further findings is
            // harmless.
            _ = record_cycle_anomalies(
                history,
                &mut dependencies,
                Isolation::Serializable,
                &mut WorkBudget(work.0 / 2),
            );
        }
        Ok(())
    });
    let mut findings = dependencies.findings(|_| true);
    if let Some(cycle_finding) = cycle_finding
        .filter(|cycle_finding| findings.is_empty() || !cycle_finding.real_time_edges().is_empty())
    {
        findings.insert(0, cycle_finding);
    }
    build_verdict(findings, searched, versions.is_order_partial)
}

/// Finds a cycle with as few anti-dependencies as the work budget allows.
fn find_cycle(
    history: &History,
    committed: &[bool],
    edges: &[Edge],
    work: &mut WorkBudget,
) -> Result<Option<Finding>, BudgetExhausted> {
    let operations = &history.operations;
    let with_edges = |mut graph: Graph, kinds: &[Dependency]| {
        for (edge_index, edge) in edges.iter().enumerate() {
            if kinds.contains(&edge.dependency) {
                graph.add_edge(edge.from, edge.to, edge_index);
            }
        }
        graph
    };
    // Information flows along write-write and write-read dependencies. `Rw` is an anti-dependency.
    let flow_graph = with_edges(real_time_graph(history, committed), &[Ww, Wr]);
    let full_graph = with_edges(flow_graph.clone(), &[Rw]);

    let components = full_graph.components();
    // Real time alone has no cycle.
    let mut candidates: Vec<_> = (0..edges.len())
        .filter(|&i| components[edges[i].from] == components[edges[i].to])
        .collect();
    if candidates.is_empty() {
        return Ok(None);
    }

    // The edge that leads furthest back in time is the likeliest fault, and has the shortest return
    // path.
    candidates.sort_by_cached_key(|&edge_index| {
        let from = &operations[edges[edge_index].from];
        let to = &operations[edges[edge_index].to];
        to.answered.unwrap_or(i64::MAX).saturating_sub(from.called)
    });
    let any_cycle = close_cycle(&full_graph, edges, &candidates[..1], work)?;

    let flow_components = flow_graph.components();
    let circular = candidates.iter().find(|&&i| {
        edges[i].dependency != Rw && flow_components[edges[i].from] == flow_components[edges[i].to]
    });
    let candidates =
        circular.copied().map_or_else(|| anti_dependencies(edges, candidates.clone()), |i| vec![i]);
    let simplest_cycle =
        close_cycle(&flow_graph, edges, &candidates, &mut WorkBudget(work.0 / 2)).ok().flatten();

    Ok(simplest_cycle.or(any_cycle).map(|edge_indices| {
        let edges = shorten_cycle(
            operations,
            &edge_indices.iter().filter_map(|&i| edges.get(i)).collect::<Vec<_>>(),
        );
        Finding::Anomaly { anomaly: anomaly(&edges), edges }
    }))
}

fn anti_dependencies(edges: &[Edge], mut edge_indices: Vec<usize>) -> Vec<usize> {
    edge_indices.retain(|&edge_index| edges[edge_index].dependency == Rw);
    edge_indices
}

/// Builds the real-time graph, whose nodes are the transactions followed by their calls. A
/// transaction without a response precedes nothing.
fn real_time_graph(history: &History, committed: &[bool]) -> Graph {
    let operations = &history.operations;
    let count = history.operations.len();
    let mut graph = Graph::new(2 * count);
    let mut latest = vec![None::<usize>; history.clients.len()];
    for (index, operation) in operations.iter().enumerate() {
        if index > 0 {
            graph.add_edge(count + index - 1, count + index, REAL_TIME);
        }
        if committed[index] {
            graph.add_edge(count + index, index, REAL_TIME);
            // A response and a call at the same instant are ordered only if they belong to the same
            // client.
            if let Some(before) = latest[operation.client]
                && operations[before].answered == Some(operation.called)
            {
                graph.add_edge(before, index, REAL_TIME);
            }
        }

        if operation.answer().is_some() {
            latest[operation.client] = Some(index);
            let next = operations.partition_point(|other| !operation.precedes(other));
            if next < count {
                graph.add_edge(index, count + next, REAL_TIME);
            }
        }
    }
    graph
}

/// Removes from `cycle` the dependencies that a real-time edge can bypass. The first dependency is
/// always kept.
fn shorten_cycle(operations: &[Operation], cycle: &[&Edge]) -> Vec<Edge> {
    // For each position, the latest call from there on. The cycle ends where it began.
    let call = |position: usize| operations[cycle[position % cycle.len()].from].called;
    let mut latest: Vec<_> = (0..=cycle.len()).map(call).collect();
    for position in (0..cycle.len()).rev() {
        latest[position] = latest[position].max(latest[position + 1]);
    }

    let mut shortened = Vec::new();
    let mut position = 0;
    while let Some(&edge) = cycle.get(position) {
        shortened.push(edge.clone());
        let answered = operations[edge.to].answered.unwrap_or(i64::MAX);
        position = (position + 1)
            .max(latest.partition_point(|&called| called > answered).saturating_sub(1));
    }
    shortened
}

/// Classifies a cycle by Adya's anomalies: only write-write edges (G0), write-read edges too (G1c),
/// one anti-dependency (G-single), or several (G2).
fn anomaly(edges: &[Edge]) -> Anomaly {
    let count = |kind| edges.iter().filter(|edge| edge.dependency == kind).count();
    match (count(Rw), count(Wr)) {
        (0, 0) => Anomaly::G0,
        (0, _) => Anomaly::G1c,
        (1, _) => Anomaly::GSingle,
        _ => Anomaly::G2,
    }
}
