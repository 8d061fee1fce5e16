//! Playback speed: an exact ratio of simulated to real time, from a fixed list.
//!
//! Fractions of a microsecond are carried from frame to frame, so that 1/100× for a minute is 0.6 s
//! to the microsecond.

use std::ops::RangeInclusive;
use switchyard_api::clock::Duration;

/// Numerator and denominator of each speed, slowest first.
const SPEEDS: [(u64, u64); 26] = [
    (1, 1_000),
    (1, 500),
    (1, 200),
    (1, 100),
    (1, 50),
    (1, 20),
    (1, 10),
    (1, 5),
    (1, 2),
    (1, 1),
    (2, 1),
    (5, 1),
    (10, 1),
    (20, 1),
    (50, 1),
    (100, 1),
    (200, 1),
    (500, 1),
    (1_000, 1),
    (2_000, 1),
    (5_000, 1),
    (10_000, 1),
    (20_000, 1),
    (50_000, 1),
    (100_000, 1),
    (200_000, 1),
];

/// A playback speed, stored as an index into `SPEEDS`.
///
/// Invariant: the index is in bounds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Speed(usize);

impl Default for Speed {
    /// Returns real-time speed (1×).
    fn default() -> Self {
        Self(9)
    }
}

impl Speed {
    /// The index of the fastest speed.
    pub const FASTEST_INDEX: usize = SPEEDS.len() - 1;
    /// The factors by which a reader can slow down or speed up a story: 1/10× to 5×.
    pub const TEMPOS: RangeInclusive<Self> = Self(6)..=Self(11);

    /// Returns the speed at `index`, or the fastest if `index` is too large.
    pub fn from_index(index: usize) -> Self {
        Self(index.min(Self::FASTEST_INDEX))
    }

    /// Returns the index in the list of speeds, which starts with the slowest.
    pub fn index(self) -> usize {
        self.0
    }

    /// Returns the next faster speed, if any.
    pub fn faster(self) -> Option<Self> {
        (self.0 < Self::FASTEST_INDEX).then(|| Self(self.0 + 1))
    }

    /// Returns the next slower speed, if any.
    pub fn slower(self) -> Option<Self> {
        self.0.checked_sub(1).map(Self)
    }

    /// Returns the slowest speed, 1× or above, at which a run of `length` finishes within a few
    /// minutes.
    pub fn for_run_length(length: Duration) -> Self {
        const PLAYBACK_MAX_US: u64 = 240_000_000;
        let fits = |&index: &usize| length.0 / SPEEDS[index].0 <= PLAYBACK_MAX_US;
        Self((Self::default().0..=Self::FASTEST_INDEX).find(fits).unwrap_or(Self::FASTEST_INDEX))
    }

    /// Returns the fastest speed at which playing `length` takes at least `micros` microseconds, or
    /// else the slowest speed.
    pub fn for_playback_time(length: Duration, micros: u64) -> Self {
        let is_slow_enough = |&index: &usize| {
            let (num, den) = SPEEDS[index];
            length.0 * den / num >= micros
        };
        Self((0..SPEEDS.len()).rev().find(is_slow_enough).unwrap_or(0))
    }

    /// Formats the speed, such as `1/10×` or `5×`.
    pub fn label(self) -> String {
        format!("{}×", self.ratio())
    }

    /// Formats the speed as a bare ratio, such as `1/10` or `5`.
    pub fn ratio(self) -> String {
        match SPEEDS[self.0] {
            (num, 1) => num.to_string(),
            (num, den) => format!("{num}/{den}"),
        }
    }

    /// Parses the output of [`Self::label`].
    pub fn from_label(label: &str) -> Option<Self> {
        (0..SPEEDS.len()).map(Self).find(|speed| speed.label() == label)
    }

    /// Converts `seconds` of real time to microseconds of simulated time.
    pub fn simulated_micros(self, seconds: u64) -> u64 {
        let (num, den) = SPEEDS[self.0];
        seconds * 1_000_000 * num / den
    }

    /// Converts `elapsed` real time to simulated time. The fraction of a microsecond that remains
    /// is kept in `carry`.
    pub fn to_simulated(self, elapsed: Duration, carry: &mut TimeRemainder) -> Duration {
        let (num, den) = SPEEDS[self.0];
        let total = elapsed.0 * num * (1_000 / den) + carry.0;
        carry.0 = total % 1_000;
        Duration(total / 1_000)
    }
}

/// Thousandths of a microsecond that have not been simulated yet. The value is exact, because every
/// denominator in `SPEEDS` divides 1,000.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TimeRemainder(u64);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_denominator_divides_a_thousand() {
        assert!(SPEEDS.iter().all(|(num, den)| *num > 0 && 1_000 % den == 0));
        assert!(SPEEDS.windows(2).all(|pair| pair[0].0 * pair[1].1 < pair[1].0 * pair[0].1));
    }

    #[test]
    fn fractions_are_carried_exactly() {
        for (index, (num, den)) in SPEEDS.into_iter().enumerate() {
            let speed = Speed::from_index(index);
            let mut carry = TimeRemainder::default();
            // Sixty seconds in frames of 16,667 and 16,666 µs.
            let frames = (0..3_600).map(|n| Duration(if n % 3 == 2 { 16_666 } else { 16_667 }));
            let passed: Duration = frames.map(|frame| speed.to_simulated(frame, &mut carry)).sum();
            assert_eq!(passed.0, 60_000_000 * num / den, "{}", speed.label());
        }
    }

    #[test]
    fn labels_are_ratios_and_can_be_parsed() {
        assert_eq!(Speed::from_index(3).label(), "1/100×");
        assert_eq!(Speed::default().label(), "1×");
        assert_eq!(Speed::from_index(999).label(), "200000×");
        assert_eq!(
            [Speed::from_label("1/100×"), Speed::from_label("3×")],
            [Some(Speed::from_index(3)), None]
        );
    }

    #[test]
    fn long_runs_begin_fast() {
        assert_eq!(Speed::for_run_length(Duration::from_secs(60)), Speed::default());
        assert_eq!(Speed::for_run_length(Duration::from_secs(86_400)).label(), "500×");
        assert_eq!(
            Speed::for_playback_time(Duration::from_millis(150), 2_000_000).label(),
            "1/20×"
        );
        assert_eq!(Speed::for_playback_time(Duration(1), 2_000_000).label(), "1/1000×");
    }
}
