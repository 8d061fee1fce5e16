//! The time axis of a diagram: either to scale, or with equal spacing between the times at which
//! something happens.

use crate::canvas::Canvas;
use crate::svg::{Colour, Font, Style};
use crate::time_format::TimeFormat;

/// The width of an idle segment, relative to a segment in which an operation is running.
const PAUSE_WIDTH: f64 = 0.25;

/// A piecewise linear mapping from times to x coordinates.
pub(crate) struct Axis {
    /// The times at which the linear segments meet. Invariant: ascending and not empty.
    knots: Vec<i64>,
    /// The x coordinate of each knot.
    pixels: Vec<f64>,
    pub left: f64,
    pub right: f64,
}

impl Axis {
    pub fn linear(window: (i64, i64), edges: (f64, f64)) -> Self {
        Self::evenly_spaced(&[], window, edges)
    }

    /// Creates an axis on which consecutive endpoints of `intervals` are evenly spaced. Gaps that
    /// no interval covers are narrower.
    pub fn evenly_spaced(
        intervals: &[[i64; 2]],
        (start, end): (i64, i64),
        (left, right): (f64, f64),
    ) -> Self {
        let inside =
            intervals.iter().flatten().copied().filter(|time| (start..=end).contains(time));
        let mut knots: Vec<_> = inside.chain([start, end]).collect();
        knots.sort_unstable();
        knots.dedup();
        let mut offsets = vec![0.0];
        for pair in knots.windows(2) {
            let is_busy = intervals.iter().any(|[from, to]| *from <= pair[0] && pair[1] <= *to);
            offsets.push(offsets[offsets.len() - 1] + if is_busy { 1.0 } else { PAUSE_WIDTH });
        }
        let length = offsets[offsets.len() - 1].max(PAUSE_WIDTH);
        Self {
            knots,
            pixels: offsets.iter().map(|offset| left + (right - left) * offset / length).collect(),
            left,
            right,
        }
    }

    pub fn is_linear(&self) -> bool {
        self.knots.len() <= 2
    }

    /// Returns the x coordinate of `time`, clamped to the edges of the axis.
    pub fn x(&self, time: i64) -> f64 {
        let after = self.knots.partition_point(|knot| *knot <= time);
        let (Some(before), Some(next)) = (after.checked_sub(1), self.knots.get(after)) else {
            return if after == 0 { self.left } else { self.right };
        };
        let fraction =
            time.abs_diff(self.knots[before]) as f64 / next.abs_diff(self.knots[before]) as f64;
        self.pixels[before] + (self.pixels[after] - self.pixels[before]) * fraction
    }

    /// Draws ticks and labels below `y`, skipping those that would overlap.
    pub fn draw(&self, canvas: &mut Canvas, time_format: TimeFormat, y: f64) {
        let font = Font::plain(11.5);
        let first = self.knots[0];
        let last = self.knots[self.knots.len() - 1];
        // Allow about 56 pixels for each label.
        let max_intervals = (((self.right - self.left) / 56.0) as usize).max(2);
        let ticks = if self.is_linear() {
            tick_times(first, last, max_intervals)
        } else {
            self.knots.clone()
        };
        let mut next_free_x = f64::MIN;
        let mut previous_label = String::new();
        for tick in ticks {
            let x = self.x(tick);
            let label = time_format.rounded_tick_label(tick, (first, last));
            let half_width = font.width(&label) / 2.0;
            // `canvas.label` draws the text only if its place is free, and returns whether it did.
            if x - half_width >= next_free_x
                && label != previous_label
                && canvas.label(&[(x, y + 13.0)], font, Colour::MutedText, &label)
            {
                previous_label = label;
                next_free_x =
                    x.max(half_width) + half_width + if self.is_linear() { 8.0 } else { 28.0 };
                canvas.polyline(&[(x, y), (x, y + 4.0)], Style::line(Colour::StrongLine, 1.0));
            }
        }
    }
}

/// Returns the multiples of a step that lie in `first..=last`. The step is the smallest of 1, 2 or
/// 5 times a power of ten with which `max_intervals` steps cover the range.
fn tick_times(first: i64, last: i64, max_intervals: usize) -> Vec<i64> {
    let first = i128::from(first);
    let last = i128::from(last);
    let mut steps = (0..20).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_i128.pow(power)));
    let step = steps
        .find(|step| step * max_intervals as i128 >= last - first)
        .unwrap_or(i128::from(i64::MAX));
    let multiples =
        ((first + step - 1).div_euclid(step)..=last.div_euclid(step)).map(|factor| factor * step);
    multiples.filter_map(|time| i64::try_from(time).ok()).collect()
}
