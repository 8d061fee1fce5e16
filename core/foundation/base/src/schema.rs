//! JSON Schemas of times and policies, whose serialized form differs from their Rust types. The
//! schemas are generated from the tables that deserialization uses.

use crate::clock::{Duration, Time};
use crate::order::CollectOrdered as _;
use crate::policy::{self, Entry, Family, LIST_MAX, Param, ParamKind, Policy};
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde_json::{Map, Value, json};
use std::borrow::Cow;

fn time_schema(description: &str) -> Schema {
    json_schema!({
        "description": description,
        "anyOf": [
            {"type": "number", "minimum": 0},
            {"type": "string", "pattern": r"^\s*([0-9.]+\s*(ms|s|m|h|d)\s*)*[0-9.]+([eE][+-]?[0-9]+)?\s*(us|µs|ms|s|m|h|d)?\s*$"},
        ],
    })
}

impl JsonSchema for Time {
    fn schema_name() -> Cow<'static, str> {
        "Time".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        time_schema(
            "Time since the start of the run: a number of seconds, or a number with a unit (us, ms, s, m, h, d).",
        )
    }
}

impl JsonSchema for Duration {
    fn schema_name() -> Cow<'static, str> {
        "Duration".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        time_schema(
            "Duration: a number of seconds, or a number with a unit (us, ms, s, m, h, d), such as `250ms`.",
        )
    }
}

impl JsonSchema for policy::Value {
    fn schema_name() -> Cow<'static, str> {
        "PolicyValue".into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        let duration = generator.subschema_for::<Duration>().to_value();
        let scalar = json!({"type": ["number", "boolean"]});
        json_schema!({
            "description": "Value of a policy parameter; for a choice, the index of the option.",
            "anyOf": [duration, scalar, {"type": "array", "items": duration}, {"type": "array", "items": {"type": "number"}}],
        })
    }
}

// A family is one kind of policy, such as balancers, and `F::TABLE` lists its built-in policies.
impl<F: Family> JsonSchema for Policy<F> {
    fn schema_name() -> Cow<'static, str> {
        format!("{}_policy", F::NAME).into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        let keys: Vec<_> = F::TABLE.iter().map(|entry| entry.key).collect();
        let bare = json!({"description": "Policy key alone: all parameters have their defaults.", "enum": keys});
        let full = F::TABLE.iter().map(|entry| with_params(entry, generator));
        let mut forms: Vec<_> = std::iter::once(bare).chain(full).collect();
        // Only a family that accepts user scripts has an entry at this index.
        if let Some(Entry { key, name, summary, .. }) = F::entry_at(policy::script::INDEX) {
            forms.push(json!({
                "title": name,
                "description": summary,
                "type": "object",
                "properties": {*key: generator.subschema_for::<policy::script::ScriptSpec>()},
                "required": [key],
                "additionalProperties": false,
            }));
        }
        forms.retain(|form| form["enum"] != json!([]));
        json_schema!({"description": format!("Policy of the `{}` family: its key, or a map from its key to its parameters.", F::NAME), "oneOf": forms})
    }
}

fn with_params<T: ?Sized>(entry: &Entry<T>, generator: &mut SchemaGenerator) -> Value {
    let params: Map<_, _> =
        entry.params.iter().map(|p| (p.key.to_owned(), param(p, generator))).collect_ordered();
    json!({
        "title": entry.name,
        "description": entry.summary,
        "type": "object",
        "properties": {entry.key: {"type": ["object", "null"], "properties": params, "additionalProperties": false}},
        "required": [entry.key],
        "additionalProperties": false,
    })
}

fn param(param: &Param, generator: &mut SchemaGenerator) -> Value {
    let mut schema = match param.kind {
        ParamKind::Duration { .. } => generator.subschema_for::<Duration>().to_value(),
        ParamKind::Integer { min, max, .. } => {
            json!({"type": "integer", "minimum": min, "maximum": max})
        }
        ParamKind::Real { min, max, .. } => {
            json!({"type": "number", "minimum": min, "maximum": max})
        }
        ParamKind::Flag { .. } => json!({"type": "boolean"}),
        ParamKind::Choice { options, .. } => json!({"enum": options}),
        ParamKind::Durations { .. } => {
            one_or_many(generator.subschema_for::<Duration>().to_value())
        }
        ParamKind::Integers { min, max, .. } => {
            one_or_many(json!({"type": "integer", "minimum": min, "maximum": max}))
        }
    };
    schema["description"] = json!(param.help);
    schema
}

fn one_or_many(item: Value) -> Value {
    json!({"anyOf": [item, {"type": "array", "items": item, "maxItems": LIST_MAX}]})
}

impl<F: Family> JsonSchema for policy::Stack<F> {
    fn schema_name() -> Cow<'static, str> {
        format!("{}_policies", F::NAME).into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        let single = generator.subschema_for::<Policy<F>>().to_value();
        json_schema!({
            "description": "One policy, a list of policies that apply together, or `none`.",
            "anyOf": [single, {"type": "array", "items": single, "maxItems": policy::STACK_MAX}, {"const": "none"}],
        })
    }
}
