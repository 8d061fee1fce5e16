//! Round robin: picks each node in turn, in ID order, skipping ineligible ones.
//!
//! Name servers rotate the addresses of a name in this way (RFC 1794, 1995, section 3). The
//! rotation continues after the node that was chosen last. The algorithm is modelled in full.
//! Weights are ignored; see `smooth_weighted_round_robin` for a weighted rotation.

use super::{Balancer, Context, NodeState, Request};
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "round_robin",
    name: "Round robin",
    summary: "Gives each node a task in turn: needs no knowledge of the nodes, so it ignores how loaded or how fast they are.",
    source: "RFC 1794 (1995), section 3",
    measure: ScoreUnit::Turn, // The unit of the scores that explain a choice.
    params: &[],
    build: |_| Box::<RoundRobin>::default(),
};

#[derive(Clone, Default)]
struct RoundRobin {
    /// Index of the node to try first.
    next: usize,
}

impl Balancer for RoundRobin {
    fn pick(
        &mut self,
        cx: &mut Context,
        _request: &Request,
        nodes: &[NodeState],
    ) -> Option<NodeId> {
        let (before, after) = nodes.split_at(self.next.min(nodes.len()));
        let (skipped, chosen) =
            after.iter().chain(before).enumerate().find(|(_, node)| node.eligible)?;
        cx.record_candidate(chosen.id, skipped as i64);
        self.next = chosen.id.index() + 1;
        Some(chosen.id)
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use crate::balance::test_driver::{BalancerDriver, nodes_with_weights};

    #[test]
    fn nodes_take_turns_and_ineligible_ones_are_skipped() {
        let mut driver = BalancerDriver::new("round_robin");
        let mut nodes = nodes_with_weights(&[1, 1, 1]);
        assert_eq!(driver.pick_names(&nodes, 4), "abca");
        nodes[1].eligible = false;
        assert_eq!(driver.pick_names(&nodes, 3), "cac");
    }
}
