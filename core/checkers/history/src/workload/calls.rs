//! Pairing of invocations with their outcomes, and the message formatting that all workload
//! checkers share.

use super::report::{Finding, Rules};
use super::{Entry, Failure, Kind, Process};
use crate::{Action, History, Model, Operation, Outcome, SourcePosition, Value};
use serde_json::Value as Json;
use std::collections::BTreeMap;

/// Maximum number of characters of a node's data shown in a message.
const DISPLAY_LENGTH_MAX: usize = 60;

/// An operation of a client.
#[derive(Clone, Copy)]
pub(super) struct Call<'h> {
    pub(super) invoke: &'h Entry,
    /// The completion entry, or the invocation again if the history ends first.
    pub(super) completion: &'h Entry,
    /// The index of `invoke` in the history. Events are ordered by index, because many can share an
    /// instant of virtual time.
    pub(super) invoke_index: usize,
    pub(super) end_index: usize,
}

/// Returns the indices of the invocation and the completion of each client operation, in invocation
/// order.
pub fn operation_entry_indices(history: &[Entry]) -> Vec<(usize, Option<usize>)> {
    let mut operations = Vec::new();
    let mut open = BTreeMap::new();
    for (index, entry) in
        history.iter().enumerate().filter(|(_, entry)| entry.process != Process::Nemesis)
    {
        if entry.kind == Kind::Invoke {
            open.insert(entry.process, operations.len());
            operations.push((index, None));
        } else if let Some(operation_index) = open.remove(&entry.process) {
            let (_, completion_index) = &mut operations[operation_index];
            *completion_index = Some(index);
        }
    }
    operations
}

pub(super) fn pair_calls(history: &[Entry]) -> Vec<Call<'_>> {
    let call = |invoke_index: usize, end_index: usize| Call {
        invoke: &history[invoke_index],
        completion: &history[end_index],
        invoke_index,
        end_index,
    };
    operation_entry_indices(history)
        .into_iter()
        .map(|(invoke_index, end_index)| call(invoke_index, end_index.unwrap_or(invoke_index)))
        .collect()
}

impl<'h> Call<'h> {
    /// Returns the outcome, which is never [`Kind::Invoke`]: an incomplete call counts as `Info`,
    /// Jepsen's name for an unknown outcome.
    pub(super) fn outcome(&self) -> Kind {
        if self.completion.kind == Kind::Invoke { Kind::Info } else { self.completion.kind }
    }

    pub(super) fn answer(&self) -> Option<&'h Json> {
        (self.completion.kind == Kind::Ok).then_some(&self.completion.value)
    }

    pub(super) fn node(&self) -> Value {
        self.invoke.node.as_str().into()
    }

    /// Formats the completion time, such as `4.2 s`.
    pub(super) fn time_text(&self) -> String {
        let milliseconds = self.completion.time / 1_000_000;
        let seconds = format!("{}.{:03}", milliseconds / 1_000, milliseconds % 1_000);
        format!("{} s", seconds.trim_end_matches('0').trim_end_matches('.'))
    }

    /// Describes why the call is not `ok`, such as `n1 did not answer in time`.
    pub(super) fn failure_text(&self) -> String {
        let failure = match &self.completion.error {
            None | Some(Failure::Timeout) => "did not answer in time".to_owned(),
            Some(error @ Failure::Error(code, _)) => {
                format!("answered with error {code} ({})", error.name())
            }
            Some(Failure::Malformed(reason)) => {
                format!("gave a malformed answer ({})", printable(reason, 2 * DISPLAY_LENGTH_MAX))
            }
        };
        format!("{} {failure}", self.node())
    }

    /// Returns the finding for a call whose value does not have the `expected` shape. It counts
    /// only under the strict rules, which go beyond Maelstrom's.
    pub(super) fn malformed_finding(&self, expected: &str) -> Finding {
        let function_name = self.invoke.f;
        let node = self.node();
        let time = self.time_text();
        let value = format_json(&self.completion.value);
        let sentence = format!(
            "the {function_name} on {node} at {time} has the value {value}: expected {expected}"
        );
        Finding::new("malformed", sentence, [self.end_index]).with_rules(Rules::Strict)
    }

    /// Converts the call to an operation for the crate's general checkers. Its source position is
    /// its line in `history.edn`.
    pub(super) fn to_operation(self, key: Value, action: Action, outcome: Outcome) -> Operation {
        let called = self.invoke_index as i64;
        let answered = (outcome != Outcome::Unknown).then_some(self.end_index as i64);
        let position = SourcePosition { line: self.invoke_index + 1, column: 1 };
        Operation {
            client: 0,
            name: self.invoke.f,
            key,
            action,
            outcome,
            called,
            answered,
            place: position,
        }
    }
}

/// Builds a history for the general checkers, in which each process is a client named after its
/// node.
pub(super) fn build_history<'c>(
    model: Model,
    pairs: impl IntoIterator<Item = (&'c Call<'c>, Operation)>,
) -> History {
    let mut client_indices = BTreeMap::new();
    let mut clients = Vec::new();
    let mut operations = Vec::new();
    for (call, operation) in pairs {
        let client = *client_indices.entry(call.invoke.process).or_insert_with(|| {
            clients.push(call.node());
            clients.len() - 1
        });
        operations.push(Operation { client, ..operation });
    }
    History { model, initial: Value::Nil, clients, operations, decimals: 0 }
}

/// Checks the strict rule that every node that is sent a final read answers at least one.
pub(super) fn check_final_reads(calls: &[Call]) -> Option<Finding> {
    let mut nodes: BTreeMap<&str, &Call> = BTreeMap::new();
    for call in calls.iter().filter(|call| call.invoke.is_final && call.invoke.f == "read") {
        let best = nodes.entry(&call.invoke.node).or_insert(call);
        if call.answer().is_some() {
            *best = call;
        }
    }
    let finding = match nodes.values().find(|call| call.answer().is_none()) {
        Some(call) => Finding::new(
            "no-final-read",
            format!("a final read failed: {}", call.failure_text()),
            [call.end_index],
        ),
        None if nodes.is_empty() => {
            Finding::new("no-final-read", "there is no final read".to_owned(), []).undecided()
        }
        None => return None,
    };
    Some(finding.with_rules(Rules::Strict))
}

/// Converts JSON to an ordered value in which objects are equal regardless of their key order.
pub(super) fn canonical_value(json: &Json) -> Value {
    match json {
        Json::Null => Value::Nil,
        Json::Bool(flag) => Value::Flag(*flag),
        // JSON object keys are never numbers, so this map cannot collide with any other value.
        Json::Number(number) => number.as_i64().map_or_else(
            || Value::Map(vec![(Value::Int(0), Value::Text(number.to_string()))]),
            Value::Int,
        ),
        Json::String(text) => text.as_str().into(),
        Json::Array(items) => Value::List(items.iter().map(canonical_value).collect()),
        Json::Object(fields) => {
            let mut fields: Vec<_> = fields
                .iter()
                .map(|(key, value)| (key.as_str().into(), canonical_value(value)))
                .collect();
            fields.sort();
            Value::Map(fields)
        }
    }
}

/// Returns the items of an array, or an empty slice for any other value.
pub(super) fn array_items(json: &Json) -> &[Json] {
    json.as_array().map_or(&[], Vec::as_slice)
}

/// Formats a node's data as JSON, truncated for display.
pub(super) fn format_json(json: &Json) -> String {
    printable(&json.to_string(), DISPLAY_LENGTH_MAX)
}

fn printable(text: &str, length_max: usize) -> String {
    let is_plain = |ch: char| matches!(ch, '"' | '\'' | '\\') || ch.escape_debug().len() == 1;
    let chars = text.chars().map(|ch| if is_plain(ch) { ch } else { char::REPLACEMENT_CHARACTER });
    chars.take(length_max).chain(text.chars().nth(length_max).map(|_| '…')).collect()
}
