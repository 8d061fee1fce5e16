//! The tasks to plan, for the placement policies that schedule a whole graph.
//!
//! A plan starts from the progress at the time when the policy, the set of nodes or the room that
//! containers and jobs leave last changed, or a task that it lacked began to wait. It has only
//! tasks that had arrived by then, so later work cannot affect earlier work. That starting point
//! outlives leaders, so a new leader arrives at its predecessor's plan.

use crate::view::TaskStatus;
use crate::world::World;
use std::collections::BTreeSet;
use std::sync::Arc;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{NodeId, ReplicaId, TaskId};
use switchyard_base::order::{CollectOrdered as _, sort_by_key};
use switchyard_policies::place::{PlanScope, PlannedTask};
use switchyard_policies::queue::Item;
use switchyard_trace::trace::PolicyFamily;

/// The number of waiting tasks in a plan up to which every new task leads to a new plan. Planning
/// takes quadratic time, so a longer plan is kept until half of the waiting tasks are new.
const REPLANNED_TASKS_MAX: usize = 200;

/// The starting point of a plan.
pub(in crate::world) struct PlanOrigin {
    /// The ledger's choice of placement policy.
    choice: Option<u16>,
    /// The nodes that were up.
    nodes: Vec<NodeId>,
    /// The number of times that batch jobs had started tasks.
    job_turns: u64,
    scope: Arc<PlanScope>,
    /// The IDs of the tasks in `scope`.
    members: BTreeSet<TaskId>,
}

impl PlanOrigin {
    /// Returns whether the plan has enough of the `waiting` tasks to be kept. Only a long plan is
    /// kept if other work has changed the room on the nodes.
    fn covers(&self, waiting: &[Item], has_same_room: bool) -> bool {
        let planned = waiting.iter().filter(|item| self.members.contains(&item.task)).count();
        let new = waiting.len() - planned;
        (new == 0 && has_same_room) || (planned > REPLANNED_TASKS_MAX && new < planned)
    }
}

impl World {
    /// Passes the tasks to plan to the placement policy of `control`, which is offered `waiting`.
    #[inline(never)]
    pub(super) fn pass_plan_origin(&mut self, control: ReplicaId, waiting: &[Item]) {
        let leader = &self.control_plane.nodes[control.index()];
        let choice = leader.ledger.policy(PolicyFamily::Place);
        let up = leader.dispatcher.nodes.iter().filter(|node| node.up);
        let nodes: Vec<_> = up.map(|node| node.id).collect();
        let capacities = leader.dispatcher.capacities_for_tasks();
        let job_turns = self.batch_jobs.get().map_or(0, |batch| batch.turn_count());

        let is_current = |origin: &Arc<PlanOrigin>| {
            let has_same_room =
                origin.job_turns == job_turns && origin.scope.capacities == capacities;
            origin.choice == choice
                && origin.nodes == nodes
                && origin.covers(waiting, has_same_room)
        };
        let origin = self.dependencies.plan_origin.take().filter(is_current).unwrap_or_else(|| {
            let tasks = self.tasks_to_plan(control, waiting);
            let members = tasks.iter().map(|planned| planned.task).collect_ordered();
            let scope = Arc::new(PlanScope { tasks, capacities });
            Arc::new(PlanOrigin { choice, nodes, job_turns, scope, members })
        });
        self.control_plane.dispatcher_mut(control).placer.set_scope(&origin.scope);
        self.dependencies.plan_origin = Some(origin);
    }

    /// Returns the tasks that wait, run, or are linked to another by a dependency. Listed tasks
    /// come first, in the order of the scenario.
    fn tasks_to_plan(&self, control: ReplicaId, waiting: &[Item]) -> Vec<PlannedTask> {
        let leader = &self.control_plane.nodes[control.index()];
        // A queue that offers one task at a time would keep an awaited task from its node.
        let mut tasks = self.linked_tasks(!leader.dispatcher.central_queue.watches());
        let mut included: BTreeSet<_> = tasks.iter().map(|planned| planned.task).collect_ordered();

        let independent = |task, work, demand, started| {
            let vertex = if self.has_graph() { self.tasks.vertex(task, &self.setup) } else { None };
            let vertex = vertex.map(|vertex| vertex as u32);
            PlannedTask { task, vertex, work, demand, is_awaited: false, started }
        };
        for item in waiting {
            if included.insert(item.task) {
                tasks.push(independent(item.task, item.remaining, item.demand, None));
            }
        }

        for (task, _) in leader.ledger.open_tasks() {
            if let Some(started) = self.remaining_run(task)
                && let Some(state) = self.tasks.get(task).filter(|state| state.container.is_none())
                && included.insert(task)
            {
                let work = self.tasks.progress(task).work;
                tasks.push(independent(task, work, state.attributes.demand, Some(started)));
            }
        }

        sort_by_key(&mut tasks, |planned| {
            let listed = self.tasks.vertex(planned.task, &self.setup);
            let position = planned.vertex.or(listed.map(|position| position as u32));
            (position.map_or(u64::MAX, u64::from), planned.task.0)
        });
        tasks
    }

    /// Returns the tasks at either end of each dependency whose dependent has not ended. A task
    /// counts only once it and all tasks before it have arrived.
    fn linked_tasks(&self, is_awaited: bool) -> Vec<PlannedTask> {
        let Some(graph) = &self.setup.graph else { return Vec::new() };
        let progress = self.graph_progress();
        let mut has_arrived = vec![false; graph.len()];
        let mut is_linked = vec![false; graph.len()];
        for vertex in graph.topological_order().iter().map(|vertex| *vertex as usize) {
            let state = &progress[vertex];
            let predecessors = graph.predecessors(vertex);
            has_arrived[vertex] = state.task.is_some()
                && state.status != Some(TaskStatus::Rejected)
                && predecessors.iter().all(|other| has_arrived[*other as usize]);
            if has_arrived[vertex] && state.status != Some(TaskStatus::Completed) {
                for other in predecessors {
                    is_linked[*other as usize] = true;
                    is_linked[vertex] = true;
                }
            }
        }

        let mut tasks = Vec::new();
        for (vertex, state) in progress.iter().enumerate() {
            if is_linked[vertex]
                && let Some(task) = state.task
            {
                let started = match state.status {
                    Some(TaskStatus::Completed) => state.node.map(|node| (node, Duration::ZERO)),
                    _ => self.remaining_run(task),
                };
                tasks.push(PlannedTask {
                    task,
                    vertex: Some(vertex as u32),
                    work: self.setup.vertex_work[vertex],
                    demand: self.setup.vertex_demand[vertex],
                    is_awaited,
                    started,
                });
            }
        }
        tasks
    }

    /// Returns the node in service to which `task` is assigned, and its predicted time left.
    fn remaining_run(&self, task: TaskId) -> Option<(NodeId, Duration)> {
        let progress = self.tasks.progress(task);
        let ledger = self.control_plane.ledger();
        let node = progress.node().filter(|node| ledger.node(*node).is_in_service())?;
        // A task that overruns its prediction still makes its node worse than an idle one.
        Some((node, progress.predicted_end().since(self.timeline.now).max(Duration(1))))
    }
}
