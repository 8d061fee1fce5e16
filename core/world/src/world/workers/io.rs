//! I/O: a running task leaves its processor for a while, and then waits for one again.
//!
//! With early binding it comes back to the queue of its worker. With late binding the worker sends it back at once, as
//! it does when a slice is over, so that another task can be given the processor; when the I/O is done the dispatcher
//! puts it into the central queue. Meanwhile it holds nothing of the worker. An I/O takes its time whatever happens to
//! the worker.

use crate::world::clients::source::Task;
use crate::world::network::message::Stopped;
use crate::world::workers::server::ServerId;
use crate::world::{Timer, World};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, ReplicaId, Seq, TaskId};
use switchyard_base::pending::Rank;
use switchyard_policies::queue::{EnqueueReason, Item};
use switchyard_scenario::Io;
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

/// What will be left of a task when it leaves for its next I/O, now that so much is left of its work; zero when it goes
/// on to its end.
#[inline]
pub(in crate::world) fn next_io(io: Option<Io>, work: Duration, left: Duration) -> Duration {
    let Some(io) = io else { return Duration::ZERO };
    let done = work.saturating_sub(left).0;
    let next = done.checked_div(io.every.0).map_or(u64::MAX, |times| (times + 1).saturating_mul(io.every.0));
    work.saturating_sub(Duration(next))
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
        let length = self.tasks.get(task).and_then(|task| task.traits.io).map_or(Duration::ZERO, |io| io.length);
        let until = self.now + length;
        let kind = EventKind::TaskBlocked { task, node: id.node, attempt, remaining, until };
        let cause = self.emit(sink, Site::Worker(id.node), started, kind);
        self.pending.push(until, Rank::Unblock, Timer::Unblock { node: id.node, task });
        if let Some(known) = self.tasks.get_mut(task) {
            known.begin_io(&mut self.flow, self.now);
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
        let is_over = |known: &&mut Task| known.traits.io.is_some_and(|io| known.busy_since + io.length <= now);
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
