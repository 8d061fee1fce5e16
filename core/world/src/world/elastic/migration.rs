//! Rebalancing: shard replicas are copied to the nodes that the partitioner assigns them to.
//!
//! A move has three steps. First the shard is copied while its old holders keep serving. Then the
//! ledger replaces an old holder with the new one. Finally the old copy is dropped once no read of
//! it is in progress. So a move never lowers the number of copies, no matter when it is aborted.
//! The members of the layout are the nodes that accept work according to the ledger: a drained node
//! hands its shards over, and those of a node believed to be down are copied from their other
//! holders. Writes during a copy are not modelled.

use super::shard_store::ShardStore;
use super::state;
use crate::ledger::{Command, ContainerCommand, ShardMap};
use crate::world::control::propose::ProposalContext;
use crate::world::{Timer, World};
use std::collections::VecDeque;
use switchyard_base::clock::Duration;
use switchyard_base::event_queue::TimerId;
use switchyard_base::ids::{NodeId, ReplicaId, Seq, Speed};
use switchyard_scenario::DATA_NODES_MAX;
use switchyard_trace::trace::{AnySink, ScalingEvent, Site};

/// The time between two rounds of the controller.
const REBALANCE_INTERVAL: Duration = Duration::from_secs(1);
/// The number of shards without a free source that a node skips before it waits.
const LOOKAHEAD: usize = 32;
/// The minimum fraction of its speed that a node keeps during transfers.
const SPEED_SHARE_MIN: f64 = 0.05;

/// The incoming and outgoing shard transfers of one node.
#[derive(Clone, Default)]
pub(super) struct Transfers {
    todo: VecDeque<u32>,
    incoming: Option<Transfer>,
    is_sending: bool,
    /// The node's speeds while transfers slow it down.
    speeds: Option<Speeds>,
}

/// The speed of a node without and with the load of its transfers.
#[derive(Clone, Copy)]
struct Speeds {
    base: Speed,
    reduced: Speed,
}

#[derive(Clone, Copy)]
struct Transfer {
    shard: u32,
    from: NodeId,
    timer: TimerId,
    cause: Option<Seq>,
}

impl Transfers {
    /// Returns the number of shard copies that the node has yet to receive.
    pub fn pending(&self) -> u32 {
        self.todo.len() as u32 + u32::from(self.incoming.is_some())
    }

    pub fn incoming(&self) -> Option<(u32, NodeId, Option<Seq>)> {
        self.incoming.map(|transfer| (transfer.shard, transfer.from, transfer.cause))
    }
}

macro_rules! store {
    ($world:ident) => {
        state!($world).store.as_mut().expect("a run without data moves none")
    };
}

impl World {
    fn store(&self) -> &ShardStore {
        self.elastic().store.as_ref().expect("a run without data moves none")
    }

    pub(super) fn rebalance(&mut self, sink: &mut AnySink<'_>) {
        self.set_timer_after(REBALANCE_INTERVAL, Timer::Rebalance);
        store!(self).add_new_workers(&self.workers);
        let Some(control) = self.serving_control() else { return };
        if !std::mem::take(&mut store!(self).misdirected_reads).is_empty() {
            self.control_nodes[control.index()].dispatcher.mark_capacity_may_have_grown();
        }
        if self.update_members() | std::mem::take(&mut store!(self).must_plan) {
            self.plan_moves(sink);
        }
        self.resolve_unmapped_copies(control, sink);
        self.start_transfers(sink);
    }

    /// Updates the layout's members from the ledger, and returns whether they changed.
    fn update_members(&mut self) -> bool {
        let mut previous = None;
        for node in (0..self.workers.len() as u16).map(NodeId) {
            let record = self.ledger().node(node);
            let layout = &mut store!(self).layout;
            // The scenario's own nodes are members before a replicated ledger has heard of them.
            if layout.members().contains(&node) {
                if record.down || record.removed || record.cordoned {
                    previous.get_or_insert_with(|| layout.clone());
                    layout.leave(node);
                }
            } else if record.accepts_work() && layout.members().len() < DATA_NODES_MAX {
                previous.get_or_insert_with(|| layout.clone());
                layout.join(node);
            }
        }
        previous.map(|layout| store!(self).previous_layout = Some(layout)).is_some()
    }

    fn plan_moves(&mut self, sink: &mut AnySink<'_>) {
        let mut unmapped = Vec::new();
        for (node, shards) in (0..).map(NodeId).zip(&self.store().shards_by_node) {
            let is_unmapped = |shard: &u32| !self.ledger().shards().holders(*shard).contains(&node);
            unmapped.extend(shards.iter().filter(is_unmapped).map(|shard| (shard, node)));
        }
        let store = store!(self);
        store.unmapped = unmapped;
        store.transfers.iter_mut().for_each(|transfers| transfers.todo.clear());
        let mut copies = 0;
        for shard in 0..store.spec.shards {
            for node in store.target_replicas(shard) {
                let is_coming = store.transfers[node.index()]
                    .incoming
                    .is_some_and(|transfer| transfer.shard == shard);
                if !is_coming && !store.has_copy(node, shard) {
                    store.transfers[node.index()].todo.push_back(shard);
                    copies += 1;
                }
            }
        }
        let nodes = store.layout.members().len() as u16;
        store!(self).plan_event = self.emit_control_adjustment(
            sink,
            None,
            ScalingEvent::RebalancePlanned { nodes, copies },
        );
    }

    /// Resolves each copy that the shard map does not list: proposes it as a holder if the layout
    /// wants it, and otherwise drops it when that is safe. This also repeats proposals that were
    /// lost with their leader.
    fn resolve_unmapped_copies(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let unmapped = std::mem::take(&mut store!(self).unmapped);
        if unmapped.is_empty() {
            return;
        }
        let open = self
            .ledger()
            .open_tasks()
            .filter_map(|(task, record)| Some((self.shard_read_by(task)?, record.node?)));
        let reads: Vec<_> = open.collect();
        for (shard, node) in unmapped {
            let store = self.store();
            let holders = self.ledger().shards().holders(shard);
            if !store.has_copy(node, shard) || holders.contains(&node) {
                continue;
            }
            let can_drop = holders.iter().all(|holder| store.has_copy(*holder, shard))
                && !reads.contains(&(shard, node))
                && !store.transfers.iter().any(|transfers| {
                    transfers
                        .incoming
                        .is_some_and(|transfer| (transfer.shard, transfer.from) == (shard, node))
                });
            if store.target_replicas(shard).contains(&node) {
                self.propose_holder(control, (shard, node), store.plan_event, sink);
            } else if can_drop && self.workers[node.index()].is_healthy() {
                store!(self).drop_copy(node, shard);
                continue;
            }
            store!(self).unmapped.push((shard, node));
        }
    }

    /// Proposes `to` as a holder of `shard` in place of one that the layout does not want. A vacant
    /// slot is replaced first, then a node that is down.
    fn propose_holder(
        &mut self,
        control: ReplicaId,
        (shard, to): (u32, NodeId),
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let target_replicas = self.store().target_replicas(shard);
        let ledger = &self.control_nodes[control.index()].ledger;
        let unwanted = ledger
            .shards()
            .holders(shard)
            .iter()
            .copied()
            .filter(|holder| !target_replicas.contains(holder));
        let from = unwanted.min_by_key(|holder| {
            (*holder != ShardMap::VACANT, ledger.node(*holder).is_in_service())
        });
        if let Some(from) = from.filter(|_| target_replicas.contains(&to)) {
            let change = ContainerCommand::MoveShard {
                shard,
                from,
                to,
                boot: self.workers[to.index()].boot_count,
            };
            self.propose(
                control,
                Command::Container(change),
                ProposalContext::caused_by(cause),
                sink,
            );
        }
    }

    /// Emits the event for a recorded move, and marks the old holder's copy as unmapped.
    #[inline(never)]
    pub(in crate::world) fn report_shard_moved(
        &mut self,
        shard: u32,
        from: NodeId,
        to: NodeId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        let from = Some(from).filter(|from| *from != ShardMap::VACANT);
        store!(self).unmapped.extend(from.map(|from| (shard, from)));
        self.emit_control_adjustment(sink, cause, ScalingEvent::ShardMoved { shard, from, to })
    }

    fn is_connected(&self, from: NodeId, to: NodeId) -> bool {
        [from, to].iter().all(|node| self.workers[node.index()].is_healthy())
            && !self.network.is_dead(Site::Worker(from), Site::Worker(to))
    }

    fn start_transfers(&mut self, sink: &mut AnySink<'_>) {
        let nodes = (0..self.store().transfers.len() as u16).map(NodeId);
        for to in nodes.clone() {
            let mut skipped = 0;
            while skipped < LOOKAHEAD
                && self.workers[to.index()].is_healthy()
                && self.store().transfers[to.index()].incoming.is_none()
                && let Some(shard) = store!(self).transfers[to.index()].todo.pop_front()
            {
                if !self.start_transfer(shard, to, sink) {
                    store!(self).transfers[to.index()].todo.push_back(shard);
                    skipped += 1;
                }
            }
        }
        nodes.for_each(|node| self.apply_transfer_load(node));
    }

    /// Starts copying `shard` to `to`, if that is still needed. Returns `false` if no source is
    /// free.
    fn start_transfer(&mut self, shard: u32, to: NodeId, sink: &mut AnySink<'_>) -> bool {
        let store = self.store();
        if store.has_copy(to, shard) || !store.target_replicas(shard).contains(&to) {
            return true;
        }
        if store.lost.contains(shard) {
            self.take_copy(shard, to, store.plan_event, sink);
            return true;
        }
        let is_source = |from: &NodeId| {
            store.has_copy(*from, shard)
                && !store.transfers[from.index()].is_sending
                && self.is_connected(*from, to)
        };
        let Some(from) = (0..store.shards_by_node.len() as u16).map(NodeId).find(is_source) else {
            return false;
        };
        let duration = Duration(((store.spec.size / store.spec.rate * 1e6).round() as u64).max(1));
        let cause = self.emit_adjustment(
            sink,
            to,
            store.plan_event,
            ScalingEvent::ShardCopying { shard, from, to },
        );
        let timer = self.set_timer_at(self.now + duration, Timer::ShardCopied(to));
        let transfers = &mut store!(self).transfers;
        transfers[to.index()].incoming = Some(Transfer { shard, from, timer, cause });
        transfers[from.index()].is_sending = true;
        true
    }

    pub(super) fn on_shard_copied(&mut self, to: NodeId, sink: &mut AnySink<'_>) {
        self.abort_transfers(None, sink);
        let store = store!(self);
        if let Some(Transfer { shard, from, cause, .. }) =
            store.transfers[to.index()].incoming.take()
        {
            store.transfers[from.index()].is_sending = false;
            store.metrics.moved += store.spec.size;
            self.take_copy(shard, to, cause, sink);
        }
        self.start_transfers(sink);
    }

    fn take_copy(&mut self, shard: u32, to: NodeId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let store = store!(self);
        store.add_copy(to, shard);
        store.unmapped.push((shard, to));
        if let Some(control) = self.serving_control() {
            self.propose_holder(control, (shard, to), cause, sink);
        }
    }

    /// Aborts each transfer whose sender and receiver can no longer reach each other.
    pub(super) fn abort_transfers(&mut self, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        for to in (0..self.store().transfers.len() as u16).map(NodeId) {
            let disconnected = self.store().transfers[to.index()]
                .incoming
                .filter(|transfer| !self.is_connected(transfer.from, to));
            let Some(Transfer { shard, from, timer, cause: start_event }) = disconnected else {
                continue;
            };
            self.event_queue.cancel(timer);
            let store = store!(self);
            store.transfers[to.index()].incoming = None;
            store.transfers[from.index()].is_sending = false;
            store.transfers[to.index()].todo.push_back(shard);
            store.metrics.aborted += 1;
            self.emit_adjustment(
                sink,
                to,
                cause.or(start_event),
                ScalingEvent::ShardCopyAborted { shard, from, to },
            );
        }
    }

    /// Reduces the speed of `node` by the load of its transfers. A speed that an input or a restart
    /// has set in the meantime becomes the new base speed.
    fn apply_transfer_load(&mut self, node: NodeId) {
        let worker = &self.workers[node.index()];
        let store = store!(self);
        if !worker.is_healthy() {
            return;
        }
        let transfers = &mut store.transfers[node.index()];
        let base = transfers
            .speeds
            .filter(|speeds| speeds.reduced == worker.speed)
            .map_or(worker.speed, |speeds| speeds.base);
        let count = u8::from(transfers.is_sending) + u8::from(transfers.incoming.is_some());
        let speed_share = (1.0 - store.transfer_load * f64::from(count)).max(SPEED_SHARE_MIN);
        let speed = Speed(((f64::from(base.0) * speed_share).round() as u32).max(1));
        transfers.speeds = (speed != base).then_some(Speeds { base, reduced: speed });
        if speed != worker.speed {
            self.suspend_worker(node);
            self.workers[node.index()].speed = speed;
            self.resume_worker(node);
        }
    }
}
