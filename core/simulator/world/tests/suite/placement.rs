//! Tests of where work may run when pools, batch jobs, services, shards, tiers and drains meet.

#[cfg(not(target_arch = "wasm32"))]
mod generator;
#[cfg(not(target_arch = "wasm32"))]
mod relations;

use crate::tiers::examples::assert_examples;
use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_world::expect::measured_value;
use switchyard_world::progress::Cause;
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
fn shards_that_a_reader_could_not_reach_are_refused() {
    let parse = |first: &str, second: &str, data: &str| {
        Scenario::parse(&format!(
            "{{version: 1, until: 1m, nodes: [{{name: web}}, {{name: db}}],
              services: [{{name: x}}, {{name: y}}, {{name: both, replicas: 2}}],
              workload: [{{class: a, {first}, tasks: [{{work: 1s}}]}},
                         {{class: b, {second}, tasks: [{{work: 1s}}]}}],
              data: {{shards: 4, size: 1, rate: 1, read_by: [a, b], {data}}}}}"
        ))
    };

    for (first, second) in [("nodes: [web]", "nodes: [db]"), ("served_by: x", "served_by: y")] {
        assert_eq!(parse(first, second, "replicas: 1").unwrap_err().path, "data.read_by");
    }
    for (first, second, data) in [
        ("nodes: [db]", "nodes: [db]", "replicas: 1"),
        ("nodes: [web]", "nodes: [db]", "replicas: 2"),
        ("served_by: x", "served_by: x", "replicas: 1"),
        ("served_by: x", "served_by: both", "replicas: 1"),
    ] {
        assert_eq!(parse(first, second, data).unwrap().notes(), [], "{first}, {second}");
    }
    let notes = parse("nodes: [db]", "nodes: [db]", "replicas: 2").unwrap().notes();
    assert!(notes[0].reason.starts_with("data.replicas: "));
}

#[test]
fn shards_that_only_the_nodes_of_a_pool_could_read_are_refused() {
    let text =
        "{version: 1, until: 1m, nodes: [{}], autoscale: {pools: [{name: p, node: {}, max: 1}]},
        workload: [{class: a, nodes: [p], tasks: [{work: 1s}]}],
        data: {shards: 4, size: 1, rate: 1, read_by: [a]}}";
    let error = Scenario::parse(text).unwrap_err();
    assert!(error.message.contains("outside the pools"), "{error}");
}

/// The update moves the container at 5 s, and its shard needs 100 s to follow. The reads from 5.5
/// to 17.5 s fail after two attempts of 1 s each.
#[test]
fn reads_fail_while_their_shard_follows_its_container() {
    let text = "{version: 1, until: 20s, nodes: [{count: 2}],
        services: [{name: store, requests: {cpu: 1}}],
        workload: [{class: reads, served_by: store, arrivals: {deterministic: {every: 1s}},
                    start: 500ms, service: 10ms, timeout: 1s, retry: {fixed: {attempts: 2, base: 1ms}}}],
        data: {shards: 1, size: 100, rate: 1, read_by: [reads]},
        script: [{at: 5s, update: {service: store, image: new}}]}";
    let mut world = World::new(&Scenario::parse(text).unwrap()).unwrap();
    world.run(Time::NEVER, &mut ());

    let metric = |name| measured_value(&world.view(), &world, name);
    assert_eq!(metric("services.store.ready"), Some(1.0));
    assert_eq!(metric("data.failed_reads"), Some(13.0));
    let unfinished = world.progress().unfinished.unwrap();
    assert_eq!(unfinished.cause, Cause::ShardWithoutContainer);
    assert_eq!(unfinished.subject, "store");
}

#[test]
fn classes_select_pools_by_name_and_by_label() {
    assert_examples(include_str!("placement/selected_pools.yaml"));
}

#[test]
fn containers_run_where_their_classes_and_their_rules_allow() {
    assert_examples(include_str!("placement/containers.yaml"));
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
        let mut world = World::new(&Scenario::parse(&text).unwrap()).unwrap();
        world.run(Time::NEVER, &mut ());
        assert_eq!(measured_value(&world.view(), &world, "data.replicated_at"), None, "{text}");
    }
}
