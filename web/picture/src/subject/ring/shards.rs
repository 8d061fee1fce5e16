//! The owners of shards: where the partitioner wants each replica, and whether it is there yet.

use super::owners::{ITEMS_MAX, Method, Owners, RingItem, State, points, with_world};
use crate::frame::Frame;
use crate::text::Text;
use switchyard::ids::NodeId;
use switchyard::partition::{Layout, Partitioner};

/// The most hashes of one layout for a frame: rendezvous takes one for each replica and node.
const HASHES_MAX: usize = 12_000;

pub fn owners(frame: &Frame) -> Option<Owners> {
    let data = frame.session().scenario().data.clone()?;
    let seed = frame.session().scenario().seed;
    with_world(frame, |world| {
        let sharding = world.sharding()?;
        let replicas = usize::from(data.replicas);
        let layouts = [sharding.previous().unwrap_or(sharding.layout()), sharding.layout()];
        let members = layouts.map(|layout| layout.members().to_vec());
        let count =
            u64::from(data.shards).min((ITEMS_MAX.min(HASHES_MAX.checked_div(members[1].len())?) / replicas) as u64);
        let sample = || (0..count).map(|place| (place * u64::from(data.shards) / count) as u32);
        let draw_item = |(number, [from, to]): (u32, [NodeId; 2])| {
            let state = if sharding.has(to, number) { State::Present } else { State::Missing };
            let state = if sharding.is_lost(number) { State::Lost } else { state };
            RingItem { number, position: layouts[1].place(number), from, to, state }
        };
        let other = if data.partitioner == Partitioner::Modulo { Partitioner::Rendezvous } else { Partitioner::Modulo };
        let others = members.clone().map(|members| Layout::new(other, [data.shards, 0], seed, members));
        let would = sample().flat_map(|shard| moves(others.each_ref(), shard, replicas));
        let transfer = |to: &NodeId| {
            let (_, from, begun) = sharding.incoming(*to)?;
            let since =
                begun.and_then(|seq| Some(frame.view.now.since(frame.trace().get(seq)?.at))).unwrap_or_default();
            Some((from, *to, (since.as_secs_f64() * data.rate / data.size).min(1.0)))
        };
        Some(Owners {
            method: Method::Partitioner(data.partitioner),
            alternative: (Method::Partitioner(other), would.map(|(_, [from, to])| from != to).collect()),
            items: sample().flat_map(|shard| moves(layouts, shard, replicas)).map(draw_item).collect(),
            total: data.shards as usize * replicas.min(members[1].len()),
            noun: if replicas > 1 { Text::RingCopies } else { Text::RingShards },
            points: layouts.map(|layout| points(layout.points())),
            transfers: members[1].iter().filter_map(transfer).collect(),
            members,
        })
    })
}

/// Each replica of a shard with its holder before and after. A new holder stands in for one that is no longer wanted, or else
/// adds to the first.
fn moves(layouts: [&Layout; 2], shard: u32, replicas: usize) -> Vec<(u32, [NodeId; 2])> {
    let [before, after] = layouts.map(|layout| layout.holders(shard, replicas));
    let mut gone = before.iter().filter(|node| !after.contains(node));
    let mut from = |to: &NodeId| if before.contains(to) { *to } else { *gone.next().or(before.first()).unwrap_or(to) };
    after.iter().map(|to| (shard, [from(to), *to])).collect()
}
