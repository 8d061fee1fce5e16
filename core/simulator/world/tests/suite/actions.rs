//! Tests of classes and workers whose names read like an intervention.

use crate::measurements::assert_variants;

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
