//! A queue whose items are one slice.
//!
//! A ring buffer has to wrap every index, which doubles the cost of an access. Here the front moves through a vector, and the items are
//! moved back once most of it lies behind: on average, less than 1 move for each item.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::ops::{Deref, DerefMut};

/// Fewer items than these that have left are not worth a move.
const SLACK: usize = 32;

/// An item that has left is dropped later, so it should own nothing large.
pub struct SliceQueue<T> {
    items: Vec<T>,
    /// How many of `items` have left. Invariant: at most all.
    popped_count: usize,
}

impl<T> SliceQueue<T> {
    pub const EMPTY: Self = Self { items: Vec::new(), popped_count: 0 };

    #[inline]
    pub fn len(&self) -> usize {
        self.items.len() - self.popped_count
    }

    #[inline]
    pub fn is_empty(&self) -> bool {
        self.items.len() == self.popped_count
    }

    /// As that of a slice, with 1 comparison for its 2.
    #[inline]
    pub fn get(&self, place: usize) -> Option<&T> {
        self.items.get(self.popped_count.checked_add(place)?)
    }

    #[inline]
    pub fn get_mut(&mut self, place: usize) -> Option<&mut T> {
        self.items.get_mut(self.popped_count.checked_add(place)?)
    }

    #[inline]
    pub fn first(&self) -> Option<&T> {
        self.items.get(self.popped_count)
    }

    #[inline]
    pub fn last(&self) -> Option<&T> {
        (self.popped_count < self.items.len()).then(|| &self.items[self.items.len() - 1])
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn push(&mut self, item: T) {
        // After a loop the compiler knows that there is room, and drops the check in `push`.
        while self.items.len() == self.items.capacity() {
            self.compact_or_grow();
        }
        self.items.push(item);
    }

    pub fn insert(&mut self, place: usize, item: T) {
        self.reserve();
        self.items.insert(self.popped_count + place, item);
    }

    /// Removes the first item, and lends it; `None` when there is none.
    #[inline]
    pub fn advance(&mut self) -> Option<&mut T> {
        let first = self.items.get_mut(self.popped_count)?;
        self.popped_count += 1;
        Some(first)
    }

    /// Keeps the first `count`.
    #[inline]
    pub fn truncate(&mut self, count: usize) {
        self.items.truncate(self.popped_count.saturating_add(count));
    }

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
        if self.popped_count >= SLACK.max(self.len()) { self.compact() } else { self.items.reserve(1) }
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
    fn it_is_the_queue_of_the_library() {
        let mut rng = Rng::stream(1, "slice queue");
        let mut queue = SliceQueue::EMPTY;
        let mut plain = VecDeque::new();
        for item in 0..5_000 {
            let place = rng.below(plain.len() as u64 + 1) as usize;
            match rng.below(if item % 1_000 < 500 { 300 } else { 600 }) {
                0 => {
                    queue.truncate(place);
                    plain.truncate(place);
                }
                1 => {
                    queue.retain(|item| item % 3 > 0);
                    plain.retain(|item| item % 3 > 0);
                }
                2..20 => {
                    queue.insert(place, item);
                    plain.insert(place, item);
                }
                20..200 => {
                    queue.push(item);
                    plain.push_back(item);
                }
                _ => assert_eq!(queue.advance().copied(), plain.pop_front()),
            }
            assert!(queue.iter().eq(&plain));
            assert!(queue.clone() == queue);
            assert_eq!(queue.len(), plain.len());
            assert_eq!(queue.first(), plain.front());
            assert_eq!(queue.get(place), plain.get(place));
        }
    }

    #[test]
    fn its_memory_is_bounded_by_its_length() {
        let mut queue = SliceQueue::EMPTY;
        for item in 0..100_000 {
            queue.push(item);
            if queue.len() > 100 {
                queue.advance();
            }
        }
        assert!(queue.items.capacity() <= 4 * 100, "{}", queue.items.capacity());
    }
}
