//! Sorting, an ordered map and a queue, in little code.
//!
//! The library's sort is fast and large, and the page carries it once for every type that is sorted and every way to
//! compare. So nothing here sorts things: it sorts their places, or numbers that are made of a key and a place, and then
//! moves the things there.

mod ascending;
mod slice_queue;

pub use ascending::AscendingMap;
pub use slice_queue::SliceQueue;

use crate::clock::Time;
use crate::ids::TaskId;
use std::cmp::Ordering;
use std::collections::BinaryHeap;

/// `collect` for ordered maps and sets, by insertion. Their own `collect` sorts first, with a copy of the library's sort for
/// each place where it is called.
pub trait Gather: Iterator + Sized {
    fn gather<C: Default + Extend<Self::Item>>(self) -> C {
        let mut all = C::default();
        all.extend(self);
        all
    }

    /// Stops at the first error.
    fn try_gather<C: Default + Extend<T>, T, E>(self) -> Result<C, E>
    where
        Self: Iterator<Item = Result<T, E>>,
    {
        let mut all = C::default();
        for item in self {
            all.extend([item?]);
        }
        Ok(all)
    }
}

impl<I: Iterator> Gather for I {}

/// The stable sorts of the library, compiled once for all types.
pub trait Sort<T> {
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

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
    let mut places: Vec<u32> = (0..count as u32).collect();
    places.sort_by(|a, b| compare(*a as usize, *b as usize));
    places
}

/// Sorts by a key of two parts, faster than [`Sort`]; what has the same key stays in its order.
pub fn sort_by_key<T>(items: &mut [T], key: impl Fn(&T) -> (u64, u32)) {
    let keys = items.iter().map(key).zip(0_u32..);
    let keys =
        keys.map(|((first, second), place)| u128::from(first) << 64 | u128::from(second) << 32 | u128::from(place));
    permute(items, permutation(keys.collect()));
}

/// Moves to each place what stands at its source.
fn permute<T>(items: &mut [T], mut sources: Vec<u32>) {
    // Each cycle of the permutation is walked once; a place that is done is its own source.
    for start in 0..items.len() {
        let mut place = start;
        loop {
            let source = std::mem::replace(&mut sources[place], place as u32) as usize;
            if source == start {
                break;
            }
            items.swap(place, source);
            place = source;
        }
    }
}

/// Where what belongs at each place stands now.
fn permutation(mut keys: Vec<u128>) -> Vec<u32> {
    sort(&mut keys);
    keys.into_iter().map(|key| key as u32).collect()
}

/// Sorts plain numbers.
pub fn sort(numbers: &mut [u128]) {
    numbers.sort_unstable();
}

/// The sign of a key turned over, so that smaller keys are smaller numbers.
pub fn unsigned_key(key: i64) -> u64 {
    key as u64 ^ 1 << 63
}

/// What a discipline compares of a task: its key, then its arrival, then its number.
pub type QueueKey = (i64, Time, TaskId);

/// Claims with the places they came from, those that are served last first.
pub fn sort_last_first(claims: Vec<(QueueKey, usize)>) -> Vec<(QueueKey, usize)> {
    let mut claims = BinaryHeap::from(claims).into_sorted_vec();
    claims.reverse();
    claims
}

/// The rank of a percentile among `count` sorted values, from 1: the first with at least `percent` % of them at or below it.
pub fn nearest_rank(count: u64, percent: u64) -> u64 {
    (count * percent).div_ceil(100).max(1)
}

#[cfg(test)]
mod tests {
    use super::{Sort as _, sort_by_key, unsigned_key};
    use crate::rng::Rng;

    #[test]
    fn it_is_the_stable_sort_of_the_library() {
        let mut rng = Rng::stream(1, "order");
        for length in 0..200 {
            let mut items: Vec<_> = (0..length).map(|place| ((rng.unit() * 20.0) as i64 - 10, place)).collect();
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
