//! A helper for tests that compare the ends of a few tasks with a schedule derived by hand.

use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_trace::trace::{EventKind, Trace};
use switchyard_world::world::World;

pub const BINDINGS: [&str; 2] = ["early", "late"];

/// Returns the scenario with the top-level keys `keys` and the list `tasks`, both in YAML.
pub fn scenario(keys: &str, tasks: &str) -> Scenario {
    let text = format!("{{version: 1, {keys}, workload: [{{tasks: [{tasks}]}}]}}");
    Scenario::parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

/// Runs the scenario of [`scenario`], and returns the result of [`run_to_ends`].
pub fn ends(keys: &str, tasks: &str) -> Vec<f64> {
    run_to_ends(&scenario(keys, tasks))
}

/// Returns the second at which each task finishes, in the order of arrival.
pub fn run_to_ends(scenario: &Scenario) -> Vec<f64> {
    let mut world = World::new(scenario).unwrap();
    let mut trace = Trace::new(1_000_000);
    world.run(Time::NEVER, &mut trace);
    assert_eq!(world.violation(), None);

    let mut ends = Vec::new();
    for event in trace.iter() {
        match event.kind {
            EventKind::TaskArrived { .. } => ends.push(f64::NAN),
            EventKind::TaskFinished { task, .. } => ends[task.index()] = event.at.as_secs_f64(),
            _ => {}
        }
    }
    ends
}
