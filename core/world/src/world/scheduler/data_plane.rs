//! The data plane: the routing state of calls and shared queues, which need no leader.
//!
//! Without replication, the only dispatcher holds that state. A leader's dispatcher is lost with
//! its leadership, so under replication a separate one holds it and follows the committed ledger.
//! Leaders route the outermost requests through it too, so that a replica has one load. The same
//! holds beside a central queue, whose dispatcher keeps its own account of free resources.

use crate::ledger::{Command, ContainerCommand, Ledger};
use crate::world::World;
use crate::world::control::plane::ControlPlane;
use crate::world::scheduler::balancers::BalancerRngs;
use crate::world::scheduler::candidates::Router;
use crate::world::scheduler::dispatcher::Dispatcher;
use crate::world::scheduler::policies::PolicyChoice;
use crate::world::scheduler::route::CALLERS;
use switchyard_base::ids::{ContainerId, NodeId, ReplicaId, TaskId};
use switchyard_base::rng::Rng;

impl ControlPlane {
    /// Returns the dispatcher whose lists and balancers route the tasks of `control`.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn routing(&self, control: ReplicaId) -> &Dispatcher {
        self.data_plane.as_deref().unwrap_or_else(|| self.dispatcher(control))
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn routing_mut(&mut self, control: ReplicaId) -> &mut Dispatcher {
        self.choosing_mut(control, true)
    }

    /// Returns the router of the data plane, or else that of the latest leader.
    pub fn current_router(&self) -> &Router {
        &self.data_plane.as_deref().unwrap_or(self.shown_dispatcher()).router
    }

    /// Returns the dispatcher that chooses for a task of `control`, which may have a route.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn choosing_mut(&mut self, control: ReplicaId, has_route: bool) -> &mut Dispatcher {
        match &mut self.data_plane {
            Some(dispatcher) if has_route => dispatcher,
            _ => &mut self.nodes[control.index()].dispatcher,
        }
    }

    /// Returns the ledger that [`Self::routing`] follows.
    pub(super) fn routing_ledger(&self, control: ReplicaId) -> &Ledger {
        if self.data_plane.is_some() { self.ledger() } else { &self.nodes[control.index()].ledger }
    }

    /// Makes the dispatchers try their parked tasks again.
    #[inline]
    pub(super) fn retry_parked(&mut self) {
        for node in &mut self.nodes {
            node.dispatcher.needs_decision |= !node.dispatcher.parked.is_empty();
        }
    }

    /// Makes every dispatcher look for newly ejected workers and spares before its next choice.
    pub fn recheck_barred_workers(&mut self) {
        let dispatchers = self.nodes.iter_mut().map(|node| &mut node.dispatcher);
        dispatchers
            .chain(self.data_plane.as_deref_mut())
            .for_each(|dispatcher| dispatcher.must_recheck_barred = true);
    }

    /// Returns the separate dispatcher of the data plane, if there is one, with the committed
    /// ledger.
    fn data_plane_and_ledger(&mut self) -> Option<(&mut Dispatcher, &Ledger)> {
        let ledger = self.replicated.as_ref().map_or(&self.nodes[0].ledger, |plane| &plane.ledger);
        Some((self.data_plane.as_deref_mut()?, ledger))
    }
}

impl World {
    /// Returns whether the run has calls or shared queues.
    #[inline]
    pub(super) fn has_direct_routes(&self) -> bool {
        self.setup.has_calls || !self.routes.queues.is_empty()
    }

    pub(super) fn init_data_plane(&mut self) {
        if !self.has_direct_routes()
            || !(self.control_plane.is_replicated() || self.active_policies.is_late_binding())
        {
            return;
        }
        let rng = BalancerRngs::new(
            Rng::stream(self.setup.seed, "balance/calls"),
            self.setup.classes.len(),
        );
        self.control_plane.data_plane =
            Some(Box::new(Dispatcher { rng, ..Dispatcher::placeholder(&self.setup) }));
        self.workers.ids().for_each(|node| self.mirror_node(node));
        for container in 0..self.control_plane.ledger().containers().next_id().0 {
            self.mirror_container(ContainerId(container));
        }
    }

    /// Updates the data plane for a command that is applied for the first time.
    #[inline]
    pub(in crate::world) fn update_data_plane(&mut self, command: &Command) {
        match *command {
            Command::Submit { .. } | Command::Register { .. } | Command::Write { .. } => {}
            Command::Assign { task, .. }
            | Command::Finish { task, .. }
            | Command::Return { task, .. }
            | Command::Requeue { task, .. }
            | Command::Reject { task } => {
                if self.control_plane.data_plane.is_some() {
                    self.mirror_task(task, command);
                }
            }
            _ => self.mirror_cluster(command),
        }
    }

    /// Lets an ejected worker or a spare get tasks again.
    pub(in crate::world) fn readmit_worker(&mut self, node: NodeId) {
        self.stats.counts.last_change_at = self.timeline.now;
        for control in &mut self.control_plane.nodes {
            control.dispatcher.readmit(node, &control.ledger);
        }
        if let Some((dispatcher, ledger)) = self.control_plane.data_plane_and_ledger() {
            dispatcher.readmit(node, ledger);
        }
        self.routes.queues.wake_all(&mut self.timeline);
    }

    /// Copies the committed state of `node` to the data plane.
    pub(super) fn mirror_node(&mut self, node: NodeId) {
        let Some((dispatcher, ledger)) = self.control_plane.data_plane_and_ledger() else { return };
        let record = ledger.node(node);
        // `boot` counts the worker's starts, and is 0 until it has joined.
        if record.boot > 0 {
            let free = dispatcher
                .nodes
                .get(node.index())
                .filter(|state| state.name == self.workers[node].name)
                .map(|state| state.free);
            dispatcher.join(node, &self.workers[node], &record, self.timeline.now);
            if let Some(free) = free {
                dispatcher.nodes[node.index()].free = free;
            }
        }
    }

    fn mirror_container(&mut self, container: ContainerId) {
        if let Some((dispatcher, ledger)) = self.control_plane.data_plane_and_ledger() {
            dispatcher.sync_reservation(container, ledger, &self.setup);
        }
    }

    #[inline(never)]
    fn mirror_task(&mut self, task: TaskId, command: &Command) {
        let Command::Assign { node, .. } = *command else {
            let response = self
                .tasks
                .response_time(task, self.timeline.now)
                .filter(|_| matches!(command, Command::Finish { .. }));
            self.release_route(CALLERS, task, None, response);
            return;
        };
        // A task from the central queue has taken no route, but calls must see its load.
        if let Some(assigned) =
            self.tasks.get(task).filter(|_| self.active_policies.is_late_binding())
        {
            let router = &mut self.control_plane.routing_mut(CALLERS).router;
            router.add_load(task, (node, None), assigned.backlog_work, assigned.reserved, None);
        }
    }

    #[inline(never)]
    fn mirror_cluster(&mut self, command: &Command) {
        match *command {
            Command::Join { node, .. }
            | Command::NodeDown { node, .. }
            | Command::NodeUp { node }
            | Command::RemoveNode { node }
            | Command::Container(ContainerCommand::Cordon { node, .. }) => self.mirror_node(node),
            Command::Container(change) => change
                .container()
                .into_iter()
                .for_each(|container| self.mirror_container(container)),
            Command::SetPolicy { choice, .. } => {
                match (
                    self.active_policies.choices.get(usize::from(choice)),
                    &mut self.control_plane.data_plane,
                ) {
                    (Some(PolicyChoice::Queue(policy)), _) => self.routes.queues.set_discipline(
                        policy,
                        choice,
                        &self.setup,
                        self.timeline.now,
                    ),
                    (Some(PolicyChoice::Balance(policy)), Some(dispatcher)) => {
                        dispatcher.set_balancer(policy)
                    }
                    (Some(PolicyChoice::Predict(policy)), Some(dispatcher)) => {
                        dispatcher.set_predictor(policy)
                    }
                    _ => {}
                }
            }
            _ => {}
        }
        self.routes.queues.wake_all(&mut self.timeline);
    }
}
