//! Recognises requests that spend their time on a network without cuts or impairments.
//!
//! A history does not measure the network. The time in transit is what remains of a request's time
//! without its work, its calls and its wait for a connection.

use crate::bottleneck::{BUSY, Bottleneck, Limit};
use crate::demand::{Period, ratio};
use crate::scope::Scope;
use switchyard_world::system::TierWindow;

/// The share of the requests' time from which the network is to blame.
const TRANSIT_SHARE_MIN: f64 = 1.0 / 3.0;
/// The number of windows that must agree, since a queue also leaves a remainder for a while.
const SAMPLE_WINDOWS: usize = 8;

impl Period<'_> {
    /// Returns the edge at or below `root` whose requests spend the most time on the network, if
    /// the network takes much of the time of `root`.
    pub fn round_trips(&self, scope: &Scope, root: usize) -> Option<Bottleneck> {
        let mut path = vec![root];
        let mut edge = root;
        let mut tier = self.topology.edges[root].to;
        while let Some(call) = self
            .worst_call(tier, &|call| self.awaited_open(scope, call) - self.in_transit(edge))
            .filter(|call| !path.contains(call))
        {
            path.push(call);
            edge = call;
            tier = self.topology.edges[call].to;
        }

        let mut total = 0.0;
        for (index, other) in self.topology.edges.iter().enumerate() {
            if scope.edges[index] && !other.is_async && self.is_network_plain(index) {
                total += self.in_transit(index) * self.demand.edges[index].callers_per_request();
            }
        }
        let is_cause = self.is_network_plain(edge)
            && total > TRANSIT_SHARE_MIN * self.window.edges[root].mean_open;
        is_cause.then_some(Bottleneck { path, edge, tier, limit: Limit::RoundTrips })
    }

    /// Returns the mean seconds that a request on `edge` and its answer spend on the network.
    pub fn transit_time(&self, edge: usize) -> f64 {
        ratio(self.in_transit(edge), self.window.rate(self.window.edges[edge].requests))
    }

    /// Returns the mean number of open requests on `edge`, or 0 if it is not in `scope`.
    fn awaited_open(&self, scope: &Scope, edge: usize) -> f64 {
        if scope.edges[edge] { self.window.edges[edge].mean_open } else { 0.0 }
    }

    /// Returns whether the remainder on `edge` can only be the network: it is steady, and the
    /// requests are not found at the tier, as they are in a queue, at a limit or during I/O.
    fn is_network_plain(&self, edge: usize) -> bool {
        let tier = self.topology.edges[edge].to;
        let cpu = self.window.tiers[tier].total.cpu();
        // A tier with one core and exponential work has this many requests in its queue.
        let queued =
            ratio(self.demand.edges[edge].cores, self.mean_speed(tier)) * cpu / (1.0 - cpu);
        if cpu >= BUSY
            || self.window.edges[edge].retries > 0
            || self.window.edges[edge].failed_tries.total() > 0
            || self.window.tiers[tier].down_count > 0
            || self.in_transit(edge) <= 2.0 * queued
            || self.range.end < SAMPLE_WINDOWS / 2
        {
            return false;
        }

        let mut at_tier = 0.0;
        let mut in_transit = 0.0;
        for index in self.range.end.saturating_sub(SAMPLE_WINDOWS)..self.range.end {
            let period = Period::of_window(self.history, index);
            if period.window.edges[edge].requests > 0
                && period.transit_time(edge) < self.transit_time(edge) / 2.0
            {
                return false;
            }

            let load = &period.window.tiers[tier].total;
            let calls = self.topology.edges_from(Some(tier)).filter(|(_, call)| !call.is_async);
            let open_calls: u64 = calls.map(|(call, _)| period.window.edges[call].open).sum();
            let in_io = u64::from(load.awaiting_call).saturating_sub(open_calls);
            let held = period.window.edges[edge].held;
            at_tier += f64::from(load.queued + load.awaiting_core) + (in_io + held) as f64;
            in_transit += period.in_transit(edge);
        }
        at_tier < in_transit / 3.0
    }

    /// Returns the mean number of cores that a working request of `tier` asks for.
    fn cores_per_request(&self, tier: usize) -> f64 {
        let mut working = 0.0;
        for &index in &self.topology.tiers[tier].endpoints {
            let work = self.topology.endpoints[index].mean_work.as_secs_f64();
            working += self.demand.rates[index] * work;
        }
        let cores = self.demand.tiers[tier].cores;
        if cores > 0.0 { cores / working } else { 1.0 }
    }

    /// Returns the mean number of requests on `edge` that neither work nor wait for a connection
    /// or a call.
    fn in_transit(&self, edge: usize) -> f64 {
        let tier = self.topology.edges[edge].to;
        let TierWindow { total, replica_count, down_count, .. } = &self.window.tiers[tier];
        // A request that works under a limit on CPU uses fewer cores than it asks for.
        let replica_cores = ratio(total.cores, f64::from(replica_count - down_count));
        let mut at_tier = ratio(total.busy_cores, replica_cores.min(self.cores_per_request(tier)));
        for (call, _) in self.topology.edges_from(Some(tier)).filter(|(_, call)| !call.is_async) {
            at_tier += self.window.edges[call].mean_open;
        }

        let measured = &self.window.edges[edge];
        let share = ratio(self.demand.edges[edge].rate, self.demand.tiers[tier].rate);
        let wait = measured.pool.map_or(0.0, |pool| pool.total_wait.as_secs_f64());
        (measured.mean_open - share * at_tier - ratio(wait, self.window.seconds())).max(0.0)
    }
}
