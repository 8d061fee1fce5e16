//! The table of all workers: their lookup by ID and by name, and those that must decide what to
//! run.

use crate::stats::CpuMeters;
use crate::world::network::link::Network;
use crate::world::setup::Setup;
use crate::world::workers::drain::Drains;
use crate::world::workers::meters::TierMeter;
use crate::world::workers::server::{RunningTask, Server, ServerId};
use crate::world::workers::tier::has_own_servers;
use crate::world::workers::worker::Worker;
use std::collections::BTreeMap;
use std::ops::{Index, IndexMut};
use switchyard_base::clock::Time;
use switchyard_base::ids::{NodeId, Speed, TaskId};
use switchyard_text::{Message, message};
use switchyard_trace::trace::Site;

/// All workers that a run has had, including the removed ones. A [`NodeId`] indexes a worker, and a
/// [`ServerId`] one of its servers (a queue with the processors that serve it).
#[derive(Clone, Default)]
pub(in crate::world) struct Workers {
    by_id: Vec<Worker>,
    /// The workers in the order of their names.
    by_name: Vec<NodeId>,
    /// The workers that have to decide what to run, in the order in which the need arose.
    undecided: Vec<NodeId>,
    /// The workers whose tasks have moved since the backlogs of tiers were last counted.
    uncounted: Vec<NodeId>,
    /// The number of workers that were removed.
    pub removed_count: usize,
    /// The highest configured speed of any worker.
    pub top_speed: Speed,
    /// The time until which each I/O device is busy.
    pub(super) device_busy_until: BTreeMap<String, Time>,
    /// The meters of each tier.
    pub(super) tier_meters: Vec<TierMeter>,
    /// The drains that have ended, for each service.
    pub(super) ended_drains: Vec<Drains>,
    /// Whether any tier has servers of its own.
    pub(super) has_tier_servers: bool,
}

/// One boot of a worker. The inputs that the worker has fetched last until its next boot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::world) struct Boot {
    pub node: NodeId,
    count: u32,
}

impl Workers {
    pub fn new(setup: &Setup) -> Self {
        Self {
            tier_meters: vec![TierMeter::default(); setup.tiers.len()],
            ended_drains: vec![Drains::default(); setup.services.len()],
            has_tier_servers: setup.tiers.iter().any(has_own_servers),
            ..Self::default()
        }
    }

    #[inline]
    pub fn len(&self) -> usize {
        self.by_id.len()
    }

    pub fn get(&self, node: NodeId) -> Option<&Worker> {
        self.by_id.get(node.index())
    }

    /// Returns the latest boot of `node`.
    pub fn boot(&self, node: NodeId) -> Boot {
        Boot { node, count: self[node].boot_count }
    }

    /// Returns the IDs of the workers that exist now, in ascending order.
    pub fn ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.len() as u16).map(NodeId)
    }

    #[inline]
    pub fn iter(&self) -> std::slice::Iter<'_, Worker> {
        self.by_id.iter()
    }

    pub fn iter_mut(&mut self) -> std::slice::IterMut<'_, Worker> {
        self.by_id.iter_mut()
    }

    /// Adds `worker` under the next ID. No other worker may have its name.
    pub fn push(&mut self, worker: Worker) {
        let (Ok(index) | Err(index)) = self.index_by_name(&worker.name);
        self.by_name.insert(index, NodeId(self.len() as u16));
        if self.by_id.is_empty() || worker.nominal_speed > self.top_speed {
            self.top_speed = worker.nominal_speed;
        }
        self.by_id.push(worker);
    }

    /// Returns whether a worker is called `name`.
    pub fn contains_name(&self, name: &str) -> bool {
        self.index_by_name(name).is_ok()
    }

    /// Returns the name of `node`, or its ID as text if there is no such worker.
    pub fn name_of(&self, node: NodeId) -> String {
        self.get(node).map_or_else(|| node.to_string(), |worker| worker.name.to_string())
    }

    /// Returns whether any worker has to decide what to run.
    #[inline]
    pub fn has_undecided(&self) -> bool {
        !self.undecided.is_empty()
    }

    /// Takes the worker that decides next, which is the last one that requested it.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn pop_undecided(&mut self) -> Option<NodeId> {
        let node = self.undecided.pop()?;
        self[node].needs_scheduling = false;
        Some(node)
    }

    /// Records that the host server's queue or the inbox of `node` changes. Any mutable access to
    /// another server does this by itself.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn mark_uncounted(&mut self, node: NodeId) {
        if self[node].is_counted {
            self.push_uncounted(node);
        }
    }

    #[cold]
    fn push_uncounted(&mut self, node: NodeId) {
        self[node].is_counted = false;
        self.uncounted.push(node);
    }

    /// Takes a worker whose part in the backlogs must be counted again.
    pub fn pop_uncounted(&mut self) -> Option<NodeId> {
        let node = self.uncounted.pop()?;
        self[node].is_counted = true;
        Some(node)
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn request_scheduling(&mut self, node: NodeId) {
        let worker = &mut self[node];
        if !worker.needs_scheduling {
            worker.needs_scheduling = true;
            self.undecided.push(node);
        }
    }

    /// Returns the servers of `node`: the host server, those of containers, and those of tiers.
    pub fn server_ids(&self, node: NodeId) -> impl Iterator<Item = ServerId> + use<> {
        (0..=self[node].replicas.len() as u16)
            .map(move |slot| ServerId { node, slot })
            .chain(self.tier_server_ids(node))
    }

    pub(super) fn tier_server_ids(&self, node: NodeId) -> impl Iterator<Item = ServerId> + use<> {
        (0..self[node].tier_servers.len()).map(move |index| ServerId::of_tier(node, index))
    }

    /// Returns the used and available processor time of all workers until `at`, assuming no state
    /// change before then.
    pub fn meters(&self, at: Time) -> CpuMeters {
        let add = |sum: CpuMeters, worker: &Worker| {
            let [used, available] = worker.used_and_available_cpu_time(at);
            CpuMeters { used: sum.used + used, owned: sum.owned + available }
        };
        self.iter().fold(CpuMeters::default(), add)
    }

    /// Returns the ID of the worker called `name`.
    pub fn node_by_name(&self, name: &str) -> Result<NodeId, Message> {
        self.index_by_name(name)
            .map(|index| self.by_name[index])
            .map_err(|_| message!("there is no node {name:?}", "没有节点“{name}”"))
    }

    pub fn is_connected(&self, from: NodeId, to: NodeId, network: &Network) -> bool {
        [from, to].iter().all(|node| self[*node].is_healthy())
            && !network.is_dead(Site::Worker(from), Site::Worker(to))
    }

    /// Returns whether `node` has tasks that run outside containers.
    pub fn has_tasks_outside_containers(&self, node: NodeId) -> bool {
        self[node].node_servers().any(Server::has_tasks)
    }

    pub fn worker_named(&self, name: &str) -> Option<(u16, &Worker)> {
        (0..).zip(self.iter()).find(|(_, worker)| *worker.name == *name)
    }

    pub fn running_on(&self, node: NodeId, task: TaskId) -> Option<(&Server, &RunningTask)> {
        self.get(node)?.running().find(|(_, running)| running.item.task == task)
    }

    /// Returns the index of `name` in `by_name`, or else the index at which it would be
    /// inserted.
    fn index_by_name(&self, name: &str) -> Result<usize, usize> {
        self.by_name.binary_search_by(|node| self[*node].name.as_ref().cmp(name))
    }
}

impl Index<NodeId> for Workers {
    type Output = Worker;

    #[cfg_attr(inline_hot_paths, inline(always))]
    fn index(&self, node: NodeId) -> &Worker {
        &self.by_id[node.index()]
    }
}

impl IndexMut<NodeId> for Workers {
    #[cfg_attr(inline_hot_paths, inline(always))]
    fn index_mut(&mut self, node: NodeId) -> &mut Worker {
        &mut self.by_id[node.index()]
    }
}

impl Index<ServerId> for Workers {
    type Output = Server;

    #[cfg_attr(inline_hot_paths, inline(always))]
    fn index(&self, id: ServerId) -> &Server {
        let worker = &self[id.node];
        if id.slot == 0 { &worker.host_server } else { worker.server_beside_host(id) }
    }
}

impl IndexMut<ServerId> for Workers {
    #[cfg_attr(inline_hot_paths, inline(always))]
    fn index_mut(&mut self, id: ServerId) -> &mut Server {
        if id.slot == 0 { &mut self[id.node].host_server } else { self.server_beside_host_mut(id) }
    }
}

impl Worker {
    #[inline(never)]
    fn server_beside_host(&self, id: ServerId) -> &Server {
        match self.replicas.get(usize::from(id.slot) - 1) {
            Some(replica) => &replica.server,
            None => &self.tier_servers[id.tier_index()],
        }
    }
}

impl Workers {
    #[inline(never)]
    fn server_beside_host_mut(&mut self, id: ServerId) -> &mut Server {
        self.mark_uncounted(id.node);
        let worker = &mut self[id.node];
        if usize::from(id.slot) <= worker.replicas.len() {
            &mut worker.change_replica(id.slot).server
        } else {
            &mut worker.tier_servers[id.tier_index()]
        }
    }
}
