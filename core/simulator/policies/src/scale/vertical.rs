//! Vertical recommendations: what a container should request, from what it has used.
//!
//! The recommender of Kubernetes' vertical pod autoscaler keeps usage in a histogram whose samples
//! lose half their weight in a day. The target is the 90th percentile and the bounds are the 50th
//! and 95th, each with a margin on top. A short history widens the bounds: with d days of it the
//! upper one is multiplied by 1 + 1/d, the lower by (1 + 0.001/d)^-2. One sample a minute counts as
//! a full history. Left out: memory peaks, and the updater that evicts containers outside the
//! bounds.

use switchyard_base::clock::Time;

/// The share that is added to each percentile by default.
pub const DEFAULT_MARGIN: f64 = 0.15;

/// The default minimum recommendation for a pod, in thousandths of a processor.
pub const DEFAULT_MIN_MILLICORES: f64 = 25.0;

/// Ratio between the upper bounds of consecutive histogram buckets. The first bucket ends at 1.
const BUCKET_RATIO: f64 = 1.05;
const SECONDS_PER_DAY: f64 = 86_400.0;
/// Sampling rate of a full history: one sample per minute.
const SAMPLES_PER_DAY: f64 = 1_440.0;

/// A recommended resource request, and the range within which the current request may stay.
#[derive(Clone, Copy, Debug, PartialEq)]
#[allow(missing_docs)]
pub struct Recommendation {
    pub target: f64,
    pub lower: f64,
    pub upper: f64,
}

/// Returns the effective days of history for `samples` samples taken over `days` days.
pub fn confidence(days: f64, samples: f64) -> f64 {
    days.min(samples / SAMPLES_PER_DAY)
}

/// Computes a recommendation from the 50th, 90th and 95th percentile of usage. `confidence` must be
/// above 0.
pub fn recommend(
    percentiles: [f64; 3],
    confidence: f64,
    margin: f64,
    minimum: f64,
) -> Recommendation {
    let [p50, p90, p95] = percentiles.map(|usage| usage * (1.0 + margin));
    // 0.001 days is the confidence multiplier that Kubernetes uses for the lower bound.
    let uncertainty = 1.0 + 0.001 / confidence;
    Recommendation {
        target: p90.max(minimum),
        lower: (p50 / (uncertainty * uncertainty)).max(minimum),
        upper: (p95 * (1.0 + 1.0 / confidence)).max(minimum),
    }
}

/// The decaying histogram of a service's usage, in thousandths of a processor.
#[derive(Clone, Debug, Default)]
pub struct UsageHistogram {
    /// The weight of each bucket, as of the last sample.
    weights: Vec<f64>,
    /// The times of the first and the last sample.
    span: Option<[Time; 2]>,
    samples: u64,
}

impl UsageHistogram {
    /// Records a usage sample of one container.
    pub fn add(&mut self, now: Time, usage: u32) {
        let [first, last] = self.span.unwrap_or([now; 2]);
        if now > last {
            let decay = libm::exp(
                -std::f64::consts::LN_2 * now.since(last).as_secs_f64() / SECONDS_PER_DAY,
            );
            for weight in &mut self.weights {
                *weight *= decay;
            }
        }
        let bucket = (libm::log(f64::from(usage.max(1))) / libm::log(BUCKET_RATIO)).ceil() as usize;
        self.weights.resize(self.weights.len().max(bucket + 1), 0.0);
        self.weights[bucket] += 1.0;
        self.span = Some([first, now]);
        self.samples += 1;
    }

    /// Returns the recommendation with the default margin and minimum, or `None` until there are
    /// samples from two different times.
    pub fn recommendation(&self) -> Option<Recommendation> {
        let [first, last] = self.span.filter(|[first, last]| first < last)?;
        let confidence =
            confidence(last.since(first).as_secs_f64() / SECONDS_PER_DAY, self.samples as f64);
        Some(recommend(
            [0.5, 0.9, 0.95].map(|share| self.percentile(share)),
            confidence,
            DEFAULT_MARGIN,
            DEFAULT_MIN_MILLICORES,
        ))
    }

    /// Returns the upper bound of the bucket in which the cumulative weight reaches `share`.
    fn percentile(&self, share: f64) -> f64 {
        let mut remaining = share * self.weights.iter().sum::<f64>();
        let mut end = 1.0;
        for weight in &self.weights {
            remaining -= weight;
            if remaining <= 0.0 {
                break;
            }
            end *= BUCKET_RATIO;
        }
        end
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_base::clock::Duration;

    /// After d days the old usage has 2^-d of the weight: it leaves the top tenth after 3.3 days.
    #[test]
    fn old_usage_fades_by_half_each_day() {
        let mut history = UsageHistogram::default();
        let mut target_after = |hours: std::ops::Range<u64>, usage| {
            for hour in hours {
                history.add(Time::ZERO + Duration::from_secs(hour * 3_600), usage)
            }
            history.recommendation().unwrap().target / (1.0 + DEFAULT_MARGIN)
        };
        assert!((1_000.0..1_050.0).contains(&target_after(0..480, 1_000)));
        assert!((1_000.0..1_050.0).contains(&target_after(480..556, 200)));
        assert!((200.0..210.0).contains(&target_after(556..564, 200)));
    }
}
