//! The cache of positions that the search has visited (Lowe 2017).
//!
//! A position is the set of answered operations that are placed, with the states that they leave. It is kept as a
//! fingerprint of 128 bits, whatever the length of the history; two of a hundred million positions share one with a
//! probability below 10^-22. Beside it stands which operations without an answer were used up on the way: a visit that used
//! up fewer can do all that this one can.

/// The exclusive or of the [`zobrist_hash`]s of all parts of a position (Zobrist 1970).
pub(super) type PositionHash = u128;

const NONE: u32 = u32::MAX;
const CHAINS_MIN: usize = 64;

/// Random-looking bits for a number, by two rounds of SplitMix64's finaliser.
pub(super) fn zobrist_hash(number: u64) -> PositionHash {
    let mix = |mut bits: u64| {
        bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        PositionHash::from(bits ^ (bits >> 31))
    };
    mix(number.wrapping_add(0x9e37_79b9_7f4a_7c15)) << 64 | mix(!number.wrapping_mul(0xd134_2543_de82_ef95))
}

/// A hash table with chains.
#[derive(Default)]
pub(super) struct VisitedSet {
    /// The latest visit of each chain. Invariant: none, or a power of two of them.
    heads: Vec<u32>,
    hashes: Vec<PositionHash>,
    /// For each visit the one before it in its chain.
    links: Vec<u32>,
    /// For each visit its words of used operations.
    used: Vec<u64>,
}

impl VisitedSet {
    /// Notes a visit unless one at least as good is known, and adds what that took to `cost`.
    pub(super) fn insert_if_new(&mut self, print: PositionHash, used: &[u64], cost: &mut usize) -> bool {
        if self.hashes.len() == self.heads.len() {
            self.grow();
        }
        let chain = print as usize & (self.heads.len() - 1);
        let mut visit = self.heads[chain];
        while visit != NONE {
            let at = visit as usize;
            *cost += 2 + used.len();
            let earlier = &self.used[at * used.len()..][..used.len()];
            if self.hashes[at] == print && earlier.iter().zip(used).all(|(earlier, now)| earlier & !now == 0) {
                return false;
            }
            visit = self.links[at];
        }
        *cost += 16 + 4 * used.len();
        self.links.push(std::mem::replace(&mut self.heads[chain], self.hashes.len() as u32));
        self.hashes.push(print);
        self.used.extend_from_slice(used);
        true
    }

    fn grow(&mut self) {
        let chains = (self.heads.len() * 4).max(CHAINS_MIN);
        self.heads = vec![NONE; chains];
        self.hashes.reserve(CHAINS_MIN);
        self.links.reserve(CHAINS_MIN);
        for (visit, print) in self.hashes.iter().enumerate() {
            self.links[visit] = std::mem::replace(&mut self.heads[*print as usize & (chains - 1)], visit as u32);
        }
    }
}
