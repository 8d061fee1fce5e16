//! Random numbers: named streams of one portable generator.
//!
//! Every part of the simulation draws from its own named stream, so an extra draw in one part never
//! affects another. For example, the same tasks arrive at the same times whichever balancer is
//! used.

use rand_core::{Rng as _, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;

/// A stream of random numbers. A clone continues with the same sequence as the original.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rng(Xoshiro256PlusPlus);

/// The offset basis of FNV-1a.
pub(crate) const FNV_OFFSET_BASIS: u64 = 0xcbf2_9ce4_8422_2325;

/// Performs one step of FNV-1a.
pub(crate) fn fnv(hash: u64, part: u64) -> u64 {
    const FNV_PRIME: u64 = 0x0000_0100_0000_01b3;
    (hash ^ part).wrapping_mul(FNV_PRIME)
}

/// Applies the finalizer of SplitMix64, in which every input bit affects every output bit.
#[inline(always)]
pub fn scramble(bits: u64) -> u64 {
    let bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    bits ^ (bits >> 31)
}

/// Returns the state that SplitMix64 derives from `seed`. The generator's crate does the same, but
/// out of line, so that unused words would be computed too.
#[inline(always)]
fn spread(seed: u64) -> [u64; 4] {
    let word = |step: u64| scramble(seed.wrapping_add(step.wrapping_mul(0x9e37_79b9_7f4a_7c15)));
    [word(1), word(2), word(3), word(4)]
}

/// Returns the first output of a generator that is seeded with `seed`.
#[inline]
fn first_output(seed: u64) -> u64 {
    let [first, _, _, last] = spread(seed);
    output(first, last)
}

/// Returns the output of xoshiro256++ for a state with these `first` and `last` words.
#[inline(always)]
fn output(first: u64, last: u64) -> u64 {
    first.wrapping_add(last).rotate_left(23).wrapping_add(first)
}

/// Converts 64 random bits to a uniform number in [0, 1) that is a multiple of 2⁻⁵³.
#[inline]
pub fn to_fraction(bits: u64) -> f64 {
    // The top 53 bits, divided by 2⁵³.
    (bits >> 11) as f64 * (1.0 / 9_007_199_254_740_992.0)
}

#[inline]
fn keyed_seed(seed: u64, [first, second]: [u64; 2]) -> u64 {
    SeedFamily::new(seed, first).0 ^ second
}

/// The results of [`Rng::derive_seed`] for one seed and one first word of the key. Keeping the
/// family saves two thirds of the work for each of them.
#[derive(Clone, Copy, Debug)]
pub struct SeedFamily(u64);

impl SeedFamily {
    /// Creates the family of the keys that begin with `first`.
    #[inline]
    pub fn new(seed: u64, first: u64) -> Self {
        Self(first_output(first_output(seed) ^ first))
    }

    /// Returns the seed for the key that ends with `second`.
    #[inline]
    pub fn seed(self, second: u64) -> u64 {
        first_output(self.0 ^ second)
    }
}

impl Rng {
    /// Creates the stream called `name` for the run with this `seed`.
    pub fn stream(seed: u64, name: &str) -> Self {
        // FNV-1a over the name, then the generator's own SplitMix64 spreads seed and name over its
        // 256 bits.
        let name = name.bytes().map(u64::from).fold(FNV_OFFSET_BASIS, fnv);
        Self(Xoshiro256PlusPlus::seed_from_u64(seed ^ name.rotate_left(32)))
    }

    /// Creates a stream determined only by `seed` and `key`, such as a location and a time,
    /// regardless of earlier draws.
    #[inline(never)]
    pub fn from_key(seed: u64, key: [u64; 2]) -> Self {
        let seed = keyed_seed(seed, key);
        let mut bytes = [0; 32];
        bytes.copy_from_slice(spread(seed).map(u64::to_le_bytes).as_flattened());

        // Both calls give the same state. The branch spares `from_seed` its search for a nonzero byte.
        if bytes[0] == 0 {
            return Self(Xoshiro256PlusPlus::seed_from_u64(seed));
        }
        Self(Xoshiro256PlusPlus::from_seed(bytes))
    }

    /// Returns the first number of the stream [`Self::from_key`], for use as another seed.
    pub fn derive_seed(seed: u64, key: [u64; 2]) -> u64 {
        first_output(keyed_seed(seed, key))
    }

    /// Returns the first two numbers of the stream [`Self::from_key`], at less cost than the stream.
    #[doc(hidden)]
    #[inline]
    pub fn first_two(seed: u64, key: [u64; 2]) -> [u64; 2] {
        let [first, second, _, last] = spread(keyed_seed(seed, key));
        let mixed = second ^ last;
        [output(first, last), output(first ^ mixed, mixed.rotate_left(45))]
    }

    /// Returns 64 random bits.
    #[inline]
    pub fn next_u64(&mut self) -> u64 {
        self.0.next_u64()
    }

    /// Returns a uniform number in [0, 1) that is a multiple of 2⁻⁵³.
    #[inline]
    pub fn next_f64(&mut self) -> f64 {
        to_fraction(self.next_u64())
    }

    /// Returns a uniform number in `0..n`, by Lemire's multiplication with rejection. `n` must not
    /// be 0.
    #[inline]
    pub fn below(&mut self, n: u64) -> u64 {
        assert!(n > 0, "a choice among nothing");
        let product = u128::from(self.next_u64()) * u128::from(n);
        if product as u64 >= n { (product >> 64) as u64 } else { self.reject_biased(product, n) }
    }

    /// Draws again while a product is among the 2⁶⁴ mod `n` that would favour some numbers.
    #[cold]
    fn reject_biased(&mut self, mut product: u128, n: u64) -> u64 {
        while (product as u64) < n.wrapping_neg() % n {
            product = u128::from(self.next_u64()) * u128::from(n);
        }
        (product >> 64) as u64
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn streams_differ_by_name_and_repeat_by_seed() {
        let draws = |seed, name| {
            let mut rng = Rng::stream(seed, name);
            [rng.next_u64(), rng.next_u64()]
        };
        assert_eq!(draws(1, "arrivals"), draws(1, "arrivals"));
        assert_ne!(draws(1, "arrivals"), draws(1, "service"));
        assert_ne!(draws(1, "arrivals"), draws(2, "arrivals"));
    }

    #[test]
    fn the_shortcuts_agree_with_the_generator() {
        for seed in 0..2_000 {
            let key = [seed % 3, seed % 5];
            let mut rng = Rng::from_key(seed, key);
            assert_eq!(rng.0, Xoshiro256PlusPlus::seed_from_u64(keyed_seed(seed, key)));
            assert_eq!(SeedFamily::new(seed, key[0]).seed(key[1]), Rng::derive_seed(seed, key));
            assert_eq!(Rng::first_two(seed, key), [rng.next_u64(), rng.next_u64()]);
        }
    }

    #[test]
    fn below_is_uniform() {
        let mut rng = Rng::stream(7, "test");
        let mut counts = [0_u32; 3];
        for _ in 0..30_000 {
            counts[rng.below(3) as usize] += 1;
        }
        assert!(counts.iter().all(|n| (9_600..10_400).contains(n)), "{counts:?}");
    }
}
