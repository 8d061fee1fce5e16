//! Generalised assignment: assigns waiting tasks to nodes up to their CPU capacity, minimising
//! total running time.
//!
//! Fisher, Jaikumar and Van Wassenhove (1986): every task has a price (a Lagrange multiplier), each
//! node solves a knapsack problem over the tasks whose price exceeds their cost there, and prices
//! are adjusted until the nodes agree. Where they do not, the search branches over all nodes
//! ([`switchyard_algorithms::optimize::generalized_assignment`]). The result is exact within a step
//! budget. The prices give a bound, so each decision reports whether its plan is proved optimal, or
//! else the optimality gap. Unlike the `assignment` policy, a node may get several tasks. Later
//! tasks are ignored.

use super::Placer;
use super::assignment_problem::{AssignmentProblem, PARAMS, Solution};
use super::batch::{BatchPlacer, Plan};
use switchyard_algorithms::optimize::Budget;
use switchyard_algorithms::optimize::generalized_assignment::search;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Placer> = Entry {
    key: "generalized_assignment",
    name: "Generalised assignment",
    summary: "Assigns several tasks per node within its CPU capacity, minimising total running time: exact, by branch and bound.",
    source: "Fisher, Jaikumar and Van Wassenhove 1986",
    measure: ScoreUnit::Duration, // The unit of the scores that explain a choice.
    params: PARAMS,
    build: |values| {
        Box::new(BatchPlacer::new(values.by_key(ENTRY.params), |waiting, nodes| {
            plan(&AssignmentProblem::new(waiting, nodes)?)
        }))
    },
};

/// Search steps allowed for one plan, which take a few milliseconds.
const BUDGET: Budget = Budget(500_000);

fn plan(problem: &AssignmentProblem) -> Option<Plan> {
    let tasks = problem.task_count();
    let nodes = problem.node_count();
    // A load above the node's capacity rules out a pair that does not fit.
    let load = |node: usize, task: usize| match problem.run_time(task, node) {
        Some(_) => problem.cpu_demand(task),
        None => problem.free_cpu(node) + 1,
    };
    let cost = |node: usize, task: usize| problem.run_time(task, node).unwrap_or(0);
    let mut costs: Vec<Vec<i64>> =
        (0..nodes).map(|node| (0..tasks).map(|task| cost(node, task)).collect()).collect();
    let mut loads: Vec<Vec<u64>> =
        (0..nodes).map(|node| (0..tasks).map(|task| load(node, task)).collect()).collect();
    // An extra dummy node takes all the tasks that keep waiting.
    costs.push(vec![problem.wait_cost; tasks]);
    loads.push(vec![0; tasks]);
    let capacities: Vec<u64> = (0..nodes).map(|node| problem.free_cpu(node)).chain([0]).collect();
    let result = search(&costs, &loads, &capacities, BUDGET);
    let solution: Solution =
        result.best?.answer.iter().map(|&node| (node < nodes).then_some(node)).collect();
    Some(problem.to_plan(&solution, result.bound))
}

#[cfg(test)]
mod tests {
    use crate::balance::NodeState;
    use crate::place::test_fixture::{node_with_cpus, request_for_cpus, run_placer};
    use switchyard_base::candidate::CandidateVerdict;

    #[test]
    fn two_tasks_share_the_fast_node_and_the_third_takes_the_slow_one() {
        let fast = NodeState { speed: 2_000, ..node_with_cpus(0, 10) };
        let waiting = [request_for_cpus(0, 6), request_for_cpus(1, 5), request_for_cpus(2, 5)];
        let (plan, candidates) =
            run_placer("generalized_assignment", &waiting, &[fast, node_with_cpus(1, 6)]);
        assert_eq!(plan, [(0, 1), (1, 0), (2, 0)]);
        // The first task takes one second, and the others half a second each.
        assert_eq!(candidates[1].score, 2_000_000);
        assert_eq!(candidates[0].score, 2_000_000);
        // The plan is proved optimal.
        assert_eq!(candidates[0].verdict, CandidateVerdict::Proved);
    }
}
