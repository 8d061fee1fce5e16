//! The error of reading YAML, with its place and path.

use super::Mark;
use super::de::unknown_message;
use crate::hint::short;
use std::fmt;

/// An error on its way up: its path grows, its place is set once. Boxed, because every reader returns it and hardly
/// ever has one.
#[derive(Clone, Debug)]
pub struct ReadError(Box<Details>);

#[derive(Clone, Debug)]
struct Details {
    mark: Option<Mark>,
    /// Innermost first.
    path: Vec<String>,
    message: String,
    /// A field that its map does not have, and those that it has.
    unknown: Option<(String, &'static [&'static str])>,
}

impl ReadError {
    #[cold]
    pub fn unlocated(message: impl Into<String>) -> Self {
        Self(Box::new(Details { mark: None, path: Vec::new(), message: message.into(), unknown: None }))
    }

    #[cold]
    pub fn at(mark: Mark, message: impl Into<String>) -> Self {
        Self::unlocated(message).or_at(mark)
    }

    #[cold]
    pub(super) fn unknown_field(field: &str, known: &'static [&'static str]) -> Self {
        let mut error = Self::unlocated(unknown_message("field", field, known));
        error.0.unknown = Some((field.to_owned(), known));
        error
    }

    /// The same, where an unknown field might also have been one of `more`.
    pub fn also_expecting(mut self, more: &[&str]) -> Self {
        if let Some((field, known)) = &self.0.unknown {
            self.0.message = unknown_message("field", field, &[known, more].concat());
        }
        self
    }

    /// The same, at `mark` unless it already has a place.
    #[cold]
    #[inline(never)]
    pub fn or_at(mut self, mark: Mark) -> Self {
        self.0.mark.get_or_insert(mark);
        self
    }

    /// The same, seen from the thing that holds `segment`.
    #[cold]
    #[inline(never)]
    pub fn within(mut self, segment: &str) -> Self {
        self.0.path.push(short(segment));
        self
    }

    /// The same, seen from the list that holds it at `place`.
    #[cold]
    #[inline(never)]
    pub fn within_list(self, place: usize) -> Self {
        self.within(&place.to_string())
    }

    /// The line and column; 0 for an error without a place.
    pub fn mark(&self) -> Mark {
        self.0.mark.unwrap_or_default()
    }

    /// The path, such as `policies.queue`.
    pub fn path(&self) -> String {
        // Nothing in a scenario lies deeper than this; what does is garbage.
        const SHOWN_MAX: usize = 12;
        let deeper = (self.0.path.len() > SHOWN_MAX).then_some("...");
        let path: Vec<_> = self.0.path.iter().rev().take(SHOWN_MAX).map(String::as_str).chain(deeper).collect();
        path.join(".")
    }
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.message)
    }
}

impl std::error::Error for ReadError {}
