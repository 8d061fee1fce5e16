//! Health checks, failure injection and restart policies of containers.

use super::{is_default, is_one};
use crate::Distribution;
use serde::{Deserialize, Serialize};
use switchyard_base::clock::Duration;

/// Health check (probe), which a node runs periodically on a container.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Health {
    /// Interval from the answer or timeout of one check to the next check. Default 30 s.
    pub interval: Duration,
    /// Timeout of one check. Default 30 s.
    pub timeout: Duration,
    /// Failure threshold: the number of consecutive failed checks that make the container
    /// unhealthy. Default 3.
    pub retries: u32,
    /// Grace period after the start, in which failed checks do not count until one has passed.
    /// Default 0 s.
    pub start_period: Duration,
    // `startup` and `liveness` are the service's startup and liveness probes, which also have this
    // type.
    /// Initial delay: the time from the start, or from passing `startup`, to the first check.
    /// Default: one check interval.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub delay: Option<Duration>,
    /// Interval between checks during `start_period`, until one has passed. Default: `interval`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub start_interval: Option<Duration>,
    /// Success threshold: the number of consecutive checks that must pass. Default 1.
    #[serde(skip_serializing_if = "is_one")]
    pub successes: u32,
    /// Action on an unhealthy container; `startup` and `liveness` allow only `restart`. Default
    /// `restart`.
    #[serde(skip_serializing_if = "is_default")]
    pub unhealthy: Unhealthy,
}

/// Action on an unhealthy container.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Unhealthy {
    /// Stops the container; the service's `restart` policy then applies.
    #[default]
    Restart,
    /// Marks the container as not ready until a check passes, and leaves it running.
    Mark,
}

/// Failure injection for containers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Fails {
    /// Distribution of the time from each start of a container to its failure.
    pub after: Distribution,
    /// Failure mode. Default `exit`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub how: Failure,
    /// Maximum number of failures per container. Default: no limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub times: Option<u32>,
}

/// Failure mode of a container.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Failure {
    /// The container exits with an error.
    #[default]
    Exit,
    /// The container keeps running but stops serving, which only a health check detects.
    Hang,
}

/// Restart policy and backoff for a container that exits or fails its checks. The delay doubles
/// with each consecutive failure.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Restart {
    /// Restart policy. Default: `always`, or `on_failure` for a job.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub policy: Option<RestartPolicy>,
    /// Delay before the first restart; if it is set, `backoff` is the delay before the second.
    /// Default: `backoff`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub first: Option<Duration>,
    /// Initial backoff: the delay before the first restart. Default 10 s.
    pub backoff: Duration,
    /// Maximum backoff. Default 300 s.
    pub max: Duration,
    /// Running time after which the backoff is reset. Default 600 s.
    pub reset: Duration,
    /// Maximum number of restarts of a container. Default: no limit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub retries: Option<u32>,
}

/// Restart policy of a container.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum RestartPolicy {
    /// Restarts the container however it ended.
    Always,
    /// Restarts the container after an error exit or failed checks.
    OnFailure,
    /// Never restarts the container.
    Never,
}

impl Default for Health {
    fn default() -> Self {
        let thirty_seconds = Duration::from_secs(30);
        Self {
            interval: thirty_seconds,
            timeout: thirty_seconds,
            retries: 3,
            start_period: Duration::ZERO,
            delay: None,
            start_interval: None,
            successes: 1,
            unhealthy: Unhealthy::Restart,
        }
    }
}

impl Default for Restart {
    fn default() -> Self {
        Self {
            policy: None,
            first: None,
            backoff: Duration::from_secs(10),
            max: Duration::from_secs(300),
            reset: Duration::from_secs(600),
            retries: None,
        }
    }
}

impl Restart {
    /// Returns the restart delay after `failures` consecutive failures, counted from 1. The
    /// sequence is `first` if it is set, then `backoff`, which doubles each time up to `max`.
    pub fn delay(&self, failures: u32) -> Duration {
        let doublings = match self.first {
            Some(first) if failures <= 1 => return first,
            Some(_) => failures - 2,
            None => failures.saturating_sub(1),
        };
        // Cap the shift so that the result fits in 128 bits.
        let doublings = doublings.min(63);
        let delay = u128::from(self.backoff.0) << doublings;
        Duration(delay.min(self.max.0.into()) as u64)
    }
}
