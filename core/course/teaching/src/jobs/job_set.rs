//! Jobs with I/O bursts and settings: their conversion to a scenario, and their simulated schedule.

use super::table::format_micros;
use super::{
    GanttBar, Job, JobTimes, LOWEST_PRIORITY, STEPS_MAX, Schedule, SchedulingMethod, Settings,
};
use crate::markup::Lang;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::numbers::gcd;
use switchyard_base::order::Sort as _;
use switchyard_base::policy::Value;
use switchyard_policies::queue::QueuePolicy;
use switchyard_scenario::{
    IoBurst, Multiprogramming, NodeSpec, Policies, Problem, Scenario, Source, TaskSpec, VERSION,
};
use switchyard_session::session::Session;
use switchyard_text::translate;
use switchyard_trace::trace::EventKind;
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
    /// The time at which each job entered memory.
    pub admitted: Vec<Time>,
}

impl Solution {
    /// Returns the number of times that a single CPU turns from one job to another.
    pub fn switch_count(&self) -> usize {
        self.schedule.bars.windows(2).filter(|pair| pair[0].job != pair[1].job).count()
    }

    /// Returns the share of the CPUs' time in which they run the jobs of `set`, from the first
    /// arrival to the last end.
    pub fn utilisation(&self, set: &JobSet) -> f64 {
        let work: u64 = set.jobs.iter().map(|job| job.burst.0).sum();
        let span = self.schedule.end().since(set.first_arrival()).0.max(1);
        work as f64 / span as f64 / f64::from(set.settings.cpus)
    }

    /// Returns the bars of each CPU that is used. A job takes the first CPU that is free.
    pub fn bars_by_cpu(&self) -> Vec<Vec<GanttBar>> {
        let mut cpus: Vec<Vec<GanttBar>> = Vec::new();
        for bar in &self.schedule.bars {
            match cpus.iter_mut().find(|bars| bars.last().is_none_or(|last| last.end <= bar.start))
            {
                Some(bars) => bars.push(*bar),
                None => cpus.push(vec![*bar]),
            }
        }
        cpus
    }

    /// Returns the first time at or after `from` when a job is ready, or `from` if none will be. A
    /// gap in the chart is idle time until then, and a context switch afterwards.
    pub fn idle_until(&self, from: Time) -> Time {
        let ready_at = |(index, (admitted, times)): (usize, (&Time, &JobTimes))| {
            let at = from.max(*admitted);
            let io =
                self.io.iter().find(|bar| bar.job == index && (bar.start..bar.end).contains(&at));
            Some(io.map_or(at, |bar| bar.end)).filter(|at| *at < times.end)
        };
        self.admitted
            .iter()
            .zip(&self.schedule.times)
            .enumerate()
            .filter_map(ready_at)
            .min()
            .unwrap_or(from)
    }
}

impl JobSet {
    /// Returns the I/O bursts of the job with the index `job`.
    pub fn io_of(&self, job: usize) -> &[IoBurst] {
        self.io.get(job).map_or(&[], Vec::as_slice)
    }

    /// Returns the time at which the first job arrives.
    pub fn first_arrival(&self) -> Time {
        self.jobs.iter().map(|job| job.arrival).min().unwrap_or_default()
    }

    /// Returns whether any job does I/O.
    pub fn has_io(&self) -> bool {
        self.io.iter().any(|bursts| !bursts.is_empty())
    }

    /// Returns the reason why the settings do not define a schedule under `method`, if any.
    pub fn conflict(&self, method: SchedulingMethod, lang: Lang) -> Option<&'static str> {
        let settings = &self.settings;
        let has_level = |job: &Job| {
            job.priority.is_some_and(|level| (1..=settings.levels.len() as i32).contains(&level))
        };
        if settings.cpus > 1 && !settings.context_switch.is_zero() {
            Some(lang.pick(
                "With several CPUs, the cost of a context switch would depend on which CPU a job gets. Set it to 0, or use 1 CPU.",
                "有多个 CPU 时，切换开销取决于作业分到哪个 CPU，答案不唯一。请把切换开销设为 0，或只用 1 个 CPU。",
            ))
        } else if settings.admits_by_priority()
            && !SchedulingMethod::Priority.applies_to(&self.jobs)
        {
            Some(lang.pick(
                "Jobs enter memory by priority, but no job has one.",
                "作业按优先级调入内存，但表中没有填写优先级。",
            ))
        } else if method == SchedulingMethod::Multilevel && !self.jobs.iter().all(has_level) {
            Some(lang.pick(
                "MLQ takes a job's priority as its level. Number the levels from 1, and give each a quantum, FCFS or SJF.",
                "多级队列以优先数作为作业的所在级。请从 1 起给各级编号，并为每一级写出时间片、FCFS 或 SJF。",
            ))
        } else {
            None
        }
    }

    /// Returns a warning if round robin is among `methods`, but its quantum never ends a burst. A
    /// table in another unit than the quantum is the usual cause.
    pub fn quantum_warning(&self, methods: &[SchedulingMethod], lang: Lang) -> Option<String> {
        let quantum = self.settings.quantum;
        let longest = self.jobs.iter().map(|job| job.burst).max()?;
        if longest > quantum || !methods.contains(&SchedulingMethod::RoundRobin) {
            return None;
        }
        let [quantum, longest] = [quantum, longest].map(|time| format_micros(time.0));
        Some(translate!(
            lang,
            "no burst is longer than the quantum of {quantum} (the longest is {longest}), so round robin never preempts and is the same as FCFS",
            "没有哪个作业的运行时间超过时间片 {quantum}（最长为 {longest}），因此时间片轮转不会发生抢占，结果与先来先服务相同"
        ))
    }

    /// Returns the scenario that simulates these jobs under `method`.
    pub fn scenario(&self, method: SchedulingMethod) -> Scenario {
        let task = |job: &Job| TaskSpec {
            name: Some(job.name.clone()),
            arrival: job.arrival,
            work: job.burst,
            // Negate the priority here instead of using the policy's `larger_first`, to match share
            // links from earlier releases.
            priority: Some(
                job.priority
                    .map_or(LOWEST_PRIORITY, |priority| self.signed_priority(priority, method)),
            ),
            deadline: job.deadline.map(|deadline| deadline.since(job.arrival)),
            ..TaskSpec::default()
        };
        let tasks = self.jobs.iter().map(task).collect();

        let mut scenario = Scenario {
            version: VERSION,
            nodes: vec![NodeSpec {
                name: Some("CPU".to_owned()),
                cpu: self.settings.cpus.into(),
                ..NodeSpec::default()
            }],
            workload: vec![Source { class: CLASS.to_owned(), tasks, ..Source::default() }],
            policies: Policies { queue: self.policy(method), ..Policies::default() },
            ..Scenario::default()
        };

        scenario.context_switch = self.settings.context_switch;
        scenario.multiprogramming = self
            .settings
            .memory_limit
            .map(|limit| Multiprogramming::new(limit, self.settings.admission));
        for (task, bursts) in scenario.workload[0].tasks.iter_mut().zip(&self.io) {
            task.io_bursts.clone_from(bursts);
        }
        scenario
    }

    /// Returns the interval at which LRTF decides anew: one unit of time, or else the largest part of
    /// it that divides all times of the jobs.
    pub fn tick(&self) -> Duration {
        let bursts = self.io.iter().flatten().flat_map(|burst| [burst.after.0, burst.length.0]);
        let times = self.jobs.iter().flat_map(|job| [job.arrival.0, job.burst.0]).chain(bursts);
        Duration(times.fold(Duration::SECOND.0, gcd))
    }

    /// Returns the queue policy of `method` for these jobs.
    pub fn policy(&self, method: SchedulingMethod) -> QueuePolicy {
        let policy = method.policy(&self.settings);
        if method == SchedulingMethod::Lrtf {
            policy.with("preempt_every", Value::Duration(self.tick()))
        } else {
            policy
        }
    }

    /// Returns whether `scenario` looks like a result of [`Self::scenario`], under any discipline.
    pub fn is_table_run(scenario: &Scenario) -> bool {
        let has_jobs = matches!(&scenario.workload[..], [source] if source.class == CLASS && !source.tasks.is_empty());
        has_jobs && scenario.title.is_empty() && scenario.nodes.len() == 1
    }

    fn signed_priority(&self, priority: i32, method: SchedulingMethod) -> i32 {
        // Level 1 is always the highest.
        if self.settings.larger_first && method != SchedulingMethod::Multilevel {
            priority.saturating_neg()
        } else {
            priority
        }
    }

    /// Recovers the jobs and the method from which `scenario` was built, if any. Settings that
    /// `scenario` does not record come from `settings`.
    pub fn from_scenario(
        scenario: &Scenario,
        mut settings: Settings,
    ) -> Option<(Self, SchedulingMethod)> {
        let ([source], queue) = (&scenario.workload[..], &scenario.policies.queue) else {
            return None;
        };

        settings.adopt_policy(queue);
        settings.context_switch = scenario.context_switch;
        settings.cpus = scenario.nodes.first()?.cpu as u32;
        if !Settings::CPU_COUNTS.contains(&settings.cpus) {
            return None;
        }
        let memory = scenario.multiprogramming;
        settings.memory_limit = memory.map(|memory| memory.limit);
        settings.admission = memory.map_or(settings.admission, |memory| memory.admission);

        // The policy of LRTF also depends on the jobs, so the round trip below compares it.
        let is_used = |method: &SchedulingMethod| match method {
            SchedulingMethod::Lrtf => queue.key() == "lpt",
            _ => method.policy(&settings) == *queue,
        };
        let method = SchedulingMethod::ALL.into_iter().find(is_used)?;
        let io = source.tasks.iter().map(|task| task.io_bursts.clone()).collect();
        let mut set = Self { jobs: Vec::new(), io, settings };
        let priority = |task: &TaskSpec| {
            task.priority
                .filter(|priority| *priority != LOWEST_PRIORITY)
                .map(|priority| set.signed_priority(priority, method))
        };
        set.jobs = source
            .tasks
            .iter()
            .map(|task| Job { priority: priority(task), ..Job::from_task(task) })
            .collect();

        // Require an exact round trip, or the scenario's other settings would be lost.
        (set.scenario(method) == *scenario).then_some((set, method))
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
        let mut session = Session::new(self.scenario(method))?;
        Ok(session.advance(Time::NEVER, STEPS_MAX).then(|| self.solution(&session)))
    }

    /// Reads the solution from `session`, which has run a [`Self::scenario`] to its end.
    pub fn solution(&self, session: &Session) -> Solution {
        let order = self.job_indices_by_task();
        let mut bars = Vec::<GanttBar>::new();
        let mut io = Vec::new();
        for span in session.spans() {
            let (Some(&job), Some(end)) = (order.get(span.task.index()), span.end) else {
                continue;
            };
            let phase = span.stretch;
            let bar = GanttBar { job, start: span.start, end };
            match bars.iter_mut().rfind(|bar| bar.job == job) {
                _ if end == span.start => {}
                _ if phase == TaskPhase::Io => io.push(bar),
                Some(last) if last.end == span.start => last.end = end,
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

        let mut admitted: Vec<_> = self.jobs.iter().map(|job| job.arrival).collect();
        for event in session.trace().iter() {
            if let EventKind::TaskAssigned { task, .. } = event.kind {
                admitted[order[task.index()]] = event.at;
            }
        }
        Solution { schedule: Schedule { times: times.collect(), bars }, io, admitted }
    }
}
