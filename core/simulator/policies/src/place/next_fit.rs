//! Next fit: stays with the node that took the last task, and moves to the next when a task does
//! not fit.
//!
//! Johnson, *Fast Algorithms for Bin Packing* (1974): at most 2 OPT − 1 bins, with a single index
//! as state. The paper never returns to an earlier bin; here tasks finish, so the search wraps
//! around after the last node. It visits each node once, and keeps its position if no node fits.

use super::size::{PARAMS, TaskOrder};
use super::{Context, NodeState, Placement, Placer, Request};
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Placer> = Entry {
    key: "next_fit",
    name: "Next fit",
    summary: "Stays with a node until something does not fit, then goes on to the next: fast, but leaves gaps unused.",
    source: "Johnson 1974; Garey and Johnson 1979, section 6.1",
    measure: ScoreUnit::Turn, // The unit of the scores that explain a choice.
    params: PARAMS,
    build: |values| Box::new(NextFit { order: TaskOrder::from_values(values), last_index: 0 }),
};

#[derive(Clone, Copy, Debug)]
struct NextFit {
    /// The order in which waiting tasks are tried.
    order: TaskOrder,
    /// Index of the node that took the last task.
    last_index: usize,
}

impl Placer for NextFit {
    /// Returns how many waiting tasks are considered at once.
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
            let rotation =
                (0..nodes.len()).map(|step| (step, (self.last_index + step) % nodes.len()));
            let (step, index) =
                rotation.into_iter().find(|(_, index)| nodes[*index].can_take(&waiting[task]))?;
            self.last_index = index;
            cx.record_candidate(nodes[index].id, step as i64);
            Some(Placement { task, node: nodes[index].id })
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
    fn never_looks_back_while_there_is_a_next_node() {
        assert_eq!(pack_on_three_nodes("next_fit", 10, "6 5 4 5"), [1, 2, 2, 3]);
    }
}
