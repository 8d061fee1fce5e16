//! Tests of answers, refusals and limits.

use crate::{START, cases};
use serde_json::{Value, json};
use switchyard_own_raft::{CodeError, CodeErrorKind, limits};
use switchyard_quickjs::load;

fn start(source: &str) -> Result<Value, CodeError> {
    let answer = load(source)?.call(START)?;
    Ok(serde_json::from_str(&answer).expect("an answer is JSON"))
}

#[test]
fn each_case_gives_its_error() {
    let mut wrong = Vec::new();
    for case in cases::all() {
        let result = load(case.source).and_then(|mut program| {
            let first = program.call(START)?;
            assert_eq!(program.call(START)?, first, "{}", case.name);
            Ok(())
        });
        let error = json!(result.err().map(|it| CodeError {
            error: it.error,
            line: it.line,
            ..CodeError::of(it.kind)
        }));
        if error != case.error {
            wrong.push(format!("{}: {error} instead of {}", case.name, case.error));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn effects_have_their_values_at_the_time_of_the_call() {
    let source = r#"function start(node) {
      const value = { term: 1, 'a"b': ["\n任", -0, 0.5, null, true, {}], gone: undefined };
      send("n2", value);
      save(value);
      value.term = 2;
      setTimer("election", 150, 300);
      setTimer("heartbeat", 50);
      cancelTimer("election");
      console.log("votes", new Set([1]), { term: 2 }, undefined);
      node.bare = Object.create(null);
    }"#;
    let value = json!({ "term": 1, "a\"b": ["\n任", 0, 0.5, null, true, {}] });
    let effects = json!([
        ["send", "n2", value],
        ["setTimer", "election", 150, 300],
        ["setTimer", "heartbeat", 50, 50],
        ["cancelTimer", "election"],
        ["log", "votes Set [1] {\"term\":2} undefined"],
    ]);
    let node = json!({ "id": "n1", "peers": ["n2", "n3"], "bare": {} });
    assert_eq!(start(source), Ok(json!([node, value, effects])));
}

#[test]
fn console_output_is_bounded() {
    let source = "function start() { for (let i = 0; i < 99; i++) console.log('x'.repeat(5000)); }";
    let answer = start(source).unwrap();
    assert_eq!(answer[2].as_array().unwrap().len(), 51);
    assert_eq!(answer[2][0][1], "x".repeat(1_000) + "…");
}

#[test]
fn a_byte_order_mark_a_shebang_and_crlf_keep_the_lines() {
    let source = "\u{feff}#!/usr/bin/env node\r\nfunction start() {\r\n  send(1);\r\n} // end";
    let error = start(source).unwrap_err();
    assert_eq!((error.kind, error.line), (CodeErrorKind::Receiver, Some(3)));
}

#[test]
fn the_source_has_a_limit() {
    let padded = |bytes: usize| format!("{:bytes$}", "function start() {}");
    assert!(start(&padded(limits::SOURCE_BYTES)).is_ok());
    let error = start(&padded(limits::SOURCE_BYTES + 1)).unwrap_err();
    assert_eq!(error.kind, CodeErrorKind::SourceTooLarge);
}

#[test]
fn an_error_in_a_file_of_the_largest_size_is_still_explained() {
    let helpers: String = (0..700)
        .map(|index| format!("const helper{index} = (x) => x + '{index}'; // Why\n"))
        .collect();
    for (statement, name) in [("count++", "count"), ("list.push(1)", "list"), ("typo", "typo")] {
        let source =
            format!("{helpers}let count = 0, list = [];\nfunction start() {{ {statement}; }}");
        let error = start(&source).unwrap_err();
        assert_eq!((error.error.as_str(), error.line), (name, Some(702)), "{error:?}");
    }
}

#[test]
fn a_failed_call_leaves_nothing_behind() {
    let source = r#"let count = 0;
    function start(node) { node.count = count; }
    function onTimer(node, name) {
      count++;
      send("n2", {});
      if (name === "endless_loop") for (;;) {}
      if (name === "recursion") onMessage();
      if (name === "memory") for (const all = []; ; ) all.push("x".repeat(1e6));
    }
    function onMessage() { onMessage(); }"#;
    let mut program = load(source).unwrap();
    let expected = program.call(START);

    for kind in ["endless_loop", "recursion", "memory", "global"] {
        let request = json!(["onTimer", { "id": "n1", "peers": ["n2"] }, kind]);
        let error = program.call(&request.to_string()).unwrap_err();
        assert_eq!(json!(error.kind), kind);
        assert!(!error.is_fatal(), "{kind}");
        assert_eq!(program.call(START), expected, "{kind}");
    }
}

#[test]
fn a_node_that_nests_its_own_history_reaches_the_limit_on_depth() {
    let mut program =
        load("function onCommand(node) { node.past = { past: node.past }; }").unwrap();
    let mut node = r#"{"id":"n1","peers":[]}"#.to_owned();
    for _ in 0..40 {
        match program.call(&format!(r#"["onCommand",{node},1]"#)) {
            Ok(answer) => node = answer[1..answer.len() - ",null,[]]".len()].to_owned(),
            Err(error) => return assert_eq!(error.kind, CodeErrorKind::TooLarge),
        }
    }
    panic!("{node}");
}

#[test]
fn the_limit_of_a_loop_does_not_depend_on_earlier_calls() {
    let source = "function onCommand(node, count) { for (let i = 0; i < count; i++) {} }";
    let mut program = load(source).unwrap();
    let mut passes = |count: u32| {
        program.call(&format!(r#"["onCommand",{{"id":"n1","peers":[]}},{count}]"#)).is_ok()
    };

    // An iteration has 2 of the 1,000,000 steps, and the harness takes far fewer than 2,000.
    for earlier in [0, 2_500] {
        assert!(passes(earlier));
        assert!(passes(499_000), "after {earlier}");
        assert!(passes(earlier));
        assert!(!passes(500_000), "after {earlier}");
    }
}
