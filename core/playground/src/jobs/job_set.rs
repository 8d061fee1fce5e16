//! Jobs with I/O bursts and settings: their conversion to a scenario, and their simulated schedule.

use super::{
    GanttBar, Job, JobTimes, LOWEST_PRIORITY, STEPS_MAX, Schedule, SchedulingMethod, Settings,
};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::order::Sort as _;
use switchyard_scenario::{
    AddedScenarioKeys, IoBurst, NodeSpec, Policies, Problem, RunConfig, Scenario, Source, TaskSpec,
    VERSION,
};
use switchyard_session::session::Session;
use switchyard_world::view::TaskPhase;

/// The task class of the jobs, which also distinguishes their scenario from others.
const CLASS: &str = "jobs";

/// The input of a scheduling exercise: jobs, I/O bursts and settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JobSet {
    /// The jobs, in the order of the table.
    pub jobs: Vec<Job>,
    /// The I/O bursts of each job. The list may be shorter than `jobs`.
    pub io: Vec<Vec<IoBurst>>,
    /// The scheduling parameters and conventions.
    pub settings: Settings,
}

/// The solution of a [`JobSet`] under one method.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Solution {
    /// The Gantt chart and each job's results.
    pub schedule: Schedule,
    /// The intervals in which jobs did I/O or waited for a device.
    pub io: Vec<GanttBar>,
}

impl Solution {
    /// Returns the first time at or after `from` when a job is ready, or `from` if none will be. A
    /// gap in the chart is idle time until then, and a context switch afterwards.
    pub fn idle_until(&self, jobs: &[Job], from: Time) -> Time {
        let ready_at = |(index, (job, times)): (usize, (&Job, &JobTimes))| {
            let at = from.max(job.arrival);
            let io =
                self.io.iter().find(|bar| bar.job == index && (bar.start..bar.end).contains(&at));
            Some(io.map_or(at, |bar| bar.end)).filter(|at| *at < times.end)
        };
        jobs.iter().zip(&self.schedule.times).enumerate().filter_map(ready_at).min().unwrap_or(from)
    }
}

impl JobSet {
    /// Returns the I/O bursts of the job with the index `job`.
    pub fn io_of(&self, job: usize) -> &[IoBurst] {
        self.io.get(job).map_or(&[], Vec::as_slice)
    }

    /// Returns whether any job does I/O.
    pub fn has_io(&self) -> bool {
        self.io.iter().any(|bursts| !bursts.is_empty())
    }

    /// Returns the configuration that simulates these jobs under `method`.
    pub fn config(&self, method: SchedulingMethod) -> RunConfig {
        let task = |job: &Job| TaskSpec {
            name: Some(job.name.clone()),
            arrival: job.arrival,
            work: job.burst,
            // Negate the priority here instead of using the policy's `larger_first`, to match share
            // links from earlier releases.
            priority: Some(
                job.priority.map_or(LOWEST_PRIORITY, |priority| self.signed_priority(priority)),
            ),
            deadline: job.deadline.map(|deadline| deadline.since(job.arrival)),
            ..TaskSpec::default()
        };
        let tasks = self.jobs.iter().map(task).collect();
        let scenario = Scenario {
            version: VERSION,
            nodes: vec![NodeSpec { name: Some("CPU".to_owned()), ..NodeSpec::default() }],
            workload: vec![Source { class: CLASS.to_owned(), tasks, ..Source::default() }],
            policies: Policies { queue: method.policy(&self.settings), ..Policies::default() },
            ..Scenario::default()
        };
        let mut additions = AddedScenarioKeys::default();
        additions.context_switch = self.settings.context_switch;
        self.io
            .iter()
            .enumerate()
            .for_each(|(job, bursts)| additions.set_io_bursts(0, job, bursts.clone()));
        RunConfig::new(scenario, additions)
    }

    fn signed_priority(&self, priority: i32) -> i32 {
        if self.settings.rules.larger_first { priority.saturating_neg() } else { priority }
    }

    /// Recovers the jobs and the method from which `config` was built, if any. Settings that
    /// `config` does not record come from `settings`.
    pub fn from_config(
        config: &RunConfig,
        mut settings: Settings,
    ) -> Option<(Self, SchedulingMethod)> {
        let ([source], queue) = (&config.scenario.workload[..], &config.scenario.policies.queue)
        else {
            return None;
        };
        settings.adopt_policy(queue);
        // The `additions` are the scenario keys added after the first release.
        settings.context_switch = config.additions.context_switch;
        let method =
            SchedulingMethod::ALL.into_iter().find(|method| method.policy(&settings) == *queue)?;
        let io = (0..source.tasks.len())
            .map(|task| config.additions.io_bursts(0, task).to_vec())
            .collect();
        let mut set = Self { jobs: Vec::new(), io, settings };
        let priority = |task: &TaskSpec| {
            task.priority
                .filter(|priority| *priority != LOWEST_PRIORITY)
                .map(|priority| set.signed_priority(priority))
        };
        set.jobs = source
            .tasks
            .iter()
            .map(|task| Job { priority: priority(task), ..Job::from_task(task) })
            .collect();
        // Require an exact round trip, or the scenario's other settings would be lost.
        (set.config(method) == *config).then_some((set, method))
    }

    /// Returns the job index for each task ID. The simulator numbers tasks in arrival order.
    pub(super) fn job_indices_by_task(&self) -> Vec<usize> {
        let mut order: Vec<usize> = (0..self.jobs.len()).collect();
        order.order_by_key(|job| self.jobs[*job].arrival);
        order
    }

    /// Runs the jobs to completion. Returns `None` if that takes more than [`STEPS_MAX`] steps, as
    /// with a tiny quantum.
    ///
    /// # Errors
    /// Returns an error if a job is invalid in a scenario, with the path of the invalid value.
    pub fn solve(&self, method: SchedulingMethod) -> Result<Option<Solution>, Problem> {
        let mut session = Session::from_config(self.config(method))?;
        if !session.advance(Time::NEVER, STEPS_MAX) {
            return Ok(None);
        }
        let order = self.job_indices_by_task();
        let mut bars = Vec::<GanttBar>::new();
        let mut io = Vec::new();
        for span in session.spans() {
            let (Some(&job), Some(end)) = (order.get(span.task.index()), span.end) else {
                continue;
            };
            let phase = span.stretch;
            let bar = GanttBar { job, start: span.start, end };
            match bars.last_mut() {
                _ if end == span.start => {}
                _ if phase == TaskPhase::Io => io.push(bar),
                Some(last) if last.job == job && last.end == span.start => last.end = end,
                _ => bars.push(bar),
            }
        }
        let times = self.jobs.iter().enumerate().map(|(index, job)| {
            let [runs, ios] =
                [&bars, &io].map(|bars| bars.iter().filter(move |bar| bar.job == index));
            let start = runs.clone().next().map_or(job.arrival, |bar| bar.start);
            let end = runs.chain(ios.clone()).map(|bar| bar.end).max().unwrap_or(job.arrival);
            let turnaround = end.since(job.arrival);
            let in_io: Duration = ios.map(|bar| bar.end.since(bar.start)).sum();
            let waiting = turnaround.saturating_sub(job.burst + in_io);
            JobTimes { end, waiting, turnaround, response: start.since(job.arrival) }
        });
        Ok(Some(Solution { schedule: Schedule { times: times.collect(), bars }, io }))
    }
}
