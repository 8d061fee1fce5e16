//! Sorting with a small compiled size.
//!
//! The standard sort is fast but large, and a wasm binary contains a copy for every element type
//! and comparator. [`Sort`] therefore sorts indices with one shared copy, and then permutes the
//! elements.
//!
//! This crate depends on no other crate. Its API has no compatibility guarantee.

use std::cmp::Ordering;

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

/// Moves the item at index `sources[i]` to index `i`, for every `i`. `sources` must contain each
/// index of `items` once.
pub fn permute<T>(items: &mut [T], mut sources: Vec<u32>) {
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
