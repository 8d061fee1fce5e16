//! Explains the goals that a run has missed, and warns of a backlog that its goals overlook.
//!
//! A diagnosis needs measurements for every second. They are taken in a replay, so that a healthy
//! run pays nothing for them.

use crate::output;
use serde::Serialize;
use switchyard_api::clock::Time;
use switchyard_api::diagnosis::{
    Budget, Goal, SharedCause, confirm_causes, distinct_causes, explain_growing_backlog,
};
use switchyard_api::expect::ExpectationResult;
use switchyard_api::scenario::Scenario;
use switchyard_api::view::LayerView;
use switchyard_api::world::World;

/// One cause of missed goals.
#[derive(Serialize)]
pub struct Cause {
    /// The keys of the missed expectations that the cause explains.
    pub goals: Vec<String>,
    /// A short statement of each of those goals, such as "99 % under 300 ms".
    pub goal_labels: Vec<String>,
    /// A sentence that names the cause and its effect.
    pub headline: String,
    /// Whether an experiment supports the cause. Otherwise it follows from the run's figures alone.
    pub is_tested: bool,
    /// The sentences that say what the experiments showed, the most useful first.
    pub tested: Vec<String>,
    /// The changes that do harm together. A flaw of the design has none.
    pub changes: Vec<Change>,
    /// The period and the run that the steps describe, such as "From 10 s to 30 s".
    pub period: Option<String>,
    /// The steps from the cause to the symptom, as the run's figures show them.
    pub steps: Vec<String>,
}

/// A fault or another change during a run.
#[derive(Serialize)]
pub struct Change {
    /// A noun phrase, such as "the crash of db at 10 s".
    pub name: String,
    /// The time in seconds at which the change begins.
    pub at: f64,
}

/// Returns whether `scenario` has an expectation whose failure can be explained.
pub fn has_goals(scenario: &Scenario) -> bool {
    scenario.has_clients() && !Goal::all(scenario).is_empty()
}

/// Returns the causes of the missed goals among `checked`, each once. If no goal is missed, warns
/// of a growing backlog. `layers` are those at the end of the run of `scenario`.
pub fn find(
    scenario: &Scenario,
    checked: &[ExpectationResult],
    layers: &[LayerView],
) -> Vec<Cause> {
    let mut unmet = checked.iter().filter(|result| !result.is_met());
    if unmet.any(|result| Goal::new(&result.name, result.bounds).is_some()) {
        let verdicts = confirm_causes(scenario, Budget::default());
        return distinct_causes(&verdicts).into_iter().map(Cause::new).collect();
    }

    if !checked.is_empty()
        && layers.iter().any(may_have_growing_backlog)
        && let Some(warning) = backlog_warning(scenario)
    {
        output::print_note(warning);
    }
    Vec::new()
}

impl Cause {
    fn new(SharedCause { goals, explanation, tested, .. }: SharedCause) -> Self {
        let account = explanation.account;
        let mut changes = Vec::new();
        for (name, at) in explanation.changes {
            changes.push(Change { name: name.en, at: at.as_secs_f64() });
        }
        Self {
            goal_labels: goals.iter().map(|goal| goal.label().en).collect(),
            goals: goals.into_iter().map(|goal| goal.metric).collect(),
            headline: account.headline.en,
            is_tested: explanation.is_tested,
            tested: tested.into_iter().map(|sentence| sentence.en).collect(),
            changes,
            period: (!account.clauses.is_empty()).then_some(account.scope.en),
            steps: account.clauses.into_iter().map(|clause| clause.en).collect(),
        }
    }
}

/// Returns whether a replay is worth its time: the backlog of `layer` ends near its peak, or more
/// of its requests are unanswered than chance explains, as they are in a large pool of threads.
fn may_have_growing_backlog(layer: &LayerView) -> bool {
    let ends_near_peak = layer.backlog.length > 1 && 2 * layer.backlog.length > layer.backlog.peak;
    let unanswered = layer.requests.saturating_sub(layer.answered + layer.failed);
    ends_near_peak || unanswered > layer.requests.isqrt()
}

fn backlog_warning(scenario: &Scenario) -> Option<String> {
    let mut world = World::new(scenario).ok()?;
    world.record_system();
    world.run(Time::NEVER, &mut ());
    let diagnosis = explain_growing_backlog(&world.system_history()?)?;
    Some(format!("the run ends with a growing backlog: {}", diagnosis.headline.en))
}
