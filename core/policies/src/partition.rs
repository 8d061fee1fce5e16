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
//! Further replicas go to the next different nodes in the partitioner's order, of the zones that have the fewest so far. When a
//! node leaves `jump` or `modulo`, the last bucket takes its number; when one leaves `ranges`, its narrower neighbour takes its
//! range. Left out: weights, and splits by load.

pub mod moved;

use crate::balance::circle::turn_fraction;
use crate::balance::jump_hash::jump;
use crate::balance::ring::{Point, Ring};
use serde::{Deserialize, Serialize};
use switchyard_base::ids::NodeId;
use xxhash_rust::xxh64::xxh64;

/// How often `jump` hashes again for a further replica before it takes the next buckets.
const TRIES: u64 = 32;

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
    /// Range partitioning: each node holds consecutive shards, and a new node takes half of the largest range.
    Ranges,
}

/// A partitioner with its members.
#[derive(Clone, Debug)]
pub struct Layout {
    partitioner: Partitioner,
    shards: u32,
    points: u32,
    seed: u64,
    /// In the order of their buckets or ranges.
    members: Vec<NodeId>,
    /// For `ranges`, by member: its first shard. Invariant: ascending from 0.
    starts: Vec<u32>,
    ring: Ring,
    /// By node: the hash of its zone's name. Empty where replicas are not spread over zones.
    zones: Vec<u64>,
}

impl Layout {
    /// So many shards over these nodes, which have equal ranges or so many points on the ring.
    pub fn new(partitioner: Partitioner, [shards, points]: [u32; 2], seed: u64, members: Vec<NodeId>) -> Self {
        let count = members.len() as u64;
        let starts = (0..count).map(|place| (place * u64::from(shards) / count) as u32).collect();
        let mut layout =
            Self { partitioner, shards, points, seed, members, starts, ring: Ring::default(), zones: Vec::new() };
        layout.make_ring();
        layout
    }

    /// The nodes that are to hold shards.
    pub fn members(&self) -> &[NodeId] {
        &self.members
    }

    /// The points of the ring, clockwise, in fractions of a turn; none with another partitioner.
    pub fn points(&self) -> impl Iterator<Item = (f64, NodeId)> {
        self.ring.points().iter().map(|point| (turn_fraction(point.at), point.node))
    }

    /// The place of a shard on the ring, in fractions of a turn.
    pub fn place(&self, shard: u32) -> f64 {
        turn_fraction(self.hash(0, shard))
    }

    /// Says in which zone a node is. Nodes of which nothing is said are in one zone.
    pub fn set_zone(&mut self, node: NodeId, zone: &str) {
        self.zones.resize(self.zones.len().max(node.index() + 1), 0);
        self.zones[node.index()] = xxh64(zone.as_bytes(), 0);
    }

    /// Takes in a node that is no member.
    pub fn join(&mut self, node: NodeId) {
        let widest = (0..self.members.len()).max_by_key(|place| self.range_width(*place));
        let (place, start) = match widest.filter(|_| self.partitioner == Partitioner::Ranges) {
            Some(widest) => (widest + 1, self.starts[widest] + self.range_width(widest).div_ceil(2)),
            None => (self.members.len(), self.starts.last().copied().unwrap_or(0)),
        };
        self.members.insert(place, node);
        self.starts.insert(place, start);
        self.make_ring();
    }

    /// Lets a member go.
    pub fn leave(&mut self, node: NodeId) {
        let Some(place) = self.members.iter().position(|member| *member == node) else { return };
        if self.partitioner == Partitioner::Ranges {
            let has_next = place + 1 < self.members.len();
            let goes_to_next = has_next && (place == 0 || self.range_width(place + 1) < self.range_width(place - 1));
            self.starts.remove(place + usize::from(goes_to_next));
            self.members.remove(place);
        } else {
            self.starts.pop();
            self.members.swap_remove(place);
        }
        self.make_ring();
    }

    /// The nodes of a shard: `replicas` different ones, or all members if they are fewer.
    pub fn holders(&self, shard: u32, replicas: usize) -> Vec<NodeId> {
        let count = self.members.len();
        let hash = self.hash(0, shard);
        let wanted = replicas.min(count);
        let mut holders = Vec::new();
        for turn in 0..wanted {
            let zone = |node: &NodeId| self.zones.get(node.index()).copied().unwrap_or(0);
            let beside = |node: &NodeId| holders.iter().filter(|holder| zone(holder) == zone(node)).count();
            let others = self.members.iter().filter(|node| !holders.contains(*node));
            let fewest = if self.zones.is_empty() { turn } else { others.map(beside).min().unwrap_or(0) };
            let is_new = |node: &NodeId| !holders.contains(node) && beside(node) == fewest;
            let onward = |first: usize| (first..first + count).map(|place| self.members[place % count]).find(is_new);
            holders.extend(match self.partitioner {
                Partitioner::Ring => self.ring.walk(hash).find(is_new),
                Partitioner::Rendezvous => self
                    .members
                    .iter()
                    .copied()
                    .filter(is_new)
                    .max_by_key(|node| self.hash(1 + u32::from(node.0), shard)),
                Partitioner::Jump => {
                    let bucket = |again: u64| jump(xxh64(&hash.to_le_bytes(), again), count as u32) as usize;
                    let mut tries = (turn as u64..TRIES).map(|again| self.members[bucket(again)]);
                    tries.find(is_new).or_else(|| onward(bucket(0)))
                }
                Partitioner::Modulo => onward((hash % count as u64) as usize),
                Partitioner::Ranges => onward(self.starts.partition_point(|start| *start <= shard) - 1),
            });
        }
        holders
    }

    fn range_width(&self, place: usize) -> u32 {
        self.starts.get(place + 1).unwrap_or(&self.shards) - self.starts[place]
    }

    /// `owner` is 0 for a shard alone, else one more than a node's id.
    fn hash(&self, owner: u32, number: u32) -> u64 {
        xxh64(&(u64::from(owner) << 32 | u64::from(number)).to_le_bytes(), self.seed)
    }

    fn make_ring(&mut self) {
        if self.partitioner == Partitioner::Ring {
            let mut points = Vec::new();
            for &node in &self.members {
                points
                    .extend((0..self.points).map(|point| Point { at: self.hash(1 + u32::from(node.0), point), node }));
            }
            self.ring = Ring::new(points);
        }
    }
}

/// The shard of a key, among so many.
pub fn shard_of(key: &str, shards: u32) -> u32 {
    (xxh64(key.as_bytes(), 0) % u64::from(shards)) as u32
}
