//! The fields of the schema, each with values of its type.
//!
//! A type that several fields share, such as a distribution, is opened where it first occurs. Elsewhere it is one field.

use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// Shared types whose parts mean something else in each place.
const REOPENED: [&str; 4] = ["Amounts", "Health", "Pace", "PacePolicy"];
const SECONDS: [f64; 7] = [0.7, 0.05, 0.12, 3.0, 0.0, 0.004, 40.0];
const REALS: [f64; 6] = [0.4, 2.0, 0.9, 0.02, 30.0, 0.0];
const INTEGERS: [i64; 6] = [2, 1, 5, 0, 50, 1_000];

#[derive(Clone, Debug, Default)]
pub struct Field {
    /// As for `--set`; of a list, the first item stands for all.
    pub path: String,
    /// The depths of the keys that exclude their siblings, such as a policy's.
    pub choices: Vec<usize>,
    pub values: Vec<Value>,
    /// The name of its type, if that is opened elsewhere.
    pub shared: Option<String>,
}

impl Field {
    pub fn keys(&self) -> impl Iterator<Item = &str> {
        self.path.split('.').filter(|key| !key.is_empty())
    }

    /// True when it is the field at `path`, or a part of that.
    pub fn is_within(&self, path: &str) -> bool {
        is_within(&self.path, path)
    }

    pub fn overlaps(&self, path: &str) -> bool {
        self.is_within(path) || is_within(path, &self.path)
    }

    /// The number of its keys, without the last if that is a choice: setting it replaces what stands there.
    pub fn depth(&self) -> usize {
        let depth = self.keys().count();
        if self.choices.contains(&(depth - 1)) { depth - 1 } else { depth }
    }

    /// True when `scenario` has neither this field nor another choice in its place.
    pub fn is_unset_in(&self, scenario: &Value) -> bool {
        scenario.pointer(&self.keys().take(self.depth()).flat_map(|key| ["/", key]).collect::<String>()).is_none()
    }

    fn child(&self, key: &str, is_choice: bool) -> Self {
        let choices = self.choices.iter().copied().chain(is_choice.then(|| self.keys().count())).collect();
        Self { path: self.keys().chain([key]).collect::<Vec<_>>().join("."), choices, ..Self::default() }
    }
}

fn is_within(inner: &str, outer: &str) -> bool {
    inner.strip_prefix(outer).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

struct Walk<'a> {
    root: &'a Value,
    opened: BTreeSet<&'a str>,
    /// Breadth first, so that a type is opened at its shortest path.
    queue: VecDeque<(Field, &'a Value)>,
}

/// In the order of their paths.
pub fn all() -> Vec<Field> {
    let root = switchyard::scenario::schema();
    let mut walk = Walk { root: &root, opened: BTreeSet::new(), queue: [(Field::default(), &root)].into() };
    let mut all = BTreeMap::new();
    while let Some((mut field, schema)) = walk.queue.pop_front() {
        let known = walk.queue.len();
        walk.describe(&mut field, schema, false);
        if !field.values.is_empty() || walk.queue.len() == known {
            all.entry(field.path.clone()).or_insert(field);
        }
    }
    all.into_values().collect()
}

impl<'a> Walk<'a> {
    /// Gives `field` the values that `schema` allows, and queues its parts.
    fn describe(&mut self, field: &mut Field, schema: &'a Value, is_choice: bool) {
        if let Some(name) = schema["$ref"].as_str().and_then(|target| target.strip_prefix("#/$defs/")) {
            let target = &self.root["$defs"][name];
            match name {
                "Duration" | "Time" => field.values.extend(SECONDS.map(Value::from)),
                _ if !has_parts(target) || REOPENED.contains(&name) || self.opened.insert(name) => {
                    self.describe(field, target, false)
                }
                _ => field.shared = Some(name.to_owned()),
            }
        }
        for (keyword, is_choice) in [("anyOf", false), ("oneOf", true)] {
            for way in schema[keyword].as_array().into_iter().flatten() {
                // A policy's bare key says no more than the key with its parameters. A stack is tried with 1 policy.
                let is_bare_key = is_choice && way["enum"].is_array() && has_parts(schema);
                let is_stack = way["items"]["$ref"].as_str().is_some_and(|name| name.ends_with("_policy"));
                if !is_bare_key && !is_stack {
                    self.describe(field, way, is_choice);
                }
            }
        }
        for (key, part) in schema["properties"].as_object().into_iter().flatten() {
            self.queue.push_back((field.child(key, is_choice && key != "at"), part));
        }
        if schema["items"].is_object() {
            let mut item = field.child("0", false);
            let known = self.queue.len();
            self.describe(&mut item, &schema["items"], false);
            field.values.extend(item.values.iter().map(|value| json!([value])));
            field.shared = item.shared.filter(|_| self.queue.len() == known).map(|name| name + "[]");
        }
        field.values.extend(plain_values(schema));
    }
}

fn has_parts(schema: &Value) -> bool {
    let ways = ["anyOf", "oneOf"].into_iter().filter_map(|keyword| schema[keyword].as_array());
    schema["properties"].is_object() || ways.flatten().any(has_parts)
}

fn plain_values(schema: &Value) -> Vec<Value> {
    if let Some(words) = schema["enum"].as_array() {
        return words.clone();
    }
    if let Some(word) = schema.get("const") {
        return vec![word.clone()];
    }
    let is =
        |kind: &str| schema["type"] == kind || schema["type"].as_array().is_some_and(|all| all.contains(&kind.into()));
    let min = schema["minimum"].as_f64().unwrap_or(f64::MIN);
    let max = schema["maximum"].as_f64().unwrap_or(f64::MAX);
    if is("boolean") {
        vec![true.into(), false.into()]
    } else if is("integer") {
        INTEGERS.map(|number| number.clamp(min as i64, max as i64).into()).into()
    } else if is("number") {
        REALS.map(|number| number.clamp(min, max).into()).into()
    } else if is("object") && is("null") && schema["properties"].is_object() {
        // A policy with its default parameters.
        vec![json!({})]
    } else {
        Vec::new()
    }
}
