//! A set of keys that evicts the least recently used one, and whose keys expire.

use std::collections::BTreeMap;
use switchyard_base::clock::Time;

#[derive(Clone, Default)]
pub(super) struct Lru {
    /// The index of each key in `entries`.
    indices: BTreeMap<u64, u32>,
    /// A ring in the order of use, in which the newest entry precedes the oldest.
    entries: Vec<Entry>,
    oldest: u32,
}

#[derive(Clone, Copy)]
struct Entry {
    key: u64,
    expires: Time,
    previous: u32,
    next: u32,
}

impl Lru {
    /// Returns the number of keys, including those that have expired.
    pub fn len(&self) -> usize {
        self.entries.len()
    }

    /// Returns whether `key` is present and has not expired, and if so marks it as used.
    pub fn read(&mut self, key: u64, now: Time) -> bool {
        let Some(&index) = self.indices.get(&key) else { return false };
        let is_fresh = now < self.entry(index).expires;
        self.make_newest(index);
        if !is_fresh {
            // Turning the ring back makes the expired entry the next to be evicted.
            self.oldest = index;
        }
        is_fresh
    }

    /// Stores `key` until `expires`. `capacity` must be at least 1.
    pub fn store(&mut self, key: u64, expires: Time, capacity: u32) {
        let len = self.entries.len() as u32;
        let vacancy = if len < capacity { len } else { self.oldest };
        let index = *self.indices.entry(key).or_insert(vacancy);
        if index == len {
            self.entries.push(Entry { key, expires, previous: index, next: index });
        }
        let entry = self.entry(index);
        entry.expires = expires;
        let replaced = std::mem::replace(&mut entry.key, key);
        if replaced != key {
            self.indices.remove(&replaced);
        }
        self.make_newest(index);
    }

    fn make_newest(&mut self, index: u32) {
        let Entry { previous, next, .. } = *self.entry(index);
        let oldest = self.oldest;
        if index == oldest {
            self.oldest = next;
            return;
        }
        self.link(previous, next);
        let newest = self.entry(oldest).previous;
        self.link(newest, index);
        self.link(index, oldest);
    }

    fn link(&mut self, previous: u32, next: u32) {
        self.entry(previous).next = next;
        self.entry(next).previous = previous;
    }

    fn entry(&mut self, index: u32) -> &mut Entry {
        &mut self.entries[index as usize]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_base::rng::Rng;

    #[test]
    fn lru_agrees_with_a_list_in_the_order_of_use() {
        for capacity in 1..8 {
            let mut rng = Rng::stream(capacity.into(), "lru");
            let mut lru = Lru::default();
            let mut list: Vec<(u64, u64)> = Vec::new();
            for now in 0..2_000 {
                let key = rng.below(10);
                let found = list.extract_if(.., |(other, _)| *other == key).next();
                if rng.below(2) == 0 {
                    lru.store(key, Time(now + 12), capacity);
                    list.insert(0, (key, now + 12));
                    list.truncate(capacity as usize);
                } else {
                    let fresh = found.filter(|(_, expires)| now < *expires);
                    list.splice(..0, fresh);
                    assert_eq!(
                        lru.read(key, Time(now)),
                        fresh.is_some(),
                        "capacity {capacity}, step {now}"
                    );
                }
            }
        }
    }
}
