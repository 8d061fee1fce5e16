//! Tests of the lines that a trace reports.

use serde_json::{Value, json};
use switchyard_own_raft::Trace;

const SOURCE: &str = r#"function onMessage(node, from, message) {
  node.term = message.term;
  if (message.type === "AppendEntries") onAppendEntries(node, from, message);
  else onRequestVote(node, message);
}
function onAppendEntries(node, from, request) {
  node.log.length = request.prevLogIndex;
  node.log.push({ term: 2 });
  node.matchIndex[from] = 1;
  save(node.log);
  send(from, {});
}
const onRequestVote = (node, request) => {
  if (request.term < node.term) return;
};
function onTimer(node) {
  startElection(node);
}
function startElection(node) {
  setTimer("election", 1);
  throw new Error("unfinished");
}"#;

fn trace(handler: &str, first: &str, second: Value) -> Trace {
    let node =
        json!({ "id": "n1", "peers": ["n2"], "term": 2, "log": [{ "term": 1 }], "matchIndex": {} });
    let mut program = switchyard_quickjs::load(SOURCE).expect("the source is valid");
    let request = json!([handler, node, first, second]).to_string();
    program.trace(&request).expect("QuickJS can trace")
}

fn changes(trace: &Trace) -> Vec<String> {
    let changes = trace.changes.iter();
    changes.map(|change| format!("{} {} {:?}", change.target, change.key, change.lines)).collect()
}

#[test]
fn a_trace_has_the_real_changes_with_their_callers() {
    let message = json!({ "type": "AppendEntries", "term": 2, "prevLogIndex": 0 });
    let trace = trace("onMessage", "n2", message);
    let expected = [
        "log length [7, 3]",
        "log 0 [8, 3]",
        "matchIndex n2 [9, 3]",
        "save()  [10, 3]",
        "send() 0 [11, 3]",
    ];
    assert_eq!(changes(&trace), expected);
    assert_eq!(trace.handler_line, Some(6));
}

#[test]
fn a_function_that_only_reads_the_message_is_its_handler() {
    let trace = trace("onMessage", "n2", json!({ "type": "RequestVote", "term": 3 }));
    assert_eq!(changes(&trace), ["term  [2]"]);
    assert_eq!(trace.handler_line, Some(13));
}

#[test]
fn a_failing_call_has_a_trace_too() {
    let trace = trace("onTimer", "election", Value::Null);
    assert_eq!(changes(&trace), ["setTimer() election [20, 17]"]);
    assert_eq!(trace.handler_line, Some(19));
}
