//! An index for least connections. Eligible nodes are grouped into tiers of equal load and weight,
//! each sorted by round-robin credit.
//!
//! A step of the smooth weighted round robin adds the same amount to every credit in a tier, so it
//! is added once, to the tier. A pick then takes logarithmic time in the number of nodes, and gives
//! the same result as a full scan.

use super::NodeState;
use std::cmp::Ordering;
use std::collections::BTreeSet;
use switchyard_base::ids::NodeId;

/// A node's number of unfinished tasks and its weight.
type Load = (u32, u32);

#[derive(Clone)]
struct Tier {
    load: Load,
    /// Credit added to every member since the tier was created.
    gained: i64,
    /// The members, sorted by debt, which is `gained` minus their credit.
    members: BTreeSet<(i64, NodeId)>,
}

#[derive(Clone)]
pub(super) struct LoadTiers {
    /// Invariant: no tier is empty.
    tiers: Vec<Tier>,
    /// Each node's tier and its debt in that tier, or `None` and its credit while it is ineligible.
    node_states: Vec<(Option<Load>, i64)>,
}

impl LoadTiers {
    pub fn new(nodes: &[NodeState], credits: &[i64]) -> Self {
        let node_states = (0..nodes.len())
            .map(|index| (None, credits.get(index).copied().unwrap_or(0)))
            .collect();
        let mut tiers = Self { tiers: Vec::new(), node_states };
        nodes.iter().for_each(|node| tiers.update(node));
        tiers
    }

    /// Returns the credits, by node index.
    pub fn into_credits(mut self) -> Vec<i64> {
        (0..self.node_states.len() as u16).map(|node| self.remove(NodeId(node))).collect()
    }

    /// Moves a node to the tier that it belongs to now.
    pub fn update(&mut self, node: &NodeState) {
        let credit = self.remove(node.id);
        self.insert(node.id, node.eligible.then_some((node.active, node.weight)), credit);
    }

    pub fn pick(&mut self) -> Option<NodeId> {
        let min_load =
            self.tiers.iter().map(|tier| tier.load).min_by(|a, b| compare_loads(*a, *b))?;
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
        let credit = self.remove(node);
        self.insert(node, Some(load), credit - total);
        Some(node)
    }

    /// Removes `node` from its tier and returns its credit.
    fn remove(&mut self, node: NodeId) -> i64 {
        let (load, amount) = self.node_states[node.index()];
        let Some(index) = self.tiers.iter().position(|tier| Some(tier.load) == load) else {
            return amount;
        };
        let tier = &mut self.tiers[index];
        tier.members.remove(&(amount, node));
        let credit = tier.gained - amount;
        if tier.members.is_empty() {
            self.tiers.swap_remove(index);
        }
        credit
    }

    fn insert(&mut self, node: NodeId, load: Option<Load>, credit: i64) {
        self.node_states[node.index()] = (load, credit);
        let Some(load) = load else { return };
        let index = self.tiers.iter().position(|tier| tier.load == load).unwrap_or_else(|| {
            self.tiers.push(Tier { load, gained: 0, members: BTreeSet::new() });
            self.tiers.len() - 1
        });
        let tier = &mut self.tiers[index];
        self.node_states[node.index()] = (Some(load), tier.gained - credit);
        tier.members.insert((tier.gained - credit, node));
    }
}

/// Compares two loads by unfinished tasks per unit of weight, without rounding.
pub(super) fn compare_loads((a_active, a_weight): Load, (b_active, b_weight): Load) -> Ordering {
    (u64::from(a_active) * u64::from(b_weight)).cmp(&(u64::from(b_active) * u64::from(a_weight)))
}
