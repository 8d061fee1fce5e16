//! Min-min: the waiting task with the earliest completion time goes to its best node first.
//!
//! Maheswaran et al. (1999), section 4.1: find the node where each task would finish first, and
//! assign the task that finishes earliest of all. That node is busy until then, and the step
//! repeats for the remaining tasks. Ties go to the earlier task and to the first node. Only tasks
//! that can start now are dispatched; each decision computes a new mapping.

use super::Placer;
use super::mapping::{Mapper, PARAMS};
use switchyard_algorithms::optimize::list::Rule;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Placer> = Entry {
    key: "min_min",
    name: "Min-min",
    summary: "Repeatedly assigns the task with the earliest completion time to its best node: short tasks go first, the longest last.",
    source: "Maheswaran et al. 1999, section 4.1",
    measure: ScoreUnit::Duration, // The unit of the scores that explain a choice.
    params: PARAMS,
    // `Mapper` implements the heuristics that map a batch of waiting tasks to nodes.
    build: |values| Box::new(Mapper::new(Rule::MinMin, values)),
};

#[cfg(test)]
mod tests {
    use crate::place::mapping::placed_nodes;
    use switchyard_base::ids::NodeId;

    #[test]
    fn the_short_ones_go_first_and_the_long_one_waits() {
        let task_lengths = [6, 2, 2, 1];
        let node_speeds = [1, 1];
        assert_eq!(placed_nodes("min_min", &task_lengths, &node_speeds), [1, 1, 0, 0].map(NodeId));
    }
}
