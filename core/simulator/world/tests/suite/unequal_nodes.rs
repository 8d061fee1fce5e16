//! Tests of balancers and placement rules on nodes with several cores and other speeds.

use crate::measurements::{assert_metric, assert_variants, measure};

/// All tasks fit on the fast node at once.
#[test]
fn the_free_cores_of_a_fast_node_are_used() {
    let scenario = "
nodes: [{cpu: 4, speed: 2}, {}]
policies: {VARIANT}
workload: [{tasks: [{work: 7s}, {work: 8s}, {work: 9s}, {work: 10s}]}]";
    let variants = [
        "balance: greedy",
        "binding: late, balance: greedy",
        "binding: late, place: min_min",
        "binding: late, place: max_min",
        "binding: late, place: sufferage",
        "binding: late, place: assignment",
        "binding: late, place: generalized_assignment",
        "binding: late, place: linear_relaxation",
    ];
    assert_variants(scenario, &variants, "makespan", 5.0);
}

#[test]
fn a_graph_schedule_uses_all_cores() {
    let scenario = "
nodes: [{cpu: 4}, {}]
policies: {binding: late, place: VARIANT}
workload:
  - tasks: [{name: A, work: 1s}, {work: 10s, after: [A]}, {work: 10s, after: [A]},
        {work: 10s, after: [A]}, {work: 10s, after: [A]}, {work: 10s, after: [A]}]";
    let variants = ["heft", "cpop"];
    assert_variants(scenario, &variants, "makespan", 11.0);
}

/// The fast node has memory for two tasks. The third would end there at 11 s, and ends at 9 s.
#[test]
fn a_graph_schedule_respects_memory() {
    let scenario = "
nodes: [{cpu: 4, memory: 2, speed: 2}, {memory: 2, speed: 1.25}]
policies: {binding: late, place: VARIANT}
workload:
  - memory: 1
    tasks: [{name: A, work: 2s}, {work: 10s, after: [A]}, {work: 10s, after: [A]},
        {work: 10s, after: [A]}]";
    let variants = ["heft", "cpop"];
    assert_variants(scenario, &variants, "makespan", 9.0);
}

#[test]
fn greedy_equals_one_central_queue_on_nodes_of_equal_speed() {
    for nodes in ["{count: 4}", "{count: 2, speed: 2}", "{cpu: 3}, {}", "{count: 20, speed: 0.2}"] {
        let scenario = |policies: &str| {
            format!(
                "nodes: [{nodes}]
policies: {{{policies}}}
until: 150s
workload: [{{arrivals: {{poisson: {{rate: 3.6}}}}, service: {{exponential: {{mean: 1s}}}}}}]"
            )
        };
        let central = measure(&scenario("binding: late"), "all.wait.mean");
        assert_metric(&scenario("balance: greedy"), "all.wait.mean", central);
    }
}

#[test]
fn a_bandit_learns_the_same_when_all_work_and_all_speeds_grow() {
    let scenario = |factor: u32| {
        let fast = 4 * factor;
        format!(
            "nodes: [{{speed: {fast}}}, {{speed: {factor}}}]
policies: {{balance: {{bandit: {{third: none}}}}}}
until: 150s
workload: [{{arrivals: {{poisson: {{rate: 2}}}}, service: {{fixed: {factor}s}}}}]"
        )
    };
    assert_metric(&scenario(8), "all.wait.mean", measure(&scenario(1), "all.wait.mean"));
}

/// Round robin would offer the slow nodes four times the work that they can do.
#[test]
fn a_bandit_learns_to_spare_slow_nodes() {
    let scenario = "
seed: 3
until: 10m
nodes: [{name: fast, count: 2, speed: 4}, {name: slow, count: 4, speed: 0.25}]
policies: {balance: bandit}
workload: [{class: tasks, arrivals: {poisson: {rate: 6}}, service: {exponential: {mean: 1s}}}]";
    let turnaround = measure(scenario, "all.turnaround.mean");
    assert!(turnaround < 1.05, "{turnaround}");
}

/// The first three tasks start at once, in whichever order the queue offers them.
#[test]
fn a_graph_schedule_follows_the_order_of_a_fair_queue() {
    let scenario = "
nodes: [{cpu: 4}]
policies: {binding: late, VARIANT}
workload: [{tasks: [{name: A, work: 10s}, {work: 9s}, {work: 8s}, {work: 1s, after: [A]}]}]";
    let variants = ["queue: drf, place: heft", "queue: max_min, place: cpop"];
    assert_variants(scenario, &variants, "makespan", 11.0);
}
