//! Linear programming relaxation and rounding: the same question as generalised assignment, with tasks that may be
//! split, which is a linear program; what its solution does not split stays, what it splits goes where there is room.
//!
//! Shmoys and Tardos, *An Approximation Algorithm for the Generalized Assignment Problem* (1993), section 2, round the
//! solution of this program. Here a task takes the same processors on every node, so the program is a transportation
//! problem, solved in whole numbers ([`switchyard_algorithms::optimize::transport`]) with no need of a simplex method. Split tasks are
//! rounded one after the other, in the queue's order, to the node with room where they are shortest, and not by the
//! paper's matching, under which nodes may be overfull. The program's value is a bound, so a decision tells how far its
//! plan may be from the best. Nothing is searched for, so it takes many tasks where the exact rule runs out of steps.

use super::Placer;
use super::assignment_problem::{AssignmentProblem, PARAMS, Solution};
use super::batch::{BatchPlacer, Plan};
use switchyard_algorithms::optimize::Budget;
use switchyard_algorithms::optimize::transport::transport;
use switchyard_base::order::Sort as _;
use switchyard_base::policy::{Entry, Measure};

pub(super) const ENTRY: Entry<dyn Placer> = Entry {
    key: "linear_relaxation",
    name: "Linear relaxation",
    summary: "Minimises total running time by a linear program with divisible tasks, then rounds: fast, and gives a bound.",
    source: "Shmoys and Tardos 1993, section 2",
    measure: Measure::Duration,
    params: PARAMS,
    build: |values| Box::new(BatchPlacer::new(values.by_key(ENTRY.params), |waiting, nodes| plan(&AssignmentProblem::new(waiting, nodes)?))),
};

/// Far above what the largest window takes.
const BUDGET: Budget = Budget(100_000_000);

/// The cost of a thousandth of a processor is counted in so many parts of a microsecond: 2 to this power.
const PARTS: u32 = 20;

fn plan(question: &AssignmentProblem) -> Option<Plan> {
    let tasks = question.task_count();
    let nodes = question.node_count();
    let sizes: Vec<u64> = (0..tasks).map(|task| question.cpu_demand(task)).collect();
    let unit = |task: usize, cost: i64| (cost << PARTS) / sizes[task] as i64;
    // One sink more has room for all that waits.
    let row = |task: usize| {
        let times = (0..nodes).map(|node| question.run_time(task, node));
        times.chain([Some(question.wait_cost)]).map(|cost| Some(unit(task, cost?))).collect()
    };
    let costs: Vec<Vec<Option<i64>>> = (0..tasks).map(row).collect();
    let mut room: Vec<u64> = (0..nodes).map(|node| question.free_cpu(node)).chain([sizes.iter().sum()]).collect();
    let relaxed = transport(&sizes, &room, &costs, BUDGET)?;
    // Units were rounded down, and the value of a plan is whole.
    let bound = (relaxed.cost + (1 << PARTS) - 1) >> PARTS;
    let mut answer: Solution = vec![None; tasks];
    for task in 0..tasks {
        answer[task] = (0..nodes).find(|&node| relaxed.amount[task][node] == sizes[task]);
        if let Some(node) = answer[task] {
            room[node] -= sizes[task];
        }
    }
    let mut rest: Vec<usize> = (0..tasks).filter(|&task| answer[task].is_none()).collect();
    rest.order_by_key(|&task| relaxed.amount[task][nodes] == sizes[task]);
    for task in rest {
        let fitting = (0..nodes).filter(|&node| room[node] >= sizes[task]);
        let shortest = fitting.filter_map(|node| Some((question.run_time(task, node)?, node))).min();
        if let Some((_, node)) = shortest {
            answer[task] = Some(node);
            room[node] -= sizes[task];
        }
    }
    Some(question.to_plan(&answer, bound as i64))
}

#[cfg(test)]
mod tests {
    use crate::balance::NodeState;
    use crate::place::pack::{decide, node, request};
    use switchyard_base::candidate::Verdict;

    #[test]
    fn what_is_split_goes_where_there_is_room_and_the_bound_tells_what_that_costs() {
        let fast = NodeState { speed: 2_000, ..node(0, 10) };
        let waiting = [request(0, 6), request(1, 5), request(2, 5)];
        let (plan, why) = decide("linear_relaxation", &waiting, &[fast.clone(), node(1, 6)]);
        // The fast node saves most for each processor of the small ones.
        assert_eq!(plan, [(0, 1), (1, 0), (2, 0)]);
        assert_eq!(why[1].score, 2_000_000);
        assert_eq!(why[0].score, 2_000_000);
        assert_eq!(why[0].verdict, Verdict::Proved);
        // The second whole and five sixths of the first, whose last sixth waits: 0.5 + 5/6 * 0.5 + 1/6 * 1 s.
        let (plan, why) = decide("linear_relaxation", &[request(0, 6), request(1, 5)], &[fast]);
        assert_eq!(plan.len(), 1);
        assert_eq!(why[0].score, 1_083_334);
        assert_eq!(why[0].verdict, Verdict::Unproved);
        assert_eq!(why[1].score, 1_500_000);
    }

    #[test]
    fn tasks_that_are_nowhere_split_are_proved_best() {
        let waiting = [request(0, 4), request(1, 0), request(2, 3)];
        let (plan, why) = decide("linear_relaxation", &waiting, &[node(0, 4), node(1, 4)]);
        assert_eq!(plan.len(), 3);
        assert_eq!(why[0].verdict, Verdict::Proved);
    }
}
