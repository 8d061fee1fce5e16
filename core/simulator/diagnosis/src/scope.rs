//! The part of a system that can hold up the requests of a goal.
//!
//! The endpoints of a tier share their edges, but a request waits only for its own calls. The calls
//! of another endpoint matter once its requests have taken the threads or connections.

use crate::demand::Period;
use crate::goal::Goal;
use switchyard_world::system::FailureCounts;

/// Whether each endpoint and each edge can hold up the requests of a goal.
pub struct Scope {
    endpoints: Vec<bool>,
    pub edges: Vec<bool>,
}

impl Period<'_> {
    /// Returns the scope of `goal`, which is everything unless the goal is about a class.
    pub fn scope(&self, goal: &Goal) -> Scope {
        let topology = self.topology;
        let is_total = goal.tier(topology).is_none();
        let mut scope = Scope {
            endpoints: vec![is_total; topology.endpoints.len()],
            edges: (0..topology.edges.len())
                .map(|edge| is_total || goal.covers(topology, edge))
                .collect(),
        };

        let mut pending = goal.endpoints(topology);
        while let Some(index) = pending.pop() {
            if std::mem::replace(&mut scope.endpoints[index], true) {
                continue;
            }
            let endpoint = &topology.endpoints[index];
            for (call, edge) in endpoint.calls.iter().filter(|(call, _)| !call.is_async) {
                scope.edges[*edge] = true;
                pending.push(call.callee);
            }

            let is_pool_full =
                |edge: usize| self.window.edges[edge].pool.is_some_and(|pool| pool.waiting > 0);
            if self.is_out_of_threads(endpoint.tier)
                || topology
                    .edges_to(endpoint.tier)
                    .any(|it| scope.edges[it.0] && is_pool_full(it.0))
            {
                pending.extend(&topology.tiers[endpoint.tier].endpoints);
            }
        }
        scope
    }

    /// Returns the failed tries on `edge` and the number of all tries. If only some endpoints of
    /// its tier are in `scope`, the tries are those of these endpoints.
    pub fn tries_in(&self, scope: &Scope, edge: usize) -> (FailureCounts, u64) {
        let measured = &self.window.edges[edge];
        let endpoints = &self.topology.tiers[self.topology.edges[edge].to].endpoints;
        if endpoints.iter().all(|index| scope.endpoints[*index]) {
            return (measured.failed_tries, measured.tries());
        }

        let mut failed = FailureCounts::default();
        let mut answered = 0;
        for &index in endpoints.iter().filter(|index| scope.endpoints[**index]) {
            failed.add_all(&self.window.endpoints[index].failed_tries);
            answered += self.window.endpoints[index].answered;
        }
        (failed, answered + failed.total())
    }
}
