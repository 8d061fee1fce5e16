//! Verdicts: the results of the checkers, as plain data from which bars, points and arrows can be drawn.
//!
//! Every `usize` here is a place in [`History::operations`](crate::History::operations). There are no sentences: those
//! come from [`describe`](crate::describe()).

use crate::Value;
use crate::work::Exhausted;
use serde::Serialize;

// The released name.
pub use self::Mismatch as Misfit;

/// The answer to one question about one history.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Verdict {
    /// The answer in a word.
    pub holds: Holds,
    /// An order that explains every answer; beside a misfit, the longest beginning of one, on the misfit's key.
    pub order: Vec<Point>,
    /// Where no order is left.
    pub misfit: Option<Mismatch>,
    /// Other violations: one example of each kind.
    pub findings: Vec<Finding>,
    /// What the verdict rests on, or why there is none.
    pub caveat: Option<Caveat>,
}

/// Whether the history satisfies the model.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Holds {
    /// It does.
    Yes,
    /// It does not.
    No,
    /// The checker cannot tell; the caveat says why.
    Unknown,
}

/// A limit of a verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Caveat {
    /// The bound on the work was reached.
    OutOfWork,
    /// Registers do not show in which order the store keeps their versions, and neither do reads of a list that disagree.
    VersionsOpen,
    /// The store's order of writes was taken to be that of their calls.
    WritesByCall,
}

/// The moment at which an operation takes effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Point {
    /// Which.
    pub operation: usize,
    /// Between its call and its answer, and never before the point ahead of it. None in an order that ignores time.
    pub at: Option<i64>,
}

/// The operation that fits nowhere.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Mismatch {
    /// Under linearizability the first whose answer leaves no order; otherwise one that the longest order lacks.
    pub operation: usize,
    /// Some of the states in which the orders that come this far leave its object.
    pub states: Vec<Value>,
    /// The value that it needs to find, where one write could provide that.
    pub needs: Option<Value>,
    /// The nearest operations that provide it, each with what speaks against it. Empty when none does.
    pub alternatives: Vec<Alternative>,
}

/// Another order: the misfit takes its value from `source`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Alternative {
    /// None is the initial value.
    pub source: Option<usize>,
    /// Why that cannot be.
    pub obstacle: Obstacle,
}

/// What rules out an alternative.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Obstacle {
    /// The source failed.
    Failed,
    /// The source has to come after the misfit.
    TooLate,
    /// This operation has to lie between the two, and leaves or shows another value.
    Between(usize),
    /// No single operation is to blame: each such order leaves some other answer unexplained.
    OtherAnswers,
}

/// Operations that violate the model together.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", rename_all = "camelCase")]
#[expect(missing_docs, reason = "a variant's sentence names its fields")]
pub enum Finding {
    /// `read` returns a value that no operation had written.
    ThinAir { read: usize },
    /// `read` must see `missed`, but returns an older value.
    Missed { read: usize, missed: usize },
    /// The store keeps `later` before `earlier`, which its client had written or read by then.
    Reordered { earlier: usize, later: usize },
    /// Each of `operations` has to come before the next, and the last before the first.
    Circle { operations: Vec<usize> },
    /// `read` lags by `versions` writes, of which `missed` was answered `behind` units of time before it began.
    Stale { read: usize, missed: usize, versions: usize, behind: i64 },
    /// The grant `later` has no higher token than `earlier`.
    TokenNotHigher { earlier: usize, later: usize },
    /// `write` was taken with `token` after `newer` had been with `highest`.
    NotFenced { write: usize, token: i64, newer: usize, highest: i64 },
    /// Transactions show `anomaly` by `edges`: a cycle, or the one dependency that must not be. Where an edge of a cycle ends
    /// at another transaction than the next begins with, real time leads from the one to the other.
    Anomaly { anomaly: Anomaly, edges: Vec<Edge> },
}

/// What transactions can do to each other (Adya 1999), and what lists can show beyond that.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Anomaly {
    /// A cycle of writes.
    G0,
    /// An aborted write was read.
    G1a,
    /// A write was read that its own transaction replaced.
    G1b,
    /// A cycle of writes and reads.
    G1c,
    /// Two reads of a list, of which neither is a prefix of the other.
    IncompatibleOrder,
    /// A list has an item twice.
    Duplicate,
    /// A read contradicts what its own transaction wrote.
    Internal,
    /// A version was read, and a later one than the next written.
    LostUpdate,
    /// A cycle with exactly one anti-dependency.
    GSingle,
    /// A cycle with several anti-dependencies, no two in a row.
    GNonadjacent,
    /// Two transactions overwrite what the other read, on different keys.
    WriteSkew,
    /// A cycle with at least one anti-dependency.
    G2,
}

/// One transaction has to come before another.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Edge {
    /// The earlier.
    pub from: usize,
    /// The later.
    pub to: usize,
    /// Why.
    pub dependency: Dependency,
    /// On which key.
    pub key: Value,
}

/// Why one transaction comes before another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Dependency {
    /// The later overwrites what the earlier wrote.
    Ww,
    /// The later reads what the earlier wrote.
    Wr,
    /// The later overwrites what the earlier read: an anti-dependency.
    Rw,
    /// Both read; it orders nothing, and only names two reads that disagree.
    Rr,
}

impl Finding {
    /// The steps of a cycle that are real time: the first of each pair was answered before the second was called.
    pub fn real_time(&self) -> Vec<(usize, usize)> {
        let Self::Anomaly { anomaly: Anomaly::G0 | Anomaly::G1c | Anomaly::GSingle | Anomaly::G2, edges } = self else {
            return Vec::new();
        };
        let steps = edges.iter().zip(edges.iter().cycle().skip(1)).map(|(edge, next)| (edge.to, next.from));
        steps.filter(|(earlier, later)| earlier != later).collect()
    }

    /// What Elle calls this anomaly, such as `G-single-realtime`; none for a finding that is not about transactions.
    pub fn elle_name(&self) -> Option<String> {
        let Self::Anomaly { anomaly, .. } = self else { return None };
        let name = match anomaly {
            Anomaly::G0 => "G0",
            Anomaly::G1a => "G1a",
            Anomaly::G1b => "G1b",
            Anomaly::G1c => "G1c",
            Anomaly::IncompatibleOrder => "incompatible-order",
            Anomaly::Duplicate => "duplicate-elements",
            Anomaly::Internal => "internal",
            Anomaly::LostUpdate => "lost-update",
            Anomaly::GSingle => "G-single",
            Anomaly::GNonadjacent => "G-nonadjacent",
            Anomaly::WriteSkew | Anomaly::G2 => "G2-item",
        };
        Some(name.to_owned() + if self.real_time().is_empty() { "" } else { "-realtime" })
    }
}

impl Verdict {
    pub(crate) fn from_holds(holds: Holds) -> Self {
        Self { holds, order: Vec::new(), misfit: None, findings: Vec::new(), caveat: None }
    }

    pub(crate) fn unknown(caveat: Caveat) -> Self {
        Self { caveat: Some(caveat), ..Self::from_holds(Holds::Unknown) }
    }

    pub(crate) fn from_findings(findings: Result<impl IntoIterator<Item = Finding>, Exhausted>) -> Self {
        let Ok(findings) = findings else { return Self::unknown(Caveat::OutOfWork) };
        let findings: Vec<_> = findings.into_iter().collect();
        let holds = if findings.is_empty() { Holds::Yes } else { Holds::No };
        Self { findings, ..Self::from_holds(holds) }
    }
}
