//! `--percentiles` of `race`, `sweep` and `show`, checked against the sorted values of single
//! trials.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use super::store_cli::TestFolder;
use serde_json::Value;

/// The command that compares two queue policies over 200 seeds.
const RACE: &str = "race task.yaml --policy queue=fcfs,sjf --seeds 200 --percentiles";
const PERCENTILE_NAMES: [&str; 3] = ["median", "p99", "max"];

/// Sweeps one random task, and returns the 100th, 198th and 200th smallest of its 200 makespans.
fn sweep_percentiles(folder: &TestFolder) -> [f64; 3] {
    let source =
        "{arrivals: {poisson: {rate: 1}}, service: {uniform: {low: 1s, high: 9s}}, limit: 1}";
    folder.write("task.yaml", &format!("{{version: 1, nodes: [{{}}], workload: [{source}]}}"));
    folder.write(
        "plan.yaml",
        "{version: 1, scenario: task.yaml, seeds: 200, metrics: [makespan, failover_max]}",
    );
    let trials = folder.run_ok("sweep plan.yaml --format trials-csv");
    let mut values: Vec<f64> =
        column(&trials, "makespan").iter().map(|cell| cell.parse().unwrap()).collect();
    values.sort_by(f64::total_cmp);
    [values[99], values[197], values[199]]
}

fn column<'a>(csv: &'a str, name: &str) -> Vec<&'a str> {
    let mut lines = csv.lines();
    let index = lines.next().unwrap().split(',').position(|heading| heading == name).unwrap();
    lines.map(|line| line.split(',').nth(index).unwrap()).collect()
}

#[track_caller]
fn assert_has_row(text: &str, expected: &str) {
    assert!(
        text.lines().any(|line| line.split_whitespace().eq(expected.split(' '))),
        "{expected} in {text}"
    );
}

#[test]
fn a_race_has_percentiles_in_every_format() {
    let folder = TestFolder::new("race-percentiles");
    let expected = sweep_percentiles(&folder);
    let text = folder.run_ok(RACE);
    let csv = folder.run_ok(&format!("{RACE} --format csv"));
    let json: Value =
        serde_json::from_str(&folder.run_ok(&format!("{RACE} --format json"))).unwrap();
    for (name, value) in PERCENTILE_NAMES.into_iter().zip(expected) {
        assert_has_row(&text, &format!("{name} of seeds {value:.3} s {value:.3} s"));
        assert_eq!(column(&csv, &format!("makespan_{name}"))[1], value.to_string());
        assert_eq!(json["lanes"][1]["figures"]["makespan"]["percentiles"][name], value);
    }
}

#[test]
fn a_stored_sweep_has_percentiles_in_every_format() {
    let folder = TestFolder::new("sweep-percentiles");
    let expected @ [median, p99, max] = sweep_percentiles(&folder);
    let text = folder.run_ok("show plan.db --sweep 1 --percentiles");
    assert!(text.contains(&format!("{median:.4}  {p99:.4}  {max:.4}")), "{text}");
    let csv = folder.run_ok("sweep plan.yaml --percentiles --format csv");
    let json: Value =
        serde_json::from_str(&folder.run_ok("sweep plan.yaml --percentiles --format json"))
            .unwrap();
    for (name, value) in PERCENTILE_NAMES.into_iter().zip(expected) {
        assert_eq!(column(&csv, name), [value.to_string().as_str(), ""]);
        assert_eq!(json["comparisons"][0]["rows"][0]["percentiles"][name], value);
    }
}

#[test]
fn race_reports_how_many_seeds_have_a_value() {
    let folder = TestFolder::new("missing-percentiles");
    let text = folder.run_ok(
        "race protocols-crash --policy script.1.crash=n1,n2 --until 1400ms --seeds 3 --percentiles",
    );
    assert_has_row(&text, "seeds counted 3 0");
}
