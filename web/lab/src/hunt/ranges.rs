//! The assignment of seed ranges to the threads that search random runs for a counterexample.
//!
//! Ranges are handed out in order, and a counterexample is final once no lower seed is still being
//! tried. So the result is the lowest seed with a counterexample, whatever the number and the speed
//! of the threads.

use crate::protocol::Counterexample;
use std::ops::Range;

/// The bounds of a range's length. Ranges start short, because a scheduler run takes long, and grow
/// with the number of seeds already assigned.
const RANGE_LENGTH_BOUNDS: Range<u64> = 4..2048;

/// The progress of one seed search.
#[derive(Debug)]
pub struct SeedRanges {
    /// The first seed that no thread has been given.
    next: u64,
    end: u64,
    /// Each thread's current range, and the number of its seeds tried so far.
    running: Vec<Option<(Range<u64>, u64)>>,
    /// Number of seeds in finished ranges.
    done: u64,
    best: Option<Counterexample>,
}

impl SeedRanges {
    /// Creates a search of the seeds `0..end` for `threads` threads.
    pub fn new(end: u64, threads: usize) -> Self {
        Self { next: 0, end, running: vec![None; threads], done: 0, best: None }
    }

    /// Assigns the next range to the idle `thread`. Returns `None` if no remaining seed could
    /// improve the result.
    pub fn assign(&mut self, thread: usize) -> Option<Range<u64>> {
        if self.best.is_some() || self.next == self.end {
            return None;
        }
        // A range is a quarter of what each thread has been given so far, on average.
        let length = (self.next / (4 * self.running.len() as u64))
            .clamp(RANGE_LENGTH_BOUNDS.start, RANGE_LENGTH_BOUNDS.end);
        let range = self.next..self.end.min(self.next + length);
        self.next = range.end;
        self.running[thread] = Some((range.clone(), 0));
        Some(range)
    }

    /// Records that `thread` has tried `tried` seeds of its range.
    pub fn record_progress(&mut self, thread: usize, tried: u64) {
        if let Some((range, progress)) = &mut self.running[thread] {
            *progress = tried.min(range.end - range.start);
        }
    }

    /// Records that `thread` has finished its range, with the counterexample that it found, if any.
    pub fn finish(&mut self, thread: usize, counterexample: Option<Counterexample>) {
        if let Some((range, _)) = self.running[thread].take() {
            self.done += range.end - range.start;
        }
        self.best = self
            .best
            .take()
            .into_iter()
            .chain(counterexample)
            .min_by_key(|counterexample| counterexample.seed);
    }

    /// Returns the number of seeds tried so far.
    pub fn tried(&self) -> u64 {
        self.done + self.running.iter().flatten().map(|(_, tried)| tried).sum::<u64>()
    }

    /// Returns the total number of seeds.
    pub fn seed_count(&self) -> u64 {
        self.end
    }

    /// Returns whether the result is final.
    pub fn is_over(&self) -> bool {
        let mut running = self.running.iter().flatten();
        match &self.best {
            Some(best) => running.all(|(range, _)| range.start > best.seed),
            None => self.next == self.end && running.next().is_none(),
        }
    }

    /// Returns the counterexample with the lowest seed so far.
    pub fn best_counterexample(&self) -> Option<&Counterexample> {
        self.best.as_ref()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn counterexample(seed: u64) -> Option<Counterexample> {
        Some(Counterexample { seed, ..Counterexample::default() })
    }

    #[test]
    fn a_counterexample_waits_for_lower_seeds_and_not_for_higher_ones() {
        let mut ranges = SeedRanges::new(100, 3);
        assert_eq!(
            [0, 1, 2].map(|thread| ranges.assign(thread)),
            [Some(0..4), Some(4..8), Some(8..12)]
        );
        ranges.finish(1, counterexample(5));
        assert!(!ranges.is_over());
        assert!(ranges.assign(1).is_none());
        ranges.finish(0, counterexample(3));
        assert!(ranges.is_over());
        assert_eq!(ranges.best_counterexample(), counterexample(3).as_ref());
    }

    #[test]
    fn without_a_counterexample_every_seed_is_tried_once() {
        let mut ranges = SeedRanges::new(10_001, 1);
        let mut seeds = Vec::new();
        while let Some(range) = ranges.assign(0) {
            ranges.record_progress(0, 1);
            assert!(!ranges.is_over());
            assert!(ranges.tried() == range.start + 1);
            seeds.extend(range);
            ranges.finish(0, None);
        }
        assert!(ranges.is_over());
        assert!(seeds.into_iter().eq(0..10_001));
    }
}
