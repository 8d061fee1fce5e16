//! A hash table from a sender and a receiver to the number of their way.
//!
//! It has open addressing and never removes a key. The library's table is 4 times the code, which a page has to fetch.

use crate::trace::Site;

/// No pair of sites has this key.
const VACANT: u64 = u64::MAX;

#[derive(Clone, Debug)]
pub(super) struct Ways {
    /// Invariant: its length is a power of 2, and at most half of its places are taken.
    table: Vec<(u64, u32)>,
    len: u32,
}

impl Ways {
    pub fn new() -> Self {
        Self { table: vec![(VACANT, 0); 2], len: 0 }
    }

    #[inline]
    pub fn get(&self, ends: u64) -> Option<u32> {
        let (key, way) = self.table[self.place(ends)];
        (key == ends).then_some(way)
    }

    /// Gives a new key the next number.
    pub fn add(&mut self, ends: u64) -> u32 {
        let (way, size) = (self.len, self.table.len());
        self.len += 1;
        if 2 * self.len as usize > size {
            let old = std::mem::replace(&mut self.table, vec![(VACANT, 0); 2 * size]);
            old.into_iter().filter(|(key, _)| *key != VACANT).for_each(|entry| self.put(entry));
        }
        self.put((ends, way));
        way
    }

    fn put(&mut self, entry: (u64, u32)) {
        let place = self.place(entry.0);
        self.table[place] = entry;
    }

    /// Where a key stands, or would stand: Fibonacci hashing, then linear probing.
    #[inline]
    fn place(&self, ends: u64) -> usize {
        let mut place = (ends.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> (64 - self.table.len().trailing_zeros())) as usize;
        while ![ends, VACANT].contains(&self.table[place].0) {
            place = (place + 1) & (self.table.len() - 1);
        }
        place
    }
}

/// Sender and receiver as one number.
#[cfg_attr(any(not(target_arch = "wasm32"), fast_wasm), inline(always))]
pub(super) fn ends(from: Site, to: Site) -> u64 {
    let number = |site| match site {
        Site::Client(class) => u32::from(class.0),
        Site::Gateway => 1 << 16,
        Site::Control(control) => 2 << 16 | u32::from(control.0),
        Site::Worker(node) => 3 << 16 | u32::from(node.0),
    };
    u64::from(number(from)) << 32 | u64::from(number(to))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::{NodeId, ReplicaId};
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    #[test]
    fn every_way_keeps_its_number_and_its_direction() {
        let pairs = || (0..3_000).map(|n| (Site::Worker(NodeId(n / 3)), Site::Control(ReplicaId((n % 3) as u8))));
        let mut ways = Ways::new();
        for (number, (from, to)) in (0..).zip(pairs()) {
            assert_eq!(ways.get(ends(from, to)), None);
            assert_eq!(ways.add(ends(from, to)), number);
        }
        for (number, (from, to)) in (0..).zip(pairs()) {
            assert_eq!([ends(from, to), ends(to, from)].map(|ends| ways.get(ends)), [Some(number), None]);
        }
    }
}
