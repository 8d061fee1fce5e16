//! Scale-up of node pools: nodes are ordered for pending work, join after their start-up, and may
//! be reclaimed.
//!
//! Pending work consists of containers for which the scheduler found no node, and tasks that wait
//! at the dispatcher for capacity. Nodes that are starting or still empty count as available, or
//! every iteration would order them again. One pool grows per iteration. The estimate considers
//! resources, selectors, node affinity and taints. Containers that stay pending because of
//! inter-pod rules are handled in a later iteration.

use super::Elastic;
use crate::view::PoolMetrics;
use crate::world::clients::keys::KeyTable;
use crate::world::containers::orchestrate::pod;
use crate::world::containers::services::ServiceSetup;
use crate::world::context::{Context, ReadContext, context, read_context};
use crate::world::elastic::scale_down::has_containers;
use crate::world::extensions::Extensions;
use crate::world::scheduler::tiers::Routes;
use crate::world::setup::{Setup, node_capacity};
use crate::world::timeline::Timeline;
use crate::world::workers::table::Workers;
use crate::world::workers::worker::NodeAttributes;
use crate::world::{Timer, World};
use switchyard_algorithms::kube;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, ReplicaId, Resources, Seq, ServiceId, TaskId};
use switchyard_base::rng::Rng;
use switchyard_policies::queue::Item;
use switchyard_policies::scale::expander::{Packing, ScaleUpOption, Size};
use switchyard_policies::scale::unneeded::UnneededSince;
use switchyard_scenario::{Input, NodeSpec, Pool, SCENARIO_NODES_MAX};
use switchyard_trace::trace::{AnySink, RetirementReason, ScalingEvent};

#[derive(Clone)]
pub(super) struct Pools {
    /// Every node that a pool has had.
    pub members: Vec<PoolNode>,
    pub pending_node_orders: Vec<NodeOrder>,
    pub last_scale_up: Option<Time>,
    pub metrics: PoolMetrics,
    rng: Rng,
}

#[derive(Clone, Copy)]
pub(super) struct PoolNode {
    pub node: NodeId,
    pub pool: usize,
    /// The time since which every scale-down check has found the node unneeded.
    pub unneeded: UnneededSince,
    /// The drain in progress, if the node is to be removed.
    pub retiring: Option<Retiring>,
}

/// The drain of a node that is to be removed from its pool.
#[derive(Clone, Copy)]
pub(super) struct Retiring {
    pub since: Time,
    pub reason: RetirementReason,
    /// The event that announced the drain.
    pub cause: Option<Seq>,
}

/// A node that is starting.
#[derive(Clone)]
pub(super) struct NodeOrder {
    pub pool: usize,
    pub due: Time,
    /// The nodes to retire once the new node has joined.
    replaces: Vec<NodeId>,
    /// The event that announced the order.
    cause: Option<Seq>,
}

/// A group of `count` identical pending containers of a service, or of tasks if `service` is
/// `None`.
#[derive(Clone, Copy)]
pub(super) struct PendingDemand {
    pub service: Option<ServiceId>,
    pub demand: Resources,
    pub count: u64,
}

impl Pools {
    pub fn new(seed: u64) -> Self {
        let metrics = PoolMetrics::default();
        let rng = Rng::stream(seed, "pools");
        Self {
            members: Vec::new(),
            pending_node_orders: Vec::new(),
            last_scale_up: None,
            metrics,
            rng,
        }
    }
}

impl World {
    #[inline(never)]
    pub(in crate::world) fn scale_nodes(&mut self, sink: &mut AnySink<'_>) {
        let spec = self.extensions.expect_elastic().spec.clone();
        self.timeline.set_timer_after(spec.nodes.every, Timer::ScaleNodes);

        // Scaling needs an active control node, and sequence numbers for the requests that it
        // makes.
        let Some(control) = self.control_plane.serving_control() else { return };
        if !self.containers.has_request_numbers_left() {
            return;
        }

        self.finish_retirements(control, sink);
        self.extensions.expect_elastic_mut().order_minimum_nodes(&mut context!(self), sink);
        self.extensions.grow_pools(control, &self.routes, &self.keys, &mut context!(self), sink);
        self.shrink_pools(control, sink);
    }

    #[inline(never)]
    pub(in crate::world) fn on_provisioned(&mut self, sink: &mut AnySink<'_>) {
        let elastic = self.extensions.expect_elastic_mut();
        let spec = elastic.spec.clone();
        let node = NodeId(self.workers.len() as u16);
        let pools = &mut elastic.pools;
        let Some(index) =
            pools.pending_node_orders.iter().position(|order| order.due <= self.timeline.now)
        else {
            return;
        };
        let NodeOrder { pool, replaces, cause, .. } = pools.pending_node_orders.remove(index);

        let earlier_count = pools.members.iter().filter(|member| member.pool == pool).count();
        let mut names = (earlier_count + 1..=earlier_count + 1 + SCENARIO_NODES_MAX)
            .map(|number| format!("{}-{number}", spec.pools[pool].name));
        let name = names.find(|name| !self.workers.contains_name(name));
        self.on_input(
            &Input::AddNode(NodeSpec { name, ..spec.pools[pool].node.clone() }),
            cause,
            sink,
        );
        if self.workers.len() == node.index() {
            return;
        }

        self.extensions.expect_elastic_mut().add_pool_node(
            node,
            pool,
            &self.workers,
            &mut self.timeline,
        );
        for old in replaces {
            self.retire_pool_node(old, RetirementReason::Replaced, cause, sink);
        }
    }
}

impl Extensions {
    fn pending_demand(
        &self,
        control: ReplicaId,
        routes: &Routes,
        keys: &KeyTable,
        cx: &ReadContext<'_>,
    ) -> Vec<PendingDemand> {
        let node = &cx.control_plane.nodes[control.index()];
        let mut pending: Vec<PendingDemand> = Vec::new();
        let mut add = |service, demand| match pending.last_mut() {
            Some(last) if (last.service, last.demand) == (service, demand) => last.count += 1,
            _ => pending.push(PendingDemand { service, demand, count: 1 }),
        };

        for container in node.dispatcher.orchestrator.unplaced.keys() {
            let Some(record) = node.ledger.containers().get(*container) else { continue };
            let setup = &cx.setup.services[record.service.index()];
            if !setup.is_daemon() {
                add(Some(record.service), setup.demand);
            }
        }

        // A request waits for a container and a read for its shard: another node helps neither.
        let needs_node = |task: &TaskId| {
            self.shards().is_none_or(|store| store.shard_read_by(*task, cx.tasks, keys).is_none())
                && !self.is_request(*task, cx.tasks)
        };
        // Parked tasks wait at the dispatcher because no node is eligible for them.
        let parked =
            node.dispatcher.parked().filter(needs_node).filter_map(|task| cx.tasks.get(task));
        for task in parked {
            add(None, task.attributes.demand);
        }
        node.dispatcher.central_queue.for_each(&mut |item: &Item| add(None, item.demand));
        for queue in routes.queues.iter() {
            queue.for_each(&mut |item| {
                if needs_node(&item.task) {
                    add(None, item.demand);
                }
            });
        }
        pending
    }

    fn grow_pools(
        &mut self,
        control: ReplicaId,
        routes: &Routes,
        keys: &KeyTable,
        cx: &mut Context<'_>,
        sink: &mut AnySink<'_>,
    ) {
        let elastic = self.expect_elastic();
        let spec = elastic.spec.clone();
        let mut pending = self.pending_demand(control, routes, keys, &read_context!(cx));
        if pending.is_empty() {
            return;
        }

        for (index, pool) in spec.pools.iter().enumerate() {
            let is_spare = |member: &&PoolNode| {
                // The ledger is the control plane's record of nodes, tasks and containers.
                let record = cx.control_plane.ledger().node(member.node);
                let is_open = member.retiring.is_none() && !record.down && !record.cordoned;
                member.pool == index
                    && is_open
                    && !has_containers(member.node, cx.control_plane.ledger(), cx.setup)
                    && !cx.control_plane.has_assigned_tasks(control, member.node, cx.setup)
            };
            pack_into_pool(
                pool,
                elastic.starting_count(index)
                    + elastic.pool_members(cx.workers).filter(is_spare).count(),
                &mut pending,
                cx.setup,
            );
        }

        let offer = |(index, pool): (usize, &Pool)| ScaleUpOption {
            packing: pack_into_pool(
                pool,
                elastic.pool_headroom(index, cx.workers),
                &mut pending.clone(),
                cx.setup,
            ),
            priority: pool.priority,
            price: node_price(pool),
        };
        let offers: Vec<_> = spec.pools.iter().enumerate().map(offer).collect();

        let elastic = self.expect_elastic_mut();
        if let Some(index) = spec.nodes.expander.pick(&offers, &mut elastic.pools.rng) {
            let packing = &offers[index].packing;
            elastic.order_nodes(index, packing.node_count(), packing.pod_count() as u32, cx, sink);
        }
    }
}

impl Elastic {
    /// Returns the pool nodes that are in service.
    pub(super) fn pool_members(&self, workers: &Workers) -> impl Iterator<Item = &PoolNode> {
        self.pools.members.iter().filter(|member| !workers[member.node].removed)
    }

    /// Returns the number of nodes in `pool` that are starting, or in service and not retiring.
    pub(super) fn pool_size(&self, pool: usize, workers: &Workers) -> usize {
        self.pool_members(workers)
            .filter(|member| member.pool == pool && member.retiring.is_none())
            .count()
            + self.starting_count(pool)
    }

    fn starting_count(&self, pool: usize) -> usize {
        self.pools.pending_node_orders.iter().filter(|order| order.pool == pool).count()
    }

    /// Returns the number of nodes that `pool` may still add. Retiring nodes count until they are
    /// removed.
    pub(super) fn pool_headroom(&self, pool: usize, workers: &Workers) -> usize {
        let existing = self.pool_members(workers).filter(|member| member.pool == pool).count()
            + self.starting_count(pool);
        usize::from(self.spec.pools[pool].max).saturating_sub(existing)
    }

    pub(super) fn provision(
        &mut self,
        pool: usize,
        replaces: Vec<NodeId>,
        cause: Option<Seq>,
        timeline: &mut Timeline,
    ) {
        let due = timeline.now + self.spec.pools[pool].startup;
        self.pools.pending_node_orders.push(NodeOrder { pool, due, replaces, cause });
        timeline.set_timer_at(due, Timer::Provisioned);
    }

    /// Orders the nodes that each pool lacks for its minimum size.
    fn order_minimum_nodes(&mut self, cx: &mut Context<'_>, sink: &mut AnySink<'_>) {
        for pool in 0..self.spec.pools.len() {
            let missing = usize::from(self.spec.pools[pool].min)
                .saturating_sub(self.pool_size(pool, cx.workers));
            self.order_nodes(pool, missing, 0, cx, sink);
        }
    }

    /// Provisions up to `nodes` nodes for `pool`. Node IDs are never reused, so pools stop growing
    /// once a run has had [`SCENARIO_NODES_MAX`] nodes.
    fn order_nodes(
        &mut self,
        pool: usize,
        nodes: usize,
        pending: u32,
        cx: &mut Context<'_>,
        sink: &mut AnySink<'_>,
    ) {
        let ids_left = SCENARIO_NODES_MAX
            .saturating_sub(cx.workers.len() + self.pools.pending_node_orders.len());
        let nodes = nodes.min(self.pool_headroom(pool, cx.workers)).min(ids_left) as u16;
        if nodes > 0 {
            let cause = cx.timeline.emit_scaling_event(
                sink,
                None,
                ScalingEvent::NodesOrdered { pool: pool as u8, nodes, pending },
                cx.control_plane,
            );
            for _ in 0..nodes {
                self.provision(pool, Vec::new(), cause, cx.timeline);
            }
        }
    }

    /// Records that `node` has joined `pool`, and draws its lifetime if it is a spot node.
    fn add_pool_node(
        &mut self,
        node: NodeId,
        pool: usize,
        workers: &Workers,
        timeline: &mut Timeline,
    ) {
        let in_service = self.pool_members(workers).count() as u32 + 1;
        let pools = &mut self.pools;
        pools.members.push(PoolNode {
            node,
            pool,
            unneeded: UnneededSince::default(),
            retiring: None,
        });
        pools.last_scale_up = Some(timeline.now);
        pools.metrics.added += 1;
        pools.metrics.peak = pools.metrics.peak.max(in_service);

        if let Some(spot) = self.spec.pools[pool].spot {
            let lifetime = spot.lifetime.0 as f64 * -libm::log(1.0 - pools.rng.next_f64());
            timeline.set_timer_after(Duration(lifetime as u64), Timer::SpotNotice(node));
        }
    }

    /// Returns the period of notice of `node`, if it is a spot node in service.
    pub(super) fn spot_notice(&self, node: NodeId, workers: &Workers) -> Option<Duration> {
        let member = self.pool_members(workers).find(|member| member.node == node)?;
        Some(self.spec.pools[member.pool].spot?.notice)
    }
}

/// Returns the hourly price of one node of `pool`.
pub(super) fn node_price(pool: &Pool) -> f64 {
    pool.node.price.unwrap_or(pool.node.cpu)
}

fn size(resources: Resources) -> Size {
    [resources.cpu, resources.memory, resources.disk].map(u64::from)
}

/// Packs `pending` into at most `max_nodes` empty nodes of `pool`, after subtracting their
/// daemons. Leaves whatever does not fit in `pending`.
pub(super) fn pack_into_pool(
    pool: &Pool,
    max_nodes: usize,
    pending: &mut [PendingDemand],
    setup: &Setup,
) -> Packing {
    let NodeAttributes { labels, taints, extended_resources, .. } =
        NodeAttributes::new(&pool.name, &pool.node);
    let taints = taints.iter().map(pod::kube_taint).collect();
    let node = kube::Node { name: pool.name.clone(), labels, taints, ..kube::Node::default() };
    let suits = |service: &ServiceSetup| {
        let has_enough = |(name, amount)| extended_resources.get(name).unwrap_or(&0) >= amount;
        node.is_eligible_for(&service.pod) && service.extended_demand.iter().all(has_enough)
    };

    let mut free = size(node_capacity(&pool.node));
    for daemon in setup.services.iter().filter(|service| service.is_daemon() && suits(service)) {
        for (amount, demand) in free.iter_mut().zip(size(daemon.demand)) {
            *amount = amount.saturating_sub(demand);
        }
    }

    let mut packing = Packing::new(free, max_nodes);
    for group in pending {
        if group.service.is_none_or(|service| suits(&setup.services[service.index()])) {
            group.count = packing.add(size(group.demand), group.count);
        }
    }
    packing
}
