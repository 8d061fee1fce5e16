//! Tests of where work may run when pools, batch jobs, services, shards, tiers and drains meet.

#[cfg(not(target_arch = "wasm32"))]
mod generator;
#[cfg(not(target_arch = "wasm32"))]
mod relations;

use crate::tiers::examples::assert_examples;
use switchyard_base::clock::Time;
use switchyard_scenario::RunConfig;
use switchyard_world::expect::measured_value;
use switchyard_world::world::World;

#[test]
fn pools_follow_the_work_that_has_no_room() {
    assert_examples(include_str!("placement/pools.yaml"));
}

#[test]
fn queues_take_turns_and_divide_what_jobs_can_get() {
    assert_examples(include_str!("placement/queues.yaml"));
}

#[test]
fn tasks_and_copies_of_jobs_find_the_idle_cores() {
    assert_examples(include_str!("placement/jobs.yaml"));
}

#[test]
fn shards_stay_within_reach_of_their_readers() {
    assert_examples(include_str!("placement/shards.yaml"));
}

#[test]
fn shards_that_readers_may_not_reach_get_a_note() {
    let notes = |workload: &str, rest: &str| {
        let text = format!(
            "{{version: 1, until: 1m, nodes: [{{name: web}}, {{name: db}}], workload: [{workload}],
              data: {{shards: 4, size: 1, rate: 1, read_by: [a, b]{rest}}}"
        );
        let notes = RunConfig::parse(&text).unwrap().notes();
        notes.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n")
    };
    let readers = |first: &str, second: &str| {
        let source = |class, node| format!("{{class: {class}, {node}, tasks: [{{work: 1s}}]}}");
        format!("{}, {}", source("a", first), source("b", second))
    };
    let on_db = readers("nodes: [db]", "nodes: [db]");

    assert_eq!(notes(&on_db, "}"), "");
    assert!(notes(&on_db, ", replicas: 2}").starts_with("data.replicas: "));
    assert!(notes(&readers("nodes: [web]", "nodes: [db]"), "}").contains("no node in common"));
    let served = readers("served_by: app", "served_by: app");
    assert!(notes(&served, "}, services: [{name: app}]").contains("without a container"));
}

#[test]
fn shards_are_not_reported_as_replicated_unless_they_were_repaired() {
    for (replicas, script) in
        [(2, ""), (1, "{at: 1s, remove_node: w1}"), (3, "{at: 1s, remove_node: w1}")]
    {
        let text = format!(
            "{{version: 1, until: 1m, nodes: [{{count: 3}}], script: [{script}],
              data: {{shards: 9, size: 1, rate: 1, replicas: {replicas}}}}}"
        );
        let mut world = World::from_config(&RunConfig::parse(&text).unwrap()).unwrap();
        world.run(Time::NEVER, &mut ());
        assert_eq!(measured_value(&world.view(), &world, "data.replicated_at"), None, "{text}");
    }
}
