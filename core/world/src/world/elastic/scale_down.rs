//! Scale-down of node pools: a node is drained, and removed once it is empty.
//!
//! [`switchyard_policies::scale::unneeded`] decides when a node is unneeded, and a trial run of the
//! scheduler decides whether its containers fit elsewhere. A node stays while a disruption budget
//! allows no eviction from it. Tasks are not moved, but finish where they are. Consolidation
//! follows Karpenter: a node whose containers fit elsewhere is removed however full it is.
//! Otherwise one or several nodes are replaced by a single cheaper node, which joins before they
//! are drained.

use super::Elastic;
use super::pools::{PendingDemand, PoolNode, Retiring, node_price, pack_into_pool};
use crate::ledger::{Command, ContainerCommand, ContainerRecord, Ledger};
use crate::world::World;
use crate::world::containers::services::Services;
use crate::world::context::{Context, ReadContext, context, read_context};
use crate::world::setup::Setup;
use crate::world::workers::table::Workers;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{NodeId, ReplicaId, Seq, ServiceId};
use switchyard_base::order::sort_by_key;
use switchyard_policies::scale::unneeded::{self, ScaleDownRule};
use switchyard_scenario::{Input, NodeScaling};
use switchyard_trace::trace::{AnySink, RetirementReason, ScalingEvent};

/// The time after which a drain is abandoned if containers or shards remain.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(600);
/// The maximum number of nodes for which one iteration does a trial run of the scheduler.
const MAX_TRIAL_RUNS: usize = 30;

impl World {
    /// Retires the unneeded pool nodes, or else orders a cheaper replacement. `control` is the
    /// control node that decides.
    pub(super) fn shrink_pools(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let elastic = self.extensions.expect_elastic();
        let NodeScaling {
            threshold,
            unneeded: unneeded_time,
            delay_after_add,
            consolidate,
            at_once: max_leaving_share,
            ..
        } = elastic.spec.nodes;
        let rule = ScaleDownRule { threshold, unneeded: unneeded_time, delay_after_add };
        let last_add = elastic.pools.last_scale_up;
        let mut leaving: Vec<_> = elastic
            .pool_members(&self.workers)
            .filter(|member| member.retiring.is_some())
            .map(|member| member.node)
            .collect();
        let max_leaving = (elastic.pool_members(&self.workers).count() as f64 * max_leaving_share)
            .ceil() as usize;
        let is_settled = elastic.pools.pending_node_orders.is_empty();

        let mut trials = 0;
        let mut replaceable = Vec::new();
        for index in 0..elastic.pools.members.len() {
            let elastic = self.extensions.expect_elastic();
            let mut member = elastic.pools.members[index];
            if member.retiring.is_some() || self.workers[member.node].removed {
                continue;
            }

            let is_consolidated =
                consolidate && !self.workers.has_tasks_outside_containers(member.node);
            let utilisation =
                if is_consolidated { f64::MIN } else { self.workers.requested_share(member.node) };
            // The ledger is the control plane's replicated record of nodes and containers.
            let may_leave = elastic.may_leave(
                &[member],
                leaving.len(),
                self.control_plane.ledger(),
                &self.workers,
                &self.setup,
            );
            let mut fits_elsewhere = || {
                trials += 1;
                trials <= MAX_TRIAL_RUNS
                    && self
                        .containers
                        .unplaced_services(
                            control,
                            &[&leaving[..], &[member.node]].concat(),
                            &read_context!(self),
                        )
                        .is_empty()
            };
            let is_movable = || {
                may_leave
                    && (!has_containers(member.node, self.control_plane.ledger(), &self.setup)
                        || fits_elsewhere())
            };
            let should_retire = rule.check_removable(
                &mut member.unneeded,
                (self.timeline.now, last_add),
                utilisation,
                is_movable,
            );
            self.extensions.expect_elastic_mut().pools.members[index] = member;

            if should_retire && is_settled && leaving.len() < max_leaving {
                leaving.push(member.node);
                self.retire_pool_node(member.node, RetirementReason::Unneeded, None, sink);
            } else if is_consolidated && may_leave {
                replaceable.push(member);
            }
        }

        if is_settled
            && leaving.is_empty()
            && max_leaving > 0
            && rule.is_cooldown_over(self.timeline.now, last_add)
        {
            self.extensions.expect_elastic_mut().order_replacement(
                control,
                replaceable,
                max_leaving,
                &self.containers,
                &mut context!(self),
                sink,
            );
        }
    }

    /// Starts draining a pool node for removal. Only a spot termination notice overrides an earlier
    /// reason.
    pub(super) fn retire_pool_node(
        &mut self,
        node: NodeId,
        reason: RetirementReason,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let is_new = |member: &PoolNode| {
            member.node == node
                && (member.retiring.is_none() || reason == RetirementReason::SpotNotice)
        };
        let elastic = self.extensions.expect_elastic_mut();
        if elastic.pool_members(&self.workers).any(is_new) {
            let cause = self.timeline.emit_scaling_event(
                sink,
                cause,
                ScalingEvent::NodeRetiring { node, reason },
                &self.control_plane,
            );
            elastic.pool_member(node).retiring =
                Some(Retiring { since: self.timeline.now, reason, cause });
            self.cordon(node, true, cause, sink);
        }
    }

    fn cordon(&mut self, node: NodeId, drain: bool, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        if self.containers.has_request_numbers_left() {
            let request_number = self.containers.next_request_number();
            self.propose_for_input(
                Command::Container(ContainerCommand::Cordon { node, drain, order: request_number }),
                cause,
                sink,
            );
        }
    }

    /// Removes the retiring nodes that are drained, and returns those whose drain has timed out to
    /// service, unless they retire because of a spot notice.
    pub(super) fn finish_retirements(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        for index in 0..self.extensions.expect_elastic().pools.members.len() {
            let PoolNode { node, retiring: Some(Retiring { since, reason, cause }), .. } =
                self.extensions.expect_elastic().pools.members[index]
            else {
                continue;
            };
            if self.workers[node].removed {
                continue;
            }

            let is_cleared = self.control_plane.ledger().node(node).cordoned
                && !has_containers(node, self.control_plane.ledger(), &self.setup)
                && !self.extensions.expect_elastic().has_shards(node);
            if is_cleared && !self.control_plane.has_assigned_tasks(control, node, &self.setup) {
                self.remove_pool_node(node, sink);
            } else if !is_cleared
                && reason != RetirementReason::SpotNotice
                && self.timeline.now.since(since) >= DRAIN_TIMEOUT
            {
                let member = self.extensions.expect_elastic_mut().pool_member(node);
                member.retiring = None;
                member.unneeded = Default::default();
                let cause = self.timeline.emit_scaling_event(
                    sink,
                    cause,
                    ScalingEvent::NodeKept { node },
                    &self.control_plane,
                );
                self.cordon(node, false, cause, sink);
            }
        }
    }

    #[inline(never)]
    pub(in crate::world) fn remove_pool_node(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        let elastic = self.extensions.expect_elastic_mut();
        let member = elastic.pool_members(&self.workers).find(|member| member.node == node);
        let Some(Retiring { reason, cause, .. }) = member.and_then(|member| member.retiring) else {
            return;
        };

        let metrics = &mut elastic.pools.metrics;
        *match reason {
            RetirementReason::Unneeded => &mut metrics.removed,
            RetirementReason::Replaced => &mut metrics.replaced,
            RetirementReason::SpotNotice => &mut metrics.reclaimed,
        } += 1;
        self.on_input(&Input::RemoveNode(self.node_name(node)), cause, sink);
    }
}

impl Elastic {
    /// Returns whether pool minimums, disruption budgets and shard replication allow removing
    /// `set`, while `leaving` other nodes are already retiring.
    fn may_leave(
        &self,
        set: &[PoolNode],
        leaving: usize,
        ledger: &Ledger,
        workers: &Workers,
        setup: &Setup,
    ) -> bool {
        let containers = ledger.containers();
        let is_protected = |record: &ContainerRecord| {
            setup.services[record.service.index()].spec.budget.is_some_and(|budget| {
                let ready = containers
                    .iter()
                    .filter(|(_, other)| other.service == record.service && other.is_ready());
                ready.count()
                    <= budget
                        .min_ready(containers.services()[record.service.index()].replicas)
                        .into()
            })
        };
        let is_removable = |member: &PoolNode| {
            let removed_from_pool = set.iter().filter(|other| other.pool == member.pool).count();
            self.pool_size(member.pool, workers)
                >= removed_from_pool + usize::from(self.spec.pools[member.pool].min)
                && !movable_on(member.node, ledger, setup).any(is_protected)
        };
        set.iter().all(is_removable)
            && self.shard_store.as_ref().is_none_or(|store| store.can_spare(set.len() + leaving))
    }

    fn pool_member(&mut self, node: NodeId) -> &mut PoolNode {
        self.pools
            .members
            .iter_mut()
            .find(|member| member.node == node)
            .expect("a retiring node belongs to a pool")
    }

    /// Orders one cheaper node, if there is one, for up to `max_leaving` of the `replaceable` ones.
    fn order_replacement(
        &mut self,
        control: ReplicaId,
        mut replaceable: Vec<PoolNode>,
        max_leaving: usize,
        services: &Services,
        cx: &mut Context<'_>,
        sink: &mut AnySink<'_>,
    ) {
        sort_by_key(&mut replaceable, |member| {
            ((cx.workers.requested_share(member.node) * 1e6) as u64, 0)
        });
        let multi_node_sets = (2..=replaceable.len().min(max_leaving).min(MAX_TRIAL_RUNS))
            .rev()
            .map(|count| &replaceable[..count]);
        let mut sets = multi_node_sets.chain(replaceable.chunks(1).take(MAX_TRIAL_RUNS));

        if let Some((pool, replaces)) =
            sets.find_map(|set| self.replacement(control, set, services, &read_context!(cx)))
        {
            let order = ScalingEvent::ReplacementOrdered {
                pool: pool as u8,
                replaces: replaces.len() as u16,
            };
            let cause = cx.timeline.emit_scaling_event(sink, None, order, cx.control_plane);
            self.provision(pool, replaces, cause, cx.timeline);
        }
    }

    /// Finds the cheapest pool in which one node can hold the containers of `set` that fit on no
    /// other node. Returns that pool and the nodes of `set`, if the new node costs less than they
    /// do together.
    fn replacement(
        &self,
        control: ReplicaId,
        set: &[PoolNode],
        services: &Services,
        cx: &ReadContext<'_>,
    ) -> Option<(usize, Vec<NodeId>)> {
        let pools = &self.spec.pools;
        let nodes = set.iter().map(|member| member.node).collect::<Vec<_>>();
        let mut best_pool = None;
        let mut best_price = set.iter().map(|member| node_price(&pools[member.pool])).sum::<f64>();
        if !self.may_leave(set, 0, cx.control_plane.ledger(), cx.workers, cx.setup)
            || pools.iter().all(|pool| node_price(pool) >= best_price)
        {
            return None;
        }

        let pending = |service: ServiceId| PendingDemand {
            service: Some(service),
            demand: cx.setup.services[service.index()].demand,
            count: 1,
        };
        let unplaced_services: Vec<_> =
            services.unplaced_services(control, &nodes, cx).into_iter().map(pending).collect();

        for (index, pool) in pools.iter().enumerate() {
            let packing = pack_into_pool(
                pool,
                self.pool_headroom(index, cx.workers).min(1),
                &mut unplaced_services.clone(),
                cx.setup,
            );
            if packing.node_count() == 1
                && packing.pod_count() == unplaced_services.len() as u64
                && node_price(pool) < best_price
            {
                best_pool = Some(index);
                best_price = node_price(pool);
            }
        }
        Some((best_pool?, nodes))
    }
}

impl Workers {
    fn requested_share(&self, node: NodeId) -> f64 {
        let worker = &self[node];
        let capacity = worker.host_server.capacity;
        let free = worker.host_server.free;
        unneeded::utilisation(
            [
                [worker.host_server.cpu_in_use(), capacity.cpu],
                [capacity.memory - free.memory, capacity.memory],
            ]
            .map(|pair| pair.map(f64::from)),
        )
    }
}

/// Returns the containers that draining `node` would move.
fn movable_on<'a>(
    node: NodeId,
    ledger: &'a Ledger,
    setup: &Setup,
) -> impl Iterator<Item = &'a ContainerRecord> {
    let records = ledger.containers().iter().map(|(_, record)| record);
    records.filter(move |record| {
        record.occupied_node() == Some(node) && !setup.services[record.service.index()].is_daemon()
    })
}

pub(super) fn has_containers(node: NodeId, ledger: &Ledger, setup: &Setup) -> bool {
    movable_on(node, ledger, setup).next().is_some()
}
