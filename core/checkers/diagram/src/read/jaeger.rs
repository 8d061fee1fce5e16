//! A parser for Jaeger traces, as downloaded from its UI or returned by `/api/traces`:
//! `{"data": [TRACE]}`, a list of traces, or a single trace.
//!
//! Spans are converted to the records of [`otlp`]. Jaeger's times are in microseconds. Only the
//! `span.kind` tag and error tags are read.

use super::otlp::{self, Event, SpanRecord, Time};
use super::{START_OF_FILE, error_at, json_error, sanitised};
use crate::Recording;
use serde_json::{Value, json};
use switchyard_history::Error;

pub(super) fn is_trace(text: &str) -> bool {
    text.trim_start().starts_with(['{', '['])
        && text.contains("\"operationName\"")
        && text.contains("\"spanID\"")
}

pub(super) fn read(text: &str) -> Result<Recording, Error> {
    let mut services = Vec::new();
    let mut records = Vec::new();
    for document in serde_json::Deserializer::from_str(text).into_iter::<Value>() {
        let document = document.map_err(|cause| json_error(text, START_OF_FILE, &cause))?;
        let traces = document.get("data").unwrap_or(&document);
        for trace in traces.as_array().map_or(std::slice::from_ref(traces), Vec::as_slice) {
            for span in items(&trace["spans"]) {
                let process = span.get("process").filter(|process| process.is_object());
                let process =
                    process.unwrap_or(&trace["processes"][str_or_empty(&span["processID"])]);
                records.push((services.len(), record(span)?));
                services
                    .push(sanitised(process["serviceName"].as_str().unwrap_or("unknown_service")));
            }
        }
    }
    otlp::recording_from_spans(&services, records)
}

fn record(span: &Value) -> Result<SpanRecord, Error> {
    let id = str_or_empty(&span["spanID"]).to_owned();
    let Some(start) = nanoseconds(&span["startTime"]) else {
        return Err(error_at(
            START_OF_FILE,
            format!("span {} has no startTime: expected microseconds since 1970", sanitised(&id)),
        ));
    };

    let references = items(&span["references"]);
    let parent = references
        .iter()
        .find(|reference| reference["refType"] == "CHILD_OF")
        .or(references.first());
    let tag = |key| tag_value(&span["tags"], key);
    let is_error =
        tag("error") == true || tag("error") == "true" || tag("otel.status_code") == "ERROR";
    let event = |log: &Value| {
        let name = ["event", "message"]
            .into_iter()
            .find_map(|key| tag_value(&log["fields"], key).as_str());
        Some(Event {
            time: Time(nanoseconds(&log["timestamp"])?),
            name: name.unwrap_or("log").to_owned(),
        })
    };

    Ok(SpanRecord {
        trace: str_or_empty(&span["traceID"]).to_owned(),
        id,
        parent: Some(
            str_or_empty(parent.map_or(&span["parentSpanID"], |parent| &parent["spanID"]))
                .to_owned(),
        ),
        name: str_or_empty(&span["operationName"]).to_owned(),
        kind: format!("SPAN_KIND_{}", str_or_empty(tag("span.kind")).to_ascii_uppercase()).into(),
        start: Time(start),
        end: nanoseconds(&span["duration"]).map(|duration| Time(start.saturating_add(duration))),
        status: json!({
            "code": if is_error { otlp::STATUS_CODE_ERROR } else { 0 },
            "message": tag("otel.status_description"),
        }),
        attributes: otlp::Attributes::from_pairs(
            items(&span["tags"]).iter().map(|tag| (str_or_empty(&tag["key"]), &tag["value"])),
        ),
        events: items(&span["logs"]).iter().filter_map(event).collect(),
    })
}

fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

fn str_or_empty(text: &Value) -> &str {
    text.as_str().unwrap_or_default()
}

/// Returns the value of `key` in a list of tags, or null.
fn tag_value<'v>(tags: &'v Value, key: &str) -> &'v Value {
    static NULL: Value = Value::Null;
    items(tags).iter().find(|tag| tag["key"] == key).map_or(&NULL, |tag| &tag["value"])
}

fn nanoseconds(microseconds: &Value) -> Option<i64> {
    microseconds.as_i64().filter(|number| *number >= 0)?.checked_mul(1_000)
}
