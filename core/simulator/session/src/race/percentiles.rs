//! The median, the 99th percentile and the maximum of a metric over seeds.

use serde::Serialize;
use switchyard_base::order::nearest_rank;

/// The distribution of a metric over the seeds that have a value. Percentiles are by nearest rank.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Percentiles {
    /// The number of seeds that have a value.
    pub(crate) seeds: usize,
    median: f64,
    p99: f64,
    max: f64,
}

impl Percentiles {
    /// The names of [`Self::values`] in tables.
    pub const NAMES: [&str; 3] = ["median", "p99", "max"];

    /// Computes the percentiles of `values`, which has one value per seed. Returns `None` if it is
    /// empty.
    pub fn new(mut values: Vec<f64>) -> Option<Self> {
        values.sort_unstable_by(f64::total_cmp);
        let max = *values.last()?;
        let percentile = |percent| values[nearest_rank(values.len() as u64, percent) as usize - 1];
        Some(Self { seeds: values.len(), median: percentile(50), p99: percentile(99), max })
    }

    /// Returns the median, p99 and maximum as table cells, which are `None` for a metric without
    /// values.
    pub fn values(percentiles: Option<Self>) -> [Option<f64>; 3] {
        percentiles.map_or([None; 3], |Self { median, p99, max, .. }| [median, p99, max].map(Some))
    }
}
