//! A hash ring. Each point belongs to a node, and a key maps to the first point at or after its
//! hash, wrapping around.
//!
//! Karger et al., *Consistent Hashing and Random Trees* (1997). The caller decides the positions of
//! the points.

use std::sync::Arc;
use switchyard_base::ids::NodeId;
use switchyard_base::order::sort_by_key;

/// Maximum number of points on a ring.
pub const POINTS_MAX: u64 = 1 << 20;

/// A virtual node: a position on the ring and the node that owns it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Point {
    /// The point's position on the ring.
    pub at: u64,
    /// The node that owns the point.
    pub node: NodeId,
}

/// Points sorted by position. Clones share them.
#[derive(Clone, Debug, Default)]
pub struct Ring(Arc<[Point]>);

impl Ring {
    /// Creates a ring. Points at the same position keep their order.
    pub fn new(mut points: Vec<Point>) -> Self {
        sort_by_key(&mut points, |point| (point.at, 0));
        Self(points.into())
    }

    /// Creates a ring that keeps only the first point at each position.
    pub fn without_collisions(mut points: Vec<Point>) -> Self {
        sort_by_key(&mut points, |point| (point.at, 0));
        points.dedup_by_key(|point| point.at);
        Self(points.into())
    }

    /// Returns the points in the order of their positions.
    pub fn points(&self) -> &[Point] {
        &self.0
    }

    /// Returns the node of every point, going once around the ring from the point that owns `hash`.
    pub fn walk(&self, hash: u64) -> impl Iterator<Item = NodeId> {
        let start = self.0.partition_point(|point| point.at < hash);
        self.0[start..].iter().chain(&self.0[..start]).map(|point| point.node)
    }
}
