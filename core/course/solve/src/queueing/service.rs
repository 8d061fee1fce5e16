//! Service time distributions for the queueing formulas: moments, partial moments, and integrals
//! over all job sizes.

use crate::Problem;
use crate::json_input::{JsonInput, quote_truncated};
use std::f64::consts::{FRAC_PI_2, SQRT_2, TAU};

/// The maximum number of phases of an Erlang distribution.
const PHASES_MAX: i64 = 1_000;

/// The number of steps of the double exponential quadrature. They cover `-SPAN..=SPAN` before the
/// change of variable.
const STEPS: i32 = 4_000;
const SPAN: f64 = 6.0;

/// A distribution of service times.
#[derive(Clone, Debug)]
pub(super) enum ServiceDistribution {
    Deterministic {
        mean: f64,
    },
    Exponential {
        mean: f64,
    },
    Uniform {
        low: f64,
        high: f64,
    },
    Hyperexponential {
        p: f64,
        mean1: f64,
        mean2: f64,
    },
    /// The sum of `phases` exponentials.
    Erlang {
        phases: i64,
        mean: f64,
    },
    Lognormal {
        mean: f64,
        sigma: f64,
    },
    Pareto {
        scale: f64,
        shape: f64,
    },
    /// A Pareto distribution truncated at both ends and renormalised (Harchol-Balter, section
    /// 20.4).
    BoundedPareto {
        low: f64,
        high: f64,
        shape: f64,
    },
}

impl ServiceDistribution {
    pub fn read(input: &JsonInput) -> Result<Self, Problem> {
        let kind = input.text("kind")?;
        Ok(match kind.to_lowercase().replace([' ', '-'], "_").as_str() {
            "deterministic" | "fixed" => {
                Self::Deterministic { mean: input.positive_number("mean")? }
            }
            "exponential" => Self::Exponential { mean: input.positive_number("mean")? },
            "uniform" => read_uniform(input)?,
            "hyperexponential" => {
                let p = input.field("p", "a probability from 0 to 1")?;
                if !(0.0..=1.0).contains(&p.as_number()?) {
                    return Err(p.mismatch("a probability from 0 to 1"));
                }
                Self::Hyperexponential {
                    p: p.as_number()?,
                    mean1: input.positive_number("mean1")?,
                    mean2: input.positive_number("mean2")?,
                }
            }
            "erlang" => {
                let phases_key = ["k", "shape", "phases", "stages"]
                    .into_iter()
                    .find(|key| input.value().get(key).is_some());
                let phases = input.integer(phases_key.unwrap_or("k"), 1, PHASES_MAX)?;
                Self::Erlang { phases, mean: input.positive_number("mean")? }
            }
            "lognormal" => {
                let sigma = read_sigma(input)?;
                let mean = match input.optional_field("mu")? {
                    Some(mu) => libm::exp(mu.as_number()? + sigma * sigma / 2.0),
                    None => input.positive_number("mean")?,
                };
                Self::Lognormal { mean, sigma }
            }
            "pareto" => {
                let shape = input.field("shape", "a number above 1")?;
                if shape.as_number()? <= 1.0 {
                    return Err(shape.mismatch("a number above 1, else there is no mean"));
                }
                Self::Pareto { scale: input.positive_number("scale")?, shape: shape.as_number()? }
            }
            "bounded_pareto" | "truncated_pareto" => read_bounded_pareto(input)?,
            _ => {
                let kinds = "deterministic, exponential, uniform, hyperexponential, erlang, lognormal, pareto, bounded_pareto";
                let message = format!(
                    "there is no service {}: expected one of {kinds}",
                    quote_truncated(kind)
                );
                return Err(input.problem_at("kind", message));
            }
        })
    }

    pub fn mean(&self) -> f64 {
        match *self {
            Self::Deterministic { mean }
            | Self::Exponential { mean }
            | Self::Erlang { mean, .. }
            | Self::Lognormal { mean, .. } => mean,
            Self::Uniform { low, high } => (low + high) / 2.0,
            Self::Hyperexponential { p, mean1, mean2 } => p * mean1 + (1.0 - p) * mean2,
            Self::Pareto { scale, shape } => scale * shape / (shape - 1.0),
            Self::BoundedPareto { low, high, shape } => bounded_moment(1.0, low, high, shape, high),
        }
    }

    /// Returns E[S²].
    ///
    /// # Errors
    /// Returns an error if the second moment is infinite.
    pub fn second_moment(&self) -> Result<f64, String> {
        Ok(match *self {
            Self::Deterministic { mean } => mean * mean,
            Self::Exponential { mean } => 2.0 * mean * mean,
            Self::Uniform { low, high } => (low * low + low * high + high * high) / 3.0,
            Self::Hyperexponential { p, mean1, mean2 } => {
                2.0 * (p * mean1 * mean1 + (1.0 - p) * mean2 * mean2)
            }
            Self::Erlang { phases, mean } => mean * mean * (1.0 + 1.0 / phases as f64),
            Self::Lognormal { mean, sigma } => mean * mean * libm::exp(sigma * sigma),
            Self::Pareto { shape, .. } if shape <= 2.0 => {
                let message = "the service has no variance, so the mean wait is infinite: expected a shape above 2";
                return Err(message.to_owned());
            }
            Self::Pareto { scale, shape } => scale * scale * shape / (shape - 2.0),
            Self::BoundedPareto { low, high, shape } => bounded_moment(2.0, low, high, shape, high),
        })
    }

    /// Returns the smallest possible job size.
    pub fn min_size(&self) -> f64 {
        match *self {
            Self::Deterministic { mean } => mean,
            Self::Uniform { low, .. } | Self::BoundedPareto { low, .. } => low,
            Self::Pareto { scale, .. } => scale,
            _ => 0.0,
        }
    }

    /// Returns the density f(x) of a continuous distribution.
    pub fn density(&self, x: f64) -> f64 {
        match *self {
            Self::Deterministic { .. } => 0.0,
            Self::Exponential { mean } => exponential_density(mean, x),
            Self::Uniform { low, high } => 1.0 / (high - low),
            Self::Hyperexponential { p, mean1, mean2 } => {
                p * exponential_density(mean1, x) + (1.0 - p) * exponential_density(mean2, x)
            }
            Self::Erlang { phases, mean } => {
                let scale = mean / phases as f64;
                poisson_pmf(x / scale, phases - 1) / scale
            }
            Self::Lognormal { sigma, .. } => {
                let z = self.standardised(x, 0.0);
                libm::exp(-z * z / 2.0) / (x * sigma * TAU.sqrt())
            }
            Self::Pareto { scale, shape } => shape / x * libm::pow(scale / x, shape),
            Self::BoundedPareto { low, high, shape } => {
                shape / x * libm::pow(low / x, shape) / bounded_share(low, high, shape)
            }
        }
    }

    /// Returns 1 − F(x), for `x` of at least `min_size`.
    pub fn survival(&self, x: f64) -> f64 {
        match *self {
            Self::Deterministic { .. } => 0.0,
            Self::Exponential { mean } => libm::exp(-x / mean),
            Self::Uniform { low, high } => (high - x) / (high - low),
            Self::Hyperexponential { p, mean1, mean2 } => {
                p * libm::exp(-x / mean1) + (1.0 - p) * libm::exp(-x / mean2)
            }
            Self::Erlang { phases, mean } => 1.0 - erlang_cdf(phases, x * phases as f64 / mean),
            Self::Lognormal { .. } => normal_cdf(-self.standardised(x, 0.0)),
            Self::Pareto { scale, shape } => libm::pow(scale / x, shape),
            Self::BoundedPareto { low, high, shape } => {
                (libm::pow(low / x, shape) - libm::pow(low / high, shape))
                    / bounded_share(low, high, shape)
            }
        }
    }

    /// Returns ∫₀ˣ t f(t) dt, for `x` of at least `min_size`.
    pub fn first_moment_up_to(&self, x: f64) -> f64 {
        match *self {
            Self::Deterministic { mean } => mean,
            Self::Exponential { mean } => mean * erlang_cdf(2, x / mean),
            Self::Uniform { low, high } => (x * x - low * low) / (2.0 * (high - low)),
            Self::Hyperexponential { p, mean1, mean2 } => {
                p * mean1 * erlang_cdf(2, x / mean1) + (1.0 - p) * mean2 * erlang_cdf(2, x / mean2)
            }
            Self::Erlang { phases, mean } => {
                mean * erlang_cdf(phases + 1, x * phases as f64 / mean)
            }
            Self::Lognormal { mean, .. } => mean * normal_cdf(self.standardised(x, 1.0)),
            Self::Pareto { scale, shape } => {
                self.mean() * (1.0 - libm::pow(scale / x, shape - 1.0))
            }
            Self::BoundedPareto { low, high, shape } => bounded_moment(1.0, low, high, shape, x),
        }
    }

    /// Returns ∫₀ˣ t² f(t) dt, for `x` of at least `min_size`.
    pub fn second_moment_up_to(&self, x: f64) -> f64 {
        match *self {
            Self::Deterministic { mean } => mean * mean,
            Self::Exponential { mean } => 2.0 * mean * mean * erlang_cdf(3, x / mean),
            Self::Uniform { low, high } => (x * x * x - low * low * low) / (3.0 * (high - low)),
            Self::Hyperexponential { p, mean1, mean2 } => {
                let part = |mean: f64| 2.0 * mean * mean * erlang_cdf(3, x / mean);
                p * part(mean1) + (1.0 - p) * part(mean2)
            }
            Self::Erlang { phases, mean } => {
                let scale = mean / phases as f64;
                mean * (mean + scale) * erlang_cdf(phases + 2, x / scale)
            }
            Self::Lognormal { mean, sigma } => {
                mean * mean * libm::exp(sigma * sigma) * normal_cdf(self.standardised(x, 2.0))
            }
            // A shape of 2 is a special case. The general formula also holds below 2, where both
            // factors are negative.
            Self::Pareto { scale, shape: 2.0 } => 2.0 * scale * scale * libm::log(x / scale),
            Self::Pareto { scale, shape } => {
                scale * scale * shape / (shape - 2.0) * (1.0 - libm::pow(scale / x, shape - 2.0))
            }
            Self::BoundedPareto { low, high, shape } => bounded_moment(2.0, low, high, shape, x),
        }
    }

    /// Returns (ln x − μ) / σ − `order` · σ for a lognormal distribution, and 0 for any other.
    fn standardised(&self, x: f64, order: f64) -> f64 {
        match *self {
            Self::Lognormal { mean, sigma } => {
                (libm::log(x / mean) + sigma * sigma / 2.0) / sigma - order * sigma
            }
            _ => 0.0,
        }
    }

    /// Integrates `f` over all job sizes by the double exponential rule of Takahasi and Mori
    /// (1974), whose points cluster at both ends. The points for lognormal and Erlang distributions
    /// are centred on the mean, so that a narrow peak is not missed.
    pub fn integrate(&self, f: impl Fn(f64) -> f64) -> f64 {
        let step = 2.0 * SPAN / f64::from(STEPS);
        let point = |index: i32| {
            let t = f64::from(index) * step - SPAN;
            let transformed = FRAC_PI_2 * libm::sinh(t);
            let slope = FRAC_PI_2 * libm::cosh(t);
            match *self {
                Self::Uniform { low, high } => {
                    let half = (high - low) / 2.0;
                    let cosh = libm::cosh(transformed);
                    (low + half * (1.0 + libm::tanh(transformed)), half * slope / (cosh * cosh))
                }
                // Transform the logarithm of the size, because most sizes are near the lower bound.
                Self::BoundedPareto { low, high, .. } => {
                    let half = libm::log(high / low) / 2.0;
                    let cosh = libm::cosh(transformed);
                    let x = low * libm::exp(half * (1.0 + libm::tanh(transformed)));
                    (x, x * half * slope / (cosh * cosh))
                }
                _ => {
                    let width = self.log_spread();
                    let x = self.min_size() + self.mean() * libm::exp(transformed * width);
                    (x, (x - self.min_size()) * slope * width)
                }
            }
        };

        let terms = (0..=STEPS).map(|index| {
            let (x, weight) = point(index);
            f(x) * weight * step
        });
        terms.filter(|term| term.is_finite()).sum()
    }

    /// Returns the lowest point of [`Self::integrate`]. Smaller sizes are negligible.
    pub fn integration_start(&self) -> f64 {
        match self {
            Self::Uniform { low, .. } | Self::BoundedPareto { low, .. } => *low,
            _ => {
                self.min_size()
                    + self.mean() * libm::exp(-FRAC_PI_2 * libm::sinh(SPAN) * self.log_spread())
            }
        }
    }

    /// Returns the spread of the integration points on a natural logarithmic scale: below 1 for a
    /// narrow lognormal or Erlang distribution, and otherwise 1.
    fn log_spread(&self) -> f64 {
        match *self {
            Self::Lognormal { sigma, .. } => sigma.min(1.0),
            Self::Erlang { phases, .. } => 1.0 / (phases as f64).sqrt(),
            _ => 1.0,
        }
    }
}

fn read_uniform(input: &JsonInput) -> Result<ServiceDistribution, Problem> {
    let low = input.field("low", "a number from 0 up")?;
    let high = input.positive_number("high")?;
    match low.as_number()? {
        bound if bound < 0.0 => Err(low.mismatch("a number from 0 up")),
        bound if bound > high => Err(low.mismatch("at most high")),
        bound if bound == high => Ok(ServiceDistribution::Deterministic { mean: high }),
        bound => Ok(ServiceDistribution::Uniform { low: bound, high }),
    }
}

/// Reads a bounded Pareto distribution. It also accepts the textbook names for the bounds (`k` or
/// `L`, `p` or `H`) and the shape (`alpha`).
fn read_bounded_pareto(input: &JsonInput) -> Result<ServiceDistribution, Problem> {
    let read_aliased = |names: &[&'static str]| {
        let name = names.iter().find(|name| input.value().get(name).is_some()).unwrap_or(&names[0]);
        input.positive_number(name).map(|value| (*name, value))
    };
    let (_, low) = read_aliased(&["low", "min", "lower", "scale", "k", "L"])?;
    let (key, high) = read_aliased(&["high", "max", "upper", "p", "H"])?;
    let (_, shape) = read_aliased(&["shape", "alpha"])?;
    match high {
        bound if bound < low => {
            Err(input.problem_at(key, format!("expected at least the smallest size, {low}")))
        }
        bound if bound == low => Ok(ServiceDistribution::Deterministic { mean: low }),
        high => Ok(ServiceDistribution::BoundedPareto { low, high, shape }),
    }
}

/// Returns the probability that an unbounded Pareto variable is below `high`.
fn bounded_share(low: f64, high: f64, shape: f64) -> f64 {
    -libm::expm1(shape * libm::log(low / high))
}

/// Returns ∫ tⁿ f(t) dt from `low` to `x` for a bounded Pareto distribution, where n is `order`: α
/// lowⁿ / `bounded_share` · ((x / low)ⁿ⁻ᵅ − 1) / (n − α). If n = α, the last factor becomes ln(x /
/// low).
fn bounded_moment(order: f64, low: f64, high: f64, shape: f64, x: f64) -> f64 {
    let power = order - shape;
    let span = libm::log(x / low);
    let sum = if power == 0.0 { span } else { libm::expm1(power * span) / power };
    shape * libm::pow(low, order) / bounded_share(low, high, shape) * sum
}

/// Reads `sigma`, or derives it from `scv`, the squared coefficient of variation.
fn read_sigma(input: &JsonInput) -> Result<f64, Problem> {
    match input.optional_field("scv")? {
        Some(scv) if input.optional_field("sigma")?.is_none() => {
            Ok(libm::log1p(scv.as_positive()?).sqrt())
        }
        _ => input.positive_number("sigma"),
    }
}

fn exponential_density(mean: f64, x: f64) -> f64 {
    libm::exp(-x / mean) / mean
}

fn normal_cdf(z: f64) -> f64 {
    libm::erfc(-z / SQRT_2) / 2.0
}

/// Returns the probability that a Poisson variable with this `mean` equals `count`.
fn poisson_pmf(mean: f64, count: i64) -> f64 {
    if mean <= 0.0 {
        return if count == 0 { 1.0 } else { 0.0 };
    }
    libm::exp(count as f64 * libm::log(mean) - mean - libm::lgamma(count as f64 + 1.0))
}

/// Returns the probability that the sum of `phases` exponentials of mean 1 is at most `x`. That
/// equals the probability that a Poisson variable of mean `x` is at least `phases`. The smaller
/// tail is summed.
fn erlang_cdf(phases: i64, x: f64) -> f64 {
    if x > phases as f64 {
        return 1.0 - (0..phases).map(|count| poisson_pmf(x, count)).sum::<f64>();
    }
    let mut sum = 0.0;
    let mut term = poisson_pmf(x, phases);
    let mut count = phases;
    while term > sum * 1e-17 {
        sum += term;
        count += 1;
        term *= x / count as f64;
    }
    sum
}
