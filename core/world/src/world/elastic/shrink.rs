//! Scale-down of node pools: a node is drained, and removed once it is empty.
//!
//! [`switchyard_policies::scale::unneeded`] says when; the scheduler itself says whether the containers fit elsewhere. A node stays while a
//! disruption budget allows no eviction from it. Tasks are not moved: they end where they are. Consolidation follows
//! Karpenter: a node whose containers fit elsewhere goes however full it is, and otherwise one or several are replaced by a
//! single node that costs less, which joins before they are drained.

use super::pools::{PendingDemand, PoolNode, price};
use super::state;
use crate::ledger::{Command, ContainerCommand, ContainerRecord};
use crate::world::World;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{NodeId, ReplicaId, Seq, ServiceId};
use switchyard_base::order::sort_by_key;
use switchyard_policies::scale::unneeded::{self, Rule};
use switchyard_scenario::{Input, NodeScaling};
use switchyard_trace::trace::{Adjustment, AnySink, Retirement};

/// A drain that leaves containers or shards for so long is given up.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(600);
/// The most nodes for which one look runs the scheduler.
const TRIALS: usize = 30;

impl World {
    pub(super) fn shrink_pools(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let NodeScaling { threshold, unneeded, delay_after_add, consolidate, at_once, .. } = self.elastic().spec.nodes;
        let rule = Rule { threshold, unneeded, delay_after_add };
        let last_add = self.elastic().pools.last_add;
        let mut leaving: Vec<_> = self.pool_members().filter(|it| it.retiring.is_some()).map(|it| it.node).collect();
        let most = (self.pool_members().count() as f64 * at_once).ceil() as usize;
        let is_settled = self.elastic().pools.orders.is_empty();
        let mut trials = 0;
        let mut needed = Vec::new();
        for place in 0..self.elastic().pools.members.len() {
            let mut member = self.elastic().pools.members[place];
            if member.retiring.is_some() || self.workers[member.node.index()].removed {
                continue;
            }
            let is_consolidated = consolidate && !self.holds_tasks(member.node);
            let utilisation = if is_consolidated { f64::MIN } else { self.requested_share(member.node) };
            let may_leave = self.may_leave(&[member], leaving.len());
            let mut fits_elsewhere = || {
                trials += 1;
                trials <= TRIALS && self.unplaced_services(control, &[&leaving[..], &[member.node]].concat()).is_empty()
            };
            let is_movable = || may_leave && (!self.has_containers(member.node) || fits_elsewhere());
            let goes = rule.observe(&mut member.unneeded, (self.now, last_add), utilisation, is_movable);
            state!(self).pools.members[place] = member;
            if goes && is_settled && leaving.len() < most {
                leaving.push(member.node);
                self.retire(member.node, Retirement::Unneeded, None, sink);
            } else if is_consolidated && may_leave {
                needed.push(member);
            }
        }
        if is_settled && leaving.is_empty() && most > 0 && rule.is_calm(self.now, last_add) {
            sort_by_key(&mut needed, |member| ((self.requested_share(member.node) * 1e6) as u64, 0));
            let several = (2..=needed.len().min(most).min(TRIALS)).rev().map(|count| &needed[..count]);
            let mut sets = several.chain(needed.chunks(1).take(TRIALS));
            if let Some((pool, replaces)) = sets.find_map(|set| self.replacement(control, set)) {
                let order = Adjustment::ReplacementOrdered { pool: pool as u8, replaces: replaces.len() as u16 };
                let cause = self.emit_control_adjustment(sink, None, order);
                self.provision(pool, replaces, cause);
            }
        }
    }

    /// The cheapest pool of which one node holds what the other nodes cannot take of these, if that costs less than they do.
    fn replacement(&self, control: ReplicaId, set: &[PoolNode]) -> Option<(usize, Vec<NodeId>)> {
        let pools = &self.elastic().spec.pools;
        let nodes = set.iter().map(|member| member.node).collect::<Vec<_>>();
        let mut best = (None, set.iter().map(|member| price(&pools[member.pool])).sum::<f64>());
        if !self.may_leave(set, 0) || pools.iter().all(|pool| price(pool) >= best.1) {
            return None;
        }
        let pending = |service: ServiceId| PendingDemand {
            service: Some(service),
            demand: self.setup.services[service.index()].demand,
            count: 1,
        };
        let unplaced_services: Vec<_> = self.unplaced_services(control, &nodes).into_iter().map(pending).collect();
        for (place, pool) in pools.iter().enumerate() {
            let packing = self.pack(pool, self.pool_headroom(place).min(1), &mut unplaced_services.clone());
            if packing.nodes() == 1 && packing.pods() == unplaced_services.len() as u64 && price(pool) < best.1 {
                best = (Some(place), price(pool));
            }
        }
        Some((best.0?, nodes))
    }

    /// Whether minimums, disruption budgets and the replicas of data let these nodes go, beside so many that are leaving.
    fn may_leave(&self, set: &[PoolNode], leaving: usize) -> bool {
        let containers = self.ledger().containers();
        let is_protected = |record: &ContainerRecord| {
            self.setup.services[record.service.index()].spec.budget.is_some_and(|budget| {
                let ready = containers.iter().filter(|(_, other)| other.service == record.service && other.is_ready());
                ready.count() <= budget.must_stay(containers.services()[record.service.index()].replicas).into()
            })
        };
        let is_free = |member: &PoolNode| {
            let going = set.iter().filter(|other| other.pool == member.pool).count();
            self.pool_size(member.pool) >= going + usize::from(self.elastic().spec.pools[member.pool].min)
                && !self.movable_on(member.node).any(is_protected)
        };
        set.iter().all(is_free)
            && self.elastic().store.as_ref().is_none_or(|store| store.can_spare(set.len() + leaving))
    }

    /// The containers of a node that a drain moves.
    fn movable_on(&self, node: NodeId) -> impl Iterator<Item = &ContainerRecord> {
        let all = self.ledger().containers().iter().map(|(_, record)| record);
        all.filter(move |record| {
            record.holds() == Some(node) && !self.setup.services[record.service.index()].is_daemon()
        })
    }

    pub(super) fn has_containers(&self, node: NodeId) -> bool {
        self.movable_on(node).next().is_some()
    }

    pub(super) fn has_dispatched(&self, control: ReplicaId, node: NodeId) -> bool {
        self.control_nodes[control.index()].dispatcher.nodes.get(node.index()).is_some_and(|state| state.active > 0)
    }

    /// True when a node has tasks that run in no container.
    fn holds_tasks(&self, node: NodeId) -> bool {
        self.workers[node.index()].own_server.has_tasks()
    }

    fn requested_share(&self, node: NodeId) -> f64 {
        let worker = &self.workers[node.index()];
        let all = worker.own_server.capacity;
        let free = worker.own_server.free;
        unneeded::utilisation(
            [[worker.own_server.cpu_in_use(), all.cpu], [all.memory - free.memory, all.memory]]
                .map(|it| it.map(f64::from)),
        )
    }

    /// Begins to drain a member. Only a notice overrides an earlier reason.
    pub(super) fn retire(&mut self, node: NodeId, reason: Retirement, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let is_new =
            |member: &PoolNode| member.node == node && (member.retiring.is_none() || reason == Retirement::SpotNotice);
        if self.pool_members().any(is_new) {
            let cause = self.emit_control_adjustment(sink, cause, Adjustment::NodeRetiring { node, reason });
            self.pool_member(node).retiring = Some((self.now, reason, cause));
            self.cordon(node, true, cause, sink);
        }
    }

    fn pool_member(&mut self, node: NodeId) -> &mut PoolNode {
        state!(self).pools.members.iter_mut().find(|member| member.node == node).expect("only members retire")
    }

    fn cordon(&mut self, node: NodeId, drain: bool, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        if self.services.has_orders_left() {
            let order = self.services.next_order();
            self.propose_for_input(Command::Container(ContainerCommand::Cordon { node, drain, order }), cause, sink);
        }
    }

    /// Removes the members that are drained, and keeps those that will not be.
    pub(super) fn finish_retirements(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        for place in 0..self.elastic().pools.members.len() {
            let PoolNode { node, retiring: Some((since, reason, cause)), .. } = self.elastic().pools.members[place]
            else {
                continue;
            };
            if self.workers[node.index()].removed {
                continue;
            }
            let is_cleared = self.ledger().node(node).cordoned && !self.has_containers(node) && !self.has_shards(node);
            if is_cleared && !self.has_dispatched(control, node) {
                self.remove_member(node, sink);
            } else if !is_cleared && reason != Retirement::SpotNotice && self.now.since(since) >= DRAIN_TIMEOUT {
                let member = self.pool_member(node);
                (member.retiring, member.unneeded) = Default::default();
                let cause = self.emit_control_adjustment(sink, cause, Adjustment::NodeKept { node });
                self.cordon(node, false, cause, sink);
            }
        }
    }

    pub(super) fn remove_member(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        let member = self.pool_members().find(|member| member.node == node);
        let Some((_, reason, cause)) = member.and_then(|member| member.retiring) else { return };
        let figures = &mut state!(self).pools.figures;
        *match reason {
            Retirement::Unneeded => &mut figures.removed,
            Retirement::Replaced => &mut figures.replaced,
            Retirement::SpotNotice => &mut figures.reclaimed,
        } += 1;
        self.on_input(&Input::RemoveNode(self.node_name(node)), cause, sink);
    }
}
