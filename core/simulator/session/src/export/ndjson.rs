//! The trace as NDJSON: one event per line, each with the candidates of its decision.
//!
//! Each time value appears twice: as `"at":"12.5ms"`, the notation of scenarios, and as
//! `"at_us":12500`.

use serde::Serialize;
use std::fmt::Write as _;
use std::io::{self, Write};
use switchyard_base::clock::Duration;
use switchyard_trace::trace::{DecisionCandidate, Event, Sink};

/// An event sink that writes each event as a line of JSON.
pub struct NdjsonWriter<W> {
    out: W,
    /// The first write error. Nothing more is written until `check` takes it.
    error: Option<io::Error>,
}

/// An event, with the candidates that were compared for its decision.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "TraceEvent"))]
pub struct Line<'a> {
    /// The event.
    #[serde(flatten)]
    pub event: &'a Event,
    /// The compared candidates, the chosen one first; at most
    /// [`switchyard_trace::trace::RECORDED_CANDIDATES_MAX`] of them.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    pub candidates: &'a [DecisionCandidate],
}

impl Line<'_> {
    /// Returns the event as one line of JSON, without a trailing newline.
    pub fn json(&self) -> String {
        // Events contain no user-supplied text, so a string that begins with a digit is a time.
        let serialized = serde_json::to_string(self).unwrap_or_default();
        let mut json = String::with_capacity(serialized.len() + 64);
        let mut rest = serialized.as_str();
        while let Some(colon) = rest
            .as_bytes()
            .windows(4)
            .position(|window| matches!(window, [b'"', b':', b'"', b'0'..=b'9']))
        {
            // Skip the three bytes `":"` between the key and its value.
            let Some((value, after)) = rest[colon + 3..].split_once('"') else { break };
            json += &rest[..rest.len() - after.len()];
            if let (Some((_, key)), Ok(Duration(micros))) =
                (rest[..colon].rsplit_once('"'), value.parse())
            {
                // Writing to a `String` cannot fail.
                let _ = write!(json, ",\"{key}_us\":{micros}");
            }
            rest = after;
        }
        json + rest
    }
}

impl<W: Write> NdjsonWriter<W> {
    /// Creates a sink that writes to `out`.
    pub fn new(out: W) -> Self {
        Self { out, error: None }
    }

    /// Checks that all events so far were written.
    ///
    /// # Errors
    /// Returns an error if a write failed. The first error is returned once and then cleared.
    pub fn check(&mut self) -> io::Result<()> {
        self.error.take().map_or(Ok(()), Err)
    }
}

impl<W: Write> Sink for NdjsonWriter<W> {
    fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]) {
        if self.error.is_none() {
            let line = Line { event: &event, candidates }.json() + "\n";
            self.error = self.out.write_all(line.as_bytes()).err();
        }
    }
}
