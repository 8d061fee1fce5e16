//! An index for least connections. Eligible nodes are grouped into tiers of equal load and weight,
//! each a heap ordered by round-robin credit.
//!
//! A step of the smooth weighted round robin adds the same amount to every credit in a tier, so it
//! is added once, to the tier. A pick then takes logarithmic time in the number of nodes, and gives
//! the same result as a full scan.

use super::NodeState;
use std::cmp::Ordering;
use switchyard_base::ids::NodeId;

/// A node's number of unfinished tasks and its weight.
type Load = (u32, u32);

#[derive(Clone)]
struct Tier {
    load: Load,
    /// Credit added to every member since the tier was created.
    gained: i64,
    /// The members as a binary min-heap by debt, which is `gained` minus their credit.
    members: Vec<(i64, NodeId)>,
}

impl Tier {
    /// Moves the member at `position` up or down the heap to where it belongs.
    fn sift(&mut self, mut position: usize, positions: &mut [usize]) {
        let members = &mut self.members[..];
        let member = members[position];
        let mut store =
            |members: &mut [(i64, NodeId)], position: usize, (debt, node): (i64, NodeId)| {
                members[position] = (debt, node);
                positions[node.index()] = position;
            };
        while position > 0 && member < members[(position - 1) / 2] {
            let parent = members[(position - 1) / 2];
            store(members, position, parent);
            position = (position - 1) / 2;
        }
        while let Some(left) = members.get(2 * position + 1) {
            let (next, child) = match members.get(2 * position + 2) {
                Some(right) if right < left => (2 * position + 2, *right),
                _ => (2 * position + 1, *left),
            };
            if member < child {
                break;
            }
            store(members, position, child);
            position = next;
        }
        store(members, position, member);
    }
}

#[derive(Clone)]
pub(super) struct LoadTiers {
    /// The tiers. An empty one is reused for another load.
    tiers: Vec<Tier>,
    /// The index of each node's tier, or `None` for an ineligible node and for `picked`.
    tier_of: Vec<Option<usize>>,
    /// The position of each node in the heap of its tier.
    positions: Vec<usize>,
    /// The credit of each node that is in no tier.
    credits: Vec<i64>,
    /// The last pick with its load. That load usually changes, so it joins a tier only when needed.
    picked: Option<(NodeId, Load)>,
}

impl LoadTiers {
    pub fn new(nodes: &[NodeState], credits: &[i64]) -> Self {
        let mut tiers = Self {
            tiers: Vec::new(),
            tier_of: vec![None; nodes.len()],
            positions: vec![0; nodes.len()],
            credits: credits.to_vec(),
            picked: None,
        };
        tiers.credits.resize(nodes.len(), 0);
        for node in nodes {
            tiers.update(node);
        }
        tiers
    }

    /// Returns the credits, by node index.
    pub fn into_credits(mut self) -> Vec<i64> {
        for node in 0..self.credits.len() as u16 {
            self.remove(NodeId(node));
        }
        self.credits
    }

    /// Moves a node to the tier that it belongs to now.
    pub fn update(&mut self, node: &NodeState) {
        self.picked.take_if(|(picked, _)| *picked == node.id);
        self.remove(node.id);
        if node.eligible {
            self.insert(node.id, (node.active, node.weight));
        }
    }

    pub fn pick(&mut self) -> Option<NodeId> {
        if let Some((node, load)) = self.picked.take() {
            self.insert(node, load);
        }
        let occupied = self.tiers.iter().filter(|tier| !tier.members.is_empty());
        let min_load = occupied.map(|tier| tier.load).min_by(|a, b| compare_loads(*a, *b))?;
        let mut total = 0;
        let tied = self.tiers.iter_mut().filter(|tier| compare_loads(tier.load, min_load).is_eq());
        let best = tied.filter_map(|tier| {
            let (_, weight) = tier.load;
            tier.gained += i64::from(weight);
            total += i64::from(weight) * tier.members.len() as i64;
            tier.members.first().map(|(debt, node)| (debt - tier.gained, *node, tier.load))
        });
        // If there is no tie, the node gains its weight and pays it back, so its credit is
        // unchanged.
        let (_, node, load) = best.min()?;
        self.remove(node);
        self.credits[node.index()] -= total;
        self.picked = Some((node, load));
        Some(node)
    }

    /// Removes `node` from its tier, if it is in one.
    fn remove(&mut self, node: NodeId) {
        let Some(index) = self.tier_of[node.index()].take() else { return };
        let tier = &mut self.tiers[index];
        let position = self.positions[node.index()];
        let (debt, _) = tier.members.swap_remove(position);
        self.credits[node.index()] = tier.gained - debt;
        if position < tier.members.len() {
            tier.sift(position, &mut self.positions);
        }
    }

    fn insert(&mut self, node: NodeId, load: Load) {
        let existing = self.tiers.iter().position(|tier| tier.load == load);
        let reusable =
            existing.or_else(|| self.tiers.iter().position(|tier| tier.members.is_empty()));
        let index = reusable.unwrap_or_else(|| {
            self.tiers.push(Tier { load, gained: 0, members: Vec::new() });
            self.tiers.len() - 1
        });
        self.tier_of[node.index()] = Some(index);
        let tier = &mut self.tiers[index];
        tier.load = load;
        tier.members.push((tier.gained - self.credits[node.index()], node));
        tier.sift(tier.members.len() - 1, &mut self.positions);
    }
}

/// Compares two loads by unfinished tasks per unit of weight, without rounding.
pub(super) fn compare_loads((a_active, a_weight): Load, (b_active, b_weight): Load) -> Ordering {
    (u64::from(a_active) * u64::from(b_weight)).cmp(&(u64::from(b_active) * u64::from(a_weight)))
}
