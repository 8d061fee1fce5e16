//! Tests of self-healing rules, alarms and standby nodes in complete simulations.

use super::{builtin_scenario, final_metrics, parse_scenario, resilience_events, run_with_trace};
use switchyard::trace::{EventKind, ResilienceEvent};
use switchyard_api::export::alert_rules;

#[test]
fn each_healing_rule_improves_its_scenario() {
    for (key, metric) in [
        ("poison-task", "clients.failed"),
        ("replace-node", "mean_waiting"),
        ("migration", "mean_waiting"),
        ("grey-node", "clients.failed"),
        ("flaky-node", "clients.failed"),
        ("predicted-failure", "tally.requeued"),
        ("canary", "all.turnaround.p99"),
    ] {
        let [[with_rule], [without_rule]] = [&[][..], &[("policies.heal", "none")]]
            .map(|overrides| final_metrics(&builtin_scenario(key, overrides), [metric]));
        assert!(
            with_rule < 0.7 * without_rule,
            "{key}: {with_rule} with the rule, {without_rule} without"
        );
    }
}

#[test]
fn budgets_keep_healing_from_doing_harm() {
    let storm = builtin_scenario(
        "restart-storm",
        &[("policies.heal", "{restart: {base: 500ms, cap: 500ms, restarts: 1000}}")],
    );
    assert!(final_metrics(&storm, ["healing.restarts"])[0] > 24.0);
    let limited = |percent| {
        builtin_scenario(
            "half-ejected",
            &[("policies.heal.consecutive_errors.max_percent", percent)],
        )
    };
    let [few, half, all] = ["20", "50", "100"]
        .map(|percent| final_metrics(&limited(percent), ["clients.failed", "failures.ejected"]));
    let [few_failed, _] = few;
    let [half_failed, half_ejected] = half;
    let [_, all_ejected] = all;
    assert!(4.0 * few_failed < half_failed, "{few:?} {half:?} {all:?}");
    assert!(half_ejected == 0.0, "{few:?} {half:?} {all:?}");
    assert!(all_ejected > 200.0, "{few:?} {half:?} {all:?}");
}

#[test]
fn good_canary_is_promoted_after_its_trial() {
    let trace = run_with_trace(&builtin_scenario(
        "canary",
        &[("policies.balance", "round_robin"), ("script.0.set_balance", "greedy")],
    ));
    let changed = trace.iter().find(|event| matches!(event.kind, EventKind::PolicyChanged { .. }));
    assert_eq!(changed.map(|event| event.at.as_secs_f64()), Some(15.0));
}

#[test]
fn a_replacement_serves_the_workload_of_the_worker_that_it_replaces() {
    let scenario = parse_scenario(
        "until: 20s\nnodes: [{count: 2}]\nworkload: [{tasks: [{work: 2s}], nodes: [w2]}]
policies: {detect: fixed_timeout, heal: {replace: {after: 1s}}}\nscript: [{at: 1s, crash: w2}]",
    );
    assert_eq!(
        final_metrics(&scenario, ["workers.w1.finished", "workers.w3.finished"]),
        [0.0, 1.0]
    );
}

/// Ten requests per second fail from 20 s to 40 s, each after a retry. At 27 s, 70 of 269 requests
/// have failed, a ratio just above 0.26.
#[test]
fn alarms_fire_and_resolve_at_the_right_second() {
    for (rule, expected) in [
        ("error_ratio, above: 0.26", &[27, 85][..]),
        ("error_ratio, above: 0.26, for: 10s", &[37, 85]),
        ("error_ratio, above: 0.26, for: 1m", &[]),
        ("burn_rate, objective: 0.99, above: 26", &[27, 44]),
        ("burn_rate, objective: 0.99, above: 26, then: [{at: 2s, set_errors: {}}]", &[27, 33]),
        ("amplification, above: 1.26", &[28, 85]),
        ("goodput, below: 7.4", &[60, 85]),
        ("latency, above: 0.005", &[1]),
        ("waiting, above: 1", &[]),
    ] {
        let scenario = parse_scenario(&format!(
            "until: 100s\nnodes: [{{}}]\nworkload: [{{arrivals: {{deterministic: {{every: 100ms}}}}, service: {{fixed: 10ms}}}}]
policies: {{retry: {{fixed: {{attempts: 2, base: 0}}}}}}\nalarms: [{{name: a, metric: {rule}}}]
script: [{{at: 20s, set_errors: {{rate: 1}}}}, {{at: 40s, set_errors: {{}}}}]"
        ));
        let changes = resilience_events(&scenario).into_iter().filter(|(_, incident)| {
            matches!(
                incident,
                ResilienceEvent::AlarmFired { .. } | ResilienceEvent::AlarmResolved { .. }
            )
        });
        assert_eq!(changes.map(|(at, _)| at / 1_000).collect::<Vec<_>>(), expected, "{rule}");
    }
}

#[test]
fn alarms_are_exported_as_prometheus_rules() {
    let text = alert_rules::text(
        &builtin_scenario("alarms", &[("alarms.0.name", r#"'a: "b" #'"#)]).alarms,
    );
    let file: serde_json::Value = switchyard::scenario::from_text(&text).unwrap();
    let rule = |group: usize| &file["groups"][group]["rules"][0];
    assert_eq!(
        *rule(0),
        serde_json::json!({"alert": "a: \"b\" #", "expr": "switchyard_workers_down > 0", "for": "2s"})
    );
    let burn = |window| {
        let rate = |series| format!("sum(rate({series}[{window}]) or irate({series}[5m]))");
        let [failed, all] =
            ["switchyard_requests_total{outcome='failed'}", "switchyard_requests_total"].map(rate);
        format!("{failed} / {all} / (1 - 0.99) > 6")
    };
    assert_eq!(rule(1)["expr"], format!("{} and {}", burn("1m"), burn("5s")));
}

#[test]
fn exported_rules_have_no_value_where_the_simulated_alarm_has_none() {
    let alarms = "[{name: a, metric: goodput, below: 5, over: 10m},
        {name: b, metric: amplification, above: 2, over: 10m}]";
    let scenario = builtin_scenario("alarms", &[("alarms", alarms), ("expect", "{}")]);
    let text = alert_rules::text(&scenario.alarms);
    assert!(text.contains("< 5 and on() switchyard_requests_started_total offset 10m"), "{text}");
    assert!(
        text.contains("/ (sum(rate(switchyard_requests_started_total[10m])) > 0) > 2"),
        "{text}"
    );
}

#[test]
fn a_spare_gets_tasks_only_after_its_takeover() {
    let scenario = parse_scenario(
        "until: 100s\nnodes: [{count: 2, price: 1}]\nworkload: [{arrivals: {deterministic: {every: 1s}}, service: {fixed: 10ms}}]
policies: {standby: {cold: {takeover: 10s, backup: 15s}}, client: {}}\nredundancy: {needed: 1, mttf: 90000d, repair: 1h}
script: [{at: 40.5s, crash: w1}, {at: 60s, restart: w1}]",
    );
    let names = [
        "availability.measured",
        "availability.mttr",
        "availability.rpo",
        "availability.price",
        "clients.failed",
        "workers.w2.finished",
    ];
    assert_eq!(final_metrics(&scenario, names), [0.9, 10.0, 10.5, 1.1, 10.0, 49.0]);
}
