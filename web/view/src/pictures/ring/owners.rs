//! Ownership before and after the last membership change. Keys and shard replicas are both treated
//! as "items".

use crate::frame::Frame;
use crate::pictures::balance::reason::balancer_name;
use crate::text::{Lang, Text};
use switchyard_api::balance::BalancePolicy;
use switchyard_api::ids::{NodeId, TaskId};
use switchyard_api::partition::Partitioner;
use switchyard_diagram::svg::Colour;

/// The maximum number of items that are drawn. Larger sets are sampled.
pub const ITEMS_MAX: usize = 600;
/// The maximum number of points for which a hash ring is drawn as a ring.
const POINTS_MAX: usize = 8_192;
/// The colour of moved items, which is not used for any node.
pub const MOVED_COLOUR: Colour = Colour::Orange;

/// A key, or one replica of a shard.
#[derive(Clone, Copy)]
pub struct RingItem {
    /// The number of the key or shard.
    pub number: u32,
    /// The position on the ring, as a fraction of a full turn.
    pub position: f64,
    /// The owner before the membership change.
    pub from: NodeId,
    /// The owner after the membership change.
    pub to: NodeId,
    /// Whether the new owner has the item.
    pub state: ItemState,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ItemState {
    /// The owner has the item.
    Present,
    /// The owner has not yet received a copy, or no longer has one.
    Missing,
    /// No node has a copy any more.
    Lost,
}

impl RingItem {
    /// Returns whether the membership change gave the item another owner.
    pub fn has_moved(&self) -> bool {
        self.from != self.to
    }
}

#[derive(Clone)]
pub enum AssignmentMethod {
    Balancer(BalancePolicy),
    Partitioner(Partitioner),
}

pub struct Owners {
    pub method: AssignmentMethod,
    /// The method used for comparison, and whether each item would move under it.
    pub alternative: (AssignmentMethod, Vec<bool>),
    pub items: Vec<RingItem>,
    /// The total number of items, of which `items` may be a sample.
    pub total: usize,
    /// The plural noun for the items: keys, shards or copies.
    pub item_noun: Text,
    /// The member nodes before and after the change.
    pub members: [Vec<NodeId>; 2],
    /// The ring's points before and after the change, in clockwise order. Empty if there is no
    /// ring, or if it has more than `POINTS_MAX` points.
    pub points: [Vec<(f64, NodeId)>; 2],
    /// The copies in progress: source, destination, and progress from 0 to 1.
    pub transfers: Vec<(NodeId, NodeId, f64)>,
}

impl Owners {
    /// Returns the member nodes after the last membership change.
    pub fn current_members(&self) -> &[NodeId] {
        let [_, after] = &self.members;
        after
    }

    /// Returns the ring's points after the last membership change.
    pub fn current_points(&self) -> &[(f64, NodeId)] {
        let [_, after] = &self.points;
        after
    }

    pub fn has_ring(&self) -> bool {
        !self.current_points().is_empty()
    }

    pub fn has_membership_changed(&self) -> bool {
        self.members[0] != self.members[1]
    }

    pub fn has_bounded_loads(&self) -> bool {
        matches!(&self.method, AssignmentMethod::Balancer(policy) if policy.key() == "bounded_load")
    }

    /// Returns the nodes that left and the nodes that joined.
    pub fn left_and_joined(&self) -> [Vec<NodeId>; 2] {
        let only_in = |side: usize| {
            self.members[side].iter().filter(move |node| !self.members[1 - side].contains(node))
        };
        [0, 1].map(|side| only_in(side).copied().collect())
    }

    /// Returns the fraction of items that satisfy `predicate`.
    pub fn share_of_items(&self, predicate: impl Fn(&RingItem) -> bool) -> f64 {
        self.items.iter().filter(|item| predicate(item)).count() as f64
            / self.items.len().max(1) as f64
    }

    /// Returns the fraction of items that would move under the alternative method.
    pub fn alternative_share(&self) -> f64 {
        let (_, would_move) = &self.alternative;
        would_move.iter().filter(|moves| **moves).count() as f64 / would_move.len().max(1) as f64
    }

    /// Returns the minimum fraction of items that must move to keep an even distribution. Hashing
    /// distributes items randomly, so fewer may actually move.
    pub fn moved_share_min(&self) -> f64 {
        let shares = self.left_and_joined().into_iter().zip(&self.members);
        shares
            .map(|(changed, members)| changed.len() as f64 / members.len().max(1) as f64)
            .fold(0.0, f64::max)
    }

    /// Returns the number of items that `node` owns before and after the change.
    pub fn owned_counts(&self, node: NodeId) -> [usize; 2] {
        self.items.iter().fold([0, 0], |[before, after], item| {
            [before + usize::from(item.from == node), after + usize::from(item.to == node)]
        })
    }

    /// Returns the item for the key of `task`, if it is among `items`.
    pub fn item_of(&self, frame: &Frame, task: TaskId) -> Option<&RingItem> {
        let key = frame.world().task_detail(task)?.key?;
        // A scenario's `data` section describes its sharded data set.
        let number = match &frame.session().model().data {
            Some(data) => switchyard_api::partition::shard_of(&key, data.shards),
            None => key.strip_prefix("key-")?.parse().ok()?,
        };
        self.items
            .get(self.items.partition_point(|item| item.number < number))
            .filter(|item| item.number == number)
    }

    pub fn name_of(&self, lang: Lang, item: &RingItem) -> String {
        match self.method {
            AssignmentMethod::Balancer(_) => {
                switchyard_api::balance::Key::Numbered(item.number).to_string()
            }
            AssignmentMethod::Partitioner(_) => {
                lang.translate_with(Text::RingShard, &[&item.number.to_string()])
            }
        }
    }
}

impl AssignmentMethod {
    pub fn name(&self, lang: Lang) -> &'static str {
        match self {
            Self::Balancer(policy) => balancer_name(lang, policy.key()),
            Self::Partitioner(partitioner) => lang.translate(key_and_label(*partitioner).1),
        }
    }
}

/// Collects the points of a ring. The result is empty if there are more than `POINTS_MAX`.
pub fn collect_ring_points(ring_points: impl Iterator<Item = (f64, NodeId)>) -> Vec<(f64, NodeId)> {
    Some(ring_points.take(POINTS_MAX + 1).collect::<Vec<_>>())
        .filter(|points| points.len() <= POINTS_MAX)
        .unwrap_or_default()
}

pub fn node_colour(node: NodeId) -> Colour {
    const COLOURS: [Colour; 8] = [
        Colour::Indigo,
        Colour::Teal,
        Colour::Violet,
        Colour::Slate,
        Colour::Plum,
        Colour::Green,
        Colour::Blue,
        Colour::Brown,
    ];
    COLOURS[node.index() % COLOURS.len()]
}

/// Each partitioner with its key in scenario files and its display name.
pub const PARTITIONERS: [(Partitioner, &str, Text); 5] = [
    (Partitioner::Ring, "ring", Text::RingByRing),
    (Partitioner::Rendezvous, "rendezvous", Text::RingByRendezvous),
    (Partitioner::Jump, "jump", Text::RingByJump),
    (Partitioner::Ranges, "ranges", Text::RingByRanges),
    (Partitioner::Modulo, "modulo", Text::RingByModulo),
];

pub fn key_and_label(partitioner: Partitioner) -> (&'static str, Text) {
    let (_, key, name) = PARTITIONERS
        .into_iter()
        .find(|(other, ..)| *other == partitioner)
        .unwrap_or(PARTITIONERS[0]);
    (key, name)
}
