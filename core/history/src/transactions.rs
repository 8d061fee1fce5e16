//! Isolation by cycles (Adya, *Weak Consistency*, 1999; Kingsbury and Alvaro, *Elle*, 2020).
//!
//! Committed transactions depend on each other: ww from the writer of a version to the writer of the next, wr from the
//! writer to a reader, rw from a reader to the writer of the next. A cycle has no serial order, and its kinds of edges
//! say which levels of isolation allow it. Predicates and each client's order are left out; real time
//! counts only for [`strictly_serializable`].

mod versions;
mod dependencies;
mod real_time;
mod evidence;

#[doc(hidden)]
pub use evidence::WriteEvidence;
pub use real_time::strictly_serializable;
pub(crate) use real_time::strictly_serializable_by_reads;

use crate::graph::Graph;
use crate::verdict::{Anomaly, Caveat, Dependency, Edge, Finding};
use crate::work::Exhausted;
use crate::{Error, History, Holds, Value, Verdict, Work};
use dependencies::Dependencies;
use std::collections::BTreeMap;
use versions::Versions;

/// For each key its committed values, in the order of the store.
pub type VersionOrder = BTreeMap<Value, Vec<Value>>;

/// A level of isolation. Each forbids all that those before it do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Isolation {
    /// No G0 and no G1.
    ReadCommitted,
    /// Every cycle has two anti-dependencies in a row (Cerone and Gotsman 2016).
    Snapshot,
    /// No cycle at all.
    Serializable,
}

impl Anomaly {
    /// The weakest level that forbids it.
    pub fn forbidden_from(self) -> Isolation {
        match self {
            Self::LostUpdate | Self::GSingle | Self::GNonadjacent => Isolation::Snapshot,
            Self::WriteSkew | Self::G2 => Isolation::Serializable,
            _ => Isolation::ReadCommitted,
        }
    }
}

/// Judges a level of isolation, with one example of each anomaly that it forbids.
///
/// Without `order`, lists show the order of their versions themselves. Registers show only that a transaction's write
/// follows what it read; where that leaves the order open and nothing is found, the verdict is unknown.
///
/// # Errors
/// At an operation that is no transaction, a value that is written twice, or a write that `order` lacks.
pub fn check(history: &History, order: Option<&VersionOrder>, level: Isolation, work: Work) -> Result<Verdict, Error> {
    let versions = Versions::new(history, order)?;
    let (found, searched) = search(history, &versions, level, work);
    Ok(verdict(found.findings(|anomaly| anomaly.forbidden_from() <= level), searched, versions.is_order_partial))
}

/// Judges read uncommitted, Adya's PL-1: writes do not interleave (G0), and reads show only what was written, once.
///
/// # Errors
/// As [`check`].
pub fn read_uncommitted(history: &History, work: Work) -> Result<Verdict, Error> {
    let versions = Versions::new(history, None)?;
    let (found, searched) = search(history, &versions, Isolation::ReadCommitted, work);
    // Reads of a list that disagree are allowed here, and hide the order of its versions.
    let is_open = versions.is_order_partial || found.anomalies.contains_key(&Anomaly::IncompatibleOrder);
    Ok(verdict(found.findings(|anomaly| matches!(anomaly, Anomaly::G0 | Anomaly::Duplicate)), searched, is_open))
}

fn search(
    history: &History,
    versions: &Versions,
    level: Isolation,
    work: Work,
) -> (Dependencies, Result<(), Exhausted>) {
    let mut found = Dependencies::default();
    let mut work = with_pass_budget(history, work);
    let searched =
        found.collect(history, versions, &mut work).and_then(|()| cycles(history, &mut found, level, &mut work));
    (found, searched)
}

/// The bound is on searching. What takes a fixed number of passes over the history comes on top of it.
fn with_pass_budget(history: &History, work: Work) -> Work {
    /// What an access costs at most in the graphs, where it has few edges.
    const ACCESS_COST: u64 = 256;
    let accesses: usize = history.operations.iter().map(|operation| operation.accesses().len()).sum();
    Work(work.0.saturating_add(ACCESS_COST * accesses as u64))
}

fn verdict(findings: Vec<Finding>, searched: Result<(), Exhausted>, is_open: bool) -> Verdict {
    let mut verdict = Verdict::from_findings(Ok(findings));
    verdict.caveat = match searched {
        Err(Exhausted) => Some(Caveat::OutOfWork),
        Ok(()) => (is_open && verdict.holds == Holds::Yes).then_some(Caveat::VersionsOpen),
    };
    if verdict.holds == Holds::Yes && verdict.caveat.is_some() {
        verdict.holds = Holds::Unknown;
    }
    verdict
}

fn cycles(history: &History, found: &mut Dependencies, level: Isolation, work: &mut Work) -> Result<(), Exhausted> {
    use Dependency::{Rw, Wr, Ww};
    let count = history.operations.len();
    let edges = &found.edges;
    let graph = |kinds: &[Dependency]| {
        let mut graph = Graph::new(count);
        let chosen = edges.iter().enumerate().filter(|(_, edge)| kinds.contains(&edge.dependency));
        chosen.for_each(|(number, edge)| graph.add(edge.from, edge.to, number));
        graph
    };
    let mut note = |anomaly, cycle: Option<Vec<usize>>| {
        let cycle = cycle.map(|cycle| (anomaly, cycle.into_iter().map(|number| edges[number].clone()).collect()));
        let is_found = cycle.is_some();
        found.anomalies.extend(cycle);
        is_found
    };
    let flow = graph(&[Ww, Wr]);
    note(Anomaly::G0, graph(&[Ww]).cycle(work)?);
    let is_circular = note(Anomaly::G1c, flow.cycle(work)?);
    // Read committed allows every cycle with an anti-dependency, and the search for those is not linear.
    if level == Isolation::ReadCommitted {
        return Ok(());
    }
    let all = graph(&[Ww, Wr, Rw]);
    let components = all.components();
    let in_cycle = |edge: &Edge| edge.dependency == Rw && components[edge.from] == components[edge.to];
    let suspects: Vec<_> = (0..edges.len()).filter(|&number| in_cycle(&edges[number])).collect();
    note(Anomaly::WriteSkew, write_skew(edges, &suspects));
    note(Anomaly::G2, close_cycle(&all, edges, &suspects, work)?);
    if !note(Anomaly::GSingle, close_cycle(&flow, edges, &suspects, work)?) && !is_circular {
        note(Anomaly::GNonadjacent, doubled_graph(count, edges).cycle(work)?);
    }
    Ok(())
}

/// A cycle of one of `suspects` and a way back through `graph`.
fn close_cycle(
    graph: &Graph,
    edges: &[Edge],
    suspects: &[usize],
    work: &mut Work,
) -> Result<Option<Vec<usize>>, Exhausted> {
    let components = graph.components();
    for &number in suspects {
        if let Some(back) = graph.path((edges[number].to, edges[number].from), &components, work)? {
            return Ok(Some([vec![number], back].concat()));
        }
    }
    Ok(None)
}

fn write_skew(edges: &[Edge], suspects: &[usize]) -> Option<Vec<usize>> {
    // Two keys for each pair are enough: one of them differs from any third.
    let mut between: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    suspects.iter().find_map(|&number| {
        let edge = &edges[number];
        let known = between.entry((edge.from, edge.to)).or_default();
        if known.len() < 2 && known.iter().all(|&other| edges[other].key != edge.key) {
            known.push(number);
        }
        let back = between.get(&(edge.to, edge.from))?.iter().find(|&&back| edges[back].key != edge.key)?;
        Some(vec![*back, number])
    })
}

/// Each transaction twice: an anti-dependency leads to the second copy, and none leaves it.
fn doubled_graph(count: usize, edges: &[Edge]) -> Graph {
    let mut graph = Graph::new(2 * count);
    for (number, edge) in edges.iter().enumerate() {
        if edge.dependency == Dependency::Rw {
            graph.add(edge.from, count + edge.to, number);
        } else {
            graph.add(edge.from, edge.to, number);
            graph.add(count + edge.from, edge.to, number);
        }
    }
    graph
}
