//! Adapts the reader of [`switchyard_json`] to exercises on histories.

use super::OnLookup;
use crate::Value;
use serde_json::Value as Json;
use switchyard_json::{Context, Problem, exact_integer};

/// A value in an exercise, with its path.
pub(super) type JsonInput<'a> = switchyard_json::JsonInput<'a, CaseContext<'a>>;

/// A context that passes lookups to a callback, and quotes values as a history does.
#[derive(Clone, Copy)]
pub(super) struct CaseContext<'a>(pub OnLookup<'a>);

impl Context for CaseContext<'_> {
    fn on_lookup(self, object: &Json, key: &str) {
        (self.0)(object, key);
    }

    fn describe_mismatch(expected: &str, found: &Json) -> String {
        match found {
            Json::Null => format!("missing: expected {expected}"),
            _ => format!("expected {expected}, not {}", convert(found)),
        }
    }
}

/// Reads the values that exercises on histories share.
pub(super) trait HistoryInput<'a> {
    /// Converts the JSON to a value of a history.
    fn to_value(&self) -> Value;
    /// Returns the value, or an error that mentions `expected` if it is null.
    fn required_value(&self, expected: &str) -> Result<Value, Problem>;
    /// Returns a string of limited length, for names that an answer may repeat many times.
    fn as_short_text(&self) -> Result<&'a str, Problem>;
    fn flag_or_false(&self) -> Result<bool, Problem>;
    fn as_whole_number(&self) -> Result<i64, Problem>;
    fn as_unsigned(&self) -> Result<u64, Problem>;
}

impl<'a> HistoryInput<'a> for JsonInput<'a> {
    fn to_value(&self) -> Value {
        convert(self.value())
    }

    fn required_value(&self, expected: &str) -> Result<Value, Problem> {
        self.optional().map(Self::to_value).ok_or_else(|| self.mismatch(expected))
    }

    fn as_short_text(&self) -> Result<&'a str, Problem> {
        self.value()
            .as_str()
            .filter(|text| text.len() <= 200)
            .ok_or_else(|| self.mismatch("a text of at most 200 bytes"))
    }

    fn flag_or_false(&self) -> Result<bool, Problem> {
        self.optional().map_or(Ok(false), Self::as_flag)
    }

    fn as_whole_number(&self) -> Result<i64, Problem> {
        match self.to_value() {
            // The bound keeps the sum or difference of two such numbers within `i64`.
            Value::Int(number) if number.unsigned_abs() < 1 << 62 => Ok(number),
            _ => Err(self.mismatch("a whole number")),
        }
    }

    fn as_unsigned(&self) -> Result<u64, Problem> {
        u64::try_from(self.as_whole_number()?).map_err(|_| self.mismatch("a whole number from 0"))
    }
}

fn convert(json: &Json) -> Value {
    match json {
        Json::Null => Value::Nil,
        Json::Bool(flag) => Value::Flag(*flag),
        Json::Number(number) => {
            exact_integer(json).map_or_else(|| Value::Text(number.to_string()), Value::Int)
        }
        Json::String(text) => text.as_str().into(),
        Json::Array(items) => Value::List(items.iter().map(convert).collect()),
        Json::Object(fields) => Value::Map(
            fields.iter().map(|(key, field)| (key.as_str().into(), convert(field))).collect(),
        ),
    }
}
