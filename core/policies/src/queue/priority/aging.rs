//! The queue of `priority` while its tasks age.
//!
//! Every number falls once an interval, at its own phase: the moment at which the task was queued, modulo the interval. So
//! the tasks whose phase has passed keep their order among themselves, and so do the others, one step behind. The first task
//! is the first of all in that fixed order, or the first of those whose phase has passed.
//!
//! A binary heap by the numbers before aging gives the order in which tasks are listed: the first of them stand in the trace
//! as a decision's candidates, so the heap's layout is part of every fingerprint. It is that of
//! [`TaskHeap`](crate::queue::ordered::Ordered), with an index that makes any removal cheap.

use super::search_tree::SearchTree;
use crate::queue::Item;
use crate::queue::task_heap::HeapEntry;
use std::collections::BTreeMap;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::TaskId;

#[derive(Clone)]
pub(super) struct AgingQueue {
    /// Invariant: above 0.
    interval: Duration,
    step: i64,
    /// Ranks are the number as of the run's first interval, the turn and the id.
    tree: SearchTree<(i128, i64, TaskId)>,
    /// Tasks with their keys in `tree`.
    heap: Vec<(HeapEntry, u128)>,
    /// Invariant: the place of each key in `heap`.
    positions: BTreeMap<u128, usize>,
    pushes: u64,
}

/// A phase, and a count that sets equal phases apart. Its lowest bits come first, which keeps the tree shallow.
fn key(phase: u64, count: u64) -> u128 {
    u128::from(phase) << 64 | u128::from(count.reverse_bits())
}

impl AgingQueue {
    pub fn new(interval: Duration, step: i64) -> Self {
        let tree = SearchTree::new(key(interval.0 - 1, u64::MAX));
        Self { interval, step, tree, heap: Vec::new(), positions: BTreeMap::new(), pushes: 0 }
    }

    /// By how much the number of a waiting task has fallen.
    pub fn aging_credit(&self, now: Time, item: &Item) -> i64 {
        ((now.since(item.queued).0 / self.interval.0) as i64).saturating_mul(self.step)
    }

    /// `turn` decides between equal numbers.
    pub fn push(&mut self, priority: i64, turn: i64, item: Item) {
        self.pushes += 1;
        let key = key(item.queued.0 % self.interval.0, self.pushes);
        let number = i128::from(priority) + i128::from(item.queued.0 / self.interval.0) * i128::from(self.step);
        self.tree.insert(((number, turn, item.task), key));
        let mut place = self.heap.len();
        self.positions.insert(key, place);
        self.heap.push((HeapEntry { key: priority, tie: turn, item }, key));
        while let Some(parent) = parent(place).filter(|parent| self.heap[place].0 > self.heap[*parent].0) {
            self.swap(place, parent);
            place = parent;
        }
    }

    pub fn first(&self, now: Time) -> Option<&Item> {
        Some(&self.heap[self.index_of_first(now)?].0.item)
    }

    pub fn pop(&mut self, now: Time) -> Option<Item> {
        self.take(self.index_of_first(now)?)
    }

    /// Takes out one particular task, in linear time: only failures ask for it.
    pub fn remove(&mut self, task: TaskId) -> Option<Item> {
        let place = self.iter().position(|waiting| waiting.item.task == task)?;
        self.take(place)
    }

    pub fn iter(&self) -> impl ExactSizeIterator<Item = &HeapEntry> {
        self.heap.iter().map(|(waiting, _)| waiting)
    }

    fn index_of_first(&self, now: Time) -> Option<usize> {
        let passed = self.tree.min_up_to(key(now.0 % self.interval.0, u64::MAX));
        let ((number, turn, task), key) = self.tree.min_point()?;
        let behind = ((number + i128::from(self.step), turn, task), key);
        let (_, first) = passed.map_or(behind, |passed| passed.min(behind));
        self.positions.get(&first).copied()
    }

    /// Floyd's construction after a swap with the last: only the path from the gap to the root can be out of order.
    fn take(&mut self, place: usize) -> Option<Item> {
        self.swap(place, self.heap.len() - 1);
        let (taken, key) = self.heap.pop()?;
        self.positions.remove(&key);
        self.tree.remove(key);
        std::iter::successors(Some(place), |place| parent(*place)).for_each(|place| self.sift_down(place));
        Some(taken.item)
    }

    fn sift_down(&mut self, mut place: usize) {
        loop {
            let children = 2 * place + 1..self.heap.len().min(2 * place + 3);
            let first = children.max_by_key(|child| &self.heap[*child].0);
            let Some(child) = first.filter(|child| self.heap[*child].0 > self.heap[place].0) else { return };
            self.swap(place, child);
            place = child;
        }
    }

    fn swap(&mut self, a: usize, b: usize) {
        self.heap.swap(a, b);
        self.positions.extend([a, b].map(|place| (self.heap[place].1, place)));
    }
}

fn parent(place: usize) -> Option<usize> {
    Some(place.checked_sub(1)? / 2)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::queue::one_worker::item;
    use crate::queue::task_heap::TaskHeap;
    use switchyard_base::rng::Rng;

    #[test]
    fn it_chooses_and_lists_as_a_heap_that_is_searched() {
        for (interval, step) in [(1, 1), (7, 1), (90, 3), (2_000, 5)] {
            let mut queue = AgingQueue::new(Duration(interval), step);
            let mut plain = TaskHeap::default();
            let mut rng = Rng::stream(interval, "aging");
            let mut now = Time(0);
            for id in 0..3_000 {
                now.0 += rng.below(20) * rng.below(2);
                match rng.below(if id < 1_500 { 5 } else { 8 }) {
                    0..=2 => {
                        let new = Item { queued: now, ..item(id, now.0, 1, rng.below(20) as i32) };
                        let turn = rng.below(50) as i64;
                        queue.push(new.priority.into(), turn, new);
                        plain.push(new.priority.into(), turn, new);
                    }
                    3 => {
                        let task = TaskId(id.saturating_sub(rng.below(40) as u32));
                        assert_eq!(queue.remove(task), plain.remove(task));
                    }
                    _ => {
                        let rank = |it: &&HeapEntry| (it.key - queue.aging_credit(now, &it.item), it.tie, it.item.task);
                        let first = plain.iter().min_by_key(rank).map(|waiting| waiting.item);
                        assert_eq!(queue.first(now), first.as_ref());
                        assert_eq!(queue.pop(now), first.and_then(|first| plain.remove(first.task)));
                    }
                }
                assert!(queue.iter().eq(plain.iter()), "step {id} with an interval of {interval}");
            }
        }
    }
}
