//! Containers whose orders, reports or displacements are lost with a leader.

use super::{DETECT, RAFT, run};
use switchyard_base::ids::NodeId;
use switchyard_trace::trace::{EventKind, MessageKind};

/// Only one of the two services fits. `old` is started and stopped, and then `new` is started.
const SUCCESSION: &str = "
until: 30s
nodes: [{name: w1, cpu: 4}]
services: [{name: old, replicas: 0, requests: {cpu: 3}}, {name: new, replicas: 0, requests: {cpu: 3}}]
script:
  - {at: 0s, timeout: n1}
  - {at: 1s, scale: {service: old, replicas: 1}}
  - {at: 1100ms, scale: {service: old, replicas: 0}}
  - {at: 5s, scale: {service: new, replicas: 1}}";

#[test]
fn a_container_that_is_stopped_during_a_cut_frees_its_worker() {
    for faults in
        ["  - {at: 1300ms, heal: all}", "  - {at: 2s, crash: n1}\n  - {at: 3s, heal: all}"]
    {
        let (world, _) = run(&[RAFT, SUCCESSION, "  - {at: 1s, isolate: w1}", faults]);
        assert_eq!(world.view().services[1].ready, 1, "{faults}");
    }
}

#[test]
fn a_worker_refuses_to_run_what_it_was_told_to_stop() {
    let (_, events) = run(&[RAFT, SUCCESSION]);
    let order = events
        .matching(|kind| matches!(kind, EventKind::MessageSent { what: MessageKind::Order, .. }))
        [0];
    let hold = format!("  - {{at: {}us, hold: {}}}", order.at.0 + 1, order.seq.0);
    let deliver = format!("  - {{at: 3s, deliver: {}}}", order.seq.0);

    let (world, events) = run(&[RAFT, SUCCESSION, &hold, &deliver]);
    assert_eq!(events.matching(|kind| matches!(kind, EventKind::ContainerStarted { .. })).len(), 1);
    assert_eq!(world.view().services[1].ready, 1);
}

#[test]
fn a_job_completes_whenever_the_leader_fails_after_its_workers_restart() {
    let scenario = "
until: 17s
nodes: [{name: w1, cpu: 4}]
services: [{name: job, kind: job, work: 10s, image: {name: job, size: 100}, start: 100ms}]
script:
  - {at: 0s, timeout: n1}
  - {at: 4s, crash: w1}
  - {at: 5s, restart: w1}";

    for millis in (5_002..5_060).step_by(5) {
        let (world, _) = run(&[RAFT, scenario, &format!("  - {{at: {millis}ms, crash: n1}}")]);
        assert_eq!(world.view().services[0].completed, 1, "{millis} ms");
    }
}

#[test]
fn each_outage_gets_the_whole_eviction_delay() {
    let scenario = "
until: 35s
nodes: [{name: w1}, {name: w2}]
services: [{name: db, eviction_delay: 10s, placed_on: [w1]}]
script:
  - {at: 0s, timeout: n1}
  - {at: 2s, crash: w1}
  - {at: 5s, restart: w1}
  - {at: 5012ms, crash: n1}
  - {at: 20s, pause: w1}";

    let (world, events) = run(&[RAFT, DETECT, scenario]);
    let declared =
        events.matching(|kind| matches!(kind, EventKind::NodeDown { node: NodeId(0), .. }));
    let evicted = events.matching(|kind| matches!(kind, EventKind::ContainerDisplaced { .. }));
    // The eviction also takes a commit of some milliseconds.
    assert_eq!(evicted[0].at.since(declared[1].at).0 / 100_000, 100);
    assert_eq!(world.view().containers[0].node, Some(NodeId(1)));
}

#[test]
fn a_worker_that_counted_as_dead_during_a_failover_gets_its_orders() {
    let script = "script:
  - {at: 0s, timeout: n1}
  - {at: 2s, isolate: w1}
  - {at: 4s, crash: n1}
  - {at: 6s, heal: all}";

    for (before, after) in [(0, 1), (1, 0)] {
        let service = format!("services: [{{name: db, replicas: {before}, eviction_delay: 60s}}]");
        let scale = format!("  - {{at: 2s, scale: {{service: db, replicas: {after}}}}}");
        let (world, _) =
            run(&[RAFT, DETECT, "until: 30s\nnodes: [{name: w1}]", &service, script, &scale]);
        assert_eq!(world.view().services[0].ready, after);
        assert_eq!(world.view().containers.len(), after as usize);
    }
}

#[test]
fn a_deposed_leader_does_not_swallow_the_report_of_a_finished_job() {
    let (world, events) = run(&["
until: 30s
control: {raft: {nodes: 3, check_quorum: false}}
network: {latency: {fixed: 5ms}}
nodes: [{name: w1}]
services: [{name: job, kind: job, replicas: 0, work: 3s}]
script:
  - {at: 0s, timeout: n1}
  - {at: 1s, partition: [[n1], [n2, n3]]}
  - {at: 2s, scale: {service: job, replicas: 1}}
  - {at: 4s, crash: n2}
  - {at: 4s, crash: n3}
  - {at: 9s, restart: n2}
  - {at: 9s, restart: n3}
  - {at: 10s, heal: all}"]);
    assert_eq!(world.view().services[0].completed, 1);
    assert_eq!(events.matching(|kind| matches!(kind, EventKind::ContainerStarted { .. })).len(), 1);
}

#[test]
fn a_daemon_gets_a_container_on_an_added_node() {
    let scenario = "
until: 10s
nodes: [{name: w1}]
services: [{name: logs, kind: daemon}]
script: [{at: 5s, add_node: {name: w2}}]";

    for control in ["", RAFT] {
        assert_eq!(run(&[control, scenario]).0.view().services[0].ready, 2, "{control}");
    }
}
