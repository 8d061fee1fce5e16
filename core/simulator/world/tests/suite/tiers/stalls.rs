//! Tests that liveness, outages and views understand calls, which the ledger does not record.

use switchyard_base::clock::Time;
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_scenario::Scenario;
use switchyard_world::expect::measured_value;
use switchyard_world::progress::Cause;
use switchyard_world::view::TaskStatus;
use switchyard_world::world::World;

/// Three tiers, beside a long task that keeps another node busy.
const TIERS: &str = "version: 1
until: 30s
nodes: [{name: web}, {name: api}, {name: db}, {name: other}]
workload:
- {class: web, nodes: [web], arrivals: {deterministic: {every: 100ms}}, keys: {count: 1},
   service: {fixed: 1ms}, calls: api}
- {class: api, nodes: [api], service: {fixed: 1ms}, calls: db}
- {class: db, nodes: [db], service: {fixed: 10ms}}
- {class: long, nodes: [other], tasks: [{work: 1min}]}";

/// The overrides that make requests wait in different ways for the calls of earlier ones.
const WAITS: [(&str, &str); 5] = [
    ("workload.0.threads", "2"),
    ("workload.0.holds_worker", "true"),
    ("workload.0.calls", "[{class: api, connections: 1}]"),
    ("workload.0.cache", "{capacity: 1, ttl: 1ms, coalesce: true}"),
    ("workload.1.binding", "late"),
];

fn run(overrides: &[(&str, &str)]) -> World {
    let mut world = World::new(&Scenario::parse_with(TIERS, overrides).unwrap()).unwrap();
    world.run(Time::NEVER, &mut ());
    world
}

fn metric(world: &World, name: &str) -> f64 {
    measured_value(&world.view(), world, name).unwrap()
}

#[test]
fn a_stuck_call_stalls_everything_that_waits_behind_it() {
    let calls_own_tier = "{class: db, tier: api, service: {fixed: 10ms}}";
    for (obstacle, cause) in [
        (("workload.2", calls_own_tier), Cause::HeldWorkers),
        (("script", "[{at: 0s, partition: [[api], [db]]}]"), Cause::Partition),
        // The reply is cut off.
        (("script", "[{at: 105ms, partition: [[api], [db]]}]"), Cause::Partition),
    ] {
        for wait in WAITS {
            let overrides = [obstacle, wait, ("workload.1.threads", "1")];
            let world = run(&overrides);
            let unfinished = world.progress().unfinished.unwrap();
            assert_eq!(
                (unfinished.cause, unfinished.is_violation),
                (cause, false),
                "{overrides:?}"
            );
            assert!(metric(&world, "clients.outage") >= 28.0, "{overrides:?}");
            assert!(metric(&world, "clients.success") < 0.01, "{overrides:?}");
        }
    }
}

#[test]
fn a_paused_callee_is_named_although_the_detector_has_noticed_it() {
    let world = run(&[
        ("script", "[{at: 5s, pause: db}]"),
        ("policies.detect", "{heartbeat: 1s, timeout: 3s}"),
        ("workload.0.threads", "2"),
    ]);
    let unfinished = world.progress().unfinished.unwrap();
    assert_eq!((unfinished.cause, &*unfinished.subject), (Cause::PausedReplica, "db"));
    assert!(!unfinished.is_violation);
}

#[test]
fn a_small_connection_pool_lowers_success_without_an_outage() {
    let world = run(&[WAITS[2], ("workload.2.service", "{fixed: 199ms}")]);
    assert!((metric(&world, "clients.success") - 0.5).abs() < 0.03);
    assert_eq!(metric(&world, "clients.outage"), 0.0);
    assert_eq!(world.progress().unfinished.unwrap().stuck, 0);
}

#[test]
fn views_show_the_state_of_calls() {
    let world = run(&[
        ("workload.2.service", "{fixed: 333ms}"),
        ("workload.2.binding", "late"),
        ("until", "1050ms"),
    ]);
    let view = world.view();
    let state = |task| world.task_detail(task).map(|detail| (detail.status, detail.node)).unwrap();
    let db = Some(NodeId(2));
    assert_eq!(view.central.length as u64, view.tally.waiting);
    assert_eq!(state(view.central.tasks[0].id), (TaskStatus::Waiting, None));
    assert_eq!(state(view.workers[2].running[0].id), (TaskStatus::Assigned, db));
    assert_eq!(state(TaskId(3)), (TaskStatus::Completed, db));
}
