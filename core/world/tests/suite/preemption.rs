//! A preemption stops no more tasks than it needs.

use crate::task_ends::{BINDINGS, ends};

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
