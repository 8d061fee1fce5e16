//! Tests of task dependencies: no task starts before its dependencies are completed, whichever node
//! fails.

use std::collections::BTreeMap;
use switchyard_base::clock::Time;
use switchyard_base::ids::NodeId;
use switchyard_scenario::Scenario;
use switchyard_session::session::Session;
use switchyard_trace::trace::{Event, EventKind, RejectReason, Trace};
use switchyard_world::view::{TaskStatus, VertexProgress};
use switchyard_world::world::World;

const DIAMOND: &str = "
    tasks:
      - {name: report, work: 1s, after: [left, right]}
      - {name: left, work: 3s, after: [fetch]}
      - {name: right, work: 2s, after: [fetch]}
      - {name: fetch, work: 1s, output: 6}
";

fn run(header: &str, tasks: &str) -> (World, Trace) {
    let scenario =
        Scenario::parse(&format!("version: 1\n{header}\nworkload:\n  - class: jobs{tasks}"))
            .unwrap();
    let mut world = World::new(&scenario).unwrap();
    let mut trace = Trace::new(1_000_000);
    world.run(Time::NEVER, &mut trace);
    (world, trace)
}

/// Returns the first start time and the completion time of each task in seconds, keyed by its name.
fn start_and_end_times(world: &World, trace: &Trace) -> BTreeMap<String, (f64, f64)> {
    let mut times = BTreeMap::new();
    for event in trace.iter() {
        match event.kind {
            EventKind::TaskStarted { task, .. } => {
                times.entry(world.task_name(task)).or_insert((event.at.as_secs_f64(), f64::NAN));
            }
            EventKind::TaskCompleted { task, .. } => {
                let (_, end) = times.get_mut(&world.task_name(task)).unwrap();
                *end = event.at.as_secs_f64();
            }
            _ => {}
        }
    }
    times
}

#[test]
fn task_starts_when_its_last_dependency_completes() {
    // Tasks queue at the workers with early binding, and centrally with late binding.
    for binding in ["early", "late"] {
        let (world, trace) =
            run(&format!("nodes: [{{count: 2}}]\npolicies: {{binding: {binding}}}"), DIAMOND);
        let times = start_and_end_times(&world, &trace);
        assert_eq!(times["fetch"], (0.0, 1.0));
        assert_eq!(times["left"], (1.0, 4.0), "{binding}");
        assert_eq!(times["right"], (1.0, 3.0), "{binding}");
        assert_eq!(times["report"], (4.0, 5.0));
        let released = |event: &&Event| matches!(event.kind, EventKind::TaskReleased { .. });
        assert_eq!(trace.iter().filter(released).count(), 3);
        let graph = world.dependency_graph();
        // A task's level is the length of the longest chain of tasks before it.
        assert_eq!(graph.iter().map(|vertex| vertex.level).collect::<Vec<_>>(), [2, 1, 1, 0]);
        assert_eq!(
            graph.iter().map(|vertex| vertex.critical).collect::<Vec<_>>(),
            [true, true, false, true]
        );
        // A task is free once it no longer waits for any dependency.
        assert!(
            world
                .graph_progress()
                .iter()
                .all(|progress| progress.status == Some(TaskStatus::Completed) && progress.free)
        );
    }
}

/// Checks the states that the web page displays (blocked, runnable, running or completed) and the
/// task's node.
#[test]
fn graph_progress_reports_each_task_state_at_any_time() {
    let text = format!(
        "version: 1\nnodes: [{{}}]\npolicies: {{binding: late}}\nworkload:\n  - class: steps{DIAMOND}"
    );
    let mut session = Session::new(Scenario::parse(&text).unwrap()).unwrap();
    let mut states_at = |seconds: f64| {
        session.seek(Time((seconds * 1e6) as u64));
        let state_name = |progress: &VertexProgress| match progress.status {
            Some(TaskStatus::Completed) => "done",
            _ if progress.running => "runs",
            _ if progress.free => "free",
            _ => "waits",
        };
        session.graph_progress().iter().map(state_name).collect::<Vec<_>>()
    };
    assert_eq!(states_at(0.5), ["waits", "waits", "waits", "runs"]);
    assert_eq!(states_at(2.0), ["waits", "runs", "free", "done"]);
    assert_eq!(states_at(6.5), ["runs", "done", "done", "done"]);
    assert_eq!(states_at(2.0), ["waits", "runs", "free", "done"], "backwards too");
    assert_eq!(session.graph_progress()[3].node, Some(NodeId(0)));
    assert_eq!(session.graph().len(), 4);
}

#[test]
fn another_node_fetches_the_output_first() {
    let (world, trace) = run("nodes: [{count: 2}]\nnetwork: {bandwidth: 12}", DIAMOND);
    let times = start_and_end_times(&world, &trace);
    // One of `left` and `right` runs on the same node as `fetch`. The other waits 0.5 s to transfer
    // 6 units at 12 per second.
    let (_, left_end) = times["left"];
    let (_, right_end) = times["right"];
    let mut work_starts = [left_end - 3.0, right_end - 2.0];
    work_starts.sort_by(f64::total_cmp);
    assert_eq!(work_starts, [1.0, 1.5]);
}

#[test]
fn dependants_of_a_rejected_task_are_rejected() {
    let (world, trace) = run(
        "nodes: [{}]\npolicies: {binding: late, queue_limit: 1}",
        "
    tasks:
      - {name: a, work: 5s}
      - {name: b, work: 5s, arrival: 1s}
      - {name: c, work: 5s, arrival: 2s}
      - {name: after c, work: 1s, after: [c]}
      - {name: after that, work: 1s, arrival: 3s, after: [after c]}
      - {name: after b, work: 1s, after: [b]}
",
    );
    let rejected: Vec<_> = trace
        .iter()
        .filter_map(|event| match event.kind {
            EventKind::TaskRejected { task, reason } => Some((world.task_name(task), reason)),
            _ => None,
        })
        .collect();
    let expected = [
        ("c", RejectReason::QueueFull),
        ("after c", RejectReason::DependencyRejected),
        ("after that", RejectReason::DependencyRejected),
    ];
    assert_eq!(rejected, expected.map(|(name, reason)| (name.to_owned(), reason)));
    assert_eq!(world.tally().completed, 3);
}

#[test]
fn the_order_holds_however_leaders_and_workers_fail() {
    for seed in 0..40 {
        let tasks: String = (0..40)
            .map(|number| {
                // Each task depends on up to three earlier ones.
                let after: Vec<_> = (1..=3)
                    .filter(|distance| {
                        number >= distance * 4 && (number + seed + distance) % 2 == 0
                    })
                    .map(|distance| format!("t{}", number - distance * 4))
                    .collect();
                format!("      - {{name: t{number}, work: 200ms, after: [{}]}}\n", after.join(", "))
            })
            .collect();
        let header = format!(
            "seed: {seed}\nuntil: 60s\ncontrol: {{raft: {{nodes: 3}}}}\nnodes: [{{count: 3}}]\n\
             policies: {{binding: {}, detect: {{heartbeat: 200ms, timeout: 700ms}}}}\n\
             network: {{loss: 0.02}}\n\
             faults: {{random: {{crash: 0.4, partition: 0.2}}, until: 15s, length: 2s}}",
            ["early", "late"][seed % 2]
        );

        let (world, trace) = run(&header, &format!("\n    tasks:\n{tasks}"));
        assert_eq!(world.tally().completed, 40, "seed {seed}");
        assert_eq!(world.violation(), None, "seed {seed}");

        let times = start_and_end_times(&world, &trace);
        for vertex in world.dependency_graph() {
            for dependency in vertex.after {
                let dependency = format!("t{dependency}");
                let (_, dependency_end) = times[&dependency];
                let (start, _) = times[&vertex.name];
                assert!(dependency_end <= start, "seed {seed}: {} and {dependency}", vertex.name);
            }
        }
    }
}

#[test]
fn cyclic_or_unknown_dependency_is_an_error_with_its_line() {
    let error = |tasks: &str| {
        let text =
            format!("version: 1\nnodes: [{{}}]\nworkload:\n  - class: jobs\n    tasks:\n{tasks}");
        Scenario::parse(&text).unwrap_err().to_string()
    };
    let cycle =
        error("      - {name: a, work: 1s, after: [b]}\n      - {name: b, work: 1s, after: [a]}\n");
    assert!(cycle.contains("tasks wait for each other: a after b after a"), "{cycle}");
    assert!(cycle.contains("line 6"), "{cycle}");
    let unknown =
        error("      - {name: prepare, work: 1s}\n      - {name: b, work: 1s, after: [prepar]}\n");
    assert!(unknown.contains("there is no task \"prepar\""), "{unknown}");
    assert!(unknown.contains("line 7"), "{unknown}");
}
