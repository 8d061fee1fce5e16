//! The 0/1 knapsack problem: maximum profit in one bin.
//!
//! Pisinger, *A Minimal Algorithm for the 0-1 Knapsack Problem* (1997). The greedy solution sorts
//! the items by profit per weight and takes them until one does not fit. An optimum differs from it
//! only in a range around that item, called the core. Dynamic programming widens the core in both
//! directions, one item at a time: later items may be added, and earlier ones removed. A state is
//! dropped if a lighter one has at least its profit, or if even fractional items cannot lift it
//! above the best. The table is a list of states rather than an array over the capacity, so a
//! capacity of 10¹⁵ costs no more than one of 10³.

use super::{BestSolution, Budget, SearchResult, StepMeter};
use switchyard_base::order::Sort as _;

/// Maximum number of entries in `Core::nodes`.
const NODES_MAX: usize = 1 << 23;

/// Selects the items with the highest total profit within `capacity`. The solution has one flag per
/// item. The sum of the weights and the sum of the profits must each fit in 63 bits. `budget`
/// limits the search steps; `Budget::SECONDS` allows a few seconds' worth.
///
/// ```
/// # mod switchyard { pub use switchyard_algorithms::optimize; }
/// use switchyard::optimize::{Budget, knapsack::knapsack};
/// let found = knapsack(26, &[12, 7, 11, 8, 9], &[24, 13, 23, 15, 16], Budget::SECONDS);
/// let best = found.optimum().unwrap();
/// assert_eq!((best.value, &*best.answer), (51, &[false, true, true, true, false][..]));
/// ```
pub fn knapsack(
    capacity: u64,
    weights: &[u64],
    profits: &[u64],
    budget: Budget,
) -> SearchResult<Vec<bool>> {
    let mut taken = vec![false; weights.len()];
    let mut items = Vec::new();
    let mut weightless_profit = 0;
    for (position, (&weight, &profit)) in weights.iter().zip(profits).enumerate() {
        if profit == 0 || weight > capacity {
            continue;
        }
        if weight == 0 {
            taken[position] = true;
            weightless_profit += profit as i64;
        } else {
            items.push(Item { position, weight: weight as i64, profit: profit as i64 });
        }
    }
    items.order_by(|a, b| {
        b.scaled_profit(a).cmp(&a.scaled_profit(b)).then(a.position.cmp(&b.position))
    });
    // Capacity beyond the total weight makes no difference.
    let total_weight = items.iter().map(|item| item.weight).sum::<i64>();
    let capacity =
        i64::try_from(capacity).map_or(total_weight, |capacity| capacity.min(total_weight));

    let mut core = Core::new(&items, capacity, budget);
    let proved = core.expand();
    for (item, taken_item) in items.iter().zip(core.selection()) {
        taken[item.position] = taken_item;
    }
    let value = weightless_profit + core.best.profit;
    let bound = if proved { value } else { weightless_profit + core.bound() };
    SearchResult {
        best: Some(BestSolution { value, answer: taken }),
        bound,
        proved: proved || bound == value,
        steps: core.meter.steps,
    }
}

struct Item {
    /// The item's index in the caller's input.
    position: usize,
    weight: i64,
    profit: i64,
}

impl Item {
    /// Returns the profit times the weight of `other`, for comparing profit per weight without
    /// division.
    fn scaled_profit(&self, other: &Self) -> i128 {
        i128::from(self.profit) * i128::from(other.weight)
    }
}

/// A set of items that differs from the greedy solution only in the core.
#[derive(Clone, Copy)]
struct State {
    weight: i64,
    profit: i64,
    /// Index in `Core::nodes` of the last difference from the greedy solution, or 0 if there is
    /// none.
    node: u32,
}

/// An entry in a linked list of differences from the greedy solution: `item` is toggled after the
/// changes in `parent`.
struct Node {
    parent: u32,
    item: u32,
}

struct Core<'a> {
    items: &'a [Item],
    capacity: i64,
    /// Index of the first item that the greedy solution could not fit.
    split: usize,
    /// Start of the core, which is the item range `left..right`.
    left: usize,
    right: usize,
    /// The undominated states. Invariant: weight and profit are both strictly increasing.
    states: Vec<State>,
    nodes: Vec<Node>,
    best: State,
    /// The count of search steps, with their budget.
    meter: StepMeter,
}

impl<'a> Core<'a> {
    fn new(items: &'a [Item], capacity: i64, budget: Budget) -> Self {
        let mut split = 0;
        let mut weight = 0;
        let mut profit = 0;
        while let Some(item) = items.get(split).filter(|item| weight + item.weight <= capacity) {
            weight += item.weight;
            profit += item.profit;
            split += 1;
        }
        let greedy = State { weight, profit, node: 0 };
        let nodes = vec![Node { parent: 0, item: 0 }];
        let meter = StepMeter::new(budget);
        Self {
            items,
            capacity,
            split,
            left: split,
            right: split,
            states: vec![greedy],
            nodes,
            best: greedy,
            meter,
        }
    }

    /// Widens the core until no state can beat the best. Returns `false` if the step or memory
    /// limit is reached first.
    fn expand(&mut self) -> bool {
        self.keep_promising();
        while !self.states.is_empty() && (self.left > 0 || self.right < self.items.len()) {
            if self.right < self.items.len() {
                let item = self.right;
                self.right += 1;
                if !self.branch(item, 1) {
                    return false;
                }
            }
            if self.left > 0 {
                self.left -= 1;
                if !self.branch(self.left, -1) {
                    return false;
                }
            }
        }
        true
    }

    /// Merges the states with copies in which `item` is added (`sign` is 1) or removed (`sign` is
    /// -1). Returns `false` and leaves the states unchanged if that would exceed the step or memory
    /// limit.
    fn branch(&mut self, item: usize, sign: i64) -> bool {
        let count = self.states.len();
        // Merging is estimated at 8 steps per state.
        if !self.meter.spend(8 * count as u64 + 1) || self.nodes.len() + count > NODES_MAX {
            // Undo the caller's widening of the core.
            if sign > 0 {
                self.right -= 1
            } else {
                self.left += 1
            }
            return false;
        }

        let weight = sign * self.items[item].weight;
        let profit = sign * self.items[item].profit;
        let old = std::mem::take(&mut self.states);
        let mut merged: Vec<State> = Vec::with_capacity(2 * count);
        let mut unchanged_index = 0;
        let mut changed_index = 0;
        while unchanged_index < count || changed_index < count {
            let unchanged = old.get(unchanged_index);
            let toggled = old
                .get(changed_index)
                .map(|state| (state.weight + weight, state.profit + profit, state.node));
            let take_unchanged = match (unchanged, toggled) {
                (Some(state), Some((toggled_weight, toggled_profit, _))) => {
                    (state.weight, -state.profit) <= (toggled_weight, -toggled_profit)
                }
                (state, _) => state.is_some(),
            };

            let is_undominated =
                |profit: i64| merged.last().is_none_or(|last| last.profit < profit);
            if take_unchanged {
                let state = old[unchanged_index];
                unchanged_index += 1;
                if is_undominated(state.profit) {
                    merged.push(state);
                }
            } else if let Some((weight, profit, parent)) = toggled {
                changed_index += 1;
                if is_undominated(profit) {
                    self.nodes.push(Node { parent, item: item as u32 });
                    merged.push(State { weight, profit, node: (self.nodes.len() - 1) as u32 });
                }
            }
        }

        self.states = merged;
        self.keep_promising();
        true
    }

    /// Records the best feasible state, and drops the states that cannot beat it.
    fn keep_promising(&mut self) {
        for state in self.states.iter().filter(|state| state.weight <= self.capacity) {
            if state.profit > self.best.profit {
                self.best = *state;
            }
        }
        let mut states = std::mem::take(&mut self.states);
        states
            .retain(|state| self.upper_bound(state).is_some_and(|bound| bound > self.best.profit));
        self.states = states;
    }

    /// Returns the profit of `state` if fractions of items could be added or removed, or `None` if
    /// it can never become feasible.
    fn upper_bound(&self, state: &State) -> Option<i64> {
        let free = i128::from(self.capacity - state.weight);
        let next =
            if free >= 0 { self.items.get(self.right) } else { self.items[..self.left].last() };
        match next {
            Some(item) => {
                let change = (free * i128::from(item.profit)).div_euclid(i128::from(item.weight));
                i64::try_from(i128::from(state.profit) + change).ok()
            }
            None => (free >= 0).then_some(state.profit),
        }
    }

    /// Returns an upper bound on the profit of any selection.
    fn bound(&self) -> i64 {
        self.states
            .iter()
            .filter_map(|state| self.upper_bound(state))
            .fold(self.best.profit, i64::max)
    }

    /// Returns, for each item, whether the best state includes it.
    fn selection(&self) -> Vec<bool> {
        let mut taken: Vec<bool> =
            (0..self.items.len()).map(|position| position < self.split).collect();
        let mut node = self.best.node;
        while node != 0 {
            let Node { parent, item } = self.nodes[node as usize];
            taken[item as usize] = !taken[item as usize];
            node = parent;
        }
        taken
    }
}
