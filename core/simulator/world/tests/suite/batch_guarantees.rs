//! Tests of the reservations of batch jobs, and of the shares of their queues.

use crate::measurements::{assert_metric, assert_variants, measure};
use switchyard_support::Edited as _;

#[test]
fn wasted_time_is_the_time_that_the_lost_work_took() {
    let scenario = "
nodes: [{speed: 4}]
policies: {binding: late}
batch: {jobs: [{name: j, stages: [{tasks: 1, service: {fixed: 40s}}]}]}
script: [VARIANT{at: 9s, crash: w1}, {at: 10s, restart: w1}]";
    let variants = ["", "{at: 5s, slow: {node: w1, factor: 0.1}}, "];
    assert_variants(scenario, &variants, "batch.wasted", 9.0);
}

#[test]
fn a_queue_keeps_to_its_max_under_processor_sharing() {
    let scenario = "
nodes: [{cpu: 10}]
policies: {binding: late, queue: VARIANT}
batch:
  queues: [{name: a, max: 0.2}]
  jobs: [{name: j, queue: a, stages: [{tasks: 10, service: {fixed: 10s}}]}]";
    assert_variants(scenario, &["fcfs", "processor_sharing"], "makespan", 50.0);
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

#[test]
fn reclaiming_frees_the_processors_of_a_wide_task_on_one_node() {
    let scenario = "
nodes: [{count: 4, cpu: 4}]
policies: {binding: late}
batch:
  reclaim: true
  queues: [{name: a}, {name: b}]
  jobs:
    - {name: jb, queue: b, stages: [{tasks: 16, service: {fixed: 500s}}]}
    - {name: ja, queue: a, arrival: 10s, stages: [{VARIANT, service: {fixed: 10s}}]}";
    let variants =
        [("tasks: 1, cpu: 3", 3.0), ("tasks: 1, cpu: 4", 4.0), ("tasks: 2, gang: 2, cpu: 4", 8.0)];
    for (stage, victims) in variants {
        assert_variants(scenario, &[stage], "jobs.ja.wait", 0.0);
        assert_variants(scenario, &[stage], "batch.preempted", victims);
    }
}

/// A task of `workload` needs the whole node, which is free at 5 s.
const WAITING_TASK: &str = "
nodes: [{cpu: 4}]
policies: {binding: late, queue: fcfs}
workload: [{class: wide, tasks: [{work: 5s, cpu: 4, arrival: 2s}]}]
batch:
  gangs: backfill
  jobs:
    - {name: first, stages: [{tasks: 1, service: {fixed: 5s}}]}
    - {name: long, arrival: 3s, stages: [{tasks: 2, gang: 2, service: {fixed: 500s}}]}
    - {name: short, arrival: 3s, stages: [{tasks: 1, service: {fixed: 2s}}]}";

#[test]
fn jobs_do_not_delay_a_waiting_task() {
    let metric = "classes.wide.response.max";
    let queues = ["fcfs", "easy", "conservative", "drf", "lottery"];
    assert_variants(&WAITING_TASK.edited("fcfs", "VARIANT"), &queues, metric, 3.0);
    let scenario = WAITING_TASK.edited("backfill", "VARIANT");
    let admissions = ["backfill", "strict", "skip", "one_by_one"];
    assert_variants(&scenario, &admissions, metric, 3.0);
    assert_variants(&scenario, &admissions, "jobs.long.wait", 7.0);
}

#[test]
fn a_short_job_fills_the_gap_before_a_waiting_task_unless_the_order_is_strict() {
    assert_metric(WAITING_TASK, "jobs.short.wait", 0.0);
    assert_metric(&WAITING_TASK.edited("backfill", "strict"), "jobs.short.wait", 7.0);
}

const GANG_BEHIND_CONTAINER: &str = "
nodes: [{cpu: 4}]
until: 600s
policies: {binding: late}
services: [{name: c, kind: job, work: 5s, requests: {cpu: 1}}]
batch:
  gangs: VARIANT
  jobs:
    - {name: gang, arrival: 1s, stages: [{tasks: 4, gang: 4, service: {fixed: 10s}}]}
    - {name: later, arrival: 2s, stages: [{tasks: 1, service: {fixed: 500s}}]}";

#[test]
fn a_gang_keeps_its_turn_behind_the_container_of_a_job() {
    assert_variants(GANG_BEHIND_CONTAINER, &["strict", "backfill"], "jobs.gang.wait", 4.0);
}

#[test]
fn no_job_waits_for_a_container_that_may_never_end() {
    let variants = ["strict", "backfill"];
    let service = GANG_BEHIND_CONTAINER.edited("kind: job, work: 5s, ", "");
    assert_variants(&service, &variants, "jobs.later.wait", 0.0);
    let failing = GANG_BEHIND_CONTAINER.edited("work: 5s", "work: 5s, fails: {after: {fixed: 3s}}");
    assert_variants(&failing, &variants, "jobs.later.wait", 1.0);
}

/// The gang needs all that `p` may hold, which is free at 5 s.
#[test]
fn a_gang_keeps_its_turn_under_the_max_of_its_parent() {
    let scenario = "
nodes: [{cpu: 8}]
policies: {binding: late}
batch:
  gangs: VARIANT
  queues: [{name: p, max: 0.5}, {name: x, parent: p}, {name: y, parent: p}, {name: b}]
  jobs:
    - {name: first, queue: y, stages: [{tasks: 1, service: {fixed: 5s}}]}
    - {name: gang, queue: x, arrival: 1s, stages: [{tasks: 4, gang: 4, service: {fixed: 10s}}]}
    - {name: long, queue: y, arrival: 2s, stages: [{tasks: 1, service: {fixed: 500s}}]}
    - {name: short, queue: y, arrival: 2s, stages: [{tasks: 1, service: {fixed: 3s}}]}
    - {name: sibling, queue: x, arrival: 2s, stages: [{tasks: 1, service: {fixed: 3s}}]}
    - {name: other, queue: b, arrival: 2s, stages: [{tasks: 4, service: {fixed: 500s}}]}";
    assert_variants(scenario, &["strict", "backfill"], "jobs.gang.wait", 4.0);
    assert_variants(scenario, &["strict", "backfill"], "jobs.other.turnaround", 500.0);
    for metric in ["jobs.short.wait", "jobs.sibling.wait"] {
        assert_variants(scenario, &["backfill"], metric, 0.0);
        assert_variants(scenario, &["strict"], metric, 13.0);
    }
}

#[test]
fn a_guarantee_goes_before_the_reservation_of_a_borrower() {
    let scenario = "
nodes: [{cpu: 12}]
policies: {binding: late}
batch:
  reclaim: VARIANT
  queues: [{name: a}, {name: b}, {name: c}]
  jobs:
    - {name: jb, queue: b, stages: [{tasks: 11, service: {fixed: 500s}}]}
    - {name: gang, queue: a, arrival: 1s, stages: [{tasks: 12, gang: 12, service: {fixed: 10s}}]}
    - {name: jc, queue: c, arrival: 2s, stages: [{tasks: 1, service: {fixed: 600s}}]}";
    assert_variants(scenario, &["true"], "jobs.jc.wait", 0.0);
    assert_variants(scenario, &["false"], "jobs.gang.wait", 499.0);
    let same_queue = scenario.edited("queue: c", "queue: a");
    assert_variants(&same_queue, &["true"], "jobs.gang.wait", 499.0);
}

/// The first node goes on with the task after it is declared dead.
#[test]
fn all_busy_time_beyond_the_work_is_wasted() {
    for checkpoint in ["", ", checkpoint: {every: 6s, cost: 0s}"] {
        for repair in ["", ", {at: 19s, heal: all}", ", {at: 60s, heal: all}"] {
            let scenario = format!(
                "
nodes: [{{count: 2}}]
until: 100s
policies: {{binding: late, detect: {{heartbeat: 1s, timeout: 3s}}}}
batch: {{jobs: [{{name: j, stages: [{{tasks: 1, service: {{fixed: 20s}}{checkpoint}}}]}}]}}
script: [{{at: 5s, isolate: w1}}{repair}]"
            );
            let busy_time = measure(&scenario, "utilisation") * 200.0;
            assert_metric(&scenario, "batch.wasted", busy_time - 20.0);
        }
    }
}
