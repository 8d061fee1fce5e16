//! An example for each field, taken from a scenario that runs: a built-in one, or one of
//! `static/manual/scenarios`.

use super::schema::{ROOT_TYPE, alternatives, referenced_type, type_schema};
use crate::book::read_static;
use crate::learn::run_cache::RunCache;
use anyhow::{Context as _, Result, anyhow};
use serde_json::Value;
use std::collections::BTreeMap;
use switchyard_api::builtin;
use switchyard_api::link::RunLink;
use switchyard_api::scenario::{Scenario, from_text, to_inline_yaml};

/// Length in bytes up to which a value fits on one line. Among such values, the one from the
/// shortest scenario is preferred.
const LINE_LENGTH: usize = 60;

/// A field's value in a scenario.
#[derive(Clone, Debug)]
pub struct Example {
    /// The value as single-line YAML.
    pub value: String,
    /// The name of the scenario.
    pub scenario: String,
    /// The playground URL fragment that opens the scenario.
    pub fragment: String,
    /// Sort key, lowest first: prefers a non-default value, then a short value, then a short
    /// scenario.
    rank: (bool, usize, usize),
}

/// Returns the best example of each field, by field key.
///
/// # Errors
/// Returns an error if a scenario cannot be read.
pub fn best_examples_by_field(runs: &RunCache) -> Result<BTreeMap<String, Example>> {
    let built_in = builtin::SCENARIOS
        .iter()
        .map(|&(key, text)| (key.to_owned(), key.to_owned(), text.to_owned()));
    let mut scenarios: Vec<_> = built_in.collect();
    for name in runs.local_scenario_names()? {
        let text = read_static(&format!("manual/scenarios/{name}.yaml"))?;
        let scenario = Scenario::parse(&text).with_context(|| name.clone())?;
        scenarios.push((name, RunLink::from_scenario(scenario).encode(), text));
    }
    let mut best = BTreeMap::<String, Example>::new();
    for (scenario, fragment, text) in scenarios {
        let document: Value = from_text(&text).map_err(|error| anyhow!("{scenario}: {error}"))?;
        visit(ROOT_TYPE, type_schema(ROOT_TYPE), &document, &mut |key, schema, value| {
            let yaml = to_inline_yaml(value);
            let is_trivial =
                schema["default"] == *value || ["{}", "[]", "null"].contains(&yaml.as_str());
            let rank = (is_trivial, yaml.len().max(LINE_LENGTH), text.len());
            if best.get(key).is_none_or(|existing| rank < existing.rank) {
                let scenario = scenario.clone();
                let fragment = fragment.clone();
                best.insert(key.to_owned(), Example { value: yaml, scenario, fragment, rank });
            }
        });
    }
    Ok(best)
}

/// Calls `on_field` with the key, schema and value of every field in `value`.
fn visit(
    key: &str,
    schema: &Value,
    value: &Value,
    on_field: &mut impl FnMut(&str, &Value, &Value),
) {
    if let Some(key) = referenced_type(schema) {
        return visit(key, type_schema(key), value, on_field);
    }
    for alternative in alternatives(schema) {
        visit(key, alternative, value, on_field);
    }
    for item in value.as_array().into_iter().flatten() {
        visit(key, &schema["items"], item, on_field);
    }
    let mut required =
        schema["required"].as_array().into_iter().flatten().filter_map(Value::as_str);
    let map = value.as_object().filter(|map| required.all(|name| map.contains_key(name)));
    for (name, inner) in map.into_iter().flatten() {
        match schema["properties"].get(name) {
            Some(field) => {
                let key = format!("{key}.{name}");
                on_field(&key, field, inner);
                visit(&key, field, inner, on_field);
            }
            None => visit(key, &schema["additionalProperties"], inner, on_field),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn only_texts_that_need_quotes_get_them() {
        let value = json!({"a": ["2s", "7", "x, y", "", 10.0, 0.5, true]});
        assert_eq!(to_inline_yaml(&value), r#"{a: [2s, "7", "x, y", "", 10, 0.5, true]}"#);
    }
}
