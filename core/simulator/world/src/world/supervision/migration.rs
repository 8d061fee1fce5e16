//! Migration: the loads that `migrate` compares, and the tasks and calls that it or `drain` moves.
//!
//! The leader recalls a task from its worker. It is then routed again with the work that is left,
//! and avoids the replica that it came from.

use crate::world::World;
use crate::world::scheduler::data_plane::ReplicaLoad;
use crate::world::scheduler::route::Host;
use crate::world::supervision::Supervisor;
use switchyard_base::ids::{NodeId, Seq, TaskId};
use switchyard_trace::trace::AnySink;

/// The smallest difference between two loads that a move can reduce.
const GAP_MIN: u32 = 2;

impl World {
    /// Moves the newest `max_tasks` tasks off `node`. A call stays if no other worker can take it,
    /// since it would fail instead of waiting for one.
    pub(super) fn evacuate(
        &mut self,
        node: NodeId,
        max_tasks: usize,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let mut supervisor = self.supervisor();
        let mut tasks = supervisor.tasks_on(None, (node, None));
        tasks.retain(|&task| {
            if supervisor.tasks.get(task).is_none_or(|task| !task.is_call) {
                return true;
            }
            let replicas = supervisor.replica_loads(supervisor.tier_of(task));
            replicas.iter().any(|other @ &ReplicaLoad { host: (other_node, _), .. }| {
                other_node != node && supervisor.can_take(other, task)
            })
        });
        self.move_newest(&tasks, max_tasks, (node, None), cause, sink);
    }

    /// Moves the newest `max_tasks` tasks of `host` that a less busy replica of `tier` can take.
    pub(super) fn rebalance(
        &mut self,
        tier: Option<usize>,
        host: Host,
        max_tasks: usize,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let mut supervisor = self.supervisor();
        let mut replicas = supervisor.replica_loads(tier);
        if let Some(&source) = replicas.iter().find(|replica| replica.host == host) {
            replicas.retain(|other| other.tasks + GAP_MIN <= source.tasks);
        }

        let mut tasks = supervisor.tasks_on(tier, host);
        tasks.retain(|task| replicas.iter().any(|other| supervisor.can_take(other, *task)));
        self.move_newest(&tasks, max_tasks, host, cause, sink);
    }

    /// Recalls the last `max_tasks` of `tasks` from `host`.
    fn move_newest(
        &mut self,
        tasks: &[TaskId],
        max_tasks: usize,
        host @ (node, _): Host,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(control) = self.control_plane.serving_control() else { return };
        for &task in &tasks[tasks.len().saturating_sub(max_tasks)..] {
            if let Some(flags) = self.tasks.flags_mut(task) {
                flags.migration_source = Some(host);
            }
            self.supervisor().healing().metrics.get_or_insert_default().migrations += 1;

            match self.tasks.get(task) {
                Some(call) if call.is_call => {
                    let attempt = call.attempt;
                    let requests = self.extensions.expect_requests_mut();
                    requests.reset_visibility_timeout(task, &mut self.timeline);
                    self.send_recall(control, node, task, attempt, cause, sink)
                }
                _ => self.recall_task(task, cause, sink),
            }
        }
    }
}

impl Supervisor<'_> {
    /// Returns the replicas of `tier` that get tasks, or all workers that do.
    pub(super) fn replica_loads(&mut self, tier: Option<usize>) -> Vec<ReplicaLoad> {
        match tier {
            Some(tier) => self.control_plane.tier_loads(
                tier,
                self.routes,
                self.workers,
                self.extensions,
                self.setup,
            ),
            None => self.control_plane.worker_loads(self.setup),
        }
    }

    /// Narrows `replicas` to the busiest one that has tasks of `tier`, and those that can take any
    /// of these tasks.
    pub(super) fn comparable_replicas(
        &self,
        tier: Option<usize>,
        mut replicas: Vec<ReplicaLoad>,
    ) -> Vec<ReplicaLoad> {
        while let Some(&busiest) = replicas.iter().max_by_key(|replica| replica.tasks)
            && replicas.iter().any(|other| other.tasks + GAP_MIN <= busiest.tasks)
        {
            let tasks = self.tasks_on(tier, busiest.host);
            if !tasks.is_empty() {
                replicas.retain(|other| {
                    other.host == busiest.host
                        || tasks.iter().any(|task| self.can_take(other, *task))
                });
            }
            if !tasks.is_empty() || tier.is_none() {
                break;
            }
            // The load is that of another tier on the same worker.
            replicas.retain(|other| other.host != busiest.host);
        }
        replicas
    }

    /// Returns the tasks and calls on a container or a whole worker, oldest first. With a `tier`,
    /// these are only the ones that are routed among its candidates.
    fn tasks_on(&self, tier: Option<usize>, (node, container): Host) -> Vec<TaskId> {
        let Some(control) = self.control_plane.serving_control() else { return Vec::new() };
        let ledger = &self.control_plane.nodes[control.index()].ledger;
        let mut tasks: Vec<_> = ledger.assigned_to(node).map(|(task, _)| task).collect();
        if let Some(requests) = self.extensions.requests() {
            for call in requests.movable_calls_on(node) {
                tasks.insert(tasks.partition_point(|task| *task < call), call);
            }
        }

        if container.is_some() {
            tasks.retain(|task| self.tasks.get(*task).and_then(|task| task.container) == container);
        }
        if let Some(tier) = tier {
            tasks.retain(|task| self.routes.is_routed_like(*task, tier, self.tasks, self.setup));
        }
        tasks
    }

    /// Returns whether `replica` is large enough for `task`, and holds any shard that it reads.
    fn can_take(&self, replica: &ReplicaLoad, task: TaskId) -> bool {
        let (node, _) = replica.host;
        let ledger = self.control_plane.ledger();
        self.tasks.get(task).is_some_and(|task| replica.capacity.fits(&task.attributes.demand))
            && self
                .extensions
                .readable_replicas(task, ledger, self.tasks, self.keys)
                .is_none_or(|holders| holders.contains(&node))
    }
}
