//! The cache of positions that the search for a linearization has visited (Lowe 2017).
//!
//! A position is the set of completed operations ordered so far, with the resulting states. It is
//! stored as a 128-bit hash regardless of the history's length; among a hundred million positions,
//! the probability of a collision is below 10^-22. Each visit also records which operations without
//! a response it has used, because a visit that used a subset of them can reach everything that
//! this one can.

/// The exclusive or of the [`zobrist_hash`]s of all parts of a position (Zobrist 1970).
pub(super) type PositionHash = u128;

const NONE: u32 = u32::MAX;
const CHAINS_MIN: usize = 64;

/// Returns pseudo-random bits for `number`, using two rounds of SplitMix64's finaliser.
pub(super) fn zobrist_hash(number: u64) -> PositionHash {
    let mix = |mut bits: u64| {
        bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        PositionHash::from(bits ^ (bits >> 31))
    };
    mix(number.wrapping_add(0x9e37_79b9_7f4a_7c15)) << 64
        | mix(!number.wrapping_mul(0xd134_2543_de82_ef95))
}

/// The set of visited search positions, as a hash table with separate chaining.
#[derive(Default)]
pub(super) struct VisitedSet {
    /// The latest visit in each chain. Invariant: the length is zero or a power of two.
    heads: Vec<u32>,
    hashes: Vec<PositionHash>,
    /// The previous visit in the same chain, for each visit.
    links: Vec<u32>,
    /// The concatenated bitsets of used operations, one for each visit.
    used: Vec<u64>,
}

impl VisitedSet {
    /// Records a visit, unless an earlier one has the same `hash` and used a subset of `used`.
    /// Returns whether it was recorded, and adds the work done to `cost`.
    pub(super) fn insert_if_new(
        &mut self,
        hash: PositionHash,
        used: &[u64],
        cost: &mut usize,
    ) -> bool {
        if self.hashes.len() == self.heads.len() {
            self.grow();
        }
        let chain = hash as usize & (self.heads.len() - 1);
        let mut visit = self.heads[chain];
        while visit != NONE {
            let index = visit as usize;
            *cost += 2 + used.len();
            let earlier = &self.used[index * used.len()..][..used.len()];
            if self.hashes[index] == hash
                && earlier.iter().zip(used).all(|(earlier, current)| earlier & !current == 0)
            {
                return false;
            }
            visit = self.links[index];
        }
        *cost += 16 + 4 * used.len();
        self.links.push(std::mem::replace(&mut self.heads[chain], self.hashes.len() as u32));
        self.hashes.push(hash);
        self.used.extend_from_slice(used);
        true
    }

    fn grow(&mut self) {
        let chains = (self.heads.len() * 4).max(CHAINS_MIN);
        self.heads = vec![NONE; chains];
        self.hashes.reserve(CHAINS_MIN);
        self.links.reserve(CHAINS_MIN);
        for (visit, hash) in self.hashes.iter().enumerate() {
            self.links[visit] =
                std::mem::replace(&mut self.heads[*hash as usize & (chains - 1)], visit as u32);
        }
    }
}
