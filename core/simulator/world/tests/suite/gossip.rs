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
