//! The parsed operations of the `kafka` workload, which tests append-only logs.

use crate::workload::calls::{Call, array_items};
use crate::workload::report::CheckResult;
use serde_json::Value as Json;

/// An offset and the message stored at it.
pub(super) type Record<'c> = (i64, &'c Json);

pub(super) enum Step<'c> {
    /// A send. `offset` is set if the send was acknowledged.
    Send { key: &'c str, message: &'c Json, offset: Option<i64> },
    /// A poll, with the records returned for each key. Invariant: every key has at least one
    /// record.
    Poll(Vec<(&'c str, Vec<Record<'c>>)>),
    /// An assignment of keys to a consumer, with the committed offsets that the node listed, if it
    /// was asked.
    Assign(Vec<(&'c str, Option<i64>)>),
    /// A crash of the client.
    Crash,
}

pub(super) type Steps<'c> = [(&'c Call<'c>, Step<'c>)];

pub(super) fn parse<'c>(
    calls: &'c [Call<'c>],
    result: &mut CheckResult,
) -> Vec<(&'c Call<'c>, Step<'c>)> {
    let mut steps = Vec::new();
    for call in calls {
        let step = step(call, &call.completion.value).or_else(|| {
            result.add_finding("malformed", || {
                call.malformed_finding(
                    "keys that are strings, and offsets that are integers of 64 bits",
                )
            });
            step(call, &call.invoke.value)
        });
        steps.extend(step.map(|step| (call, step)));
    }
    steps
}

fn step<'c>(call: &Call<'c>, value: &'c Json) -> Option<Step<'c>> {
    let function_name = call.invoke.f;
    Some(match (function_name, value) {
        ("send", _) => {
            let [_, key, message] = array_items(&call.invoke.value[0]) else { return None };
            let is_acknowledged =
                call.answer().is_some() && !std::ptr::eq(value, &call.invoke.value);
            // An acknowledged send has the value `[["send", key, [offset, message]]]`.
            let offset = if is_acknowledged { Some(value[0][2][0].as_i64()?) } else { None };
            Step::Send { key: key.as_str()?, message, offset }
        }
        // A completed poll has the value `[["poll", {key: records}]]`.
        ("poll", _) => Step::Poll(polled(&value[0][1])?),
        ("assign", Json::Object(offsets)) => {
            let offset =
                |json: &Json| if json.is_null() { Some(None) } else { json.as_i64().map(Some) };
            Step::Assign(
                offsets
                    .iter()
                    .map(|(key, committed)| Some((key.as_str(), offset(committed)?)))
                    .collect::<Option<_>>()?,
            )
        }
        ("assign", _) => Step::Assign(Vec::new()),
        ("crash", _) => Step::Crash,
        _ => return None,
    })
}

fn polled(messages: &Json) -> Option<Vec<(&str, Vec<Record<'_>>)>> {
    let mut polled = Vec::new();
    if messages.is_null() {
        return Some(polled);
    }
    for (key, records) in messages.as_object()?.iter().filter(|(_, records)| !records.is_null()) {
        let records = records.as_array()?.iter().map(|record| match array_items(record) {
            [offset, message] => Some((offset.as_i64()?, message)),
            _ => None,
        });
        polled.push((key.as_str(), records.collect::<Option<Vec<_>>>()?));
    }
    polled.retain(|(_, records)| !records.is_empty());
    Some(polled)
}
