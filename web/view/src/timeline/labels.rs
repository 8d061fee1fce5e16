//! Places the labels of a timeline so that none overlaps another or leaves the timeline.

use crate::numbers::format_duration;
use crate::ticks::time_step;
use std::ops::Range;
use switchyard_api::clock::{Duration, Time};

/// The minimum distance between two labels, in CSS pixels.
const GAP: f64 = 8.0;
/// The distance by which a label that is not centred still reaches past its mark, in CSS pixels.
const OVERHANG: f64 = 6.0;

/// One line of labels. Labels that are placed earlier take precedence.
pub struct LabelRow {
    width: f64,
    taken: Vec<Range<f64>>,
}

impl LabelRow {
    /// Creates an empty row that is `width` CSS pixels wide.
    pub fn new(width: f64) -> Self {
        Self { width, taken: Vec::new() }
    }

    /// Reserves room for a label centred on `x`, or as near to that as the row's ends allow.
    /// Returns the offset of its left edge from `x`, or `None` if the room is taken.
    pub fn place_centred(&mut self, x: f64, width: f64) -> Option<f64> {
        self.reserve(x - width / 2.0, width).map(|left| left - x)
    }

    /// Reserves room like [`Self::place_centred`], but also lets the label start or end at `x`.
    pub fn place_near(&mut self, x: f64, width: f64) -> Option<f64> {
        let lefts = [x - width / 2.0, x - OVERHANG, x + OVERHANG - width];
        lefts.into_iter().find_map(|left| self.reserve(left, width)).map(|left| left - x)
    }

    /// Reserves room right after the latest label, for a label whose own room at `x` is taken. The
    /// label may start up to a third of the row's width after `x`.
    pub fn place_after_latest(&mut self, x: f64, width: f64) -> Option<f64> {
        let left = self.taken.last()?.end + GAP;
        if !(-OVERHANG..=self.width / 3.0).contains(&(left - x)) {
            return None;
        }
        self.reserve(left, width).map(|left| left - x)
    }

    fn reserve(&mut self, left: f64, width: f64) -> Option<f64> {
        let left = left.min(self.width - width).max(0.0);
        let right = left + width;
        let overlaps = |other: &Range<f64>| left < other.end + GAP && other.start < right + GAP;
        if width > self.width || self.taken.iter().any(overlaps) {
            return None;
        }
        self.taken.push(left..right);
        Some(left)
    }
}

/// Returns the round times before `end` that a timeline of `width` CSS pixels labels.
pub fn round_times(end: Time, width: f64) -> impl Iterator<Item = Time> {
    const PX_PER_LABEL: f64 = 140.0;
    let step = time_step(Duration(end.0), ((width / PX_PER_LABEL) as u64).max(3)).0;
    (0..end.0.div_ceil(step)).map(move |index| Time(index * step))
}

/// Formats a time with its units, but without a last part that is zero: `5 s`, `2 min`.
pub fn time_label(at: Time) -> String {
    format_duration(Duration(at.0)).trim_end_matches(" 0 s").trim_end_matches(" 0 min").to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_label_stays_inside_the_row() {
        let mut row = LabelRow::new(200.0);
        assert_eq!(row.place_centred(100.0, 201.0), None);
        assert_eq!(row.place_centred(0.0, 30.0), Some(0.0));
        assert_eq!(row.place_centred(200.0, 30.0), Some(-30.0));
    }

    #[test]
    fn a_label_moves_aside_before_it_is_left_out() {
        let mut row = LabelRow::new(300.0);
        assert_eq!(row.place_near(100.0, 60.0), Some(-30.0));
        assert_eq!(row.place_centred(150.0, 60.0), None);
        assert_eq!(row.place_near(150.0, 60.0), Some(-OVERHANG));
        assert_eq!(row.place_near(160.0, 60.0), None);
    }

    #[test]
    fn crowded_labels_follow_each_other_but_stay_near_their_marks() {
        let mut row = LabelRow::new(300.0);
        assert_eq!(row.place_near(30.0, 60.0), Some(-30.0));
        assert_eq!(row.place_after_latest(32.0, 60.0), Some(36.0));
        assert_eq!(row.place_after_latest(34.0, 60.0), None);
        assert_eq!(row.place_after_latest(40.0, 60.0), Some(96.0));
    }

    #[test]
    fn times_are_round_and_have_units() {
        let labels = |seconds: u64, width| {
            round_times(Time(seconds * 1_000_000), width).map(time_label).collect::<Vec<_>>()
        };
        assert_eq!(labels(15, 986.0), ["0 s", "5 s", "10 s"]);
        assert_eq!(labels(120, 600.0), ["0 s", "30 s", "1 min", "1 min 30 s"]);
        assert_eq!(labels(7_200, 180.0), ["0 s", "1 h"]);
    }
}
