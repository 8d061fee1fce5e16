//! Time from left to right: to scale, or with equal room between the moments at which something happens.

use crate::clock::Clock;
use crate::pen::{Ink, Look, Pen};
use crate::typeset::Font;

/// Maps times to pixels, linearly between its knots.
pub(crate) struct Axis {
    /// Invariant: rising, and at least one. They are equally far apart in the picture.
    knots: Vec<i64>,
    pub left: f64,
    pub right: f64,
}

impl Axis {
    pub fn new(moments: impl IntoIterator<Item = i64>, window: (i64, i64), (left, right): (f64, f64)) -> Self {
        let inside = moments.into_iter().filter(|moment| (window.0..=window.1).contains(moment));
        let mut knots: Vec<_> = inside.chain([window.0, window.1]).collect();
        knots.sort_unstable();
        knots.dedup();
        Self { knots, left, right }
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
        self.left + (self.right - self.left) * (before as f64 + part) / (self.knots.len() - 1) as f64
    }

    /// Labels below the height `y`, where there is room.
    pub fn draw(&self, pen: &mut Pen, clock: Clock, y: f64) {
        let font = Font::plain(11.5);
        let (first, last) = (self.knots[0], self.knots[self.knots.len() - 1]);
        let room = (font.width(&clock.tick(last)) + 30.0).max(70.0);
        let most = (((self.right - self.left) / room) as usize).max(2);
        let ticks = match self.is_to_scale() {
            true => round_times(first, last, most),
            false => self.knots.iter().copied().step_by(self.knots.len().div_ceil(most)).collect(),
        };
        for tick in ticks {
            let x = self.x(tick);
            if pen.label(&[(x, y + 13.0)], font, Ink::SOFT, &clock.tick(tick)) {
                pen.line(&[(x, y), (x, y + 4.0)], Look::line(Ink::STRONG, 1.0));
            }
        }
    }
}

/// The multiples of 1, 2 or 5 times a power of ten that part the range into at most `most` pieces.
fn round_times(first: i64, last: i64, most: usize) -> Vec<i64> {
    let (first, last) = (i128::from(first), i128::from(last));
    let mut steps = (0..20).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_i128.pow(power)));
    let step = steps.find(|step| step * most as i128 >= last - first).unwrap_or(i128::from(i64::MAX));
    let multiples = ((first + step - 1).div_euclid(step)..=last.div_euclid(step)).map(|factor| factor * step);
    multiples.filter_map(|time| i64::try_from(time).ok()).collect()
}
