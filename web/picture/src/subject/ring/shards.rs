//! Computes the owners of shards: the node to which the partitioner assigns each replica, and
//! whether the replica has arrived.

use super::owners::{
    AssignmentMethod, ITEMS_MAX, ItemState, Owners, RingItem, collect_ring_points, with_world,
};
use crate::frame::Frame;
use crate::text::Text;
use switchyard::ids::NodeId;
use switchyard::partition::{Partitioner, ShardLayout};

/// The maximum number of hashes per layout and frame. Rendezvous hashing needs one for each replica
/// and node.
const HASHES_MAX: usize = 12_000;

pub fn owners(frame: &Frame) -> Option<Owners> {
    let data = frame.session().scenario().data.clone()?;
    let seed = frame.session().scenario().seed;
    with_world(frame, |world| {
        let sharding = world.sharding()?;
        let replicas = usize::from(data.replicas);
        let layouts = [sharding.previous_layout().unwrap_or(sharding.layout()), sharding.layout()];
        let members = layouts.map(|layout| layout.members().to_vec());
        let count = u64::from(data.shards)
            .min((ITEMS_MAX.min(HASHES_MAX.checked_div(members[1].len())?) / replicas) as u64);
        let sample = || (0..count).map(|index| (index * u64::from(data.shards) / count) as u32);
        let to_item = |(number, [from, to]): (u32, [NodeId; 2])| {
            let state =
                if sharding.has_copy(to, number) { ItemState::Present } else { ItemState::Missing };
            let state = if sharding.is_lost(number) { ItemState::Lost } else { state };
            RingItem { number, position: layouts[1].ring_position(number), from, to, state }
        };
        let alternative = if data.partitioner == Partitioner::Modulo {
            Partitioner::Rendezvous
        } else {
            Partitioner::Modulo
        };
        // The 0 is the number of ring points, which neither alternative uses.
        let alternative_layouts = members
            .clone()
            .map(|members| ShardLayout::new(alternative, [data.shards, 0], seed, members));
        let alternative_moves =
            sample().flat_map(|shard| moves(alternative_layouts.each_ref(), shard, replicas));
        let transfer = |to: &NodeId| {
            let (_, from, start_seq) = sharding.incoming_transfer(*to)?;
            let elapsed = start_seq
                .and_then(|seq| Some(frame.view.now.since(frame.trace().get(seq)?.at)))
                .unwrap_or_default();
            Some((from, *to, (elapsed.as_secs_f64() * data.rate / data.size).min(1.0)))
        };
        Some(Owners {
            method: AssignmentMethod::Partitioner(data.partitioner),
            alternative: (
                AssignmentMethod::Partitioner(alternative),
                alternative_moves.map(|(_, [from, to])| from != to).collect(),
            ),
            items: sample()
                .flat_map(|shard| moves(layouts, shard, replicas))
                .map(to_item)
                .collect(),
            total: data.shards as usize * replicas.min(members[1].len()),
            noun: if replicas > 1 { Text::RingReplicas } else { Text::RingShards },
            points: layouts.map(|layout| collect_ring_points(layout.points())),
            transfers: members[1].iter().filter_map(transfer).collect(),
            members,
        })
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
