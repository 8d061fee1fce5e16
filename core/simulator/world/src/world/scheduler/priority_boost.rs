//! Priority boosts: a multilevel feedback queue puts every task on its highest level from time to
//! time.
//!
//! A boost timer is set only while there is a task that the boost would affect.
//!
//! A server is a queue on a worker, with the processors that serve it.

use crate::world::Timer;
use crate::world::control::node::ControlNode;
use crate::world::scheduler::dispatch::Queueing;
use crate::world::scheduler::dispatcher::Dispatcher;
use crate::world::scheduler::policies::ActivePolicies;
use crate::world::timeline::Timeline;
use crate::world::workers::server::ServerId;
use crate::world::workers::table::Workers;
use switchyard_base::event_queue::{EventRank, TimerId};
use switchyard_base::ids::{ReplicaId, Speed, TaskId};
use switchyard_trace::trace::{AnySink, EventKind, Site};

impl Workers {
    /// Sets the timer for the next boost of a server's queue, after a task has arrived there.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn schedule_boost(&mut self, id: ServerId, timeline: &mut Timeline) {
        let server = &mut self[id];
        if server.reorder_timer == TimerId::NONE
            && server.has_tasks()
            && let Some(at) = server.queue.next_boost(timeline.now)
        {
            server.reorder_timer =
                timeline.event_queue.set_timer(at, EventRank::Boost, Timer::Boost(id));
        }
    }

    /// Cancels a server's boost timer if its last task has left.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn cancel_boost_if_idle(&mut self, id: ServerId, timeline: &mut Timeline) {
        let server = &mut self[id];
        if server.reorder_timer != TimerId::NONE && !server.has_tasks() {
            timeline
                .event_queue
                .cancel(std::mem::replace(&mut server.reorder_timer, TimerId::NONE));
        }
    }

    #[inline(never)]
    pub fn on_boost(
        &mut self,
        id: ServerId,
        active_policies: &ActivePolicies,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) {
        self[id].reorder_timer = TimerId::NONE;
        if !self[id].has_tasks() {
            return;
        }
        self[id].queue.boost();
        self.suspend_server(id, timeline);
        let server = &mut self[id];
        for running in &mut server.running {
            server.queue.boosted(&mut running.item);
            running.slice = server.queue.slice(&running.item);
        }
        for blocked in &mut server.blocked {
            server.queue.boosted(&mut blocked.item);
        }
        self.resume_server(id, active_policies, timeline);
        timeline.emit(sink, Site::Worker(id.node), None, EventKind::QueueBoosted);
        self.request_scheduling(id.node);
        self.schedule_boost(id, timeline);
    }
}

impl ControlNode {
    /// Makes the dispatcher decide again because its queue's order has changed, unless the node is
    /// down or paused.
    #[inline(never)]
    pub fn request_decision(&mut self) {
        self.dispatcher.needs_decision |=
            self.replica.as_ref().is_none_or(|replica| replica.is_healthy());
    }

    /// Cancels the central queue's boost timer if the last task has ended.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn cancel_central_boost_if_idle(&mut self, timeline: &mut Timeline) {
        if self.dispatcher.reorder_timer != TimerId::NONE
            && self.ledger.open_tasks().next().is_none()
        {
            timeline
                .event_queue
                .cancel(std::mem::replace(&mut self.dispatcher.reorder_timer, TimerId::NONE));
        }
    }
}

impl Dispatcher {
    /// Prepares the central queue for a decision. That sets the timer for an overtaking again, if
    /// one is still to come.
    #[inline]
    pub fn prepare_queue(&mut self, top_speed: Speed, timeline: &mut Timeline) {
        self.central_queue.set_speed(top_speed);
        if self.reorder_timer != TimerId::NONE && self.central_queue.ages() {
            timeline.reset_overtaking_timer(&mut self.reorder_timer, None);
        }
    }

    /// Sets the timer for the next boost of the central queue, after a task has arrived there.
    #[inline]
    pub fn schedule_central_boost(&mut self, control: ReplicaId, timeline: &mut Timeline) {
        if self.reorder_timer == TimerId::NONE
            && let Some(at) = self.central_queue.next_boost(timeline.now)
        {
            self.reorder_timer =
                timeline.event_queue.set_timer(at, EventRank::Boost, Timer::BoostCentral(control));
        }
    }
}

impl Queueing<'_> {
    /// Boosts the central queue of the control node `control`. Waiting tasks are reordered at once;
    /// dispatched tasks are affected when they return to the queue.
    #[inline(never)]
    pub fn on_boost_central(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let node = &mut self.control_plane.nodes[control.index()];
        node.dispatcher.reorder_timer = TimerId::NONE;
        // The ledger is the node's copy of the replicated state.
        let unfinished_tasks: Vec<TaskId> =
            node.ledger.open_tasks().map(|(task, _)| task).collect();
        if unfinished_tasks.is_empty() {
            return;
        }

        node.dispatcher.central_queue.boost();
        for task in unfinished_tasks {
            let Some(mut item) = self.control_plane.nodes[control.index()].queue_item(
                task,
                self.tasks,
                self.timeline.now,
            ) else {
                continue;
            };

            let dispatcher = self.control_plane.dispatcher_mut(control);
            dispatcher.central_queue.boosted(&mut item);
            // Save the item's `mark`, the queue discipline's private state for the task.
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

        self.control_plane.nodes[control.index()].request_decision();
        self.timeline.emit(sink, Site::Control(control), None, EventKind::QueueBoosted);
        self.control_plane.dispatcher_mut(control).schedule_central_boost(control, self.timeline);
    }
}
