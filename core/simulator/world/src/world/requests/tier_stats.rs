//! The measurements of requests, from which the metrics of classes and of clients are computed.

use crate::stats::{Distribution, Gauge, checked_ratio};
use crate::view::{CallCounts, FailureCount};
use crate::world::setup::Setup;
use switchyard_base::clock::{Duration, MICROS_PER_SECOND, Time};
use switchyard_base::failure::Failure;
use switchyard_base::ids::Seq;

/// The measurements of the requests of one source.
#[derive(Clone, Default)]
pub(super) struct TierStats {
    pub outcomes: Outcomes,
    pub warm_up: WarmUpCounts,
    /// The counts of calls, without `in_flight`, which is read from the network on demand.
    pub calls: CallCounts,
    pub hits: u64,
    pub misses: u64,
    /// The connections in use, integrated from the end of the warm-up.
    pub connections: Gauge,
    pub connection_waits: Distribution,
}

/// The numbers of requests and attempts that began during the warm-up, or 0 until it has ended.
#[derive(Clone, Copy, Default)]
pub(super) struct WarmUpCounts {
    pub requests: u64,
    pub attempts: u64,
}

/// The outcomes of ended requests. A request is measured if it began after the warm-up.
#[derive(Clone, Default)]
pub(super) struct Outcomes {
    /// The latencies of the measured requests that were answered.
    pub latencies: Distribution,
    /// The number of answers after the warm-up to requests that began during it.
    carried_over_answers: u64,
    pub measured_failures: u64,
    measured_degraded: u64,
    pub degraded: u64,
    /// The reasons that have occurred, in the order of [`Failure::ALL`].
    pub failures: Vec<FailureCount>,
}

impl TierStats {
    pub fn record_lookup(&mut self, is_hit: bool, now: Time, setup: &Setup) {
        if now >= setup.warm_up_end {
            self.hits += u64::from(is_hit);
            self.misses += u64::from(!is_hit);
        }
    }

    /// Records that a call got its connection at `now`.
    pub fn record_connection_wait(&mut self, wait: Duration, now: Time, setup: &Setup) {
        if now >= setup.warm_up_end {
            self.connection_waits.record(wait);
        }
    }

    /// Changes the number of connections in use by `delta`.
    pub fn change_connections(&mut self, delta: i32, now: Time, setup: &Setup) {
        let count = self.connections.count.saturating_add_signed(delta);
        self.connections.set(now.max(setup.warm_up_end), count);
    }

    /// Adds the measurements of another source of the same class.
    pub fn merge(&mut self, other: &Self) {
        self.outcomes.merge(&other.outcomes);
        self.warm_up.requests += other.warm_up.requests;
        self.warm_up.attempts += other.warm_up.attempts;
        self.calls.sent += other.calls.sent;
        self.calls.received += other.calls.received;
        self.calls.lost += other.calls.lost;
        self.hits += other.hits;
        self.misses += other.misses;
        self.connections.merge(&other.connections);
        self.connection_waits.merge(&other.connection_waits);
    }

    /// Returns the approximate size of a clone in bytes.
    pub fn size_bytes(&self) -> usize {
        size_of::<Self>()
            + self.outcomes.latencies.size_bytes()
            + self.connection_waits.size_bytes()
    }
}

impl WarmUpCounts {
    /// Returns the attempts per request after the warm-up, given the totals of the run. If clients
    /// only retry older requests, they count as one request, so that the retries still show.
    pub fn amplification(self, requests: u64, attempts: u64) -> f64 {
        (attempts - self.attempts) as f64 / (requests - self.requests).max(1) as f64
    }
}

impl Outcomes {
    /// Records the end of a request, which `event` reported. `outcome` holds whether its answer is
    /// degraded, or the reason for its failure.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub fn record(
        &mut self,
        began: Time,
        now: Time,
        outcome: Result<bool, Failure>,
        event: Option<Seq>,
        setup: &Setup,
    ) {
        let is_measured = began >= setup.warm_up_end;
        match outcome {
            Ok(is_degraded) => {
                self.degraded += u64::from(is_degraded);
                if is_measured {
                    self.measured_degraded += u64::from(is_degraded);
                    self.latencies.record(now.since(began));
                } else if now > setup.warm_up_end {
                    self.carried_over_answers += 1;
                }
            }
            Err(reason) => {
                self.measured_failures += u64::from(is_measured);
                self.add_failures(FailureCount { reason, requests: 1, last: event });
            }
        }
    }

    /// Returns the number of answers per second since the end of the warm-up.
    pub fn goodput(&self, now: Time, setup: &Setup) -> f64 {
        let answers = self.latencies.count() + self.carried_over_answers;
        checked_ratio(answers * MICROS_PER_SECOND, now.since(setup.warm_up_end).0).unwrap_or(0.0)
    }

    pub fn error_rate(&self) -> Option<f64> {
        checked_ratio(self.measured_failures, self.measured_failures + self.latencies.count())
    }

    pub fn degraded_share(&self) -> Option<f64> {
        checked_ratio(self.measured_degraded, self.latencies.count())
    }

    fn merge(&mut self, other: &Self) {
        self.latencies.merge(&other.latencies);
        self.carried_over_answers += other.carried_over_answers;
        self.measured_failures += other.measured_failures;
        self.measured_degraded += other.measured_degraded;
        self.degraded += other.degraded;
        for count in &other.failures {
            self.add_failures(*count);
        }
    }

    #[inline(never)]
    fn add_failures(&mut self, added: FailureCount) {
        let index = self.failures.iter().take_while(|count| count.reason < added.reason).count();
        match self.failures.get_mut(index).filter(|count| count.reason == added.reason) {
            Some(count) => {
                count.requests += added.requests;
                count.last = count.last.max(added.last);
            }
            None => self.failures.insert(index, added),
        }
    }
}
