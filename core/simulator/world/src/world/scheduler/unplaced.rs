//! The tasks that a dispatcher has failed to place, which it publishes for the node autoscaler.
//!
//! A task that has waited through a decision is unplaced if no node has room for it. One that waits
//! only for its turn, its quota or a faster node is not, because another node would not help it.

use crate::world::World;
use crate::world::context::read_context;
use crate::world::scheduler::capacity::Capacity;
use switchyard_base::ids::{NodeId, ReplicaId, Resources, TaskId};
use switchyard_policies::queue::Item;

#[derive(Default)]
pub(in crate::world) struct Unplaced {
    pub tasks: Vec<UnplacedTasks>,
    /// The nodes that have room for the other waiting tasks.
    pub awaited: Vec<NodeId>,
}

/// A group of `count` identical tasks for which no node has room.
#[derive(Clone, Copy)]
pub(in crate::world) struct UnplacedTasks {
    pub tier: Option<usize>,
    pub demand: Resources,
    pub count: u64,
}

impl World {
    /// Returns the tasks for which the dispatcher of `control` has found no room.
    pub(in crate::world) fn unplaced_tasks(&self, control: ReplicaId) -> Unplaced {
        let cx = &read_context!(self);
        let mut capacity = Capacity::new(control, &[], &self.routes, cx);
        let mut unplaced = Unplaced::default();
        // Each search visits all nodes, so none is made for a task as large as one that has failed.
        let mut failed: Vec<(Option<usize>, Resources)> = Vec::new();

        for id in self.tasks_left_waiting(control) {
            let Some(task) = self.tasks.get(id) else { continue };
            let tier = self.tasks.source_tier(id, &self.setup);
            let demand = task.attributes.demand;
            if !failed.iter().any(|(other, smaller)| *other == tier && demand.fits(smaller)) {
                if let Some(node) = capacity.try_place(task) {
                    unplaced.awaited.push(node);
                    continue;
                }
                failed.push((tier, demand));
            }

            match unplaced.tasks.last_mut() {
                Some(last) if (last.tier, last.demand) == (tier, demand) => last.count += 1,
                _ => unplaced.tasks.push(UnplacedTasks { tier, demand, count: 1 }),
            }
        }
        unplaced.awaited.dedup();
        unplaced
    }

    /// Returns whether `task` may run on any node of its tier. A request needs a container and a
    /// read needs its shard, so more nodes help neither.
    pub(in crate::world) fn needs_only_node(&self, task: TaskId) -> bool {
        !self.extensions.is_request(task, &self.tasks)
            && self.extensions.shards().is_none_or(|store| !store.is_read(task, &self.tasks))
    }

    /// Returns the tasks that wait for a node, apart from the new ones of this instant. Decisions
    /// come after all timers of an instant, so those have not had their chance yet.
    fn tasks_left_waiting(&self, control: ReplicaId) -> Vec<TaskId> {
        let now = self.timeline.now;
        let dispatcher = self.control_plane.dispatcher(control);
        let is_old = |task: &TaskId| self.tasks.get(*task).is_some_and(|task| task.arrival < now);
        let mut waiting: Vec<_> = dispatcher.parked().filter(is_old).collect();

        let mut add = |item: &Item| {
            if item.queued < now || item.attempt > 0 {
                waiting.push(item.task);
            }
        };
        dispatcher.central_queue.for_each(&mut add);
        for queue in self.routes.queues.iter() {
            queue.for_each(&mut add);
        }

        waiting.retain(|task| self.needs_only_node(*task));
        waiting
    }
}
