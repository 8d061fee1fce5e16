//! The answers to valid and invalid requests, lines and flags.

use super::process::{
    assert_contains, empty_folder, init_request, read_body, request, run_single_node,
    run_with_input,
};
use serde_json::json;

#[test]
fn each_request_gets_its_result_or_its_error_code() {
    // Maelstrom's error codes: 10 not supported, 12 malformed, 20 no such key, 22 precondition
    // failed.
    let cases = [
        (read_body(1), "code", json!(20)),
        (json!({"type": "write", "key": 1, "value": null}), "type", json!("write_ok")),
        (json!({"type": "cas", "key": 1, "from": 0, "to": 1}), "code", json!(22)),
        (json!({"type": "cas", "key": "1", "from": null, "to": 1}), "code", json!(20)),
        (
            json!({"type": "cas", "key": 1, "from": null, "to": {"a": ["\n"]}}),
            "type",
            json!("cas_ok"),
        ),
        (read_body(1), "value", json!({"a": ["\n"]})),
        (json!({"type": "write", "key": 1}), "code", json!(12)),
        (json!({"type": "write", "key": 1, "value": "x".repeat(1_000)}), "code", json!(12)),
        (json!({"type": "echo"}), "code", json!(10)),
        (init_request(0, 1)["body"].take(), "type", json!("init_ok")),
        (init_request(0, 3)["body"].take(), "code", json!(12)),
    ];
    let run = run_single_node(&empty_folder(), "", &cases.clone().map(|(body, ..)| body));
    for (index, (body, field, expected)) in cases.into_iter().enumerate() {
        assert_eq!(run.replies[index + 1][field], expected, "{body}");
    }
}

#[test]
fn a_read_returns_exactly_the_float_that_was_written() {
    let floats = json!([0.945_270_695_553_922_3, f64::MAX, f64::MIN_POSITIVE]);
    let write = json!({"type": "write", "key": 1, "value": floats});
    let run = run_single_node(&empty_folder(), "", &[write, read_body(1)]);
    assert_eq!(run.replies[2]["value"], floats);
}

#[test]
fn an_invalid_init_is_answered_with_the_reason() {
    for (flags, name, names, reason) in [
        ("", "a/b", vec!["a/b"], "expected a name of"),
        ("", "a", vec![], "not among node_ids"),
        ("", "a", vec!["a"; 2], "occurs twice"),
        ("", "a", vec!["a"; 10], "at most 9"),
        ("--protocol primary_backup", "a", vec!["a"], "nodes of primary_backup"),
    ] {
        let line =
            request(0, 0, json!({"type": "init", "node_id": name, "node_ids": names})).to_string();
        let run = run_with_input(&empty_folder(), flags, line.as_bytes());
        assert_contains(run.replies[0]["text"].as_str().unwrap(), reason);
    }
}

#[test]
fn an_invalid_line_is_skipped_with_its_number() {
    let message = |src, body| json!({"src": src, "dest": "n0", "body": body}).to_string();
    let lines = [
        init_request(0, 1).to_string(),
        "not JSON".to_owned(),
        "x".repeat(16_000_100),
        message("c1", json!(5)),
        message("c1", json!({"type": "replica"})),
        message("n0", json!({"type": "replica", "protocol": "vr"})),
        message("n0", json!({"type": "link", "protocol": "raft", "content": []})),
        request(0, 1, read_body(1)).to_string(),
    ];
    let run = run_with_input(&empty_folder(), "", lines.join("\n").as_bytes());
    for number in 2..lines.len() {
        assert_contains(&run.stderr, &format!("ignored line {number} "));
    }
    assert_eq!(run.replies[1]["code"], 20);
    assert_eq!(run.code, Some(0));
}

#[test]
fn an_invalid_parameter_is_a_usage_error() {
    for (flags, reason) in [
        ("--set reads=fast", "read_index"),
        ("--set heartbeat=1s", "election_timeout_min"),
        ("--set sync=1ms", "only to simulations"),
        ("--protocol vr --set disk=false", "expected true"),
    ] {
        let run = run_with_input(&empty_folder(), flags, b"");
        assert_eq!(run.code, Some(2), "{flags}");
        assert_contains(&run.stderr, reason);
    }
}
