//! An index for least connections: the eligible nodes in tiers of equal load and weight, each in the order of its credits.
//!
//! A step of the smooth weighted round robin adds the same to every credit of a tier, so it is added once, to the tier. A choice
//! then takes time in the logarithm of the nodes, and is the one that a pass over all of them makes.

use super::NodeState;
use std::cmp::Ordering;
use std::collections::BTreeSet;
use switchyard_base::ids::NodeId;

/// Unfinished tasks, and weight.
type Load = (u32, u32);

#[derive(Clone)]
struct Tier {
    load: Load,
    /// What each member has gained since the tier was made.
    gained: i64,
    /// The members by their debt, which is `gained` less their credit.
    members: BTreeSet<(i64, NodeId)>,
}

#[derive(Clone)]
pub(super) struct LoadTiers {
    /// Invariant: none is empty.
    tiers: Vec<Tier>,
    /// By node: its tier and its debt there, or its credit while it is not eligible.
    node_states: Vec<(Option<Load>, i64)>,
}

impl LoadTiers {
    pub fn new(nodes: &[NodeState], credits: &[i64]) -> Self {
        let node_states = (0..nodes.len()).map(|place| (None, credits.get(place).copied().unwrap_or(0))).collect();
        let mut tiers = Self { tiers: Vec::new(), node_states };
        nodes.iter().for_each(|node| tiers.update(node));
        tiers
    }

    /// The credits, by node.
    pub fn into_credits(mut self) -> Vec<i64> {
        (0..self.node_states.len() as u16).map(|node| self.take_out(NodeId(node))).collect()
    }

    /// Moves a node to the tier that it belongs to now.
    pub fn update(&mut self, node: &NodeState) {
        let credit = self.take_out(node.id);
        self.put(node.id, node.eligible.then_some((node.active, node.weight)), credit);
    }

    pub fn pick(&mut self) -> Option<NodeId> {
        let least = self.tiers.iter().map(|tier| tier.load).min_by(|a, b| compare(*a, *b))?;
        let mut total = 0;
        let tied = self.tiers.iter_mut().filter(|tier| compare(tier.load, least).is_eq());
        let best = tied.filter_map(|tier| {
            tier.gained += i64::from(tier.load.1);
            total += i64::from(tier.load.1) * tier.members.len() as i64;
            tier.members.first().map(|(debt, node)| (debt - tier.gained, *node, tier.load))
        });
        // A node that ties with none gains its weight and pays it.
        let (_, node, load) = best.min()?;
        let credit = self.take_out(node);
        self.put(node, Some(load), credit - total);
        Some(node)
    }

    /// Returns the node's credit.
    fn take_out(&mut self, node: NodeId) -> i64 {
        let (load, amount) = self.node_states[node.index()];
        let Some(place) = self.tiers.iter().position(|tier| Some(tier.load) == load) else { return amount };
        let tier = &mut self.tiers[place];
        tier.members.remove(&(amount, node));
        let credit = tier.gained - amount;
        if tier.members.is_empty() {
            self.tiers.swap_remove(place);
        }
        credit
    }

    fn put(&mut self, node: NodeId, load: Option<Load>, credit: i64) {
        self.node_states[node.index()] = (load, credit);
        let Some(load) = load else { return };
        let place = self.tiers.iter().position(|tier| tier.load == load).unwrap_or_else(|| {
            self.tiers.push(Tier { load, gained: 0, members: BTreeSet::new() });
            self.tiers.len() - 1
        });
        let tier = &mut self.tiers[place];
        self.node_states[node.index()].1 = tier.gained - credit;
        tier.members.insert((tier.gained - credit, node));
    }
}

/// The order of unfinished tasks over weight, without rounding.
pub(super) fn compare(a: Load, b: Load) -> Ordering {
    (u64::from(a.0) * u64::from(b.1)).cmp(&(u64::from(b.0) * u64::from(a.1)))
}
