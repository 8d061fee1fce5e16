//! Runs published Raft test vectors through `solve`, which uses the same Raft code as simulations.
//!
//! A vector asserts only the keys that its `then` has. A list for a role means any of them; each
//! message under `sends` must be among those sent; a text such as `<2` compares a number.

use serde_json::{Value, json};
use switchyard_solve::solve;

fn document(kind: &str) -> Value {
    let text = include_str!("../../../../../tests/oracles/raft.json");
    let mut documents = serde_json::Deserializer::from_str(text)
        .into_iter::<Value>()
        .map(|document| document.expect("a document"));
    documents.find(|document| document["kind"] == kind).expect("the file has this kind")
}

/// Returns each case of `kind` with its answer.
fn cases_with_answers(kind: &str) -> Vec<(Value, Value)> {
    let document = document(kind);
    let answers = solve(&document.to_string());
    let answers: Vec<Value> = serde_json::from_str(&answers.text).expect("answers are JSON");
    document["cases"].as_array().expect("cases are a list").iter().cloned().zip(answers).collect()
}

fn matches_expected(expected: &Value, actual: &Value) -> bool {
    let compared = |text: &str, number: u64| {
        let (sign, bound) = text.split_at(text.find(|c: char| c.is_ascii_digit())?);
        let bound: u64 = bound.parse().ok()?;
        match sign {
            "<" => Some(number < bound),
            "<=" => Some(number <= bound),
            ">" => Some(number > bound),
            ">=" => Some(number >= bound),
            _ => None,
        }
    };
    match (expected, actual) {
        (Value::Object(expected), Value::Object(actual)) => expected
            .iter()
            .all(|(key, value)| matches_expected(value, actual.get(key).unwrap_or(&Value::Null))),
        (Value::String(text), Value::Number(number)) => {
            number.as_u64().and_then(|number| compared(text, number)) == Some(true)
        }
        (expected, actual) => expected == actual,
    }
}

fn claim_holds(key: &str, expected: &Value, answer: &Value) -> bool {
    let sends = |wanted: &Value| {
        answer["sends"]
            .as_array()
            .expect("a list")
            .iter()
            .any(|sent| matches_expected(wanted, sent))
    };
    match (key, expected) {
        ("role", Value::Array(roles)) => roles.contains(&answer["role"]),
        ("sends", Value::Array(wanted)) => wanted.iter().all(sends),
        ("sendsNot", Value::Array(unwanted)) => !unwanted.iter().any(sends),
        _ => matches_expected(expected, &answer[key]),
    }
}

#[test]
fn raft_matches_the_published_vectors() {
    let cases = cases_with_answers("raft/vectors");
    assert_eq!(cases.len(), 35);
    for (case, answer) in cases {
        for (key, expected) in case["then"].as_object().unwrap() {
            assert!(
                claim_holds(key, expected, &answer),
                "{}: {key} should be {expected}\nswitchyard solve <<< '{}'\n{answer:#}",
                case["title"],
                json!({"kind": "raft/vectors", "cases": [case]}),
            );
        }
    }
}

#[test]
fn figure_7_is_repaired_and_quorums_are_counted() {
    for (case, answer) in cases_with_answers("raft/pairs") {
        assert!(matches_expected(&case["expect"], &answer), "{case}\n{answer}");
    }
    for (case, answer) in
        cases_with_answers("quorum/commit").into_iter().chain(cases_with_answers("quorum/vote"))
    {
        assert_eq!(case["want"], answer["want"], "{case}");
    }
}

/// A case needs a valid state and valid events.
#[test]
fn invalid_input_is_reported_with_its_path() {
    let initial = json!({"role": "follower", "term": 1, "log": [1]});
    for (change, path, message) in [
        (json!({"voters": null}), "voters", "missing: expected a list"),
        (json!({"self": 99}), "self", "expected a whole number from 0 to 15, not 99"),
        (json!({"given": {"role": "king", "term": 1}}), "given.role", "expected \"follower\""),
        (
            json!({"given": {"role": "follower", "term": 1, "commit": 3}}),
            "given.commit",
            "the log ends at 0",
        ),
        (
            json!({"given": {"role": "leader", "term": 1, "match": {"x": 1}}}),
            "given.match",
            "\"x\" is not a server",
        ),
        (json!({"when": [{"type": "Earthquake", "from": 2}]}), "when[0].type", "there is no event"),
        (
            json!({"when": [{"type": "AppendEntries", "from": 2, "term": 1}]}),
            "when[0].prevLogIndex",
            "missing",
        ),
        (json!({"options": {"preVote": 1}}), "options.preVote", "expected true or false"),
    ] {
        let mut case = json!({"self": 1, "voters": [1, 2, 3], "given": initial, "when": []});
        for (key, value) in change.as_object().unwrap() {
            case[key] = value.clone();
        }
        let answers = solve(&json!({"kind": "raft/vectors", "cases": [case]}).to_string());
        let error = &serde_json::from_str::<Value>(&answers.text).unwrap()[0]["error"];
        assert_eq!(error["path"], format!("cases[0].{path}"), "{error}");
        assert!(error["message"].as_str().unwrap().contains(message), "{error}");
    }

    let pair = json!({"leaderTerm": 3, "leaderLog": [1, 3], "followerLog": []});
    let answers = solve(&json!({"kind": "raft/pairs", "cases": [pair]}).to_string());
    assert!(answers.text.contains("expected terms before the leader's, 3"), "{}", answers.text);
}

/// Returns the answer for a leader whose log follows a snapshot of 5 entries. `extra_state` and
/// `events` are JSON fragments.
fn solve_leader_case(extra_state: &str, events: &str) -> Value {
    let case = format!(
        r#"{{"kind": "raft/vectors", "cases": [{{"self": 0, "voters": [0, 1, 2], "given": {{"term": 4, "role": "leader",
            "snapshot": {{"index": 5, "term": 2}}, "log": [2, 3], "commit": 5{extra_state}}}, "when": [{events}]}}]}}"#
    );
    let answers: Vec<Value> = serde_json::from_str(&solve(&case).text).expect("answers are JSON");
    answers[0].clone()
}

/// The Raft paper, section 7: "the leader must occasionally send snapshots to followers that lag
/// behind [...] when the leader has already discarded the next log entry that it needs to send".
#[test]
fn a_refusal_that_hints_below_the_snapshot_leads_to_the_snapshot() {
    for matched in [
        "",
        r#", "match": {"1": 0}"#,
        r#", "match": {"1": 2}"#,
        r#", "match": {"1": 5}"#,
        r#", "match": {"1": 7}"#,
    ] {
        let refusal = r#"{"type": "AppendEntriesReply", "from": 1, "term": 4, "success": false,
            "rejectHint": {"index": 2, "term": 1}}"#;
        let answer = solve_leader_case(matched, refusal);
        assert_eq!(answer["sends"][0]["type"], "InstallSnapshot", "{matched}: {answer}");
    }
}

#[test]
fn a_hint_counts_under_any_of_its_names_and_after_an_earlier_refusal() {
    let refusal = |hint: &str| {
        format!(r#"{{"type": "AppendEntriesReply", "from": 1, "term": 4, "success": false{hint}}}"#)
    };
    let hints = [
        r#", "rejectHint": 2"#,
        r#", "hint": {"index": 2}"#,
        r#", "hintIndex": 2, "hintTerm": 1"#,
        r#", "conflictIndex": 5"#,
        r#", "matchIndex": 2"#,
        r#", "last_log_index": 4"#,
    ];
    for events in
        hints.iter().flat_map(|hint| [refusal(hint), format!("{}, {}", refusal(""), refusal(hint))])
    {
        assert_eq!(
            solve_leader_case("", &events)["sends"][0]["type"],
            "InstallSnapshot",
            "{events}"
        );
    }
    assert_eq!(solve_leader_case("", &refusal(r#", "hint": 6"#))["sends"][0]["prevLogIndex"], 6);
}

/// Ongaro's dissertation, section 3.10: "If leadership transfer does not complete after about an
/// election timeout, the prior leader aborts the transfer and resumes accepting client requests."
#[test]
fn a_transfer_is_given_up_after_an_election_timeout() {
    let length = |events: &str| solve_leader_case("", events)["log"].as_array().map(Vec::len);
    let transfer = r#"{"type": "TransferLeader", "to": 1}"#;
    let request = r#"{"type": "ClientRequest"}"#;
    assert_eq!(length(&format!("{transfer}, {request}")), Some(2));
    assert_eq!(
        length(&format!(r#"{transfer}, {{"type": "ElectionTimeout"}}, {request}"#)),
        Some(3)
    );
}

#[test]
fn impossible_logs_are_answered_with_a_note() {
    let pair = |leader: &[u8], follower: &[u8]| {
        let case = json!({"leaderTerm": 6, "leaderLog": leader, "followerLog": follower});
        json!({"kind": "raft/pairs", "cases": [case]})
    };
    let vector = |log: &[u8], events: &[Value]| {
        let snapshot = json!({"index": 5, "term": 2});
        let given = json!({"role": "follower", "term": 3, "snapshot": snapshot, "log": log});
        let case = json!({"self": 1, "voters": [1, 2, 3], "given": given, "when": events});
        json!({"kind": "raft/vectors", "cases": [case]})
    };
    let append = [json!({"type": "AppendEntries", "from": 2, "term": 3,
        "prevLogIndex": 5, "prevLogTerm": 2, "entries": [3]})];
    let note = |document: Value| {
        serde_json::from_str::<Value>(&solve(&document.to_string()).text).unwrap()[0]["notes"][0]
            .clone()
    };

    for (document, key, reason) in [
        (pair(&[1, 2, 4, 4], &[1, 3, 4]), "followerLog", "term 4 at index 3 but differ before it"),
        (pair(&[2, 1], &[]), "leaderLog", "entry 2 of leaderLog has a lower term"),
        (pair(&[1], &[0]), "followerLog", "has term 0"),
        (vector(&[1], &[]), "given", "entry 6 of given.log has a lower term"),
        (vector(&[4], &[]), "given", "only in term 3"),
        (vector(&[2, 3], &append), "when", "two leaders"),
    ] {
        let note = note(document);
        assert_eq!(note["path"], format!("cases[0].{key}"));
        assert!(note["reason"].as_str().unwrap().contains(reason), "{note}");
    }
    assert_eq!(note(pair(&[1, 2, 4], &[1, 3, 3])), Value::Null);
    assert_eq!(note(vector(&[2, 2], &append)), Value::Null);
}
