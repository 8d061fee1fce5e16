//! Partitioners: which nodes hold a shard, and how much of that changes when a node comes or goes.
//!
//! | partitioner | a shard's first node | moves when one node joins n | source |
//! | --- | --- | --- | --- |
//! | `ring` | has the next point after the shard's hash | 1/(n+1), as evenly as its points allow | Karger et al. (1997) |
//! | `rendezvous` | has the highest hash with the shard | 1/(n+1) | Thaler and Ravishankar (1998) |
//! | `jump` | is the bucket of jump hash | 1/(n+1) | Lamping and Veach (2014) |
//! | `modulo` | is the shard's hash modulo n | n/(n+1) | |
//! | `ranges` | owns the run of shards around it | half of the widest range | Chang et al., *Bigtable* (2006) |
//!
//! Further replicas go to the next distinct nodes in the partitioner's order, within the zones that
//! have the fewest replicas so far. When a node leaves `jump` or `modulo`, the last bucket takes
//! its number; when one leaves `ranges`, the neighbour with the smaller range takes over its range.
//! Weights and splitting by load are not modelled.

// The expected share of keys that move when the node count changes.
pub mod moved;

use crate::balance::circle::ring_fraction;
use crate::balance::jump_hash::jump_bucket;
use crate::balance::ring::{Point, Ring};
use serde::{Deserialize, Serialize};
use switchyard_base::ids::NodeId;
use xxhash_rust::xxh64::xxh64;

/// Limit on the rehashes that `jump` tries for a replica before it falls back to the next buckets.
const JUMP_REHASHES_MAX: u64 = 32;

/// Partitioner: the algorithm that assigns shards to nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Partitioner {
    /// Consistent hashing on a ring, with `points` virtual nodes per node.
    Ring,
    /// Rendezvous hashing (highest random weight).
    #[default]
    Rendezvous,
    /// Jump consistent hashing.
    Jump,
    /// The shard's hash modulo the number of nodes.
    Modulo,
    /// Range partitioning: each node holds consecutive shards, and a new node takes half of the
    /// largest range.
    Ranges,
}

/// A partitioner with its members.
#[derive(Clone, Debug)]
pub struct ShardLayout {
    partitioner: Partitioner,
    shards: u32,
    /// The number of ring points (virtual nodes) per member.
    points: u32,
    seed: u64,
    /// The member nodes, in the order of their buckets or ranges.
    members: Vec<NodeId>,
    /// The first shard of each member, used by `ranges`. Invariant: ascending from 0.
    starts: Vec<u32>,
    ring: Ring,
    /// Hash of each node's zone name. Empty if replicas are not spread over zones.
    zones: Vec<u64>,
}

impl ShardLayout {
    /// Creates a layout of `shards` shards over `members`, which get equal ranges or `points` ring
    /// points each.
    pub fn new(
        partitioner: Partitioner,
        [shards, points]: [u32; 2],
        seed: u64,
        members: Vec<NodeId>,
    ) -> Self {
        let count = members.len() as u64;
        let starts = (0..count).map(|index| (index * u64::from(shards) / count) as u32).collect();
        let mut layout = Self {
            partitioner,
            shards,
            points,
            seed,
            members,
            starts,
            ring: Ring::default(),
            zones: Vec::new(),
        };
        layout.make_ring();
        layout
    }

    /// Returns the nodes that should hold shards.
    pub fn members(&self) -> &[NodeId] {
        &self.members
    }

    /// Returns the ring's points clockwise, as fractions of the circle. Other partitioners have no
    /// points.
    pub fn points(&self) -> impl Iterator<Item = (f64, NodeId)> {
        self.ring.points().iter().map(|point| (ring_fraction(point.at), point.node))
    }

    /// Returns the position of `shard` on the ring, as a fraction of the circle.
    pub fn ring_position(&self, shard: u32) -> f64 {
        ring_fraction(self.hash(0, shard))
    }

    /// Sets the zone of `node`. Nodes whose zone is never set share one zone.
    pub fn set_zone(&mut self, node: NodeId, zone: &str) {
        self.zones.resize(self.zones.len().max(node.index() + 1), 0);
        self.zones[node.index()] = xxh64(zone.as_bytes(), 0);
    }

    /// Adds `node`, which must not be a member yet.
    pub fn join(&mut self, node: NodeId) {
        let widest = (0..self.members.len()).max_by_key(|index| self.range_width(*index));
        let (index, start) = match widest {
            Some(widest) if self.partitioner == Partitioner::Ranges => {
                (widest + 1, self.starts[widest] + self.range_width(widest).div_ceil(2))
            }
            _ => (self.members.len(), self.starts.last().copied().unwrap_or(0)),
        };
        self.members.insert(index, node);
        self.starts.insert(index, start);
        self.make_ring();
    }

    /// Removes `node` from the members.
    pub fn leave(&mut self, node: NodeId) {
        let Some(index) = self.members.iter().position(|member| *member == node) else { return };
        if self.partitioner == Partitioner::Ranges {
            let has_next = index + 1 < self.members.len();
            let goes_to_next = has_next
                && (index == 0 || self.range_width(index + 1) < self.range_width(index - 1));
            self.starts.remove(index + usize::from(goes_to_next));
            self.members.remove(index);
        } else {
            self.starts.pop();
            self.members.swap_remove(index);
        }
        self.make_ring();
    }

    /// Returns the nodes that hold `shard`: `replicas` distinct ones, or all members if there are
    /// fewer.
    pub fn holders(&self, shard: u32, replicas: usize) -> Vec<NodeId> {
        let count = self.members.len();
        let hash = self.hash(0, shard);
        let replica_count = replicas.min(count);

        let mut holders = Vec::new();
        for replica in 0..replica_count {
            let zone = |node: &NodeId| self.zones.get(node.index()).copied().unwrap_or(0);
            let replicas_in_zone =
                |node: &NodeId| holders.iter().filter(|holder| zone(holder) == zone(node)).count();
            let others = self.members.iter().filter(|node| !holders.contains(*node));
            let fewest = if self.zones.is_empty() {
                replica
            } else {
                others.map(replicas_in_zone).min().unwrap_or(0)
            };
            let is_candidate =
                |node: &NodeId| !holders.contains(node) && replicas_in_zone(node) == fewest;

            let probe_from = |first: usize| {
                (first..first + count).map(|index| self.members[index % count]).find(is_candidate)
            };
            holders.extend(match self.partitioner {
                Partitioner::Ring => self.ring.walk(hash).find(is_candidate),
                Partitioner::Rendezvous => self
                    .members
                    .iter()
                    .copied()
                    .filter(is_candidate)
                    .max_by_key(|node| self.hash(1 + u32::from(node.0), shard)),
                Partitioner::Jump => {
                    let bucket = |attempt: u64| {
                        jump_bucket(xxh64(&hash.to_le_bytes(), attempt), count as u32) as usize
                    };
                    let mut tries = (replica as u64..JUMP_REHASHES_MAX)
                        .map(|attempt| self.members[bucket(attempt)]);
                    tries.find(is_candidate).or_else(|| probe_from(bucket(0)))
                }
                Partitioner::Modulo => probe_from((hash % count as u64) as usize),
                Partitioner::Ranges => {
                    probe_from(self.starts.partition_point(|start| *start <= shard) - 1)
                }
            });
        }
        holders
    }

    fn range_width(&self, index: usize) -> u32 {
        self.starts.get(index + 1).unwrap_or(&self.shards) - self.starts[index]
    }

    /// Hashes a shard or point `number`. `owner` is 0 for a shard alone, and otherwise a node's ID
    /// plus 1.
    fn hash(&self, owner: u32, number: u32) -> u64 {
        xxh64(&(u64::from(owner) << 32 | u64::from(number)).to_le_bytes(), self.seed)
    }

    fn make_ring(&mut self) {
        if self.partitioner == Partitioner::Ring {
            let mut points = Vec::new();
            for &node in &self.members {
                points.extend(
                    (0..self.points)
                        .map(|point| Point { at: self.hash(1 + u32::from(node.0), point), node }),
                );
            }
            self.ring = Ring::new(points);
        }
    }
}

/// Returns the shard of `key`, in `0..shards`.
pub fn shard_of(key: &str, shards: u32) -> u32 {
    (xxh64(key.as_bytes(), 0) % u64::from(shards)) as u32
}
