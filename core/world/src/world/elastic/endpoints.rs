//! Endpoints: the containers of a service, as the load balancer's candidates for the requests of
//! the task class that it serves.
//!
//! Balancers remember candidates by index and hash them by name. So a container keeps its entry for
//! as long as it stays on its node, and the first entry of a node has that node's name: `w1`, then
//! `w1#2`.

use super::Elastic;
use crate::ledger::Ledger;
use crate::stats::Gauge;
use crate::world::clients::source::Tasks;
use crate::world::extensions::Extensions;
use crate::world::scheduler::dispatcher::Dispatcher;
use crate::world::scheduler::nodes::combine_resources;
use crate::world::scheduler::route::Host;
use crate::world::setup::{Setup, to_thousandths};
use crate::world::timeline::Timeline;
use crate::world::workers::table::Workers;
use std::collections::BTreeSet;
use std::sync::Arc;
use switchyard_base::clock::Time;
use switchyard_base::ids::{ClassId, ContainerId, NodeId, Resources, ServiceId, TaskId};
use switchyard_base::order::CollectOrdered as _;
use switchyard_policies::balance::NodeState;

#[derive(Clone)]
pub(in crate::world) struct Endpoints {
    pub service: ServiceId,
    pub(super) class: ClassId,
    /// A container's limits, or else its requests.
    size: Resources,
    /// The largest resource demand of any request in the class.
    request_max: Resources,
    entries: Vec<Endpoint>,
    /// The number of nodes for which a first entry has been created.
    node_count: usize,
    /// The number of requests that are recorded in the ledger (the control plane's replicated
    /// state) and have not ended.
    pub backlog: Gauge,
}

#[derive(Clone)]
pub(super) struct Endpoint {
    pub node: NodeId,
    name: Arc<str>,
    /// The container behind the entry; `None` while the entry is vacant.
    pub container: Option<ContainerId>,
    is_ready: bool,
    /// The time at which the container became ready; `None` if it was ready before the run began.
    pub ready_since: Option<Time>,
}

impl Endpoint {
    fn vacant(node: NodeId, name: Arc<str>) -> Self {
        Self { node, name, container: None, is_ready: false, ready_since: None }
    }
}

impl Endpoints {
    fn new(setup: &Setup, service: ServiceId, class: ClassId) -> Self {
        let generated = setup.sources.iter().map(|source| (source.class, source.attributes));
        let listed = setup
            .sources
            .iter()
            .flat_map(|source| &source.listed_tasks)
            .map(|task| (task.class, task.attributes));
        let demands = generated
            .chain(listed)
            .filter(|(task_class, _)| *task_class == class)
            .map(|(_, attributes)| attributes.demand);
        let request_max = demands.fold(Resources::default(), |request_max, demand| {
            combine_resources(&request_max, &demand, u32::max)
        });
        let limits = &setup.services[service.index()].spec.limits;
        let requests = setup.services[service.index()].demand;
        // A container that specifies no memory or disk is limited only by its node.
        let effective_limit = |limit: Option<f64>, request| {
            limit.map_or(if request > 0 { request } else { u32::MAX }, to_thousandths)
        };
        let memory = effective_limit(limits.memory, requests.memory);
        let disk = effective_limit(limits.disk, requests.disk);
        let size = Resources { cpu: limits.cpu.map_or(requests.cpu, to_thousandths), memory, disk };
        Self {
            service,
            class,
            size,
            request_max,
            entries: Vec::new(),
            node_count: 0,
            backlog: Gauge::default(),
        }
    }

    /// Returns the capacity for requests of a replica on a node with the resources `node`. Any
    /// single request fits in it.
    pub fn capacity_on(&self, node: &Resources) -> Resources {
        combine_resources(
            &combine_resources(&self.size, node, u32::min),
            &self.request_max,
            u32::max,
        )
    }

    pub(super) fn ready(&self) -> impl Iterator<Item = &Endpoint> {
        self.entries.iter().filter(|entry| entry.is_ready)
    }

    fn sync(&mut self, ledger: &Ledger, workers: &Workers, timeline: &Timeline) {
        let containers = ledger.containers();
        for (node, worker) in (0..).map(NodeId).zip(workers.iter()).skip(self.node_count) {
            self.entries.push(Endpoint::vacant(node, worker.name.clone()));
        }
        self.node_count = workers.len();
        for Endpoint { node, container, .. } in &mut self.entries {
            container.take_if(|id| {
                containers.get(*id).is_none_or(|record| {
                    record.occupied_node() != Some(*node) || record.stop.is_some()
                })
            });
        }
        let registered: BTreeSet<_> =
            self.entries.iter().filter_map(|entry| entry.container).collect_ordered();
        for (id, record) in
            containers.iter().filter(|(id, record)| record.is_ready() && !registered.contains(id))
        {
            if let Some(node) = record.node.filter(|_| record.service == self.service) {
                let entry = self.vacant_on(workers, node);
                entry.container = Some(id);
                entry.is_ready = false;
            }
        }
        for entry in &mut self.entries {
            let is_ready = entry
                .container
                .and_then(|id| containers.get(id))
                .is_some_and(|record| record.is_ready());
            if !std::mem::replace(&mut entry.is_ready, is_ready) {
                entry.ready_since = (timeline.steps > 0).then_some(timeline.now);
            }
        }
    }

    /// Returns a vacant entry for `node`, creating one if necessary. Entries of removed nodes are
    /// reused, which bounds their number.
    fn vacant_on(&mut self, workers: &Workers, node: NodeId) -> &mut Endpoint {
        let vacant = |predicate: &dyn Fn(NodeId) -> bool| {
            self.entries.iter().position(|entry| entry.container.is_none() && predicate(entry.node))
        };
        if let Some(index) = vacant(&|other| other == node) {
            return &mut self.entries[index];
        }
        let is_full = self.entries.len() >= usize::from(u16::MAX / 2);
        let index =
            vacant(&|other| is_full || workers[other].removed).unwrap_or(self.entries.len());
        let number = self.entries.iter().filter(|entry| entry.node == node).count() + 1;
        let entry = Endpoint::vacant(node, format!("{}#{number}", workers.name_of(node)).into());
        match self.entries.get_mut(index) {
            Some(old) => *old = entry,
            None => self.entries.push(entry),
        }
        &mut self.entries[index]
    }

    pub(super) fn from_names(service: &str, class: &str, setup: &Setup) -> Option<Endpoints> {
        Some(Endpoints::new(
            setup,
            setup.service_by_name(service).ok()?,
            setup.class_by_name(class)?,
        ))
    }

    /// Returns the endpoints as candidates for a load balancer, and the host (node and container)
    /// of each. As in Kubernetes, a container on a cordoned node keeps serving.
    pub fn candidates(
        &self,
        dispatcher: &Dispatcher,
        extensions: &Extensions,
    ) -> (Vec<NodeState>, Vec<Host>) {
        let candidate = |(id, entry): (NodeId, &Endpoint)| {
            let host = (entry.node, entry.container);
            let name = entry.name.clone();
            let Some(node) = dispatcher.nodes.get(entry.node.index()) else {
                return (
                    NodeState { removed: true, up: false, ..NodeState::idle(id, name, 1) },
                    host,
                );
            };
            let removed = node.removed || entry.container.is_none();
            let is_down = dispatcher.liveness[node.id.index()].suspected;
            let up =
                entry.is_ready && !removed && !is_down && !extensions.is_ejected_or_spare(node.id);
            // The tasks and the work that the dispatcher has routed to this container.
            let (active, backlog) = dispatcher.routed.load(host);
            let capacity = self.capacity_on(&node.capacity);
            (
                NodeState {
                    id,
                    name,
                    removed,
                    up,
                    active,
                    backlog,
                    capacity,
                    free: capacity,
                    ..*node
                },
                host,
            )
        };
        (0..).map(NodeId).zip(&self.entries).map(candidate).unzip()
    }
}

// `Elastic` holds the autoscalers with their endpoints, and the `fixed_endpoints` of services
// without one.
impl Elastic {
    fn endpoints_mut(&mut self, class: ClassId) -> Option<&mut Endpoints> {
        let scaled = self.scalers.iter_mut().map(|scaler| &mut scaler.endpoints);
        scaled.chain(&mut self.fixed_endpoints).find(|endpoints| endpoints.class == class)
    }

    /// Updates the endpoints to match the containers that are ready according to the ledger.
    pub(super) fn sync_endpoints(
        &mut self,
        ledger: &Ledger,
        workers: &Workers,
        timeline: &Timeline,
    ) {
        let scaled = self.scalers.iter_mut().map(|scaler| &mut scaler.endpoints);
        for endpoints in scaled.chain(&mut self.fixed_endpoints) {
            endpoints.sync(ledger, workers, timeline);
        }
    }

    /// Adds `change` to the backlog of the service of `task`: 1 when the task is recorded, and -1
    /// when it ends.
    pub(super) fn adjust_backlog(
        &mut self,
        task: TaskId,
        change: i32,
        workers: &Workers,
        tasks: &mut Tasks,
        now: Time,
    ) {
        let Some(task) = tasks.get_mut(task) else { return };
        let Some(endpoints) = self.endpoints_mut(task.class) else { return };
        endpoints.backlog.set(now, endpoints.backlog.count.saturating_add_signed(change));
        // An input may submit a request that needs more than a replica has. Cap its demand at one
        // whole replica.
        if !endpoints.request_max.fits(&task.attributes.demand) {
            // `host_server` has the worker's whole capacity.
            let capacities =
                workers.iter().map(|worker| endpoints.capacity_on(&worker.host_server.capacity));
            task.attributes.demand = capacities.fold(task.attributes.demand, |demand, capacity| {
                combine_resources(&demand, &capacity, u32::min)
            });
        }
    }
}

// `Extensions` holds the state of the world's optional features, including `Elastic`.
impl Extensions {
    fn all_endpoints(&self) -> impl Iterator<Item = &Endpoints> {
        let fixed = self.elastic().map(|elastic| &elastic.fixed_endpoints);
        self.scalers().iter().map(|scaler| &scaler.endpoints).chain(fixed.into_iter().flatten())
    }

    pub fn class_endpoints(&self, class: ClassId) -> Option<&Endpoints> {
        self.all_endpoints().find(|endpoints| endpoints.class == class)
    }

    pub fn task_endpoints(&self, task: TaskId, tasks: &Tasks) -> Option<&Endpoints> {
        self.class_endpoints(tasks.class_of(task)?)
    }

    /// Returns whether `task` is a request, that is, a task that a container serves.
    pub fn is_request(&self, task: TaskId, tasks: &Tasks) -> bool {
        self.task_endpoints(task, tasks).is_some()
    }

    /// Returns whether `task` is a request whose service has no ready container.
    pub fn lacks_replicas(&self, task: TaskId, tasks: &Tasks) -> bool {
        self.task_endpoints(task, tasks).is_some_and(|endpoints| endpoints.ready().next().is_none())
    }

    /// Returns the name of the service that serves `task`, and the nodes of its ready containers.
    pub fn serving_nodes<'a>(
        &self,
        task: TaskId,
        tasks: &Tasks,
        setup: &'a Setup,
    ) -> Option<(&'a str, Vec<NodeId>)> {
        let endpoints = self.task_endpoints(task, tasks)?;
        Some((
            &setup.services[endpoints.service.index()].spec.name,
            endpoints.ready().map(|entry| entry.node).collect(),
        ))
    }

    /// Returns the number of recorded requests that are neither running nor in I/O, for one class
    /// or, with `None`, for all.
    pub fn waiting_requests(&self, class: Option<ClassId>, workers: &Workers) -> u32 {
        let waiting = |endpoints: &Endpoints| {
            let replicas = workers.iter().flat_map(|worker| &worker.replicas);
            let servers = replicas
                .filter(|replica| replica.service == endpoints.service)
                .map(|replica| &replica.server);
            // A task in a context switch is in `running`, but has not started yet.
            let busy: usize = servers
                .map(|server| server.running.len() - server.switches.len() + server.blocked.len())
                .sum();
            endpoints.backlog.count.saturating_sub(busy as u32)
        };
        self.all_endpoints()
            .filter(|endpoints| class.is_none_or(|class| class == endpoints.class))
            .map(waiting)
            .sum()
    }
}
