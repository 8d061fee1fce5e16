//! Finds the work that makes requests miss a latency goal although nothing waits.

use crate::bottleneck::{Bottleneck, Limit};
use crate::demand::{Period, index_of_max, ratio};
use crate::goal::{Goal, GoalKind};
use crate::timing::stages;

/// The calls by which a request reaches an endpoint.
#[derive(Clone, Default)]
struct Visits {
    /// The share of the requests that get there by `path`.
    share: f64,
    /// The number of times that the endpoint's work adds to the latency.
    count: f64,
    /// The edges of the most frequent way there.
    path: Vec<usize>,
}

impl Period<'_> {
    /// Returns the endpoint whose work adds the most to the latency of the requests on `edge`, if
    /// they miss a latency goal without waiting.
    pub fn long_work(&self, goal: &Goal, edge: usize) -> Option<Bottleneck> {
        let GoalKind::Latency { quantile } = goal.kind else { return None };
        if self.is_goal_delayed(goal, edge) || self.is_about_failures(goal) {
            return None;
        }

        let endpoints = &self.topology.endpoints;
        let mut roots = goal.endpoints(self.topology);
        roots.retain(|root| endpoints[*root].tier == self.topology.edges[edge].to);
        let total_rate: f64 = roots.iter().map(|root| self.demand.rates[*root]).sum();
        let tail = 1.0 - quantile.unwrap_or(0.0);

        let mut longest = None;
        let mut longest_time = 0.0;
        for root in roots {
            let share = ratio(self.demand.rates[root], total_rate);
            let mut visits = vec![Visits::default(); endpoints.len()];
            visits[root] = Visits { share, count: weight(share, share, tail), path: vec![edge] };
            for &caller in &self.topology.call_order {
                self.add_visits(&mut visits, caller, tail);
            }

            for (index, Visits { count, path, .. }) in visits.into_iter().enumerate() {
                let time = count * self.demand.timing.work[index];
                if time > longest_time
                    && let Some(&edge) = path.last()
                {
                    let tier = endpoints[index].tier;
                    longest = Some(Bottleneck { path, edge, tier, limit: Limit::Work(index) });
                    longest_time = time;
                }
            }
        }
        longest
    }

    /// Passes the visits of `caller` on to the slowest call in each of its stages.
    fn add_visits(&self, visits: &mut [Visits], caller: usize, tail: f64) {
        let endpoint = &self.topology.endpoints[caller];
        let Visits { share, count, path } = visits[caller].clone();
        let probability = |position: usize| self.demand.call_shares[endpoint.first_call + position];
        let weight_of =
            |position| weight(probability(position), share * probability(position), tail);

        for stage in stages(endpoint) {
            let calls = &endpoint.calls[stage];
            let slowest = index_of_max(calls.len(), &|index| {
                let (call, _) = calls[index];
                let latency = self.demand.timing.latency(call.callee);
                if call.is_async { 0.0 } else { count * weight_of(call.position) * latency }
            });
            let Some((call, edge)) = slowest.map(|index| calls[index]) else { continue };

            let callee = &mut visits[call.callee];
            callee.count += count * weight_of(call.position);
            if share * probability(call.position) > callee.share {
                callee.share = share * probability(call.position);
                callee.path = [&path[..], &[edge]].concat();
            }
        }
    }
}

/// Returns the weight of a step that has the given `probability`. A step that a `share` of all
/// requests takes counts in full if that exceeds the `tail` which a percentile leaves out.
fn weight(probability: f64, share: f64, tail: f64) -> f64 {
    if share > tail { 1.0 } else { probability }
}
