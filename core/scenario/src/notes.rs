//! Notes about settings that a scenario accepts and its run ignores, or that are most likely a mistake.
//!
//! A setting gets a note when the rest of the scenario rules its effect out, whatever the seed. Two kinds get none: a setting
//! that waits for an event, as a disruption budget does for a drain, and an attribute that another policy would read, as a task's
//! priority under `fcfs`. The law of effect, `tests/suite/effect`, holds the rules against runs.

mod fields;
mod policies;
mod quantum;
mod scripts;
mod timeouts;

use super::steps::StepPath;
use super::{Additions, Input, Policies, RunConfig, Scenario, Step};
use serde::Serialize;
use std::fmt;
use switchyard_base::clock::Time;

/// The most notes of a scenario; further ones are dropped.
const NOTES_MAX: usize = 50;

/// Each adds the notes of one kind.
const RULES: &[fn(&Context, &mut Vec<Note>)] =
    &[policies::notes, quantum::notes, fields::notes, scripts::notes, timeouts::notes];

/// Note about a part of the input that does not affect the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub struct Note {
    /// Path of the setting, such as `policies.place`; empty for the input as a whole.
    pub path: String,
    /// What is ignored, and why.
    pub reason: String,
}

impl Note {
    #[doc(hidden)]
    pub fn new(path: impl Into<String>, reason: impl Into<String>) -> Self {
        Self { path: path.into(), reason: reason.into() }
    }

    fn no_effect(path: String, cause: &str) -> Self {
        Self { path, reason: format!("has no effect, because {cause}") }
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.path.is_empty() { f.write_str(&self.reason) } else { write!(f, "{}: {}", self.path, self.reason) }
    }
}

impl Scenario {
    /// The settings that have no effect on its run, each with the reason; at most 50.
    ///
    /// ```
    /// # mod switchyard { pub use switchyard_scenario as scenario; }
    /// use switchyard::scenario::Scenario;
    /// let scenario = Scenario::parse("{version: 1, nodes: [{taints: [{key: gpu}]}]}").unwrap();
    /// assert_eq!(scenario.notes()[0].path, "nodes.0.taints");
    /// ```
    pub fn notes(&self) -> Vec<Note> {
        Context::new(self, &Additions::default(), &self.policies, self.steps()).notes()
    }
}

impl RunConfig {
    /// As [`Scenario::notes`], for all keys.
    pub fn notes(&self) -> Vec<Note> {
        Context::new(&self.scenario, &self.additions, &self.scenario.policies, self.scenario.steps()).notes()
    }

    /// The parameters of the queue discipline that are set and never read.
    #[doc(hidden)]
    pub fn unread_queue_params(&self) -> Vec<&'static str> {
        let cx = Context::new(&self.scenario, &self.additions, &self.scenario.policies, std::iter::empty());
        let queue = policies::PolicyUse::of("policies.queue", &self.scenario.policies.queue);
        policies::unread_params(&cx, &queue).map(|(param, _)| param).collect()
    }

    /// As [`RunConfig::notes`], for one moment of a run that took `inputs`: of the policies that steps set, only those in force count.
    #[doc(hidden)]
    pub fn notes_at(&self, now: Time, inputs: &[Step]) -> Vec<Note> {
        let scenario = &self.scenario;
        let mut past: Vec<_> = scenario.script.iter().chain(inputs).filter(|step| step.at <= now).collect();
        Step::sort_by_time(&mut past);
        let mut policies = scenario.policies.clone();
        past.iter().for_each(|step| _ = policies.set(&step.input));
        let others = scenario.script_steps(inputs).filter(|(_, input)| !input.sets_policy());
        Context::new(scenario, &self.additions, &policies, others.chain(scenario.alarm_steps())).notes()
    }
}

const NO_TASKS: &str = "it applies only to the tasks of workload, and there are none";

/// What the rules know of a run. A fact that begins with `has` is true if it is so at any time.
struct Context<'a> {
    scenario: &'a Scenario,
    additions: &'a Additions,
    policies: &'a Policies,
    steps: Vec<(StepPath, &'a Input)>,
    /// Every policy that is ever in force.
    policy_uses: Vec<policies::PolicyUse<'a>>,
    /// Tasks that pass the queue discipline and the balancer, which those of batch jobs do not.
    has_tasks: bool,
    has_io: bool,
    has_clients: bool,
    has_detector: bool,
    has_retries: bool,
    /// The balancer is asked: `policies.place` leaves the choice to it.
    has_balancer: bool,
    /// The central queue always reserves a node for each task.
    backfills: bool,
}

impl<'a> Context<'a> {
    fn new(
        scenario: &'a Scenario,
        additions: &'a Additions,
        policies: &'a Policies,
        steps: impl Iterator<Item = (StepPath, &'a Input)>,
    ) -> Self {
        let steps: Vec<_> = steps.collect();
        let has_step = |is: fn(&Input) -> bool| steps.iter().any(|(_, input)| is(input));
        let has_tasks = !scenario.workload.is_empty() || has_step(|input| matches!(input, Input::Submit(_)));
        let has_clients = scenario.has_clients() || policies.has_clients() || has_step(Input::needs_clients);
        let does_io = |source: &crate::Source| source.io.is_some() || source.tasks.iter().any(|task| task.io.is_some());
        let has_io = scenario.workload.iter().any(does_io)
            || additions.workload.iter().any(|own| !own.tasks.is_empty())
            || has_step(|input| matches!(input, Input::Submit(task) if task.io.is_some()));
        let policy_uses = policies::policy_uses(scenario, policies, &steps);
        let has =
            |family, is: &dyn Fn(&str) -> bool| policy_uses.iter().any(|used| used.family == family && is(used.key));
        Self {
            scenario,
            additions,
            policies,
            has_tasks,
            has_io,
            has_clients,
            has_detector: policies.detect.is_some() || has("detect", &|_| true),
            has_retries: has("retry", &|key| key != "none"),
            has_balancer: has("place", &|key| key == "balancer"),
            backfills: !has("queue", &|key| !policies.binding.reserves_nodes(key)),
            policy_uses,
            steps,
        }
    }

    fn notes(&self) -> Vec<Note> {
        let mut notes = Vec::new();
        RULES.iter().for_each(|rule| rule(self, &mut notes));
        notes.truncate(NOTES_MAX);
        notes
    }
}
