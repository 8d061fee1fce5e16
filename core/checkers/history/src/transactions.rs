//! Checks of isolation levels by finding dependency cycles (Adya, *Weak Consistency*, 1999;
//! Kingsbury and Alvaro, *Elle*, 2020).
//!
//! Committed transactions depend on each other: ww from the writer of a version to the writer of
//! the next, wr from the writer to a reader, and rw from a reader to the writer of the next
//! version. A cycle has no serial order, and the kinds of its edges determine which isolation
//! levels allow it. Predicates and client order are ignored, and real time counts only for
//! [`strictly_serializable`].

mod versions;
mod dependencies;
mod real_time;
mod unread_appends;
mod evidence;

pub use evidence::WriteEvidence;
pub use real_time::strictly_serializable;
pub(crate) use real_time::strictly_serializable_by_reads;

use crate::graph::Graph;
use crate::verdict::{Anomaly, Caveat, Dependency, Edge, Finding};
use crate::work_budget::BudgetExhausted;
use crate::{Error, History, Holds, Value, Verdict, WorkBudget};
use dependencies::Dependencies;
use std::collections::BTreeMap;
use versions::Versions;

/// The committed values of each key, in the store's version order.
pub type VersionOrder = BTreeMap<Value, Vec<Value>>;

/// An isolation level. Each level forbids everything that the earlier ones forbid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Isolation {
    /// Read committed, which forbids Adya's anomalies G0 and G1.
    ReadCommitted,
    /// Snapshot isolation: every dependency cycle has two consecutive anti-dependencies (Cerone and
    /// Gotsman 2016).
    Snapshot,
    /// Serializability, which forbids all dependency cycles.
    Serializable,
}

impl Anomaly {
    /// Returns the weakest isolation level that forbids this anomaly.
    pub fn weakest_forbidding_level(self) -> Isolation {
        match self {
            Self::LostUpdate | Self::GSingle | Self::GNonadjacent => Isolation::Snapshot,
            Self::WriteSkew | Self::G2 => Isolation::Serializable,
            _ => Isolation::ReadCommitted,
        }
    }
}

/// Checks an isolation level, and reports one example of each forbidden anomaly that occurs.
///
/// If `order` is `None`, the version order of a list is inferred from its reads. Registers show
/// only that a transaction's write follows what it read; if that leaves the order undetermined and
/// no anomaly is found, the verdict is unknown. Snapshot isolation also needs an order of the
/// appends that no read returns, which is searched for.
///
/// # Errors
/// Returns an error if an operation is not a transaction, a value is written twice, a read may be
/// of both a write and the initial value, or a write is missing from `order`.
pub fn check(
    history: &History,
    order: Option<&VersionOrder>,
    level: Isolation,
    work: WorkBudget,
) -> Result<Verdict, Error> {
    let versions = Versions::new(history, order)?;
    let (mut dependencies, mut search_result) = search(history, &versions, level, work);
    let is_forbidden = |anomaly: Anomaly| anomaly.weakest_forbidding_level() <= level;
    if level == Isolation::Snapshot
        && search_result.is_ok()
        && !dependencies.anomalies.keys().copied().any(is_forbidden)
    {
        let mut work = plus_linear_pass_cost(history, work);
        search_result = unread_appends::find_anomaly(&versions, &dependencies.edges, &mut work)
            .map(|found| dependencies.anomalies.extend(found));
    }
    Ok(build_verdict(dependencies.findings(is_forbidden), search_result, versions.is_order_partial))
}

/// Checks snapshot isolation, but leaves the appends that no read returns unordered, as Maelstrom's
/// checker does.
pub(crate) fn snapshot_isolated_by_reads(
    history: &History,
    work: WorkBudget,
) -> Result<Verdict, Error> {
    let versions = Versions::new(history, None)?;
    let (dependencies, search_result) = search(history, &versions, Isolation::Snapshot, work);
    Ok(build_verdict(
        dependencies.findings(|anomaly| anomaly.weakest_forbidding_level() <= Isolation::Snapshot),
        search_result,
        versions.is_order_partial,
    ))
}

/// Checks read uncommitted (Adya's PL-1): writes do not interleave (G0), and reads return only
/// written values, without duplicates.
///
/// # Errors
/// Returns an error in the same cases as [`check`].
pub fn read_uncommitted(history: &History, work: WorkBudget) -> Result<Verdict, Error> {
    let versions = Versions::new(history, None)?;
    let (dependencies, search_result) = search(history, &versions, Isolation::ReadCommitted, work);
    // Reads of a list that disagree are allowed here, and hide the order of its versions.
    let is_order_partial = versions.is_order_partial
        || dependencies.anomalies.contains_key(&Anomaly::IncompatibleOrder);
    Ok(build_verdict(
        dependencies.findings(|anomaly| matches!(anomaly, Anomaly::G0 | Anomaly::Duplicate)),
        search_result,
        is_order_partial,
    ))
}

fn search(
    history: &History,
    versions: &Versions,
    level: Isolation,
    work: WorkBudget,
) -> (Dependencies, Result<(), BudgetExhausted>) {
    let mut dependencies = Dependencies::default();
    let mut work = plus_linear_pass_cost(history, work);
    let search_result = dependencies
        .collect(history, versions, &mut work)
        .and_then(|()| record_cycle_anomalies(history, &mut dependencies, level, &mut work));
    (dependencies, search_result)
}

/// Adds to `work` the cost of the linear passes over the history, so that the caller's budget
/// limits only the search.
fn plus_linear_pass_cost(history: &History, work: WorkBudget) -> WorkBudget {
    /// The maximum graph-processing cost of an access that has few edges.
    const ACCESS_COST: u64 = 256;
    let accesses: usize =
        history.operations.iter().map(|operation| operation.accesses().len()).sum();
    WorkBudget(work.0.saturating_add(ACCESS_COST * accesses as u64))
}

fn build_verdict(
    findings: Vec<Finding>,
    search_result: Result<(), BudgetExhausted>,
    is_order_partial: bool,
) -> Verdict {
    let mut verdict = Verdict::from_findings(Ok(findings));
    verdict.caveat = match search_result {
        Err(BudgetExhausted) => Some(Caveat::OutOfWork),
        // `VersionsOpen` means that the version order is undetermined.
        Ok(()) => (is_order_partial && verdict.holds == Holds::Yes).then_some(Caveat::VersionsOpen),
    };
    if verdict.holds == Holds::Yes && verdict.caveat.is_some() {
        verdict.holds = Holds::Unknown;
    }
    verdict
}

fn record_cycle_anomalies(
    history: &History,
    dependencies: &mut Dependencies,
    level: Isolation,
    work: &mut WorkBudget,
) -> Result<(), BudgetExhausted> {
    use Dependency::{Rw, Wr, Ww};
    let count = history.operations.len();
    let edges = &dependencies.edges;
    let graph = |kinds: &[Dependency]| {
        let mut graph = Graph::new(count);
        for (edge_index, edge) in edges.iter().enumerate() {
            if kinds.contains(&edge.dependency) {
                graph.add_edge(edge.from, edge.to, edge_index);
            }
        }
        graph
    };
    let mut record = |anomaly, cycle: Option<Vec<usize>>| {
        let cycle = cycle.map(|cycle| {
            (anomaly, cycle.into_iter().map(|edge_index| edges[edge_index].clone()).collect())
        });
        let is_found = cycle.is_some();
        dependencies.anomalies.extend(cycle);
        is_found
    };

    let flow_graph = graph(&[Ww, Wr]);
    record(Anomaly::G0, graph(&[Ww]).find_cycle(work)?);
    let is_circular = record(Anomaly::G1c, flow_graph.find_cycle(work)?);

    // Read committed allows every cycle with an anti-dependency, and the search for those is not
    // linear.
    if level == Isolation::ReadCommitted {
        return Ok(());
    }

    let full_graph = graph(&[Ww, Wr, Rw]);
    let components = full_graph.components();
    let in_cycle =
        |edge: &Edge| edge.dependency == Rw && components[edge.from] == components[edge.to];
    let candidates: Vec<_> =
        (0..edges.len()).filter(|&edge_index| in_cycle(&edges[edge_index])).collect();

    record(Anomaly::WriteSkew, write_skew(edges, &candidates));
    record(Anomaly::G2, close_cycle(&full_graph, edges, &candidates, work)?);
    if !record(Anomaly::GSingle, close_cycle(&flow_graph, edges, &candidates, work)?)
        && !is_circular
    {
        record(Anomaly::GNonadjacent, doubled_graph(count, edges).find_cycle(work)?);
    }
    Ok(())
}

/// Finds a cycle that consists of one of the `candidates` edges and a return path through `graph`.
fn close_cycle(
    graph: &Graph,
    edges: &[Edge],
    candidates: &[usize],
    work: &mut WorkBudget,
) -> Result<Option<Vec<usize>>, BudgetExhausted> {
    let components = graph.components();
    for &edge_index in candidates {
        if let Some(return_path) = graph.shortest_path(
            (edges[edge_index].to, edges[edge_index].from),
            &components,
            work,
        )? {
            return Ok(Some([vec![edge_index], return_path].concat()));
        }
    }
    Ok(None)
}

fn write_skew(edges: &[Edge], candidates: &[usize]) -> Option<Vec<usize>> {
    // Two keys for each pair are enough: one of them differs from any third.
    let mut between: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    candidates.iter().find_map(|&edge_index| {
        let edge = &edges[edge_index];
        let recorded = between.entry((edge.from, edge.to)).or_default();
        if recorded.len() < 2 && recorded.iter().all(|&other| edges[other].key != edge.key) {
            recorded.push(edge_index);
        }
        let reverse_edge = between
            .get(&(edge.to, edge.from))?
            .iter()
            .find(|&&reverse_edge| edges[reverse_edge].key != edge.key)?;
        Some(vec![*reverse_edge, edge_index])
    })
}

/// Builds a graph whose cycles have no two consecutive anti-dependencies. Each transaction has two
/// nodes: anti-dependencies lead to the second, and none leaves it.
fn doubled_graph(count: usize, edges: &[Edge]) -> Graph {
    let mut graph = Graph::new(2 * count);
    for (edge_index, edge) in edges.iter().enumerate() {
        if edge.dependency == Dependency::Rw {
            graph.add_edge(edge.from, count + edge.to, edge_index);
        } else {
            graph.add_edge(edge.from, edge.to, edge_index);
            graph.add_edge(count + edge.from, edge.to, edge_index);
        }
    }
    graph
}
