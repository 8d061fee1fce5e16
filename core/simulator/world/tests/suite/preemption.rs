//! A preemption stops no more tasks than it needs, and the room that it frees is used.

use crate::task_ends::{BINDINGS, ends, scenario};
use switchyard_base::clock::Time;
use switchyard_world::world::World;

fn assert_ends(tasks: &str, expected: &[f64]) {
    for binding in BINDINGS {
        let keys = format!(
            "nodes: [{{cpu: 4}}], \
             policies: {{binding: {binding}, queue: {{priority: {{preemptive: true}}}}}}"
        );
        assert_eq!(ends(&keys, tasks), expected, "{binding}");
    }
}

#[test]
fn a_small_task_is_spared_if_a_wide_one_frees_enough() {
    assert_ends(
        "{work: 20s, priority: 9}, {work: 20s, cpu: 3, priority: 5}, \
         {work: 10s, cpu: 3, priority: 1, arrival: 5s}",
        &[20.0, 30.0, 15.0],
    );
}

#[test]
fn the_more_urgent_of_two_small_tasks_is_spared() {
    assert_ends(
        "{work: 20s, priority: 9}, {work: 20s, priority: 8}, {work: 20s, cpu: 2, priority: 5}, \
         {work: 10s, cpu: 3, priority: 1, arrival: 5s}",
        &[30.0, 20.0, 30.0, 15.0],
    );
}

#[test]
fn a_planning_policy_uses_the_room_that_a_preemption_frees() {
    for policy in ["min_min", "max_min", "sufferage"] {
        let keys = format!(
            "nodes: [{{name: fast, speed: 10}}, {{name: slow}}], \
             policies: {{binding: late, place: {policy}, queue: {{priority: {{preemptive: true}}}}}}"
        );
        let tasks = "{work: 1000s, priority: 0}, {work: 100s, priority: 9, arrival: 1s}, \
                     {work: 200s, priority: 1, arrival: 50s}";
        // The second task has 51 s of work left when the fast node is free.
        assert_eq!(ends(&keys, tasks), [100.0, 105.1, 250.0], "{policy}");
    }
}

#[test]
fn a_plan_does_not_make_a_gang_start_and_stop_for_ever() {
    for policy in ["heft", "cpop"] {
        let keys = format!(
            "nodes: [{{cpu: 3}}], \
             policies: {{binding: late, place: {policy}, queue: {{priority: {{preemptive: true}}}}}}, \
             batch: {{jobs: [{{name: j, priority: 5, stages: [{{tasks: 4, gang: 2, service: 30s}}]}}]}}"
        );
        let tasks = "{name: A, work: 7s, priority: 0}, {work: 3s, cpu: 2, priority: 1, after: [A]}, \
                     {work: 8s, cpu: 2, priority: 9, after: [A]}";
        let mut world = World::new(&scenario(&keys, tasks)).unwrap();
        world.run_with_step_limit(Time::NEVER, 10_000, &mut ());
        assert_eq!(world.tally().completed, 7, "{policy}");
    }
}

#[test]
fn a_preemptor_waits_for_its_victim_to_leave() {
    // The last task arrives while the recall is on the network, and makes the dispatcher decide.
    let keys = "nodes: [{name: fast, speed: 10}, {name: slow}], network: {latency: {fixed: 100ms}}, \
                policies: {binding: late, place: min_min, queue: {priority: {preemptive: true}}}";
    let tasks = "{work: 50s, priority: 5}, {work: 100s, priority: 1, arrival: 1s}, \
                 {work: 500s, priority: 9, arrival: 1.05s}";
    // The preemptor takes 10 s on the fast node, and would take 100 s on the slow one.
    let preemptor_end = ends(keys, tasks)[1];
    assert!((11.0..12.0).contains(&preemptor_end), "{preemptor_end}");
}

#[test]
fn nothing_is_preempted_on_a_node_that_is_slower_than_a_free_one() {
    let keys = "nodes: [{name: fast, speed: 100}, {name: slow}, {name: mid, speed: 2}], \
                policies: {binding: late, place: min_min, queue: {priority: {preemptive: true}}}";
    let tasks = "{work: 10000s, priority: 0}, {work: 40s, priority: 1, arrival: 1s}, \
                 {work: 30s, priority: 5, arrival: 2s}, {work: 1000s, priority: 1, arrival: 25s}";
    assert_eq!(ends(keys, tasks), [100.0, 21.0, 32.0, 110.0]);
}

/// A task whose I/O of 5 s begins after the first of its 2 s of work.
const TASK_WITH_IO: &str = "{work: 2s, io_bursts: [{after: 1s, length: 5s}]}";

#[test]
fn a_change_of_discipline_at_the_instant_of_an_io_does_not_skip_it() {
    for binding in BINDINGS {
        for [before, after] in [["fcfs", "processor_sharing"], ["processor_sharing", "fcfs"]] {
            let keys = format!(
                "nodes: [{{count: 1}}], policies: {{binding: {binding}, queue: {before}}}, \
                 script: [{{at: 1s, set_queue: {after}}}]"
            );
            assert_eq!(ends(&keys, TASK_WITH_IO), [7.0], "{keys}");
        }
    }
}

#[test]
fn a_recall_at_the_instant_of_an_io_does_not_skip_it() {
    // The first task starts at 0.2 s, and the recall for the second reaches it at 1.2 s. Its I/O
    // ends at 6.2 s, and the new order takes 0.1 s.
    let keys = "nodes: [{count: 1}], network: {latency: 100ms}, \
                policies: {binding: late, queue: srtf}";
    let tasks = format!("{TASK_WITH_IO}, {{arrival: 1s, work: 200ms}}");
    assert_eq!(ends(keys, &tasks), [7.3, 1.6]);
}
