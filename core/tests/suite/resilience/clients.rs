//! Tests the outcome and timing of individual client requests, to the millisecond.

use super::{builtin_scenario, final_metrics, parse_scenario, resilience_events, run_with_trace};
use switchyard::causality::{Origin, chain};
use switchyard::clock::Time;
use switchyard::failure::Failure;
use switchyard::scenario::Scenario;
use switchyard::session::Session;
use switchyard::trace::{EventKind, ResilienceEvent};
use switchyard_api::race::{self, Race};

/// Returns a scenario in which `requests` requests of 100 ms each arrive at one worker
/// simultaneously.
fn burst_scenario(requests: usize, policies: &str, extra_yaml: &str) -> Scenario {
    parse_scenario(&format!(
        "nodes: [{{}}]\nworkload: [{{tasks: [{}]}}]\npolicies: {{{policies}}}\n{extra_yaml}",
        ["{work: 100ms}"].repeat(requests).join(", ")
    ))
}

/// Runs `scenario` and describes when and how each request ended, and how much work was wasted.
fn outcomes(scenario: &Scenario) -> String {
    let descriptions =
        resilience_events(scenario).into_iter().filter_map(|(at, incident)| match incident {
            ResilienceEvent::RequestAnswered { .. } => Some(format!("{at} ok")),
            ResilienceEvent::RequestFailed { reason, .. } => Some(format!("{at} {reason:?}")),
            ResilienceEvent::WorkWasted { work, .. } => Some(format!("{work} wasted")),
            _ => None,
        });
    descriptions.collect::<Vec<_>>().join(", ")
}

#[test]
fn request_outcomes_and_times_follow_the_policies() {
    for (requests, policies, extra_yaml, expected) in [
        (2, "client: {timeout: 100ms}", "", "100 ok, 100 Timeout, 100ms wasted"),
        (
            3,
            "client: {timeout: 130ms, propagate: true}",
            "",
            "100 ok, 130 Timeout, 130 Timeout, 30ms wasted",
        ),
        (2, "client: {timeout: 130ms, cancel: true}", "", "100 ok, 130 Timeout, 30ms wasted"),
        (
            1,
            "client: {timeout: 1s}",
            "script: [{at: 50ms, stall: {node: w1, for: 5s}}]",
            "1000 Timeout, 100ms wasted",
        ),
        (1, "retry: exponential", "errors: {rate: 1, fast: true}", "300 Error"),
        (
            1,
            "retry: exponential, client: {deadline: 300ms}",
            "errors: {rate: 1, fast: true}",
            "100 Error",
        ),
        (
            1,
            "retry: fixed, client: {deadline: 250ms}",
            "errors: {nodes: {w1: 1}}",
            "100ms wasted, 250 Deadline, 100ms wasted",
        ),
        (3, "", "errors: {overload: 2, fast: true}", "0 Error, 100 ok, 200 ok"),
        (
            3,
            "guard: {bulkhead: {calls: 1, wait: 150ms}}",
            "",
            "100 ok, 150 ConcurrencyLimit, 200 ok",
        ),
        (
            2,
            "guard: {bulkhead: {calls: 1, wait: 1s}}",
            "script: [{at: 10ms, cancel: tasks}]",
            "10 Cancelled, 10 Cancelled, 10ms wasted",
        ),
        (
            1,
            "retry: fixed, guard: {finagle_budget: {reserve: 0}}",
            "errors: {rate: 1, fast: true}",
            "0 BudgetSpent",
        ),
        (3, "admit: {leaky_bucket: {rate: 2, queue: 1}}", "", "0 RateLimited, 100 ok, 600 ok"),
        (3, "client: {}, queue_limit: 1", "", "0 Shed, 100 ok, 200 ok"),
        (1, "retry: fixed", "script: [{at: 0, crash: w1}]", "200 Unreachable"),
        (
            1,
            "retry: fixed",
            "script: [{at: 0, isolate: client/tasks}, {at: 150ms, heal: all}]",
            "300 ok",
        ),
        (1, "", "script: [{at: 0, set_client: {timeout: 10ms}}]", "10 Timeout, 100ms wasted"),
    ] {
        assert_eq!(
            outcomes(&burst_scenario(requests, policies, extra_yaml)),
            expected,
            "{policies} {extra_yaml}"
        );
    }
}

#[test]
fn a_hedged_copy_goes_to_another_worker_and_the_loser_is_cancelled() {
    for balance in ["modulo_hash", "ketama", "maglev", "jump_hash", "rendezvous", "random", "geo"] {
        let text = format!(
            "nodes: [{{count: 2}}]\nworkload: [{{key: a, tasks: [{{work: 1s}}]}}]\npolicies: {{retry: hedge, balance: {balance}}}"
        );
        assert_eq!(outcomes(&parse_scenario(&text)), "1000 ok, 900ms wasted", "{balance}");
    }
}

#[test]
fn open_breaker_is_distinguished_from_an_unreachable_server() {
    let mut session = Session::new(builtin_scenario("breaker-or-outage", &[])).unwrap();
    session.seek(Time(15_000_000));
    let failures = session.view().metrics.clients().unwrap().failures.clone();
    let events: Vec<_> = failures
        .iter()
        .map(|reason_count| {
            serde_json::to_value(&session.trace().get(reason_count.last.unwrap()).unwrap().kind)
                .unwrap()
        })
        .collect();
    let brief = |event: &serde_json::Value| {
        format!("{} {} {}", event["event"], event["reason"], event["attempts"])
    };
    assert_eq!(
        events.iter().map(brief).collect::<Vec<_>>(),
        [r#""request_failed" "breaker_open" 0"#, r#""request_failed" "unreachable" 1"#]
    );

    // The causal chain of each reason's last failure leads back to the workload.
    assert!(
        failures
            .iter()
            .all(|reason_count| chain(&session, reason_count.last.unwrap()).unwrap().origin
                == Origin::Workload)
    );

    assert!(
        Failure::ALL.iter().enumerate().all(|(index, (reason, key))| *reason as usize == index
            && serde_json::to_value(reason).unwrap() == *key)
    );
}

#[test]
fn retry_policy_does_not_change_the_generated_requests() {
    let first_attempt_work = |retry| {
        let trace = run_with_trace(&builtin_scenario("closed-loop", &[("policies.retry", retry)]));
        let mut by_client = vec![Vec::new(); 12];
        for event in trace.iter() {
            if let EventKind::TaskArrived { work, .. } = event.kind
                && let Some(ResilienceEvent::RequestStarted { client, .. }) =
                    trace.get(event.cause.unwrap()).unwrap().kind.resilience_event()
            {
                by_client[client as usize].push(work);
            }
        }
        by_client.iter().map(|works| works[..10].to_vec()).collect::<Vec<_>>()
    };
    assert_eq!(first_attempt_work("none"), first_attempt_work("full_jitter"));
}

#[test]
fn the_lanes_of_every_built_in_scenario_race() {
    // A race runs one workload under several policy settings, which are its lanes.
    let with_lanes =
        switchyard::builtin::SCENARIOS.iter().filter(|(_, text)| text.contains("\nlanes:"));
    for scenario in with_lanes.map(|(key, _)| builtin_scenario(key, &[("until", "8s")])) {
        let settings: Vec<_> =
            scenario.lanes.iter().map(|lane| race::parse_setting(lane).unwrap()).collect();
        let mut race = Race::from_config(&scenario, &settings, 1).unwrap();
        while !race.advance(10_000).unwrap() {}
        let text = switchyard::export::race::text(&scenario, &race.table());
        assert_eq!(text.contains("goodput"), scenario.has_clients(), "{text}");
    }
}

#[test]
fn a_closed_loop_without_think_time_does_not_stop_the_clock() {
    let text = "until: 1s\nnodes: [{}]\nworkload: [{think: {fixed: 0}, service: {fixed: 1ms}}]\nscript: [{at: 0, crash: w1}]";
    assert_eq!(final_metrics(&parse_scenario(text), ["failures.unreachable"]), [1_000.0]);
}

#[test]
fn configuration_errors_report_their_location() {
    let source = |fields: &str| {
        format!("workload: [{{service: {{fixed: 1s}}, think: {{fixed: 1s}}, limit: 1, {fields}}}]")
    };
    let alarm = |fields: &str| format!("until: 1s\nalarms: [{{name: a, {fields}}}]");

    for (text, path, message) in [
        (source("calls: tasks"), "workload.0.calls", "form a cycle"),
        (source("calls: db"), "workload.0.calls", "no class"),
        (source("clients: 0"), "workload.0.clients", "1 to 100000"),
        (source("nodes: [w9]"), "workload.0.nodes", "no node"),
        (alarm("metric: waiting"), "alarms.0", "above or below"),
        (alarm("metric: burn_rate, above: 1"), "alarms.0.objective", "needs an objective"),
        (
            alarm("metric: waiting, above: 1, then: [{at: 0, restart: w9}]"),
            "alarms.0.then.0.restart",
            "w9",
        ),
        (
            "policies: {guard: [bulkhead, {aimd: {min: 0}}]}".into(),
            "policies.guard.1.aimd.min",
            "from 1",
        ),
        (
            "policies: {detect: {swim: {indirect: 99}}}".into(),
            "policies.detect.swim.indirect",
            "0 to 16",
        ),
        (
            "policies: {detect: {hartbeat: 1s}}".into(),
            "policies.detect",
            "did you mean \"heartbeat\"",
        ),
        ("policies: {detect: swim}".into(), "until", "never stop"),
        ("policies: {standby: hot}".into(), "policies.standby", "without redundancy"),
        ("script: [{at: 1s, set_errors: {rate: 2}}]".into(), "script.0.set_errors.rate", "0 to 1"),
        (
            "until: 1s\nredundancy: {needed: 2, mttf: 1h, repair: 1h}".into(),
            "redundancy.needed",
            "1 to 1",
        ),
    ] {
        let error = Scenario::parse(&format!("version: 1\nnodes: [{{}}]\n{text}")).unwrap_err();
        assert!(error.path == path, "{text}: {error}");
        assert!(error.message.contains(message), "{text}: {error}");
        assert!(error.line > 0, "{text}: {error}");
    }
}
