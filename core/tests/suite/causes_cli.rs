//! Tests of the explanation that `switchyard run` gives for a missed goal.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use super::store_cli::TestFolder;

const SCENARIO: &str = "version: 1
until: 6s
nodes: [{name: web}, {name: db}]
workload:
- {class: web, nodes: [web], arrivals: {poisson: {rate: 50}}, service: {fixed: 1ms}, calls: db}
- {class: db, nodes: [db], service: {fixed: 5ms}}
script: [{at: 2s, slow: {node: db, factor: 0.1}}]
expect: {requests.latency.p99: {max: 100ms}}";

#[test]
fn only_a_missed_goal_is_explained_and_the_output_stays_json() {
    let folder = TestFolder::new("causes");
    folder.write("s.yaml", SCENARIO);
    let (code, out, error) = folder.run("run s.yaml --format json");
    assert_eq!(code, 1);
    assert!(serde_json::from_str::<serde_json::Value>(&out).is_ok());
    assert!(error.contains("under 100 ms\n  The slowdown of db at 2 s holds up"), "{error}");
    assert!(error.contains("Without the slowdown of db at 2 s, the goal is met."), "{error}");
    assert_eq!(folder.stderr("run s.yaml --set script=[]"), "");
}

#[test]
fn a_growing_backlog_is_reported_although_the_goals_are_met() {
    let scenario = "version: 1
until: 10s
nodes: [{name: web}, {name: mail}, {name: db, cpu: 8}]
workload:
- class: web
  nodes: [web]
  arrivals: {poisson: {rate: 50}}
  service: {fixed: 1ms}
  calls: [{class: mail, async: true}]
- {class: mail, nodes: [mail], service: {fixed: 1ms}, threads: 1, calls: db}
- {class: db, nodes: [db], service: {fixed: 50ms}}
expect: {requests.latency.p99: {max: 100ms}}";
    let folder = TestFolder::new("growing_backlog");
    folder.write("s.yaml", scenario);
    let (code, _, error) = folder.run("run s.yaml");
    assert_eq!(code, 0);
    assert!(error.contains("the backlog of mail grows without bound"), "{error}");

    // With enough threads, the requests pile up on the database's core and in no queue.
    let threads = "--set workload.1.threads=1000 --set workload.2.threads=1000";
    let error = folder.stderr(&format!("run s.yaml {threads} --set nodes.2.cpu=1"));
    assert!(error.contains("growing backlog: db gets more work than it can do"), "{error}");
    assert_eq!(folder.stderr(&format!("run s.yaml {threads}")), "");
}
