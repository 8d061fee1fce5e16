//! Tasks and requests as traces in OTLP's JSON: one `ExportTraceServiceRequest`, on one line.
//!
//! A task is a span, and each of its attempts a span below it. A request is the root of the tasks that were sent for it.

use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::io::{self, Write};
use switchyard::clock::Time;
use switchyard::export::lives::{Life, Lives};
use switchyard::failure::Failure;
use switchyard::ids::{RequestId, Seq, TaskId};
use switchyard::scenario::Scenario;
use switchyard::trace::{Candidate, Event, EventKind, Fingerprint, Incident, Sink};
use switchyard::world::World;

/// OTLP's numbers for kinds of spans, and for the status of one that failed.
const INTERNAL: u8 = 1;
const SERVER: u8 = 2;
const CLIENT: u8 = 3;
const ERROR: u8 = 2;

#[derive(Default)]
pub struct Traces {
    lives: Lives,
    tasks: Vec<Life>,
    requests: BTreeMap<RequestId, Request>,
    /// The events with which requests began an attempt, and the tasks that these caused.
    attempts: BTreeMap<Seq, RequestId>,
    sent_for: BTreeMap<TaskId, RequestId>,
}

#[derive(Clone, Copy)]
struct Request {
    from: Time,
    to: Option<Time>,
    failure: Option<Failure>,
}

struct Span {
    /// The id of its trace's root.
    root: u64,
    id: u64,
    parent: Option<u64>,
    name: String,
    kind: u8,
    from: Time,
    /// `None` when the end of the run finds it open.
    to: Option<Time>,
    attributes: Vec<(&'static str, Value)>,
    error: Option<String>,
}

impl Sink for Traces {
    fn emit(&mut self, event: Event, candidates: &[Candidate]) {
        self.lives.follow(&event, candidates);
        if let EventKind::TaskArrived { task, .. } = event.kind {
            self.sent_for
                .extend(event.cause.and_then(|cause| self.attempts.get(&cause)).map(|request| (task, *request)));
        }
        let mut end = |request, failure| {
            self.requests.entry(request).and_modify(|it| {
                it.to = Some(event.at);
                it.failure = failure;
            });
        };
        match event.kind.incident() {
            Some(Incident::RequestStarted { request, .. }) => {
                self.requests.insert(request, Request { from: event.at, to: None, failure: None });
                self.attempts.insert(event.seq, request);
            }
            Some(Incident::RequestRetried { request, .. } | Incident::RequestHeld { request, .. }) => {
                self.attempts.insert(event.seq, request);
            }
            Some(Incident::AttemptFailed { request, task, .. }) => {
                self.sent_for.extend(task.map(|task| (task, request)))
            }
            Some(Incident::RequestAnswered { request, task, .. }) => {
                end(request, None);
                self.sent_for.insert(task, request);
            }
            Some(Incident::RequestFailed { request, reason, .. }) => end(request, Some(reason)),
            _ => {}
        }
    }
}

impl Traces {
    pub fn learn_names(&mut self, world: &World) {
        self.tasks.extend(self.lives.take_ended(world));
    }

    /// `epoch` is the start of the run, in microseconds since 1970.
    pub fn write(mut self, run: (&Scenario, &World, Fingerprint), epoch: u64, out: &mut impl Write) -> io::Result<()> {
        let (scenario, world, fingerprint) = run;
        self.learn_names(world);
        self.tasks.extend(self.lives.take_open());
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
        let tasks = self.tasks.iter().flat_map(|life| spans(life, self.sent_for.get(&life.task).copied(), world));
        for (place, span) in requests.chain(tasks).enumerate() {
            // The same run at another time has other traces.
            let json = span.json(fingerprint.value() ^ epoch, epoch, world.now());
            write!(out, "{}{json}", if place == 0 { "" } else { "," })?;
        }
        writeln!(out, "]}}]}}]}}")
    }
}

/// Span ids have a number in their lower half. The upper half is 1 for a request, 2 for a task, and from 3 on its attempts.
fn span_id(upper: u64, number: u32) -> u64 {
    upper << 32 | u64::from(number)
}

impl Request {
    fn span(&self, request: RequestId) -> Span {
        let id = span_id(1, request.0);
        let Self { from, to, failure } = *self;
        let error = failure.map(|failure| json!(failure).as_str().unwrap_or("failed").to_owned());
        let attributes = vec![("switchyard.request", request.to_string().into())];
        Span { root: id, id, parent: None, name: "request".to_owned(), kind: CLIENT, from, to, attributes, error }
    }
}

fn spans(life: &Life, request: Option<RequestId>, world: &World) -> Vec<Span> {
    let id = span_id(2, life.task.0);
    let parent = request.map(|request| span_id(1, request.0));
    let root = parent.unwrap_or(id);
    let mut spans = vec![Span {
        root,
        id,
        parent,
        name: format!("task {}", world.class_name(life.class)).trim_end().to_owned(),
        kind: SERVER,
        from: life.arrival,
        to: life.end,
        attributes: vec![("switchyard.task", life.name.clone().into()), ("switchyard.outcome", life.outcome.into())],
        error: (life.outcome == "rejected").then(|| life.outcome.to_owned()),
    }];
    for (upper, attempt) in (3..).zip(life.earlier.iter().chain(&life.last)) {
        let (requeued, reason) = attempt.requeued.unzip();
        let mut attributes = vec![
            ("switchyard.attempt", attempt.number.into()),
            ("switchyard.node", world.node_name(attempt.node).into()),
            ("switchyard.rule", attempt.rule().into()),
        ];
        attributes.extend(attempt.started.map(|at| ("switchyard.queued_us", at.since(attempt.assigned).0.into())));
        attributes.extend(reason.map(|reason| ("switchyard.requeued_for", reason.into())));
        spans.push(Span {
            root,
            id: span_id(upper, life.task.0),
            parent: Some(id),
            name: "attempt".to_owned(),
            kind: INTERNAL,
            from: attempt.assigned,
            to: requeued.or(life.end),
            attributes,
            error: reason.filter(|reason| reason.starts_with("node_")).map(str::to_owned),
        });
    }
    spans
}

impl Span {
    fn json(mut self, run: u64, epoch: u64, end: Time) -> Value {
        let nanos = |at: Time| ((u128::from(epoch) + u128::from(at.0)) * 1_000).to_string();
        self.attributes.extend(self.to.is_none().then(|| ("switchyard.unfinished", true.into())));
        let mut json = json!({
            "traceId": format!("{run:016x}{:016x}", self.root),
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
