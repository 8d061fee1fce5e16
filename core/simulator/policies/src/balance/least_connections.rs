//! Least connections: the node with the fewest unfinished tasks for its weight.
//!
//! nginx, `ngx_http_upstream_least_conn`. The ratios active / weight are compared by multiplying
//! crosswise, so without rounding. Among nodes that tie for the smallest ratio one step of the
//! smooth weighted round robin decides, with the tied nodes alone taking part; its credits (nginx's
//! current weights) are kept between picks. A single best node does not touch them. nginx's
//! lowering of a weight after errors is left out.

use super::eligible::{EligibleNodes, first_few};
use super::smooth_weighted_round_robin::RoundRobinState;
use super::tiers::{self, LoadTiers};
use super::{Balancer, Context, NodeState, Request};
use std::cmp::Ordering;
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "least_connections",
    name: "Least connections",
    summary: "Gives each task to the node with the fewest unfinished tasks per unit of weight: evens out tasks of different lengths.",
    source: "nginx 1.22: ngx_http_upstream_least_conn",
    measure: ScoreUnit::Ratio, // The unit of the scores that explain a choice.
    params: &[],
    build: |_| Box::<LeastConnections>::default(),
};

/// Number of consecutive `pick_after` calls that scan all nodes before an index is built. Building
/// it costs about as many scans.
const SCANS_BEFORE_INDEXING: u32 = 32;

#[derive(Clone, Default)]
struct LeastConnections {
    round_robin: RoundRobinState,
    /// Index that groups the nodes into tiers of equal load and weight. While it exists, it holds
    /// the credits instead of `round_robin`.
    index: Option<LoadTiers>,
    eligible: EligibleNodes,
    scan_count: u32,
}

impl LeastConnections {
    /// Chooses a node by scanning all of them.
    fn pick_by_scan(&mut self, cx: &mut Context, nodes: &[NodeState]) -> Option<NodeId> {
        let mut best: Option<&NodeState> = None;
        let mut tied = false;
        for node in nodes.iter().filter(|node| node.eligible) {
            record_load(cx, node);
            match best.map_or(Ordering::Less, |best| compare_load(node, best)) {
                Ordering::Less => {
                    best = Some(node);
                    tied = false;
                }
                Ordering::Equal => tied = true,
                Ordering::Greater => {}
            }
        }
        let best = best?;
        if !tied {
            return Some(best.id);
        }
        self.round_robin.pick(
            nodes,
            |node| node.eligible && compare_load(node, best).is_eq(),
            |_, _| {},
        )
    }
}

impl Balancer for LeastConnections {
    fn pick(
        &mut self,
        cx: &mut Context,
        _request: &Request,
        nodes: &[NodeState],
    ) -> Option<NodeId> {
        self.scan_count = 0;
        if let Some(index) = self.index.take() {
            self.round_robin.credits = index.into_credits();
            self.eligible.clear();
        }
        self.pick_by_scan(cx, nodes)
    }

    /// Chooses like `pick`, given that only the nodes in `changed` differ from the previous call.
    fn pick_after(
        &mut self,
        cx: &mut Context,
        _: &Request,
        nodes: &[NodeState],
        changed: &[NodeId],
    ) -> Option<NodeId> {
        if self.scan_count < SCANS_BEFORE_INDEXING {
            self.scan_count += 1;
            return self.pick_by_scan(cx, nodes);
        }

        let index =
            self.index.get_or_insert_with(|| LoadTiers::new(nodes, &self.round_robin.credits));
        for node in changed {
            index.update(&nodes[node.index()]);
        }
        let eligible = self.eligible.update(nodes, changed);
        let chosen = &nodes[index.pick()?.index()];

        let first = first_few(eligible);
        for node in first {
            record_load(cx, &nodes[node.index()]);
        }
        if first.last() < Some(&chosen.id) {
            record_load(cx, chosen);
        }
        Some(chosen.id)
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

/// Records `node` as a candidate, scored by its unfinished tasks per unit of weight, in
/// thousandths.
pub(super) fn record_load(cx: &mut Context, node: &NodeState) {
    cx.record_candidate(node.id, i64::from(node.active) * 1_000 / i64::from(node.weight.max(1)));
}

/// Compares two nodes by `active / weight`.
pub(super) fn compare_load(a: &NodeState, b: &NodeState) -> Ordering {
    tiers::compare_loads((a.active, a.weight), (b.active, b.weight))
}

#[cfg(test)]
mod tests {
    use crate::balance::test_driver::{BalancerDriver, nodes_with_weights};

    #[test]
    fn held_requests_go_where_nginx_sends_them() {
        // `r` starts a request, and `- k` finishes request number k.
        let script = "r - 0 r r - 2 r r r r - 5 - 3 - 4 r r r - 7 - 9 r - 10 r r r - 13 r - 12 r";
        assert_eq!(
            BalancerDriver::new("least_connections").run_script(&[1, 1, 1], script),
            "abccaacabcaaacca"
        );
    }

    #[test]
    fn weights_are_shares_of_the_load() {
        assert_eq!(
            BalancerDriver::new("least_connections").run_script(&[2, 1], "r r r r r r"),
            "ababaa"
        );
    }

    #[test]
    fn unique_least_loaded_node_is_always_chosen() {
        let mut driver = BalancerDriver::new("least_connections");
        let mut nodes = nodes_with_weights(&[1, 1]);
        nodes[0].active = 1;
        assert_eq!(driver.pick_names(&nodes, 3), "bbb");
    }
}
