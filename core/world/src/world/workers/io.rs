//! I/O: a running task leaves its processor for a while, and then waits for one again.
//!
//! With early binding it comes back to the queue of its worker. With late binding the worker sends it back at once, as
//! it does when a slice is over, so that another task can be given the processor; when the I/O is done the dispatcher
//! puts it into the central queue. Meanwhile it holds nothing of the worker. An I/O takes its time whatever happens to
//! the worker.

use crate::world::clients::source::Task;
use crate::world::network::message::Stopped;
use crate::world::setup::Setup;
use crate::world::workers::server::ServerId;
use crate::world::{Timer, World};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, ReplicaId, Seq, TaskId};
use switchyard_base::pending::Rank;
use switchyard_policies::queue::{EnqueueReason, Item};
use switchyard_scenario::{Io, IoBurst};
use switchyard_trace::trace::{AnySink, EventKind, Site};

/// How long a frozen control node leaves a task that is back from its I/O.
const FROZEN: Duration = Duration::from_millis(100);

/// A task that does I/O.
#[derive(Clone, Debug)]
pub(in crate::world) struct Blocked {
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
    pub fn next(self, setup: &Setup, work: Duration, left: Duration) -> Duration {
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

    /// The length of the I/O that begins when so much work is done.
    fn length(self, setup: &Setup, done: Duration) -> Duration {
        match self {
            Self::Never => Duration::ZERO,
            Self::Periodic(io) => io.length,
            Self::Bursts(index) => {
                split(&setup.bursts[index], done).0.last().map_or(Duration::ZERO, |burst| burst.length)
            }
        }
    }
}

/// The bursts that have begun when so much work is done, and the others.
fn split(bursts: &[IoBurst], done: Duration) -> (&[IoBurst], &[IoBurst]) {
    bursts.split_at(bursts.partition_point(|burst| burst.after <= done))
}

impl World {
    /// A running task has come to its next I/O.
    pub(in crate::world) fn block(&mut self, id: ServerId, place: usize, sink: &mut AnySink<'_>) {
        let (mut item, started) = self.take_off(id, place);
        let Item { task, attempt, .. } = item;
        let remaining = item.left.get();
        let late = self.active_policies.is_late();
        if let Some(known) = self.tasks.get(task).filter(|_| late) {
            item.mark = known.mark;
        }
        self.discipline_of(id).block(&mut item);
        let length = self
            .tasks
            .get(task)
            .map_or(Duration::ZERO, |known| known.traits.io.length(&self.setup, known.work.saturating_sub(remaining)));
        let until = self.now + length;
        let kind = EventKind::TaskBlocked { task, node: id.node, attempt, remaining, until };
        let cause = self.emit(sink, Site::Worker(id.node), started, kind);
        self.pending.push(until, Rank::Unblock, Timer::Unblock { node: id.node, task });
        if let Some(known) = self.tasks.get_mut(task) {
            known.begin_io(&mut self.flow, self.now, until);
            if late && known.attempt == attempt {
                (known.mark, known.unspent, known.io_until) = (item.mark, item.unspent, until);
            }
        }
        if late {
            self.send_back(id, &item, Stopped::Blocked, cause, sink);
        } else {
            item.queued = self.now;
            self.workers[id].blocked.push(Blocked { item, until, cause });
        }
        self.must_schedule(id.node);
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
        let due = |it: &Blocked| it.item.task == task && it.until <= now;
        let Some((id, index)) = self.find_on(node, |server| server.blocked.iter().position(due)) else { return };
        let Blocked { item, cause, .. } = self.workers[id].blocked.swap_remove(index);
        self.emit(sink, Site::Worker(node), cause, EventKind::TaskUnblocked { task });
        let item = Item { queued: now, ..item };
        self.enqueue_local(id, item, EnqueueReason::Unblocked);
        self.must_schedule(node);
    }

    /// A task came back to the dispatcher that does I/O; with latency it may be done already.
    pub(in crate::world) fn await_io(&mut self, control: ReplicaId, task: TaskId) {
        let Some(until) = self.tasks.get(task).map(|task| task.io_until) else { return };
        self.controls[control.index()].dispatcher.blocked.push((task, until));
        self.pending.push(until.max(self.now), Rank::Unblock, Timer::Wake { control, task });
    }

    /// The I/O of a task is done: it waits in the central queue. A dispatcher that does not await it has lost leadership
    /// meanwhile, and the current leader awaits it too.
    #[inline(never)]
    pub(in crate::world) fn on_wake(&mut self, control: ReplicaId, task: TaskId, sink: &mut AnySink<'_>) {
        let node = &mut self.controls[control.index()];
        if node.replica.as_ref().is_some_and(|replica| replica.paused) {
            return self.pending.push(self.now + FROZEN, Rank::Unblock, Timer::Wake { control, task });
        }
        let waited = node.dispatcher.blocked.iter().position(|(other, until)| *other == task && *until <= self.now);
        let Some(place) = waited else { return };
        node.dispatcher.blocked.swap_remove(place);
        let cause = self.emit(sink, Site::Control(control), None, EventKind::TaskUnblocked { task });
        self.enqueue_central(control, task, EnqueueReason::Unblocked, cause, sink);
    }
}
