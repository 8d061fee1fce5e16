//! A span and its attributes in OTLP's JSON.

use serde_json::{Value, json};
use switchyard_api::clock::Time;

// The values of OTLP's `SpanKind`.
pub const INTERNAL: u8 = 1;
pub const SERVER: u8 = 2;
pub const CLIENT: u8 = 3;
pub const PRODUCER: u8 = 4;
pub const CONSUMER: u8 = 5;
/// OTLP's status code of a failed span.
const ERROR: u8 = 2;

pub struct Span {
    /// The ID of the trace's root span.
    pub root: u64,
    pub id: u64,
    pub parent: Option<u64>,
    pub name: String,
    pub kind: u8,
    pub from: Time,
    /// The end time, or `None` if the span is still open at the end of the run.
    pub to: Option<Time>,
    pub attributes: Vec<(&'static str, Value)>,
    pub error: Option<String>,
}

impl Span {
    /// Makes the span start at `from` and end no later than `to`, but never before its start.
    pub fn narrow(&mut self, from: Time, to: Option<Time>) {
        self.from = from;
        self.to = self.to.into_iter().chain(to).min().map(|to| to.max(from));
    }

    pub fn json(mut self, trace_id_prefix: u64, epoch: u64, end: Time) -> Value {
        let nanos = |at: Time| ((u128::from(epoch) + u128::from(at.0)) * 1_000).to_string();
        if self.to.is_none() {
            self.attributes.push(("switchyard.unfinished", true.into()));
        }
        let mut json = json!({
            "traceId": format!("{trace_id_prefix:016x}{:016x}", self.root),
            "spanId": format!("{:016x}", self.id),
            "name": self.name,
            "kind": self.kind,
            "startTimeUnixNano": nanos(self.from),
            "endTimeUnixNano": nanos(self.to.unwrap_or(end)),
            "attributes": attributes(self.attributes),
        });
        if let Some(parent) = self.parent {
            json["parentSpanId"] = format!("{parent:016x}").into();
        }
        if let Some(message) = self.error {
            json["status"] = json!({"code": ERROR, "message": message});
        }
        json
    }
}

pub fn attributes(pairs: Vec<(&str, Value)>) -> Value {
    let typed = |value| match value {
        Value::Number(number) => json!({"intValue": number.to_string()}),
        Value::Bool(flag) => json!({"boolValue": flag}),
        text => json!({"stringValue": text}),
    };
    pairs.into_iter().map(|(key, value)| json!({"key": key, "value": typed(value)})).collect()
}
