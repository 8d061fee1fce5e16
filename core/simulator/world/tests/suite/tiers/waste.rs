//! The share of wasted work when a replica loses a request that is then run again.

use super::run;

/// Two requests of 2 s on a worker that crashes at 1.5 s.
const CRASH: &str = "
version: 1
until: 60s
nodes: [{}]
policies: {client: {timeout: 100s}}
workload: [{tasks: [{work: 2s}, {work: 2s}]}]
script: [{at: 1.5s, crash: w1}, {at: 1.6s, restart: w1}]";

#[track_caller]
fn assert_wasted(scenario: &str, overrides: &[(&str, &str)], expected: f64) {
    let wasted = run(scenario, overrides)("clients.wasted");
    assert!((wasted - expected).abs() < 1e-9, "{wasted}, not {expected}: {overrides:?}");
}

#[test]
fn a_crash_wastes_the_same_work_under_every_discipline() {
    for queue in ["fcfs", "processor_sharing", "{round_robin: {quantum: 1s}}"] {
        assert_wasted(CRASH, &[("policies.queue", queue)], 1.5 / 5.5);
    }
}

#[test]
fn a_crash_wastes_the_work_before_an_io() {
    let tasks = "[{work: 2s, io: {every: 1s, length: 1s}}]";
    assert_wasted(CRASH, &[("workload.0.tasks", tasks)], 1.0 / 3.0);
}

/// The first request is in its second slice. The other keeps its progress in the central queue.
#[test]
fn a_crash_wastes_the_work_of_earlier_assignments() {
    let overrides = [
        ("policies.binding", "late"),
        ("policies.queue", "{round_robin: {quantum: 1s}}"),
        ("script", "[{at: 2.5s, crash: w1}, {at: 2.6s, restart: w1}]"),
    ];
    assert_wasted(CRASH, &overrides, 1.5 / 5.5);
}

/// The order for the first request's second slice is under way at the crash.
#[test]
fn an_assignment_to_a_crashed_worker_wastes_the_earlier_ones() {
    let overrides = [
        ("network", "{latency: {fixed: 100ms}}"),
        ("policies.binding", "late"),
        ("policies.queue", "{round_robin: {quantum: 1s}}"),
        ("script", "[{at: 2.55s, crash: w1}, {at: 20s, restart: w1}]"),
    ];
    assert_wasted(CRASH, &overrides, 1.0 / 5.0);
}

#[test]
fn the_work_of_a_worker_that_was_wrongly_declared_dead_is_wasted() {
    for (script, expected) in [
        ("[{at: 1s, isolate: w1}, {at: 20s, heal: all}]", 2.0 / 4.0),
        ("[{at: 1s, isolate: w1}]", 2.0 / 4.0),
        ("[{at: 1s, pause: w1}]", 1.0 / 3.0),
        ("[{at: 1s, pause: w1}, {at: 20s, resume: w1}]", 1.001 / 3.001),
    ] {
        let overrides = [
            ("nodes", "[{count: 2}]"),
            ("policies.detect", "{fixed_timeout: {timeout: 3s}}"),
            ("workload.0.tasks", "[{work: 2s}]"),
            ("script", script),
        ];
        assert_wasted(CRASH, &overrides, expected);
    }
}

/// The first worker runs the request from 0 s to 10 s, but is declared dead before the warm-up ends.
/// Only its work after the warm-up is wasted. The second run ends later, so its 10 s all count.
#[test]
fn the_work_of_an_outdated_copy_is_wasted_only_after_the_warm_up() {
    for (warm_up, script, expected) in [
        ("6s", "[{at: 1s, isolate: w1}]", 4.0 / 14.0),
        ("6s", "[{at: 1s, isolate: w1}, {at: 20s, heal: all}]", 4.0 / 14.0),
        ("6s", "[{at: 1s, isolate: w1}, {at: 9s, crash: w1}]", 3.0 / 13.0),
        ("11s", "[{at: 1s, isolate: w1}, {at: 20s, heal: all}]", 0.0),
    ] {
        let overrides = [
            ("warm_up", warm_up),
            ("nodes", "[{count: 2}]"),
            ("policies.detect", "{fixed_timeout: {timeout: 3s}}"),
            ("workload.0.tasks", "[{work: 10s}]"),
            ("script", script),
        ];
        assert_wasted(CRASH, &overrides, expected);
    }
}

/// The crash comes during the second call, so all the work is done twice.
#[test]
fn a_request_that_runs_again_has_wasted_its_finished_calls() {
    let scenario = "
version: 1
nodes: [{name: web}, {name: db}]
workload:
  - {class: web, nodes: [web], tasks: [{work: 1s}], calls: [db, db]}
  - {class: db, nodes: [db], service: 1s}
script: [{at: 2.5s, crash: web}, {at: 2.6s, restart: web}]";
    assert_wasted(scenario, &[], 3.0 / 6.0);
}

#[test]
fn a_message_that_is_delivered_again_has_wasted_its_progress() {
    let scenario = "
version: 1
until: 60s
nodes: [{name: web}, {name: mail}]
services: [{name: mailer, placed_on: [mail], fails: {after: 2s, times: 1}}]
workload:
  - {class: web, nodes: [web], tasks: [{work: 1s}], calls: [{class: mail, async: true}]}
  - {class: mail, served_by: mailer, binding: late, service: 2s}";
    assert_wasted(scenario, &[], 1.0 / 4.0);
}
