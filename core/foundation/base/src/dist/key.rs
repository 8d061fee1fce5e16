//! Key sampling: uniform, or skewed by Zipf's law.

use super::Keys;
use crate::rng::Rng;
use std::sync::Arc;

/// A sampler of key indices, counted from 0.
#[derive(Clone, Debug)]
pub struct KeySampler {
    count: u32,
    /// Unnormalised cumulative probability of each key; empty for a uniform distribution.
    cumulative: Arc<[f64]>,
}

impl KeySampler {
    /// Creates a sampler for `keys`, which must have been validated.
    pub fn new(keys: &Keys) -> Self {
        let mut sum = 0.0;
        let mut next = |rank: u32| {
            sum += libm::pow(f64::from(rank), -keys.skew);
            sum
        };
        let cumulative = if keys.skew == 0.0 {
            Arc::default()
        } else {
            (1..=keys.count).map(&mut next).collect()
        };
        Self { count: keys.count, cumulative }
    }

    /// Draws a key index.
    pub fn sample(&self, rng: &mut Rng) -> u32 {
        let Some(total) = self.cumulative.last() else {
            return rng.below(self.count.into()) as u32;
        };
        let drawn = rng.next_f64() * total;
        (self.cumulative.partition_point(|sum| *sum <= drawn) as u32).min(self.count - 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn popularity_falls_with_the_rank() {
        for (skew, weights) in
            [(0.0, [1.0, 1.0, 1.0]), (1.0, [1.0, 0.5, 1.0 / 3.0]), (2.0, [1.0, 0.25, 1.0 / 9.0])]
        {
            let sampler = KeySampler::new(&Keys { count: 3, skew });
            let mut rng = Rng::stream(1, "test");
            let mut seen = [0_u32; 3];
            for _ in 0..30_000 {
                seen[sampler.sample(&mut rng) as usize] += 1;
            }
            let total: f64 = weights.iter().sum();
            for (seen, weight) in seen.iter().zip(weights) {
                assert!(
                    (f64::from(*seen) / 30_000.0 - weight / total).abs() < 0.011,
                    "{seen} {weight}"
                );
            }
        }
    }
}
