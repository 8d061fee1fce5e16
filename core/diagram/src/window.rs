//! The time window of a long recording, and its pages.

use crate::time_format::TimeFormat;
use switchyard_text::translate;

/// So many things after a violation are never a reason to cut a short recording.
const TAIL_MAX: usize = 20;

/// How many things a picture takes.
#[derive(Clone, Copy)]
pub(crate) struct WindowBudget {
    /// A recording of at most so many is shown whole.
    pub whole: usize,
    /// Of a longer one, so many are shown.
    pub part: usize,
    /// A window that was asked for may hold so many.
    pub max: usize,
}

impl WindowBudget {
    /// `starts` are the rising times at which things begin, and `focus` the times that matter. The last of these is
    /// always in the window, and the others as far as the budget reaches back from it.
    pub fn window(self, starts: &[i64], whole: (i64, i64), focus: &[i64], asked: Option<(i64, i64)>) -> (i64, i64) {
        let before = |time: i64| starts.partition_point(|start| *start < time);
        let up_to = |time: i64| starts.partition_point(|start| *start <= time);
        let between = |first: usize, end: usize| {
            (if first == 0 { whole.0 } else { starts[first] }, starts.get(end).copied().unwrap_or(whole.1))
        };
        if let Some((one, other)) = asked {
            let from = one.min(other).clamp(whole.0, whole.1);
            let to = one.max(other).clamp(whole.0, whole.1);
            let first = before(from);
            let end = up_to(to);
            let excess = (end - first).saturating_sub(self.max);
            return if excess == 0 {
                (from, to)
            } else {
                (starts[first + excess / 2], starts[end - 1 - excess.div_ceil(2)])
            };
        }
        let Some(&last) = focus.last() else {
            return if starts.len() <= self.whole { whole } else { between(0, self.part) };
        };
        // What follows a violation explains nothing, and may not take most of the picture.
        let after = starts.len() - up_to(last);
        if starts.len() <= self.whole && after <= TAIL_MAX.max(starts.len() * 2 / 5) {
            return whole;
        }
        let end = (up_to(last) + self.part / 8).min(starts.len());
        let within_reach = focus.iter().map(|&time| before(time)).filter(|first| first + self.whole >= end);
        between(within_reach.fold(end.saturating_sub(self.part), usize::min), end)
    }
}

/// Windows that cover `whole`, each with `size` of `starts`. What begins at one instant is not parted.
pub(crate) fn pages(mut starts: Vec<i64>, size: usize, whole: (i64, i64)) -> Vec<(i64, i64)> {
    starts.sort_unstable();
    let mut bounds: Vec<_> = [whole.0].into_iter().chain(starts.into_iter().step_by(size).skip(1)).collect();
    bounds.dedup();
    bounds.retain(|bound| *bound == whole.0 || *bound < whole.1);
    bounds.iter().copied().zip(bounds.iter().copied().skip(1).chain([whole.1])).collect()
}

/// A sentence for the legend; empty when all is shown.
pub(crate) fn describe(clock: TimeFormat, window: (i64, i64), whole: (i64, i64)) -> String {
    let from = clock.moment(window.0);
    let to = clock.moment(window.1);
    let end = clock.moment(whole.1);
    if window == whole {
        String::new()
    } else {
        translate!(
            clock.language,
            "Shown: {from} to {to}; the end is at {end}.",
            "图中为 {from} 至 {to}，全程到 {end} 为止。"
        )
    }
}
