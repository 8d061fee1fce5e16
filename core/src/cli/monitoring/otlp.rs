//! Tasks and requests as traces in OTLP's JSON: one `ExportTraceServiceRequest`, on one line.
//!
//! Each task is a span, with a child span for each attempt. A client request is the root span of
//! the tasks sent for it.

use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::io::{self, Write};
use switchyard::clock::Time;
use switchyard::export::lives::{LifecycleTracker, TaskLifecycle};
use switchyard::failure::Failure;
use switchyard::ids::{RequestId, Seq, TaskId};
use switchyard::scenario::Scenario;
use switchyard::trace::{DecisionCandidate, Event, EventKind, Fingerprint, ResilienceEvent, Sink};
use switchyard::world::World;

/// OTLP's `SpanKind` of an internal span.
const INTERNAL: u8 = 1;
const SERVER: u8 = 2;
const CLIENT: u8 = 3;
/// OTLP's status code of a failed span.
const ERROR: u8 = 2;

// The tags in the upper half of a span ID. A task's attempts have consecutive tags.
const REQUEST_TAG: u64 = 1;
const TASK_TAG: u64 = 2;
const FIRST_ATTEMPT_TAG: u64 = 3;

#[derive(Default)]
pub struct OtlpTraces {
    task_tracker: LifecycleTracker,
    tasks: Vec<TaskLifecycle>,
    requests: BTreeMap<RequestId, Request>,
    /// The request behind each event that starts an attempt, keyed by the event's sequence number.
    attempts: BTreeMap<Seq, RequestId>,
    /// The request that each task was sent for.
    request_by_task: BTreeMap<TaskId, RequestId>,
}

#[derive(Clone, Copy)]
struct Request {
    from: Time,
    to: Option<Time>,
    failure: Option<Failure>,
}

struct Span {
    /// The ID of the trace's root span.
    root: u64,
    id: u64,
    parent: Option<u64>,
    name: String,
    kind: u8,
    from: Time,
    /// The end time, or `None` if the span is still open at the end of the run.
    to: Option<Time>,
    attributes: Vec<(&'static str, Value)>,
    error: Option<String>,
}

impl Sink for OtlpTraces {
    fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]) {
        self.task_tracker.on_event(&event, candidates);
        if let EventKind::TaskArrived { task, .. } = event.kind {
            self.request_by_task.extend(
                event
                    .cause
                    .and_then(|cause| self.attempts.get(&cause))
                    .map(|request| (task, *request)),
            );
        }
        let mut end = |request, failure| {
            self.requests.entry(request).and_modify(|entry| {
                entry.to = Some(event.at);
                entry.failure = failure;
            });
        };
        match event.kind.resilience_event() {
            Some(ResilienceEvent::RequestStarted { request, .. }) => {
                self.requests.insert(request, Request { from: event.at, to: None, failure: None });
                self.attempts.insert(event.seq, request);
            }
            // A request that its client holds back is sent later.
            Some(
                ResilienceEvent::RequestRetried { request, .. }
                | ResilienceEvent::RequestHeld { request, .. },
            ) => {
                self.attempts.insert(event.seq, request);
            }
            Some(ResilienceEvent::AttemptFailed { request, task, .. }) => {
                self.request_by_task.extend(task.map(|task| (task, request)))
            }
            Some(ResilienceEvent::RequestAnswered { request, task, .. }) => {
                end(request, None);
                self.request_by_task.insert(task, request);
            }
            Some(ResilienceEvent::RequestFailed { request, reason, .. }) => {
                end(request, Some(reason))
            }
            _ => {}
        }
    }
}

impl OtlpTraces {
    /// Collects the tasks that have ended, while `world` still retains their names.
    pub fn collect_ended_tasks(&mut self, world: &World) {
        self.tasks.extend(self.task_tracker.take_ended(world));
    }

    /// Writes all spans as one JSON line. The run's fingerprint is the hash of its events, and
    /// `epoch` is its start as Unix time in microseconds.
    pub fn write(
        mut self,
        run: (&Scenario, &World, Fingerprint),
        epoch: u64,
        out: &mut impl Write,
    ) -> io::Result<()> {
        let (scenario, world, fingerprint) = run;
        self.collect_ended_tasks(world);
        self.tasks.extend(self.task_tracker.take_open());
        let resource = attributes(vec![
            ("service.name", "switchyard".into()),
            ("service.version", env!("CARGO_PKG_VERSION").into()),
            ("switchyard.scenario", scenario.title.clone().into()),
            ("switchyard.seed", scenario.seed.to_string().into()),
            ("switchyard.policies", serde_json::to_string(&scenario.policies)?.into()),
            ("switchyard.fingerprint", fingerprint.to_string().into()),
        ]);
        write!(out, r#"{{"resourceSpans":[{{"resource":{{"attributes":{resource}}},"#)?;
        write!(out, r#""scopeSpans":[{{"scope":{{"name":"switchyard"}},"spans":["#)?;
        let requests = self.requests.iter().map(|(id, request)| request.span(*id));
        let tasks = self.tasks.iter().flat_map(|history| {
            spans(history, self.request_by_task.get(&history.task).copied(), world)
        });
        for (index, span) in requests.chain(tasks).enumerate() {
            // Mix in the epoch, so that the same run exported at another time gets different trace
            // IDs.
            let json = span.json(fingerprint.value() ^ epoch, epoch, world.now());
            write!(out, "{}{json}", if index == 0 { "" } else { "," })?;
        }
        writeln!(out, "]}}]}}]}}")
    }
}

/// Returns a span ID with `tag` in the upper 32 bits and the request's or task's `number` in the
/// lower 32 bits.
fn span_id(tag: u64, number: u32) -> u64 {
    tag << 32 | u64::from(number)
}

impl Request {
    fn span(&self, request: RequestId) -> Span {
        let id = span_id(REQUEST_TAG, request.0);
        let Self { from, to, failure } = *self;
        let error = failure.map(|failure| json!(failure).as_str().unwrap_or("failed").to_owned());
        let attributes = vec![("switchyard.request", request.to_string().into())];
        Span {
            root: id,
            id,
            parent: None,
            name: "request".to_owned(),
            kind: CLIENT,
            from,
            to,
            attributes,
            error,
        }
    }
}

fn spans(history: &TaskLifecycle, request: Option<RequestId>, world: &World) -> Vec<Span> {
    let id = span_id(TASK_TAG, history.task.0);
    let parent = request.map(|request| span_id(REQUEST_TAG, request.0));
    let root = parent.unwrap_or(id);
    let mut spans = vec![Span {
        root,
        id,
        parent,
        name: format!("task {}", world.class_name(history.class)).trim_end().to_owned(),
        kind: SERVER,
        from: history.arrival,
        to: history.end,
        attributes: vec![
            ("switchyard.task", history.name.clone().into()),
            ("switchyard.outcome", history.outcome.into()),
        ],
        error: (history.outcome == "rejected").then(|| history.outcome.to_owned()),
    }];
    let attempts = history.earlier.iter().chain(&history.last);
    for (tag, attempt) in (FIRST_ATTEMPT_TAG..).zip(attempts) {
        let (requeued, reason) = attempt.requeued.unzip();
        let mut attributes = vec![
            ("switchyard.attempt", attempt.number.into()),
            ("switchyard.node", world.node_name(attempt.node).into()),
            // The scheduling rule that chose the node.
            ("switchyard.rule", attempt.rule_key().into()),
        ];
        attributes.extend(
            attempt.started.map(|at| ("switchyard.queued_us", at.since(attempt.assigned).0.into())),
        );
        attributes.extend(reason.map(|reason| ("switchyard.requeued_for", reason.into())));
        spans.push(Span {
            root,
            id: span_id(tag, history.task.0),
            parent: Some(id),
            name: "attempt".to_owned(),
            kind: INTERNAL,
            from: attempt.assigned,
            to: requeued.or(history.end),
            attributes,
            error: reason.filter(|reason| reason.starts_with("node_")).map(str::to_owned),
        });
    }
    spans
}

impl Span {
    fn json(mut self, trace_id_prefix: u64, epoch: u64, end: Time) -> Value {
        let nanos = |at: Time| ((u128::from(epoch) + u128::from(at.0)) * 1_000).to_string();
        self.attributes.extend(self.to.is_none().then(|| ("switchyard.unfinished", true.into())));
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

fn attributes(pairs: Vec<(&str, Value)>) -> Value {
    let typed = |value| match value {
        Value::Number(number) => json!({"intValue": number.to_string()}),
        Value::Bool(flag) => json!({"boolValue": flag}),
        text => json!({"stringValue": text}),
    };
    pairs.into_iter().map(|(key, value)| json!({"key": key, "value": typed(value)})).collect()
}
