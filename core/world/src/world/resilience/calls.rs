//! Calls: the requests that an attempt (one try of a client's request, run as a task) makes to
//! other service tiers once its own work is done.
//!
//! Calls are made in stages. The calls of a stage begin together, and the next stage begins when
//! all of them have ended, unless one failed. Normally the task has left its worker by then, and
//! the gateway (the clients' entry point) withholds the reply. With the workload option
//! `holds_worker`, the task stays on its processors with no work left and no timer. Each stage then
//! begins from the worker, so a worker that is down makes no more calls.

use super::ClientPool;
use super::client_groups::DrawPurpose;
use super::requests::{Attempt, AttemptStage, Request, RequestSpec};
use crate::world::network::message::MessageBody;
use crate::world::scheduler::policies::ActivePolicies;
use crate::world::timeline::Timeline;
use crate::world::workers::server::{RunningTask, Server, ServerId};
use crate::world::workers::table::Workers;
use crate::world::{Timer, World};
use std::sync::Arc;
use switchyard_base::clock::Duration;
use switchyard_base::event_queue::TimerId;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{NodeId, RequestId, Seq, TaskId};
use switchyard_base::rng::Rng;
use switchyard_trace::trace::{AnySink, Site};

/// The progress of an attempt's downstream calls.
#[derive(Clone, Copy, Default)]
pub(super) struct CallProgress {
    /// Number of stages that have begun.
    stages: u16,
    /// Number of requests in the latest stage. Their IDs are consecutive, starting at `first`.
    count: u16,
    first: u32,
    /// Number of requests in the latest stage that have not ended.
    pending: u16,
    has_failed: bool,
    /// The worker on which the task waits for its calls.
    holder: Option<NodeId>,
}

impl CallProgress {
    /// Returns the requests of the latest stage, whether or not they have ended.
    pub fn requests(self) -> impl Iterator<Item = RequestId> {
        (self.first..self.first + u32::from(self.count)).map(RequestId)
    }

    /// Resets the progress for a task that restarts, unless calls are still pending.
    pub fn restart(&mut self) {
        if self.pending == 0 {
            *self = Self::default();
        }
    }
}

impl ClientPool {
    /// Returns the calls of `attempt` that have not ended.
    pub(super) fn open_calls(&self, attempt: &Attempt) -> impl Iterator<Item = &Request> {
        attempt.calls.requests().filter_map(|call| self.requests.get(call))
    }

    fn has_next_stage(&self, attempt: &Attempt) -> bool {
        let stages = &self.groups[usize::from(attempt.client.source)].spec.calls;
        attempt.failure.is_none() && usize::from(attempt.calls.stages) < stages.len()
    }

    /// Sets the completion timer of `task` again, if it is still waiting on a worker.
    fn wake_held_task(
        &mut self,
        task: TaskId,
        workers: &mut Workers,
        active_policies: &ActivePolicies,
        timeline: &mut Timeline,
    ) {
        let Some(node) =
            self.attempts.get_mut(task).and_then(|attempt| attempt.calls.holder.take())
        else {
            return;
        };
        let find = |server: &Server| {
            server
                .running
                .iter()
                .position(|running| running.item.task == task && running.awaits_calls())
        };
        // A server (a queue and its processors on a worker) that is frozen sets all of its timers
        // when it resumes.
        if let Some((id, index)) =
            workers.find_in_servers(node, find).filter(|(id, _)| !workers[*id].is_suspended)
        {
            workers.arm_run_timer(id, index, active_policies, timeline);
        }
    }
}

impl RunningTask {
    /// Returns whether the task keeps its processors while it waits for its calls.
    fn awaits_calls(&self) -> bool {
        self.timer == TimerId::NONE && self.item.left.get().is_zero()
    }
}

impl Server {
    /// Returns whether any running task is waiting for its calls.
    pub(in crate::world) fn awaits_calls(&self) -> bool {
        self.running.iter().any(RunningTask::awaits_calls)
    }
}

impl World {
    /// Keeps a task that has finished its own work on its processors, if it must hold them during
    /// its calls. Returns whether it does.
    #[inline(never)]
    pub(in crate::world) fn hold_for_calls(
        &mut self,
        id: ServerId,
        index: usize,
        sink: &mut AnySink<'_>,
    ) -> bool {
        let server = &self.workers[id];
        let clients = self.extensions.expect_clients_mut();
        let RunningTask { item, start_event, .. } = server.running[index];
        let Some(&attempt) = clients.attempts.get(item.task) else { return false };
        let holds = clients.client_group_mut(attempt.client).spec.holds_worker
            && (attempt.calls.pending > 0 || clients.has_next_stage(&attempt))
            && server.processor_share.is_none()
            // A copy on a worker that was declared dead leaves the calls to its successor.
            && self.tasks.get(item.task).is_some_and(|task| task.attempt == item.attempt);
        if !holds {
            return false;
        }
        let item = server.current_item(&server.running[index], self.timeline.now);
        clients.wake_held_task(
            item.task,
            &mut self.workers,
            &self.active_policies,
            &mut self.timeline,
        );
        let running = &mut self.workers[id].running[index];
        running.item = item;
        running.since = self.timeline.now;
        running.timer = TimerId::NONE;
        clients.attempts.modify(item.task, |attempt| {
            attempt.calls.holder = Some(id.node);
            attempt.cause = start_event;
        });
        if attempt.calls.pending == 0 {
            self.begin_calls(item.task, sink);
        }
        true
    }

    #[inline(never)]
    pub(in crate::world) fn begin_calls(&mut self, task: TaskId, sink: &mut AnySink<'_>) {
        let clients = self.extensions.expect_clients_mut();
        let Some(&attempt) = clients.attempts.get(task) else { return };
        let spec = Arc::clone(&clients.client_group_mut(attempt.client).spec);
        let stage = attempt.calls.stages;
        let rng_key = attempt.rng_for(DrawPurpose::Call).next_u64();
        let draw = |(index, &(callee, probability)): (u64, &(usize, f64))| {
            let mut rng = Rng::from_key(rng_key, [stage.into(), index]);
            let rng_key = if (stage, index) == (0, 0) { rng_key } else { rng.next_u64() };
            (probability >= 1.0 || rng.next_f64() < probability).then_some((callee as u16, rng_key))
        };
        let calls: Vec<_> = (0..).zip(&spec.calls[usize::from(stage)]).filter_map(draw).collect();
        // A client's guard, such as a circuit breaker, may refuse a call at once, so all are
        // counted before the first begins.
        let count = calls.len() as u16;
        let first = clients.next_request;
        let progress =
            CallProgress { stages: stage + 1, count, first, pending: count, ..attempt.calls };
        clients.attempts.modify(task, |attempt| attempt.calls = progress);
        for (callee, rng_key) in calls {
            let clients = self.extensions.expect_clients_mut();
            let client = clients.next_client(callee);
            let request = RequestSpec {
                parent: Some(task),
                ..clients.draw_request_spec(client, rng_key, &self.setup)
            };
            self.begin_request(request, attempt.deadline, attempt.cause, sink);
        }
        if count == 0 {
            self.continue_attempt(task, attempt.cause, sink);
        }
    }

    /// Records the end of one call of attempt `task`. `work` is the work spent on the answer, or
    /// `None` if the call failed.
    pub(super) fn on_call_ended(
        &mut self,
        task: TaskId,
        work: Option<Duration>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(attempt) = self.extensions.expect_clients_mut().attempts.get_mut(task) else {
            return;
        };
        attempt.work_done += work.unwrap_or_default();
        attempt.calls.has_failed |= work.is_none();
        attempt.calls.pending -= 1;
        if attempt.calls.pending == 0 {
            attempt.failure =
                attempt.failure.or(attempt.calls.has_failed.then_some(Failure::Downstream));
            self.continue_attempt(task, cause, sink);
        }
    }

    /// Continues an attempt unless calls are pending: wakes the task on its worker, or lets the
    /// gateway begin the next stage or reply.
    pub(super) fn continue_attempt(
        &mut self,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let clients = self.extensions.expect_clients_mut();
        let Some(&attempt) =
            clients.attempts.get(task).filter(|attempt| attempt.calls.pending == 0)
        else {
            return;
        };
        let has_next_stage = clients.has_next_stage(&attempt);
        if attempt.calls.holder.is_some() {
            clients.wake_held_task(
                task,
                &mut self.workers,
                &self.active_policies,
                &mut self.timeline,
            );
        }
        match attempt.stage {
            // The task has not ended, or only the control plane has recorded its end and the
            // gateway does not know yet.
            AttemptStage::Open | AttemptStage::Recorded => {}
            AttemptStage::Replied if has_next_stage => {
                self.extensions
                    .expect_clients_mut()
                    .attempts
                    .modify(task, |attempt| attempt.cause = cause);
                self.timeline.set_timer_at(self.timeline.now, Timer::CallNextTier(task));
            }
            AttemptStage::Replied => {
                self.send(
                    Site::Gateway,
                    Site::Client(attempt.class),
                    MessageBody::Reply { task },
                    cause,
                    sink,
                );
            }
        }
    }
}
