//! CPOP, critical path on a processor: as HEFT, but the critical path stays on the node that runs
//! it fastest.
//!
//! Topcuoglu, Hariri and Wu (2002), section 4.3: a task's priority is the length of the longest
//! path through it. The tasks with the highest priority form the critical path. They all go to the
//! node that runs them fastest, so no data is transferred between them; other tasks go where they
//! finish first. The ready task with the highest priority is scheduled next.

use super::Placer;
use super::graph_planner::GraphPlanner;
use switchyard_algorithms::optimize::heft::Dag;
use switchyard_base::policy::{Entry, ScoreUnit};

/// This policy's row in the table of placement policies.
pub(super) const ENTRY: Entry<dyn Placer> = Entry {
    key: "cpop",
    name: "CPOP",
    summary: "Plans the whole graph and keeps its critical path on the one node that runs that fastest.",
    source: "Topcuoglu, Hariri and Wu 2002, section 4.3",
    measure: ScoreUnit::Time, // The unit of the scores that explain a choice.
    params: &[],
    build: |_| Box::new(GraphPlanner::new(Dag::cpop)),
};

#[cfg(test)]
mod tests {
    use crate::place::graph_planner::placed_nodes;
    use switchyard_base::ids::NodeId;

    /// `placed_nodes` returns the node of each task of a three-task test graph, on a slow node 0
    /// and a fast node 1. Tasks 1 and 2 form the critical path, of length 6.25, and stay on the
    /// fast node. Task 0 would end there at 6.7 s, so it runs on the slow node and ends at 6.4 s.
    #[test]
    fn the_critical_path_stays_on_the_fast_node() {
        assert_eq!(placed_nodes("cpop"), [0, 1, 1].map(NodeId));
    }
}
