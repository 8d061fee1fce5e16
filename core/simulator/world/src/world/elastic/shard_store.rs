//! The shard replicas that nodes actually hold, and the reads that are routed to them.
//!
//! The dispatcher routes a read by the shard map in its ledger (the control plane's replicated
//! state). A worker that lacks the shard sends the read back, which happens only if it has
//! restarted without its data and the ledger has not recorded that yet. A shard whose last copy is
//! gone is recreated without its content, and every read of it fails.

use super::Elastic;
use super::migration::Transfers;
use crate::ledger::{ContainerRecord, Ledger, ShardMap};
use crate::view::ShardMetrics;
use crate::world::Timer;
use crate::world::clients::keys::KeyTable;
use crate::world::clients::source::Tasks;
use crate::world::context::Context;
use crate::world::extensions::Extensions;
use crate::world::network::link::Network;
use crate::world::scheduler::tiers::Routes;
use crate::world::timeline::Timeline;
use crate::world::workers::table::Workers;
use switchyard_base::clock::Time;
use switchyard_base::ids::{ClassId, NodeId, Seq, ServiceId, TaskId};
use switchyard_policies::partition::{ShardLayout, shard_of};
use switchyard_scenario::model::Model;
use switchyard_scenario::{Data, Shared};
use switchyard_trace::trace::{AnySink, ScalingEvent};

/// A set of shards, stored as a bitset with 64 shards per word.
#[derive(Clone, Default)]
pub(super) struct Shards(Vec<u64>);

impl Shards {
    pub fn contains(&self, shard: u32) -> bool {
        self.0.get(shard as usize / 64).is_some_and(|word| word >> (shard % 64) & 1 == 1)
    }

    /// Toggles the membership of `shard`.
    fn flip(&mut self, shard: u32) {
        let word = shard as usize / 64;
        self.0.resize(self.0.len().max(word + 1), 0);
        self.0[word] ^= 1 << (shard % 64);
    }

    pub fn iter(&self) -> impl Iterator<Item = u32> {
        (0..self.0.len() as u32 * 64).filter(|shard| self.contains(*shard))
    }

    pub fn count(&self) -> u32 {
        self.0.iter().map(|word| word.count_ones()).sum()
    }
}

#[derive(Clone)]
pub(in crate::world) struct ShardStore {
    /// The scenario's settings for sharded data.
    pub spec: Shared<Data>,
    pub layout: ShardLayout,
    /// The layout before the members last changed. It is only for display.
    pub previous_layout: Option<ShardLayout>,
    /// The share of a node's speed that one transfer takes.
    pub transfer_load: f64,
    /// The shards that each node actually holds, indexed by node.
    pub(super) shards_by_node: Vec<Shards>,
    /// The transfers, indexed by node.
    pub(super) transfers: Vec<Transfers>,
    /// The number of copies, indexed by shard. Invariant: equal to the number of sets in
    /// `shards_by_node` that contain the shard.
    pub copy_counts: Vec<u16>,
    /// The number of shards with fewer copies than `spec.replicas`.
    pub(super) under_replicated: u32,
    /// The time at which a copy last brought `under_replicated` to 0.
    pub(super) replicated_at: Option<Time>,
    pub(super) lost: Shards,
    /// Copies that the shard map does not name: new ones, and those that were replaced.
    pub unmapped: Vec<(u32, NodeId)>,
    /// The copies that were lately proposed to a replicated ledger, each with the time. They are
    /// kept, because the shard map may be about to name them.
    pub(super) proposed: Vec<(u32, NodeId, Time)>,
    /// Each shard with a node that has sent a read of it back since the last round of rebalancing.
    pub misdirected_reads: Vec<(u32, NodeId)>,
    /// Whether moves must be replanned because copies may be missing, although the members are
    /// unchanged.
    pub must_replan_moves: bool,
    /// The event that reported the last plan of shard moves.
    pub plan_event: Option<Seq>,
    pub metrics: ShardMetrics,
    /// The task classes whose tasks read a shard.
    readers: Vec<ClassId>,
    /// Whether only the nodes that all readers may use hold shards. If there is no such node at the
    /// start, all nodes do.
    follows_readers: bool,
}

/// The result of a worker's shard lookup for a task that is about to run.
pub(in crate::world) enum ShardRead {
    /// The task needs no shard, or the worker has it.
    Served,
    /// The worker does not have the shard. Contains the event that reported this.
    Misdirected(Option<Seq>),
    /// The shard is lost.
    Failed,
}

impl ShardStore {
    pub fn has_copy(&self, node: NodeId, shard: u32) -> bool {
        self.shards_by_node.get(node.index()).is_some_and(|shards| shards.contains(shard))
    }

    pub fn add_copy(&mut self, node: NodeId, shard: u32) {
        if !self.has_copy(node, shard) {
            self.shards_by_node[node.index()].flip(shard);
            let count = &mut self.copy_counts[shard as usize];
            *count += 1;
            self.under_replicated -= u32::from(*count == self.spec.replicas);
        }
    }

    /// Drops a copy of `shard`, which `node` must have.
    pub fn drop_copy(&mut self, node: NodeId, shard: u32) {
        self.shards_by_node[node.index()].flip(shard);
        let count = &mut self.copy_counts[shard as usize];
        self.under_replicated += u32::from(*count == self.spec.replicas);
        *count -= 1;
    }

    /// Returns the nodes that should hold `shard`.
    pub fn target_replicas(&self, shard: u32) -> Vec<NodeId> {
        self.layout.holders(shard, self.spec.replicas.into())
    }

    /// Returns whether the readers may use `node`, whatever runs there.
    pub(super) fn may_store(&self, node: NodeId, routes: &Routes, cx: &Context<'_>) -> bool {
        !self.follows_readers || suits_readers(node, &self.readers, routes, cx)
    }

    /// Returns whether each worker has, for every service that reads shards, a container that
    /// `counts` or is `planned` there. The `spares` have none.
    pub(super) fn nodes_with_readers(
        &self,
        counts: fn(&ContainerRecord) -> bool,
        planned: &[(ServiceId, NodeId)],
        spares: &[NodeId],
        cx: &Context<'_>,
    ) -> Vec<bool> {
        let mut has_all: Vec<_> = cx.workers.ids().map(|node| !spares.contains(&node)).collect();
        for (id, service) in (0..).map(ServiceId).zip(&cx.setup.services) {
            if !(service.reads_shards && self.follows_readers) {
                continue;
            }

            let mut has_container = vec![false; has_all.len()];
            for (_, node) in planned.iter().filter(|(service, _)| *service == id) {
                has_container[node.index()] = true;
            }
            for (_, record) in cx.control_plane.ledger().containers().iter() {
                if let Some(node) = record.occupied_node()
                    && record.service == id
                    && counts(record)
                {
                    has_container[node.index()] = true;
                }
            }
            for (has_all, has_container) in has_all.iter_mut().zip(has_container) {
                *has_all &= has_container;
            }
        }
        has_all
    }

    /// Returns whether the shards can do without `nodes`, while the `leaving` ones go too.
    pub fn can_spare(&self, nodes: &[NodeId], leaving: &[NodeId]) -> bool {
        let members = self.layout.members();
        let remaining = members.iter().filter(|it| !nodes.contains(it) && !leaving.contains(it));
        remaining.count() >= usize::from(self.spec.replicas)
            || nodes.iter().all(|node| !members.contains(node))
    }

    /// Returns the time at which all shards had their replicas again. Returns `None` if none ever
    /// lacked a replica, if one still does, or if one is lost.
    pub fn replicated_again_at(&self) -> Option<Time> {
        if self.under_replicated > 0 || self.lost.count() > 0 { None } else { self.replicated_at }
    }

    /// Extends the per-node state to the workers that were added since the last call.
    pub fn add_new_workers(&mut self, workers: &Workers) {
        for (node, worker) in (0..).map(NodeId).zip(workers.iter()).skip(self.shards_by_node.len())
        {
            if let Some(zone) =
                self.spec.spread_by.as_ref().and_then(|label| worker.attributes.labels.get(label))
            {
                self.layout.set_zone(node, zone);
            }
        }
        self.shards_by_node.resize(workers.len(), Shards::default());
        self.transfers.resize(workers.len(), Transfers::default());
    }

    pub fn size_bytes(&self) -> usize {
        const REPLICA_BYTES: usize = 16;
        // Each shard also takes one bit per member.
        self.copy_counts.len()
            * (self.layout.members().len() / 8 + REPLICA_BYTES * usize::from(self.spec.replicas))
    }

    /// Creates a store without copies. [`Self::place_shards`] adds them.
    pub(super) fn new(
        spec: Shared<Data>,
        model: &Model<'_>,
        routes: &Routes,
        cx: &mut Context<'_>,
    ) -> ShardStore {
        let Context { setup, workers, .. } = *cx;
        let readers: Vec<_> =
            spec.read_by.iter().filter_map(|class| setup.class_by_name(class)).collect();
        let follows_readers = workers.ids().any(|node| suits_readers(node, &readers, routes, cx));
        cx.timeline.set_timer_at(Time::ZERO, Timer::Rebalance);

        ShardStore {
            layout: new_layout(&spec, setup.seed, Vec::new()),
            previous_layout: None,
            transfer_load: model.network.bandwidth.map_or(0.0, |bandwidth| spec.rate / bandwidth),
            shards_by_node: Vec::new(),
            transfers: Vec::new(),
            copy_counts: vec![0; spec.shards as usize],
            lost: Shards::default(),
            unmapped: Vec::new(),
            proposed: Vec::new(),
            misdirected_reads: Vec::new(),
            must_replan_moves: false,
            plan_event: None,
            metrics: ShardMetrics::default(),
            under_replicated: spec.shards,
            replicated_at: None,
            readers,
            follows_readers,
            spec,
        }
    }

    /// Puts the shards on the nodes where their readers run or are `planned`, and gives every
    /// ledger the shard map. Without such a node, they wait on the nodes that the readers may use.
    #[inline(never)]
    pub fn place_shards(
        &mut self,
        planned: &[(ServiceId, NodeId)],
        spares: &[NodeId],
        routes: &Routes,
        cx: &mut Context<'_>,
    ) {
        let mut members: Vec<_> =
            cx.workers.ids().filter(|node| self.may_store(*node, routes, cx)).collect();
        let has_readers = self.nodes_with_readers(ContainerRecord::is_ready, planned, spares, cx);
        if members.iter().any(|node| has_readers[node.index()]) {
            members.retain(|node| has_readers[node.index()]);
        }
        self.layout = new_layout(&self.spec, cx.setup.seed, members);
        self.add_new_workers(cx.workers);

        let replicas = usize::from(self.spec.replicas);
        let mut slots = Vec::new();
        for shard in 0..self.spec.shards {
            for node in self.target_replicas(shard) {
                self.add_copy(node, shard);
                slots.push(node);
            }
            slots.resize((shard as usize + 1) * replicas, ShardMap::VACANT);
        }
        cx.control_plane.edit_ledgers(&|ledger| ledger.init_shards(replicas, slots.clone()));
    }

    /// Returns whether `task` reads a shard.
    pub fn is_read(&self, task: TaskId, tasks: &Tasks) -> bool {
        tasks.get(task).is_some_and(|task| self.readers.contains(&task.class))
    }

    pub(super) fn shard_read_by(&self, id: TaskId, tasks: &Tasks, keys: &KeyTable) -> Option<u32> {
        let task = tasks.get(id)?;
        let shard = || shard_of(&keys.key(id, task.attributes.key).to_string(), self.spec.shards);
        self.readers.contains(&task.class).then(shard)
    }

    /// Looks up the shard of a task that `node` is about to run, and counts misdirected reads.
    #[inline(never)]
    pub fn read_shard(
        &mut self,
        node: NodeId,
        task: TaskId,
        tasks: &Tasks,
        keys: &KeyTable,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) -> ShardRead {
        let Some(shard) = self.shard_read_by(task, tasks, keys) else {
            return ShardRead::Served;
        };
        if self.lost.contains(shard) {
            return ShardRead::Failed;
        }
        if self.has_copy(node, shard) {
            return ShardRead::Served;
        }
        self.metrics.misdirected += 1;
        self.misdirected_reads.push((shard, node));
        ShardRead::Misdirected(timeline.emit_worker_scaling_event(
            sink,
            node,
            None,
            ScalingEvent::ReadMisdirected { task, shard },
        ))
    }

    /// Updates copies and transfers after a worker has crashed, paused, left or come back.
    #[inline(never)]
    pub fn on_shard_holder_changed(
        &mut self,
        node: NodeId,
        cause: Option<Seq>,
        workers: &Workers,
        network: &Network,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) {
        self.add_new_workers(workers);

        let mut lost_count = 0;
        if !workers[node].is_reachable() {
            for shard in self.shards_by_node[node.index()].clone().iter() {
                self.drop_copy(node, shard);
                if self.copy_counts[shard as usize] == 0 && !self.lost.contains(shard) {
                    self.lost.flip(shard);
                    lost_count += 1;
                }
            }
        }

        self.abort_transfers(cause, workers, network, timeline, sink);
        if lost_count > 0 {
            timeline.emit_worker_scaling_event(
                sink,
                node,
                cause,
                ScalingEvent::ShardsLost { node, shards: lost_count },
            );
        }
    }
}

fn new_layout(spec: &Data, seed: u64, members: Vec<NodeId>) -> ShardLayout {
    // `points` is the number of positions that a node has on a hash ring.
    ShardLayout::new(spec.partitioner, [spec.shards, spec.points], seed, members)
}

/// Returns whether every source of the classes `readers` may use `node`.
fn suits_readers(node: NodeId, readers: &[ClassId], routes: &Routes, cx: &Context<'_>) -> bool {
    let mut sources = cx.setup.sources.iter().filter(|source| readers.contains(&source.class));
    sources.all(|source| routes.suits_source(source, node, cx.workers))
}

// `Extensions` holds the optional parts of a simulation. Its part `Elastic` owns the shard store.
impl Extensions {
    /// Counts a request or a task without a client that has failed, if its `class` reads shards.
    #[cold]
    pub fn count_failed_read(&mut self, class: ClassId) {
        if let Some(store) = self.shards_mut()
            && store.readers.contains(&class)
        {
            store.metrics.failed_reads += 1;
        }
    }

    /// Returns the holders, according to the ledger, of the shard that `task` reads.
    pub fn shard_replicas<'a>(
        &self,
        task: TaskId,
        ledger: &'a Ledger,
        tasks: &Tasks,
        keys: &KeyTable,
    ) -> Option<&'a [NodeId]> {
        let shard = self.shards()?.shard_read_by(task, tasks, keys)?;
        Some(ledger.shards().holders(shard))
    }

    /// Returns the nodes to which a dispatcher may send `task`, if it reads a shard.
    pub fn readable_replicas(
        &self,
        task: TaskId,
        ledger: &Ledger,
        tasks: &Tasks,
        keys: &KeyTable,
    ) -> Option<Vec<NodeId>> {
        let store = self.shards()?;
        let shard = store.shard_read_by(task, tasks, keys)?;
        let holders = ledger.shards().holders(shard);
        Some(
            holders
                .iter()
                .copied()
                .filter(|node| !store.misdirected_reads.contains(&(shard, *node)))
                .collect(),
        )
    }
}

impl Elastic {
    /// Returns whether `node` holds a copy of any shard.
    pub(super) fn has_shards(&self, node: NodeId) -> bool {
        self.shard_store
            .as_ref()
            .and_then(|store| store.shards_by_node.get(node.index()))
            .is_some_and(|shards| shards.count() > 0)
    }
}
