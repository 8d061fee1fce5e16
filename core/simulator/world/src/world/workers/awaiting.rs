//! Requests whose own work is done, and which stay on their server until their calls have ended.
//!
//! Such a request counts as running, but has no timer, uses no CPU and is never preempted.

use crate::world::World;
use crate::world::clients::source::Tasks;
use crate::world::control::plane::ControlPlane;
use crate::world::network::message::ReturnReason;
use crate::world::scheduler::tiers::Routes;
use crate::world::statistics::Statistics;
use crate::world::timeline::Timeline;
use crate::world::workers::server::{RunningTask, Server, ServerId, set_work_left};
use crate::world::workers::table::Workers;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{Resources, Seq, TaskId};
use switchyard_policies::queue::Item;
use switchyard_policies::queue::task_vec::TaskEntry;
use switchyard_trace::trace::AnySink;

/// A task that waits for its calls.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct AwaitingTask {
    /// The task's queue item. Its `queued` is the time at which the wait began.
    pub item: Item,
    pub hold: Hold,
    /// The event that started the task's last run, or ended its trailing I/O.
    pub start_event: Option<Seq>,
    pub(super) tier: usize,
}

/// The part of its server that a task keeps from others while it does not work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::world) enum Hold {
    Nothing,
    /// The task's whole demand, under `holds_worker`.
    Cores,
    /// A thread, and the task's memory and disk.
    Thread,
}

impl Hold {
    fn resources(self, item: &Item) -> Option<Resources> {
        match self {
            Self::Nothing => None,
            Self::Cores => Some(item.demand),
            Self::Thread => Some(item.demand.without_cpu()),
        }
    }
}

impl TaskEntry for AwaitingTask {
    fn task(&self) -> TaskId {
        self.item.task
    }
}

impl Server {
    /// Returns the tasks that hold a thread or cores while they wait for calls.
    pub fn holders(&self) -> impl Iterator<Item = &AwaitingTask> {
        self.awaiting.iter().filter(|task| task.hold != Hold::Nothing)
    }

    /// Returns whether the server has [`Self::holders`], and no task that advances.
    pub fn is_only_held(&self) -> bool {
        !self.has_scheduled_task_event() && self.holders().next().is_some()
    }

    /// Returns `task`, if it waits for its calls on this server.
    pub fn awaiting_task(&self, task: TaskId) -> Option<&AwaitingTask> {
        self.awaiting.position_from(task, 0).map(|index| &self.awaiting[index])
    }

    /// Reserves what a task holds while it does not work. The CPU in use stays the same.
    #[inline]
    pub(super) fn begin_hold(&mut self, item: &Item, hold: Hold) {
        if let Some(resources) = hold.resources(item) {
            self.free.reserve(&resources);
            self.held_cpu += resources.cpu;
        }
    }
}

impl World {
    /// Finishes a task whose calls have ended, if it still waits on the server.
    pub(in crate::world) fn finish_waiting_task(
        &mut self,
        id: ServerId,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if let Some(AwaitingTask { item, start_event, .. }) = self.workers.take_awaiting(
            id,
            task,
            &mut self.tasks,
            &mut self.stats,
            self.timeline.now,
        ) {
            self.finish_request(id, task, item.attempt, cause.or(start_event), sink);
        }
    }

    /// Lets a running request of `source` that has no work left wait for its calls, if it has any.
    /// Returns whether it waits.
    #[inline(never)]
    pub(super) fn try_await_calls(
        &mut self,
        id: ServerId,
        index: usize,
        source: u16,
        sink: &mut AnySink<'_>,
    ) -> bool {
        let RunningTask { mut item, start_event, .. } = self.workers[id].running[index];
        set_work_left(&mut item, Duration::ZERO);
        if !self.extensions.expect_requests_mut().must_await_calls(
            id,
            &item,
            &mut self.recorder,
            &self.tasks,
            &self.setup,
            &mut self.timeline,
        ) {
            return false;
        }
        let server = &mut self.workers[id];
        let had_cores = server.processor_share.is_none();
        server.release_running(index, self.timeline.now);
        self.await_calls(id, &item, source, had_cores, start_event, sink);
        true
    }

    /// Finishes a task after its trailing I/O, or lets it wait for its calls.
    pub(super) fn on_trailing_io_done(
        &mut self,
        id: ServerId,
        item: &Item,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let source = self.tasks.get(item.task).and_then(|task| task.source);
        let source = match source {
            Some(source)
                if self.extensions.expect_requests_mut().must_await_calls(
                    id,
                    item,
                    &mut self.recorder,
                    &self.tasks,
                    &self.setup,
                    &mut self.timeline,
                ) =>
            {
                source
            }
            _ => return self.finish_request(id, item.task, item.attempt, cause, sink),
        };
        if let Some(task) = self.tasks.get_mut(item.task) {
            task.begin_run(&mut self.stats.flow, self.timeline.now);
        }
        self.await_calls(id, item, source, false, cause, sink);
    }

    /// Lets a task that has just released its resources wait, and begins its calls. `had_cores`
    /// says whether it had cores of its own.
    #[cfg_attr(inline_request_paths, inline(always))]
    fn await_calls(
        &mut self,
        id: ServerId,
        item: &Item,
        source: u16,
        had_cores: bool,
        start_event: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let source = &self.setup.sources[usize::from(source)];
        let hold = if self.workers[id].threads.is_some() {
            Hold::Thread
        } else if had_cores && source.holds_worker {
            Hold::Cores
        } else {
            Hold::Nothing
        };

        let item = Item { queued: self.timeline.now, ..*item };
        let awaiting = AwaitingTask { item, hold, start_event, tier: source.tier };
        self.workers.add_awaiting(
            id,
            awaiting,
            &mut self.control_plane,
            &mut self.routes,
            &self.tasks,
            &mut self.timeline,
        );

        // A worker that was wrongly declared dead may still have an earlier attempt.
        if item.attempt > 1
            && let Some(&first) = self.workers[id].awaiting_task(item.task)
            && first.item.attempt != item.attempt
        {
            self.withdraw(id, &first.item, ReturnReason::Recalled, None, sink);
        }

        // Held cores are of use only to the worker's other servers.
        if hold != Hold::Cores || self.workers[id.node].has_several_servers() {
            self.workers.arm_sharing_timer(id, &mut self.timeline);
            self.workers.offer_free_capacity(id.node);
        }

        (self.parts.expect_resilience().continue_attempt)(self, item.task, start_event, sink);
    }

    #[cfg_attr(inline_request_paths, inline(always))]
    fn finish_request(
        &mut self,
        id: ServerId,
        task: TaskId,
        attempt: u32,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let is_call = self.tasks.get(task).is_some_and(|task| task.is_call);
        self.report_finished(id, task, attempt, is_call, cause, sink);
    }
}

impl Workers {
    /// Frees what [`Server::begin_hold`] reserved for a task of `tier` at `item.queued`.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(super) fn end_hold(
        &mut self,
        id: ServerId,
        tier: usize,
        item: &Item,
        hold: Hold,
        now: Time,
    ) {
        if let Some(resources) = hold.resources(item) {
            let server = &mut self[id];
            server.free.release(&resources);
            server.held_cpu -= resources.cpu;
            self.meter_thread(tier, item.queued, now);
        }
    }

    #[cfg_attr(inline_request_paths, inline(always))]
    fn remove_awaiting(&mut self, id: ServerId, index: usize, now: Time) -> AwaitingTask {
        let awaiting = self[id].awaiting.swap_remove(index);
        self.end_hold(id, awaiting.tier, &awaiting.item, awaiting.hold, now);
        awaiting
    }

    /// Removes `task` from those that wait for calls, frees what it holds, and ends its run.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(super) fn take_awaiting(
        &mut self,
        id: ServerId,
        task: TaskId,
        tasks: &mut Tasks,
        stats: &mut Statistics,
        now: Time,
    ) -> Option<AwaitingTask> {
        let index = self[id].awaiting.position(task)?;
        tasks.end_run(task, &mut stats.flow, now);
        Some(self.remove_awaiting(id, index, now))
    }

    /// Frees the cores that waiting tasks hold, because the server turns to processor sharing.
    pub fn release_held_cores(
        &mut self,
        id: ServerId,
        control_plane: &mut ControlPlane,
        routes: &mut Routes,
        tasks: &Tasks,
        timeline: &mut Timeline,
    ) {
        for index in (0..self[id].awaiting.len()).rev() {
            let awaiting = self.remove_awaiting(id, index, timeline.now);
            self.add_awaiting(
                id,
                AwaitingTask { hold: Hold::Nothing, ..awaiting },
                control_plane,
                routes,
                tasks,
                timeline,
            );
        }
    }

    #[cfg_attr(inline_request_paths, inline(always))]
    fn add_awaiting(
        &mut self,
        id: ServerId,
        awaiting: AwaitingTask,
        control_plane: &mut ControlPlane,
        routes: &mut Routes,
        tasks: &Tasks,
        timeline: &mut Timeline,
    ) {
        let AwaitingTask { item, hold, .. } = &awaiting;
        let server = &mut self[id];
        server.begin_hold(item, *hold);
        server.awaiting.push(awaiting);
        if *hold == Hold::Nothing {
            control_plane.release_load(
                item.task,
                id.node,
                tasks.response_time(item.task, timeline.now),
                routes,
                tasks,
                timeline,
            );
        }
    }
}
