//! The textbook notation for a job: alternating CPU and I/O bursts.
//!
//! In the text form, an I/O burst is written in parentheses, with an optional device name before
//! its length: `3 (2) 2`, `(input 2) 3 (output 4)`.

use crate::IoBurst;
use switchyard_base::clock::Duration;

/// The work of a task, and its I/O.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bursts {
    /// The sum of the CPU bursts.
    pub work: Duration,
    /// The I/O bursts, in order. Each begins `after` a given amount of CPU work.
    pub io: Vec<IoBurst>,
}

impl Bursts {
    /// Appends a CPU burst.
    pub fn push_cpu(&mut self, length: Duration) {
        self.work.0 = self.work.0.saturating_add(length.0);
    }

    /// Appends an I/O burst, unless it takes no time.
    pub fn push_io(&mut self, length: Duration, device: &str) {
        if !length.is_zero() {
            self.io.push(IoBurst::new(self.work, length, device));
        }
    }

    /// Parses the text form, using `parse_time` for each number. Returns `None` if it is malformed
    /// or the bursts do not alternate.
    pub fn parse(text: &str, parse_time: impl Fn(&str) -> Option<Duration>) -> Option<Self> {
        let mut bursts = Self::default();
        let (first, mut rest) = split(text, ['(', '（']);
        let cpu =
            |text: &str| if text.is_empty() { Some(Duration::ZERO) } else { parse_time(text) };
        bursts.push_cpu(cpu(first)?);
        while let Some(text) = rest {
            let (io, after) = split(text, [')', '）']);
            let (device, length) = parse_time(io).map(|length| ("", length)).or_else(|| {
                io.rsplit_once(' ')
                    .and_then(|(device, length)| Some((device.trim(), parse_time(length)?)))
            })?;
            let (next, remainder) = split(after?, ['(', '（']);
            bursts.push_io(length, device);
            bursts.push_cpu(cpu(next)?);
            rest = remainder;
        }
        bursts.is_alternating().then_some(bursts)
    }

    /// Returns whether there is CPU work between every two I/O bursts.
    pub fn is_alternating(&self) -> bool {
        self.io.is_sorted_by(|a, b| a.after < b.after)
    }

    /// Returns the text form, using `format_time` for each length.
    pub fn to_text(&self, format_time: impl Fn(Duration) -> String) -> String {
        let mut parts = Vec::new();
        let mut work_done = Duration::ZERO;
        for IoBurst { after, length, device } in &self.io {
            if *after > work_done {
                parts.push(format_time(after.saturating_sub(work_done)));
            }
            parts.push(format!("({})", [device, " ", &format_time(*length)].concat().trim_start()));
            work_done = *after;
        }
        if self.work > work_done {
            parts.push(format_time(self.work.saturating_sub(work_done)));
        }
        parts.join(" ")
    }
}

/// Splits `text` at the first of `delimiters` into the trimmed part before it and the rest, if any.
fn split(text: &str, delimiters: [char; 2]) -> (&str, Option<&str>) {
    text.split_once(delimiters)
        .map_or((text.trim(), None), |(before, after)| (before.trim(), Some(after)))
}
