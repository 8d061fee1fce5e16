//! Tests the JSON of `paxos/run`. The analysis itself is tested in `switchyard-questions`.

use serde_json::{Value, json};
use switchyard_solve::solve;

fn answer(run: &Value) -> Value {
    let document = json!({"kind": "paxos/run", "cases": [{"run": run}]});
    serde_json::from_str::<Value>(&solve(&document.to_string()).text).unwrap()[0].take()
}

#[test]
fn a_paxos_run_has_its_forced_value_and_its_states() {
    let lines = ["prepare 1 -> A B", "accept 1 X -> A", "prepare 2 -> A C", "accept 2 -> B C"];
    let solved = answer(&json!(lines));
    assert_eq!(solved["possible"], true);
    assert_eq!(solved["chosen"], json!([{"ballot": "2", "step": 4, "value": "X"}]));
    assert_eq!(solved["can_be_chosen"], json!({"values": ["X"], "any": false}));
    assert_eq!(solved["steps"][0]["allowed"], json!([null]));
    assert_eq!(solved["steps"][2]["allowed"], json!(["X"]));
    assert_eq!(
        solved["steps"][2]["acceptors"][0],
        json!({"name": "A", "promised": "2", "accepted": {"ballot": "1", "value": "X"}, "reply": "promise"})
    );
    assert_eq!(answer(&json!(lines.join("\n"))), solved);
}

#[test]
fn an_impossible_paxos_run_is_an_answer() {
    let solved = answer(&json!(["acceptors: 3", "prepare 1 -> A", "accept 1 X -> A B"]));
    assert_eq!(solved["possible"], false);
    assert_eq!([&solved["impossible"]["step"], &solved["impossible"]["line"]], [2, 3]);
}

#[test]
fn an_unreadable_paxos_run_is_an_error_with_its_line() {
    let error = &answer(&json!(["prepare 1 -> A", "accept -> A"]))["error"];
    assert_eq!(error["path"], "cases[0].run");
    assert_eq!(error["message"], "Line 2: The message needs a ballot, such as 3 or 3.1.");
    assert_eq!(answer(&json!([7]))["error"]["path"], "cases[0].run[0]");
}
