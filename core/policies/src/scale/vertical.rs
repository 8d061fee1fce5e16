//! Vertical recommendations: what a container should request, from what it has used.
//!
//! The recommender of Kubernetes' vertical pod autoscaler keeps usage in a histogram whose samples lose half their weight in
//! a day. The target is the 90th percentile and the bounds are the 50th and 95th, each with a margin on top. A short history
//! widens the bounds: with d days of it the upper one is multiplied by 1 + 1/d, the lower by (1 + 0.001/d)^-2. One sample a
//! minute counts as a full history. Left out: memory peaks, and the updater that evicts containers outside the bounds.

use switchyard_base::clock::Time;

/// The share that is added to each percentile by default.
pub const MARGIN: f64 = 0.15;
/// The least that a pod is recommended by default, in thousandths of a processor.
pub const MINIMUM: f64 = 25.0;
/// Each bucket ends so many times as high as the one before; the first ends at 1.
const GROWTH: f64 = 1.05;
const DAY: f64 = 86_400.0;

/// A request, and the range within which a present one may stay.
#[derive(Clone, Copy, Debug, PartialEq)]
#[allow(missing_docs)]
pub struct Recommendation {
    pub target: f64,
    pub lower: f64,
    pub upper: f64,
}

/// The days of history that so many samples over so many days are worth.
pub fn confidence(days: f64, samples: f64) -> f64 {
    days.min(samples / 1_440.0)
}

/// From the 50th, 90th and 95th percentile of usage. `confidence` is above 0.
pub fn recommend(percentiles: [f64; 3], confidence: f64, margin: f64, minimum: f64) -> Recommendation {
    let [p50, p90, p95] = percentiles.map(|usage| usage * (1.0 + margin));
    let doubt = 1.0 + 0.001 / confidence;
    Recommendation {
        target: p90.max(minimum),
        lower: (p50 / (doubt * doubt)).max(minimum),
        upper: (p95 * (1.0 + 1.0 / confidence)).max(minimum),
    }
}

/// The decaying histogram of a service's usage, in thousandths of a processor.
#[derive(Clone, Debug, Default)]
pub struct History {
    /// By bucket, as of the last sample.
    weights: Vec<f64>,
    /// The times of the first and the last sample.
    span: Option<[Time; 2]>,
    samples: u64,
}

impl History {
    /// Takes the usage of one container.
    pub fn add(&mut self, now: Time, usage: u32) {
        let [first, last] = self.span.unwrap_or([now; 2]);
        if now > last {
            let kept = libm::exp(-std::f64::consts::LN_2 * now.since(last).as_secs_f64() / DAY);
            self.weights.iter_mut().for_each(|weight| *weight *= kept);
        }
        let bucket = (libm::log(f64::from(usage.max(1))) / libm::log(GROWTH)).ceil() as usize;
        self.weights.resize(self.weights.len().max(bucket + 1), 0.0);
        self.weights[bucket] += 1.0;
        self.span = Some([first, now]);
        self.samples += 1;
    }

    /// With the default margin and minimum; `None` until samples of two moments are in.
    pub fn recommendation(&self) -> Option<Recommendation> {
        let [first, last] = self.span.filter(|[first, last]| first < last)?;
        let confidence = confidence(last.since(first).as_secs_f64() / DAY, self.samples as f64);
        Some(recommend([0.5, 0.9, 0.95].map(|share| self.percentile(share)), confidence, MARGIN, MINIMUM))
    }

    /// The end of the bucket in which this share of the weight is reached.
    fn percentile(&self, share: f64) -> f64 {
        let mut left = share * self.weights.iter().sum::<f64>();
        let mut end = 1.0;
        for weight in &self.weights {
            left -= weight;
            if left <= 0.0 {
                break;
            }
            end *= GROWTH;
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
        let mut history = History::default();
        let mut target_after = |hours: std::ops::Range<u64>, usage| {
            hours.for_each(|hour| history.add(Time::ZERO + Duration::from_secs(hour * 3_600), usage));
            history.recommendation().unwrap().target / (1.0 + MARGIN)
        };
        assert!((1_000.0..1_050.0).contains(&target_after(0..480, 1_000)));
        assert!((1_000.0..1_050.0).contains(&target_after(480..556, 200)));
        assert!((200.0..210.0).contains(&target_after(556..564, 200)));
    }
}
