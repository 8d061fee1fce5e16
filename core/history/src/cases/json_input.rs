//! A JSON value of a case with its path, which errors name.

use super::{OnLookup, Problem};
use crate::Value;
use serde_json::Value as Json;

#[derive(Clone)]
pub(super) struct JsonInput<'a> {
    pub(super) json: &'a Json,
    path: String,
    on_lookup: OnLookup<'a>,
}

impl<'a> JsonInput<'a> {
    pub(super) fn case(json: &'a Json, on_lookup: OnLookup<'a>) -> Self {
        Self { json, path: String::new(), on_lookup }
    }

    /// A field that is missing is null.
    pub(super) fn field(&self, name: &str) -> Result<Self, Problem> {
        let fields = self.json.as_object().ok_or_else(|| self.expected_error("an object"))?;
        let dot = if self.path.is_empty() { "" } else { "." };
        (self.on_lookup)(self.json, name);
        Ok(Self { json: fields.get(name).unwrap_or(&Json::Null), path: format!("{}{dot}{name}", self.path), ..*self })
    }

    pub(super) fn fields(&self) -> Result<Vec<(&'a str, Self)>, Problem> {
        let fields = self.json.as_object().ok_or_else(|| self.expected_error("an object"))?;
        fields.keys().map(|name| Ok((name.as_str(), self.field(name)?))).collect()
    }

    /// The first items of a list; those that it lacks are null.
    pub(super) fn tuple<const N: usize>(&self) -> Result<[Self; N], Problem> {
        self.json.as_array().ok_or_else(|| self.expected_error("a list"))?;
        Ok(std::array::from_fn(|place| self.item(place)))
    }

    pub(super) fn items(&self) -> Result<Vec<Self>, Problem> {
        self.items_at_most(usize::MAX)
    }

    /// For lists whose answers can grow with the square of their length.
    pub(super) fn items_at_most(&self, most: usize) -> Result<Vec<Self>, Problem> {
        match self.json.as_array().ok_or_else(|| self.expected_error("a list"))?.len() {
            length if length > most => Err(self.problem(format!("expected at most {most} items, not {length}"))),
            length => Ok((0..length).map(|place| self.item(place)).collect()),
        }
    }

    pub(super) fn optional(&self) -> Option<&Self> {
        (!self.json.is_null()).then_some(self)
    }

    pub(super) fn text(&self) -> Result<&'a str, Problem> {
        self.json.as_str().ok_or_else(|| self.expected_error("a text"))
    }

    /// A text that answers may repeat many times.
    pub(super) fn name(&self) -> Result<&'a str, Problem> {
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
            Value::Int(number) if number.unsigned_abs() < 1 << 62 => Ok(number),
            _ => Err(self.expected_error("a whole number")),
        }
    }

    pub(super) fn count(&self) -> Result<u64, Problem> {
        u64::try_from(self.integer()?).map_err(|_| self.expected_error("a whole number from 0"))
    }

    pub(super) fn value(&self) -> Value {
        value(self.json)
    }

    /// A value that has to be there.
    pub(super) fn required_value(&self, expected: &str) -> Result<Value, Problem> {
        self.optional().map(Self::value).ok_or_else(|| self.expected_error(expected))
    }

    pub(super) fn expected_error(&self, expected: &str) -> Problem {
        self.problem(match self.json {
            Json::Null => format!("missing: expected {expected}"),
            _ => format!("expected {expected}, not {}", self.value()),
        })
    }

    pub(super) fn problem(&self, message: impl Into<String>) -> Problem {
        Problem { path: self.path.clone(), message: message.into() }
    }

    fn item(&self, place: usize) -> Self {
        Self { json: self.json.get(place).unwrap_or(&Json::Null), path: format!("{}[{place}]", self.path), ..*self }
    }
}

fn value(json: &Json) -> Value {
    match json {
        Json::Null => Value::Nil,
        Json::Bool(flag) => Value::Flag(*flag),
        Json::Number(number) => {
            let whole = number.as_f64().filter(|it| it.trunc() == *it && it.abs() < 9e15).map(|it| it as i64);
            number.as_i64().or(whole).map_or_else(|| Value::Text(number.to_string()), Value::Int)
        }
        Json::String(text) => text.as_str().into(),
        Json::Array(items) => Value::List(items.iter().map(value).collect()),
        Json::Object(fields) => Value::Map(fields.iter().map(|(key, it)| (key.as_str().into(), value(it))).collect()),
    }
}
