//! A map from task or request IDs to records, with lookups that search nothing.
//!
//! The records lie in reusable slots. A queue holds the slot number of each ID from the oldest
//! open one to the newest, so a record that stays open costs 4 bytes for each later ID.

use crate::world::network::slots::Slots;
use std::marker::PhantomData;
use switchyard_base::ids::{RequestId, TaskId};
use switchyard_base::order::SliceQueue;

/// The slot number of an ID that has no record.
const VACANT: u32 = u32::MAX;

/// An ID that is handed out in ascending order.
pub(super) trait SequentialId: Copy {
    fn from_number(number: u32) -> Self;
    fn number(self) -> u32;
}

impl SequentialId for TaskId {
    fn from_number(number: u32) -> Self {
        Self(number)
    }

    fn number(self) -> u32 {
        self.0
    }
}

impl SequentialId for RequestId {
    fn from_number(number: u32) -> Self {
        Self(number)
    }

    fn number(self) -> u32 {
        self.0
    }
}

#[derive(Clone)]
pub(super) struct IdMap<K, V> {
    /// The ID that `slot_numbers[0]` belongs to.
    first_id: u32,
    /// The slot of each ID. Invariant: the first is not [`VACANT`].
    slot_numbers: SliceQueue<u32>,
    records: Slots<V>,
    len: usize,
    key: PhantomData<K>,
}

impl<K, V> Default for IdMap<K, V> {
    fn default() -> Self {
        Self {
            first_id: 0,
            slot_numbers: SliceQueue::EMPTY,
            records: Slots::EMPTY,
            len: 0,
            key: PhantomData,
        }
    }
}

impl<K: SequentialId, V> IdMap<K, V> {
    pub fn len(&self) -> usize {
        self.len
    }

    #[inline]
    pub fn get(&self, id: K) -> Option<&V> {
        self.records.get(*self.slot_numbers.get(self.position(id))?)
    }

    #[inline]
    pub fn get_mut(&mut self, id: K) -> Option<&mut V> {
        self.records.get_mut(*self.slot_numbers.get(self.position(id))?)
    }

    /// Applies `change` to the record of `id`, if there is one.
    pub fn modify(&mut self, id: K, change: impl FnOnce(&mut V)) {
        if let Some(record) = self.get_mut(id) {
            change(record);
        }
    }

    /// Adds a record, which `build` writes directly into its slot. `id` must be greater than all
    /// earlier IDs.
    #[inline]
    pub fn insert_with(&mut self, id: K, build: impl FnOnce() -> V) {
        if self.slot_numbers.is_empty() {
            self.first_id = id.number();
        }
        while self.slot_numbers.len() < self.position(id) {
            self.slot_numbers.push(VACANT);
        }
        self.slot_numbers.push(self.records.vacant_slot().fill(build()));
        self.len += 1;
    }

    pub fn remove(&mut self, id: K) {
        let position = self.position(id);
        let Some(slot) = self.slot_numbers.get_mut(position).filter(|slot| **slot != VACANT) else {
            return;
        };
        self.records.discard(std::mem::replace(slot, VACANT));
        self.len -= 1;
        while self.slot_numbers.first() == Some(&VACANT) {
            self.slot_numbers.pop_front();
            self.first_id += 1;
        }
    }

    /// Returns the records in the order of their IDs.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (K, &V)> {
        self.iter_from(K::from_number(0))
    }

    /// Returns the records whose IDs are at least `min`, in the order of their IDs.
    pub fn iter_from(&self, min: K) -> impl DoubleEndedIterator<Item = (K, &V)> {
        let end = self.first_id + self.slot_numbers.len() as u32;
        let ids = (min.number().max(self.first_id)..end).map(K::from_number);
        ids.filter_map(|id| Some((id, self.get(id)?)))
    }

    /// Returns the records in no particular order.
    pub fn values(&self) -> impl Iterator<Item = &V> {
        self.records.iter()
    }

    fn position(&self, id: K) -> usize {
        id.number().wrapping_sub(self.first_id) as usize
    }
}
