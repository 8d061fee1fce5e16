//! The JSON Schema of scenarios, for editors and other programs. It is derived from the types,
//! except where the file syntax differs from the type (`Portion`, `Image`, `Step`).

use super::{
    Arrivals, Call, Distribution, EvictionDelay, Image, Input, Portion, RateTable, Scenario,
    ServiceTime, Step,
};
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde_json::{Value, json};
use std::borrow::Cow;
use switchyard_base::clock::{Duration, Time};

/// Returns the JSON Schema of a scenario file for this version of the program.
pub fn schema() -> Value {
    let mut schema = schemars::generate::SchemaSettings::draft2020_12()
        .into_generator()
        .into_root_schema_for::<Scenario>();
    schema.insert("title".to_owned(), json!("Switchyard scenario"));
    let version = schema.pointer_mut("/properties/version").expect("a scenario has a version");
    *version = json!({"description": "Format version, always 1.", "const": super::VERSION});
    schema.to_value()
}

/// Returns the schema of a workload source's `calls`: the name of a class, or a list of calls.
pub(super) fn calls(generator: &mut SchemaGenerator) -> Schema {
    let call = json!({"anyOf": [{"type": "string"}, generator.subschema_for::<Call>()]});
    json_schema!({"anyOf": [{"type": "string"}, {"type": "array", "items": call}, {"type": "null"}]})
}

/// Returns the schema of a workload source's `arrivals`: a process with parameters, or a table.
pub(super) fn arrivals(generator: &mut SchemaGenerator) -> Schema {
    let forms = [generator.subschema_for::<Arrivals>(), generator.subschema_for::<RateTable>()];
    json_schema!({"anyOf": [forms[0], forms[1], {"type": "null"}]})
}

/// Returns the schema of a workload source's `service`: a common distribution, or one that
/// only a service time may have.
pub(super) fn service(generator: &mut SchemaGenerator) -> Schema {
    let forms =
        [generator.subschema_for::<Distribution>(), generator.subschema_for::<ServiceTime>()];
    json_schema!({"anyOf": [forms[0], forms[1], {"type": "null"}]})
}

impl JsonSchema for Portion {
    fn schema_name() -> Cow<'static, str> {
        "Portion".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({
            "description": "Number of containers, or a percentage of the replicas such as `25%`.",
            "anyOf": [
                {"type": "integer", "minimum": 0, "maximum": u16::MAX},
                {"type": "string", "pattern": "^(100|[0-9]{1,2})%$"},
            ],
        })
    }
}

/// Returns the schema of a change in replicas: a `Portion`, or a percentage up to 1000000%.
pub(super) fn change(generator: &mut SchemaGenerator) -> Schema {
    let portion = generator.subschema_for::<Portion>().to_value();
    json_schema!({"anyOf": [portion, {"type": "string", "pattern": "^([1-9][0-9]{2,5}|1000000)%$"}]})
}

impl JsonSchema for EvictionDelay {
    fn schema_name() -> Cow<'static, str> {
        "EvictionDelay".into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        let time = generator.subschema_for::<Duration>().to_value();
        json_schema!({"description": "Eviction delay: a duration, or `never`.", "anyOf": [time, {"const": "never"}]})
    }
}

impl JsonSchema for Image {
    fn schema_name() -> Cow<'static, str> {
        "Image".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({
            "description": "Container image: a name, or a map with `name` and `size`.",
            "anyOf": [
                {"type": "string"},
                {
                    "type": "object",
                    "properties": {
                        "name": {"description": "Image name with its tag, such as `web:2`.", "type": "string"},
                        "size": {
                            "description": "Download size for a node that lacks the image, in the data unit of `network.bandwidth`. Default 0.",
                            "type": "number",
                            "minimum": 0,
                        },
                    },
                    "required": ["name"],
                    "additionalProperties": false,
                },
            ],
        })
    }
}

impl JsonSchema for super::Policies {
    fn schema_name() -> Cow<'static, str> {
        "Policies".into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        // `Written` has the form that the policies take in a file.
        super::policies::Written::json_schema(generator)
    }
}

impl JsonSchema for Step {
    fn schema_name() -> Cow<'static, str> {
        "Step".into()
    }

    /// Returns the schema of `Input`, with a required `at` property added to each variant.
    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        let mut at = generator.subschema_for::<Time>().to_value();
        at["description"] = json!("Time of the step.");
        let mut schema = Input::json_schema(generator);
        let inputs = schema
            .get_mut("oneOf")
            .and_then(Value::as_array_mut)
            .expect("an enum has its variants");
        for input in inputs {
            input["properties"]["at"] = at.clone();
            input["required"].as_array_mut().expect("a variant requires its key").push(json!("at"));
        }
        schema.insert(
            "description".to_owned(),
            json!(
                "Script step: a time `at` and exactly one action, such as `{at: 12s, crash: w3}`."
            ),
        );
        schema
    }
}
