//! Reads the fields of objects.

use crate::{Context, JsonInput, Problem};
use serde_json::{Map, Value};
use std::sync::LazyLock;

impl<'a, C: Context> JsonInput<'a, C> {
    /// Returns the field `key`. `expected` describes it in the error if it is missing.
    pub fn field(&self, key: &str, expected: &str) -> Result<Self, Problem> {
        let found = self.optional_field(key)?;
        found.ok_or_else(|| self.problem_at(key, format!("missing: expected {expected}")))
    }

    /// Returns the field `key`, or `None` if it is absent or null.
    pub fn optional_field(&self, key: &str) -> Result<Option<Self>, Problem> {
        let found = self.object()?.get(key).filter(|value| !value.is_null());
        self.context.on_lookup(self.value, key);
        Ok(found.map(|value| Self { value, path: self.path_of(key), ..*self }))
    }

    /// Returns the field `key`, which is null if it is absent.
    pub fn field_or_null(&self, key: &str) -> Result<Self, Problem> {
        self.field_or_default(key, &Value::Null)
    }

    /// Returns the field `key`, or an empty object if it is absent.
    pub fn object_or_empty(&self, key: &str) -> Result<Self, Problem> {
        static EMPTY: LazyLock<Value> = LazyLock::new(|| Value::Object(Map::new()));
        self.field_or_default(key, &EMPTY)
    }

    /// Parses the field `key` with `read`, or returns `default` if it is missing.
    pub fn field_or<T>(
        &self,
        key: &str,
        default: T,
        read: impl FnOnce(&Self) -> Result<T, Problem>,
    ) -> Result<T, Problem> {
        self.optional_field(key)?.map_or(Ok(default), |value| read(&value))
    }

    /// Parses the required numeric field `key` with `read`.
    pub fn read<T>(&self, key: &str, read: fn(&Self) -> Result<T, Problem>) -> Result<T, Problem> {
        read(&self.field(key, "a number")?)
    }

    /// Works like [`Self::field_or`], but is compiled only once for each `T`.
    pub fn read_or<T>(
        &self,
        key: &str,
        read: fn(&Self) -> Result<T, Problem>,
        default: T,
    ) -> Result<T, Problem> {
        self.optional_field(key)?.map_or(Ok(default), |field| read(&field))
    }

    /// Returns the fields of an object, sorted by name.
    pub fn fields(&self) -> Result<Vec<(String, Self)>, Problem> {
        let field = |(key, value): (&String, &'a Value)| {
            self.context.on_lookup(self.value, key);
            (key.clone(), Self { value, path: self.path_of(key), ..*self })
        };
        Ok(self.object()?.iter().map(field).collect())
    }

    /// Marks `keys` as read so that they are not reported as unused.
    pub fn mark_read(&self, keys: &[&str]) {
        for key in keys {
            self.context.on_lookup(self.value, key);
        }
    }

    /// Returns an error at the path of the field `key`.
    pub fn problem_at(&self, key: &str, message: impl Into<String>) -> Problem {
        Problem::new(self.path_of(key), message)
    }

    fn field_or_default(&self, key: &str, default: &'a Value) -> Result<Self, Problem> {
        let found = self.optional_field(key)?;
        Ok(found.unwrap_or_else(|| Self { value: default, path: self.path_of(key), ..*self }))
    }

    fn object(&self) -> Result<&'a Map<String, Value>, Problem> {
        self.value.as_object().ok_or_else(|| self.mismatch("an object"))
    }

    fn path_of(&self, key: &str) -> String {
        if self.path.is_empty() { key.to_owned() } else { format!("{}.{key}", self.path) }
    }
}
