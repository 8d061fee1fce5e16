//! Consistency models, and the dispatch to their checkers.

use crate::causal::{self, CausalVariant};
use crate::session::{self, Guarantee};
use crate::staleness::{self, StalenessBound};
use crate::transactions::{self, Isolation};
use crate::verdict::Caveat;
use crate::{
    Access, Action, Error, History, Holds, Model, Operation, Value, Verdict, WorkBudget, fencing,
    order,
};

/// Maximum number of transactions for which a search for a serial order supplements cycle
/// detection, by adding an order or a mismatch (a response that no order explains), or by deciding
/// an isolation level that cycles leave open. Undecided strict serializability is searched at any
/// length.
const SEARCHED_TRANSACTIONS_MAX: usize = 200;

/// A consistency model.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Consistency {
    /// A total order that respects real time explains all responses. For transactions, this is
    /// strict serializability.
    Linearizable,
    /// A total order that respects each client's order explains all responses.
    Sequential,
    /// Causal consistency: causes are ordered before their effects.
    Causal(CausalVariant),
    /// All of the listed session guarantees hold.
    Session(&'static [Guarantee]),
    /// Reads lag within [`ConsistencyCheck::bound`].
    BoundedStaleness,
    /// No write is accepted after one with a higher token.
    Fencing,
    /// A level of isolation between transactions.
    Isolation(Isolation),
}

impl Consistency {
    /// The models by name, each with the adjective for a history that satisfies it.
    /// [`Criterion::all`](crate::Criterion::all) has 3 more.
    pub const ALL: [(&str, Self, &str); 15] = [
        ("linearizable", Self::Linearizable, "linearizable"),
        ("sequential", Self::Sequential, "sequentially consistent"),
        ("causal", Self::Causal(CausalVariant::Weak), "causally consistent"),
        ("causal-convergence", Self::Causal(CausalVariant::Convergent), "causally convergent"),
        ("causal-memory", Self::Causal(CausalVariant::Memory), "causal memory"),
        (
            "read-your-writes",
            Self::Session(&[Guarantee::ReadYourWrites]),
            "read-your-writes consistent",
        ),
        (
            "monotonic-reads",
            Self::Session(&[Guarantee::MonotonicReads]),
            "monotonic-read consistent",
        ),
        (
            "monotonic-writes",
            Self::Session(&[Guarantee::MonotonicWrites]),
            "monotonic-write consistent",
        ),
        (
            "writes-follow-reads",
            Self::Session(&[Guarantee::WritesFollowReads]),
            "writes-follow-reads consistent",
        ),
        ("session", Self::Session(&Guarantee::ALL), "session consistent"),
        ("bounded-staleness", Self::BoundedStaleness, "within the bound on staleness"),
        ("fencing", Self::Fencing, "fenced"),
        ("read-committed", Self::Isolation(Isolation::ReadCommitted), "read committed"),
        ("snapshot-isolation", Self::Isolation(Isolation::Snapshot), "snapshot isolated"),
        ("serializable", Self::Isolation(Isolation::Serializable), "serializable"),
    ];

    /// Eventual consistency, which every response satisfies. It is a property of replicas, which a
    /// history does not show. A caller that has not observed the replicas converge passes a
    /// [`WorkBudget`] budget of zero, which makes the verdict unknown.
    pub const EVENTUAL: Self = Self::Session(&[]);

    /// Looks up a model by its name in [`Self::ALL`] or in the Elle checker. Repeatable read maps
    /// to serializable, because they are equal without predicate reads.
    pub fn from_name(name: &str) -> Option<Self> {
        let name = match name {
            "strict-serializable" | "strong-serializable" => "linearizable",
            "repeatable-read" => "serializable",
            name => name,
        };
        Self::ALL
            .iter()
            .find(|(candidate, ..)| *candidate == name)
            .map(|(_, consistency, _)| *consistency)
    }

    /// Returns the model's name, and the adjective for a history that satisfies it.
    pub fn name_and_adjective(self) -> (&'static str, &'static str) {
        if self == Self::EVENTUAL {
            return ("eventual", "eventually consistent");
        }
        let found = Self::ALL.iter().find(|(_, candidate, _)| *candidate == self);
        found.map_or(
            ("session", "consistent with these session guarantees"),
            |(name, _, adjective)| (name, adjective),
        )
    }
}

/// The parameters of a consistency check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ConsistencyCheck {
    /// The model to check.
    pub consistency: Consistency,
    /// The permitted lag for [`Consistency::BoundedStaleness`].
    pub bound: StalenessBound,
    /// The work budget after which the check gives up.
    pub work: WorkBudget,
}

impl ConsistencyCheck {
    /// Returns the default check for `history`: serializability for list appends, fencing for
    /// writes under a lock, and otherwise linearizability.
    pub fn default_for(history: &History) -> Self {
        let has = |test: fn(&Operation) -> bool| history.operations.iter().any(test);
        let consistency = if has_list_appends(history) {
            Consistency::Isolation(Isolation::Serializable)
        } else if has(|operation| operation.action == Action::Acquire)
            && has(|operation| matches!(operation.action, Action::Write(_)))
        {
            Consistency::Fencing
        } else {
            Consistency::Linearizable
        };
        Self {
            consistency,
            bound: StalenessBound { versions: Some(0), behind: None },
            work: WorkBudget::DEFAULT,
        }
    }
}

/// Checks `history` against the consistency model in `question`.
///
/// # Errors
/// Returns an error if the model is not defined for an operation. The error points to the first
/// such operation.
pub fn judge(history: &History, question: &ConsistencyCheck) -> Result<Verdict, Error> {
    let work = question.work;
    let verdict = match question.consistency {
        Consistency::Linearizable if history.model == Model::Transactions => {
            return check_strict_serializable(history, work);
        }
        Consistency::Session([]) => {
            return Ok(Verdict::from_holds(if work.0 > 0 { Holds::Yes } else { Holds::Unknown }));
        }
        Consistency::Linearizable => return order::linearizable(history, work),
        Consistency::Sequential => return order::sequential(history, work),
        Consistency::BoundedStaleness => return staleness::check(history, question.bound, work),
        Consistency::Fencing => return fencing::check(history),
        Consistency::Causal(variant) => causal::check(history, variant, work),
        Consistency::Isolation(level) => transactions::check(history, None, level, work),
        Consistency::Session(guarantees) => {
            // The store's order of writes is unknown, so assume the order of their calls.
            let by_call: Vec<_> = (0..history.operations.len()).collect();
            session::check(history, &by_call, guarantees, work).map(|verdict| match verdict.holds {
                Holds::No => Verdict { caveat: Some(Caveat::WritesByCall), ..verdict },
                _ => verdict,
            })
        }
    };
    decide_by_search(history, question.consistency, verdict, work)
}

/// Returns `verdict` if it has no caveat. Otherwise, or if it is an error, searches for an order of
/// the operations that decides `consistency`.
pub(crate) fn decide_by_search(
    history: &History,
    consistency: Consistency,
    verdict: Result<Verdict, Error>,
    work: WorkBudget,
) -> Result<Verdict, Error> {
    if verdict.as_ref().is_ok_and(|verdict| verdict.caveat.is_none()) {
        return verdict;
    }

    // A serial order satisfies every isolation level, but its absence refutes only serializability.
    let is_undecided = match &verdict {
        Ok(verdict) => verdict.holds == Holds::Unknown,
        Err(_) => history.model == Model::Transactions,
    };
    if let Consistency::Isolation(level) = consistency
        && is_undecided
        && history.operations.len() <= SEARCHED_TRANSACTIONS_MAX
        && let Ok(serial) = search_serializable(history, work)
        && (serial.holds == Holds::Yes
            || (serial.holds == Holds::No && level == Isolation::Serializable))
    {
        return Ok(serial);
    }

    // A sequential order satisfies every weaker model, and needs neither values that are written
    // once nor the store's order.
    match order::sequential(history, work) {
        Ok(stronger) if stronger.holds == Holds::Yes => Ok(stronger),
        _ => verdict,
    }
}

pub(crate) fn has_list_appends(history: &History) -> bool {
    history
        .operations
        .iter()
        .flat_map(Operation::accesses)
        .any(|access| matches!(access, Access::Append(..)))
}

/// Checks strict serializability. Cycle detection decides list-append histories of any length. The
/// search places no restrictions on the written values, and explains a short history better.
fn check_strict_serializable(history: &History, work: WorkBudget) -> Result<Verdict, Error> {
    let is_short = history.operations.len() <= SEARCHED_TRANSACTIONS_MAX;
    let by_cycles = || {
        transactions::strictly_serializable(history, work)
            .ok()
            .filter(|verdict| verdict.holds != Holds::Unknown)
    };
    let cycles = if !is_short || has_list_appends(history) { by_cycles() } else { None };
    let searched = match cycles {
        Some(cycles) if !is_short => return Ok(cycles),
        Some(_) => order::linearizable(history, WorkBudget(work.0 / 10))?,
        None => order::linearizable(history, work)?,
    };
    Ok(match (searched.holds, cycles) {
        (Holds::Unknown, cycles) => {
            cycles.or_else(|| is_short.then(by_cycles)?).unwrap_or(searched)
        }
        (Holds::No, Some(cycles)) => Verdict { findings: cycles.findings, ..searched },
        _ => searched,
    })
}

/// Checks serializability by search, as sequential consistency with a separate client for each
/// transaction.
fn search_serializable(history: &History, work: WorkBudget) -> Result<Verdict, Error> {
    let mut independent = history.clone();
    independent.clients = vec![Value::Nil; independent.operations.len()];
    for (client, operation) in independent.operations.iter_mut().enumerate() {
        operation.client = client;
    }

    let mut verdict = order::sequential(&independent, WorkBudget(work.0 / 4))?;
    // The value that a mismatch (`misfit`) needs, and its alternative sources, are based on client
    // order, which does not apply here.
    if let Some(mismatch) = &mut verdict.misfit {
        mismatch.needs = None;
        mismatch.alternatives = Vec::new();
    }
    Ok(verdict)
}
