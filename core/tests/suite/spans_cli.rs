//! Tests of `switchyard spans`.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use super::store_cli::TestFolder;
use serde_json::{Value, json};

const SCENARIO: &str = "version: 1
nodes: [{name: web, cpu: 2}, {name: db}]
workload:
- {class: web, nodes: [web], calls: [{class: db, connections: 1}], tasks: [{work: 2ms}, {work: 4ms}]}
- {class: db, nodes: [db], service: {fixed: 9ms}}";

const SLOWEST: &str = "R2 began at 0s and was answered after 20ms.

span                    start  length  critical
web R2                  0s     20ms
  attempt T2 on web     0s     20ms
    work                0s     4ms     4ms
    db R4               4ms    16ms
      attempt T4 on db  4ms    16ms
        connection      4ms    7ms     7ms
        work            11ms   9ms     9ms

critical path  time  share
db work        9ms   45.0 %
db connection  7ms   35.0 %
web work       4ms   20.0 %
";

#[test]
fn spans_are_printed_as_text_and_json() {
    let folder = TestFolder::new("spans");
    folder.write("s.yaml", SCENARIO);
    assert_eq!(folder.run_ok("spans s.yaml --request slowest"), SLOWEST);
    let median: Value = serde_json::from_str(&folder.run_ok("spans s.yaml --json")).unwrap();
    assert_eq!(median["critical_path"][1], json!({"span": 5, "start": "2ms", "end": "11ms"}));
    folder.assert_fails("spans s.yaml --request failed", "no request failed");
    folder.assert_fails("spans convoy-fcfs", "no client waits for answers");
}
