//! Linear programming relaxation and rounding: solves generalised assignment with divisible tasks,
//! which is a linear program. Tasks that the solution does not split keep their node, and split
//! tasks go wherever they fit.
//!
//! Shmoys and Tardos, *An Approximation Algorithm for the Generalized Assignment Problem* (1993),
//! section 2, round the solution of this program. Here a task needs the same CPU on every node, so
//! the program is a transportation problem, solved in integers
//! ([`switchyard_algorithms::optimize::transport`]) without the simplex method. Split tasks are
//! rounded one by one, in queue order, to the fastest node that fits them. The paper's matching is
//! not used, because it may overfill nodes. The program's value is a bound, so each decision
//! reports its optimality gap. There is no search, so the rule copes with task counts at which the
//! search for an optimal assignment runs out of steps.

use super::Placer;
use super::assignment_problem::{AssignmentProblem, PARAMS, Solution};
use super::batch::{BatchPlacer, Plan};
use switchyard_algorithms::optimize::Budget;
use switchyard_algorithms::optimize::transport::transport;
use switchyard_base::order::Sort as _;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Placer> = Entry {
    key: "linear_relaxation",
    name: "Linear relaxation",
    summary: "Minimises total running time by a linear program with divisible tasks, then rounds: fast, and gives a bound.",
    source: "Shmoys and Tardos 1993, section 2",
    measure: ScoreUnit::Duration, // The unit of the scores that explain a choice.
    params: PARAMS,
    build: |values| {
        Box::new(BatchPlacer::new(values.by_key(ENTRY.params), |waiting, nodes| {
            plan(&AssignmentProblem::new(waiting, nodes)?)
        }))
    },
};

/// The solver's step budget, far above what the largest batch of waiting tasks needs.
const BUDGET: Budget = Budget(100_000_000);

/// Number of fractional bits in the fixed-point cost, which is in microseconds per thousandth of a
/// CPU.
const FRACTION_BITS: u32 = 20;

fn plan(problem: &AssignmentProblem) -> Option<Plan> {
    let tasks = problem.task_count();
    let nodes = problem.node_count();
    let sizes: Vec<u64> = (0..tasks).map(|task| problem.cpu_demand(task)).collect();
    let unit_cost = |task: usize, cost: i64| (cost << FRACTION_BITS) / sizes[task] as i64;
    // An extra sink has capacity for all the tasks that keep waiting.
    let row = |task: usize| {
        let times = (0..nodes).map(|node| problem.run_time(task, node));
        times.chain([Some(problem.wait_cost)]).map(|cost| Some(unit_cost(task, cost?))).collect()
    };
    let costs: Vec<Vec<Option<i64>>> = (0..tasks).map(row).collect();
    let mut capacities: Vec<u64> =
        (0..nodes).map(|node| problem.free_cpu(node)).chain([sizes.iter().sum()]).collect();

    let relaxed = transport(&sizes, &capacities, &costs, BUDGET)?;
    // Unit costs were rounded down and a plan's cost is an integer, so the bound may be rounded up.
    let bound = (relaxed.cost + (1 << FRACTION_BITS) - 1) >> FRACTION_BITS;

    let mut solution: Solution = vec![None; tasks];
    for task in 0..tasks {
        solution[task] = (0..nodes).find(|&node| relaxed.amount[task][node] == sizes[task]);
        if let Some(node) = solution[task] {
            capacities[node] -= sizes[task];
        }
    }

    let mut unassigned: Vec<usize> = (0..tasks).filter(|&task| solution[task].is_none()).collect();
    // Split tasks come before those that the relaxation leaves waiting entirely.
    unassigned.order_by_key(|&task| relaxed.amount[task][nodes] == sizes[task]);
    for task in unassigned {
        let fitting = (0..nodes).filter(|&node| capacities[node] >= sizes[task]);
        let shortest = fitting.filter_map(|node| Some((problem.run_time(task, node)?, node))).min();
        if let Some((_, node)) = shortest {
            solution[task] = Some(node);
            capacities[node] -= sizes[task];
        }
    }
    Some(problem.to_plan(&solution, bound as i64))
}

#[cfg(test)]
mod tests {
    use crate::balance::NodeState;
    use crate::place::test_fixture::{node_with_cpus, request_for_cpus, run_placer};
    use switchyard_base::candidate::CandidateVerdict;

    #[test]
    fn split_tasks_are_rounded_and_the_bound_shows_the_gap() {
        let fast = NodeState { speed: 2_000, ..node_with_cpus(0, 10) };
        let waiting = [request_for_cpus(0, 6), request_for_cpus(1, 5), request_for_cpus(2, 5)];
        let (plan, candidates) =
            run_placer("linear_relaxation", &waiting, &[fast.clone(), node_with_cpus(1, 6)]);
        // The small tasks save the most time per CPU on the fast node.
        assert_eq!(plan, [(0, 1), (1, 0), (2, 0)]);
        // Candidate 0 reports the bound and candidate 1 the plan's cost. Equal scores prove the
        // plan optimal.
        assert_eq!(candidates[1].score, 2_000_000);
        assert_eq!(candidates[0].score, 2_000_000);
        assert_eq!(candidates[0].verdict, CandidateVerdict::Proved);
        // The bound runs all of the second task and 5/6 of the first, whose last sixth waits: 0.5 +
        // 5/6 * 0.5 + 1/6 * 1 s.
        let (plan, candidates) = run_placer(
            "linear_relaxation",
            &[request_for_cpus(0, 6), request_for_cpus(1, 5)],
            &[fast],
        );
        assert_eq!(plan.len(), 1);
        assert_eq!(candidates[0].score, 1_083_334);
        assert_eq!(candidates[0].verdict, CandidateVerdict::Unproved);
        assert_eq!(candidates[1].score, 1_500_000);
    }

    #[test]
    fn tasks_that_are_nowhere_split_are_proved_best() {
        let waiting = [request_for_cpus(0, 4), request_for_cpus(1, 0), request_for_cpus(2, 3)];
        let (plan, candidates) = run_placer(
            "linear_relaxation",
            &waiting,
            &[node_with_cpus(0, 4), node_with_cpus(1, 4)],
        );
        assert_eq!(plan.len(), 3);
        assert_eq!(candidates[0].verdict, CandidateVerdict::Proved);
    }
}
