//! Parsers for histories of client operations, logs and traces. Each yields a [`Recording`], the
//! input of a diagram. The format of a file is detected from its content.
//!
//! | Content | Format |
//! | --- | --- |
//! | a JSON object whose first key is `switchyard_recording` | a recording |
//! | a JSON object with `resourceSpans` | an OpenTelemetry trace |
//! | one with `operationName` and `spanID` | a trace of Jaeger |
//! | an expression with `(?<clock>` in its first line, or a host before its vector clock | a ShiViz log |
//! | anything else | a history |

mod clocks;
mod budgeted_regex;
mod shiviz;
mod otlp;
mod jaeger;
mod recording_json;

use crate::{Recording, Text, text};
use switchyard_history::{Error, SourcePosition};

/// The maximum size of a log, a recording or a trace of Jaeger, in bytes.
const BYTES_MAX: usize = 32_000_000;
/// The maximum size of an OpenTelemetry trace, in bytes. A browser has less memory for it.
const OTLP_BYTES_MAX: usize = if cfg!(target_arch = "wasm32") { BYTES_MAX } else { 100_000_000 };
/// The maximum number of characters kept of a name or an event's text.
const TEXT_MAX: usize = 300;
const START_OF_FILE: SourcePosition = SourcePosition { line: 1, column: 1 };

/// Options for reading a ShiViz log. The default reads the first execution, using the log's own
/// regular expression or layout.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LogSelection {
    /// The index of the execution to read, counted from 0.
    pub execution: usize,
    /// A regular expression with the groups `host`, `clock` and `event`.
    pub pattern: Option<String>,
}

/// Reads a history, a recording, a ShiViz log, or a trace of OpenTelemetry or Jaeger.
///
/// # Errors
/// Returns an error, with line and column, if `text` is not valid in any of these formats.
pub fn read(text: &str) -> Result<Recording, Error> {
    read_with(text, &LogSelection::default())
}

/// Reads `text` like [`read()`], with a choice of the execution and regular expression for a ShiViz
/// log.
///
/// # Errors
/// Returns an error if `text` is invalid, like [`read()`], or if it lacks the selected execution.
pub fn read_with(text: &str, selection: &LogSelection) -> Result<Recording, Error> {
    let text = text.trim_start_matches('\u{feff}');
    let is_default = *selection == LogSelection::default();
    let reader: &dyn Fn(&str) -> Result<Recording, Error> =
        if is_default && recording_json::is_recording(text) {
            &recording_json::read
        } else if is_default && otlp::is_trace(text) {
            let advice = "export fewer traces, for example with switchyard run --set until=5s";
            check_size(text, OTLP_BYTES_MAX, advice)?;
            return otlp::read(text);
        } else if is_default && jaeger::is_trace(text) {
            &jaeger::read
        } else if !is_default || shiviz::is_log(text) {
            &|text| shiviz::read(text, selection)
        } else {
            let reading = switchyard_history::read_with_skipped_lines(text)?;
            let caption_sentences = skipped_lines_note(&reading.left_out).into_iter().collect();
            return Ok(Recording {
                history: Some(reading.history),
                facts: caption_sentences,
                ..Recording::default()
            });
        };
    check_size(text, BYTES_MAX, "record a shorter run")?;
    reader(text)
}

fn check_size(text: &str, bytes_max: usize, advice: &str) -> Result<(), Error> {
    if text.len() > bytes_max {
        let megabytes = bytes_max / 1_000_000;
        let message = format!("the text is too long: expected at most {megabytes} MB; {advice}");
        return Err(error_at(START_OF_FILE, message));
    }
    Ok(())
}

/// Returns a sentence about the input `lines` that were skipped, or `None` if there are none.
fn skipped_lines_note(lines: &[usize]) -> Option<Text> {
    let count = lines.len();
    let first = lines.first()?;
    Some(text!(
        "Lines of the file that are left out: {count}, of which line {first} is the first.",
        "文件中有 {count} 行未被采用，最早的是第 {first} 行。"
    ))
}

fn error_at(position: SourcePosition, message: impl Into<String>) -> Error {
    Error { place: position, message: message.into() }
}

/// Returns the line and column of the byte `offset` in a text that begins at `start`.
fn position_at(text: &str, start: SourcePosition, offset: usize) -> SourcePosition {
    let before = &text[..text.floor_char_boundary(offset)];
    match before.rsplit_once('\n') {
        Some((_, last)) => SourcePosition {
            line: start.line + before.matches('\n').count(),
            column: last.chars().count() + 1,
        },
        None => SourcePosition { line: start.line, column: start.column + before.chars().count() },
    }
}

/// Converts a parse error in `json`, which begins at `start`. `serde_json` counts columns in bytes
/// and repeats the position in its message, so both are adjusted.
fn json_error(json: &str, start: SourcePosition, cause: &serde_json::Error) -> Error {
    let line_offset: usize =
        json.split_inclusive('\n').take(cause.line().saturating_sub(1)).map(str::len).sum();
    let message = cause.to_string();
    let message = message.rsplit_once(" at line ").map_or(&*message, |(message, _)| message);
    error_at(
        position_at(json, start, line_offset + cause.column().saturating_sub(1)),
        sanitised(message),
    )
}

/// Trims and shortens text from an input file, and replaces its control characters by spaces.
fn sanitised(text: &str) -> String {
    switchyard_text::truncate_with_ellipsis(text.trim(), TEXT_MAX).replace(char::is_control, " ")
}
