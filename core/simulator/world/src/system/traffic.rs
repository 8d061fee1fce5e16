//! The requests of one window: at the clients, on each edge, and at each endpoint.

use crate::stats::{Distribution, checked_ratio};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::failure::Failure;
use switchyard_base::ids::RequestId;
use switchyard_policies::guard::Circuit;

/// The outermost requests of one window.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct ClientWindow {
    /// The number of requests that began.
    pub requests: u64,
    /// The number of requests that were answered.
    pub answered: u64,
    /// The number of requests that failed.
    pub failed: u64,
    /// The number of answers for which an optional call failed.
    pub degraded: u64,
    /// The number of requests that have not ended.
    pub open: u64,
    /// The age of the oldest open request.
    pub oldest_open: Duration,
    /// The request with the median latency, among those that were answered or failed.
    pub median: Option<RequestSample>,
    /// The request at the 99th percentile of latency, among those that were answered or failed.
    pub p99: Option<RequestSample>,
    /// The failed request with the median latency.
    pub median_failed: Option<RequestSample>,
    /// The latencies of the answered requests.
    pub(crate) latencies: Distribution,
}

/// One request that has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RequestSample {
    /// The ID with which to ask for spans, or `None` for a task without a waiting client.
    pub id: Option<RequestId>,
    /// The start time.
    pub began: Time,
    /// The time until the answer or the failure.
    pub latency: Duration,
    /// The reason why the request failed.
    pub failure: Option<Failure>,
}

/// The requests to one endpoint in one window.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct EndpointWindow {
    /// The number of requests that clients began.
    pub client_requests: u64,
    /// The number of requests that clients and other tiers began, without retries.
    pub requests: u64,
    /// The number of cache hits.
    pub hits: u64,
    /// The number of cache misses.
    pub misses: u64,
    /// The number of requests that were answered.
    pub answered: u64,
    /// The number of answers for which an optional call failed.
    pub degraded: u64,
    /// The total latency of the requests that were answered.
    pub answered_latency: Duration,
    /// The number of requests that failed for good.
    pub failed: u64,
    /// The tries that failed or that a guard refused, whether or not a retry followed.
    pub failed_tries: FailureCounts,
    /// The timeouts among `failed_tries` in which a client's `patience` ended before the start.
    pub withdrawn_tries: u64,
}

/// The cache lookups that one call in the list of an endpoint made in one window.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct LookupWindow {
    /// The number of hits.
    pub hits: u64,
    /// The number of misses. An optional call that fails counts as one.
    pub misses: u64,
}

/// The traffic on one edge in one window. Each request that begins, or was open at the start, is
/// answered, fails or stays open.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct EdgeWindow {
    /// The number of requests that began, including those that a guard refused to send.
    pub requests: u64,
    /// The number of retries and hedged copies.
    pub retries: u64,
    /// The number of requests that were answered.
    pub answered: u64,
    /// The requests that failed for good.
    pub failed: FailureCounts,
    /// The tries that failed or that a guard refused, whether or not a retry followed.
    pub failed_tries: FailureCounts,
    /// The number of requests that have not ended.
    pub open: u64,
    /// The number of open requests that a guard holds back or an admission rule delays.
    pub held: u64,
    /// The mean number of open requests.
    pub mean_open: f64,
    /// The total latency of the requests that ended.
    pub total_latency: Duration,
    /// The callers' connection pools.
    pub pool: Option<PoolWindow>,
    /// The state of the most restrictive circuit breaker.
    pub circuit: Option<Circuit>,
}

/// The connection pools of one edge, summed over the calling replicas.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct PoolWindow {
    /// The number of connections that the callers can use.
    pub size: u64,
    /// The number of connections in use.
    pub in_use: u64,
    /// The number of tries that wait for a connection.
    pub waiting: u64,
    /// The total length of the waits that ended.
    pub total_wait: Duration,
}

/// The number of failures for each reason.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FailureCounts([u64; Failure::ALL.len()]);

impl ClientWindow {
    /// Returns the share of failures among the requests that ended.
    pub fn error_rate(&self) -> Option<f64> {
        checked_ratio(self.failed, self.answered + self.failed)
    }

    /// Returns the share of the ended requests that were answered within `bound`.
    pub fn share_within(&self, bound: Duration) -> Option<f64> {
        self.latencies.share_within(bound, self.failed)
    }

    /// Returns the mean latency of the answered requests.
    pub fn mean_latency(&self) -> Option<Duration> {
        Duration::from_secs_f64(self.latencies.statistic("mean", 0)?)
    }

    /// Returns the 99th percentile of the latency of the answered requests.
    pub fn answered_p99(&self) -> Option<Duration> {
        Duration::from_secs_f64(self.latencies.statistic("p99", 0)?)
    }

    /// Returns the percentile `name`, such as `p95`, of the latency. A failed request counts as
    /// infinitely slow, as it does in a goal, so a percentile that lies among them is `None`.
    pub fn latency_percentile(&self, name: &str) -> Option<Duration> {
        let seconds = self.latencies.statistic(name, self.failed)?;
        if seconds.is_finite() { Duration::from_secs_f64(seconds) } else { None }
    }

    pub(super) fn prepend(&mut self, earlier: &Self) {
        if earlier.answered + earlier.failed > self.answered + self.failed {
            self.median = earlier.median;
        }
        if earlier.failed > self.failed {
            self.median_failed = earlier.median_failed;
        }
        if earlier.p99.map(|sample| sample.latency) > self.p99.map(|sample| sample.latency) {
            self.p99 = earlier.p99;
        }
        self.requests += earlier.requests;
        self.answered += earlier.answered;
        self.failed += earlier.failed;
        self.degraded += earlier.degraded;
        self.latencies.merge(&earlier.latencies);
    }
}

impl EndpointWindow {
    pub(super) fn prepend(&mut self, earlier: &Self) {
        self.client_requests += earlier.client_requests;
        self.requests += earlier.requests;
        self.hits += earlier.hits;
        self.misses += earlier.misses;
        self.answered += earlier.answered;
        self.degraded += earlier.degraded;
        self.answered_latency += earlier.answered_latency;
        self.failed += earlier.failed;
        self.failed_tries.add_all(&earlier.failed_tries);
        self.withdrawn_tries += earlier.withdrawn_tries;
    }
}

impl EdgeWindow {
    /// Returns the number of first tries and retries.
    pub fn tries(&self) -> u64 {
        self.requests + self.retries
    }

    /// Returns the mean latency of the ended requests, with retries and waits for a connection.
    pub fn mean_latency(&self) -> Option<Duration> {
        self.total_latency.0.checked_div(self.answered + self.failed.total()).map(Duration)
    }

    /// Adds an `earlier` window, which makes up the share `weight` of the combined length.
    pub(super) fn prepend(&mut self, earlier: &Self, weight: f64) {
        self.requests += earlier.requests;
        self.retries += earlier.retries;
        self.answered += earlier.answered;
        self.failed.add_all(&earlier.failed);
        self.failed_tries.add_all(&earlier.failed_tries);
        self.mean_open += (earlier.mean_open - self.mean_open) * weight;
        self.total_latency += earlier.total_latency;
        if let Some((pool, earlier)) = self.pool.as_mut().zip(earlier.pool) {
            pool.total_wait += earlier.total_wait;
        }
    }
}

impl FailureCounts {
    /// Returns the number of all failures.
    pub fn total(&self) -> u64 {
        self.0.iter().sum()
    }

    /// Returns the number of failures for `reason`.
    pub fn count(&self, reason: Failure) -> u64 {
        self.0[reason as usize]
    }

    /// Returns the most frequent reason, if anything failed.
    pub fn most_common(&self) -> Option<Failure> {
        let reasons = Failure::ALL.iter().map(|(reason, _)| *reason);
        reasons.max_by_key(|reason| self.count(*reason)).filter(|reason| self.count(*reason) > 0)
    }

    /// Adds the failures of `other`.
    pub fn add_all(&mut self, other: &Self) {
        for (count, other) in self.0.iter_mut().zip(other.0) {
            *count += other;
        }
    }

    pub(crate) fn add(&mut self, reason: Failure, count: u64) {
        self.0[reason as usize] += count;
    }
}
