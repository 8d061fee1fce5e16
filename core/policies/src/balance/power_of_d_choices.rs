//! Power of d choices: samples a few nodes at random and picks the least loaded.
//!
//! Mitzenmacher, *The Power of Two Choices in Randomized Load Balancing* (1996; 2001), and Azar et
//! al., *Balanced Allocations* (1999): with two choices instead of one the longest queue shrinks
//! from about ln n / ln ln n to ln ln n / ln 2, and a third adds little. `choices` eligible nodes
//! are drawn uniformly, one after another. The one with the fewest unfinished tasks per unit of
//! weight wins, and ties go to the first drawn. Without `replacement` the nodes are distinct, and
//! all are drawn if there are no more than `choices`. With it, as in the paper and in Envoy, a node
//! may be drawn twice. Envoy's rule for unequal weights is `weighted_least_request`.

use super::least_connections::compare_load;
use super::{Balancer, Context, NodeState, Request};
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};
use switchyard_base::rng::Rng;

/// Maximum value of the `choices` parameter.
pub(super) const CHOICES_MAX: i64 = 100;

pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "power_of_d_choices",
    name: "Power of d choices",
    summary: "Samples 2 random nodes and gives the task to the less loaded: nearly as good as comparing all of them.",
    source: "Mitzenmacher: The Power of Two Choices in Randomized Load Balancing (1996)",
    measure: ScoreUnit::Ratio, // The unit of the scores that explain a choice.
    params: &[
        Param {
            key: "choices",
            help: "Number of nodes sampled: 1 is plain random, 2 is far better, more add little.",
            kind: ParamKind::Integer { min: 1, max: CHOICES_MAX, default: 2 },
        },
        Param {
            key: "replacement",
            help: "Whether sampling is with replacement, as in the paper and in Envoy: with few nodes that wastes a choice.",
            kind: ParamKind::Flag { default: false },
        },
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(PowerOfDChoices {
            choices: values.integer("choices") as usize,
            replacement: values.flag("replacement"),
        })
    },
};

#[derive(Clone)]
struct PowerOfDChoices {
    choices: usize,
    replacement: bool,
}

impl Balancer for PowerOfDChoices {
    fn pick(
        &mut self,
        cx: &mut Context,
        _request: &Request,
        nodes: &[NodeState],
    ) -> Option<NodeId> {
        let drawn = if self.replacement {
            sample_with_replacement(cx.rng, nodes, self.choices)
        } else {
            sample_distinct(cx.rng, nodes, self.choices)
        };
        let mut best: Option<&NodeState> = None;
        for (draw, index) in drawn.iter().enumerate() {
            let node = &nodes[*index];
            if !drawn[..draw].contains(index) {
                // Ratios are recorded in thousandths.
                cx.record_candidate(
                    node.id,
                    i64::from(node.active) * 1_000 / i64::from(node.weight.max(1)),
                );
            }
            if best.is_none_or(|best| compare_load(node, best).is_lt()) {
                best = Some(node);
            }
        }
        best.map(|node| node.id)
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

fn eligible_count(nodes: &[NodeState]) -> usize {
    nodes.iter().filter(|node| node.eligible).count()
}

/// Returns the index of the `rank`-th eligible node, given that `count` nodes are eligible.
fn nth_eligible(nodes: &[NodeState], count: usize, rank: usize) -> Option<usize> {
    if count == nodes.len() {
        return Some(rank);
    }
    nodes.iter().enumerate().filter(|(_, node)| node.eligible).nth(rank).map(|(index, _)| index)
}

fn sample_with_replacement(rng: &mut Rng, nodes: &[NodeState], choices: usize) -> Vec<usize> {
    let count = eligible_count(nodes);
    match count {
        0 | 1 => nth_eligible(nodes, count, 0).into_iter().take(count).collect(),
        _ => (0..choices)
            .filter_map(|_| nth_eligible(nodes, count, rng.below(count as u64) as usize))
            .collect(),
    }
}

/// Draws `choices` distinct eligible nodes, or all if there are fewer, and returns their indices in
/// the order drawn.
pub(super) fn sample_distinct(rng: &mut Rng, nodes: &[NodeState], choices: usize) -> Vec<usize> {
    let count = eligible_count(nodes);
    let mut drawn = Vec::with_capacity(choices.min(count));
    // Ranks drawn so far, ascending: a draw among the others skips over them.
    let mut ranks: Vec<usize> = Vec::with_capacity(choices.min(count));
    for remaining in (1..=count).rev().take(choices) {
        let mut rank = if remaining == 1 { 0 } else { rng.below(remaining as u64) as usize };
        let mut index = 0;
        while index < ranks.len() && ranks[index] <= rank {
            rank += 1;
            index += 1;
        }
        ranks.insert(index, rank);
        drawn.extend(nth_eligible(nodes, count, rank));
    }
    drawn
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::balance::test_driver::{
        BalancerDriver, nodes_with_weights, pick_shares, request_with_work,
    };

    #[test]
    fn the_less_loaded_of_two_is_chosen_and_the_most_loaded_never() {
        let mut nodes = nodes_with_weights(&[1, 1, 1, 1]);
        for (node, active) in nodes.iter_mut().zip([3, 1, 2, 0]) {
            node.active = active;
        }
        // The idlest node wins three of the six pairs, the second idlest two, and the third one.
        let observed = pick_shares("power_of_d_choices", &nodes, 30_000);
        for (share, expected) in observed.iter().zip([0.0, 2.0 / 6.0, 1.0 / 6.0, 3.0 / 6.0]) {
            assert!((share - expected).abs() < 0.012, "{observed:?}");
        }
    }

    #[test]
    fn sampling_with_replacement_can_pick_the_busiest_node() {
        let mut nodes = nodes_with_weights(&[1, 1]);
        nodes[0].active = 9;
        let observed = pick_shares("power_of_d_choices: {replacement: true}", &nodes, 30_000);
        assert!((observed[0] - 0.25).abs() < 0.01, "{observed:?}");
        assert_eq!(pick_shares("power_of_d_choices", &nodes, 1_000)[0], 0.0);
    }

    #[test]
    fn all_are_drawn_once_when_there_are_no_more_than_choices_and_ties_go_to_the_first_drawn() {
        let mut rng = Rng::stream(3, "test");
        let mut nodes = nodes_with_weights(&[1; 9]);
        nodes[4].eligible = false;
        let mut first_draw_counts = [0; 9];
        for _ in 0..8_000 {
            let drawn = sample_distinct(&mut rng, &nodes, 20);
            first_draw_counts[drawn[0]] += 1;
            let mut sorted = drawn;
            sorted.sort_unstable();
            assert_eq!(sorted, [0, 1, 2, 3, 5, 6, 7, 8]);
        }
        assert!(first_draw_counts.iter().enumerate().all(|(index, n)| if index == 4 {
            *n == 0
        } else {
            (850..1_150).contains(n)
        }));
        let mut driver = BalancerDriver::new("power_of_d_choices: {choices: 100}");
        let chosen: Vec<_> =
            (0..200).map(|_| driver.pick(&request_with_work(1), &nodes).unwrap().0).collect();
        assert!((0..9).all(|node| chosen.contains(&node) == (node != 4)), "{chosen:?}");
    }

    /// The bounds are Monte Carlo estimates of the 1st and 99th percentile of the fullest of n bins
    /// after n balls.
    #[test]
    fn maximum_load_matches_the_balls_into_bins_bounds() {
        for (policy, min, max) in [
            ("power_of_d_choices: {choices: 1, replacement: true}", 4, 7),
            ("power_of_d_choices: {choices: 2, replacement: true}", 3, 3),
            ("power_of_d_choices: {choices: 3, replacement: true}", 2, 3),
            ("power_of_d_choices", 3, 3),
        ] {
            let mut driver = BalancerDriver::new(policy);
            let mut bins = nodes_with_weights(&[1; 1_000]);
            for _ in 0..1_000 {
                let chosen = driver.pick(&request_with_work(1), &bins).unwrap();
                bins[chosen.index()].active += 1;
            }
            let fullest = bins.iter().map(|bin| bin.active).max().unwrap();
            assert!((min..=max).contains(&fullest), "{policy}: {fullest}");
        }
    }
}
