//! Jobs on one processor, as textbooks set them: what runs when under each discipline, and how long each job waits.
//!
//! A job has an arrival and a burst; some disciplines ask for a priority or a deadline, too. The numbers have no unit:
//! one is a second of the run. A [`Plan`] becomes a scenario, and a scenario of that form becomes a plan again, so that a
//! link carries the jobs. The world runs it: there is no second scheduler here.
//!
//! A plan has no room for I/O bursts, context switches and feedback queues; `set.rs` wraps it with those. Left out: several
//! processors, which scenarios can say.

pub mod table;
mod method;
mod set;
#[doc(hidden)]
pub mod practice;

#[doc(hidden)]
pub use {
    method::{Level, Method, Settings},
    set::{JobSet, Solution},
};

use switchyard_base::clock::{Duration, Time};
use switchyard_scenario::{Problem, Scenario, TaskSpec};

/// The most jobs of a plan.
pub const JOBS_MAX: usize = 200;

/// The most steps of the world for one schedule: a page computes it at every keystroke.
pub const STEPS_MAX: u64 = 50_000;

/// The longest name of a job, in characters.
const NAME_MAX: usize = 40;

/// The priority of a job that has none: every job with one goes first.
const LOWEST_PRIORITY: i32 = 1_000_000;

/// A job.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Job {
    /// What it is called.
    pub name: String,
    /// When it arrives.
    pub arrival: Time,
    /// How long it runs in all.
    pub burst: Duration,
    /// Which goes first; see [`Rules::larger_first`].
    pub priority: Option<i32>,
    /// When it has to be done, counted from 0; later than its arrival.
    pub deadline: Option<Time>,
}

/// The disciplines that textbooks compare, by the names that they give them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Discipline {
    /// First come, first served.
    #[default]
    Fcfs,
    /// Shortest job first; a running job is not interrupted.
    Sjf,
    /// Shortest remaining time first: SJF that interrupts.
    Srtf,
    /// Round robin.
    RoundRobin,
    /// By priority; a running job is not interrupted.
    Priority,
    /// By priority; a more urgent arrival interrupts.
    PreemptivePriority,
    /// Earliest deadline first; an earlier deadline interrupts.
    Edf,
}

/// What a textbook settles in its exercise's text, and textbooks settle differently.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rules {
    /// How long a job runs in round robin until the next has its turn.
    pub quantum: Duration,
    /// In round robin, whether a job that arrives just as a quantum ends stands before the job that was interrupted.
    pub arrival_first: bool,
    /// Whether the larger priority number goes first.
    pub larger_first: bool,
}

/// Jobs, and how they are scheduled.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Plan {
    /// The jobs, in the order of the table. Of jobs that are equal to a discipline, the first to arrive goes first, and
    /// of those that arrive together the first of the table.
    pub jobs: Vec<Job>,
    /// The discipline.
    pub discipline: Discipline,
    /// What else is settled.
    pub rules: Rules,
}

/// A stretch in which a job runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bar {
    /// Its place among the jobs.
    pub job: usize,
    /// From when on.
    pub start: Time,
    /// Until when.
    pub end: Time,
}

/// What became of one job.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Times {
    /// When it was done.
    pub end: Time,
    /// Turnaround − burst − time in I/O.
    pub waiting: Duration,
    /// End − arrival.
    pub turnaround: Duration,
    /// First start − arrival.
    pub response: Duration,
}

/// What ran when.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Schedule {
    /// The stretches, in the order of time; those of one job that touch are one.
    pub bars: Vec<Bar>,
    /// What became of each job, in the order of the plan.
    pub times: Vec<Times>,
}

impl Default for Rules {
    fn default() -> Self {
        Self { quantum: Duration::from_secs(2), arrival_first: true, larger_first: false }
    }
}

impl Discipline {
    /// All, in the order in which textbooks have them.
    pub const ALL: [Self; 7] =
        [Self::Fcfs, Self::Sjf, Self::Srtf, Self::RoundRobin, Self::Priority, Self::PreemptivePriority, Self::Edf];

    /// Its key, for links and tests.
    pub fn key(self) -> &'static str {
        match self {
            Self::Fcfs => "fcfs",
            Self::Sjf => "sjf",
            Self::Srtf => "srtf",
            Self::RoundRobin => "rr",
            Self::Priority => "priority",
            Self::PreemptivePriority => "priority-preemptive",
            Self::Edf => "edf",
        }
    }

    /// Whether it can say anything about these jobs: some go by numbers that not every table has.
    pub fn suits(self, jobs: &[Job]) -> bool {
        match self {
            Self::Priority | Self::PreemptivePriority => jobs.iter().any(|job| job.priority.is_some()),
            Self::Edf => jobs.iter().any(|job| job.deadline.is_some()),
            _ => true,
        }
    }
}

impl Job {
    /// A task as a job.
    fn of(task: &TaskSpec) -> Self {
        Self {
            name: task.name.clone().unwrap_or_default(),
            arrival: task.arrival,
            burst: task.work,
            priority: task.priority,
            deadline: task.deadline.map(|deadline| task.arrival + deadline),
        }
    }
}

impl Plan {
    fn job_set(&self) -> JobSet {
        JobSet { jobs: self.jobs.clone(), io: Vec::new(), settings: self.rules.into() }
    }

    /// The scenario that runs these jobs.
    pub fn scenario(&self) -> Scenario {
        self.job_set().config(Method::Of(self.discipline)).scenario
    }

    /// The plan that became this scenario, when one did. Of `rules`, a scenario tells only what its discipline uses:
    /// the rest is taken from those given.
    pub fn of(scenario: &Scenario, rules: Rules) -> Option<Self> {
        let (set, Method::Of(discipline)) = JobSet::of(&scenario.clone().into(), rules.into())? else { return None };
        Some(Self { jobs: set.jobs, discipline, rules: set.settings.rules }).filter(|plan| plan.scenario() == *scenario)
    }

    /// Runs the jobs to the end; `None` when that takes more than [`STEPS_MAX`] steps, as with a tiny quantum.
    ///
    /// # Errors
    /// What of a job a scenario does not take, by its path.
    pub fn schedule(&self) -> Result<Option<Schedule>, Problem> {
        Ok(self.job_set().solve(Method::Of(self.discipline))?.map(|solution| solution.schedule))
    }
}

impl Schedule {
    /// When the last job is done.
    pub fn end(&self) -> Time {
        let ends = self.times.iter().map(|times| times.end).chain(self.bars.last().map(|bar| bar.end));
        ends.max().unwrap_or_default()
    }

    /// The average of what `of` says of each job, in units of the table.
    pub fn mean(&self, of: impl Fn(&Times) -> Duration) -> f64 {
        let sum: u64 = self.times.iter().map(|times| of(times).0).sum();
        sum as f64 / 1e6 / self.times.len().max(1) as f64
    }
}
