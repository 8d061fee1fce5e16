//! Best fit: picks the node with the least free capacity after placing the task.
//!
//! Johnson, *Fast Algorithms for Bin Packing* (1974). Free capacity is the sum of the free shares
//! of each resource, as in Panigrahy et al. (2011); ties go to the first node. The approximation
//! bounds are those of first fit. Finished tasks open gaps again, and the tightest gap is filled
//! first, so that large gaps are preserved.

use super::size::{PARAMS, TaskOrder, free_share_after};
use super::{Context, NodeState, Placement, Placer, Request};
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Placer> = Entry {
    key: "best_fit",
    name: "Best fit",
    summary: "The node with the least capacity left afterwards: keeps large gaps for large tasks.",
    source: "Johnson 1974; Garey and Johnson 1979, section 6.1; over several resources the sum of shares, Panigrahy et al. 2011",
    measure: ScoreUnit::Ratio, // The unit of the scores that explain a choice.
    params: PARAMS,
    build: |values| Box::new(BestFit { order: TaskOrder::from_values(values) }),
};

#[derive(Clone, Copy, Debug)]
struct BestFit {
    order: TaskOrder,
}

impl Placer for BestFit {
    /// Returns the number of waiting tasks that are considered.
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
            let (_, node) = scored.min()?;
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
    fn takes_the_tightest_gap() {
        assert_eq!(pack_on_three_nodes("best_fit", 10, "6 5 5 4"), [1, 2, 2, 1]);
        assert_eq!(pack_on_three_nodes("best_fit", 10, "5 7 3"), [1, 2, 2]);
    }
}
