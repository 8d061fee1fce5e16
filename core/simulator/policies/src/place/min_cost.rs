//! Minimum-cost placement: packs the waiting tasks onto the cheapest set of idle nodes, exactly.
//!
//! The problem is the variable-sized bin packing of Friesen and Langston (1986), with several
//! resources. Sets of nodes are enumerated by a lower bound on their cost, and the first set that
//! fits all tasks is the cheapest ([`switchyard_algorithms::optimize::min_cost`]). A node costs its
//! hourly price from the scenario, or nothing if it already has tasks. The search has a step
//! budget, so each decision reports whether its plan is proved optimal, or else the optimality gap.
//! Running times are ignored.

use super::Placer;
use super::batch::BatchPlacer;
use super::node_selection::{PARAMS, cheapest_plan};
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Placer> = Entry {
    key: "min_cost",
    name: "Least cost",
    summary: "Packs all waiting tasks onto the idle nodes of minimum total price: exact in every resource, by branch and bound.",
    source: "Friesen and Langston 1986",
    measure: ScoreUnit::Ratio, // The unit of the scores that explain a choice.
    params: PARAMS,
    build: |values| {
        Box::new(BatchPlacer::new(values.by_key(ENTRY.params), |waiting, nodes| {
            cheapest_plan(waiting, nodes, |node| node.price)
        }))
    },
};

#[cfg(test)]
mod tests {
    use crate::balance::NodeState;
    use crate::place::test_fixture::{node_with_cpus, request_for_cpus, run_placer};
    use switchyard_base::candidate::CandidateVerdict;

    #[test]
    fn two_cheap_nodes_beat_one_expensive_node() {
        let expensive = NodeState { price: 25_000, ..node_with_cpus(0, 16) };
        let nodes = [expensive, node_with_cpus(1, 8), node_with_cpus(2, 8), node_with_cpus(3, 8)];
        let waiting = [
            request_for_cpus(0, 5),
            request_for_cpus(1, 4),
            request_for_cpus(2, 3),
            request_for_cpus(3, 4),
        ];
        let (plan, candidates) = run_placer("min_cost", &waiting, &nodes);
        assert!(plan.iter().all(|(_, node)| *node != 0), "{plan:?}");
        // The decision records the lower bound on the cost and the plan's cost. `Proved` means
        // proved optimal.
        let lower_bound = &candidates[0];
        let plan_cost = &candidates[1];
        assert_eq!(plan_cost.score, 16_000);
        assert_eq!(lower_bound.score, 16_000);
        assert_eq!(lower_bound.verdict, CandidateVerdict::Proved);
        let (plan, _) = run_placer("vector_packing", &waiting, &nodes);
        assert!(plan.iter().all(|(_, node)| *node == 0), "{plan:?}");
    }
}
