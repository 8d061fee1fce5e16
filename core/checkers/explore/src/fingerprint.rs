//! Fingerprints: a hash of 64 bits that identifies a state.
//!
//! The hashers of `std`, foldhash and xxHash take a `usize` at the host's width, so that every
//! length and every enum's tag would differ between wasm32 and x86_64. This one widens each integer
//! to 64 bits, and spends one folded multiplication on it, as wyhash does. It does not resist
//! chosen inputs.

use std::hash::{Hash, Hasher};

/// Hashes `value`, with the same result on wasm32 and x86_64.
///
/// The exception is a slice of `usize` or `isize`, which `std` hands over as raw bytes.
pub fn fingerprint(value: &impl Hash) -> u64 {
    // The seed is the first 64 fractional bits of pi.
    let mut hasher = FoldHasher(0x243f_6a88_85a3_08d3);
    value.hash(&mut hasher);
    hasher.finish()
}

/// Applies the SplitMix64 finalizer, a bijection that distributes numbers evenly.
#[inline]
pub(crate) fn splitmix64(word: u64) -> u64 {
    let word = (word ^ (word >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let word = (word ^ (word >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    word ^ (word >> 31)
}

struct FoldHasher(u64);

/// Defines `Hasher` methods that widen an integer to 64 bits. The default methods for signed
/// integers call these.
macro_rules! widened {
    ($($method:ident: $integer:ty),*) => {$(
        #[inline]
        fn $method(&mut self, integer: $integer) {
            self.write_u64(integer as u64);
        }
    )*};
}

impl Hasher for FoldHasher {
    widened!(write_u8: u8, write_u16: u16, write_u32: u32, write_usize: usize, write_isize: isize);

    #[inline]
    fn write_u64(&mut self, word: u64) {
        // The multiplier is 2^64 divided by the golden ratio.
        let product = u128::from(self.0 ^ word) * 0x9e37_79b9_7f4a_7c15;
        self.0 = (product >> 64) as u64 ^ product as u64;
    }

    #[inline]
    fn write(&mut self, bytes: &[u8]) {
        let (words, rest) = bytes.as_chunks();
        for word in words {
            self.write_u64(u64::from_le_bytes(*word));
        }
        // The leading 1 distinguishes a zero byte from a missing byte.
        self.write_u64(rest.iter().fold(1, |word, byte| word << 8 | u64::from(*byte)));
    }

    #[inline]
    fn finish(&self) -> u64 {
        splitmix64(self.0)
    }
}
