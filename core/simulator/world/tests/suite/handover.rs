//! Tests that the order of the central queue survives a failover.

use crate::measurements::assert_variants;
use crate::task_ends::ends;
use switchyard_base::rng::Rng;

/// Disciplines whose decisions fall close to whole seconds if all times of the tasks do.
const QUEUES: [&str; 14] = [
    "fcfs",
    "lifo",
    "srtf",
    "easy",
    "conservative",
    "drf",
    "round_robin",
    "feedback",
    "mlfq",
    "{mlfq: {quantum: [1s, 2s, 4s], allotment: [2], boost: 7s}}",
    "stride",
    "{cfs: {sched_latency: 1s, min_granularity: 1s}}",
    "{priority: {quantum: 2s}}",
    "{priority: {preemptive: true, preempted_to_back: true}}",
];

fn ends_with(queue: &str, until: u32, script: &str, tasks: &str) -> Vec<f64> {
    let keys = format!(
        "control: raft, until: {until}s, nodes: [{{}}], script: [{script}], \
         policies: {{binding: late, queue: {queue}}}"
    );
    ends(&keys, tasks)
}

/// Returns whether two lists of ends differ by no more than the latency of a few messages.
fn are_close(left: &[f64], right: &[f64]) -> bool {
    left.len() == right.len()
        && left.iter().zip(right).all(|(left, right)| (left - right).abs() < 0.2)
}

/// Draws tasks that arrive after the first election, some with I/O or a dependency.
fn draw_tasks(rng: &mut Rng) -> String {
    let mut tasks = Vec::new();
    for index in 0..6 {
        let extra = match rng.below(3) {
            0 => ", io_bursts: [{after: 1s, length: 2s}]".to_owned(),
            1 if index > 0 => format!(", after: [t{}]", rng.below(index)),
            _ => String::new(),
        };
        tasks.push(format!(
            "{{name: t{index}, arrival: {}s, work: {}s, priority: {}, weight: {}{extra}}}",
            1 + index,
            2 + rng.below(4),
            rng.below(2),
            1 + rng.below(2),
        ));
    }
    tasks.join(", ")
}

#[test]
fn a_failover_between_two_decisions_moves_no_end() {
    let mut failures = Vec::new();
    for seed in 0..4 {
        let mut rng = Rng::stream(seed, "handover");
        let tasks = draw_tasks(&mut rng);
        let fault = ["crash", "isolate"][seed as usize % 2];
        let script = format!("{{at: {}.3s, {fault}: leader}}", 5 + rng.below(8));
        for queue in QUEUES {
            let expected = ends_with(queue, 45, "", &tasks);
            let actual = ends_with(queue, 45, &script, &tasks);
            if !are_close(&actual, &expected) {
                failures.push(format!("seed {seed}, {queue}: {actual:?}, not {expected:?}"));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn demoted_tasks_stay_behind_a_newcomer() {
    let tasks = "{work: 20s}, {work: 20s}, {work: 20s}, {work: 1s, arrival: 15s}";
    let queue = "{mlfq: {num_queues: 2, quantum: [4s, 4s]}}";
    assert_eq!(ends_with(queue, 20, "{at: 14s, crash: leader}", tasks)[3].round(), 16.0);
}

#[test]
fn a_boost_that_is_due_during_the_outage_is_made_up() {
    // Without the boost at 10 s, the first task would wait for the last one.
    let tasks = "{work: 5s, arrival: 1s}, {work: 4s, arrival: 2s}, {work: 4s, arrival: 8s}, \
                 {work: 4s, arrival: 11s}";
    let queue = "{mlfq: {num_queues: 2, quantum: [4s, 4s], boost: 10s}}";
    let ends = ends_with(queue, 20, "{at: 9.95s, crash: leader}", tasks);
    assert!(are_close(&ends, &[14.0, 9.0, 13.0, 18.0]), "{ends:?}");
}

#[test]
fn a_tenant_reclaims_the_task_that_started_last() {
    // The first task starts again at 7 s, after its I/O.
    let tasks = "{arrival: 1s, work: 50s, tenant: a, io_bursts: [{after: 1s, length: 5s}]}, \
                 {arrival: 3s, work: 50s, tenant: a}, {arrival: 20s, work: 10s, tenant: b}";
    let reclaiming = "{drf: {reclaim: true}}";
    let switch = format!("set_queue: {reclaiming}");
    for (queue, step) in [(reclaiming, "crash: leader"), ("fcfs", switch.as_str())] {
        let keys = format!(
            "control: raft, until: 70s, nodes: [{{cpu: 2}}], script: [{{at: 15s, {step}}}], \
             policies: {{binding: late, queue: {queue}}}"
        );
        let ends = ends(&keys, tasks);
        assert!(are_close(&ends, &[66.0, 53.0, 30.0]), "{step}: {ends:?}");
    }
}

#[test]
fn a_tenant_keeps_the_weight_of_its_newest_task() {
    // With a weight of 9, the first tenant has less than its share on the whole node.
    let scenario = "
nodes: [{cpu: 4}]
control: raft
until: 70s
workload:
  - tasks: [{arrival: 1s, work: 50s, tenant: a}, {arrival: 1s, work: 50s, tenant: a},
        {arrival: 1s, work: 50s, tenant: a}, {arrival: 3s, work: 50s, tenant: a, weight: 9},
        {arrival: 20s, work: 10s, tenant: b}]
VARIANT";
    let variants = [
        "policies: {binding: late, queue: {drf: {reclaim: true}}}\nscript: [{at: 15s, crash: leader}]",
        "policies: {binding: late}\nscript: [{at: 15s, set_queue: {drf: {reclaim: true}}}]",
    ];
    assert_variants(scenario, &variants, "makespan", 60.0);
}

#[test]
fn a_new_leader_keeps_what_the_predictor_has_learnt() {
    // At 60 s, the short task goes first, so the two wait for 1 s in all.
    let scenario = "
nodes: [{}]
control: raft
until: 100s
warm_up: 40s
policies: {binding: late, queue: sjf, predict: exponential_average}
workload:
  - {class: long, tasks: [{work: 30s}, {work: 30s, arrival: 60s}]}
  - {class: short, tasks: [{work: 1s}, {work: 1s, arrival: 60s}]}
script: [VARIANT]";
    assert_variants(scenario, &["", "{at: 50s, crash: leader}"], "all.wait.mean", 0.5);
}
