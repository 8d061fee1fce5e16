//! Scale-down of node pools: a node is drained, and removed once it is empty.
//!
//! [`switchyard_policies::scale::unneeded`] decides when a node is unneeded, and a trial run of the
//! scheduler decides whether its containers fit elsewhere. A node stays while a disruption budget
//! allows no eviction from it. Tasks are not moved, but finish where they are. Consolidation
//! follows Karpenter: a node whose containers fit elsewhere is removed however full it is.
//! Otherwise one or several nodes are replaced by a single cheaper node, which joins before they
//! are drained.

use super::pools::{PendingDemand, PoolNode, Retiring, node_price};
use super::state;
use crate::ledger::{Command, ContainerCommand, ContainerRecord};
use crate::world::World;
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
    pub(super) fn shrink_pools(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let NodeScaling {
            threshold,
            unneeded,
            delay_after_add,
            consolidate,
            at_once: max_leaving_share,
            ..
        } = self.elastic().spec.nodes;
        let rule = ScaleDownRule { threshold, unneeded, delay_after_add };
        let last_add = self.elastic().pools.last_add;
        let mut leaving: Vec<_> = self
            .pool_members()
            .filter(|member| member.retiring.is_some())
            .map(|member| member.node)
            .collect();
        let max_leaving = (self.pool_members().count() as f64 * max_leaving_share).ceil() as usize;
        let is_settled = self.elastic().pools.orders.is_empty();
        let mut trials = 0;
        let mut replaceable = Vec::new();
        for index in 0..self.elastic().pools.members.len() {
            let mut member = self.elastic().pools.members[index];
            if member.retiring.is_some() || self.workers[member.node.index()].removed {
                continue;
            }
            let is_consolidated = consolidate && !self.has_tasks_outside_containers(member.node);
            let utilisation =
                if is_consolidated { f64::MIN } else { self.requested_share(member.node) };
            let may_leave = self.may_leave(&[member], leaving.len());
            let mut fits_elsewhere = || {
                trials += 1;
                trials <= MAX_TRIAL_RUNS
                    && self
                        .unplaced_services(control, &[&leaving[..], &[member.node]].concat())
                        .is_empty()
            };
            let is_movable =
                || may_leave && (!self.has_containers(member.node) || fits_elsewhere());
            let should_retire = rule.check_removable(
                &mut member.unneeded,
                (self.now, last_add),
                utilisation,
                is_movable,
            );
            state!(self).pools.members[index] = member;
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
            && rule.is_cooldown_over(self.now, last_add)
        {
            sort_by_key(&mut replaceable, |member| {
                ((self.requested_share(member.node) * 1e6) as u64, 0)
            });
            let multi_node_sets = (2..=replaceable.len().min(max_leaving).min(MAX_TRIAL_RUNS))
                .rev()
                .map(|count| &replaceable[..count]);
            let mut sets = multi_node_sets.chain(replaceable.chunks(1).take(MAX_TRIAL_RUNS));
            if let Some((pool, replaces)) = sets.find_map(|set| self.replacement(control, set)) {
                let order = ScalingEvent::ReplacementOrdered {
                    pool: pool as u8,
                    replaces: replaces.len() as u16,
                };
                let cause = self.emit_control_adjustment(sink, None, order);
                self.provision(pool, replaces, cause);
            }
        }
    }

    /// Finds the cheapest pool in which one node can hold the containers of `set` that fit on no
    /// other node. Returns that pool and the nodes of `set`, if the new node costs less than they
    /// do together.
    fn replacement(&self, control: ReplicaId, set: &[PoolNode]) -> Option<(usize, Vec<NodeId>)> {
        let pools = &self.elastic().spec.pools;
        let nodes = set.iter().map(|member| member.node).collect::<Vec<_>>();
        let mut best_pool = None;
        let mut best_price = set.iter().map(|member| node_price(&pools[member.pool])).sum::<f64>();
        if !self.may_leave(set, 0) || pools.iter().all(|pool| node_price(pool) >= best_price) {
            return None;
        }
        let pending = |service: ServiceId| PendingDemand {
            service: Some(service),
            demand: self.setup.services[service.index()].demand,
            count: 1,
        };
        let unplaced_services: Vec<_> =
            self.unplaced_services(control, &nodes).into_iter().map(pending).collect();
        for (index, pool) in pools.iter().enumerate() {
            let packing = self.pack_into_pool(
                pool,
                self.pool_headroom(index).min(1),
                &mut unplaced_services.clone(),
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

    /// Returns whether pool minimums, disruption budgets and shard replication allow removing
    /// `set`, while `leaving` other nodes are already retiring.
    fn may_leave(&self, set: &[PoolNode], leaving: usize) -> bool {
        let containers = self.ledger().containers();
        let is_protected = |record: &ContainerRecord| {
            self.setup.services[record.service.index()].spec.budget.is_some_and(|budget| {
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
            self.pool_size(member.pool)
                >= removed_from_pool + usize::from(self.elastic().spec.pools[member.pool].min)
                && !self.movable_on(member.node).any(is_protected)
        };
        set.iter().all(is_removable)
            && self
                .elastic()
                .store
                .as_ref()
                .is_none_or(|store| store.can_spare(set.len() + leaving))
    }

    /// Returns the containers that draining `node` would move.
    fn movable_on(&self, node: NodeId) -> impl Iterator<Item = &ContainerRecord> {
        let records = self.ledger().containers().iter().map(|(_, record)| record);
        records.filter(move |record| {
            record.occupied_node() == Some(node)
                && !self.setup.services[record.service.index()].is_daemon()
        })
    }

    pub(super) fn has_containers(&self, node: NodeId) -> bool {
        self.movable_on(node).next().is_some()
    }

    pub(super) fn has_assigned_tasks(&self, control: ReplicaId, node: NodeId) -> bool {
        self.control_nodes[control.index()]
            .dispatcher
            .nodes
            .get(node.index())
            .is_some_and(|state| state.active > 0)
    }

    /// Returns whether `node` has tasks that run outside containers.
    fn has_tasks_outside_containers(&self, node: NodeId) -> bool {
        self.workers[node.index()].host_server.has_tasks()
    }

    fn requested_share(&self, node: NodeId) -> f64 {
        let worker = &self.workers[node.index()];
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
        if self.pool_members().any(is_new) {
            let cause = self.emit_control_adjustment(
                sink,
                cause,
                ScalingEvent::NodeRetiring { node, reason },
            );
            self.pool_member(node).retiring = Some(Retiring { since: self.now, reason, cause });
            self.cordon(node, true, cause, sink);
        }
    }

    fn pool_member(&mut self, node: NodeId) -> &mut PoolNode {
        state!(self)
            .pools
            .members
            .iter_mut()
            .find(|member| member.node == node)
            .expect("only members retire")
    }

    fn cordon(&mut self, node: NodeId, drain: bool, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        if self.services.has_request_numbers_left() {
            let order = self.services.next_request_number();
            self.propose_for_input(
                Command::Container(ContainerCommand::Cordon { node, drain, order }),
                cause,
                sink,
            );
        }
    }

    /// Removes the retiring nodes that are drained, and returns those whose drain has timed out to
    /// service.
    pub(super) fn finish_retirements(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        for index in 0..self.elastic().pools.members.len() {
            let PoolNode { node, retiring: Some(Retiring { since, reason, cause }), .. } =
                self.elastic().pools.members[index]
            else {
                continue;
            };
            if self.workers[node.index()].removed {
                continue;
            }
            let is_cleared = self.ledger().node(node).cordoned
                && !self.has_containers(node)
                && !self.has_shards(node);
            if is_cleared && !self.has_assigned_tasks(control, node) {
                self.remove_pool_node(node, sink);
            } else if !is_cleared
                && reason != RetirementReason::SpotNotice
                && self.now.since(since) >= DRAIN_TIMEOUT
            {
                let member = self.pool_member(node);
                member.retiring = None;
                member.unneeded = Default::default();
                let cause =
                    self.emit_control_adjustment(sink, cause, ScalingEvent::NodeKept { node });
                self.cordon(node, false, cause, sink);
            }
        }
    }

    pub(super) fn remove_pool_node(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        let member = self.pool_members().find(|member| member.node == node);
        let Some(Retiring { reason, cause, .. }) = member.and_then(|member| member.retiring) else {
            return;
        };
        let metrics = &mut state!(self).pools.metrics;
        *match reason {
            RetirementReason::Unneeded => &mut metrics.removed,
            RetirementReason::Replaced => &mut metrics.replaced,
            RetirementReason::SpotNotice => &mut metrics.reclaimed,
        } += 1;
        self.on_input(&Input::RemoveNode(self.node_name(node)), cause, sink);
    }
}
