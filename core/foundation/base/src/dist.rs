//! Distributions: samplers of durations and arrival times, bit-identical on every host.
//!
//! A [`Sampler`] is built once from a validated [`Distribution`]. It stores the parameters scaled
//! to microseconds and a reference to any lookup tables. An exponential draw, the most common kind,
//! takes one random word, one comparison and one multiplication. Elementary functions come from
//! `libm`, never from the host.

mod arrival;
mod key;
mod rate_table;
mod service_time;
mod spec;
mod ziggurat;

pub use arrival::ArrivalSampler;
pub use key::KeySampler;
pub use rate_table::{RateRow, RateTable};
pub use service_time::ServiceTime;
pub use spec::{Arrivals, Distribution, Keys};

use crate::clock::{Duration, LONGEST_MICROS, Time};
use crate::rng::Rng;
use switchyard_text::{Message, message};
use ziggurat::Ziggurat;

/// Maximum σ of a lognormal distribution. Above it, nearly every draw is zero or
/// [`LONGEST_MICROS`].
const SIGMA_MAX: f64 = 20.0;

/// A sampler of durations from one distribution.
#[derive(Clone, Debug)]
pub struct Sampler(Shape);

/// A distribution prepared for sampling. Durations are in microseconds.
#[derive(Clone, Debug)]
#[repr(u8)] // an explicit tag is faster to read than a niche-encoded one
enum Shape {
    Fixed(Duration),
    Exponential {
        mean: f64,
        tables: &'static Ziggurat,
    },
    /// `span` counts the microseconds from `low` to the upper bound, both included.
    Uniform {
        low: u64,
        span: u64,
    },
    Skewed(Skewed),
}

/// The distributions whose sampling code is too large to inline with the others: the long-tailed
/// ones, and those that only a [`ServiceTime`] may have.
#[derive(Clone, Debug)]
enum Skewed {
    Lognormal {
        mu: f64,
        sigma: f64,
    },
    Pareto {
        scale: f64,
        inverse_shape: f64,
        tables: &'static Ziggurat,
    },
    Hyperexponential {
        p: f64,
        mean1: f64,
        mean2: f64,
        tables: &'static Ziggurat,
    },
    /// A [`ServiceTime`] distribution, prepared for sampling.
    Prepared(std::sync::Arc<service_time::PreparedServiceTime>),
}

impl Sampler {
    /// Creates a sampler for `distribution`.
    ///
    /// # Errors
    /// Returns an error if [`Distribution::check`] fails.
    pub fn new(distribution: &Distribution) -> Result<Self, Message> {
        distribution.check().map_err(|(_, message)| message)?;

        let tables = Ziggurat::tables();
        Ok(Self(match *distribution {
            Distribution::Fixed(length) => Shape::Fixed(length),
            Distribution::Exponential { mean } => {
                Shape::Exponential { mean: mean.0 as f64, tables }
            }
            Distribution::Uniform { low, high } => {
                Shape::Uniform { low: low.0, span: high.0 - low.0 + 1 }
            }
            Distribution::Lognormal { mean, sigma } => Shape::Skewed(Skewed::Lognormal {
                mu: libm::log(mean.0 as f64) - sigma * sigma / 2.0,
                sigma,
            }),
            Distribution::Pareto { scale, shape } => Shape::Skewed(Skewed::Pareto {
                scale: scale.0 as f64,
                inverse_shape: 1.0 / shape,
                tables,
            }),
            Distribution::Hyperexponential { p, mean1, mean2 } => {
                Shape::Skewed(Skewed::Hyperexponential {
                    p,
                    mean1: mean1.0 as f64,
                    mean2: mean2.0 as f64,
                    tables,
                })
            }
        }))
    }

    /// Draws a duration, rounded to the nearest microsecond and capped at [`LONGEST_MICROS`].
    #[inline]
    pub fn sample(&self, rng: &mut Rng) -> Duration {
        match self.0 {
            Shape::Fixed(length) => length,
            Shape::Exponential { mean, tables } => {
                round_to_duration(mean * tables.exponential(rng))
            }
            Shape::Uniform { low, span } => Duration(low + rng.below(span)),
            Shape::Skewed(ref skewed) => skewed.sample(rng),
        }
    }
}

impl Skewed {
    #[inline(never)]
    fn sample(&self, rng: &mut Rng) -> Duration {
        match *self {
            Self::Lognormal { mu, sigma } => {
                round_to_duration(libm::exp(mu + sigma * sample_standard_normal(rng)))
            }
            // If X is Pareto, ln(X / scale) is exponential with mean 1 / shape.
            Self::Pareto { scale, inverse_shape, tables } => {
                round_to_duration(scale * libm::exp(inverse_shape * tables.exponential(rng)))
            }
            Self::Hyperexponential { p, mean1, mean2, tables } => {
                let mean = if rng.next_f64() < p { mean1 } else { mean2 };
                round_to_duration(mean * tables.exponential(rng))
            }
            Self::Prepared(ref prepared) => prepared.sample(rng),
        }
    }
}

/// Rounds `length` to whole microseconds, capped at [`LONGEST_MICROS`].
#[inline]
fn round_to_duration(length: f64) -> Duration {
    Duration(((length + 0.5) as i64 as u64).min(LONGEST_MICROS))
}

/// Draws a standard normal variable by Marsaglia's polar method. The second value is discarded so
/// that no state is needed.
fn sample_standard_normal(rng: &mut Rng) -> f64 {
    loop {
        let x = 2.0 * rng.next_f64() - 1.0;
        let y = 2.0 * rng.next_f64() - 1.0;
        let square = x * x + y * y;
        if square < 1.0 && square > 0.0 {
            return x * (-2.0 * libm::log(square) / square).sqrt();
        }
    }
}

impl Distribution {
    /// Validates the distribution's parameters.
    ///
    /// # Errors
    /// Returns an error if a parameter is invalid, with the name of the first such parameter and
    /// what was expected.
    pub fn check(&self) -> Result<(), Fault> {
        match *self {
            Self::Fixed(length) => check_not_too_long("", length),
            Self::Exponential { mean } => check_positive("mean", mean),
            Self::Uniform { low, high } => check_ordered(low, high),
            Self::Lognormal { mean, sigma } => {
                check_positive("mean", mean)?;
                if (0.0..=SIGMA_MAX).contains(&sigma) {
                    Ok(())
                } else {
                    param_error(
                        "sigma",
                        message!(
                            "sigma is {sigma}: expected a number from 0 to {SIGMA_MAX}",
                            "sigma 为 {sigma}：应为 0 到 {SIGMA_MAX} 的数"
                        ),
                    )
                }
            }
            Self::Pareto { scale, shape } => {
                check_positive("scale", scale)?;
                if shape.is_finite() && shape >= SHAPE_MIN {
                    Ok(())
                } else {
                    param_error(
                        "shape",
                        message!(
                            "shape is {shape}: expected a number from {SHAPE_MIN} up",
                            "shape 为 {shape}：应为不小于 {SHAPE_MIN} 的数"
                        ),
                    )
                }
            }
            Self::Hyperexponential { p, mean1, mean2 } => {
                if !(0.0..=1.0).contains(&p) {
                    return param_error(
                        "p",
                        message!(
                            "p is {p}: expected a probability from 0 to 1",
                            "p 为 {p}：应为 0 到 1 的概率"
                        ),
                    );
                }
                check_positive("mean1", mean1)?;
                check_positive("mean2", mean2)
            }
        }
    }

    /// Returns the mean, or [`LONGEST_MICROS`] if the tail is too heavy for a finite mean.
    pub fn mean(&self) -> Duration {
        self.mean_micros().map_or(Duration(LONGEST_MICROS), round_to_duration)
    }

    /// Returns the unrounded mean in microseconds, or `None` if the tail is too heavy for a finite
    /// mean.
    pub fn mean_micros(&self) -> Option<f64> {
        Some(match *self {
            Self::Fixed(length) => length.0 as f64,
            Self::Exponential { mean } | Self::Lognormal { mean, .. } => mean.0 as f64,
            Self::Uniform { low, high } => (low.0 + high.0) as f64 / 2.0,
            Self::Pareto { shape, .. } if shape <= 1.0 => return None,
            Self::Pareto { scale, shape } => scale.0 as f64 * shape / (shape - 1.0),
            Self::Hyperexponential { p, mean1, mean2 } => {
                p * mean1.0 as f64 + (1.0 - p) * mean2.0 as f64
            }
        })
    }
}

/// Minimum Pareto shape, which gives the heaviest tail. Below it, nearly every draw is
/// [`LONGEST_MICROS`].
const SHAPE_MIN: f64 = 0.01;

/// The path of an invalid parameter and a message with what was expected. The path is empty if the
/// distribution has no named parameters.
pub type Fault = (String, Message);

fn param_error(param: &'static str, message: Message) -> Result<(), Fault> {
    Err((param.to_owned(), message))
}

fn check_positive(param: &'static str, length: Duration) -> Result<(), Fault> {
    if length.is_zero() {
        param_error(
            param,
            message!(
                "{param} is 0: expected a length of time above 0",
                "{param} 为 0：应为大于 0 的时长"
            ),
        )
    } else {
        check_not_too_long(param, length)
    }
}

fn check_ordered(low: Duration, high: Duration) -> Result<(), Fault> {
    if low <= high {
        check_not_too_long("high", high)
    } else {
        param_error(
            "low",
            message!(
                "low is {low} and high is {high}: expected low to be at most high",
                "low 为 {low}，high 为 {high}：low 不能大于 high"
            ),
        )
    }
}

fn check_not_too_long(param: &'static str, length: Duration) -> Result<(), Fault> {
    if length.0 <= LONGEST_MICROS {
        Ok(())
    } else {
        param_error(
            param,
            message!(
                "{length} is too long: expected at most {}",
                "{length} 太长：最多为 {}",
                Time(LONGEST_MICROS)
            ),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const DRAWS: usize = 100_000;

    fn draws(distribution: &Distribution) -> Vec<f64> {
        let sampler = Sampler::new(distribution).unwrap();
        let mut rng = Rng::stream(1, "dist");
        (0..DRAWS).map(|_| sampler.sample(&mut rng).as_secs_f64()).collect()
    }

    /// Returns the Kolmogorov-Smirnov distance between the empirical distribution of `draws` and
    /// `cdf`.
    fn kolmogorov_smirnov_distance(mut draws: Vec<f64>, cdf: impl Fn(f64) -> f64) -> f64 {
        draws.sort_by(f64::total_cmp);
        let n = draws.len() as f64;
        let gaps = draws.iter().enumerate().map(|(below, &x)| {
            let p = cdf(x);
            (p - below as f64 / n).abs().max((p - (below + 1) as f64 / n).abs())
        });
        gaps.fold(0.0, f64::max)
    }

    fn secs(secs: f64) -> Duration {
        Duration::from_secs_f64(secs).unwrap()
    }

    fn exponential_cdf(mean: f64, x: f64) -> f64 {
        1.0 - libm::exp(-x / mean)
    }

    /// A distribution with its mean, its variance and its distribution function, all in seconds.
    type ReferenceDistribution = (Distribution, f64, f64, fn(f64) -> f64);

    fn reference_distributions() -> Vec<ReferenceDistribution> {
        vec![
            (Distribution::Exponential { mean: secs(2.0) }, 2.0, 4.0, |x| exponential_cdf(2.0, x)),
            (Distribution::Uniform { low: secs(1.0), high: secs(4.0) }, 2.5, 0.75, |x| {
                (x - 1.0) / 3.0
            }),
            (
                Distribution::Lognormal { mean: secs(3.0), sigma: 0.5 },
                3.0,
                9.0 * (libm::exp(0.25) - 1.0),
                |x| {
                    let z = (libm::log(x) - libm::log(3.0) + 0.125) / 0.5;
                    (1.0 + libm::erf(z / 2.0_f64.sqrt())) / 2.0
                },
            ),
            (
                Distribution::Pareto { scale: secs(1.0), shape: 5.0 },
                1.25,
                5.0 / (16.0 * 3.0),
                |x| 1.0 - libm::pow(x, -5.0),
            ),
            (
                Distribution::Hyperexponential { p: 0.9, mean1: secs(0.5), mean2: secs(5.5) },
                1.0,
                2.0 * (0.9 * 0.25 + 0.1 * 30.25) - 1.0,
                |x| 0.9 * exponential_cdf(0.5, x) + 0.1 * exponential_cdf(5.5, x),
            ),
        ]
    }

    #[test]
    fn draws_follow_their_distribution() {
        for (distribution, mean, variance, cdf) in reference_distributions() {
            let draws = draws(&distribution);
            let n = DRAWS as f64;
            let sample_mean = draws.iter().sum::<f64>() / n;
            let sample_variance =
                draws.iter().map(|x| (x - sample_mean) * (x - sample_mean)).sum::<f64>() / n;
            assert!(
                (sample_mean - mean).abs() < 4.0 * (variance / n).sqrt(),
                "{distribution:?}: mean {sample_mean}"
            );
            assert!(
                (sample_variance / variance - 1.0).abs() < 0.1,
                "{distribution:?}: variance {sample_variance}"
            );
            // A correct sampler exceeds 1.95 in one run out of a thousand; the seed is fixed.
            let statistic = kolmogorov_smirnov_distance(draws, cdf) * n.sqrt();
            assert!(statistic < 1.95, "{distribution:?}: {statistic}");
            assert!((distribution.mean().as_secs_f64() - mean).abs() < 1e-6, "{distribution:?}");
        }
    }

    #[test]
    fn a_seed_gives_the_same_draws_on_every_host() {
        let samples = reference_distributions().into_iter().map(|(distribution, ..)| {
            let sampler = Sampler::new(&distribution).unwrap();
            let mut rng = Rng::stream(42, "golden");
            [(); 4].map(|()| sampler.sample(&mut rng).0)
        });
        assert_eq!(samples.collect::<Vec<_>>(), GOLDEN);
    }

    const GOLDEN: [[u64; 4]; 5] = [
        [356_660, 3_071_019, 1_463_263, 2_333_882],
        [1_340_300, 2_496_413, 1_809_734, 2_808_948],
        [1_594_193, 1_243_916, 4_233_972, 6_272_364],
        [1_036_310, 1_359_479, 1_157_574, 1_262_872],
        [767_755, 583_470, 767_122, 514_429],
    ];

    #[test]
    fn extremes_stay_within_the_longest_time() {
        for distribution in [
            Distribution::Fixed(Duration(LONGEST_MICROS)),
            Distribution::Uniform { low: Duration::ZERO, high: Duration(LONGEST_MICROS) },
            Distribution::Uniform { low: Duration(5), high: Duration(5) },
            Distribution::Exponential { mean: Duration(LONGEST_MICROS) },
            Distribution::Lognormal { mean: Duration(LONGEST_MICROS), sigma: SIGMA_MAX },
            Distribution::Pareto { scale: Duration(LONGEST_MICROS), shape: SHAPE_MIN },
            Distribution::Pareto { scale: Duration(1), shape: f64::MAX },
        ] {
            let sampler = Sampler::new(&distribution).unwrap();
            let mut rng = Rng::stream(1, "extremes");
            assert!(
                (0..1_000).all(|_| sampler.sample(&mut rng).0 <= LONGEST_MICROS),
                "{distribution:?}"
            );
        }
    }

    #[test]
    fn invalid_parameters_are_rejected() {
        let one_second = Duration::SECOND;
        for (distribution, message) in [
            (
                Distribution::Exponential { mean: Duration::ZERO },
                "mean is 0: expected a length of time above 0",
            ),
            (
                Distribution::Uniform { low: one_second, high: Duration::ZERO },
                "low is 1s and high is 0s: expected low to be at most high",
            ),
            (
                Distribution::Lognormal { mean: one_second, sigma: f64::NAN },
                "sigma is NaN: expected a number from 0 to 20",
            ),
            (
                Distribution::Lognormal { mean: one_second, sigma: -1.0 },
                "sigma is -1: expected a number from 0 to 20",
            ),
            (
                Distribution::Pareto { scale: one_second, shape: 0.0 },
                "shape is 0: expected a number from 0.01 up",
            ),
            (
                Distribution::Pareto { scale: Duration::ZERO, shape: 2.0 },
                "scale is 0: expected a length of time above 0",
            ),
            (
                Distribution::Hyperexponential { p: 1.5, mean1: one_second, mean2: one_second },
                "p is 1.5: expected a probability from 0 to 1",
            ),
            (
                Distribution::Hyperexponential { p: 0.5, mean1: one_second, mean2: Duration::ZERO },
                "mean2 is 0: expected a length of time above 0",
            ),
            (
                Distribution::Fixed(Duration(u64::MAX)),
                "18446744073709.551615s is too long: expected at most 9000000000s",
            ),
        ] {
            assert_eq!(
                distribution.check().map_err(|(_, message)| message.to_string()),
                Err(message.to_owned())
            );
        }

        assert_eq!(Distribution::Fixed(Duration::ZERO).check(), Ok(()));
    }
}
