//! Smooth weighted round robin: turns in proportion to the weights, spread out evenly.
//!
//! nginx, `ngx_http_upstream_round_robin`. Every node has a credit, at first 0. For each pick,
//! every node that can be chosen gains its weight; the largest credit is chosen, ties go to the
//! lowest index, and pays the sum of the weights that were handed out. Weights 5, 1, 1 give a a b a
//! c a a. Nodes that cannot be chosen take no part: their credit stays as it is until they come
//! back. nginx's lowering of a weight after errors is left out: a node that fails here cannot be
//! chosen.

use super::{Balancer, Context, NodeState, Request};
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "smooth_weighted_round_robin",
    name: "Smooth weighted round robin",
    summary: "Gives nodes turns in proportion to their weights, evenly interleaved: considers their size, not their load.",
    source: "nginx 1.22: ngx_http_upstream_round_robin",
    measure: ScoreUnit::Count, // The unit of the scores that explain a choice.
    params: &[],
    build: |_| Box::<SmoothWeightedRoundRobin>::default(),
};

#[derive(Clone, Default)]
struct SmoothWeightedRoundRobin {
    round_robin: RoundRobinState,
}

/// The state of a smooth weighted round robin: one credit per node. Other balancers use it to break
/// ties.
#[derive(Clone, Default)]
pub(super) struct RoundRobinState {
    /// Invariant: the credits of nodes that always took part together sum to 0 between picks.
    pub(super) credits: Vec<i64>,
}

impl RoundRobinState {
    /// Picks one of the nodes for which `takes_part` holds, and passes each compared credit to
    /// `record_credit`.
    pub(super) fn pick(
        &mut self,
        nodes: &[NodeState],
        takes_part: impl Fn(&NodeState) -> bool,
        mut record_credit: impl FnMut(NodeId, i64),
    ) -> Option<NodeId> {
        if self.credits.len() < nodes.len() {
            self.credits.resize(nodes.len(), 0);
        }
        let mut total = 0;
        let mut best: Option<usize> = None;
        for (index, node) in nodes.iter().enumerate().filter(|(_, node)| takes_part(node)) {
            let weight = i64::from(node.weight);
            total += weight;
            self.credits[index] += weight;
            record_credit(node.id, self.credits[index]);
            if best.is_none_or(|best| self.credits[index] > self.credits[best]) {
                best = Some(index);
            }
        }
        let best = best?;
        self.credits[best] -= total;
        Some(nodes[best].id)
    }
}

impl Balancer for SmoothWeightedRoundRobin {
    fn pick(
        &mut self,
        cx: &mut Context,
        _request: &Request,
        nodes: &[NodeState],
    ) -> Option<NodeId> {
        self.round_robin.pick(
            nodes,
            |node| node.eligible,
            |node, credit| cx.record_candidate(node, credit),
        )
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use crate::balance::test_driver::{BalancerDriver, nodes_with_weights};

    #[test]
    fn turns_are_spread_as_nginx_spreads_them() {
        for (weights, cycle) in
            [(&[5, 1, 1][..], "aabacaa"), (&[1, 1, 1], "abc"), (&[4, 2, 1], "abacaba")]
        {
            let mut driver = BalancerDriver::new("smooth_weighted_round_robin");
            let nodes = nodes_with_weights(weights);
            assert_eq!(driver.pick_names(&nodes, 2 * cycle.len()), cycle.repeat(2));
        }
    }

    #[test]
    fn ineligible_node_is_skipped_and_new_node_starts_with_zero_credit() {
        let mut driver = BalancerDriver::new("smooth_weighted_round_robin");
        let mut nodes = nodes_with_weights(&[1, 1, 1]);
        assert_eq!(driver.pick_names(&nodes, 1), "a");
        nodes[1].eligible = false;
        assert_eq!(driver.pick_names(&nodes, 4), "ccac");
        nodes[1].eligible = true;
        nodes.extend(nodes_with_weights(&[1, 1, 1, 3]).split_off(3));
        assert_eq!(driver.pick_names(&nodes, 6), "dbadcd");
    }
}
