//! Strict serializability: no cycle of dependencies and real time (Elle's `-realtime` anomalies).
//!
//! A transaction precedes all that are called after its answer, which can be n² edges. So each call is a node too, with an
//! edge to its transaction and one to the next call, and a transaction has one edge, to the first call after its answer.

use super::dependencies::Dependencies;
use super::versions::Versions;
use super::{Isolation, close_cycle, cycles, verdict, with_pass_budget};
use crate::graph::Graph;
use crate::verdict::Dependency::{self, Rw, Wr, Ww};
use crate::verdict::{Anomaly, Edge, Finding};
use crate::work::Exhausted;
use crate::{Error, History, Operation, Verdict, Work};

/// The number of every edge of real time.
const REAL_TIME: usize = usize::MAX;

/// Judges strict serializability, in time that is nearly linear where it holds.
///
/// A cycle that needs real time is the first finding; see [`Finding::real_time`]. The others break serializability itself.
///
/// # Errors
/// As [`super::check`].
pub fn strictly_serializable(history: &History, work: Work) -> Result<Verdict, Error> {
    let mut versions = Versions::new(history, None)?;
    versions.follow_real_time(history);
    Ok(judge(history, &versions, work))
}

/// The same for a checker that learns the order of a register's versions from reads alone, as Maelstrom's does.
pub(crate) fn strictly_serializable_by_reads(history: &History, work: Work) -> Result<Verdict, Error> {
    Ok(judge(history, &Versions::new(history, None)?, work))
}

fn judge(history: &History, versions: &Versions, work: Work) -> Verdict {
    let mut found = Dependencies::default();
    let mut work = with_pass_budget(history, work);
    let mut timed = None;
    let searched = found.collect(history, versions, &mut work).and_then(|()| {
        timed = cycle(history, &versions.committed, &found.edges, &mut work)?;
        if timed.is_some() {
            // The verdict is certain, and more findings are a courtesy.
            _ = cycles(history, &mut found, Isolation::Serializable, &mut Work(work.0 / 2));
        }
        Ok(())
    });
    let mut findings = found.findings(|_| true);
    if let Some(timed) = timed.filter(|timed| findings.is_empty() || !timed.real_time().is_empty()) {
        findings.insert(0, timed);
    }
    verdict(findings, searched, versions.is_order_partial)
}

/// A cycle with as few anti-dependencies as the work lets it find.
fn cycle(history: &History, committed: &[bool], edges: &[Edge], work: &mut Work) -> Result<Option<Finding>, Exhausted> {
    let operations = &history.operations;
    let with = |mut graph: Graph, kinds: &[Dependency]| {
        let chosen = edges.iter().enumerate().filter(|(_, edge)| kinds.contains(&edge.dependency));
        chosen.for_each(|(number, edge)| graph.add(edge.from, edge.to, number));
        graph
    };
    let flow = with(real_time(history, committed), &[Ww, Wr]);
    let all = with(flow.clone(), &[Rw]);
    let components = all.components();
    // Real time alone has no cycle.
    let mut suspects: Vec<_> =
        (0..edges.len()).filter(|&it| components[edges[it].from] == components[edges[it].to]).collect();
    if suspects.is_empty() {
        return Ok(None);
    }
    // The edge that leads furthest back in time is the likeliest fault, and has the shortest way back.
    suspects.sort_by_cached_key(|&number| {
        let from = &operations[edges[number].from];
        let to = &operations[edges[number].to];
        to.answered.unwrap_or(i64::MAX).saturating_sub(from.called)
    });
    let any = close_cycle(&all, edges, &suspects[..1], work)?;
    let parts = flow.components();
    let circular =
        suspects.iter().find(|&&it| edges[it].dependency != Rw && parts[edges[it].from] == parts[edges[it].to]);
    let suspects = circular.copied().map_or_else(|| anti_dependencies(edges, suspects.clone()), |it| vec![it]);
    let fewest = close_cycle(&flow, edges, &suspects, &mut Work(work.0 / 2)).ok().flatten();
    Ok(fewest.or(any).map(|numbers| {
        let edges = shorten_cycle(operations, &numbers.iter().filter_map(|&it| edges.get(it)).collect::<Vec<_>>());
        Finding::Anomaly { anomaly: anomaly(&edges), edges }
    }))
}

fn anti_dependencies(edges: &[Edge], mut numbers: Vec<usize>) -> Vec<usize> {
    numbers.retain(|&number| edges[number].dependency == Rw);
    numbers
}

/// The transactions, and after them their calls. One without an answer precedes nothing.
fn real_time(history: &History, committed: &[bool]) -> Graph {
    let operations = &history.operations;
    let count = history.operations.len();
    let mut graph = Graph::new(2 * count);
    let mut latest = vec![None::<usize>; history.clients.len()];
    for (index, operation) in operations.iter().enumerate() {
        if index > 0 {
            graph.add(count + index - 1, count + index, REAL_TIME);
        }
        if committed[index] {
            graph.add(count + index, index, REAL_TIME);
            // An answer and a call at one instant are in order only where they are one client's.
            let before = latest[operation.client].filter(|&it| operations[it].answered == Some(operation.called));
            before.into_iter().for_each(|before| graph.add(before, index, REAL_TIME));
        }
        if operation.answer().is_some() {
            latest[operation.client] = Some(index);
            let next = operations.partition_point(|other| !operation.precedes(other));
            if next < count {
                graph.add(index, count + next, REAL_TIME);
            }
        }
    }
    graph
}

/// The dependencies of a cycle without those that real time leaps over. The first stays.
fn shorten_cycle(operations: &[Operation], cycle: &[&Edge]) -> Vec<Edge> {
    // For each place, the latest call from there on; the cycle ends where it began.
    let call = |place: usize| operations[cycle[place % cycle.len()].from].called;
    let mut latest: Vec<_> = (0..=cycle.len()).map(call).collect();
    (0..cycle.len()).rev().for_each(|place| latest[place] = latest[place].max(latest[place + 1]));
    let mut kept = Vec::new();
    let mut place = 0;
    while let Some(&edge) = cycle.get(place) {
        kept.push(edge.clone());
        let answered = operations[edge.to].answered.unwrap_or(i64::MAX);
        place = (place + 1).max(latest.partition_point(|&called| called > answered).saturating_sub(1));
    }
    kept
}

fn anomaly(edges: &[Edge]) -> Anomaly {
    let count = |kind| edges.iter().filter(|edge| edge.dependency == kind).count();
    match (count(Rw), count(Wr)) {
        (0, 0) => Anomaly::G0,
        (0, _) => Anomaly::G1c,
        (1, _) => Anomaly::GSingle,
        _ => Anomaly::G2,
    }
}
