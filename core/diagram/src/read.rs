//! Other people's files. The content says which format it is.
//!
//! | has | is |
//! | --- | --- |
//! | a JSON object with `resourceSpans` | an OpenTelemetry trace |
//! | an expression with `(?<clock>` in its first line, or a host before its vector clock | a ShiViz log |
//! | anything else | a history |

mod clocks;
mod shiviz;
mod otlp;

use crate::Recording;
use switchyard_history::{Error, Place};

/// The longest trace or log that is read.
const BYTES_MAX: usize = 32_000_000;
/// The most characters that are kept of a name or of an event.
const TEXT_MAX: usize = 300;
const START: Place = Place { line: 1, column: 1 };

/// Reads a history, a ShiViz log or an OpenTelemetry trace.
///
/// # Errors
/// With line and column, when the text is none of them.
pub fn read(text: &str) -> Result<Recording, Error> {
    let text = text.trim_start_matches('\u{feff}');
    let reader = if otlp::is_trace(text) {
        otlp::read
    } else if shiviz::is_log(text) {
        shiviz::read
    } else {
        return Ok(Recording { history: Some(switchyard_history::read(text)?), ..Recording::default() });
    };
    if text.len() > BYTES_MAX {
        return Err(error(START, format!("the text is too long: expected at most {} MB", BYTES_MAX / 1_000_000)));
    }
    reader(text)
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
    error(place_in(json, start, lines + cause.column().saturating_sub(1)), tidy(message))
}

/// A file's words, short and without control characters.
fn tidy(text: &str) -> String {
    crate::text::shortened(text.trim(), TEXT_MAX).replace(char::is_control, " ")
}
