//! The keys that a cache with `warm` holds when one of its initial replicas starts.
//!
//! A replica holds the most popular of the keys that can reach it. Under a hashing balancer, those
//! are the keys of its shard. Under any other balancer, all replicas hold the same keys.
//!
//! The initial replicas of a service are the first containers that it asks for. Their replacements,
//! their restarts and the containers that scaling adds start empty.

use super::caches::CacheAddress;
use crate::world::World;
use crate::world::setup::SourceSetup;
use crate::world::workers::server::ServerId;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ContainerId, NodeId, RegionId, Resources, TaskId};
use switchyard_base::rng::Rng;
use switchyard_policies::balance::{BalancePolicy, Context, Key, NodeState, Request};

/// The balancers that choose among idle replicas by the key alone.
const HASHING: [usize; 7] = [
    BalancePolicy::index_of("modulo_hash"),
    BalancePolicy::index_of("ketama"),
    BalancePolicy::index_of("ring_hash"),
    BalancePolicy::index_of("bounded_load"),
    BalancePolicy::index_of("maglev"),
    BalancePolicy::index_of("rendezvous"),
    BalancePolicy::index_of("jump_hash"),
];

/// The number of keys that are routed for each entry of a tier, at most. A replica whose shard is
/// smaller than the average by more than this factor starts partly empty.
const KEYS_PER_ENTRY_MAX: u64 = 8;

impl World {
    /// Fills the caches that have `warm` on the replicas that exist at the start of the run.
    pub(super) fn warm_caches(&mut self) {
        let setup = self.setup.clone();
        for (index, source) in setup.sources.iter().enumerate() {
            if source.warm_key_count == 0 || setup.tiers[source.tier].service.is_some() {
                continue;
            }

            let nodes: Vec<_> = self.routes.tier_nodes(source.tier, &self.workers).collect();
            let mut states = Vec::new();
            for (id, node) in (0..).map(NodeId).zip(&nodes) {
                let worker = &self.workers[*node];
                states.push(NodeState::idle(id, worker.name.clone(), worker.weight));
            }

            for (node, ranks) in nodes.into_iter().zip(self.most_popular_keys(source, &states)) {
                let server = self.workers.node_server_of(
                    node,
                    Some(source.tier),
                    &self.active_policies,
                    &setup,
                    self.timeline.now,
                );
                self.fill_cache(server, index, &ranks);
            }
        }

        for node in self.workers.ids() {
            for index in 0..self.workers[node].agent.hosted.len() {
                self.warm_container(node, self.workers[node].agent.hosted[index].id);
            }
        }
    }

    /// Fills the caches that have `warm` in a container that has just started, if it is an initial
    /// replica.
    #[inline(never)]
    pub(in crate::world) fn warm_container(&mut self, node: NodeId, container: ContainerId) {
        let setup = self.setup.clone();
        let Some(hosted) = self.workers[node].agent.hosted.by_id(container) else { return };
        let service = hosted.service;
        for (index, source) in setup.sources.iter().enumerate() {
            if source.warm_key_count == 0
                || setup.tiers[source.tier].service != Some(service)
                || !self.is_initial_replica(node, container)
            {
                continue;
            }
            let Some(endpoints) = self.extensions.service_endpoints(service) else { continue };

            // The other containers may be ready a moment later, and then take their share of keys.
            let mut placed = Vec::new();
            let reservations = &self.control_plane.shown_dispatcher().orchestrator.reservations;
            for (other, (node, _)) in reservations {
                let info = self.containers.container_info.get(other.index());
                if info.is_some_and(|info| info.service == service) {
                    placed.push((*other, *node));
                }
            }
            placed.push((container, node));

            let members = self.routes.selected_nodes(source.tier);
            let entries = endpoints.entries_with(&placed, &self.workers);
            let mut states = Vec::new();
            for (id, entry) in (0..).map(NodeId).zip(&entries) {
                let up = entry.container.is_some()
                    && members.is_none_or(|members| members.contains(&entry.node));
                let idle = NodeState::idle(id, entry.name.clone(), self.workers[entry.node].weight);
                states.push(NodeState { up, removed: !up, ..idle });
            }

            let position = entries.iter().position(|entry| entry.container == Some(container));
            let server = self.workers.server_of(node, container);
            let server = server.or_else(|| self.runner().open_replica(node, container));
            if let Some((position, server)) = position.zip(server) {
                let shards = self.most_popular_keys(source, &states);
                self.fill_cache(server, index, &shards[position]);
            }
        }
    }

    /// Returns whether `container` is one of the first of its service, and starts for the first time.
    fn is_initial_replica(&self, node: NodeId, container: ContainerId) -> bool {
        let worker = &self.workers[node];
        let Some(hosted) = worker.agent.hosted.by_id(container) else { return false };
        let service = &self.setup.services[hosted.service.index()];
        let is_asked_for_at_start = if service.is_daemon() {
            worker.joined_at == Time::ZERO
        } else {
            hosted.replica <= service.spec.replicas
        };

        let mut earlier = self.containers.container_info.iter().take(container.index());
        is_asked_for_at_start
            && (hosted.version, hosted.attempt, hosted.restarts) == (0, 1, 0)
            && earlier.all(|info| (info.service, info.replica) != (hosted.service, hosted.replica))
    }

    /// Stores the keys `ranks` in the cache on `server` of the source at `index`.
    fn fill_cache(&mut self, server: ServerId, index: usize, ranks: &[u32]) {
        let source = &self.setup.sources[index];
        if let Some(spec) = &source.cache {
            let address = CacheAddress::of_cache(server, source.class, index as u16);
            let caches = &mut self.extensions.expect_requests_mut().caches;
            caches.warm(address, ranks, spec, self.timeline.now);
        }
    }

    /// Returns the keys that fill the cache of `source` on each of the balancer's candidates
    /// `states`, the most popular first.
    fn most_popular_keys(&self, source: &SourceSetup, states: &[NodeState]) -> Vec<Vec<u32>> {
        let key_count = source.warm_key_count;
        let capacity = source.cache.map_or(0, |spec| spec.capacity);
        let default_policy = &self.active_policies.policies.balance;
        let policy = self.setup.tiers[source.tier].balance.as_ref().unwrap_or(default_policy);
        if !HASHING.contains(&policy.index()) {
            return vec![(0..key_count.min(capacity)).collect(); states.len()];
        }

        let mut balancer = policy.build();
        let mut cx = Context {
            now: Time::ZERO,
            rng: &mut Rng::from_key(0, [0, 0]),
            distance: &|_, _| Duration::ZERO,
            kilometres: &|_, _| None,
            candidates: None,
        };

        let mut shards = vec![Vec::new(); states.len()];
        let mut vacancies =
            u64::from(capacity) * states.iter().filter(|state| state.up).count() as u64;
        for rank in 0..u64::from(key_count).min(vacancies * KEYS_PER_ENTRY_MAX) as u32 {
            let request = Request {
                task: TaskId(0),
                vertex: None,
                work: Duration::ZERO,
                key: Key::Numbered(rank),
                region: RegionId::default(),
                demand: Resources::default(),
                weight: 1,
            };
            let picked = if rank == 0 {
                balancer.pick(&mut cx, &request, states)
            } else {
                balancer.pick_after(&mut cx, &request, states, &[])
            };
            if let Some(id) = picked
                && shards[id.index()].len() < capacity as usize
            {
                shards[id.index()].push(rank);
                vacancies -= 1;
            }
            if vacancies == 0 {
                break;
            }
        }
        shards
    }
}
