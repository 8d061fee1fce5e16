//! Runs cases, records their schedules, and compares them.

use super::Verdict;
use super::case::{Case, task_name};
use super::system::System;
use std::cell::OnceCell;
use switchyard::clock::{Duration, Time};
use switchyard::ids::{NodeId, TaskId};
use switchyard::rng::Rng;
use switchyard::trace::{DecisionCandidate, Event, EventKind, Rule, Sink};
use switchyard::view::View;
use switchyard::world::World;
use switchyard_api::expect::measured_value;
use switchyard_api::scenario::{Policies, Scenario, to_inline_yaml};

/// The difference between two times that repeated rounding to microseconds can explain.
pub const TOLERANCE: Duration = Duration::from_millis(1);
const STEPS_MAX: u64 = 200_000;

/// The check of one relation with one seed. It keeps its scenarios for the report of a failure.
pub struct Experiment {
    pub rng: Rng,
    pub seed: u64,
    scenarios: Vec<Scenario>,
}

pub struct Run {
    pub world: World,
    /// The final view, which takes longer to build than the run itself.
    view: OnceCell<View>,
    /// The schedules of [`Case::tasks`], as far as they have arrived.
    pub tasks: Vec<TaskSchedule>,
    /// The time at which the last leader began to schedule.
    pub took_office: Time,
}

pub struct TaskSchedule {
    id: TaskId,
    pub arrival: Time,
    pub intervals: Vec<Interval>,
    /// The time of completion, or [`Time::NEVER`].
    pub end: Time,
}

/// A period in which a task ran or fetched its input.
pub struct Interval {
    pub node: NodeId,
    pub start: Time,
    pub end: Time,
    /// Whether the task was stopped for another one, and not by the end of its time slice.
    pub is_preempted: bool,
}

impl Experiment {
    pub fn new(seed: u64, relation: &str) -> Self {
        Self { rng: Rng::stream(seed, relation), seed, scenarios: Vec::new() }
    }

    /// Runs `case`. Without an end time, all its tasks have to complete.
    pub fn run(&mut self, case: &Case) -> Result<Run, String> {
        let mut run = self.run_scenario(case.scenario(self.seed))?;

        // In a case without tasks, the first class is that of a job.
        run.tasks.truncate(case.tasks.len());
        if case.until.is_none() && run.tasks.iter().any(|task| task.end == Time::NEVER) {
            return Err("a task never completes".to_owned());
        }
        Ok(run)
    }

    pub fn run_system(&mut self, system: &System) -> Result<Run, String> {
        let text = system.text(self.seed);
        let scenario = Scenario::parse(&text).map_err(|error| format!("{error}\n{text}"))?;
        self.run_scenario(scenario)
    }

    fn run_scenario(&mut self, scenario: Scenario) -> Result<Run, String> {
        let world = World::new(&scenario);
        self.scenarios.push(scenario);
        let mut world = world.map_err(|problem| format!("invalid scenario: {problem:?}"))?;

        let mut recorder = Recorder { tasks: Vec::new(), took_office: Time::ZERO };
        if !world.run_with_step_limit(Time::NEVER, STEPS_MAX, &mut recorder) {
            return Err("the run does not end".to_owned());
        }
        if let Some(violation) = world.violation() {
            return Err(format!("{violation:?}"));
        }

        let Recorder { tasks, took_office } = recorder;
        Ok(Run { world, view: OnceCell::new(), tasks, took_office })
    }

    /// Runs two cases, and checks that each task starts and ends at the same times in both.
    pub fn check_equivalent(&mut self, left: &Case, right: &Case) -> Verdict {
        self.run(left)?.check_same_times(&self.run(right)?)
    }

    /// Names the policies of the first run.
    pub fn describe_policies(&self) -> String {
        let Some(scenario) = self.scenarios.first() else { return String::new() };
        let Policies { binding, queue, balance, place: placement, .. } = &scenario.policies;
        format!("{binding:?}, {}, {}, {}", queue.key(), balance.key(), placement.key())
    }

    pub fn format_scenarios(&self) -> String {
        self.scenarios
            .iter()
            .map(|scenario| format!("--- {}\n", to_inline_yaml(scenario)))
            .collect()
    }
}

impl Run {
    /// Returns the time of the last completion.
    pub fn end(&self) -> Time {
        self.tasks.iter().map(|task| task.end).max().unwrap_or(Time::ZERO)
    }

    pub fn metric(&self, name: &str) -> Result<f64, String> {
        measured_value(self.view.get_or_init(|| self.world.view()), &self.world, name)
            .ok_or_else(|| format!("{name} has no value"))
    }

    pub fn check_same_times(&self, other: &Self) -> Verdict {
        self.check_delayed_by(Duration::ZERO, other)
    }

    /// Checks that each task starts and ends later by `delay` in `other`.
    pub fn check_delayed_by(&self, delay: Duration, other: &Self) -> Verdict {
        for (index, (task, other)) in self.tasks.iter().zip(&other.tasks).enumerate() {
            check_time("start", index, other.start(), task.start() + delay)?;
            check_time("end", index, other.end, task.end + delay)?;
        }
        Ok(true)
    }
}

impl TaskSchedule {
    /// Returns the time of the first start, or [`Time::NEVER`].
    pub fn start(&self) -> Time {
        self.intervals.first().map_or(Time::NEVER, |interval| interval.start)
    }

    /// Returns how long the task ran between `start` and `end`.
    pub fn service_between(&self, start: Time, end: Time) -> Duration {
        let overlap = |run: &Interval| run.end.min(end).0.saturating_sub(run.start.max(start).0);
        Duration(self.intervals.iter().map(overlap).sum())
    }
}

/// Checks the time of an `event` of the task at `index`.
pub fn check_time(event: &str, index: usize, actual: Time, expected: Time) -> Verdict {
    if actual.0.abs_diff(expected.0) > TOLERANCE.0 {
        return Err(format!("the {event} of {} is at {actual}, not {expected}", task_name(index)));
    }
    Ok(true)
}

/// A sink that records the schedules of the first class.
struct Recorder {
    tasks: Vec<TaskSchedule>,
    took_office: Time,
}

impl Recorder {
    fn task(&mut self, id: TaskId) -> Option<&mut TaskSchedule> {
        self.tasks.iter_mut().find(|task| task.id == id)
    }

    fn stop(&mut self, id: TaskId, at: Time, is_preempted: bool) {
        if let Some(interval) = self.task(id).and_then(|task| task.intervals.last_mut())
            && interval.end == Time::NEVER
        {
            interval.end = at;
            interval.is_preempted = is_preempted;
        }
    }
}

impl Sink for Recorder {
    fn emit(&mut self, Event { at, kind, .. }: Event, _: &[DecisionCandidate]) {
        let end = Time::NEVER;
        match kind {
            EventKind::TaskArrived { task: id, class, .. } if class.0 == 0 => {
                self.tasks.push(TaskSchedule { id, arrival: at, intervals: Vec::new(), end });
            }
            EventKind::TaskStarted { task, node, .. } => {
                if let Some(task) = self.task(task) {
                    task.intervals.push(Interval { node, start: at, end, is_preempted: false });
                }
            }
            EventKind::TaskPreempted { task, why, .. } => {
                self.stop(task, at, why.rule != Rule::Slice);
            }
            EventKind::TaskBlocked { task, .. } | EventKind::TaskFinished { task, .. } => {
                self.stop(task, at, false);
            }
            EventKind::TaskCompleted { task, .. } => {
                if let Some(task) = self.task(task) {
                    task.end = at;
                }
            }
            EventKind::TookOffice { .. } => self.took_office = at,
            _ => {}
        }
    }
}
