//! The lifecycle of a request at its client: attempts, timeouts, retries, and the answer or the
//! reason why there is none.
//!
//! Each attempt is a task of its own, and the ledger (the control plane's record of tasks)
//! completes each task once. So a request that is retried after a timeout may be worked on twice,
//! as it is by a server that does not remember the ids of requests.

use super::ClientPool;
use super::calls::CallProgress;
use super::client_groups::{ClientId, DrawPurpose};
use crate::world::clients::source::Tasks;
use crate::world::network::message::MessageBody;
use crate::world::scheduler::policies::ActivePolicies;
use crate::world::setup::TaskAttributes;
use crate::world::timeline::Timeline;
use crate::world::{Timer, World};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::TimerId;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{ClassId, RequestId, Seq, TaskId};
use switchyard_base::rng::Rng;
use switchyard_policies::guard::{Call, EndedAttempt, Permit};
use switchyard_policies::retry::PendingRetry;
use switchyard_trace::trace::{AnySink, ResilienceEvent, Site};

/// The parameters of a client's request.
#[derive(Clone, Copy)]
pub(super) struct RequestSpec {
    pub client: ClientId,
    /// Seed of the request's random draws.
    pub key: u64,
    pub class: ClassId,
    /// The work of the first attempt. Later attempts draw theirs again if the source has a
    /// service-time distribution.
    pub work: Duration,
    pub attributes: TaskAttributes,
    /// The index of the workload source and the task's index in that source's list, if the scenario
    /// lists the task explicitly.
    pub listed_position: Option<(u16, u32)>,
    /// The upstream attempt that waits for this request, if the request is a call from one service
    /// tier to another.
    pub parent: Option<TaskId>,
    /// Whether the client sends another request after this one and a think time.
    pub is_closed_loop: bool,
}

#[derive(Clone)]
pub(super) struct Request {
    pub spec: RequestSpec,
    pub began: Time,
    /// Whether the request has been open for a second or more and is stuck, so that it counts
    /// towards an outage.
    pub is_stalled: bool,
    deadline: Time,
    pub attempts: u32,
    /// The attempts that the client waits for.
    pub live_attempts: Vec<TaskId>,
    retrying: bool,
    /// The previous retry delay, in microseconds.
    last_delay: Option<f64>,
    /// Timer for the next attempt, or for the end of a wait at a guard (a client-side limiter, such
    /// as a bulkhead).
    timer: TimerId,
    deadline_timer: TimerId,
    /// The trace event that causes the request's next step.
    cause: Option<Seq>,
}

/// An attempt, until its reply reaches the client.
#[derive(Clone, Copy)]
pub(super) struct Attempt {
    pub request: RequestId,
    pub client: ClientId,
    pub class: ClassId,
    /// Seed of the request's random draws.
    pub key: u64,
    pub number: u32,
    sent: Time,
    /// The deadline that the server knows of.
    pub deadline: Time,
    timeout_timer: TimerId,
    /// Timer at which the client withdraws the attempt if it has not started.
    reneging_timer: TimerId,
    /// Timer at which `deadline` expires on the worker.
    pub expiry_timer: TimerId,
    /// Whether the client still waits for this attempt.
    pub awaited: bool,
    pub stage: AttemptStage,
    /// The failure that the reply reports, if any.
    pub failure: Option<Failure>,
    /// The work spent on the attempt and on its successful calls.
    pub work_done: Duration,
    pub calls: CallProgress,
    pub cause: Option<Seq>,
}

/// The server-side progress of an attempt.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum AttemptStage {
    /// The attempt has not ended.
    Open,
    /// The ledger has recorded the attempt's end.
    Recorded,
    /// The gateway, through which clients reach the control plane, has learned of the attempt's
    /// end.
    Replied,
}

impl Attempt {
    pub fn rng_for(&self, purpose: DrawPurpose) -> Rng {
        purpose.rng(self.key, self.number)
    }
}

impl ClientPool {
    fn count_retry(&mut self, id: RequestId) {
        if let Some(request) = self.requests.get_mut(id).filter(|request| !request.retrying) {
            request.retrying = true;
            let client_id = request.spec.client;
            self.client_mut(client_id).view.retrying += 1;
            self.client_group_mut(client_id).metrics.retrying += 1;
        }
    }

    /// Replaces the timer of a request.
    pub(super) fn set_request_timer(
        &mut self,
        id: RequestId,
        at: Time,
        timer_kind: Timer,
        timeline: &mut Timeline,
    ) {
        let timer = timeline.set_timer_at(at, timer_kind);
        if let Some(request) = self.requests.get_mut(id) {
            timeline.event_queue.cancel(std::mem::replace(&mut request.timer, timer));
        }
    }

    /// Registers the next task as an attempt. Call it before submitting the task, because without
    /// latency a task is served during its submission.
    fn open_attempt(
        &mut self,
        id: RequestId,
        cause: Option<Seq>,
        tasks: &Tasks,
        active_policies: &ActivePolicies,
        timeline: &mut Timeline,
    ) {
        let task = tasks.next_id();
        let client_policy = active_policies.policies.client.unwrap_or_default();
        let Some(request) = self.requests.get_mut(id) else { return };
        request.live_attempts.push(task);
        let Request {
            spec: RequestSpec { client: client_id, class, key, .. },
            attempts: number,
            deadline,
            ..
        } = *request;
        let load = &mut self.client_mut(client_id).load;
        load.in_flight += 1;
        load.unanswered += 1;
        load.retrying += u32::from(number > 1);
        let timeout = self
            .client_group_mut(client_id)
            .spec
            .timeout
            .or(client_policy.timeout)
            .map_or(Time::NEVER, |timeout| timeline.now + timeout);
        let max_queue_wait = self.client_group_mut(client_id).spec.abandon_after.as_ref();
        let reneges_at = max_queue_wait.map_or(Time::NEVER, |sampler| {
            timeline.now + sampler.sample(&mut DrawPurpose::Patience.rng(key, number))
        });
        let attempt = Attempt {
            request: id,
            client: client_id,
            class,
            key,
            number,
            sent: timeline.now,
            deadline: if client_policy.propagate { deadline.min(timeout) } else { Time::NEVER },
            timeout_timer: timeline.set_timer_at(timeout, Timer::Timeout(task)),
            reneging_timer: timeline.set_timer_at(reneges_at, Timer::Renege(task)),
            expiry_timer: TimerId::NONE,
            awaited: true,
            stage: AttemptStage::Open,
            failure: None,
            work_done: Duration::ZERO,
            calls: CallProgress::default(),
            cause,
        };
        self.attempts.insert(task, attempt);
    }

    /// Stops the client's wait for an attempt. `ok` is whether the attempt succeeded, or `None` if
    /// the client withdrew it.
    fn stop_waiting(
        &mut self,
        task: TaskId,
        ok: Option<bool>,
        timeline: &mut Timeline,
    ) -> Option<Attempt> {
        let attempt = self.attempts.get_mut(task).filter(|attempt| attempt.awaited)?;
        attempt.awaited = false;
        let attempt = *attempt;
        timeline.event_queue.cancel(attempt.timeout_timer);
        timeline.event_queue.cancel(attempt.reneging_timer);
        if let Some(request) = self.requests.get_mut(attempt.request) {
            request.live_attempts.retain(|other| *other != task);
        }
        let caller = self.client_mut(attempt.client);
        for (_, guard) in &mut caller.guards {
            match ok {
                Some(ok) => guard.on_ended(&EndedAttempt {
                    sent: attempt.sent,
                    now: timeline.now,
                    ok,
                    in_flight: caller.load.in_flight,
                }),
                None => guard.on_withdrawn(attempt.sent),
            }
        }
        caller.load.in_flight -= 1;
        caller.load.retrying -= u32::from(attempt.number > 1);
        Some(attempt)
    }

    /// Receives a reply at its client. The reply is handled in a separate step, since it may arrive
    /// in the middle of a dispatcher's decision.
    #[inline(never)]
    pub fn on_client_message(
        &mut self,
        body: &MessageBody,
        cause: Option<Seq>,
        timeline: &mut Timeline,
    ) {
        if let MessageBody::Reply { task } = *body
            && let Some(attempt) = self.attempts.get_mut(task)
        {
            attempt.cause = cause;
            timeline.set_timer_at(timeline.now, Timer::Answer(task));
        }
    }
}

impl World {
    /// Starts a request and tries its first attempt. `upstream_deadline` is the deadline propagated
    /// by the calling tier.
    pub(super) fn begin_request(
        &mut self,
        spec: RequestSpec,
        upstream_deadline: Time,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let clients = self.extensions.expect_clients_mut();
        let id = RequestId(clients.next_request);
        clients.next_request += 1;
        clients.count_request(&spec, self.timeline.now);
        let time_limit = self.active_policies.policies.client.and_then(|client| client.deadline);
        let deadline = time_limit.map_or(upstream_deadline, |time_limit| {
            upstream_deadline.min(self.timeline.now + time_limit)
        });
        let request = Request {
            spec,
            began: self.timeline.now,
            is_stalled: false,
            deadline,
            attempts: 0,
            live_attempts: Vec::new(),
            retrying: false,
            last_delay: None,
            timer: TimerId::NONE,
            deadline_timer: self
                .timeline
                .set_timer_at(deadline, Timer::GiveUp(id, Failure::Deadline)),
            cause: self.timeline.emit_resilience_event(
                sink,
                Site::Client(spec.class),
                cause,
                ResilienceEvent::RequestStarted { request: id, client: spec.client.number },
            ),
        };
        clients.requests.insert(id, request);
        self.try_attempt(id, sink);
    }

    /// Sends the next attempt if the client's guards permit it. A request that is already waiting
    /// keeps its position.
    #[inline(never)]
    pub(in crate::world) fn try_attempt(&mut self, id: RequestId, sink: &mut AnySink<'_>) {
        let clients = self.extensions.expect_clients_mut();
        let Some(&Request { spec, attempts, cause, deadline, ref live_attempts, .. }) =
            clients.requests.get(id)
        else {
            return;
        };
        let hedged = !live_attempts.is_empty();
        if self.timeline.now >= deadline {
            return self.end_request(id, Err((Failure::Deadline, None)), cause, sink);
        }
        let caller = clients.client_mut(spec.client);
        let waited = caller.held_requests.remove(&id);
        let held = if waited { 0 } else { caller.held_requests.len() as u32 };
        let call = Call { now: self.timeline.now, retry: attempts > 0, held, ..caller.load };
        let (permit, guard) = caller.permit(&call);
        clients.emit_circuit_change(spec.client, cause, &mut self.timeline, sink);
        match permit {
            Permit::Send => self.send_attempt(id, &call, sink),
            _ if hedged => {}
            Permit::Refuse(reason) => self.end_request(id, Err((reason, Some(guard))), cause, sink),
            Permit::Wait(max_wait) => {
                let clients = self.extensions.expect_clients_mut();
                clients.client_mut(spec.client).held_requests.insert(id);
                if !waited {
                    self.timeline.emit_resilience_event(
                        sink,
                        Site::Client(spec.class),
                        cause,
                        ResilienceEvent::RequestHeld { request: id, guard },
                    );
                    clients.set_request_timer(
                        id,
                        self.timeline.now + max_wait,
                        Timer::GiveUp(id, Failure::ConcurrencyLimit),
                        &mut self.timeline,
                    );
                }
            }
        }
    }

    fn send_attempt(&mut self, id: RequestId, call: &Call, sink: &mut AnySink<'_>) {
        let clients = self.extensions.expect_clients_mut();
        let now = self.timeline.now;
        let Some(request) = clients.requests.get_mut(id) else { return };
        request.attempts += 1;
        let Request { spec, attempts: number, mut cause, .. } = *request;
        let site = Site::Client(spec.class);
        let hedged = !request.live_attempts.is_empty();
        clients.count_attempt(&spec, now);
        clients
            .client_mut(spec.client)
            .guards
            .iter_mut()
            .for_each(|(_, guard)| guard.on_sent(call));
        let retry = clients.client_group_mut(spec.client).retry;
        if call.retry {
            clients.count_retry(id);
            cause = self.timeline.emit_resilience_event(
                sink,
                site,
                cause,
                ResilienceEvent::RequestRetried { request: id, attempt: number, hedged },
            );
        }
        if self.network.is_dead(site, Site::Gateway) {
            let ended = EndedAttempt { sent: now, now, ok: false, in_flight: call.in_flight + 1 };
            self.extensions
                .expect_clients_mut()
                .client_mut(spec.client)
                .guards
                .iter_mut()
                .for_each(|(_, guard)| guard.on_ended(&ended));
            return self.on_attempt_failed(id, None, Failure::Unreachable, cause, sink);
        }
        let hedge_delay = retry.hedge.filter(|_| number < retry.attempts);
        let clients = self.extensions.expect_clients_mut();
        clients.set_request_timer(
            id,
            hedge_delay.map_or(Time::NEVER, |delay| now + delay),
            Timer::Attempt(id),
            &mut self.timeline,
        );
        clients.open_attempt(id, cause, &self.tasks, &self.active_policies, &mut self.timeline);
        let service =
            clients.client_group_mut(spec.client).spec.service.as_ref().filter(|_| call.retry);
        let work = service.map_or(spec.work, |service| {
            service.sample(&mut DrawPurpose::Work.rng(spec.key, number))
        });
        self.submit(spec.class, work, spec.attributes, spec.listed_position, cause, sink);
    }

    /// Stops waiting for an attempt that has no reply. A `late` attempt is cancelled only if the
    /// client policy requires it; one that is no longer needed is always cancelled.
    fn abandon(&mut self, task: TaskId, late: bool, sink: &mut AnySink<'_>) -> Option<Attempt> {
        let attempt = self.extensions.expect_clients_mut().stop_waiting(
            task,
            late.then_some(false),
            &mut self.timeline,
        )?;
        if late && attempt.stage == AttemptStage::Open {
            // Report the failure to the self-healing policies.
            self.signal_outcome_to_healing_rules(task, false, attempt.cause, sink);
        }
        if !late || self.active_policies.policies.client.is_some_and(|client| client.cancel) {
            self.send(
                Site::Client(attempt.class),
                Site::Gateway,
                MessageBody::Cancel { task },
                attempt.cause,
                sink,
            );
        }
        Some(attempt)
    }

    #[inline(never)]
    pub(in crate::world) fn on_timeout(&mut self, task: TaskId, sink: &mut AnySink<'_>) {
        self.time_out(task, true, sink);
    }

    /// Withdraws an attempt that has not started within the client's maximum waiting time.
    #[inline(never)]
    pub(in crate::world) fn on_renege(&mut self, task: TaskId, sink: &mut AnySink<'_>) {
        if self
            .tasks
            .get(task)
            .is_some_and(|task| task.first_run.is_none() && task.ended_at.is_none())
        {
            self.time_out(task, false, sink);
        }
    }

    fn time_out(&mut self, task: TaskId, late: bool, sink: &mut AnySink<'_>) {
        let Some(attempt) = self.abandon(task, late, sink) else { return };
        self.on_attempt_failed(attempt.request, Some(task), Failure::Timeout, attempt.cause, sink);
        self.wake_held_requests(attempt.client, sink);
    }

    #[inline(never)]
    pub(in crate::world) fn on_reply(&mut self, task: TaskId, sink: &mut AnySink<'_>) {
        let Some(&Attempt { request, client, class, awaited, failure, work_done, cause, .. }) =
            self.extensions.expect_clients_mut().attempts.get(task)
        else {
            return;
        };
        let clients = self.extensions.expect_clients_mut();
        clients.stop_waiting(task, Some(failure.is_none()), &mut self.timeline);
        clients.attempts.remove(task);
        clients.client_mut(client).load.unanswered -= 1;
        if (!awaited || failure.is_some()) && !work_done.is_zero() {
            clients.stats.wasted += work_done;
            self.timeline.emit_resilience_event(
                sink,
                Site::Client(class),
                cause,
                ResilienceEvent::WorkWasted { task, work: work_done },
            );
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
        let Some(&Request { spec, .. }) = self.extensions.expect_clients_mut().requests.get(id)
        else {
            return;
        };
        let cause = self.timeline.emit_resilience_event(
            sink,
            Site::Client(spec.class),
            cause,
            ResilienceEvent::AttemptFailed { request: id, task, reason },
        );
        let clients = self.extensions.expect_clients_mut();
        clients.emit_circuit_change(spec.client, cause, &mut self.timeline, sink);
        let group = &mut clients.groups[usize::from(spec.client.source)];
        let Some(request) = clients.requests.get_mut(id) else { return };
        let pending_retry = PendingRetry {
            retry: request.attempts,
            previous: request.last_delay,
            draw: DrawPurpose::Jitter.rng(spec.key, request.attempts).next_f64(),
        };
        let time_left = request.deadline.since(self.timeline.now).0 as f64;
        request.last_delay = match &mut group.retry_script {
            _ if !reason.is_retryable() => None,
            Some(delays) => delays.delay(pending_retry, time_left),
            None => group.retry.delay(pending_retry, time_left),
        };
        request.cause = cause;
        match request.last_delay {
            Some(delay) => {
                clients.count_retry(id);
                clients.set_request_timer(
                    id,
                    self.timeline.now + Duration(delay as u64),
                    Timer::Attempt(id),
                    &mut self.timeline,
                );
            }
            None if request.live_attempts.is_empty() => {
                self.end_request(id, Err((reason, None)), cause, sink)
            }
            None => {}
        }
    }

    #[inline(never)]
    pub(in crate::world) fn give_up_request(
        &mut self,
        id: RequestId,
        reason: Failure,
        sink: &mut AnySink<'_>,
    ) {
        let Some(&Request { spec, cause, .. }) =
            self.extensions.expect_clients_mut().requests.get(id)
        else {
            return;
        };
        self.end_request(id, Err((reason, None)), cause, sink);
        self.wake_held_requests(spec.client, sink);
    }

    /// Ends a request. `outcome` holds the attempt that answered and its work, or the failure and
    /// the guard that refused.
    fn end_request(
        &mut self,
        id: RequestId,
        outcome: Result<(TaskId, Duration), (Failure, Option<u8>)>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(request) = self.extensions.expect_clients_mut().requests.remove(id) else {
            return;
        };
        let spec = request.spec;
        let attempts = request.attempts;
        let latency = self.timeline.now.since(request.began);
        self.timeline.event_queue.cancel(request.timer);
        self.timeline.event_queue.cancel(request.deadline_timer);
        let incident = match outcome {
            Ok((task, _)) => {
                ResilienceEvent::RequestAnswered { request: id, task, attempts, latency }
            }
            Err((reason, guard)) => {
                ResilienceEvent::RequestFailed { request: id, reason, attempts, guard }
            }
        };
        let cause =
            self.timeline.emit_resilience_event(sink, Site::Client(spec.class), cause, incident);
        let outcome = outcome.map(|(_, work)| work).map_err(|(reason, _)| reason);
        for task in request.live_attempts {
            self.abandon(task, outcome == Err(Failure::Deadline), sink);
        }
        let clients = self.extensions.expect_clients_mut();
        clients.emit_circuit_change(spec.client, cause, &mut self.timeline, sink);
        clients.client_mut(spec.client).held_requests.remove(&id);
        clients.count_request_end(spec.client, request.retrying, outcome.is_ok());
        clients.stats.outages.stalled -= u64::from(request.is_stalled);
        match spec.parent {
            Some(parent) => self.on_call_ended(parent, outcome.ok(), cause, sink),
            None => {
                clients.stats.record_end(self.timeline.now, latency, outcome, cause);
                if request.began >= self.setup.warm_up_end {
                    clients.stats.record_latency(outcome.is_ok().then_some(latency));
                }
            }
        }
        if spec.is_closed_loop {
            self.extensions.expect_clients_mut().start_think_time(
                spec.client,
                self.timeline.now,
                &mut self.timeline,
            );
        }
    }

    /// Tries a client's held requests again, oldest first, since capacity may have become free.
    fn wake_held_requests(&mut self, client_id: ClientId, sink: &mut AnySink<'_>) {
        let mut last_tried = None;
        while let Some(&first) = self
            .extensions
            .expect_clients_mut()
            .client_mut(client_id)
            .held_requests
            .first()
            .filter(|first| last_tried != Some(**first))
        {
            last_tried = Some(first);
            self.try_attempt(first, sink);
        }
    }
}
