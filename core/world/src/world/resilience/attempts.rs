//! One attempt at a request, as its client sees it: sending it, its timeout, and its reply.
//!
//! Each attempt is a task of its own. So a request that is retried after a timeout may be worked on
//! twice, as it is by a server that does not remember the IDs of requests.

use super::ClientPool;
use super::caches::CacheAddress;
use super::calls::CallProgress;
use super::client_groups::{ClientId, DrawPurpose};
use super::delivery::CallDelivery;
use super::requests::RequestSpec;
use crate::ledger::Ledger;
use crate::world::network::message::MessageBody;
use crate::world::scheduler::route::Host;
use crate::world::setup::Setup;
use crate::world::timeline::Timeline;
use crate::world::{Timer, World};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::TimerId;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{ClassId, RequestId, Seq, TaskId};
use switchyard_base::rng::Rng;
use switchyard_policies::guard::{Call, EndedAttempt};
use switchyard_trace::trace::{AnySink, ResilienceEvent, Site};

/// An attempt, until its reply reaches the client.
#[derive(Clone)]
pub(super) struct Attempt {
    pub request: RequestId,
    pub client: ClientId,
    pub class: ClassId,
    /// Seed of the request's random draws.
    pub key: u64,
    pub number: u32,
    pub sent: Time,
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
    pub answer: Answer,
    /// The attempt's delivery, if it is a call.
    pub call: Option<CallDelivery>,
    /// The calls that the attempt makes.
    pub calls: CallProgress,
    pub cause: Option<Seq>,
}

/// The contents of a reply.
#[derive(Clone, Copy, Default)]
pub(super) struct Answer {
    /// The work spent on the attempt and on its successful calls.
    pub work: Duration,
    /// Whether an optional call failed, in this tier or a later one.
    pub is_degraded: bool,
    /// The cache entry that the attempt looked for in vain.
    pub missed: Option<CacheAddress>,
}

/// The server-side progress of an attempt.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum AttemptStage {
    /// The attempt has not ended.
    Open,
    /// The ledger has recorded the attempt's end.
    Recorded,
    /// The gateway or, for a call, the replica has sent the reply.
    Replied,
}

impl Attempt {
    pub fn rng_for(&self, purpose: DrawPurpose) -> Rng {
        purpose.rng(self.key, self.number)
    }
}

impl ClientPool {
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

    /// Stops the client's wait for an attempt, and returns the attempt if the client was waiting.
    /// `ok` is whether the attempt succeeded, or `None` if the client withdrew it.
    fn stop_waiting(
        &mut self,
        task: TaskId,
        ok: Option<bool>,
        setup: &Setup,
        timeline: &mut Timeline,
    ) -> Option<&Attempt> {
        let attempt = self.attempts.get_mut(task).filter(|attempt| attempt.awaited)?;
        attempt.awaited = false;
        timeline.event_queue.cancel(attempt.timeout_timer);
        timeline.event_queue.cancel(attempt.reneging_timer);
        if let Some(request) = self.requests.get_mut(attempt.request) {
            request.live_attempts.retain(|other| *other != task);
        }
        let group = &mut self.groups[usize::from(attempt.client.source)];
        let caller = &mut group.clients[attempt.client.number as usize];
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
        if let Some(pool) = attempt.call.as_mut().and_then(|call| call.connection.take()) {
            group.stats.change_connections(-1, timeline.now, setup);
            self.release_connection(pool, setup, timeline);
        }
        self.attempts.get(task)
    }
}

impl World {
    /// Sends the next attempt at request `id`, which the guards have permitted as `call`.
    pub(super) fn send_attempt(
        &mut self,
        id: RequestId,
        spec: &RequestSpec,
        call: &Call,
        sink: &mut AnySink<'_>,
    ) {
        let now = self.timeline.now;
        let site = Site::Client(spec.class);
        let clients = self.extensions.expect_clients_mut();
        let Some(request) = clients.requests.get_mut(id) else { return };
        request.attempts += 1;
        let number = request.attempts;
        let hedged = !request.live_attempts.is_empty();
        let mut cause = request.cause;
        let mut work = spec.work;
        clients.count_attempt(spec, now);
        if call.retry {
            clients.count_retry(id);
            let event = ResilienceEvent::RequestRetried { request: id, attempt: number, hedged };
            cause = self.timeline.emit_resilience_event(sink, site, cause, event);
            if let Some(service) = &clients.client_group_mut(spec.client).spec.service {
                work = service.sample(&mut DrawPurpose::Work.rng(spec.key, number));
            }
        }
        let guards = &mut clients.client_mut(spec.client).guards;
        guards.iter_mut().for_each(|(_, guard)| guard.on_sent(call));
        if !self.network.is_fault_free()
            && !spec.is_call()
            && self.network.is_dead(site, Site::Gateway)
        {
            let ended = EndedAttempt { sent: now, now, ok: false, in_flight: call.in_flight + 1 };
            guards.iter_mut().for_each(|(_, guard)| guard.on_ended(&ended));
            return self.on_attempt_failed(id, None, Failure::Unreachable, cause, sink);
        }
        self.open_attempt(id, cause);
        let (task, cause) =
            self.create_task(spec.class, work, spec.attributes, spec.listed_position, cause, sink);
        if let Some(record) = self.tasks.get_mut(task) {
            record.source = Some(spec.client.source);
            self.stats.backlogs[record.class.index()].enter(record.arrival);
            record.is_call = spec.is_call();
        }
        match &spec.origin {
            Some(origin) => self.submit_call(task, origin, work, cause, sink),
            None => self.send(site, Site::Gateway, MessageBody::Submit { task }, cause, sink),
        }
    }

    /// Registers the next task as an attempt at request `id`, and sets its timers.
    fn open_attempt(&mut self, id: RequestId, cause: Option<Seq>) {
        let task = self.tasks.next_id();
        let timeline = &mut self.timeline;
        let now = timeline.now;
        let after = |delay: Option<Duration>| delay.map_or(Time::NEVER, |delay| now + delay);
        let client_policy = self.active_policies.policies.client.as_ref();
        let clients = self.extensions.expect_clients_mut();
        let Some(request) = clients.requests.get_mut(id) else { return };
        request.live_attempts.push(task);
        let RequestSpec { client, class, key, .. } = request.spec;
        let number = request.attempts;
        let group = &mut clients.groups[usize::from(client.source)];
        let load = &mut group.clients[client.number as usize].load;
        load.in_flight += 1;
        load.unanswered += 1;
        load.retrying += u32::from(number > 1);
        let hedge_delay = group.retry.hedge.filter(|_| number < group.retry.attempts);
        request.set_timer(after(hedge_delay), Timer::Attempt(id), timeline);
        let timeout = after(group.spec.timeout.or_else(|| client_policy?.timeout));
        let patience = group
            .spec
            .abandon_after
            .as_ref()
            .map(|patience| patience.sample(&mut DrawPurpose::Patience.rng(key, number)));
        let timeout_timer = timeline.set_timer_at(timeout, Timer::Timeout(task));
        let reneging_timer = timeline.set_timer_at(after(patience), Timer::Renege(task));
        let propagates = client_policy.is_some_and(|policy| policy.propagate);
        let deadline = if propagates { request.deadline.min(timeout) } else { Time::NEVER };
        clients.attempts.insert_with(task, || Attempt {
            request: id,
            client,
            class,
            key,
            number,
            sent: now,
            deadline,
            timeout_timer,
            reneging_timer,
            expiry_timer: TimerId::NONE,
            awaited: true,
            stage: AttemptStage::Open,
            failure: None,
            answer: Answer::default(),
            call: None,
            calls: CallProgress::default(),
            cause,
        });
    }

    /// Stops waiting for an attempt that has no reply. A `late` attempt is cancelled only if the
    /// client policy requires it; one that is no longer needed is always cancelled.
    pub(super) fn abandon(&mut self, task: TaskId, late: bool, sink: &mut AnySink<'_>) {
        let clients = self.extensions.expect_clients_mut();
        let Some(&Attempt { stage, class, call, cause, .. }) =
            clients.stop_waiting(task, late.then_some(false), &self.setup, &mut self.timeline)
        else {
            return;
        };
        if late && stage == AttemptStage::Open {
            self.signal_outcome_to_healing_rules(task, false, cause, sink);
        }
        let must_cancel =
            !late || self.active_policies.policies.client.is_some_and(|client| client.cancel);
        if call.is_some() {
            self.abandon_call(task, must_cancel, cause, sink);
        } else if must_cancel {
            self.send(
                Site::Client(class),
                Site::Gateway,
                MessageBody::Cancel { task },
                cause,
                sink,
            );
        }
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
        let attempts = &self.extensions.expect_clients_mut().attempts;
        let Some(&Attempt { awaited: true, request, client, cause, .. }) = attempts.get(task)
        else {
            return;
        };
        self.remember_failed_host(task, request, client);
        self.abandon(task, late, sink);
        self.on_attempt_failed(request, Some(task), Failure::Timeout, cause, sink);
        self.wake_held_requests(client, sink);
    }

    #[inline(never)]
    pub(in crate::world) fn on_reply(&mut self, task: TaskId, sink: &mut AnySink<'_>) {
        let Some(&Attempt { request, client, class, awaited, failure, answer, cause, .. }) =
            self.extensions.expect_clients_mut().attempts.get(task)
        else {
            return;
        };
        if awaited && failure.is_some() {
            self.remember_failed_host(task, request, client);
        }
        let clients = self.extensions.expect_clients_mut();
        clients.stop_waiting(task, Some(failure.is_none()), &self.setup, &mut self.timeline);
        clients.attempts.remove(task);
        clients.client_mut(client).load.unanswered -= 1;
        if (!awaited || failure.is_some()) && !answer.work.is_zero() {
            clients.stats.wasted += answer.work;
            let event = ResilienceEvent::WorkWasted { task, work: answer.work };
            self.timeline.emit_resilience_event(sink, Site::Client(class), cause, event);
        }
        match failure {
            _ if !awaited => {}
            Some(reason) => self.on_attempt_failed(request, Some(task), reason, cause, sink),
            None => self.end_request(request, Ok((task, &answer)), cause, sink),
        }
        self.wake_held_requests(client, sink);
    }

    /// Makes the next attempt at `request` avoid the replica of `task`, under `avoid_failed`.
    fn remember_failed_host(&mut self, task: TaskId, request: RequestId, client: ClientId) {
        if self.setup.sources[usize::from(client.source)].avoids_failed
            && let Some(host) = self.last_host(task)
        {
            let requests = &mut self.extensions.expect_clients_mut().requests;
            requests.modify(request, |request| request.failed_host = Some(host));
        }
    }

    /// Returns the replica to which a call or an outermost task was last assigned.
    pub(in crate::world) fn last_host(&self, task: TaskId) -> Option<Host> {
        self.host_according_to(self.control_plane.ledger(), task)
    }

    /// Returns [`Self::last_host`], taking an outermost task's node from `ledger`.
    pub(in crate::world) fn host_according_to(
        &self,
        ledger: &Ledger,
        task: TaskId,
    ) -> Option<Host> {
        let call_host = self.extensions.clients().and_then(|clients| clients.call_host(task));
        call_host.or_else(|| Some((ledger.get(task)?.node?, self.tasks.get(task)?.container)))
    }
}
