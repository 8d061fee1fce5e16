//! The ring of a hashing balancer, for drawing. Positions are fractions of a full circle, whatever
//! the width of the hash.

use super::hash::{CRC32, RingHash};
use super::hash_fallback::nodes_in_service;
use super::ring::{POINTS_MAX, Ring};
use super::{BalancePolicy, Key, NodeState, bounded_load, ketama, ring_hash};
use switchyard_base::ids::NodeId;

/// The hash ring that a balancer builds for a set of nodes.
#[derive(Clone, Debug)]
pub struct RingLayout {
    ring: Ring,
    /// The ring's hash function; `None` for ketama, whose positions have 32 bits.
    hash: Option<RingHash>,
}

impl RingLayout {
    /// Builds the ring of `policy` for `nodes`. Returns `None` if the balancer has no ring.
    pub fn from_policy(policy: &BalancePolicy, nodes: &[NodeState]) -> Option<Self> {
        let members = nodes_in_service(nodes);
        if policy.key() == ketama::ENTRY.key {
            return Some(Self { ring: ketama::build_ring(&members), hash: None });
        }
        let values = policy.keyed_values();
        if !values.contains(ring_hash::HASH.key) {
            return None;
        }
        let hash = RingHash::from_index(values.choice(ring_hash::HASH.key));
        let minimum = values.integer(ring_hash::MINIMUM_RING_SIZE.key);
        let hosts: Vec<_> =
            members.iter().map(|node| (node.id, &*node.name, node.weight)).collect();
        Some(Self {
            ring: ring_hash::build_ring(hash, &hosts, minimum as u64, POINTS_MAX),
            hash: Some(hash),
        })
    }

    /// Returns the position and node of each point, clockwise.
    pub fn points(&self) -> impl Iterator<Item = (f64, NodeId)> {
        let shift = if self.hash.is_some() { 0 } else { 32 };
        self.ring.points().iter().map(move |point| (ring_fraction(point.at << shift), point.node))
    }

    /// Returns the position of `key`, as a fraction of the circle.
    pub fn key_position(&self, key: Key) -> f64 {
        let key = key.to_string();
        ring_fraction(self.hash.map_or_else(
            || u64::from(CRC32.checksum(key.as_bytes())) << 32,
            |hash| hash.hash(key.as_bytes()),
        ))
    }
}

/// Converts a 64-bit hash to a fraction of the circle.
pub fn ring_fraction(hash: u64) -> f64 {
    hash as f64 / u64::MAX as f64
}

/// Returns the task limit of a node with `weight`, when nodes of the `total` weight have `tasks`
/// tasks. Returns `None` unless `policy` is `bounded_load` and `total` is positive.
pub fn task_limit(policy: &BalancePolicy, tasks: u64, weight: u32, total: u64) -> Option<u64> {
    (policy.key() == bounded_load::ENTRY.key && total > 0).then(|| {
        bounded_load::load_bound(
            bounded_load::load_factor_thousandths(policy.keyed_values()),
            tasks,
            weight,
            total,
        )
    })
}
