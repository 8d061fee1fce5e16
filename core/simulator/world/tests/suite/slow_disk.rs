//! Tests of random disk faults on control nodes whose healthy disks already take time.

use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_world::world::World;

fn world_with_faults(rates: &str) -> World {
    let text = format!(
        "version: 1
until: 6s
nodes: [{{name: w}}]
workload: [{{tasks: [{{work: 1ms, arrival: 5s}}]}}]
control: {{raft: {{sync: 20ms}}}}
faults: {{until: 1s, random: {{{rates}}}}}"
    );
    World::new(&Scenario::parse(&text).unwrap()).unwrap()
}

#[test]
fn a_repaired_disk_is_as_slow_as_it_was_configured() {
    for rates in ["snapshot: 0.0001", "slow_disk: 5"] {
        let mut world = world_with_faults(rates);
        world.run(Time::NEVER, &mut ());

        // The submission and the assignment are each written before the task starts.
        let wait = world.metrics().all.wait.mean;
        assert!((0.04..0.1).contains(&wait), "{rates}: {wait}");
    }
}

#[test]
fn the_repair_of_a_disk_is_not_a_pending_fault() {
    assert_eq!(world_with_faults("snapshot: 0.0001").pending_faults().len(), 0);
}
