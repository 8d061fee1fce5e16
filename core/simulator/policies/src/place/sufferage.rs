//! Sufferage: a node goes to the task that would lose most if it did not get it.
//!
//! Maheswaran et al. (1999), section 4.3: a task's sufferage is the difference between its best and
//! second-best completion time over all nodes. Among the tasks that prefer the same node, the one
//! with the highest sufferage gets it, and the others are reconsidered. Ties go to the earlier task
//! and to the first node. Only tasks that can start now are dispatched.

use super::Placer;
use super::mapping::{Mapper, PARAMS};
use switchyard_algorithms::optimize::list::Rule;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Placer> = Entry {
    key: "sufferage",
    name: "Sufferage",
    summary: "Gives a node to the task that would lose most on its second-best node.",
    source: "Maheswaran et al. 1999, section 4.3",
    measure: ScoreUnit::Duration, // The unit of the scores that explain a choice.
    params: PARAMS,
    // `Mapper` assigns a window of waiting tasks to nodes by the given rule.
    build: |values| Box::new(Mapper::new(Rule::Sufferage, values)),
};

#[cfg(test)]
mod tests {
    use crate::place::mapping::placed_nodes;
    use switchyard_base::ids::NodeId;

    #[test]
    fn the_fast_node_goes_to_the_task_that_would_lose_most() {
        let task_works = [6, 9];
        let node_speeds = [2, 3];
        assert_eq!(placed_nodes("sufferage", &task_works, &node_speeds), [0, 1].map(NodeId));
    }
}
