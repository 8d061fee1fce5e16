//! I/O: a running task leaves its processor for a while, and then waits for one again.
//!
//! Under early binding, the task returns to its worker's queue. Under late binding, the worker
//! sends it back at once, as at the end of a time slice, so that another task can use the
//! processor; the dispatcher puts it into the central queue when the I/O is done. Meanwhile the
//! task holds no resources on the worker. The duration of an I/O does not depend on what happens to
//! the worker.
//!
//! A burst may name a device, which the whole cluster shares. A device serves requests in FIFO
//! order, so a burst's end is known when it is requested, and time in the device's queue counts as
//! I/O. A request is never cancelled.

use crate::world::clients::source::Task;
use crate::world::network::message::ReturnReason;
use crate::world::setup::Setup;
use crate::world::workers::server::ServerId;
use crate::world::{Timer, World};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::EventRank;
use switchyard_base::ids::{NodeId, ReplicaId, Seq, TaskId};
use switchyard_policies::queue::{EnqueueReason, Item};
use switchyard_scenario::{Io, IoBurst};
use switchyard_trace::trace::{AnySink, EventKind, Site};

/// The interval at which the end of an I/O is retried while the node that must handle it is frozen.
const FROZEN_RETRY_DELAY: Duration = Duration::from_millis(100);

/// A task that does I/O.
#[derive(Clone, Debug)]
pub(in crate::world) struct BlockedTask {
    /// The task's queue item. Its `queued` is the time at which the task left its processor.
    pub item: Item,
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
    #[inline]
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
    /// Returns whether a task with `left` work remaining is at a listed I/O burst that precedes or
    /// follows all of its work.
    #[inline]
    pub(in crate::world) fn has_leading_or_trailing_io(&self, item: &Item, left: Duration) -> bool {
        let is_listed = |task: &&Task| matches!(task.attributes.io, IoPlan::Bursts(_));
        let task = (!self.setup.bursts.is_empty())
            .then(|| self.tasks.get(item.task).filter(is_listed))
            .flatten();
        let task = task.filter(|task| left.is_zero() || left == task.work);
        task.is_some_and(|task| {
            task.attributes.io.burst_at(&self.setup, task.work.saturating_sub(left)).is_some()
        })
    }

    /// Passes the end of the task's current CPU burst to the active discipline, if it uses bursts.
    #[inline]
    pub(in crate::world) fn pass_burst_to_discipline(&self, item: &mut Item) {
        if self.active_policies.uses_cpu_bursts {
            self.pass_burst_end(item);
        }
    }

    #[inline(never)]
    fn pass_burst_end(&self, item: &mut Item) {
        if let Some(task) = self.tasks.get(item.task) {
            let rest =
                task.attributes.io.work_left_at_next_io(&self.setup, task.work, item.left.get());
            // The discipline sees predicted lengths, so the burst is the same share of the
            // predicted work.
            let burst =
                u128::from(item.left.get().saturating_sub(rest).0) * u128::from(item.work.0);
            let burst = burst
                .checked_div(task.work.0.into())
                .filter(|_| !matches!(task.attributes.io, IoPlan::Never));
            let end = burst.map(|burst| item.done + Duration(burst as u64));
            self.active_policies.discipline.set_burst_end(item, end);
        }
    }

    /// Takes the running task at `index` off its processor and begins its next I/O.
    pub(in crate::world) fn block_on_io(
        &mut self,
        id: ServerId,
        index: usize,
        sink: &mut AnySink<'_>,
    ) {
        let (mut item, start_event) = self.deschedule(id, index);
        if let Some(task_state) =
            self.tasks.get(item.task).filter(|_| self.active_policies.is_late_binding())
        {
            item.mark = task_state.queue_mark;
        }
        self.discipline_of(id).block(&mut item);
        self.begin_io(id, item, start_event, sink);
    }

    /// Reserves the device for the I/O that a task requests now. Returns the time at which the I/O
    /// ends.
    fn reserve_io(&mut self, item: &Item) -> Time {
        let burst = |task: &Task| {
            task.attributes.io.burst_at(&self.setup, task.work.saturating_sub(item.left.get()))
        };
        let (length, device) = self.tasks.get(item.task).and_then(burst).unwrap_or_default();
        if device.is_empty() {
            return self.now + length;
        }
        let busy_until = match self.device_busy_until.get_mut(device) {
            Some(busy_until) => busy_until,
            None => self.device_busy_until.entry(device.to_owned()).or_default(),
        };
        *busy_until = self.now.max(*busy_until) + length;
        *busy_until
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
        let is_late_binding = self.active_policies.is_late_binding();
        let until = self.reserve_io(&item);
        let kind = EventKind::TaskBlocked { task, node: id.node, attempt, remaining, until };
        let cause = self.emit(sink, Site::Worker(id.node), start_event, kind);
        self.event_queue.push(until, EventRank::Unblock, Timer::Unblock { node: id.node, task });
        if let Some(task_state) = self.tasks.get_mut(task) {
            task_state.begin_io(&mut self.flow, self.now, until);
            if is_late_binding && task_state.attempt == attempt {
                task_state.queue_mark = item.mark;
                task_state.unspent_slice = item.unspent;
                task_state.io_until = until;
            }
        }
        if is_late_binding {
            self.return_to_dispatcher(id, &item, ReturnReason::Blocked, cause, sink);
        } else {
            item.queued = self.now;
            self.workers[id].blocked.push(BlockedTask { item, until, cause });
        }
        self.request_scheduling(id.node);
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
        let now = self.now;
        // A later attempt may be in an I/O of its own.
        let is_over = |task_state: &&mut Task| task_state.io_ends <= now;
        if let Some(task_state) = self.tasks.get_mut(task).filter(is_over) {
            task_state.end_io(&mut self.flow, now);
        }
        let due = |blocked: &BlockedTask| blocked.item.task == task && blocked.until <= now;
        let Some((id, index)) =
            self.find_in_servers(node, |server| server.blocked.iter().position(due))
        else {
            return;
        };
        let left = self.workers[id].blocked[index].item.left.get();
        if left.is_zero() && self.workers[id].is_suspended {
            return self.event_queue.push(
                now + FROZEN_RETRY_DELAY,
                EventRank::Unblock,
                Timer::Unblock { node, task },
            );
        }
        let BlockedTask { item, cause, .. } = self.workers[id].blocked.swap_remove(index);
        let cause = self.emit(sink, Site::Worker(node), cause, EventKind::TaskUnblocked { task });
        if left.is_zero() {
            return self.report_finished(id, task, item.attempt, cause, sink);
        }
        // A task that began with an I/O is new to the queue.
        let reason =
            if item.done.is_zero() { EnqueueReason::Arrived } else { EnqueueReason::Unblocked };
        self.enqueue_local(id, Item { queued: now, ..item }, reason);
        self.schedule_boost(id);
        self.request_scheduling(node);
    }

    /// Makes the dispatcher wait for the I/O of a returned task. With network latency, the I/O may
    /// be done already.
    pub(in crate::world) fn await_io(&mut self, control: ReplicaId, task: TaskId) {
        let Some(until) = self.tasks.get(task).map(|task| task.io_until) else { return };
        self.control_nodes[control.index()].dispatcher.blocked.push((task, until));
        self.event_queue.push(
            until.max(self.now),
            EventRank::Unblock,
            Timer::CentralUnblock { control, task },
        );
    }

    /// Puts a task whose I/O is done into the central queue. A dispatcher that no longer awaits the
    /// task has lost leadership meanwhile, and the current leader awaits it instead.
    #[inline(never)]
    pub(in crate::world) fn on_central_unblock(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        sink: &mut AnySink<'_>,
    ) {
        let node = &mut self.control_nodes[control.index()];
        if node.replica.as_ref().is_some_and(|replica| replica.paused) {
            return self.event_queue.push(
                self.now + FROZEN_RETRY_DELAY,
                EventRank::Unblock,
                Timer::CentralUnblock { control, task },
            );
        }
        let position = node
            .dispatcher
            .blocked
            .iter()
            .position(|(other, until)| *other == task && *until <= self.now);
        let Some(index) = position else { return };
        node.dispatcher.blocked.swap_remove(index);
        let cause =
            self.emit(sink, Site::Control(control), None, EventKind::TaskUnblocked { task });
        self.enqueue_central(control, task, EnqueueReason::Unblocked, cause, sink);
    }
}
