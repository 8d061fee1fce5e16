//! Service times: the distributions of any duration, and the normal and measured ones.
//!
//! Between two percentiles the logarithm of the time is linear in the normal score, so two of them
//! give a log-normal distribution. Straight lines between the times themselves would put the mean
//! far too high.

mod read;

use super::{
    Distribution, Fault, Sampler, Shape, Skewed, check_not_too_long, check_positive, param_error,
    round_to_duration, sample_standard_normal,
};
use crate::clock::Duration;
use crate::hint::truncate_for_message;
use crate::order::Sort as _;
use crate::rng::Rng;
use serde::{Deserialize, Serialize, Serializer};
use std::collections::BTreeMap;
use std::sync::Arc;
use switchyard_text::message;

/// Maximum number of measured samples.
const SAMPLES_MAX: usize = 1_000_000;
/// Bound on the absolute z-score in numerical integration and bisection. Only 2 in a billion normal
/// draws exceed it.
const Z_SCORE_MAX: f64 = 6.0;

/// Distribution of a source's service time.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "ServiceTime"))]
#[cfg_attr(
    feature = "schema",
    schemars(description = "Further distributions of a source's service time.")
)]
#[serde(rename_all = "snake_case", deny_unknown_fields, remote = "Self")]
#[non_exhaustive]
pub enum ServiceTime {
    /// Normal distribution; a draw below 0 is repeated.
    Normal {
        /// Mean duration, before draws are repeated.
        mean: Duration,
        /// Standard deviation.
        deviation: Duration,
    },
    /// Measured times, of which each task draws one.
    Samples(Vec<Duration>),
    /// Measured percentiles, at least 2, such as `{p50: 20ms, p99.9: 1s}`. The distribution is
    /// log-normal between them and beyond them; `min` and `max` cut it off.
    Percentiles(BTreeMap<String, Duration>),
    /// A distribution that any duration of a scenario may have.
    #[serde(skip)]
    Common(Distribution),
}

impl From<Distribution> for ServiceTime {
    fn from(distribution: Distribution) -> Self {
        Self::Common(distribution)
    }
}

impl Serialize for ServiceTime {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Common(distribution) => distribution.serialize(serializer),
            _ => Self::serialize(self, serializer),
        }
    }
}

/// A service time distribution prepared for sampling. Times are in microseconds.
#[derive(Debug)]
pub(super) enum PreparedServiceTime {
    Normal { mean: f64, deviation: f64 },
    Samples(Vec<Duration>),
    Percentiles(Quantiles),
}

#[derive(Debug)]
pub(super) struct Quantiles {
    /// Interpolation points as `[z-score, ln(time)]`. Invariant: at least 2, in ascending order.
    knots: Vec<[f64; 2]>,
    min: f64,
    max: f64,
}

impl ServiceTime {
    /// Returns the key of this variant in a scenario file.
    pub fn kind(&self) -> &'static str {
        match self {
            Self::Normal { .. } => "normal",
            Self::Samples(_) => "samples",
            Self::Percentiles(_) => "percentiles",
            Self::Common(distribution) => distribution.kind(),
        }
    }

    /// Creates a sampler for this distribution.
    ///
    /// # Errors
    /// Returns an error if a parameter is invalid. The `Fault` holds the name of the first such
    /// parameter and what was expected.
    pub fn sampler(&self) -> Result<Sampler, Fault> {
        if let Self::Common(distribution) = self {
            distribution.check()?;
            return Sampler::new(distribution).map_err(|message| (String::new(), message));
        }
        Ok(Sampler(Shape::Skewed(Skewed::Prepared(Arc::new(self.prepare()?)))))
    }

    /// Returns how many times longer than the highest percentile 1 draw in a million is, if these
    /// are percentiles without `max`.
    pub fn unbounded_tail_ratio(&self) -> Option<f64> {
        const ONE_IN_A_MILLION_SCORE: f64 = 4.753;
        if !matches!(self, Self::Percentiles(times) if !times.contains_key("max")) {
            return None;
        }
        let Ok(PreparedServiceTime::Percentiles(quantiles)) = self.prepare() else { return None };
        let &[[low_score, low], [high_score, high]] = quantiles.knots.last_chunk::<2>()?;
        let slope = (high - low) / (high_score - low_score);
        Some(libm::exp(slope * (ONE_IN_A_MILLION_SCORE - high_score)))
    }

    /// Returns the mean of the draws, or 0 if the parameters are invalid.
    pub fn mean(&self) -> Duration {
        if let Self::Common(distribution) = self {
            return distribution.mean();
        }
        self.prepare().map_or(Duration::ZERO, |prepared| round_to_duration(prepared.mean()))
    }

    /// Returns the mean in microseconds, or `None` if the tail is too heavy for a finite mean.
    pub fn mean_micros(&self) -> Option<f64> {
        match self {
            Self::Common(distribution) => distribution.mean_micros(),
            _ => Some(self.mean().0 as f64),
        }
    }

    fn prepare(&self) -> Result<PreparedServiceTime, Fault> {
        Ok(match self {
            &Self::Normal { mean, deviation } => {
                check_positive("mean", mean).and(check_not_too_long("deviation", deviation))?;
                PreparedServiceTime::Normal { mean: mean.0 as f64, deviation: deviation.0 as f64 }
            }
            Self::Samples(times) => {
                if !(1..=SAMPLES_MAX).contains(&times.len()) {
                    param_error(
                        "",
                        message!(
                            "{} samples: expected 1 to {SAMPLES_MAX}",
                            "有 {} 个样本：应为 1 到 {SAMPLES_MAX} 个",
                            times.len()
                        ),
                    )?;
                }
                times.iter().try_for_each(|time| check_not_too_long("", *time))?;
                PreparedServiceTime::Samples(times.clone())
            }
            Self::Percentiles(times) => PreparedServiceTime::Percentiles(Quantiles::new(times)?),
            Self::Common(_) => unreachable!("a common distribution has a sampler of its own"),
        })
    }
}

impl PreparedServiceTime {
    pub fn sample(&self, rng: &mut Rng) -> Duration {
        match self {
            Self::Normal { mean, deviation } => loop {
                // The mean is positive, so at least half of all draws are accepted.
                if let time @ 0.0.. = mean + deviation * sample_standard_normal(rng) {
                    break round_to_duration(time);
                }
            },
            Self::Samples(times) => times[rng.below(times.len() as u64) as usize],
            Self::Percentiles(quantiles) => {
                round_to_duration(quantiles.micros_at_z_score(sample_standard_normal(rng)))
            }
        }
    }

    fn mean(&self) -> f64 {
        match self {
            Self::Normal { mean, deviation } => {
                mean + deviation * density(mean / deviation) / cdf(mean / deviation)
            }
            Self::Samples(times) => {
                times.iter().map(|time| time.0 as f64).sum::<f64>() / times.len() as f64
            }
            Self::Percentiles(quantiles) => {
                const STEP: f64 = 0.01;
                let scores = (0..(2.0 * Z_SCORE_MAX / STEP) as u32)
                    .map(|index| (f64::from(index) + 0.5) * STEP - Z_SCORE_MAX);
                scores.map(|score| quantiles.micros_at_z_score(score) * density(score) * STEP).sum()
            }
        }
    }
}

impl Quantiles {
    fn new(times: &BTreeMap<String, Duration>) -> Result<Self, Fault> {
        let mut points = Vec::new();
        for (key, time) in times {
            let percent = key.strip_prefix('p').and_then(|number| number.parse().ok());
            let score = match (key.as_str(), percent) {
                ("min", _) => f64::NEG_INFINITY,
                ("max", _) => f64::INFINITY,
                (_, Some(percent @ 0.000_1..=99.999_9)) => inverse_cdf(percent / 100.0),
                _ => {
                    return Err((
                        String::new(),
                        message!(
                            "{:?} is not a percentile: expected one such as p50 or p99.9, min or max",
                            "“{}”不是分位数：应写成 p50、p99.9 这样的形式，或 min、max",
                            truncate_for_message(key)
                        ),
                    ));
                }
            };
            check_not_too_long("", *time)?;
            points.push([score, time.0 as f64]);
        }

        points.order_by(|[score, _], [other_score, _]| score.total_cmp(other_score));
        let inner = points.iter().filter(|[score, _]| score.is_finite());
        let knots: Vec<_> = inner.map(|&[score, time]| [score, libm::log(time.max(1.0))]).collect();
        if knots.len() < 2
            || !points.is_sorted_by(|[score, time], [next_score, next_time]| {
                score < next_score && time <= next_time
            })
        {
            return Err((
                String::new(),
                message!(
                    "expected 2 percentiles or more, and none below an earlier one",
                    "至少需要 2 个分位数，且后面的不能小于前面的"
                ),
            ));
        }

        let bound =
            |key, otherwise| times.get(key).map_or(otherwise, |time: &Duration| time.0 as f64);
        Ok(Self { knots, min: bound("min", 0.0), max: bound("max", f64::MAX) })
    }

    fn micros_at_z_score(&self, score: f64) -> f64 {
        let after = self
            .knots
            .partition_point(|&[knot_score, _]| knot_score < score)
            .clamp(1, self.knots.len() - 1);
        let [low, from] = self.knots[after - 1];
        let [high, to] = self.knots[after];
        libm::exp(from + (to - from) * (score - low) / (high - low)).clamp(self.min, self.max)
    }
}

/// Returns the probability density of the standard normal distribution at `score`.
fn density(score: f64) -> f64 {
    libm::exp(-score * score / 2.0) / std::f64::consts::TAU.sqrt()
}

fn cdf(score: f64) -> f64 {
    libm::erfc(-score / std::f64::consts::SQRT_2) / 2.0
}

/// Inverts [`cdf`] by bisection.
fn inverse_cdf(probability: f64) -> f64 {
    // 40 bisection steps leave an error below 1e-11.
    let halves = std::iter::successors(Some(Z_SCORE_MAX / 2.0), |step| Some(step / 2.0)).take(40);
    halves
        .fold(0.0, |score, step| if cdf(score) < probability { score + step } else { score - step })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Parses a service time and returns it with sorted draws, in seconds.
    fn draws(json: &str) -> (ServiceTime, Vec<f64>) {
        let time: ServiceTime = serde_json::from_str(json).expect("a service time");
        let sampler = time.sampler().expect("the service time is valid");
        let mut rng = Rng::stream(1, "service");
        let mut draws: Vec<_> =
            (0..100_000).map(|_| sampler.sample(&mut rng).as_secs_f64()).collect();
        draws.sort_by(f64::total_cmp);
        (time, draws)
    }

    #[test]
    fn draws_have_the_stated_percentiles_and_the_computed_mean() {
        for (json, quantiles) in [
            (r#"{"normal": {"mean": 10, "deviation": 2}}"#, [(0.5, 10.0), (0.841, 12.0)]),
            (r#"{"normal": {"mean": 0.001, "deviation": 2}}"#, [(0.5, 1.349), (0.95, 3.92)]),
            (r#"{"samples": [1, 1, 1, 5]}"#, [(0.74, 1.0), (0.76, 5.0)]),
            (r#"{"percentiles": {"p50": 2, "p90": 3, "p99": 20}}"#, [(0.5, 2.0), (0.89, 2.95)]),
            (
                r#"{"percentiles": {"min": 1.9, "p50": 2, "p95": 9, "max": 10}}"#,
                [(0.0, 1.9), (0.999, 10.0)],
            ),
        ] {
            let (time, draws) = draws(json);
            let mean = (draws.iter().sum::<f64>() / 1e5, time.mean().as_secs_f64());
            let found = quantiles
                .map(|(share, expected): (f64, f64)| (draws[(share * 1e5) as usize], expected));
            for (found, expected) in found.into_iter().chain([mean]) {
                assert!((found / expected - 1.0).abs() < 0.03, "{json}: {found} is not {expected}");
            }
        }
    }

    #[test]
    fn invalid_percentiles_are_rejected() {
        for times in [
            r#"{"p50": 1}"#,
            r#"{"p50": 2, "p99": 1}"#,
            r#"{"p50": 1, "p50.0": 1}"#,
            r#"{"p5": 1, "p999": 2}"#,
        ] {
            assert!(
                ServiceTime::Percentiles(serde_json::from_str(times).unwrap()).sampler().is_err(),
                "{times}"
            );
        }
    }
}
