//! The table of all consistency models that can be asked for by name.

use crate::transactions::{self, Isolation};
use crate::{Consistency, Error, History, Question, Verdict, judge};

/// A consistency model: a [`Consistency`], or one of the isolation levels that have no variant there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Criterion {
    /// One that [`judge()`] checks.
    Plain(Consistency),
    /// Adya's PL-1.
    ReadUncommitted,
    /// Linearizability, by its name for transactions.
    StrictSerializable,
}

impl Criterion {
    /// Every model: those of single operations, then the isolation levels from the weakest.
    pub fn all() -> impl Iterator<Item = Self> {
        let plain = |isolation: bool| {
            let all = Consistency::ALL.into_iter().map(|(_, consistency, _)| consistency);
            all.filter(move |it| matches!(it, Consistency::Isolation(_)) == isolation).map(Self::Plain)
        };
        let between = [Self::Plain(Consistency::EVENTUAL), Self::ReadUncommitted];
        plain(false).chain(between).chain(plain(true)).chain([Self::StrictSerializable])
    }

    /// The model with this name, or with Elle's name for it.
    pub fn named(name: &str) -> Option<Self> {
        let name = if name == "strong-serializable" { Self::StrictSerializable.words().0 } else { name };
        Self::all().find(|it| it.words().0 == name).or_else(|| Consistency::named(name).map(Self::Plain))
    }

    /// Its name, and the adjective for a history that satisfies it.
    pub fn words(self) -> (&'static str, &'static str) {
        match self {
            Self::Plain(consistency) => consistency.words(),
            Self::ReadUncommitted => ("read-uncommitted", "read uncommitted"),
            Self::StrictSerializable => ("strict-serializable", "strictly serializable"),
        }
    }

    /// The nearest [`Consistency`], whose verdicts are explained in the same way.
    pub fn consistency(self) -> Consistency {
        match self {
            Self::Plain(consistency) => consistency,
            Self::ReadUncommitted => Consistency::Isolation(Isolation::ReadCommitted),
            Self::StrictSerializable => Consistency::Linearizable,
        }
    }

    /// Checks a history against this model, within the bounds of `question`.
    ///
    /// # Errors
    /// At the first operation for which the model is not defined.
    pub fn judge(self, history: &History, question: &Question) -> Result<Verdict, Error> {
        match self {
            Self::ReadUncommitted => transactions::read_uncommitted(history, question.work),
            _ => judge(history, &Question { consistency: self.consistency(), ..*question }),
        }
    }
}
