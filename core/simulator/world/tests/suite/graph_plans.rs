//! Tests of the plans of `heft` and `cpop` for tasks that are under way or arrive later.

use crate::measurements::{assert_variants, measure};
use switchyard_base::rng::Rng;
use switchyard_support::Edited as _;

const PLANNERS: [&str; 2] = ["heft", "cpop"];

/// The first node is busy until 100 s, and six tasks of 10 s wait.
const ONE_LONG_TASK: &str = "
nodes: [{}]
policies: {binding: late, place: VARIANT}
workload:
  - tasks: [{name: A, work: 100s}, {name: B, work: 10s}, {name: C, work: 10s}, {name: D, work: 10s},
        {name: E, work: 10s}, {name: F, work: 10s}, {name: G, work: 10s},
        {work: 1s, after: [A, B, C, D, E, F, G]}]
";

#[test]
fn a_new_plan_counts_only_the_rest_of_a_running_task() {
    let scenario = format!("{ONE_LONG_TASK}script: [{{at: 99s, add_node: {{name: w2}}}}]");
    assert_variants(&scenario, &PLANNERS, "makespan", 131.0);
}

#[test]
fn a_plan_follows_the_room_that_containers_leave() {
    let scenario = "
until: 1h
nodes: [{count: 2}]
policies: {binding: late, place: VARIANT}
services: [{name: web, requests: {cpu: 1}}]
script: [{at: 5s, scale: {service: web, replicas: 0}}]
workload: [{tasks: [{name: a, work: 10s}, {work: 100s, after: [a]}, {work: 100s, after: [a]}]}]";
    assert_variants(scenario, &PLANNERS, "makespan", 110.0);
}

#[test]
fn a_plan_avoids_the_node_that_a_batch_job_has_taken() {
    let scenario = "
nodes: [{count: 3}]
policies: {binding: late, place: VARIANT}
batch: {jobs: [{name: long, arrival: 5s, stages: [{tasks: 1, service: 1h}]}]}
workload:
  - class: flow
    tasks: [{name: a, work: 100s}, {work: 100s, after: [a]}, {work: 100s, after: [a]}]";
    assert_variants(scenario, &PLANNERS, "classes.flow.wait.max", 100.0);
}

#[test]
fn a_new_leader_continues_the_new_plan() {
    let scenario = format!(
        "{ONE_LONG_TASK}control: raft
until: 200s
script: [{{at: 99s, add_node: {{name: w2}}}}, {{at: 105s, crash: leader}}]"
    );
    assert_variants(&scenario, &PLANNERS, "makespan", 131.0);
}

#[test]
fn running_tasks_keep_their_nodes_in_a_new_plan() {
    let scenario = "
nodes: [{count: 3}]
policies: {binding: late, place: VARIANT}
workload:
  - tasks: [{work: 100s}, {work: 90s}, {name: C, work: 10s}, {name: D, work: 10s, after: [C]},
        {work: 10s, after: [D]}]
script: [{at: 1s, add_node: {name: w4, speed: 1.1}}]";
    assert_variants(scenario, &PLANNERS, "makespan", 100.0);
}

#[test]
fn a_planner_that_takes_over_plans_only_the_remaining_tasks() {
    // At 95 s, the long task has 5 s left. Each node then runs two of the short ones.
    let scenario = "
nodes: [{count: 2}]
policies: {binding: late, place: first_fit}
workload:
  - tasks: [{work: 100s}, {name: B, work: 95s}, {work: 10s, after: [B]}, {work: 10s, after: [B]},
        {work: 10s, after: [B]}, {work: 10s, after: [B]}]
script: [{at: 94s, set_place: VARIANT}]";
    assert_variants(scenario, &PLANNERS, "makespan", 120.0);
}

#[test]
fn a_task_on_a_drained_node_leaves_the_others_free() {
    // The long task ends on the drained node, while the other node runs the chain.
    let scenario = "
nodes: [{count: 2}]
policies: {binding: late, place: VARIANT}
workload:
  - tasks: [{work: 100s}, {name: B, work: 10s}, {name: C, work: 10s, after: [B]}, {work: 10s, after: [C]}]
until: 200s
script: [{at: 1s, drain: w1}]";
    assert_variants(scenario, &PLANNERS, "makespan", 100.0);
}

#[test]
fn a_new_plan_leaves_containers_their_resources() {
    // Only the node without the container has room for the short tasks.
    let scenario = "
nodes: [{count: 2, cpu: 4}]
services: [{name: s, requests: {cpu: 3}}]
policies: {binding: late, place: VARIANT}
workload:
  - tasks: [{work: 100s}, {work: 100s}, {name: A, work: 10s, cpu: 2},
        {work: 10s, cpu: 2, after: [A]}, {work: 10s, cpu: 2, after: [A]},
        {work: 10s, cpu: 2, after: [A]}]
control: raft
until: 130s
";
    for step in ["add_node: {name: w3, cpu: 0.25}", "crash: leader"] {
        let scenario = format!("{scenario}script: [{{at: 5s, {step}}}]");
        assert_variants(&scenario, &PLANNERS, "makespan", 100.0);
    }
}

/// Four tasks of 60 s follow one of 10 s, on four nodes.
const MORNING: &str = "
nodes: [{count: 4}]
policies: {binding: late, place: VARIANT}
workload:
  - class: morning
    tasks: [{name: A, work: 10s}, {work: 60s, after: [A]}, {work: 60s, after: [A]},
        {work: 60s, after: [A]}, {work: 60s, after: [A]}]
";

#[test]
fn a_later_workflow_does_not_delay_an_earlier_one() {
    let scenario = format!(
        "{MORNING}  - class: evening
    tasks: [{{name: B, work: 10s, arrival: 1h}}, {{work: 90s, after: [B], arrival: 1h}},
        {{work: 90s, after: [B], arrival: 1h}}, {{work: 90s, after: [B], arrival: 1h}},
        {{work: 90s, after: [B], arrival: 1h}}]"
    );
    assert_variants(&scenario, &PLANNERS, "classes.morning.turnaround.max", 70.0);
    assert_variants(&scenario, &PLANNERS, "classes.evening.turnaround.max", 100.0);
}

#[test]
fn no_node_waits_for_a_task_whose_dependency_has_not_arrived() {
    let scenario = format!(
        "{MORNING}  - {{class: evening, tasks: [{{name: B, work: 1s, arrival: 1h}}, {{work: 500s, after: [B]}}]}}"
    );
    assert_variants(&scenario, &PLANNERS, "classes.morning.turnaround.max", 70.0);
}

#[test]
fn tasks_without_dependencies_go_where_they_finish_first() {
    let listed = "tasks: [{work: 100s}, {work: 100s}, {work: 100s}]";
    let generated = "arrivals: {deterministic: {every: 1s}}, limit: 3, service: 100s";
    for source in [listed, generated] {
        let scenario = format!(
            "nodes: [{{}}, {{speed: 10}}]
policies: {{binding: late, place: VARIANT}}
workload: [{{{source}}}]"
        );
        assert_variants(&scenario, &PLANNERS, "makespan", 30.0);
    }
}

#[test]
fn a_new_critical_path_avoids_a_busy_node() {
    let scenario = "
nodes: [{count: 2}]
policies: {binding: late, place: VARIANT}
workload: [{tasks: [{work: 50s}, {work: 100s, arrival: 5s}]}]";
    assert_variants(scenario, &PLANNERS, "makespan", 105.0);
}

#[test]
fn work_that_arrives_after_a_task_has_ended_never_changes_it() {
    for seed in 0..40 {
        let mut rng = Rng::stream(seed, "tasks");
        let mut tasks = Vec::new();
        for index in 0..8 {
            let has_dependency = seed % 2 == 0 && index > 0 && rng.below(2) == 0;
            let after =
                if has_dependency { format!("t{}", rng.below(index)) } else { String::new() };
            let (work, arrival) = (1 + rng.below(30), 10 * rng.below(3));
            tasks.push(format!(
                "{{name: t{index}, work: {work}s, arrival: {arrival}s, after: [{after}]}}"
            ));
        }
        let early = format!(
            "nodes: [{{}}, {{cpu: 2}}, {{speed: 2}}]
policies: {{binding: late, place: VARIANT}}
workload:
  - {{class: early, tasks: [{}]}}",
            tasks.join(", ")
        );
        let both = format!(
            "{early}
  - {{class: late, tasks: [{{work: 99s, arrival: 1h, after: [t3]}}, {{work: 80s, arrival: 1h}}]}}"
        );

        let metric = "classes.early.turnaround.mean";
        for planner in PLANNERS {
            let alone = measure(&early.edited("VARIANT", planner), metric);
            assert_variants(&both, &[planner], metric, alone);
        }
    }
}
