//! Explains the goals that a run has missed.
//!
//! A diagnosis needs measurements for every second. They are taken in a replay, so that a run that
//! meets its goals pays nothing for them.

use crate::output;
use switchyard::clock::Time;
use switchyard::diagnosis::{Goal, explain_miss};
use switchyard::expect::ExpectationResult;
use switchyard::scenario::Scenario;
use switchyard::world::World;

/// Returns whether `scenario` has an expectation whose failure can be explained.
pub fn has_goals(scenario: &Scenario) -> bool {
    scenario.has_clients() && !Goal::all(scenario).is_empty()
}

/// Prints the cause of each missed goal among `results` to standard error. `world` must be at the
/// start of the run.
pub fn print_causes(mut world: World, results: &[ExpectationResult]) {
    let unmet = results.iter().filter(|result| !result.is_met());
    let goals: Vec<_> = unmet.filter_map(|result| Goal::new(&result.name, result.bounds)).collect();
    if goals.is_empty() {
        return;
    }
    world.record_system();
    world.run(Time::NEVER, &mut ());
    let Some(history) = world.system_history() else { return };
    for goal in &goals {
        output::eprint_line(format_args!("\nmissed goal: {}", goal.label().en));
        let Some(diagnosis) = explain_miss(&history, goal) else {
            output::eprint_line("  No part of the run stands out, so the cause is unclear.");
            continue;
        };
        output::eprint_line(format_args!("  {}\n  At {}:", diagnosis.headline.en, diagnosis.at));
        let clauses = diagnosis.chain.iter().map(|step| &step.text).chain(&diagnosis.symptom);
        for (number, clause) in (1..).zip(clauses) {
            output::eprint_line(format_args!("    {number}. {}", clause.en));
        }
    }
}
