//! Sorting, an ordered map and a queue, all designed for small compiled size.
//!
//! [`switchyard_sort`] explains why the standard sort is avoided. The functions here sort integers
//! that pack a key with an index, and then permute the elements.

mod ascending_map;
mod slice_queue;

pub use ascending_map::AscendingMap;
pub use slice_queue::SliceQueue;
pub use switchyard_sort::{CollectOrdered, Sort};

use crate::clock::Time;
use crate::ids::TaskId;
use std::collections::BinaryHeap;
use switchyard_sort::permute;

/// Sorts stably by a two-part key. This is faster than [`Sort`].
pub fn sort_by_key<T>(items: &mut [T], key: impl Fn(&T) -> (u64, u32)) {
    let keys = items.iter().map(key).zip(0_u32..);
    let keys = keys.map(|((first, second), index)| {
        u128::from(first) << 64 | u128::from(second) << 32 | u128::from(index)
    });
    permute(items, permutation(keys.collect()));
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
