//! The history data type: a list of operations, each with its client, call and response.
//!
//! An operation without a response may or may not have taken effect, at any time after its call. A
//! failed operation is known not to have taken effect.

use crate::{Model, Value};
use serde::Serialize;
use std::collections::BTreeMap;
use std::fmt;
use switchyard_sort::CollectOrdered as _;

/// The name of an append that adds a string to a list of strings, and not to a string.
pub(crate) const APPEND_ITEM: &str = "append-item";

/// A record of the operations that clients performed on objects of one kind.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct History {
    /// The kind of object stored under each key.
    pub model: Model,
    /// The initial value of every key. A map specifies a separate value for each key.
    pub initial: Value,
    /// The names of the clients.
    pub clients: Vec<Value>,
    /// The operations. Invariant: they are sorted by call time, and a client's completed operations
    /// do not overlap.
    pub operations: Vec<Operation>,
    /// Number of decimal places in timestamps, which are stored as fixed-point integers.
    pub decimals: u32,
}

/// One client operation, from its call to its response.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Operation {
    /// The calling client. Invariant: a valid index into [`History::clients`].
    pub client: usize,
    /// The action's name in the source file, such as `get` or `read`. An append of a string to a
    /// list, which the action alone does not tell from an append to a string, is `append-item`.
    pub name: &'static str,
    /// The key of the object, or nil if there is only one object.
    pub key: Value,
    /// The requested action.
    pub action: Action,
    /// The result of the operation.
    pub outcome: Outcome,
    /// The time of the call.
    pub called: i64,
    /// The time of the response. Invariant: not before `called`, and `None` exactly when the
    /// outcome is unknown.
    pub answered: Option<i64>,
    /// The position of the call in the source file.
    pub place: SourcePosition,
}

/// An action that a client can request.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Action {
    /// Returns the object's entire value.
    Read,
    /// Replaces the object's value.
    Write(Value),
    /// Compare-and-set: replaces the first value by the second, and returns false if the object
    /// holds a different value.
    Cas(Value, Value),
    /// Appends a string to a string, or an item to a list.
    Append(Value),
    /// Enqueues, pushes, adds to a set or to a counter.
    Add(Value),
    /// Dequeues or pops an item. Returns nil if the object is empty.
    Take,
    /// Removes a member from a set.
    Remove(Value),
    /// Returns whether a set contains a member.
    Contains(Value),
    /// Returns the number of items.
    Len,
    /// Acquires a lock. Returns false if the lock is held, and may return a fencing token
    /// otherwise.
    Acquire,
    /// Frees a lock.
    Release,
    /// Performs several accesses as one transaction. Each read carries the value that it returned.
    Transaction(Vec<Access>),
}

/// A part of a transaction: a key and a value.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Access {
    /// A read of the key that returned the value.
    Read(Value, Value),
    /// A write of the value to the key.
    Write(Value, Value),
    /// An append of the value to the key's list.
    Append(Value, Value),
}

/// The result of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Outcome {
    /// The operation took effect and returned this value, which is nil for an action without a
    /// result.
    Ok(Value),
    /// The operation did not take effect.
    Failed,
    /// The operation may or may not have taken effect.
    Unknown,
}

/// A position in a source file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct SourcePosition {
    /// The line number, starting at 1.
    pub line: usize,
    /// The column in characters, starting at 1.
    pub column: usize,
}

/// An error from parsing a history, or from applying a check that is not defined for it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Error {
    /// The position of the error in the source file.
    pub place: SourcePosition,
    /// A description of the error and of the expected input.
    pub message: String,
}

impl History {
    /// Returns the value of `key` before the first write.
    pub fn initial_value(&self, key: &Value) -> &Value {
        match &self.initial {
            Value::Map(keys) => keys
                .iter()
                .find(|(candidate, _)| candidate == key)
                .map_or(&Value::Nil, |(_, value)| value),
            shared => shared,
        }
    }

    /// Returns whether the operation at index `first` took effect before the one at `second`, given
    /// that both use one key: it returned before the other's call, or at that instant to the same
    /// client.
    pub(crate) fn is_before_on_key(&self, first: usize, second: usize) -> bool {
        let earlier = &self.operations[first];
        let later = &self.operations[second];
        earlier.precedes(later)
            || (earlier.client == later.client && first < second && earlier.answered.is_some())
    }

    /// Returns the initial state of the object `key`, in the form that [`Model::apply`] expects.
    pub fn initial_state(&self, key: &Value) -> Value {
        if self.model != Model::Transactions {
            return self.model.canonical_state(self.initial_value(key));
        }
        let keys = self.operations.iter().flat_map(Operation::accesses).map(Access::key);
        let keys: BTreeMap<_, _> = keys.map(|key| (key, self.initial_value(key))).collect_ordered();
        Value::Map(keys.into_iter().map(|(key, value)| (key.clone(), value.clone())).collect())
    }
}

impl Operation {
    /// Returns the response, if the operation is known to have taken effect.
    pub fn answer(&self) -> Option<&Value> {
        match &self.outcome {
            Outcome::Ok(answer) => Some(answer),
            Outcome::Failed | Outcome::Unknown => None,
        }
    }

    /// Returns whether this operation returned before `other` was called.
    pub fn precedes(&self, other: &Self) -> bool {
        self.answered.is_some_and(|answered| answered < other.called)
    }

    /// Returns the accesses of a transaction, or an empty slice for any other action.
    pub fn accesses(&self) -> &[Access] {
        match &self.action {
            Action::Transaction(accesses) => accesses,
            _ => &[],
        }
    }

    pub(crate) fn returned_false(&self) -> bool {
        self.outcome == Outcome::Ok(Value::Flag(false))
    }

    /// Returns whether the operation leaves unchanged every state that is consistent with its
    /// response.
    pub(crate) fn is_read_only(&self) -> bool {
        match &self.action {
            Action::Read | Action::Contains(_) | Action::Len => true,
            Action::Cas(from, to) => from == to || self.returned_false(),
            Action::Acquire | Action::Release => self.returned_false(),
            Action::Transaction(accesses) => {
                accesses.iter().all(|access| matches!(access, Access::Read(..)))
            }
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

impl SourcePosition {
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

/// An interner that numbers names in order of first appearance.
#[derive(Default)]
pub(crate) struct NameInterner {
    numbers: BTreeMap<Value, usize>,
    pub(crate) names: Vec<Value>,
}

impl NameInterner {
    pub(crate) fn intern(&mut self, name: &Value) -> usize {
        self.numbers.get(name).copied().unwrap_or_else(|| {
            self.numbers.insert(name.clone(), self.names.len());
            self.names.push(name.clone());
            self.names.len() - 1
        })
    }
}
