//! The names of operations in Jepsen-style history files, and how each reads its argument.

use crate::{Access, Action, Value};

/// The kind of an action, without its argument.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Verb {
    Read,
    Write,
    Delete,
    /// Compare-and-set.
    Cas,
    Append,
    Add,
    /// Dequeues or pops an element.
    Take,
    Remove,
    Contains,
    Len,
    Acquire,
    Release,
    Transaction,
}

const VERB_NAMES: &[(Verb, &[&str])] = &[
    (Verb::Read, &["read", "get", "r"]),
    (Verb::Write, &["write", "put", "set", "w"]),
    (Verb::Delete, &["delete"]),
    (Verb::Cas, &["cas", "compare-and-set"]),
    (Verb::Append, &["append"]),
    (Verb::Add, &["add", "enqueue", "enq", "push", "insert"]),
    (Verb::Take, &["dequeue", "deq", "pop", "drain"]),
    (Verb::Remove, &["remove"]),
    (Verb::Contains, &["contains"]),
    (Verb::Len, &["len", "size"]),
    (Verb::Acquire, &["acquire", "lock"]),
    (Verb::Release, &["release", "unlock"]),
    (Verb::Transaction, &["txn"]),
];

/// Looks up an operation name case-insensitively. Returns its verb and its spelling in
/// `VERB_NAMES`.
pub(crate) fn parse_verb(word: &str) -> Result<(Verb, &'static str), String> {
    let mut all =
        VERB_NAMES.iter().flat_map(|(verb, names)| names.iter().map(|word| (*verb, *word)));
    all.find(|(_, name)| name.eq_ignore_ascii_case(word)).ok_or_else(|| {
        let expected = "read, write, cas, get, put, append, delete, enqueue, dequeue, drain, push, pop, add, remove, \
                     contains, len, acquire, release or txn";
        format!("there is no operation {}: expected {expected}", Value::from(word))
    })
}

impl Verb {
    pub(crate) fn action(self, argument: Value) -> Result<Action, String> {
        Ok(match self {
            Self::Read => Action::Read,
            Self::Write => Action::Write(argument),
            Self::Delete => Action::Write(Value::Nil),
            Self::Cas => match argument.items() {
                [from, to] => Action::Cas(from.clone(), to.clone()),
                _ => {
                    return Err(format!(
                        "expected the old and the new value of a cas, not {argument}"
                    ));
                }
            },
            Self::Append => Action::Append(argument),
            Self::Add => Action::Add(argument),
            Self::Take => Action::Take,
            Self::Remove => Action::Remove(argument),
            Self::Contains => Action::Contains(argument),
            Self::Len => Action::Len,
            Self::Acquire => Action::Acquire,
            Self::Release => Action::Release,
            Self::Transaction => Action::Transaction(parse_accesses(&argument)?),
        })
    }

    /// Returns whether the verb takes no argument, so that the value in a row or an event is the
    /// response.
    pub(crate) fn has_no_argument(self) -> bool {
        matches!(self, Self::Read | Self::Take | Self::Len | Self::Acquire)
    }
}

pub(crate) fn parse_accesses(transaction: &Value) -> Result<Vec<Access>, String> {
    let error = |found: &Value| {
        format!("expected reads, writes and appends such as [[:r :x 1] [:w :x 2]], not {found}")
    };
    let Value::List(entries) = transaction else { return Err(error(transaction)) };
    let access = |access: &Value| {
        let [Value::Text(word), key, value] = access.items() else { return Err(error(access)) };
        match parse_verb(word) {
            Ok((Verb::Read, _)) => Ok(Access::Read(key.clone(), value.clone())),
            Ok((Verb::Write, _)) => Ok(Access::Write(key.clone(), value.clone())),
            Ok((Verb::Append, _)) => Ok(Access::Append(key.clone(), value.clone())),
            _ => Err(error(access)),
        }
    };
    entries.iter().map(access).collect()
}
