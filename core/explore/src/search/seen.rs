//! A set of 64-bit numbers at about ten bytes each.
//!
//! The table of `std` doubles, and holds both copies while it does: up to 31 bytes for each number. This one is split into
//! shards that grow one at a time, by an eighth. Each is an ordered hash table (Amble and Knuth, 1974) with linear
//! probing, in which a look-up stays short although seven slots in eight are full.

use crate::fingerprint::mix;

const SHARD_BITS: u32 = 6;
/// Above every entry, since the low bits of an entry are 0.
const EMPTY: u64 = u64::MAX;
/// How many slots are added after the homes at a time.
const OVERFLOW: usize = 32;

pub struct Seen {
    shards: Vec<Shard>,
    /// How many more entries fit before the shards grow.
    spare_capacity: usize,
}

impl Seen {
    pub fn new() -> Self {
        Self { shards: vec![Shard::default(); 1 << SHARD_BITS], spare_capacity: 0 }
    }

    #[inline]
    pub fn contains(&self, key: u64) -> bool {
        let (shard, entry) = split(key);
        self.shards[shard].find(entry).is_ok()
    }

    /// True if the key is new.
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

    /// Shards grow in their order, so the blocks that they free are neighbours, and the allocator can use them again.
    fn grow(&mut self) {
        let more = self.shards[0].homes / 8 + 16;
        self.shards.iter_mut().for_each(|shard| shard.grow(more));
        self.spare_capacity = more * self.shards.len() / 8 * 7;
    }
}

/// Keys are spread first, since a model may number its states instead of hashing them.
#[inline]
fn split(key: u64) -> (usize, u64) {
    let key = mix(key);
    ((key >> (64 - SHARD_BITS)) as usize, key << SHARD_BITS)
}

#[derive(Clone, Default)]
struct Shard {
    /// Invariant: entries ascend, each is at or after its home, and no slot between the two is empty.
    slots: Vec<u64>,
    /// How many slots are homes. The slots after them take what overflows.
    homes: usize,
}

impl Shard {
    #[inline]
    fn home(&self, entry: u64) -> usize {
        (((entry >> 32) * self.homes as u64) >> 32) as usize
    }

    /// Where the entry is, or where it belongs.
    #[inline]
    fn find(&self, entry: u64) -> Result<usize, usize> {
        let mut at = self.home(entry);
        while self.slots.get(at).is_some_and(|slot| *slot < entry) {
            at += 1;
        }
        if self.slots.get(at) == Some(&entry) { Ok(at) } else { Err(at) }
    }

    fn insert(&mut self, entry: u64) -> bool {
        let Err(at) = self.find(entry) else { return false };
        let gap = self.slots[at..].iter().position(|slot| *slot == EMPTY).map_or(self.slots.len(), |run| at + run);
        self.ensure_slot(gap);
        self.slots.copy_within(at..gap, at + 1);
        self.slots[at] = entry;
        true
    }

    fn grow(&mut self, more: usize) {
        self.homes += more;
        let old = std::mem::replace(&mut self.slots, vec![EMPTY; self.homes + OVERFLOW]);
        let mut free = 0;
        for entry in old.into_iter().filter(|slot| *slot != EMPTY) {
            let at = self.home(entry).max(free);
            self.ensure_slot(at);
            self.slots[at] = entry;
            free = at + 1;
        }
    }

    /// Makes sure of a slot at `at`, which is at most one past the end. `push` would double the vector.
    #[inline]
    fn ensure_slot(&mut self, at: usize) {
        if at == self.slots.len() {
            self.slots.reserve_exact(OVERFLOW);
            self.slots.extend([EMPTY; OVERFLOW]);
        }
    }
}
