//! Priority boosts: a multilevel feedback queue puts every task on its highest level from time to
//! time.
//!
//! A boost timer is set only while there is a task that the boost would affect.

use crate::world::workers::server::ServerId;
use crate::world::{Timer, World};
use switchyard_base::event_queue::{EventRank, TimerId};
use switchyard_base::ids::{ReplicaId, TaskId};
use switchyard_trace::trace::{AnySink, EventKind, Site};

impl World {
    /// Sets the timer for the next boost of a server's queue, after a task has arrived there.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn schedule_boost(&mut self, id: ServerId) {
        let server = &mut self.workers[id];
        if server.boost_timer == TimerId::NONE
            && server.has_tasks()
            && let Some(at) = server.queue.next_boost(self.now)
        {
            server.boost_timer = self.event_queue.set_timer(at, EventRank::Boost, Timer::Boost(id));
        }
    }

    /// Cancels a server's boost timer if its last task has left.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn cancel_boost_if_idle(&mut self, id: ServerId) {
        let server = &mut self.workers[id];
        if server.boost_timer != TimerId::NONE && !server.has_tasks() {
            self.event_queue.cancel(std::mem::replace(&mut server.boost_timer, TimerId::NONE));
        }
    }

    /// Cancels the central queue's boost timer if the last task has ended.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn cancel_central_boost_if_idle(&mut self, control: ReplicaId) {
        let node = &mut self.control_nodes[control.index()];
        if node.dispatcher.boost_timer != TimerId::NONE && node.ledger.open_tasks().next().is_none()
        {
            self.event_queue
                .cancel(std::mem::replace(&mut node.dispatcher.boost_timer, TimerId::NONE));
        }
    }

    #[inline(never)]
    pub(in crate::world) fn on_boost(&mut self, id: ServerId, sink: &mut AnySink<'_>) {
        self.workers[id].boost_timer = TimerId::NONE;
        if !self.workers[id].has_tasks() {
            return;
        }
        self.workers[id].queue.boost();
        self.suspend_server(id);
        let server = &mut self.workers[id];
        for running in &mut server.running {
            server.queue.boosted(&mut running.item);
            running.slice = server.queue.slice(&running.item);
        }
        for blocked in &mut server.blocked {
            server.queue.boosted(&mut blocked.item);
        }
        self.resume_server(id);
        self.emit(sink, Site::Worker(id.node), None, EventKind::QueueBoosted);
        self.request_scheduling(id.node);
        self.schedule_boost(id);
    }

    /// Sets the timer for the next boost of the central queue, after a task has arrived there.
    #[inline]
    pub(in crate::world) fn schedule_central_boost(&mut self, control: ReplicaId) {
        let dispatcher = &mut self.control_nodes[control.index()].dispatcher;
        if dispatcher.boost_timer == TimerId::NONE
            && let Some(at) = dispatcher.central_queue.next_boost(self.now)
        {
            dispatcher.boost_timer =
                self.event_queue.set_timer(at, EventRank::Boost, Timer::BoostCentral(control));
        }
    }

    /// Boosts the central queue. Waiting tasks are reordered at once; dispatched tasks are affected
    /// when they return to the queue.
    #[inline(never)]
    pub(in crate::world) fn on_boost_central(
        &mut self,
        control: ReplicaId,
        sink: &mut AnySink<'_>,
    ) {
        let node = &mut self.control_nodes[control.index()];
        node.dispatcher.boost_timer = TimerId::NONE;
        let open: Vec<TaskId> = node.ledger.open_tasks().map(|(task, _)| task).collect();
        if open.is_empty() {
            return;
        }
        node.dispatcher.central_queue.boost();
        for task in open {
            let Some(mut item) = self.queue_item(control, task) else { continue };
            let dispatcher = &mut self.control_nodes[control.index()].dispatcher;
            dispatcher.central_queue.boosted(&mut item);
            if let Some(dispatched) =
                dispatcher.dispatched.iter_mut().find(|dispatched| dispatched.item.task == task)
            {
                dispatched.item.mark = item.mark;
            }
            if let Some(task) = self.tasks.get_mut(task) {
                task.queue_mark = item.mark;
                task.unspent_slice = item.unspent;
            }
        }
        let is_healthy = self.control_nodes[control.index()]
            .replica
            .as_ref()
            .is_none_or(|replica| replica.is_healthy());
        self.control_nodes[control.index()].dispatcher.needs_decision |= is_healthy;
        self.emit(sink, Site::Control(control), None, EventKind::QueueBoosted);
        self.schedule_central_boost(control);
    }
}
