//! The life of a request at its client: attempts, timeouts, retries, and the answer or the reason why there is none.
//!
//! Each attempt is a task of its own, and the ledger completes each task once. So a request that is retried after a timeout may
//! be worked on twice, as it is by a server that does not remember the ids of requests.

use super::callers::{ClientId, DrawPurpose};
use super::calls::CallProgress;
use super::{Resilience, Timer, state};
use crate::world::World;
use crate::world::network::message::MessageBody;
use crate::world::setup::TaskAttributes;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::failure::Failure;
use switchyard_base::ids::{ClassId, RequestId, Seq, TaskId};
use switchyard_base::pending::TimerId;
use switchyard_base::rng::Rng;
use switchyard_policies::guard::{Call, Ended, Permit};
use switchyard_policies::retry::Turn;
use switchyard_trace::trace::{AnySink, Incident, Site};

/// What a client asks for.
#[derive(Clone, Copy)]
pub(super) struct RequestSpec {
    pub client: ClientId,
    /// Seeds its draws.
    pub key: u64,
    pub class: ClassId,
    /// That of the first attempt. Later ones draw theirs anew, where the source draws.
    pub work: Duration,
    pub attributes: TaskAttributes,
    pub listed_position: Option<(u16, u32)>,
    /// The attempt of the layer before that waits for it.
    pub parent: Option<TaskId>,
    /// Whether its client thinks afterwards, and asks again.
    pub is_closed_loop: bool,
}

#[derive(Clone)]
pub(super) struct Request {
    pub spec: RequestSpec,
    pub began: Time,
    pub is_stalled: bool,
    deadline: Time,
    pub attempts: u32,
    /// The attempts that the client waits for.
    pub live_attempts: Vec<TaskId>,
    retrying: bool,
    last_delay: Option<f64>,
    /// For the next attempt, or for the end of a wait at a guard.
    timer: TimerId,
    deadline_timer: TimerId,
    cause: Option<Seq>,
}

/// An attempt, until its reply reaches the client.
#[derive(Clone, Copy)]
pub(super) struct Attempt {
    pub request: RequestId,
    pub client: ClientId,
    pub class: ClassId,
    pub key: u64,
    pub number: u32,
    sent: Time,
    /// The deadline that the server knows of.
    pub deadline: Time,
    timeout: TimerId,
    patience: TimerId,
    pub expiry_timer: TimerId,
    pub awaited: bool,
    pub stage: AttemptStage,
    /// What the reply says.
    pub failure: Option<Failure>,
    /// The work on it, with that on its successful calls.
    pub work_done: Duration,
    pub calls: CallProgress,
    pub cause: Option<Seq>,
}

/// How far the server is with an attempt.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum AttemptStage {
    Open,
    /// The ledger has its end.
    Recorded,
    /// The gateway knows of it.
    Replied,
}

impl Attempt {
    pub fn rng_for(&self, purpose: DrawPurpose) -> Rng {
        purpose.of(self.key, self.number)
    }
}

impl Resilience {
    fn count_retry(&mut self, id: RequestId) {
        if let Some(request) = self.requests.get_mut(id).filter(|request| !request.retrying) {
            request.retrying = true;
            let who = request.spec.client;
            self.caller(who).view.retrying += 1;
            self.group(who).figures.retrying += 1;
        }
    }
}

impl World {
    /// `limit` is the deadline that the layer before has passed on.
    pub(super) fn begin_request(&mut self, spec: RequestSpec, limit: Time, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let state = state!(self);
        let id = RequestId(state.next_request);
        state.next_request += 1;
        state.count_request(&spec, self.now);
        let own = self.active_policies.policies.client.and_then(|client| client.deadline);
        let deadline = own.map_or(limit, |own| limit.min(self.now + own));
        let request = Request {
            spec,
            began: self.now,
            is_stalled: false,
            deadline,
            attempts: 0,
            live_attempts: Vec::new(),
            retrying: false,
            last_delay: None,
            timer: TimerId::NONE,
            deadline_timer: self.set_timer_at(deadline, Timer::GiveUp(id, Failure::Deadline)),
            cause: self.emit_incident(
                sink,
                Site::Client(spec.class),
                cause,
                Incident::RequestStarted { request: id, client: spec.client.number },
            ),
        };
        state!(self).requests.insert(id, request);
        self.try_attempt(id, sink);
    }

    /// Replaces the timer of a request.
    pub(super) fn set_request_timer(&mut self, id: RequestId, at: Time, due: Timer) {
        let timer = self.set_timer_at(at, due);
        if let Some(request) = state!(self).requests.get_mut(id) {
            self.event_queue.cancel(std::mem::replace(&mut request.timer, timer));
        }
    }

    /// Asks the guards, and sends the next attempt if they permit it. A request that waits already keeps its place.
    pub(super) fn try_attempt(&mut self, id: RequestId, sink: &mut AnySink<'_>) {
        let state = state!(self);
        let Some(&Request { spec, attempts, cause, deadline, ref live_attempts, .. }) = state.requests.get(id) else {
            return;
        };
        let hedged = !live_attempts.is_empty();
        if self.now >= deadline {
            return self.end_request(id, Err((Failure::Deadline, None)), cause, sink);
        }
        let caller = state.caller(spec.client);
        let waited = caller.held_requests.remove(&id);
        let held = if waited { 0 } else { caller.held_requests.len() as u32 };
        let call = Call { now: self.now, retry: attempts > 0, held, ..caller.load };
        let (permit, guard) = caller.permit(&call);
        self.emit_circuit(spec.client, cause, sink);
        match permit {
            Permit::Send => self.send_attempt(id, &call, sink),
            _ if hedged => {}
            Permit::Refuse(reason) => self.end_request(id, Err((reason, Some(guard))), cause, sink),
            Permit::Wait(longest) => {
                state!(self).caller(spec.client).held_requests.insert(id);
                if !waited {
                    self.emit_incident(
                        sink,
                        Site::Client(spec.class),
                        cause,
                        Incident::RequestHeld { request: id, guard },
                    );
                    self.set_request_timer(id, self.now + longest, Timer::GiveUp(id, Failure::ConcurrencyLimit));
                }
            }
        }
    }

    fn send_attempt(&mut self, id: RequestId, call: &Call, sink: &mut AnySink<'_>) {
        let state = state!(self);
        let now = self.now;
        let Some(request) = state.requests.get_mut(id) else { return };
        request.attempts += 1;
        let Request { spec, attempts: number, mut cause, .. } = *request;
        let site = Site::Client(spec.class);
        let hedged = !request.live_attempts.is_empty();
        state.count_attempt(&spec, now);
        state.caller(spec.client).guards.iter_mut().for_each(|guard| guard.1.on_sent(call));
        let retry = state.group(spec.client).retry;
        if call.retry {
            state.count_retry(id);
            cause = self.emit_incident(
                sink,
                site,
                cause,
                Incident::RequestRetried { request: id, attempt: number, hedged },
            );
        }
        if self.network.is_dead(site, Site::Gateway) {
            let ended = Ended { sent: now, now, ok: false, in_flight: call.in_flight + 1 };
            state!(self).caller(spec.client).guards.iter_mut().for_each(|guard| guard.1.on_ended(&ended));
            return self.on_attempt_failed(id, None, Failure::Unreachable, cause, sink);
        }
        let next_copy = retry.hedge.filter(|_| number < retry.attempts);
        self.set_request_timer(id, next_copy.map_or(Time::NEVER, |delay| now + delay), Timer::Attempt(id));
        self.open_attempt(id, cause);
        let service = state!(self).group(spec.client).spec.service.as_ref().filter(|_| call.retry);
        let work = service.map_or(spec.work, |service| service.sample(&mut DrawPurpose::Work.of(spec.key, number)));
        self.submit(spec.class, work, spec.attributes, spec.listed_position, cause, sink);
    }

    /// Books the next task as an attempt. It has to come first: without latency a task is served while it is submitted.
    fn open_attempt(&mut self, id: RequestId, cause: Option<Seq>) {
        let state = state!(self);
        let task = self.tasks.next_id();
        let client = self.active_policies.policies.client.unwrap_or_default();
        let Some(request) = state.requests.get_mut(id) else { return };
        request.live_attempts.push(task);
        let Request { spec: RequestSpec { client: who, class, key, .. }, attempts: number, deadline, .. } = *request;
        let load = &mut state.caller(who).load;
        load.in_flight += 1;
        load.unanswered += 1;
        load.retrying += u32::from(number > 1);
        let timeout =
            state.group(who).spec.timeout.or(client.timeout).map_or(Time::NEVER, |timeout| self.now + timeout);
        let patience = state.group(who).spec.patience.as_ref();
        let patience =
            patience.map_or(Time::NEVER, |it| self.now + it.sample(&mut DrawPurpose::Patience.of(key, number)));
        let attempt = Attempt {
            request: id,
            client: who,
            class,
            key,
            number,
            sent: self.now,
            deadline: if client.propagate { deadline.min(timeout) } else { Time::NEVER },
            timeout: self.set_timer_at(timeout, Timer::Timeout(task)),
            patience: self.set_timer_at(patience, Timer::Patience(task)),
            expiry_timer: TimerId::NONE,
            awaited: true,
            stage: AttemptStage::Open,
            failure: None,
            work_done: Duration::ZERO,
            calls: CallProgress::default(),
            cause,
        };
        state!(self).attempts.insert(task, attempt);
    }

    /// The client stops waiting for an attempt. Without `ok` it has withdrawn it.
    fn stop_waiting(&mut self, task: TaskId, ok: Option<bool>) -> Option<Attempt> {
        let state = state!(self);
        let attempt = state.attempts.get_mut(task).filter(|attempt| attempt.awaited)?;
        attempt.awaited = false;
        let attempt = *attempt;
        self.event_queue.cancel(attempt.timeout);
        self.event_queue.cancel(attempt.patience);
        if let Some(request) = state.requests.get_mut(attempt.request) {
            request.live_attempts.retain(|other| *other != task);
        }
        let caller = state.caller(attempt.client);
        for (_, guard) in &mut caller.guards {
            match ok {
                Some(ok) => {
                    guard.on_ended(&Ended { sent: attempt.sent, now: self.now, ok, in_flight: caller.load.in_flight })
                }
                None => guard.on_withdrawn(attempt.sent),
            }
        }
        caller.load.in_flight -= 1;
        caller.load.retrying -= u32::from(attempt.number > 1);
        Some(attempt)
    }

    /// The same without a reply: it is `late`, or not needed any more, which is always cancelled.
    fn abandon(&mut self, task: TaskId, late: bool, sink: &mut AnySink<'_>) -> Option<Attempt> {
        let attempt = self.stop_waiting(task, late.then_some(false))?;
        if late && attempt.stage == AttemptStage::Open {
            self.signal_answer(task, false, attempt.cause, sink);
        }
        if !late || self.active_policies.policies.client.is_some_and(|client| client.cancel) {
            self.send(Site::Client(attempt.class), Site::Gateway, MessageBody::Cancel { task }, attempt.cause, sink);
        }
        Some(attempt)
    }

    pub(super) fn on_timeout(&mut self, task: TaskId, sink: &mut AnySink<'_>) {
        self.time_out(task, true, sink);
    }

    pub(super) fn on_patience_end(&mut self, task: TaskId, sink: &mut AnySink<'_>) {
        if self.tasks.get(task).is_some_and(|task| task.first_run.is_none() && task.ended_at.is_none()) {
            self.time_out(task, false, sink);
        }
    }

    fn time_out(&mut self, task: TaskId, late: bool, sink: &mut AnySink<'_>) {
        let Some(attempt) = self.abandon(task, late, sink) else { return };
        self.on_attempt_failed(attempt.request, Some(task), Failure::Timeout, attempt.cause, sink);
        self.wake_held_requests(attempt.client, sink);
    }

    /// A reply is at its client. It is read in a step of its own, as it may arrive in the midst of a dispatcher's decision.
    #[inline(never)]
    pub(in crate::world) fn on_client_message(&mut self, body: &MessageBody, cause: Option<Seq>) {
        if let MessageBody::Reply { task } = *body
            && let Some(attempt) = state!(self).attempts.get_mut(task)
        {
            attempt.cause = cause;
            self.set_timer_at(self.now, Timer::Answer(task));
        }
    }

    pub(super) fn on_reply(&mut self, task: TaskId, sink: &mut AnySink<'_>) {
        let Some(&Attempt { request, client, class, awaited, failure, work_done, cause, .. }) =
            state!(self).attempts.get(task)
        else {
            return;
        };
        self.stop_waiting(task, Some(failure.is_none()));
        let state = state!(self);
        state.attempts.remove(task);
        state.caller(client).load.unanswered -= 1;
        if (!awaited || failure.is_some()) && !work_done.is_zero() {
            state.tally.wasted += work_done;
            self.emit_incident(sink, Site::Client(class), cause, Incident::WorkWasted { task, work: work_done });
        }
        match failure {
            _ if !awaited => {}
            Some(reason) => self.on_attempt_failed(request, Some(task), reason, cause, sink),
            None => self.end_request(request, Ok((task, work_done)), cause, sink),
        }
        self.wake_held_requests(client, sink);
    }

    fn on_attempt_failed(
        &mut self,
        id: RequestId,
        task: Option<TaskId>,
        reason: Failure,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(&Request { spec, .. }) = state!(self).requests.get(id) else { return };
        let cause = self.emit_incident(
            sink,
            Site::Client(spec.class),
            cause,
            Incident::AttemptFailed { request: id, task, reason },
        );
        self.emit_circuit(spec.client, cause, sink);
        let state = state!(self);
        let group = &mut state.client_groups[usize::from(spec.client.source)];
        let Some(request) = state.requests.get_mut(id) else { return };
        let turn = Turn {
            retry: request.attempts,
            previous: request.last_delay,
            draw: DrawPurpose::Jitter.of(spec.key, request.attempts).unit(),
        };
        let left = request.deadline.since(self.now).0 as f64;
        request.last_delay = match &mut group.retry_script {
            _ if !reason.is_retried() => None,
            Some(delays) => delays.delay(turn, left),
            None => group.retry.delay(turn, left),
        };
        request.cause = cause;
        match request.last_delay {
            Some(delay) => {
                state.count_retry(id);
                self.set_request_timer(id, self.now + Duration(delay as u64), Timer::Attempt(id));
            }
            None if request.live_attempts.is_empty() => self.end_request(id, Err((reason, None)), cause, sink),
            None => {}
        }
    }

    pub(super) fn give_up(&mut self, id: RequestId, reason: Failure, sink: &mut AnySink<'_>) {
        let Some(&Request { spec, cause, .. }) = state!(self).requests.get(id) else { return };
        self.end_request(id, Err((reason, None)), cause, sink);
        self.wake_held_requests(spec.client, sink);
    }

    /// With the attempt that answered and its work, or with the reason and the guard that refused.
    fn end_request(
        &mut self,
        id: RequestId,
        outcome: Result<(TaskId, Duration), (Failure, Option<u8>)>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(request) = state!(self).requests.remove(id) else { return };
        let order = request.spec;
        let attempts = request.attempts;
        let latency = self.now.since(request.began);
        self.event_queue.cancel(request.timer);
        self.event_queue.cancel(request.deadline_timer);
        let incident = match outcome {
            Ok((task, _)) => Incident::RequestAnswered { request: id, task, attempts, latency },
            Err((reason, guard)) => Incident::RequestFailed { request: id, reason, attempts, guard },
        };
        let cause = self.emit_incident(sink, Site::Client(order.class), cause, incident);
        let outcome = outcome.map(|answer| answer.1).map_err(|refusal| refusal.0);
        for task in request.live_attempts {
            self.abandon(task, outcome == Err(Failure::Deadline), sink);
        }
        self.emit_circuit(order.client, cause, sink);
        let state = state!(self);
        state.caller(order.client).held_requests.remove(&id);
        state.count_end(order.client, request.retrying, outcome.is_ok());
        state.tally.outages.stalled -= u64::from(request.is_stalled);
        match order.parent {
            Some(parent) => self.on_call_ended(parent, outcome.ok(), cause, sink),
            None => {
                state.tally.record_end(self.now, latency, outcome, cause);
                if request.began >= self.setup.warm_up_end {
                    state.tally.record_latency(outcome.is_ok().then_some(latency));
                }
            }
        }
        if order.is_closed_loop {
            self.start_think_time(order.client, self.now);
        }
    }

    /// A place may have become free: the requests that wait at a client ask again, the oldest first.
    fn wake_held_requests(&mut self, who: ClientId, sink: &mut AnySink<'_>) {
        let mut asked = None;
        while let Some(&first) = state!(self).caller(who).held_requests.first().filter(|first| asked != Some(**first)) {
            asked = Some(first);
            self.try_attempt(first, sink);
        }
    }
}
