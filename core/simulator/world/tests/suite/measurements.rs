//! Helpers that run a scenario, given without its version, and check one of its metrics.

use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_support::Edited as _;
use switchyard_world::expect::measured_value;
use switchyard_world::world::World;

pub fn measure(scenario: &str, metric: &str) -> f64 {
    let text = format!("version: 1\n{scenario}");
    let scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let mut world = World::new(&scenario).unwrap();
    world.run(Time::NEVER, &mut ());
    measured_value(&world.view(), &world, metric).unwrap_or_else(|| panic!("no {metric}\n{text}"))
}

pub fn assert_metric(scenario: &str, metric: &str, expected: f64) {
    // The first election and the replication of the log take less than a second.
    let tolerance = if scenario.contains("control:") { 1.0 } else { 1e-5 };
    let value = measure(scenario, metric);
    assert!(
        (value - expected).abs() < tolerance,
        "{metric} is {value}, not {expected}\n{scenario}"
    );
}

/// Checks `metric` with each of the `variants` in place of the word `VARIANT`.
pub fn assert_variants(scenario: &str, variants: &[&str], metric: &str, expected: f64) {
    for variant in variants {
        assert_metric(&scenario.edited("VARIANT", variant), metric, expected);
    }
}
