//! Reads the JSON input of exercises. Each value carries its path, so that every error can name its
//! location.
//!
//! This crate must not depend on any other crate of the project. Its API has no compatibility
//! guarantee.

mod lists;
mod objects;
mod scalars;

pub use scalars::exact_integer;

use serde_json::Value;

/// An error in the input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The location: a path such as `cases[2].jobs[0].length`, or a line and a column.
    pub path: String,
    /// A description of the mistake and of the expected input.
    pub message: String,
}

impl Problem {
    /// Creates an error at `path`.
    pub fn new(path: impl Into<String>, message: impl Into<String>) -> Self {
        Self { path: path.into(), message: message.into() }
    }
}

/// The caller's part in reading a document: it observes the lookups, and words the mismatches.
pub trait Context: Copy {
    /// Records that `key` was looked up in `object`, so that unused fields can be reported.
    fn on_lookup(self, object: &Value, key: &str);

    /// Returns the message for a value that is not the `expected` one, such as "a list".
    fn describe_mismatch(expected: &str, found: &Value) -> String;
}

/// A value in a document, together with its path.
#[derive(Clone, Debug)]
pub struct JsonInput<'a, C> {
    value: &'a Value,
    path: String,
    context: C,
}

impl<'a, C: Context> JsonInput<'a, C> {
    /// Wraps a whole document, whose path is empty.
    pub fn document(value: &'a Value, context: C) -> Self {
        Self { value, path: String::new(), context }
    }

    /// Returns the context that the document was given.
    pub fn context(&self) -> C {
        self.context
    }

    /// Returns the path of this value, such as `cases[2].jobs`.
    pub fn path(&self) -> &str {
        &self.path
    }

    /// Returns the JSON value itself.
    pub fn value(&self) -> &'a Value {
        self.value
    }

    /// Returns this value, or `None` if it is null.
    pub fn optional(&self) -> Option<&Self> {
        (!self.value.is_null()).then_some(self)
    }

    /// Returns an error that contrasts `expected` with the actual value.
    pub fn mismatch(&self, expected: &str) -> Problem {
        self.problem(C::describe_mismatch(expected, self.value))
    }

    /// Returns an error at this value's path.
    pub fn problem(&self, message: impl Into<String>) -> Problem {
        Problem::new(&*self.path, message)
    }
}
