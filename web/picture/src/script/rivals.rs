//! A script against built-in policies on the same tasks, each run to its end, and against the optimum where that is known.

use super::EVENTS_MAX;
use crate::text::{Lang, Text, name_of_key};
use std::rc::Rc;
use switchyard::balance::Balance;
use switchyard::clock::{Duration, Time};
use switchyard::expect;
use switchyard::ids::TaskId;
use switchyard::optimum::{JOBS_MAX, Job, least_wait};
use switchyard::place::Place;
use switchyard::queue::Queue;
use switchyard::race::Work;
use switchyard::retry::Retry;
use switchyard::scenario::{Policies, RunConfig, Scenario, from_text};
use switchyard::script::{Fault, Role};
use switchyard::session::Session;
use switchyard::view::TaskPhase;

/// Steps between 2 looks at the clock.
const BATCH: u64 = 1_000;
/// The most steps of one run. A longer one has no result.
const STEPS_MAX: u64 = 3_000_000;
/// The most bars of a strip. A run with more has none.
const BARS_MAX: usize = 240;

/// Who made a schedule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScheduleAuthor {
    /// The reader's script.
    Own,
    /// The built-in policy with this key.
    Builtin(&'static str),
    /// The least mean wait without preemption.
    Optimum,
}

/// A stretch in which a task runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bar {
    /// The task, which gives the colour.
    pub task: TaskId,
    /// Its name.
    pub name: String,
    /// From when.
    pub start: Time,
    /// Until when.
    pub end: Time,
}

/// What came of a run.
#[derive(Clone, Debug, PartialEq)]
pub enum Outcome {
    /// It ended.
    Done {
        /// A value for each of the role's [`measures`].
        values: Vec<Option<f64>>,
        /// The schedule of a few tasks on 1 processor; empty otherwise.
        bars: Vec<Bar>,
        /// How much was left undone.
        work: Work,
    },
    /// A script stopped it.
    Halted(Fault),
    /// It takes more than [`STEPS_MAX`] steps.
    TooLong,
}

/// A line of the comparison.
#[derive(Clone, Debug)]
pub struct Row {
    /// Whose it is.
    pub author: ScheduleAuthor,
    /// `None` until it is known.
    pub outcome: Option<Outcome>,
    config: Rc<RunConfig>,
}

/// A figure of a whole run, of which less is better.
pub struct Measure {
    /// Its heading.
    pub label: Text,
    /// True for seconds, false for a plain number.
    pub is_time: bool,
    /// Its name in a scenario's `expect`; `*` stands for the first service that is scaled.
    metric: &'static str,
}

const fn time(label: Text, metric: &'static str) -> Measure {
    Measure { label, is_time: true, metric }
}

const fn count(label: Text, metric: &'static str) -> Measure {
    Measure { label, is_time: false, metric }
}

const WAITS: &[Measure] = &[time(Text::RivalMeanWait, "all.wait.mean"), time(Text::RivalLongestWait, "all.wait.max")];
const TURNAROUNDS: &[Measure] =
    &[time(Text::RivalMeanTurnaround, "all.turnaround.mean"), time(Text::RivalTail, "all.turnaround.p99")];
const REQUESTS: &[Measure] = &[
    count(Text::RivalFailed, "clients.failed"),
    count(Text::RivalAttempts, "clients.amplification"),
    time(Text::RivalLatency, "clients.latency.mean"),
];
const REPLICAS: &[Measure] = &[
    time(Text::RivalTail, "all.turnaround.p99"),
    count(Text::RivalPeak, "autoscalers.*.peak"),
    count(Text::RivalReversals, "autoscalers.*.reversals"),
];

impl Measure {
    /// Its name in `expect` for this scenario.
    pub fn metric_in(&self, scenario: &Scenario) -> String {
        let scaled = scenario.autoscale.as_ref().and_then(|autoscale| autoscale.services.first());
        self.metric.replace('*', scaled.map_or("", |scaled| &scaled.service))
    }
}

/// The figures by which the policies of a role are compared.
pub fn measures(role: Role) -> &'static [Measure] {
    match role {
        Role::Queue | Role::Place => WAITS,
        Role::Balance => TURNAROUNDS,
        Role::Retry => REQUESTS,
        _ => REPLICAS,
    }
}

/// The keys of a role's rivals: the plainest first, then the one that the verdict compares with. Autoscalers have no table: the
/// empty key stands for the rules in the scenario.
pub fn rival_keys(role: Role) -> &'static [&'static str] {
    match role {
        Role::Queue => &["fcfs", "sjf", "srtf"],
        Role::Balance => &["round_robin", "least_connections", "greedy"],
        Role::Place => &["first_fit", "best_fit", "worst_fit"],
        Role::Retry => &["fixed", "full_jitter", "exponential"],
        _ => &[""],
    }
}

/// Policies with a built-in one in the place of a role's script.
pub fn with_builtin(policies: &Policies, role: Role, key: &str) -> Option<Policies> {
    let mut written = serde_json::to_value(policies).ok()?;
    let fields = written.as_object_mut()?;
    fields.remove(role.key());
    fields.extend((!key.is_empty()).then(|| (role.key().to_owned(), key.into())));
    from_text(&written.to_string()).ok()
}

impl ScheduleAuthor {
    /// Its name.
    pub fn name(self, role: Role, lang: Lang) -> &'static str {
        match (self, role) {
            (Self::Own, _) => lang.translate(Text::ScriptYours),
            (Self::Optimum, _) => lang.translate(Text::RivalOptimum),
            (Self::Builtin(key), Role::Queue) => name_of_key::<Queue>(lang, key),
            (Self::Builtin(key), Role::Balance) => name_of_key::<Balance>(lang, key),
            (Self::Builtin(key), Role::Place) => name_of_key::<Place>(lang, key),
            (Self::Builtin(key), Role::Retry) => name_of_key::<Retry>(lang, key),
            (Self::Builtin(_), _) => lang.translate(Text::RivalHorizontal),
        }
    }
}

/// The comparison, on its way.
pub struct Rivals {
    /// The role that is compared.
    pub role: Role,
    /// The script first.
    pub rows: Vec<Row>,
    /// The run of the first row without an outcome, and the steps that it has had.
    running: Option<(Session, u64)>,
}

impl Rivals {
    /// Begins a comparison. Rows of an `earlier` one are kept where their scenario is the same, so an edit costs 1 run.
    pub fn new(config: &RunConfig, role: Role, earlier: Option<&Self>) -> Self {
        let known = |author: ScheduleAuthor, config: &RunConfig| {
            let rows = &earlier.filter(|earlier| earlier.role == role)?.rows;
            rows.iter().find(|row| row.author == author && *row.config == *config).cloned()
        };
        let row = |author, config: RunConfig| {
            known(author, &config).unwrap_or_else(|| Row { author, outcome: None, config: Rc::new(config) })
        };
        let builtin = rival_keys(role).iter().filter_map(|key| {
            let mut config = config.clone();
            config.scenario.policies = with_builtin(&config.scenario.policies, role, key)?;
            Some(row(ScheduleAuthor::Builtin(key), config))
        });
        let mut rows: Vec<_> = [row(ScheduleAuthor::Own, config.clone())].into_iter().chain(builtin).collect();
        rows.extend(rows.get(1).and_then(|plainest| known(ScheduleAuthor::Optimum, &plainest.config)));
        Self { role, rows, running: None }
    }

    /// Runs until `enough`; true when every row has its outcome.
    pub fn work(&mut self, mut enough: impl FnMut() -> bool) -> bool {
        while let Some(place) = self.rows.iter().position(|row| row.outcome.is_none()) {
            let config = Rc::clone(&self.rows[place].config);
            let begun = || Some((Session::from_config_keeping(RunConfig::clone(&config), EVENTS_MAX).ok()?, 0));
            let Some((mut session, steps)) = self.running.take().or_else(begun) else {
                // The scenario does not allow this policy.
                self.rows.remove(place);
                continue;
            };
            if session.advance(Time::NEVER, BATCH) || session.is_over() {
                let outcome = outcome(&session, self.role);
                let is_plain = self.role == Role::Queue && self.rows[place].author == ScheduleAuthor::Builtin("fcfs");
                let best = is_plain.then(|| optimum(&session, &outcome)).flatten();
                self.rows.extend(best.map(|best| Row { author: ScheduleAuthor::Optimum, outcome: Some(best), config }));
                self.rows[place].outcome = Some(outcome);
            } else if steps >= STEPS_MAX {
                self.rows[place].outcome = Some(Outcome::TooLong);
            } else {
                self.running = Some((session, steps + BATCH));
            }
            if enough() {
                break;
            }
        }
        self.rows.iter().all(|row| row.outcome.is_some())
    }
}

fn outcome(session: &Session, role: Role) -> Outcome {
    if let Some(halt) = session.world().script_fault() {
        return Outcome::Halted(halt.fault.clone());
    }
    let view = session.view();
    let value = |measure: &Measure| expect::measured(&view, session.world(), &measure.metric_in(session.scenario()));
    let values = measures(role).iter().map(value).collect();
    let is_small = role == Role::Queue && view.tally.arrived <= JOBS_MAX as u64;
    Outcome::Done { values, bars: is_small.then(|| bars(session)).flatten().unwrap_or_default(), work: Work::of(&view) }
}

/// `None` where tasks run side by side, or in too many slices.
fn bars(session: &Session) -> Option<Vec<Bar>> {
    let mut bars: Vec<Bar> = Vec::new();
    for span in session.spans().iter().filter(|span| span.stretch == TaskPhase::Run && span.end != Some(span.start)) {
        let end = span.end.unwrap_or(session.now());
        let is_full = bars.len() == BARS_MAX;
        match bars.last_mut() {
            Some(last) if last.end > span.start || is_full => return None,
            Some(last) if last.task == span.task && last.end == span.start => last.end = end,
            _ => bars.push(Bar { task: span.task, name: session.task_name(span.task), start: span.start, end }),
        }
    }
    Some(bars)
}

/// The optimum of the tasks that first come, first served has run, if that run was the textbook's: each task in one piece, as
/// soon as it and the processor were there. Delays, I/O, faults and dependencies are outside the model.
fn optimum(session: &Session, served: &Outcome) -> Option<Outcome> {
    let Outcome::Done { bars, work, .. } = served else { return None };
    let scenario = session.scenario();
    let view = session.view();
    let is_free =
        scenario.workload.iter().all(|it| it.clients.is_none() && it.tasks.iter().all(|it| it.after.is_empty()));
    let is_alone = matches!(&view.workers[..], [only] if only.capacity[0] <= 1.0);
    if !is_free || !is_alone || !scenario.script.is_empty() || bars.is_empty() {
        return None;
    }
    let mut jobs = Vec::new();
    let mut free = Time::ZERO;
    for bar in bars {
        let detail = session.task(bar.task)?;
        if bar.start != free.max(detail.task.arrival) || detail.completed != Some(bar.end) {
            return None;
        }
        jobs.push(Job { release: detail.task.arrival, length: bar.end.since(bar.start) });
        free = bar.end;
    }
    let starts = least_wait(&jobs).filter(|starts| starts.len() as u64 == view.tally.arrived)?;
    let waits = || starts.iter().zip(&jobs).map(|(start, job)| start.since(job.release));
    let mean = waits().sum::<Duration>().as_secs_f64() / jobs.len() as f64;
    let moved =
        |((bar, start), job): ((&Bar, &Time), &Job)| Bar { start: *start, end: *start + job.length, ..bar.clone() };
    Some(Outcome::Done {
        values: vec![Some(mean), waits().max().map(Duration::as_secs_f64)],
        bars: bars.iter().zip(&starts).zip(&jobs).map(moved).collect(),
        work: *work,
    })
}
