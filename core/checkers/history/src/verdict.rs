//! The results of the consistency checkers, as plain data from which a timeline can be drawn.
//!
//! Operations are identified by their index in [`History::operations`](crate::History::operations).
//! Verdicts contain no text; [`describe`](crate::describe()) produces that.

use crate::Value;
use crate::work_budget::BudgetExhausted;
use serde::Serialize;

/// The result of checking one history against one consistency model.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Verdict {
    /// Whether the history satisfies the model.
    pub holds: Holds,
    /// An order that explains every response; empty if the checker did not search for one. If there
    /// is a mismatch, this is the longest valid prefix of an order, which under linearizability
    /// covers only the mismatch's key.
    pub order: Vec<LinearizationPoint>,
    /// The operation that no valid order can include.
    pub misfit: Option<Mismatch>,
    /// Other violations: one example of each kind.
    pub findings: Vec<Finding>,
    /// An assumption behind the verdict, or the reason why it is unknown.
    pub caveat: Option<Caveat>,
}

/// Whether the history satisfies the model.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Holds {
    /// The history satisfies the model.
    Yes,
    /// The history violates the model.
    No,
    /// The checker could not decide. [`Verdict::caveat`] gives the reason, except for eventual
    /// consistency.
    Unknown,
}

/// A limitation of a verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Caveat {
    /// The work budget ran out.
    OutOfWork,
    /// The store's version order is undetermined, because registers and conflicting list reads do
    /// not reveal it.
    VersionsOpen,
    /// The store was assumed to order writes by their call times.
    WritesByCall,
    /// The verdict on fencing depends on which of several locks guards a key.
    GuardOpen,
}

/// The point at which an operation takes effect in an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct LinearizationPoint {
    /// The operation's index in the history.
    pub operation: usize,
    /// A time between the operation's call and response, never earlier than the preceding point.
    /// `None` in an order that ignores real time.
    pub at: Option<i64>,
}

/// An operation whose response no valid order explains.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Mismatch {
    /// The operation's index. Under linearizability this is the first whose response rules out
    /// every order; otherwise it is one that the longest order lacks.
    pub operation: usize,
    /// Some of the states of the operation's object after the orders that get this far.
    pub states: Vec<Value>,
    /// The value that the operation requires, if a single write could provide it.
    pub needs: Option<Value>,
    /// The nearest sources of the required value, each with the reason why it is ruled out. Empty
    /// if there are none.
    pub alternatives: Vec<RuledOutSource>,
}

/// A ruled-out explanation in which the mismatched operation gets its value from `source`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct RuledOutSource {
    /// The index of the writing operation, or `None` for the initial value.
    pub source: Option<usize>,
    /// The reason why this source is impossible.
    pub obstacle: Obstacle,
}

/// The reason why a [`RuledOutSource`] is impossible.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Obstacle {
    /// The source operation failed.
    Failed,
    /// The source has to come after the mismatched operation.
    TooLate,
    /// The operation at this index has to come between the source and the mismatched operation, and
    /// writes or observes a different value.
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
    /// The store orders `later` before `earlier`, although the client of `later` had already
    /// written or read `earlier`.
    Reordered { earlier: usize, later: usize },
    /// Each of `operations` has to come before the next, and the last before the first.
    Circle { operations: Vec<usize> },
    /// `read` lags by `versions` writes, of which `missed` was answered `behind` units of time
    /// before it began.
    Stale { read: usize, missed: usize, versions: usize, behind: i64 },
    /// The lock grant `later` has no higher fencing token than `earlier`.
    TokenNotHigher { earlier: usize, later: usize },
    /// `write` was accepted with `token` after `newer` had been accepted with the higher token
    /// `highest`.
    NotFenced { write: usize, token: i64, newer: usize, highest: i64 },
    /// `edges` demonstrate `anomaly`: they are a cycle, or a single forbidden dependency. Where an
    /// edge of a cycle ends at a different transaction from the one at which the next begins, real
    /// time orders the two.
    Anomaly { anomaly: Anomaly, edges: Vec<Edge> },
}

/// An isolation anomaly: one of Adya's (1999), or a further one that lists can reveal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Anomaly {
    /// A cycle of write-write dependencies.
    G0,
    /// An aborted write was read.
    G1a,
    /// A write was read that its own transaction replaced.
    G1b,
    /// A cycle of write-write and write-read dependencies.
    G1c,
    /// Two reads of a list, of which neither is a prefix of the other. With a write-read edge: one
    /// read that lacks or reorders the appends of a transaction.
    IncompatibleOrder,
    /// A list has an item twice.
    Duplicate,
    /// A read contradicts what its own transaction wrote.
    Internal,
    /// A transaction read a version and then wrote one that is not its immediate successor.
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

/// A dependency that orders one transaction before another.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Edge {
    /// The index of the earlier transaction.
    pub from: usize,
    /// The index of the later transaction.
    pub to: usize,
    /// The kind of dependency.
    pub dependency: Dependency,
    /// The key that causes the dependency.
    pub key: Value,
}

/// The kind of a dependency between two transactions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Dependency {
    /// The later transaction overwrites what the earlier one wrote.
    Ww,
    /// The later transaction reads what the earlier one wrote.
    Wr,
    /// The later transaction overwrites what the earlier one read: an anti-dependency.
    Rw,
    /// Both transactions read. This implies no order, and only identifies two reads that disagree,
    /// or one read with a duplicate item.
    Rr,
}

impl Finding {
    /// Returns the real-time steps of a cycle. In each pair, the first transaction returned before
    /// the second was called.
    pub fn real_time_edges(&self) -> Vec<(usize, usize)> {
        let Self::Anomaly {
            anomaly: Anomaly::G0 | Anomaly::G1c | Anomaly::GSingle | Anomaly::G2,
            edges,
        } = self
        else {
            return Vec::new();
        };
        let steps =
            edges.iter().zip(edges.iter().cycle().skip(1)).map(|(edge, next)| (edge.to, next.from));
        steps.filter(|(earlier, later)| earlier != later).collect()
    }

    /// Returns whether the finding is a read that lacks or reorders the appends of one transaction.
    pub(crate) fn is_torn_append(&self) -> bool {
        matches!(self, Self::Anomaly { anomaly: Anomaly::IncompatibleOrder, edges }
            if edges.iter().any(|edge| edge.dependency == Dependency::Wr))
    }

    /// Returns the anomaly's name in Elle (Jepsen's transaction checker), such as
    /// `G-single-realtime`, or `None` if the finding is not a [`Finding::Anomaly`].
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
        Some(name.to_owned() + if self.real_time_edges().is_empty() { "" } else { "-realtime" })
    }
}

impl Verdict {
    pub(crate) fn from_holds(holds: Holds) -> Self {
        Self { holds, order: Vec::new(), misfit: None, findings: Vec::new(), caveat: None }
    }

    pub(crate) fn unknown(caveat: Caveat) -> Self {
        Self { caveat: Some(caveat), ..Self::from_holds(Holds::Unknown) }
    }

    pub(crate) fn from_findings(
        findings: Result<impl IntoIterator<Item = Finding>, BudgetExhausted>,
    ) -> Self {
        let Ok(findings) = findings else { return Self::unknown(Caveat::OutOfWork) };
        let findings: Vec<_> = findings.into_iter().collect();
        let holds = if findings.is_empty() { Holds::Yes } else { Holds::No };
        Self { findings, ..Self::from_holds(holds) }
    }
}
