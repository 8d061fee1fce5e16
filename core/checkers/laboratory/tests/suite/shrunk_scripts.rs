//! Tests that a correct node passes the script to which the workbench shrinks a failure.

use serde_json::{Value, json};
use std::collections::{BTreeMap, VecDeque};
use switchyard_base::clock::{Duration, Time};
use switchyard_history::workload::{Rules, Workload};
use switchyard_laboratory::workbench::{
    Abort, Challenge, Input, Nodes, Output, Script, TestSettings, shrink,
};

/// A function that spoils the answer to a request of the given type.
type Bug = fn(&str, &mut Value);

/// Nodes that share one memory, and so are correct but for their `bug`.
struct SharedNodes {
    bug: Bug,
    workload: Workload,
    values: BTreeMap<String, Value>,
    outputs: VecDeque<(Time, usize, Output)>,
}

impl SharedNodes {
    fn answer(&mut self, kind: &str, body: &Value) -> Value {
        let mut answer = json!({"type": format!("{kind}_ok")});
        let key = body["key"].to_string();
        match (kind, self.values.get(&key)) {
            ("broadcast", _) => {
                _ = self.values.insert(body["message"].to_string(), body["message"].clone())
            }
            ("read", _) if self.workload == Workload::Broadcast => {
                answer["messages"] = self.values.values().cloned().collect();
            }
            ("read" | "cas", None) => return error(20),
            ("read", Some(value)) => answer["value"] = value.clone(),
            ("cas", Some(value)) if *value != body["from"] => return error(22),
            ("cas", _) => _ = self.values.insert(key, body["to"].clone()),
            ("write", _) => _ = self.values.insert(key, body["value"].clone()),
            ("txn", _) => {
                answer["txn"] = body["txn"].clone();
                for step in answer["txn"].as_array_mut().unwrap() {
                    let value = self.values.entry(step[1].to_string()).or_default();
                    if step[0] == "w" {
                        *value = step[2].clone();
                    }
                    step[2] = value.clone();
                }
            }
            _ => {}
        }
        answer
    }
}

impl Nodes for SharedNodes {
    fn send_input(&mut self, now: Time, node: usize, input: Input) -> Result<(), Abort> {
        let Input::Line(line) = input else { return Ok(()) };
        let message: Value = serde_json::from_str(line).unwrap();
        let kind = message["body"]["type"].as_str().unwrap();

        let mut answer = self.answer(kind, &message["body"]);
        (self.bug)(kind, &mut answer);
        answer["in_reply_to"] = message["body"]["msg_id"].clone();
        let reply = json!({"src": message["dest"], "dest": message["src"], "body": answer});
        self.outputs.push_back((now, node, Output::Line(reply.to_string())));
        Ok(())
    }

    fn next_output(&mut self, _: Time) -> Result<Option<(Time, usize, Output)>, Abort> {
        Ok(self.outputs.pop_front())
    }
}

fn error(code: u8) -> Value {
    json!({"type": "error", "code": code})
}

/// Shrinks the failure that `bug` causes, and asserts that the saved script fails with the bug and
/// passes without it. Returns whether the script was changed.
fn shrink_and_replay(mut test: TestSettings, bug: Bug) -> bool {
    test.time_limit = Duration::from_secs(3);
    test.rate = 50.0;
    let run = |script: &Script, bug| {
        let (values, outputs) = Default::default();
        test.run(script, &mut SharedNodes { bug, workload: test.workload, values, outputs })
    };

    let large = run(&Script::generate(&test, 0), bug);
    let (small, _) =
        shrink(large.clone(), large.judge(), Rules::Strict, &mut |script| run(script, bug));
    let saved = Script::parse(&small.script.to_json(), &test).unwrap();

    assert_ne!(run(&saved, bug).judge().strict_failure, None);
    assert_eq!(run(&saved, |_, _| {}).judge().strict_failure, None);

    let refuses_every_call: Bug = |kind, answer| {
        if !["init", "topology"].contains(&kind) {
            *answer = error(11);
        }
    };
    assert_ne!(run(&saved, refuses_every_call).judge().strict_failure, None);
    saved != large.script
}

fn lin_kv() -> TestSettings {
    let mut test = TestSettings::new(Workload::LinKv);
    test.nodes = vec!["n0".to_owned()];
    test.concurrency = 2;
    test
}

fn challenge(name: &str) -> TestSettings {
    Challenge::from_name(name).unwrap().tests().remove(0)
}

fn set_reads_of_transaction(answer: &mut Value, value: &Value) {
    for step in answer.get_mut("txn").and_then(Value::as_array_mut).into_iter().flatten() {
        if step[0] == "r" {
            step[2] = value.clone();
        }
    }
}

#[test]
fn a_kind_of_call_that_never_succeeds_keeps_all_calls() {
    assert!(!shrink_and_replay(lin_kv(), |kind, answer| {
        if kind == "cas" {
            *answer = error(13);
        }
    }));
}

#[test]
fn a_lack_of_replication_keeps_all_calls() {
    assert!(!shrink_and_replay(challenge("6b"), |_, answer| set_reads_of_transaction(
        answer,
        &Value::Null
    )));
}

#[test]
fn only_total_availability_is_shrunk() {
    for (availability, is_shrunk) in [(0.99, false), (1.0, true)] {
        let mut test = challenge("3a");
        test.checks.availability = Some(availability);
        let refuses_early_reads: Bug = |kind, answer| {
            if kind == "read" && answer["messages"].as_array().unwrap().len() < 10 {
                *answer = error(11);
            }
        };
        assert_eq!(shrink_and_replay(test, refuses_early_reads), is_shrunk);
    }
}

#[test]
fn a_shrunk_script_needs_no_successful_cas() {
    assert!(shrink_and_replay(lin_kv(), |kind, answer| {
        if kind == "cas" {
            *answer = json!({"type": "cas_ok"});
        }
    }));
}

#[test]
fn a_shrunk_script_needs_no_remote_read() {
    assert!(shrink_and_replay(challenge("6b"), |_, answer| set_reads_of_transaction(
        answer,
        &json!(999)
    )));
}

#[test]
fn a_shrunk_script_needs_no_stable_value() {
    assert!(shrink_and_replay(challenge("3a"), |kind, answer| {
        if kind == "read" {
            answer["messages"].as_array_mut().unwrap().push(json!(999));
        }
    }));
}
