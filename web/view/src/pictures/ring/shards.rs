//! Computes the owners of shards: the node to which the partitioner assigns each replica, and
//! whether the replica has arrived.

use super::owners::{
    AssignmentMethod, ITEMS_MAX, ItemState, Owners, RingItem, collect_ring_points,
};
use crate::frame::Frame;
use crate::text::Text;
use switchyard_api::ids::NodeId;
use switchyard_api::partition::{Partitioner, ShardLayout};

/// The maximum number of hashes per shard layout and animation frame. Rendezvous hashing needs one
/// for each replica and node.
const HASHES_MAX: usize = 12_000;

/// Returns the owners of a sample of the shards before and after the last change of nodes, for the
/// picture of the hash ring.
pub fn owners(frame: &Frame) -> Option<Owners> {
    let shard_config = frame.session().model().data.clone()?;
    let seed = frame.session().model().seed;
    let world = frame.world();
    let sharding = world.sharding()?;
    let replicas = usize::from(shard_config.replicas);
    let layouts = [sharding.previous_layout().unwrap_or(sharding.layout()), sharding.layout()];
    let members = layouts.map(|layout| layout.members().to_vec());

    let count = u64::from(shard_config.shards)
        .min((ITEMS_MAX.min(HASHES_MAX.checked_div(members[1].len())?) / replicas) as u64);
    let sample = || (0..count).map(|index| (index * u64::from(shard_config.shards) / count) as u32);
    let to_item = |(number, [from, to]): (u32, [NodeId; 2])| {
        let state =
            if sharding.has_copy(to, number) { ItemState::Present } else { ItemState::Missing };
        let state = if sharding.is_lost(number) { ItemState::Lost } else { state };
        RingItem { number, position: layouts[1].ring_position(number), from, to, state }
    };

    // A second partitioner, to compare how many replicas it would have moved.
    let alternative = if shard_config.partitioner == Partitioner::Modulo {
        Partitioner::Rendezvous
    } else {
        Partitioner::Modulo
    };
    // The 0 is the number of ring points, which neither alternative uses.
    let alternative_layouts = members
        .clone()
        .map(|members| ShardLayout::new(alternative, [shard_config.shards, 0], seed, members));
    let alternative_moves =
        sample().flat_map(|shard| moves(alternative_layouts.each_ref(), shard, replicas));

    let transfer = |to: &NodeId| {
        let (_, from, start_seq) = sharding.incoming_transfer(*to)?;
        let elapsed = start_seq
            .and_then(|seq| Some(frame.view.now.since(frame.trace().get(seq)?.at)))
            .unwrap_or_default();
        Some((from, *to, (elapsed.as_secs_f64() * shard_config.rate / shard_config.size).min(1.0)))
    };

    Some(Owners {
        method: AssignmentMethod::Partitioner(shard_config.partitioner),
        alternative: (
            AssignmentMethod::Partitioner(alternative),
            alternative_moves.map(|(_, [from, to])| from != to).collect(),
        ),
        items: sample().flat_map(|shard| moves(layouts, shard, replicas)).map(to_item).collect(),
        total: shard_config.shards as usize * replicas.min(members[1].len()),
        item_noun: if replicas > 1 { Text::RingReplicas } else { Text::RingShards },
        points: layouts.map(|layout| collect_ring_points(layout.points())),
        transfers: members[1].iter().filter_map(transfer).collect(),
        members,
    })
}

/// Returns each replica of `shard` with its holders before and after the change. A new holder is
/// paired with a holder that was dropped, or else with the first previous holder.
fn moves(layouts: [&ShardLayout; 2], shard: u32, replicas: usize) -> Vec<(u32, [NodeId; 2])> {
    let [before, after] = layouts.map(|layout| layout.holders(shard, replicas));
    let mut dropped = before.iter().filter(|node| !after.contains(node));
    let mut from = |to: &NodeId| {
        if before.contains(to) { *to } else { *dropped.next().or(before.first()).unwrap_or(to) }
    };
    after.iter().map(|to| (shard, [from(to), *to])).collect()
}
