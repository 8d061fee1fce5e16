//! A map from task or request IDs to records, with lookups that search nothing.
//!
//! The records of recent IDs lie in a ring of reusable slots, which the low bits of an ID index.
//! The ring grows with the number of records. A straggler that is still open when its slot is
//! needed again moves to a sorted table, so that memory does not grow with its age.

use std::marker::PhantomData;
use switchyard_base::ids::{RequestId, TaskId};
use switchyard_base::order::AscendingMap;

/// The ring doubles while it has fewer slots than this for each record, and a record is in the way.
const SLOTS_PER_RECORD: usize = 4;
const SLOTS_MIN: usize = 64;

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
    /// Invariant: the length is 0 or a power of two, and all IDs are within that distance of `end`.
    ring: Vec<Slot<V>>,
    stragglers: AscendingMap<u32, V>,
    /// The ID after the newest one.
    end: u32,
    len: usize,
    key: PhantomData<K>,
}

#[derive(Clone)]
struct Slot<V> {
    id: u32,
    record: Option<V>,
}

impl<V> Slot<V> {
    const VACANT: Self = Self { id: u32::MAX, record: None };
}

impl<K, V> Default for IdMap<K, V> {
    fn default() -> Self {
        Self {
            ring: Vec::new(),
            stragglers: AscendingMap::default(),
            end: 0,
            len: 0,
            key: PhantomData,
        }
    }
}

impl<K: SequentialId, V> IdMap<K, V> {
    /// Returns the approximate size of a clone in bytes.
    pub fn size_bytes(&self) -> usize {
        (self.ring.len() + self.stragglers.len()) * size_of::<Slot<V>>()
    }

    #[cfg_attr(inline_request_paths, inline(always))]
    pub fn get(&self, id: K) -> Option<&V> {
        match self.ring.get(self.index(id.number())) {
            Some(slot) if slot.id == id.number() => slot.record.as_ref(),
            _ => straggler(&self.stragglers, id.number()),
        }
    }

    #[cfg_attr(inline_request_paths, inline(always))]
    pub fn get_mut(&mut self, id: K) -> Option<&mut V> {
        let index = self.index(id.number());
        match self.ring.get_mut(index) {
            Some(slot) if slot.id == id.number() => slot.record.as_mut(),
            _ => straggler_mut(&mut self.stragglers, id.number()),
        }
    }

    /// Applies `change` to the record of `id`, if there is one.
    pub fn modify(&mut self, id: K, change: impl FnOnce(&mut V)) {
        if let Some(record) = self.get_mut(id) {
            change(record);
        }
    }

    /// Adds a record, which `build` writes directly into its slot. `id` must be greater than all
    /// earlier IDs.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub fn insert_with(&mut self, id: K, build: impl FnOnce() -> V) -> &mut V {
        let id = id.number();
        if id != self.end || self.ring.get(self.index(id)).is_none_or(|slot| slot.record.is_some())
        {
            self.vacate_up_to(id);
        }
        self.end = id + 1;
        self.len += 1;
        let index = self.index(id);
        let slot = &mut self.ring[index];
        slot.id = id;
        slot.record.get_or_insert_with(build)
    }

    /// Removes the record of `id`, which must exist.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub fn remove(&mut self, id: K) {
        self.len -= 1;
        let index = self.index(id.number());
        match self.ring.get_mut(index) {
            Some(slot) if slot.id == id.number() => slot.record = None,
            _ => self.remove_straggler(id.number()),
        }
    }

    /// Returns the records in the order of their IDs.
    pub fn iter(&self) -> impl Iterator<Item = (K, &V)> {
        self.iter_from(K::from_number(0))
    }

    /// Returns the records whose IDs are at least `min`, in the order of their IDs.
    pub fn iter_from(&self, min: K) -> impl Iterator<Item = (K, &V)> {
        let mut next = min.number();
        std::iter::from_fn(move || {
            let (id, record) = self.first_from(next)?;
            next = id + 1;
            Some((K::from_number(id), record))
        })
    }

    pub fn values(&self) -> impl Iterator<Item = &V> {
        self.iter().map(|(_, record)| record)
    }

    /// Returns the first record whose ID is at least `min`. Stragglers are older than the ring.
    #[inline(never)]
    fn first_from(&self, min: u32) -> Option<(u32, &V)> {
        if let Some(straggler) = self.stragglers.iter_from(min).next() {
            return Some(straggler);
        }

        let oldest = self.end.saturating_sub(self.ring.len() as u32);
        for id in min.max(oldest)..self.end {
            if let Some(record) = &self.ring[self.index(id)].record {
                return Some((id, record));
            }
        }
        None
    }

    #[inline]
    fn index(&self, id: u32) -> usize {
        id as usize & self.ring.len().wrapping_sub(1)
    }

    /// Empties the slots of the IDs from `end` to `last`.
    #[cold]
    fn vacate_up_to(&mut self, last: u32) {
        if self.ring.len() <= self.len * SLOTS_PER_RECORD {
            let old_len = self.ring.len();
            self.ring.resize_with(SLOTS_MIN.max(2 * old_len), || Slot::VACANT);
            for index in 0..old_len {
                let target = index | self.ring[index].id as usize & old_len;
                self.ring.swap(index, target);
            }
        }
        for id in (self.end..=last).take(self.ring.len()) {
            let index = self.index(id);
            if let Slot { id, record: Some(record) } =
                std::mem::replace(&mut self.ring[index], Slot::VACANT)
            {
                self.stragglers.insert(id, record);
            }
        }
    }

    #[cold]
    fn remove_straggler(&mut self, id: u32) {
        self.stragglers.remove(id);
    }
}

#[cold]
#[inline(never)]
fn straggler<V>(stragglers: &AscendingMap<u32, V>, id: u32) -> Option<&V> {
    stragglers.get(id)
}

#[cold]
#[inline(never)]
fn straggler_mut<V>(stragglers: &mut AscendingMap<u32, V>, id: u32) -> Option<&mut V> {
    stragglers.get_mut(id)
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_base::rng::Rng;

    #[test]
    fn id_map_agrees_with_a_sorted_list() {
        let mut rng = Rng::stream(1, "ids");
        let mut map = IdMap::default();
        let mut open = Vec::new();
        let mut id = 0;
        for step in 0..3_000 {
            if open.is_empty() || rng.below(100) < 53 {
                id += if rng.below(20) == 0 { 1 + rng.below(300) as u32 } else { 1 };
                map.insert_with(TaskId(id), || step);
                open.push((TaskId(id), step));
            } else {
                let (task, value) = open.remove(rng.below(open.len() as u64) as usize);
                assert_eq!(map.get(task), Some(&value));
                map.remove(task);
                assert_eq!(map.get(task), None);
            }
            assert_eq!(map.iter().map(|(task, value)| (task, *value)).collect::<Vec<_>>(), open);
        }
        assert!(!map.stragglers.is_empty());
    }
}
