//! LVS weighted round robin: cycles over the nodes with a weight threshold that falls from the
//! largest weight to the weights' greatest common divisor.
//!
//! Linux Virtual Server, `ip_vs_wrr`. A round visits all nodes in ID order and chooses those whose
//! weight is at least the threshold. After each round the threshold falls by the greatest common
//! divisor of the weights, and after the last it restarts at the largest weight. Weights 4, 3, 2
//! give a a b a b c a b c. The shares equal those of smooth weighted round robin, but heavy nodes
//! come in runs: 6, 1, 1 begins with six turns of the first. The largest weight and the divisor
//! count eligible nodes only; if the threshold is above all their weights, a new cycle begins.

use switchyard_base::numbers::gcd;

use super::{Balancer, Context, NodeState, Request};
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "lvs_weighted_round_robin",
    name: "LVS weighted round robin",
    summary: "Gives nodes turns in proportion to their weights, the heavy ones several in a row: fair over a cycle, in bursts within it.",
    source: "Linux Virtual Server: weighted round-robin scheduling (ip_vs_wrr)",
    measure: ScoreUnit::Count, // The unit of the scores that explain a choice.
    params: &[],
    build: |_| Box::<LvsWeightedRoundRobin>::default(),
};

#[derive(Clone, Default)]
struct LvsWeightedRoundRobin {
    /// Index of the next node to visit; 0 starts a new round.
    next: usize,
    /// Minimum weight that is chosen in this round.
    threshold: u32,
}

impl Balancer for LvsWeightedRoundRobin {
    fn pick(
        &mut self,
        cx: &mut Context,
        _request: &Request,
        nodes: &[NodeState],
    ) -> Option<NodeId> {
        let weights = || nodes.iter().filter(|node| node.eligible).map(|node| node.weight);
        let max_weight = weights().max().filter(|max_weight| *max_weight > 0)?;
        let step = weights().fold(0, gcd);
        if self.threshold > max_weight || self.next >= nodes.len() {
            self.next = 0;
        }

        // The heaviest node is chosen in every round, so the loop ends within two rounds.
        loop {
            if self.next == 0 {
                let lower = self.threshold.saturating_sub(step);
                self.threshold = if lower == 0 || lower > max_weight { max_weight } else { lower };
            }
            let node = &nodes[self.next];
            self.next = (self.next + 1) % nodes.len();
            if node.eligible && node.weight >= self.threshold {
                for candidate in nodes.iter().filter(|node| node.eligible) {
                    cx.record_candidate(candidate.id, candidate.weight.into());
                }
                return Some(node.id);
            }
        }
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use crate::balance::test_driver::{BalancerDriver, nodes_with_weights};

    #[test]
    fn rounds_go_as_in_linux_virtual_server() {
        for (weights, cycle) in [
            (&[4, 3, 2][..], "aababcabc"),
            (&[5, 1, 1], "aaaaabc"),
            (&[3, 3], "ab"),
            (&[4, 2], "aab"),
            (&[0, 7], "b"),
        ] {
            let mut driver = BalancerDriver::new("lvs_weighted_round_robin");
            let nodes = nodes_with_weights(weights);
            assert_eq!(driver.pick_names(&nodes, 2 * cycle.len()), cycle.repeat(2));
        }
    }

    #[test]
    fn threshold_drops_at_once_when_the_heaviest_node_is_ineligible() {
        let mut driver = BalancerDriver::new("lvs_weighted_round_robin");
        let mut nodes = nodes_with_weights(&[1_000_000, 2, 1]);
        assert_eq!(driver.pick_names(&nodes, 3), "aaa");
        nodes[0].eligible = false;
        assert_eq!(driver.pick_names(&nodes, 6), "bbcbbc");
        nodes[0].eligible = true;
        assert_eq!(driver.pick_names(&nodes, 3), "aaa");
    }
}
