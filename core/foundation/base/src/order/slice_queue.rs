//! A queue whose items form one contiguous slice.
//!
//! A ring buffer has to wrap every index, which doubles the cost of an access. Here the front
//! advances through a vector, and the items are shifted back once most of the vector has been
//! popped. That averages less than 1 move per item.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::ops::{Deref, DerefMut};

/// Minimum number of popped items that makes compaction worthwhile.
const SLACK: usize = 32;

/// The number of items at the back that [`SliceQueue::try_insert_near_back`] looks at.
const NEAR_BACK: usize = 16;

/// A contiguous FIFO queue. Popped items are dropped late, so they should own nothing large.
pub struct SliceQueue<T> {
    items: Vec<T>,
    /// Number of leading `items` that have been popped. Invariant: at most `items.len()`.
    popped_count: usize,
}

impl<T> SliceQueue<T> {
    /// A queue without items.
    pub const EMPTY: Self = Self { items: Vec::new(), popped_count: 0 };

    /// Returns the number of items.
    #[inline]
    pub fn len(&self) -> usize {
        self.items.len() - self.popped_count
    }

    /// Returns whether the queue has no items.
    #[inline]
    pub fn is_empty(&self) -> bool {
        self.items.len() == self.popped_count
    }

    /// Returns the item at `index`, with 1 bounds check instead of the 2 needed through the slice.
    #[inline]
    pub fn get(&self, index: usize) -> Option<&T> {
        self.items.get(self.popped_count.checked_add(index)?)
    }

    /// Returns a mutable reference to the item at `index`, counted from the front.
    #[inline]
    pub fn get_mut(&mut self, index: usize) -> Option<&mut T> {
        self.items.get_mut(self.popped_count.checked_add(index)?)
    }

    /// Returns the item at the front.
    #[inline]
    pub fn first(&self) -> Option<&T> {
        self.items.get(self.popped_count)
    }

    /// Returns the item at the back.
    #[inline]
    pub fn last(&self) -> Option<&T> {
        (self.popped_count < self.items.len()).then(|| &self.items[self.items.len() - 1])
    }

    /// Appends `item` at the back.
    #[inline]
    pub fn push(&mut self, item: T) {
        self.push_with(|| item);
    }

    /// Appends the result of `item`, which is built in place.
    #[inline]
    pub fn push_with(&mut self, item: impl FnOnce() -> T) {
        // After the loop the compiler knows that there is spare capacity, and drops the check in
        // `push`.
        while self.items.len() == self.items.capacity() {
            self.compact_or_grow();
        }
        self.items.push(item());
    }

    /// Inserts `item` before the items at the back that satisfy `is_later`, if that is cheap: the
    /// vector is not full, and they are none, or few in a long vector. Returns whether it did.
    #[inline]
    pub fn try_insert_near_back(&mut self, item: T, is_later: impl Fn(&T) -> bool) -> bool
    where
        T: Copy,
    {
        if self.items.len() == self.items.capacity() {
            return false;
        }
        if self.items.last().is_some_and(|last| !is_later(last)) {
            self.items.push(item);
            return true;
        }

        // The scan must end within the window, and at the last popped item at the latest.
        let Some(window_start) = self.items.len().checked_sub(NEAR_BACK) else { return false };
        let barrier = (window_start + 1).max(self.popped_count) - 1;
        if self.items.get(barrier).is_none_or(&is_later) {
            return false;
        }
        self.items.push(item);

        // A window of constant length needs neither bounds checks nor a counter.
        let Some(window) = self.items.last_chunk_mut::<NEAR_BACK>() else { return true };
        for hole in (1..NEAR_BACK).rev() {
            if !is_later(&window[hole - 1]) {
                window[hole] = item;
                return true;
            }
            window[hole] = window[hole - 1];
        }
        window[0] = item;
        true
    }

    /// Inserts `item` at `index`, counted from the front.
    pub fn insert(&mut self, index: usize, item: T) {
        self.reserve();
        self.items.insert(self.popped_count + index, item);
    }

    /// Pops the first item and returns a reference to it, or `None` if the queue is empty.
    #[inline]
    pub fn pop_front(&mut self) -> Option<&mut T> {
        let first = self.items.get_mut(self.popped_count)?;
        self.popped_count += 1;
        Some(first)
    }

    /// Keeps only the first `count` items.
    #[inline]
    pub fn truncate(&mut self, count: usize) {
        self.items.truncate(self.popped_count.saturating_add(count));
    }

    /// Keeps only the items for which `is_wanted` returns true.
    pub fn retain(&mut self, is_wanted: impl FnMut(&T) -> bool) {
        self.compact();
        self.items.retain(is_wanted);
    }

    #[inline]
    fn reserve(&mut self) {
        if self.items.len() == self.items.capacity() {
            self.compact_or_grow();
        }
    }

    #[cold]
    fn compact_or_grow(&mut self) {
        if self.popped_count >= SLACK.max(self.len()) {
            self.compact()
        } else {
            self.items.reserve(1)
        }
    }

    fn compact(&mut self) {
        self.items.drain(..std::mem::take(&mut self.popped_count));
    }
}

impl<T> Default for SliceQueue<T> {
    fn default() -> Self {
        Self::EMPTY
    }
}

impl<T> Deref for SliceQueue<T> {
    type Target = [T];

    #[inline]
    fn deref(&self) -> &[T] {
        &self.items[self.popped_count..]
    }
}

impl<T> DerefMut for SliceQueue<T> {
    #[inline]
    fn deref_mut(&mut self) -> &mut [T] {
        &mut self.items[self.popped_count..]
    }
}

impl<T: Clone> Clone for SliceQueue<T> {
    fn clone(&self) -> Self {
        Self { items: self.to_vec(), popped_count: 0 }
    }
}

impl<T: PartialEq> PartialEq for SliceQueue<T> {
    fn eq(&self, other: &Self) -> bool {
        self[..] == other[..]
    }
}

impl<T: Eq> Eq for SliceQueue<T> {}

impl<T: Hash> Hash for SliceQueue<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self[..].hash(state);
    }
}

impl<T: fmt::Debug> fmt::Debug for SliceQueue<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self[..].fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rng::Rng;
    use std::collections::VecDeque;

    #[test]
    fn queue_matches_vec_deque() {
        let mut rng = Rng::stream(1, "slice queue");
        let mut queue = SliceQueue::EMPTY;
        let mut reference = VecDeque::new();
        for item in 0..5_000 {
            let index = rng.below(reference.len() as u64 + 1) as usize;
            match rng.below(if item % 1_000 < 500 { 300 } else { 600 }) {
                0 => {
                    queue.truncate(index);
                    reference.truncate(index);
                }
                1 => {
                    queue.retain(|item| item % 3 > 0);
                    reference.retain(|item| item % 3 > 0);
                }
                2..20 => {
                    queue.insert(index, item);
                    reference.insert(index, item);
                }
                20..40 => {
                    let is_odd = |item: &i32| item % 2 == 1;
                    let later = reference.iter().rev().take_while(|item| is_odd(item)).count();
                    if queue.try_insert_near_back(item, is_odd) {
                        reference.insert(reference.len() - later, item);
                    }
                }
                40..200 => {
                    queue.push(item);
                    reference.push_back(item);
                }
                _ => assert_eq!(queue.pop_front().copied(), reference.pop_front()),
            }

            assert!(queue.iter().eq(&reference));
            assert!(queue.clone() == queue);
            assert_eq!(queue.len(), reference.len());
            assert_eq!(queue.first(), reference.front());
            assert_eq!(queue.get(index), reference.get(index));
        }
    }

    #[test]
    fn capacity_is_bounded_by_the_length() {
        let mut queue = SliceQueue::EMPTY;
        for item in 0..100_000 {
            queue.push(item);
            if queue.len() > 100 {
                queue.pop_front();
            }
        }
        assert!(queue.items.capacity() <= 4 * 100, "{}", queue.items.capacity());
    }
}
