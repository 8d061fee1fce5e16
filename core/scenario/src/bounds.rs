//! Parsing of bounds: a map with `min` and `max`, a number, or a boolean.

use super::Bounds;
use serde::de::value::MapAccessDeserializer;
use serde::de::{Deserialize, Deserializer, MapAccess, Visitor};
use std::fmt;

#[derive(serde::Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
struct Range {
    /// Lower bound, inclusive, in the metric's unit. Default: no lower bound.
    min: Option<f64>,
    /// Upper bound, inclusive, in the metric's unit. Default: no upper bound.
    max: Option<f64>,
}

impl Bounds {
    /// Bounds that allow only `value`.
    pub fn exactly(value: f64) -> Self {
        Self { min: Some(value), max: Some(value) }
    }
}

impl<'de> Deserialize<'de> for Bounds {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(BoundsVisitor)
    }
}

struct BoundsVisitor;

impl<'de> Visitor<'de> for BoundsVisitor {
    type Value = Bounds;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a map with min, max or both, a number, true or false")
    }

    fn visit_bool<E>(self, value: bool) -> Result<Bounds, E> {
        Ok(Bounds::exactly(f64::from(u8::from(value))))
    }

    fn visit_u64<E>(self, value: u64) -> Result<Bounds, E> {
        Ok(Bounds::exactly(value as f64))
    }

    fn visit_i64<E>(self, value: i64) -> Result<Bounds, E> {
        Ok(Bounds::exactly(value as f64))
    }

    fn visit_f64<E>(self, value: f64) -> Result<Bounds, E> {
        Ok(Bounds::exactly(value))
    }

    fn visit_map<M: MapAccess<'de>>(self, map: M) -> Result<Bounds, M::Error> {
        let Range { min, max } = Range::deserialize(MapAccessDeserializer::new(map))?;
        Ok(Bounds { min, max })
    }
}

#[cfg(feature = "schema")]
impl schemars::JsonSchema for Bounds {
    fn schema_name() -> std::borrow::Cow<'static, str> {
        "Bounds".into()
    }

    fn json_schema(generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
        if generator.contract().is_serialize() {
            return schemars::json_schema!({
                "description": "Inclusive bounds on a metric.",
                "type": "object",
                "properties": {"min": {"type": "number"}, "max": {"type": "number"}},
            });
        }
        schemars::json_schema!({
            "description": "Inclusive bounds on a metric. A single number means exactly that value; `true` or `false` is the expected value of a condition.",
            "anyOf": [Range::json_schema(generator), {"type": "number"}, {"type": "boolean"}],
        })
    }
}
