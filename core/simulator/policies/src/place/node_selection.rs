//! The node selection problem: pack all waiting tasks while minimising the cost of the idle nodes
//! that they use. A node that already has tasks costs nothing. CPU, memory and disk all count, and
//! nodes may differ. If not all waiting tasks fit, the problem is solved for the longest prefix of
//! the queue that does.

use super::batch::Plan;
use super::{NodeState, Request};
use std::cmp::Reverse;
use switchyard_algorithms::optimize::Budget;
use switchyard_algorithms::optimize::min_cost::{NODES_MAX, Node, search};
use switchyard_base::ids::Resources;
use switchyard_base::order::Sort as _;
use switchyard_base::policy::{Param, ParamKind};

pub(super) const PARAMS: &[Param] = &[Param {
    key: "window",
    help: "How many waiting tasks it packs together: more pack tighter and take longer to decide.",
    kind: ParamKind::Integer { min: 1, max: 64, default: 16 },
}];

/// Search steps allowed for one plan, which take a few milliseconds.
const BUDGET: u64 = 1_000_000;

/// Returns the cheapest plan for the waiting tasks, where `cost` gives the cost of using an idle
/// node.
pub(super) fn cheapest_plan(
    waiting: &[Request],
    nodes: &[NodeState],
    cost: fn(&NodeState) -> u64,
) -> Option<Plan> {
    let is_usable = |node: &&NodeState| waiting.iter().any(|task| node.can_take(task));
    let mut usable: Vec<&NodeState> = nodes.iter().filter(is_usable).collect();
    let mut tasks: Vec<usize> = (0..waiting.len())
        .filter(|task| usable.iter().any(|node| node.can_take(&waiting[*task])))
        .collect();
    // `active` counts a node's unfinished tasks.
    let cost = |node: &NodeState| if node.active > 0 { 0 } else { cost(node) };
    let is_truncated = usable.len() > NODES_MAX;
    usable.order_by_key(|node| (cost(node), Reverse(node.free.cpu), node.id));
    usable.truncate(NODES_MAX);
    let amounts = |resources: &Resources| {
        vec![resources.cpu.into(), resources.memory.into(), resources.disk.into()]
    };
    let bins: Vec<Node> = usable
        .iter()
        .map(|node| Node { capacity: amounts(&node.free), cost: cost(node) })
        .collect();

    let mut steps = BUDGET;
    let mut is_longest_prefix = true;
    while !tasks.is_empty() {
        let items: Vec<Vec<u64>> =
            tasks.iter().map(|task| amounts(&waiting[*task].demand)).collect();
        let conflicting_pairs = &[];
        let result = search(&bins, &items, conflicting_pairs, Budget(steps));
        if let Some(best) = result.best {
            let assignment = canonicalize(&bins, &best.answer);
            let task_node_pairs =
                tasks.iter().zip(assignment).map(|(task, node)| (*task, usable[node].id)).collect();
            // The search's lower bound on the cost does not cover the nodes that were cut off.
            let bound = if is_truncated { 0 } else { result.bound };
            return Some(Plan {
                pairs: task_node_pairs,
                value: best.value,
                bound,
                is_optimal: result.proved && is_longest_prefix && !is_truncated,
            });
        }

        // If the search gave up, the task that is now left out might have fitted.
        is_longest_prefix &= result.proved;
        steps = steps.saturating_sub(result.steps);
        tasks.pop();
    }
    None
}

/// Returns an equivalent assignment that uses the lowest-numbered nodes of each group of identical
/// ones.
fn canonicalize(bins: &[Node], assignment: &[usize]) -> Vec<usize> {
    let mut used: Vec<usize> = assignment.to_vec();
    used.order_by(Ord::cmp);
    used.dedup();
    let canonical_node = |node: &usize| {
        let rank = used
            .iter()
            .take_while(|other| *other < node)
            .filter(|other| bins[**other] == bins[*node])
            .count();
        (0..bins.len()).filter(|other| bins[*other] == bins[*node]).nth(rank).unwrap_or(*node)
    };
    assignment.iter().map(canonical_node).collect()
}
