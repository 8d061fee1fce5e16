//! Vector packing: packs the waiting tasks onto the fewest nodes, exactly, in CPU, memory and disk.
//!
//! Heuristics that pack one task at a time may use more nodes than necessary; Panigrahy et al.
//! (2011) compare them with the exact packing. Here sets of nodes are enumerated by their number of
//! idle nodes, and each is tested by a bin-by-bin search, as Korf (2003) does for one resource. The
//! solver is [`switchyard_algorithms::optimize::min_cost`], which allows unequal and partly used
//! nodes, unlike [`switchyard_algorithms::optimize::vector_packing`]. The search has a step budget,
//! so each decision reports whether its plan is proved optimal. Nodes that already have tasks are
//! not counted, and placed tasks never move.

use super::Placer;
use super::batch::BatchPlacer;
use super::node_selection::{PARAMS, cheapest_plan};
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Placer> = Entry {
    key: "vector_packing",
    name: "Vector packing",
    summary: "Packs all waiting tasks onto the fewest idle nodes: exact in every resource, by branch and bound.",
    source: "Panigrahy et al. 2011; Korf 2003",
    measure: ScoreUnit::Count, // The unit of the scores that explain a choice.
    params: PARAMS,
    build: |values| {
        Box::new(BatchPlacer::new(values.by_key(ENTRY.params), |waiting, nodes| {
            // Every idle node costs 1, so the cheapest placement uses the fewest.
            cheapest_plan(waiting, nodes, |_| 1)
        }))
    },
};

#[cfg(test)]
mod tests {
    use crate::place::test_fixture::{
        node_with_cpus, pack_on_three_nodes, request_for_cpus, run_placer,
    };
    use switchyard_base::candidate::CandidateVerdict;
    use switchyard_base::rng::Rng;

    #[test]
    fn exact_packing_needs_two_nodes_where_heuristics_need_three() {
        let nodes = |policy: &str| pack_on_three_nodes(policy, 10, "3 2 2 4 4 5").into_iter().max();
        let decreasing = r#"{"best_fit": {"decreasing": true}}"#;
        assert_eq!(nodes("first_fit"), Some(3));
        assert_eq!(nodes("best_fit"), Some(3));
        assert_eq!(nodes(decreasing), Some(3));
        assert_eq!(nodes("vector_packing"), Some(2));
    }

    /// The tasks fill both nodes exactly, but finding that split takes more than the step budget.
    #[test]
    fn a_plan_that_leaves_out_tasks_which_might_fit_is_not_proved() {
        let mut rng = Rng::stream(1, "demands");
        let mut nodes = [node_with_cpus(0, 0), node_with_cpus(1, 0)];
        let mut waiting = Vec::new();
        for index in 0..40 {
            let mut task = request_for_cpus(index, 0);
            task.demand.cpu = 20_000_000 + rng.below(20_000_000) as u32;
            let node = &mut nodes[index as usize % 2];
            node.free.cpu += task.demand.cpu;
            node.capacity.cpu += task.demand.cpu;
            waiting.push(task);
        }

        let (plan, candidates) =
            run_placer(r#"{"vector_packing": {"window": 40}}"#, &waiting, &nodes);
        assert!(plan.len() < waiting.len());
        assert_eq!(candidates[0].verdict, CandidateVerdict::Unproved);
    }

    #[test]
    fn busy_nodes_are_used_first_and_the_plan_is_proved_optimal() {
        let mut busy = node_with_cpus(1, 10);
        busy.active = 1;
        busy.free.cpu = 7_000;
        let nodes = [node_with_cpus(0, 10), busy, node_with_cpus(2, 10)];
        let waiting = [request_for_cpus(0, 4), request_for_cpus(1, 9), request_for_cpus(2, 3)];
        let (plan, candidates) = run_placer("vector_packing", &waiting, &nodes);
        assert_eq!(plan.iter().map(|(_, node)| *node).filter(|node| *node == 1).count(), 2);
        // In the decision's explanation, candidate 1 has the plan's cost and candidate 0 the lower
        // bound.
        assert_eq!(candidates[1].score, 1);
        assert_eq!(candidates[0].score, 1);
        assert_eq!(candidates[0].verdict, CandidateVerdict::Proved);
    }

    #[test]
    fn earliest_tasks_are_placed_when_not_all_fit() {
        let waiting = [request_for_cpus(0, 6), request_for_cpus(1, 6), request_for_cpus(2, 4)];
        let (plan, _) = run_placer("vector_packing", &waiting, &[node_with_cpus(0, 10)]);
        assert_eq!(plan, [(0, 0), (2, 0)]);
    }
}
