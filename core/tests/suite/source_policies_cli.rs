//! Tests that outputs name the policies that ran, wherever the file sets them.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use super::store_cli::TestFolder;
use serde_json::{Value, json};
use switchyard::policy::Family;
use switchyard::scenario::Scenario;
use switchyard::{admit::Admit, balance::Balance, guard::Guard, queue::Queue, retry::Retry};
use switchyard_api::scenario::model::{Model, PolicyKey};
use switchyard_api::subject::PictureKind;
use switchyard_support::Edited as _;

const MIXED: &str = "{version: 1, until: 2s, nodes: [{count: 2}], workload: [
  {class: web, think: 100ms, service: 10ms, calls: db},
  {class: db, service: 10ms, queue: lifo, binding: late}]}";

/// Returns a scenario with one source. Its `nodes` make it a tier with a client, as its own
/// policies would.
fn scenario(policies: &str, source_keys: &str) -> String {
    format!(
        "{{version: 1, until: 3s, nodes: [{{count: 3}}], policies: {{{policies}}}, workload: [{{
          arrivals: {{poisson: {{rate: 30}}}}, service: {{exponential: {{mean: 100ms}}}},
          nodes: [w1, w2, w3], {source_keys}}}]}}"
    )
}

fn entries<F: Family>() -> Vec<&'static str> {
    F::TABLE.iter().map(|entry| entry.key).collect()
}

fn values(key: PolicyKey) -> Vec<&'static str> {
    match key {
        PolicyKey::Binding => vec!["early", "late"],
        PolicyKey::Queue => entries::<Queue>(),
        PolicyKey::Balance => entries::<Balance>(),
        PolicyKey::QueueLimit => vec!["0", "2"],
        PolicyKey::Timeout => vec!["200ms"],
        PolicyKey::Retry => entries::<Retry>(),
        PolicyKey::Guard => entries::<Guard>(),
        PolicyKey::Admit => entries::<Admit>(),
    }
}

/// Returns the kind of picture and the output in each format that records policies.
fn outputs(folder: &TestFolder, text: &str, key: PolicyKey) -> Vec<String> {
    let scenario = Scenario::parse(text).unwrap();
    let mut outputs = vec![PictureKind::from_model(&Model::new(&scenario)).key().to_owned()];
    folder.write("s.yaml", text);
    for format in ["text", "json", "csv", "openmetrics", "otlp"] {
        let output = folder.run_ok(&format!("run s.yaml --start 0 --format {format}"));
        // A note names the path of its setting.
        outputs.push(output.replace("workload.0.", "policies."));
    }

    // The trace calls a full replica `excluded` under a tier's limit, and `no_room` under the run's.
    if key == PolicyKey::QueueLimit {
        let report: Value =
            serde_json::from_str(&folder.run_ok("run s.yaml --format json")).unwrap();
        for output in &mut outputs {
            *output = output.replace(report["fingerprint"].as_str().unwrap(), "");
        }
    }
    outputs
}

#[test]
fn a_policy_gives_the_same_outputs_globally_and_on_the_only_source() {
    let folder = TestFolder::new("source-policies");
    let mut differing = Vec::new();
    for &key in PolicyKey::ALL {
        for value in values(key) {
            let setting = format!("{}: {value}", key.name());
            // The timeout gives retries and guards failures to act on.
            let texts = match key {
                PolicyKey::Timeout => {
                    [scenario(&format!("client: {{{setting}}}"), ""), scenario("", &setting)]
                }
                _ => [
                    scenario(&setting, "timeout: 400ms"),
                    scenario("", &format!("timeout: 400ms, {setting}")),
                ],
            };
            let [global, on_source] = texts.map(|text| outputs(&folder, &text, key));
            if global != on_source {
                differing.push(setting);
            }
        }
    }
    assert!(differing.is_empty(), "{differing:?}");
}

#[test]
fn sources_that_differ_are_named_with_their_policies() {
    let folder = TestFolder::new("mixed-policies");
    folder.write("s.yaml", MIXED);
    let text = folder.run_ok("run s.yaml --store runs.db");
    let expected = "Several queue disciplines on 2 workers
settings: balance round_robin, seed 0, until 2s
  web               queue fcfs
  db                queue lifo (above 0), shared queue (late binding)\n";
    assert!(text.contains(expected), "{text}");
    assert!(folder.run_ok("run s.yaml --format openmetrics").contains(r#"queue="fcfs,lifo""#));

    let report: Value = serde_json::from_str(&folder.run_ok("run s.yaml --format json")).unwrap();
    let policies = &report["made_by"]["policies"];
    assert_eq!(
        policies["sources"][1],
        json!({"class": "db", "binding": "late", "queue": {"lifo": {"above": 0}}})
    );

    let database = rusqlite::Connection::open(folder.0.join("runs.db")).unwrap();
    let stored: String =
        database.query_row("SELECT policies FROM runs", [], |row| row.get(0)).unwrap();
    assert_eq!(serde_json::from_str::<Value>(&stored).unwrap(), *policies);
}

#[test]
fn setting_an_overridden_policy_gives_a_note_with_the_path_that_works() {
    let folder = TestFolder::new("overridden-policies");
    folder.write("s.yaml", &scenario("", "queue: lifo"));
    folder
        .write("plan.yaml", "{version: 1, scenario: s.yaml, seeds: 2, vary: {queue: [fcfs, sjf]}}");
    let note = "policies.queue: has no effect, because every source sets its own: set workload.0.queue instead";
    for command in [
        "run s.yaml --set policies.queue=fcfs",
        "race s.yaml --policy queue=fcfs,sjf",
        "sweep plan.yaml",
    ] {
        let error = folder.stderr(command);
        assert_eq!(error.matches(note).count(), 1, "{command}: {error}");
    }

    folder.write("s.yaml", MIXED);
    let error = folder.stderr("run s.yaml --set policies.queue=sjf");
    assert!(error.contains("sources that set their own: workload.1.queue"), "{error}");
}

#[test]
fn long_and_chinese_names_stay_whole_and_aligned() {
    let folder = TestFolder::new("long-names");
    folder.write("s.yaml", &MIXED.edited("web", "订单").edited("db", "recommendation-service-eu"));
    let text = folder.run_ok("run s.yaml").replace("订单", "wide");
    for heading in ["clients  ", "latency with calls", "tier utilisation"] {
        let lines: Vec<_> = text.lines().skip_while(|line| !line.starts_with(heading)).collect();
        assert!(lines[2].starts_with("recommendation-service-eu "), "{text}");
        assert_eq!([lines[1].len(), lines[2].len()], [lines[0].len(); 2], "{text}");
    }
}

#[test]
fn a_race_does_not_pair_the_requests_of_clients() {
    let folder = TestFolder::new("shared-queue-race");
    folder.write(
        "s.yaml",
        "{version: 1, until: 9s, nodes: [{count: 2}], services: [{name: web, replicas: 2}],
          policies: {binding: late},
          workload: [{arrivals: {poisson: {rate: 9}}, service: 100ms, served_by: web}]}",
    );

    for lanes in ["--policy queue=fcfs,lifo", "--set binding=early --policy binding=early,late"] {
        let text = folder.run_ok(&format!("race s.yaml {lanes}"));
        assert!(text.contains("first difference"), "{text}");
        assert!(!text.contains("no task completed"), "{text}");
    }
}

#[test]
fn lanes_that_change_different_sources_have_different_names() {
    let folder = TestFolder::new("lane-names");
    folder.write(
        "s.yaml",
        "{version: 1, until: 2s, nodes: [{name: a}, {name: b}], workload: [
          {class: a, nodes: [a], arrivals: {poisson: {rate: 9}}, service: 100ms},
          {class: b, nodes: [b], arrivals: {poisson: {rate: 9}}, service: 100ms}]}",
    );

    let lanes = "--lane workload.0.queue=lifo --lane workload.1.queue=lifo";
    let csv = folder.run_ok(&format!("race s.yaml {lanes} --format csv"));
    for name in ["workload.0.queue=lifo", "workload.1.queue=lifo"] {
        assert!(csv.lines().any(|line| line.starts_with(name)), "{csv}");
    }
}
