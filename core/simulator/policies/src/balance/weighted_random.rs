//! Weighted random: every eligible node with a probability proportional to its weight.
//!
//! Sampling from a discrete distribution follows Knuth, *The Art of Computer Programming*, volume
//! 2, section 3.4.1: the weights are laid end to end in node order, and the node whose interval
//! contains a random number is chosen. Out of m picks, a node with share p gets mp, give or take a
//! few √(mp(1 − p)). The search is linear. Walker's constant-time alias method is not used, because
//! the set of eligible nodes changes all the time.

use super::{Balancer, Context, NodeState, Request};
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "weighted_random",
    name: "Weighted random",
    summary: "Picks a node with probability proportional to its weight: stateless, even in the long run, uneven in the short.",
    source: "Knuth: The Art of Computer Programming, vol. 2, section 3.4.1",
    measure: ScoreUnit::Count, // The unit of the scores that explain a choice.
    params: &[],
    build: |_| Box::new(WeightedRandom),
};

#[derive(Clone)]
struct WeightedRandom;

impl Balancer for WeightedRandom {
    fn pick(
        &mut self,
        cx: &mut Context,
        _request: &Request,
        nodes: &[NodeState],
    ) -> Option<NodeId> {
        let total: u64 =
            nodes.iter().filter(|node| node.eligible).map(|node| u64::from(node.weight)).sum();
        if total == 0 {
            return None;
        }
        let mut remaining = cx.rng.below(total);
        let mut chosen = None;
        for node in nodes.iter().filter(|node| node.eligible) {
            cx.record_candidate(node.id, node.weight.into());
            if chosen.is_none() {
                match remaining.checked_sub(node.weight.into()) {
                    Some(rest) => remaining = rest,
                    None => chosen = Some(node.id),
                }
            }
        }
        chosen
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use crate::balance::test_driver::{nodes_with_weights, pick_shares};

    #[test]
    fn probabilities_follow_the_weights_of_eligible_nodes() {
        let mut nodes = nodes_with_weights(&[5, 1, 2, 8]);
        nodes[3].eligible = false;
        let observed = pick_shares("weighted_random", &nodes, 40_000);
        for (share, expected) in observed.iter().zip([0.625, 0.125, 0.25, 0.0]) {
            assert!((share - expected).abs() < 0.0097, "{observed:?}");
        }
    }
}
