//! The search for a window: a stretch in all of which a need fits.
//!
//! After a task has ended early, every waiting task searches, and most find nothing. So a course keeps a bound for each need and each
//! block: the length of the longest window that touched the block. A search passes over the blocks whose bound is too short.
//! Taking only shortens windows and leaves the bounds alone. Giving forgets the bounds of its own blocks for
//! the needs that it makes fit, and the next search there measures the windows anew.

use super::{Amounts, AvailabilityProfile, FreeRange, Step, StepIndex, fits};
use switchyard_base::clock::{Duration, Time};

/// Bounds are kept for so many needs. For others a search passes over the blocks in which the need fits nowhere.
const NEEDS_MAX: usize = 64;

/// A course of fewer blocks keeps no bounds.
const BLOCKS_MIN: usize = 3;

/// The bound of a block that has to be searched.
const UNKNOWN: Duration = Duration(u64::MAX);

/// Needs, each with a bound for every block.
///
/// Invariant: a window touches a block whose bound is at least its length, namely that of the step which came to fit last.
#[derive(Clone, Default)]
pub(super) struct WindowBounds(Vec<(Amounts, Vec<Duration>)>);

impl WindowBounds {
    /// Steps of a block that had at least `risen.min` free have up to `risen.max`.
    pub fn invalidate(&mut self, block: usize, risen: &FreeRange) {
        for (need, bounds) in &mut self.0 {
            if fits(&risen.max, need) && !fits(&risen.min, need) {
                bounds[block] = UNKNOWN;
            }
        }
    }

    pub fn split(&mut self, block: usize) {
        self.0.iter_mut().for_each(|(_, bounds)| bounds.insert(block + 1, bounds[block]));
    }

    /// A block gets the steps of the next.
    pub fn merge(&mut self, block: usize) {
        self.0.iter_mut().for_each(|(_, bounds)| bounds[block] = bounds[block].max(bounds[block + 1]));
    }

    pub fn remove(&mut self, blocks: std::ops::Range<usize>) {
        self.0.iter_mut().for_each(|(_, bounds)| drop(bounds.drain(blocks.clone())));
    }

    fn of(&mut self, need: &Amounts, blocks: usize) -> Option<&mut [Duration]> {
        let place = self.0.iter().position(|(other, _)| other == need).unwrap_or(self.0.len());
        if place == self.0.len() {
            if place == NEEDS_MAX || blocks < BLOCKS_MIN {
                return None;
            }
            self.0.push((*need, vec![UNKNOWN; blocks]));
        }
        Some(&mut self.0[place].1)
    }
}

/// What a task looks for.
struct Search<'a> {
    profile: &'a AvailabilityProfile,
    need: &'a Amounts,
    length: Duration,
    /// From here on the task has room.
    reserved_from: Time,
}

impl AvailabilityProfile {
    /// The earliest start for a task that needs so much for so long; none after `latest`. From `own` on it has room.
    pub fn earliest_start(
        &mut self,
        need: &Amounts,
        length: Duration,
        latest: Time,
        reserved_from: Time,
    ) -> Option<Time> {
        let latest = latest.min(Time(reserved_from.0.checked_sub(1)?));
        if latest < self.begins[0] {
            return None;
        }
        let last = self.index_at(latest);
        let mut bounds = std::mem::take(&mut self.bounds);
        let search = Search { profile: self, need, length, reserved_from };
        let start = search.up_to(last, bounds.of(need, self.blocks.len())).or_else(|| search.around(last));
        self.bounds = bounds;
        start
    }
}

impl Search<'_> {
    /// The start of the first window that is long enough and ends by the step at `last`. It may also find the one around `last`.
    fn up_to(&self, last: StepIndex, mut bounds: Option<&mut [Duration]>) -> Option<Time> {
        let blocks = &self.profile.blocks[..=last.block];
        // The search has come to `next`; `longest` is of the windows that touch its block before it.
        let mut next = StepIndex { block: 0, step: 0 };
        let mut longest = Duration::ZERO;
        loop {
            let passed = match &bounds {
                Some(bounds) => bounds.get(next.block..blocks.len())?.iter().position(|bound| *bound >= self.length),
                None => blocks.get(next.block..)?.iter().position(|block| fits(&block.range().max, self.need)),
            }?;
            if passed > 0 {
                next = StepIndex { block: next.block + passed, step: 0 };
                longest = Duration::ZERO;
            }
            let block = next.block;
            let mut carried = Duration::ZERO;
            while next.block == block {
                let Some(passed) = blocks[block].steps[next.step..].iter().position(|step| self.fits(step)) else {
                    next = StepIndex { block: block + 1, step: 0 };
                    break;
                };
                next.step += passed;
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

    /// The start of the window around a step, if there is one that is long enough.
    fn around(&self, place: StepIndex) -> Option<Time> {
        let start = self.fits(self.profile.step(place)).then(|| self.start_of(place))?;
        self.end_of(place, start).is_none().then_some(start)
    }

    #[inline]
    fn fits(&self, step: &Step) -> bool {
        fits(&step.free, self.need)
    }

    /// When the window around a step begins.
    fn start_of(&self, place: StepIndex) -> Time {
        let blocks = &self.profile.blocks;
        let mut start = self.profile.step(place).at;
        let earlier = blocks[..place.block].iter().rev().map(|block| &block.steps[..]);
        for steps in std::iter::once(&blocks[place.block].steps[..place.step]).chain(earlier) {
            for step in steps.iter().rev() {
                if !self.fits(step) {
                    return start;
                }
                start = step.at;
            }
        }
        start
    }

    /// The first step from `place` on in which the need does not fit; `None` when a task that began at `start` is done by then.
    fn end_of(&self, place: StepIndex, start: Time) -> Option<StepIndex> {
        let done = (start + self.length).min(self.reserved_from);
        let mut from = place.step;
        for (block, within) in self.profile.blocks.iter().enumerate().skip(place.block) {
            if self.profile.begins[block] >= done {
                return None;
            }
            if within.range.get().is_none_or(|range| !fits(&range.min, self.need))
                && let Some(passed) = within.steps[from..].iter().position(|step| step.at >= done || !self.fits(step))
            {
                let step = from + passed;
                return (within.steps[step].at < done).then_some(StepIndex { block, step });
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

    /// Takes and gives back at random, and after each change searches for one of so many amounts of the two resources.
    fn search_beside_a_plain_list(seed: u64, amounts: [u64; 2]) {
        const END: u64 = 1_500;
        let mut rng = Rng::stream(seed, "course");
        let whole = amounts.map(|amount| amount as i64);
        let mut course = AvailabilityProfile::new(NodeId(0), 1_000, Time(0), [whole[0], whole[1], 0]);
        let mut free = vec![[whole[0], whole[1], 0]; 2 * END as usize];
        let mut taken: Vec<(u64, u64, Amounts)> = Vec::new();
        let mut most_blocks = 0;
        for turn in 0..4_000 {
            let now = turn / 16;
            course.advance(Time(now));
            // The course grows in the first half, and shrinks in the second.
            let (from, to, change) = if rng.below(4) < if turn < 2_000 { 3 } else { 1 } || taken.is_empty() {
                let from = now + rng.below(END - now);
                let need = amounts.map(|amount| rng.below(1 + amount / 2) as i64);
                let length = if rng.below(100) == 0 { 200 } else { 12 };
                let to = from + rng.below(length);
                taken.push((from, to, [need[0], need[1], 0]));
                (from, to, [-need[0], -need[1], 0])
            } else {
                taken.swap_remove(rng.below(taken.len() as u64) as usize)
            };
            course.add_free(Time(from.max(now)), Time(to), &change);
            free[from as usize..to as usize].iter_mut().for_each(|free| *free = zip_with(free, &change, |a, b| a + b));
            most_blocks = most_blocks.max(course.blocks.len());

            let need = [rng.below(amounts[0]) as i64, rng.below(amounts[1]) as i64, 0];
            let length = 1 + rng.below(12) * rng.below(20);
            let latest = now + rng.below(END);
            let own = if rng.below(2) == 0 { latest } else { Time::NEVER.0 };
            let has_room = |start: &u64| (*start..own.min(start + length)).all(|at| fits(&free[at as usize], &need));
            let expected = (now..own.min(latest + 1)).find(has_room).map(Time);
            let found = course.earliest_start(&need, Duration(length), Time(latest), Time(own));
            assert_eq!(found, expected, "seed {seed}, turn {turn}");
        }
        assert!(most_blocks > 30, "blocks are split and merged");
        assert!(course.blocks.len() < most_blocks / 2, "blocks are split and merged");
    }

    #[test]
    fn the_earliest_start_is_the_first_moment_from_which_the_task_fits() {
        (0..4).for_each(|seed| search_beside_a_plain_list(seed, [4, 2]));
    }

    #[test]
    fn so_it_is_with_more_needs_than_have_bounds() {
        search_beside_a_plain_list(0, [NEEDS_MAX as u64, 4]);
    }
}
