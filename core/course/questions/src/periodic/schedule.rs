//! A simulated schedule: when each job runs, and whether it meets its deadline.

use super::{Plan, Release, hyperperiod};
use serde::{Deserialize, Serialize};

/// An interval in which a job runs: its index in [`Plan::jobs`], the start and the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bar(pub usize, pub u64, pub u64);

/// The schedule of a plan, up to its horizon.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Schedule {
    /// The tasks, the policy and the horizon.
    pub plan: Plan,
    /// The jobs, in the order of [`Plan::jobs`].
    pub jobs: Vec<Job>,
}

/// A job of a schedule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Job {
    /// The job's task, number and release time.
    pub release: Release,
    /// The absolute deadline.
    pub deadline: u64,
    /// The start and end of each interval in which the job runs.
    pub runs: Vec<(u64, u64)>,
    /// The time at which the job finishes, if that is within the schedule.
    pub finish: Option<u64>,
    /// Whether the job is unfinished at a deadline within the schedule.
    pub is_missed: bool,
}

impl Schedule {
    /// Assigns the simulator's `bars`, which are in the order of time, to the jobs of `plan`.
    pub fn new(plan: Plan, bars: &[Bar]) -> Self {
        let mut jobs = Vec::new();
        for release in plan.jobs() {
            let deadline = release.time + plan.tasks[release.task].deadline;
            jobs.push(Job { release, deadline, runs: Vec::new(), finish: None, is_missed: false });
        }
        for &Bar(index, start, end) in bars {
            let Some(job) = jobs.get_mut(index) else { continue };
            match job.runs.last_mut() {
                Some((_, last_end)) if *last_end == start => *last_end = end,
                _ => job.runs.push((start, end)),
            }
        }

        for job in &mut jobs {
            if job.work_before(plan.horizon) >= plan.tasks[job.release.task].wcet {
                job.finish = job.runs.last().map(|(_, end)| *end);
            }
            let is_due = job.deadline <= plan.horizon;
            job.is_missed = job.finish.map_or(is_due, |finish| finish > job.deadline);
        }
        Self { plan, jobs }
    }

    /// Returns the job with the earliest deadline that is missed.
    pub fn first_miss(&self) -> Option<&Job> {
        self.jobs.iter().filter(|job| job.is_missed).min_by_key(|job| job.deadline)
    }

    /// Returns whether the schedule ends in the state that it had a hyperperiod earlier, so that it
    /// repeats for ever.
    pub fn repeats(&self) -> bool {
        let Some(length) = hyperperiod(&self.plan.tasks) else { return false };
        let first = self.plan.last_offset();
        let Some(latest) = self.plan.horizon.checked_sub(first + length) else { return false };
        // A chart may end anywhere, so compare the last two times that are whole hyperperiods on.
        let earlier = first + latest / length * length;
        self.backlog(earlier) == self.backlog(earlier + length)
    }

    /// Returns the job that runs just after `time`.
    pub(super) fn running_at(&self, time: u64) -> Option<&Job> {
        self.jobs.iter().find(|job| job.runs_at(time))
    }

    /// Returns the execution time that `job` still needs at `time`.
    pub(super) fn remaining(&self, job: &Job, time: u64) -> u64 {
        self.plan.tasks[job.release.task].wcet.saturating_sub(job.work_before(time))
    }

    /// Returns the name of the task of `job`.
    pub(super) fn task_name(&self, job: &Job) -> &str {
        &self.plan.tasks[job.release.task].name
    }

    /// Returns the number of intervals in which a job runs.
    pub(super) fn bar_count(&self) -> usize {
        self.jobs.iter().map(|job| job.runs.len()).sum()
    }

    /// Returns each job that was released before `time` and is unfinished: its task, its age, its
    /// remaining time, and whether it was running.
    fn backlog(&self, time: u64) -> Vec<(usize, u64, u64, bool)> {
        let mut backlog = Vec::new();
        for job in &self.jobs {
            let remaining = self.remaining(job, time);
            if job.release.time < time && remaining > 0 {
                let age = time - job.release.time;
                backlog.push((job.release.task, age, remaining, job.runs_at(time - 1)));
            }
        }
        backlog
    }
}

impl Job {
    /// Returns the time from the job's release to its finish.
    pub fn response(&self) -> Option<u64> {
        self.finish.map(|finish| finish - self.release.time)
    }

    fn runs_at(&self, time: u64) -> bool {
        self.runs.iter().any(|(start, end)| (*start..*end).contains(&time))
    }

    fn work_before(&self, time: u64) -> u64 {
        self.runs.iter().map(|(start, end)| time.min(*end).saturating_sub(*start)).sum()
    }
}
