//! Progress of the control plane under slow links, slow disks, load and lost data.
//!
//! A scenario that makes sense for several protocols runs under each of them.

use switchyard_base::clock::Time;
use switchyard_consensus::Reason as _;
use switchyard_scenario::Scenario;
use switchyard_support::Edited as _;
use switchyard_trace::trace::{DecisionCandidate, Event, EventKind, Invariant, Sink};
use switchyard_world::progress::Cause;
use switchyard_world::view::View;
use switchyard_world::world::World;

const MAJORITY_PROTOCOLS: [&str; 5] = ["raft", "paxos", "multi_paxos", "zab", "vr"];

fn parse(text: &str) -> Scenario {
    Scenario::parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

fn run_into(text: &str, sink: &mut impl Sink) -> World {
    let mut world = World::new(&parse(text)).unwrap();
    world.run(Time::NEVER, sink);
    assert_eq!(world.violation(), None, "{text}");
    world
}

fn run(text: &str) -> World {
    run_into(text, &mut ())
}

fn final_view(text: &str) -> View {
    run(text).view()
}

/// Returns the longest outage, in seconds, seen by a probe client that writes to the leader
/// periodically.
fn longest_outage(text: &str) -> f64 {
    final_view(text).metrics.probe.unwrap().longest_outage
}

/// Returns the scenario with another protocol and the same parameters.
fn with_protocol(protocol: &str, text: &str) -> String {
    let (before, rest) = text.split_once("control: {").unwrap();
    format!("{before}control: {{{protocol}:{}", rest.split_once(':').unwrap().1)
}

pub fn count_events(text: &str, matches: fn(&EventKind) -> bool) -> u64 {
    struct Counter {
        matches: fn(&EventKind) -> bool,
        count: u64,
    }
    impl Sink for Counter {
        fn emit(&mut self, event: Event, _: &[DecisionCandidate]) {
            self.count += u64::from((self.matches)(&event.kind));
        }
    }
    let mut counter = Counter { matches, count: 0 };
    run_into(text, &mut counter);
    counter.count
}

#[test]
fn a_distant_follower_catches_up_under_load() {
    let fixed = include_str!("recovery/snapshot-begins-anew.yaml");
    let jittery =
        fixed.edited("network: {", "network: {latency: {uniform: {low: 1ms, high: 3ms}}, ");
    for text in [fixed, &jittery] {
        let view = final_view(text);
        let lag = view.control_tally.entries - view.control[2].replica.commit_index.0;
        assert!(lag < 1_500, "n3 is {lag} entries behind, which is more than a second\n{text}");
    }
}

#[test]
fn entries_that_a_follower_has_lost_are_sent_again() {
    assert!(longest_outage(include_str!("recovery/lost-entries.yaml")) < 0.5);
}

#[test]
fn entries_that_a_backup_has_lost_are_sent_again() {
    // The disk loses a few entries, the whole state, or even the view.
    for (start, writes) in [("1s", 4), ("0s", 19), ("0s", 20), ("0s", 21), ("0s", 100)] {
        let text = include_str!("recovery/backup-lost-entries.yaml")
            .edited("at: 1s", &format!("at: {start}"));
        let text = text.edited("writes: 4", &format!("writes: {writes}"));
        assert!(longest_outage(&text) < 1.0, "{text}");
    }
}

#[test]
fn a_primary_that_serves_without_a_committed_write_violates_safety() {
    let scenario = parse(
        "{version: 1, until: 2s, control: primary_backup, nodes: [], script: [{at: 400ms, lying_disk: {node: n1, writes: 1}},
          {at: 500ms, write: A}, {at: 1s, crash: n1}, {at: 1010ms, restart: n1}]}",
    );
    let mut world = World::new(&scenario).unwrap();
    world.run(Time::NEVER, &mut ());
    assert_eq!(world.violation().unwrap().invariant, Invariant::LeaderCompleteness);
}

#[test]
fn a_restarted_backup_learns_the_commit_index_without_a_write() {
    let view = final_view(
        "{version: 1, until: 2s, control: primary_backup, nodes: [],
          script: [{at: 500ms, write: A}, {at: 1s, crash: n2}, {at: 1010ms, restart: n2}]}",
    );
    assert_eq!(view.control[1].replica.commit_index.0, 1);
}

#[test]
fn failover_takes_the_earlier_of_two_fresh_timeouts() {
    let outage =
        |seed| longest_outage(&format!("seed: {seed}\n{}", include_str!("recovery/failover.yaml")));
    let mean = (1..=100).map(outage).sum::<f64>() / 100.0;
    assert!((1.28..1.43).contains(&mean), "{mean}");
}

#[test]
fn a_leader_sends_while_it_writes() {
    // A round trip takes 60 ms and a write 40 ms. Paxos has two phases, and its promise is durable
    // before its Prepare leaves.
    for (protocol, expected) in
        [("raft", 0.1), ("multi_paxos", 0.1), ("zab", 0.1), ("vr", 0.1), ("paxos", 0.24)]
    {
        let text = with_protocol(protocol, include_str!("recovery/slow-disks.yaml"))
            .replace("vr: {", "vr: {disk: true, ");
        let latency = run(&text).progress().write_latency.unwrap().p50;
        assert!((latency - expected).abs() < 0.002, "{protocol}: {latency}");
    }
}

#[test]
fn entry_is_not_applied_before_its_write_is_durable() {
    for protocol in ["raft: {}", "multi_paxos: {}", "zab: {}", "vr: {disk: true}"] {
        let committed_at = |until| {
            let view = final_view(&format!(
                "{{version: 1, until: {until}, control: {{{protocol}}}, nodes: [], script: [{{at: 0s, timeout: n1}},
                  {{at: 1s, crash: n3}}, {{at: 1s, slow_disk: {{node: n1, sync: 140ms}}}}, {{at: 2s, write: A}}]}}"
            ));
            view.control_tally.entries
        };
        assert_eq!(committed_at("2140ms"), committed_at("2s"), "{protocol}");
        assert_eq!(committed_at("2150ms"), committed_at("2s") + 1, "{protocol}");
    }
}

#[test]
fn a_busy_disk_deposes_no_leader() {
    for protocol in MAJORITY_PROTOCOLS.into_iter().chain(["primary_backup"]) {
        let text = with_protocol(protocol, include_str!("recovery/pings-behind-the-disk.yaml"));
        let text =
            text.edited("sync:", "snapshot_entries: 20, sync:") + "script: [{at: 0s, timeout: n1}]";
        // A primary serves alone in the first view, and with its backup in the second.
        let expected = if protocol == "primary_backup" { 2 } else { 1 };
        let leaders_elected = final_view(&text).control_tally.offices;
        assert_eq!(leaders_elected, expected, "{protocol}");
    }
}

#[test]
fn a_busy_disk_causes_no_extra_snapshots() {
    let text = with_protocol("zab", include_str!("recovery/pings-behind-the-disk.yaml"))
        .edited("sync:", "snapshot_entries: 500, sync:");
    let snapshots = count_events(
        &text,
        |kind| matches!(kind, EventKind::Protocol { note: protocol_event } if protocol_event.key() == "Compacted"),
    );
    let expected = 3 * (final_view(&text).control_tally.entries / 500);
    assert!(
        (expected / 2..=expected).contains(&snapshots),
        "{snapshots} snapshots instead of {expected}"
    );
}

#[test]
fn a_primary_whose_lease_keeps_lapsing_behind_a_busy_disk_completes_its_tasks() {
    let view = final_view(
        "{version: 1, until: 60s, control: {primary_backup: {sync: 20ms, backups: 0, snapshot_entries: 2}},
          nodes: [{count: 16}], network: {latency: {uniform: {low: 30ms, high: 54ms}}},
          workload: [{arrivals: {poisson: {rate: 20}}, service: {fixed: 5ms}, limit: 400}]}",
    );
    assert_eq!(view.tally.completed, 400);
}

#[test]
fn paxos_candidate_yields_to_a_busy_leader() {
    for seed in 1..=20 {
        let view = final_view(&format!(
            "{{version: 1, seed: {seed}, until: 10s, control: {{paxos: {{nodes: 5}}}}, nodes: [{{cpu: 64}}],
              network: {{latency: {{fixed: 5ms}}, region: eu, control: [eu, eu, eu, eu, us], regions: {{eu: {{us: 78ms}}}}}},
              workload: [{{arrivals: {{poisson: {{rate: 80}}}}, service: {{fixed: 20ms}}}}],
              script: [{{at: 0s, crash: n1}}, {{at: 0s, crash: n2}}]}}"
        ));
        assert!(view.control[2..].iter().all(|node| node.replica.leader.is_some()), "seed {seed}");
    }
}

#[test]
fn an_assignment_that_a_failed_transfer_delays_behind_the_disk_is_retried() {
    let view = final_view(
        "{version: 1, until: 3s, control: {raft: {sync: 50ms}}, nodes: [{}], workload: [{tasks: [{arrival: 1s, work: 10ms}]}],
          script: [{at: 0s, timeout: n1}, {at: 500ms, crash: n3}, {at: 990ms, slow_disk: {node: n2, sync: 1ms}},
          {at: 1010ms, write: A}, {at: 1020ms, transfer: n3}]}",
    );
    assert_eq!(view.tally.completed, 1);
}

#[test]
fn a_change_of_the_members_on_a_busy_disk_deposes_no_leader() {
    let text = with_protocol("raft", include_str!("recovery/pings-behind-the-disk.yaml"))
        + "script: [{at: 0s, timeout: n1}, {at: 5s, set_replicas: {voters: [n1, n2, n3, n4], way: joint}}]";
    let view = final_view(&text);
    assert_eq!(view.control[0].replica.membership.voters.len(), 4);
    assert_eq!(view.control_tally.offices, 1);
}

#[test]
fn a_candidate_that_cannot_win_does_not_prevent_an_election() {
    assert!(final_view(include_str!("recovery/refused-vote.yaml")).control_tally.offices > 0);
}

#[test]
fn a_distant_candidate_does_not_prevent_an_election() {
    for protocol in MAJORITY_PROTOCOLS {
        let tally =
            final_view(&with_protocol(protocol, include_str!("recovery/far-candidate.yaml")))
                .control_tally;
        assert!(tally.leaderless_us < 3_000_000, "{protocol}: {tally:?}");
    }
}

#[test]
fn a_slow_leader_serves_no_read_after_its_lease() {
    let view = final_view(
        "{version: 1, until: 4s, control: {raft: {reads: lease}}, nodes: [], script: [{at: 0s, timeout: n1},
          {at: 1s, slow: {node: n1, delay: 2s}}, {at: 2s, write: A}, {at: 2.5s, read: n1}]}",
    );
    assert_eq!(view.control_tally.offices, 2);
    assert_eq!(view.control_tally.stale_reads, 0);
}

#[test]
fn the_placement_of_a_superseded_leader_is_not_applied() {
    assert_eq!(final_view(include_str!("recovery/old-placement.yaml")).container_tally.ready, 2);
}

#[test]
fn a_primary_survives_the_loss_of_two_backups_at_any_moment() {
    for millis in (2_000..2_040).step_by(5) {
        let text = include_str!("recovery/two-backups-crash.yaml")
            .edited("2005ms", &format!("{millis}ms"));
        assert!(longest_outage(&text) < 1.0, "{millis} ms");
    }
}

#[test]
fn a_late_ping_does_not_remove_a_backup() {
    assert_eq!(final_view(include_str!("recovery/late-ping.yaml")).control_tally.term, 2);
}

#[test]
fn sessions_that_evict_each_other_still_complete_their_tasks() {
    for protocol in MAJORITY_PROTOCOLS {
        let view = final_view(&with_protocol(
            protocol,
            include_str!("recovery/sessions-close-each-other.yaml"),
        ));
        assert_eq!(view.tally.completed, 3, "{protocol}");
    }
}

#[test]
fn a_congested_paxos_gives_repeated_commands_no_entry() {
    assert!(
        final_view(include_str!("recovery/repeats-in-paxos.yaml")).control_tally.entries < 25_000
    );
}

#[test]
fn a_worker_returns_to_the_leader_before_it_is_declared_dead() {
    let cut_off = MAJORITY_PROTOCOLS.map(|protocol| {
        with_protocol(protocol, include_str!("recovery/worker-stays-with-follower.yaml"))
    });
    let others = [
        include_str!("recovery/worker-stays-with-removed-member.yaml"),
        include_str!("recovery/worker-stays-with-old-primary.yaml"),
    ];
    for text in cut_off.iter().map(String::as_str).chain(others) {
        assert_eq!(final_view(text).tally.completed, 3, "{text}");
        assert_eq!(
            count_events(text, |kind| matches!(kind, EventKind::NodeDown { .. })),
            0,
            "{text}"
        );
    }
}

#[test]
fn a_worker_finds_the_leader_behind_a_minority_that_redirects_it() {
    let view = final_view(
        "{version: 1, until: 30s, control: {multi_paxos: {nodes: 5}}, nodes: [{name: small}],
          workload: [{tasks: [{arrival: 5s, work: 1s, cpu: 2}]}], script: [{at: 0s, timeout: n1},
          {at: 1s, partition: [[n1, n2], [others]]}, {at: 3s, add_node: {name: big, cpu: 2}}]}",
    );
    assert_eq!(view.tally.completed, 1);
}

#[test]
fn a_worker_whose_first_join_was_lost_gets_work() {
    assert_eq!(final_view(include_str!("recovery/first-join-lost.yaml")).tally.completed, 1);
}

#[test]
fn an_idle_zab_keeps_its_leader_on_a_slow_link() {
    assert_eq!(
        final_view(include_str!("recovery/zab-first-quorum-check.yaml")).control_tally.offices,
        1
    );
}

#[test]
fn zab_passes_over_a_candidate_that_hears_nothing() {
    for settle in ["20ms", "200ms", "400ms"] {
        for seed in 1..=8 {
            let text = include_str!("recovery/zab-deaf-candidate.yaml").edited("200ms", settle);
            let tally = final_view(&format!("seed: {seed}\n{text}")).control_tally;
            assert!(tally.leaderless_us < 3_000_000, "settle {settle}, seed {seed}: {tally:?}");
        }
    }
}

#[test]
fn a_busy_connection_loses_no_message() {
    let text = "{version: 1, until: 1.5s, control: zab, nodes: [{count: 8, cpu: 8}], script: [{at: 0s, timeout: n1}],
        workload: [{arrivals: {poisson: {rate: 5000}}, service: {fixed: 1ms}}],
        network: {region: eu, control: [eu, eu, us], regions: {eu: {us: 60ms}}}}";
    assert_eq!(count_events(text, |kind| matches!(kind, EventKind::MessageDropped { .. })), 0);
}

#[test]
fn a_full_disk_that_is_never_written_costs_no_availability() {
    assert_eq!(
        run(include_str!("recovery/vr-full-disk-unavailable.yaml")).progress().unavailable_us,
        0
    );
}

#[test]
fn half_of_the_nodes_is_not_called_a_majority() {
    let unfinished =
        run(include_str!("recovery/vr-half-is-no-majority.yaml")).progress().unfinished.unwrap();
    assert!(
        unfinished.sentence.contains("too few control nodes still have it"),
        "{}",
        unfinished.sentence
    );
}

#[test]
fn progress_reports_a_leader_that_receives_no_messages() {
    for protocol in ["paxos", "multi_paxos", "vr", "{raft: {check_quorum: false}}"] {
        let world = run(&format!(
            "{{version: 1, until: 30s, control: {protocol}, nodes: [{{}}], workload: [{{tasks: [{{arrival: 2s, work: 1s}}]}}],
              script: [{{at: 0s, timeout: n1}}, {{at: 1s, cut: {{from: n2, to: n1}}}}, {{at: 1s, cut: {{from: n3, to: n1}}}}]}}"
        ));
        assert_eq!(world.progress().unfinished.unwrap().cause, Cause::DeafLeader, "{protocol}");
    }
}

#[test]
fn timeouts_that_are_too_short_get_a_warning() {
    let cases = [
        ("raft", "{fixed: 70ms}", None),
        ("raft", "{fixed: 80ms}", Some("takes 160ms, and has to take less than 150ms")),
        (
            "{zab: {sync: 40ms}}",
            "{fixed: 40ms}",
            Some("takes 160ms, and has to take less than 150ms"),
        ),
        ("paxos", "{fixed: 40ms}", Some("takes 80ms, and has to take less than 75ms")),
        (
            "{primary_backup: {drift: 0}}",
            "{fixed: 60ms}",
            Some("takes 120ms, and has to take less than 112.5ms"),
        ),
        ("vr", "{uniform: {low: 1ms, high: 120ms}}", Some("heartbeats can arrive")),
        ("{raft: {nodes: 1}}", "{fixed: 1s}", None),
    ];

    for (control, latency, expected) in cases {
        let warnings = parse(&format!(
            "{{version: 1, until: 1s, nodes: [], control: {control}, network: {{latency: {latency}}}}}"
        ))
        .notes();
        match expected {
            Some(fragment) => {
                assert!(warnings[0].reason.contains(fragment), "{control}: {warnings:?}")
            }
            None => assert_eq!(warnings, [], "{control}"),
        }
    }
}
