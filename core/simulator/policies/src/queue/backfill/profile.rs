//! The availability profile of one machine: its free resources as a step function of time, stored
//! in blocks of steps. A change touches only the steps in its interval, and each block's minimum
//! and maximum are computed lazily.

mod windows;

use std::cell::OnceCell;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, Speed};
use windows::WindowBounds;

/// CPU, memory and disk. An amount is negative if more is reserved than will be free.
pub(super) type Amounts = [i64; 3];

/// Maximum number of steps before a block is split. Neighbours with at most half as many together
/// are merged.
const BLOCK_STEPS_MAX: usize = 32;

#[inline]
pub(super) fn fits(free: &Amounts, need: &Amounts) -> bool {
    free.iter().zip(need).all(|(free, need)| free >= need)
}

fn zip_with(a: &Amounts, b: &Amounts, combine: impl Fn(i64, i64) -> i64) -> Amounts {
    [0, 1, 2].map(|resource| combine(a[resource], b[resource]))
}

#[derive(Clone)]
pub(super) struct AvailabilityProfile {
    pub node: NodeId,
    /// The machine's speed, in thousandths.
    pub speed: u32,
    /// The blocks of steps. Invariant: neither this list nor any block is empty. Steps ascend in
    /// time; the first begins now, and the last never ends.
    blocks: Vec<Block>,
    /// Start time of each block's first step.
    block_starts: Vec<Time>,
    /// Cached upper bounds, per block, on the length of the time windows in which a given need
    /// fits.
    bounds: WindowBounds,
}

#[derive(Clone)]
struct Block {
    steps: Vec<Step>,
    /// Cached range of the steps' free amounts, which is cleared by a change.
    range: OnceCell<FreeRange>,
}

/// The minimum and maximum free amount of each resource over a set of steps.
#[derive(Clone, Copy)]
struct FreeRange {
    min: Amounts,
    max: Amounts,
}

#[derive(Clone, Copy)]
struct Step {
    at: Time,
    free: Amounts,
}

/// The position of a step in the profile.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct StepIndex {
    block: usize,
    step: usize,
}

impl FreeRange {
    const EMPTY: Self = Self { min: [i64::MAX; 3], max: [i64::MIN; 3] };

    fn including(self, free: &Amounts) -> Self {
        Self { min: zip_with(&self.min, free, i64::min), max: zip_with(&self.max, free, i64::max) }
    }
}

impl Block {
    fn new(steps: Vec<Step>) -> Self {
        Self { steps, range: OnceCell::new() }
    }

    fn range(&self) -> &FreeRange {
        self.range.get_or_init(|| {
            self.steps.iter().fold(FreeRange::EMPTY, |range, step| range.including(&step.free))
        })
    }
}

impl AvailabilityProfile {
    pub fn new(node: NodeId, speed: u32, now: Time, free: Amounts) -> Self {
        let blocks = vec![Block::new(vec![Step { at: now, free }])];
        Self { node, speed, blocks, block_starts: vec![now], bounds: WindowBounds::default() }
    }

    /// Returns the time that this machine needs for `work`, and at least one microsecond.
    #[inline]
    pub fn time_for(&self, work: Duration) -> Duration {
        if self.speed == 1_000 {
            return work.max(Duration(1));
        }
        Speed(self.speed).time_for(work).max(Duration(1))
    }

    /// Returns whether more is reserved at some time than will be free.
    pub fn is_overcommitted(&self) -> bool {
        self.blocks.iter().any(|block| !fits(&block.range().min, &[0; 3]))
    }

    /// Returns the index of the step that covers `at`, which must not be in the past.
    #[inline]
    fn index_at(&self, at: Time) -> StepIndex {
        let block = self.block_starts.partition_point(|begin| *begin <= at) - 1;
        StepIndex {
            block,
            step: self.blocks[block].steps.partition_point(|step| step.at <= at) - 1,
        }
    }

    #[inline]
    fn step(&self, index: StepIndex) -> &Step {
        &self.blocks[index.block].steps[index.step]
    }

    /// Discards the part of the profile before `now`.
    pub fn advance(&mut self, now: Time) {
        if now <= self.block_starts[0] {
            return;
        }
        let current = self.index_at(now);
        self.remove_blocks(0..current.block);
        let block = &mut self.blocks[0];
        if current.step > 0 {
            block.steps.drain(..current.step);
            block.range.take();
        }
        block.steps[0].at = now;
        self.block_starts[0] = now;
    }

    fn remove_blocks(&mut self, blocks: std::ops::Range<usize>) {
        if !blocks.is_empty() {
            self.blocks.drain(blocks.clone());
            self.block_starts.drain(blocks.clone());
            self.bounds.remove(blocks);
        }
    }

    /// Adds `change` to the free resources in `from..to`, and returns the new maximum of each in
    /// that interval.
    pub fn add_free(&mut self, from: Time, to: Time, change: &Amounts) -> Amounts {
        let mut max_free = FreeRange::EMPTY.max;
        if from >= to {
            return max_free;
        }

        let first = self.split_step(self.index_at(from), from);
        let is_release = change.iter().any(|change| *change > 0);
        let mut next = first;
        let last = loop {
            let block = &mut self.blocks[next.block];
            let mut before = FreeRange::EMPTY;
            while let Some(step) = block.steps.get_mut(next.step).filter(|step| step.at < to) {
                before = before.including(&step.free);
                step.free = zip_with(&step.free, change, |free, change| free + change);
                next.step += 1;
            }

            block.range.take();
            let raised_range = FreeRange {
                max: zip_with(&before.max, change, |free, change| free + change),
                ..before
            };
            max_free = zip_with(&max_free, &raised_range.max, i64::max);
            if is_release {
                self.bounds.invalidate(next.block, &raised_range);
            }

            if self.block_starts.get(next.block + 1).is_none_or(|begin| *begin >= to) {
                break StepIndex { step: next.step - 1, ..next };
            }
            next = StepIndex { block: next.block + 1, step: 0 };
        };

        self.end_change(last, to, change);
        self.merge_with_previous(first);
        self.rebalance_block(last.block);
        if first.block < last.block {
            self.rebalance_block(first.block);
        }
        max_free
    }

    /// Splits the step at `index` so that a step begins at `at`, and returns that step's index.
    fn split_step(&mut self, index: StepIndex, at: Time) -> StepIndex {
        let step = *self.step(index);
        if step.at == at {
            return index;
        }
        self.blocks[index.block].steps.insert(index.step + 1, Step { at, ..step });
        StepIndex { step: index.step + 1, ..index }
    }

    /// Makes a `change` that was applied to the whole step at `last` end at `to`. No step begins at
    /// [`Time::NEVER`].
    fn end_change(&mut self, last: StepIndex, to: Time, change: &Amounts) {
        let steps = &mut self.blocks[last.block].steps;
        let after = StepIndex { step: last.step + 1, ..last };
        let end = steps
            .get(after.step)
            .map(|step| step.at)
            .or(self.block_starts.get(last.block + 1).copied());
        if end.unwrap_or(Time::NEVER) == to {
            return self.merge_with_previous(after);
        }
        let free = zip_with(&steps[last.step].free, change, |free, change| free - change);
        steps.insert(after.step, Step { at: to, free });
    }

    /// Removes the step at `index` if it equals its predecessor in the same block.
    fn merge_with_previous(&mut self, index: StepIndex) {
        let steps = &mut self.blocks[index.block].steps;
        if (1..steps.len()).contains(&index.step)
            && steps[index.step].free == steps[index.step - 1].free
        {
            steps.remove(index.step);
        }
    }

    /// Splits a block that has grown, or merges one that has shrunk with the next.
    fn rebalance_block(&mut self, block: usize) {
        let count = self.blocks[block].steps.len();
        if count > BLOCK_STEPS_MAX {
            let rest = self.blocks[block].steps.split_off(BLOCK_STEPS_MAX / 2);
            self.block_starts.insert(block + 1, rest[0].at);
            self.blocks.insert(block + 1, Block::new(rest));
            self.bounds.split(block);
        } else if self
            .blocks
            .get(block + 1)
            .is_some_and(|next| count + next.steps.len() <= BLOCK_STEPS_MAX / 2)
        {
            let next = std::mem::take(&mut self.blocks[block + 1].steps);
            self.blocks[block].steps.extend(next);
            self.merge_with_previous(StepIndex { block, step: count });
            self.bounds.merge(block);
            self.remove_blocks(block + 1..block + 2);
        }
    }

    /// Returns the resources that are continuously free from now, stopping once they fall below
    /// `min_need`.
    pub fn free_span(&self, min_need: &Amounts) -> FreeSpan {
        let mut free = self.blocks[0].steps[0].free;
        let mut minima = vec![(self.blocks[0].steps[0].at, free)];
        for block in &self.blocks {
            if fits(&block.range().min, &free) {
                continue; // This block does not lower the running minimum.
            }
            for step in &block.steps {
                if !fits(&step.free, &free) {
                    free = zip_with(&free, &step.free, i64::min);
                    minima.push((step.at, free));
                }
            }
            if !fits(&free, min_need) {
                break;
            }
        }
        FreeSpan(minima)
    }
}

/// The running minimum of the free resources from now on, as (start time, amounts) steps.
pub(super) struct FreeSpan(Vec<(Time, Amounts)>);

impl FreeSpan {
    /// Returns whether a task with this `need` can run from now until `end`.
    pub fn fits(&self, need: &Amounts, end: Time) -> bool {
        let until_end = self.0.partition_point(|(from, _)| *from < end);
        self.0[..until_end].last().is_some_and(|(_, free)| fits(free, need))
    }
}
