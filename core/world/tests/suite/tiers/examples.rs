//! Runs the worked examples in the YAML files beside this one.

use super::run;
use serde::Deserialize;
use serde_json::{Map, Value};
use std::collections::BTreeMap;

/// The largest accepted error. Shared processors round times to microseconds.
const TOLERANCE: f64 = 5e-6;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ExampleFile {
    /// The scenario that each example changes.
    base: Value,
    /// The examples, keyed by the rule that each shows.
    examples: BTreeMap<String, Example>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Example {
    /// Values keyed by dotted path, as in the `--set` option.
    #[serde(default)]
    set: Map<String, Value>,
    /// The exact value of each metric. Times are in seconds.
    expect: BTreeMap<String, f64>,
}

fn assert_examples(text: &str) {
    let file: ExampleFile = switchyard_scenario::from_text(text).unwrap();
    let mut failures = Vec::new();
    for (rule, Example { set, expect }) in &file.examples {
        let values: Vec<_> = set.values().map(Value::to_string).collect();
        let overrides: Vec<_> =
            set.keys().zip(&values).map(|(path, value)| (path.as_str(), value.as_str())).collect();
        let metric = run(&file.base.to_string(), &overrides);
        for (name, expected) in expect {
            let actual = metric(name);
            if actual.is_nan() || (actual - expected).abs() > TOLERANCE {
                failures.push(format!("{rule}: {name} is {actual}, not {expected}"));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn calls_travel_between_replicas_and_meet_their_faults() {
    assert_examples(include_str!("calls.yaml"));
}

#[test]
fn threads_pools_and_policies_limit_their_own_tier() {
    assert_examples(include_str!("limits.yaml"));
}

#[test]
fn caches_store_expire_and_lose_their_keys() {
    assert_examples(include_str!("caches.yaml"));
}

#[test]
fn services_scale_with_what_their_replicas_do() {
    assert_examples(include_str!("scaling.yaml"));
}

#[test]
fn thread_pools_share_a_node_and_meet_its_faults() {
    assert_examples(include_str!("pools.yaml"));
}

#[test]
fn containers_limit_their_threads_and_return_from_zero() {
    assert_examples(include_str!("containers.yaml"));
}

#[test]
fn routes_follow_members_policies_and_leaders() {
    assert_examples(include_str!("routing.yaml"));
}
