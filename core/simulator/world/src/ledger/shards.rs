//! The shard map in the ledger (the control plane's replicated state): which nodes the dispatcher
//! sends the reads of each shard to.
//!
//! A node enters the map only after it has the whole shard, and it replaces a holder that the
//! command names. So two leaders cannot both replace the same holder, and a late command is
//! refused. A node that is removed, or restarts without its data, leaves the map.

use super::{Ledger, Outcome};
use switchyard_base::ids::NodeId;

/// The nodes that hold each shard, with one slot per replica.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ShardMap {
    replicas: usize,
    slots: Vec<NodeId>,
}

impl ShardMap {
    /// The placeholder in a slot whose replica has been lost.
    pub const VACANT: NodeId = NodeId(u16::MAX);

    /// Returns the slots of `shard`, or an empty slice if the shard does not exist.
    pub fn holders(&self, shard: u32) -> &[NodeId] {
        let first = shard as usize * self.replicas;
        self.slots.get(first..first + self.replicas).unwrap_or_default()
    }

    #[inline(never)]
    pub(super) fn vacate(&mut self, node: NodeId) {
        for slot in self.slots.iter_mut().filter(|slot| **slot == node) {
            *slot = Self::VACANT;
        }
    }

    pub(super) fn snapshot_bytes(&self) -> u64 {
        const SLOT_BYTES: u64 = 2;
        self.slots.len() as u64 * SLOT_BYTES
    }
}

impl Ledger {
    /// Returns the shard map, which is empty in a run without sharded data.
    pub fn shards(&self) -> &ShardMap {
        &self.shards
    }

    /// Returns whether `node` is in service and holds a shard, which it serves even if it is
    /// cordoned.
    #[cold]
    pub(super) fn serves_reads(&self, node: NodeId) -> bool {
        self.node(node).is_in_service() && self.shards.slots.contains(&node)
    }

    /// Sets the initial holders. `slots` lists `replicas` nodes for each shard, in shard order.
    pub fn init_shards(&mut self, replicas: usize, slots: Vec<NodeId>) {
        self.shards = ShardMap { replicas, slots };
    }

    /// Replaces `from` with `to` as a holder of `shard`. `boot` is the boot count of `to` when it
    /// received its copy.
    #[inline(never)]
    pub(super) fn move_shard(
        &mut self,
        shard: u32,
        from: NodeId,
        to: NodeId,
        boot: u32,
    ) -> Outcome {
        let holders = self.shards.holders(shard);
        let target = self.node(to);
        match holders.iter().position(|holder| *holder == from) {
            Some(slot)
                if target.is_in_service() && target.boot == boot && !holders.contains(&to) =>
            {
                self.shards.slots[shard as usize * self.shards.replicas + slot] = to;
                // Only commands about tasks or containers have an attempt number.
                Outcome::Applied { attempt: 0 }
            }
            _ => Outcome::Ignored,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ledger::Command;

    #[test]
    fn a_move_that_comes_late_is_refused() {
        let [a, b, c, d] = [0, 1, 2, 3].map(NodeId);
        let mut ledger = Ledger::default();
        for node in [a, b, c, d] {
            ledger.apply(&Command::Join { node, boot: 1 });
        }
        ledger.init_shards(2, vec![a, b]);
        assert_eq!(ledger.move_shard(0, a, b, 1), Outcome::Ignored, "b holds it already");
        assert_eq!(ledger.move_shard(0, a, c, 1), Outcome::Applied { attempt: 0 });
        assert_eq!(ledger.move_shard(0, a, d, 1), Outcome::Ignored, "a is replaced already");
        ledger.apply(&Command::Join { node: c, boot: 2 });
        assert_eq!(ledger.move_shard(0, b, c, 1), Outcome::Ignored, "c has lost that copy");
        assert_eq!(ledger.shards().holders(0), [ShardMap::VACANT, b]);
    }
}
