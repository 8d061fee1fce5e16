//! Faults of all links of a node, when that node gains peers later.

use crate::measurements::{assert_metric, assert_variants};
use switchyard_support::Edited as _;

/// A database that is cut off, and a caller that is added at 2 s.
const ADDED_CALLER: &str = "until: 6s
nodes: [{name: web, labels: {t: web}}, {name: db}]
workload:
  - {class: web, nodes: [t=web], arrivals: {poisson: {rate: 20}}, service: 1ms, calls: db}
  - {class: db, nodes: [db], service: 5ms, timeout: 200ms}
script: [{at: 0s, VARIANT}, {at: 2s, add_node: {name: extra, labels: {t: web}}}]";

#[test]
fn an_added_node_cannot_reach_a_node_that_is_cut_off_from_all() {
    let faults = [
        "isolate: db",
        "impair: {from: all, to: db, loss: 1}",
        "impair: {from: db, to: all, loss: 1}",
    ];
    assert_variants(ADDED_CALLER, &faults, "clients.answered", 0.0);
}

#[test]
fn a_healed_isolation_does_not_spread() {
    let scenario = ADDED_CALLER.edited("VARIANT", "isolate: db}, {at: 0s, heal: all");
    assert_metric(&scenario, "clients.failed", 0.0);
}

#[test]
fn a_membership_protocol_that_starts_later_does_not_reach_an_isolated_worker() {
    let scenario = "until: 110s
nodes: [{count: 4}]
workload: [{start: 100s, arrivals: {deterministic: {every: 100ms}}, service: 10ms, timeout: 1s}]
policies: {detect: fixed_timeout}
script: [{at: 10s, isolate: w1}, {at: 50s, set_detect: VARIANT}]";
    assert_variants(scenario, &["swim", "gossip"], "clients.failed", 0.0);
}
