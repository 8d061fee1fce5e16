//! I/O: a running task leaves its processor for a while, and then waits for one again.
//!
//! Under early binding (a queue on each worker), the task returns to its worker's queue. Under late
//! binding (one central queue), the worker sends it back at once, as at the end of a time slice, so
//! that another task can use the processor; the dispatcher puts it into the central queue when the
//! I/O is done. Meanwhile the task holds no resources on the worker. The duration of an I/O does
//! not depend on what happens to the worker.
//!
//! A request keeps its thread, if it has one, and continues as soon as its I/O is done.
//!
//! An I/O burst may name a device, which the whole cluster shares. A device serves requests in FIFO
//! order, so a burst's end is known when it is requested, and time in the device's queue counts as
//! I/O. A request is never cancelled.
//!
//! A server is a queue on a worker, with the processors that serve it.

use crate::world::clients::source::{Task, Tasks};
use crate::world::network::message::ReturnReason;
use crate::world::scheduler::dispatch::Queueing;
use crate::world::scheduler::dispatcher::Dispatcher;
use crate::world::scheduler::policies::ActivePolicies;
use crate::world::setup::Setup;
use crate::world::timeline::Timeline;
use crate::world::workers::awaiting::Hold;
use crate::world::workers::server::ServerId;
use crate::world::workers::table::Workers;
use crate::world::{Timer, World};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::EventRank;
use switchyard_base::ids::{NodeId, ReplicaId, Seq, TaskId};
use switchyard_policies::queue::{EnqueueReason, Item, QueueDiscipline};
use switchyard_scenario::{Io, IoBurst};
use switchyard_trace::trace::{AnySink, DecisionReason, EventKind, Rule, Site};

/// The interval at which the end of an I/O is retried while the node that must handle it is frozen.
const FROZEN_RETRY_DELAY: Duration = Duration::from_millis(100);

/// A task that does I/O.
#[derive(Clone, Debug)]
pub(in crate::world) struct BlockedTask {
    /// The task's queue item. Its `queued` is the time at which the task left its processor.
    pub item: Item,
    /// The time at which the I/O ends.
    pub until: Time,
    /// The task's `TaskBlocked` event.
    cause: Option<Seq>,
}

/// The points in a task's work at which it blocks for I/O.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) enum IoPlan {
    Never,
    Periodic(Io),
    /// An index into [`Setup::bursts`].
    Bursts(usize),
}

impl IoPlan {
    /// Returns the work that will remain at the next I/O of a task that now has `left` of its
    /// `work` remaining, or zero if it runs to its end first.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn work_left_at_next_io(self, setup: &Setup, work: Duration, left: Duration) -> Duration {
        let done = work.saturating_sub(left);
        let next = match self {
            Self::Never => None,
            Self::Periodic(Io { every, .. }) => {
                done.0.checked_div(every.0).map(|times| (times + 1).saturating_mul(every.0))
            }
            Self::Bursts(index) => {
                let (_, upcoming) = split(&setup.bursts[index], done);
                upcoming.first().map(|burst| burst.after.0)
            }
        };
        next.map_or(Duration::ZERO, |next| work.saturating_sub(Duration(next)))
    }

    /// Returns the duration and the device of the I/O that begins after `done` work, if any.
    fn burst_at(self, setup: &Setup, done: Duration) -> Option<(Duration, &str)> {
        match self {
            Self::Never => None,
            Self::Periodic(io) => Some((io.length, "")),
            Self::Bursts(index) => {
                let (begun, _) = split(&setup.bursts[index], done);
                let burst = begun.last().filter(|burst| burst.after == done)?;
                Some((burst.length, &burst.device))
            }
        }
    }
}

/// Splits `bursts` into those that have begun by the time `done` work is complete, and the rest.
fn split(bursts: &[IoBurst], done: Duration) -> (&[IoBurst], &[IoBurst]) {
    bursts.split_at(bursts.partition_point(|burst| burst.after <= done))
}

impl World {
    /// Takes the running task at `index` of the server `id` (a queue with its processors) off its
    /// processor and begins its next I/O.
    pub(in crate::world) fn block_on_io(
        &mut self,
        id: ServerId,
        index: usize,
        sink: &mut AnySink<'_>,
    ) {
        let (mut item, start_event) = self.workers.deschedule(
            id,
            index,
            &mut self.tasks,
            &mut self.stats,
            &mut self.timeline,
        );
        if let Some(task_state) = self.tasks.get(item.task)
            && self.workers.waits_centrally(id, item.task, &self.tasks, &self.active_policies)
        {
            // The mark is the queue discipline's private state for the task.
            item.mark = task_state.queue_mark;
        }
        self.workers.discipline_of(id, &self.active_policies).block(&mut item);
        self.begin_io(id, item, start_event, sink);
    }

    /// Begins the I/O of a task that holds no processor.
    pub(in crate::world) fn begin_io(
        &mut self,
        id: ServerId,
        mut item: Item,
        start_event: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Item { task, attempt, .. } = item;
        let remaining = item.left.get();
        let is_late_binding =
            self.workers.waits_centrally(id, task, &self.tasks, &self.active_policies);
        let until = self.workers.reserve_io(&item, &self.tasks, &self.setup, self.timeline.now);
        let kind = EventKind::TaskBlocked { task, node: id.node, attempt, remaining, until };
        let cause = self.timeline.emit(sink, Site::Worker(id.node), start_event, kind);

        self.timeline.event_queue.push(
            until,
            EventRank::Unblock,
            Timer::Unblock { node: id.node, task },
        );
        if let Some(task_state) = self.tasks.get_mut(task) {
            task_state.begin_io(&mut self.stats.flow, self.timeline.now, until);
            if is_late_binding && task_state.attempt == attempt {
                task_state.queue_mark = item.mark;
                task_state.unspent_slice = item.unspent;
                task_state.io_until = until;
            }
        }

        if is_late_binding {
            self.return_to_dispatcher(id, &item, ReturnReason::Blocked, cause, sink);
        } else {
            item.queued = self.timeline.now;
            self.workers[id].blocked.push(BlockedTask { item, until, cause });
            if self.workers[id].threads.is_some() {
                self.workers[id].begin_hold(&item, Hold::Thread);
            } else if self.routes.shared_queue_of(task, &self.tasks, &self.setup).is_some() {
                self.control_plane.release_load(
                    task,
                    id.node,
                    None,
                    &mut self.routes,
                    &self.tasks,
                    &mut self.timeline,
                );
            }
        }
        self.workers.request_scheduling(id.node);
    }

    /// Begins the I/O that precedes the work of a task which has just got a thread. Returns whether
    /// there is one.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn begin_leading_io_of_thread(
        &mut self,
        id: ServerId,
        item: &Item,
        sink: &mut AnySink<'_>,
    ) -> bool {
        let has_io = self.tasks.has_leading_or_trailing_io(item, item.left.get(), &self.setup)
            && self.workers[id].threads.is_some();
        if has_io {
            self.timeline.decisions.candidates.clear();
            self.begin_io(id, *item, None, sink);
        }
        has_io
    }

    /// Handles the end of a task's I/O. Under early binding, the task returns to its server's
    /// queue, or finishes if no work is left.
    #[inline(never)]
    pub(in crate::world) fn on_unblock(
        &mut self,
        node: NodeId,
        task: TaskId,
        sink: &mut AnySink<'_>,
    ) {
        let now = self.timeline.now;
        // A later attempt may be in an I/O of its own.
        let is_over = |task_state: &&mut Task| task_state.io_ends <= now;
        if let Some(task_state) = self.tasks.get_mut(task).filter(is_over) {
            task_state.end_io(&mut self.stats.flow, now);
        }

        let due = |blocked: &BlockedTask| blocked.item.task == task && blocked.until <= now;
        let Some((id, index)) =
            self.workers.find_in_servers(node, task, &self.tasks, &self.setup, |server| {
                server.blocked.iter().position(due)
            })
        else {
            return;
        };

        let left = self.workers[id].blocked[index].item.left.get();
        let has_thread = self.workers[id].threads.is_some();
        if (left.is_zero() || has_thread) && self.workers[id].is_suspended {
            return self.timeline.event_queue.push(
                now + FROZEN_RETRY_DELAY,
                EventRank::Unblock,
                Timer::Unblock { node, task },
            );
        }

        let BlockedTask { item, cause, .. } = self.workers.take_blocked(id, index, now);
        let cause =
            self.timeline.emit(sink, Site::Worker(node), cause, EventKind::TaskUnblocked { task });
        if left.is_zero() {
            return self.on_trailing_io_done(id, &item, cause, sink);
        }
        if has_thread {
            return self.continue_thread(id, &item, cause, sink);
        }

        // A task that began with an I/O is new to the queue.
        let reason =
            if item.done.is_zero() { EnqueueReason::Arrived } else { EnqueueReason::Unblocked };
        self.runner().enqueue_local(id, Item { queued: now, ..item }, reason);
        // A multilevel feedback queue boosts all priorities periodically.
        self.workers.schedule_boost(id, &mut self.timeline);
        self.workers.request_scheduling(node);
    }

    /// Lets a task that kept its thread during an I/O work again.
    fn continue_thread(
        &mut self,
        id: ServerId,
        item: &Item,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if !self.try_decline_task(id, item, sink) {
            self.workers[id].reserve_for(item, self.timeline.now);
            self.runner().begin_run(
                id,
                item,
                None,
                DecisionReason { rule: Rule::Order, among: 1 },
                cause,
                sink,
            );
        }
    }
}

impl Tasks {
    /// Returns whether a task with `left` work remaining is at a listed I/O burst that precedes or
    /// follows all of its work.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn has_leading_or_trailing_io(&self, item: &Item, left: Duration, setup: &Setup) -> bool {
        let is_listed = |task: &&Task| matches!(task.attributes.io, IoPlan::Bursts(_));
        let task =
            (!setup.bursts.is_empty()).then(|| self.get(item.task).filter(is_listed)).flatten();
        let task = task.filter(|task| left.is_zero() || left == task.work);
        task.is_some_and(|task| {
            task.attributes.io.burst_at(setup, task.work.saturating_sub(left)).is_some()
        })
    }
}

impl ActivePolicies {
    /// Calls [`pass_bursts`] for the active discipline, if it uses bursts.
    #[inline]
    pub fn pass_burst_to_discipline(&self, item: &mut Item, tasks: &Tasks, setup: &Setup) {
        if self.uses_cpu_bursts {
            pass_bursts(&*self.discipline, item, tasks, setup);
        }
    }
}

/// Passes the end of the task's current CPU burst to `discipline`, and the time of its earlier
/// bursts of CPU and I/O.
#[inline(never)]
pub(in crate::world) fn pass_bursts(
    discipline: &dyn QueueDiscipline,
    item: &mut Item,
    tasks: &Tasks,
    setup: &Setup,
) {
    if let Some(task) = tasks.get(item.task) {
        let rest = task.attributes.io.work_left_at_next_io(setup, task.work, item.left.get());
        // The discipline sees predicted lengths, so the burst is the same share of the
        // predicted work.
        let burst = u128::from(item.left.get().saturating_sub(rest).0) * u128::from(item.work.0);
        let burst = match task.attributes.io {
            IoPlan::Never => None,
            _ => burst.checked_div(task.work.0.into()),
        };
        let end = burst.map(|burst| item.done + Duration(burst as u64));
        discipline.set_burst_end(item, end);
        discipline.set_busy_time(item, task.busy_time);
    }
}

impl Workers {
    /// Removes the blocked task at `index`, and frees its thread if it has one.
    pub(super) fn take_blocked(&mut self, id: ServerId, index: usize, now: Time) -> BlockedTask {
        let blocked = self[id].blocked.swap_remove(index);
        if let Some(tier) = self[id].pool_tier() {
            self.end_hold(id, tier, &blocked.item, Hold::Thread, now);
            self.request_scheduling(id.node);
        }
        blocked
    }

    /// Reserves the device for the I/O that a task requests now. Returns the time at which the I/O
    /// ends.
    fn reserve_io(&mut self, item: &Item, tasks: &Tasks, setup: &Setup, now: Time) -> Time {
        let burst = |task: &Task| {
            task.attributes.io.burst_at(setup, task.work.saturating_sub(item.left.get()))
        };
        let (length, device) = tasks.get(item.task).and_then(burst).unwrap_or_default();
        if device.is_empty() {
            return now + length;
        }
        let busy_until = match self.device_busy_until.get_mut(device) {
            Some(busy_until) => busy_until,
            None => self.device_busy_until.entry(device.to_owned()).or_default(),
        };
        *busy_until = now.max(*busy_until) + length;
        *busy_until
    }
}

impl Dispatcher {
    /// Makes the dispatcher wait for the I/O of a returned task. With network latency, the I/O may
    /// be done already.
    pub fn await_io(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        tasks: &Tasks,
        timeline: &mut Timeline,
    ) {
        let Some(until) = tasks.get(task).map(|task| task.io_until) else { return };
        self.blocked.push((task, until));
        timeline.event_queue.push(
            until.max(timeline.now),
            EventRank::Unblock,
            Timer::CentralUnblock { control, task },
        );
    }
}

impl Queueing<'_> {
    /// Puts a task whose I/O is done into the central queue. A dispatcher that no longer awaits the
    /// task has lost leadership meanwhile, and the current leader awaits it instead.
    #[inline(never)]
    pub fn on_central_unblock(&mut self, control: ReplicaId, task: TaskId, sink: &mut AnySink<'_>) {
        let node = &mut self.control_plane.nodes[control.index()];
        if node.replica.as_ref().is_some_and(|replica| replica.paused) {
            return self.timeline.event_queue.push(
                self.timeline.now + FROZEN_RETRY_DELAY,
                EventRank::Unblock,
                Timer::CentralUnblock { control, task },
            );
        }
        let position = node
            .dispatcher
            .blocked
            .iter()
            .position(|(other, until)| *other == task && *until <= self.timeline.now);
        let Some(index) = position else { return };
        node.dispatcher.blocked.swap_remove(index);
        let cause = self.timeline.emit(
            sink,
            Site::Control(control),
            None,
            EventKind::TaskUnblocked { task },
        );
        self.enqueue_central(control, task, EnqueueReason::Unblocked, cause, sink);
    }
}
