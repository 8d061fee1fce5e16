//! The limit on the tasks in memory, together with faults, rejections and dependencies.

use std::collections::BTreeSet;
use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_trace::trace::{EventKind, Trace};
use switchyard_world::world::World;

const SCENARIO: &str = "{version: 1, until: 100s, nodes: [{count: 2}],
    multiprogramming: {limit: 3, admission: sjf},
    workload: [{tasks: [{name: a, work: 4}, {work: 3}, {work: 5}, {work: 2}, {work: 1, after: [a]}, {work: 6}]}]}";

#[test]
fn memory_never_overflows_and_every_task_ends_once() {
    for binding in ["early", "late"] {
        for change in [
            ("script", "[{at: 1, crash: w1}, {at: 9, restart: w1}]"),
            ("script", "[{at: 1, pause: w1}, {at: 30, resume: w1}]"),
            ("script", "[{at: 1, set_queue: round_robin}]"),
            ("policies.queue_limit", "0"),
        ] {
            let changes = [("policies.binding", binding), change];
            let scenario = Scenario::parse_with(SCENARIO, &changes).unwrap();
            let mut trace = Trace::new(100_000);
            World::new(&scenario).unwrap().run(Time::NEVER, &mut trace);

            let mut in_memory = BTreeSet::new();
            let mut ended = 0;
            for event in trace.iter() {
                match event.kind {
                    EventKind::TaskAssigned { task, .. } => _ = in_memory.insert(task),
                    EventKind::TaskCompleted { task, .. }
                    | EventKind::TaskRejected { task, .. } => {
                        in_memory.remove(&task);
                        ended += 1;
                    }
                    _ => {}
                }
                assert!(in_memory.len() <= 3, "{changes:?}");
            }
            assert_eq!(ended, 6, "{changes:?}");
        }
    }
}

#[test]
fn a_control_plane_is_refused() {
    let error = Scenario::parse_with(SCENARIO, &[("control", "raft")]).unwrap_err();
    assert!(error.to_string().contains("a single dispatcher"), "{error}");
}
