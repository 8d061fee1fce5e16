//! Ownership before and after the last membership change. Keys and the replicas of shards are alike here.

use crate::frame::{Frame, StageSide};
use crate::subject::balance::reason::balancer_name;
use crate::text::{Lang, Text};
use switchyard::balance::BalancePolicy;
use switchyard::ids::{NodeId, TaskId};
use switchyard::partition::Partitioner;
use switchyard::world::World;
use switchyard_diagram::svg::Colour;

/// The most things that are drawn; of more, a sample is.
pub const ITEMS_MAX: usize = 600;
/// A ring with more points is not drawn as one.
const POINTS_MAX: usize = 8_192;
/// The colour of what moves, which no node has.
pub const MOVED: Colour = Colour::Class1;

/// A key, or one replica of a shard.
#[derive(Clone, Copy)]
pub struct RingItem {
    pub number: u32,
    /// Where it is on the ring, in turns.
    pub position: f64,
    /// Its owner before the change, and after it.
    pub from: NodeId,
    pub to: NodeId,
    pub state: State,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum State {
    Present,
    /// Its owner has no copy yet, or none any more.
    Missing,
    Lost,
}

impl RingItem {
    pub fn has_moved(&self) -> bool {
        self.from != self.to
    }
}

#[derive(Clone)]
pub enum Method {
    Balancer(BalancePolicy),
    Partitioner(Partitioner),
}

pub struct Owners {
    pub method: Method,
    /// The method that it is compared with, and whether each thing would move by that.
    pub alternative: (Method, Vec<bool>),
    pub items: Vec<RingItem>,
    /// How many things there are, of which `items` may be a sample.
    pub total: usize,
    /// What things are called.
    pub noun: Text,
    /// The members before and after.
    pub members: [Vec<NodeId>; 2],
    /// The points of the ring before and after, clockwise; none without a ring.
    pub points: [Vec<(f64, NodeId)>; 2],
    /// The copies under way: from where to where, and how far, from 0 to 1.
    pub transfers: Vec<(NodeId, NodeId, f64)>,
}

impl Owners {
    pub fn has_ring(&self) -> bool {
        !self.points[1].is_empty()
    }

    pub fn has_changed(&self) -> bool {
        self.members[0] != self.members[1]
    }

    pub fn is_bounded(&self) -> bool {
        matches!(&self.method, Method::Balancer(policy) if policy.key() == "bounded_load")
    }

    /// The nodes that left, and those that joined.
    pub fn left_and_joined(&self) -> [Vec<NodeId>; 2] {
        let only = |side: usize| self.members[side].iter().filter(move |node| !self.members[1 - side].contains(node));
        [0, 1].map(|side| only(side).copied().collect())
    }

    /// The share of the things that are of a kind.
    pub fn share(&self, is: impl Fn(&RingItem) -> bool) -> f64 {
        self.items.iter().filter(|draw_item| is(draw_item)).count() as f64 / self.items.len().max(1) as f64
    }

    /// The share that would move by the other method.
    pub fn alternative_share(&self) -> f64 {
        self.alternative.1.iter().filter(|moves| **moves).count() as f64 / self.alternative.1.len().max(1) as f64
    }

    /// The least share that has to move from one even split to the other. Hashes split by chance, so less may move.
    pub fn moved_share_min(&self) -> f64 {
        let shares = self.left_and_joined().into_iter().zip(&self.members);
        shares.map(|(changed, all)| changed.len() as f64 / all.len().max(1) as f64).fold(0.0, f64::max)
    }

    /// How many things a node owned, and owns.
    pub fn counts(&self, node: NodeId) -> [usize; 2] {
        self.items.iter().fold([0, 0], |[a, b], it| [a + usize::from(it.from == node), b + usize::from(it.to == node)])
    }

    /// The key of a task, where it is one of the things.
    pub fn item_of(&self, frame: &Frame, task: TaskId) -> Option<&RingItem> {
        let key = with_world(frame, |world| world.task_detail(task)?.key)?;
        let number = match &frame.session().scenario().data {
            Some(data) => switchyard::partition::shard_of(&key, data.shards),
            None => key.strip_prefix("key-")?.parse().ok()?,
        };
        self.items.get(self.items.partition_point(|it| it.number < number)).filter(|it| it.number == number)
    }

    pub fn name_of(&self, lang: Lang, draw_item: &RingItem) -> String {
        match self.method {
            Method::Balancer(_) => switchyard::balance::Key::Numbered(draw_item.number).to_string(),
            Method::Partitioner(_) => lang.fill(Text::RingShard, &[&draw_item.number.to_string()]),
        }
    }
}

impl Method {
    pub fn name(&self, lang: Lang) -> &'static str {
        match self {
            Self::Balancer(policy) => balancer_name(lang, policy.key()),
            Self::Partitioner(partitioner) => lang.translate(key_and_label(*partitioner).1),
        }
    }
}

/// The points of a ring, unless they are too many.
pub fn points(all: impl Iterator<Item = (f64, NodeId)>) -> Vec<(f64, NodeId)> {
    Some(all.take(POINTS_MAX + 1).collect::<Vec<_>>()).filter(|points| points.len() <= POINTS_MAX).unwrap_or_default()
}

/// Asks the world of the frame's own branch.
pub fn with_world<T>(frame: &Frame, ask: impl FnOnce(&World) -> T) -> T {
    let session = frame.session();
    ask(session.beside_world().filter(|_| frame.side == StageSide::Compared).unwrap_or(session.world()))
}

pub fn colour(node: NodeId) -> Colour {
    const COLOURS: [Colour; 8] = [
        Colour::Class0,
        Colour::Class3,
        Colour::Class5,
        Colour::Class7,
        Colour::Class2,
        Colour::Term2,
        Colour::Term0,
        Colour::Class6,
    ];
    COLOURS[node.index() % COLOURS.len()]
}

/// Each with its spelling in a scenario, and its name.
pub const PARTITIONERS: [(Partitioner, &str, Text); 5] = [
    (Partitioner::Ring, "ring", Text::RingByRing),
    (Partitioner::Rendezvous, "rendezvous", Text::RingByRendezvous),
    (Partitioner::Jump, "jump", Text::RingByJump),
    (Partitioner::Ranges, "ranges", Text::RingByRanges),
    (Partitioner::Modulo, "modulo", Text::RingByModulo),
];

pub fn key_and_label(partitioner: Partitioner) -> (&'static str, Text) {
    let (_, key, name) = PARTITIONERS.into_iter().find(|it| it.0 == partitioner).unwrap_or(PARTITIONERS[0]);
    (key, name)
}
