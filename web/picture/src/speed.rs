//! Playback speed: an exact ratio of simulated to real time, from a fixed list.
//!
//! Fractions of a microsecond are carried from frame to frame, so that 1/100× for a minute is 0.6 s to the microsecond.

use switchyard::clock::Duration;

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

/// A speed: a rung of the ladder.
///
/// Invariant: the rung is on the ladder.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Speed(usize);

impl Default for Speed {
    /// One second in one second.
    fn default() -> Self {
        Self(9)
    }
}

impl Speed {
    /// The highest rung.
    pub const FASTEST: usize = SPEEDS.len() - 1;

    /// The speed at `index`, or the fastest.
    pub fn at(index: usize) -> Self {
        Self(index.min(Self::FASTEST))
    }

    /// Its place on the ladder.
    pub fn index(self) -> usize {
        self.0
    }

    /// The next faster one.
    pub fn faster(self) -> Option<Self> {
        (self.0 < Self::FASTEST).then(|| Self(self.0 + 1))
    }

    /// The next slower one.
    pub fn slower(self) -> Option<Self> {
        self.0.checked_sub(1).map(Self)
    }

    /// The slowest speed from 1× up at which a run of `length` is over within a few minutes.
    pub fn for_run_length(length: Duration) -> Self {
        const PLAYBACK_MAX: u64 = 240_000_000;
        let fits = |&index: &usize| length.0 / SPEEDS[index].0 <= PLAYBACK_MAX;
        Self((Self::default().0..=Self::FASTEST).find(fits).unwrap_or(Self::FASTEST))
    }

    /// The fastest speed at which `length` takes so many microseconds to watch, or the slowest.
    pub fn for_playback_time(length: Duration, micros: u64) -> Self {
        let takes = |&index: &usize| length.0 * SPEEDS[index].1 / SPEEDS[index].0 >= micros;
        Self((0..SPEEDS.len()).rev().find(takes).unwrap_or(0))
    }

    /// As it is written: `1/10×`, `5×`.
    pub fn label(self) -> String {
        match SPEEDS[self.0] {
            (num, 1) => format!("{num}×"),
            (num, den) => format!("{num}/{den}×"),
        }
    }

    /// The speed that is written so.
    pub fn from_label(label: &str) -> Option<Self> {
        (0..SPEEDS.len()).map(Self).find(|speed| speed.label() == label)
    }

    /// How many microseconds of simulated time `seconds` of real time are.
    pub fn simulated_micros(self, seconds: u64) -> u64 {
        let (num, den) = SPEEDS[self.0];
        seconds * 1_000_000 * num / den
    }

    /// How much simulated time `elapsed` real time is. What is left of a microsecond stays in `carry`.
    pub fn advance(self, elapsed: Duration, carry: &mut TimeRemainder) -> Duration {
        let (num, den) = SPEEDS[self.0];
        let total = elapsed.0 * num * (1_000 / den) + carry.0;
        carry.0 = total % 1_000;
        Duration(total / 1_000)
    }
}

/// Thousandths of a microsecond that were not yet simulated: every denominator of the ladder divides a thousand.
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
            let speed = Speed::at(index);
            let mut carry = TimeRemainder::default();
            // Sixty seconds in frames of 16,667 and 16,666 µs.
            let frames = (0..3_600).map(|n| Duration(if n % 3 == 2 { 16_666 } else { 16_667 }));
            let passed: Duration = frames.map(|frame| speed.advance(frame, &mut carry)).sum();
            assert_eq!(passed.0, 60_000_000 * num / den, "{}", speed.label());
        }
    }

    #[test]
    fn ratios_are_written_as_people_say_them() {
        assert_eq!(Speed::at(3).label(), "1/100×");
        assert_eq!(Speed::default().label(), "1×");
        assert_eq!(Speed::at(999).label(), "200000×");
        assert_eq!([Speed::from_label("1/100×"), Speed::from_label("3×")], [Some(Speed::at(3)), None]);
    }

    #[test]
    fn long_runs_begin_fast() {
        assert_eq!(Speed::for_run_length(Duration::from_secs(60)), Speed::default());
        assert_eq!(Speed::for_run_length(Duration::from_secs(86_400)).label(), "500×");
        assert_eq!(Speed::for_playback_time(Duration::from_millis(150), 2_000_000).label(), "1/20×");
        assert_eq!(Speed::for_playback_time(Duration(1), 2_000_000).label(), "1/1000×");
    }
}
