//! Minimum-cost packing: items onto heterogeneous nodes, each of which has a price if it is used.
//!
//! Sets of nodes are explored best-first by a lower bound: the set's cost, plus the cheapest
//! fractions of other nodes that cover its missing capacity. The first set into which all items can
//! be packed is the cheapest. The `packing` module checks that node by node. Beforehand, a knapsack
//! reduces each node's capacity to what the items can use, given its other resources. Pairs of
//! items may be required to be on different nodes. Usage-dependent costs are not modelled.

mod packing;

use super::knapsack::knapsack;
use super::{BestSolution, Budget, SearchResult, StepMeter};
use packing::PackingProblem;
use std::cmp::Reverse;
use std::collections::BinaryHeap;
use switchyard_base::order::Sort as _;

/// Maximum number of nodes that [`search`] supports.
pub const NODES_MAX: usize = 128;

/// Maximum number of items that [`search`] supports.
pub const ITEMS_MAX: usize = 128;

/// Maximum number of resources that [`search`] supports.
pub const RESOURCES_MAX: usize = 4;

/// Maximum number of node sets in the priority queue.
const WAITING_MAX: usize = 1 << 20;

/// The step budget for each packing attempt while building the initial solution.
const INITIAL_SOLUTION_STEPS: u64 = 1_000_000;

/// The step budget for each knapsack that tightens a node's capacity.
const KNAPSACK_BUDGET: Budget = Budget(10_000);

/// A node that may be used.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    /// The node's capacity for each resource.
    pub capacity: Vec<u64>,
    /// The fixed cost of using the node.
    pub cost: u64,
}

/// A bit set of node indices.
type NodeSet = u128;

/// Places all items so that the total cost of the used nodes is minimal. The solution lists the
/// node of each item. `conflicts` lists pairs of items that must not share a node. `best` is `None`
/// if no solution was found; if `proved` is also set, none exists.
///
/// The total capacity and total demand of each resource, and the total cost, must each fit in 62
/// bits. No search is made if the input exceeds [`NODES_MAX`], [`ITEMS_MAX`] or [`RESOURCES_MAX`].
/// `budget` limits the search steps; [`Budget::SECONDS`] lasts a few seconds.
///
/// ```
/// # mod switchyard { pub use switchyard_algorithms::optimize; }
/// use switchyard::optimize::{Budget, min_cost::{Node, search}};
/// let nodes = [(4, 30), (8, 50), (4, 25)].map(|(cpu, cost)| Node { capacity: vec![cpu], cost });
/// let items = [[3], [3], [1]].map(Vec::from);
/// assert_eq!(search(&nodes, &items, &[], Budget::SECONDS).optimum().unwrap().value, 50);
/// assert_eq!(search(&nodes, &items, &[(0, 1)], Budget::SECONDS).optimum().unwrap().value, 55);
/// assert_eq!(search(&nodes[..1], &items, &[], Budget::SECONDS).best, None);
/// ```
pub fn search(
    nodes: &[Node],
    items: &[Vec<u64>],
    conflicts: &[(usize, usize)],
    budget: Budget,
) -> SearchResult<Vec<usize>> {
    let mut meter = StepMeter::new(budget);
    let resources = nodes.first().map_or(0, |node| node.capacity.len());
    if nodes.len() > NODES_MAX || items.len() > ITEMS_MAX || resources > RESOURCES_MAX {
        return SearchResult { best: None, bound: 0, proved: false, steps: 0 };
    }
    let nodes: Vec<Node> = nodes.iter().map(|node| tightened(node, items, &mut meter)).collect();
    let mut sets = NodeSetSearch::new(&nodes, items);
    let packing = PackingProblem::new(&nodes, items, conflicts);
    let best = sets.initial_solution(&packing, &mut meter);
    let (best, bound, proved) = sets.find_cheapest(&packing, best, &mut meter);
    SearchResult { best, bound, proved, steps: meter.steps }
}

/// Returns `node` with each capacity reduced to the amount that `items` can use on it. A scarce
/// resource limits the use of the others.
fn tightened(node: &Node, items: &[Vec<u64>], meter: &mut StepMeter) -> Node {
    let mut node = node.clone();
    let fitting: Vec<&Vec<u64>> = items
        .iter()
        .filter(|item| item.iter().zip(&node.capacity).all(|(item, capacity)| item <= capacity))
        .collect();
    let amounts = |resource: usize| fitting.iter().map(|item| item[resource]).collect::<Vec<_>>();
    let resources = node.capacity.len();
    for (target, limiting) in (0..resources).flat_map(|a| (0..resources).map(move |b| (a, b))) {
        let found = knapsack(
            node.capacity[limiting],
            &amounts(limiting),
            &amounts(target),
            KNAPSACK_BUDGET,
        );
        meter.spend(found.steps);
        node.capacity[target] = node.capacity[target].min(found.bound as u64);
    }
    node
}

struct NodeSetSearch<'a> {
    nodes: &'a [Node],
    /// The nodes that cost nothing, which are part of every set.
    zero_cost_nodes: NodeSet,
    /// The nodes with a cost, in the order in which they are added to sets: by decreasing cost.
    order: Vec<usize>,
    /// Indices into `order` for each resource, sorted by increasing cost per unit of that resource.
    by_price: Vec<Vec<usize>>,
    /// The total demand of all items for each resource.
    total: Vec<u64>,
    /// The sets still to explore, lowest bound first.
    waiting: BinaryHeap<Reverse<CandidateSet>>,
    /// The shape of each node: the index of the first node with equal capacity. Packing depends
    /// only on how many nodes of each shape a set has.
    shape: Vec<usize>,
    /// Node counts per shape that proved insufficient. Any set with no more of each shape is also
    /// insufficient.
    refuted: Vec<Vec<u8>>,
}

/// A candidate set of nodes, which may still be extended with nodes from index `from` of `order`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct CandidateSet {
    /// A lower bound on the cost of any extension that holds all items.
    bound: u64,
    cost: u64,
    set: NodeSet,
    from: usize,
}

impl<'a> NodeSetSearch<'a> {
    fn new(nodes: &'a [Node], items: &[Vec<u64>]) -> Self {
        let resources = nodes.first().map_or(0, |node| node.capacity.len());
        let (free, mut order): (Vec<usize>, Vec<usize>) =
            (0..nodes.len()).partition(|&node| nodes[node].cost == 0);
        order.order_by_key(|&node| (Reverse(nodes[node].cost), node));

        let by_price = |resource: usize| {
            let node = |index: usize| &nodes[order[index]];
            let mut indices: Vec<usize> =
                (0..order.len()).filter(|&index| node(index).capacity[resource] > 0).collect();
            let price = |a: usize, b: usize| {
                u128::from(node(a).cost) * u128::from(node(b).capacity[resource])
            };
            indices.order_by(|&a, &b| price(a, b).cmp(&price(b, a)));
            indices
        };

        let shape = |node: &Node| {
            nodes.iter().position(|other| other.capacity == node.capacity).unwrap_or(0)
        };
        let total = |resource: usize| items.iter().map(|item| item[resource]).sum();
        Self {
            nodes,
            by_price: (0..resources).map(by_price).collect(),
            total: (0..resources).map(total).collect(),
            waiting: BinaryHeap::new(),
            shape: nodes.iter().map(shape).collect(),
            refuted: Vec::new(),
            zero_cost_nodes: free.into_iter().map(|node| 1 << node).sum(),
            order,
        }
    }

    /// Finds an initial solution: packs onto all nodes, then drops each node, most expensive first,
    /// if a packing without it is found quickly.
    fn initial_solution(
        &mut self,
        packing: &PackingProblem,
        meter: &mut StepMeter,
    ) -> Option<BestSolution<Vec<usize>>> {
        let mut set = (0..self.nodes.len()).map(|node| 1 << node).sum::<NodeSet>();
        let mut answer = self.pack(set, packing, INITIAL_SOLUTION_STEPS, meter)??;
        for node in self.order.clone() {
            if let Some(Some(packed)) =
                self.pack(set & !(1 << node), packing, INITIAL_SOLUTION_STEPS, meter)
            {
                set &= !(1 << node);
                answer = packed;
            }
        }
        Some(self.with_cost(answer))
    }

    /// Packs the items onto the nodes in `set`, unless the set is already known to be insufficient.
    /// Returns `Some(None)` if they do not fit, and `None` if the search gave up.
    fn pack(
        &mut self,
        set: NodeSet,
        packing: &PackingProblem,
        steps: u64,
        meter: &mut StepMeter,
    ) -> Option<Option<Vec<usize>>> {
        let mut shapes = vec![0; self.nodes.len()];
        for node in (0..self.nodes.len()).filter(|node| set >> node & 1 == 1) {
            shapes[self.shape[node]] += 1;
        }
        let is_subset_of = |refuted: &Vec<u8>| {
            shapes.iter().zip(refuted).all(|(number, refuted)| number <= refuted)
        };
        // Estimated work: one step per four comparisons.
        meter.spend((self.refuted.len() * shapes.len()) as u64 / 4);
        if self.refuted.iter().any(is_subset_of) {
            return Some(None);
        }
        let mut sub_meter =
            StepMeter::new(Budget(steps.min(meter.budget.saturating_sub(meter.steps))));
        let packed = packing.pack(set, &mut sub_meter);
        meter.spend(sub_meter.steps);
        if packed == Some(None) {
            self.refuted.push(shapes);
        }
        packed
    }

    fn with_cost(&self, answer: Vec<usize>) -> BestSolution<Vec<usize>> {
        let used = |node: &usize| answer.contains(node);
        let value =
            (0..self.nodes.len()).filter(used).map(|node| self.nodes[node].cost).sum::<u64>()
                as i64;
        BestSolution { value, answer }
    }

    /// Returns the cheapest placement found, a lower bound on the cost, and whether the result is
    /// proved optimal.
    fn find_cheapest(
        &mut self,
        packing: &PackingProblem,
        mut best: Option<BestSolution<Vec<usize>>>,
        meter: &mut StepMeter,
    ) -> (Option<BestSolution<Vec<usize>>>, i64, bool) {
        self.enqueue(self.zero_cost_nodes, 0, 0);
        while let Some(Reverse(next)) = self.waiting.pop() {
            let bound = next.bound as i64;
            if let Some(best) = best.take_if(|best| best.value <= bound) {
                let optimum = best.value;
                return (Some(best), optimum, true);
            }
            // Taking a set from the queue is estimated at 50 steps.
            if !meter.spend(50) || self.waiting.len() > WAITING_MAX {
                return (best, bound, false);
            }
            if next.bound == next.cost && self.has_capacity(next.set) {
                match self.pack(next.set, packing, u64::MAX, meter) {
                    Some(Some(answer)) => return (Some(self.with_cost(answer)), bound, true),
                    Some(None) => {}
                    None => return (best, bound, false),
                }
            }
            self.enqueue_extensions(next, meter);
        }
        let bound = best.as_ref().map_or(i64::MAX, |best| best.value);
        (best, bound, true)
    }

    /// Enqueues every extension of `parent` by one node. Among identical nodes, only the first is
    /// used.
    fn enqueue_extensions(&mut self, parent: CandidateSet, meter: &mut StepMeter) {
        for index in parent.from..self.order.len() {
            let node = self.order[index];
            let is_new = !self.order[parent.from..index]
                .iter()
                .any(|&other| self.nodes[other] == self.nodes[node]);
            if is_new {
                // Computing the bound is estimated at 5 steps per node and resource.
                meter.spend(5 * (self.nodes.len() * self.total.len()) as u64);
                self.enqueue(
                    parent.set | 1 << node,
                    parent.cost + self.nodes[node].cost,
                    index + 1,
                );
            }
        }
    }

    fn enqueue(&mut self, set: NodeSet, cost: u64, from: usize) {
        if let Some(price) = self.missing_capacity_cost(set, from) {
            self.waiting.push(Reverse(CandidateSet { bound: cost + price, cost, set, from }));
        }
    }

    fn capacity(&self, set: NodeSet, resource: usize) -> u64 {
        let members = self.nodes.iter().enumerate().filter(|(node, _)| set >> node & 1 == 1);
        members.map(|(_, node)| node.capacity[resource]).sum()
    }

    fn has_capacity(&self, set: NodeSet) -> bool {
        self.total
            .iter()
            .enumerate()
            .all(|(resource, total)| self.capacity(set, resource) >= *total)
    }

    /// Returns a lower bound on the cost of covering the capacity that `set` lacks with nodes from
    /// index `from` of `order`. Returns `None` if they cannot cover it.
    fn missing_capacity_cost(&self, set: NodeSet, from: usize) -> Option<u64> {
        let price = |(resource, by_price): (usize, &Vec<usize>)| {
            let mut missing = self.total[resource].saturating_sub(self.capacity(set, resource));
            let mut price = 0;
            for &index in by_price.iter().filter(|&&index| index >= from) {
                if missing == 0 {
                    break;
                }
                let Node { capacity, cost } = &self.nodes[self.order[index]];
                let taken = missing.min(capacity[resource]);
                let scaled_cost = u128::from(*cost) * u128::from(taken);
                price += scaled_cost.div_ceil(u128::from(capacity[resource])) as u64;
                missing -= taken;
            }
            (missing == 0).then_some(price)
        };
        self.by_price.iter().enumerate().map(price).try_fold(0, |max, price| Some(max.max(price?)))
    }
}
