//! Tests of containers: start order, restarts, updates and drains, and their independence of leader
//! changes.

use std::collections::BTreeMap;
use switchyard_base::clock::Time;
use switchyard_base::ids::{ContainerId, NodeId};
use switchyard_scenario::Scenario;
use switchyard_session::session::Session;
use switchyard_support::Edited as _;
use switchyard_trace::trace::{
    CandidateVerdict, Event, EventKind, ExitReason, Fingerprint, StopReason, Trace,
};
use switchyard_world::view::{ContainerStatus, View};
use switchyard_world::world::World;

fn scenario(text: &str) -> Scenario {
    Scenario::parse(&format!("version: 1\n{text}"))
        .unwrap_or_else(|error| panic!("{error}\n{text}"))
}

fn run(text: &str) -> (World, Trace) {
    let mut world = World::new(&scenario(text)).unwrap();
    let mut trace = Trace::new(1_000_000);
    world.run(Time::NEVER, &mut trace);
    (world, trace)
}

/// Returns the time in seconds at which each service first started.
fn first_start_times(world: &World, trace: &Trace) -> BTreeMap<String, f64> {
    let mut starts = BTreeMap::new();
    for event in trace.iter() {
        if let EventKind::ContainerStarted { container, .. } = event.kind {
            let name = world.container_name(container).unwrap();
            let service = name.rsplit_once('-').unwrap().0.to_owned();
            starts.entry(service).or_insert(event.at.as_secs_f64());
        }
    }
    starts
}

fn event_times(trace: &Trace, predicate: impl Fn(&EventKind) -> bool) -> Vec<f64> {
    trace
        .iter()
        .filter(|event| predicate(&event.kind))
        .map(|event| event.at.as_secs_f64())
        .collect()
}

const STACK: &str = "
nodes: [{count: 2, cpu: 4}]
network: {bandwidth: 100}
until: 60s
services:
- {name: web, image: {name: web, size: 100}, depends_on: {api: started}}
- {name: api, image: {name: api, size: 200}, depends_on: {db: healthy, seed: completed}}
- {name: seed, kind: job, work: 3s, depends_on: {db: started}}
- {name: db, image: {name: db, size: 300}, start: 4s, health: {interval: 2s, timeout: 1s, start_period: 10s}}
";

#[test]
fn services_start_when_their_dependency_conditions_are_met() {
    let (world, trace) = run(STACK);
    // The image of `db` is pulled in 3 s. It serves 4 s later, which the health check at that time
    // detects. `seed` takes 3 s from the start of `db`. The images of `api` and `web` are pulled in
    // 2 s and 1 s.
    let starts = first_start_times(&world, &trace);
    let expected = [("api", 9.0), ("db", 3.0), ("seed", 3.0), ("web", 10.0)];
    assert_eq!(starts, expected.map(|(name, at)| (name.to_owned(), at)).into());
    let view = world.view();
    // A service's `wave` is its depth in the dependency order. It is `opened` once its dependencies
    // are met.
    assert_eq!(view.services.iter().map(|service| service.wave).collect::<Vec<_>>(), [3, 2, 1, 0]);
    assert_eq!(view.services[2].completed, 1);
    assert!(view.services.iter().all(|service| service.opened));
}

#[test]
fn a_service_waits_for_ever_for_one_that_is_never_healthy() {
    let text = STACK
        .edited("start: 4s", "start: 5000s")
        .edited("start_period: 10s", "start_period: 1000s");
    let (world, trace) = run(&text);
    let view = world.view();
    assert_eq!(view.services[1].containers, 0);
    assert!(!view.services[1].opened);
    assert!(!view.services[1].depends_on[0].met);
    assert!(view.services[1].depends_on[1].met);
    assert_eq!(
        event_times(&trace, |kind| matches!(kind, EventKind::ContainerHealthy { .. })),
        [0.0; 0]
    );
    assert!(
        event_times(&trace, |kind| matches!(
            kind,
            EventKind::HealthCheckFailed { failures: 0, .. }
        ))
        .len()
            > 10
    );
}

#[test]
fn everything_is_stopped_in_reverse_and_started_again() {
    let script = "script: [{at: 20s, down: all}, {at: 40s, up: all}]\n";
    let (world, trace) = run(&(STACK.edited("start: 4s", "start: 4s, stop: 2s") + script));
    let stopped: Vec<_> = trace
        .iter()
        .filter_map(|event| match event.kind {
            // `Down` is the reason that `down: all` gives.
            EventKind::ContainerStopping { container, reason: StopReason::Down } => {
                Some((event.at.as_secs_f64(), world.container_name(container).unwrap()))
            }
            _ => None,
        })
        .collect();
    let names: Vec<_> = stopped.iter().map(|(_, name)| name.as_str()).collect();
    assert_eq!(names, ["web-1", "api-1", "seed-1", "db-1"]);
    assert!(stopped.iter().all(|(at, _)| *at == 20.0), "only the last takes time to end");
    let removals = event_times(&trace, |kind| matches!(kind, EventKind::ContainerRemoved { .. }));
    assert_eq!(removals, [20.0, 20.0, 20.0, 22.0]);
    let start_times =
        event_times(&trace, |kind| matches!(kind, EventKind::ContainerStarted { .. }));
    assert_eq!(start_times[4..], [40.0, 40.0, 44.0, 44.0], "the images are there already");
    assert_eq!(world.view().container_tally.ready, 3);
}

#[test]
fn restart_backoff_doubles_and_resets_after_a_long_run() {
    let (world, trace) = run("
nodes: [{}]
until: 5000s
services: [{name: a, fails: {after: {fixed: 1s}, times: 9}}, {name: b, fails: {after: {fixed: 700s}, times: 2}}]
");
    let delays = |name: &str| -> Vec<u64> {
        let delay = |event: &Event| match event.kind {
            EventKind::ContainerBackedOff { container, delay, .. }
                if world.container_name(container).unwrap() == name =>
            {
                Some(delay.0 / 1_000_000)
            }
            _ => None,
        };
        trace.iter().filter_map(delay).collect()
    };
    assert_eq!(delays("a-1"), [10, 20, 40, 80, 160, 300, 300, 300, 300]);
    assert_eq!(delays("b-1"), [10, 10], "it ran for more than 600 s");
    let view = world.view();
    assert_eq!(view.services[0].restarts, 9);
    assert_eq!(view.services[0].ready, 1);
}

#[test]
fn container_restarts_follow_the_restart_policy() {
    let (world, trace) = run("
nodes: [{cpu: 8}]
until: 1000s
services:
- {name: never, restart: {policy: never}, fails: {after: {fixed: 1s}}}
- {name: twice, restart: {retries: 2, backoff: 1s}, fails: {after: {fixed: 1s}}}
- {name: job, kind: job, work: 5s, fails: {after: {fixed: 2s}, times: 1}}
- {name: broken, kind: job, work: 5s, restart: {policy: never}, fails: {after: {fixed: 2s}}}
- {name: after, depends_on: {broken: completed}}
");
    let view = world.view();
    let counts: Vec<_> = view
        .services
        .iter()
        .map(|service| (service.ready, service.completed, service.failed, service.restarts))
        .collect();
    assert_eq!(counts, [(0, 0, 1, 0), (0, 0, 1, 2), (0, 1, 0, 1), (0, 0, 1, 0), (0, 0, 0, 0)]);
    // The job fails at 2 s, waits for 10 s, and then needs 5 s.
    let done = event_times(&trace, |kind| {
        matches!(kind, EventKind::ContainerExited { exit: ExitReason::Completed, .. })
    });
    assert_eq!(done, [17.0]);
    // `used` lists CPU, memory and disk.
    assert_eq!(world.view().workers[0].used, [0.0; 3], "nothing is held by what is over");
}

#[test]
fn hanging_container_is_detected_and_restarted() {
    let (world, trace) = run("
nodes: [{}]
until: 100s
services:
- name: web
  start: 3s
  stop: 1s
  health: {interval: 5s, timeout: 2s, retries: 3}
  fails: {after: {fixed: 21s}, how: hang, times: 1}
");

    // The check at 5 s passes, and more follow every 5 s. The container hangs at 21 s, so the
    // checks at 25, 32 and 39 s each time out after 2 s.
    assert_eq!(
        event_times(&trace, |kind| matches!(kind, EventKind::HealthCheckFailed { .. })),
        [27.0, 34.0, 41.0]
    );
    assert_eq!(
        event_times(&trace, |kind| matches!(kind, EventKind::ContainerUnhealthy { .. })),
        [41.0]
    );
    assert_eq!(
        event_times(&trace, |kind| matches!(kind, EventKind::ContainerExited { .. })),
        [42.0]
    );
    assert_eq!(
        event_times(&trace, |kind| matches!(kind, EventKind::ContainerStarted { .. })),
        [0.0, 52.0]
    );
    assert_eq!(
        event_times(&trace, |kind| matches!(kind, EventKind::ContainerHealthy { .. })),
        [5.0, 57.0]
    );
    assert_eq!(world.view().containers[0].status, ContainerStatus::Ready);
}

#[test]
fn slow_start_is_unhealthy_without_a_start_period() {
    let text = |period: &str| {
        format!(
            "
nodes: [{{}}]
until: 60s
services: [{{name: web, start: 20s, health: {{interval: 5s, retries: 3, start_period: {period}}}}}]
"
        )
    };
    let (without_grace, trace) = run(&text("0s"));
    assert_eq!(
        event_times(&trace, |kind| matches!(kind, EventKind::ContainerUnhealthy { .. }))[0],
        15.0
    );
    assert!(without_grace.view().services[0].time_to_ready.is_none());
    let (with_grace, _) = run(&text("20s"));
    assert_eq!(with_grace.view().services[0].time_to_ready, Some(20.0));
}

/// Runs a scenario and returns the first service's maximum number of containers that are not
/// stopping and minimum number of ready ones from `from` seconds on, and the final view.
fn max_containers_and_min_ready(text: &str, from: f64) -> (u16, u16, View) {
    let mut world = World::new(&scenario(text)).unwrap();
    let mut max_containers = 0;
    let mut min_ready = u16::MAX;
    while world.step(&mut ()) {
        // Sample only after the last step of each instant.
        if world.now().as_secs_f64() >= from && world.next_time() != Some(world.now()) {
            let view = world.view();
            let service = &view.services[0];
            let active =
                view.containers.iter().filter(|it| it.service == service.id && it.stop.is_none());
            max_containers = max_containers.max(active.count() as u16);
            min_ready = min_ready.min(service.ready);
        }
    }
    (max_containers, min_ready, world.view())
}

const ROLLING: &str = "
nodes: [{count: 5, cpu: 4}]
until: 100s
services:
- {name: web, image: web:1, replicas: 10, requests: {cpu: 1}, start: 2s, stop: 1s, health: {interval: 2s}}
script: [{at: 10s, update: {service: web, image: web:2}}]
";

#[test]
fn a_rolling_update_keeps_its_bounds() {
    let (max_containers, min_ready, view) = max_containers_and_min_ready(ROLLING, 10.0);
    assert_eq!(max_containers, 13, "25 % of 10: three more at most, two fewer at least");
    assert_eq!(min_ready, 8, "25 % of 10: three more at most, two fewer at least");
    let web = &view.services[0];
    assert_eq!(web.containers, 10);
    assert_eq!(web.ready, 10);
    assert_eq!(web.updated, 10);
    assert_eq!(web.version, 1);
    assert!(view.containers.iter().all(|container| container.image == "web:2"));
}

#[test]
fn a_rolling_update_can_do_without_surge_or_without_a_gap() {
    for (update, expected) in [
        ("surge: 0, unavailable: 1", (10, 9)),
        ("surge: 1, unavailable: 0", (11, 10)),
        ("surge: 0, unavailable: 100%", (10, 0)),
        ("surge: 100%, unavailable: 0", (20, 10)),
    ] {
        let text = ROLLING.edited("health:", &format!("update: {{{update}}}, health:"));
        let (max_containers, min_ready, view) = max_containers_and_min_ready(&text, 10.0);
        assert_eq!((max_containers, min_ready), expected, "{update}");
        assert_eq!(view.services[0].ready, 10, "{update}");
        assert_eq!(view.services[0].updated, 10, "{update}");
    }
}

#[test]
fn failing_update_stalls_and_can_be_rolled_back() {
    let failing = ROLLING.edited("image: web:2}}]", "image: web:2, fails: {after: {fixed: 1s}}}}]");
    let (_, min_ready, view) = max_containers_and_min_ready(&failing, 10.0);
    assert_eq!(min_ready, 8, "the old ones go on");
    assert_eq!(view.services[0].ready, 8, "the old ones go on");
    assert_eq!(
        view.services[0].updated, 5,
        "three more than ten, and two in the place of old ones"
    );
    let rolled_back =
        failing.edited("}}}}]", "}}}}, {at: 30s, update: {service: web, image: web:1}}]");
    let (_, min_ready, view) = max_containers_and_min_ready(&rolled_back, 10.0);
    assert_eq!(min_ready, 8);
    assert_eq!(view.services[0].ready, 10);
    assert_eq!(view.services[0].version, 0, "a rollback keeps the old containers");
}

#[test]
fn ordered_containers_come_and_go_one_at_a_time() {
    let (world, trace) = run("
nodes: [{cpu: 8}]
until: 100s
services: [{name: db, ordered: true, replicas: 3, start: 2s, stop: 1s, health: {interval: 2s}}]
script: [{at: 10s, update: {service: db, image: db:2}}, {at: 40s, scale: {service: db, replicas: 1}}]
");
    let describe = |event: &Event| {
        let (sign, container) = match event.kind {
            EventKind::ContainerCreated { container, .. } => ('+', container),
            EventKind::ContainerStopping { container, .. } => ('-', container),
            _ => return None,
        };
        Some(format!(
            "{}{}@{}",
            sign,
            world.container_name(container).unwrap(),
            event.at.0 / 1_000_000
        ))
    };
    let changes: Vec<_> = trace.iter().filter_map(describe).collect();
    let expected = "+db-1@0 +db-2@2 +db-3@4 -db-3@10 +db-3@11 -db-2@13 +db-2@14 -db-1@16 +db-1@17 -db-3@40 -db-2@41";
    assert_eq!(changes.join(" "), expected);
}

#[test]
fn scale_down_removes_pending_then_newest_containers() {
    let (world, trace) = run("
nodes: [{cpu: 3}]
until: 50s
services: [{name: web, replicas: 5, requests: {cpu: 1}}]
script: [{at: 10s, scale: {service: web, replicas: 2}}, {at: 20s, scale: {service: web, replicas: 3}}]
");
    let stopping = |event: &Event| match event.kind {
        EventKind::ContainerStopping { container, reason: StopReason::Scaled } => {
            Some(world.container_name(container).unwrap())
        }
        _ => None,
    };
    let stopped: Vec<_> = trace.iter().filter_map(stopping).collect();
    assert_eq!(stopped, ["web-5", "web-4", "web-3"], "those that found no node, then the newest");
    let view = world.view();
    assert_eq!(
        view.containers.iter().map(|container| container.name.as_str()).collect::<Vec<_>>(),
        ["web-1", "web-2", "web-3"]
    );
}

#[test]
fn unschedulable_container_stays_pending_with_reasons() {
    let (world, trace) = run("
nodes:
- {name: small, cpu: 1}
- {name: full, cpu: 4}
- {name: tainted, cpu: 8, taints: [{key: dedicated, value: db}]}
- {name: away, cpu: 8, labels: {zone: b}}
until: 20s
services:
- {name: filler, requests: {cpu: 3}, node_selector: {kubernetes.io/hostname: full}}
- {name: big, requests: {cpu: 2}, affinity: {node: {required: [[{key: zone, operator: not_in, values: [b]}]]}}}
- {name: tolerant, requests: {cpu: 2}, node_selector: {kubernetes.io/hostname: tainted},
   tolerations: [{key: dedicated, operator: exists}]}
script: [{at: 10s, remove_node: full}]
");

    let view = world.view();
    let big = view.containers.iter().find(|container| container.name == "big-1").unwrap();
    assert_eq!(big.status, ContainerStatus::Pending);
    assert_eq!(
        big.ruled_out,
        [
            (CandidateVerdict::TooSmall, 1),
            (CandidateVerdict::Tainted, 1),
            (CandidateVerdict::Unmatched, 1)
        ]
    );

    let first = trace
        .iter()
        .find(|event| matches!(event.kind, EventKind::ContainerUnplaced { .. }))
        .unwrap();
    let verdicts: Vec<_> = trace.candidates(first.seq).map(|candidate| candidate.verdict).collect();
    assert_eq!(
        verdicts,
        [
            CandidateVerdict::TooSmall,
            CandidateVerdict::NoRoom,
            CandidateVerdict::Tainted,
            CandidateVerdict::Unmatched
        ]
    );

    let filler = view.containers.iter().find(|container| container.name == "filler-1").unwrap();
    assert_eq!(filler.status, ContainerStatus::Pending, "its node is gone");
    assert_eq!(filler.attempt, 1, "its node is gone");
    assert_eq!(view.services[2].ready, 1, "one that tolerates the taint is placed");
}

#[test]
fn the_highest_priority_is_placed_first() {
    let (world, _) = run("
nodes: [{cpu: 2}]
until: 20s
services:
- {name: low, replicas: 2, requests: {cpu: 1}}
- {name: high, requests: {cpu: 1}, priority: 5}
");
    let view = world.view();
    assert_eq!(view.services[0].ready, 1);
    assert_eq!(view.services[1].ready, 1);
}

#[test]
fn containers_of_a_lost_node_are_placed_elsewhere() {
    let (world, trace) = run("
nodes: [{count: 3, cpu: 4}]
policies: {detect: {heartbeat: 1s, timeout: 5s}}
until: 60s
services: [{name: web, replicas: 6, requests: {cpu: 1}}, {name: job, kind: job, work: 20s, requests: {cpu: 1}}]
script: [{at: 10s, crash: w1}, {at: 30s, restart: w1}]
");
    let view = world.view();
    assert_eq!(view.services[0].ready, 6);
    assert_eq!(view.services[1].completed, 1);
    let displaced =
        event_times(&trace, |kind| matches!(kind, EventKind::ContainerDisplaced { .. }));
    assert!((2..=3).contains(&displaced.len()));
    assert!(displaced.iter().all(|at| (14.0..=16.0).contains(at)));
    assert_eq!(view.container_tally.displaced, displaced.len() as u64);
    assert!(
        view.containers.iter().all(|container| container.node != Some(NodeId(0))),
        "nothing moves back"
    );
}

/// A node that was only paused still has containers that now run elsewhere, and is ordered to stop
/// them (`ExitReason::Told`).
#[test]
fn resumed_node_stops_containers_that_moved_elsewhere() {
    let text = "
nodes: [{count: 2, cpu: 4}]
policies: {detect: {heartbeat: 1s, timeout: 5s}}
until: 60s
services: [{name: web, replicas: 2, requests: {cpu: 1}}]
script: [{at: 10s, pause: w1}, {at: 30s, resume: w1}]
";
    let (world, trace) = run(text);
    let view = world.view();
    assert_eq!(view.services[0].ready, 2);
    assert_eq!(view.services[0].containers, 2);
    assert_eq!(
        event_times(&trace, |kind| matches!(
            kind,
            EventKind::ContainerExited { exit: ExitReason::Told, .. }
        )),
        [30.001]
    );
    assert_eq!(view.workers[0].used, [0.0; 3]);
    assert_eq!(view.workers[1].used, [2.0, 0.0, 0.0]);
}

const DRAIN: &str = "
nodes: [{count: 3, cpu: 4}]
until: 60s
services: [{name: db, replicas: 3, requests: {cpu: 1}, budget: BUDGET, start: 2s, health: {interval: 2s}}]
script: [{at: 10s, drain: w1}, {at: 40s, uncordon: w1}]
";

#[test]
fn a_drain_moves_containers_as_far_as_the_budget_allows() {
    let (world, trace) = run(&DRAIN.edited("BUDGET", "{max_unavailable: 1}"));
    let view = world.view();
    assert_eq!(view.services[0].ready, 3);
    assert_eq!(view.container_tally.evicted, 1);
    assert_eq!(view.container_tally.blocked, 0);
    assert_eq!(event_times(&trace, |kind| matches!(kind, EventKind::NodeDrained { .. })), [10.0]);
    assert!(view.containers.iter().all(|container| container.node != Some(NodeId(0))));
    assert_eq!(
        event_times(&trace, |kind| matches!(kind, EventKind::NodeUncordoned { .. })),
        [40.0]
    );
    assert!(!view.workers[0].cordoned);
}

#[test]
fn a_drain_is_blocked_when_nothing_may_be_taken_away() {
    let (world, trace) = run(&DRAIN.edited("BUDGET", "{min_available: 67%}"));
    let blocked: Vec<_> = trace
        .iter()
        .filter_map(|event| match event.kind {
            EventKind::DrainBlocked { container, node, ready, must_stay: min_ready } => {
                Some((container, node, ready, min_ready))
            }
            _ => None,
        })
        .collect();
    assert_eq!(
        blocked,
        [(ContainerId(0), NodeId(0), 3, 3)],
        "67 % of 3 is 3, and that is told once"
    );
    assert_eq!(world.view().container_tally.evicted, 0);
    assert!(event_times(&trace, |kind| matches!(kind, EventKind::NodeDrained { .. })).is_empty());
}

#[test]
fn a_drain_goes_on_as_containers_become_ready_elsewhere() {
    let text = DRAIN
        .edited("BUDGET", "{min_available: 2}")
        .edited("count: 3", "count: 2")
        .edited("40s", "50s");
    let (world, trace) = run(&text);
    let evicted = event_times(&trace, |kind| {
        matches!(kind, EventKind::ContainerStopping { reason: StopReason::Evicted, .. })
    });
    assert_eq!(evicted, [10.0, 12.0], "one at a time: the next when the one before is ready again");
    assert_eq!(world.view().container_tally.ready, 3);
}

#[test]
fn tasks_and_containers_share_nodes() {
    for binding in ["early", "late"] {
        let (world, _) = run(&format!(
            "
nodes: [{{count: 2, cpu: 4}}]
policies: {{binding: {binding}}}
until: 200s
services: [{{name: web, replicas: 3, requests: {{cpu: 1.5}}}}]
workload: [{{cpu: 2, arrivals: {{deterministic: {{every: 2s}}}}, service: {{fixed: 3s}}, limit: 50}}]
script: [{{at: 30s, scale: {{service: web, replicas: 4}}}}, {{at: 60s, scale: {{service: web, replicas: 1}}}}]
"
        ));
        let view = world.view();
        assert_eq!(view.tally.completed, 50, "{binding}");
        assert_eq!(view.services[0].ready, 1, "{binding}");
        assert_eq!(view.workers.iter().map(|worker| worker.used[0]).sum::<f64>(), 1.5, "{binding}");
    }
}

#[test]
fn job_respects_its_parallelism() {
    let (world, trace) = run("
nodes: [{cpu: 8}]
until: 100s
services: [{name: batch, kind: job, work: 2s, replicas: 5, parallelism: 2}]
");
    let done = event_times(&trace, |kind| matches!(kind, EventKind::ContainerExited { .. }));
    assert_eq!(done, [2.0, 2.0, 4.0, 4.0, 6.0]);
    assert_eq!(event_times(&trace, |kind| matches!(kind, EventKind::ServiceSettled { .. })), [6.0]);
    assert_eq!(world.view().services[0].time_to_ready, Some(6.0));
}

#[test]
fn slow_or_paused_node_delays_a_job_accordingly() {
    let (_, trace) = run("
nodes: [{cpu: 8}]
until: 100s
services: [{name: batch, kind: job, work: 10s}]
script: [{at: 2s, slow: {node: w1, factor: 0.5}}, {at: 4s, pause: w1}, {at: 9s, resume: w1}]
");
    // 2 s of work by 2 s, 1 s more by 4 s, nothing until 9 s, and then 7 s at half the speed.
    assert_eq!(
        event_times(&trace, |kind| matches!(kind, EventKind::ContainerExited { .. })),
        [23.0]
    );
}

#[test]
fn an_image_is_fetched_once_for_a_node() {
    let (_, trace) = run("
nodes: [{cpu: 8}, {cpu: 1, images: [big]}]
network: {bandwidth: 10}
until: 100s
services: [{name: a, image: {name: big, size: 50}, replicas: 2, requests: {cpu: 1}}, {name: b, image: {name: big, size: 50}}]
");
    assert_eq!(
        event_times(&trace, |kind| matches!(kind, EventKind::ContainerStarted { .. })),
        [0.0, 5.0, 5.0]
    );
}

const RAFT_SCENARIO: &str = "
control: {raft: {nodes: 3}}
nodes: [{count: 5, cpu: 4}]
policies: {detect: {heartbeat: 500ms, timeout: 2s}}
network: {latency: {uniform: {low: 2ms, high: 8ms}}}
until: 60s
services:
- {name: web, image: web:1, replicas: 10, requests: {cpu: 1}, start: 2s, stop: 1s, health: {interval: 2s}}
- {name: job, kind: job, work: 3s, replicas: 4, depends_on: {web: healthy}}
";

#[test]
fn an_update_goes_on_when_its_leader_crashes() {
    for at in ["11s", "12.1s", "13.05s", "15.7s"] {
        let script = format!(
            "script: [{{at: 10s, update: {{service: web, image: web:2}}}}, {{at: {at}, crash: leader}}, {{at: 25s, crash: w2}}]\n"
        );
        let text = format!("{RAFT_SCENARIO}{script}");
        let (max_containers, min_ready, view) = max_containers_and_min_ready(&text, 11.0);
        assert!(max_containers <= 13, "{at}: {max_containers}");
        assert!(min_ready >= 8 - 3, "{at}: {min_ready}, and those of the lost node");
        let web = &view.services[0];
        assert_eq!(web.containers, 10, "{at}");
        assert_eq!(web.ready, 10, "{at}");
        assert_eq!(web.updated, 10, "{at}");
        assert_eq!(view.services[1].completed, 4, "{at}");
        let leaders_elected = view.control_tally.offices;
        assert!(leaders_elected >= 2);
        let used: f64 = view.workers.iter().map(|worker| worker.used[0]).sum();
        assert_eq!(used, 10.0, "{at}: nothing runs that should not");
    }
}

/// Injects seven kinds of random faults for 20 s. Once they are repaired, the cluster soon reaches
/// the desired state.
#[test]
fn containers_converge_to_the_desired_state_after_random_faults() {
    let mut seen: BTreeMap<&str, u32> = BTreeMap::new();
    for seed in 0..24 {
        let faults = "{crash: 0.2, worker_crash: 0.3, partition: 0.1, pause: 0.1, cut: 0.1, impair: 0.1, fill_disk: 0.05}";
        let text = format!(
            "{RAFT_SCENARIO}seed: {seed}
faults: {{random: {faults}, until: 20s, length: 2s}}
script:
- {{at: 3s, update: {{service: web, image: web:2}}}}
- {{at: 9s, drain: w3}}
- {{at: 12s, scale: {{service: web, replicas: 7}}}}
- {{at: 16s, uncordon: w3}}
"
        );
        let (world, trace) = run(&text);

        let view = world.view();
        let web = &view.services[0];
        let job = &view.services[1];
        let found = (web.containers, web.ready, web.updated, job.completed);
        assert_eq!(
            found,
            (7, 7, 7, 4),
            "seed {seed}, to see it paste:\n{}",
            scenario(&text).to_yaml()
        );

        for worker in &view.workers {
            let on_worker =
                view.containers.iter().filter(|container| container.node == Some(worker.id));
            let held: f64 = on_worker
                .filter(|container| !container.status.is_terminal())
                .map(|container| container.demand[0])
                .sum();
            assert_eq!(worker.used[0], held, "seed {seed}: what runs is what is recorded");
            let unacknowledged_reports = worker.unacknowledged;
            assert_eq!(unacknowledged_reports, 0);
        }

        for event in trace.iter() {
            let label = match event.kind {
                EventKind::ContainerDisplaced { .. } => "displaced",
                // A new leader began to serve.
                EventKind::TookOffice { .. } => "offices",
                EventKind::ContainerStopping { reason: StopReason::Evicted, .. } => "evicted",
                _ => continue,
            };
            *seen.entry(label).or_default() += 1;
        }
    }

    for label in ["displaced", "evicted"] {
        assert!(seen.contains_key(label), "the faults were too mild: no {label} in {seen:?}");
    }
    assert!(seen["offices"] > 60, "{seen:?}");
}

#[test]
fn a_node_that_comes_back_empty_gets_its_containers_anew() {
    let (world, trace) = run("
nodes: [{cpu: 4}]
until: 60s
services: [{name: web, replicas: 2}]
script: [{at: 10s, crash: w1}, {at: 20s, restart: w1}]
");
    assert_eq!(world.view().services[0].ready, 2);
    assert_eq!(
        event_times(&trace, |kind| matches!(kind, EventKind::ContainerStarted { .. })),
        [0.0, 0.0, 20.0, 20.0]
    );
}

#[test]
fn recording_and_cloning_do_not_change_the_run() {
    let text = format!(
        "{RAFT_SCENARIO}script: [{{at: 10s, update: {{service: web, image: web:2}}}}, {{at: 12s, crash: n1}}]\n"
    );
    let scenario = scenario(&text);
    let mut untraced = World::new(&scenario).unwrap();
    untraced.run(Time(13_000_000), &mut ());
    let mut copy = untraced.clone();
    copy.run(Time::NEVER, &mut ());
    untraced.run(Time::NEVER, &mut ());
    let mut traced = World::new(&scenario).unwrap();
    traced.run(Time::NEVER, &mut Fingerprint::default());
    assert_eq!(untraced.view().containers, traced.view().containers);
    assert_eq!(untraced.steps(), traced.steps());
    assert_eq!(copy.steps(), traced.steps());
}

#[test]
fn a_session_goes_back_over_an_update() {
    let mut session =
        Session::new(scenario(&ROLLING.edited("script:", "notes: []\nscript:"))).unwrap();
    session.seek(Time(11_000_000));
    let before = session.view();
    session.seek(Time(40_000_000));
    session.seek(Time(11_000_000));
    assert_eq!(session.view(), before);
    session
        .apply_input(switchyard_scenario::Input::Scale { service: "web".to_owned(), replicas: 4 })
        .unwrap();
    session.seek(Time(60_000_000));
    assert_eq!(session.view().services[0].ready, 4);
    let mut replay = Session::new(session.to_scenario()).unwrap();
    replay.seek(Time(60_000_000));
    assert_eq!(replay.fingerprint(), session.fingerprint());
}

#[test]
fn inputs_that_make_no_sense_are_refused() {
    let mut session = Session::new(scenario(STACK)).unwrap();
    session.seek(Time(1_000_000));
    let mut refused = |input: &str| {
        let step: switchyard_scenario::Step =
            scenario(&format!("{STACK}script: [{{at: 1s, {input}}}]\n")).script.remove(0);
        session.apply_input(step.input).unwrap_err().0
    };
    assert_eq!(
        refused("update: {service: seed, image: x}"),
        "seed is a job: its containers run once"
    );
    assert_eq!(refused("scale: {service: web, replicas: 1}"), "it has 1 containers already");
    assert_eq!(refused("uncordon: w1"), "w1 is not drained");
    assert_eq!(refused("up: all"), "services run already");
}
