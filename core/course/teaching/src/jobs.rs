//! Textbook scheduling exercises: the schedule under each discipline, and each job's waiting time.
//!
//! A job has an arrival and a burst; some disciplines also need a priority or a deadline. The
//! numbers have no unit, and 1 is simulated as one second. A [`JobSet`] converts to a
//! scenario and back, so that a share link can carry the jobs. The ordinary simulator runs that
//! scenario; this module has no scheduler of its own.

pub mod table;
mod method;
mod job_set;
pub mod periodic;
pub mod practice;
pub mod question;
mod snapshot;

pub use {
    job_set::{JobSet, Solution},
    method::{FeedbackLevel, SchedulingMethod, Settings},
};

use switchyard_base::clock::{Duration, Time};
use switchyard_scenario::TaskSpec;

/// The maximum number of jobs in a [`JobSet`].
pub const JOBS_MAX: usize = 200;

/// The maximum number of simulation steps for one schedule, which the web page recomputes on every
/// keystroke.
pub const STEPS_MAX: u64 = 50_000;

/// The maximum length of a job's name, in characters.
const NAME_MAX: usize = 40;

/// The priority of a job that has none: every job with one goes first.
const LOWEST_PRIORITY: i32 = 1_000_000;

/// A job in a single-processor scheduling exercise.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Job {
    /// The job's name.
    pub name: String,
    /// The arrival time.
    pub arrival: Time,
    /// The total CPU time that the job needs.
    pub burst: Duration,
    /// The job's priority. [`Settings::larger_first`] sets the direction.
    pub priority: Option<i32>,
    /// The absolute deadline, which is later than the arrival.
    pub deadline: Option<Time>,
}

/// A bar of a Gantt chart: an interval in which one job runs. `Solution::io` also uses bars for
/// intervals of I/O.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GanttBar {
    /// The index of the job.
    pub job: usize,
    /// The start of the interval.
    pub start: Time,
    /// The end of the interval.
    pub end: Time,
}

/// The timing results of one job.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct JobTimes {
    /// The completion time.
    pub end: Time,
    /// The waiting time: turnaround − burst − time in I/O.
    pub waiting: Duration,
    /// The turnaround time: completion − arrival.
    pub turnaround: Duration,
    /// The response time: first start − arrival.
    pub response: Duration,
}

/// A computed schedule: the Gantt chart and each job's results.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Schedule {
    /// The bars in time order. Adjacent bars of the same job are merged.
    pub bars: Vec<GanttBar>,
    /// The results of each job, in the order of [`JobSet::jobs`].
    pub times: Vec<JobTimes>,
}

impl Job {
    /// Converts a scenario's task to a job.
    fn from_task(task: &TaskSpec) -> Self {
        Self {
            name: task.name.clone().unwrap_or_default(),
            arrival: task.arrival,
            burst: task.work,
            priority: task.priority,
            deadline: task.deadline.map(|deadline| task.arrival + deadline),
        }
    }
}

impl JobTimes {
    /// Returns the weighted turnaround time of `job`, whose times these are: turnaround ÷ burst.
    pub fn weighted_turnaround(&self, job: &Job) -> f64 {
        self.turnaround.0 as f64 / job.burst.0 as f64
    }
}

impl Schedule {
    /// Returns the mean weighted turnaround time of `jobs`, whose schedule this is.
    pub fn mean_weighted_turnaround(&self, jobs: &[Job]) -> f64 {
        let weighted =
            self.times.iter().zip(jobs).map(|(times, job)| times.weighted_turnaround(job));
        weighted.sum::<f64>() / jobs.len().max(1) as f64
    }

    /// Returns the time at which the last job completes.
    pub fn end(&self) -> Time {
        let ends =
            self.times.iter().map(|times| times.end).chain(self.bars.last().map(|bar| bar.end));
        ends.max().unwrap_or_default()
    }

    /// Returns the mean of `metric` over all jobs, in the table's time units.
    pub fn mean(&self, metric: impl Fn(&JobTimes) -> Duration) -> f64 {
        let sum: u64 = self.times.iter().map(|times| metric(times).0).sum();
        sum as f64 / 1e6 / self.times.len().max(1) as f64
    }
}
