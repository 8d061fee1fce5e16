//! Response-time analysis for fixed priorities (Joseph and Pandya 1986; Audsley and others 1993).
//!
//! A job fares worst if all tasks are released together. Its response time is then the least
//! solution of R = C + B + Σ ⌈R/Tⱼ⌉·Cⱼ over the tasks of higher priority, which iteration finds. If
//! it exceeds the period, a later job may fare worse, so every job of the busy period is examined
//! (Lehoczky 1990).
//!
//! The simulator runs jobs of equal priority in the order of their releases, and then of the table.
//! If such tasks are always released together and finish within their period, the table's order is
//! in effect a priority. Otherwise each counts as higher than the others, which gives an upper bound.

use super::bounds::utilisation;
use super::{Policy, Task, hyperperiod};
use switchyard_base::order::Sort as _;

/// The maximum number of iterations for one task, over all its jobs.
pub(super) const STEPS_MAX: usize = 10_000;

/// The analysis of one task.
#[derive(Clone, Debug)]
pub struct Response {
    /// The index of the task.
    pub task: usize,
    /// The indices of the tasks that can run ahead of it, highest priority first.
    pub interfering: Vec<usize>,
    /// The iteration for each job of the busy period. Invariant: not empty.
    pub jobs: Vec<Iteration>,
    /// The longest response time.
    pub worst: WorstCase,
    /// Whether a task of equal priority was counted as a higher one, although it is not.
    pub is_tied: bool,
}

/// The successive estimates of the time at which a job finishes.
#[derive(Clone, Debug)]
pub struct Iteration {
    /// The estimates. The first is the work of the task itself, with its blocking time.
    pub values: Vec<u128>,
    /// The job's response time, if the iteration reached its solution.
    pub response: Option<u128>,
}

/// The longest response time of a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WorstCase {
    /// No job takes longer than this.
    Bounded(u128),
    /// The task and those ahead of it need more than the whole CPU, so its jobs take ever longer.
    Unbounded,
    /// The analysis reached its limit. The worst case is at least this.
    AtLeast(u128),
}

impl Response {
    /// Returns whether the worst case is within `deadline`, or `None` if that is unknown.
    pub fn meets(&self, deadline: u64) -> Option<bool> {
        match self.worst {
            WorstCase::Bounded(time) => Some(time <= deadline.into()),
            WorstCase::Unbounded => Some(false),
            WorstCase::AtLeast(time) => (time > deadline.into()).then_some(false),
        }
    }

    /// Returns whether the worst case is certain to occur, and is not only an upper bound.
    pub fn is_exact(&self, tasks: &[Task]) -> bool {
        let task = &tasks[self.task];
        let start_together =
            self.interfering.iter().all(|other| tasks[*other].offset == task.offset);
        start_together && task.blocking == 0 && !self.is_tied
    }

    fn new(tasks: &[Task], index: usize, interfering: Vec<usize>, is_tied: bool) -> Self {
        let task = &tasks[index];
        let higher: Vec<_> = interfering.iter().map(|other| &tasks[*other]).collect();
        let (jobs, worst) = busy_period(task, &higher);
        Self { task: index, interfering, jobs, worst, is_tied }
    }
}

/// Analyses every task, highest priority first. Returns nothing if `policy` has no fixed priorities.
pub(super) fn responses(tasks: &[Task], policy: Policy) -> Vec<Response> {
    let key = |index: &usize| policy.priority_key(&tasks[*index]);
    let mut order: Vec<usize> = (0..tasks.len()).filter(|index| key(index).is_some()).collect();
    order.order_by_key(key);

    let mut responses = Vec::new();
    for equals in order.chunk_by(|a, b| key(a) == key(b)) {
        let start = responses.len();
        let in_table_order: Vec<_> = (start..start + equals.len())
            .map(|rank| Response::new(tasks, order[rank], order[..rank].to_vec(), false))
            .collect();

        let first = &tasks[equals[0]];
        let keeps_order = |response: &Response| {
            let task = &tasks[response.task];
            (task.period, task.offset) == (first.period, first.offset)
                && response.meets(task.period) == Some(true)
        };
        if equals.len() == 1 || in_table_order.iter().all(keeps_order) {
            responses.extend(in_table_order);
            continue;
        }

        for &index in equals {
            let mut interfering = order[..start + equals.len()].to_vec();
            interfering.retain(|other| *other != index);
            responses.push(Response::new(tasks, index, interfering, true));
        }
    }
    responses
}

/// Returns the number of jobs that `task` releases before `time`, if it starts at 0.
pub(super) fn releases_before(task: &Task, time: u128) -> u128 {
    time.div_ceil(task.period.into())
}

/// Examines the jobs of `task` until one finishes before the next is released.
fn busy_period(task: &Task, higher: &[&Task]) -> (Vec<Iteration>, WorstCase) {
    let level = || higher.iter().copied().chain([task]);
    if utilisation(level()).compare(1).is_gt() {
        // If the higher tasks alone fill the CPU, the iteration has no solution.
        let is_starved = utilisation(higher.iter().copied()).compare(1).is_ge();
        let time_max = if is_starved { task.deadline.into() } else { u128::MAX };
        return (vec![iterate(task, higher, 0, time_max, STEPS_MAX)], WorstCase::Unbounded);
    }

    // With blocking, a full CPU stays busy for ever, but the responses repeat after a hyperperiod.
    let jobs_max = hyperperiod(level()).map(|length| length / task.period);
    let mut jobs = Vec::new();
    let mut worst = 0;
    let mut steps_left = STEPS_MAX;
    loop {
        let earlier_jobs = jobs.len() as u128;
        let iteration = iterate(task, higher, earlier_jobs, u128::MAX, steps_left);
        let response = iteration.response;
        let reached = iteration.values[iteration.values.len() - 1];
        worst = worst.max(reached.saturating_sub(earlier_jobs * u128::from(task.period)));
        steps_left = steps_left.saturating_sub(iteration.values.len());
        jobs.push(iteration);

        let Some(response) = response else { return (jobs, WorstCase::AtLeast(worst)) };
        if response <= task.period.into() || jobs_max == Some(jobs.len() as u64) {
            return (jobs, WorstCase::Bounded(worst));
        }
    }
}

/// Iterates the finishing time of the job after `earlier_jobs` others, until it is stable or passes
/// a limit.
fn iterate(
    task: &Task,
    higher: &[&Task],
    earlier_jobs: u128,
    time_max: u128,
    steps_max: usize,
) -> Iteration {
    let own_work = (earlier_jobs + 1) * u128::from(task.wcet) + u128::from(task.blocking);
    let mut values = vec![own_work];
    let mut current = own_work;
    while current <= time_max && values.len() < steps_max {
        let interference =
            higher.iter().map(|other| releases_before(other, current) * u128::from(other.wcet));
        let next = own_work + interference.sum::<u128>();
        values.push(next);
        if next == current {
            let release = earlier_jobs * u128::from(task.period);
            return Iteration { values, response: Some(next - release) };
        }
        current = next;
    }
    Iteration { values, response: None }
}
