//! A log-linear histogram with a relative bucket width of 1/64. It covers any range in bounded
//! memory, without configuration.

/// Counts of values, in buckets with a relative width of 1/64.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Histogram {
    counts: Vec<u32>,
    pub total: u64,
}

/// The number of buckets between one power of two and the next.
const SUB_BUCKETS: usize = 64;

impl Histogram {
    /// Counts values, none of which is above `max`.
    pub fn extend(&mut self, values: impl ExactSizeIterator<Item = u64>, max: u64) {
        self.total += values.len() as u64;
        self.counts.resize(self.counts.len().max(Self::bucket(max) + 1), 0);
        let counts = &mut self.counts[..];
        for value in values {
            counts[Self::bucket(value)] += 1;
        }
    }

    /// Counts one value.
    #[inline]
    pub fn add(&mut self, value: u64) {
        self.total += 1;
        add_count(&mut self.counts, Self::bucket(value), 1);
    }

    pub fn size_bytes(&self) -> usize {
        size_of_val(&self.counts[..])
    }

    pub fn merge(&mut self, other: &Self) {
        if self.counts.len() < other.counts.len() {
            self.counts.resize(other.counts.len(), 0);
        }
        for (count, other_count) in self.counts.iter_mut().zip(&other.counts) {
            *count += other_count;
        }
        self.total += other.total;
    }

    /// Returns the bucket index of `value`. Values below 64 have one bucket each. Above that, each
    /// power of two is split into 64 buckets.
    pub fn bucket(value: u64) -> usize {
        let shift = (value | SUB_BUCKETS as u64).ilog2() - SUB_BUCKETS.ilog2();
        shift as usize * SUB_BUCKETS + (value >> shift) as usize
    }

    /// Returns the largest value that falls into `bucket`.
    pub fn upper_bound(bucket: usize) -> u64 {
        let doublings = bucket / SUB_BUCKETS;
        match doublings {
            0 => bucket as u64,
            _ => {
                (((bucket % SUB_BUCKETS + SUB_BUCKETS) as u64) << (doublings - 1))
                    + ((1 << (doublings - 1)) - 1)
            }
        }
    }

    /// Returns the number of values in the buckets that lie entirely below `limit`.
    pub fn count_below(&self, limit: u64) -> u64 {
        self.counts.iter().take(Self::bucket(limit)).map(|count| u64::from(*count)).sum()
    }

    /// Returns the upper bound of the bucket that holds the value at `rank`, counted from 1.
    pub fn value_at_rank(&self, rank: u64) -> u64 {
        let mut seen = 0;
        let bucket = self.counts.iter().position(|count| {
            seen += u64::from(*count);
            seen >= rank
        });
        bucket.map_or(u64::MAX, Self::upper_bound)
    }
}

/// Adds `count` to `counts[index]`, growing the vector if necessary.
#[inline]
pub(super) fn add_count(counts: &mut Vec<u32>, index: usize, count: u32) {
    #[cold]
    fn append(counts: &mut Vec<u32>, index: usize, count: u32) {
        counts.resize(index, 0);
        counts.push(count);
    }
    match counts.get_mut(index) {
        Some(sum) => *sum += count,
        None => append(counts, index, count),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn buckets_meet_without_gap_or_overlap() {
        for value in (0..100_000).chain([u64::MAX / 2, u64::MAX]) {
            let bucket = Histogram::bucket(value);
            assert!(value <= Histogram::upper_bound(bucket), "{value}");
            assert!(bucket == 0 || value > Histogram::upper_bound(bucket - 1), "{value}");
            assert!(
                Histogram::upper_bound(bucket) as f64 <= value as f64 * (1.0 + 1.0 / 64.0) + 1.0,
                "{value}"
            );
        }
    }
}
