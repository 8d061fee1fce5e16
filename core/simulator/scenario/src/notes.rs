//! Notes: warnings about settings that a scenario accepts and its run ignores, or that are most
//! likely a mistake.
//!
//! A setting gets a note if the rest of the scenario prevents it from having any effect, whatever
//! the seed. Two kinds get no note: a setting that waits for an event, such as a disruption budget
//! without a drain, and an attribute that another policy would read, such as a task's priority
//! under `fcfs`. The tests in `tests/suite/effect` check these rules against actual runs.

mod backlog;
mod disciplines;
mod fields;
mod logs;
mod overrides;
mod policies;
mod pools;
mod quantum;
mod scripts;
mod shards;
mod surprises;
mod tiers;
mod timeouts;

use super::steps::StepPath;
use super::{CallGraph, Input, NodeIndex, Policies, Scenario, Step, Tiers};
use serde::Serialize;
use std::cell::OnceCell;
use std::fmt;
use switchyard_base::clock::Time;
use switchyard_text::{Language, Message, Phrase, message, phrase};

/// Maximum number of notes for one scenario. Further ones are dropped.
const NOTES_MAX: usize = 50;

/// The functions that produce notes, one for each kind.
const RULES: &[fn(&Context, &mut Vec<Note>)] = &[
    policies::notes,
    quantum::notes,
    disciplines::notes,
    fields::notes,
    scripts::notes,
    timeouts::notes,
    tiers::notes,
    surprises::notes,
    backlog::notes,
    logs::notes,
    pools::notes,
    shards::notes,
];

/// Note about a part of the input that does not affect the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub struct Note {
    /// Path of the setting, such as `policies.place`; empty for the input as a whole.
    pub path: String,
    /// Explanation of what is ignored, and why.
    pub reason: String,
    /// `reason` in both languages. `reason` itself is always English, because runs store it.
    #[serde(skip)]
    translation: Message,
}

impl Note {
    #[doc(hidden)]
    pub fn new(path: impl Into<String>, reason: Message) -> Self {
        Self { path: path.into(), reason: reason.english().to_owned(), translation: reason }
    }

    /// Returns the explanation in `language`. The field `reason` is always in English.
    pub fn reason_in(&self, language: Language) -> &str {
        language.pick(self.reason.as_str(), self.translation.get(language))
    }

    /// Creates a note on a setting that has an effect, but probably not the intended one. Its path
    /// is part of the text, because the field `path` marks a setting as ignored.
    fn surprise(path: &str, reason: Message) -> Self {
        Self::new("", message!("{path}: {reason}", "{path}：{reason}"))
    }

    fn no_effect(path: String, cause: impl Into<Message>) -> Self {
        let cause = cause.into();
        Self::new(path, message!("has no effect, because {cause}", "不起作用，因为{cause}"))
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.path.is_empty() {
            f.write_str(&self.reason)
        } else {
            write!(f, "{}: {}", self.path, self.reason)
        }
    }
}

impl Scenario {
    /// Returns up to 50 notes on the settings that have no effect on the run or are probably
    /// mistakes, each with the reason.
    ///
    /// ```
    /// # mod switchyard { pub use switchyard_scenario as scenario; }
    /// use switchyard::scenario::Scenario;
    /// let scenario = Scenario::parse("{version: 1, nodes: [{taints: [{key: gpu}]}]}").unwrap();
    /// assert_eq!(scenario.notes()[0].path, "nodes.0.taints");
    /// ```
    pub fn notes(&self) -> Vec<Note> {
        Context::new(self, &self.policies, self.steps()).notes()
    }

    /// Returns the parameters of the queue discipline that are set but never read.
    #[doc(hidden)]
    pub fn unread_queue_params(&self) -> Vec<&'static str> {
        let cx = Context::new(self, &self.policies, std::iter::empty());
        let queue = policies::PolicyUse::new("policies.queue", &self.policies.queue);
        policies::unread_params(&cx, &queue).map(|(param, _)| param).collect()
    }

    /// Returns notes like [`Scenario::notes`] for time `now` of a run that received `inputs`.
    /// Policies set by steps count only if they are active at that time.
    pub fn notes_at(&self, now: Time, inputs: &[Step]) -> Vec<Note> {
        let mut past: Vec<_> =
            self.script.iter().chain(inputs).filter(|step| step.at <= now).collect();
        Step::sort_by_time(&mut past);

        let mut policies = self.policies.clone();
        for step in past {
            policies.apply_input(&step.input);
        }

        let others = self.script_steps(inputs).filter(|(_, input)| !input.sets_policy());
        Context::new(self, &policies, others.chain(self.alarm_steps())).notes()
    }
}

const NO_TASKS_REASON: Phrase = phrase!(
    "it applies only to the tasks of workload, and there are none",
    "它只作用于 workload 中的任务，而场景里没有这类任务"
);

const OVERRIDDEN_REASON: Phrase =
    phrase!("every source sets its own", "每个任务来源都有自己的设置");

/// The facts about a run that the note rules use. A `has_*` flag is true if it holds at some time
/// during the run.
struct Context<'a> {
    scenario: &'a Scenario,
    policies: &'a Policies,
    /// The calls and the tiers. Both are empty if either is invalid.
    graph: CallGraph,
    tiers: Tiers,
    node_index: OnceCell<NodeIndex>,
    /// The actions of the script and of alarms, each with its location in the scenario.
    steps: Vec<(StepPath, &'a Input)>,
    /// Every policy that is active at some time.
    policy_uses: Vec<policies::PolicyUse<'a>>,
    /// Whether any tasks go through the queue discipline and the balancer. Tasks of batch jobs do
    /// not.
    has_tasks: bool,
    has_io: bool,
    has_clients: bool,
    /// Whether a failure detector is configured.
    has_detector: bool,
    has_retries: bool,
    /// Whether `policies.place` delegates the choice of node to the balancer.
    has_balancer: bool,
    /// Whether the central queue always reserves a node for each task (backfilling).
    backfills: bool,
}

impl<'a> Context<'a> {
    fn new(
        scenario: &'a Scenario,
        policies: &'a Policies,
        steps: impl Iterator<Item = (StepPath, &'a Input)>,
    ) -> Self {
        let steps: Vec<_> = steps.collect();
        let graph = CallGraph::new(scenario).ok();
        let (graph, tiers) = graph.zip(Tiers::new(scenario).ok()).unwrap_or_default();

        let has_step =
            |predicate: fn(&Input) -> bool| steps.iter().any(|(_, input)| predicate(input));
        let has_tasks =
            !scenario.workload.is_empty() || has_step(|input| matches!(input, Input::Submit(_)));
        let has_clients = scenario.has_clients()
            || tiers.has_shared_queue()
            || policies.has_clients()
            || has_step(Input::needs_clients);
        let does_io = |source: &crate::Source| {
            source.io.is_some()
                || source.has_io_bursts()
                || source.tasks.iter().any(|task| task.io.is_some())
        };
        let has_io = scenario.workload.iter().any(does_io)
            || has_step(|input| matches!(input, Input::Submit(task) if task.io.is_some()));

        let policy_uses = policies::policy_uses(scenario, policies, &steps);
        let has_policy = |family, predicate: &dyn Fn(&str) -> bool| {
            policy_uses.iter().any(|policy| policy.family == family && predicate(policy.key))
        };

        Self {
            scenario,
            policies,
            graph,
            tiers,
            node_index: OnceCell::new(),
            has_tasks,
            has_io,
            has_clients,
            has_detector: policies.detect.is_some() || has_policy("detect", &|_| true),
            has_retries: has_policy("retry", &|key| key != "none"),
            has_balancer: has_policy("place", &|key| key == "balancer"),
            backfills: !has_policy("queue", &|key| !policies.binding.queue_chooses_nodes(key)),
            policy_uses,
            steps,
        }
    }

    /// Returns the indices of the sources, or none if the calls or the tiers are invalid.
    fn sources(&self) -> std::ops::Range<usize> {
        0..self.tiers.tier_of.len()
    }

    /// Returns whether processor sharing is the scenario's queue discipline at some time.
    fn shares_processors(&self) -> bool {
        let mut uses = self.policy_uses.iter();
        uses.any(|policy| policy.source.is_none() && policy.key == "processor_sharing")
    }

    fn node_index(&self) -> &NodeIndex {
        self.node_index.get_or_init(|| self.scenario.node_index())
    }

    fn notes(&self) -> Vec<Note> {
        let mut notes = Vec::new();
        for rule in RULES {
            rule(self, &mut notes);
        }
        notes.truncate(NOTES_MAX);
        notes
    }
}
