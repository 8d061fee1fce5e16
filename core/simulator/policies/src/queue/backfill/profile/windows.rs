//! The search for a window: a time interval throughout which a resource demand (a need) fits into
//! an availability profile. The profile is a machine's free resources as a step function of time,
//! stored in blocks of consecutive steps.
//!
//! After a task ends early, every waiting task searches, and most find nothing. So a profile keeps
//! a bound for each need and block: the length of the longest window that touched the block. A
//! search skips blocks whose bound is too short. Reserving only shortens windows, so it leaves the
//! bounds alone. Releasing invalidates the bounds of the affected blocks for the needs that newly
//! fit, and the next search measures those windows again.

use super::{Amounts, AvailabilityProfile, FreeRange, Step, StepIndex, fits};
use switchyard_base::clock::{Duration, Time};

/// Maximum number of needs that have bounds. For other needs, a search only skips blocks in which
/// the need fits nowhere.
const NEEDS_MAX: usize = 64;

/// Minimum number of blocks for which a profile creates bounds.
const BLOCKS_MIN: usize = 3;

/// The bound of a block that has to be searched.
const UNKNOWN: Duration = Duration(u64::MAX);

/// Needs, each with a bound for every block.
///
/// Invariant: every window touches a block whose bound is at least the window's length. That is the
/// block of the step that most recently came to fit the need.
#[derive(Clone, Default)]
pub(super) struct WindowBounds(Vec<(Amounts, Vec<Duration>)>);

impl WindowBounds {
    /// Invalidates the bound of `block` for needs that may newly fit. Its changed steps had at
    /// least `raised_range.min` free, and now have up to `raised_range.max`.
    pub fn invalidate(&mut self, block: usize, raised_range: &FreeRange) {
        for (need, bounds) in &mut self.0 {
            if fits(&raised_range.max, need) && !fits(&raised_range.min, need) {
                bounds[block] = UNKNOWN;
            }
        }
    }

    pub fn split(&mut self, block: usize) {
        for (_, bounds) in &mut self.0 {
            bounds.insert(block + 1, bounds[block]);
        }
    }

    /// Updates the bounds when `block` absorbs the next block.
    pub fn merge(&mut self, block: usize) {
        for (_, bounds) in &mut self.0 {
            bounds[block] = bounds[block].max(bounds[block + 1]);
        }
    }

    pub fn remove(&mut self, blocks: std::ops::Range<usize>) {
        for (_, bounds) in &mut self.0 {
            bounds.drain(blocks.clone());
        }
    }

    fn for_need(&mut self, need: &Amounts, blocks: usize) -> Option<&mut [Duration]> {
        let index = self.0.iter().position(|(other, _)| other == need).unwrap_or(self.0.len());
        if index == self.0.len() {
            if index == NEEDS_MAX || blocks < BLOCKS_MIN {
                return None;
            }
            self.0.push((*need, vec![UNKNOWN; blocks]));
        }
        let (_, bounds) = &mut self.0[index];
        Some(bounds)
    }
}

/// A search for a window for one task.
struct Search<'a> {
    profile: &'a AvailabilityProfile,
    need: &'a Amounts,
    length: Duration,
    /// Start of the task's existing reservation, from which it is sure to fit; [`Time::NEVER`] if
    /// it has none on this machine.
    reserved_from: Time,
}

impl AvailabilityProfile {
    /// Returns the earliest start, no later than `latest` and before `reserved_from`, for a task
    /// that uses `need` for `length`. `reserved_from` is the start of the task's reservation on
    /// this machine, or [`Time::NEVER`] if it has none.
    pub fn earliest_start(
        &mut self,
        need: &Amounts,
        length: Duration,
        latest: Time,
        reserved_from: Time,
    ) -> Option<Time> {
        let latest = latest.min(Time(reserved_from.0.checked_sub(1)?));
        if latest < self.block_starts[0] {
            return None;
        }
        let last = self.index_at(latest);
        let mut bounds = std::mem::take(&mut self.bounds);
        let search = Search { profile: self, need, length, reserved_from };
        let start = search
            .first_window_up_to(last, bounds.for_need(need, self.blocks.len()))
            .or_else(|| search.window_containing(last));
        self.bounds = bounds;
        start
    }
}

impl Search<'_> {
    /// Returns the start of the first window that is long enough and ends by the step at `last`. It
    /// may also find the window that contains `last`.
    fn first_window_up_to(
        &self,
        last: StepIndex,
        mut bounds: Option<&mut [Duration]>,
    ) -> Option<Time> {
        let blocks = &self.profile.blocks[..=last.block];
        // `next` is the search position, and `longest` is the longest earlier window that touches
        // its block.
        let mut next = StepIndex { block: 0, step: 0 };
        let mut longest = Duration::ZERO;
        loop {
            let skipped = match &bounds {
                Some(bounds) => bounds
                    .get(next.block..blocks.len())?
                    .iter()
                    .position(|bound| *bound >= self.length),
                None => blocks
                    .get(next.block..)?
                    .iter()
                    .position(|block| fits(&block.range().max, self.need)),
            }?;
            if skipped > 0 {
                next = StepIndex { block: next.block + skipped, step: 0 };
                longest = Duration::ZERO;
            }

            let block = next.block;
            // The length of the window that extends from `block` into a later block, if any.
            let mut carried = Duration::ZERO;
            while next.block == block {
                let Some(skipped) =
                    blocks[block].steps[next.step..].iter().position(|step| self.fits(step))
                else {
                    next = StepIndex { block: block + 1, step: 0 };
                    break;
                };
                next.step += skipped;
                if next > last {
                    return None;
                }

                let start = self.start_of(next);
                let Some(end) = self.end_of(next, start) else { return Some(start) };
                let length = self.profile.step(end).at.since(start);
                next = end;
                longest = longest.max(length);
                carried = if end.block > block { length } else { Duration::ZERO };
            }

            if let Some(bounds) = &mut bounds {
                bounds[block] = longest;
                bounds[block + 1..next.block].fill(carried);
            }
            longest = carried;
        }
    }

    /// Returns the start of the window that contains the step at `index`, if there is one that is
    /// long enough.
    fn window_containing(&self, index: StepIndex) -> Option<Time> {
        let start = self.fits(self.profile.step(index)).then(|| self.start_of(index))?;
        self.end_of(index, start).is_none().then_some(start)
    }

    #[inline]
    fn fits(&self, step: &Step) -> bool {
        fits(&step.free, self.need)
    }

    /// Returns the start of the window that contains the step at `index`.
    fn start_of(&self, index: StepIndex) -> Time {
        let blocks = &self.profile.blocks;
        let mut start = self.profile.step(index).at;
        let earlier = blocks[..index.block].iter().rev().map(|block| &block.steps[..]);
        for steps in std::iter::once(&blocks[index.block].steps[..index.step]).chain(earlier) {
            for step in steps.iter().rev() {
                if !self.fits(step) {
                    return start;
                }
                start = step.at;
            }
        }
        start
    }

    /// Returns the first step from `index` on in which the need does not fit, or `None` if by then
    /// a task started at `start` is done or has reached its own reservation.
    fn end_of(&self, index: StepIndex, start: Time) -> Option<StepIndex> {
        let finish = (start + self.length).min(self.reserved_from);
        let mut from = index.step;
        for (block, contents) in self.profile.blocks.iter().enumerate().skip(index.block) {
            if self.profile.block_starts[block] >= finish {
                return None;
            }
            if contents.range.get().is_none_or(|range| !fits(&range.min, self.need))
                && let Some(skipped) = contents.steps[from..]
                    .iter()
                    .position(|step| step.at >= finish || !self.fits(step))
            {
                let step = from + skipped;
                return (contents.steps[step].at < finish).then_some(StepIndex { block, step });
            }
            from = 0;
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::super::zip_with;
    use super::*;
    use switchyard_base::ids::NodeId;
    use switchyard_base::rng::Rng;

    /// Reserves and releases at random, and after each change compares a search with a plain
    /// per-microsecond list. `amounts` holds the capacities of two resources.
    fn check_against_plain_list(seed: u64, amounts: [u64; 2]) {
        const END: u64 = 1_500;
        let mut rng = Rng::stream(seed, "course");
        let capacity = amounts.map(|amount| amount as i64);
        let mut profile =
            AvailabilityProfile::new(NodeId(0), 1_000, Time(0), [capacity[0], capacity[1], 0]);
        let mut free = vec![[capacity[0], capacity[1], 0]; 2 * END as usize];
        let mut reserved: Vec<(u64, u64, Amounts)> = Vec::new();
        let mut max_blocks = 0;
        for round in 0..4_000 {
            let now = round / 16;
            profile.advance(Time(now));
            // The profile grows in the first half, and shrinks in the second.
            let (from, to, change) =
                if rng.below(4) < if round < 2_000 { 3 } else { 1 } || reserved.is_empty() {
                    let from = now + rng.below(END - now);
                    let need = amounts.map(|amount| rng.below(1 + amount / 2) as i64);
                    let length = if rng.below(100) == 0 { 200 } else { 12 };
                    let to = from + rng.below(length);
                    reserved.push((from, to, [need[0], need[1], 0]));
                    (from, to, [-need[0], -need[1], 0])
                } else {
                    reserved.swap_remove(rng.below(reserved.len() as u64) as usize)
                };
            profile.add_free(Time(from.max(now)), Time(to), &change);
            for free in &mut free[from as usize..to as usize] {
                *free = zip_with(free, &change, |a, b| a + b);
            }
            max_blocks = max_blocks.max(profile.blocks.len());

            let need = [rng.below(amounts[0]) as i64, rng.below(amounts[1]) as i64, 0];
            let length = 1 + rng.below(12) * rng.below(20);
            let latest = now + rng.below(END);
            let reserved_from = if rng.below(2) == 0 { latest } else { Time::NEVER.0 };
            let fits_from = |start: &u64| {
                (*start..reserved_from.min(start + length))
                    .all(|at| fits(&free[at as usize], &need))
            };
            let expected = (now..reserved_from.min(latest + 1)).find(fits_from).map(Time);
            let found =
                profile.earliest_start(&need, Duration(length), Time(latest), Time(reserved_from));
            assert_eq!(found, expected, "seed {seed}, turn {round}");
        }
        assert!(max_blocks > 30, "blocks are split and merged");
        assert!(profile.blocks.len() < max_blocks / 2, "blocks are split and merged");
    }

    #[test]
    fn earliest_start_matches_a_plain_list() {
        for seed in 0..4 {
            check_against_plain_list(seed, [4, 2]);
        }
    }

    #[test]
    fn earliest_start_is_correct_with_more_needs_than_bounds() {
        check_against_plain_list(0, [NEEDS_MAX as u64, 4]);
    }
}
