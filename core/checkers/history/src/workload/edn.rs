//! EDN output. Unlike [`Value`](crate::Value), [`Edn`] distinguishes a report's keywords from a
//! node's strings.

use serde_json::Value as Json;
use std::fmt::{self, Write};

/// Maximum nesting depth written for a node's data. The crate's parser accepts 64 levels, some of
/// which the enclosing report uses.
const DEPTH_MAX: usize = 48;

/// A value of `results.edn` or `history.edn`. It is displayed on 1 line, without control
/// characters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edn {
    /// Nil, a boolean, a number, a string, or any JSON that a node sent.
    Data(Json),
    /// A keyword, without its colon.
    Keyword(String),
    /// A vector.
    List(Vec<Edn>),
    /// A map, with its entries in output order.
    Map(Vec<(Edn, Edn)>),
}

impl Edn {
    /// Creates the keyword `:name`.
    pub fn keyword(name: &str) -> Self {
        Self::Keyword(name.to_owned())
    }

    /// Creates a vector of `items`.
    pub fn list<T: Into<Self>>(items: impl IntoIterator<Item = T>) -> Self {
        Self::List(items.into_iter().map(Into::into).collect())
    }

    /// Creates a map whose keys are keywords.
    pub fn map<'n>(fields: impl IntoIterator<Item = (&'n str, Self)>) -> Self {
        Self::Map(fields.into_iter().map(|(name, value)| (Self::keyword(name), value)).collect())
    }

    /// Returns a map's value for the keyword `:name`.
    pub fn get(&self, name: &str) -> Option<&Self> {
        let Self::Map(fields) = self else { return None };
        fields
            .iter()
            .find(|(key, _)| matches!(key, Self::Keyword(key) if key == name))
            .map(|(_, value)| value)
    }
}

impl<T: Into<Json>> From<T> for Edn {
    fn from(data: T) -> Self {
        Self::Data(data.into())
    }
}

impl fmt::Display for Edn {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Data(json) => JsonAsEdn(json, 0).fmt(out),
            Self::Keyword(name) if is_keyword(name) => write!(out, ":{name}"),
            Self::Keyword(name) => Quoted(name).fmt(out),
            Self::List(items) => write_list(out, ["[", " ", "]"], items),
            Self::Map(fields) => write_list(
                out,
                ["{", ", ", "}"],
                fields.iter().map(|(key, value)| Pair(key, value)),
            ),
        }
    }
}

/// A JSON value to display as EDN, with its nesting depth.
pub(super) struct JsonAsEdn<'j>(pub(super) &'j Json, pub(super) usize);

impl fmt::Display for JsonAsEdn<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self(json, depth) = *self;
        match json {
            Json::Null => out.write_str("nil"),
            Json::Bool(_) | Json::Number(_) => write!(out, "{json}"),
            Json::String(text) => Quoted(text).fmt(out),
            _ if depth >= DEPTH_MAX => Quoted("…").fmt(out),
            Json::Array(items) => write_list(
                out,
                ["[", " ", "]"],
                items.iter().map(|item| JsonAsEdn(item, depth + 1)),
            ),
            Json::Object(fields) => write_list(
                out,
                ["{", ", ", "}"],
                fields.iter().map(|(key, value)| Pair(Quoted(key), JsonAsEdn(value, depth + 1))),
            ),
        }
    }
}

struct Pair<K, V>(K, V);

impl<K: fmt::Display, V: fmt::Display> fmt::Display for Pair<K, V> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} {}", self.0, self.1)
    }
}

struct Quoted<'t>(&'t str);

impl fmt::Display for Quoted<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_char('"')?;
        for ch in self.0.chars() {
            match ch {
                '"' | '\\' => write!(out, "\\{ch}")?,
                '\n' => out.write_str("\\n")?,
                // Line separators and bidirectional marks can garble a terminal just like control
                // characters.
                '\0'..='\u{1f}'
                | '\u{7f}'..='\u{9f}'
                | '\u{2028}'..='\u{202e}'
                | '\u{2066}'..='\u{2069}' => {
                    write!(out, "\\u{:04x}", u32::from(ch))?;
                }
                _ => out.write_char(ch)?,
            }
        }
        out.write_char('"')
    }
}

fn write_list<T: fmt::Display>(
    out: &mut fmt::Formatter<'_>,
    [open, separator, close]: [&str; 3],
    items: impl IntoIterator<Item = T>,
) -> fmt::Result {
    out.write_str(open)?;
    for (index, item) in items.into_iter().enumerate() {
        write!(out, "{}{item}", if index == 0 { "" } else { separator })?;
    }
    out.write_str(close)
}

fn is_keyword(name: &str) -> bool {
    name.starts_with(|ch: char| ch.is_ascii_alphabetic())
        && name.chars().all(|ch| ch.is_ascii_alphanumeric() || "-_?".contains(ch))
}
