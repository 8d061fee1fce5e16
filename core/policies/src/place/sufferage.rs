//! Sufferage: a node goes to the task that would lose most if it did not get it.
//!
//! Maheswaran et al. (1999), section 4.3: what a task suffers is the difference between its earliest finish and the
//! earliest on any other node. Of the tasks that want the same node the one that suffers most gets it; the others are asked
//! again. Ties go to the earlier task and to the first node. Only what can start now is given out.

use super::Placer;
use super::mapping::{Mapper, PARAMS};
use switchyard_algorithms::optimize::list::Rule;
use switchyard_base::policy::{Entry, Measure};

pub(super) const ENTRY: Entry<dyn Placer> = Entry {
    key: "sufferage",
    name: "Sufferage",
    summary: "Gives a node to the task that would lose most on its second-best node.",
    source: "Maheswaran et al. 1999, section 4.3",
    measure: Measure::Duration,
    params: PARAMS,
    build: |values| Box::new(Mapper::new(Rule::Sufferage, values)),
};

#[cfg(test)]
mod tests {
    use crate::place::mapping::placed_nodes;
    use switchyard_base::ids::NodeId;

    #[test]
    fn the_fast_node_goes_to_the_task_that_would_lose_most() {
        assert_eq!(placed_nodes("sufferage", &[6, 9], &[2, 3]), [0, 1].map(NodeId));
    }
}
