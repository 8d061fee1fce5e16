//! I/O: a running task leaves its processor for a while, and then waits for one again.
//!
//! With early binding it comes back to the queue of its worker. With late binding the worker sends it back at once, as
//! it does when a slice is over, so that another task can be given the processor; when the I/O is done the dispatcher
//! puts it into the central queue. Meanwhile it holds nothing of the worker. An I/O takes its time whatever happens to
//! the worker.
//!
//! A burst may name a device, which the whole cluster shares. A device serves in the order of the requests, so the end of a burst
//! is known when it is asked for, and the time in the device's queue counts as I/O. A request is never taken back.

use crate::world::clients::source::Task;
use crate::world::network::message::ReturnReason;
use crate::world::setup::Setup;
use crate::world::workers::server::ServerId;
use crate::world::{Timer, World};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, ReplicaId, Seq, TaskId};
use switchyard_base::pending::Rank;
use switchyard_policies::queue::{EnqueueReason, Item};
use switchyard_scenario::{Io, IoBurst};
use switchyard_trace::trace::{AnySink, EventKind, Site};

/// How long a frozen node leaves a task that is back from its I/O.
const FROZEN_RETRY_DELAY: Duration = Duration::from_millis(100);

/// A task that does I/O.
#[derive(Clone, Debug)]
pub(in crate::world) struct BlockedTask {
    /// `queued` is when it left its processor.
    pub item: Item,
    pub until: Time,
    /// The event that told that it left.
    cause: Option<Seq>,
}

/// When a task leaves for I/O.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) enum IoPlan {
    Never,
    Periodic(Io),
    /// An index into [`Setup::bursts`].
    Bursts(usize),
}

impl IoPlan {
    /// What will be left of a task when it leaves for its next I/O, now that so much is left of its work; zero when it goes
    /// on to its end.
    #[inline]
    pub fn left_at_io(self, setup: &Setup, work: Duration, left: Duration) -> Duration {
        let done = work.saturating_sub(left);
        let next = match self {
            Self::Never => None,
            Self::Periodic(Io { every, .. }) => {
                done.0.checked_div(every.0).map(|times| (times + 1).saturating_mul(every.0))
            }
            Self::Bursts(index) => split(&setup.bursts[index], done).1.first().map(|burst| burst.after.0),
        };
        next.map_or(Duration::ZERO, |next| work.saturating_sub(Duration(next)))
    }

    /// The length and the device of the I/O that begins when so much work is done, if one does.
    fn at(self, setup: &Setup, done: Duration) -> Option<(Duration, &str)> {
        match self {
            Self::Never => None,
            Self::Periodic(io) => Some((io.length, "")),
            Self::Bursts(index) => {
                let burst = split(&setup.bursts[index], done).0.last().filter(|burst| burst.after == done)?;
                Some((burst.length, &burst.device))
            }
        }
    }
}

/// The bursts that have begun when so much work is done, and the others.
fn split(bursts: &[IoBurst], done: Duration) -> (&[IoBurst], &[IoBurst]) {
    bursts.split_at(bursts.partition_point(|burst| burst.after <= done))
}

impl World {
    /// True when a task has a listed burst with so much of its work left: before its first work, or after its last.
    #[inline]
    pub(in crate::world) fn has_outer_io(&self, item: &Item, left: Duration) -> bool {
        let is_listed = |task: &&Task| matches!(task.attributes.io, IoPlan::Bursts(_));
        let task = (!self.setup.bursts.is_empty()).then(|| self.tasks.get(item.task).filter(is_listed)).flatten();
        let task = task.filter(|task| left.is_zero() || left == task.work);
        task.is_some_and(|task| task.attributes.io.at(&self.setup, task.work.saturating_sub(left)).is_some())
    }

    /// Tells the discipline in force where the CPU burst of a task ends.
    #[inline]
    pub(in crate::world) fn note_burst(&self, item: &mut Item) {
        if self.active_policies.notes_bursts {
            self.note_burst_end(item);
        }
    }

    #[inline(never)]
    fn note_burst_end(&self, item: &mut Item) {
        if let Some(task) = self.tasks.get(item.task) {
            let rest = task.attributes.io.left_at_io(&self.setup, task.work, item.left.get());
            // The discipline sees predicted lengths, so the burst is the same share of the predicted work.
            let burst = u128::from(item.left.get().saturating_sub(rest).0) * u128::from(item.work.0);
            let burst = burst.checked_div(task.work.0.into()).filter(|_| !matches!(task.attributes.io, IoPlan::Never));
            let end = burst.map(|burst| item.done + Duration(burst as u64));
            self.active_policies.discipline.note_burst(item, end);
        }
    }

    /// A running task has come to its next I/O.
    pub(in crate::world) fn block_on_io(&mut self, id: ServerId, place: usize, sink: &mut AnySink<'_>) {
        let (mut item, started) = self.deschedule(id, place);
        if let Some(known) = self.tasks.get(item.task).filter(|_| self.active_policies.is_late_binding()) {
            item.mark = known.queue_mark;
        }
        self.discipline_of(id).block(&mut item);
        self.begin_io(id, item, started, sink);
    }

    /// When the I/O that a task asks for now will be over. Its device is taken until then.
    fn reserve_io(&mut self, item: &Item) -> Time {
        let burst = |task: &Task| task.attributes.io.at(&self.setup, task.work.saturating_sub(item.left.get()));
        let (length, device) = self.tasks.get(item.task).and_then(burst).unwrap_or_default();
        if device.is_empty() {
            return self.now + length;
        }
        let free = match self.device_busy_until.get_mut(device) {
            Some(free) => free,
            None => self.device_busy_until.entry(device.to_owned()).or_default(),
        };
        *free = self.now.max(*free) + length;
        *free
    }

    /// A task that holds no processor begins an I/O.
    pub(in crate::world) fn begin_io(
        &mut self,
        id: ServerId,
        mut item: Item,
        started: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Item { task, attempt, .. } = item;
        let remaining = item.left.get();
        let late = self.active_policies.is_late_binding();
        let until = self.reserve_io(&item);
        let kind = EventKind::TaskBlocked { task, node: id.node, attempt, remaining, until };
        let cause = self.emit(sink, Site::Worker(id.node), started, kind);
        self.event_queue.push(until, Rank::Unblock, Timer::Unblock { node: id.node, task });
        if let Some(known) = self.tasks.get_mut(task) {
            known.begin_io(&mut self.flow, self.now, until);
            if late && known.attempt == attempt {
                known.queue_mark = item.mark;
                known.unspent_slice = item.unspent;
                known.io_until = until;
            }
        }
        if late {
            self.send_back(id, &item, ReturnReason::Blocked, cause, sink);
        } else {
            item.queued = self.now;
            self.workers[id].blocked.push(BlockedTask { item, until, cause });
        }
        self.request_scheduling(id.node);
    }

    /// The I/O of a task is done: with early binding it waits in the queue of its server.
    #[inline(never)]
    pub(in crate::world) fn on_unblock(&mut self, node: NodeId, task: TaskId, sink: &mut AnySink<'_>) {
        let now = self.now;
        // A later attempt may be in an I/O of its own.
        let is_over = |known: &&mut Task| known.io_ends <= now;
        if let Some(known) = self.tasks.get_mut(task).filter(is_over) {
            known.end_io(&mut self.flow, now);
        }
        let due = |it: &BlockedTask| it.item.task == task && it.until <= now;
        let Some((id, index)) = self.find_in_servers(node, |server| server.blocked.iter().position(due)) else {
            return;
        };
        let left = self.workers[id].blocked[index].item.left.get();
        if left.is_zero() && self.workers[id].is_held {
            return self.event_queue.push(now + FROZEN_RETRY_DELAY, Rank::Unblock, Timer::Unblock { node, task });
        }
        let BlockedTask { item, cause, .. } = self.workers[id].blocked.swap_remove(index);
        let cause = self.emit(sink, Site::Worker(node), cause, EventKind::TaskUnblocked { task });
        if left.is_zero() {
            return self.report_finished(id, task, item.attempt, cause, sink);
        }
        // After an I/O with which it began, a task is new to the queue.
        let reason = if item.done.is_zero() { EnqueueReason::Arrived } else { EnqueueReason::Unblocked };
        self.enqueue_local(id, Item { queued: now, ..item }, reason);
        self.schedule_boost(id);
        self.request_scheduling(node);
    }

    /// A task came back to the dispatcher that does I/O; with latency it may be done already.
    pub(in crate::world) fn await_io(&mut self, control: ReplicaId, task: TaskId) {
        let Some(until) = self.tasks.get(task).map(|task| task.io_until) else { return };
        self.control_nodes[control.index()].dispatcher.blocked.push((task, until));
        self.event_queue.push(until.max(self.now), Rank::Unblock, Timer::CentralUnblock { control, task });
    }

    /// The I/O of a task is done: it waits in the central queue. A dispatcher that does not await it has lost leadership
    /// meanwhile, and the current leader awaits it too.
    #[inline(never)]
    pub(in crate::world) fn on_central_unblock(&mut self, control: ReplicaId, task: TaskId, sink: &mut AnySink<'_>) {
        let node = &mut self.control_nodes[control.index()];
        if node.replica.as_ref().is_some_and(|replica| replica.paused) {
            return self.event_queue.push(
                self.now + FROZEN_RETRY_DELAY,
                Rank::Unblock,
                Timer::CentralUnblock { control, task },
            );
        }
        let waited = node.dispatcher.blocked.iter().position(|(other, until)| *other == task && *until <= self.now);
        let Some(place) = waited else { return };
        node.dispatcher.blocked.swap_remove(place);
        let cause = self.emit(sink, Site::Control(control), None, EventKind::TaskUnblocked { task });
        self.enqueue_central(control, task, EnqueueReason::Unblocked, cause, sink);
    }
}
