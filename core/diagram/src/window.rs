//! How much of a long recording is shown.

use crate::clock::Clock;
use crate::text::say;

/// How many things a picture takes.
#[derive(Clone, Copy)]
pub(crate) struct Budget {
    /// A recording of at most so many is shown whole.
    pub whole: usize,
    /// Of a longer one, so many are shown.
    pub part: usize,
    /// A window that was asked for may hold so many.
    pub most: usize,
}

impl Budget {
    /// `starts` are the rising times at which things begin, and `focus` is what has to be seen, above all its end.
    pub fn window(
        self,
        starts: &[i64],
        whole: (i64, i64),
        focus: Option<(i64, i64)>,
        asked: Option<(i64, i64)>,
    ) -> (i64, i64) {
        let before = |time: i64| starts.partition_point(|start| *start < time);
        let up_to = |time: i64| starts.partition_point(|start| *start <= time);
        let between = |first: usize, end: usize| {
            (if first == 0 { whole.0 } else { starts[first] }, starts.get(end).copied().unwrap_or(whole.1))
        };
        if let Some((one, other)) = asked {
            let (from, to) = (one.min(other).clamp(whole.0, whole.1), one.max(other).clamp(whole.0, whole.1));
            let (first, end) = (before(from), up_to(to));
            let excess = (end - first).saturating_sub(self.most);
            return if excess == 0 {
                (from, to)
            } else {
                (starts[first + excess / 2], starts[end - 1 - excess.div_ceil(2)])
            };
        }
        match focus {
            _ if starts.len() <= self.whole => whole,
            None => between(0, self.part),
            Some((from, to)) => {
                let end = (up_to(to) + self.part / 8).max(self.part).min(starts.len());
                let first = before(from).clamp(end.saturating_sub(self.whole), end - self.part);
                between(first, end)
            }
        }
    }
}

/// A sentence for the legend; empty when all is shown.
pub(crate) fn told(clock: Clock, window: (i64, i64), whole: (i64, i64)) -> String {
    let (from, to, end) = (clock.moment(window.0), clock.moment(window.1), clock.moment(whole.1));
    match window == whole {
        true => String::new(),
        false => say!(
            clock.language,
            "Shown: {from} to {to}; the end is at {end}.",
            "图中为 {from} 至 {to}，全程到 {end} 为止。"
        ),
    }
}
