//! The trace as NDJSON: one event per line, each with the candidates of its decision.
//!
//! A time stands twice: `"at":"12.5ms"` as scenarios write it, and `"at_us":12500`.

use serde::Serialize;
use std::fmt::Write as _;
use std::io::{self, Write};
use switchyard_base::clock::Duration;
use switchyard_trace::trace::{Candidate, Event, Sink};

/// Writes events as they come.
pub struct Lines<W> {
    out: W,
    /// The first thing that went wrong; nothing is written after it.
    error: Option<io::Error>,
}

/// An event, with what was compared for its decision.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "TraceEvent"))]
pub struct Line<'a> {
    /// The event.
    #[serde(flatten)]
    pub event: &'a Event,
    /// What was compared, the chosen first; at most [`switchyard_trace::trace::CANDIDATES`] of them.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    pub candidates: &'a [Candidate],
}

impl Line<'_> {
    /// The line without its end.
    pub fn json(&self) -> String {
        // Events hold no text of the user, so a string that begins with a digit is a time.
        let plain = serde_json::to_string(self).unwrap_or_default();
        let mut json = String::with_capacity(plain.len() + 64);
        let mut rest = plain.as_str();
        while let Some(colon) =
            rest.as_bytes().windows(4).position(|four| matches!(four, [b'"', b':', b'"', b'0'..=b'9']))
        {
            let Some((value, after)) = rest[colon + 3..].split_once('"') else { break };
            json += &rest[..rest.len() - after.len()];
            if let (Some((_, key)), Ok(Duration(micros))) = (rest[..colon].rsplit_once('"'), value.parse()) {
                // Writing to a text cannot fail.
                let _ = write!(json, ",\"{key}_us\":{micros}");
            }
            rest = after;
        }
        json + rest
    }
}

impl<W: Write> Lines<W> {
    /// Events go to `out`.
    pub fn new(out: W) -> Self {
        Self { out, error: None }
    }

    /// Whether everything until now could be written.
    ///
    /// # Errors
    /// The first thing that went wrong, once.
    pub fn check(&mut self) -> io::Result<()> {
        self.error.take().map_or(Ok(()), Err)
    }
}

impl<W: Write> Sink for Lines<W> {
    fn emit(&mut self, event: Event, candidates: &[Candidate]) {
        if self.error.is_none() {
            let line = Line { event: &event, candidates }.json() + "\n";
            self.error = self.out.write_all(line.as_bytes()).err();
        }
    }
}
