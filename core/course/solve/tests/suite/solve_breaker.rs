//! Cases about a circuit breaker, whose rules and calls are given in words.

use serde_json::{Value, json};
use switchyard_solve::solve;

fn answer(rule: &str, calls: &[&str]) -> Value {
    let case = json!({"config": {"ready_to_trip": rule}, "calls": calls});
    let document = json!({"kind": "failure_detection/circuit_breaker", "cases": [case]});
    serde_json::from_str::<Value>(&solve(&document.to_string()).text).unwrap()[0].take()
}

#[test]
fn a_rule_opens_the_breaker_exactly_when_it_holds() {
    type Predicate = fn(u32, u32) -> bool;
    let rules: [(&str, Predicate); 4] = [
        ("failure ratio > 0.6", |requests, failures| 10 * failures > 6 * requests),
        ("requests >= 4 and failure ratio > 0.5", |requests, failures| {
            requests >= 4 && 2 * failures > requests
        }),
        ("failureRatio >= 0.5 && counts.Requests > 3", |requests, failures| {
            requests > 3 && 2 * failures >= requests
        }),
        ("consecutive failures >= 3", |_, failures| failures >= 3),
    ];
    for (rule, holds) in rules {
        for successes in 0..6 {
            for failures in 1..6 {
                let calls = [format!("succeed x{successes}"), format!("fail x{failures}")];
                let is_open = answer(rule, &[&calls[0], &calls[1]])["states"][1] == "open";
                assert_eq!(is_open, holds(successes + failures, failures), "{rule} {calls:?}");
            }
        }
    }
}

#[test]
fn a_remark_changes_neither_a_rule_nor_a_count() {
    for (rule, calls) in [
        ("consecutive failures > 5, the default", "fail (x6, trips)"),
        ("consecutive failures > 5 (default, see README)", "fail (6 times, quickly)"),
        ("(consecutive failures > 5)", "fail x6 -> open"),
        ("consecutive failures > 5", "fail x6 at once"),
        ("consecutive failures > 5", "fail (6 times in a row)"),
    ] {
        assert_eq!(answer(rule, &[calls])["states"][0], "open", "{rule} {calls}");
    }
}

#[test]
fn a_timeout_of_0_is_a_minute() {
    let calls = ["fail x6", "advance 1 s", "advance 60 s"];
    let case = json!({"config": {"timeout": 0}, "calls": calls});
    let document = json!({"kind": "failure_detection/circuit_breaker", "cases": [case]});
    let text = solve(&document.to_string()).text;
    assert!(text.contains(r#""states":["open","open","half-open"]"#), "{text}");
}

#[test]
fn a_text_is_understood_or_refused() {
    let default = "consecutive failures > 5";
    for calls in ["fail x 6", "fail 6 times", "fail (x6)", "fail x6 (1 more than 5)"] {
        assert_eq!(answer(default, &[calls])["states"][0], "open", "{calls}");
    }
    for (rule, calls) in [
        ("total failures > 2", "fail"),
        ("requests > 3 or failure ratio > 0.5", "fail"),
        (default, "fail twice"),
        (default, "succeed x2 and fail x3"),
    ] {
        assert!(answer(rule, &[calls])["error"].is_object(), "{rule} {calls}");
    }
}
