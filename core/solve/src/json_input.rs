//! The input of a case: a JSON value with its path, so that every error has one.

use super::unread::FieldReads;
use super::{Problem, natural_order};
use serde_json::{Map, Value};
use std::sync::LazyLock;
use switchyard_base::order::Sort as _;

#[derive(Clone, Debug)]
pub(super) struct JsonInput<'a> {
    value: &'a Value,
    path: String,
    field_reads: &'a FieldReads,
}

impl<'a> JsonInput<'a> {
    /// A whole document, whose place needs no words.
    pub(super) fn document(value: &'a Value, field_reads: &'a FieldReads) -> Self {
        Self { value, path: String::new(), field_reads }
    }

    pub(super) fn field_reads(&self) -> &'a FieldReads {
        self.field_reads
    }

    pub(super) fn path(&self) -> &str {
        &self.path
    }

    /// Counts fields as read that similar cases read, such as a job's priority: one table of jobs serves many policies.
    pub(super) fn mark_read(&self, keys: &[&str]) {
        keys.iter().for_each(|key| self.field_reads.record(self.value, key));
    }

    pub(super) fn value(&self) -> &'a Value {
        self.value
    }

    /// The id or the name of a case, to be given back with its answer.
    pub(super) fn label(&self) -> Option<(&'static str, Value)> {
        let case = self.value.as_object()?;
        ["id", "name"].into_iter().find_map(|key| Some((key, case.get(key)?.clone())))
    }

    /// The field `key`; `expected` says what it should be, in case it is missing.
    pub(super) fn field(&self, key: &str, expected: &str) -> Result<Self, Problem> {
        let found = self.optional(key)?;
        found.ok_or_else(|| self.problem_at(key, format!("missing: expected {expected}")))
    }

    /// The field `key`, when it is there and not null.
    pub(super) fn optional(&self, key: &str) -> Result<Option<Self>, Problem> {
        let found = self.object()?.get(key).filter(|value| !value.is_null());
        self.field_reads.record(self.value, key);
        Ok(found.map(|value| Self { value, path: self.path_of(key), ..*self }))
    }

    /// The object `key`, or an empty one when it is left out.
    pub(super) fn object_or_empty(&self, key: &str) -> Result<Self, Problem> {
        static EMPTY: LazyLock<Value> = LazyLock::new(|| Value::Object(Map::new()));
        Ok(self.optional(key)?.unwrap_or_else(|| Self { value: &EMPTY, path: self.path_of(key), ..*self }))
    }

    fn object(&self) -> Result<&'a Map<String, Value>, Problem> {
        self.value.as_object().ok_or_else(|| self.mismatch("an object"))
    }

    pub(super) fn items(&self) -> Result<Vec<Self>, Problem> {
        let items = self.value.as_array().ok_or_else(|| self.mismatch("a list"))?;
        let item = |(place, value)| Self { value, path: format!("{}[{place}]", self.path), ..*self };
        Ok(items.iter().enumerate().map(item).collect())
    }

    pub(super) fn list(&self, key: &str) -> Result<Vec<Self>, Problem> {
        self.field(key, "a list")?.items()
    }

    /// The fields of an object, in the order of their names.
    pub(super) fn fields(&self) -> Result<Vec<(String, Self)>, Problem> {
        let field = |(key, value): (&String, &'a Value)| {
            self.field_reads.record(self.value, key);
            (key.clone(), Self { value, path: self.path_of(key), ..*self })
        };
        Ok(self.object()?.iter().map(field).collect())
    }

    /// Returns the fields of an object whose keys are ids, in the order in which they win ties.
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

    pub(super) fn positive(&self, key: &str) -> Result<f64, Problem> {
        self.field(key, "a number above 0")?.as_positive()
    }

    /// A whole number from `min` to `max`; `3.0` is one too.
    pub(super) fn as_integer(&self, min: i64, max: i64) -> Result<i64, Problem> {
        let number = self.value.as_i64().or_else(|| {
            let number = self.value.as_f64()?;
            (number == number.trunc() && number.abs() < 9e15).then_some(number as i64)
        });
        number
            .filter(|number| (min..=max).contains(number))
            .ok_or_else(|| self.mismatch(&format!("a whole number from {min} to {max}")))
    }

    /// A whole number of 64 bits, which may be written as a text: JSON's numbers are not exact above 2⁵³.
    pub(super) fn as_u64(&self) -> Result<u64, Problem> {
        let digits = |text: &&str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
        let written = self.value.as_str().filter(digits).and_then(|text| text.parse().ok());
        let number = self.value.as_u64().or(written);
        number.ok_or_else(|| self.mismatch(&format!("a whole number from 0 to {}, as a text or a number", u64::MAX)))
    }

    pub(super) fn integer(&self, key: &str, min: i64, max: i64) -> Result<i64, Problem> {
        self.field(key, &format!("a whole number from {min} to {max}"))?.as_integer(min, max)
    }

    /// This is something else than what was expected.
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

/// A text in quotes, cut when it is long.
pub(super) fn quote_truncated(text: &str) -> String {
    let mut shown: String = text.chars().take(40).collect();
    if shown.len() < text.len() {
        shown.push('…');
    }
    format!("{shown:?}")
}
