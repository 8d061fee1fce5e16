//! Interpolation of variables in Compose files: `$NAME`, `${NAME}`, and defaults for those that are unset or empty.
//!
//! `${NAME:-default}`, `${NAME:+other}` and `${NAME:?message}` take an empty value for none, the same without a colon do
//! not; all may have variables inside, and `$$` is a dollar. A variable without a value is empty. One that must have a
//! value is empty too, with a note: a file is often brought without the `.env` that goes with it.

use super::dotenv;
use crate::tree::Ignored;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::hint::short;
use switchyard_base::yaml::{Node, ReadError, Value};
use switchyard_scenario::TEXT_LIMIT;

/// How deep defaults may have variables with defaults of their own.
const DEPTH_MAX: u32 = 16;
/// The most names in one sentence.
const NAMES_MAX: usize = 40;

/// The values of variables, and what was asked of them.
#[derive(Clone, Debug, Default)]
pub(super) struct Variables {
    known: BTreeMap<String, String>,
    /// Names that had no value.
    unset: BTreeSet<String>,
    /// Names that had to have one, with what the file says of them.
    required: BTreeMap<String, String>,
    /// How many bytes values have become in the file.
    expanded_bytes: usize,
}

impl Variables {
    /// The value of a variable.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.known.get(name).map(String::as_str)
    }

    /// Sets a variable that has no value yet.
    pub fn set(&mut self, name: &str, value: String) {
        self.known.entry(name.to_owned()).or_insert(value);
    }

    /// Sets what a `.env` file says. What has a value keeps it; of two lines of the file the last counts.
    pub fn load_dotenv(&mut self, path: &str, text: &str, ignored: &mut Ignored) {
        let mut all = self.clone();
        let (lines, wrong) = dotenv::lines(text);
        if let Some(number) = wrong {
            ignored.add(format!("line {number} of {} is not NAME=value", short(path)));
        }
        for dotenv::Line { name, value, literal } in lines {
            let value = if literal { value } else { all.expand(&value, DEPTH_MAX) };
            if !self.known.contains_key(name) {
                all.known.insert(name.to_owned(), value);
            }
        }
        self.known = all.known;
    }

    /// Takes over what was asked of `other`, which began as a copy.
    pub fn merge_lookups(&mut self, other: Self) {
        self.expanded_bytes = other.expanded_bytes;
        self.unset.extend(other.unset);
        self.required.extend(other.required);
    }

    /// Tells which variables had no value.
    pub fn note_unset(&self, ignored: &mut Ignored) {
        for (name, message) in self.required.iter().take(NAMES_MAX) {
            let message = if message.is_empty() { String::new() } else { format!(" ({:?})", short(message)) };
            ignored.add(format!("{} must have a value{message}, and none is known here: it is empty", short(name)));
        }
        let names: Vec<_> = self.unset.iter().take(NAMES_MAX).map(|name| short(name)).collect();
        let more = if self.unset.len() > NAMES_MAX { ", ..." } else { "" };
        if !names.is_empty() {
            ignored.add(format!("variables that are not set, and so empty: {}{more}", names.join(", ")));
        }
    }

    /// Puts the values of variables in their places, everywhere but in keys. A text that comes to nothing counts as not
    /// being there, and an item of a list that does is none.
    pub fn substitute(&mut self, node: &mut Node) -> Result<(), ReadError> {
        match &mut node.value {
            Value::Text(text) if text.contains('$') => {
                let value = self.expand(text, DEPTH_MAX);
                if self.expanded_bytes > TEXT_LIMIT {
                    let most = TEXT_LIMIT / 1_000_000;
                    return Err(ReadError::at(node.mark, format!("variables expand to more than {most} MB here")));
                }
                node.value = if value.is_empty() { Value::Null } else { Value::Text(Cow::Owned(value)) };
                Ok(())
            }
            Value::List(items) => {
                let said = |item: &Node| !matches!(item.value, Value::Null);
                let before = items.iter().filter(|item| said(item)).count();
                items.iter_mut().try_for_each(|item| self.substitute(item))?;
                if items.iter().filter(|item| said(item)).count() < before {
                    items.retain(said);
                }
                Ok(())
            }
            Value::Map(pairs) => pairs.iter_mut().try_for_each(|pair| self.substitute(&mut pair.node)),
            _ => Ok(()),
        }
    }

    fn expand(&mut self, text: &str, depth: u32) -> String {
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
                // What is not closed stays as it is, to the end.
                let Some(end) = closing_brace(inner) else { break };
                let name = name_of(inner);
                let value =
                    (!name.is_empty() && depth > 0).then(|| self.expand_braced(name, &inner[name.len()..end], depth));
                match value.flatten() {
                    Some(value) => out.push_str(&value),
                    None => out.push_str(&rest[start..start + end + 3]),
                }
                rest = &inner[end + 1..];
                continue;
            }
            let name = name_of(after);
            if name.is_empty() {
                out.push('$')
            } else {
                out.push_str(&self.value(name))
            }
            rest = &after[name.len()..];
        }
        out + rest
    }

    /// The value of `${name...}`; `None` when what follows the name is nothing that Compose knows.
    fn expand_braced(&mut self, name: &str, rest: &str, depth: u32) -> Option<String> {
        if rest.is_empty() {
            return Some(self.value(name));
        }
        let (counts_empty, operator) = match rest.strip_prefix(':') {
            Some(rest) => (true, rest),
            None => (false, rest),
        };
        let word = operator.get(1..)?;
        let is_set = self.get(name).is_some_and(|value| !(counts_empty && value.is_empty()));
        match (operator.as_bytes()[0], is_set) {
            (b'-' | b'?', true) => Some(self.value(name)),
            (b'-', false) | (b'+', true) => Some(self.expand(word, depth - 1)),
            (b'+', false) => Some(String::new()),
            (b'?', false) => {
                let message = self.expand(word, depth - 1);
                self.required.insert(name.to_owned(), message);
                Some(String::new())
            }
            _ => None,
        }
    }

    fn value(&mut self, name: &str) -> String {
        let Some(value) = self.known.get(name) else {
            self.unset.insert(name.to_owned());
            return String::new();
        };
        self.expanded_bytes += value.len();
        if self.expanded_bytes > TEXT_LIMIT { String::new() } else { value.clone() }
    }
}

/// The name of a variable that `text` begins with.
fn name_of(text: &str) -> &str {
    let end = text.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(text.len());
    if text.starts_with(|c: char| c.is_ascii_digit()) { "" } else { &text[..end] }
}

/// Where the brace that was opened before `text` is closed.
fn closing_brace(text: &str) -> Option<usize> {
    let mut depth = 1;
    for (place, character) in text.char_indices() {
        match character {
            '{' => depth += 1,
            '}' => depth -= 1,
            _ => {}
        }
        if depth == 0 {
            return Some(place);
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    fn variables() -> Variables {
        let mut variables = Variables::default();
        variables.set("A", "a".to_owned());
        variables.set("EMPTY", String::new());
        variables
    }

    #[test]
    fn variables_become_what_the_specification_says() {
        for (text, expected) in [
            ("$A ${A} $A-$A$A", "a a a-aa"),
            ("nginx:${TAG:-1.25}", "nginx:1.25"),
            ("${A:-x}${A-x}", "aa"),
            ("${EMPTY:-x}${EMPTY-x}", "x"),
            ("${NONE-x}${NONE}$NONE", "x"),
            ("${NONE:-${EMPTY:-deep}}!", "deep!"),
            ("${NONE:-${A}${A}}", "aa"),
            ("${A:+x}${EMPTY:+x}${EMPTY+y}${NONE+x}", "xy"),
            ("${A:?must be set}${A?must}", "aa"),
            ("${NONE:?must be set}${EMPTY:?must}${EMPTY?may}", ""),
            ("$$A and $$5 and $${A}", "$A and $5 and ${A}"),
            ("${OPEN", "${OPEN"),
            ("${A/b/c} ${} $5 100 $ $(date)", "${A/b/c} ${} $5 100 $ $(date)"),
            ("${NONE:-}", ""),
            ("${NONE:-{\"a\": 1}}", "{\"a\": 1}"),
        ] {
            assert_eq!(variables().expand(text, DEPTH_MAX), expected, "{text}");
        }
    }

    #[test]
    fn what_has_no_value_is_told_by_its_name() {
        let mut variables = variables();
        variables.expand("$X ${Y} ${Z:-z} ${W:+w} ${V:?say V} ${EMPTY} ${EMPTY:?}", DEPTH_MAX);
        let mut ignored = Ignored::default();
        variables.note_unset(&mut ignored);
        assert_eq!(
            ignored.sentences(),
            [
                "EMPTY must have a value, and none is known here: it is empty",
                "V must have a value (\"say V\"), and none is known here: it is empty",
                "variables that are not set, and so empty: X, Y",
            ]
        );
    }

    #[test]
    fn many_braces_take_no_long_time() {
        let open = "${".repeat(200_000);
        assert_eq!(variables().expand(&open, DEPTH_MAX), open);
        let deep = format!("{}x{}", "${NONE:-".repeat(50_000), "}".repeat(50_000));
        assert!(variables().expand(&deep, DEPTH_MAX).starts_with("${NONE:-"));
    }

    #[test]
    fn variables_of_variables_do_not_grow_without_end() {
        let mut text = "A0=0123456789\n".to_owned();
        for level in 1..40 {
            text += &format!("A{level}=$A{0}$A{0}$A{0}$A{0}\n", level - 1);
        }
        let mut variables = Variables::default();
        variables.load_dotenv(".env", &text, &mut Ignored::default());
        assert!(variables.known.values().map(String::len).sum::<usize>() <= 2 * TEXT_LIMIT);
    }
}
