//! A node fetches the input of a task once, in a time that its processors do not affect.

use crate::measurements::assert_metric;
use crate::task_ends::{BINDINGS, ends};
use switchyard_base::policy::Family;
use switchyard_policies::queue::Queue;

/// Returns the ends of `tasks` under `policies`. They follow a task A that fits only on another
/// node and ends at 1 s, and whose output takes 5 s to fetch. Their own node has speed 2.
fn ends_after_producer(policies: &str, script: &str, tasks: &str) -> Vec<f64> {
    let keys = format!(
        "nodes: [{{name: a, memory: 9, disk: 1}}, {{name: b, speed: 2, memory: 1, disk: 9}}], \
         network: {{bandwidth: 10}}, policies: {{{policies}}}, script: [{script}]"
    );
    ends(&keys, &format!("{{name: A, work: 1s, memory: 2, output: 50}}, {tasks}")).split_off(1)
}

const CONSUMER: &str = "{work: 8s, disk: 2, after: [A]}";

#[test]
fn a_lone_task_takes_the_same_time_under_every_discipline() {
    let with_io = "{work: 8s, disk: 2, after: [A], io_bursts: [{after: 2s, length: 3s}]}";
    for entry in Queue::TABLE {
        for binding in BINDINGS {
            let policies = format!("binding: {binding}, queue: {}", entry.key);
            assert_eq!(ends_after_producer(&policies, "", CONSUMER), [10.0], "{policies}");
            assert_eq!(ends_after_producer(&policies, "", with_io), [13.0], "{policies}");
        }
    }
}

#[test]
fn a_fetch_takes_no_share_of_the_processor() {
    // The other task has done 12 of its 14 s at 6 s, and both then run at speed 1 for 2 s.
    let tasks = format!("{CONSUMER}, {{work: 14s, disk: 2}}");
    assert_eq!(ends_after_producer("queue: processor_sharing", "", &tasks), [11.0, 8.0]);
}

#[test]
fn a_fetch_continues_while_its_task_is_preempted() {
    let tasks = format!("{CONSUMER}, {{work: 2s, disk: 2, arrival: 3s}}");
    for binding in BINDINGS {
        let policies = format!("binding: {binding}, queue: srtf");
        assert_eq!(ends_after_producer(&policies, "", &tasks), [10.0, 4.0], "{binding}");
    }
}

#[test]
fn a_fetch_outlasts_a_pause_and_a_change_of_discipline() {
    let script = "{at: 2s, set_queue: processor_sharing}, {at: 3s, pause: b}, {at: 4s, resume: b}, \
                  {at: 5s, set_queue: mlfq}";
    assert_eq!(ends_after_producer("queue: fcfs", script, CONSUMER), [10.0]);
}

#[test]
fn a_crash_loses_the_input() {
    let script = "{at: 7s, crash: b}, {at: 8s, restart: b}";
    assert_eq!(ends_after_producer("queue: fcfs", script, CONSUMER), [17.0]);
}

/// The dependent returns from its I/O at 106 s with 3 s left, and the gap lasts until 130 s.
#[test]
fn backfilling_knows_that_a_node_has_kept_the_input() {
    let tasks = "{name: A, work: 2s, output: 100}, \
                 {work: 4s, cpu: 2, after: [A], io_bursts: [{after: 1s, length: 3s}]}, \
                 {work: 30s, cpu: 2, arrival: 100s}, {work: 10s, cpu: 4, arrival: 104s}";
    for binding in BINDINGS {
        for queue in ["easy", "conservative"] {
            let keys = format!(
                "nodes: [{{cpu: 1}}, {{cpu: 4}}], network: {{bandwidth: 1}}, \
                 policies: {{binding: {binding}, queue: {queue}}}"
            );
            assert_eq!(ends(&keys, tasks), [2.0, 109.0, 130.0, 140.0], "{binding} {queue}");
        }
    }
}

/// The dependent works again from 106 s, so it has 1 s left when the task of 5 s arrives.
#[test]
fn srtf_knows_that_a_node_has_kept_the_input() {
    let scenario = "
nodes: [{cpu: 1}, {cpu: 2}]
network: {bandwidth: 1}
policies: {binding: late, queue: srtf}
workload: [{tasks: [{name: A, work: 2s, output: 100},
        {work: 11s, cpu: 2, after: [A], io_bursts: [{after: 1s, length: 3s}]},
        {work: 5s, cpu: 2, arrival: 115s}]}]";
    assert_metric(scenario, "tally.preempted", 0.0);
}
