//! A parser for OpenTelemetry traces in OTLP JSON, as a single object or one object per line.
//!
//! Each service becomes a column of the sequence diagram, and each span event a mark on it. A span
//! whose parent is in another service implies a request message. If that parent is a client span
//! that outlasts the child, the child's end implies the reply. Its children in one service are
//! retries or hedges: only the first is sent at the client's start, and only one replies. A client
//! span that failed has a reply only if [`may_have_reply`] finds a sign of one. Links are ignored,
//! and so are all attributes except those in [`Attributes`].

use super::{START_OF_FILE, error_at, json_error, sanitised};
use crate::{Mark, Message, Recording, Severity, Span, Text, TimeScale, text};
use serde::{Deserialize, Deserializer};
use serde_json::Value;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use switchyard_history::Error;
use switchyard_sort::{CollectOrdered as _, Sort as _};
use switchyard_text::count_with_noun;

// The numeric values of OTLP's enums.
pub(super) const STATUS_CODE_ERROR: i64 = 2;
const SPAN_KIND_CLIENT: i64 = 3;
const SPAN_KIND_PRODUCER: i64 = 4;

/// The attribute with which `switchyard run` marks a span that its run's end cut short.
const UNFINISHED_ATTRIBUTE: &str = "switchyard.unfinished";
/// Parts of the status messages with which a client reports that it got no response.
const NO_RESPONSE_WORDS: [&str; 6] =
    ["timeout", "timed out", "deadline", "cancel", "unreachable", "ejected"];
/// The gRPC codes that a client sets without a response: CANCELLED, DEADLINE_EXCEEDED, UNAVAILABLE.
const NO_RESPONSE_GRPC_CODES: [i64; 3] = [1, 4, 14];

#[derive(Deserialize)]
struct Export {
    #[serde(default, rename = "resourceSpans", alias = "resource_spans", alias = "batches")]
    resources: Vec<ResourceSpans>,
    /// The nested export in a response of Jaeger's API v3.
    #[serde(default)]
    result: Option<Box<Export>>,
}

#[derive(Deserialize)]
struct ResourceSpans {
    #[serde(default)]
    resource: Value,
    #[serde(
        default,
        rename = "scopeSpans",
        alias = "scope_spans",
        alias = "instrumentationLibrarySpans"
    )]
    scopes: Vec<ScopeSpans>,
}

#[derive(Deserialize)]
struct ScopeSpans {
    #[serde(default)]
    spans: Vec<SpanRecord>,
}

#[derive(Deserialize)]
pub(super) struct SpanRecord {
    #[serde(default, rename = "traceId", alias = "trace_id")]
    pub trace: String,
    #[serde(default, rename = "spanId", alias = "span_id")]
    pub id: String,
    #[serde(default, rename = "parentSpanId", alias = "parent_span_id")]
    pub parent: Option<String>,
    #[serde(default)]
    pub name: String,
    #[serde(default)]
    pub kind: Value,
    #[serde(rename = "startTimeUnixNano", alias = "start_time_unix_nano")]
    pub start: Time,
    /// The end time; `None` for a span that was still open, because Protobuf's JSON omits zero
    /// values.
    #[serde(default, rename = "endTimeUnixNano", alias = "end_time_unix_nano")]
    pub end: Option<Time>,
    #[serde(default)]
    pub status: Value,
    #[serde(default)]
    pub events: Vec<Event>,
    #[serde(default, deserialize_with = "deserialize_attributes")]
    pub attributes: Attributes,
}

impl SpanRecord {
    fn is_finished(&self) -> bool {
        self.end.is_some() && !self.attributes.is_cut_short
    }

    fn has_failed(&self) -> bool {
        is_enum_value(&self.status["code"], STATUS_CODE_ERROR, "STATUS_CODE_ERROR")
    }

    fn status_mentions(&self, words: &[&str]) -> bool {
        let message = self.status["message"].as_str().unwrap_or_default().to_ascii_lowercase();
        words.iter().any(|word| message.contains(word))
    }
}

/// The facts that are read from a span's attributes.
#[derive(Default)]
pub(super) struct Attributes {
    /// Whether the span has [`UNFINISHED_ATTRIBUTE`].
    is_cut_short: bool,
    /// Whether a response arrived, if the span has a status code of HTTP or gRPC.
    has_response: Option<bool>,
}

impl Attributes {
    pub fn from_pairs<'a>(pairs: impl Iterator<Item = (&'a str, &'a Value)>) -> Self {
        let mut attributes = Self::default();
        for (key, value) in pairs {
            match key {
                UNFINISHED_ATTRIBUTE => attributes.is_cut_short = true,
                "http.response.status_code" | "http.status_code" => {
                    attributes.has_response = integer(value).map(|code| code > 0);
                }
                "rpc.grpc.status_code" => {
                    attributes.has_response =
                        integer(value).map(|code| !NO_RESPONSE_GRPC_CODES.contains(&code));
                }
                _ => {}
            }
        }
        attributes
    }
}

fn deserialize_attributes<'de, D: Deserializer<'de>>(input: D) -> Result<Attributes, D::Error> {
    let list = Value::deserialize(input)?;
    let pairs = list.as_array().into_iter().flatten().filter_map(|attribute| {
        // A value is wrapped in an object whose only key names its type.
        let value = attribute["value"].as_object().and_then(|typed| typed.values().next());
        Some((attribute["key"].as_str()?, value.unwrap_or(&Value::Null)))
    });
    Ok(Attributes::from_pairs(pairs))
}

/// Reads an integer that is written as a number or as a string.
fn integer(value: &Value) -> Option<i64> {
    value.as_i64().or_else(|| value.as_str()?.parse().ok())
}

#[derive(Deserialize)]
pub(super) struct Event {
    #[serde(rename = "timeUnixNano", alias = "time_unix_nano")]
    pub time: Time,
    #[serde(default)]
    pub name: String,
}

/// Nanoseconds since 1970, as a number or as a string. Invariant: not negative.
#[derive(Clone, Copy, Deserialize)]
#[serde(try_from = "Value")]
pub(super) struct Time(pub i64);

impl TryFrom<Value> for Time {
    type Error = &'static str;

    fn try_from(value: Value) -> Result<Self, Self::Error> {
        integer(&value)
            .filter(|number| *number >= 0)
            .map(Self)
            .ok_or("expected a whole number of nanoseconds since 1970")
    }
}

/// Returns whether `value` is the given OTLP enum value, which may be written as its number or its
/// name.
fn is_enum_value(value: &Value, number: i64, name: &str) -> bool {
    value.as_i64() == Some(number) || value.as_str() == Some(name)
}

pub(super) fn is_trace(text: &str) -> bool {
    let names = [
        "\"resourceSpans\"",
        "\"resource_spans\"",
        "\"scopeSpans\"",
        "\"instrumentationLibrarySpans\"",
    ];
    text.trim_start().starts_with('{') && names.iter().any(|name| text.contains(name))
}

pub(super) fn read(text: &str) -> Result<Recording, Error> {
    let mut services = Vec::new();
    let mut records = Vec::new();
    for export in serde_json::Deserializer::from_str(text).into_iter::<Export>() {
        let Export { resources, result } =
            export.map_err(|cause| json_error(text, START_OF_FILE, &cause))?;
        for resource in
            resources.into_iter().chain(result.into_iter().flat_map(|result| result.resources))
        {
            records.extend(
                resource
                    .scopes
                    .into_iter()
                    .flat_map(|scope| scope.spans)
                    .map(|record| (services.len(), record)),
            );
            services.push(service_name(&resource.resource));
        }
    }
    recording_from_spans(&services, records)
}

/// Builds a recording from spans, each paired with the index of its service in `services`.
pub(super) fn recording_from_spans(
    services: &[String],
    mut records: Vec<(usize, SpanRecord)>,
) -> Result<Recording, Error> {
    let last = records
        .iter()
        .map(|(_, record)| record.end.map_or(0, |end| end.0).max(record.start.0))
        .max();
    let end = |record: &SpanRecord| {
        record.end.map(|end| end.0).or(last).unwrap_or_default().max(record.start.0)
    };
    records.order_by_key(|(_, record)| (record.start.0, Reverse(end(record))));
    let (_, first_record) = records
        .first()
        .ok_or_else(|| error_at(START_OF_FILE, "there is no span here: expected a trace"))?;
    let origin = first_record.start.0;

    let mut recording = Recording { scale: TimeScale::Nanoseconds, ..Recording::default() };
    let mut participants = BTreeMap::new();
    for (service, record) in &records {
        let participant = *participants.entry(&services[*service]).or_insert_with(|| {
            recording.lanes.push(services[*service].clone());
            recording.lanes.len() - 1
        });

        let severity = if record.has_failed() { Severity::Fault } else { Severity::Plain };
        let name = sanitised(&record.name);
        let mut text = if severity == Severity::Fault {
            text!("{name} (error)", "{name}（出错）")
        } else {
            Text::untranslated(name)
        };
        if !record.is_finished() {
            text = Text { en: text.en + Span::UNFINISHED_SUFFIX, zh: text.zh + "（未结束）" };
        }
        recording.spans.push(Span {
            lane: participant,
            from: record.start.0 - origin,
            to: end(record) - origin,
            text,
            severity,
        });

        recording.marks.extend(record.events.iter().map(|event| {
            let severity =
                if event.name == "exception" { Severity::Fault } else { Severity::Plain };
            Mark {
                lane: participant,
                at: event.time.0 - origin,
                text: Text::untranslated(sanitised(&event.name)),
                severity,
            }
        }));
    }

    let records: Vec<_> = records.into_iter().map(|(_, record)| record).collect();
    recording.messages = messages(&records, &recording.spans);
    recording.marks.order_by_key(|mark| mark.at);

    let spans = records.len();
    let traces = records.iter().map(|record| &record.trace).collect_ordered::<BTreeSet<_>>().len();
    let spans_text = count_with_noun(spans, "span");
    let traces_text = count_with_noun(traces, "trace");
    // Facts are the sentences that summarise a recording.
    recording.facts.push(Text {
        en: format!("{spans_text} in {traces_text}. Times count from the first span, and messages are inferred from parent spans."),
        zh: format!("{traces} 条追踪，共 {spans} 个跨度。时间从第一个跨度算起，消息由父子关系推出。"),
    });
    Ok(recording)
}

fn service_name(resource: &Value) -> String {
    let mut attributes = resource["attributes"].as_array().into_iter().flatten();
    let value = attributes
        .find(|attribute| attribute["key"] == "service.name")
        .map(|attribute| &attribute["value"]);
    sanitised(
        value
            .and_then(|value| value["stringValue"].as_str().or(value["string_value"].as_str()))
            .unwrap_or("unknown_service"),
    )
}

/// Infers messages from parent and child spans in different services. No message arrives before it
/// is sent, even if the services' clocks disagree.
fn messages(records: &[SpanRecord], spans: &[Span]) -> Vec<Message> {
    let links = links_between_services(records, spans);
    let is_client =
        |span: usize| is_enum_value(&records[span].kind, SPAN_KIND_CLIENT, "SPAN_KIND_CLIENT");

    // The reply of each service comes from its last child to end in time. A cancelled hedge may end
    // after the winner, so a child with the client's own outcome takes precedence.
    let mut repliers = BTreeMap::new();
    for &(parent, child) in &links {
        let client = &records[parent];
        let rank =
            |span: usize| (records[span].has_failed() == client.has_failed(), spans[span].to);
        let replier: &mut Option<usize> = repliers.entry((parent, spans[child].lane)).or_default();
        // A failure that was retried did not end the call.
        replier
            .take_if(|other| records[*other].has_failed() && spans[*other].to < spans[child].from);
        if is_client(parent)
            && may_have_reply(client, &records[child])
            && spans[child].to <= spans[parent].to
            && replier.is_none_or(|other| rank(other) <= rank(child))
        {
            *replier = Some(child);
        }
    }

    let mut messages = Vec::new();
    let mut replies = Vec::new();
    let mut sent_calls = BTreeSet::new();
    for (parent_index, child_index) in links {
        let parent = &spans[parent_index];
        let child = &spans[child_index];
        let call = (parent_index, child.lane);
        let is_first = sent_calls.insert(call);
        let is_sent_at_start = (is_first && is_client(parent_index))
            || is_enum_value(&records[parent_index].kind, SPAN_KIND_PRODUCER, "SPAN_KIND_PRODUCER");
        messages.push(Message {
            from: parent.lane,
            to: child.lane,
            sent: child.from.min(if is_sent_at_start { parent.from } else { parent.to }),
            arrived: Some(child.from),
            label: String::new(),
        });
        if repliers[&call] == Some(child_index) {
            let list = if child.from < child.to { &mut replies } else { &mut messages };
            list.push(Message {
                from: child.lane,
                to: parent.lane,
                sent: child.to,
                arrived: Some(parent.to),
                label: String::new(),
            });
        }
    }

    // Within one instant, the replies to earlier requests come first, from the innermost outwards.
    let mut messages: Vec<_> = replies.into_iter().rev().chain(messages).collect();
    messages.order_by_key(|message| message.sent);
    messages
}

/// Returns whether the outcomes of two spans allow that a reply from `server` ended `client`.
fn may_have_reply(client: &SpanRecord, server: &SpanRecord) -> bool {
    if client.attributes.is_cut_short || !server.is_finished() {
        return false;
    }
    if !client.has_failed() {
        return true;
    }

    // A response such as HTTP's 404 is an error for the client alone.
    client.attributes.has_response.unwrap_or_else(|| {
        server.has_failed()
            && !server.status_mentions(&["cancel"])
            && !client.status_mentions(&NO_RESPONSE_WORDS)
    })
}

/// Returns the indices of each parent and child in different services, in the children's order.
fn links_between_services(records: &[SpanRecord], spans: &[Span]) -> Vec<(usize, usize)> {
    let ids = records.iter().map(|record| (&record.trace, &record.id));
    let indices: BTreeMap<_, usize> = ids.zip(0..).collect_ordered();

    let mut links = Vec::new();
    for (child, record) in records.iter().enumerate() {
        if let Some(id) = record.parent.as_ref().filter(|id| !id.is_empty())
            && let Some(&parent) = indices.get(&(&record.trace, id))
            && spans[parent].lane != spans[child].lane
        {
            links.push((parent, child));
        }
    }
    links
}
