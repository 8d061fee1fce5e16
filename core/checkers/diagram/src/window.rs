//! The time window that a diagram shows of a long recorded run, and the run's division into pages.

use crate::time_format::TimeFormat;
use switchyard_text::translate;

/// The number of events after a violation up to which a short recording is always shown in full.
const TAIL_MAX: usize = 20;

/// Limits on the number of events in one picture.
#[derive(Clone, Copy)]
pub(crate) struct WindowBudget {
    /// The maximum number of events of a recording that is shown in full.
    pub show_all_max: usize,
    /// The number of events shown of a longer recording.
    pub page_size: usize,
    /// The maximum number of events in an explicitly requested window.
    pub requested_max: usize,
}

impl WindowBudget {
    /// Chooses the time range to show. `starts` holds the events' start times in ascending order,
    /// and `focus` the important times. Unless a range is `requested`, the last time in `focus` is
    /// always included, and the others as far as the budget reaches back from it.
    pub fn choose_window(
        self,
        starts: &[i64],
        full_range: (i64, i64),
        focus: &[i64],
        requested: Option<(i64, i64)>,
    ) -> (i64, i64) {
        let count_before = |time: i64| starts.partition_point(|start| *start < time);
        let count_up_to = |time: i64| starts.partition_point(|start| *start <= time);
        let time_range = |first: usize, end: usize| {
            (
                if first == 0 { full_range.0 } else { starts[first] },
                starts.get(end).copied().unwrap_or(full_range.1),
            )
        };

        if let Some((a, b)) = requested {
            let from = a.min(b).clamp(full_range.0, full_range.1);
            let to = a.max(b).clamp(full_range.0, full_range.1);
            let first = count_before(from);
            let end = count_up_to(to);
            let excess = (end - first).saturating_sub(self.requested_max);
            return if excess == 0 {
                (from, to)
            } else {
                (starts[first + excess / 2], starts[end - 1 - excess.div_ceil(2)])
            };
        }

        let Some(&last) = focus.last() else {
            return if starts.len() <= self.show_all_max {
                full_range
            } else {
                time_range(0, self.page_size)
            };
        };

        // Events after a violation do not explain it, so they must not fill most of the picture.
        let count_after = starts.len() - count_up_to(last);
        if starts.len() <= self.show_all_max && count_after <= TAIL_MAX.max(starts.len() * 2 / 5) {
            return full_range;
        }

        let end = (count_up_to(last) + self.page_size / 8).min(starts.len());
        let within_reach = focus
            .iter()
            .map(|&time| count_before(time))
            .filter(|first| first + self.show_all_max >= end);
        time_range(within_reach.fold(end.saturating_sub(self.page_size), usize::min), end)
    }
}

/// Splits `full_range` into windows that each hold `size` of `starts`. Events that start at the
/// same instant stay together.
pub(crate) fn pages(mut starts: Vec<i64>, size: usize, full_range: (i64, i64)) -> Vec<(i64, i64)> {
    starts.sort_unstable();
    let mut bounds: Vec<_> =
        [full_range.0].into_iter().chain(starts.into_iter().step_by(size).skip(1)).collect();
    bounds.dedup();
    bounds.retain(|bound| *bound == full_range.0 || *bound < full_range.1);
    bounds.iter().copied().zip(bounds.iter().copied().skip(1).chain([full_range.1])).collect()
}

/// Returns a legend sentence about the visible time range, or an empty string if everything is
/// shown.
pub(crate) fn describe(
    time_format: TimeFormat,
    window: (i64, i64),
    full_range: (i64, i64),
) -> String {
    let from = time_format.timestamp(window.0);
    let to = time_format.timestamp(window.1);
    let end = time_format.timestamp(full_range.1);
    if window == full_range {
        String::new()
    } else {
        translate!(
            time_format.language,
            "Shown: {from} to {to}; the end is at {end}.",
            "图中为 {from} 至 {to}，全程到 {end} 为止。"
        )
    }
}
