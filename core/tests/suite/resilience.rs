//! Clients, detectors, healing, alarms and redundancy in whole runs, and the exercises about them.

mod clients;
mod detection;
mod oracles;
mod published;
mod supervision;

use serde_json::{Value, json};
use switchyard::builtin;
use switchyard::clock::Time;
use switchyard::scenario::Scenario;
use switchyard::trace::{Incident, Trace};
use switchyard::world::World;

/*>>parse_scenario*/ fn parse(text: &str) -> Scenario {
    Scenario::parse(&format!("version: 1\n{text}")).unwrap_or_else(|error| panic!("{error}"))
}

/*>>builtin_scenario*/ fn built_in(key: &str, overrides: &[(&str, &str)]) -> Scenario {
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

/*>>run_with_trace*/ fn trace(scenario: &Scenario) -> Trace {
    let mut trace = Trace::new(1_000_000);
    World::new(scenario).unwrap().run(Time::NEVER, &mut trace);
    trace
}

/// Runs `scenario` and returns its resilience events, each with its time in milliseconds.
/*>>resilience_events*/ fn incidents(scenario: &Scenario) -> Vec<(u64, Incident)> {
    trace(scenario)
        .iter()
        .filter_map(|event| Some((event.at.0 / 1_000, event.kind.incident()?)))
        .collect()
}

/*>>solve_case*/ fn solve(kind: &str, case: &Value) -> Value {
    let answers = switchyard::solve::solve(&json!({"kind": kind, "cases": [case]}).to_string());
    serde_json::from_str::<Value>(&answers.text).unwrap()[0].take()
}
