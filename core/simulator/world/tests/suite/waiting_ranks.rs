//! The disciplines whose ranks change with time: aging, response ratios and laxities.

use crate::task_ends::{BINDINGS, ends, run_to_ends, scenario};
use switchyard_base::clock::Time;
use switchyard_base::rng::Rng;
use switchyard_scenario::Scenario;
use switchyard_world::world::World;

const AGING: &str = "{priority: {aging_interval: 1s}}";
const PREEMPTIVE_AGING: &str = "{priority: {preemptive: true, aging_interval: 1s}}";
/// The number of the second task falls below that of the first after 5 intervals.
const URGENT_AND_PATIENT: &str = "{work: 100s, priority: 1}, {work: 1s, priority: 5}";

fn assert_ends(keys: &str, queue: &str, tasks: &str, expected: &[f64]) {
    for binding in BINDINGS {
        let keys = format!("{keys}, policies: {{binding: {binding}, queue: {queue}}}");
        assert_eq!(ends(&keys, tasks), expected, "{keys}");
    }
}

#[test]
fn an_aged_task_preempts_as_soon_as_it_ranks_first() {
    assert_ends("nodes: [{}]", PREEMPTIVE_AGING, URGENT_AND_PATIENT, &[101.0, 6.0]);
}

#[test]
fn an_aged_task_preempts_from_the_queue_of_a_tier() {
    for binding in BINDINGS {
        let text = format!(
            "{{version: 1, nodes: [{{}}], workload: [{{binding: {binding}, \
             queue: {PREEMPTIVE_AGING}, tasks: [{URGENT_AND_PATIENT}]}}]}}"
        );
        assert_eq!(run_to_ends(&Scenario::parse(&text).unwrap()), [101.0, 6.0], "{binding}");
    }
}

#[test]
fn a_task_that_another_discipline_started_does_not_age() {
    let keys = format!("nodes: [{{}}], script: [{{at: 2s, set_queue: {PREEMPTIVE_AGING}}}]");
    assert_ends(&keys, "fcfs", URGENT_AND_PATIENT, &[101.0, 6.0]);
}

#[test]
fn an_overtaking_that_never_happens_does_not_prolong_the_run() {
    for binding in BINDINGS {
        let keys =
            format!("nodes: [{{}}], policies: {{binding: {binding}, queue: {PREEMPTIVE_AGING}}}");
        let mut world =
            World::new(&scenario(&keys, "{work: 2s}, {work: 1s, priority: 99}")).unwrap();
        world.run(Time::NEVER, &mut ());
        assert_eq!(world.now().as_secs_f64(), 3.0, "{binding}");
    }
}

#[test]
fn a_small_task_starts_when_it_passes_a_head_that_does_not_fit() {
    // The ratios tie at 11 s, where (11 − 1) / 10 = (11 − 10) / 1, and the earlier arrival wins.
    let tasks = "{work: 100s}, {work: 10s, cpu: 2, arrival: 1s}, {work: 1s, arrival: 10s}";
    assert_ends("nodes: [{cpu: 2}]", "hrrn", tasks, &[100.0, 110.0, 12.000_001]);
}

#[test]
fn further_decisions_change_no_schedule_with_aging() {
    // Each of these steps makes the queue decide, and keeps the waiting times.
    let step = |tick| format!("{{at: {0}ms, pause: w}}, {{at: {0}ms, resume: w}}", tick * 250);
    let script: Vec<_> = (1..120).map(step).collect();
    for seed in 0..20 {
        let mut rng = Rng::stream(seed, "tasks");
        let task = |_| {
            let [arrival, work, cpu, priority] = [16, 4, 3, 4].map(|max| 1 + rng.below(max));
            format!(
                "{{arrival: {}ms, work: {work}s, cpu: {cpu}, priority: {priority}}}",
                arrival * 250
            )
        };
        let tasks = (0..7).map(task).collect::<Vec<_>>().join(", ");
        for queue in [AGING, PREEMPTIVE_AGING] {
            let nodes = "nodes: [{name: w, cpu: 3}]";
            let keys =
                format!("{nodes}, policies: {{queue: {queue}}}, script: [{}]", script.join(", "));
            println!("seed {seed}");
            assert_ends(nodes, queue, &tasks, &ends(&keys, &tasks));
        }
    }
}

#[test]
fn io_does_not_raise_a_response_ratio() {
    // At 101 s the first task has the ratio 1, and the third (20 + 5) / 5.
    let tasks = "{work: 10s, io_bursts: [{after: 1s, length: 100s}]}, {work: 21s, arrival: 80s}, \
                 {work: 5s, arrival: 81s}";
    assert_ends("nodes: [{}]", "hrrn", tasks, &[115.0, 101.0, 106.0]);
}

#[test]
fn running_slowly_does_not_raise_a_response_ratio() {
    // At 24 s the first task has the ratio (3 + 11) / 11, and the third (3 + 5) / 5.
    let tasks = "{work: 11s, io_bursts: [{after: 10s, length: 1s}]}, {work: 2s, arrival: 20s}, \
                 {work: 5s, arrival: 21s}";
    assert_ends("nodes: [{speed: 0.5}]", "hrrn", tasks, &[36.0, 24.0, 34.0]);
    let keys = "nodes: [{speed: 0.5}], script: [{at: 22s, set_queue: hrrn}]";
    assert_ends(keys, "fcfs", tasks, &[36.0, 24.0, 34.0]);
}

#[test]
fn a_laxity_follows_the_speed_of_the_node() {
    // At speed 4 the laxities are 12 − 10 and 1 − 1, and both deadlines can be met.
    let tasks = "{work: 40s, deadline: 12s}, {work: 4s, deadline: 1s}";
    assert_ends("nodes: [{speed: 4}]", "least_laxity", tasks, &[11.0, 1.0]);
}

#[test]
fn a_new_node_causes_no_comparison_of_laxities() {
    // The second task has the least laxity after 2 s, but the first ends before its tick does.
    let queue = "{least_laxity: {tick: 10s}}";
    let tasks = "{work: 8s, deadline: 20s}, {work: 2s, deadline: 16s}";
    for step in ["", "{at: 4s, add_node: {name: w2, cpu: 0.25}}"] {
        assert_ends(&format!("nodes: [{{}}], script: [{step}]"), queue, tasks, &[8.0, 10.0]);
    }
}

#[test]
fn least_laxity_says_what_it_assumes_for_nodes_of_different_speeds() {
    for (binding, count) in [("early", 0), ("late", 1)] {
        let keys = format!(
            "nodes: [{{name: a}}, {{name: b, speed: 2}}], \
             policies: {{binding: {binding}, queue: least_laxity}}"
        );
        assert_eq!(scenario(&keys, "{work: 4s, deadline: 9s}").notes().len(), count, "{binding}");
    }
}

#[test]
fn a_preempted_task_keeps_its_age_across_a_failover() {
    // The first task is preempted at 2 s, and overtakes the second after 5 intervals of 2 s.
    let tasks = "{work: 3s, priority: 5}, {arrival: 2s, work: 100s, priority: 1}";
    let first_end = |script: &str| {
        let keys = format!(
            "control: raft, until: 2m, script: [{script}],
             policies: {{binding: late, queue: {{priority: {{preemptive: true, aging_interval: 2s}}}}}}"
        );
        ends(&format!("nodes: [{{}}], {keys}"), tasks)[0]
    };
    let undisturbed = first_end("");
    assert!((13.0..14.0).contains(&undisturbed), "{undisturbed}");
    assert_eq!(first_end("{at: 8s, crash: leader}"), undisturbed);
}

#[test]
fn hrrn_can_count_io_as_waiting() {
    // At 21 s, the first task has been away for 20 s of which 15 s were I/O, and the third has
    // waited for 18 s.
    let tasks = "{work: 2s, io_bursts: [{after: 1s, length: 15s}]}, {arrival: 1s, work: 20s},
        {arrival: 3s, work: 2s}";
    assert_ends("nodes: [{}]", "hrrn", tasks, &[24.0, 21.0, 23.0]);
    assert_ends("nodes: [{}]", "{hrrn: {io_counts_as_waiting: true}}", tasks, &[22.0, 21.0, 24.0]);
}
