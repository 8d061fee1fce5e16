//! A context switch is charged only when a processor turns from one task to another.

use crate::task_ends::{BINDINGS, ends};

fn keys(cores: u32, binding: &str, queue: &str) -> String {
    format!(
        "nodes: [{{cpu: {cores}}}], context_switch: 1s, \
         policies: {{binding: {binding}, queue: {queue}}}"
    )
}

#[test]
fn tasks_with_their_own_processors_never_switch() {
    let tasks = "{work: 5s}, {work: 5s, cpu: 2}, {work: 5s}";
    for binding in BINDINGS {
        for queue in ["fcfs", "mlfq", "lottery", "round_robin"] {
            assert_eq!(ends(&keys(4, binding, queue), tasks), [5.0; 3], "{binding} {queue}");
        }
    }
}

#[test]
fn only_the_first_task_of_each_processor_is_free() {
    let tasks = "{work: 2s}, {work: 3s}, {work: 2s}, {work: 2s}";
    assert_eq!(ends(&keys(2, "early", "fcfs"), tasks), [2.0, 3.0, 5.0, 6.0]);
}

#[test]
fn a_task_returns_from_io_to_its_own_processor() {
    // The third task takes the processor of the second, which has ended.
    let tasks =
        "{work: 2s, io_bursts: [{after: 1s, length: 5s}]}, {work: 2s}, {work: 9s, arrival: 3s}";
    for binding in BINDINGS {
        assert_eq!(ends(&keys(2, binding, "fcfs"), tasks), [7.0, 2.0, 13.0], "{binding}");
    }
}

#[test]
fn a_task_that_runs_again_at_once_keeps_its_processor() {
    // At 1 s the third task replaces the second, which gets the processor of the first at 2 s.
    let tasks = "{work: 2s}, {work: 2s}, {work: 1s}";
    assert_eq!(ends(&keys(2, "early", "round_robin"), tasks), [2.0, 4.0, 3.0]);
}

#[test]
fn processor_sharing_has_no_switches() {
    let tasks = "{work: 10s}, {work: 10s, arrival: 4s}";
    assert_eq!(ends(&keys(1, "early", "processor_sharing"), tasks), [16.0, 20.0]);
}
