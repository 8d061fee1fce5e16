//! A job as textbooks list it: CPU and I/O bursts in turn.
//!
//! As text, an I/O burst stands in parentheses, after its device if it has one: `3 (2) 2`, `(input 2) 3 (output 4)`.

use crate::IoBurst;
use switchyard_base::clock::Duration;

/// The work of a task, and its I/O.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bursts {
    /// The sum of the CPU bursts.
    pub work: Duration,
    /// In their order.
    pub io: Vec<IoBurst>,
}

impl Bursts {
    /// Appends a CPU burst.
    pub fn push_cpu(&mut self, length: Duration) {
        self.work.0 = self.work.0.saturating_add(length.0);
    }

    /// Appends an I/O burst, unless it takes no time.
    pub fn push_io(&mut self, length: Duration, device: &str) {
        self.io.extend((!length.is_zero()).then(|| IoBurst::new(self.work, length, device)));
    }

    /// Reads the text, each number by `time`; `None` unless the bursts alternate.
    pub fn parse(text: &str, time: impl Fn(&str) -> Option<Duration>) -> Option<Self> {
        let mut bursts = Self::default();
        let (first, mut rest) = split(text, ['(', '（']);
        let cpu = |text: &str| if text.is_empty() { Some(Duration::ZERO) } else { time(text) };
        bursts.push_cpu(cpu(first)?);
        while let Some(text) = rest {
            let (io, behind) = split(text, [')', '）']);
            let (device, length) = time(io)
                .map(|it| ("", it))
                .or_else(|| io.rsplit_once(' ').and_then(|(device, length)| Some((device.trim(), time(length)?))))?;
            let (next, more) = split(behind?, ['(', '（']);
            bursts.push_io(length, device);
            bursts.push_cpu(cpu(next)?);
            rest = more;
        }
        bursts.is_alternating().then_some(bursts)
    }

    /// True when there is work between any two I/O bursts.
    pub fn is_alternating(&self) -> bool {
        self.io.is_sorted_by(|a, b| a.after < b.after)
    }

    /// The text, with each length as `number` writes it.
    pub fn text(&self, number: impl Fn(Duration) -> String) -> String {
        let mut parts = Vec::new();
        let mut done = Duration::ZERO;
        for IoBurst { after, length, device } in &self.io {
            parts.extend((*after > done).then(|| number(after.saturating_sub(done))));
            parts.push(format!("({})", [device, " ", &number(*length)].concat().trim_start()));
            done = *after;
        }
        parts.extend((self.work > done).then(|| number(self.work.saturating_sub(done))));
        parts.join(" ")
    }
}

/// What stands before the first of these marks, and what follows it.
fn split(text: &str, marks: [char; 2]) -> (&str, Option<&str>) {
    text.split_once(marks).map_or((text.trim(), None), |(before, behind)| (before.trim(), Some(behind)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bursts_are_read_and_written_in_turn() {
        let again = |text| Some(Bursts::parse(text, |it| it.parse().ok().map(Duration))?.text(|it| it.0.to_string()));
        assert_eq!(again("3(2)2").as_deref(), Some("3 (2) 2"));
        assert_eq!(again("（输入 2）3 ( output  4 )").as_deref(), Some("(输入 2) 3 (output 4)"));
        assert_eq!(again("3 (0) 2").as_deref(), Some("5"));
        for wrong in ["3 2", "3 (2", "3 (2) (1) 4", "3 (disk) 1", "3) 2"] {
            assert_eq!(again(wrong), None, "{wrong}");
        }
    }
}
