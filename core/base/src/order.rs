//! Sorting, an ordered map and a queue, all designed for small compiled size.
//!
//! The standard sort is fast but large, and the wasm binary contains a copy for every element type
//! and comparator. The functions here therefore sort indices, or integers that pack a key with an
//! index, and then permute the elements.

mod ascending_map;
mod slice_queue;

pub use ascending_map::AscendingMap;
pub use slice_queue::SliceQueue;

use crate::clock::Time;
use crate::ids::TaskId;
use std::cmp::Ordering;
use std::collections::BinaryHeap;

/// A `collect` for ordered maps and sets that inserts item by item. Their own `collect` sorts
/// first, which instantiates the standard sort at each call site.
pub trait CollectOrdered: Iterator + Sized {
    /// Collects the items by extending an empty collection.
    fn collect_ordered<C: Default + Extend<Self::Item>>(self) -> C {
        let mut collection = C::default();
        collection.extend(self);
        collection
    }

    /// Collects `Result` items, stopping at the first error.
    fn try_collect_ordered<C: Default + Extend<T>, T, E>(self) -> Result<C, E>
    where
        Self: Iterator<Item = Result<T, E>>,
    {
        let mut collection = C::default();
        for item in self {
            collection.extend([item?]);
        }
        Ok(collection)
    }
}

impl<I: Iterator> CollectOrdered for I {}

/// The standard library's stable sorts, compiled once for all types.
pub trait Sort<T> {
    /// Sorts the items by `compare`.
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    /// Sorts the items by `key`.
    fn order_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.order_by(|a, b| key(a).cmp(&key(b)));
    }
}

impl<T> Sort<T> for [T] {
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        let sources = sorted_indices(self.len(), &|a, b| compare(&self[a], &self[b]));
        permute(self, sources);
    }
}

#[inline(never)]
fn sorted_indices(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<u32> {
    let mut indices: Vec<u32> = (0..count as u32).collect();
    indices.sort_by(|a, b| compare(*a as usize, *b as usize));
    indices
}

/// Sorts stably by a two-part key. This is faster than [`Sort`].
pub fn sort_by_key<T>(items: &mut [T], key: impl Fn(&T) -> (u64, u32)) {
    let keys = items.iter().map(key).zip(0_u32..);
    let keys = keys.map(|((first, second), index)| {
        u128::from(first) << 64 | u128::from(second) << 32 | u128::from(index)
    });
    permute(items, permutation(keys.collect()));
}

/// Moves the item at index `sources[i]` to index `i`, for every `i`.
fn permute<T>(items: &mut [T], mut sources: Vec<u32>) {
    // Each cycle of the permutation is walked once; a finished index becomes its own source.
    for start in 0..items.len() {
        let mut index = start;
        loop {
            let source = std::mem::replace(&mut sources[index], index as u32) as usize;
            if source == start {
                break;
            }
            items.swap(index, source);
            index = source;
        }
    }
}

/// Sorts `keys` and returns the original indices, which are packed in their low 32 bits.
fn permutation(mut keys: Vec<u128>) -> Vec<u32> {
    sort(&mut keys);
    keys.into_iter().map(|key| key as u32).collect()
}

/// Sorts plain numbers.
pub fn sort(numbers: &mut [u128]) {
    numbers.sort_unstable();
}

/// Flips the sign bit of `key`, which maps it to a `u64` with the same ordering.
pub fn unsigned_key(key: i64) -> u64 {
    key as u64 ^ 1 << 63
}

/// The sort key of a queued task: the queue discipline's key, then the arrival time, then the task
/// ID.
pub type QueueKey = (i64, Time, TaskId);

/// Sorts pairs of a key and its original index in descending order, so the task served last comes
/// first.
pub fn sort_descending(entries: Vec<(QueueKey, usize)>) -> Vec<(QueueKey, usize)> {
    let mut entries = BinaryHeap::from(entries).into_sorted_vec();
    entries.reverse();
    entries
}

/// Returns the nearest rank of a percentile among `count` sorted values, counted from 1: the first
/// value with at least `percent` % of all values at or below it.
pub fn nearest_rank(count: u64, percent: u64) -> u64 {
    (count * percent).div_ceil(100).max(1)
}

#[cfg(test)]
mod tests {
    use super::{Sort as _, sort_by_key, unsigned_key};
    use crate::rng::Rng;

    #[test]
    fn sorts_match_the_standard_stable_sort() {
        let mut rng = Rng::stream(1, "order");
        for length in 0..200 {
            let mut items: Vec<_> =
                (0..length).map(|index| ((rng.next_f64() * 20.0) as i64 - 10, index)).collect();
            let mut expected = items.clone();
            expected.sort_by_key(|(key, _)| *key);
            let mut compared = items.clone();
            compared.order_by_key(|(key, _)| *key);
            assert_eq!(compared, expected);
            sort_by_key(&mut items, |(key, _)| (unsigned_key(*key), 0));
            assert_eq!(items, expected);
        }
    }
}
