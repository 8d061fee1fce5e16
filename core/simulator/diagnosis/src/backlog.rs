//! Recognises a backlog that grows without bound, whatever the goals are.

use crate::demand::{Period, index_of_max};
use crate::goal::{Goal, GoalKind, IMPLIED_SLOWDOWN};
use crate::trigger::SIGNIFICANCE;
use switchyard_base::failure::Failure;
use switchyard_world::system::TierWindow;

/// The number of windows in which a backlog must not have shrunk.
const RECENT_WINDOWS: usize = 4;
/// The age in seconds from which a backlog may count as lasting.
const AGE_MIN: f64 = 1.0;

impl Period<'_> {
    /// Returns the tier with the oldest of the backlogs that keep growing.
    pub fn growing_backlog(&self) -> Option<usize> {
        index_of_max(self.window.tiers.len(), &|tier| {
            let age = self.window.tiers[tier].backlog_age.as_secs_f64();
            if age > 0.0 && self.is_growing(tier, |measured| measured.backlog) { age } else { 0.0 }
        })
    }

    /// Returns a goal that the growing backlog of `tier` has missed since it began to last.
    pub fn backlog_goal(&self, tier: usize) -> Goal {
        Goal {
            metric: format!("layers.{}.backlog.age", self.tier_name(tier)),
            kind: GoalKind::BacklogAge,
            max: AGE_MIN.min(self.window.tiers[tier].backlog_age.as_secs_f64() / 2.0),
        }
    }

    /// Returns the tier that has a backlog and has lately been given more work than it can do.
    pub fn overloaded_tier(&self) -> Option<usize> {
        let recent = self.range.end.saturating_sub(RECENT_WINDOWS)..self.range.end;
        let recent = Period::new(self.history, recent);
        index_of_max(self.window.tiers.len(), &|tier| {
            let pressure = self.cpu_pressure(tier).min(recent.cpu_pressure(tier));
            let measured = &self.window.tiers[tier];
            let has_waiting = measured.backlog > 0 || measured.total.awaiting_core > 0;
            if has_waiting { pressure - 1.0 } else { 0.0 }
        })
    }

    /// Returns whether ever more requests share the cores of an overloaded tier. They have threads,
    /// so they are in no backlog.
    pub fn has_growing_overload(&self) -> bool {
        let waiting = |measured: &TierWindow| u64::from(measured.total.awaiting_core);
        self.overloaded_tier().is_some_and(|tier| self.is_growing(tier, waiting))
    }

    /// Returns whether the number of requests that are `waiting` at `tier` keeps growing.
    fn is_growing(&self, tier: usize, waiting: fn(&TierWindow) -> u64) -> bool {
        let windows = &self.history.windows[..self.range.end];
        let end = windows.len();
        // These closures take the number of windows that have ended, so 0 is the start of the run.
        let backlog = |count: usize| {
            count.checked_sub(1).map_or(0.0, |last| waiting(&windows[last].tiers[tier]) as f64)
        };
        let deviation = |count: usize| {
            let mut requests = 0;
            for window in &windows[count..] {
                for (edge, _) in self.topology.edges_to(tier) {
                    requests += window.edges[edge].requests;
                }
            }
            (requests as f64).sqrt()
        };

        // A backlog is a random walk, so its changes are measured in deviations of the arrivals.
        let length = backlog(end);
        let empty = (0..end).rfind(|&count| backlog(count) == 0.0).unwrap_or(0);
        let recent = end.saturating_sub(RECENT_WINDOWS).max(empty);
        let middle = usize::midpoint(empty, end);
        let is_growing = length > backlog(middle) + deviation(middle) / 2.0;
        let is_shrinking =
            (recent..end).any(|count| length < backlog(count) - 2.0 * deviation(count));

        let age = self.window.tiers[tier].backlog_age.as_secs_f64();
        let normal_time = self.demand.tiers[tier].unloaded_latency();
        let is_lasting = length > SIGNIFICANCE * deviation(empty)
            || age > AGE_MIN.max(IMPLIED_SLOWDOWN * normal_time);
        is_growing && !is_shrinking && is_lasting && !self.is_bounded_by_clients(tier)
    }

    /// Returns whether `tier` gets only requests for which the clients of a closed loop wait. A
    /// timeout or an asynchronous call leaves work behind while its client goes on.
    fn is_bounded_by_clients(&self, tier: usize) -> bool {
        let mut is_unbounded = vec![false; self.topology.endpoints.len()];
        for &index in &self.topology.call_order {
            let endpoint = &self.topology.endpoints[index];
            let failed = &self.window.endpoints[index].failed_tries;
            is_unbounded[index] |= endpoint.client_edge.is_some() && !endpoint.is_closed_loop
                || failed.count(Failure::Timeout) + failed.count(Failure::Deadline) > 0;
            for (call, _) in &endpoint.calls {
                is_unbounded[call.callee] |= is_unbounded[index] || call.is_async;
            }
        }
        !self.topology.tiers[tier].endpoints.iter().any(|index| is_unbounded[*index])
    }
}
