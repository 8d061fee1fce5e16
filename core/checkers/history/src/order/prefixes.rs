//! State numbering for keys that are appended to. A state is an offset into a value that some
//! operation reads, or [`NEVER_READ_STATE`].
//!
//! No response can distinguish states that are not a prefix of any read value, so they are merged,
//! and k concurrent appends have 2^k states instead of k!. The read values are sorted and numbered
//! byte by byte. A prefix is identified by the number of its end in the first read value that
//! starts with it, so an append only compares the appended bytes and copies nothing.

use crate::history::APPEND_ITEM;
use crate::{Action, History, Model, Operation, Value};
use std::borrow::Cow;

pub(super) type State = u32;

/// The state of a string or list that no read returns, whatever is appended to it.
pub(super) const NEVER_READ_STATE: State = State::MAX;

pub(super) struct Prefixes<'h> {
    holds_lists: bool,
    /// The encoded values that reads and compare-and-set operations expect. Invariant: sorted,
    /// distinct, and the first is empty.
    read_values: Vec<Cow<'h, [u8]>>,
    /// The state number of the empty prefix of each entry in `read_values`.
    starts: Vec<State>,
}

impl<'h> Prefixes<'h> {
    /// Builds the numbering. Returns `None` unless the operations at `indices` include appends, and
    /// their values are all strings or all lists.
    pub(super) fn new(history: &'h History, indices: &[usize]) -> Option<Self> {
        if history.model != Model::KeyValue {
            return None;
        }

        let operations = || indices.iter().map(|&index| &history.operations[index]);
        let makes_list = |operation: &Operation| {
            if let Action::Append(item) = &operation.action {
                Some(item.as_text().is_none() || operation.name == APPEND_ITEM)
            } else {
                None
            }
        };
        let holds_lists = operations().find_map(makes_list)?;
        let has_expected_type = |value: &Value| match value {
            Value::Text(_) => !holds_lists,
            Value::List(_) => holds_lists,
            other => *other == Value::Nil,
        };

        let mut read_values = Vec::with_capacity(indices.len() + 1);
        read_values.push(Cow::Borrowed(&[][..]));
        for operation in operations() {
            let (read, written) = match &operation.action {
                Action::Read => (operation.answer(), None),
                Action::Cas(from, to) => (Some(from), Some(to)),
                Action::Write(value) => (None, Some(value)),
                _ => (None, None),
            };
            let mut values =
                read.into_iter().chain(written).chain([history.initial_value(&operation.key)]);
            if !values.all(has_expected_type) || makes_list(operation) == Some(!holds_lists) {
                return None;
            }
            read_values.extend(read.map(encode));
        }
        read_values.sort_unstable();
        read_values.dedup();

        let mut starts = Vec::with_capacity(read_values.len());
        let mut end = 0 as State;
        for bytes in &read_values {
            starts.push(end);
            end = end.checked_add(State::try_from(bytes.len() + 1).ok()?)?;
        }
        Some(Self { holds_lists, read_values, starts })
    }

    /// Returns the bytes that appending `value` adds to a state.
    pub(super) fn suffix(&self, value: &'h Value) -> Cow<'h, [u8]> {
        if self.holds_lists { encode_items(std::slice::from_ref(value)) } else { encode(value) }
    }

    pub(super) fn state(&self, value: &Value) -> State {
        let bytes = encode(value);
        let index = self.read_values.partition_point(|other| *other < bytes);
        let found = self.read_values.get(index).is_some_and(|other| other.starts_with(&bytes));
        if found { self.starts[index] + bytes.len() as State } else { NEVER_READ_STATE }
    }

    /// Returns the state after appending `suffix`, and the work spent on finding it.
    pub(super) fn append(&self, state: State, suffix: &[u8]) -> (State, usize) {
        let Some((first, length)) = self.locate(state) else { return (NEVER_READ_STATE, 0) };
        let (prefix, rest) = self.read_values[first].split_at(length);
        if rest.starts_with(suffix) {
            return (state + suffix.len() as State, 4 + suffix.len() / 32);
        }
        let is_less =
            |other: &Cow<[u8]>| other.strip_prefix(prefix).is_some_and(|rest| rest < suffix);
        let index = first + self.read_values[first..].partition_point(is_less);
        let found = self
            .read_values
            .get(index)
            .and_then(|other| other.strip_prefix(prefix))
            .is_some_and(|tail| tail.starts_with(suffix));
        let length = length + suffix.len();
        (
            if found { self.starts[index] + length as State } else { NEVER_READ_STATE },
            12 + length / 32,
        )
    }

    /// Returns the string that `state` represents, or `None` for [`NEVER_READ_STATE`] and for
    /// lists.
    pub(super) fn value(&self, state: State) -> Option<Value> {
        if self.holds_lists {
            return None;
        }
        let (first, length) = self.locate(state)?;
        let text = str::from_utf8(&self.read_values[first][..length]).ok()?;
        Some(Model::KeyValue.canonical_state(&text.into()))
    }

    fn locate(&self, state: State) -> Option<(usize, usize)> {
        (state != NEVER_READ_STATE).then(|| {
            let first = self.starts.partition_point(|start| *start <= state) - 1;
            (first, (state - self.starts[first]) as usize)
        })
    }
}

fn encode(value: &Value) -> Cow<'_, [u8]> {
    value.as_text().map_or_else(|| encode_items(value.items()), |text| text.as_bytes().into())
}

/// Encodes a list as one line per item. `Debug` output contains no line breaks, so a prefix of the
/// lines is a prefix of the list.
fn encode_items<'a>(items: &[Value]) -> Cow<'a, [u8]> {
    items.iter().flat_map(|item| format!("{item:?}\n").into_bytes()).collect()
}
