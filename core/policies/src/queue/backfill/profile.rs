//! The availability profile of one machine: an ordered list of steps, in blocks. A change touches the steps of its stretch
//! alone; what a block knows of all its steps is worked out when it is asked for.

mod windows;

use std::cell::OnceCell;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::NodeId;
use windows::WindowBounds;

/// Amounts that may fall below zero, when more is promised than there will be.
pub(super) type Amounts = [i64; 3];

/// A block is split beyond so many steps, and two neighbours with half as many are merged.
const BLOCK_MAX: usize = 32;

#[inline]
pub(super) fn fits(free: &Amounts, need: &Amounts) -> bool {
    free.iter().zip(need).all(|(free, need)| free >= need)
}

fn zip_with(a: &Amounts, b: &Amounts, of: impl Fn(i64, i64) -> i64) -> Amounts {
    [0, 1, 2].map(|place| of(a[place], b[place]))
}

#[derive(Clone)]
pub(super) struct AvailabilityProfile {
    pub node: NodeId,
    /// In thousandths.
    pub speed: u32,
    /// Invariant: never empty, and no block is. Steps ascend; the first is now, the last goes on for ever.
    blocks: Vec<Block>,
    /// When the first step of each block begins.
    begins: Vec<Time>,
    bounds: WindowBounds,
}

#[derive(Clone)]
struct Block {
    steps: Vec<Step>,
    /// Empty after a change.
    range: OnceCell<FreeRange>,
}

/// Of each resource, the least and the most that is free in some steps.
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

/// Where a step stands.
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
        self.range.get_or_init(|| self.steps.iter().fold(FreeRange::EMPTY, |range, step| range.including(&step.free)))
    }
}

impl AvailabilityProfile {
    pub fn new(node: NodeId, speed: u32, now: Time, free: Amounts) -> Self {
        let blocks = vec![Block::new(vec![Step { at: now, free }])];
        Self { node, speed, blocks, begins: vec![now], bounds: WindowBounds::default() }
    }

    /// How long some work takes here, and at least a moment.
    #[inline]
    pub fn time_for(&self, work: Duration) -> Duration {
        if self.speed == 1_000 {
            return work.max(Duration(1));
        }
        let time = (u128::from(work.0) * 1_000).div_ceil(u128::from(self.speed.max(1)));
        Duration(u64::try_from(time).unwrap_or(u64::MAX).max(1))
    }

    /// True when more is promised somewhere than there will be.
    pub fn is_overdrawn(&self) -> bool {
        self.blocks.iter().any(|block| !fits(&block.range().min, &[0; 3]))
    }

    /// The step that covers `at`, which is not before now.
    #[inline]
    fn index_at(&self, at: Time) -> StepIndex {
        let block = self.begins.partition_point(|begin| *begin <= at) - 1;
        StepIndex { block, step: self.blocks[block].steps.partition_point(|step| step.at <= at) - 1 }
    }

    #[inline]
    fn step(&self, place: StepIndex) -> &Step {
        &self.blocks[place.block].steps[place.step]
    }

    /// What came before `now` is over.
    pub fn advance(&mut self, now: Time) {
        if now <= self.begins[0] {
            return;
        }
        let over = self.index_at(now);
        self.remove_blocks(0..over.block);
        let block = &mut self.blocks[0];
        if over.step > 0 {
            block.steps.drain(..over.step);
            block.range.take();
        }
        block.steps[0].at = now;
        self.begins[0] = now;
    }

    fn remove_blocks(&mut self, blocks: std::ops::Range<usize>) {
        if !blocks.is_empty() {
            self.blocks.drain(blocks.clone());
            self.begins.drain(blocks.clone());
            self.bounds.remove(blocks);
        }
    }

    /// Adds `change` to what is free from `from` until `to`; returns the most that is free there then.
    pub fn add_free(&mut self, from: Time, to: Time, change: &Amounts) -> Amounts {
        let mut most = FreeRange::EMPTY.max;
        if from >= to {
            return most;
        }
        let first = self.cut(self.index_at(from), from);
        let gives = change.iter().any(|change| *change > 0);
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
            let risen = FreeRange { max: zip_with(&before.max, change, |free, change| free + change), ..before };
            most = zip_with(&most, &risen.max, i64::max);
            if gives {
                self.bounds.invalidate(next.block, &risen);
            }
            if self.begins.get(next.block + 1).is_none_or(|begin| *begin >= to) {
                break StepIndex { step: next.step - 1, ..next };
            }
            next = StepIndex { block: next.block + 1, step: 0 };
        };
        self.end_change(last, to, change);
        self.join(first);
        self.balance(last.block);
        if first.block < last.block {
            self.balance(first.block);
        }
        most
    }

    /// Lets a step begin at `at`, within the one at `place`.
    fn cut(&mut self, place: StepIndex, at: Time) -> StepIndex {
        let step = *self.step(place);
        if step.at == at {
            return place;
        }
        self.blocks[place.block].steps.insert(place.step + 1, Step { at, ..step });
        StepIndex { step: place.step + 1, ..place }
    }

    /// Ends at `to` a change that was made to all of the step at `last`. Nothing begins at [`Time::NEVER`].
    fn end_change(&mut self, last: StepIndex, to: Time, change: &Amounts) {
        let steps = &mut self.blocks[last.block].steps;
        let after = StepIndex { step: last.step + 1, ..last };
        let end = steps.get(after.step).map(|step| step.at).or(self.begins.get(last.block + 1).copied());
        if end.unwrap_or(Time::NEVER) == to {
            return self.join(after);
        }
        let free = zip_with(&steps[last.step].free, change, |free, change| free - change);
        steps.insert(after.step, Step { at: to, free });
    }

    /// Takes a step away when it is like the one before, in the same block.
    fn join(&mut self, place: StepIndex) {
        let steps = &mut self.blocks[place.block].steps;
        if (1..steps.len()).contains(&place.step) && steps[place.step].free == steps[place.step - 1].free {
            steps.remove(place.step);
        }
    }

    /// Splits a block that has grown, or merges one that has shrunk with the next.
    fn balance(&mut self, block: usize) {
        let count = self.blocks[block].steps.len();
        if count > BLOCK_MAX {
            let rest = self.blocks[block].steps.split_off(BLOCK_MAX / 2);
            self.begins.insert(block + 1, rest[0].at);
            self.blocks.insert(block + 1, Block::new(rest));
            self.bounds.split(block);
        } else if self.blocks.get(block + 1).is_some_and(|next| count + next.steps.len() <= BLOCK_MAX / 2) {
            let next = std::mem::take(&mut self.blocks[block + 1].steps);
            self.blocks[block].steps.extend(next);
            self.join(StepIndex { block, step: count });
            self.bounds.merge(block);
            self.remove_blocks(block + 1..block + 2);
        }
    }

    /// How much is free from now on without a break, as far as that is enough for something that needs `least`.
    pub fn free_span(&self, least: &Amounts) -> FreeSpan {
        let mut free = self.blocks[0].steps[0].free;
        let mut room = vec![(self.blocks[0].steps[0].at, free)];
        for block in &self.blocks {
            if fits(&block.range().min, &free) {
                continue; // as much as before it
            }
            for step in &block.steps {
                if !fits(&step.free, &free) {
                    free = zip_with(&free, &step.free, i64::min);
                    room.push((step.at, free));
                }
            }
            if !fits(&free, least) {
                break;
            }
        }
        FreeSpan(room)
    }
}

/// What is free from now on without a break.
pub(super) struct FreeSpan(Vec<(Time, Amounts)>);

impl FreeSpan {
    /// Whether a task that needs so much can run from now until `end`.
    pub fn fits(&self, need: &Amounts, end: Time) -> bool {
        let until_end = self.0.partition_point(|(from, _)| *from < end);
        until_end > 0 && fits(&self.0[until_end - 1].1, need)
    }
}
