//! The data plane: the routing state of calls and shared queues, which need no leader.
//!
//! Without replication, the only dispatcher holds that state. A leader's dispatcher is lost with
//! its leadership, so under replication a separate one holds it and follows the committed ledger.
//! Leaders route the outermost requests through it too, so that a replica has one load. The same
//! holds beside a central queue, whose dispatcher keeps its own account of free resources.

use crate::ledger::{Command, ContainerCommand, Ledger};
use crate::world::clients::source::Tasks;
use crate::world::control::plane::ControlPlane;
use crate::world::extensions::Extensions;
use crate::world::scheduler::balancers::BalancerRngs;
use crate::world::scheduler::candidates::Router;
use crate::world::scheduler::dispatcher::Dispatcher;
use crate::world::scheduler::policies::{ActivePolicies, PolicyChoice};
use crate::world::scheduler::route::{CALLERS, Host, Routing};
use crate::world::scheduler::tiers::Routes;
use crate::world::setup::Setup;
use crate::world::statistics::Statistics;
use crate::world::timeline::Timeline;
use crate::world::workers::table::Workers;
use switchyard_base::clock::Time;
use switchyard_base::ids::{ContainerId, NodeId, ReplicaId, Resources, TaskId};
use switchyard_base::rng::Rng;

/// A replica that gets tasks, with the number of tasks that routing has put on it.
#[derive(Clone, Copy)]
pub(in crate::world) struct ReplicaLoad {
    pub host: Host,
    pub tasks: u32,
    pub capacity: Resources,
}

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
        for dispatcher in dispatchers.chain(self.data_plane.as_deref_mut()) {
            dispatcher.must_recheck_barred = true;
        }
    }

    /// Returns the separate dispatcher of the data plane, if there is one, with the committed
    /// ledger.
    fn data_plane_and_ledger(&mut self) -> Option<(&mut Dispatcher, &Ledger)> {
        let ledger = match &self.replicated {
            Some(plane) => plane.latest_ledger.get(&self.nodes),
            None => &self.nodes[0].ledger,
        };
        Some((self.data_plane.as_deref_mut()?, ledger))
    }

    pub(super) fn init_data_plane(
        &mut self,
        routes: &Routes,
        workers: &Workers,
        active_policies: &ActivePolicies,
        setup: &Setup,
        now: Time,
    ) {
        if !routes.has_direct_routes(setup)
            || !(self.is_replicated() || active_policies.is_late_binding())
        {
            return;
        }

        let rng = BalancerRngs::new(Rng::stream(setup.seed, "balance/calls"), setup.classes.len());
        self.data_plane = Some(Box::new(Dispatcher { rng, ..Dispatcher::placeholder(setup) }));
        for node in workers.ids() {
            self.mirror_node(node, workers, now);
        }
        for container in 0..self.ledger().containers().next_id().0 {
            self.mirror_container(ContainerId(container), setup);
        }
    }

    /// Copies the committed state of `node` to the data plane.
    pub(super) fn mirror_node(&mut self, node: NodeId, workers: &Workers, now: Time) {
        let Some((dispatcher, ledger)) = self.data_plane_and_ledger() else { return };
        let record = ledger.node(node);
        // `boot` counts the worker's starts, and is 0 until it has joined.
        if record.boot > 0 {
            let free = dispatcher
                .nodes
                .get(node.index())
                .filter(|state| state.name == workers[node].name)
                .map(|state| state.free);
            dispatcher.join(node, &workers[node], &record, now);
            if let Some(free) = free {
                dispatcher.nodes[node.index()].free = free;
            }
        }
    }

    fn mirror_container(&mut self, container: ContainerId, setup: &Setup) {
        if let Some((dispatcher, ledger)) = self.data_plane_and_ledger() {
            dispatcher.sync_reservation(container, ledger, setup);
        }
    }

    #[inline(never)]
    fn mirror_task(
        &mut self,
        task: TaskId,
        command: &Command,
        routes: &mut Routes,
        tasks: &Tasks,
        active_policies: &ActivePolicies,
        timeline: &mut Timeline,
    ) {
        let Command::Assign { node, .. } = *command else {
            let response = match command {
                Command::Finish { .. } => tasks.response_time(task, timeline.now),
                _ => None,
            };
            self.release_route(CALLERS, task, None, response, routes, timeline);
            return;
        };

        // A task from the central queue has taken no route, but calls must see its load.
        if active_policies.is_late_binding()
            && let Some(assigned) = tasks.get(task)
        {
            let router = &mut self.routing_mut(CALLERS).router;
            router.add_load(task, (node, None), assigned.progress.work, assigned.reserved, None);
        }
    }

    #[inline(never)]
    #[allow(clippy::too_many_arguments)]
    fn mirror_cluster(
        &mut self,
        command: &Command,
        routes: &mut Routes,
        tasks: &Tasks,
        workers: &Workers,
        active_policies: &ActivePolicies,
        setup: &Setup,
        timeline: &mut Timeline,
    ) {
        match *command {
            Command::Join { node, .. }
            | Command::NodeDown { node, .. }
            | Command::NodeUp { node }
            | Command::RemoveNode { node }
            | Command::Container(ContainerCommand::Cordon { node, .. }) => {
                self.mirror_node(node, workers, timeline.now)
            }
            Command::Container(change) => {
                if let Some(container) = change.container() {
                    self.mirror_container(container, setup);
                }
            }
            Command::SetPolicy { choice, .. } => {
                match (active_policies.choices.get(usize::from(choice)), &mut self.data_plane) {
                    (Some(PolicyChoice::Queue(policy)), _) => {
                        routes.queues.set_discipline(policy, choice, tasks, setup, timeline.now)
                    }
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

        routes.queues.wake_all(timeline);
    }

    /// Returns the loads of all workers that get tasks, as the latest leader knows them.
    pub fn worker_loads(&self, setup: &Setup) -> Vec<ReplicaLoad> {
        let workers = self.shown_dispatcher().nodes.iter().filter(|node| node.up);
        workers
            .map(|node| ReplicaLoad {
                host: (node.id, None),
                tasks: self.routed_load(node.id, setup).unwrap_or(node.active),
                capacity: node.capacity,
            })
            .collect()
    }

    /// Returns the loads of the replicas of `tier` that get tasks, or none without a leader.
    pub fn tier_loads(
        &mut self,
        tier: usize,
        routes: &Routes,
        workers: &Workers,
        extensions: &Extensions,
        setup: &Setup,
    ) -> Vec<ReplicaLoad> {
        let mut loads = Vec::new();
        let group = routes.group_of_tier[tier];
        if let Some(control) = self.serving_control()
            && let Some(list) =
                self.update_candidates(control, group, routes, workers, extensions, setup)
        {
            for (state, candidate) in list.table.iter().zip(&list.candidates) {
                if state.up {
                    let host = candidate.host;
                    loads.push(ReplicaLoad { host, tasks: state.active, capacity: state.capacity });
                }
            }
        }
        loads
    }

    /// Lets an ejected worker or a spare get tasks again.
    pub fn readmit_worker(
        &mut self,
        node: NodeId,
        routes: &mut Routes,
        stats: &mut Statistics,
        timeline: &mut Timeline,
    ) {
        stats.counts.last_change_at = timeline.now;
        for control in &mut self.nodes {
            control.dispatcher.readmit(node, &control.ledger);
        }
        if let Some((dispatcher, ledger)) = self.data_plane_and_ledger() {
            dispatcher.readmit(node, ledger);
        }
        routes.queues.wake_all(timeline);
    }
}

impl Routes {
    /// Returns whether the run has calls or shared queues.
    #[inline]
    pub(super) fn has_direct_routes(&self, setup: &Setup) -> bool {
        setup.has_calls || !self.queues.is_empty()
    }
}

impl Routing<'_> {
    /// Updates the data plane for a command that is applied for the first time.
    #[inline]
    pub fn update_data_plane(&mut self, command: &Command) {
        if let Command::NodeDown { .. } | Command::NodeUp { .. } | Command::Container(_) = command {
            self.extensions.review_units_soon(self.timeline);
        }

        match *command {
            Command::Submit { .. } | Command::Register { .. } | Command::Write { .. } => {}
            Command::Assign { task, .. }
            | Command::Finish { task, .. }
            | Command::Return { task, .. }
            | Command::Requeue { task, .. }
            | Command::Reject { task } => {
                if self.control_plane.data_plane.is_some() {
                    self.control_plane.mirror_task(
                        task,
                        command,
                        self.routes,
                        self.tasks,
                        self.active_policies,
                        self.timeline,
                    );
                }
            }
            _ => self.control_plane.mirror_cluster(
                command,
                self.routes,
                self.tasks,
                self.workers,
                self.active_policies,
                self.setup,
                self.timeline,
            ),
        }
    }
}
