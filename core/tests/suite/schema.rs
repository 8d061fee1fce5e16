//! Tests that the JSON Schema accepts the same scenarios as the parser. It has its own small
//! validator, because complete validator crates take minutes to build. The validator ignores
//! `format` and `pattern`, and panics on keywords that it does not know.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "schema")]

use serde_json::{Value, json};
use switchyard::builtin::SCENARIOS;
use switchyard::scenario::{Scenario, schema};

/// Validates `value`, located at `path`, against `schema`. Returns the first mismatch as an error.
fn check(root: &Value, schema: &Value, value: &Value, path: &str) -> Result<(), String> {
    let Value::Object(rules) = schema else {
        return if schema == &json!(true) { Ok(()) } else { Err(path.to_owned()) };
    };

    for (rule, constraint) in rules {
        let validate = |schema: &Value| check(root, schema, value, path);
        let met = match rule.as_str() {
            "$schema" | "$defs" | "title" | "description" | "default" | "format" | "pattern" => {
                true
            }
            "$ref" => {
                let target = constraint
                    .as_str()
                    .and_then(|reference| root.pointer(reference.trim_start_matches('#')));
                validate(target.expect("each reference has a target"))?;
                true
            }
            "const" => value == constraint,
            "enum" => items(constraint).contains(value),
            "anyOf" => items(constraint).iter().any(|schema| validate(schema).is_ok()),
            "oneOf" => {
                items(constraint).iter().filter(|schema| validate(schema).is_ok()).count() == 1
            }
            "type" => constraint.as_array().map_or_else(
                || has_type(value, constraint),
                |kinds| kinds.iter().any(|kind| has_type(value, kind)),
            ),
            "minimum" => {
                value.as_f64().is_none_or(|value| value >= constraint.as_f64().expect("a number"))
            }
            "maximum" => {
                value.as_f64().is_none_or(|value| value <= constraint.as_f64().expect("a number"))
            }
            "minItems" => value
                .as_array()
                .is_none_or(|list| list.len() as u64 >= constraint.as_u64().expect("a number")),
            "maxItems" => value
                .as_array()
                .is_none_or(|list| list.len() as u64 <= constraint.as_u64().expect("a number")),
            "required" => value.as_object().is_none_or(|map| {
                items(constraint).iter().all(|key| map.contains_key(key.as_str().expect("a key")))
            }),
            "items" => {
                for (index, item) in value.as_array().into_iter().flatten().enumerate() {
                    check(root, constraint, item, &format!("{path}/{index}"))?;
                }
                true
            }
            "minLength" => value
                .as_str()
                .is_none_or(|text| Some(text.chars().count() as u64) >= constraint.as_u64()),
            "maxLength" => value
                .as_str()
                .is_none_or(|text| Some(text.chars().count() as u64) <= constraint.as_u64()),
            "properties" => {
                for (key, schema) in constraint.as_object().expect("a map") {
                    if let Some(inner) = value.get(key) {
                        check(root, schema, inner, &format!("{path}/{key}"))?;
                    }
                }
                true
            }
            "additionalProperties" => {
                let is_declared = |key: &str| {
                    rules.get("properties").is_some_and(|properties| properties.get(key).is_some())
                };
                for (key, inner) in
                    value.as_object().into_iter().flatten().filter(|(key, _)| !is_declared(key))
                {
                    match constraint {
                        Value::Bool(false) => return Err(format!("{path}: {key} is not known")),
                        schema => check(root, schema, inner, &format!("{path}/{key}"))?,
                    }
                }
                true
            }
            other => panic!("the schema uses {other:?}, which this validator does not know"),
        };
        if !met {
            return Err(format!("{path}: {value} does not meet {rule} {constraint}"));
        }
    }
    Ok(())
}

fn items(array: &Value) -> &Vec<Value> {
    array.as_array().expect("a list")
}

fn has_type(value: &Value, kind: &Value) -> bool {
    match kind.as_str().expect("a kind") {
        "object" => value.is_object(),
        "array" => value.is_array(),
        "string" => value.is_string(),
        "number" => value.is_number(),
        "integer" => value.is_i64() || value.is_u64(),
        "boolean" => value.is_boolean(),
        "null" => value.is_null(),
        other => panic!("there is no kind {other}"),
    }
}

#[test]
fn schema_accepts_every_builtin_scenario() {
    let schema = schema();
    for (key, text) in SCENARIOS {
        let json = serde_json::to_value(Scenario::parse(text).expect("the scenario is valid"))
            .expect("plain data");
        assert_eq!(check(&schema, &schema, &json, ""), Ok(()), "{key}");
    }
}

#[test]
fn schema_and_parser_accept_the_same_scenarios() {
    let schema = schema();
    let node = |rest: &str| format!(r#"{{"version": 1, "nodes": [{{}}]{rest}}}"#);
    for (json, is_valid) in [
        (node(""), true),
        (node(r#", "until": 3, "policies": {"queue": {"round_robin": {"quantum": 0.5}}}"#), true),
        (
            node(
                r#", "policies": {"queue": {"priority": null}}, "script": [{"at": 1, "crash": "w1"}]"#,
            ),
            true,
        ),
        (r#"{"version": 2, "nodes": [{}]}"#.to_owned(), false),
        (r#"{"version": 1}"#.to_owned(), false),
        (node(r#", "nodez": 3"#), false),
        (node(r#", "seed": -1"#), false),
        (node(r#", "policies": {"queue": "fifo"}"#), false),
        (node(r#", "policies": {"queue": {"fcfs": {"quantum": 1}}}"#), false),
        (
            node(
                r#", "until": 9, "control": "raft", "script": [{"at": 1, "crash": "n3"}, {"at": 2, "heal": "all"}]"#,
            ),
            true,
        ),
        (node(r#", "until": 9, "control": {"raft": {"nodes": 5, "pre_vote": false}}"#), true),
        (node(r#", "until": 9, "control": {"raft": {"nodes": 10}}"#), false),
        (
            node(
                r#", "until": 9, "control": "raft", "script": [{"at": 1, "partition": [["n1"], ["n2", "gateway", "w1"]]}]"#,
            ),
            true,
        ),
        (
            node(
                r#", "until": 9, "services": [{"name": "db", "image": {"name": "x", "size": 3}, "health": {"retries": 2}},
                {"name": "web", "image": "y", "depends_on": {"db": "healthy"}, "update": {"surge": "50%", "unavailable": 0}}],
                "script": [{"at": 1, "update": {"service": "web", "image": "z"}}, {"at": 2, "down": "all"}]"#,
            ),
            true,
        ),
        (
            node(
                r#", "until": 9, "services": [{"name": "db", "startup": {"delay": 0}, "liveness": {"start_interval": "1s"},
                "readiness": {"successes": 2}, "health": {"unhealthy": "mark"}, "restart": {"first": 0},
                "eviction_delay": "never", "preempts": false, "placed_on": ["w1"]}, {"name": "agent", "kind": "daemon",
                "eviction_delay": 300, "requests": {"extended": {"nvidia.com/gpu": 1}}}]"#,
            ),
            true,
        ),
        (node(r#", "until": 9, "services": [{"name": "db", "eviction_delay": true}]"#), false),
        (node(r#", "until": 9, "services": [{"image": "y"}]"#), false),
        (node(r#", "until": 9, "services": [{"name": "db", "kind": "task"}]"#), false),
        (node(r#", "until": 9, "services": [{"name": "db", "image": 3}]"#), false),
        (node(r#", "script": [{"crash": "w1"}]"#), false),
        (node(r#", "script": [{"at": 1}]"#), false),
        (node(r#", "script": [{"at": 1, "crash": "w1", "pause": "w1"}]"#), false),
    ] {
        let value = serde_json::from_str(&json).expect("the text is JSON");
        let checked = check(&schema, &schema, &value, "");
        assert_eq!(checked.is_ok(), is_valid, "{json} {checked:?}");
        assert_eq!(Scenario::parse(&json).is_ok(), is_valid, "{json}");
    }
}
