//! Weighted least request: turns in proportion to weights that shrink with the active requests.
//!
//! Envoy's least request balancer for nodes of unequal weights. Each node has a deadline on a
//! virtual clock. The earliest is chosen, and ties go to the node that has waited longest. Its next
//! deadline is 1 / w later, where w = weight / (unfinished tasks + 1)^`active_request_bias`, not
//! counting the new task. With a bias of 0 this is earliest-deadline-first weighted round robin. A
//! deadline stays fixed even if the node's load changes. For equal weights Envoy samples two nodes
//! instead; see `power_of_d_choices`. A node that was ineligible gets a fresh deadline when it
//! returns.

use super::{Balancer, Context, NodeState, Request};
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "weighted_least_request",
    name: "Weighted least request",
    summary: "Gives nodes turns in proportion to their weights, fewer to those with active requests: considers both size and load.",
    source: "Envoy documentation: weighted least request",
    measure: ScoreUnit::Ratio, // The unit of the scores that explain a choice.
    params: &[Param {
        key: "active_request_bias",
        help: "Influence of active requests: 0 ignores them, 1 divides the weight by them, more avoids busy nodes harder.",
        kind: ParamKind::Real { min: 0.0, max: 5.0, default: 1.0 },
    }],
    build: |values| {
        Box::new(WeightedLeastRequest {
            bias: values.by_key(ENTRY.params).real("active_request_bias"),
            ..WeightedLeastRequest::default()
        })
    },
};

#[derive(Clone, Default)]
struct WeightedLeastRequest {
    bias: f64,
    /// The deadline of the last turn.
    clock: f64,
    /// Number of turns scheduled so far.
    turns: u64,
    /// Each node's next turn; `None` for nodes that were ineligible at the last pick.
    next_turns: Vec<Option<Turn>>,
}

#[derive(Clone, Copy)]
struct Turn {
    deadline: f64,
    /// Sequence number, used to break ties.
    number: u64,
}

impl WeightedLeastRequest {
    fn next_turn(&mut self, node: &NodeState) -> Turn {
        let load_penalty = libm::pow(f64::from(node.active) + 1.0, self.bias);
        self.turns += 1;
        Turn {
            deadline: self.clock + load_penalty / f64::from(node.weight.max(1)),
            number: self.turns,
        }
    }
}

impl Balancer for WeightedLeastRequest {
    fn pick(
        &mut self,
        cx: &mut Context,
        _request: &Request,
        nodes: &[NodeState],
    ) -> Option<NodeId> {
        self.next_turns.resize(nodes.len().max(self.next_turns.len()), None);
        let mut best: Option<(Turn, &NodeState)> = None;
        for (index, node) in nodes.iter().enumerate() {
            if !node.eligible {
                self.next_turns[index] = None;
                continue;
            }
            let turn = self.next_turns[index].unwrap_or_else(|| self.next_turn(node));
            self.next_turns[index] = Some(turn);
            // Ratios are recorded in thousandths.
            cx.record_candidate(node.id, ((turn.deadline - self.clock) * 1_000.0) as i64);
            let earlier = |best: Turn| (turn.deadline, turn.number) < (best.deadline, best.number);
            if best.is_none_or(|(best, _)| earlier(best)) {
                best = Some((turn, node));
            }
        }
        let (turn, node) = best?;
        self.clock = turn.deadline;
        let next = self.next_turn(node);
        self.next_turns[node.id.index()] = Some(next);
        Some(node.id)
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use crate::balance::test_driver::{BalancerDriver, nodes_with_weights};

    /// Node a has deadlines at 1/2, 1, 3/2, ... and node b at 1, 2, ... When they tie, b goes
    /// first.
    #[test]
    fn without_bias_or_work_turns_follow_the_weights() {
        let nodes = nodes_with_weights(&[2, 1]);
        for policy in ["weighted_least_request: {active_request_bias: 0}", "weighted_least_request"]
        {
            assert_eq!(BalancerDriver::new(policy).pick_names(&nodes, 9), "abaabaaba", "{policy}");
        }
    }

    #[test]
    fn active_tasks_lower_the_effective_weight() {
        let mut nodes = nodes_with_weights(&[4, 1]);
        nodes[0].active = 7; // as if of weight 4 / 8
        let count =
            |policy: &str| BalancerDriver::new(policy).pick_names(&nodes, 300).matches('a').count();
        assert_eq!(count("weighted_least_request"), 100);
        assert_eq!(count("weighted_least_request: {active_request_bias: 0}"), 240);
        assert_eq!(count("weighted_least_request: {active_request_bias: 3}"), 2);
    }

    #[test]
    fn returning_node_does_not_catch_up_on_missed_turns() {
        let mut driver = BalancerDriver::new("weighted_least_request");
        let mut nodes = nodes_with_weights(&[1, 1]);
        nodes[1].eligible = false;
        assert_eq!(driver.pick_names(&nodes, 50), "a".repeat(50));
        nodes[1].eligible = true;
        assert_eq!(driver.pick_names(&nodes, 4), "abab");
    }
}
