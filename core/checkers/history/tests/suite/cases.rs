//! Tests of the exercise solvers: edge cases, and published cases in the format of
//! `switchyard solve`, with the expected answer under `then`.

use serde_json::{Value, json};
use switchyard_history::cases::{kinds, solve};

/// Returns the published cases, as one JSON document for each kind of exercise.
fn documents() -> Vec<Value> {
    let documents = serde_json::Deserializer::from_str(include_str!(
        "../../../../../tests/oracles/history.json"
    ))
    .into_iter();
    documents.map(|document| document.expect("a document")).collect()
}

#[test]
fn every_published_case_gets_its_answer() {
    let documents = documents();
    assert!(kinds().eq(documents.iter().map(|document| document["kind"].as_str().unwrap())));
    for document in &documents {
        for case in document["cases"].as_array().unwrap() {
            assert_eq!(
                solve(document["kind"].as_str().unwrap(), case).as_ref(),
                Ok(&case["then"]),
                "{}",
                case["id"]
            );
        }
    }
}

#[test]
fn rules_hold_beyond_the_published_cases() {
    let cases = [
        (
            "history/check",
            r#"{"model": "kv", "init": "", "events": [[0, "call", "put", ["x", "a"]], [0, "ret", null],
                [0, "call", "append", ["x", "b"]], [1, "call", "get", "y"], [1, "ret", ""], [1, "call", "get", "x"], [1, "ret", "ab"]]}"#,
            r#"{"linearizable": true, "sequential": true}"#,
        ),
        (
            "history/check",
            r#"{"model": "cas-register", "init": 0, "events": [[0, "call", "cas", [0, 1]], [0, "ret", false]]}"#,
            r#"{"linearizable": false, "sequential": false}"#,
        ),
        (
            "history/check",
            r#"{"model": "queue", "init": [], "events": [[0, "call", "enqueue", 1], [0, "ret", null],
                [1, "call", "enqueue", 2], [1, "ret", null], [2, "call", "dequeue", null], [2, "ret", 2]]}"#,
            r#"{"linearizable": false, "sequential": true}"#,
        ),
        (
            "history/staleness",
            r#"{"writes": [["a", 0, 10], ["b", 10, 20], ["c", 20, 30]], "reads": [[50, "a"], [20, "a"], [15, "c"]]}"#,
            r#"{"versions": [2, 0, 0], "behindMs": [30, 0, 0]}"#,
        ),
        (
            "lock/script",
            r#"{"ttlMs": 10, "fencing": true, "steps": [[0, "a", "acquire"], [10, "b", "acquire"], [11, "a", "write"],
                [12, "a", "release"], [13, "b", "release"], [13, "a", "acquire"]]}"#,
            r#"{"results": [1, 2, true, false, true, 3]}"#,
        ),
        (
            "zookeeper/script",
            r#"{"steps": [["a", "create", "/p/x"], ["a", "create", "/p"], ["a", "create", "/p"], ["a", "create", "/p/e", ["ephemeral"]],
                ["a", "create", "/p/e/x"], ["b", "delete", "/p"], ["b", "children", "/p"], ["c", "get", "/p/e"], ["a", "get", "/p/e"], ["a", "close"]]}"#,
            r#"{"results": ["NoNode", "/p", "NodeExists", "/p/e", "NoChildrenForEphemerals", "NotEmpty", ["e"], 0, 0, "ok"],
                "events": [["c", "NodeDeleted", "/p/e"], ["b", "NodeChildrenChanged", "/p"]]}"#,
        ),
        (
            "etcd/script",
            r#"{"steps": [["put", "x", "0"], ["delete", "x"], ["grant", 7], ["put", "x", "1", 7], ["put", "x", "2"], ["expire", 7], ["put", "y", "1", 7]]}"#,
            r#"{"results": [2, 3, 3, 4, 5, 5, 5], "keys": {"x": {"value": "2", "createRevision": 4, "modRevision": 5, "version": 2}}}"#,
        ),
    ];

    for (kind, case, answer) in cases {
        assert_eq!(
            solve(kind, &serde_json::from_str(case).unwrap()),
            Ok(serde_json::from_str(answer).unwrap()),
            "{case}"
        );
    }
}

#[test]
fn an_error_has_its_path() {
    for (kind, case, path, message) in [
        ("history/check", json!({"model": "set"}), "events", "missing: expected a list"),
        (
            "history/check",
            json!({"model": "set", "events": [[0, "ret", 1]]}),
            "events[0]",
            "client 0 gets an answer, and has no call open",
        ),
        (
            "history/check",
            json!({"model": "set", "events": [[0, "call", "add", 1], [1, "call", "pop", null]]}),
            "events[1]",
            "the model set cannot take this pop",
        ),
        (
            "history/causal",
            json!({"processes": [[["write", "x", 1]], [["write", "x", 1]]]}),
            "processes[1][0]",
            "1 is written twice: expected a different value for each write",
        ),
        (
            "store/quorum",
            json!({"nodes": ["a"], "r": 2}),
            "r",
            "expected a whole number from 1 to 1, not 2",
        ),
    ] {
        let problem = solve(kind, &case).unwrap_err();
        assert_eq!(&*problem.path, path);
        assert_eq!(&*problem.message, message);
    }
}

/// Returns the JSON pointers of `value` and of everything nested in it, except `then` fields.
fn json_pointers(value: &Value, pointer: &str) -> Vec<String> {
    let inner: Vec<_> = match value {
        Value::Array(items) => {
            items.iter().enumerate().map(|(index, item)| (index.to_string(), item)).collect()
        }
        Value::Object(fields) => fields
            .iter()
            .filter(|(key, _)| *key != "then")
            .map(|(key, field)| (key.clone(), field))
            .collect(),
        _ => Vec::new(),
    };
    inner
        .into_iter()
        .flat_map(|(key, item)| json_pointers(item, &format!("{pointer}/{key}")))
        .chain([pointer.to_owned()])
        .collect()
}

#[test]
fn a_case_with_any_part_replaced_is_answered_or_refused() {
    let mut refused = 0;
    for document in documents() {
        for case in document["cases"].as_array().unwrap() {
            for pointer in json_pointers(case, "") {
                for replacement in
                    [json!(null), json!(1), json!(i64::MIN), json!("/"), json!([]), json!({})]
                {
                    let mut changed = case.clone();
                    *changed.pointer_mut(&pointer).unwrap() = replacement;
                    refused +=
                        usize::from(solve(document["kind"].as_str().unwrap(), &changed).is_err());
                }
            }
        }
    }
    assert!(refused > 5_000, "{refused}");
}
