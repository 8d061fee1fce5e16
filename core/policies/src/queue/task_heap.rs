//! Waiting tasks in the order of a key that does not change while they wait.
//!
//! The smallest key is first; ties go to the smaller second number, which is the arrival for most disciplines, then
//! to the lower id. A binary heap: entering and leaving by the front take logarithmic time, taking out one particular
//! task linear time, which only failures ask for. Nothing is allocated but the heap's growth.

use super::Item;
use std::cmp::Ordering;
use std::collections::BinaryHeap;
use switchyard_base::ids::TaskId;

#[derive(Clone)]
pub(crate) struct TaskHeap<K = i64> {
    heap: BinaryHeap<HeapEntry<K>>,
}

/// A waiting task and its place in the order.
#[derive(Clone)]
pub(crate) struct HeapEntry<K = i64> {
    pub(crate) key: K,
    pub(crate) tie: i64,
    pub(crate) item: Item,
}

impl<K: Ord + Copy> Default for TaskHeap<K> {
    fn default() -> Self {
        Self { heap: BinaryHeap::new() }
    }
}

impl<K: Ord + Copy> TaskHeap<K> {
    pub(crate) fn push(&mut self, key: K, tie: i64, item: Item) {
        self.heap.push(HeapEntry { key, tie, item });
    }

    /// Enters at its key; ties go to the earlier arrival.
    pub(crate) fn push_by_arrival(&mut self, key: K, item: Item) {
        self.push(key, item.arrival.0 as i64, item);
    }

    pub(crate) fn first(&self) -> Option<&Item> {
        self.heap.peek().map(|waiting| &waiting.item)
    }

    pub(crate) fn pop(&mut self) -> Option<Item> {
        self.heap.pop().map(|waiting| waiting.item)
    }

    pub(crate) fn remove(&mut self, task: TaskId) -> Option<Item> {
        let place = self.heap.iter().position(|waiting| waiting.item.task == task)?;
        let mut all = std::mem::take(&mut self.heap).into_vec();
        let removed = all.swap_remove(place);
        self.heap = all.into();
        Some(removed.item)
    }

    pub(crate) fn len(&self) -> usize {
        self.heap.len()
    }

    /// In any order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &HeapEntry<K>> {
        self.heap.iter()
    }
}

impl<K: Ord + Copy> Ord for HeapEntry<K> {
    /// The greatest is the first, as `BinaryHeap` has it.
    fn cmp(&self, other: &Self) -> Ordering {
        (other.key, other.tie, other.item.task).cmp(&(self.key, self.tie, self.item.task))
    }
}

impl<K: Ord + Copy> PartialOrd for HeapEntry<K> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl<K: Ord + Copy> PartialEq for HeapEntry<K> {
    fn eq(&self, other: &Self) -> bool {
        self.cmp(other).is_eq()
    }
}

impl<K: Ord + Copy> Eq for HeapEntry<K> {}
