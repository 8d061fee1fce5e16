//! Readers of histories, logs and traces. The content says which format a file has.
//!
//! | has | is |
//! | --- | --- |
//! | a JSON object whose first key is `switchyard_recording` | a recording |
//! | a JSON object with `resourceSpans` | an OpenTelemetry trace |
//! | one with `operationName` and `spanID` | a trace of Jaeger |
//! | an expression with `(?<clock>` in its first line, or a host before its vector clock | a ShiViz log |
//! | anything else | a history |

mod clocks;
mod expression;
mod shiviz;
mod otlp;
mod jaeger;
mod recorded;

use crate::{Recording, Text, text};
use switchyard_history::{Error, Place};

/// The longest trace or log that is read.
const BYTES_MAX: usize = 32_000_000;
/// The most characters that are kept of a name or of an event.
const TEXT_MAX: usize = 300;
const START: Place = Place { line: 1, column: 1 };

/// How a ShiViz log is read. The default is its first execution, by the expression or the layout that it has itself.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Selection {
    /// Which execution, from 0.
    pub execution: usize,
    /// A regular expression with the groups `host`, `clock` and `event`.
    pub pattern: Option<String>,
}

/// Reads a history, a recording, a ShiViz log, or a trace of OpenTelemetry or Jaeger.
///
/// # Errors
/// With line and column, when the text is none of them.
pub fn read(text: &str) -> Result<Recording, Error> {
    read_with(text, &Selection::default())
}

/// The same with a choice of what is read of a ShiViz log.
///
/// # Errors
/// As [`read()`], and when the text has no such execution.
pub fn read_with(text: &str, selection: &Selection) -> Result<Recording, Error> {
    let text = text.trim_start_matches('\u{feff}');
    let is_plain = *selection == Selection::default();
    let reader: &dyn Fn(&str) -> Result<Recording, Error> = if is_plain && recorded::is_recording(text) {
        &recorded::read
    } else if is_plain && otlp::is_trace(text) {
        &otlp::read
    } else if is_plain && jaeger::is_trace(text) {
        &jaeger::read
    } else if !is_plain || shiviz::is_log(text) {
        &|text| shiviz::read(text, selection)
    } else {
        let reading = switchyard_history::read_all(text)?;
        let facts = skipped_lines_note(&reading.left_out).into_iter().collect();
        return Ok(Recording { history: Some(reading.history), facts, ..Recording::default() });
    };
    if text.len() > BYTES_MAX {
        return Err(error(START, format!("the text is too long: expected at most {} MB", BYTES_MAX / 1_000_000)));
    }
    reader(text)
}

/// A fact about the lines of a file that are no part of what is shown.
fn skipped_lines_note(lines: &[usize]) -> Option<Text> {
    let count = lines.len();
    let first = lines.first()?;
    Some(text!(
        "Lines of the file that are left out: {count}, of which line {first} is the first.",
        "文件中有 {count} 行未被采用，最早的是第 {first} 行。"
    ))
}

fn error(place: Place, message: impl Into<String>) -> Error {
    Error { place, message: message.into() }
}

/// The place of the byte `offset` in a text that begins at `start`.
fn place_in(text: &str, start: Place, offset: usize) -> Place {
    let before = &text[..text.floor_char_boundary(offset)];
    match before.rsplit_once('\n') {
        Some((_, last)) => Place { line: start.line + before.matches('\n').count(), column: last.chars().count() + 1 },
        None => Place { line: start.line, column: start.column + before.chars().count() },
    }
}

/// An error in JSON that begins at `start`. The parser counts columns in bytes, and has the place in its message too.
fn json_error(json: &str, start: Place, cause: &serde_json::Error) -> Error {
    let lines: usize = json.split_inclusive('\n').take(cause.line().saturating_sub(1)).map(str::len).sum();
    let message = cause.to_string();
    let message = message.rsplit_once(" at line ").map_or(&*message, |(message, _)| message);
    error(place_in(json, start, lines + cause.column().saturating_sub(1)), sanitised(message))
}

/// A file's words, short and without control characters.
fn sanitised(text: &str) -> String {
    switchyard_text::shortened(text.trim(), TEXT_MAX).replace(char::is_control, " ")
}
