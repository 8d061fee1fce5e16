//! Tasks and requests as traces in OTLP's JSON: one `ExportTraceServiceRequest` on each line.
//!
//! Each task is a span, with a child span for each attempt. A client request is the root span of
//! the tasks sent for it. A call is a request too, and its parent is the attempt that made it. Each
//! tier is a service, whose spans cover only the time that a task spends there.

mod request_writer;
mod span;
mod visits;

use crate::output;
use request_writer::{REQUEST_BYTES_MAX, RequestWriter};
use serde_json::json;
use span::{CLIENT, CONSUMER, INTERNAL, PRODUCER, SERVER, Span, attributes};
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};
use switchyard_api::clock::Time;
use switchyard_api::export::lives::{Attempt, LifecycleTracker, TaskLifecycle};
use switchyard_api::failure::Failure;
use switchyard_api::ids::{ClassId, RequestId, Seq, TaskId};
use switchyard_api::scenario::model::Model;
use switchyard_api::trace::{
    DecisionCandidate, Event, EventKind, Fingerprint, ResilienceEvent, Sink, Site,
};
use switchyard_api::world::{BegunCall, World};
use visits::{Visit, VisitTracker};

/// The service of the clients, and of all tasks in a system without calls.
const DEFAULT_SERVICE: &str = "switchyard";

// The tags in the upper half of a span ID. A task's attempts have consecutive tags.
const REQUEST_TAG: u64 = 1;
const TASK_TAG: u64 = 2;
const FIRST_ATTEMPT_TAG: u64 = 3;

/// A collector of spans. It finds a call's parent only after [`World::record_calls`].
#[derive(Default)]
pub struct OtlpTraces {
    task_tracker: LifecycleTracker,
    /// `None` in a system without calls, which is one service that includes its clients and network.
    visit_tracker: Option<VisitTracker>,
    /// The tasks that have ended. [`Self::write`] adds the others, and sorts all by ID.
    tasks: Vec<TaskLifecycle>,
    requests: BTreeMap<RequestId, Request>,
    /// The request behind each event that starts an attempt, keyed by the event's sequence number.
    attempts: BTreeMap<Seq, RequestId>,
    /// The request that each task was sent for.
    request_by_task: BTreeMap<TaskId, RequestId>,
    /// The task and number of each attempt that lost a required call. [`Self::write`] fills it.
    failed_callers: BTreeSet<(TaskId, u32)>,
}

#[derive(Clone, Copy)]
struct Request {
    class: ClassId,
    from: Time,
    to: Option<Time>,
    failure: Option<Failure>,
}

/// The requests that one service sent, and the tasks that it ran.
#[derive(Default)]
struct Service<'a> {
    requests: Vec<RequestId>,
    tasks: Vec<&'a TaskLifecycle>,
}

impl Sink for OtlpTraces {
    fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]) {
        self.task_tracker.on_event(&event, candidates);
        if let Some(tracker) = &mut self.visit_tracker {
            tracker.on_event(&event);
        }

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
            Some(ResilienceEvent::RequestStarted { request, .. })
                if let Site::Client(class) = event.site =>
            {
                self.requests
                    .insert(request, Request { class, from: event.at, to: None, failure: None });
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
    pub fn new(model: &Model) -> Self {
        Self { visit_tracker: model.has_calls().then(VisitTracker::default), ..Self::default() }
    }

    /// Collects the tasks that have ended, while `world` still retains their names.
    pub fn collect_ended_tasks(&mut self, world: &World) {
        self.tasks.extend(self.task_tracker.take_ended(world));
    }

    /// Writes all spans as one JSON line, or as several if one would be too large. The run's
    /// fingerprint is the hash of its events, and `epoch` is its start as Unix time in microseconds.
    pub fn write(
        mut self,
        run: (&Model, &World, Fingerprint),
        epoch: u64,
        out: &mut impl Write,
    ) -> io::Result<()> {
        let (model, world, fingerprint) = run;
        self.collect_ended_tasks(world);
        self.tasks.extend(self.task_tracker.take_open());
        self.tasks.sort_unstable_by_key(|history| history.task);
        for (&id, request) in &self.requests {
            if request.failure.is_some()
                && let Some(call) = world.begun_call(id)
                && !call.is_optional
                && !call.is_async
            {
                self.failed_callers.insert((call.caller, call.caller_attempt));
            }
        }

        let run_attributes = [
            ("service.namespace", DEFAULT_SERVICE.into()),
            ("service.version", env!("CARGO_PKG_VERSION").into()),
            ("switchyard.scenario", model.title.as_str().into()),
            ("switchyard.seed", model.seed.to_string().into()),
            ("switchyard.policies", serde_json::to_string(&model.policy_record())?.into()),
            ("switchyard.fingerprint", fingerprint.to_string().into()),
        ];
        // Mix in the epoch, so that the same run exported at another time gets different trace IDs.
        let trace_id_prefix = fingerprint.value() ^ epoch;

        let mut writer = RequestWriter::new(out, REQUEST_BYTES_MAX);
        for (name, service) in self.services(world) {
            let mut resource = vec![("service.name", json!(name))];
            resource.extend_from_slice(&run_attributes);
            writer.begin_service(&attributes(resource))?;

            let requests = service.requests.iter().map(|id| self.request_span(*id, world));
            let tasks = service
                .tasks
                .iter()
                .filter_map(|history| self.task_spans(history, world))
                .flatten();
            for span in requests.chain(tasks) {
                writer.add_span(&span.json(trace_id_prefix, epoch, world.now()))?;
            }
        }

        let request_count = writer.finish()?;
        if request_count > 1 {
            output::print_note(format_args!(
                "a Collector accepts {} MiB at a time, so the traces are {request_count} requests, \
                 one on each line: post each line on its own",
                REQUEST_BYTES_MAX >> 20
            ));
        }
        Ok(())
    }

    /// Groups the requests and tasks by the name of their service, in order of first use.
    fn services<'a>(&'a self, world: &'a World) -> Vec<(&'a str, Service<'a>)> {
        let tiers = world.tier_names_by_class();
        let has_calls = self.visit_tracker.is_some();
        let service_of = |history: &TaskLifecycle| match tiers[history.class.index()] {
            Some(tier) if has_calls => tier,
            _ => DEFAULT_SERVICE,
        };

        // A run without spans still has a resource, which names its scenario.
        let mut services = BTreeMap::from([(DEFAULT_SERVICE, Service::default())]);
        for &request in self.requests.keys() {
            let caller = world.begun_call(request).and_then(|call| self.task(call.caller));
            let name = caller.map_or(DEFAULT_SERVICE, service_of);
            services.entry(name).or_default().requests.push(request);
        }
        for history in &self.tasks {
            services.entry(service_of(history)).or_default().tasks.push(history);
        }

        let mut services: Vec<_> = services.into_iter().collect();
        services.sort_by_key(|(_, service)| service.tasks.first().map(|history| history.task));
        services
    }

    fn task(&self, task: TaskId) -> Option<&TaskLifecycle> {
        self.tasks.get(self.tasks.binary_search_by_key(&task, |history| history.task).ok()?)
    }

    /// Returns the span ID of the client's request that led to `request`.
    fn root_span_id(&self, mut request: RequestId, world: &World) -> u64 {
        while let Some(call) = world.begun_call(request)
            && let Some(outer) = self.request_by_task.get(&call.caller)
        {
            request = *outer;
        }
        span_id(REQUEST_TAG, request.0)
    }

    /// Returns the span ID of the attempt that made `call`, or else that of its task.
    fn caller_span_id(&self, call: BegunCall) -> u64 {
        let mut attempts = self.task(call.caller).into_iter().flat_map(tagged_attempts);
        let attempt = attempts.find(|(_, attempt)| attempt.number == call.caller_attempt);
        span_id(attempt.map_or(TASK_TAG, |(tag, _)| tag), call.caller.0)
    }

    fn request_span(&self, request: RequestId, world: &World) -> Span {
        let Request { class, from, to, failure } = self.requests[&request];
        let call = world.begun_call(request);
        Span {
            root: self.root_span_id(request, world),
            id: span_id(REQUEST_TAG, request.0),
            parent: call.map(|call| self.caller_span_id(call)),
            name: match call {
                Some(_) => format!("call {}", world.class_name(class)),
                None => "request".to_owned(),
            },
            kind: if call.is_some_and(|call| call.is_async) { PRODUCER } else { CLIENT },
            from,
            to,
            attributes: vec![("switchyard.request", request.to_string().into())],
            error: failure.map(failure_name),
        }
    }

    /// Returns the span of a task, followed by those of its attempts. Returns `None` if the task
    /// never reached its tier.
    fn task_spans(&self, history: &TaskLifecycle, world: &World) -> Option<Vec<Span>> {
        let id = span_id(TASK_TAG, history.task.0);
        let request = self.request_by_task.get(&history.task).copied();
        let call = request.and_then(|request| world.begun_call(request));
        let mut task = Span {
            root: request.map_or(id, |request| self.root_span_id(request, world)),
            id,
            parent: request.map(|request| span_id(REQUEST_TAG, request.0)),
            name: format!("task {}", world.class_name(history.class)).trim_end().to_owned(),
            kind: if call.is_some_and(|call| call.is_async) { CONSUMER } else { SERVER },
            from: history.arrival,
            to: history.end,
            attributes: vec![
                ("switchyard.task", history.name.clone().into()),
                ("switchyard.outcome", history.outcome.into()),
            ],
            error: (history.outcome == "rejected").then(|| history.outcome.to_owned()),
        };

        // A task without a request is the root of its trace, so its span covers its whole life.
        let visit = match &self.visit_tracker {
            Some(tracker) if request.is_some() => Some(tracker.get(history.task)?),
            _ => None,
        };
        if let Some(visit) = visit {
            let last = history.last.as_ref().filter(|attempt| attempt.requeued.is_none());
            let finished = last.and_then(|attempt| visit.attempt(attempt.number)?.finished);
            task.narrow(visit.start()?, finished);

            // No event reports an answer that the caller has stopped waiting for.
            let has_failed_call = finished.is_some()
                && last
                    .is_some_and(|last| self.failed_callers.contains(&(history.task, last.number)));
            let failure = visit.failure.or(has_failed_call.then_some(Failure::Downstream));
            task.error = failure.map(failure_name).or(task.error);
        }

        let mut spans = attempt_spans(history, &task, visit, world);
        spans.insert(0, task);
        Some(spans)
    }
}

/// Returns the children of the span `task`. With a `visit`, they cover only the time on a node.
fn attempt_spans(
    history: &TaskLifecycle,
    task: &Span,
    visit: Option<&Visit>,
    world: &World,
) -> Vec<Span> {
    let mut spans = Vec::new();
    for (tag, attempt) in tagged_attempts(history) {
        let (requeued, reason) = attempt.requeued.unzip();
        let mut span = Span {
            root: task.root,
            id: span_id(tag, history.task.0),
            parent: Some(task.id),
            name: "attempt".to_owned(),
            kind: INTERNAL,
            from: attempt.assigned,
            to: requeued.or(history.end),
            attributes: vec![
                ("switchyard.attempt", attempt.number.into()),
                ("switchyard.node", world.node_name(attempt.node).into()),
                // The scheduling rule that chose the node.
                ("switchyard.rule", attempt.rule_key().into()),
            ],
            error: reason.filter(|reason| reason.starts_with("node_")).map(str::to_owned),
        };
        if let Some(on_node) = visit.and_then(|visit| visit.attempt(attempt.number)) {
            let Some(start) = on_node.start() else { continue };
            span.narrow(start, on_node.finished);
        }

        if let Some(started) = attempt.started {
            span.attributes.push(("switchyard.queued_us", started.since(span.from).0.into()));
        }
        span.attributes.extend(reason.map(|reason| ("switchyard.requeued_for", reason.into())));
        spans.push(span);
    }
    spans
}

fn failure_name(failure: Failure) -> String {
    json!(failure).as_str().unwrap_or("failed").to_owned()
}

/// Returns the attempts of a task, each with the tag of its span.
fn tagged_attempts(history: &TaskLifecycle) -> impl Iterator<Item = (u64, &Attempt)> {
    (FIRST_ATTEMPT_TAG..).zip(history.earlier.iter().chain(&history.last))
}

/// Returns a span ID with `tag` in the upper 32 bits and the request's or task's `number` in the
/// lower 32 bits.
fn span_id(tag: u64, number: u32) -> u64 {
    tag << 32 | u64::from(number)
}
