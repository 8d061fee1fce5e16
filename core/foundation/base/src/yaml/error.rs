//! The error type for reading YAML, with a source position and a path.

use super::SourcePosition;
use super::de::unknown_message;
use crate::hint::truncate_for_message;
use std::fmt;
use switchyard_text::{Message, Phrase, phrase};

/// The word for a field in error messages, in English and Chinese.
const FIELD: Phrase = phrase!("field", "字段");

/// An error from reading YAML. As it propagates, its path grows, and its position is set once. It
/// is boxed because every deserializer returns it and errors are rare.
#[derive(Clone, Debug)]
pub struct ReadError(Box<Details>);

#[derive(Clone, Debug)]
struct Details {
    position: Option<SourcePosition>,
    /// Path segments, innermost first.
    path: Vec<String>,
    message: Message,
}

impl ReadError {
    /// Creates an error without a source position.
    #[cold]
    pub fn unlocated(message: impl Into<Message>) -> Self {
        Self(Box::new(Details { position: None, path: Vec::new(), message: message.into() }))
    }

    /// Creates an error at `position`.
    #[cold]
    pub fn at(position: SourcePosition, message: impl Into<Message>) -> Self {
        Self::unlocated(message).with_fallback_position(position)
    }

    #[cold]
    pub(super) fn unknown_field(field: &str, valid_fields: &'static [&'static str]) -> Self {
        Self::unknown_name(FIELD, field, valid_fields)
    }

    #[cold]
    pub(super) fn unknown_name(noun: Phrase, name: &str, valid: &'static [&'static str]) -> Self {
        Self::unlocated(unknown_message(noun, name, valid))
    }

    /// Sets the error's position, unless it already has one.
    #[cold]
    #[inline(never)]
    pub fn with_fallback_position(mut self, position: SourcePosition) -> Self {
        self.0.position.get_or_insert(position);
        self
    }

    /// Prepends `segment` to the error's path.
    #[cold]
    #[inline(never)]
    pub fn with_parent_key(mut self, segment: &str) -> Self {
        self.0.path.push(truncate_for_message(segment));
        self
    }

    /// Prepends a list index to the error's path.
    #[cold]
    #[inline(never)]
    pub fn with_parent_index(self, index: usize) -> Self {
        self.with_parent_key(&index.to_string())
    }

    /// Returns the line and column, which are 0 if the error has no position.
    pub fn position(&self) -> SourcePosition {
        self.0.position.unwrap_or_default()
    }

    /// Returns the dotted path, such as `policies.queue`.
    pub fn path(&self) -> String {
        // No valid scenario is nested deeper than this.
        const SHOWN_MAX: usize = 12;
        let ellipsis = (self.0.path.len() > SHOWN_MAX).then_some("...");
        let path: Vec<_> =
            self.0.path.iter().rev().take(SHOWN_MAX).map(String::as_str).chain(ellipsis).collect();
        path.join(".")
    }
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.message.fmt(f)
    }
}

impl std::error::Error for ReadError {}
