//! Client-side metrics.

use super::Resilience;
use super::callers::{Caller, ClientGroup, ClientId};
use super::outage::Outages;
use super::requests::{Request, RequestSpec};
use crate::stats::{ClassStats, TrendBuilder};
use crate::view::{ClientFigures, ClientView, FailureCount, LayerFigures, SHOWN};
use crate::world::World;
use switchyard_base::clock::{Duration, SECOND, Time};
use switchyard_base::failure::Failure;
use switchyard_base::ids::Seq;

/// The lines of [`ClientFigures::trend`].
pub(super) enum TrendLine {
    Requests,
    Attempts,
    Served,
    Answered,
}

/// Counts of the outermost requests, which only grow.
#[derive(Clone, Copy, Default)]
pub(super) struct Counters {
    pub requests: u64,
    pub attempts: u64,
    pub answered: u64,
    pub failed: u64,
    /// The sum over the answered ones.
    pub latency: Duration,
}

#[derive(Clone)]
pub(super) struct ClientTally {
    pub counters: Counters,
    pub wasted: Duration,
    useful: Duration,
    /// Of the requests that began after the warm-up: the answered ones, and the number of the failed ones.
    latencies: ClassStats,
    unanswered: u64,
    failures: [FailureCount; Failure::ALL.len()],
    trend: TrendBuilder,
    pub outages: Outages,
}

impl Default for ClientTally {
    fn default() -> Self {
        Self {
            counters: Counters::default(),
            wasted: Duration::ZERO,
            useful: Duration::ZERO,
            latencies: ClassStats::default(),
            unanswered: 0,
            failures: Failure::ALL.map(|(reason, _)| FailureCount { reason, requests: 0, last: None }),
            trend: TrendBuilder::new(4, Duration::from_millis(500), |a, b| a + b),
            outages: Outages::default(),
        }
    }
}

impl ClientTally {
    pub fn count(&mut self, now: Time, line: TrendLine) {
        self.trend.add(now, line as usize, 1.0);
    }

    /// An outermost request has ended, with the work on its answer or the reason of its failure.
    pub fn record_end(&mut self, now: Time, latency: Duration, outcome: Result<Duration, Failure>, told: Option<Seq>) {
        match outcome {
            Ok(work) => {
                self.counters.answered += 1;
                self.outages.answered += 1;
                self.counters.latency += latency;
                self.useful += work;
                self.count(now, TrendLine::Answered);
            }
            Err(reason) => {
                self.counters.failed += 1;
                self.outages.failed += 1;
                let count = &mut self.failures[reason as usize];
                count.requests += 1;
                count.last = told;
            }
        }
    }

    /// `None` for a request that has failed.
    pub fn record_latency(&mut self, latency: Option<Duration>) {
        match latency {
            Some(latency) => self.latencies.record_latency(latency),
            None => self.unanswered += 1,
        }
    }
}

impl World {
    /// A statistic of the latency of answered requests.
    pub(in crate::world) fn answered_latency(&self, statistic: &str) -> Option<f64> {
        self.resilience.as_ref()?.tally.latencies.latency(statistic, 0)
    }

    /// The same of all requests: a failed one took for ever, and an open one as long as it has waited so far.
    pub(in crate::world) fn request_latency(&self, statistic: &str) -> Option<f64> {
        let state = self.resilience.as_ref()?;
        let mut latencies = state.tally.latencies.clone();
        let open = state.requests.values().filter(|request| self.is_measured(request));
        open.for_each(|request| latencies.record_latency(self.now.since(request.began)));
        latencies.latency(statistic, state.tally.unanswered)
    }

    /// Returns whether `request` counts in the clients' statistics: it is not a call, and began after the warm-up.
    pub(super) fn is_measured(&self, request: &Request) -> bool {
        request.spec.parent.is_none() && request.began >= self.setup.warm_up_end
    }

    pub(super) fn client_metrics(&self, state: &Resilience) -> ClientFigures {
        let tally = &state.tally;
        let Counters { requests, attempts, answered, failed, .. } = tally.counters;
        let (outages, newly_stalled) = self.outages_until(state, self.now);
        let successes = tally.latencies.tasks();
        let ended = successes + tally.unanswered;
        let judged = ended + self.count_unserved(state, ended, &newly_stalled);
        // Clients that have hung since the warm-up have begun no request that could be judged.
        let success = if judged == 0 && outages.stalled > 0 { 0.0 } else { 1.0 - ratio(judged - successes, judged) };
        let layer = |&ClientGroup { figures, .. }: &ClientGroup| LayerFigures {
            amplification: ratio(figures.attempts, figures.requests),
            ..figures
        };
        let client = |caller: &Caller| ClientView {
            limit: caller.guards.iter().filter_map(|guard| guard.1.limit()).min(),
            ..caller.view
        };
        ClientFigures {
            requests,
            answered,
            failed,
            attempts,
            goodput: ratio(successes * SECOND, self.now.since(self.setup.warm_up_end).0),
            success,
            amplification: ratio(attempts, requests),
            wasted: ratio(tally.wasted.0, (tally.wasted + tally.useful).0),
            latency: tally.latencies.summary().turnaround,
            outage: outages.seconds as f64,
            calm: self.now.since(outages.healthy_since).as_secs_f64(),
            failures: tally.failures.into_iter().filter(|count| count.requests > 0).collect(),
            layers: state.client_groups.iter().map(layer).collect(),
            each: state.client_groups.iter().flat_map(|group| group.clients.iter().take(SHOWN)).map(client).collect(),
            trend: tally.trend.until(self.now),
            abandoned: state.attempts.iter().filter(|(_, attempt)| !attempt.awaited).map(|(task, _)| task).collect(),
        }
    }
}

impl Resilience {
    pub(super) fn count_request(&mut self, order: &RequestSpec, now: Time) {
        self.group(order.client).figures.requests += 1;
        self.caller(order.client).view.open += 1;
        if order.parent.is_none() {
            self.tally.counters.requests += 1;
            self.tally.count(now, TrendLine::Requests);
        }
    }

    pub(super) fn count_attempt(&mut self, order: &RequestSpec, now: Time) {
        self.group(order.client).figures.attempts += 1;
        if order.parent.is_none() {
            self.tally.counters.attempts += 1;
            self.tally.count(now, TrendLine::Attempts);
        }
    }

    pub(super) fn count_end(&mut self, who: ClientId, retrying: bool, answered: bool) {
        let figures = &mut self.group(who).figures;
        figures.answered += u64::from(answered);
        figures.failed += u64::from(!answered);
        figures.retrying -= u64::from(retrying);
        let view = &mut self.caller(who).view;
        view.open -= 1;
        view.retrying -= u32::from(retrying);
        view.gave_up = !answered;
    }
}

/// Zero of nothing.
pub(super) fn ratio(part: u64, whole: u64) -> f64 {
    if whole == 0 { 0.0 } else { part as f64 / whole as f64 }
}
