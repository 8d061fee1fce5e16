//! Feasibility search: whether items can be packed into given nodes.
//!
//! The search first tries first fit decreasing, with the nodes in descending and in ascending order
//! of size. It then fills one node at a time, again in both orders. It tries every filling that
//! cannot take another item or swap one for a larger one, and that stays within the total waste
//! allowed for each resource. Failed states are memoised.

use super::{Node, NodeSet, RESOURCES_MAX};
use crate::optimize::fit::ShareScale;
use crate::optimize::{Budget, StepMeter, set_bits};
use std::cmp::Reverse;
use std::collections::BTreeSet;
use switchyard_base::order::Sort as _;

/// Maximum number of memoised failures.
const FAILURES_MAX: usize = 200_000;

/// The step budget of the first attempt with each node order.
const FIRST_TURN_STEPS: u64 = 2_000;

/// The factor by which the step budget grows after both node orders gave up.
const TURN_GROWTH: u64 = 4;

/// A bit set of indices into `PackingProblem::items`.
type Items = u128;

/// An amount for each resource.
type Amounts = [u64; RESOURCES_MAX];

pub(super) struct PackingProblem {
    capacity: Vec<Amounts>,
    /// The demand of each item, largest first.
    items: Vec<Amounts>,
    /// The index of each of `items` in the caller's input.
    input_index: Vec<usize>,
    /// The items that must not share a node with each item.
    conflicts: Vec<Items>,
    /// The items that dominate each item: they need at least as much of every resource, and more of
    /// some. Items with conflicts neither dominate nor are dominated.
    dominators: Vec<Items>,
    /// The node indices, by increasing size.
    order: Vec<usize>,
}

impl PackingProblem {
    pub(super) fn new(
        nodes: &[Node],
        items: &[Vec<u64>],
        conflicting_pairs: &[(usize, usize)],
    ) -> Self {
        let capacity: Vec<Amounts> = nodes.iter().map(|node| amounts(&node.capacity)).collect();
        let total_capacity = capacity
            .iter()
            .fold([0; RESOURCES_MAX], |total_capacity, capacity| plus(&total_capacity, capacity));

        // The size of an item or a node is the sum of its shares of each resource's total capacity.
        let shares = ShareScale::new(total_capacity);
        let mut input_index: Vec<usize> = (0..items.len()).collect();
        input_index
            .order_by_key(|&item| (Reverse(shares.sum(&items[item], &total_capacity)), item));

        let mut conflicts = vec![0; items.len()];
        let sorted_index = |item: usize| {
            input_index
                .iter()
                .position(|&other| other == item)
                .expect("`input_index` lists every item")
        };
        for &(a, b) in conflicting_pairs.iter().filter(|(a, b)| a != b) {
            let (a, b) = (sorted_index(a), sorted_index(b));
            conflicts[a] |= 1 << b;
            conflicts[b] |= 1 << a;
        }

        let mut order: Vec<usize> = (0..nodes.len()).collect();
        order.order_by_key(|&node| shares.sum(&capacity[node], &total_capacity));

        let items: Vec<Amounts> = input_index.iter().map(|&item| amounts(&items[item])).collect();
        let dominates = |a: usize, b: usize| {
            items[a] != items[b] && fits(&items[b], &items[a]) && conflicts[a] | conflicts[b] == 0
        };
        let dominators =
            |b: usize| (0..items.len()).filter(|&a| dominates(a, b)).fold(0, |set, a| set | 1 << a);
        let dominators = (0..items.len()).map(dominators).collect();
        Self { capacity, items, input_index, conflicts, dominators, order }
    }

    /// Decides whether all items fit on the nodes in the bit set `set`. Returns `Some(Some(_))`
    /// with the node of each input item if they do, `Some(None)` if they provably do not, and
    /// `None` if the budget of search steps in `meter` ran out.
    pub(super) fn pack(&self, set: NodeSet, meter: &mut StepMeter) -> Option<Option<Vec<usize>>> {
        let mut nodes: Vec<usize> =
            self.order.iter().copied().filter(|node| set >> node & 1 == 1).collect();
        let total_capacity = nodes.iter().fold([0; RESOURCES_MAX], |total_capacity, &node| {
            plus(&total_capacity, &self.capacity[node])
        });
        let total = self.items.iter().fold([0; RESOURCES_MAX], |total, item| plus(&total, item));
        if !fits(&total, &total_capacity) {
            return Some(None);
        }

        meter.spend((nodes.len() * self.items.len()) as u64);
        // Try the largest nodes first, and then the smallest first.
        for _ in 0..2 {
            nodes.reverse();
            if let Some(contents) = self.first_fit(&nodes) {
                return Some(Some(self.node_of(&nodes, &contents)));
            }
        }

        let all_items = (0..self.items.len()).map(|item| 1 << item).sum();
        // Either node order may be the faster one, so alternate between them with growing budgets.
        let mut turn_steps = FIRST_TURN_STEPS;
        while meter.is_within_budget() {
            for _ in 0..2 {
                let mut sub_meter = StepMeter::new(Budget(
                    turn_steps.min(meter.budget - meter.steps.min(meter.budget)),
                ));
                let mut attempt = Attempt {
                    packing: self,
                    nodes: &nodes,
                    contents: Vec::new(),
                    failures: BTreeSet::new(),
                    gave_up: false,
                };
                let succeeded =
                    attempt.fill(all_items, minus(&total_capacity, &total), &mut sub_meter);
                meter.spend(sub_meter.steps);
                match (succeeded, attempt.gave_up) {
                    (true, _) => return Some(Some(self.node_of(&nodes, &attempt.contents))),
                    (false, false) => return Some(None),
                    (false, true) => nodes.reverse(),
                }
            }
            turn_steps = turn_steps.saturating_mul(TURN_GROWTH);
        }
        None
    }

    /// Returns the contents of each of `nodes` after first fit decreasing, or `None` if an item
    /// fits nowhere.
    fn first_fit(&self, nodes: &[usize]) -> Option<Vec<Items>> {
        let mut contents = vec![0; nodes.len()];
        let mut available: Vec<Amounts> = nodes.iter().map(|&node| self.capacity[node]).collect();
        for (item, demand) in self.items.iter().enumerate() {
            let accepts = |index: &usize| {
                fits(demand, &available[*index]) && self.conflicts[item] & contents[*index] == 0
            };
            let index = (0..nodes.len()).find(accepts)?;
            available[index] = minus(&available[index], demand);
            contents[index] |= 1 << item;
        }
        Some(contents)
    }

    /// Returns whether a remaining item could replace a smaller one in a node with `available`
    /// capacity. The swap is safe, because the smaller item fits wherever the larger would have
    /// gone.
    fn could_hold_more(&self, contents: Items, remaining: Items, available: &Amounts) -> bool {
        set_bits(contents).any(|removed| {
            let mut larger = set_bits(remaining & self.dominators[removed]);
            larger.any(|item| fits(&minus(&self.items[item], &self.items[removed]), available))
        })
    }

    /// Returns the node of each item, in input order.
    fn node_of(&self, nodes: &[usize], contents: &[Items]) -> Vec<usize> {
        let mut node_of = vec![0; self.items.len()];
        for (&node, &contents) in nodes.iter().zip(contents) {
            for item in set_bits(contents) {
                node_of[self.input_index[item]] = node;
            }
        }
        node_of
    }
}

struct Attempt<'a> {
    packing: &'a PackingProblem,
    nodes: &'a [usize],
    /// The items on each node that has been filled so far.
    contents: Vec<Items>,
    /// States known to be infeasible: the index of the next node, and the remaining items.
    failures: BTreeSet<(usize, Items)>,
    /// Whether the step budget ran out.
    gave_up: bool,
}

impl Attempt<'_> {
    /// Tries to pack `remaining` onto the unfilled nodes with at most `allowed_waste` unused in
    /// total. Returns whether it succeeded.
    fn fill(&mut self, remaining: Items, allowed_waste: Amounts, meter: &mut StepMeter) -> bool {
        if remaining == 0 {
            return true;
        }
        let level = self.contents.len();
        let Some(&node) = self.nodes.get(level) else { return false };
        let fits_somewhere = |item: usize| {
            self.nodes[level..]
                .iter()
                .any(|&node| fits(&self.packing.items[item], &self.packing.capacity[node]))
        };
        if self.failures.contains(&(level, remaining)) || !set_bits(remaining).all(fits_somewhere) {
            return false;
        }
        let succeeded =
            self.choose(remaining, 0, remaining, self.packing.capacity[node], allowed_waste, meter);
        if !succeeded && !self.gave_up && self.failures.len() < FAILURES_MAX {
            self.failures.insert((level, remaining));
        }
        succeeded
    }

    /// Adds some of the candidates to the node that is being filled, then fills the others.
    fn choose(
        &mut self,
        candidates: Items,
        contents: Items,
        remaining: Items,
        available: Amounts,
        allowed_waste: Amounts,
        meter: &mut StepMeter,
    ) -> bool {
        // Estimated work: a fixed overhead, plus one step per two candidates.
        if !meter.spend(10 + u64::from(candidates.count_ones()) / 2) {
            self.gave_up = true;
            return false;
        }

        let packing = self.packing;
        let accepts = |item: &usize| {
            packing.conflicts[*item] & contents == 0 && fits(&packing.items[*item], &available)
        };
        let mut fitting: Items = 0;
        let mut fitting_total: Amounts = [0; RESOURCES_MAX];
        for item in set_bits(candidates).filter(accepts) {
            fitting |= 1 << item;
            fitting_total = plus(&fitting_total, &packing.items[item]);
        }

        // This much stays unused even if all fitting candidates are added.
        let min_waste: Amounts = std::array::from_fn(|resource| {
            available[resource].saturating_sub(fitting_total[resource])
        });
        if !fits(&min_waste, &allowed_waste) {
            return false;
        }

        if fitting == 0 {
            // If another item fits, or a larger one can replace a packed one, another branch has a
            // better filling.
            if set_bits(remaining).any(|item| accepts(&item))
                || packing.could_hold_more(contents, remaining, &available)
            {
                return false;
            }
            self.contents.push(contents);
            let succeeded = self.fill(remaining, minus(&allowed_waste, &available), meter);
            if !succeeded {
                self.contents.pop();
            }
            return succeeded;
        }

        let next = fitting.trailing_zeros() as usize;
        let bit = 1 << next;
        let demand = &packing.items[next];
        if self.choose(
            fitting & !bit,
            contents | bit,
            remaining & !bit,
            minus(&available, demand),
            allowed_waste,
            meter,
        ) {
            return true;
        }
        if self.gave_up || (packing.conflicts[next] == 0 && fits(demand, &min_waste)) {
            return false;
        }

        // Exclude identical items too, since choosing one of them instead would be symmetric.
        let is_identical = |item: &usize| {
            packing.items[*item] == *demand && packing.conflicts[*item] == packing.conflicts[next]
        };
        let others = set_bits(fitting)
            .filter(|item| !is_identical(item))
            .fold(0, |others, item| others | 1 << item);
        self.choose(others, contents, remaining, available, allowed_waste, meter)
    }
}

fn amounts(values: &[u64]) -> Amounts {
    std::array::from_fn(|resource| values.get(resource).copied().unwrap_or(0))
}

fn plus(a: &Amounts, b: &Amounts) -> Amounts {
    std::array::from_fn(|resource| a[resource] + b[resource])
}

fn minus(a: &Amounts, b: &Amounts) -> Amounts {
    std::array::from_fn(|resource| a[resource] - b[resource])
}

fn fits(demand: &Amounts, available: &Amounts) -> bool {
    demand.iter().zip(available).all(|(demand, available)| demand <= available)
}
