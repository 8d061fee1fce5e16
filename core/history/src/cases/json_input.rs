//! A value in an exercise's JSON input, together with its path for error messages.

use super::{OnLookup, Problem};
use crate::Value;
use serde_json::Value as Json;

#[derive(Clone)]
pub(super) struct JsonInput<'a> {
    pub(super) json: &'a Json,
    path: String,
    /// A callback that receives each object and the key that is looked up in it.
    on_lookup: OnLookup<'a>,
}

impl<'a> JsonInput<'a> {
    pub(super) fn root(json: &'a Json, on_lookup: OnLookup<'a>) -> Self {
        Self { json, path: String::new(), on_lookup }
    }

    /// Returns the field `name` of an object. A missing field is null.
    pub(super) fn field(&self, name: &str) -> Result<Self, Problem> {
        let fields = self.json.as_object().ok_or_else(|| self.expected_error("an object"))?;
        let dot = if self.path.is_empty() { "" } else { "." };
        (self.on_lookup)(self.json, name);
        Ok(Self {
            json: fields.get(name).unwrap_or(&Json::Null),
            path: format!("{}{dot}{name}", self.path),
            ..*self
        })
    }

    pub(super) fn fields(&self) -> Result<Vec<(&'a str, Self)>, Problem> {
        let fields = self.json.as_object().ok_or_else(|| self.expected_error("an object"))?;
        fields.keys().map(|name| Ok((name.as_str(), self.field(name)?))).collect()
    }

    /// Returns the first `N` items of a list, padded with nulls.
    pub(super) fn tuple<const N: usize>(&self) -> Result<[Self; N], Problem> {
        self.json.as_array().ok_or_else(|| self.expected_error("a list"))?;
        Ok(std::array::from_fn(|index| self.item(index)))
    }

    pub(super) fn items(&self) -> Result<Vec<Self>, Problem> {
        self.items_at_most(usize::MAX)
    }

    /// Returns the items of a list that has at most `limit` of them. Use this where the answer can
    /// grow quadratically with the length.
    pub(super) fn items_at_most(&self, limit: usize) -> Result<Vec<Self>, Problem> {
        match self.json.as_array().ok_or_else(|| self.expected_error("a list"))?.len() {
            length if length > limit => {
                Err(self.problem(format!("expected at most {limit} items, not {length}")))
            }
            length => Ok((0..length).map(|index| self.item(index)).collect()),
        }
    }

    pub(super) fn optional(&self) -> Option<&Self> {
        (!self.json.is_null()).then_some(self)
    }

    pub(super) fn text(&self) -> Result<&'a str, Problem> {
        self.json.as_str().ok_or_else(|| self.expected_error("a text"))
    }

    /// Returns a string of limited length, for names that an answer may repeat many times.
    pub(super) fn short_text(&self) -> Result<&'a str, Problem> {
        self.json
            .as_str()
            .filter(|text| text.len() <= 200)
            .ok_or_else(|| self.expected_error("a text of at most 200 bytes"))
    }

    pub(super) fn flag(&self) -> Result<bool, Problem> {
        self.json.as_bool().ok_or_else(|| self.expected_error("true or false"))
    }

    pub(super) fn flag_or_false(&self) -> Result<bool, Problem> {
        self.optional().map_or(Ok(false), Self::flag)
    }

    pub(super) fn integer(&self) -> Result<i64, Problem> {
        match self.value() {
            // The bound keeps the sum or difference of two such numbers within `i64`.
            Value::Int(number) if number.unsigned_abs() < 1 << 62 => Ok(number),
            _ => Err(self.expected_error("a whole number")),
        }
    }

    pub(super) fn non_negative_integer(&self) -> Result<u64, Problem> {
        u64::try_from(self.integer()?).map_err(|_| self.expected_error("a whole number from 0"))
    }

    pub(super) fn value(&self) -> Value {
        value(self.json)
    }

    /// Returns the value, or an error that mentions `expected` if it is null.
    pub(super) fn required_value(&self, expected: &str) -> Result<Value, Problem> {
        self.optional().map(Self::value).ok_or_else(|| self.expected_error(expected))
    }

    pub(super) fn expected_error(&self, expected: &str) -> Problem {
        self.problem(match self.json {
            Json::Null => format!("missing: expected {expected}"),
            _ => format!("expected {expected}, not {}", self.value()),
        })
    }

    /// Returns an error with `message`, located at this value's path.
    pub(super) fn problem(&self, message: impl Into<String>) -> Problem {
        Problem { path: self.path.clone(), message: message.into() }
    }

    fn item(&self, index: usize) -> Self {
        Self {
            json: self.json.get(index).unwrap_or(&Json::Null),
            path: format!("{}[{index}]", self.path),
            ..*self
        }
    }
}

fn value(json: &Json) -> Value {
    match json {
        Json::Null => Value::Nil,
        Json::Bool(flag) => Value::Flag(*flag),
        Json::Number(number) => {
            // An `f64` represents integers exactly only up to about 9e15.
            let integer = number
                .as_f64()
                .filter(|float| float.trunc() == *float && float.abs() < 9e15)
                .map(|float| float as i64);
            number.as_i64().or(integer).map_or_else(|| Value::Text(number.to_string()), Value::Int)
        }
        Json::String(text) => text.as_str().into(),
        Json::Array(items) => Value::List(items.iter().map(value).collect()),
        Json::Object(fields) => Value::Map(
            fields.iter().map(|(key, field)| (key.as_str().into(), value(field))).collect(),
        ),
    }
}
