//! Tests of clients, failure detectors, self-healing, alarms and redundancy in whole runs, and of
//! the solver's textbook exercises about them.

mod clients;
mod detection;
// The solver against answers from independent sources.
mod oracles;
// Simulations against published results and formulas.
mod published;
// Self-healing rules, alarms and standby nodes.
mod supervision;

use serde_json::{Value, json};
use switchyard::clock::Time;
use switchyard::scenario::Scenario;
use switchyard::trace::{ResilienceEvent, Trace};
use switchyard::world::World;
use switchyard_api::builtin;

fn parse_scenario(text: &str) -> Scenario {
    Scenario::parse(&format!("version: 1\n{text}")).unwrap_or_else(|error| panic!("{error}"))
}

fn builtin_scenario(key: &str, overrides: &[(&str, &str)]) -> Scenario {
    builtin::scenario(key).unwrap().with(overrides).unwrap()
}

/// Runs `scenario` to its end and returns the values of the named metrics.
fn final_metrics<const N: usize>(scenario: &Scenario, names: [&str; N]) -> [f64; N] {
    let mut world = World::new(scenario).unwrap();
    world.run(Time::NEVER, &mut ());
    let view = world.view();
    names.map(|name| {
        switchyard::expect::metric_value(&view, name).unwrap_or_else(|| panic!("no {name}"))
    })
}

fn run_with_trace(scenario: &Scenario) -> Trace {
    let mut trace = Trace::new(1_000_000);
    World::new(scenario).unwrap().run(Time::NEVER, &mut trace);
    trace
}

/// Runs `scenario` and returns its resilience events, each with its time in milliseconds.
fn resilience_events(scenario: &Scenario) -> Vec<(u64, ResilienceEvent)> {
    run_with_trace(scenario)
        .iter()
        .filter_map(|event| Some((event.at.0 / 1_000, event.kind.resilience_event()?)))
        .collect()
}

fn solve_case(kind: &str, case: &Value) -> Value {
    let answers = switchyard::solve::solve(&json!({"kind": kind, "cases": [case]}).to_string());
    serde_json::from_str::<Value>(&answers.text).unwrap()[0].take()
}
