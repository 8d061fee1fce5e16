//! Tests of the control plane's write latency, failover time and stale reads in summaries, JSON, a
//! scenario's expectations, races (comparisons of settings) and parameter sweeps. Write latency is
//! measured by the probe, a client that writes at a fixed interval.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use super::store_cli::TestFolder;
use serde_json::{Value, json};
use switchyard::clock::Time;
use switchyard::progress::Progress;
use switchyard::scenario::Scenario;
use switchyard::world::World;
use switchyard_support::Edited as _;

const ONE_FAILOVER: &str = "{at: 1s, crash: n1}, {at: 1.5s, timeout: n2}";

/// Returns a Raft scenario in which n1 leads first, and only the script starts elections. A
/// candidate serves after 40 ms: one round trip for the votes, and one for its first entry.
fn raft_scenario(steps: &str) -> String {
    format!(
        "version: 1
until: 4s
nodes: []
network: {{latency: {{fixed: 10ms}}}}
control:
  raft: {{nodes: 3, sync: 0s, pre_vote: false, check_quorum: false, leader_stickiness: false,
    election_timeout_min: 5s, election_timeout_max: 6s}}
script: [{{at: 0s, timeout: n1}}, {steps}]
"
    )
}

/// Runs the scenario `text` to its end and returns its liveness and availability metrics.
fn run(text: &str) -> Progress {
    let mut world = World::new(&Scenario::parse(text).unwrap()).unwrap();
    world.run(Time::NEVER, &mut ());
    world.progress()
}

fn folder_with(name: &str, scenario: &str) -> TestFolder {
    let folder = TestFolder::new(name);
    folder.write("raft.yaml", scenario);
    folder
}

fn json_of(folder: &TestFolder, command: &str) -> Value {
    serde_json::from_str(&folder.run_ok(&format!("{command} --format json"))).unwrap()
}

#[track_caller]
fn assert_has_line(text: &str, expected: &str) {
    assert!(text.lines().any(|line| line == expected), "{text}");
}

#[test]
fn a_failover_lasts_from_the_fault_until_the_successor_serves() {
    for fault in ["crash", "pause", "isolate"] {
        let progress = run(&raft_scenario(&ONE_FAILOVER.edited("crash", fault)));
        assert_eq!(progress.failovers, 1, "{fault}");
        assert_eq!(progress.failover.unwrap().mean, 0.54, "{fault}");
        assert_eq!(progress.leader_failed_at, None, "{fault}");
    }
}

#[test]
fn a_leader_that_stays_has_no_failover() {
    for steps in [
        "",
        "{at: 1s, crash: n2}",
        "{at: 1s, pause: n1}, {at: 2s, resume: n1}",
        "{at: 1s, isolate: n1}, {at: 2s, heal: all}",
    ] {
        assert_eq!(run(&raft_scenario(steps)).failover, None, "{steps}");
    }
}

#[test]
fn a_leader_that_returns_during_the_election_does_not_shorten_the_failover() {
    let progress = run(&raft_scenario(
        "{at: 1s, isolate: n1}, {at: 1.5s, timeout: n2}, {at: 1515ms, heal: all}",
    ));
    assert_eq!(progress.failover.unwrap().max, 0.54);
}

#[test]
fn every_protocol_has_one_failover_after_one_crash() {
    for protocol in ["raft", "multi_paxos", "zab", "vr", "primary_backup"] {
        let text = format!(
            "{{version: 1, until: 9s, nodes: [], control: {protocol}, script: [{{at: 4s, crash: leader}}]}}"
        );
        let progress = run(&text);
        assert_eq!(progress.failovers, 1, "{protocol}");
        assert_eq!(progress.leader_failed_at, None, "{protocol}");
    }
}

#[test]
fn an_unfinished_failover_counts_with_its_time_so_far() {
    let folder = folder_with(
        "unfinished-failover",
        &raft_scenario(&format!("{ONE_FAILOVER}, {{at: 2s, crash: n2}}")),
    );
    let summary = folder.run_ok("run raft.yaml");
    assert_has_line(
        &summary,
        "1 failover and 1 unfinished: mean 1.270 s, p50 540.0 ms, p99 2.000 s, max 2.000 s",
    );
    assert_has_line(
        &summary,
        "the last leader has been unable to commit since 2s, and has no successor",
    );
}

#[test]
fn a_run_reports_its_failover_without_a_probe() {
    let expectations =
        "expect: {control.failovers: 1, control.failover.p50: 540ms, failover_max: 540ms}";
    let folder = folder_with("failover-outputs", &(raft_scenario(ONE_FAILOVER) + expectations));
    let summary = folder.run_ok("run raft.yaml");
    assert_has_line(&summary, "1 failover: 540.0 ms from the leader's failure to its successor");
    assert_has_line(&summary, "✓ max failover time: 540 ms, expected 540 ms");
    assert_eq!(json_of(&folder, "run raft.yaml")["progress"]["failover"]["max"], 0.54);
}

#[test]
fn an_expectation_on_the_failover_time_fails_without_a_failover() {
    let folder = folder_with(
        "no-failover",
        &(raft_scenario("") + "expect: {control.failover.max: {max: 1s}}"),
    );
    assert_has_line(
        &folder.stdout("run raft.yaml"),
        "✗ max failover time: no value, expected at most 1 s",
    );
}

#[test]
fn a_write_takes_a_round_trip_to_the_leader_and_one_to_a_follower() {
    let folder = folder_with("write-latency", &(raft_scenario("") + "compare: {probe: 100ms}"));
    assert_has_line(
        &folder.run_ok("run raft.yaml"),
        "write latency: mean 40.0 ms, p50 40.0 ms, p99 40.0 ms, max 40.0 ms",
    );
    assert_eq!(json_of(&folder, "run raft.yaml")["progress"]["write_latency"]["p50"], 0.04);
}

#[test]
fn races_and_sweeps_report_write_latency_and_failover_time() {
    let folder =
        folder_with("control-race", &(raft_scenario(ONE_FAILOVER) + "compare: {probe: 300ms}"));
    let race = json_of(&folder, "race raft.yaml --policy network.latency.fixed=10ms,20ms");
    let metrics = &race["lanes"][1]["figures"];
    assert_eq!(metrics["probe_latency_p50"]["mean"], 0.08);
    assert_eq!(metrics["failover_max"]["mean"], 0.58);
    assert_eq!(metrics.get("stale_reads"), None);

    let metrics = ["probe_latency_p50", "failover_mean", "control.failover.p99"];
    folder.write(
        "plan.json",
        &json!({"version": 1, "scenario": "raft.yaml", "seeds": 1, "metrics": metrics}).to_string(),
    );
    let sweep = json_of(&folder, "sweep plan.json");
    for (index, expected) in [0.04, 0.54, 0.54].into_iter().enumerate() {
        assert_eq!(sweep["comparisons"][index]["rows"][0]["estimate"]["mean"], expected);
        assert_eq!(sweep["comparisons"][index]["better"], "less");
    }
}

#[test]
fn stale_reads_are_reported_without_an_expectation() {
    let steps =
        "{at: 0.5s, read: n1}, {at: 1s, isolate: n1}, {at: 1.5s, timeout: n2}, {at: 2s, read: n1}";
    let folder = folder_with("stale-reads", &raft_scenario(steps));
    assert_has_line(
        &folder.run_ok("run raft.yaml --set control.raft.reads=local"),
        "1 stale read of 2 requested",
    );
    let race = json_of(&folder, "race raft.yaml --policy control.raft.reads=local,read_index");
    assert_eq!(race["lanes"][0]["figures"]["stale_reads"]["mean"], 1.0);
    assert_eq!(race["lanes"][1]["figures"]["stale_reads"]["mean"], 0.0);
}

#[test]
fn a_forced_timeout_explains_a_stale_read_under_a_lease() {
    let scenario = "{version: 1, until: 3s, control: {raft: {reads: lease}}, nodes: [],
        network: {latency: {fixed: 5ms}},
        script: [{at: 0s, timeout: n1}, {at: 1s, cut: {from: n1, to: n3}}, {at: 2s, isolate: n1},
                 {at: 2s, timeout: n2}, {at: 2040ms, write: A}, {at: 2070ms, read: n1}]}";
    let folder = folder_with("forced-timeout", scenario);
    for (reads, is_explained) in [("lease", true), ("local", false)] {
        let summary = folder.run_ok(&format!("run raft.yaml --set control.raft.reads={reads}"));
        assert_has_line(&summary, "1 stale read of 1 requested");
        assert_eq!(summary.contains("a forced timeout is a jump of the clock"), is_explained);
    }
}
