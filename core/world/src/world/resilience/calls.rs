//! Calls: the requests that an attempt (one try of a client's request, run as a task) makes to
//! other service tiers once its own work is done.
//!
//! Calls are made in stages. The calls of a stage begin together, and the next stage begins when
//! all of them have ended, unless one failed that is not optional. The task waits on its replica
//! meanwhile, so a replica that is down or frozen makes no calls.

use super::ClientPool;
use super::attempts::{Answer, Attempt, AttemptStage};
use super::caches::CacheAddress;
use super::client_groups::DrawPurpose;
use super::requests::Request;
use crate::world::World;
use crate::world::clients::keys::TaskKey;
use crate::world::workers::server::ServerId;
use switchyard_base::clock::Time;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{ClassId, RequestId, Seq, TaskId};
use switchyard_base::rng::Rng;
use switchyard_policies::queue::Item;
use switchyard_scenario::ResolvedCall;
use switchyard_trace::trace::AnySink;

/// The progress of an attempt's downstream calls.
#[derive(Clone, Default)]
pub(super) struct CallProgress {
    /// The server on which the task waits, and the task's attempt number there.
    pub waits_on: Option<(ServerId, u32)>,
    /// Number of stages that have begun.
    pub stages: u16,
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

/// The caller's side of a request that is a call.
#[derive(Clone, Copy)]
pub(super) struct CallOrigin {
    pub server: ServerId,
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
#[derive(Clone, Copy)]
pub(super) struct BegunCall {
    pub request: RequestId,
    pub caller: TaskId,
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

impl ClientPool {
    /// Returns the calls that `attempt` waits for.
    pub(super) fn open_calls(&self, attempt: &Attempt) -> impl Iterator<Item = &Request> {
        let open = attempt.calls.requests().filter_map(|call| self.requests.get(call));
        open.filter(|call| call.spec.parent.is_some())
    }
}

impl World {
    /// Consults the cache of a task whose own work is done. Returns whether the task must wait on
    /// server `id` for calls, which [`Self::continue_attempt`] then makes.
    #[inline(never)]
    pub(in crate::world) fn must_await_calls(&mut self, id: ServerId, item: &Item) -> bool {
        let clients = self.extensions.expect_clients_mut();
        let Some(attempt) = clients.attempts.get(item.task) else { return false };
        let source = usize::from(attempt.client.source);
        let has_calls = !clients.groups[source].spec.calls.is_empty();
        let has_cache = self.setup.sources[source].cache.is_some();
        if !(has_calls || has_cache)
            || attempt.failure.is_some()
            || attempt.stage != AttemptStage::Open
        {
            return false;
        }
        // A copy on a worker that was declared dead leaves the calls to its successor.
        if self.tasks.get(item.task).is_none_or(|task| task.attempt != item.attempt) {
            return false;
        }
        self.recall_outdated_copy(item.task);
        if has_cache && self.look_up_key(id, item.task, has_calls) || !has_calls {
            return false;
        }
        let attempts = &mut self.extensions.expect_clients_mut().attempts;
        attempts.modify(item.task, |attempt| attempt.calls.waits_on = Some((id, item.attempt)));
        true
    }

    /// Records the end of a call, for which `parent` may wait. `answer` is `None` if the call failed.
    pub(super) fn on_call_ended(
        &mut self,
        parent: Option<TaskId>,
        origin: &CallOrigin,
        answer: Option<&Answer>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if let Some(address) = origin.fills.filter(|_| answer.is_some()) {
            self.store_key(address);
        }
        let Some(task) = parent else { return };
        let Some(attempt) = self.extensions.expect_clients_mut().attempts.get_mut(task) else {
            return;
        };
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
        self.continue_attempt(task, cause, sink);
    }

    /// Begins stages of calls until `task` has to wait, and finishes the task after the last one.
    pub(in crate::world) fn continue_attempt(
        &mut self,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        loop {
            let clients = self.extensions.expect_clients_mut();
            let Some(attempt) = clients.attempts.get_mut(task) else { return };
            let calls = &mut attempt.calls;
            let Some((server, _)) = calls.waits_on else { return };
            if calls.pending > 0 || calls.is_coalesced {
                return;
            }
            if self.workers[server].is_suspended {
                return clients.caller_steps.push((server, CallerStep::Continue(task), cause));
            }
            let stages = &clients.groups[usize::from(attempt.client.source)].spec.calls;
            if !calls.has_failed && usize::from(calls.stages) < stages.len() {
                self.begin_stage_of_calls(task, server, cause, sink);
                continue;
            }
            attempt.failure = calls.has_failed.then_some(Failure::Downstream);
            *calls = CallProgress::default();
            if attempt.answer.missed.is_some() {
                self.end_read_through(task, cause);
            }
            return self.finish_waiting_task(server, task, cause, sink);
        }
    }

    fn begin_stage_of_calls(
        &mut self,
        task: TaskId,
        server: ServerId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let clients = self.extensions.expect_clients_mut();
        let Some(attempt) = clients.attempts.get_mut(task) else { return };
        let source = usize::from(attempt.client.source);
        let stage = usize::from(attempt.calls.stages);
        let attempt_key = attempt.rng_for(DrawPurpose::Call).next_u64();
        attempt.calls.stages += 1;
        attempt.calls.first = clients.next_request;
        attempt.calls.count = 0;
        // A guard, such as a circuit breaker, may refuse a call at once. This extra count keeps the
        // stage open until all its calls have begun.
        attempt.calls.pending = 1;
        for index in 0..clients.groups[source].spec.calls[stage].len() {
            let call = self.extensions.expect_clients_mut().groups[source].spec.calls[stage][index];
            if let Some(key) =
                draw_call(attempt_key, [stage as u64, index as u64], call.probability)
            {
                self.begin_call(task, server, &call, key, cause, sink);
            }
        }
        self.extensions
            .expect_clients_mut()
            .attempts
            .modify(task, |attempt| attempt.calls.pending -= 1);
    }

    /// Starts the request for `call`, unless the cache before it has hit. `key` seeds its draws.
    fn begin_call(
        &mut self,
        task: TaskId,
        server: ServerId,
        call: &ResolvedCall,
        key: u64,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let clients = self.extensions.expect_clients_mut();
        let Some(attempt) = clients.attempts.get_mut(task) else { return };
        let mut fills = None;
        if let Some(cache_call) = call.on_miss {
            match attempt
                .calls
                .misses
                .iter()
                .find(|(position, _)| usize::from(*position) == cache_call)
            {
                Some((_, address)) => fills = *address,
                None => return,
            }
        }
        let ResolvedCall { connections, is_optional, is_async, .. } = *call;
        attempt.calls.count += 1;
        attempt.calls.pending += u16::from(!is_async);
        let deadline = if is_async { Time::NEVER } else { attempt.deadline };
        let class = attempt.class;
        let position = call.position as u16;
        let mut spec =
            clients.draw_request_spec(clients.next_client(call.callee as u16), key, &self.setup);
        spec.parent = (!is_async).then_some(task);
        spec.origin =
            Some(CallOrigin { server, class, position, connections, is_optional, is_async, fills });
        spec.attributes.region = self.workers[server.node].region;
        if spec.attributes.key == TaskKey::Unique
            && let Some(caller) = self.tasks.get(task)
        {
            spec.attributes.key = caller.attributes.key;
        }
        if let Some(begun_calls) = &mut clients.begun_calls {
            let request = RequestId(clients.next_request);
            begun_calls.push(BegunCall { request, caller: task, is_optional, is_async });
        }
        self.begin_request(&spec, deadline, cause, sink);
    }
}

/// Draws whether an attempt makes the call with this stage and index. Returns the seed of the
/// call's own draws if it does.
fn draw_call(attempt_key: u64, stage_and_index: [u64; 2], probability: f64) -> Option<u64> {
    let is_first = stage_and_index == [0, 0];
    if is_first && probability >= 1.0 {
        return Some(attempt_key);
    }
    let mut rng = Rng::from_key(attempt_key, stage_and_index);
    let key = if is_first { attempt_key } else { rng.next_u64() };
    (rng.next_f64() < probability).then_some(key)
}
