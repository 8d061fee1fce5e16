//! The queue of the `priority` discipline when aging is enabled.
//!
//! Each task's priority number falls once per interval, at its own phase: the time at which it was
//! queued, modulo the interval. The tasks whose phase has passed in the current interval keep their
//! relative order, and so do the others, one step behind. The next task is therefore either the
//! first of all tasks in that fixed order, or the first of those whose phase has passed.
//!
//! A binary heap by the priorities before aging defines the order in which tasks are listed. The
//! first few appear in the trace as a decision's candidates, so the heap's layout affects every
//! trace fingerprint.

use super::search_tree::SearchTree;
use crate::queue::Item;
use crate::queue::task_heap::{HeapEntry, TaskHeap};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{Resources, TaskId};

#[derive(Clone)]
pub(super) struct AgingQueue {
    /// Waiting time per aging step. Invariant: above 0.
    interval: Duration,
    /// The amount by which a priority number falls per interval.
    step: i64,
    /// The tasks by phase, ranked by their priority number as of the run's first interval, then
    /// tie-breaker, then ID. The last field of a key is the task's demand.
    tree: SearchTree<(i128, i64, TaskId, [u32; 3])>,
    heap: TaskHeap,
}

/// Builds a tree key from a `phase` and a `count` that distinguishes equal phases. The count's bits
/// are reversed to keep the tree shallow.
fn key(phase: u64, count: u64) -> u128 {
    u128::from(phase) << 64 | u128::from(count.reverse_bits())
}

/// Returns the tree key of an attempt at a task.
fn key_of(item: &Item, interval: Duration) -> u128 {
    key(item.queued.0 % interval.0, u64::from(item.attempt) << 32 | u64::from(item.task.0))
}

impl AgingQueue {
    pub fn new(interval: Duration, step: i64) -> Self {
        let tree = SearchTree::new(key(interval.0 - 1, u64::MAX));
        Self { interval, step, tree, heap: TaskHeap::default() }
    }

    /// Returns how far aging has lowered a waiting task's priority number.
    pub fn aging_credit(&self, now: Time, item: &Item) -> i64 {
        ((now.since(item.queued).0 / self.interval.0) as i64).saturating_mul(self.step)
    }

    /// Adds a task. `tie_breaker` breaks ties between equal priority numbers.
    pub fn push(&mut self, priority: i64, tie_breaker: i64, item: Item) {
        let key = key_of(&item, self.interval);
        let number = i128::from(priority)
            + i128::from(item.queued.0 / self.interval.0) * i128::from(self.step);
        self.tree.insert(((number, tie_breaker, item.task, item.demand.amounts()), key));
        self.heap.push(priority, tie_breaker, item);
    }

    pub fn first(&mut self, now: Time) -> Option<&Item> {
        self.find_first(now).map(|(_, item)| item)
    }

    pub fn pop(&mut self, now: Time) -> Option<Item> {
        let (index, _) = self.find_first(now)?;
        let item = self.heap.take(index);
        self.tree.remove(key_of(&item, self.interval));
        Some(item)
    }

    pub fn find(&mut self, task: TaskId) -> Option<Item> {
        self.heap.find(task)
    }

    pub fn remove(&mut self, task: TaskId) -> Option<Item> {
        self.heap.remove(task).inspect(|item| self.tree.remove(key_of(item, self.interval)))
    }

    pub fn iter(&self) -> impl ExactSizeIterator<Item = &HeapEntry> {
        self.heap.iter()
    }

    /// Returns the first time after `now` at which a step leaves a task at the head with a number
    /// below `key_to_beat` for its demand.
    ///
    /// The same tasks become the head in every interval: each that ranks before all tasks of
    /// earlier phases, and is less than a step behind the first of all.
    pub fn next_overtaking(
        &self,
        now: Time,
        key_to_beat: &dyn Fn(&Resources) -> Option<i64>,
    ) -> Option<Time> {
        let interval = self.interval.0;
        let step = i128::from(self.step);
        let mut candidate = self.tree.min_point();
        let ((number, tie_breaker, task, demand), _) = candidate?;
        let behind = (number + step, tie_breaker, task, demand);

        let mut earliest = Time::NEVER;
        while let Some((rank, tree_key)) = candidate
            && rank < behind
        {
            let (number, .., [cpu, memory, disk]) = rank;
            let phase = (tree_key >> 64) as u64;
            if let Some(limit) = key_to_beat(&Resources { cpu, memory, disk }) {
                // The task's number falls to `number - n * step` at `n * interval + phase`.
                let next = now.0 / interval + u64::from(now.0 % interval >= phase);
                let needed = (number - i128::from(limit)).div_euclid(step) + 1;
                let steps = u64::try_from(needed.max(next.into())).unwrap_or(u64::MAX);
                earliest = earliest.min(Time(steps.saturating_mul(interval).saturating_add(phase)));
            }
            candidate =
                phase.checked_sub(1).and_then(|bound| self.tree.min_up_to(key(bound, u64::MAX)));
        }
        (earliest != Time::NEVER).then_some(earliest)
    }

    /// Returns the task that runs next, with its index in the heap.
    fn find_first(&mut self, now: Time) -> Option<(usize, &Item)> {
        let passed = self.tree.min_up_to(key(now.0 % self.interval.0, u64::MAX));
        // A point of the tree is a task's rank and its key.
        let ((number, tie_breaker, task, demand), key) = self.tree.min_point()?;
        let behind = ((number + i128::from(self.step), tie_breaker, task, demand), key);
        let ((.., task, _), first) = passed.map_or(behind, |passed| passed.min(behind));
        self.heap.find_where(task, |item| key_of(item, self.interval) == first)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::queue::worker_harness::queue_item;
    use switchyard_base::rng::Rng;

    #[test]
    fn choices_and_listing_match_a_linear_search_of_a_heap() {
        for (interval, step) in [(1, 1), (7, 1), (90, 3), (2_000, 5)] {
            let mut queue = AgingQueue::new(Duration(interval), step);
            let mut reference = TaskHeap::default();
            let mut rng = Rng::stream(interval, "aging");
            let mut now = Time(0);

            for id in 0..3_000 {
                now.0 += rng.below(20) * rng.below(2);
                match rng.below(if id < 1_500 { 5 } else { 8 }) {
                    0..=2 => {
                        let new_item =
                            Item { queued: now, ..queue_item(id, now.0, 1, rng.below(20) as i32) };
                        let tie_breaker = rng.below(50) as i64;
                        queue.push(new_item.priority.into(), tie_breaker, new_item);
                        reference.push(new_item.priority.into(), tie_breaker, new_item);
                    }
                    3 => {
                        let task = TaskId(id.saturating_sub(rng.below(40) as u32));
                        assert_eq!(queue.remove(task), reference.remove(task));
                    }
                    _ => {
                        let rank = |entry: &&HeapEntry| {
                            (
                                entry.key - queue.aging_credit(now, &entry.item),
                                entry.tie_breaker,
                                entry.item.task,
                            )
                        };
                        let first = reference.iter().min_by_key(rank).map(|waiting| waiting.item);
                        assert_eq!(queue.first(now), first.as_ref());
                        assert_eq!(
                            queue.pop(now),
                            first.and_then(|first| reference.remove(first.task))
                        );
                    }
                }

                assert!(
                    queue.iter().eq(reference.iter()),
                    "step {id} with an interval of {interval}"
                );
            }
        }
    }
}
