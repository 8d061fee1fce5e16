//! A map for short-lived keys that are mostly inserted in ascending order, such as request IDs and
//! log indices.
//!
//! The map is a sorted queue. Removing an entry from the middle leaves a gap, which is closed when
//! it reaches an end or when most slots are gaps. Inserting a key below the greatest shifts the
//! later entries. For mostly ascending keys the map is several times faster than a B-tree, and has
//! a fraction of its code, which the web page must download for each entry type.

use super::SliceQueue;
use std::hash::{Hash, Hasher};
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

/// An ordered map that is fastest when keys are inserted in ascending order.
#[derive(Debug)]
pub struct AscendingMap<K, V> {
    /// Invariant: keys ascend, and neither end is a gap.
    slots: SliceQueue<(K, Option<V>)>,
    len: usize,
    /// Index found by the last search, cached because one event looks up its key many times. It is
    /// only a hint, and atomic so that the map is `Sync`.
    last_found: AtomicUsize,
}

impl<K: Clone, V: Clone> Clone for AscendingMap<K, V> {
    fn clone(&self) -> Self {
        Self { slots: self.slots.clone(), len: self.len, last_found: AtomicUsize::new(0) }
    }
}

impl<K, V> Default for AscendingMap<K, V> {
    fn default() -> Self {
        Self { slots: SliceQueue::EMPTY, len: 0, last_found: AtomicUsize::new(0) }
    }
}

impl<K: Copy + Ord, V> AscendingMap<K, V> {
    /// Returns the number of entries.
    pub fn len(&self) -> usize {
        self.len
    }

    /// Returns whether the map has no entries.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Returns the smallest key.
    pub fn first_key(&self) -> Option<K> {
        self.slots.first().map(|(key, _)| *key)
    }

    /// Returns the greatest key.
    pub fn last_key(&self) -> Option<K> {
        self.slots.last().map(|(key, _)| *key)
    }

    /// Returns the value of `key`.
    pub fn get(&self, key: K) -> Option<&V> {
        let (_, value) = &self.slots[self.index(key).ok()?];
        value.as_ref()
    }

    /// Returns a mutable reference to the value of `key`.
    pub fn get_mut(&mut self, key: K) -> Option<&mut V> {
        let index = self.index(key).ok()?;
        let (_, value) = &mut self.slots[index];
        value.as_mut()
    }

    /// Returns a mutable reference to the value of `key` like [`Self::get_mut`], but faster if it
    /// is the smallest key.
    #[inline]
    pub fn get_mut_likely_first(&mut self, key: K) -> Option<&mut V> {
        if self.first_key() != Some(key) {
            return self.get_mut(key);
        }
        let (_, value) = self.slots.get_mut(0)?;
        value.as_mut()
    }

    /// Applies `change` to the value of `key`, if present.
    pub fn modify(&mut self, key: K, change: impl FnOnce(&mut V)) {
        if let Some(value) = self.get_mut(key) {
            change(value);
        }
    }

    /// Returns the entries in the order of their keys.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (K, &V)> {
        self.slots.iter().filter_map(entry)
    }

    /// Returns the values in the order of their keys.
    pub fn values(&self) -> impl Iterator<Item = &V> {
        self.iter().map(|(_, value)| value)
    }

    /// Returns the entries whose keys are at least `key`.
    #[inline]
    pub fn iter_from(&self, key: K) -> impl Iterator<Item = (K, &V)> {
        let (Ok(first) | Err(first)) = self.index(key);
        self.slots[first..].iter().filter_map(entry)
    }

    /// Inserts `value` under `key`.
    #[inline]
    pub fn insert(&mut self, key: K, value: V) {
        self.insert_with(key, || value);
    }

    /// Inserts the result of `value` under `key`. A large value is then built in place.
    #[inline]
    pub fn insert_with(&mut self, key: K, value: impl FnOnce() -> V) {
        self.len += 1;
        match self.slots.last() {
            Some((last, _)) if *last >= key => self.insert_earlier(key, value()),
            _ => self.slots.push_with(|| (key, Some(value()))),
        }
    }

    /// Removes the entry for `key`, and returns its value.
    #[inline]
    pub fn remove(&mut self, key: K) -> Option<V> {
        if self.first_key() == Some(key) {
            self.pop_first_if(|_| true).map(|(_, value)| value)
        } else {
            self.remove_non_first(key)
        }
    }

    #[inline(never)]
    fn remove_non_first(&mut self, key: K) -> Option<V> {
        let index = self.search(key).ok()?;
        let (_, value) = self.slots.get_mut(index)?;
        let value = value.take()?;
        self.len -= 1;
        while self.slots.last().is_some_and(|(_, value)| value.is_none()) {
            self.slots.truncate(self.slots.len() - 1);
        }
        // Compact once the gaps outnumber the entries. The margin of 16 spares small maps.
        if self.slots.len() > 2 * self.len + 16 {
            self.close_gaps();
        }
        Some(value)
    }

    /// Removes and returns the first entry if its key satisfies `predicate`.
    #[inline]
    pub fn pop_first_if(&mut self, predicate: impl FnOnce(K) -> bool) -> Option<(K, V)> {
        let key = self.first_key().filter(|key| predicate(*key))?;
        let (_, value) = self.slots.pop_front()?;
        let value = value.take()?;
        self.len -= 1;
        if self.starts_with_gap() {
            self.skip_gaps();
        }
        Some((key, value))
    }

    /// Removes entries from the front while their keys satisfy `predicate`.
    #[inline]
    pub fn remove_while(&mut self, predicate: impl Fn(K) -> bool) {
        while let Some((key, value)) = self.slots.get_mut(0)
            && (value.is_none() || predicate(*key))
        {
            self.len -= usize::from(value.take().is_some());
            self.slots.pop_front();
        }
    }

    #[inline]
    fn starts_with_gap(&self) -> bool {
        self.slots.first().is_some_and(|(_, value)| value.is_none())
    }

    #[cold]
    #[inline(never)]
    fn skip_gaps(&mut self) {
        while self.starts_with_gap() {
            self.slots.pop_front();
        }
    }

    /// Returns `Ok` with the slot index of `key`, or `Err` with its insertion point.
    #[inline]
    fn index(&self, key: K) -> Result<usize, usize> {
        match &self.slots[..] {
            [(first, _), ..] if *first == key => Ok(0),
            [.., (last, _)] if *last == key => Ok(self.slots.len() - 1),
            [.., (last, _)] if *last > key => self.search(key),
            _ => Err(self.slots.len()),
        }
    }

    #[inline(never)]
    fn insert_earlier(&mut self, key: K, value: V) {
        match self.search(key) {
            Ok(index) => self.len -= usize::from(self.slots[index].1.replace(value).is_some()),
            Err(index) => self.slots.insert(index, (key, Some(value))),
        }
    }

    #[inline(never)]
    fn search(&self, key: K) -> Result<usize, usize> {
        let hint = self.last_found.load(Relaxed);
        if self.slots.get(hint).is_some_and(|(other, _)| *other == key) {
            return Ok(hint);
        }
        self.slots
            .binary_search_by(|(other, _)| other.cmp(&key))
            .inspect(|index| self.last_found.store(*index, Relaxed))
    }

    #[inline(never)]
    fn close_gaps(&mut self) {
        self.slots.retain(|(_, value)| value.is_some());
    }
}

fn entry<K: Copy, V>((key, value): &(K, Option<V>)) -> Option<(K, &V)> {
    Some((*key, value.as_ref()?))
}

impl<K: Copy + Ord, V: PartialEq> PartialEq for AscendingMap<K, V> {
    /// Compares the entries, ignoring gaps.
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other.iter())
    }
}

impl<K: Copy + Ord, V: Eq> Eq for AscendingMap<K, V> {}

impl<K: Copy + Ord + Hash, V: Hash> Hash for AscendingMap<K, V> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.len.hash(state);
        self.iter().for_each(|entry| entry.hash(state));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rng::Rng;
    use std::collections::BTreeMap;

    #[test]
    fn map_matches_btree_map() {
        let mut rng = Rng::stream(1, "ascending");
        let mut map = AscendingMap::default();
        let mut reference = BTreeMap::new();
        for step in 0..4_000 {
            let key = step / 20 + rng.below(120);
            let insert_percent = if step % 1_000 < 400 { 90 } else { 5 };
            match rng.below(100) {
                draw if draw < insert_percent => {
                    map.insert(key, step);
                    reference.insert(key, step);
                }
                99 => {
                    map.remove_while(|key| key < step / 20);
                    reference.retain(|key, _| *key >= step / 20);
                }
                _ => assert_eq!(map.remove(key), reference.remove(&key)),
            }
            let other = step / 20 + rng.below(120);
            assert_eq!(map.get(other), reference.get(&other));
            assert!(
                map.iter_from(other).eq(reference.range(other..).map(|(key, value)| (*key, value)))
            );
            assert_eq!(map.get_mut_likely_first(other), reference.get_mut(&other));
            assert_eq!(map.len(), reference.len());
            assert_eq!(map.last_key(), reference.keys().next_back().copied());
            assert_eq!(map.first_key(), reference.keys().next().copied());
        }
    }

    #[test]
    fn gaps_use_bounded_memory_and_do_not_affect_equality() {
        let mut with_gaps = AscendingMap::default();
        let mut fresh = AscendingMap::default();
        with_gaps.insert(0, ());
        for key in 1..=1_000 {
            with_gaps.insert(key, ());
            if key > 1 {
                with_gaps.remove(key - 1);
            }
            assert!(with_gaps.slots.len() <= 20);
        }
        fresh.insert(1_000, ());
        fresh.insert(0, ());
        assert_eq!(with_gaps, fresh);
        fresh.remove(0);
        assert_ne!(with_gaps, fresh);
    }
}
