//! Waiting tasks in the order of a key that does not change while they wait.
//!
//! The smallest key is first. Ties go to the smaller `tie_breaker` value, which is the arrival time
//! for most disciplines, then to the lower ID. Adding or removing any task takes logarithmic time.
//!
//! The first few entries of the binary heap appear in the trace as a decision's candidates, so its
//! layout affects fingerprints. The layout is that of the standard library's `BinaryHeap`.

use super::Item;
use super::task_vec::{TaskEntry, TaskVec};
use std::cmp::Ordering;
use switchyard_base::ids::TaskId;

#[derive(Clone)]
pub(crate) struct TaskHeap<K = i64> {
    heap: TaskVec<HeapEntry<K>>,
}

/// A waiting task with its sort key and tie-breaker.
#[derive(Clone, Copy)]
pub(crate) struct HeapEntry<K = i64> {
    pub(crate) key: K,
    pub(crate) tie_breaker: i64,
    pub(crate) item: Item,
}

impl<K: Ord + Copy> Default for TaskHeap<K> {
    fn default() -> Self {
        Self { heap: TaskVec::default() }
    }
}

impl<K: Ord + Copy> TaskHeap<K> {
    pub(crate) fn push(&mut self, key: K, tie_breaker: i64, item: Item) {
        let entry = HeapEntry { key, tie_breaker, item };
        self.heap.push(entry);
        self.sift_up(self.heap.len() - 1, entry);
    }

    /// Adds `item` under `key`, breaking ties by arrival time.
    pub(crate) fn push_by_arrival(&mut self, key: K, item: Item) {
        self.push(key, item.arrival.0 as i64, item);
    }

    pub(crate) fn first(&self) -> Option<&Item> {
        self.heap.first().map(|waiting| &waiting.item)
    }

    pub(crate) fn pop(&mut self) -> Option<Item> {
        let last = self.heap.pop()?;
        let Some(&first) = self.first() else { return Some(last.item) };
        // The last entry usually belongs near the bottom, so sinking the gap first compares less.
        let mut gap = 0;
        while let Some(child) = self.greater_child(gap) {
            self.heap.copy(child, gap);
            gap = child;
        }
        self.sift_up(gap, last);
        Some(first)
    }

    pub(crate) fn find(&mut self, task: TaskId) -> Option<Item> {
        self.heap.find(task).map(|waiting| waiting.item)
    }

    pub(crate) fn remove(&mut self, task: TaskId) -> Option<Item> {
        self.heap.position(task).map(|index| self.take(index))
    }

    /// Returns the index and the item of the first attempt at `task` that satisfies `predicate`.
    pub(super) fn find_where(
        &mut self,
        task: TaskId,
        predicate: impl Fn(&Item) -> bool,
    ) -> Option<(usize, &Item)> {
        let mut index = self.heap.position(task)?;
        while !predicate(&self.heap[index].item) {
            index = self.heap.position_from(task, index + 1)?;
        }
        Some((index, &self.heap[index].item))
    }

    /// Removes the task at `index`.
    pub(super) fn take(&mut self, index: usize) -> Item {
        let removed = self.heap.swap_remove(index);
        // Only the path from the gap to the root can be out of order.
        for index in std::iter::successors(Some(index), |index| parent(*index)) {
            self.sift_down(index);
        }
        removed.item
    }

    pub(crate) fn len(&self) -> usize {
        self.heap.len()
    }

    /// Returns the entries in arbitrary order.
    pub(crate) fn iter(&self) -> impl ExactSizeIterator<Item = &HeapEntry<K>> {
        self.heap.iter()
    }

    /// Stores `entry` in `gap`, or as far above it as it belongs.
    #[inline]
    fn sift_up(&mut self, mut gap: usize, entry: HeapEntry<K>) {
        while let Some(parent) = parent(gap).filter(|parent| entry > self.heap[*parent]) {
            self.heap.copy(parent, gap);
            gap = parent;
        }
        self.heap.set(gap, entry);
    }

    fn sift_down(&mut self, mut index: usize) {
        while let Some(child) =
            self.greater_child(index).filter(|child| self.heap[*child] > self.heap[index])
        {
            self.heap.swap(index, child);
            index = child;
        }
    }

    #[inline]
    fn greater_child(&self, index: usize) -> Option<usize> {
        let left = 2 * index + 1;
        let entry = self.heap.get(left)?;
        Some(left + usize::from(self.heap.get(left + 1).is_some_and(|right| entry <= right)))
    }
}

/// Returns the index of the parent of `index` in a binary heap.
#[inline]
fn parent(index: usize) -> Option<usize> {
    Some(index.checked_sub(1)? / 2)
}

impl<K: Copy> TaskEntry for HeapEntry<K> {
    fn task(&self) -> TaskId {
        self.item.task
    }
}

impl<K: Ord + Copy> Ord for HeapEntry<K> {
    /// Compares in reverse, because the heap puts its greatest entry first.
    fn cmp(&self, other: &Self) -> Ordering {
        (other.key, other.tie_breaker, other.item.task).cmp(&(
            self.key,
            self.tie_breaker,
            self.item.task,
        ))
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
