//! Arrival processes and distributions as they appear in a scenario file.

use super::RateTable;
use crate::clock::Duration;
use crate::quantity;
use serde::{Deserialize, Serialize};

/// Arrival process of a task source.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Arrivals {
    /// Poisson process: exponentially distributed interarrival times.
    Poisson {
        /// Arrival rate, in tasks per second or with a unit, such as `200/h`.
        #[serde(deserialize_with = "quantity::deserialize_rate")]
        #[cfg_attr(feature = "schema", schemars(schema_with = "quantity::schema"))]
        rate: f64,
    },
    /// Constant interarrival time.
    Deterministic {
        /// Interarrival time.
        every: Duration,
    },
    /// Uniformly distributed interarrival times.
    Uniform {
        /// Minimum interarrival time.
        low: Duration,
        /// Maximum interarrival time.
        high: Duration,
    },
    /// On-off process: Poisson arrivals during bursts and none between them. The lengths of both
    /// phases are exponentially distributed.
    Bursty {
        /// Arrival rate during a burst, in tasks per second or with a unit, such as `200/h`.
        #[serde(deserialize_with = "quantity::deserialize_rate")]
        #[cfg_attr(feature = "schema", schemars(schema_with = "quantity::schema"))]
        rate: f64,
        /// Mean length of a burst.
        on: Duration,
        /// Mean time between bursts.
        off: Duration,
    },
    /// Poisson process with a sinusoidal rate: rate × (1 + swing × sin(2π t / period)).
    Diurnal {
        /// Mean arrival rate, in tasks per second or with a unit, such as `200/h`.
        #[serde(deserialize_with = "quantity::deserialize_rate")]
        #[cfg_attr(feature = "schema", schemars(schema_with = "quantity::schema"))]
        rate: f64,
        /// Amplitude, as a share of the mean rate from 0 to 1.
        swing: f64,
        /// Period of the cycle, such as a day.
        period: Duration,
    },
    /// Poisson process whose rate follows a table.
    #[cfg_attr(feature = "schema", schemars(skip))]
    Table(RateTable),
}

/// Key distribution over `key-0`, `key-1` and so on. Sources with the same `count` share their
/// keys.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Keys {
    /// Number of distinct keys.
    pub count: u32,
    /// Zipf exponent, from 0 (uniform) to 10: the popularity of the k-th key is proportional to 1 /
    /// k^skew. Default 0.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub skew: f64,
}

/// Probability distribution of a duration. A plain duration, such as `20s`, is short for
/// `{fixed: 20s}`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(transform = allow_plain_duration))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Distribution {
    /// Constant duration.
    Fixed(Duration),
    /// Exponential distribution, which is memoryless.
    Exponential {
        /// Mean duration.
        mean: Duration,
    },
    /// Uniform distribution between 2 bounds.
    Uniform {
        /// Minimum duration.
        low: Duration,
        /// Maximum duration.
        high: Duration,
    },
    /// Log-normal distribution, exp(μ + σ N), given by its mean and σ.
    Lognormal {
        /// Mean of the duration itself, not of its logarithm.
        mean: Duration,
        /// Standard deviation σ of the duration's logarithm, without a unit.
        sigma: f64,
    },
    /// Pareto distribution, with a heavy tail: P(X > x) = (scale / x)^shape.
    Pareto {
        /// Scale: the minimum duration.
        scale: Duration,
        /// Shape (tail index), without a unit; the mean is finite only above 1.
        shape: f64,
    },
    /// Hyperexponential distribution: exponential with mean `mean1` with probability `p`, otherwise
    /// with mean `mean2`.
    Hyperexponential {
        /// Probability of the first branch, from 0 to 1.
        p: f64,
        /// Mean duration of the first branch.
        mean1: Duration,
        /// Mean duration of the second branch.
        mean2: Duration,
    },
}

/// Adds the short form of `fixed` to the schema of [`Distribution`].
#[cfg(feature = "schema")]
fn allow_plain_duration(schema: &mut schemars::Schema) {
    let duration =
        schema.pointer("/oneOf/0/properties/fixed").cloned().expect("fixed is the first variant");
    schema
        .get_mut("oneOf")
        .and_then(|forms| forms.as_array_mut())
        .expect("an enum lists its forms")
        .push(duration);
}

impl Arrivals {
    /// Returns the key of this variant in a scenario file.
    pub fn kind(&self) -> &'static str {
        match self {
            Self::Poisson { .. } => "poisson",
            Self::Deterministic { .. } => "deterministic",
            Self::Uniform { .. } => "uniform",
            Self::Bursty { .. } => "bursty",
            Self::Diurnal { .. } => "diurnal",
            Self::Table(_) => "table",
        }
    }
}

impl Distribution {
    /// Returns the key of this variant in a scenario file.
    pub fn kind(&self) -> &'static str {
        match self {
            Self::Fixed(_) => "fixed",
            Self::Exponential { .. } => "exponential",
            Self::Uniform { .. } => "uniform",
            Self::Lognormal { .. } => "lognormal",
            Self::Pareto { .. } => "pareto",
            Self::Hyperexponential { .. } => "hyperexponential",
        }
    }
}

fn is_zero(n: &f64) -> bool {
    *n == 0.0
}
