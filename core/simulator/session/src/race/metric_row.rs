//! The results of a race by metric, which is how reports list them.

use super::compared_metric::ComparedMetric;
use super::estimate::Estimate;
use super::metric::best_among;
use super::percentiles::Percentiles;
use super::unusable_seeds::UnusableSeeds;
use super::work::WorkCounts;

/// The results of all lanes in one metric. Each list is indexed by lane.
#[derive(Clone, Debug, PartialEq)]
pub struct MetricRow {
    pub(crate) metric: ComparedMetric,
    pub(crate) estimates: Vec<Option<Estimate>>,
    pub(crate) best: Vec<bool>,
    /// The percentiles over the seeds, or an empty list if they were not asked for.
    pub(crate) percentiles: Vec<Option<Percentiles>>,
    /// Whether the user named the metric, so that reports list it whatever the scenario is.
    pub(crate) is_requested: bool,
}

impl MetricRow {
    /// Compares the lanes. `values` is indexed by lane and then by seed.
    pub(super) fn new(
        metric: ComparedMetric,
        values: &[Vec<Option<f64>>],
        shortfalls: &[Option<WorkCounts>],
    ) -> Self {
        let estimates: Vec<_> =
            values.iter().map(|lane| Estimate::from_values(&present(lane))).collect();
        let unusable_seeds = UnusableSeeds::by_setting(metric.key(), values);
        let may_win = unusable_seeds
            .iter()
            .zip(shortfalls)
            .map(|(unusable, shortfall)| unusable.is_empty() && !metric.disqualifies(*shortfall));
        let (_, better) = metric.unit_and_direction();
        let has_several_seeds = values.iter().any(|lane| lane.len() > 1);
        let mut best = best_among(better, &estimates, has_several_seeds, may_win);

        for (other, shortfall) in values.iter().zip(shortfalls) {
            let has_false_lead = (0..best.len())
                .any(|lane| best[lane] && metric.is_false_lead(&values[lane], other));
            if has_false_lead && !metric.disqualifies(*shortfall) {
                best.fill(false);
            }
        }
        Self { metric, estimates, best, percentiles: Vec::new(), is_requested: false }
    }

    /// Returns whether reports list the row. An optional metric needs a value in some lane.
    pub(super) fn is_reported(&self) -> bool {
        !self.is_optional() || self.estimates.iter().any(Option::is_some)
    }

    /// Returns whether some lane has a value other than 0.
    pub(crate) fn is_nonzero(&self) -> bool {
        self.estimates.iter().flatten().any(|estimate| estimate.mean != 0.0)
    }

    /// Returns whether the metric is a standard one that only some scenarios have, and that the
    /// user did not name.
    pub(crate) fn is_optional(&self) -> bool {
        !self.is_requested
            && matches!(self.metric, ComparedMetric::Standard(metric) if metric.is_optional())
    }
}

/// Returns the values of the seeds that have one.
pub(super) fn present(values: &[Option<f64>]) -> Vec<f64> {
    values.iter().flatten().copied().collect()
}
