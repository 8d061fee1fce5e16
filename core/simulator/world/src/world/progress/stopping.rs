//! Liveness of tasks beside stopping containers, which hold their resources for a `stop` time that
//! may exceed the progress bound.
//!
//! A task waits for such containers if it cannot go on now, but can once they have ended. That
//! depends on the policies: a task that fits may queue behind one that does not, and a plan may
//! insist on one node. So both questions are put to a copy of the world, whose clock stands still.

use crate::view::TaskStatus;
use crate::world::World;
use crate::world::workers::agent::Phase;
use switchyard_base::ids::{ContainerId, NodeId, ReplicaId, TaskId};
use switchyard_base::order::Sort as _;
use switchyard_trace::trace::{ExitReason, Sink as _};

impl World {
    /// Returns the tasks that wait for the resources of stopping containers, in ascending order.
    pub(in crate::world) fn tasks_behind_stopping_containers(&self) -> Vec<TaskId> {
        let mut stopping = Vec::new();
        for node in self.workers.ids().filter(|node| self.workers[*node].is_healthy()) {
            for hosted in self.workers[node].agent.hosted.iter() {
                if hosted.phase == Phase::Terminating(ExitReason::Told) {
                    stopping.push((node, hosted.id));
                }
            }
        }
        if stopping.is_empty() {
            return Vec::new();
        }

        let mut tasks = self.held_at_workers(&stopping);
        if let Some(control) = self.control_plane.serving_control()
            && self.is_dispatcher_held(control, &stopping)
        {
            let queue = &self.control_plane.dispatcher(control).central_queue;
            queue.for_each(&mut |item| tasks.push(item.task));
            let open = self.tasks.unfinished().map(|(task, _)| task);
            tasks.extend(open.filter(|task| self.awaits_batch_scheduler(*task)));
        }
        tasks.order_by_key(|task| *task);
        tasks
    }

    fn awaits_batch_scheduler(&self, task: TaskId) -> bool {
        self.batch_jobs.contains(task)
            && self
                .control_plane
                .ledger()
                .get(task)
                .is_some_and(|record| record.status != Some(TaskStatus::Assigned))
    }

    /// Returns the tasks that stand still on their workers until the `stopping` containers end.
    fn held_at_workers(&self, stopping: &[(NodeId, ContainerId)]) -> Vec<TaskId> {
        if self.tasks_on_idle_servers().is_empty() {
            return Vec::new();
        }

        let mut trial = self.clone();
        for &(node, _) in stopping {
            trial.workers.request_scheduling(node);
        }
        trial.run(self.timeline.now, &mut ());
        let mut tasks = trial.tasks_on_idle_servers();

        for &(node, container) in stopping {
            trial.on_container_due(node, container, &mut ().as_any_sink());
        }
        trial.run(self.timeline.now, &mut ());
        let still_idle = trial.tasks_on_idle_servers();
        tasks.retain(|task| still_idle.binary_search(task).is_err());
        tasks
    }

    /// Returns the tasks on servers where no task advances, in ascending order.
    fn tasks_on_idle_servers(&self) -> Vec<TaskId> {
        let mut tasks = Vec::new();
        for server in self.workers.iter().flat_map(|worker| worker.servers()) {
            if !server.has_scheduled_task_event() {
                server.find(|item| {
                    tasks.push(item.task);
                    false
                });
            }
        }
        tasks.order_by_key(|task| *task);
        tasks
    }

    /// Returns whether the dispatcher of `control` can go on only with the resources of the
    /// `stopping` containers.
    fn is_dispatcher_held(&self, control: ReplicaId, stopping: &[(NodeId, ContainerId)]) -> bool {
        let mut trial = self.clone();
        if trial.dispatches_now(control) {
            return false;
        }

        let timers = trial.timeline.event_queue.len();
        for &(node, container) in stopping {
            // The dispatcher reserves nothing for a container that was taken from its worker.
            if let Some(record) = self.control_plane.ledger().containers().get(container)
                && record.occupied_node() == Some(node)
                && let Some(state) = trial.control_plane.dispatcher_mut(control).node_mut(node)
            {
                state.free.release(&self.setup.service_demand(record.service));
            }
        }
        // A batch job may first set a timer, to wait for a node that holds its input.
        trial.dispatches_now(control) || trial.timeline.event_queue.len() > timers
    }

    /// Lets the dispatcher of `control` decide afresh, and returns whether it assigned a task.
    fn dispatches_now(&mut self, control: ReplicaId) -> bool {
        let count_assigned = |world: &Self| {
            let nodes = world.control_plane.dispatcher(control).nodes.iter();
            nodes.map(|node| u64::from(node.active)).sum::<u64>() + world.stats.tally().completed
        };
        let assigned = count_assigned(self);

        let dispatcher = self.control_plane.dispatcher_mut(control);
        dispatcher.mark_capacity_may_have_grown();
        // A pending container may take the resources first, but the tasks wait for them until then.
        dispatcher.orchestrator.is_due = false;
        self.run(self.timeline.now, &mut ());
        count_assigned(self) > assigned
    }
}

#[cfg(test)]
mod tests;
