//! The input of a textbook exercise to solve: a JSON value together with its path, so that every
//! error (a `Problem`) can name its location.

use super::unused_fields::FieldReads;
use super::{Problem, natural_order};
use serde_json::{Map, Value};
use std::sync::LazyLock;
use switchyard_base::order::Sort as _;

/// A bound just under 2⁵³, below which an `f64` represents every integer exactly.
const EXACT_INTEGER_LIMIT: f64 = 9e15;

#[derive(Clone, Debug)]
pub(super) struct JsonInput<'a> {
    value: &'a Value,
    path: String,
    /// The record of which fields were looked up, so that the others can be reported as unused.
    field_reads: &'a FieldReads,
}

impl<'a> JsonInput<'a> {
    /// Wraps a whole document, whose path is empty.
    pub(super) fn document(value: &'a Value, field_reads: &'a FieldReads) -> Self {
        Self { value, path: String::new(), field_reads }
    }

    pub(super) fn field_reads(&self) -> &'a FieldReads {
        self.field_reads
    }

    pub(super) fn path(&self) -> &str {
        &self.path
    }

    /// Marks `keys` as read so that they are not reported as unused.
    pub(super) fn mark_read(&self, keys: &[&str]) {
        keys.iter().for_each(|key| self.field_reads.record(self.value, key));
    }

    pub(super) fn value(&self) -> &'a Value {
        self.value
    }

    /// Returns the `id` or `name` field of a case (one instance of the exercise), which its answer
    /// repeats.
    pub(super) fn label(&self) -> Option<(&'static str, Value)> {
        let case = self.value.as_object()?;
        ["id", "name"].into_iter().find_map(|key| Some((key, case.get(key)?.clone())))
    }

    /// Returns the field `key`. `expected` describes it in the error if it is missing.
    pub(super) fn field(&self, key: &str, expected: &str) -> Result<Self, Problem> {
        let found = self.optional_field(key)?;
        found.ok_or_else(|| self.problem_at(key, format!("missing: expected {expected}")))
    }

    /// Returns the field `key`, or `None` if it is absent or null.
    pub(super) fn optional_field(&self, key: &str) -> Result<Option<Self>, Problem> {
        let found = self.object()?.get(key).filter(|value| !value.is_null());
        self.field_reads.record(self.value, key);
        Ok(found.map(|value| Self { value, path: self.path_of(key), ..*self }))
    }

    /// Returns the field `key`, or an empty object if it is absent.
    pub(super) fn object_or_empty(&self, key: &str) -> Result<Self, Problem> {
        static EMPTY: LazyLock<Value> = LazyLock::new(|| Value::Object(Map::new()));
        Ok(self.optional_field(key)?.unwrap_or_else(|| Self {
            value: &EMPTY,
            path: self.path_of(key),
            ..*self
        }))
    }

    fn object(&self) -> Result<&'a Map<String, Value>, Problem> {
        self.value.as_object().ok_or_else(|| self.mismatch("an object"))
    }

    pub(super) fn items(&self) -> Result<Vec<Self>, Problem> {
        let items = self.value.as_array().ok_or_else(|| self.mismatch("a list"))?;
        let item =
            |(index, value)| Self { value, path: format!("{}[{index}]", self.path), ..*self };
        Ok(items.iter().enumerate().map(item).collect())
    }

    pub(super) fn list(&self, key: &str) -> Result<Vec<Self>, Problem> {
        self.field(key, "a list")?.items()
    }

    /// Returns the fields of an object, sorted by name.
    pub(super) fn fields(&self) -> Result<Vec<(String, Self)>, Problem> {
        let field = |(key, value): (&String, &'a Value)| {
            self.field_reads.record(self.value, key);
            (key.clone(), Self { value, path: self.path_of(key), ..*self })
        };
        Ok(self.object()?.iter().map(field).collect())
    }

    /// Returns the fields of an object whose keys are ids, in natural order, which is the order in
    /// which they win ties.
    pub(super) fn fields_by_id(&self) -> Result<Vec<(String, Self)>, Problem> {
        let mut fields = self.fields()?;
        fields.order_by(|(left, _), (right, _)| natural_order::compare(left, right));
        Ok(fields)
    }

    pub(super) fn as_text(&self) -> Result<&'a str, Problem> {
        self.value.as_str().ok_or_else(|| self.mismatch("a text"))
    }

    pub(super) fn text(&self, key: &str) -> Result<&'a str, Problem> {
        self.field(key, "a text")?.as_text()
    }

    pub(super) fn as_flag(&self) -> Result<bool, Problem> {
        self.value.as_bool().ok_or_else(|| self.mismatch("true or false"))
    }

    pub(super) fn as_number(&self) -> Result<f64, Problem> {
        self.value.as_f64().ok_or_else(|| self.mismatch("a number"))
    }

    pub(super) fn as_positive(&self) -> Result<f64, Problem> {
        let number = self.as_number()?;
        if number > 0.0 { Ok(number) } else { Err(self.mismatch("a number above 0")) }
    }

    pub(super) fn positive_number(&self, key: &str) -> Result<f64, Problem> {
        self.field(key, "a number above 0")?.as_positive()
    }

    /// Reads an integer in `min..=max`. `3.0` also counts as an integer.
    pub(super) fn as_integer(&self, min: i64, max: i64) -> Result<i64, Problem> {
        let number = self.value.as_i64().or_else(|| {
            let number = self.value.as_f64()?;
            (number == number.trunc() && number.abs() < EXACT_INTEGER_LIMIT)
                .then_some(number as i64)
        });
        number
            .filter(|number| (min..=max).contains(number))
            .ok_or_else(|| self.mismatch(&format!("a whole number from {min} to {max}")))
    }

    /// Reads a `u64`, which may be written as a string because JSON numbers are not exact above
    /// 2⁵³.
    pub(super) fn as_u64(&self) -> Result<u64, Problem> {
        let is_digits =
            |text: &&str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
        let from_text = self.value.as_str().filter(is_digits).and_then(|text| text.parse().ok());
        let number = self.value.as_u64().or(from_text);
        number.ok_or_else(|| {
            self.mismatch(&format!("a whole number from 0 to {}, as a text or a number", u64::MAX))
        })
    }

    pub(super) fn integer(&self, key: &str, min: i64, max: i64) -> Result<i64, Problem> {
        self.field(key, &format!("a whole number from {min} to {max}"))?.as_integer(min, max)
    }

    /// Returns an error that contrasts `expected` with the actual value.
    pub(super) fn mismatch(&self, expected: &str) -> Problem {
        let found = match self.value {
            Value::Array(_) => "a list".to_owned(),
            Value::Object(_) => "an object".to_owned(),
            Value::String(text) => quote_truncated(text),
            other => other.to_string(),
        };
        self.problem(format!("expected {expected}, not {found}"))
    }

    pub(super) fn problem(&self, message: impl Into<String>) -> Problem {
        Problem::new(&*self.path, message)
    }

    pub(super) fn problem_at(&self, key: &str, message: impl Into<String>) -> Problem {
        Problem::new(self.path_of(key), message)
    }

    fn path_of(&self, key: &str) -> String {
        if self.path.is_empty() { key.to_owned() } else { format!("{}.{key}", self.path) }
    }
}

/// Returns `text` in quotes, truncated if it is long.
pub(super) fn quote_truncated(text: &str) -> String {
    let mut truncated: String = text.chars().take(40).collect();
    if truncated.len() < text.len() {
        truncated.push('…');
    }
    format!("{truncated:?}")
}
