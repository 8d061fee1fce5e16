//! The current state of individual shards, for visualisation. A `View` has only their aggregate
//! metrics, because there may be very many shards.

use super::shard_store::ShardStore;
use crate::world::World;
use switchyard_base::ids::{NodeId, Seq};
use switchyard_policies::partition::ShardLayout;

/// A read-only view of the shards: their target nodes, their actual copies, and the transfers in
/// progress.
#[derive(Clone, Copy)]
pub struct Sharding<'a>(&'a ShardStore);

impl World {
    /// Returns the state of the shards, or `None` in a run without sharded data.
    pub fn sharding(&self) -> Option<Sharding<'_>> {
        self.extensions.shards().map(Sharding)
    }
}

impl<'a> Sharding<'a> {
    /// Returns the target assignment of shards to nodes.
    pub fn layout(self) -> &'a ShardLayout {
        &self.0.layout
    }

    /// Returns the layout before the last change of members, or `None` if they have not changed.
    pub fn previous_layout(self) -> Option<&'a ShardLayout> {
        self.0.previous_layout.as_ref()
    }

    /// Returns whether `node` has a complete copy of `shard`.
    pub fn has_copy(self, node: NodeId, shard: u32) -> bool {
        self.0.has_copy(node, shard)
    }

    /// Returns whether the content of `shard` has been lost.
    pub fn is_lost(self, shard: u32) -> bool {
        self.0.lost.contains(shard)
    }

    /// Returns the shard that `node` is receiving, its sender, and the event that began the copy.
    pub fn incoming_transfer(self, node: NodeId) -> Option<(u32, NodeId, Option<Seq>)> {
        self.0.transfers.get(node.index())?.incoming()
    }
}
