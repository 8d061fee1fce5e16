//! The gossip detector when most members are gone, across a partition, and without a leader.

use crate::measurements::{assert_metric, measure};

#[test]
fn forgotten_members_cause_no_further_false_alarms() {
    for fault in ["remove_node", "crash"] {
        let false_alarms = |until: &str| {
            let scenario = format!(
                "until: {until}
nodes: [{{name: keep, count: 4}}, {{name: old, count: 28}}]
policies: {{detect: gossip}}
script: [{{at: 10s, {fault}: old}}]"
            );
            measure(&scenario, "detector.false_alarms")
        };
        assert_eq!(false_alarms("10m"), false_alarms("80s"), "{fault}");
    }
}

#[test]
fn a_partition_heals_after_both_sides_have_forgotten_each_other() {
    let scenario = "until: 200s
nodes: [{count: 4}]
policies: {detect: gossip}
workload: [{class: r, start: 150s, arrivals: {deterministic: {every: 1s}}, limit: 4, service: 1s}]
script: [{at: 10s, isolate: w1}, {at: 100s, heal: all}]";
    assert_metric(scenario, "workers.w1.finished", 1.0);
}

/// Returns a scenario whose control plane has no leader from 10 s until the second `back`.
fn without_leader(protocol: &str, back: u32, more_steps: &str) -> String {
    format!(
        "until: 200s
control: {protocol}
nodes: [{{count: 8}}]
policies: {{detect: gossip}}
script: [{{at: 10s, crash: n1}}, {{at: 10s, crash: n2}}, {more_steps} {{at: {back}s, restart: n1}}]"
    )
}

#[test]
fn time_without_a_leader_is_not_silence() {
    for protocol in ["raft", "multi_paxos", "zab"] {
        for back in [30, 100] {
            assert_metric(&without_leader(protocol, back, ""), "detector.false_alarms", 0.0);
        }
    }
}

#[test]
fn a_crash_during_the_time_without_a_leader_is_detected() {
    let scenario = without_leader("raft", 100, "{at: 20s, crash: w3},");
    assert_metric(&scenario, "detector.detected", 1.0);
    assert_metric(&scenario, "detector.false_alarms", 0.0);
}

#[test]
fn a_new_member_does_not_revive_a_forgotten_one() {
    let scenario = "until: 150s
nodes: [{count: 4}]
policies: {detect: gossip}
script: [{at: 10s, isolate: w1}, {at: 100s, add_node: {cpu: 1}}]";
    assert_metric(scenario, "detector.false_alarms", 1.0);
}
