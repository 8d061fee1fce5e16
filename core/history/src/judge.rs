//! Any checker by the name of its promise.

use crate::causal::{self, Causal};
use crate::session::{self, Guarantee};
use crate::staleness::{self, Bound};
use crate::transactions::{self, Isolation};
use crate::verdict::Caveat;
use crate::{Access, Action, Error, History, Holds, Operation, Verdict, Work, fencing, order};

/// A promise about histories.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Consistency {
    /// One order that keeps real time.
    Linearizable,
    /// One order that keeps each client's.
    Sequential,
    /// Causes before their effects.
    Causal(Causal),
    /// Some session guarantees, together.
    Session(&'static [Guarantee]),
    /// Reads lag within [`Question::bound`].
    BoundedStaleness,
    /// No write is taken after one with a higher token.
    Fencing,
    /// A level of isolation between transactions.
    Isolation(Isolation),
}

impl Consistency {
    /// Every promise by its name, with what a history that keeps it is called.
    pub const ALL: [(&str, Self, &str); 15] = [
        ("linearizable", Self::Linearizable, "linearizable"),
        ("sequential", Self::Sequential, "sequentially consistent"),
        ("causal", Self::Causal(Causal::Weak), "causally consistent"),
        ("causal-convergence", Self::Causal(Causal::Convergent), "causally convergent"),
        ("causal-memory", Self::Causal(Causal::Memory), "causal memory"),
        ("read-your-writes", Self::Session(&[Guarantee::ReadYourWrites]), "true to read your writes"),
        ("monotonic-reads", Self::Session(&[Guarantee::MonotonicReads]), "true to monotonic reads"),
        ("monotonic-writes", Self::Session(&[Guarantee::MonotonicWrites]), "true to monotonic writes"),
        ("writes-follow-reads", Self::Session(&[Guarantee::WritesFollowReads]), "true to writes follow reads"),
        ("session", Self::Session(&Guarantee::ALL), "true to all four session guarantees"),
        ("bounded-staleness", Self::BoundedStaleness, "within the bound on staleness"),
        ("fencing", Self::Fencing, "fenced"),
        ("read-committed", Self::Isolation(Isolation::ReadCommitted), "read committed"),
        ("snapshot-isolation", Self::Isolation(Isolation::Snapshot), "snapshot isolated"),
        ("serializable", Self::Isolation(Isolation::Serializable), "serializable"),
    ];

    /// The promise of a name in [`Self::ALL`].
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().find(|(known, ..)| *known == name).map(|(_, consistency, _)| *consistency)
    }

    /// Its name, and what a history that keeps it is called.
    #[must_use]
    pub fn words(self) -> (&'static str, &'static str) {
        let found = Self::ALL.iter().find(|(_, known, _)| *known == self);
        found.map_or(("session", "true to these session guarantees"), |(name, _, called)| (name, called))
    }
}

/// What is asked about a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Question {
    /// The promise.
    pub consistency: Consistency,
    /// The bound of bounded staleness.
    pub bound: Bound,
    /// When to give up.
    pub work: Work,
}

impl Question {
    /// The usual question: serializability of appends to lists, fencing of writes under a lock, else linearizability.
    #[must_use]
    pub fn about(history: &History) -> Self {
        let has = |test: fn(&Operation) -> bool| history.operations.iter().any(test);
        let consistency = if has(|it| it.accesses().iter().any(|access| matches!(access, Access::Append(..)))) {
            Consistency::Isolation(Isolation::Serializable)
        } else if has(|it| it.action == Action::Acquire) && has(|it| matches!(it.action, Action::Write(_))) {
            Consistency::Fencing
        } else {
            Consistency::Linearizable
        };
        Self { consistency, bound: Bound { versions: Some(0), behind: None }, work: Work::DEFAULT }
    }
}

/// Answers a question about a history.
///
/// # Errors
/// At the first operation for which the promise is not defined.
pub fn judge(history: &History, question: &Question) -> Result<Verdict, Error> {
    let work = question.work;
    let verdict = match question.consistency {
        Consistency::Linearizable => return order::linearizable(history, work),
        Consistency::Sequential => return order::sequential(history, work),
        Consistency::BoundedStaleness => return staleness::check(history, question.bound, work),
        Consistency::Fencing => return fencing::check(history),
        Consistency::Causal(meaning) => causal::check(history, meaning, work),
        Consistency::Isolation(level) => transactions::check(history, None, level, work),
        Consistency::Session(guarantees) => {
            let by_call: Vec<_> = (0..history.operations.len()).collect();
            session::check(history, &by_call, guarantees, work).map(|verdict| match verdict.holds {
                Holds::No => Verdict { caveat: Some(Caveat::WritesByCall), ..verdict },
                _ => verdict,
            })
        }
    };
    if verdict.as_ref().is_ok_and(|verdict| verdict.caveat.is_none()) {
        return verdict;
    }
    // A sequential order keeps every weaker promise, and needs neither values that are written once nor the store's order.
    order::sequential(history, work).ok().filter(|stronger| stronger.holds == Holds::Yes).map_or(verdict, Ok)
}
