//! The shards at one moment, for pictures. A view has only their figures, as there may be very many.

use super::store::ShardStore;
use crate::world::World;
use switchyard_base::ids::{NodeId, Seq};
use switchyard_policies::partition::Layout;

/// Where shards are to be, where they are, and which are being copied.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct Sharding<'a>(&'a ShardStore);

impl World {
    /// `None` in a run without data.
    pub fn sharding(&self) -> Option<Sharding<'_>> {
        self.is_elastic().then(|| self.elastic().store.as_ref().map(Sharding))?
    }
}

impl<'a> Sharding<'a> {
    /// Where shards are to be.
    pub fn layout(self) -> &'a Layout {
        &self.0.layout
    }

    /// Where they were to be before the members last changed; `None` until they do.
    pub fn previous(self) -> Option<&'a Layout> {
        self.0.previous_layout.as_ref()
    }

    /// True when the node has a whole copy of the shard.
    pub fn has(self, node: NodeId, shard: u32) -> bool {
        self.0.has(node, shard)
    }

    /// True when the content of the shard is gone.
    pub fn is_lost(self, shard: u32) -> bool {
        self.0.lost.contains(shard)
    }

    /// The shard that a node is receiving, its sender, and the event that began the copy.
    pub fn incoming(self, node: NodeId) -> Option<(u32, NodeId, Option<Seq>)> {
        self.0.transfers.get(node.index())?.incoming()
    }
}
