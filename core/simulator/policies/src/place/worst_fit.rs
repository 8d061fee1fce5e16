//! Worst fit: picks the node with the most free capacity after placing the task.
//!
//! Johnson, *Fast Algorithms for Bin Packing* (1974): at most 2 OPT − 1 bins, no better than next
//! fit. Free capacity is the sum of the free shares of each resource; ties go to the first node.
//! The rule is included because it evens out the load on nodes.

use super::size::{PARAMS, TaskOrder, free_share_after};
use super::{Context, NodeState, Placement, Placer, Request};
use std::cmp::Reverse;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Placer> = Entry {
    key: "worst_fit",
    name: "Worst fit",
    summary: "The node with the most capacity left afterwards: spreads tasks, and leaves no gap for a large one.",
    source: "Johnson 1974; Garey and Johnson 1979, section 6.1",
    measure: ScoreUnit::Ratio, // The unit of the scores that explain a choice.
    params: PARAMS,
    build: |values| Box::new(WorstFit { order: TaskOrder::from_values(values) }),
};

#[derive(Clone, Copy, Debug)]
struct WorstFit {
    order: TaskOrder,
}

impl Placer for WorstFit {
    /// Returns the number of waiting tasks that are considered at once.
    fn window(&self) -> usize {
        self.order.window()
    }

    fn place(
        &mut self,
        cx: &mut Context,
        waiting: &[Request],
        nodes: &[NodeState],
    ) -> Option<Placement> {
        self.order.task_indices(waiting, nodes).into_iter().find_map(|task| {
            let request = &waiting[task];
            let fitting = nodes.iter().filter(|node| node.can_take(request));
            let scored = fitting
                .map(|node| (free_share_after(node, request), node.id))
                .inspect(|(free_share, id)| cx.record_candidate(*id, *free_share));
            let (_, node) = scored.max_by_key(|(free_share, id)| (*free_share, Reverse(*id)))?;
            Some(Placement { task, node })
        })
    }

    fn boxed_clone(&self) -> Box<dyn Placer> {
        Box::new(*self)
    }
}

#[cfg(test)]
mod tests {
    use crate::place::test_fixture::pack_on_three_nodes;

    #[test]
    fn tasks_are_spread_over_the_nodes() {
        assert_eq!(pack_on_three_nodes("worst_fit", 10, "6 5 4 2"), [1, 2, 3, 3]);
    }
}
