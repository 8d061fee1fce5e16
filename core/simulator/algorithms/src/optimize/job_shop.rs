//! Job shop scheduling: the minimum makespan of jobs whose operations each need one machine, in a
//! given order.
//!
//! Two methods cooperate. A tabu search (`tabu`) finds good schedules quickly. Constraint
//! propagation (`time_windows`) assumes a deadline (the horizon) just below the best makespan, and
//! derives the time window of each operation. A tree search (`branch`) then branches on the order
//! of two operations on a machine, until it finds a schedule or proves the horizon infeasible, in
//! which case the best schedule is optimal. The methods alternate in turns of growing length, so
//! that neither spends long on what the other would find at once. Release dates, due dates, set-up
//! times and alternative machines are not modelled.

mod schedule;
mod tabu;
mod time_windows;
mod edge_finding;
mod branch;

use super::{BestSolution, Budget, SearchResult, StepMeter};
use branch::{BranchOutcome, BranchingSearch};
use schedule::Sequence;
use tabu::TabuSearch;
use time_windows::TimeWindows;

/// The step budget of the tabu search's first turn.
const FIRST_TURN_STEPS: u64 = 2_000_000;

/// The ratio of branching steps to tabu search steps in each turn.
const BRANCH_STEPS_FACTOR: u64 = 6;

/// The factor by which the step budget grows after an undecided turn.
const TURN_GROWTH: u64 = 3;

/// One step of a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Operation {
    /// Index of the machine that the operation needs.
    pub machine: usize,
    /// The processing time. An operation with time 0 does not occupy its machine.
    pub time: u64,
}

/// The operations of all jobs, numbered job by job.
struct Shop {
    time: Vec<i64>,
    machine: Vec<usize>,
    /// Whether each operation is the first of its job.
    is_first: Vec<bool>,
    /// Whether each operation is the last of its job.
    is_last_in_job: Vec<bool>,
    /// The operations of each machine, excluding those with time 0.
    by_machine: Vec<Vec<usize>>,
}

impl Shop {
    fn new(machines: usize, jobs: &[Vec<Operation>]) -> Self {
        let mut shop = Self {
            time: vec![],
            machine: vec![],
            is_first: vec![],
            is_last_in_job: vec![],
            by_machine: vec![Vec::new(); machines],
        };
        for job in jobs {
            for (step, operation) in job.iter().enumerate() {
                let index = shop.len();
                if operation.time > 0 {
                    shop.by_machine[operation.machine].push(index);
                }
                shop.time.push(operation.time as i64);
                shop.machine.push(operation.machine);
                shop.is_first.push(step == 0);
                shop.is_last_in_job.push(step + 1 == job.len());
            }
        }
        shop
    }

    fn len(&self) -> usize {
        self.time.len()
    }

    /// Returns the next operation of the same job.
    #[inline]
    fn job_successor(&self, operation: usize) -> Option<usize> {
        (!self.is_last_in_job[operation]).then_some(operation + 1)
    }

    /// Returns the previous operation of the same job.
    #[inline]
    fn job_predecessor(&self, operation: usize) -> Option<usize> {
        (!self.is_first[operation]).then(|| operation - 1)
    }
}

/// Minimises the makespan within a `budget` of search steps. The solution lists the start time of
/// every operation, by job. Machine indices must be below `machines`, and the sum of all times must
/// fit in 60 bits.
///
/// ```
/// # mod switchyard { pub use switchyard_algorithms::optimize; }
/// use switchyard::optimize::{Budget, job_shop::{Operation, solve}};
/// let job = |steps: [(usize, u64); 2]| steps.map(|(machine, time)| Operation { machine, time }).to_vec();
/// let found = solve(2, &[job([(0, 3), (1, 2)]), job([(1, 2), (0, 4)]), job([(0, 1), (1, 5)])], Budget::SECONDS);
/// assert_eq!(found.optimum().unwrap().value, 9);
/// ```
pub fn solve(
    machines: usize,
    jobs: &[Vec<Operation>],
    budget: Budget,
) -> SearchResult<Vec<Vec<u64>>> {
    let shop = Shop::new(machines, jobs);
    let mut meter = StepMeter::new(budget);
    let (best, bound) = search(&shop, &mut meter);
    let value = best.makespan(&shop);
    let mut starts = best.starts.into_iter().map(|start| start as u64);
    let answer = jobs.iter().map(|job| starts.by_ref().take(job.len()).collect()).collect();
    SearchResult {
        best: Some(BestSolution { value, answer }),
        bound,
        proved: bound == value,
        steps: meter.steps,
    }
}

/// A schedule: the start of every operation.
#[derive(Clone)]
struct Schedule {
    starts: Vec<i64>,
}

impl Schedule {
    fn makespan(&self, shop: &Shop) -> i64 {
        self.starts.iter().zip(&shop.time).map(|(start, time)| start + time).max().unwrap_or(0)
    }
}

/// Returns the best schedule found, and a lower bound on the makespan.
fn search(shop: &Shop, meter: &mut StepMeter) -> (Schedule, i64) {
    let mut best =
        Sequence::from_dispatch_rule(shop, &mut |ready| ready.most_work_left()).to_schedule();
    let Some(mut windows) = TimeWindows::new(shop) else {
        // Some machine has more operations than the time windows support, so only the tabu search
        // runs.
        let bound = time_windows::trivial_bound(shop);
        TabuSearch::new(shop).improve(&mut best, bound, meter, meter.budget / 2);
        return (best, bound);
    };
    let bound = windows.makespan_lower_bound(best.makespan(shop), meter);
    let mut tabu = TabuSearch::new(shop);
    let mut branch = BranchingSearch::new(shop);
    let mut turn_steps = FIRST_TURN_STEPS;
    loop {
        tabu.improve(&mut best, bound, meter, turn_steps);
        let makespan = best.makespan(shop);
        if makespan == bound || !meter.is_within_budget() {
            return (best, bound);
        }
        match branch.search(&mut windows, &best, meter, BRANCH_STEPS_FACTOR * turn_steps) {
            BranchOutcome::Refuted => return (best, makespan),
            BranchOutcome::Found(better) => best = better,
            BranchOutcome::Undecided => turn_steps *= TURN_GROWTH,
        }
    }
}
