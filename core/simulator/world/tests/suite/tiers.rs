//! Tests of service tiers that call each other, against results that were derived without the
//! simulator: `examples` has small cases with exact values, and `theory` has queueing formulas.

pub mod examples;
mod relations;
mod supervision;
mod owners;
mod spans;
mod stalls;
mod waste;
mod theory;

use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_world::expect::measured_value;
use switchyard_world::world::World;

/// Runs the scenario `text` with `overrides`, and returns a function that looks up its metrics. A
/// metric without a value is NaN, which is close to nothing.
fn run(text: &str, overrides: &[(&str, &str)]) -> impl Fn(&str) -> f64 + use<> {
    let scenario = Scenario::parse_with(text, overrides)
        .unwrap_or_else(|error| panic!("{error}: {overrides:?}"));
    let mut world = World::new(&scenario).unwrap();
    world.run(Time::NEVER, &mut ());
    assert!(world.violation().is_none(), "an invariant is violated: {overrides:?}");
    let view = world.view();
    move |name: &str| measured_value(&view, &world, name).unwrap_or(f64::NAN)
}
