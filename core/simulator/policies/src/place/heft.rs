//! HEFT, heterogeneous earliest finish time: schedules dependent tasks by decreasing upward rank,
//! each on the node where it finishes first.
//!
//! Topcuoglu, Hariri and Wu (2002), section 4.2: a task's upward rank is its mean running time plus
//! the longest path after it, including data transfers. In order of decreasing rank, each task goes
//! to the node where it finishes first, into a gap between already planned tasks if it fits. The
//! plan is made again for the remaining tasks when others arrive or the nodes change.

use super::Placer;
use super::graph_planner::GraphPlanner;
use switchyard_algorithms::optimize::heft::Dag;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Placer> = Entry {
    key: "heft",
    name: "HEFT",
    summary: "Plans the whole graph: tasks by decreasing upward rank, each on the node that finishes it first, filling gaps.",
    source: "Topcuoglu, Hariri and Wu 2002, section 4.2",
    measure: ScoreUnit::Time, // The unit of the scores that explain a choice.
    params: &[],
    build: |_| Box::new(GraphPlanner::new(Dag::heft)),
};

#[cfg(test)]
mod tests {
    use crate::place::graph_planner::placed_nodes;
    use switchyard_base::ids::NodeId;

    /// In the three-task graph of `placed_nodes`, the ranks are 4.8, 6.25 and 0.75. The fast node
    /// runs task 1 until 3 s and then task 0 until 6.2 s, which is sooner than the slow node would
    /// finish it. Task 2 therefore ends sooner on the slow node, at 5 s.
    #[test]
    fn tasks_go_by_rank_to_the_node_that_finishes_them_first() {
        assert_eq!(placed_nodes("heft"), [1, 1, 0].map(NodeId));
    }
}
