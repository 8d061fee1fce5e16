//! The keys that a cache with `warm` holds at the start of a run.
//!
//! A replica holds the most popular of the keys that can reach it. Under a hashing balancer, those
//! are the keys of its shard. Under any other balancer, all replicas hold the same keys.

use super::caches::CacheAddress;
use crate::world::World;
use crate::world::scheduler::route::Host;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, RegionId, Resources, TaskId};
use switchyard_base::rng::Rng;
use switchyard_policies::balance::{BalancePolicy, Context, Key, NodeState, Request};
use switchyard_scenario::model::Model;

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
    /// Fills the caches that have `warm`.
    pub(super) fn warm_caches(&mut self, model: &Model<'_>) {
        for index in 0..self.setup.sources.len() {
            let source = &self.setup.sources[index];
            let is_on_nodes = self.setup.tiers[source.tier].service.is_none();
            let Some(spec) = source.cache.filter(|spec| spec.warm && is_on_nodes) else { continue };

            let key_count = key_count_of(model, model.source(index).class());
            let replicas = self.routes.tier_replicas(source.tier, &self.extensions, &self.workers);
            let shards = self.most_popular_keys(source.tier, &replicas, key_count, spec.capacity);

            for ((node, _), ranks) in replicas.into_iter().zip(shards) {
                let server = self.workers.node_server_of(
                    node,
                    Some(source.tier),
                    &self.active_policies,
                    &self.setup,
                    self.timeline.now,
                );
                let address = CacheAddress::of_cache(server, source.class, index as u16);
                self.extensions.expect_requests_mut().caches.warm(address, &ranks, &spec);
            }
        }
    }

    /// Returns up to `capacity` keys for each of the `replicas` of `tier`, the most popular first.
    fn most_popular_keys(
        &self,
        tier: usize,
        replicas: &[Host],
        key_count: u32,
        capacity: u32,
    ) -> Vec<Vec<u32>> {
        let default_policy = &self.active_policies.policies.balance;
        let policy = self.setup.tiers[tier].balance.as_ref().unwrap_or(default_policy);
        if !HASHING.contains(&policy.index()) {
            return vec![(0..key_count.min(capacity)).collect(); replicas.len()];
        }

        let mut states = Vec::new();
        for (id, (node, _)) in (0..).map(NodeId).zip(replicas) {
            let worker = &self.workers[*node];
            states.push(NodeState::idle(id, worker.name.clone(), worker.weight));
        }
        let mut balancer = policy.build();
        let mut cx = Context {
            now: Time::ZERO,
            rng: &mut Rng::from_key(0, [0, 0]),
            distance: &|_, _| Duration::ZERO,
            kilometres: &|_, _| None,
            why: None,
        };

        let mut shards = vec![Vec::new(); replicas.len()];
        let mut vacancies = u64::from(capacity) * replicas.len() as u64;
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
                balancer.pick(&mut cx, &request, &states)
            } else {
                balancer.pick_after(&mut cx, &request, &states, &[])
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

/// Returns the number of keys that the requests to `class` are drawn from. A call inherits the key
/// of its caller, unless its class has keys of its own.
fn key_count_of(model: &Model<'_>, class: &str) -> u32 {
    let graph = model.call_graph();
    let mut inherited = vec![0; model.sources().len()];
    let mut key_count = 0;
    for &index in &graph.order {
        let source = model.source(index);
        let count = match source.keys() {
            Some(keys) => keys.count,
            None if source.key().is_some() => 0,
            None => inherited[index],
        };
        if source.class() == class {
            key_count = key_count.max(count);
        }
        for call in graph.stages[index].iter().flatten().filter(|call| call.probability > 0.0) {
            inherited[call.callee] = count.max(inherited[call.callee]);
        }
    }
    key_count
}
