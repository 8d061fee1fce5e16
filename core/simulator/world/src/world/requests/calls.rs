//! Calls: the requests that an attempt (one try of a client's request, run as a task) makes to
//! other service tiers once its own work is done.
//!
//! Calls are made in stages. The calls of a stage begin together, and the next stage begins when
//! all of them have ended, unless one failed that is not optional. The task waits on its replica
//! meanwhile, so a replica that is down or frozen makes no calls.
//!
//! An asynchronous call to a shared queue is a message. It belongs to the queue, so neither the
//! fate of its producer nor the clients' default policies affect it.

use super::Requests;
use super::attempts::{Answer, Attempt, AttemptStage};
use super::caches::CacheAddress;
use super::client_groups::DrawPurpose;
use super::connections::{PoolId, PoolSpec};
use super::lifecycle::{Request, RequestSpec};
use crate::world::World;
use crate::world::clients::keys::TaskKey;
use crate::world::clients::source::Tasks;
use crate::world::requests::recording::SystemRecorder;
use crate::world::setup::Setup;
use crate::world::timeline::Timeline;
use crate::world::workers::server::ServerId;
use crate::world::workers::table::Workers;
use crate::world::workers::worker::Worker;
use std::num::NonZeroU32;
use switchyard_base::clock::Time;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{RequestId, Seq, TaskId};
use switchyard_base::rng::{Rng, to_fraction};
use switchyard_policies::queue::Item;
use switchyard_scenario::ResolvedCall;
use switchyard_scenario::model::Model;
use switchyard_trace::trace::AnySink;

/// The progress of an attempt's downstream calls.
#[derive(Clone, Default)]
pub(super) struct CallProgress {
    /// The server on which the task waits, and the task's attempt number there.
    pub waits_on: Option<(ServerId, u32)>,
    /// The position of the next call in the class's list.
    pub next: u16,
    /// The seed of the calls' random draws.
    key: u64,
    /// Whether a call is being started. A guard may refuse it at once, and the loop that started it
    /// then goes on by itself.
    is_calling: bool,
    /// Number of requests in the latest stage. Their IDs are consecutive, starting at `first`.
    count: u16,
    first: u32,
    /// Number of awaited requests in the latest stage that have not ended.
    pending: u16,
    pub has_failed: bool,
    /// Whether the task waits for the calls of another task that missed the same cache key.
    pub is_coalesced: bool,
    /// The calls that missed a cache or, being optional, failed.
    pub misses: Vec<Miss>,
}

/// A call that brought no value.
#[derive(Clone, Copy)]
pub(super) struct Miss {
    position: u16,
    /// The cache entry that waits for the value. It is `None` if the call failed, or once a later
    /// call has filled it.
    vacancy: Option<CacheAddress>,
}

/// A call in the list of a class.
#[derive(Clone, Copy)]
pub(super) struct PlannedCall {
    /// The call, whose `connections` is the size of `pool`.
    pub call: ResolvedCall,
    pub pool: Option<PoolSpec>,
    is_message: bool,
    /// Whether the called class has no priority of its own.
    inherits_priority: bool,
    /// Whether the class makes no other call.
    is_sole: bool,
    pub stage: u16,
    index_in_stage: u16,
}

impl PlannedCall {
    /// Returns the calls of each source.
    pub fn lists(model: &Model<'_>) -> Vec<Vec<Self>> {
        let tiers = model.tiers();
        let sources: Vec<_> = model.sources().collect();
        let mut pool_users = Vec::new();
        let mut lists = Vec::new();
        for (source, stages) in sources.iter().zip(&model.call_graph().stages) {
            let is_sole =
                stages.iter().flatten().filter(|call| call.probability > 0.0).count() == 1;
            let mut list = Vec::new();
            for (stage, calls) in (0..).zip(stages) {
                for (index_in_stage, mut call) in (0..).zip(calls.iter().copied()) {
                    let users = if call.connections.is_some() {
                        PoolUsers::Call(&source.class, call.position)
                    } else {
                        PoolUsers::Tiers(source.tier_index(), tiers.tier_of[call.callee])
                    };
                    let is_message = tiers.is_message(&call);
                    let size = call.connections.or(tiers.of_source(call.callee).pool);
                    call.connections = if is_message { None } else { size };
                    let pool = call
                        .connections
                        .and_then(NonZeroU32::new)
                        .map(|size| PoolSpec { number: users.number_among(&mut pool_users), size });

                    list.push(Self {
                        call,
                        pool,
                        is_message,
                        inherits_priority: sources[call.callee].priority.is_none(),
                        is_sole,
                        stage,
                        index_in_stage,
                    });
                }
            }
            lists.push(list);
        }
        lists
    }

    /// Draws whether an attempt makes this call. Returns the seed of the call's own draws if it
    /// does.
    #[inline]
    fn draw(&self, attempt_key: u64) -> Option<u64> {
        // Further calls draw from the streams of the attempt's key, so the first call can use that
        // key only if there are none. Seeds are hashed, so its complement is an unrelated seed.
        let is_first = self.call.position == 0;
        let first_key = if self.is_sole { attempt_key } else { !attempt_key };
        let stream = [self.stage.into(), self.index_in_stage.into()];
        if self.call.probability >= 1.0 {
            return Some(if is_first { first_key } else { Rng::derive_seed(attempt_key, stream) });
        }

        let [first, second] = Rng::first_two(attempt_key, stream);
        let (key, decision) = if is_first { (first_key, first) } else { (first, second) };
        (to_fraction(decision) < self.call.probability).then_some(key)
    }
}

/// The calls that share a connection pool on each calling replica.
#[derive(Clone, Copy, PartialEq)]
enum PoolUsers<'a> {
    /// The call at one position in the list of a class, under `connections`.
    Call(&'a str, usize),
    /// The calls from one tier to another, under `pool`.
    Tiers(usize, usize),
}

impl PoolUsers<'_> {
    /// Returns the index of these users in `known`, to which they are added if they are new.
    fn number_among(self, known: &mut Vec<Self>) -> u32 {
        let index = known.iter().position(|other| *other == self).unwrap_or(known.len());
        if index == known.len() {
            known.push(self);
        }
        index as u32
    }
}

/// The caller's side of a request that is a call.
#[derive(Clone, Copy)]
pub(super) struct CallOrigin {
    pub server: ServerId,
    /// The calling source.
    pub source: u16,
    /// The call's index in the list of the calling class.
    pub position: u16,
    pub pool: Option<PoolSpec>,
    pub is_optional: bool,
    pub is_async: bool,
    pub is_message: bool,
}

impl CallOrigin {
    /// Returns the pool from which the call takes a connection, if it needs one.
    pub fn pool_id(&self) -> Option<PoolId> {
        Some((self.server, self.pool?.number))
    }
}

/// The link between a call and its caller, which no event has.
#[derive(Clone, Copy, Debug)]
pub struct BegunCall {
    /// The request that the call is.
    pub request: RequestId,
    /// The attempt that makes the call.
    pub caller: TaskId,
    /// The number of the caller's assignment to a node, during which it made the call.
    pub caller_attempt: u32,
    /// Whether the caller goes on if the call fails.
    pub is_optional: bool,
    /// Whether the caller goes on without waiting.
    pub is_async: bool,
}

/// A step that a replica takes as soon as it is not frozen.
#[derive(Clone, Copy)]
pub(super) enum CallerStep {
    /// A task begins its next stage of calls, or answers.
    Continue(TaskId),
    /// A call is tried again.
    Attempt(RequestId),
    /// A call that has been given a connection is sent.
    Send(TaskId),
    /// The replica gives up its copy of a task, which has this attempt number.
    Recall(TaskId, u32),
}

impl CallProgress {
    /// Returns the requests of the latest stage, whether or not they have ended.
    pub fn requests(&self) -> impl Iterator<Item = RequestId> + use<> {
        (self.first..self.first + u32::from(self.count)).map(RequestId)
    }

    /// Returns whether a cache has missed, and no later call has brought the value.
    pub fn lacks_value(&self) -> bool {
        self.misses.iter().any(|miss| miss.vacancy.is_some())
    }

    fn miss_at(&mut self, position: usize) -> Option<&mut Miss> {
        self.misses.iter_mut().find(|miss| usize::from(miss.position) == position)
    }
}

impl Attempt {
    /// Counts `planned` as begun from `server`, and returns its origin. Returns `None` if the cache
    /// before the call has hit.
    #[inline]
    fn add_call(&mut self, server: ServerId, planned: &PlannedCall) -> Option<CallOrigin> {
        let ResolvedCall { position, is_optional, is_async, on_miss, .. } = planned.call;
        if let Some(cache_call) = on_miss {
            self.calls.miss_at(cache_call)?;
        }

        self.calls.count += 1;
        self.calls.pending += u16::from(!is_async);
        self.calls.is_calling = true;
        Some(CallOrigin {
            server,
            source: self.client.source,
            position: position as u16,
            pool: planned.pool,
            is_optional,
            is_async,
            is_message: planned.is_message,
        })
    }
}

impl RequestSpec {
    /// Gives a call the region of the calling `worker`, and the key and the priority of `caller`
    /// unless it has its own.
    #[cfg_attr(inline_request_paths, inline(always))]
    fn inherit_attributes(
        &mut self,
        caller: TaskId,
        inherits_priority: bool,
        worker: &Worker,
        tasks: &Tasks,
    ) {
        self.attributes.region = worker.region;
        let Some(caller) = tasks.get(caller) else { return };
        if self.attributes.key == TaskKey::Unique {
            self.attributes.key = caller.attributes.key;
        }
        if inherits_priority {
            self.attributes.priority = caller.attributes.priority;
        }
    }
}

impl Requests {
    /// Returns the calls that `attempt` waits for.
    pub(super) fn open_calls(&self, attempt: &Attempt) -> impl Iterator<Item = &Request> {
        let open = attempt.calls.requests().filter_map(|call| self.open.get(call));
        open.filter(|call| call.spec.parent.is_some())
    }

    /// Records the end of a call, for which `parent` may wait. `answer` is `None` if the call
    /// failed. Returns the parent if it can now continue.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(super) fn on_call_ended(
        &mut self,
        parent: Option<TaskId>,
        origin: &CallOrigin,
        answer: Option<&Answer>,
        workers: &Workers,
        setup: &Setup,
        now: Time,
    ) -> Option<TaskId> {
        let task = parent?;
        let attempt = self.attempts.get_mut(task)?;
        let position = origin.position;
        attempt.calls.pending -= 1;
        let can_continue = attempt.calls.pending == 0 && !attempt.calls.is_calling;

        match answer {
            Some(answer) => {
                attempt.answer.work += answer.work;
                attempt.answer.is_degraded |= answer.is_degraded;
                if answer.missed.is_some() {
                    attempt.calls.misses.push(Miss { position, vacancy: answer.missed });
                } else if !attempt.calls.misses.is_empty() && answer.has_value() {
                    self.fill_caches(task, origin, workers, setup, now);
                }
            }
            None if origin.is_optional => {
                attempt.answer.is_degraded = true;
                attempt.calls.misses.push(Miss { position, vacancy: None });
            }
            None => attempt.calls.has_failed = true,
        }
        can_continue.then_some(task)
    }

    /// Stores the value that a call of `task` has brought in every cache whose miss led to it.
    #[inline(never)]
    fn fill_caches(
        &mut self,
        task: TaskId,
        origin: &CallOrigin,
        workers: &Workers,
        setup: &Setup,
        now: Time,
    ) {
        let source = usize::from(origin.source);
        let mut position = usize::from(origin.position);
        while let Some(cache_call) = self.groups[source].spec.calls[position].call.on_miss {
            let miss = self.attempts.get_mut(task).and_then(|it| it.calls.miss_at(cache_call));
            if let Some(address) = miss.and_then(|miss| miss.vacancy.take()) {
                self.store_key(address, workers, setup, now);
            }
            position = cache_call;
        }
    }

    /// Lets the asynchronous call `id` fill the cache that `task` missed with its call at
    /// `cache_call`. The caller will have moved on when the answer arrives.
    #[cold]
    fn fill_cache_later(&mut self, id: RequestId, task: TaskId, cache_call: usize) {
        let miss = self.attempts.get_mut(task).and_then(|it| it.calls.miss_at(cache_call));
        let vacancy = miss.and_then(|miss| miss.vacancy);
        self.open.modify(id, |request| request.fills = vacancy);
    }

    /// Consults the cache of a task whose own work is done. Returns whether the task must wait on
    /// server `id` for calls, which [`World::continue_attempt`] then makes.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub fn must_await_calls(
        &mut self,
        id: ServerId,
        item: &Item,
        recorder: &mut Option<Box<SystemRecorder>>,
        tasks: &Tasks,
        setup: &Setup,
        timeline: &mut Timeline,
    ) -> bool {
        let Some(attempt) = self.attempts.get(item.task) else { return false };
        let source = usize::from(attempt.client.source);
        let has_calls = !self.groups[source].spec.calls.is_empty();
        let has_cache = setup.sources[source].cache.is_some();
        if !(has_calls || has_cache)
            || attempt.failure.is_some()
            || attempt.stage != AttemptStage::Open
        {
            return false;
        }
        // A copy on a worker that was declared dead leaves the calls to its successor.
        if tasks.get(item.task).is_none_or(|task| task.attempt != item.attempt) {
            return false;
        }

        if attempt.calls.waits_on.is_some() {
            self.recall_outdated_copy(item.task, timeline);
        }
        // The answers to the calls of an earlier assignment are lost.
        if item.attempt > 1
            && let Some(attempt) = self.attempts.get_mut(item.task)
        {
            self.stats.wasted += std::mem::take(&mut attempt.answer.work);
        }

        let is_hit =
            has_cache && self.look_up_key(id, item.task, has_calls, tasks, setup, timeline.now);
        if has_cache && let Some(recorder) = recorder {
            let request = self.attempts.get(item.task).and_then(|it| self.open.get(it.request));
            recorder.on_lookup(source as u16, request.and_then(|it| it.spec.origin), is_hit);
        }
        if is_hit || !has_calls {
            return false;
        }

        let Some(attempt) = self.attempts.get_mut(item.task) else { return false };
        attempt.calls.waits_on = Some((id, item.attempt));
        attempt.calls.key =
            Rng::derive_seed(attempt.key, [attempt.number.into(), DrawPurpose::Call as u64]);
        true
    }

    /// Returns the request with which `task` calls the source `callee`. `key` seeds its draws.
    #[cfg_attr(inline_request_paths, inline(always))]
    fn draw_call_spec(
        &mut self,
        task: TaskId,
        origin: CallOrigin,
        callee: u16,
        key: u64,
        setup: &Setup,
    ) -> RequestSpec {
        let CallOrigin { is_optional, is_async, .. } = origin;
        if let Some(begun_calls) = &mut self.begun_calls {
            let request = RequestId(self.next_request);
            let waits_on = self.attempts.get(task).and_then(|attempt| attempt.calls.waits_on);
            let caller_attempt = waits_on.map_or(0, |(_, number)| number);
            begun_calls.push(BegunCall {
                request,
                caller: task,
                caller_attempt,
                is_optional,
                is_async,
            });
        }

        let client = self.client_for_call(&origin, callee, setup);
        let mut spec = self.draw_request_spec(client, key, setup);
        spec.parent = (!is_async).then_some(task);
        spec.origin = Some(origin);
        spec
    }
}

impl World {
    /// Begins stages of calls until `task` has to wait, and finishes the task after the last one.
    pub(in crate::world) fn continue_attempt(
        &mut self,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let mut began_call = false;
        loop {
            let requests = self.extensions.expect_requests_mut();
            let Some(attempt) = requests.attempts.get_mut(task) else { return };
            let calls = &mut attempt.calls;
            let Some((server, _)) = calls.waits_on else { return };
            calls.is_calling = false;

            let spec = &requests.groups[usize::from(attempt.client.source)].spec;
            let mut next = spec.calls.get(usize::from(calls.next));
            if next.is_none_or(|planned| planned.index_in_stage == 0) {
                if calls.pending > 0 || calls.is_coalesced {
                    return;
                }
                if !began_call && self.workers[server].is_suspended {
                    return requests.caller_steps.push((server, CallerStep::Continue(task), cause));
                }
                if calls.has_failed {
                    next = None;
                }
                calls.first = requests.next_request;
                calls.count = 0;
            }

            let Some(planned) = next else {
                attempt.failure = calls.has_failed.then_some(Failure::Downstream);
                if attempt.answer.missed.is_none() {
                    *calls = CallProgress::default();
                } else {
                    let ended = std::mem::take(calls);
                    requests.end_read_through(
                        task,
                        &ended,
                        cause,
                        &self.workers,
                        &self.setup,
                        &mut self.timeline,
                    );
                }
                return self.finish_waiting_task(server, task, cause, sink);
            };

            calls.next += 1;
            began_call = true;
            if let Some(key) = planned.draw(calls.key)
                && let Some(origin) = attempt.add_call(server, planned)
            {
                let deadline = if origin.is_async { Time::NEVER } else { attempt.deadline };
                let ResolvedCall { callee, on_miss, .. } = planned.call;
                let inherits_priority = planned.inherits_priority;
                let id = RequestId(requests.next_request);

                let mut spec =
                    requests.draw_call_spec(task, origin, callee as u16, key, &self.setup);
                let worker = &self.workers[server.node];
                spec.inherit_attributes(task, inherits_priority, worker, &self.tasks);
                self.begin_request(&spec, deadline, cause, sink);
                if origin.is_async
                    && let Some(cache_call) = on_miss
                {
                    self.extensions.expect_requests_mut().fill_cache_later(id, task, cache_call);
                }
            }
        }
    }
}
