//! A node's log: its standard error, which goes to a file up to a bound, and whose end is kept for messages.

use crate::cli::output;
use std::fs::File;
use std::io::Write as _;
use switchyard::hint::cut;

/// The most bytes of a log's file, or of its copy on the console.
const BYTES_MAX: usize = 32_000_000;
/// The end that is kept, and the lines of it that a message quotes.
const TAIL_BYTES: usize = 16_000;
const TAIL_LINES: usize = 32;

#[derive(Default)]
pub struct NodeLog {
    file: Option<File>,
    /// The node's name, if its log is copied to the console.
    console: Option<String>,
    length: usize,
    /// Invariant: at most twice [`TAIL_BYTES`] long.
    tail: Vec<u8>,
}

impl NodeLog {
    pub fn new(file: Option<File>, console: Option<String>) -> Self {
        Self { file, console, ..Self::default() }
    }

    pub fn write(&mut self, bytes: &[u8]) {
        if self.length <= BYTES_MAX {
            self.length += bytes.len();
            self.copy(bytes);
            if self.is_truncated() {
                self.copy(format!("\n[the log is cut off after {} MB]\n", BYTES_MAX / 1_000_000).as_bytes());
            }
        }
        self.tail.extend(bytes);
        if self.tail.len() > 2 * TAIL_BYTES {
            self.tail.drain(..self.tail.len() - TAIL_BYTES);
        }
    }

    fn copy(&mut self, bytes: &[u8]) {
        if let Some(Err(error)) = self.file.as_mut().map(|file| file.write_all(bytes)) {
            self.file = None;
            output::note(format_args!("a node's log ends early: {error}"));
        }
        if let Some(name) = &self.console {
            let text = output::escape_controls(&String::from_utf8_lossy(bytes));
            text.lines().for_each(|line| output::eprint_line(format_args!("{name}: {line}")));
        }
    }

    pub fn is_truncated(&self) -> bool {
        self.length > BYTES_MAX
    }

    /// Its last lines under a heading, as a part of a message.
    pub fn tail_section(&self) -> String {
        let text = String::from_utf8_lossy(&self.tail);
        let lines: Vec<_> = text.lines().map(|line| format!("\n    {}", cut(line, 300))).collect();
        if lines.is_empty() {
            "\n  its log is empty".to_owned()
        } else {
            format!("\n  the end of its log:{}", lines[lines.len().saturating_sub(TAIL_LINES)..].concat())
        }
    }
}
