//! Sequential specifications: how an object responds when operations are applied one at a time.
//!
//! A state is a [`Value`], such as a register's content, a queue's items, or whether a lock is
//! held. [`Model::apply`] is the reference definition, and every optimisation in the search for a
//! valid order of operations has to agree with it.

use crate::history::APPEND_ITEM;
use crate::{Access, Action, Operation, Value};
use serde::Serialize;

/// A kind of object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Model {
    /// Read, write, compare-and-set.
    Register,
    /// A register with append, in which nil and the empty text are the same.
    KeyValue,
    /// First in, first out.
    Queue,
    /// Last in, first out.
    Stack,
    /// An unordered collection of distinct members.
    Set,
    /// An integer that clients add to.
    Counter,
    /// A lock that is free or held. Any client may release it.
    Lock,
    /// All keys as one object, changed by transactions.
    Transactions,
}

impl Model {
    /// Every model by its name.
    pub const ALL: [(&str, Self); 8] = [
        ("register", Self::Register),
        ("key-value", Self::KeyValue),
        ("queue", Self::Queue),
        ("stack", Self::Stack),
        ("set", Self::Set),
        ("counter", Self::Counter),
        ("lock", Self::Lock),
        ("transactions", Self::Transactions),
    ];

    /// Looks up a model by its name in this crate, or in the checkers Knossos, Elle or porcupine.
    pub fn from_name(name: &str) -> Option<Self> {
        match &*name.replace('_', "-") {
            "cas-register" | "cas" | "etcd" => Some(Self::Register),
            "kv" => Some(Self::KeyValue),
            "fifo-queue" => Some(Self::Queue),
            "mutex" => Some(Self::Lock),
            "multi-register" | "rw-register" | "list-append" => Some(Self::Transactions),
            name => {
                Self::ALL.iter().find(|(candidate, _)| *candidate == name).map(|(_, model)| *model)
            }
        }
    }

    /// Returns the model's name in [`Self::ALL`].
    pub fn name(self) -> &'static str {
        Self::ALL[self as usize].0
    }

    /// Returns whether this kind of object supports `action`.
    pub fn supports(self, action: &Action) -> bool {
        use Action::{
            Acquire, Add, Append, Cas, Contains, Len, Read, Release, Remove, Take, Transaction,
            Write,
        };
        match self {
            Self::Register => matches!(action, Read | Write(_) | Cas(..)),
            Self::KeyValue => matches!(action, Read | Write(_) | Cas(..) | Append(_)),
            Self::Queue | Self::Stack => matches!(action, Read | Add(_) | Take | Len),
            Self::Set => matches!(action, Read | Add(_) | Remove(_) | Contains(_) | Len),
            Self::Counter => matches!(action, Read | Add(Value::Int(_))),
            Self::Lock => matches!(action, Acquire | Release),
            Self::Transactions => matches!(action, Transaction(_)),
        }
    }

    /// Applies `operation` to `state`. Returns `false` if the recorded response is inconsistent
    /// with `state`, which must then be discarded.
    pub fn apply(self, state: &mut Value, operation: &Operation) -> bool {
        let answer = operation.answer();
        let returns = |expected: &Value| answer.is_none_or(|answer| answer == expected);
        // A set operation need not report whether it changed the set, but a reported flag must be
        // correct.
        let reports = |changed: bool| answer != Some(&Value::Flag(!changed));
        let succeeds = |possible: bool| answer.is_none() || possible != operation.returned_false();

        match (&operation.action, state) {
            (Action::Read, state) => answer.is_none_or(|answer| self.matches_answer(state, answer)),
            (Action::Write(value), state) => {
                *state = self.canonical_state(value);
                true
            }
            (Action::Cas(from, to), state) => {
                let equal = self.matches_answer(state, from);
                if equal {
                    *state = self.canonical_state(to);
                }
                succeeds(equal)
            }
            (Action::Append(item), state) if operation.name == APPEND_ITEM => {
                push(state, item);
                true
            }
            (Action::Append(value), state) => {
                append(state, value);
                true
            }
            (Action::Add(Value::Int(delta)), Value::Int(sum)) => {
                *sum = sum.wrapping_add(*delta);
                true
            }
            (Action::Add(member), Value::List(members)) if self == Self::Set => {
                let position = members.binary_search(member);
                if let Err(index) = position {
                    members.insert(index, member.clone());
                }
                reports(position.is_err())
            }
            (Action::Add(item), Value::List(items)) => {
                items.push(item.clone());
                true
            }
            (Action::Take, Value::List(items)) if self == Self::Queue && !items.is_empty() => {
                returns(&items.remove(0))
            }
            (Action::Take, Value::List(items)) => returns(&items.pop().unwrap_or_default()),
            (Action::Remove(member), Value::List(members)) => {
                let position = members.binary_search(member);
                if let Ok(index) = position {
                    members.remove(index);
                }
                reports(position.is_ok())
            }
            (Action::Contains(member), Value::List(members)) => {
                returns(&Value::Flag(members.contains(member)))
            }
            (Action::Len, Value::List(items)) => returns(&Value::Int(items.len() as i64)),
            (Action::Acquire, Value::Flag(held)) => succeeds(!std::mem::replace(held, true)),
            (Action::Release, Value::Flag(held)) => succeeds(std::mem::replace(held, false)),
            (Action::Transaction(accesses), Value::Map(keys)) => {
                accesses.iter().all(|access| apply_access(keys, access) || answer.is_none())
            }
            _ => false,
        }
    }

    /// Returns the canonical representation of `value` as a state of this model.
    pub(crate) fn canonical_state(self, value: &Value) -> Value {
        match (self, value) {
            (Self::KeyValue, value) if value.is_empty() => Value::Nil,
            (Self::Queue | Self::Stack, value) => Value::List(value.items().to_vec()),
            (Self::Set, value) => {
                let mut members = value.items().to_vec();
                members.sort();
                Value::List(members)
            }
            (Self::Counter, Value::Nil) => Value::Int(0),
            (Self::Lock, value) => Value::Flag(*value == Value::Flag(true)),
            _ => value.clone(),
        }
    }

    fn matches_answer(self, state: &Value, answer: &Value) -> bool {
        let is_list = matches!(answer, Value::Nil | Value::List(_));
        (is_list || !matches!(state, Value::List(_))) && *state == self.canonical_state(answer)
    }
}

fn append(state: &mut Value, value: &Value) {
    match (&mut *state, value) {
        (Value::Nil, Value::Text(suffix)) if suffix.is_empty() => {}
        (Value::Nil, Value::Text(_)) => *state = value.clone(),
        (Value::Text(text), Value::Text(suffix)) => *text += suffix,
        (Value::Text(text), other) => *text += &other.to_string(),
        _ => push(state, value),
    }
}

fn push(state: &mut Value, item: &Value) {
    match state {
        Value::List(items) => items.push(item.clone()),
        Value::Nil => *state = Value::List(vec![item.clone()]),
        single => *single = Value::List(vec![single.clone(), item.clone()]),
    }
}

fn apply_access(keys: &mut [(Value, Value)], access: &Access) -> bool {
    let Ok(index) = keys.binary_search_by(|(key, _)| key.cmp(access.key())) else { return false };
    let (_, state) = &mut keys[index];
    match access {
        Access::Read(_, value) => return state == value || (state.is_empty() && value.is_empty()),
        Access::Write(_, value) => *state = value.clone(),
        Access::Append(_, item) => push(state, item),
    }
    true
}
