//! Interpolation of variables in Compose files: `$NAME`, `${NAME}`, and defaults for those that are
//! unset or empty.
//!
//! `${NAME:-default}`, `${NAME:+other}` and `${NAME:?message}` treat an empty value as unset; the
//! forms without a colon do not. All may contain nested variables, and `$$` is a literal dollar
//! sign. An unset variable is empty. An unset required variable is an error only in a setting
//! that the simulation reads, because files are often imported without their `.env`.

use super::dotenv;
use super::keys::Part;
use crate::tree::ImportNotes;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::hint::truncate_for_message;
use switchyard_base::yaml::{Node, ReadError, Value};
use switchyard_scenario::TEXT_LIMIT;
use switchyard_text::{Message, message};

/// The maximum nesting depth of variables within defaults.
const DEPTH_MAX: u32 = 16;
/// The maximum number of variables listed in the note.
const NAMES_MAX: usize = 40;

/// The values of variables, and a record of the lookups that failed.
#[derive(Clone, Debug, Default)]
pub struct Variables {
    values: BTreeMap<String, String>,
    /// The unset variables that a name or a setting refers to.
    unset: BTreeSet<String>,
    /// The failed lookups of the text that is being expanded.
    failures: Failures,
    /// The total number of bytes substituted so far.
    expanded_bytes: usize,
}

/// The variables that a text refers to and that have no value.
#[derive(Clone, Debug, Default)]
struct Failures {
    unset: BTreeSet<String>,
    /// The first of them that the text requires.
    required: Option<String>,
}

impl Variables {
    /// Returns the value of the variable `name`.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.values.get(name).map(String::as_str)
    }

    /// Sets a variable, unless it already has a value.
    pub fn set_if_absent(&mut self, name: &str, value: String) {
        self.values.entry(name.to_owned()).or_insert(value);
    }

    /// Loads the variables of a `.env` file. Variables that were already set keep their values.
    /// Within the file, the last assignment wins.
    pub fn load_dotenv(&mut self, path: &str, text: &str, notes: &mut ImportNotes) {
        let mut updated = self.clone();
        let (lines, invalid_line) = dotenv::parse_env_file(text);
        if let Some(number) = invalid_line {
            notes.add(message!(
                "line {number} of {} is not NAME=value",
                "{} 的第 {number} 行不是 NAME=value",
                truncate_for_message(path)
            ));
        }
        for dotenv::EnvVariable { name, value, literal } in lines {
            let value = if literal { value } else { updated.interpolate(&value) };
            if !self.values.contains_key(name) {
                updated.values.insert(name.to_owned(), value);
            }
        }
        self.values = updated.values;
    }

    /// Returns `text` with its variables replaced by their values. Once all substitutions together
    /// exceed [`TEXT_LIMIT`] bytes, further values are empty.
    pub fn interpolate(&mut self, text: &str) -> String {
        self.expand(text, DEPTH_MAX)
    }

    /// Takes over the failed lookups and the byte count of `other`, which began as a clone of
    /// `self`.
    pub(super) fn merge_failed_lookups(&mut self, other: Self) {
        self.expanded_bytes = other.expanded_bytes;
        self.unset.extend(other.unset);
    }

    /// Adds a note about the variables that were referenced but unset.
    pub(super) fn note_unset(&self, notes: &mut ImportNotes) {
        let names: Vec<_> =
            self.unset.iter().take(NAMES_MAX).map(|name| truncate_for_message(name)).collect();
        let ellipsis = if self.unset.len() > NAMES_MAX { ", ..." } else { "" };
        if !names.is_empty() {
            notes.add(message!(
                "variables that are not set, and so empty: {}{ellipsis}",
                "未设置、因而为空的变量：{}{ellipsis}",
                names.join(", ")
            ));
        }
    }

    /// Interpolates variables in all values of `node`, but not in keys. A string that expands to
    /// nothing becomes null, and such list items are removed. `part` is what `node` is to the file.
    pub(super) fn substitute(&mut self, node: &mut Node, part: Part) -> Result<(), ReadError> {
        match &mut node.value {
            Value::Text(text) if text.contains('$') => {
                let value = self.interpolate(text);
                if self.expanded_bytes > TEXT_LIMIT {
                    let limit_mb = TEXT_LIMIT / 1_000_000;
                    return Err(ReadError::at(
                        node.mark,
                        message!(
                            "variables expand to more than {limit_mb} MB here",
                            "这里的变量展开后超过 {limit_mb} MB"
                        ),
                    ));
                }
                self.record_failures(part).map_err(|message| ReadError::at(node.mark, message))?;
                node.value =
                    if value.is_empty() { Value::Null } else { Value::Text(Cow::Owned(value)) };
                Ok(())
            }
            Value::List(items) => {
                let has_value = |item: &Node| !matches!(item.value, Value::Null);
                let before = items.iter().filter(|item| has_value(item)).count();
                items.iter_mut().try_for_each(|item| self.substitute(item, part))?;
                if items.iter().filter(|item| has_value(item)).count() < before {
                    items.retain(has_value);
                }
                Ok(())
            }
            Value::Map(pairs) => {
                for pair in pairs {
                    self.substitute(&mut pair.node, part.inner(&pair.key))
                        .map_err(|error| error.with_parent_key(&pair.key))?;
                }
                Ok(())
            }
            _ => Ok(()),
        }
    }

    /// Keeps the failed lookups of the last text for the note, if they matter in `part`.
    fn record_failures(&mut self, part: Part) -> Result<(), Message> {
        let Failures { unset, required } = std::mem::take(&mut self.failures);
        match (part, required) {
            (Part::Irrelevant, _) => {}
            (Part::Name, _) | (_, None) => self.unset.extend(unset),
            (_, Some(name)) => {
                return Err(message!(
                    "{} must have a value: set it in .env, or write the value here",
                    "{} 必须有值：请在 .env 中设置，或者把值直接写在这里",
                    truncate_for_message(&name)
                ));
            }
        }
        Ok(())
    }

    fn expand(&mut self, text: &str, depth_left: u32) -> String {
        let mut out = String::new();
        let mut rest = text;
        while let Some(start) = rest.find('$') {
            out.push_str(&rest[..start]);
            let after = &rest[start + 1..];
            if let Some(after) = after.strip_prefix('$') {
                out.push('$');
                rest = after;
                continue;
            }

            if let Some(inner) = after.strip_prefix('{') {
                // Without a closing brace, the rest of the text is not expanded.
                let Some(end) = closing_brace(inner) else { return out + &rest[start..] };
                let name = leading_name(inner);
                let value = if !name.is_empty() && depth_left > 0 {
                    self.expand_braced(name, &inner[name.len()..end], depth_left)
                } else {
                    None
                };
                match value {
                    Some(value) => out.push_str(&value),
                    None => out.push_str(&rest[start..start + end + "${}".len()]),
                }
                rest = &inner[end + 1..];
                continue;
            }

            let name = leading_name(after);
            if name.is_empty() {
                out.push('$')
            } else {
                out.push_str(&self.value(name))
            }
            rest = &after[name.len()..];
        }
        out + rest
    }

    /// Expands `${name...}`, where `rest` follows the name. Returns `None` if `rest` is not valid
    /// Compose syntax.
    fn expand_braced(&mut self, name: &str, rest: &str, depth_left: u32) -> Option<String> {
        if rest.is_empty() {
            return Some(self.value(name));
        }
        let (empty_is_unset, operator) = match rest.strip_prefix(':') {
            Some(rest) => (true, rest),
            None => (false, rest),
        };
        let operand = operator.get(1..)?;
        let is_set = self.get(name).is_some_and(|value| !(empty_is_unset && value.is_empty()));
        match (operator.as_bytes()[0], is_set) {
            (b'-' | b'?', true) => Some(self.value(name)),
            (b'-', false) | (b'+', true) => Some(self.expand(operand, depth_left - 1)),
            (b'+', false) => Some(String::new()),
            (b'?', false) => {
                self.failures.unset.insert(name.to_owned());
                self.failures.required.get_or_insert_with(|| name.to_owned());
                Some(String::new())
            }
            _ => None,
        }
    }

    fn value(&mut self, name: &str) -> String {
        let Some(value) = self.values.get(name) else {
            self.failures.unset.insert(name.to_owned());
            return String::new();
        };
        self.expanded_bytes += value.len();
        if self.expanded_bytes > TEXT_LIMIT { String::new() } else { value.clone() }
    }
}

/// Returns the variable name at the start of `text`, or an empty string.
fn leading_name(text: &str) -> &str {
    let end = text.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(text.len());
    if text.starts_with(|c: char| c.is_ascii_digit()) { "" } else { &text[..end] }
}

/// Returns the byte offset of the `}` that closes a brace opened just before `text`.
fn closing_brace(text: &str) -> Option<usize> {
    let mut depth = 1;
    for (offset, character) in text.char_indices() {
        match character {
            '{' => depth += 1,
            '}' => depth -= 1,
            _ => {}
        }
        if depth == 0 {
            return Some(offset);
        }
    }
    None
}
