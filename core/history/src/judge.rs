//! Consistency models, and the dispatch to their checkers.

use crate::causal::{self, Causal};
use crate::session::{self, Guarantee};
use crate::staleness::{self, Bound};
use crate::transactions::{self, Isolation};
use crate::verdict::Caveat;
use crate::{Access, Action, Error, History, Holds, Model, Operation, Value, Verdict, Work, fencing, order};

/// Up to so many transactions, a search adds an order or a misfit to what cycles say, or decides what they leave open.
const SEARCHED_MAX: usize = 200;

/// A consistency model.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Consistency {
    /// One order that keeps real time. Of transactions, that is strict serializability.
    Linearizable,
    /// One order that keeps each client's.
    Sequential,
    /// Causes before their effects.
    Causal(Causal),
    /// Some session guarantees, together.
    Session(&'static [Guarantee]),
    /// Reads lag within [`Question::bound`].
    BoundedStaleness,
    /// No write is accepted after one with a higher token.
    Fencing,
    /// A level of isolation between transactions.
    Isolation(Isolation),
}

impl Consistency {
    /// The models by name, each with the adjective for a history that satisfies it. [`Criterion::all`](crate::Criterion::all)
    /// has 3 more.
    pub const ALL: [(&str, Self, &str); 15] = [
        ("linearizable", Self::Linearizable, "linearizable"),
        ("sequential", Self::Sequential, "sequentially consistent"),
        ("causal", Self::Causal(Causal::Weak), "causally consistent"),
        ("causal-convergence", Self::Causal(Causal::Convergent), "causally convergent"),
        ("causal-memory", Self::Causal(Causal::Memory), "causal memory"),
        ("read-your-writes", Self::Session(&[Guarantee::ReadYourWrites]), "read-your-writes consistent"),
        ("monotonic-reads", Self::Session(&[Guarantee::MonotonicReads]), "monotonic-read consistent"),
        ("monotonic-writes", Self::Session(&[Guarantee::MonotonicWrites]), "monotonic-write consistent"),
        ("writes-follow-reads", Self::Session(&[Guarantee::WritesFollowReads]), "writes-follow-reads consistent"),
        ("session", Self::Session(&Guarantee::ALL), "session consistent"),
        ("bounded-staleness", Self::BoundedStaleness, "within the bound on staleness"),
        ("fencing", Self::Fencing, "fenced"),
        ("read-committed", Self::Isolation(Isolation::ReadCommitted), "read committed"),
        ("snapshot-isolation", Self::Isolation(Isolation::Snapshot), "snapshot isolated"),
        ("serializable", Self::Isolation(Isolation::Serializable), "serializable"),
    ];

    /// Eventual consistency, which every answer satisfies. It is a claim about replicas, which a history does not show: a
    /// caller that has not seen them converge passes no [`Work`], and the verdict is unknown.
    pub const EVENTUAL: Self = Self::Session(&[]);

    /// The model of a name in [`Self::ALL`], or of Elle's name for it. Without predicates, repeatable read is serializable.
    pub fn named(name: &str) -> Option<Self> {
        let name = match name {
            "strict-serializable" | "strong-serializable" => "linearizable",
            "repeatable-read" => "serializable",
            name => name,
        };
        Self::ALL.iter().find(|(known, ..)| *known == name).map(|(_, consistency, _)| *consistency)
    }

    /// Its name, and the adjective for a history that satisfies it.
    pub fn words(self) -> (&'static str, &'static str) {
        if self == Self::EVENTUAL {
            return ("eventual", "eventually consistent");
        }
        let found = Self::ALL.iter().find(|(_, known, _)| *known == self);
        found.map_or(("session", "consistent with these session guarantees"), |(name, _, called)| (name, called))
    }
}

/// What is asked about a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Question {
    /// The model to check.
    pub consistency: Consistency,
    /// The bound of bounded staleness.
    pub bound: Bound,
    /// When to give up.
    pub work: Work,
}

impl Question {
    /// The usual question: serializability of appends to lists, fencing of writes under a lock, else linearizability.
    pub fn about(history: &History) -> Self {
        let has = |test: fn(&Operation) -> bool| history.operations.iter().any(test);
        let consistency = if has_lists(history) {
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
/// At the first operation for which the model is not defined.
pub fn judge(history: &History, question: &Question) -> Result<Verdict, Error> {
    let work = question.work;
    let verdict = match question.consistency {
        Consistency::Linearizable if history.model == Model::Transactions => return strict(history, work),
        Consistency::Session([]) => {
            return Ok(Verdict::from_holds(if work.0 > 0 { Holds::Yes } else { Holds::Unknown }));
        }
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
    let is_open = verdict.as_ref().is_ok_and(|verdict| verdict.holds == Holds::Unknown);
    if let Consistency::Isolation(level) = question.consistency
        && is_open
        && history.operations.len() <= SEARCHED_MAX
        && let Ok(serial) = search_serializable(history, work)
        && (serial.holds == Holds::Yes || (serial.holds == Holds::No && level == Isolation::Serializable))
    {
        return Ok(serial);
    }
    // A sequential order satisfies every weaker model, and needs neither values that are written once nor the store's order.
    order::sequential(history, work).ok().filter(|stronger| stronger.holds == Holds::Yes).map_or(verdict, Ok)
}

pub(crate) fn has_lists(history: &History) -> bool {
    history.operations.iter().flat_map(Operation::accesses).any(|access| matches!(access, Access::Append(..)))
}

/// Strict serializability. Cycles decide lists of any length. The search knows no bounds on what is written, and explains
/// a short history better.
fn strict(history: &History, work: Work) -> Result<Verdict, Error> {
    let is_short = history.operations.len() <= SEARCHED_MAX;
    let by_cycles = || transactions::strictly_serializable(history, work).ok().filter(|it| it.holds != Holds::Unknown);
    let is_plain = shows_initial_versions(history);
    let cycles = if is_plain && (!is_short || has_lists(history)) { by_cycles() } else { None };
    let searched = match cycles {
        Some(cycles) if !is_short => return Ok(cycles),
        Some(_) => order::linearizable(history, Work(work.0 / 10))?,
        None => order::linearizable(history, work)?,
    };
    Ok(match (searched.holds, cycles) {
        (Holds::Unknown, cycles) => cycles.or_else(|| (is_plain && is_short).then(by_cycles)?).unwrap_or(searched),
        (Holds::No, Some(cycles)) => Verdict { findings: cycles.findings, ..searched },
        _ => searched,
    })
}

/// True when a read tells the initial version from every other, as cycles need it.
fn shows_initial_versions(history: &History) -> bool {
    history.operations.iter().flat_map(Operation::accesses).all(|access| {
        let initial = history.initial_of(access.key());
        match access {
            Access::Write(_, value) => value != initial && !value.is_empty(),
            Access::Append(..) => initial.is_empty(),
            Access::Read(_, value) => initial.is_empty() || !value.is_empty(),
        }
    })
}

/// Serializability by search: sequential consistency where each transaction has a client of its own.
fn search_serializable(history: &History, work: Work) -> Result<Verdict, Error> {
    let mut apart = history.clone();
    apart.clients = vec![Value::Nil; apart.operations.len()];
    apart.operations.iter_mut().enumerate().for_each(|(client, operation)| operation.client = client);
    let mut verdict = order::sequential(&apart, Work(work.0 / 4))?;
    // Its alternatives argue with the order of clients.
    verdict.misfit.iter_mut().for_each(|misfit| {
        misfit.needs = None;
        misfit.alternatives = Vec::new();
    });
    Ok(verdict)
}
