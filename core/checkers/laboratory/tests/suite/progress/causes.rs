//! Tests the causes that a run reports for its unfinished work.

use super::{run, summary_text};
use switchyard_base::clock::Time;
use switchyard_laboratory::LabInput;
use switchyard_support::Edited as _;
use switchyard_world::progress::Cause;

/// A scenario with one worker and one task, which arrives at 5 s.
const ONE_TASK_SCENARIO: &str =
    "until: 1m\nnodes: [{count: 1}]\nworkload: [{class: work, tasks: [{arrival: 5s, work: 2s}]}]\n";
const CRASH_TWO_CONTROL_NODES: &str = "{at: 3s, crash: n1}, {at: 3s, crash: n2}";

#[test]
fn expected_stall_reports_its_cause_and_no_liveness_violation() {
    let restarts = "{at: 4s, restart: n1}, {at: 4s, restart: n2}";
    let web = "services: [{name: web, replicas: 1, requests: {cpu: 1}";
    let cases = [
        (Cause::NoQuorum, 5, format!("control: raft\nscript: [{CRASH_TWO_CONTROL_NODES}]")),
        (
            Cause::LogLost,
            5,
            format!(
                "control: {{vr: {{disk: false}}}}\nscript: [{CRASH_TWO_CONTROL_NODES}, {restarts}]"
            ),
        ),
        (Cause::NoPrimary, 5, "control: primary_backup\nscript: [{at: 3s, crash: n3}]".to_owned()),
        (
            Cause::DiskFull,
            5,
            "control: raft\nscript: [{at: 3s, fill_disk: n1}, {at: 3s, fill_disk: n2}]".to_owned(),
        ),
        (
            Cause::Partition,
            5,
            "control: zab\nscript: [{at: 3s, partition: [[n1], [n2], [n3]]}]".to_owned(),
        ),
        (Cause::Partition, 5, "script: [{at: 3s, isolate: w1}]".to_owned()),
        (
            Cause::TooSlow,
            5,
            "control: primary_backup\nnetwork: {latency: {fixed: 100ms}}".to_owned(),
        ),
        (Cause::Undetected, 6, "script: [{at: 6s, crash: w1}]".to_owned()),
        (
            Cause::NoWorker,
            5,
            "policies: {detect: {heartbeat: 100ms, timeout: 1s}}\nscript: [{at: 1s, crash: w1}]"
                .to_owned(),
        ),
        (Cause::NoRoom, 5, format!("{web}}}]")),
    ];

    for (cause, since, extra_yaml) in cases {
        let unfinished = run(&format!("{ONE_TASK_SCENARIO}{extra_yaml}"))
            .progress()
            .unfinished
            .unwrap_or_else(|| panic!("{extra_yaml}"));
        // `stuck` counts the stuck tasks, and `broken` is whether liveness is violated.
        let found = (
            unfinished.cause,
            unfinished.stuck,
            unfinished.since.0 / 1_000_000,
            unfinished.is_violation,
        );
        assert_eq!(found, (cause, 1, since, false), "{extra_yaml}");
    }
}

#[test]
fn a_run_that_is_cut_off_is_not_stuck() {
    let load = |rate, extra_yaml| {
        format!(
            "until: 30s\nnodes: [{{count: 1}}]\nworkload: [{{arrivals: {{poisson: {{rate: {rate}}}}}, service: {{fixed: 100ms}}}}]\n{extra_yaml}"
        )
    };
    let restarts =
        "until: 2m\nnodes: [{count: 1}]\nworkload: [{tasks: [{work: 20s}]}]\nnetwork: {loss: 0.4}
policies: {detect: {heartbeat: 100ms, timeout: 250ms}}";
    let isolated_worker = "policies: {detect: {heartbeat: 1s, timeout: 2s}}\nscript: [{at: 1s, isolate: w1}, {at: 5.1s, heal: all}]";
    let cases = [
        (Cause::FalseAlarm, ONE_TASK_SCENARIO.edited("1m", "5.5s") + isolated_worker),
        (Cause::InProgress, ONE_TASK_SCENARIO.edited("1m", "6s")),
        (Cause::InProgress, ONE_TASK_SCENARIO.edited("work: 2s", "work: 1h") + "control: raft"),
        (Cause::Overload, load(20, "")),
        (Cause::Abandoned, load(20, "policies: {client: {timeout: 200ms}}")),
        (Cause::Restarted, restarts.to_owned()),
    ];
    for (cause, text) in cases {
        let unfinished = run(&text).progress().unfinished.unwrap();
        assert_eq!(unfinished.cause, cause, "{text}");
        assert_eq!(unfinished.stuck, 0, "{text}");
        assert!(!unfinished.is_violation, "{text}");
    }
}

#[test]
fn summary_reports_the_unfinished_count_start_time_and_cause() {
    let summary = summary_text(&format!(
        "{ONE_TASK_SCENARIO}control: raft\nscript: [{CRASH_TWO_CONTROL_NODES}]"
    ));
    assert!(
        summary.contains(
            "\n1 task is unfinished, stuck since 5s: no majority of the control nodes is up.\n"
        ),
        "{summary}"
    );
    assert!(!summary.contains("Liveness violated"), "{summary}");
    assert!(!summary_text(ONE_TASK_SCENARIO).contains("unfinished"));
}

#[test]
fn time_with_a_leader_that_reaches_no_majority_is_unavailable() {
    let world = run("until: 20s\ncontrol: {raft: {check_quorum: false}}\nnodes: [{count: 1}]
script: [{at: 5s, crash: follower}, {at: 6s, crash: follower}]");
    let leaderless = world.view().control_tally.leaderless_us;
    assert!(leaderless < 500_000);
    assert_eq!(world.progress().unavailable_us, leaderless + 14_000_000);
    assert_eq!(world.now(), Time(20_000_000));
}

/// A hunt injects random faults for each seed in a range, in search of a run that meets a
/// condition.
#[test]
fn a_hunt_finds_no_stall_in_a_healthy_system() {
    let text = format!("version: 1\n{ONE_TASK_SCENARIO}control: raft");
    assert!(
        LabInput::open(&text).unwrap().hunt("no progress", 0..10, &mut |_| true).unwrap().is_none()
    );
}

#[test]
fn a_hunt_spares_workers_that_join_or_leave() {
    let text = "version: 1\nuntil: 60s\nnodes: [{count: 2}]\nworkload: [{tasks: [{work: 1s}]}]
script: [{at: 1s, remove_node: w1}, {at: 50s, add_node: {}}]";
    assert!(
        LabInput::open(text).unwrap().hunt("no progress", 0..20, &mut |_| true).unwrap().is_none()
    );
}
