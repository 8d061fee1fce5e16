//! Compares a policy script with built-in policies (its "rivals") by running each to the end on the
//! same tasks, and with the optimal schedule if that is known.

use super::EVENTS_MAX;
use crate::budget::{BATCH_STEPS, Budget};
use crate::effective;
use crate::text::{Lang, Text, policy_name_by_key};
use std::rc::Rc;
use switchyard_api::balance::Balance;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::expect;
use switchyard_api::ids::TaskId;
use switchyard_api::optimum::{JOBS_MAX, Job, min_wait_start_times};
use switchyard_api::place::Place;
use switchyard_api::queue::Queue;
use switchyard_api::race::WorkCounts;
use switchyard_api::retry::Retry;
use switchyard_api::scenario::{Policies, Scenario, from_text};
use switchyard_api::script::{Role, ScriptError};
use switchyard_api::session::Session;
use switchyard_api::view::TaskPhase;

/// The maximum number of steps per run. A longer run has no result.
const STEPS_MAX: u64 = 3_000_000;
/// The maximum number of bars in a row's Gantt chart. A run with more gets no chart.
const BARS_MAX: usize = 240;

/// The policy that produced a schedule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ComparedPolicy {
    /// The user's script.
    UserScript,
    /// The built-in policy with this key.
    Builtin(&'static str),
    /// The non-preemptive schedule with the lowest mean wait.
    Optimum,
}

/// An interval during which a task runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bar {
    /// The task, which determines the colour.
    pub task: TaskId,
    /// The task's name.
    pub name: String,
    /// The start time.
    pub start: Time,
    /// The end time.
    pub end: Time,
}

/// The result of one run.
#[derive(Clone, Debug, PartialEq)]
pub enum Outcome {
    /// The run finished.
    Done {
        /// A value for each of the [`comparison_metrics`].
        values: Vec<Option<f64>>,
        /// The schedule, if the run has a few tasks on one processor; empty otherwise.
        bars: Vec<Bar>,
        /// The amounts of work offered and left unfinished.
        work: WorkCounts,
    },
    /// A script error stopped the run.
    Halted(ScriptError),
    /// The run needs more than `STEPS_MAX` steps.
    TooLong,
}

/// A row of the comparison table.
#[derive(Clone, Debug)]
pub struct Row {
    /// The policy that the row describes.
    pub policy: ComparedPolicy,
    /// The result, or `None` until it has been computed.
    pub outcome: Option<Outcome>,
    scenario: Rc<Scenario>,
}

/// A metric of a whole run, for which lower is better.
pub struct ComparisonMetric {
    /// The column heading.
    pub label: Text,
    /// Whether the value is in seconds rather than a plain number.
    pub is_time: bool,
    /// The metric's key in a scenario's expectations (`expect`). A `*` is replaced by the first
    /// autoscaled service.
    metric: &'static str,
}

const fn time_metric(label: Text, metric: &'static str) -> ComparisonMetric {
    ComparisonMetric { label, is_time: true, metric }
}

const fn count_metric(label: Text, metric: &'static str) -> ComparisonMetric {
    ComparisonMetric { label, is_time: false, metric }
}

const WAITS: &[ComparisonMetric] = &[
    time_metric(Text::BenchmarkMeanWait, "all.wait.mean"),
    time_metric(Text::BenchmarkLongestWait, "all.wait.max"),
];
const TURNAROUNDS: &[ComparisonMetric] = &[
    time_metric(Text::BenchmarkMeanTurnaround, "all.turnaround.mean"),
    time_metric(Text::BenchmarkTail, "all.turnaround.p99"),
];
const REQUESTS: &[ComparisonMetric] = &[
    count_metric(Text::BenchmarkFailed, "clients.failed"),
    count_metric(Text::BenchmarkAttempts, "clients.amplification"),
    time_metric(Text::BenchmarkLatency, "clients.latency.mean"),
];
const REPLICAS: &[ComparisonMetric] = &[
    time_metric(Text::BenchmarkTail, "all.turnaround.p99"),
    count_metric(Text::BenchmarkPeak, "autoscalers.*.peak"),
    count_metric(Text::BenchmarkReversals, "autoscalers.*.reversals"),
];

impl ComparisonMetric {
    /// Returns the metric's `expect` key for `scenario`.
    pub fn expectation_key(&self, scenario: &Scenario) -> String {
        let scaled = scenario.autoscale.as_ref().and_then(|autoscale| autoscale.services.first());
        self.metric.replace('*', scaled.map_or("", |scaled| &scaled.service))
    }
}

/// Returns the metrics by which policies of this `role` (kind of policy) are compared.
pub fn comparison_metrics(role: Role) -> &'static [ComparisonMetric] {
    match role {
        Role::Queue | Role::Place => WAITS,
        Role::Balance => TURNAROUNDS,
        Role::Retry => REQUESTS,
        _ => REPLICAS,
    }
}

/// Returns the keys of the built-in policies to compare with: first the simplest, then the one that
/// the summary sentence uses. Autoscalers have no registry of keys, so the empty key means the
/// rules in the scenario.
pub fn builtin_policy_keys(role: Role) -> &'static [&'static str] {
    match role {
        Role::Queue => &["fcfs", "sjf", "srtf"],
        Role::Balance => &["round_robin", "least_connections", "greedy"],
        Role::Place => &["first_fit", "best_fit", "worst_fit"],
        Role::Retry => &["fixed", "full_jitter", "exponential"],
        _ => &[""],
    }
}

/// Returns `policies` with the script for `role` replaced by the built-in policy `key`.
pub fn with_builtin(policies: &Policies, role: Role, key: &str) -> Option<Policies> {
    let mut json = serde_json::to_value(policies).ok()?;
    let fields = json.as_object_mut()?;
    fields.remove(role.key());
    if !key.is_empty() {
        fields.insert(role.key().to_owned(), key.into());
    }
    from_text(&json.to_string()).ok()
}

impl ComparedPolicy {
    /// Returns the display name.
    pub fn name(self, role: Role, lang: Lang) -> &'static str {
        match (self, role) {
            (Self::UserScript, _) => lang.translate(Text::ScriptYours),
            (Self::Optimum, _) => lang.translate(Text::BenchmarkOptimum),
            (Self::Builtin(key), Role::Queue) => policy_name_by_key::<Queue>(lang, key),
            (Self::Builtin(key), Role::Balance) => policy_name_by_key::<Balance>(lang, key),
            (Self::Builtin(key), Role::Place) => policy_name_by_key::<Place>(lang, key),
            (Self::Builtin(key), Role::Retry) => policy_name_by_key::<Retry>(lang, key),
            (Self::Builtin(_), _) => lang.translate(Text::BenchmarkScenarioAutoscaler),
        }
    }
}

/// A comparison that is computed incrementally.
pub struct PolicyComparison {
    /// The kind of policy being compared.
    pub role: Role,
    /// The rows of the table, starting with the script's.
    pub rows: Vec<Row>,
    /// The session of the first row without an outcome.
    running: Option<Session>,
}

impl PolicyComparison {
    /// Starts a comparison. Rows of an `earlier` comparison are reused if their scenario is
    /// unchanged, so editing the script costs only one run.
    pub fn new(scenario: &Scenario, role: Role, earlier: Option<&Self>) -> Self {
        let earlier_row = |policy: ComparedPolicy, scenario: &Scenario| {
            let rows = &earlier.filter(|earlier| earlier.role == role)?.rows;
            rows.iter().find(|row| row.policy == policy && *row.scenario == *scenario).cloned()
        };
        let row = |policy, scenario: Scenario| {
            earlier_row(policy, &scenario).unwrap_or_else(|| Row {
                policy,
                outcome: None,
                scenario: Rc::new(scenario),
            })
        };
        let builtin = builtin_policy_keys(role).iter().filter_map(|key| {
            let mut changed = scenario.clone();
            changed.policies = with_builtin(&changed.policies, role, key)?;
            let scenario = effective::with_policy_from(scenario, changed, role);
            Some(row(ComparedPolicy::Builtin(key), scenario))
        });
        let mut rows: Vec<_> = [row(ComparedPolicy::UserScript, scenario.clone())]
            .into_iter()
            .chain(builtin)
            .collect();
        rows.extend(
            rows.get(1)
                .and_then(|simplest| earlier_row(ComparedPolicy::Optimum, &simplest.scenario)),
        );
        Self { role, rows, running: None }
    }

    /// Simulates until `is_out_of_time` returns true. Returns whether every row has an outcome.
    pub fn advance(&mut self, mut is_out_of_time: impl FnMut() -> bool) -> bool {
        while let Some(index) = self.rows.iter().position(|row| row.outcome.is_none()) {
            let scenario = Rc::clone(&self.rows[index].scenario);
            let start_run =
                || Session::with_event_limit(Scenario::clone(&scenario), EVENTS_MAX).ok();
            let Some(mut session) = self.running.take().or_else(start_run) else {
                // The scenario does not allow this policy.
                self.rows.remove(index);
                continue;
            };

            if Budget::of(BATCH_STEPS).advance(&mut session, Time::NEVER) {
                let outcome = outcome(&session, self.role);
                let is_fcfs = self.role == Role::Queue
                    && self.rows[index].policy == ComparedPolicy::Builtin("fcfs");
                if is_fcfs && let Some(best) = optimum(&session, &outcome) {
                    self.rows.push(Row {
                        policy: ComparedPolicy::Optimum,
                        outcome: Some(best),
                        scenario,
                    });
                }
                self.rows[index].outcome = Some(outcome);
            } else if session.world().steps() >= STEPS_MAX {
                self.rows[index].outcome = Some(Outcome::TooLong);
            } else {
                self.running = Some(session);
            }

            if is_out_of_time() {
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
    let value = |measure: &ComparisonMetric| {
        expect::measured_value(&view, session.world(), &measure.expectation_key(session.model()))
    };
    let values = comparison_metrics(role).iter().map(value).collect();
    let is_small = role == Role::Queue && view.tally.arrived <= JOBS_MAX as u64;
    Outcome::Done {
        values,
        bars: if is_small { bars(session).unwrap_or_default() } else { Vec::new() },
        work: WorkCounts::from_run(&view, session.world()),
    }
}

/// Returns the run's Gantt bars, or `None` if tasks overlap or there are too many bars.
fn bars(session: &Session) -> Option<Vec<Bar>> {
    let mut bars: Vec<Bar> = Vec::new();
    // A span is a stretch of either running or I/O.
    for span in session
        .spans()
        .iter()
        .filter(|span| span.stretch == TaskPhase::Run && span.end != Some(span.start))
    {
        let end = span.end.unwrap_or(session.now());
        let is_full = bars.len() == BARS_MAX;
        match bars.last_mut() {
            Some(last) if last.end > span.start || is_full => return None,
            Some(last) if last.task == span.task && last.end == span.start => last.end = end,
            _ => bars.push(Bar {
                task: span.task,
                name: session.task_name(span.task),
                start: span.start,
                end,
            }),
        }
    }
    Some(bars)
}

/// Returns the optimal schedule for the tasks of a first-come-first-served run, if that run fits
/// the textbook model: each task ran uninterrupted as soon as it had arrived and the processor was
/// free. Delays, I/O, faults and dependencies are outside the model.
fn optimum(session: &Session, fcfs_outcome: &Outcome) -> Option<Outcome> {
    let Outcome::Done { bars, work, .. } = fcfs_outcome else { return None };
    let model = session.model();
    let view = session.view();
    let tasks_are_independent = model.sources().all(|source| {
        source.clients.is_none() && source.tasks.iter().all(|task| task.after.is_empty())
    });
    // Resource 0 is the CPU.
    let has_one_processor = matches!(&view.workers[..], [only] if only.capacity[0] <= 1.0);
    if !tasks_are_independent || !has_one_processor || !model.script.is_empty() || bars.is_empty() {
        return None;
    }

    let mut jobs = Vec::new();
    let mut free_at = Time::ZERO;
    for bar in bars {
        let detail = session.task(bar.task)?;
        if bar.start != free_at.max(detail.task.arrival) || detail.completed != Some(bar.end) {
            return None;
        }
        jobs.push(Job { release: detail.task.arrival, length: bar.end.since(bar.start) });
        free_at = bar.end;
    }

    let starts =
        min_wait_start_times(&jobs).filter(|starts| starts.len() as u64 == view.tally.arrived)?;
    let waits = || starts.iter().zip(&jobs).map(|(start, job)| start.since(job.release));
    let mean = waits().sum::<Duration>().as_secs_f64() / jobs.len() as f64;
    let reschedule = |((bar, start), job): ((&Bar, &Time), &Job)| Bar {
        start: *start,
        end: *start + job.length,
        ..bar.clone()
    };
    Some(Outcome::Done {
        values: vec![Some(mean), waits().max().map(Duration::as_secs_f64)],
        bars: bars.iter().zip(&starts).zip(&jobs).map(reschedule).collect(),
        work: *work,
    })
}
