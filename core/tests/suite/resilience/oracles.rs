//! The exercises, against answers from elsewhere.

use super::solve;
use serde_json::{Value, json};

fn cases() -> Vec<(String, Value)> {
    let documents = serde_json::Deserializer::from_str(include_str!("../../../../tests/oracles/resilience.json"))
        .into_iter::<Value>();
    let of = |document: Value| {
        document["cases"]
            .as_array()
            .unwrap()
            .iter()
            .map(|case| (document["kind"].as_str().unwrap().to_owned(), case.clone()))
            .collect::<Vec<_>>()
    };
    documents.map(Result::unwrap).flat_map(of).collect()
}

fn is_equal(expected: &Value, seen: &Value, slack: f64) -> bool {
    match (expected, seen) {
        (Value::Array(a), Value::Array(b)) => a.len() == b.len() && a.iter().zip(b).all(|(a, b)| is_equal(a, b, slack)),
        (Value::Object(a), Value::Object(b)) => {
            a.len() == b.len() && a.iter().all(|(key, a)| b.get(key).is_some_and(|b| is_equal(a, b, slack)))
        }
        (Value::Number(a), Value::Number(b)) if a.is_f64() => {
            (a.as_f64().unwrap() - b.as_f64().unwrap()).abs() <= slack
        }
        _ => expected == seen,
    }
}

#[test]
fn every_case_has_its_answer() {
    assert_eq!(cases().len(), 187);
    for (kind, mut case) in cases() {
        let then = case["then"].take();
        let answer = solve(&kind, &case);
        for (key, expected) in then.as_object().unwrap() {
            // Those answers are published to four decimals.
            let slack = if kind.starts_with("failure_detection") && key != "availability" { 6e-5 } else { 1e-6 };
            assert!(is_equal(expected, &answer[key], slack), "{kind} {case}: {key} is not {expected} in {answer}");
        }
    }
}

/// The pointer of every value in a case, of lists only the first two entries.
fn places(value: &Value, path: &str) -> Vec<String> {
    let inner: Vec<_> = match value {
        Value::Object(map) => map.iter().map(|(key, value)| (format!("{path}/{key}"), value)).collect(),
        Value::Array(list) => {
            list.iter().take(2).enumerate().map(|(place, value)| (format!("{path}/{place}"), value)).collect()
        }
        _ => Vec::new(),
    };
    inner.into_iter().flat_map(|(path, value)| places(value, &path).into_iter().chain([path])).collect()
}

#[test]
fn an_odd_value_anywhere_gets_an_answer_or_an_error_with_its_place() {
    for (kind, mut case) in cases() {
        case["then"].take();
        for place in places(&case, "") {
            for odd in [json!(0), json!(-1), json!(1e12), json!(1e300), json!("x"), json!([])] {
                let mut case = case.clone();
                *case.pointer_mut(&place).unwrap() = odd;
                let error = solve(&kind, &case)["error"].take();
                assert!(error.is_null() || error["path"].as_str().unwrap().starts_with("cases[0]"), "{case}: {error}");
            }
        }
    }
}
