//! Tests of the reservations of batch jobs, and of the shares of their queues.

use crate::measurements::{assert_metric, assert_variants};

/// At 76 s, the first task has done 304 s of work, and the second 71 s.
#[test]
fn reclaiming_loses_the_least_work() {
    let scenario = "
nodes: [{name: fast, speed: 4}, {}]
policies: {binding: late}
batch:
  reclaim: true
  queues: [{name: a}, {name: b}]
  jobs:
    - {name: i, queue: a, stages: [{tasks: 1, service: {fixed: 500s},
        checkpoint: {every: 100s, cost: 0s}}]}
    - {name: j, queue: a, arrival: 5s, stages: [{tasks: 1, service: {fixed: 500s},
        checkpoint: {every: 100s, cost: 0s}}]}
    - {name: k, queue: b, arrival: 76s, stages: [{tasks: 1, service: {fixed: 10s}}]}";
    assert_metric(scenario, "batch.wasted", 4.0);
}

/// At 50 s, the first task has done 10 s + 4 s of work, and the second 45 s.
#[test]
fn reclaiming_sees_that_a_slowed_task_has_done_less() {
    let scenario = "
nodes: [{name: slowed}, {}]
policies: {binding: late}
script: [{at: 10s, slow: {node: slowed, factor: 0.1}}]
batch:
  reclaim: true
  queues: [{name: a}, {name: b}]
  jobs:
    - {name: i, queue: a, stages: [{tasks: 1, service: {fixed: 500s}}]}
    - {name: j, queue: a, arrival: 5s, stages: [{tasks: 1, service: {fixed: 500s}}]}
    - {name: k, queue: b, arrival: 50s, stages: [{tasks: 1, service: {fixed: 10s}}]}";
    assert_metric(scenario, "batch.wasted", 14.0);
}

#[test]
fn a_fetch_that_outlasts_the_gap_is_not_backfilled() {
    let scenario = "
nodes: [{count: 2}]
network: {bandwidth: 1}
policies: {binding: late}
batch:
  jobs:
    - {name: first, stages: [{tasks: 1, service: {fixed: 30s}}]}
    - {name: gang, arrival: 1s, stages: [{tasks: 2, gang: 2, service: {fixed: 10s}}]}
    - {name: small, arrival: 2s, stages: [{tasks: 3, service: {fixed: 5s},
        input: {size: 100, replicas: 1}}]}";
    assert_metric(scenario, "jobs.gang.wait", 29.0);
}

#[test]
fn a_gang_keeps_its_turn_behind_an_ordinary_task() {
    let scenario = "
nodes: [{cpu: 4}]
policies: {binding: late}
workload: [{tasks: [{work: 5s}]}]
batch:
  gangs: VARIANT
  jobs:
    - {name: gang, arrival: 1s, stages: [{tasks: 4, gang: 4, service: {fixed: 10s}}]}
    - {name: later, arrival: 2s, stages: [{tasks: 1, service: {fixed: 500s}}]}";
    let variants = ["strict", "backfill"];
    assert_variants(scenario, &variants, "jobs.gang.wait", 4.0);
}

#[test]
fn the_reservation_of_a_gang_survives_a_failover() {
    let scenario = "
nodes: [{cpu: 2}]
until: 300s
control: raft
script: [{at: 90s, crash: leader}]
policies: {binding: late}
batch:
  jobs:
    - {name: first, stages: [{tasks: 1, service: {fixed: 100s}}]}
    - {name: gang, arrival: 1s, stages: [{tasks: 2, gang: 2, service: {fixed: 10s}}]}
    - {name: later, arrival: 95s, stages: [{tasks: 1, service: {fixed: 80s}}]}";
    assert_metric(scenario, "jobs.gang.wait", 99.0);
}

#[test]
fn children_divide_the_capped_share_of_their_parent() {
    let scenario = "
nodes: [{count: 10}]
policies: {binding: late}
batch:
  reclaim: VARIANT
  queues: [{name: a, max: 0.4}, {name: x, parent: a}, {name: y, parent: a}, {name: b}]
  jobs:
    - {name: jx, queue: x, stages: [{tasks: 4, service: {fixed: 500s}}]}
    - {name: jb, queue: b, stages: [{tasks: 6, service: {fixed: 500s}}]}
    - {name: jy, queue: y, arrival: 2s, stages: [{tasks: 2, gang: 2, service: {fixed: 10s}}]}";
    assert_variants(scenario, &["true"], "queues.y.guaranteed", 0.2);
    assert_variants(scenario, &["true"], "jobs.jy.wait", 0.0);
    // Queue b is above its share too, but its capacity is of no use to y.
    assert_variants(scenario, &["true"], "jobs.jb.turnaround", 500.0);
    assert_variants(scenario, &["false"], "queues.y.starved", 498.0);
}
