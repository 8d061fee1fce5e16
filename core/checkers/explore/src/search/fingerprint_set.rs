//! A set of 64-bit fingerprints of a model checker's visited states, at about ten bytes each.
//!
//! The table of `std` doubles, and holds both copies while it does: up to 31 bytes for each number.
//! This one is split into shards that grow one at a time, by an eighth. Each is an ordered hash
//! table (Amble and Knuth, 1974) with linear probing, in which a look-up stays short although seven
//! slots in eight are full.

use crate::fingerprint::splitmix64;

const SHARD_BITS: u32 = 6;
/// The marker of an empty slot. It exceeds every entry, since the low bits of an entry are 0.
const EMPTY: u64 = u64::MAX;
/// The number of overflow slots that are appended to a shard at a time.
const OVERFLOW: usize = 32;

pub struct FingerprintSet {
    shards: Vec<Shard>,
    /// The number of entries that can be added before the shards grow.
    spare_capacity: usize,
}

impl FingerprintSet {
    pub fn new() -> Self {
        Self { shards: vec![Shard::default(); 1 << SHARD_BITS], spare_capacity: 0 }
    }

    #[inline]
    pub fn contains(&self, key: u64) -> bool {
        let (shard, entry) = split(key);
        self.shards[shard].find(entry).is_ok()
    }

    /// Inserts `key` and returns whether it was new.
    #[inline]
    pub fn insert(&mut self, key: u64) -> bool {
        if self.spare_capacity == 0 {
            self.grow();
        }
        let (shard, entry) = split(key);
        let is_new = self.shards[shard].insert(entry);
        self.spare_capacity -= usize::from(is_new);
        is_new
    }

    /// Grows all shards in order, so that the freed blocks are adjacent and the allocator can reuse
    /// them.
    fn grow(&mut self) {
        let additional = self.shards[0].home_slots / 8 + 16;
        for shard in &mut self.shards {
            shard.grow(additional);
        }
        self.spare_capacity = additional * self.shards.len() / 8 * 7;
    }
}

/// Splits `key` into a shard index and an entry. The key is mixed first, since a model may number
/// its states instead of hashing them.
#[inline]
fn split(key: u64) -> (usize, u64) {
    let key = splitmix64(key);
    ((key >> (64 - SHARD_BITS)) as usize, key << SHARD_BITS)
}

#[derive(Clone, Default)]
struct Shard {
    /// Invariant: entries ascend, each is at or after its home slot (the slot that it hashes to),
    /// and no slot between the two is empty.
    slots: Vec<u64>,
    /// The number of slots that entries can hash to. The slots after them hold the overflow.
    home_slots: usize,
}

impl Shard {
    #[inline]
    fn home_slot(&self, entry: u64) -> usize {
        (((entry >> 32) * self.home_slots as u64) >> 32) as usize
    }

    /// Returns `Ok` with the index of `entry`, or `Err` with the index at which to insert it.
    #[inline]
    fn find(&self, entry: u64) -> Result<usize, usize> {
        let mut index = self.home_slot(entry);
        while self.slots.get(index).is_some_and(|slot| *slot < entry) {
            index += 1;
        }
        if self.slots.get(index) == Some(&entry) { Ok(index) } else { Err(index) }
    }

    fn insert(&mut self, entry: u64) -> bool {
        let Err(index) = self.find(entry) else { return false };
        let gap = self.slots[index..]
            .iter()
            .position(|slot| *slot == EMPTY)
            .map_or(self.slots.len(), |offset| index + offset);
        self.ensure_slot(gap);
        self.slots.copy_within(index..gap, index + 1);
        self.slots[index] = entry;
        true
    }

    fn grow(&mut self, additional: usize) {
        self.home_slots += additional;
        let old = std::mem::replace(&mut self.slots, vec![EMPTY; self.home_slots + OVERFLOW]);
        let mut next_free = 0;
        for entry in old.into_iter().filter(|slot| *slot != EMPTY) {
            let index = self.home_slot(entry).max(next_free);
            self.ensure_slot(index);
            self.slots[index] = entry;
            next_free = index + 1;
        }
    }

    /// Ensures that a slot exists at `index`, which is at most one past the end. `push` would
    /// double the vector's capacity.
    #[inline]
    fn ensure_slot(&mut self, index: usize) {
        if index == self.slots.len() {
            self.slots.reserve_exact(OVERFLOW);
            self.slots.extend([EMPTY; OVERFLOW]);
        }
    }
}
