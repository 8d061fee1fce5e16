//! Durations, numbers and booleans in a Docker Compose file. Each may be a string, as it may come
//! from a variable.

use crate::tree::{self, unexpected_value_error};
use switchyard_base::clock::{Duration, LONGEST_MICROS};
use switchyard_base::yaml::{Node, ReadError, Value};
use switchyard_text::{message, phrase};

/// Parses an integer from 0 to `max`.
pub fn parse_integer(node: &Node, max: u32) -> Result<u32, ReadError> {
    let Value::Text(text) = &node.value else { return tree::read_u32(node, max) };
    let parsed = text.trim().parse().ok().filter(|number| *number <= max);
    parsed.ok_or_else(|| {
        unexpected_value_error(node, message!("a whole number from 0 to {max}", "整数，0 到 {max}"))
    })
}

/// Parses a boolean, including strings such as `yes` and `off`.
pub fn parse_bool(node: &Node) -> Result<bool, ReadError> {
    let Value::Text(text) = &node.value else { return tree::read_bool(node) };
    match text.trim().to_ascii_lowercase().as_str() {
        "true" | "yes" | "on" | "y" | "1" => Ok(true),
        "false" | "no" | "off" | "n" | "0" => Ok(false),
        _ => Err(unexpected_value_error(node, phrase!("true or false", "true 或 false"))),
    }
}

/// Parses a duration such as `1m30s`, `500ms` or `2h5m`.
pub fn parse_duration(node: &Node) -> Result<Duration, ReadError> {
    let invalid = || {
        unexpected_value_error(
            node,
            phrase!("a length of time such as 1m30s or 500ms", "时长，如 1m30s 或 500ms"),
        )
    };
    let text = match &node.value {
        Value::Text(text) => text.trim(),
        Value::Unsigned(0) => "0",
        _ => return Err(invalid()),
    };

    let mut rest = text;
    let mut total_seconds = 0.0;
    if rest == "0" {
        return Ok(Duration::ZERO);
    }
    if rest.is_empty() {
        return Err(invalid());
    }

    while !rest.is_empty() {
        let digits = rest.find(|c: char| !c.is_ascii_digit() && c != '.').ok_or_else(invalid)?;
        let number: f64 = rest[..digits].parse().map_err(|_| invalid())?;
        rest = &rest[digits..];
        let units = [
            ("ns", 1e-9),
            ("us", 1e-6),
            ("µs", 1e-6),
            ("ms", 1e-3),
            ("s", 1.0),
            ("m", 60.0),
            ("h", 3_600.0),
            ("d", 86_400.0),
            ("w", 604_800.0),
        ];
        let (unit, seconds) =
            units.into_iter().find(|(unit, _)| rest.starts_with(unit)).ok_or_else(invalid)?;
        rest = &rest[unit.len()..];
        total_seconds += number * seconds;
    }

    Duration::from_secs_f64(total_seconds)
        .filter(|time| time.0 <= LONGEST_MICROS)
        .ok_or_else(invalid)
}
