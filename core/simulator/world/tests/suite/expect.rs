//! Tests of a scenario's `expect` section against a run. They are not unit tests, because a unit
//! test that runs a world would compile all of the simulation a second time.

use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_world::expect::{ExpectationResult, check_expectations};
use switchyard_world::world::World;

#[test]
fn a_metric_name_works_alone_and_in_a_condition() {
    let text = "version: 1\nnodes: [{}]\nworkload: [{tasks: [{work: 1s}]}]
expect: {tasks.completed: 1, tasks.completed above 0: true}";
    let scenario = Scenario::parse(text).unwrap();
    let mut world = World::new(&scenario).unwrap();
    world.run(Time::NEVER, &mut ());
    let met: Vec<_> = check_expectations(&scenario, &world.view(), &world)
        .iter()
        .map(ExpectationResult::is_met)
        .collect();
    assert_eq!(met, [true, true]);
}
