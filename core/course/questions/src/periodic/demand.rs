//! The processor-demand test for EDF (Baruah, Rosier and Howell 1990).
//!
//! If all tasks start together, EDF meets all deadlines exactly if the jobs that are due by any time
//! t need at most t. It is enough to check the deadlines in the first busy period.

use super::Task;
use super::response::releases_before;

/// The maximum number of deadlines that are checked, and of iterations for the busy period.
pub(super) const CHECKS_MAX: usize = 10_000;

/// The result of the processor-demand test.
#[derive(Clone, Debug)]
pub struct DemandTest {
    /// The length of the first busy period, unless the search for it reached its limit.
    pub busy_period: Option<u128>,
    /// The demand at each deadline, up to the first that is too high.
    pub checks: Vec<Demand>,
    /// Whether the test is passed, or `None` if it reached its limit.
    pub passes: Option<bool>,
}

/// The work that must be done by a deadline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Demand {
    /// The deadline.
    pub time: u128,
    /// The execution time of all jobs that are due by then.
    pub work: u128,
}

impl DemandTest {
    /// Tests `tasks`, whose utilisation is at most 1.
    pub(super) fn new(tasks: &[Task]) -> Self {
        let busy_period = busy_period(tasks);
        let mut checks = Vec::new();
        let mut time = 0;
        while checks.len() < CHECKS_MAX {
            let next_deadline = |task: &Task| {
                u128::from(task.deadline) + jobs_due(task, time) * u128::from(task.period)
            };
            time = tasks.iter().map(next_deadline).min().unwrap_or(u128::MAX);
            if busy_period.is_some_and(|end| time > end) {
                return Self { busy_period, checks, passes: Some(true) };
            }

            let work = tasks.iter().map(|task| jobs_due(task, time) * u128::from(task.wcet)).sum();
            checks.push(Demand { time, work });
            if work > time {
                return Self { busy_period, checks, passes: Some(false) };
            }
        }
        Self { busy_period, checks, passes: None }
    }
}

/// Returns the number of jobs of `task` whose deadlines are at most `time`, if it starts at 0.
pub(super) fn jobs_due(task: &Task, time: u128) -> u128 {
    time.checked_sub(task.deadline.into()).map_or(0, |rest| rest / u128::from(task.period) + 1)
}

/// Returns the first time at which all work released before it is done.
fn busy_period(tasks: &[Task]) -> Option<u128> {
    let mut length = 1;
    for _ in 0..CHECKS_MAX {
        let work =
            tasks.iter().map(|task| releases_before(task, length) * u128::from(task.wcet)).sum();
        if work == length {
            return Some(length);
        }
        length = work;
    }
    None
}
