//! Several healing rules together, and changes of their list during a run.

use crate::measurements::{assert_metric, assert_variants, measure};

const LOAD: &str =
    "workload: [{arrivals: {deterministic: {every: 100ms}}, service: 20ms, timeout: 1s}]";

#[test]
fn adding_a_rule_that_never_acts_changes_no_result() {
    for (rule, steps) in [
        ("drain", "{at: 2s, warn: {node: w1, for: 5s}}, {at: 20s, restart: w1}"),
        ("{canary: {percent: 50}}", "{at: 2s, set_balance: least_connections}"),
        ("{restart: {base: 20s}}", "{at: 2s, crash: w1}"),
        ("{replace: {after: 20s}}", "{at: 2s, crash: w1}"),
        ("{consecutive_errors: {max_percent: 50}}", "{at: 2s, set_errors: {nodes: {w1: 1}}}"),
    ] {
        let scenario = |change: &str| {
            format!(
                "until: 50s
nodes: [{{count: 3}}]
{LOAD}
policies: {{detect: {{heartbeat: 1s, timeout: 3s}}, heal: {rule}}}
script: [{steps}, {change}]"
            )
        };
        let changed = scenario(&format!("{{at: 15s, set_heal: [quarantine, {rule}]}}"));
        for metric in ["workers.w1.finished", "clients.failed", "healing.promotions"] {
            assert_metric(&changed, metric, measure(&scenario(""), metric));
        }
    }
}

#[test]
fn a_drain_ends_although_its_rule_has_gone() {
    let scenario = "until: 40s
nodes: [{count: 2}]
workload: [{start: 30s, arrivals: {deterministic: {every: 1s}}, limit: 4, service: 20ms}]
policies: {detect: {heartbeat: 1s, timeout: 3s}, heal: drain}
script: [{at: 2s, warn: {node: w1, for: 5s}}, {at: 15s, set_heal: VARIANT}, {at: 20s, restart: w1}]";
    assert_variants(scenario, &["none", "{drain: {nodes: 2}}"], "workers.w1.finished", 2.0);
}

#[test]
fn a_trial_is_rolled_back_when_its_rule_goes() {
    let scenario = format!(
        "until: 50s
nodes: [{{count: 2}}]
{LOAD}
policies: {{heal: canary}}
script: [{{at: 2s, set_balance: least_connections}}, {{at: 15s, set_heal: quarantine}}]"
    );
    assert_metric(&scenario, "healing.rollbacks", 1.0);
}

#[test]
fn outlier_detectors_share_their_limit() {
    let scenario = |percent: u32| {
        format!(
            "until: 15s
nodes: [{{count: 10}}]
workload: [{{arrivals: {{poisson: {{rate: 200}}}}, service: 1ms, timeout: 1s}}]
errors: {{nodes: {{w1: 1, w2: 0.25}}}}
policies:
  heal: [{{consecutive_errors: {{errors: 20}}}}, {{success_rate: {{max_percent: {percent}}}}}]"
        )
    };
    assert_metric(&scenario(10), "healing.ejections", 1.0);
    assert_metric(&scenario(20), "healing.ejections", 2.0);
}

#[test]
fn the_default_cap_does_not_shorten_the_first_ejection() {
    let scenario = format!(
        "until: 400s
nodes: [{{count: 10}}]
{LOAD}
errors: {{nodes: {{w1: 1}}}}
policies: {{heal: {{consecutive_errors: {{base: 10m}}}}}}"
    );
    assert_metric(&scenario, "healing.ejections", 1.0);
}

/// The ejections last 30, 60, 90 and 120 s, and the fifth lasts beyond the end.
#[test]
fn each_ejection_of_a_failing_worker_is_longer() {
    let scenario = format!(
        "until: 400s
nodes: [{{count: 10}}]
{LOAD}
errors: {{nodes: {{w1: 1}}}}
policies: {{heal: VARIANT}}"
    );
    let rules = ["consecutive_errors", "{success_rate: {volume: 5}}"];
    assert_variants(&scenario, &rules, "healing.ejections", 5.0);
}

#[test]
fn a_rule_does_not_end_the_drain_of_an_operator() {
    let scenario = "until: 40s
nodes: [{count: 2}]
workload: [{start: 30s, arrivals: {deterministic: {every: 1s}}, limit: 4, service: 20ms}]
policies: {heal: VARIANT}
script: [{at: 1s, drain: w1}, {at: 2s, warn: {node: w1, for: 5s}}, {at: 20s, restart: w1}]";
    assert_variants(scenario, &["quarantine", "drain"], "workers.w1.finished", 0.0);
}
