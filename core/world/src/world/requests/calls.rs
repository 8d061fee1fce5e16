//! Calls: the requests that an attempt (one try of a client's request, run as a task) makes to
//! other service tiers once its own work is done.
//!
//! Calls are made in stages. The calls of a stage begin together, and the next stage begins when
//! all of them have ended, unless one failed that is not optional. The task waits on its replica
//! meanwhile, so a replica that is down or frozen makes no calls.

use super::Requests;
use super::attempts::{Answer, Attempt, AttemptStage};
use super::caches::CacheAddress;
use super::client_groups::DrawPurpose;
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
use switchyard_base::clock::Time;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{ClassId, RequestId, Seq, TaskId};
use switchyard_base::rng::Rng;
use switchyard_policies::queue::Item;
use switchyard_scenario::{CallStage, ResolvedCall};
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
    /// The positions of the calls that missed a cache or failed, each with the entry that a later
    /// call may fill.
    misses: Vec<(u16, Option<CacheAddress>)>,
}

/// A call in the list of a class.
#[derive(Clone, Copy)]
pub(super) struct PlannedCall {
    pub call: ResolvedCall,
    stage: u16,
    index_in_stage: u16,
}

impl PlannedCall {
    pub fn list(stages: &[CallStage]) -> Vec<Self> {
        let mut list = Vec::new();
        for (stage, calls) in (0..).zip(stages) {
            for (index_in_stage, &call) in (0..).zip(calls) {
                list.push(Self { call, stage, index_in_stage });
            }
        }
        list
    }

    /// Draws whether an attempt makes this call. Returns the seed of the call's own draws if it
    /// does.
    #[inline]
    fn draw(&self, attempt_key: u64) -> Option<u64> {
        let is_first = self.call.position == 0;
        if is_first && self.call.probability >= 1.0 {
            return Some(attempt_key);
        }
        let mut rng = Rng::from_key(attempt_key, [self.stage.into(), self.index_in_stage.into()]);
        let key = if is_first { attempt_key } else { rng.next_u64() };
        (rng.next_f64() < self.call.probability).then_some(key)
    }
}

/// The caller's side of a request that is a call.
#[derive(Clone, Copy)]
pub(super) struct CallOrigin {
    pub server: ServerId,
    /// The calling source.
    pub source: u16,
    /// The calling class.
    pub class: ClassId,
    /// The call's index in the list of the calling class.
    pub position: u16,
    /// The size of the replica's connection pool for this call.
    pub connections: Option<u32>,
    pub is_optional: bool,
    pub is_async: bool,
    /// The entry of a look-aside cache that the answer fills.
    pub fills: Option<CacheAddress>,
}

/// The link between a call and its caller, which no event has.
#[doc(hidden)]
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct BegunCall {
    pub request: RequestId,
    pub caller: TaskId,
    /// The number of the caller's assignment to a node, during which it made the call.
    pub caller_attempt: u32,
    pub is_optional: bool,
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
}

impl Attempt {
    /// Counts `call` as begun from `server`, and returns its origin. Returns `None` if the cache
    /// before the call has hit.
    #[inline]
    fn add_call(&mut self, server: ServerId, call: &ResolvedCall) -> Option<CallOrigin> {
        let ResolvedCall { connections, is_optional, is_async, on_miss, .. } = *call;
        let mut fills = None;
        if let Some(cache_call) = on_miss {
            (_, fills) = *self
                .calls
                .misses
                .iter()
                .find(|(position, _)| usize::from(*position) == cache_call)?;
        }

        self.calls.count += 1;
        self.calls.pending += u16::from(!is_async);
        self.calls.is_calling = true;
        let position = call.position as u16;
        Some(CallOrigin {
            server,
            source: self.client.source,
            class: self.class,
            position,
            connections,
            is_optional,
            is_async,
            fills,
        })
    }
}

impl RequestSpec {
    /// Gives a call the region of the calling `worker` and, unless it has a key, that of `caller`.
    #[cfg_attr(inline_request_paths, inline(always))]
    fn inherit_attributes(&mut self, caller: TaskId, worker: &Worker, tasks: &Tasks) {
        self.attributes.region = worker.region;
        if self.attributes.key == TaskKey::Unique
            && let Some(caller) = tasks.get(caller)
        {
            self.attributes.key = caller.attributes.key;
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
        if let Some(address) = origin.fills
            && answer.is_some()
        {
            self.store_key(address, workers, setup, now);
        }

        let task = parent?;
        let attempt = self.attempts.get_mut(task)?;
        match answer {
            Some(answer) => {
                attempt.answer.work += answer.work;
                attempt.answer.is_degraded |= answer.is_degraded;
                if answer.missed.is_some() {
                    attempt.calls.misses.push((origin.position, answer.missed));
                }
            }
            None if origin.is_optional => {
                attempt.answer.is_degraded = true;
                attempt.calls.misses.push((origin.position, None));
            }
            None => attempt.calls.has_failed = true,
        }

        attempt.calls.pending -= 1;
        (attempt.calls.pending == 0 && !attempt.calls.is_calling).then_some(task)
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
        let is_hit =
            has_cache && self.look_up_key(id, item.task, has_calls, tasks, setup, timeline.now);
        if has_cache && let Some(recorder) = recorder {
            recorder.on_lookup(source as u16, is_hit);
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

        let mut spec = self.draw_request_spec(self.next_client(callee), key, setup);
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
                *calls = CallProgress::default();
                if attempt.answer.missed.is_some() {
                    requests.end_read_through(
                        task,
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
                && let Some(origin) = attempt.add_call(server, &planned.call)
            {
                let deadline = if origin.is_async { Time::NEVER } else { attempt.deadline };
                let callee = planned.call.callee as u16;
                let mut spec = requests.draw_call_spec(task, origin, callee, key, &self.setup);
                spec.inherit_attributes(task, &self.workers[server.node], &self.tasks);
                self.begin_request(&spec, deadline, cause, sink);
            }
        }
    }
}
