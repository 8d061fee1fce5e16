//! The fields of the scenario's JSON schema, each with sample values of its type.
//!
//! A type that several fields share, such as a distribution, is expanded into its own fields where
//! it first occurs. Elsewhere it counts as one field.

use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// Shared types that are expanded at every use, because their fields mean something different each
/// time.
const ALWAYS_EXPANDED: [&str; 4] = ["Amounts", "Health", "Pace", "PacePolicy"];
/// Keys that refer to an earlier item of their list, and are therefore tried on the second item.
const SECOND_ITEM_KEYS: [&str; 2] = ["on_miss", "ramp"];
const SECONDS: [f64; 7] = [0.7, 0.05, 0.12, 3.0, 0.0, 0.004, 40.0];
const REALS: [f64; 6] = [0.4, 2.0, 0.9, 0.02, 30.0, 0.0];
const INTEGERS: [i64; 6] = [2, 1, 5, 0, 50, 1_000];

#[derive(Clone, Debug, Default)]
pub struct Field {
    /// The dotted path, in the syntax of the `--set` option. The first item of a list represents
    /// all items.
    pub path: String,
    /// The depths of the keys that exclude their siblings, such as the key that names the chosen
    /// policy.
    pub exclusive_key_depths: Vec<usize>,
    /// The sample values to try.
    pub values: Vec<Value>,
    /// The name of the field's type, if that type is expanded elsewhere.
    pub shared_type: Option<String>,
}

impl Field {
    pub fn keys(&self) -> impl Iterator<Item = &str> {
        self.path.split('.').filter(|key| !key.is_empty())
    }

    /// Returns whether this is the field at `path` or is nested in it.
    pub fn is_within(&self, path: &str) -> bool {
        is_within(&self.path, path)
    }

    pub fn overlaps(&self, path: &str) -> bool {
        self.is_within(path) || is_within(path, &self.path)
    }

    /// Returns the number of keys in the path. A final key that excludes its siblings is not
    /// counted, because setting it replaces its parent's value.
    pub fn depth(&self) -> usize {
        let depth = self.keys().count();
        if self.exclusive_key_depths.contains(&(depth - 1)) { depth - 1 } else { depth }
    }

    /// Returns whether `scenario` has neither this field nor an alternative to it.
    pub fn is_unset_in(&self, scenario: &Value) -> bool {
        scenario
            .pointer(&self.keys().take(self.depth()).flat_map(|key| ["/", key]).collect::<String>())
            .is_none()
    }

    fn child(&self, key: &str, is_choice: bool) -> Self {
        let choices = self
            .exclusive_key_depths
            .iter()
            .copied()
            .chain(is_choice.then(|| self.keys().count()))
            .collect();
        let mut keys: Vec<_> = self.keys().collect();
        if SECOND_ITEM_KEYS.contains(&key) && keys.pop_if(|last| *last == "0").is_some() {
            keys.push("1");
        }
        keys.push(key);
        Self { path: keys.join("."), exclusive_key_depths: choices, ..Self::default() }
    }
}

fn is_within(inner: &str, outer: &str) -> bool {
    inner.strip_prefix(outer).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

struct Walk<'a> {
    root: &'a Value,
    expanded: BTreeSet<&'a str>,
    /// The fields still to visit. The walk is breadth-first, so that a type is expanded at its
    /// shortest path.
    queue: VecDeque<(Field, &'a Value)>,
}

/// Returns all fields of the schema, sorted by path.
pub fn all() -> Vec<Field> {
    let root = switchyard::scenario::schema();
    let mut walk =
        Walk { root: &root, expanded: BTreeSet::new(), queue: [(Field::default(), &root)].into() };
    let mut by_path = BTreeMap::new();
    while let Some((mut field, schema)) = walk.queue.pop_front() {
        let queued_before = walk.queue.len();
        walk.visit_schema(&mut field, schema, false);
        if !field.values.is_empty() || walk.queue.len() == queued_before {
            by_path.entry(field.path.clone()).or_insert(field);
        }
    }
    by_path.into_values().collect()
}

impl<'a> Walk<'a> {
    /// Adds sample values that `schema` allows to `field`, and queues its nested fields.
    fn visit_schema(&mut self, field: &mut Field, schema: &'a Value, is_choice: bool) {
        if let Some(name) =
            schema["$ref"].as_str().and_then(|target| target.strip_prefix("#/$defs/"))
        {
            let target = &self.root["$defs"][name];
            match name {
                "Duration" | "Time" => field.values.extend(SECONDS.map(Value::from)),
                _ if !has_properties(target)
                    || ALWAYS_EXPANDED.contains(&name)
                    || self.expanded.insert(name) =>
                {
                    self.visit_schema(field, target, false)
                }
                _ => field.shared_type = Some(name.to_owned()),
            }
        }

        for (keyword, is_choice) in [("anyOf", false), ("oneOf", true)] {
            for alternative in schema[keyword].as_array().into_iter().flatten() {
                // A policy's bare name is already covered by its form with parameters. A stack (a
                // list of policies that apply together) is tested with a single policy.
                let is_bare_key =
                    is_choice && alternative["enum"].is_array() && has_properties(schema);
                let is_stack = alternative["items"]["$ref"]
                    .as_str()
                    .is_some_and(|name| name.ends_with("_policy"));
                if !is_bare_key && !is_stack {
                    self.visit_schema(field, alternative, is_choice);
                }
            }
        }

        for (key, part) in schema["properties"].as_object().into_iter().flatten() {
            self.queue.push_back((field.child(key, is_choice && key != "at"), part));
        }
        if schema["items"].is_object() {
            let mut item = field.child("0", false);
            let queued_before = self.queue.len();
            self.visit_schema(&mut item, &schema["items"], false);
            field.values.extend(item.values.iter().map(|value| json!([value])));
            let has_nested_fields = self.queue.len() != queued_before;
            field.shared_type =
                if has_nested_fields { None } else { item.shared_type.map(|name| name + "[]") };
        }

        field.values.extend(plain_values(schema));
    }
}

fn has_properties(schema: &Value) -> bool {
    let alternatives =
        ["anyOf", "oneOf"].into_iter().filter_map(|keyword| schema[keyword].as_array());
    schema["properties"].is_object() || alternatives.flatten().any(has_properties)
}

fn plain_values(schema: &Value) -> Vec<Value> {
    if let Some(variants) = schema["enum"].as_array() {
        return variants.clone();
    }
    if let Some(constant) = schema.get("const") {
        return vec![constant.clone()];
    }
    let has_type = |kind: &str| {
        schema["type"] == kind
            || schema["type"].as_array().is_some_and(|types| types.contains(&kind.into()))
    };
    let min = schema["minimum"].as_f64().unwrap_or(f64::MIN);
    let max = schema["maximum"].as_f64().unwrap_or(f64::MAX);
    if has_type("boolean") {
        vec![true.into(), false.into()]
    } else if has_type("integer") {
        INTEGERS.map(|number| number.clamp(min as i64, max as i64).into()).into()
    } else if has_type("number") {
        REALS.map(|number| number.clamp(min, max).into()).into()
    } else if has_type("object") && has_type("null") && schema["properties"].is_object() {
        // A policy with its default parameters.
        vec![json!({})]
    } else {
        Vec::new()
    }
}
