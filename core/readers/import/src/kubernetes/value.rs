//! Readers of scalar fields in the YAML nodes of Kubernetes objects: strings, quantities,
//! timestamps, conditions.

use super::resource::is_cpu;
use crate::quantity::read_quantity;
use crate::tree::{
    field, list_items, map_entries, read_label_map, read_optional, read_u32, unexpected_value_error,
};
use switchyard_algorithms::kube::{Labels, Operator, Quantities, Requirement};
use switchyard_base::order::CollectOrdered as _;
use switchyard_base::yaml::{Node, Pair, ReadError, Value};
use switchyard_text::{Message, phrase};

/// Returns the value at the key path `path` below `node`.
pub fn value_at<'n, 'a>(node: &'n Node<'a>, path: &[&str]) -> Option<&'n Node<'a>> {
    path.iter().try_fold(node, |node, key| field(node, key))
}

/// Returns the string at `path`. Booleans count as strings, because YAML parses an unquoted `true`
/// as a boolean.
pub fn text_at<'n>(node: &'n Node, path: &[&str]) -> Option<&'n str> {
    match &value_at(node, path)?.value {
        Value::Text(text) => Some(text),
        Value::Bool(value) => Some(if *value { "true" } else { "false" }),
        _ => None,
    }
}

/// Returns the non-negative integer at `path`.
pub fn number_at(node: &Node, path: &[&str]) -> Option<u32> {
    read_u32(value_at(node, path)?, i32::MAX as u32).ok()
}

/// Returns the items of the list at `path`, or an empty slice if there is none.
pub fn list_at<'n, 'a>(node: &'n Node<'a>, path: &[&str]) -> &'n [Node<'a>] {
    value_at(node, path).and_then(|list| list_items(list).ok()).unwrap_or_default()
}

pub fn metadata_labels(object: &Node) -> Result<Labels, ReadError> {
    Ok(read_optional(object, "metadata", |metadata| {
        read_optional(metadata, "labels", read_label_map)
    })?
    .flatten()
    .unwrap_or_default())
}

pub fn annotation<'n>(object: &'n Node, key: &str) -> Option<&'n str> {
    text_at(object, &["metadata", "annotations", key])
}

pub fn status_condition<'n, 'a>(object: &'n Node<'a>, kind: &str) -> Option<&'n Node<'a>> {
    list_at(object, &["status", "conditions"])
        .iter()
        .find(|condition| text_at(condition, &["type"]) == Some(kind))
}

pub fn is_condition_true(condition: &Node) -> bool {
    matches!(text_at(condition, &["status"]), Some("True" | "true"))
}

/// Parses the resource amounts under `key` into millicores, bytes or counts, rounded up as
/// Kubernetes does.
pub fn read_quantities(node: &Node, key: &str) -> Result<Quantities, ReadError> {
    let read_entry = |pair: &Pair| {
        let value = read_quantity(&pair.node).map_err(|error| error.with_parent_key(&pair.key))?;
        let value = if is_cpu(&pair.key) { value * 1_000.0 } else { value };
        // A product of doubles may lie just above the whole number that was written.
        let rounded = if (value - value.round()).abs() <= value * 1e-15 {
            value.round()
        } else {
            value.ceil()
        };
        Ok((pair.key.to_string(), rounded as i64))
    };
    let has_value = |pair: &&Pair| !matches!(pair.node.value, Value::Null);
    Ok(read_optional(node, key, |map| {
        map_entries(map)?.iter().filter(has_value).map(read_entry).try_collect_ordered()
    })?
    .unwrap_or_default())
}

/// Parses a number of seconds, which has 64 bits in Kubernetes, and clamps it to the range of
/// `u32`.
pub fn read_seconds(node: &Node) -> Result<u32, ReadError> {
    match node.value {
        Value::Unsigned(seconds) => Ok(u32::try_from(seconds).unwrap_or(u32::MAX)),
        Value::Negative(_) => Ok(0),
        _ => read_u32(node, u32::MAX)
            .map_err(|_| unexpected_value_error(node, phrase!("a whole number", "整数"))),
    }
}

/// Parses the timestamp at `path`, such as `2026-03-01T09:30:00Z`, into Unix seconds.
pub fn timestamp_at(node: &Node, path: &[&str]) -> Option<i64> {
    let text = text_at(node, path)?;
    let number = |from: usize, digits: usize| {
        text.get(from..from + digits)?.parse::<u16>().ok().map(i64::from)
    };
    let (year, month @ 1..=12, day) = (number(0, 4)?, number(5, 2)?, number(8, 2)?) else {
        return None;
    };

    // `date_to_rd` requires a valid date, and `day` may exceed the length of the month.
    let days = i64::from(datealgo::date_to_rd((year as i32, month as u8, 1))) + day - 1;
    Some(((days * 24 + number(11, 2)?) * 60 + number(14, 2)?) * 60 + number(17, 2)?)
}

/// Creates a label requirement. The error is in both English and Chinese, because an import warning
/// may quote it.
pub fn new_requirement(
    key: String,
    operator: Operator,
    values: Vec<String>,
) -> Result<Requirement, ReadError> {
    Requirement::new(&key, operator, values)
        .map_err(|error| ReadError::unlocated(Message::from_error(error)))
}
