//! Tests of self-healing in tiers, and of spares that follow whether a unit serves.

use super::examples::check_examples;
use super::run;

/// Checks the examples in `text`, which give the lowest and the highest value of each metric.
fn assert_ranges(text: &str) {
    check_examples::<[f64; 2]>(text, |base, overrides, expect| {
        let metric = run(base, overrides);
        let mut mismatches = Vec::new();
        for (name, &[min, max]) in expect {
            if !(min..=max).contains(&metric(name)) {
                mismatches.push(format!("{name} is {}, not {min} to {max}", metric(name)));
            }
        }
        mismatches
    });
}

#[test]
fn healing_rules_keep_their_state_for_each_tier() {
    assert_ranges(include_str!("healing.yaml"));
}

#[test]
fn spares_replace_the_units_that_do_not_serve() {
    assert_ranges(include_str!("spares.yaml"));
}

#[test]
fn availability_agrees_with_the_success_of_a_light_load() {
    let scenario = "
version: 1
until: 100s
nodes: [{count: 2}]
redundancy: {needed: 1, mttf: 100000h, repair: 1h}
workload: [{arrivals: {deterministic: {every: 500ms}}, service: {fixed: 10ms}, timeout: 200ms}]
policies: {detect: {heartbeat: 1s, timeout: 3s}}";
    let scripts = [
        "[{at: 10s, isolate: w1}, {at: 60s, heal: all}]",
        "[{at: 10s, stall: {node: w1, for: 15s}}]",
        "[{at: 10s, warn: {node: w1, for: 30s}}]",
        "[{at: 10s, drain: w1}, {at: 20s, drain: w2}, {at: 70s, uncordon: w1}]",
        "[{at: 10s, crash: w1}, {at: 10s, crash: w2}]",
    ];
    let healers = ["none", "drain", "restart", "{replace: {after: 5s}}"];

    for standby in ["{cold: {takeover: 40s}}", "warm", "hot", "active_active"] {
        for (script, heal) in scripts.iter().flat_map(|script| healers.map(|heal| (*script, heal)))
        {
            let overrides =
                [("policies.standby", standby), ("policies.heal", heal), ("script", script)];
            let metric = run(scenario, &overrides);
            let availability = metric("availability.measured");
            let success = metric("clients.success");
            assert!(
                (availability - success).abs() < 0.02,
                "{availability}, {success}: {overrides:?}"
            );
        }
    }
}

#[test]
fn repairs_do_not_bring_back_a_unit_that_an_input_took_down() {
    let scenario = "
version: 1
until: 1000s
nodes: [{count: 1}]
redundancy: {needed: 1, mttf: 100s, repair: 1s}";
    for (script, common_cause) in [
        ("[{at: 0s, crash: w1}]", "0"),
        ("[{at: 0s, crash: w1}]", "0.5"),
        ("[{at: 0s, pause: w1}]", "0"),
    ] {
        let metric =
            run(scenario, &[("script", script), ("redundancy.common_cause", common_cause)]);
        assert_eq!(metric("availability.measured"), 0.0, "{script}, {common_cause}");
    }

    let metric = run(scenario, &[("script", "[{at: 0s, crash: w1}, {at: 100s, restart: w1}]")]);
    assert!((0.85..0.9).contains(&metric("availability.measured")));
}
