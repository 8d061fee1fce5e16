//! Explains the goals that a run has missed, and warns of a backlog that its goals overlook.
//!
//! A diagnosis needs measurements for every second. They are taken in a replay, so that a healthy
//! run pays nothing for them.

use crate::output;
use switchyard::clock::Time;
use switchyard::expect::ExpectationResult;
use switchyard::scenario::{RunConfig, Scenario};
use switchyard::world::World;
use switchyard_api::diagnosis::{Budget, Goal, Verdict, confirm_causes, explain_growing_backlog};
use switchyard_api::view::LayerView;

/// Returns whether `scenario` has an expectation whose failure can be explained.
pub fn has_goals(scenario: &Scenario) -> bool {
    scenario.has_clients() && !Goal::all(scenario).is_empty()
}

/// Prints the causes of each missed goal among `results` to standard error. `layers` are those at
/// the end of the run of `config`.
pub fn print_causes(config: &RunConfig, results: &[ExpectationResult], layers: &[LayerView]) {
    let mut unmet = results.iter().filter(|result| !result.is_met());
    if unmet.any(|result| Goal::new(&result.name, result.bounds).is_some()) {
        for verdict in confirm_causes(config, Budget::default()) {
            print_verdict(&verdict);
        }
    } else if !results.is_empty()
        && layers.iter().any(may_have_growing_backlog)
        && let Some(warning) = backlog_warning(config)
    {
        output::print_note(warning);
    }
}

fn print_verdict(verdict: &Verdict) {
    output::eprint_line(format_args!("\nmissed goal: {}", verdict.goal.label().en));
    for cause in &verdict.causes {
        output::eprint_line(format_args!("  {}", cause.account.headline.en));
    }
    if !verdict.evidence.en.is_empty() {
        output::eprint_line(format_args!("  {}", verdict.evidence.en));
    }

    for cause in &verdict.causes {
        let account = &cause.account;
        if !account.clauses.is_empty() {
            output::eprint_line(format_args!("  {}:", account.scope.en));
        }
        for (number, clause) in (1..).zip(&account.clauses) {
            output::eprint_line(format_args!("    {number}. {}", clause.en));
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

fn backlog_warning(config: &RunConfig) -> Option<String> {
    let mut world = World::from_config(config).ok()?;
    world.record_system();
    world.run(Time::NEVER, &mut ());
    let diagnosis = explain_growing_backlog(&world.system_history()?)?;
    Some(format!("the run ends with a growing backlog: {}", diagnosis.headline.en))
}
