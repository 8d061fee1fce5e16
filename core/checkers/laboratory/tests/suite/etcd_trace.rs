//! Tests the export of schedules (explicit sequences of Raft steps) for etcd's trace specification.

mod checker;

use checker::first_invalid_event;
use serde_json::Value;
use switchyard_base::rng::Rng;
use switchyard_laboratory::LabInput;

/// Exports `steps` after the election of n1. A warning is returned as the error.
fn export(params: &str, learners: u64, steps: &str) -> Result<String, String> {
    let steps = format!("[campaign n1, talk n1 n2 n3, {steps}]");
    let text = format!(
        "{{version: 1, schedule: {{control: {{raft: {{{params}}}}}, learners: {learners}, steps: {steps}}}}}"
    );
    let trace = LabInput::open(&text).unwrap().try_etcd_trace().unwrap();
    trace.warning.map_or(Ok(trace.text), Err)
}

fn events(trace: &str) -> Vec<Value> {
    trace.lines().map(|line| serde_json::from_str::<Value>(line).unwrap()["event"].take()).collect()
}

fn accepted_events(params: &str, steps: &str) -> Vec<Value> {
    let events = events(&export(params, 0, steps).unwrap());
    assert_eq!(first_invalid_event(&events), None);
    events
}

#[test]
fn a_restart_keeps_the_commit_index() {
    let events = accepted_events("", "write n1, talk n1 n2, restart n1");
    let restart = events.iter().rfind(|event| event["name"] == "InitState").unwrap();
    assert_eq!(restart["state"]["commit"], 2);
}

#[test]
fn a_request_that_is_duplicated_after_a_commit_arrives_twice() {
    let events = accepted_events("", "write n1, talk n1 n2, duplicate append n1 n3, talk n1 n3");
    let arrivals = events
        .iter()
        .filter(|event| event["name"] == "ReceiveAppendEntriesRequest" && event["nid"] == "3");
    assert_eq!(arrivals.filter(|event| event["msg"]["index"] == 1).count(), 2);
}

#[test]
fn a_snapshot_brings_a_follower_up_to_date() {
    let steps = "heartbeat n1, talk n1 n3, write n1, write n1, write n1, talk n1 n2, drop n1 n3, heartbeat n1, \
        exchange leader_beat n1 n3, exchange snapshot n1 n3";
    let events = accepted_events("snapshot_entries: 2", steps);
    assert_eq!(events.iter().rfind(|event| event["nid"] == "3").unwrap()["log"], 4);
}

#[test]
fn sorting_as_text_from_the_third_field_keeps_the_order() {
    let trace = export("", 0, "write n1").unwrap();
    assert_eq!(trace.lines().count(), 100);
    assert!(trace.lines().is_sorted_by_key(|line| line.splitn(3, ':').last()));
}

#[test]
fn the_export_does_not_hide_injected_bugs() {
    for (name, action) in [
        ("raft-commit-old-term", "Commit"),
        ("raft-duplicate-vote-counted", "BecomeLeader"),
        ("raft-learner-counted", "Commit"),
        ("raft-no-consistency-check", "SendAppendEntriesResponse"),
    ] {
        let events = events(&LabInput::open(name).unwrap().etcd_trace().unwrap());
        assert_eq!(first_invalid_event(&events).unwrap()["name"], action, "{name}");
    }
}

#[test]
fn a_term_that_only_a_pre_vote_reveals_gets_a_warning_with_its_step() {
    let error =
        export("", 0, "timeout n2, timeout n3, exchange pre_vote n3 n2, exchange pre_vote n2 n3")
            .unwrap_err();
    assert!(error.starts_with("step 6, exchange pre_vote n2 n3: n2 learns of term 2"), "{error}");
}

#[test]
fn random_schedules_follow_etcds_rules() {
    const SEEDS: u64 = 100;
    let mut exported = 0;
    for seed in 0..SEEDS {
        let mut rng = Rng::stream(seed, "etcd trace");
        let [pre_vote, sticky] = [(); 2].map(|()| rng.below(2) == 0);
        let params = format!(
            "pre_vote: {pre_vote}, leader_stickiness: {sticky}, snapshot_entries: {}",
            rng.below(4)
        );
        let steps = (0..150).map(|_| random_step(&mut rng)).collect::<Vec<_>>().join(", ");
        let Ok(trace) = export(&params, rng.below(2), &steps) else { continue };
        assert_eq!(first_invalid_event(&events(&trace)), None, "seed {seed}: {params}: {steps}");
        exported += 1;
    }
    assert!(exported > SEEDS / 2, "only {exported} schedules were exported");
}

fn random_step(rng: &mut Rng) -> String {
    const KINDS: [&str; 7] =
        ["request_vote", "vote", "append", "append", "append_reply", "leader_beat", "snapshot"];
    let kind = KINDS[rng.below(KINDS.len() as u64) as usize];
    let from = 1 + rng.below(3);
    let to = 1 + (from + rng.below(2)) % 3;
    match rng.below(24) {
        0 => format!("timeout n{from}"),
        1 => format!("restart n{from}"),
        2 => format!("drop n{from} n{to}"),
        3 => format!("timer n{from} 1"),
        4..6 => format!("heartbeat n{from}"),
        6..10 => format!("write n{from}"),
        10..13 => format!("talk n{from} n{to} n4"),
        13..17 => format!("duplicate {kind} n{from} n{to}"),
        _ => format!("deliver {kind} n{from} n{to} {}", 1 + rng.below(2)),
    }
}
