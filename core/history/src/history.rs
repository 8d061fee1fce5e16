//! A history: every operation with its client, its call and its answer.
//!
//! An operation without an answer may have happened or not, at any time after its call. A failed one is known not to
//! have happened.

use crate::{Model, Value};
use serde::Serialize;
use std::collections::BTreeMap;
use std::fmt;

/// What some clients did to some objects of one kind.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct History {
    /// What kind of object each key is.
    pub model: Model,
    /// What each key holds at first; a map gives each key its own.
    pub initial: Value,
    /// The names of the clients.
    pub clients: Vec<Value>,
    /// Invariant: in the order of their calls, and the answered ones of a client do not overlap.
    pub operations: Vec<Operation>,
    /// How many of the last digits of a time stand behind the point.
    pub decimals: u32,
}

/// One bar from call to answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Operation {
    /// Invariant: a place in [`History::clients`].
    pub client: usize,
    /// The word that the source has for the action, such as `get` or `read`.
    pub name: &'static str,
    /// The object; nil where there is only one.
    pub key: Value,
    /// What was asked.
    pub action: Action,
    /// What came of it.
    pub outcome: Outcome,
    /// When it was asked.
    pub called: i64,
    /// Invariant: not before `called`, and none exactly when the outcome is unknown.
    pub answered: Option<i64>,
    /// Where the call stands in its file.
    pub place: Place,
}

/// What a client can ask.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Action {
    /// Answers all that the object holds.
    Read,
    /// Replaces it.
    Write(Value),
    /// Replaces the first value by the second; answers false if another is there.
    Cas(Value, Value),
    /// Lengthens a text by a text, or a list by an item.
    Append(Value),
    /// Enqueues, pushes, adds to a set or to a counter.
    Add(Value),
    /// Dequeues or pops; answers nil if there is nothing.
    Take,
    /// Takes a member out of a set.
    Remove(Value),
    /// Answers whether a set has a member.
    Contains(Value),
    /// Answers how many items there are.
    Len,
    /// Takes a lock; answers false if it is held, and may answer a fencing token.
    Acquire,
    /// Frees a lock.
    Release,
    /// Several accesses as one; the reads carry what they returned.
    Transaction(Vec<Access>),
}

/// A part of a transaction: a key and a value.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Access {
    /// The key had the value.
    Read(Value, Value),
    /// The key gets the value.
    Write(Value, Value),
    /// The key's list gets one more item.
    Append(Value, Value),
}

/// How an operation ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Outcome {
    /// It happened, with this answer: nil for an action that has none.
    Ok(Value),
    /// It did not happen.
    Failed,
    /// It may have happened or not.
    Unknown,
}

/// A line and a column, both from 1.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Place {
    /// The line.
    pub line: usize,
    /// The character in it.
    pub column: usize,
}

/// Why a text is no history, or a history cannot be asked some question.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Error {
    /// Where.
    pub place: Place,
    /// What is wrong there, and what was expected.
    pub message: String,
}

impl History {
    /// What `key` holds before the first write.
    pub fn initial_of(&self, key: &Value) -> &Value {
        match &self.initial {
            Value::Map(keys) => keys.iter().find(|(known, _)| known == key).map_or(&Value::Nil, |(_, value)| value),
            all => all,
        }
    }

    /// The state in which [`Model::apply`] finds the object `key` at first.
    pub fn start(&self, key: &Value) -> Value {
        if self.model != Model::Transactions {
            return self.model.canonical_state(self.initial_of(key));
        }
        let keys = self.operations.iter().flat_map(Operation::accesses).map(Access::key);
        let keys: BTreeMap<_, _> = keys.map(|key| (key, self.initial_of(key))).collect();
        Value::Map(keys.into_iter().map(|(key, value)| (key.clone(), value.clone())).collect())
    }
}

impl Operation {
    /// The answer, if it happened for sure.
    pub fn answer(&self) -> Option<&Value> {
        match &self.outcome {
            Outcome::Ok(answer) => Some(answer),
            Outcome::Failed | Outcome::Unknown => None,
        }
    }

    /// True when this was answered before `other` was called.
    pub fn precedes(&self, other: &Self) -> bool {
        self.answered.is_some_and(|answered| answered < other.called)
    }

    /// The parts of a transaction; none of anything else.
    pub fn accesses(&self) -> &[Access] {
        match &self.action {
            Action::Transaction(accesses) => accesses,
            _ => &[],
        }
    }

    pub(crate) fn was_refused(&self) -> bool {
        self.outcome == Outcome::Ok(Value::Flag(false))
    }

    /// True when it changes no state in which it fits.
    pub(crate) fn is_read_only(&self) -> bool {
        match &self.action {
            Action::Read | Action::Contains(_) | Action::Len => true,
            Action::Cas(from, to) => from == to || self.was_refused(),
            Action::Acquire | Action::Release => self.was_refused(),
            Action::Transaction(accesses) => accesses.iter().all(|access| matches!(access, Access::Read(..))),
            _ => false,
        }
    }
}

impl Access {
    /// The key that is read or changed.
    pub fn key(&self) -> &Value {
        let (Self::Read(key, _) | Self::Write(key, _) | Self::Append(key, _)) = self;
        key
    }
}

impl Place {
    pub(crate) fn error(self, message: impl Into<String>) -> Error {
        Error { place: self, message: message.into() }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "line {}, column {}: {}", self.place.line, self.place.column, self.message)
    }
}

impl std::error::Error for Error {}

/// Gives names their numbers, in the order of first mention.
#[derive(Default)]
pub(crate) struct NameInterner {
    numbers: BTreeMap<Value, usize>,
    pub(crate) all: Vec<Value>,
}

impl NameInterner {
    pub(crate) fn intern(&mut self, name: &Value) -> usize {
        self.numbers.get(name).copied().unwrap_or_else(|| {
            self.numbers.insert(name.clone(), self.all.len());
            self.all.push(name.clone());
            self.all.len() - 1
        })
    }
}
