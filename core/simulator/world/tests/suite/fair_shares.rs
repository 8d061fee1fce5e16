//! Proportional shares on several processors, compared with an ideal, fluid division.

use crate::task_ends::{BINDINGS, ends, scenario};

const QUEUES: [&str; 2] = ["stride", "{cfs: {sched_latency: 1s, min_granularity: 250ms}}"];

/// Asserts that the task at `index` ends within 4 quanta of `expected`, at any speed. A task is its
/// arrival, its seconds on a processor and its weight.
fn assert_end(cores: u32, tasks: &[(u32, u32, u32)], index: usize, expected: f64) {
    for speed in [1, 4] {
        let format_task = |(arrival, time, weight): &(u32, u32, u32)| {
            format!("{{arrival: {arrival}s, work: {}s, weight: {weight}}}", time * speed)
        };
        let tasks: Vec<_> = tasks.iter().map(format_task).collect();
        for queue in QUEUES {
            for binding in BINDINGS {
                let keys = format!(
                    "nodes: [{{cpu: {cores}, speed: {speed}}}], \
                     policies: {{binding: {binding}, queue: {queue}}}"
                );
                let end = ends(&keys, &tasks.join(", "))[index];
                assert!((end - expected).abs() <= 4.0, "{end} with {keys}");
            }
        }
    }
}

#[test]
fn newcomers_get_as_much_as_old_tasks_of_their_weight() {
    // A newcomer gets 3 · 10 / 51 of a processor, so 50 s take 85 s.
    let old = [(0, 200, 10), (0, 200, 10), (0, 200, 1)];
    assert_end(3, &[old, [(100, 50, 10); 3]].concat(), 5, 185.0);
}

#[test]
fn a_newcomer_does_not_starve_a_light_task_that_had_its_own_processor() {
    // The two light tasks share one processor, so the last 20 s take 40 s.
    assert_end(2, &[(0, 200, 10), (0, 120, 1), (100, 100, 1)], 1, 140.0);
}

#[test]
fn a_task_with_half_of_the_weight_keeps_one_of_two_processors() {
    assert_end(2, &[(0, 60, 4), (0, 60, 1), (0, 60, 1), (5, 60, 1), (9, 60, 1)], 0, 60.0);
}

#[test]
fn a_failover_does_not_starve_the_running_task() {
    for queue in QUEUES {
        let keys = format!(
            "until: 70s, nodes: [{{}}], control: {{raft: {{nodes: 3}}}}, \
             policies: {{binding: late, queue: {queue}}}, script: [{{at: 30500ms, crash: leader}}]"
        );
        let ends = ends(&keys, "{work: 30s}, {work: 30s}");
        assert!((ends[0] - ends[1]).abs() < 4.0, "{ends:?} under {queue}");
    }
}

#[test]
fn a_lottery_on_several_processors_says_what_it_assumes() {
    for (cores, weight, count) in [(2, 3, 1), (1, 3, 0), (2, 1, 0)] {
        let keys = format!("nodes: [{{cpu: {cores}}}], policies: {{queue: lottery}}");
        let tasks = format!("{{work: 9s, weight: {weight}}}, {{work: 9s}}, {{work: 9s}}");
        assert_eq!(scenario(&keys, &tasks).notes().len(), count, "{keys} {tasks}");
    }
}
