//! Tests of the safety invariants under a *lying disk*, which breaks Raft's assumptions by
//! reporting writes as durable and then losing them.

use std::collections::BTreeSet;
use switchyard_base::clock::Time;
use switchyard_base::ids::ReplicaId;
use switchyard_scenario::Scenario;
use switchyard_support::Edited as _;
use switchyard_trace::trace::{EventKind, Invariant, Trace, Violation};
use switchyard_world::world::World;

fn run(text: &str) -> (World, Trace) {
    let scenario = Scenario::parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let mut world = World::new(&scenario).unwrap();
    let mut trace = Trace::new(1_000_000);
    world.run(Time::NEVER, &mut trace);
    (world, trace)
}

/// Returns a scenario in which the majority changes from `n1` and `n2` to `n2` and `n3` at time
/// `at`. At that time `n2` crashes and loses up to `lost_writes` writes.
fn between_two_majorities(at: &str, lost_writes: &str) -> String {
    format!(
        "version: 1
control: {{raft: {{nodes: 3, pre_vote: false, check_quorum: false, leader_stickiness: false}}}}
nodes: [{{count: 2}}]
network: {{latency: {{fixed: 2ms}}}}
workload: [{{tasks: [{{arrival: 500ms, work: 10s}}]}}]
until: 4s
script:
  - {{at: 1ms, isolate: n3}}
  - {{at: 1ms, lying_disk: {{node: n2, writes: {lost_writes}}}}}
  - {{at: 2ms, timeout: n1}}
  - {{at: {at}, isolate: n1}}
  - {{at: {at}, crash: n2}}
  - {{at: {at}, heal: all}}
  - {{at: {at}, partition: [[n1], [n2, n3, w1, w2, gateway]]}}
  - {{at: {at}, restart: n2}}
  - {{at: {at}, timeout: n3}}
"
    )
}

#[test]
fn a_lost_vote_elects_two_leaders_in_one_term() {
    // n3 enters term 1 only when it campaigns, because it is isolated until then.
    let (world, trace) = run(&between_two_majorities("20ms", "16"));
    let violation = world.violation().unwrap();
    assert_eq!(violation.invariant, Invariant::ElectionSafety);
    assert_eq!(violation.replica, ReplicaId(2));
    assert_eq!(violation.term.0, 1);
    // A `Broken` event reports the violated invariant, and `DiskForgot` the lost writes.
    let event = trace.iter().find(|event| matches!(event.kind, EventKind::Broken { .. })).unwrap();
    let cause = trace.get(event.cause.unwrap()).unwrap();
    assert!(
        matches!(cause.kind, EventKind::Consensus { .. } | EventKind::MessageDelivered { .. }),
        "{cause:?}"
    );
    assert!(trace.iter().any(|event| matches!(event.kind, EventKind::DiskForgot { writes: 1.. })));
    // The view shows the same violation, and the writes that each control-plane replica lost.
    let view = world.view();
    assert_eq!(view.violation, Some(violation));
    assert_eq!(view.broken_at, Some(event.seq));
    assert_eq!(
        view.control.iter().map(|node| node.disk_forgot > 0).collect::<Vec<_>>(),
        [false, true, false]
    );
}

#[test]
fn a_lost_entry_elects_a_leader_without_what_was_committed() {
    // The two lost writes are the task's submission and its assignment. The vote in term 1 is older
    // and survives.
    let text = between_two_majorities("1s", "2")
        .edited("timeout: n3}", "timeout: n3}\n  - {at: 1100ms, timeout: n3}");
    let (world, _) = run(&text);
    let Violation { invariant, replica, term, index } = world.violation().unwrap();
    assert_eq!(invariant, Invariant::LeaderCompleteness);
    assert!(replica != ReplicaId(0), "{replica} {term} {index}");
    assert!(term.0 >= 2, "{replica} {term} {index}");
    assert!(index.0 >= 2, "{replica} {term} {index}");
}

#[test]
fn honest_disk_violates_no_invariant_in_the_same_scenario() {
    for at in ["20ms", "1s"] {
        let (world, trace) = run(&between_two_majorities(at, "0"));
        assert_eq!(world.violation(), None);
        assert!(!trace.iter().any(|event| matches!(event.kind, EventKind::DiskForgot { .. })));
    }
}

/// The fault is off by default. When it is on, some seeds violate an invariant, but none aborts the
/// run.
#[test]
fn random_lying_disks_violate_several_invariants() {
    let scenario = |seed: u64, extra_faults: &str| {
        format!(
            "version: 1
seed: {seed}
control: {{raft: {{nodes: 3, snapshot_entries: 10}}}}
nodes: [{{count: 3}}]
network: {{latency: {{fixed: 5ms}}}}
policies: {{detect: {{heartbeat: 200ms, timeout: 1s}}}}
workload: [{{arrivals: {{poisson: {{rate: 5}}}}, service: {{fixed: 200ms}}, limit: 40}}]
faults: {{random: {{crash: 2, partition: 0.5, worker_crash: 0.2{extra_faults}}}, until: 12s}}
until: 20s
"
        )
    };
    let mut violated = BTreeSet::new();
    for seed in 0..60 {
        assert_eq!(run(&scenario(seed, "")).0.violation(), None, "seed {seed}");
        let (world, _) = run(&scenario(seed, ", lying_disk: 2"));
        violated.extend(world.view().violation.map(|violation| violation.invariant));
    }
    assert!(violated.contains(&Invariant::LeaderCompleteness), "{violated:?}");
    assert!(violated.len() > 1, "{violated:?}");
}
