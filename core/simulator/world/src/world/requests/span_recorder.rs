//! Records the spans of one request during a replay.
//!
//! Events open and close requests and attempts, and say how far each task has come. Some waits have
//! no event, so the phases are read from the world whenever its clock is about to advance.

use super::Requests;
use super::calls::BegunCall;
use crate::spans::{SPANS_MAX, Span, SpanKind, SpanTree};
use crate::world::context::ReadContext;
use switchyard_base::clock::Time;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{NodeId, RequestId, Seq, TaskId};
use switchyard_trace::trace::{DropReason, Event, EventKind, MessageKind, ResilienceEvent, Site};

pub(super) struct SpanRecorder {
    root: RequestId,
    /// The spans in order of start. An unfinished one has no valid end yet.
    spans: Vec<Span>,
    /// The requests and attempts that are still in the world.
    tracks: Vec<Track>,
    is_truncated: bool,
}

/// A request or an attempt that is being followed.
#[derive(Clone, Copy, Default)]
struct Track {
    /// The index of the request's or attempt's span.
    span: usize,
    /// The index of the span of its current phase.
    phase: Option<usize>,
    stage: Stage,
    /// The worker that has the task, and the number of that assignment.
    assignment: Option<(NodeId, u32)>,
    /// The message in flight that takes the task to its next stage.
    message: Option<Seq>,
}

/// The progress of an attempt's task, according to its events.
#[derive(Clone, Copy, Default, PartialEq)]
enum Stage {
    #[default]
    Arrived,
    Submitted,
    Assigned,
    Queued,
    Started,
    Blocked,
    /// The task has left its worker, or has ended without one.
    Left,
    /// The task's worker has crashed.
    Lost,
}

impl SpanRecorder {
    pub fn new(root: RequestId) -> Self {
        Self { root, spans: Vec::new(), tracks: Vec::new(), is_truncated: false }
    }

    /// Returns whether the request and everything that it began have ended.
    pub fn is_complete(&self) -> bool {
        !self.spans.is_empty() && self.tracks.is_empty()
    }

    /// Returns the spans up to `now`, or `None` if the request has not begun.
    pub fn finish(mut self, now: Time) -> Option<SpanTree> {
        for span in &mut self.spans {
            if span.is_unfinished {
                span.end = now;
            }
        }
        (!self.spans.is_empty()).then(|| SpanTree::new(&self.spans, self.is_truncated))
    }

    /// Handles an event of the step that the world has just taken.
    pub fn on_event(&mut self, event: &Event, cx: &ReadContext<'_>, requests: &Requests) {
        if let Some(request_event) = event.kind.resilience_event() {
            return self.on_request_event(request_event, event.site, cx, requests);
        }

        if let EventKind::TaskArrived { task, .. } = event.kind
            && let Some(attempt) = requests.attempts.get(task)
            && let Some(span) = self.begin_attempt(attempt.request, event.at)
        {
            self.follow(Span { task: Some(task), ..span });
        }

        let task = event.kind.task();
        for index in 0..self.tracks.len() {
            if task.is_none() || task == self.spans[self.tracks[index].span].task {
                self.tracks[index].on_event(event);
                if let EventKind::TaskAssigned { task, node, .. } = event.kind {
                    self.on_assigned(index, task, node, cx);
                }
            }
        }
    }

    /// Brings all phases up to date at the end of an instant.
    pub fn update_phases(&mut self, cx: &ReadContext<'_>, requests: &Requests) {
        for index in (0..self.tracks.len()).rev() {
            let track = self.tracks[index];
            let Span { request, task, .. } = self.spans[track.span];
            let (exists, phase) = match task {
                Some(task) => (
                    requests.attempts.get(task).is_some(),
                    track.phase_of_attempt(task, cx, requests),
                ),
                None => (requests.open.get(request).is_some(), phase_of_request(request, requests)),
            };
            self.set_phase(index, phase, cx.now);
            if !exists {
                self.tracks.swap_remove(index);
            }
        }
    }

    fn on_request_event(
        &mut self,
        event: ResilienceEvent,
        site: Site,
        cx: &ReadContext<'_>,
        requests: &Requests,
    ) {
        let now = cx.now;
        match (event, site) {
            (ResilienceEvent::RequestStarted { request, .. }, Site::Client(class)) => {
                let call = requests.begun_call(request);
                let parent = call.and_then(|call| self.span_of_attempt(call.caller));
                if parent.is_some() || request == self.root {
                    self.follow(Span {
                        parent,
                        depth: parent.map_or(0, |parent| self.spans[parent].depth + 1),
                        kind: SpanKind::Request,
                        start: now,
                        end: now,
                        request,
                        class: cx.setup.classes[class.index()].clone(),
                        task: None,
                        node: None,
                        failure: None,
                        is_optional: call.is_some_and(|call| call.is_optional),
                        is_async: call.is_some_and(|call| call.is_async),
                        is_unfinished: true,
                    });
                }
            }
            (ResilienceEvent::AttemptFailed { task: Some(task), reason, .. }, _) => {
                self.close(self.span_of_attempt(task), Some(reason), now);
            }
            // An attempt that cannot be sent has no task.
            (ResilienceEvent::AttemptFailed { request, reason, .. }, _) => {
                let attempt = self.begin_attempt(request, now).and_then(|span| self.add(span));
                self.close(attempt, Some(reason), now);
            }
            (ResilienceEvent::RequestAnswered { request, task, .. }, _) => {
                self.close(self.span_of_attempt(task), None, now);
                self.close_request(request, None, now);
            }
            (ResilienceEvent::RequestFailed { request, reason, .. }, _) => {
                self.close_request(request, Some(reason), now)
            }
            _ => {}
        }
    }

    /// Returns the span of a new attempt if `request` is followed. The request's own phase ends,
    /// even if the attempt fails in the same instant.
    fn begin_attempt(&mut self, request: RequestId, now: Time) -> Option<Span> {
        let parent = self.span_of_request(request)?;
        self.set_phase(self.tracks.iter().position(|track| track.span == parent)?, None, now);
        Some(self.child(parent, SpanKind::Attempt, now))
    }

    /// Notes the worker of an attempt. A replicated control plane reports an assignment only when
    /// it is committed, so the time since its decision moves from the queue to the control plane.
    fn on_assigned(&mut self, track: usize, task: TaskId, node: NodeId, cx: &ReadContext<'_>) {
        self.spans[self.tracks[track].span].node = Some(cx.workers.name_of(node));
        let Some((phase, task)) = self.tracks[track].phase.zip(cx.tasks.get(task)) else {
            return;
        };
        if task.dispatched_at <= self.spans[phase].start {
            self.spans[phase].kind = SpanKind::ControlPlane;
        } else if task.dispatched_at < cx.now {
            self.set_phase(track, Some(SpanKind::ControlPlane), task.dispatched_at);
        }
    }

    fn set_phase(&mut self, track: usize, kind: Option<SpanKind>, at: Time) {
        let Track { span, phase, .. } = self.tracks[track];
        if phase.map(|phase| self.spans[phase].kind) != kind {
            self.close(phase, None, at);
            self.tracks[track].phase = kind.and_then(|kind| self.add(self.child(span, kind, at)));
        }
    }

    /// Closes a request, and the attempts for which its client was still waiting.
    fn close_request(&mut self, request: RequestId, failure: Option<Failure>, now: Time) {
        let Some(parent) = self.span_of_request(request) else { return };
        self.close(Some(parent), failure, now);
        while let Some(attempt) =
            self.find_tracked(&|span| span.parent == Some(parent) && span.is_unfinished)
        {
            self.close(Some(attempt), failure.or(Some(Failure::Cancelled)), now);
        }
    }

    fn close(&mut self, span: Option<usize>, failure: Option<Failure>, at: Time) {
        if let Some(span) = span.map(|index| &mut self.spans[index]) {
            span.end = at;
            span.failure = failure;
            span.is_unfinished = false;
        }
    }

    fn child(&self, parent: usize, kind: SpanKind, start: Time) -> Span {
        Span {
            parent: Some(parent),
            depth: self.spans[parent].depth + 1,
            kind,
            start,
            node: None,
            failure: None,
            is_optional: false,
            is_async: false,
            is_unfinished: true,
            ..self.spans[parent].clone()
        }
    }

    fn follow(&mut self, span: Span) {
        if let Some(span) = self.add(span) {
            self.tracks.push(Track { span, ..Track::default() });
        }
    }

    /// Adds a span and returns its index, unless there are too many.
    fn add(&mut self, span: Span) -> Option<usize> {
        self.is_truncated = self.spans.len() == SPANS_MAX;
        if self.is_truncated {
            return None;
        }
        self.spans.push(span);
        Some(self.spans.len() - 1)
    }

    fn span_of_request(&self, request: RequestId) -> Option<usize> {
        self.find_tracked(&|span| span.request == request && span.task.is_none())
    }

    fn span_of_attempt(&self, task: TaskId) -> Option<usize> {
        self.find_tracked(&|span| span.task == Some(task))
    }

    fn find_tracked(&self, predicate: &dyn Fn(&Span) -> bool) -> Option<usize> {
        self.tracks.iter().map(|track| track.span).find(|span| predicate(&self.spans[*span]))
    }
}

impl Track {
    /// Handles an event about the attempt's task, or about no task.
    fn on_event(&mut self, event: &Event) {
        let is_current = |node, attempt| self.assignment == Some((node, attempt));
        // A worker that was declared dead may still have a copy of the task.
        let is_at_holder = match (self.assignment, event.site) {
            (Some((node, _)), site) => site == Site::Worker(node),
            (None, site) => !matches!(site, Site::Worker(_)),
        };

        self.stage = match event.kind {
            EventKind::TaskSubmitted { .. } | EventKind::TaskRequeued { .. } => {
                self.assignment = None;
                Stage::Submitted
            }
            EventKind::TaskAssigned { node, attempt, .. } => {
                self.assignment = Some((node, attempt));
                Stage::Assigned
            }
            EventKind::TaskCompleted { .. } | EventKind::TaskRejected { .. } => {
                self.assignment = None;
                Stage::Left
            }
            EventKind::TaskQueued { .. }
            | EventKind::TaskHeldBack { .. }
            | EventKind::TaskUnblocked { .. }
                if is_at_holder =>
            {
                Stage::Queued
            }
            EventKind::TaskStarted { node, attempt, .. } if is_current(node, attempt) => {
                Stage::Started
            }
            EventKind::TaskPreempted { node, attempt, .. } if is_current(node, attempt) => {
                Stage::Queued
            }
            EventKind::TaskBlocked { node, attempt, .. } if is_current(node, attempt) => {
                Stage::Blocked
            }
            EventKind::TaskFinished { node, attempt, .. } if is_current(node, attempt) => {
                Stage::Left
            }
            EventKind::NodeCrashed { node, .. }
                if self.message.is_none()
                    && self.assignment.is_some_and(|(host, _)| host == node) =>
            {
                Stage::Lost
            }
            _ => return self.on_message_event(event, is_at_holder),
        };
        self.message = None;
    }

    fn on_message_event(&mut self, event: &Event, is_at_holder: bool) {
        match event.kind {
            EventKind::MessageSent { what, task: Some(_), .. } => {
                match (self.stage, what) {
                    (Stage::Arrived, MessageKind::Submit)
                    | (Stage::Assigned, MessageKind::Order)
                    | (Stage::Left, MessageKind::Reply) => {}
                    (_, MessageKind::Report | MessageKind::Returned) if is_at_holder => {
                        self.stage = Stage::Left
                    }
                    _ => return,
                }
                self.message = Some(event.seq);
            }
            EventKind::MessageDelivered { message, .. }
            | EventKind::MessageDropped { message, reason: DropReason::ReceiverDown, .. }
                if self.message == Some(message) =>
            {
                self.message = None
            }
            _ => {}
        }
    }

    /// Returns the phase of an attempt, or `None` if it waits for its own calls or is gone.
    fn phase_of_attempt(
        &self,
        id: TaskId,
        cx: &ReadContext<'_>,
        requests: &Requests,
    ) -> Option<SpanKind> {
        let attempt = requests.attempts.get(id)?;
        let awaiting_server = requests.awaiting_server(id, cx);
        let server = awaiting_server.or_else(|| requests.assigned_server(id, cx));
        let is_down = server.is_some_and(|server| cx.workers[server].is_suspended);
        let plane =
            if attempt.call.is_none() { cx.control_plane.replicated.as_ref() } else { None };
        let task = cx.tasks.get(id);

        Some(match self.stage {
            _ if self.message.is_some() => SpanKind::Network,
            _ if awaiting_server.is_some() && requests.open_calls(attempt).next().is_some() => {
                return None;
            }
            Stage::Left if plane.is_some() => SpanKind::ControlPlane,
            Stage::Left => SpanKind::Network,
            Stage::Lost => SpanKind::ReplicaDown,
            _ if is_down => SpanKind::ReplicaDown,
            _ if awaiting_server.is_some() => SpanKind::CoalescedMiss,
            Stage::Started => SpanKind::Work,
            Stage::Blocked => SpanKind::Io,
            Stage::Arrived
                if plane.is_some_and(|plane| plane.gateway.stalled_since(id).is_some()) =>
            {
                SpanKind::ControlPlane
            }
            Stage::Arrived => SpanKind::Admission,
            Stage::Submitted if requests.connecting_server(id).is_some() => SpanKind::Connection,
            Stage::Submitted if task.is_some_and(|task| task.in_io) => SpanKind::Io,
            Stage::Submitted if task.is_some_and(|task| task.is_call && task.attempt == 0) => {
                SpanKind::Admission
            }
            Stage::Submitted if plane.is_some() => SpanKind::ControlPlane,
            Stage::Submitted | Stage::Assigned | Stage::Queued => SpanKind::Queue,
        })
    }
}

impl Requests {
    /// Returns the link to the caller, if `request` is among the recorded calls.
    pub(super) fn begun_call(&self, request: RequestId) -> Option<&BegunCall> {
        let calls = self.begun_calls.as_ref()?;
        calls.get(calls.binary_search_by_key(&request, |call| call.request).ok()?)
    }
}

/// Returns the phase of a request, or `None` if it waits for an attempt or has ended.
fn phase_of_request(id: RequestId, requests: &Requests) -> Option<SpanKind> {
    let request = requests.open.get(id).filter(|request| request.live_attempts.is_empty())?;
    let client = request.spec.client;
    let state = &requests.groups[usize::from(client.source)].clients[client.number as usize];
    let is_held = request.attempts == 0 || state.held_requests.contains(&id);
    Some(if is_held { SpanKind::Guard } else { SpanKind::Backoff })
}
