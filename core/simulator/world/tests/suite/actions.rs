//! Tests of classes and workers whose names read like an intervention.

use crate::measurements::{assert_metric, assert_variants};

#[test]
fn cancel_names_a_class_before_an_intervention() {
    let scenario = "
until: 10s
nodes: [{}]
workload: [{class: &name 'VARIANT', timeout: 20s, tasks: [{work: 4s}, {work: 4s}]}]
script: [{at: 1s, cancel: *name}]";
    let names = ["cache/get", "load/50%", "cut/a<->b", "script/faults"];
    assert_variants(scenario, &names, "clients.failed", 2.0);
}

#[test]
fn cancelling_the_faults_spares_the_cancellation_of_a_class() {
    let scenario = "
until: 10s
nodes: [{}]
workload: [{class: cache/get, timeout: 20s, tasks: [{work: 4s}]}]
script: [{at: 2s, cancel: cache/get}, {at: 1s, cancel: script/faults}]";
    assert_metric(scenario, "clients.failed", 1.0);
}

#[test]
fn stall_names_a_worker_before_a_message() {
    let scenario = "
until: 10s
nodes: [{name: message/12}]
workload: [{tasks: [{work: 4s}]}]
script: [{at: 1s, stall: {node: message/12, for: 2s}}]";
    assert_metric(scenario, "makespan", 6.0);
}

#[test]
fn a_flush_that_reaches_a_cache_cancels_no_class() {
    let scenario = "
until: 10s
nodes: [{cpu: 4}]
workload:
  - {class: cache/get, tasks: [{work: 1s, key: k}, {work: 4s, key: k}], calls: get}
  - {class: get, service: 1ms, cache: {capacity: 2}, calls: db}
  - {class: db, service: 1ms}
script: [{at: 2s, flush: get}]";
    assert_metric(scenario, "layers.db.requests", 2.0);
}
