//! Conditions on a task agree with its events, however long ago it ended.

use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_trace::predicate::{Facts as _, TaskState};
use switchyard_trace::trace::{DecisionCandidate, Event, EventKind, Sink};
use switchyard_world::world::World;

/// A source of enough tasks for the world to drop the records of all earlier ones.
const LATER: &str =
    "{class: later, start: 5s, arrivals: {deterministic: {every: 2ms}}, service: {fixed: 1ms}}";
const EARLY: &str = "class: early, tasks: [{work: 500ms}, {work: 500ms}, {work: 500ms}]";

/// The name of each task that has ended, and whether it was completed.
#[derive(Default)]
struct Ends(Vec<(String, bool)>);

impl Sink for Ends {
    fn emit(&mut self, event: Event, _candidates: &[DecisionCandidate]) {
        match event.kind {
            EventKind::TaskCompleted { task, .. } => self.0.push((task.to_string(), true)),
            EventKind::TaskRejected { task, .. } => self.0.push((task.to_string(), false)),
            _ => {}
        }
    }
}

fn world(system: &str) -> World {
    let system = system.replace("EARLY", EARLY).replace("LATER", LATER);
    let text = format!("{{version: 1, until: 8s, nodes: [{{}}], {system}}}");
    World::new(&Scenario::parse(&text).unwrap()).unwrap()
}

#[test]
fn a_task_stays_finished_or_rejected() {
    for system in [
        "workload: [{EARLY}, LATER], policies: {queue_limit: 1}",
        "workload: [{EARLY}, LATER], policies: {queue_limit: 1}, control: raft",
        "workload: [{EARLY, timeout: 9s}, LATER], script: [{at: 700ms, cancel: early}]",
        "workload: [{EARLY, patience: 100ms}, LATER]",
        "workload: [{EARLY}, LATER], policies: {client: {timeout: 700ms, cancel: true}}",
        "workload: [{EARLY}, LATER], policies: {client: {deadline: 700ms, propagate: true}}",
        "workload: [{EARLY, calls: db}, {class: db, service: {fixed: 1s}}, LATER],
         script: [{at: 2s, crash: w1}, {at: 2100ms, restart: w1}]",
        "workload: [{EARLY}, LATER], policies: {queue_limit: 1, binding: late},
         batch: {jobs: [{name: job, stages: [{tasks: 3, service: {fixed: 1s}}]}]}",
    ] {
        let mut world = world(system);
        let mut ends = Ends::default();
        for time in [Time(5_000_000), Time::NEVER] {
            world.run(time, &mut ends);
            for (name, is_completed) in &ends.0 {
                let states = [TaskState::Finished, TaskState::Rejected];
                let values = states.map(|state| world.task(name, state));
                assert_eq!(values, [Some(*is_completed), Some(!is_completed)], "{name}: {system}");
            }
        }
        assert!(ends.0.iter().any(|(_, is_completed)| !is_completed), "{system}");
    }
}

#[test]
fn a_task_keeps_its_name_and_its_lateness() {
    let mut world = world(
        "policies: {queue_limit: 1}, workload: [LATER, {deadline: 1500ms, tasks: [
           {name: C, work: 1s}, {name: T1, work: 1s}, {name: A, work: 1s},
           {name: B, arrival: 1h, work: 1s}]}]",
    );
    for time in [Time(5_000_000), Time::NEVER] {
        world.run(time, &mut ());
        for (name, expected) in [
            ("C", [true, false, false].map(Some)),
            ("T1", [true, false, true].map(Some)),
            ("A", [false, true, false].map(Some)),
            ("B", [None; 3]),
            ("T2", [None; 3]),
        ] {
            let states = [TaskState::Finished, TaskState::Rejected, TaskState::Late];
            assert_eq!(states.map(|state| world.task(name, state)), expected, "{name} at {time}");
        }
    }
}

#[test]
fn the_details_of_a_preempted_task_agree_with_the_view() {
    for keys in [
        "policies: {queue: {round_robin: {quantum: 4s}}}",
        "policies: {queue: {round_robin: {quantum: 4s}}, binding: late}",
        "policies: {queue: {round_robin: {quantum: 4s}}, client: {timeout: 99s}}",
        "policies: {queue: feedback}, control: raft",
        "policies: {queue: cfs}, context_switch: 1ms",
    ] {
        let text = format!(
            "{{version: 1, until: 40s, nodes: [{{}}], {keys},
              workload: [{{tasks: [{{work: 10s}}, {{work: 10s}}]}}]}}"
        );
        let mut world = World::new(&Scenario::parse(&text).unwrap()).unwrap();
        let mut preempted_count = 0;
        for second in 1..16 {
            world.run(Time(second * 1_000_000 + 500_000), &mut Ends::default());
            let view = world.view();
            for task in view.workers[0].queue.tasks.iter().chain(&view.central.tasks) {
                let detail = world.task_detail(task.id).unwrap();
                assert_eq!(detail.task.remaining, task.remaining, "{keys} at {}", view.now);
                preempted_count += usize::from(task.remaining < task.work);
            }
        }
        assert!(preempted_count > 0, "{keys}");
    }
}
