//! A node's log: its standard error is written to a file up to a size limit, and its tail is
//! retained for error messages. A line of it may report the state of a Raft node.

use crate::output;
use std::fs::File;
use std::io::Write as _;
use switchyard_api::hint::truncate_chars;

/// The number of bytes after which the log file and its console copy are truncated.
const BYTES_MAX: usize = 32_000_000;
/// The number of bytes retained from the end of the log.
const TAIL_BYTES: usize = 16_000;
/// The number of lines from the end of the log that an error message quotes.
const TAIL_LINES: usize = 32;

/// The text that precedes the JSON of a reported state, anywhere in a line.
const STATE_MARKER: &str = "RAFT-STATE ";
/// The number of bytes of a line that are searched for a state. A longer report cannot be read.
const LINE_BYTES_MAX: usize = 4_000_000;

#[derive(Default)]
pub struct NodeLog {
    file: Option<File>,
    /// The node's name, if its log is copied to the console.
    console_prefix: Option<String>,
    written_bytes: usize,
    /// The end of the log. Invariant: it is at most twice [`TAIL_BYTES`] long.
    tail: Vec<u8>,
    /// The line that has not ended yet.
    partial_line: Vec<u8>,
    /// The last state that the node has reported and the host has not taken, as JSON.
    pub reported_state: Option<String>,
    pub has_reported: bool,
}

impl NodeLog {
    pub fn new(file: Option<File>, console: Option<String>) -> Self {
        Self { file, console_prefix: console, ..Self::default() }
    }

    pub fn write(&mut self, bytes: &[u8]) {
        if self.written_bytes <= BYTES_MAX {
            self.written_bytes += bytes.len();
            self.copy(bytes);
            if self.is_truncated() {
                self.copy(
                    format!("\n[the log is cut off after {} MB]\n", BYTES_MAX / 1_000_000)
                        .as_bytes(),
                );
            }
        }
        self.find_reports(bytes);
        self.tail.extend(bytes);
        if self.tail.len() > 2 * TAIL_BYTES {
            self.tail.drain(..self.tail.len() - TAIL_BYTES);
        }
    }

    /// Forgets the reports of a process that has ended.
    pub fn clear_reports(&mut self) {
        self.partial_line.clear();
        self.reported_state = None;
    }

    fn find_reports(&mut self, bytes: &[u8]) {
        for piece in bytes.split_inclusive(|byte| *byte == b'\n') {
            if self.partial_line.len() < LINE_BYTES_MAX {
                self.partial_line.extend(piece);
            }
            if !piece.ends_with(b"\n") {
                continue;
            }

            let line = String::from_utf8_lossy(&self.partial_line);
            if let Some((_, json)) = line.split_once(STATE_MARKER) {
                self.reported_state = Some(json.to_owned());
                self.has_reported = true;
            }
            self.partial_line.clear();
        }
    }

    fn copy(&mut self, bytes: &[u8]) {
        if let Some(Err(error)) = self.file.as_mut().map(|file| file.write_all(bytes)) {
            self.file = None;
            output::print_note(format_args!("a node's log ends early: {error}"));
        }
        if let Some(name) = &self.console_prefix {
            let text = output::escape_controls(&String::from_utf8_lossy(bytes));
            for line in text.lines() {
                output::eprint_line(format_args!("{name}: {line}"));
            }
        }
    }

    pub fn is_truncated(&self) -> bool {
        self.written_bytes > BYTES_MAX
    }

    /// Returns the log's last lines under a heading, for appending to an error message.
    pub fn tail_section(&self) -> String {
        let text = String::from_utf8_lossy(&self.tail);
        let lines: Vec<_> = text
            .lines()
            .filter(|line| !line.contains(STATE_MARKER))
            .map(|line| format!("\n    {}", truncate_chars(line, 300)))
            .collect();
        if lines.is_empty() {
            "\n  its log is empty".to_owned()
        } else {
            format!(
                "\n  the end of its log:{}",
                lines[lines.len().saturating_sub(TAIL_LINES)..].concat()
            )
        }
    }
}
