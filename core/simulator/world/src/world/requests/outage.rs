//! Outages, as clients see them, in whole seconds.
//!
//! A request is *stalled* when, at the end of a second, it has been open for 1 s or more and is
//! stuck, as [`super::stalls`] defines it. It counts as a failure of that second. A request that
//! only waits for a retry counts only if nothing was answered, since retries may well hide a few
//! errors.
//!
//! A second counts as an outage when more than 10 % of its requests failed. An outage continues
//! while requests are stalled and none is answered.

use super::Requests;
use super::lifecycle::Request;
use super::stalls::{RetryTreatment, StallAnalysis};
use crate::world::World;
use switchyard_base::clock::{Duration, MICROS_PER_SECOND, Time};
use switchyard_base::ids::RequestId;

#[derive(Clone, Copy, Default)]
pub(in crate::world) struct Outages {
    /// The second in which `answered` and `failed` are counted.
    current_second: u64,
    pub answered: u64,
    pub failed: u64,
    /// Number of open requests that are marked as stalled.
    pub stalled: u64,
    /// The request ID below which every open request is either marked as stalled or a downstream
    /// call.
    first_unmarked: u32,
    /// Total number of outage seconds since the end of the warm-up.
    pub seconds: u64,
    /// The end of the last outage second.
    pub healthy_since: Time,
}

impl Outages {
    fn end_of_current(&self) -> Time {
        Time((self.current_second + 1).saturating_mul(MICROS_PER_SECOND))
    }

    /// Closes `seconds` consecutive seconds that have the same outcome. Seconds that begin before
    /// `warm_up_end` do not add to the total.
    fn close(&mut self, seconds: u64, warm_up_end: Time) {
        let was_down = self.current_second > 0
            && self.healthy_since.0 == self.current_second * MICROS_PER_SECOND;
        let outage_continues = was_down && self.stalled > 0 && self.answered == 0;
        let first_counted = self.current_second.max(warm_up_end.0.div_ceil(MICROS_PER_SECOND));
        self.current_second += seconds;
        // A second is an outage if more than 10 % of its requests failed.
        if outage_continues || self.failed * 10 > self.answered + self.failed {
            self.seconds += self.current_second.saturating_sub(first_counted);
            self.healthy_since = Time(self.current_second * MICROS_PER_SECOND);
        }
        self.answered = 0;
        self.failed = 0;
    }
}

impl World {
    /// Closes the whole seconds up to `now`, and must be called before any state changes at `now`.
    /// Returns the end of the second that contains `now`, or [`Time::NEVER`] in a run without
    /// clients.
    #[inline(never)]
    pub(in crate::world) fn update_outages(&mut self, now: Time) -> Time {
        let Some(requests) = self.extensions.requests().filter(|requests| requests.has_clients())
        else {
            return Time::NEVER;
        };

        let (mut outages, stalled) = self.outages_until(requests, now);
        let requests = self.extensions.expect_requests_mut();
        for id in stalled {
            requests.open.modify(id, |request| request.is_stalled = true);
        }
        outages.first_unmarked =
            unmarked_requests(requests).next().map_or(requests.next_request, |(id, _)| id.0);
        requests.stats.outages = outages;
        outages.end_of_current()
    }

    /// Returns the outages up to `now`, assuming that no state changes until then, and the requests
    /// that stall meanwhile.
    pub(in crate::world) fn outages_until(
        &self,
        requests: &Requests,
        now: Time,
    ) -> (Outages, Vec<RequestId>) {
        let mut outages = requests.stats.outages;
        let mut newly_stalled = Vec::new();
        if now < outages.end_of_current() {
            return (outages, newly_stalled);
        }

        let analysis = StallAnalysis::new(self, requests);
        let requests =
            analysis.may_be_stuck().then(|| unmarked_requests(requests)).into_iter().flatten();
        // With `RetryTreatment::Stuck`, a request that waits for a retry counts as stuck.
        let mut stuck = requests
            .filter(|(_, request)| analysis.is_stuck(request, RetryTreatment::Stuck))
            .peekable();

        // After 2 seconds every request is old enough to stall, so all remaining seconds have the
        // same outcome.
        for _ in 0..(now.0 / MICROS_PER_SECOND - outages.current_second).min(2) {
            while let Some((id, request)) = stuck.next_if(|(_, request)| {
                request.began + Duration::SECOND <= outages.end_of_current()
            }) {
                newly_stalled.push(id);
                outages.stalled += 1;
                outages.failed += u64::from(
                    outages.answered == 0 || analysis.is_stuck(request, RetryTreatment::NotStuck),
                );
            }
            outages.close(1, self.setup.warm_up_end);
        }
        outages.close(now.0 / MICROS_PER_SECOND - outages.current_second, self.setup.warm_up_end);
        (outages, newly_stalled)
    }
}

/// Returns the open top-level requests that are not marked as stalled, oldest first.
fn unmarked_requests(requests: &Requests) -> impl Iterator<Item = (RequestId, &Request)> {
    let later = requests.open.iter_from(RequestId(requests.stats.outages.first_unmarked));
    later.filter(|(_, request)| !request.is_stalled && !request.spec.is_call())
}
