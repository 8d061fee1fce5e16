//! HEFT, heterogeneous earliest finish time: tasks that wait for each other, planned by falling length of what hangs on
//! them, each where it finishes first.
//!
//! Topcuoglu, Hariri and Wu (2002), section 4.2: the upward rank of a task is its mean time and the longest of what comes
//! after it, data on the way included. By falling rank each task goes to the node where it finishes first, into a gap
//! between tasks that are planned there already if it fits. The plan is made once and kept while the same nodes are up.

use super::Placer;
use super::plan::GraphPlanner;
use switchyard_algorithms::optimize::heft::Dag;
use switchyard_base::policy::{Entry, Measure};

pub(super) const ENTRY: Entry<dyn Placer> = Entry {
    key: "heft",
    name: "HEFT",
    summary: "Plans the whole graph: tasks by decreasing upward rank, each on the node that finishes it first, filling gaps.",
    source: "Topcuoglu, Hariri and Wu 2002, section 4.2",
    measure: Measure::Time,
    params: &[],
    build: |_| Box::new(GraphPlanner::new(Dag::heft)),
};

#[cfg(test)]
mod tests {
    use crate::place::plan::placed_nodes;
    use switchyard_base::ids::NodeId;

    /// Ranks 4.8, 6.25 and 0.75: the fast node has the second until 3 s, then the first until 6.2 s, before the slow one
    /// would end it; so the last ends sooner on the slow one, at 5 s.
    #[test]
    fn each_goes_where_it_finishes_first_and_the_short_tail_comes_last() {
        assert_eq!(placed_nodes("heft"), [1, 1, 0].map(NodeId));
    }
}
