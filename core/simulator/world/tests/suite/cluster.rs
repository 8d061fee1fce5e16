//! Tests of nodes and their containers: lost nodes, daemons, limits on containers and devices, and
//! clusters that start out running.

use std::collections::BTreeMap;
use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_support::Edited as _;
use switchyard_trace::trace::{EventKind, Trace};
use switchyard_world::view::{ContainerStatus, View};
use switchyard_world::world::World;

fn run(text: &str) -> (World, Trace) {
    let scenario = Scenario::parse(&format!("version: 1\n{text}"))
        .unwrap_or_else(|error| panic!("{error}\n{text}"));
    let mut world = World::new(&scenario).unwrap();
    let mut trace = Trace::new(1_000_000);
    world.run(Time::NEVER, &mut trace);
    (world, trace)
}

/// Returns the name of each container's node, keyed by container name.
fn container_nodes(view: &View) -> BTreeMap<&str, &str> {
    let name = |node: Option<switchyard_base::ids::NodeId>| {
        node.map_or("", |node| &view.workers[node.index()].name)
    };
    view.containers.iter().map(|container| (&*container.name, name(container.node))).collect()
}

fn event_times(trace: &Trace, predicate: impl Fn(&EventKind) -> bool) -> Vec<f64> {
    trace
        .iter()
        .filter(|event| predicate(&event.kind))
        .map(|event| event.at.as_secs_f64())
        .collect()
}

const NODE_LOSS_SCENARIO: &str = "
nodes: [{count: 3, cpu: 2}]
policies: {detect: {heartbeat: 10s, timeout: 50s}}
services:
- {name: web, replicas: 3, requests: {cpu: 1}, eviction_delay: 300s, spread: [{unsatisfied: schedule_anyway}]}
- {name: bare, eviction_delay: never, node_selector: {kubernetes.io/hostname: w1}}
";

#[test]
fn containers_of_a_lost_node_are_replaced_after_their_delay() {
    for control in ["", "control: raft\n"] {
        let text = |until: u32| {
            format!(
                "{NODE_LOSS_SCENARIO}{control}until: {until}s\nscript: [{{at: 60s, crash: w1}}]\n"
            )
        };

        let (world, trace) = run(&text(300));
        let view = world.view();
        assert_eq!(
            view.services
                .iter()
                .map(|service| (service.containers, service.ready))
                .collect::<Vec<_>>(),
            [(3, 2), (1, 0)]
        );
        let lost =
            view.containers.iter().filter(|container| container.status == ContainerStatus::Lost);
        assert_eq!(lost.count(), 2);
        let down = event_times(&trace, |kind| matches!(kind, EventKind::NodeDown { .. }))[0];

        let (world, trace) = run(&text(500));
        let view = world.view();
        assert_eq!(
            view.services
                .iter()
                .map(|service| (service.containers, service.ready))
                .collect::<Vec<_>>(),
            [(3, 3), (1, 0)]
        );
        let moved =
            event_times(&trace, |kind| matches!(kind, EventKind::ContainerDisplaced { .. }));
        assert_eq!(moved.len(), 1);
        assert!((moved[0] - down - 300.0).abs() < 0.1, "{moved:?} {down}");
        assert_eq!(container_nodes(&view)["bare-1"], "w1");
    }
}

#[test]
fn containers_stay_on_a_node_that_returns_before_eviction() {
    for (script, starts) in [
        ("{at: 60s, pause: w1}, {at: 200s, resume: w1}", 4),
        // A node that was started again begins its containers anew, and they stay where they are.
        ("{at: 60s, crash: w1}, {at: 200s, restart: w1}", 6),
        ("{at: 60s, crash: w1}, {at: 61s, restart: w1}", 6),
    ] {
        for control in ["", "control: raft\n"] {
            let (world, trace) =
                run(&format!("{NODE_LOSS_SCENARIO}{control}until: 900s\nscript: [{script}]\n"));
            let view = world.view();

            assert_eq!(
                view.services.iter().map(|service| service.ready).collect::<Vec<_>>(),
                [3, 1],
                "{script} {control}"
            );
            assert_eq!(
                event_times(&trace, |kind| matches!(kind, EventKind::ContainerDisplaced { .. })),
                [0.0; 0]
            );
            assert_eq!(
                event_times(&trace, |kind| matches!(kind, EventKind::ContainerStarted { .. }))
                    .len(),
                starts
            );

            let placements = container_nodes(&view);
            assert_eq!(
                ["web-1", "web-2", "web-3", "bare-1"].map(|name| placements[name]),
                ["w1", "w2", "w3", "w1"]
            );
        }
    }
}

#[test]
fn eviction_delay_continues_across_a_leader_change() {
    let script = "script: [{at: 60s, crash: w1}, {at: 200s, crash: leader}]\n";
    let (world, trace) = run(&format!("{NODE_LOSS_SCENARIO}control: raft\nuntil: 600s\n{script}"));
    let down = event_times(&trace, |kind| matches!(kind, EventKind::NodeDown { .. }))[0];
    let moved = event_times(&trace, |kind| matches!(kind, EventKind::ContainerDisplaced { .. }));
    assert!(moved.len() == 1, "{moved:?} {down}");
    assert!((moved[0] - down - 300.0).abs() < 0.1, "{moved:?} {down}");
    assert_eq!(world.view().services[0].ready, 3);
}

const DAEMON: &str = "
nodes: [{name: a, cpu: 2}, {name: b, cpu: 2, labels: {disk: ssd}}, {name: c, cpu: 2, taints: [{key: dedicated}]}]
until: 100s
services:
- {name: agent, kind: daemon, requests: {cpu: 0.5}, eviction_delay: 0}
- {name: web, replicas: 2, requests: {cpu: 1}, depends_on: {agent: started}}
";

#[test]
fn a_daemon_has_one_container_on_each_node_that_takes_it() {
    let (world, _) = run(DAEMON);
    let view = world.view();
    assert_eq!(view.services[0].desired, 2);
    assert_eq!(view.services[0].ready, 2);
    assert_eq!(view.services[1].ready, 2);
    let placements = container_nodes(&view);
    assert_eq!(placements["agent-1"], "a");
    assert_eq!(placements["agent-2"], "b");
    for (setting, ready) in
        [("tolerations: [{operator: exists}]", 3), ("node_selector: {disk: ssd}", 1)]
    {
        let (world, _) = run(&DAEMON.edited("eviction_delay: 0", setting));
        assert_eq!(world.view().services[0].desired, ready, "{setting}");
        assert_eq!(world.view().services[0].ready, ready, "{setting}");
    }
}

#[test]
fn a_daemon_follows_the_nodes_and_is_left_alone_by_a_drain() {
    let script = "script: [{at: 10s, drain: a}, {at: 20s, add_node: {name: d, cpu: 4}}, {at: 30s, remove_node: b}]\n";
    for control in ["", "control: raft\n"] {
        let (world, trace) = run(&format!("{DAEMON}{control}{script}"));
        let view = world.view();
        let placements = container_nodes(&view);
        assert_eq!(
            placements.iter().filter(|(name, _)| name.starts_with("agent")).count(),
            2,
            "{placements:?}"
        );
        assert_eq!(placements["agent-1"], "a");
        assert_eq!(placements["agent-4"], "d");
        assert_eq!(view.services[0].desired, 2);
        assert_eq!(view.services[0].ready, 2);
        assert_eq!(view.services[1].ready, 2);
        assert_eq!(
            event_times(&trace, |kind| matches!(kind, EventKind::NodeDrained { .. })).len(),
            1,
            "but for its daemon"
        );
    }
}

#[test]
fn a_daemon_is_updated_one_node_at_a_time() {
    let nodes = "nodes: [{count: 5, cpu: 2}]\nuntil: 100s\n";
    let agent = "services: [{name: agent, kind: daemon, start: 2s, stop: 1s, readiness: {delay: 2s, interval: 1s},
        update: {surge: 0, unavailable: 1}}]\nscript: [{at: 10s, update: {service: agent, image: two}}]\n";
    let scenario = Scenario::parse(&format!("version: 1\n{nodes}{agent}")).unwrap();
    let mut world = World::new(&scenario).unwrap();
    let mut min_ready = u16::MAX;
    while world.step(&mut ()) {
        if world.now().as_secs_f64() >= 9.0 && world.next_time() != Some(world.now()) {
            min_ready = min_ready.min(world.view().services[0].ready);
        }
    }
    let agent = &world.view().services[0];
    assert_eq!(min_ready, 4);
    assert_eq!(agent.ready, 5);
    assert_eq!(agent.updated, 5);
}

#[test]
fn high_priority_service_evicts_others_only_if_it_preempts() {
    for (preempts, ready) in [("true", [0, 1]), ("false", [1, 0])] {
        let (world, _) = run(&format!(
            "nodes: [{{cpu: 1}}]\nuntil: 100s\nservices:\n- {{name: low, requests: {{cpu: 1}}}}\n\
             - {{name: high, replicas: 0, requests: {{cpu: 1}}, priority: 5, preempts: {preempts}}}\n\
             script: [{{at: 10s, scale: {{service: high, replicas: 1}}}}]\n"
        ));
        let view = world.view();
        assert_eq!([view.services[0].ready, view.services[1].ready], ready, "{preempts}");
    }
}

#[test]
fn nodes_take_as_many_containers_and_devices_as_they_have() {
    let (world, _) = run("
nodes: [{name: a, cpu: 8, containers: 3}, {name: b, cpu: 8, extended: {nvidia.com/gpu: 4}}]
until: 100s
workload: [{tasks: [{work: 100s}, {work: 100s}]}]
services:
- {name: few, replicas: 5, node_selector: {kubernetes.io/hostname: a}}
- {name: train, replicas: 3, requests: {extended: {nvidia.com/gpu: 2}}}
- {name: tpu, requests: {extended: {google.com/tpu: 1}}}
");
    let view = world.view();
    assert_eq!(view.services.iter().map(|service| service.ready).collect::<Vec<_>>(), [3, 2, 0]);
    assert!(view.containers.iter().all(|container| {
        !container.name.starts_with("train")
            || [None, Some("b")]
                .contains(&container.node.map(|node| &*view.workers[node.index()].name))
    }));
}

#[test]
fn initially_placed_containers_keep_running() {
    for control in ["", "control: raft\n"] {
        // `placed_on` names the nodes on which a service's containers start out running.
        let (world, trace) = run(&format!(
            "nodes: [{{name: a, cpu: 3}}, {{name: b, cpu: 3}}]\nuntil: 100s\n{control}services:\n\
             - {{name: web, replicas: 4, requests: {{cpu: 1}}, start: 30s, health: {{}}, placed_on: [b, b, '']}}\n\
             - {{name: agent, kind: daemon, placed_on: [b]}}\n\
             - {{name: job, kind: job, work: 20s, placed_on: [a], depends_on: {{web: healthy}}}}\n"
        ));

        let view = world.view();
        let placements = container_nodes(&view);
        assert_eq!(placements["web-1"], "b");
        assert_eq!(placements["web-2"], "b");
        assert_eq!(placements["agent-2"], "b");
        assert_eq!(placements["job-1"], "a");
        assert_eq!(
            view.services
                .iter()
                .map(|service| (service.ready, service.completed))
                .collect::<Vec<_>>(),
            [(4, 0), (2, 0), (0, 1)]
        );

        // Containers that were already running are not started again, so only the other three
        // start.
        assert_eq!(
            event_times(&trace, |kind| matches!(kind, EventKind::ContainerStarted { .. })).len(),
            3
        );
        let done = event_times(&trace, |kind| matches!(kind, EventKind::ContainerExited { .. }));
        assert_eq!(done, [20.0]);
    }
}

#[test]
fn versions_are_spread_apart_from_each_other() {
    let text = |keys: &str| {
        format!(
            "nodes: [{{count: 2, cpu: 8}}]\nuntil: 60s\nservices:\n- {{name: web, replicas: 2, update: {{surge: 2, unavailable: 0}}, \
             affinity: {{anti: {{required: [{{labels: [{{key: service, values: [web]}}]{keys}}}]}}}}}}\n\
             script: [{{at: 10s, update: {{service: web, image: two}}}}]\n"
        )
    };
    // Each node has an old replica, so no new replica finds a node unless the anti-affinity applies
    // only within a version.
    assert_eq!(run(&text("")).0.view().services[0].ready, 2);
    assert_eq!(run(&text("")).0.view().services[0].updated, 2);
    let view = run(&text(", match_label_keys: [pod-template-hash]")).0.view();
    assert!(
        (view.services[0].ready, view.services[0].updated, view.services[0].containers)
            == (2, 2, 2)
    );
    assert_eq!(
        container_nodes(&view).into_values().collect::<std::collections::BTreeSet<_>>().len(),
        2
    );
}

#[test]
fn soft_spreads_over_a_label_that_no_node_has_leave_the_others_in_force() {
    // The constraints that kube-scheduler gives pods by default, on nodes without zones.
    let text = |optional: bool| {
        format!(
            "nodes: [{{name: a, cpu: 16}}, {{name: b, cpu: 4}}, {{name: c, cpu: 4}}]\nuntil: 60s\nservices:\n\
             - {{name: web, replicas: 3, requests: {{cpu: 0.1}}, spread: [\
             {{max_skew: 3, unsatisfied: schedule_anyway, optional: {optional}}}, {{topology: topology.kubernetes.io/zone, \
             max_skew: 5, unsatisfied: schedule_anyway, optional: {optional}}}]}}\n"
        )
    };
    let nodes = |optional| {
        let (world, _) = run(&text(optional));
        let view = world.view();
        container_nodes(&view)
            .into_values()
            .map(str::to_owned)
            .collect::<std::collections::BTreeSet<_>>()
            .len()
    };
    assert_eq!(nodes(true), 3);
    assert_eq!(nodes(false), 1);
}
