//! The keys of tiers and the metrics of classes in races, sweeps, the database and the exports.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use super::store_cli::TestFolder;
use serde_json::{Value, json};

/// A change to each key of a tier or a call, by its path below `workload`.
const CHANGES: [(&str, &str); 18] = [
    ("0.threads", "3"),
    ("0.on_crash", "rerun"),
    ("0.calls.1.connections", "1"),
    ("0.calls.1.on_miss", "null"),
    ("0.calls.2.optional", "false"),
    ("0.calls.3.async", "false"),
    ("1.cache.capacity", "2"),
    ("1.cache.ttl", "100ms"),
    ("2.balance", "least_connections"),
    ("2.queue", "fcfs"),
    ("2.queue_limit", "0"),
    ("2.avoid_failed", "false"),
    ("2.guard.bulkhead.calls", "1"),
    ("2.timeout", "50ms"),
    ("3.admit", "[]"),
    ("3.cache.coalesce", "false"),
    ("4.binding", "early"),
    ("5.tier", "db"),
];

fn shop(name: &str) -> TestFolder {
    let folder = TestFolder::new(name);
    folder.write("shop.yaml", include_str!("../tier-keys.yaml"));
    folder
}

fn run_json(folder: &TestFolder, command: &str) -> Value {
    serde_json::from_str(&folder.run_ok(&format!("{command} --format json"))).unwrap()
}

#[test]
fn a_lane_and_a_trial_equal_the_run_with_their_setting() {
    let folder = shop("tier-keys");
    for (path, value) in CHANGES {
        let setting = format!("workload.{path}={value}");
        let run = run_json(&folder, &format!("run shop.yaml --set {setting}"));
        let fingerprint = run["fingerprint"].as_str().unwrap();
        let race = run_json(&folder, &format!("race shop.yaml --lane as-is --lane {setting}"));
        assert_ne!(race["lanes"][0]["fingerprint"], fingerprint, "{setting} has no effect");
        assert_eq!(race["lanes"][1]["fingerprint"], fingerprint, "{setting}");
        let vary = format!("{{workload.{path}: [{value}]}}");
        folder.write(
            "plan.yaml",
            &format!("{{version: 1, scenario: shop.yaml, seeds: 2, vary: {vary}}}"),
        );
        let trials = folder.run_ok("sweep plan.yaml --format trials-csv");
        assert!(trials.contains(fingerprint), "{setting}: {trials}");
    }
}

#[test]
fn lanes_must_have_the_same_arrivals_and_calls() {
    let folder = shop("tier-tasks");
    for change in ["arrivals.table.0.rate=5", "calls.2.probability=0.5"] {
        let command = format!("race shop.yaml --lane as-is --lane workload.0.{change}");
        folder.assert_fails(&command, "the same tasks");
    }
}

#[test]
fn the_load_of_tiers_is_varied_by_a_sweep() {
    let folder = shop("tier-load");
    folder.assert_fails("race shop.yaml --policy queue=fcfs,lifo --load 0.5", "switchyard sweep");
    let settings =
        "vary: {workload.0.arrivals.table.1.rate: [10, 60]}, metrics: [layers.web.goodput]";
    folder
        .write("plan.yaml", &format!("{{version: 1, scenario: shop.yaml, seeds: 3, {settings}}}"));
    let report = folder.run_ok("sweep plan.yaml");
    assert!(report.contains("rate=60 is best"), "{report}");
}

#[test]
fn the_higher_hit_ratio_wins_a_race_and_a_sweep() {
    let folder = shop("tier-winner");
    let metric = "layers.cache.cache.hit_ratio";
    let command =
        format!("race shop.yaml --policy workload.1.cache.capacity=2,20 --metric {metric}");
    let ratio = &run_json(&folder, "run shop.yaml")["layers"][1]["cache"]["hit_ratio"];
    assert_eq!(
        run_json(&folder, &command)["lanes"][1]["figures"][metric],
        json!({"mean": ratio, "unit": "share", "best": true})
    );
    assert!(folder.run_ok(&command).contains(metric));
    assert!(folder.run_ok(&format!("{command} --format csv")).contains(metric));
    let settings = "seeds: 4, vary: {workload.1.cache.capacity: [2, 20]}";
    folder.write(
        "plan.yaml",
        &format!("{{version: 1, scenario: shop.yaml, {settings}, metrics: [{metric}]}}"),
    );
    let report = folder.run_ok("sweep plan.yaml");
    assert!(report.contains("capacity=20 is best"), "{report}");
}

#[test]
fn a_stored_run_repeats_and_meets_its_stored_metrics() {
    let folder = shop("tier-store");
    let run = run_json(&folder, "run shop.yaml --store runs.db");
    let query = |query| folder.query_rows("runs.db", query);
    let scenario = query("SELECT content FROM documents WHERE format = 'scenario'");
    let metrics = query("SELECT figure, value FROM metrics WHERE figure LIKE 'layers.db.%'");
    assert!(metrics.contains("layers.db.connections.utilisation"), "{metrics}");
    let expectations = metrics.trim().replace(',', ": ").replace('\n', ", ");
    folder.write("stored.yaml", &format!("{scenario}\nexpect: {{{expectations}}}"));
    assert_eq!(run_json(&folder, "run stored.yaml")["fingerprint"], run["fingerprint"]);
}

#[test]
fn every_format_gives_the_reason_of_a_failure_at_its_tier() {
    let folder = shop("tier-formats");
    let run = run_json(&folder, "run shop.yaml");
    let mut failures = run["layers"][3]["failures"].as_array().unwrap().iter();
    let count = &failures.find(|count| count["reason"] == "rate_limited").unwrap()["requests"];
    for (format, line_start, expected) in [
        ("text", "failed at ads: ", format!("rate_limited {count}")),
        ("metrics", "0,8,layers.ads.failures.", format!("rate_limited,{count}.0")),
        (
            "openmetrics",
            "switchyard_class_failures_total{class=\"ads\"",
            format!("\"rate_limited\"}} {count} "),
        ),
    ] {
        let text = folder.run_ok(&format!("run shop.yaml --format {format}"));
        let is_expected = |line: &str| line.starts_with(line_start) && line.contains(&expected);
        assert!(text.lines().any(is_expected), "{format}: {text}");
    }
}

#[test]
fn the_summary_of_one_plain_class_has_no_tables_of_tiers() {
    let folder = shop("tier-summary");
    assert!(folder.run_ok("run shop.yaml").contains("latency with calls"));
    assert!(!folder.run_ok("run alarms").contains("latency with calls"));
}
