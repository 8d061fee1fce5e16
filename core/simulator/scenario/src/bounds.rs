//! Parsing of bounds: a map with `min` and `max`, a range, a number, or a boolean.

use super::Bounds;
use serde::de::value::MapAccessDeserializer;
use serde::de::{Deserialize, Deserializer, Error, MapAccess, Unexpected, Visitor};
use std::fmt;
use switchyard_base::quantity;
use switchyard_text::phrase;

#[derive(serde::Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
struct Range {
    /// Lower bound, inclusive, in the metric's unit or with one, such as `99.9%`. Default: no lower
    /// bound.
    min: Option<Bound>,
    /// Upper bound, inclusive, in the metric's unit or with one, such as `200ms`. Default: no upper
    /// bound.
    max: Option<Bound>,
}

#[derive(serde::Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(inline))]
struct Bound(
    #[serde(deserialize_with = "quantity::deserialize_any")]
    #[cfg_attr(feature = "schema", schemars(schema_with = "quantity::schema"))]
    f64,
);

impl Bounds {
    /// Creates bounds that allow only `value`.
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
        f.write_str(
            phrase!(
                "a map with min, max or both, a number, true or false",
                "含有 min、max 或两者的映射，数，或者 true 或 false"
            )
            .localised(),
        )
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
        Ok(Bounds { min: min.map(|bound| bound.0), max: max.map(|bound| bound.0) })
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Bounds, E> {
        let (min, max) = text.split_once("..").unwrap_or((text, text));
        match [min, max].map(quantity::parse_any) {
            [min @ Some(_), max @ Some(_)] => Ok(Bounds { min, max }),
            _ => Err(E::invalid_type(Unexpected::Str(text), &self)),
        }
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
            "description": "Inclusive bounds on a metric. A single number means exactly that value, and `5..9` a range; `true` or `false` is the expected value of a condition.",
            "anyOf": [Range::json_schema(generator), quantity::schema(generator), {"type": "boolean"}],
        })
    }
}
