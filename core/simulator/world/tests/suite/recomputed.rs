//! Runs seeded scenarios with faults and goals, and recomputes each goal, the ready containers and
//! each tier's utilisation from the events alone.
//!
//! The test checks 100 seeds, or 10,000 in a full run. `SEEDS=17..18` selects others.

mod generator;
mod observer;

use crate::seeds::check_seeds;
use generator::Case;
use observer::Observer;
use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_world::expect::check_expectations;
use switchyard_world::world::World;

#[test]
fn goals_ready_containers_and_utilisations_follow_from_the_events() {
    check_seeds(|seed| {
        let case = Case::draw(seed);
        check(&case).map_err(|failure| format!("{failure}\n{}", case.scenario))
    });
}

fn check(case: &Case) -> Result<(), String> {
    let scenario =
        Scenario::parse(&case.scenario.to_string()).map_err(|error| error.to_string())?;
    let mut world = World::new(&scenario).unwrap();
    let mut observer = Observer::new(case);
    world.run(Time::NEVER, &mut observer);
    observer.advance(world.now().0);

    let view = world.view();
    let results = check_expectations(&scenario, &view, &world);
    assert!(!results.is_empty());
    for result in results {
        let expected = observer.metric(&result.name);
        // The statistics keep slowdowns in whole thousandths.
        let tolerance = if result.name.contains("slowdown") { 2e-3 } else { 1e-5 };
        let agrees = match (result.value, expected) {
            (Some(value), Some(expected)) => {
                value == expected || (value - expected).abs() <= tolerance
            }
            (value, expected) => value == expected,
        };
        if !agrees {
            return Err(format!("{} is {:?}, not {expected:?}", result.name, result.value));
        }

        let max = result.bounds.max.unwrap();
        let is_narrow = expected.is_some_and(|expected| (expected - max).abs() <= tolerance);
        if !is_narrow && result.is_met() != expected.is_some_and(|expected| expected <= max) {
            return Err(format!("the verdict on {result} is wrong"));
        }
    }
    Ok(())
}
