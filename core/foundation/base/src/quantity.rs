//! Numbers with the units that people type: `200ms`, `99.9%`, `200/h`.

use crate::clock::{self, Duration};
use crate::yaml::{Value, parse_lenient_number};
use serde::de::{self, Deserializer, Unexpected};
use std::fmt;
use switchyard_text::{Phrase, phrase};

/// Parses a rate per second from a bare number, or from a count per time unit such as `200/h`.
pub fn parse_rate(text: &str) -> Option<f64> {
    let Some((count, unit)) = text.split_once('/') else { return parse_number(text) };
    Some(parse_number(count)? / clock::seconds_per_unit(unit.trim())?)
}

/// Parses a rate, a percentage such as `99.9%` (as a fraction of 1), or a duration (as seconds).
pub fn parse_any(text: &str) -> Option<f64> {
    let share = || parse_number(&format!("{}e-2", text.trim_end().strip_suffix('%')?.trim_end()));
    parse_rate(text).or_else(share).or_else(|| Some(text.parse::<Duration>().ok()?.as_secs_f64()))
}

fn parse_number(text: &str) -> Option<f64> {
    match parse_lenient_number(text)? {
        Value::Unsigned(number) => Some(number as f64),
        Value::Negative(number) => Some(number as f64),
        Value::Real(number) if number.is_finite() => Some(number),
        _ => None,
    }
}

/// Deserializes a field with [`parse_rate`].
pub fn deserialize_rate<'de, D: Deserializer<'de>>(deserializer: D) -> Result<f64, D::Error> {
    deserializer.deserialize_any(Visitor {
        expected: phrase!(
            "a number per second, or a rate such as 200/h",
            "每秒的次数，或 200/h 这样的速率"
        ),
        parse: parse_rate,
    })
}

/// Deserializes a field with [`parse_any`].
pub fn deserialize_any<'de, D: Deserializer<'de>>(deserializer: D) -> Result<f64, D::Error> {
    deserializer.deserialize_any(Visitor {
        expected: phrase!(
            "a number, or one with a unit such as 200ms or 99%",
            "数字，可以带单位，如 200ms 或 99%"
        ),
        parse: parse_any,
    })
}

/// Returns the schema of a field that accepts a unit on input and is always serialized as a number.
#[cfg(feature = "schema")]
pub fn schema(generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
    if generator.contract().is_serialize() {
        schemars::json_schema!({"type": "number"})
    } else {
        schemars::json_schema!({"anyOf": [{"type": "number"}, {"type": "string", "pattern": "^-?[0-9.]"}]})
    }
}

struct Visitor {
    /// A description of the accepted input, in English and Chinese.
    expected: Phrase,
    parse: fn(&str) -> Option<f64>,
}

impl de::Visitor<'_> for Visitor {
    type Value = f64;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.expected.localised())
    }

    fn visit_f64<E>(self, number: f64) -> Result<f64, E> {
        Ok(number)
    }

    fn visit_u64<E>(self, number: u64) -> Result<f64, E> {
        Ok(number as f64)
    }

    fn visit_i64<E>(self, number: i64) -> Result<f64, E> {
        Ok(number as f64)
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<f64, E> {
        (self.parse)(text).ok_or_else(|| E::invalid_type(Unexpected::Str(text), &self))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_unit_scales_its_number() {
        for (text, number) in
            [("200ms", 0.2), ("99.9 %", 0.999), ("1800/h", 0.5), ("10 /s", 10.0), ("-3", -3.0)]
        {
            assert_eq!(parse_any(text), Some(number), "{text}");
        }
        assert_eq!(["200ms", "5%", "3/parsec", "/s", "1e999"].map(parse_rate), [None; 5]);
    }
}
