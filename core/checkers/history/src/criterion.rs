//! The table of all consistency models that can be selected by name.

use crate::judge::decide_by_search;
use crate::transactions::{self, Isolation};
use crate::{Consistency, ConsistencyCheck, Error, History, Verdict, judge};

/// A consistency model: a [`Consistency`], or one of the isolation levels that have no variant
/// there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Criterion {
    /// A model that [`judge()`] checks.
    Plain(Consistency),
    /// Adya's PL-1.
    ReadUncommitted,
    /// Strict serializability, which is linearizability for transactions.
    StrictSerializable,
}

impl Criterion {
    /// Returns all models: first those for single operations, then the isolation levels from
    /// weakest to strongest.
    pub fn all() -> impl Iterator<Item = Self> {
        let plain = |isolation: bool| {
            let all = Consistency::ALL.into_iter().map(|(_, consistency, _)| consistency);
            all.filter(move |model| matches!(model, Consistency::Isolation(_)) == isolation)
                .map(Self::Plain)
        };
        let between = [Self::Plain(Consistency::EVENTUAL), Self::ReadUncommitted];
        plain(false).chain(between).chain(plain(true)).chain([Self::StrictSerializable])
    }

    /// Looks up a model by its name, or by its name in the Elle checker.
    pub fn from_name(name: &str) -> Option<Self> {
        let name = if name == "strong-serializable" {
            Self::StrictSerializable.name_and_adjective().0
        } else {
            name
        };
        Self::all()
            .find(|model| model.name_and_adjective().0 == name)
            .or_else(|| Consistency::from_name(name).map(Self::Plain))
    }

    /// Returns the model's name, and the adjective for a history that satisfies it.
    pub fn name_and_adjective(self) -> (&'static str, &'static str) {
        match self {
            Self::Plain(consistency) => consistency.name_and_adjective(),
            Self::ReadUncommitted => ("read-uncommitted", "read uncommitted"),
            Self::StrictSerializable => ("strict-serializable", "strictly serializable"),
        }
    }

    /// Returns the closest [`Consistency`], whose verdicts are explained in the same way.
    pub fn consistency(self) -> Consistency {
        match self {
            Self::Plain(consistency) => consistency,
            Self::ReadUncommitted => Consistency::Isolation(Isolation::ReadCommitted),
            Self::StrictSerializable => Consistency::Linearizable,
        }
    }

    /// Checks a history against this model, within the work budget of `check`.
    ///
    /// # Errors
    /// Returns an error if the model is not defined for an operation. The error points to the first
    /// such operation.
    pub fn judge(self, history: &History, check: &ConsistencyCheck) -> Result<Verdict, Error> {
        match self {
            Self::ReadUncommitted => {
                let verdict = transactions::read_uncommitted(history, check.work);
                decide_by_search(history, self.consistency(), verdict, check.work)
            }
            _ => judge(history, &ConsistencyCheck { consistency: self.consistency(), ..*check }),
        }
    }
}
