//! The time axis: to scale, or with equal room between the moments at which something happens.

use crate::canvas::Canvas;
use crate::svg::{Colour, Font, Style};
use crate::time_format::TimeFormat;

/// Of a pause, against that of a stretch in which something goes on.
const PAUSE_WIDTH: f64 = 0.25;

/// Maps times to pixels, linearly between its knots.
pub(crate) struct Axis {
    /// Invariant: rising, and at least one.
    knots: Vec<i64>,
    /// By knot, its pixel.
    pixels: Vec<f64>,
    pub left: f64,
    pub right: f64,
}

impl Axis {
    pub fn to_scale(window: (i64, i64), edges: (f64, f64)) -> Self {
        Self::even(&[], window, edges)
    }

    /// Beginnings and ends of `intervals` are equally far apart, and nearer where no interval covers the time between.
    pub fn even(intervals: &[[i64; 2]], window: (i64, i64), (left, right): (f64, f64)) -> Self {
        let inside = intervals.iter().flatten().copied().filter(|moment| (window.0..=window.1).contains(moment));
        let mut knots: Vec<_> = inside.chain([window.0, window.1]).collect();
        knots.sort_unstable();
        knots.dedup();
        let mut places = vec![0.0];
        for pair in knots.windows(2) {
            let is_busy = intervals.iter().any(|[from, to]| *from <= pair[0] && pair[1] <= *to);
            places.push(places[places.len() - 1] + if is_busy { 1.0 } else { PAUSE_WIDTH });
        }
        let length = places[places.len() - 1].max(PAUSE_WIDTH);
        Self { knots, pixels: places.iter().map(|place| left + (right - left) * place / length).collect(), left, right }
    }

    pub fn is_to_scale(&self) -> bool {
        self.knots.len() <= 2
    }

    /// A time outside the window is at its edge.
    pub fn x(&self, time: i64) -> f64 {
        let after = self.knots.partition_point(|knot| *knot <= time);
        let (Some(before), Some(next)) = (after.checked_sub(1), self.knots.get(after)) else {
            return if after == 0 { self.left } else { self.right };
        };
        let part = time.abs_diff(self.knots[before]) as f64 / next.abs_diff(self.knots[before]) as f64;
        self.pixels[before] + (self.pixels[after] - self.pixels[before]) * part
    }

    /// Labels below the height `y`, where there is room.
    pub fn draw(&self, pen: &mut Canvas, clock: TimeFormat, y: f64) {
        let font = Font::plain(11.5);
        let first = self.knots[0];
        let last = self.knots[self.knots.len() - 1];
        let most = (((self.right - self.left) / 56.0) as usize).max(2);
        let ticks = if self.is_to_scale() { tick_times(first, last, most) } else { self.knots.clone() };
        let mut free = f64::MIN;
        let mut before = String::new();
        for tick in ticks {
            let x = self.x(tick);
            let label = clock.rough_tick(tick, (first, last));
            let half = font.width(&label) / 2.0;
            if x - half >= free && label != before && pen.label(&[(x, y + 13.0)], font, Colour::Soft, &label) {
                before = label;
                free = x.max(half) + half + if self.is_to_scale() { 8.0 } else { 28.0 };
                pen.polyline(&[(x, y), (x, y + 4.0)], Style::line(Colour::Strong, 1.0));
            }
        }
    }
}

/// The multiples of 1, 2 or 5 times a power of ten that part the range into at most `most` pieces.
fn tick_times(first: i64, last: i64, most: usize) -> Vec<i64> {
    let first = i128::from(first);
    let last = i128::from(last);
    let mut steps = (0..20).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_i128.pow(power)));
    let step = steps.find(|step| step * most as i128 >= last - first).unwrap_or(i128::from(i64::MAX));
    let multiples = ((first + step - 1).div_euclid(step)..=last.div_euclid(step)).map(|factor| factor * step);
    multiples.filter_map(|time| i64::try_from(time).ok()).collect()
}
