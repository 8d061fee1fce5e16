//! Worked examples of the autoscalers with placement rules, long tasks and lost nodes.

use crate::measurements::{assert_metric, assert_variants};
use crate::tiers::examples::assert_examples;
use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_world::expect::measured_value;
use switchyard_world::world::World;

#[test]
fn pools_add_the_nodes_that_the_scheduler_can_use() {
    assert_examples(include_str!("autoscalers/containers.yaml"));
}

#[test]
fn pools_keep_the_nodes_that_tasks_need() {
    assert_examples(include_str!("autoscalers/tasks.yaml"));
}

#[test]
fn lost_replicas_have_no_metrics() {
    assert_examples(include_str!("autoscalers/lost_replicas.yaml"));
}

#[test]
fn pools_remove_the_nodes_that_they_no_longer_need() {
    assert_examples(include_str!("autoscalers/removal.yaml"));
}

#[test]
fn a_constant_load_is_measured_as_constant_while_replicas_stop() {
    // The load is 5 requests at all times, once the first has ended.
    let scenario = "
version: 1
nodes: [{count: 8, cpu: 4}]
until: 20m
workload: [{class: r, arrivals: {deterministic: {every: 4s}}, service: {fixed: 20s}}]
services: [{name: web, replicas: 10, requests: {cpu: 1}, start: 5s}]
autoscale: {services: [{service: web, class: r, max: 30, target: 52, predict: {lead: 2m}}]}";
    for script in ["", "\nscript: [{at: 10m, update: {service: web, image: v2}}]"] {
        let scenario = Scenario::parse(&format!("{scenario}{script}")).unwrap();
        let mut world = World::new(&scenario).unwrap();
        world.run(Time::NEVER, &mut ());

        for (at, load) in world.scaling_loads(0) {
            if at.as_secs_f64() > 60.0 {
                assert!((load - 5.0).abs() < 1e-6, "the load is {load} at {at}{script}");
            }
        }
        // The ramp at the start causes one rise, which is then undone.
        assert_eq!(measured_value(&world.view(), &world, "autoscalers.web.reversals"), Some(1.0));
    }
}

/// The load is 2.5 processors, which 5 replicas serve at their target.
#[test]
fn the_forecast_of_a_constant_load_adds_no_replica() {
    let scenario = "
nodes: [{cpu: 40}]
until: 20m
workload: [{class: r, arrivals: {deterministic: {every: 1s}}, service: {fixed: 2500ms}}]
services: [{name: web, replicas: 14, requests: {cpu: 1}}]
autoscale: {services: [{service: web, class: r, max: 30, target: 50, tolerance: 0VARIANT}]}";
    assert_variants(scenario, &["", ", predict: {lead: 2m}"], "autoscalers.web.replicas", 5.0);
}

#[test]
fn the_peak_includes_the_replicas_that_a_step_asks_for() {
    let scenario = "
nodes: [{cpu: 40}]
until: 2m
workload: [{class: r, arrivals: {deterministic: {every: 1s}}, service: {fixed: 1s}}]
services: [{name: web, replicas: 2, requests: {cpu: 1}}]
autoscale: {services: [{service: web, class: r, max: 30, target: 50}]}
script: [{at: 5s, scale: {service: web, replicas: 20}}]";
    assert_metric(scenario, "autoscalers.web.peak", 20.0);
}
