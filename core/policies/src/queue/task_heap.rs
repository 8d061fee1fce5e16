//! Waiting tasks in the order of a key that does not change while they wait.
//!
//! The smallest key is first. Ties go to the smaller `tie` value, which is the arrival time for
//! most disciplines, then to the lower ID. Push and pop on the binary heap take logarithmic time.
//! Removing a particular task takes linear time. Only the heap's growth allocates.

use super::Item;
use std::cmp::Ordering;
use std::collections::BinaryHeap;
use switchyard_base::ids::TaskId;

#[derive(Clone)]
pub(crate) struct TaskHeap<K = i64> {
    heap: BinaryHeap<HeapEntry<K>>,
}

/// A waiting task with its sort key and tie-breaker.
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

    /// Adds `item` under `key`, breaking ties by arrival time.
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
        let index = self.heap.iter().position(|waiting| waiting.item.task == task)?;
        let mut entries = std::mem::take(&mut self.heap).into_vec();
        let removed = entries.swap_remove(index);
        self.heap = entries.into();
        Some(removed.item)
    }

    pub(crate) fn len(&self) -> usize {
        self.heap.len()
    }

    /// Returns the entries in arbitrary order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &HeapEntry<K>> {
        self.heap.iter()
    }
}

impl<K: Ord + Copy> Ord for HeapEntry<K> {
    /// Compares in reverse, because `BinaryHeap` is a max-heap.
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
