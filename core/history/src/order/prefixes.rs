//! The states of keys that are appended to: a place in a value that is read, or [`UNREAD`].
//!
//! No answer tells apart the states that no read begins with, so they are one, and k concurrent appends have 2^k states
//! instead of k!. Every other state is a prefix of a read. The reads are sorted and numbered byte by byte, and a prefix
//! has the number of its end in the first read that has it: an append compares its own bytes and copies nothing.

use crate::{Action, History, Model, Operation, Value};
use std::borrow::Cow;

pub(super) type State = u32;

/// A text or list that no read returns, however it goes on.
pub(super) const UNREAD: State = State::MAX;

pub(super) struct Prefixes<'h> {
    of_lists: bool,
    /// What reads and comparisons look for. Invariant: sorted, each once, the first empty.
    sought: Vec<Cow<'h, [u8]>>,
    /// The number of the empty prefix of each.
    starts: Vec<State>,
}

impl<'h> Prefixes<'h> {
    /// None unless `chosen` append, and all their values are texts or all are lists.
    pub(super) fn new(history: &'h History, chosen: &[usize]) -> Option<Self> {
        let operations = || chosen.iter().map(|&index| &history.operations[index]);
        let makes_list =
            |it: &Operation| if let Action::Append(item) = &it.action { Some(item.as_text().is_none()) } else { None };
        let of_lists = operations().find_map(makes_list).filter(|_| history.model == Model::KeyValue)?;
        let fits = |value: &Value| match value {
            Value::Text(_) => !of_lists,
            Value::List(_) => of_lists,
            other => *other == Value::Nil,
        };
        let mut sought = Vec::with_capacity(chosen.len() + 1);
        sought.push(Cow::Borrowed(&[][..]));
        for operation in operations() {
            let (read, written) = match &operation.action {
                Action::Read => (operation.answer(), None),
                Action::Cas(from, to) => (Some(from), Some(to)),
                Action::Write(value) => (None, Some(value)),
                _ => (None, None),
            };
            let mut values = read.into_iter().chain(written).chain([history.initial_of(&operation.key)]);
            if !values.all(fits) || makes_list(operation) == Some(!of_lists) {
                return None;
            }
            sought.extend(read.map(encode));
        }
        sought.sort_unstable();
        sought.dedup();
        let mut starts = Vec::with_capacity(sought.len());
        let mut end = 0 as State;
        for bytes in &sought {
            starts.push(end);
            end = end.checked_add(State::try_from(bytes.len() + 1).ok()?)?;
        }
        Some(Self { of_lists, sought, starts })
    }

    /// The bytes by which an append of `value` lengthens a state.
    pub(super) fn suffix(&self, value: &'h Value) -> Cow<'h, [u8]> {
        if self.of_lists { encode_items(std::slice::from_ref(value)) } else { encode(value) }
    }

    pub(super) fn state(&self, value: &Value) -> State {
        let bytes = encode(value);
        let place = self.sought.partition_point(|other| *other < bytes);
        let found = self.sought.get(place).is_some_and(|other| other.starts_with(&bytes));
        if found { self.starts[place] + bytes.len() as State } else { UNREAD }
    }

    /// The state after an append, and the work that it took to find.
    pub(super) fn append(&self, state: State, suffix: &[u8]) -> (State, usize) {
        let Some((first, length)) = self.locate(state) else { return (UNREAD, 0) };
        let (prefix, rest) = self.sought[first].split_at(length);
        if rest.starts_with(suffix) {
            return (state + suffix.len() as State, 4 + suffix.len() / 32);
        }
        let is_less = |other: &Cow<[u8]>| other.strip_prefix(prefix).is_some_and(|rest| rest < suffix);
        let place = first + self.sought[first..].partition_point(is_less);
        let found = self
            .sought
            .get(place)
            .and_then(|other| other.strip_prefix(prefix))
            .is_some_and(|it| it.starts_with(suffix));
        let length = length + suffix.len();
        (if found { self.starts[place] + length as State } else { UNREAD }, 12 + length / 32)
    }

    /// The text of a state; none for [`UNREAD`] and for lists.
    pub(super) fn value(&self, state: State) -> Option<Value> {
        let (first, length) = self.locate(state).filter(|_| !self.of_lists)?;
        Some(Model::KeyValue.canonical_state(&str::from_utf8(&self.sought[first][..length]).ok()?.into()))
    }

    fn locate(&self, state: State) -> Option<(usize, usize)> {
        (state != UNREAD).then(|| {
            let first = self.starts.partition_point(|start| *start <= state) - 1;
            (first, (state - self.starts[first]) as usize)
        })
    }
}

fn encode(value: &Value) -> Cow<'_, [u8]> {
    value.as_text().map_or_else(|| encode_items(value.items()), |text| text.as_bytes().into())
}

/// A line for each item: `Debug` has no line break of its own, so a prefix of the lines is a prefix of the list.
fn encode_items<'a>(items: &[Value]) -> Cow<'a, [u8]> {
    items.iter().flat_map(|item| format!("{item:?}\n").into_bytes()).collect()
}
