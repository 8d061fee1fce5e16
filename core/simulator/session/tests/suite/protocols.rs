//! Tests of every consensus protocol in the simulator: their common guarantees, the invariants that
//! injected mistakes (deliberate protocol bugs) violate, and their differences.

use switchyard_base::clock::Time;
use switchyard_base::policy::Family as _;
use switchyard_consensus::{Consensus, ControlPolicy, Reason as _, profile};
use switchyard_scenario::Scenario;
use switchyard_session::builtin;
use switchyard_session::race::{lanes, settings_from_protocols};
use switchyard_support::Edited as _;
use switchyard_trace::trace::{DecisionCandidate, Event, EventKind, Invariant, Sink};
use switchyard_world::expect;
use switchyard_world::view::{ProbeMetrics, View};
use switchyard_world::world::World;

fn protocol_keys() -> impl Iterator<Item = &'static str> {
    Consensus::TABLE[1..].iter().map(|entry| entry.key)
}

fn scenario_yaml(control: &str, rest: &str, script: &str) -> String {
    format!(
        "version: 1\nuntil: 3s\nnodes: []\nnetwork: {{latency: {{fixed: 5ms}}}}\ncontrol: {control}\n{rest}\nscript: [{{at: 0s, timeout: n1}}, {script}]"
    )
}

#[derive(Default)]
struct Events(Vec<EventKind>);

impl Sink for Events {
    fn emit(&mut self, event: Event, _: &[DecisionCandidate]) {
        self.0.push(event.kind);
    }
}

fn run(scenario: &Scenario) -> (View, Vec<EventKind>) {
    let mut world = World::new(scenario).unwrap();
    let mut events = Events::default();
    world.run(Time::NEVER, &mut events);
    (world.view(), events.0)
}

/// Runs `script` with a probe: a client that writes periodically to measure the protocol.
fn run_with_probe(control: &str, script: &str) -> (View, Vec<EventKind>) {
    run(&Scenario::parse(&scenario_yaml(control, "compare: {}", script)).unwrap())
}

fn probe_metrics(control: &str, script: &str) -> ProbeMetrics {
    run_with_probe(control, script).0.metrics.probe.unwrap()
}

fn final_view_per_protocol(key: &str) -> Vec<View> {
    // A lane is the scenario under one of the protocols that it compares.
    let scenario = builtin::scenario(key).unwrap();
    lanes(&scenario, &settings_from_protocols(&scenario))
        .unwrap()
        .iter()
        .map(|lane| run(&lane.scenario).0)
        .collect()
}

fn meets_expectations(scenario: &Scenario) -> bool {
    let mut world = World::new(scenario).unwrap();
    world.run(Time::NEVER, &mut ());
    expect::check_expectations(scenario, &world.view(), &world)
        .iter()
        .all(expect::ExpectationResult::is_met)
}

#[test]
fn each_mistake_example_fails_only_with_its_mistake() {
    for key in protocol_keys() {
        for mistake in profile(key).unwrap().mistakes {
            let scenario = Scenario::parse(mistake.example).unwrap();
            let view = run(&scenario).0;
            assert_eq!(
                view.protocol.map(|protocol| (protocol.key, protocol.mistake)),
                Some((key, Some(mistake.key)))
            );
            let corrected = scenario.with(&[(&format!("control.{key}.mistake"), "none")]).unwrap();
            // `broken` is the run's first safety violation, if any.
            match view.violation {
                Some(violation) => assert!(
                    mistake.breaks.contains(&violation.invariant),
                    "{}: {violation:?}",
                    mistake.key
                ),
                None => assert!(
                    meets_expectations(&scenario) && !meets_expectations(&corrected),
                    "{}",
                    mistake.key
                ),
            }
            assert_eq!(run(&corrected).0.violation, None, "{}", mistake.key);
        }
    }
}

#[test]
fn the_scheduler_finishes_every_task_once_under_each_protocol() {
    let scenario = builtin::scenario("leader-crash").unwrap();
    let scenario = scenario
        .with(&[("until", "60s"), ("script", "[{at: 6s, crash: leader}, {at: 9s, crash: w1}]")])
        .unwrap();
    for key in protocol_keys() {
        let view = run(&scenario.with_protocols(&[ControlPolicy::new(key).unwrap()])).0;
        assert_eq!(view.tally.arrived, 94, "{key}");
        assert_eq!(view.tally.completed, 94, "{key}");
        assert_eq!(view.violation, None, "{key}");
    }
}

#[test]
fn cost_per_command_matches_the_protocol_comparison_table() {
    // Messages, disk writes and round trips among five nodes, of which primary-backup uses two.
    let table = [
        ("raft", 8, 5, 1),
        ("paxos", 20, 10, 2),
        ("multi_paxos", 8, 5, 1),
        ("zab", 12, 5, 1),
        ("vr", 8, 0, 1),
        ("primary_backup", 2, 2, 1),
    ];

    for (key, messages, writes, trips) in table {
        let long_timers = if key == "primary_backup" {
            "lease: 8s"
        } else {
            "heartbeat: 5s, election_timeout_min: 20s, election_timeout_max: 40s"
        };
        let text = scenario_yaml(
            &format!("{{{key}: {{nodes: 5, snapshot_entries: 0, {long_timers}}}}}"),
            "compare: {probe: 40ms}",
            "",
        );
        let probe = run(&Scenario::parse(&text.edited("until: 3s", "until: 40s")).unwrap())
            .0
            .metrics
            .probe
            .unwrap();

        let costs =
            [probe.messages, probe.disk_writes, probe.round_trips].map(|cost| cost.round() as i32);
        assert_eq!(costs, [messages, writes, trips], "{key}: {probe:?}");
    }
}

#[test]
fn only_multi_paxos_commits_b_without_a() {
    let committed = |view: &View| {
        let node = &view.control[2];
        let entries = node.log.iter().filter(|entry| entry.index <= node.replica.commit_index);
        // Each scripted write is named by a letter.
        entries.filter_map(|entry| entry.letter).collect::<String>()
    };
    assert_eq!(
        final_view_per_protocol("protocols-order").iter().map(committed).collect::<Vec<_>>(),
        ["CBD", "CD", "CD"]
    );
}

#[test]
fn lanes_notice_a_crash_together_and_zab_recovers_last() {
    let probes: Vec<_> = final_view_per_protocol("protocols-crash")
        .iter()
        .map(|view| view.metrics.probe.unwrap())
        .collect();
    let detection_micros =
        |lane: usize| probes[lane].failover.unwrap().phases.into_iter().flatten().next().unwrap().0;
    assert!(detection_micros(0).abs_diff(detection_micros(1)) < 10_000, "{probes:?}");
    assert!(detection_micros(0).abs_diff(detection_micros(2)) < 10_000, "{probes:?}");
    assert!(
        probes[2].longest_outage > probes[0].longest_outage.max(probes[1].longest_outage) + 0.04,
        "{probes:?}"
    );
}

#[test]
fn a_leader_in_the_minority_is_not_taken_for_its_successor() {
    for view in final_view_per_protocol("protocols-minority") {
        let failover = view.metrics.probe.unwrap().failover.unwrap();
        assert!(failover.phases[0].is_some(), "{failover:?}");
        assert!(failover.phases.is_sorted(), "{failover:?}");
        // `phases[2]` is the time at which the new leader is elected. The bound allows for its
        // no-op, its announcement, the wait for the next write, and that write's two round trips.
        assert!(
            failover.answered.unwrap().since(failover.phases[2].unwrap()).0 < 55_000,
            "{failover:?}"
        );
    }
}

#[test]
fn only_the_lease_without_an_allowance_overlaps() {
    let lanes = final_view_per_protocol("protocols-slow-clock");
    assert!(!lanes[0].metrics.probe.unwrap().broken);
    assert!(lanes[1].metrics.probe.unwrap().broken);
    let violations: Vec<_> = lanes.iter().map(|view| Some(view.violation?.invariant)).collect();
    assert_eq!(violations, [None, Some(Invariant::OneLease)]);
}

/// Liskov and Cowling, section 4.2: a view change without progress is followed by the next.
#[test]
fn vr_skips_a_primary_that_is_cut_off() {
    let view = &final_view_per_protocol("protocols-minority")[2];
    assert!(view.control[2].serving);
    assert!(view.control[2].replica.current_term.0 == 3);
}

/// Liskov and Cowling, section 4.3.
#[test]
fn vr_survives_the_crash_of_a_majority_only_with_a_disk() {
    let script = "{at: 1s, crash: n1}, {at: 1s, crash: n2}, {at: 1100ms, restart: n1}, {at: 1100ms, restart: n2}";
    assert!(probe_metrics("vr", script).unavailable);
    let with_disk = probe_metrics("{vr: {disk: true}}", script);
    assert!(!with_disk.unavailable);
    assert!(with_disk.lost == 0);
}

/// Paxos Made Simple, section 3: a leader runs at most α instances ahead.
#[test]
fn multi_paxos_keeps_to_its_window() {
    let view = run_with_probe(
        "{multi_paxos: {window: 4}}",
        "{at: 2900ms, cut: {from: n2, to: n1}}, {at: 2900ms, crash: n3}",
    )
    .0;
    assert_eq!(view.control[1].replica.last_index.0 - view.control[0].replica.commit_index.0, 4);
}

/// Junqueira, Reed and Serafini, step f.1.1.
#[test]
fn restarted_zab_follower_joins_the_current_epoch() {
    let (view, events) = run_with_probe("zab", "{at: 1s, crash: n2}, {at: 2s, restart: n2}");
    let after = events.iter().skip_while(|event| **event != EventKind::ReplicaRestarted);
    let reasons = after.filter_map(|event| {
        if let EventKind::Protocol { note } = event { Some(note.key()) } else { None }
    });
    assert_eq!(
        reasons.filter(|key| *key != "Delivered").collect::<Vec<_>>(),
        ["Looks", "Joins", "TookHistory"]
    );
    let leaders_elected = view.control_tally.offices;
    assert_eq!(leaders_elected, 1);
}

#[test]
fn a_node_that_missed_a_compaction_catches_up() {
    for key in protocol_keys() {
        let view = run_with_probe(
            &format!("{{{key}: {{snapshot_entries: 10}}}}"),
            "{at: 1s, crash: n2}, {at: 2s, restart: n2}",
        )
        .0;
        let [leader, lagging] = [0, 1].map(|node| &view.control[node].replica);
        assert!(leader.first_index.0 > 200, "{key}: {lagging:?}");
        assert!(lagging.commit_index.0 + 10 > leader.commit_index.0, "{key}: {lagging:?}");
    }
}

#[test]
fn a_leader_that_is_cut_off_answers_only_stale_reads() {
    for key in protocol_keys() {
        let answers = |at: &str, mode: &str| {
            let script = format!(
                "{{at: 1s, partition: [[n1], [others]]}}, {{at: {at}, read_as: {{node: n1, way: {mode}}}}}"
            );
            let events = run_with_probe(key, &script).1.into_iter();
            let fresh = |event| {
                if let EventKind::ReadAnswered { index, recorded } = event {
                    Some(index >= recorded)
                } else {
                    None
                }
            };
            events.filter_map(fresh).collect::<Vec<_>>()
        };
        assert_eq!(answers("800ms", "read_index"), [true], "{key}");
        assert_eq!(answers("2s", "read_index"), [false; 0], "{key}");
        assert_eq!(answers("2s", "stale"), [false], "{key}");
    }
}

#[test]
fn writes_that_are_answered_before_they_are_replicated_count_as_lost() {
    let cut = "{at: 1s, partition: [[leader], [others]]}";
    assert_eq!(probe_metrics("primary_backup", cut).lost, 0);
    // One write is lost for every 10 ms that remain of a 136 ms lease, which is renewed every 37
    // ms.
    assert!(
        (9..=14).contains(&probe_metrics("{primary_backup: {mistake: answer_first}}", cut).lost)
    );
}

/// A node that is a majority by itself commits before its disk write finishes. No other node has
/// seen the commit by then.
#[test]
fn a_lone_commit_that_never_reached_the_disk_breaks_nothing() {
    for control in [
        "{raft: {nodes: 1, sync: 8ms}}",
        "{multi_paxos: {nodes: 1, sync: 8ms}}",
        "{primary_backup: {nodes: 2, sync: 8ms}}",
    ] {
        let (view, events) =
            run_with_probe(control, "{at: 1007ms, crash: n1}, {at: 1100ms, restart: n1}");
        assert!(
            events.iter().any(|event| matches!(event, EventKind::ReplicaCrashed { lost: 1.. })),
            "{control}"
        );
        assert_eq!(view.violation, None, "{control}");
        assert_eq!(view.metrics.probe.unwrap().lost, 0, "{control}");
    }
}

#[test]
fn input_unsupported_by_a_compared_protocol_is_rejected_with_its_line() {
    for (control, rest, script, message) in [
        ("zab", "", "{at: 1s, transfer: n2}", "unsupported"),
        ("raft", "compare: {with: [vr]}", "{at: 1s, remove_member: n2}", "unsupported"),
        ("raft", "compare: {with: [{vr: {nodes: 2}}]}", "{at: 1s, crash: n3}", "n3"),
    ] {
        let error = Scenario::parse(&scenario_yaml(control, rest, script)).unwrap_err();
        assert!(error.message.contains(message), "{error}");
        assert!(error.line == 7, "{error}");
    }
}
