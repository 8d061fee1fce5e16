//! Random: every eligible node with the same probability.
//!
//! The baseline that others are measured against; see Mitzenmacher, *The Power of Two Choices in
//! Randomized Load Balancing* (2001), section 1. One number is drawn for a choice, and none when
//! there is only one node. Weights are ignored, see `weighted_random`.

use super::eligible::{EligibleNodes, first_few};
use super::{Balancer, Context, NodeState, Request};
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "random",
    name: "Random",
    summary: "Sends each task to a uniformly random node: needs no state, but some nodes get long queues by bad luck.",
    source: "Mitzenmacher: The Power of Two Choices in Randomized Load Balancing (2001), section 1",
    measure: ScoreUnit::Turn, // The unit of the scores that explain a choice.
    params: &[],
    build: |_| Box::<Random>::default(),
};

#[derive(Clone, Default)]
struct Random {
    eligible: EligibleNodes,
}

impl Balancer for Random {
    fn pick(
        &mut self,
        cx: &mut Context,
        _request: &Request,
        nodes: &[NodeState],
    ) -> Option<NodeId> {
        self.eligible.clear();
        let drawn = draw_rank(cx, nodes.iter().filter(|node| node.eligible).count())?;
        let mut chosen = None;
        for (index, node) in nodes.iter().filter(|node| node.eligible).enumerate() {
            cx.record_candidate(node.id, index as i64);
            if index == drawn {
                chosen = Some(node.id);
            }
        }
        chosen
    }

    fn pick_after(
        &mut self,
        cx: &mut Context,
        _request: &Request,
        nodes: &[NodeState],
        changed: &[NodeId],
    ) -> Option<NodeId> {
        let eligible = self.eligible.update(nodes, changed);
        let drawn = draw_rank(cx, eligible.len())?;
        let first = first_few(eligible);
        for (rank, node) in (0..).zip(first) {
            cx.record_candidate(*node, rank);
        }
        if drawn >= first.len() {
            cx.record_candidate(eligible[drawn], drawn as i64);
        }
        Some(eligible[drawn])
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

/// Draws the rank of one of `count` eligible nodes.
fn draw_rank(cx: &mut Context, count: usize) -> Option<usize> {
    match count {
        0 => None,
        1 => Some(0),
        _ => Some(cx.rng.below(count as u64) as usize),
    }
}

#[cfg(test)]
mod tests {
    use crate::balance::test_driver::{nodes_with_weights, pick_shares};

    #[test]
    fn eligible_nodes_are_equally_likely() {
        let mut nodes = nodes_with_weights(&[1, 9, 1, 1]);
        nodes[3].eligible = false;
        let [a, b, c, d] = pick_shares("random", &nodes, 30_000)[..] else { panic!("four shares") };
        assert!([a, b, c].iter().all(|share| (share - 1.0 / 3.0).abs() < 0.011), "{a} {b} {c}");
        assert_eq!(d, 0.0);
    }
}
