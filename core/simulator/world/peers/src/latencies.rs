//! A histogram of latencies, which is all that the models record.

/// The bits of an `f32` that a bucket ignores, which leaves 128 buckets for each power of two.
const DROPPED_BITS: u32 = 16;

pub struct Latencies {
    buckets: Vec<u64>,
    count: u64,
    sum: f64,
}

impl Latencies {
    pub fn new() -> Self {
        Self { buckets: vec![0; 1 << (u32::BITS - DROPPED_BITS)], count: 0, sum: 0.0 }
    }

    pub fn record(&mut self, seconds: f64) {
        self.buckets[((seconds as f32).to_bits() >> DROPPED_BITS) as usize] += 1;
        self.count += 1;
        self.sum += seconds;
    }

    pub fn mean(&self) -> f64 {
        self.sum / self.count as f64
    }

    /// Returns the lower bound of the bucket that contains the quantile.
    pub fn quantile(&self, share: f64) -> f32 {
        let mut seen = 0;
        let lower_buckets = self.buckets.iter().take_while(|count| {
            seen += **count;
            (seen as f64) < share * self.count as f64
        });
        f32::from_bits((lower_buckets.count() as u32) << DROPPED_BITS)
    }
}
