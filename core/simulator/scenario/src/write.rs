//! YAML output of a scenario: short maps on one line, everything else one entry per line.
//!
//! Parsing the output gives an equal scenario.

use super::repair::escape_json;
use super::{Problem, Scenario, ScenarioError};
use serde::Serialize;
use std::fmt::Write;
use switchyard_base::yaml::{Node, Value, parse, parse_trusted};

/// Maximum width, including indentation, of a map or list that is written on one line.
const WIDTH_MAX: usize = 110;

impl Scenario {
    /// Returns YAML that [`Scenario::parse`] reads back as an equal scenario, if this one was
    /// read from a text or [normalised](Scenario::normalise).
    pub fn to_yaml(&self) -> String {
        to_yaml(self)
    }

    /// Returns the YAML of [`Scenario::to_yaml`], after checking that it can be read back.
    ///
    /// # Errors
    /// Returns an error if the scenario is invalid, or has a
    /// [custom policy](switchyard_base::policy::Policy::custom). The error has a path but no line.
    pub fn try_to_yaml(&self) -> Result<String, ScenarioError> {
        // The text would have `null` for a number that is not finite, and could then be valid.
        self.check().map_err(|Problem { path, message }| ScenarioError {
            path,
            ..ScenarioError::without_position(message)
        })?;

        let yaml = self.to_yaml();
        // Unlike `parse`, `parse_long` accepts a text above the usual length limit.
        Self::parse_long(&yaml, &[]).map_err(|error| ScenarioError {
            line: 0,
            column: 0,
            ..error
        })?;
        Ok(yaml)
    }
}

/// Serialises `data` as YAML. It is first written as JSON, which is valid YAML, and then parsed
/// into the tree to format.
pub fn to_yaml(data: &impl Serialize) -> String {
    let json = serde_json::to_string(data).expect("scenarios have text keys and finite numbers");
    let json = escape_json(&json);
    let root = parse_trusted(&json);
    let mut out = String::new();
    match &root.value {
        Value::Map(pairs) => {
            for pair in pairs {
                write_entry(&mut out, 0, &pair.key, &pair.node, Layout::Block);
            }
        }
        _ => out = format_flow_style(&root) + "\n",
    }
    out
}

/// Serialises `data` as YAML on a single line.
pub fn to_inline_yaml(data: &impl Serialize) -> String {
    format_flow_style(&parse_trusted(&escape_json(
        &serde_json::to_string(data).expect("plain data has text keys"),
    )))
}

#[derive(Clone, Copy, PartialEq)]
enum Layout {
    /// One entry per line, even if all would fit on one.
    Block,
    /// A single line if the value fits.
    Compact,
}

/// Writes `key: value` from the current column on, and ends the line.
fn write_entry(out: &mut String, indent: usize, key: &str, node: &Node, layout: Layout) {
    let key = format_string(key);
    if (layout == Layout::Compact || is_leaf(node))
        && let Some(line) = try_format_inline(node, indent + key.len() + 2)
    {
        let _ = writeln!(out, "{key}: {line}");
        return;
    }
    let _ = writeln!(out, "{key}:");
    write_block(out, indent + 2, node);
}

/// Writes a map or list with one indented entry per line.
fn write_block(out: &mut String, indent: usize, node: &Node) {
    let pad = " ".repeat(indent);
    match &node.value {
        Value::Map(pairs) => {
            for pair in pairs {
                out.push_str(&pad);
                write_entry(out, indent, &pair.key, &pair.node, Layout::Compact);
            }
        }
        Value::List(items) => {
            for item in items {
                let _ = write!(out, "{pad}- ");
                match (&item.value, try_format_inline(item, indent + 2)) {
                    (_, Some(line)) => {
                        let _ = writeln!(out, "{line}");
                    }
                    // The first entry goes on the dash's line, so remove its indentation.
                    (Value::Map(_), None) => {
                        let start = out.len();
                        write_block(out, indent + 2, item);
                        out.replace_range(start..start + indent + 2, "");
                    }
                    (_, None) => {
                        out.truncate(out.trim_end().len());
                        out.push('\n');
                        write_block(out, indent + 2, item);
                    }
                }
            }
        }
        _ => unreachable!("a scalar is always written inline"),
    }
}

/// Returns `node` formatted on one line if it is a leaf, or if it is simple and fits after
/// `column`.
fn try_format_inline(node: &Node, column: usize) -> Option<String> {
    if is_leaf(node) {
        return Some(format_flow_style(node));
    }
    if !is_simple(node) {
        return None;
    }
    let line = format_flow_style(node);
    (column + line.chars().count() <= WIDTH_MAX).then_some(line)
}

fn is_leaf(node: &Node) -> bool {
    match &node.value {
        Value::List(items) => items.is_empty(),
        Value::Map(pairs) => pairs.is_empty(),
        _ => true,
    }
}

/// Returns whether `node` may be written on one line: a map of leaves, a single-entry map with a
/// simple value such as `{round_robin: {quantum: 1s}}`, or a list of leaves that are not strings.
fn is_simple(node: &Node) -> bool {
    match &node.value {
        Value::Map(pairs) if pairs.len() == 1 => {
            is_leaf(&pairs[0].node) || is_simple(&pairs[0].node)
        }
        Value::Map(pairs) => pairs.iter().all(|pair| is_leaf(&pair.node)),
        Value::List(items) => {
            items.iter().all(|item| is_leaf(item) && !matches!(item.value, Value::Text(_)))
        }
        _ => true,
    }
}

fn format_flow_style(node: &Node) -> String {
    match &node.value {
        Value::Null => "null".to_owned(),
        Value::Bool(value) => value.to_string(),
        Value::Unsigned(value) => value.to_string(),
        Value::Negative(value) => value.to_string(),
        Value::Real(value) => format_float(*value),
        Value::Text(value) => format_string(value),
        Value::List(items) => {
            format!("[{}]", items.iter().map(format_flow_style).collect::<Vec<_>>().join(", "))
        }
        Value::Map(pairs) => {
            let pairs = pairs.iter().map(|pair| {
                format!("{}: {}", format_string(&pair.key), format_flow_style(&pair.node))
            });
            format!("{{{}}}", pairs.collect::<Vec<_>>().join(", "))
        }
    }
}

/// Returns the shortest text that parses back to the same bits. Whole numbers have no decimal
/// point.
fn format_float(value: f64) -> String {
    let text = format!("{value:?}");
    match text.strip_suffix(".0") {
        Some(integer) => integer.to_owned(),
        None => text,
    }
}

/// Returns `value` unquoted if YAML can only read it as that string, and otherwise double-quoted as
/// in JSON.
fn format_string(value: &str) -> String {
    let is_safe = |c: char| c.is_alphanumeric() || "_-./()+' ".contains(c);
    let can_omit_quotes = value.starts_with(|c: char| c.is_ascii_alphanumeric())
        && value.chars().all(|c| is_safe(c) || "°µσ×–→".contains(c))
        && !value.ends_with(' ')
        && matches!(parse(value), Ok(Node { value: Value::Text(_), .. }));
    if can_omit_quotes {
        value.to_owned()
    } else {
        escape_json(&serde_json::to_string(value).expect("every string can be written as JSON"))
            .into_owned()
    }
}
