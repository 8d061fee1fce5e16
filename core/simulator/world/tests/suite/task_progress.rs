//! Tests of the policies that decide by how far running tasks have come.

use crate::measurements::assert_variants;

/// The first node has 1 s left, and the second 59 s.
#[test]
fn greedy_leaves_out_the_work_that_is_done() {
    let scenario = "
nodes: [{count: 2}]
until: 300s
VARIANT
workload:
  - {class: early, tasks: [{work: 100s}, {work: 60s, arrival: 98s}]}
  - {class: last, tasks: [{work: 1s, arrival: 99s}]}";
    let variants = [
        "policies: {balance: greedy}",
        "script: [{at: 98.5s, set_balance: greedy}]\npolicies: {balance: least_connections}",
        "control: raft\nscript: [{at: 90s, crash: leader}]\npolicies: {balance: greedy}",
        "policies: {balance: {bandit: {first: greedy, second: none, third: none}}}",
    ];
    assert_variants(scenario, &variants, "classes.last.turnaround.max", 2.0);
}

/// At 90 s, the two tasks on the first node have 10 s left, and the other task has 30 s.
#[test]
fn greedy_counts_the_progress_of_preempted_tasks() {
    let scenario = "
nodes: [{count: 2}]
policies: {balance: greedy, queue: VARIANT}
workload: [{tasks: [{work: 50s}, {work: 60s}, {work: 50s}, {work: 40s, arrival: 80s},
        {work: 100s, arrival: 90s}]}]";
    let variants = ["round_robin", "processor_sharing"];
    assert_variants(scenario, &variants, "makespan", 200.0);
}

/// The fast node is free at 100 s, and needs 10 s.
#[test]
fn a_mapping_waits_for_a_fast_node_that_is_nearly_done() {
    let scenario = "
nodes: [{speed: 10}, {}]
policies: {binding: late, place: VARIANT}
workload: [{tasks: [{work: 1000s}, {work: 100s, arrival: 99s}]}]";
    let variants = ["min_min", "max_min", "sufferage"];
    assert_variants(scenario, &variants, "makespan", 110.0);
}

#[test]
fn a_mapping_knows_the_tasks_from_before_its_time() {
    let scenario = "
nodes: [{speed: 10}, {}]
until: 300s
VARIANT
workload: [{tasks: [{work: 1000s}, {work: 100s, arrival: 99s}]}]";
    let variants = [
        "policies: {binding: late}\nscript: [{at: 90s, set_place: min_min}]",
        "control: raft\nscript: [{at: 90s, crash: leader}]\npolicies: {binding: late, place: min_min}",
    ];
    assert_variants(scenario, &variants, "makespan", 110.0);
}

#[test]
fn a_reservation_survives_a_failover() {
    let scenario = "
nodes: [{cpu: 4}]
until: 200s
control: raft
script: [{at: 90s, crash: leader}]
policies: {binding: late, queue: VARIANT}
workload:
  - {class: narrow, tasks: [{work: 100s, cpu: 2}, {work: 80s, cpu: 2, arrival: 95s}]}
  - {class: wide, tasks: [{work: 10s, cpu: 4, arrival: 1s}]}";
    let variants = ["easy", "conservative"];
    assert_variants(scenario, &variants, "classes.wide.wait.max", 99.0);
}

#[test]
fn backfilling_knows_the_tasks_from_before_its_time() {
    let scenario = "
nodes: [{cpu: 4}]
until: 200s
policies: {binding: late}
script: [{at: 90s, set_queue: VARIANT}]
workload:
  - {class: narrow, tasks: [{work: 100s, cpu: 2}, {work: 80s, cpu: 2, arrival: 95s}]}
  - {class: wide, tasks: [{work: 10s, cpu: 4, arrival: 1s}]}";
    let variants = ["easy", "conservative"];
    assert_variants(scenario, &variants, "classes.wide.wait.max", 99.0);
}

/// The dependent would fetch for 100 s in the gap that ends at 30 s. Its input is on the small node,
/// where it does not fit.
#[test]
fn backfilling_counts_the_fetch_of_a_waiting_task() {
    let scenario = "
nodes: [{cpu: 1}, {cpu: 4}]
network: {bandwidth: 1}
policies: {binding: late, queue: VARIANT}
workload:
  - {class: a, tasks: [{name: A, work: 2s, output: 100}, {work: 30s, cpu: 2},
        {work: 5s, cpu: 2, after: [A]}]}
  - {class: wide, tasks: [{work: 10s, cpu: 4, arrival: 1s}]}";
    let variants = ["easy", "conservative"];
    assert_variants(scenario, &variants, "classes.wide.wait.max", 29.0);
}

/// The dependent holds its cores until 107 s, so the last task fits into the gap.
#[test]
fn backfilling_counts_the_fetch_of_a_running_task() {
    let scenario = "
nodes: [{cpu: 1}, {cpu: 4}]
network: {bandwidth: 1}
policies: {binding: late, queue: VARIANT}
workload:
  - {class: a, tasks: [{name: A, work: 2s, output: 100}, {work: 5s, cpu: 2, after: [A]},
        {work: 10s, cpu: 4, arrival: 3s}]}
  - {class: last, tasks: [{work: 50s, cpu: 2, arrival: 4s}]}";
    let variants = ["easy", "conservative"];
    assert_variants(scenario, &variants, "classes.last.wait.max", 0.0);
}

/// The last task must stay off the large node, which is reserved from 10 s.
#[test]
fn a_shared_queue_backfills_on_the_planned_replica() {
    let scenario = "
nodes: [{cpu: 4, weight: 9}, {cpu: 2}]
policies: {balance: smooth_weighted_round_robin, queue: VARIANT}
workload:
  - binding: late
    tasks: [{work: 10s, cpu: 3}, {work: 5s, cpu: 4, arrival: 1s}, {work: 50s, arrival: 2s}]";
    let variants = ["easy", "conservative"];
    assert_variants(scenario, &variants, "all.wait.max", 9.0);
}

/// The two dependents run side by side.
#[test]
fn a_graph_schedule_survives_a_failover() {
    let scenario = "
nodes: [{count: 2}]
until: 300s
control: raft
script: [{at: 90s, crash: leader}]
policies: {binding: late, place: VARIANT}
workload: [{tasks: [{name: A, work: 100s}, {name: B, work: 99s}, {work: 10s, after: [A, B]},
        {work: 10s, after: [A, B]}]}]";
    let variants = ["heft", "cpop"];
    assert_variants(scenario, &variants, "makespan", 110.0);
}

#[test]
fn peak_ewma_sees_whole_response_times_after_a_failover() {
    // The first node answers after 100 s and the second after 20 s. Counted from the failover, the
    // first would take 10 s and the second 15 s.
    let ends = crate::task_ends::ends(
        "control: raft, until: 3m, nodes: [{}, {speed: 2}], script: [{at: 90s, crash: leader}],
         policies: {balance: {peak_ewma: {choices: 0, decay: 1h}}}",
        "{work: 100s}, {arrival: 85s, work: 40s}, {arrival: 110s, work: 10s}",
    );
    assert_eq!(ends[2].round(), 115.0);
}
