//! One attempt at a request, as its client sees it: sending it, and giving it up.
//!
//! Each attempt is a task of its own. So a request that is retried after a timeout may be worked on
//! twice, as it is by a server that does not remember the IDs of requests.

use super::Requests;
use super::caches::CacheAddress;
use super::calls::CallProgress;
use super::client_groups::{ClientGroup, ClientId, DrawPurpose};
use super::delivery::CallDelivery;
use super::lifecycle::{Request, RequestSpec};
use crate::ledger::Ledger;
use crate::world::clients::source::{Task, Tasks};
use crate::world::context::{ReadContext, read_context};
use crate::world::network::message::MessageBody;
use crate::world::scheduler::pick::AwaitedPick;
use crate::world::scheduler::route::Host;
use crate::world::timeline::Timeline;
use crate::world::{Timer, World};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::TimerId;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{ClassId, RequestId, Seq, TaskId};
use switchyard_base::rng::Rng;
use switchyard_policies::balance::Outcome;
use switchyard_policies::guard::{Call, EndedAttempt};
use switchyard_scenario::Policies;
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
    /// The time until which an admission rule delays the attempt.
    pub held_until: Time,
    /// The deadline that the server knows of.
    pub deadline: Time,
    pub timeout_timer: TimerId,
    /// Timer at which the client withdraws the attempt if it has not started.
    pub reneging_timer: TimerId,
    /// Timer at which `deadline` expires on the worker.
    pub expiry_timer: TimerId,
    /// Whether the client still waits for this attempt.
    pub awaited: bool,
    /// Whether the attempt is a call whose replica has ended, so that no guard counts it.
    pub is_orphaned: bool,
    /// The latest pick of a replica, if its balancer learns from outcomes or is on trial.
    pub pick: Option<AwaitedPick>,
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

impl Answer {
    /// Returns whether the answer is a complete value, which a cache may store.
    pub fn has_value(&self) -> bool {
        self.missed.is_none() && !self.is_degraded
    }
}

impl Attempt {
    pub fn rng_for(&self, purpose: DrawPurpose) -> Rng {
        purpose.rng(self.key, self.number)
    }

    /// Sets the timers of the hedged copy, the timeout and the client's patience.
    #[inline(never)]
    fn set_timers(
        &mut self,
        task: TaskId,
        request: &mut Request,
        group: &ClientGroup,
        policies: &Policies,
        timeline: &mut Timeline,
    ) {
        let now = timeline.now;
        let after = |delay: Option<Duration>| delay.map_or(Time::NEVER, |delay| now + delay);

        let may_hedge = self.number < group.retry.attempts && group.may_retry(&request.spec);
        let hedge_delay = if may_hedge { group.retry.hedge } else { None };
        request.set_timer(after(hedge_delay), Timer::Attempt(self.request), timeline);

        // The timeout of a message starts when a consumer takes it.
        if !request.spec.is_message() {
            let policy = policies.client.unwrap_or_default();
            let timeout = after(group.spec.timeout.or(policy.timeout));
            self.timeout_timer = timeline.set_timer_at(timeout, Timer::Timeout(task));
            if policy.propagate {
                self.deadline = request.deadline.min(timeout);
            }
        }
        if let Some(patience) = &group.spec.abandon_after {
            let at = now + patience.sample(&mut self.rng_for(DrawPurpose::Patience));
            self.reneging_timer = timeline.set_timer_at(at, Timer::Renege(task));
        }
    }
}

impl Requests {
    /// Makes the next attempt at `request` avoid the replica of `task`, under `avoid_failed`.
    #[cold]
    pub(super) fn remember_failed_host(
        &mut self,
        task: TaskId,
        request: RequestId,
        client: ClientId,
        cx: &ReadContext<'_>,
    ) {
        if cx.setup.sources[usize::from(client.source)].avoids_failed
            && let Some(host) = self.last_host(task, cx.control_plane.ledger(), cx.tasks)
        {
            self.open.modify(request, |request| request.failed_host = Some(host));
        }
    }

    /// Returns the replica to which a call or an outermost task was last assigned.
    pub fn last_host(&self, task: TaskId, ledger: &Ledger, tasks: &Tasks) -> Option<Host> {
        self.call_host(task).or_else(|| Some((ledger.get(task)?.node?, tasks.get(task)?.container)))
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
        if call.retry {
            self.record(move |recorder, traffic| recorder.on_retry(traffic, id));
        }

        let now = self.timeline.now;
        let site = Site::Client(spec.class);
        let requests = self.extensions.expect_requests_mut();
        let Some(request) = requests.open.get_mut(id) else { return };
        request.attempts += 1;
        let number = request.attempts;
        requests.has_repeated_attempts |= number > 1;
        let hedged = !request.live_attempts.is_empty();
        let mut cause = request.cause;
        let mut work = spec.work;
        let has_budget = std::mem::take(&mut request.has_budget);

        requests.count_attempt(spec, now);
        if call.retry {
            requests.count_retry(id);
            let event = ResilienceEvent::RequestRetried { request: id, attempt: number, hedged };
            cause = self.timeline.emit_resilience_event(sink, site, cause, event);
            if !spec.is_submitted
                && let Some(service) = &requests.client_group_mut(spec.client).spec.service
            {
                work = service.sample(&mut DrawPurpose::Work.rng(spec.key, number));
            }
        }

        let client = requests.client_mut(spec.client);
        client.granted_retries -= u32::from(has_budget);
        let guards = &mut client.guards;
        for (_, guard) in guards.iter_mut() {
            if !(has_budget && guard.is_retry_budget()) {
                guard.on_sent(call);
            }
        }
        if !self.network.is_fault_free()
            && !spec.is_call()
            && self.network.is_dead(site, Site::Gateway)
        {
            let ended = EndedAttempt { sent: now, now, ok: false, in_flight: call.in_flight + 1 };
            for (_, guard) in guards.iter_mut() {
                guard.on_ended(&ended);
            }
            return self.on_attempt_failed(id, None, Failure::Unreachable, cause, sink);
        }

        requests.set_request_timer(id, Time::NEVER, Timer::Attempt(id), &mut self.timeline);
        self.open_attempt(id, spec, work, cause, sink);
    }

    /// Creates the task of the latest attempt at request `id`, and sends it on its way.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(super) fn open_attempt(
        &mut self,
        id: RequestId,
        spec: &RequestSpec,
        work: Duration,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let RequestSpec { client, class, key, .. } = *spec;
        let now = self.timeline.now;
        let record = || Task {
            source: Some(client.source),
            is_call: spec.is_call(),
            ..Task::new(class, now, work, spec.attributes, spec.listed_position)
        };
        let (task, arrival) = self.add_task(record, cause, sink);
        self.stats.backlogs[class.index()].add_task(now);

        let requests = self.extensions.expect_requests_mut();
        let Some(request) = requests.open.get_mut(id) else { return };
        request.live_attempts.push(task);
        let number = request.attempts;
        requests.has_repeated_attempts |= number > 1;
        let group = &mut requests.groups[usize::from(client.source)];
        let load = &mut group.clients[client.number as usize].load;
        load.in_flight += 1;
        load.unanswered += 1;
        load.retrying += u32::from(number > 1);

        let attempt = requests.attempts.insert_with(task, || Attempt {
            request: id,
            client,
            class,
            key,
            number,
            sent: now,
            held_until: Time::ZERO,
            deadline: Time::NEVER,
            timeout_timer: TimerId::NONE,
            reneging_timer: TimerId::NONE,
            expiry_timer: TimerId::NONE,
            awaited: true,
            is_orphaned: false,
            pick: None,
            stage: AttemptStage::Open,
            failure: None,
            answer: Answer::default(),
            call: None,
            calls: CallProgress::default(),
            cause,
        });

        let policies = &self.active_policies.policies;
        if policies.client.is_some()
            || group.retry.hedge.is_some()
            || group.spec.timeout.is_some()
            || group.spec.abandon_after.is_some()
        {
            attempt.set_timers(task, request, group, policies, &mut self.timeline);
        }

        match &spec.origin {
            Some(origin) => self.submit_call(task, origin, work, arrival, sink),
            None => self.send(
                Site::Client(class),
                Site::Gateway,
                MessageBody::Submit { task },
                arrival,
                sink,
            ),
        }
    }

    /// Stops waiting for an attempt that has no reply. A `late` attempt is cancelled only if the
    /// client policy requires it, and any other always is.
    #[inline(never)]
    pub(super) fn abandon(
        &mut self,
        task: TaskId,
        outcome: Outcome,
        late: bool,
        sink: &mut AnySink<'_>,
    ) {
        let requests = self.extensions.expect_requests_mut();
        let Some(&Attempt { awaited: true, class, call, cause, .. }) = requests.attempts.get(task)
        else {
            return;
        };
        self.stop_waiting(task, outcome, cause, sink);

        let cancels_late = self.active_policies.policies.client.is_some_and(|client| client.cancel)
            && !call.is_some_and(|call| call.is_message);
        let must_cancel = !late || cancels_late;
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

    /// Fails an attempt whose client stops waiting. `late` is as for [`Self::abandon`].
    #[inline(never)]
    pub(super) fn time_out(&mut self, task: TaskId, late: bool, sink: &mut AnySink<'_>) {
        let requests = self.extensions.expect_requests_mut();
        let Some(&Attempt { awaited: true, request, client, cause, .. }) =
            requests.attempts.get(task)
        else {
            return;
        };
        requests.remember_failed_host(task, request, client, &read_context!(self));
        if !late {
            self.record(move |recorder, _| recorder.on_try_withdrawn(client.source));
        }
        self.abandon(task, Outcome::Failed, late, sink);
        self.on_attempt_failed(request, Some(task), Failure::Timeout, cause, sink);
        self.wake_held_requests(client, sink);
    }
}
