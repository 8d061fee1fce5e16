//! The values that operations write and read: EDN and JSON data, with a total order.
//!
//! Values are compared rather than used in arithmetic, so a fraction is stored as its text, a
//! keyword as its name and a set as a list.

use serde::{Serialize, Serializer};
use std::fmt;

/// Maximum number of characters of a value shown in a message.
const DISPLAY_LENGTH_MAX: usize = 60;

/// A key, a value or the name of a client.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Value {
    /// The absence of a value: `nil` or `null`.
    #[default]
    Nil,
    /// A boolean.
    Flag(bool),
    /// An integer.
    Int(i64),
    /// A string or a keyword.
    Text(String),
    /// A sequence of values.
    List(Vec<Value>),
    /// A map, stored as key-value pairs.
    Map(Vec<(Value, Value)>),
}

impl Value {
    /// Returns the items of a list, or an empty slice for any other value.
    pub fn items(&self) -> &[Self] {
        match self {
            Self::List(items) => items,
            _ => &[],
        }
    }

    pub(crate) fn as_text(&self) -> Option<&str> {
        match self {
            Self::Text(text) => Some(text),
            _ => None,
        }
    }

    pub(crate) fn field(&self, name: &str) -> Option<&Self> {
        let Self::Map(fields) = self else { return None };
        fields.iter().find(|(key, _)| key.as_text() == Some(name)).map(|(_, value)| value)
    }

    /// Takes the field `name` out of a map, leaving nil behind.
    pub(crate) fn take_field(&mut self, name: &str) -> Self {
        let Self::Map(fields) = self else { return Self::Nil };
        let field = fields.iter_mut().find(|(key, _)| key.as_text() == Some(name));
        field.map(|(_, value)| std::mem::take(value)).unwrap_or_default()
    }

    pub(crate) fn is_empty(&self) -> bool {
        match self {
            Self::Nil => true,
            Self::Text(text) => text.is_empty(),
            Self::List(items) => items.is_empty(),
            _ => false,
        }
    }

    /// Returns an abbreviated sort key, which is consistent with the order of values and decides
    /// most string comparisons.
    pub(crate) fn sort_prefix(&self) -> u64 {
        match self {
            Self::Nil | Self::Flag(_) | Self::Int(_) => 0,
            Self::Text(text) => text
                .bytes()
                .zip((0..8).rev())
                .map(|(byte, index)| u64::from(byte) << (8 * index))
                .sum(),
            Self::List(_) | Self::Map(_) => u64::MAX,
        }
    }

    /// Returns the cost of copying the value against a consistency checker's
    /// [`WorkBudget`](crate::WorkBudget): one unit for every four bytes.
    pub(crate) fn copy_cost(&self) -> usize {
        8 + match self {
            Self::Text(text) => text.len() / 4,
            Self::List(items) => items.iter().map(Self::copy_cost).sum(),
            Self::Map(fields) => {
                fields.iter().map(|(key, value)| key.copy_cost() + value.copy_cost()).sum()
            }
            _ => 0,
        }
    }

    fn write(&self, out: &mut String) {
        match self {
            Self::Nil => *out += "nil",
            Self::Flag(flag) => *out += &flag.to_string(),
            Self::Int(number) => *out += &number.to_string(),
            Self::Text(text) if is_word(text) => *out += text,
            Self::Text(text) => *out += &format!("{text:?}"),
            Self::List(items) => write_all(out, ['[', ']'], items.iter()),
            Self::Map(fields) => {
                write_all(out, ['{', '}'], fields.iter().flat_map(|(key, value)| [key, value]))
            }
        }
    }
}

fn write_all<'a>(
    out: &mut String,
    [open, close]: [char; 2],
    values: impl Iterator<Item = &'a Value>,
) {
    out.push(open);
    for (index, value) in values.enumerate() {
        if index > 0 {
            out.push(' ');
        }
        value.write(out);
    }
    out.push(close);
}

/// Returns whether `text` can be shown without quotes, because it cannot be mistaken for another
/// kind of value.
fn is_word(text: &str) -> bool {
    text.starts_with(char::is_alphabetic)
        && text.chars().all(|ch| ch.is_alphanumeric() || "-_/".contains(ch))
        && !matches!(text, "nil" | "true" | "false")
}

/// Formats the value briefly and without control characters. A long value keeps both ends, because
/// appended values differ at the end.
impl fmt::Display for Value {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut text = String::new();
        self.write(&mut text);
        let length = text.chars().count();
        if length > DISPLAY_LENGTH_MAX {
            let head = DISPLAY_LENGTH_MAX / 3;
            let tail = length - DISPLAY_LENGTH_MAX * 2 / 3;
            text = text.chars().take(head).chain(['…']).chain(text.chars().skip(tail)).collect();
        }
        out.pad(&text)
    }
}

/// Serializes the value as plain JSON. A map becomes a list of pairs, because its keys need not be
/// strings.
impl Serialize for Value {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Nil => serializer.serialize_unit(),
            Self::Flag(flag) => serializer.serialize_bool(*flag),
            Self::Int(number) => serializer.serialize_i64(*number),
            Self::Text(text) => serializer.serialize_str(text),
            Self::List(items) => items.serialize(serializer),
            Self::Map(fields) => fields.serialize(serializer),
        }
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}
