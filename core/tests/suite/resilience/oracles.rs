//! Checks the solver's resilience exercises against answers from independent sources.

use super::solve_case;
use serde_json::{Value, json};

fn cases() -> Vec<(String, Value)> {
    let documents = serde_json::Deserializer::from_str(include_str!(
        "../../../../tests/oracles/resilience.json"
    ))
    .into_iter::<Value>();
    let document_cases = |document: Value| {
        document["cases"]
            .as_array()
            .unwrap()
            .iter()
            .map(|case| (document["kind"].as_str().unwrap().to_owned(), case.clone()))
            .collect::<Vec<_>>()
    };
    documents.map(Result::unwrap).flat_map(document_cases).collect()
}

fn is_equal(expected: &Value, actual: &Value, tolerance: f64) -> bool {
    match (expected, actual) {
        (Value::Array(a), Value::Array(b)) => {
            a.len() == b.len() && a.iter().zip(b).all(|(a, b)| is_equal(a, b, tolerance))
        }
        (Value::Object(a), Value::Object(b)) => {
            a.len() == b.len()
                && a.iter().all(|(key, a)| b.get(key).is_some_and(|b| is_equal(a, b, tolerance)))
        }
        (Value::Number(a), Value::Number(b)) if a.is_f64() => {
            (a.as_f64().unwrap() - b.as_f64().unwrap()).abs() <= tolerance
        }
        _ => expected == actual,
    }
}

#[test]
fn every_case_has_its_answer() {
    assert_eq!(cases().len(), 187);
    for (kind, mut case) in cases() {
        let expected_answer = case["then"].take();
        let answer = solve_case(&kind, &case);
        for (key, expected) in expected_answer.as_object().unwrap() {
            // The failure detection answers are published to only four decimals.
            let tolerance = if kind.starts_with("failure_detection") && key != "availability" {
                6e-5
            } else {
                1e-6
            };
            assert!(
                is_equal(expected, &answer[key], tolerance),
                "{kind} {case}: {key} is not {expected} in {answer}"
            );
        }
    }
}

/// Returns the JSON pointer of every value inside `value`, visiting only the first two entries of
/// each array.
fn json_pointers(value: &Value, path: &str) -> Vec<String> {
    let inner: Vec<_> = match value {
        Value::Object(map) => {
            map.iter().map(|(key, value)| (format!("{path}/{key}"), value)).collect()
        }
        Value::Array(list) => list
            .iter()
            .take(2)
            .enumerate()
            .map(|(index, value)| (format!("{path}/{index}"), value))
            .collect(),
        _ => Vec::new(),
    };
    inner
        .into_iter()
        .flat_map(|(path, value)| json_pointers(value, &path).into_iter().chain([path]))
        .collect()
}

#[test]
fn unusual_value_anywhere_yields_an_answer_or_an_error_with_a_path() {
    for (kind, mut case) in cases() {
        case["then"].take();
        for pointer in json_pointers(&case, "") {
            for unusual_value in
                [json!(0), json!(-1), json!(1e12), json!(1e300), json!("x"), json!([])]
            {
                let mut case = case.clone();
                *case.pointer_mut(&pointer).unwrap() = unusual_value;
                let error = solve_case(&kind, &case)["error"].take();
                assert!(
                    error.is_null() || error["path"].as_str().unwrap().starts_with("cases[0]"),
                    "{case}: {error}"
                );
            }
        }
    }
}
