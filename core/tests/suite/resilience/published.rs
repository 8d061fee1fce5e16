//! Checks simulations against published results and formulas. The tests are slow, so they run only
//! natively. `--nocapture` prints the measured values.

#![cfg(not(target_arch = "wasm32"))]

use super::{builtin_scenario, final_metrics, parse_scenario, solve_case};
use serde_json::json;
use switchyard::scenario::Scenario;
use switchyard_api::race;
use switchyard_support::Edited as _;
use switchyard_support::scope::quick_or_full;

#[track_caller]
fn assert_near(label: &str, actual: f64, expected: f64, relative_tolerance: f64) {
    println!("{label}: {actual:.5}, expected {expected:.5}");
    assert!(
        (actual / expected - 1.0).abs() <= relative_tolerance,
        "{label}: {actual}, expected {expected} within {relative_tolerance}"
    );
}

/// Reproduces the metastable failure of Bronson et al. 2021. Each expected row gives the number of
/// seeds out of ten that have recovered 110 s after the stall, and bounds on the mean outage in
/// seconds.
#[test]
fn one_retry_sustains_the_outage_and_every_mitigation_except_jitter_ends_it() {
    let scenario = builtin_scenario("metastable", &[("until", "116s")]);
    // A scenario's lanes are the alternative settings that it compares.
    let settings = scenario.lanes.iter().map(String::as_str).chain([
        "retry=none",
        "client.propagate=true",
        "client.cancel=true",
    ]);
    let expected = [
        (0, 109, 111),
        (0, 109, 111),
        (10, 5, 15),
        (10, 5, 7),
        (10, 1, 2),
        (10, 1, 2),
        (10, 1, 3),
        (10, 1, 3),
        (10, 1, 3),
    ];
    assert_eq!(settings.clone().count(), expected.len());

    for (setting, (recovered, min_outage, max_outage)) in settings.zip(expected) {
        let overrides = race::parse_setting(setting).unwrap().sets;
        let scenario = scenario
            .with(&overrides.iter().map(|(path, value)| (&**path, &**value)).collect::<Vec<_>>())
            .unwrap();
        let runs: Vec<_> = (1..=10)
            .map(|seed| {
                // `clients.calm` is the time since the last outage.
                final_metrics(
                    &Scenario { seed, ..scenario.clone() },
                    ["clients.calm", "clients.outage", "clients.goodput"],
                )
            })
            .collect();

        let [outage, goodput] =
            [1, 2].map(|metric_index| runs.iter().map(|run| run[metric_index]).sum::<f64>() / 10.0);
        // A run has recovered if its last outage was at least 5 s ago.
        let recovered_count =
            runs.iter().filter(|[time_since_outage, ..]| *time_since_outage >= 5.0).count();
        println!(
            "{setting}: {recovered_count} recovered, {outage} s of outage, goodput {goodput:.1}"
        );
        assert!(recovered_count == recovered, "{setting}");
        assert!((f64::from(min_outage)..=f64::from(max_outage)).contains(&outage), "{setting}");
        assert!(if recovered == 0 { goodput < 4.0 } else { goodput > 63.0 }, "{setting}");
    }
}

#[test]
fn short_stall_or_low_load_recovers_unaided() {
    for path_and_value in
        [("script.0.stall.for", "300ms"), ("workload.0.arrivals.poisson.rate", "40")]
    {
        assert!(
            final_metrics(&builtin_scenario("metastable", &[path_and_value]), ["clients.calm"])[0]
                > 20.0,
            "{path_and_value:?}"
        );
    }
}

#[test]
fn closed_loops_meet_mean_value_analysis() {
    // The quick test run uses the first list, and the full run the second.
    for &clients in quick_or_full(&[12][..], &[1, 5, 12, 40]) {
        let case = json!({"clients": clients, "thinkTime": 1, "stations": [{"demand": 0.06}, {"demand": 0.1}]});
        let expected = solve_case("queueing/closed", &case)["throughput"].as_f64().unwrap();
        let scenario = parse_scenario(&format!(
            "until: {:.0}s\nnodes: [{{count: 2}}]\nworkload:
  - {{clients: {clients}, think: {{exponential: {{mean: 1s}}}}, service: {{exponential: {{mean: 60ms}}}}, nodes: [w1], calls: disk}}
  - {{class: disk, service: {{exponential: {{mean: 100ms}}}}, nodes: [w2]}}",
            100_000.0 / expected
        ));
        assert_near(
            &format!("{clients} clients"),
            final_metrics(&scenario, ["clients.goodput"])[0],
            expected,
            0.01,
        );
    }
}

/// The expected values assume independent copies: P(T > t) = S(t) S(t − d), where S is the service
/// time's survival function and d the hedging delay. Percentiles are read from buckets that are
/// 1.6 % wide.
#[test]
fn hedging_at_the_p95_costs_a_twentieth_and_cuts_the_p99() {
    for (service, p95, unhedged, hedged) in [
        ("exponential: {mean: 1s}", 3.0, 4.61, 3.80),
        ("lognormal: {mean: 1.648721s, sigma: 1}", 5.18, 10.24, 6.67),
        ("pareto: {scale: 1s, shape: 1.5}", 7.37, 21.54, 9.61),
    ] {
        let run = |retry: &str| {
            let workload = format!(
                "[{{arrivals: {{poisson: {{rate: 1}}}}, service: {{{service}}}, limit: 100000}}]"
            );
            let scenario = parse_scenario(&format!(
                "nodes: [{{count: 2, cpu: 100}}]\nworkload: {workload}\npolicies: {{retry: {retry}}}"
            ));
            final_metrics(&scenario, ["clients.latency.p99", "clients.amplification"])
        };
        let [p99, attempts] = run(&format!("{{hedge: {{delay: {p95}s}}}}"));
        assert_near(service, run("none")[0], unhedged, 0.05);
        assert_near("hedged", p99, hedged, 0.03);
        assert_near("more attempts", attempts - 1.0, 0.05, 0.05);
    }
}

#[test]
fn retry_amplification_across_layers_matches_the_formula() {
    let scenario = parse_scenario(
        "nodes: [{cpu: 100}]\nerrors: {rate: 0.5}\nworkload:
  - {arrivals: {poisson: {rate: 10}}, service: {fixed: 1ms}, limit: 30000, calls: db, retry: {fixed: {attempts: 2}}}
  - {class: db, service: {fixed: 1ms}, retry: {fixed: {attempts: 3}}}",
    );
    // A call takes 1.75 attempts on average and fails with probability 1/8, after which it is made
    // once more. That gives 1.75 × 1.125 attempts and (1/8)² failures per request.
    let [calls, failed] = final_metrics(&scenario, ["layers.db.attempts", "failures.downstream"]);
    assert_near("calls", calls / 30_000.0, 1.968_75, 0.015);
    assert_near("failed", failed / 30_000.0, 0.015_625, 0.15);
}

/// Checks SWIM against Das, Gupta and Motivala, section 3.1. The control plane counts as a member.
/// Each run crashes 1 % of the members, and at least one.
#[test]
fn swim_suspects_after_e_over_e_minus_1_periods_at_a_constant_load() {
    for members in quick_or_full(vec![10_u64, 100], vec![10, 100, 1_000]) {
        let fault_free = format!(
            "until: 20.1s\nnodes: [{{count: {}}}]\npolicies: {{detect: {{swim: {{suspicion: 100}}}}}}",
            members - 1
        );
        let [messages, false_alarms] = final_metrics(
            &parse_scenario(&fault_free),
            ["detector.messages", "detector.false_alarms"],
        );
        assert_eq!(messages, 2.0, "{members} members");
        assert_eq!(false_alarms, 0.0, "{members} members");

        let crashed = members.div_ceil(100);
        let script: Vec<_> =
            (1..=crashed).map(|node| format!("{{at: 1s, crash: w{node}}}")).collect();
        let scenario = parse_scenario(&format!(
            "{}\nscript: [{}]",
            fault_free.edited("20.1s", "10s"),
            script.join(", ")
        ));
        let seeds = 600 / crashed;
        let sum: f64 = (0..seeds)
            .map(|seed| {
                final_metrics(&Scenario { seed, ..scenario.clone() }, ["detector.time_to_suspect"])
                    [0]
            })
            .sum();

        let expected = solve_case("failure_detection/swim", &json!({"n": members}))["first_detection_expected_periods"]
            .as_f64()
            .unwrap();
        // The tolerance is three standard errors over 600 crashes.
        assert_near(&format!("{members} members"), sum / seeds as f64, expected, 0.075);
    }
}

/// According to Hayashibara et al., if heartbeat intervals are normally distributed, a threshold of
/// φ raises one false alarm in 10^φ heartbeats. A lognormal distribution with a small σ is nearly
/// normal.
#[test]
fn phi_errs_ten_times_less_for_each_step_of_its_threshold() {
    for (threshold, seconds, expected) in [(1, 4_000, 0.1), (2, 10_000, 0.01), (3, 40_000, 0.001)] {
        let scenario = parse_scenario(&format!(
            "until: {seconds}s\nnodes: [{{count: 8}}]\nnetwork: {{latency: {{lognormal: {{mean: 500ms, sigma: 0.02}}}}}}
policies: {{detect: {{phi_accrual: {{formula: exact_normal, threshold: {threshold}, pause: 0, min_deviation: 0, window: 500}}}}}}"
        ));
        // Exclude the first window, which still contains the wide initial estimates and raises no
        // alarms.
        let heartbeats = f64::from(8 * (seconds - 500));
        assert_near(
            &format!("φ = {threshold}"),
            final_metrics(&scenario, ["detector.false_alarms"])[0] / heartbeats,
            expected,
            0.2,
        );
    }
}

#[test]
fn measured_downtime_meets_the_formula() {
    let zones = "{count: 2, labels: {zone: a}}, {count: 2, labels: {zone: b}}";
    for (nodes, redundancy, standby) in [
        ("{}", "needed: 1", "active_active"),
        ("{count: 2}", "needed: 1", "{hot: {takeover: 0}}"),
        ("{count: 2}", "needed: 1, crews: 2", "{warm: {takeover: 0}}"),
        ("{count: 2}", "needed: 1", "cold"),
        ("{count: 6}", "needed: 4", "warm"),
        ("{count: 5}", "needed: 4, fails_while_down: false", "active_active"),
        ("{count: 3}", "needed: 1, common_cause: 0.1", "hot"),
        (zones, "needed: 2, crews: 4, zone_mttf: 200h", "active_active"),
        (
            "{count: 3, region: eu}, {region: us}",
            "needed: 2, crews: 4, region_mttf: 400h",
            "active_active",
        ),
    ] {
        let scenario = parse_scenario(&format!(
            "until: 80000d\nnodes: [{nodes}]\nredundancy: {{mttf: 60h, repair: 4h, {redundancy}}}\npolicies: {{standby: {standby}}}"
        ));
        let [measured, formula] =
            final_metrics(&scenario, ["availability.measured", "availability.formula"]);
        assert_near(&format!("{redundancy}, {standby}"), 1.0 - measured, 1.0 - formula, 0.1);
    }
}
