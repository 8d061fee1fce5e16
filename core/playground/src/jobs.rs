//! Jobs on one processor, as textbooks set them: what runs when under each discipline, and how long each job waits.
//!
//! A job has an arrival and a burst; some disciplines ask for a priority or a deadline, too. The numbers have no unit:
//! one is a second of the run. A [`Plan`] becomes a scenario, and a scenario of that form becomes a plan again, so that a
//! link carries the jobs. The world runs it: there is no second scheduler here.
//!
//! Left out: I/O bursts, context switches and several processors, which scenarios can say.

pub mod table;

use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::TaskId;
use switchyard_base::order::Sort as _;
use switchyard_base::policy::{Policy, Value};
use switchyard_policies::queue::QueuePolicy;
use switchyard_scenario::{NodeSpec, Policies, Problem, Scenario, Source, TaskSpec, VERSION};
use switchyard_session::session::Session;
use switchyard_world::view::TaskPhase;

/// The most jobs of a plan.
pub const JOBS_MAX: usize = 200;

/// The most steps of the world for one schedule: a page computes it at every keystroke.
pub const STEPS_MAX: u64 = 50_000;

/// The longest name of a job, in characters.
const LONGEST_NAME: usize = 40;

/// The class of the tasks that jobs become, and what tells such a scenario from others.
const CLASS: &str = "jobs";

/// The priority of a job that has none: every job with one goes first.
const LAST: i32 = 1_000_000;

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
    /// Turnaround − burst.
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

    fn policy(self, rules: &Rules) -> QueuePolicy {
        let (key, params): (_, &[(&str, Value)]) = match self {
            Self::Fcfs => ("fcfs", &[]),
            Self::Sjf => ("sjf", &[]),
            Self::Srtf => ("srtf", &[]),
            Self::RoundRobin => (
                "round_robin",
                &[("quantum", Value::Duration(rules.quantum)), ("arrival_first", Value::Flag(rules.arrival_first))],
            ),
            Self::Priority => ("priority", &[]),
            Self::PreemptivePriority => ("priority", &[("preemptive", Value::Flag(true))]),
            Self::Edf => ("edf", &[]),
        };
        let policy = Policy::new(key).expect("the table has the textbooks' disciplines");
        params.iter().fold(policy, |policy, (key, value)| policy.with(key, value.clone()))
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
    /// The scenario that runs these jobs.
    pub fn scenario(&self) -> Scenario {
        let task = |job: &Job| TaskSpec {
            name: Some(job.name.clone()),
            arrival: job.arrival,
            work: job.burst,
            priority: Some(self.urgency(job)),
            deadline: job.deadline.map(|deadline| deadline.since(job.arrival)),
            ..TaskSpec::default()
        };
        let tasks = self.jobs.iter().map(task).collect();
        Scenario {
            version: VERSION,
            nodes: vec![NodeSpec { name: Some("CPU".to_owned()), ..NodeSpec::default() }],
            workload: vec![Source { class: CLASS.to_owned(), tasks, ..Source::default() }],
            policies: Policies { queue: self.discipline.policy(&self.rules), ..Policies::default() },
            ..Scenario::default()
        }
    }

    /// The number by which the world orders a job: its smaller one goes first.
    fn urgency(&self, job: &Job) -> i32 {
        match job.priority {
            Some(priority) if self.rules.larger_first => -priority,
            Some(priority) => priority,
            None => LAST,
        }
    }

    /// The plan that became this scenario, when one did. Of `rules`, a scenario tells only what its discipline uses:
    /// the rest is taken from those given.
    pub fn of(scenario: &Scenario, rules: Rules) -> Option<Self> {
        let [source] = &scenario.workload[..] else { return None };
        let mut plan = Self { jobs: Vec::new(), discipline: Discipline::default(), rules };
        let queue = &scenario.policies.queue;
        if queue.key() == "round_robin" {
            plan.rules.quantum = queue.values().duration(0);
            plan.rules.arrival_first = queue.values().flag(2);
        }
        plan.discipline = Discipline::ALL.into_iter().find(|known| known.policy(&plan.rules) == *queue)?;
        let job = |task: &TaskSpec| Job {
            priority: task.priority.filter(|priority| *priority != LAST).map(|priority| match rules.larger_first {
                true => -priority,
                false => priority,
            }),
            ..Job::of(task)
        };
        plan.jobs = source.tasks.iter().map(job).collect();
        // Whatever else a scenario says would be lost.
        (plan.scenario() == *scenario).then_some(plan)
    }

    /// Runs the jobs to the end; `None` when that takes more than [`STEPS_MAX`] steps, as with a tiny quantum.
    ///
    /// # Errors
    /// What of a job a scenario does not take, by its path.
    pub fn schedule(&self) -> Result<Option<Schedule>, Problem> {
        self.schedule_under(self.discipline.policy(&self.rules))
    }

    /// The same under any queue policy, in place of its discipline.
    pub(crate) fn schedule_under(&self, queue: QueuePolicy) -> Result<Option<Schedule>, Problem> {
        let mut scenario = self.scenario();
        scenario.policies.queue = queue;
        let mut session = Session::new(scenario)?;
        if !session.advance(Time::NEVER, STEPS_MAX) {
            return Ok(None);
        }
        // The world numbers tasks in the order in which they arrive.
        let mut order: Vec<usize> = (0..self.jobs.len()).collect();
        order.order_by_key(|place| self.jobs[*place].arrival);
        let place = |task: TaskId| order.get(task.index()).copied();
        let mut bars: Vec<Bar> = Vec::new();
        for span in session.spans().iter().filter(|span| span.stretch == TaskPhase::Run) {
            let (Some(job), Some(end)) = (place(span.task), span.end) else { continue };
            match bars.last_mut() {
                Some(last) if last.job == job && last.end == span.start => last.end = end,
                _ if end > span.start => bars.push(Bar { job, start: span.start, end }),
                _ => {}
            }
        }
        let times = self.jobs.iter().enumerate().map(|(place, job)| {
            let mut own = bars.iter().filter(|bar| bar.job == place);
            let start = own.next().map_or(job.arrival, |bar| bar.start);
            let end = bars.iter().rfind(|bar| bar.job == place).map_or(job.arrival, |bar| bar.end);
            let turnaround = end.since(job.arrival);
            let waiting = turnaround.saturating_sub(job.burst);
            Times { end, waiting, turnaround, response: start.since(job.arrival) }
        });
        Ok(Some(Schedule { times: times.collect(), bars }))
    }
}

impl Schedule {
    /// When the last job is done.
    pub fn end(&self) -> Time {
        self.bars.last().map_or(Time::ZERO, |bar| bar.end)
    }

    /// The average of what `of` says of each job, in units of the table.
    pub fn mean(&self, of: impl Fn(&Times) -> Duration) -> f64 {
        let sum: u64 = self.times.iter().map(|times| of(times).0).sum();
        sum as f64 / 1e6 / self.times.len().max(1) as f64
    }
}
