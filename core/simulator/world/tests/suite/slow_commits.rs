//! Tests of the gateway and the workers when the leader is healthy, but commits late.

use crate::measurements::measure;
use crate::recovery::count_events;
use switchyard_support::Edited as _;
use switchyard_trace::trace::EventKind;

fn steady_load(control: &str, latency_millis: u32) -> String {
    format!(
        "until: 120s
control: {{raft: {{nodes: 5, election_timeout_min: 4s, election_timeout_max: 8s, heartbeat: 800ms, {control}}}}}
nodes: [{{count: 3}}]
workload: [{{arrivals: {{deterministic: {{every: 2s}}}}, service: 1s, start: 20s}}]
policies: {{detect: {{heartbeat: 5s, timeout: 15s}}}}
network: {{latency: {latency_millis}ms}}"
    )
}

#[test]
fn a_task_starts_after_seven_delays_at_any_distance() {
    for latency_millis in [10, 90, 110, 150, 300, 600] {
        let response = measure(&steady_load("", latency_millis), "all.response.p50");
        let delays = response * 1_000.0 / f64::from(latency_millis);
        assert!((delays - 7.0).abs() < 0.01, "{delays} delays of {latency_millis} ms");
    }
}

#[test]
fn retries_do_not_swamp_a_slow_disk() {
    // Each task takes three writes, so the disks are busy for half of the time.
    let scenario = steady_load("sync: 500ms", 10).edited("every: 2s", "every: 3s");
    // A task starts after two writes and seven delays.
    let response = measure(&scenario, "all.response.p50");
    assert!((response - 1.07).abs() < 1e-3, "{response}");
}

#[test]
fn early_retries_leave_no_lasting_backlog_on_a_slow_disk() {
    let scenario = steady_load("sync: 600ms", 10).edited("every: 2s", "every: 3s");
    let response = measure(&scenario, "all.response.p50");
    assert!((response - 1.27).abs() < 1e-3, "{response}");
}

#[test]
fn a_leader_that_regains_its_majority_declares_no_healthy_worker_down() {
    let live_cluster = include_str!("../../../../../static/scenarios/live-cluster.yaml");
    for restart in [40, 43, 46, 52, 60] {
        let steps = format!(
            "  - {{at: 16s, crash: n2}}
  - {{at: 16s, crash: n3}}
  - {{at: 16s, crash: n4}}
  - {{at: {restart}s, restart: n2}}
expect:"
        );
        let scenario = live_cluster.edited("expect:", &steps).edited("until: 10m", "until: 80s");
        let down = count_events(&scenario, |kind| matches!(kind, EventKind::NodeDown { .. }));
        assert_eq!(down, 0, "restart at {restart} s");
    }
}
