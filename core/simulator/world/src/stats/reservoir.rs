//! Reservoir sampling: a uniform sample of bounded size from a series of any length.

use switchyard_base::order::{nearest_rank, sort_by_key};
use switchyard_base::rng::Rng;

/// All items so far, or a deterministic sample of them once there are too many.
#[derive(Clone)]
pub(crate) struct Reservoir<T, const CAPACITY: usize> {
    items: Vec<T>,
    seen: u64,
}

impl<T, const CAPACITY: usize> Default for Reservoir<T, CAPACITY> {
    fn default() -> Self {
        Self { items: Vec::new(), seen: 0 }
    }
}

impl<T: Copy, const CAPACITY: usize> Reservoir<T, CAPACITY> {
    pub fn add(&mut self, item: T) {
        self.seen += 1;
        if self.items.len() < CAPACITY {
            return self.items.push(item);
        }
        let index = Rng::from_key(self.seen, [0, 0]).below(self.seen);
        if let Some(replaced) = self.items.get_mut(index as usize) {
            *replaced = item;
        }
    }

    pub fn sort_by_key(&mut self, key: impl Fn(&T) -> (u64, u32)) {
        sort_by_key(&mut self.items, key);
    }

    /// Returns the item at a percentile, after [`Self::sort_by_key`].
    pub fn percentile(&self, percent: u64) -> Option<T> {
        self.items.get(nearest_rank(self.items.len() as u64, percent) as usize - 1).copied()
    }
}
