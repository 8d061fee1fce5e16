//! Max-min: the waiting task whose earliest completion time is the latest goes to its best node
//! first.
//!
//! Maheswaran et al. (1999), section 4.2: as min-min, but the task whose earliest finish is the
//! latest comes first, so that long tasks run alongside many short ones instead of after them. Ties
//! go to the earlier task and to the first node. Only tasks that can start now are dispatched; each
//! decision computes a new mapping.

use super::Placer;
use super::mapping::{Mapper, PARAMS};
use switchyard_algorithms::optimize::list::Rule;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Placer> = Entry {
    key: "max_min",
    name: "Max-min",
    summary: "Repeatedly assigns the task whose earliest completion time is latest to its best node: long tasks overlap with short ones.",
    source: "Maheswaran et al. 1999, section 4.2",
    measure: ScoreUnit::Duration, // The unit of the scores that explain a choice.
    params: PARAMS,
    // `Mapper` assigns a window of waiting tasks to nodes by the given rule.
    build: |values| Box::new(Mapper::new(Rule::MaxMin, values)),
};

#[cfg(test)]
mod tests {
    use crate::place::mapping::placed_nodes;
    use switchyard_base::ids::NodeId;

    #[test]
    fn long_task_gets_a_node_to_itself() {
        let task_works = [6, 2, 2, 1];
        let node_speeds = [1, 1];
        assert_eq!(placed_nodes("max_min", &task_works, &node_speeds), [0, 1, 1, 1].map(NodeId));
    }
}
