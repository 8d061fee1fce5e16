//! The progress of the dependency graph, for the placement policies that plan all of it.
//!
//! A plan starts from the progress at the time when the policy or the set of nodes last changed.
//! That starting point outlives leaders, so a new leader arrives at its predecessor's plan.

use crate::view::TaskStatus;
use crate::world::World;
use crate::world::scheduler::dispatcher::Dispatcher;
use std::sync::Arc;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{NodeId, ReplicaId, Resources};
use switchyard_policies::place::StartedVertex;
use switchyard_trace::trace::PolicyFamily;

/// The starting point of a plan.
pub(in crate::world) struct PlanOrigin {
    /// The ledger's choice of placement policy.
    choice: Option<u16>,
    /// The nodes that were up.
    nodes: Vec<NodeId>,
    started: Arc<[StartedVertex]>,
    /// The resources that containers left for tasks, indexed by node.
    capacities: Arc<[Resources]>,
}

impl Dispatcher {
    /// Returns the resources of each node that no container has reserved.
    fn capacities_for_tasks(&self) -> Vec<Resources> {
        let mut capacities: Vec<_> = self.nodes.iter().map(|node| node.capacity).collect();
        for (node, demand) in self.orchestrator.reservations.values() {
            capacities[node.index()].reserve(demand);
        }
        capacities
    }
}

impl World {
    /// Passes the starting point of its plan to the placement policy of `control`.
    #[inline(never)]
    pub(super) fn pass_plan_origin(&mut self, control: ReplicaId) {
        let leader = &self.control_plane.nodes[control.index()];
        let choice = leader.ledger.policy(PolicyFamily::Place);
        let up = leader.dispatcher.nodes.iter().filter(|node| node.up);
        let nodes: Vec<_> = up.map(|node| node.id).collect();

        let origin = match self.dependencies.plan_origin.take() {
            Some(origin) if origin.choice == choice && origin.nodes == nodes => origin,
            _ => Arc::new(PlanOrigin {
                choice,
                nodes,
                started: self.started_vertices().into(),
                capacities: leader.dispatcher.capacities_for_tasks().into(),
            }),
        };
        let placer = &mut self.control_plane.dispatcher_mut(control).placer;
        placer.set_started(origin.started.clone(), origin.capacities.clone());
        self.dependencies.plan_origin = Some(origin);
    }

    /// Returns the tasks of the graph that have ended, or are assigned to a node in service.
    fn started_vertices(&self) -> Vec<StartedVertex> {
        let mut started = Vec::new();
        for (vertex, state) in self.graph_progress().iter().enumerate() {
            let progress = state.task.map(|task| self.tasks.progress(task)).unwrap_or_default();
            if matches!(state.status, Some(TaskStatus::Completed | TaskStatus::Rejected)) {
                started.push(StartedVertex { vertex, node: state.node, time_left: Duration::ZERO });
            } else if let Some(node) = progress.node()
                && self.control_plane.ledger().node(node).is_in_service()
            {
                let time_left = progress.predicted_end().since(self.timeline.now);
                started.push(StartedVertex { vertex, node: Some(node), time_left });
            }
        }
        started
    }
}
