//! A hash table from a sender and a receiver to the index of their link.
//!
//! It has open addressing and never removes a key. The library's table is 4 times the code, which a page has to fetch.

use switchyard_base::ids::{ClassId, NodeId, ReplicaId};
use switchyard_trace::trace::Site;

/// No pair of sites has this key.
const VACANT: u64 = u64::MAX;

/// Sender and receiver as one number. It is made where their kinds are known, and costs a match on each elsewhere.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct LinkKey(pub u64);

impl LinkKey {
    #[cfg_attr(any(not(target_arch = "wasm32"), fast_wasm), inline(always))]
    pub fn of(from: Site, to: Site) -> Self {
        let number = |site| match site {
            Site::Client(class) => u32::from(class.0),
            Site::Gateway => 1 << 16,
            Site::Control(control) => 2 << 16 | u32::from(control.0),
            Site::Worker(node) => 3 << 16 | u32::from(node.0),
        };
        Self(u64::from(number(from)) << 32 | u64::from(number(to)))
    }

    /// Sender and receiver.
    pub fn sites(self) -> [Site; 2] {
        [(self.0 >> 32) as u32, self.0 as u32].map(|number| match number >> 16 {
            0 => Site::Client(ClassId(number as u16)),
            1 => Site::Gateway,
            2 => Site::Control(ReplicaId(number as u8)),
            _ => Site::Worker(NodeId(number as u16)),
        })
    }
}

#[derive(Clone, Debug)]
pub(super) struct LinkTable {
    /// Invariant: its length is a power of 2, and at most half of its places are taken.
    table: Vec<(u64, u32)>,
    len: u32,
    /// Leaves of a hash as many bits as a place has.
    shift: u32,
}

impl LinkTable {
    pub fn new() -> Self {
        Self { table: vec![(VACANT, 0); 2], len: 0, shift: 63 }
    }

    #[inline]
    pub fn get(&self, LinkKey(ends): LinkKey) -> Option<u32> {
        self.probe(ends).ok()
    }

    /// Gives a new key the next number.
    pub fn add(&mut self, LinkKey(ends): LinkKey) -> u32 {
        let (link_index, size) = (self.len, self.table.len());
        self.len += 1;
        if 2 * self.len as usize > size {
            let old = std::mem::replace(&mut self.table, vec![(VACANT, 0); 2 * size]);
            self.shift -= 1;
            old.into_iter().filter(|(key, _)| *key != VACANT).for_each(|entry| self.put(entry));
        }
        self.put((ends, link_index));
        link_index
    }

    fn put(&mut self, entry: (u64, u32)) {
        if let Err(place) = self.probe(entry.0) {
            self.table[place] = entry;
        }
    }

    /// The way of a key, or the place where the key would stand: Fibonacci hashing, then linear probing.
    #[inline]
    fn probe(&self, ends: u64) -> Result<u32, usize> {
        let mut place = (ends.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> self.shift) as usize;
        loop {
            match self.table[place] {
                (key, link_index) if key == ends => return Ok(link_index),
                (VACANT, _) => return Err(place),
                _ => place = (place + 1) & (self.table.len() - 1),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_way_keeps_its_number_and_its_direction() {
        let pairs = || (0..3_000).map(|n| (Site::Worker(NodeId(n / 3)), Site::Control(ReplicaId((n % 3) as u8))));
        let mut indices = LinkTable::new();
        for (number, (from, to)) in (0..).zip(pairs()) {
            assert_eq!(LinkKey::of(from, to).sites(), [from, to]);
            assert_eq!(indices.get(LinkKey::of(from, to)), None);
            assert_eq!(indices.add(LinkKey::of(from, to)), number);
        }
        for (number, (from, to)) in (0..).zip(pairs()) {
            assert_eq!(
                [LinkKey::of(from, to), LinkKey::of(to, from)].map(|ends| indices.get(ends)),
                [Some(number), None]
            );
        }
    }
}
