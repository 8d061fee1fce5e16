//! Power of d choices: samples a few nodes at random and picks the least loaded.
//!
//! Mitzenmacher, *The Power of Two Choices in Randomized Load Balancing* (1996; 2001), and Azar et
//! al., *Balanced Allocations* (1999): with two choices instead of one the longest queue shrinks
//! from about ln n / ln ln n to ln ln n / ln 2, and a third adds little. `choices` eligible nodes
//! are drawn uniformly, one after another. The one with the fewest unfinished tasks per unit of
//! weight wins, and ties go to the first drawn. Without `replacement` the nodes are distinct, and
//! all are drawn if there are no more than `choices`. With it, as in the paper and in Envoy, a node
//! may be drawn twice. Envoy's rule for unequal weights is `weighted_least_request`.

use super::eligible::EligibleNodes;
use super::least_connections::{compare_load, record_load};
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
            eligible: EligibleNodes::default(),
        })
    },
};

#[derive(Clone)]
struct PowerOfDChoices {
    choices: usize,
    replacement: bool,
    eligible: EligibleNodes,
}

impl Balancer for PowerOfDChoices {
    fn pick(
        &mut self,
        cx: &mut Context,
        _request: &Request,
        nodes: &[NodeState],
    ) -> Option<NodeId> {
        self.eligible.clear();
        let count = eligible_count(nodes);
        let mut drawn = draw_ranks(cx.rng, count, self.choices, self.replacement);
        ranks_to_indices(&mut drawn, nodes, count);
        least_loaded(cx, nodes, &drawn)
    }

    fn pick_after(
        &mut self,
        cx: &mut Context,
        _request: &Request,
        nodes: &[NodeState],
        changed: &[NodeId],
    ) -> Option<NodeId> {
        let eligible = self.eligible.update(nodes, changed);
        let mut drawn = draw_ranks(cx.rng, eligible.len(), self.choices, self.replacement);
        for rank in drawn.iter_mut() {
            *rank = eligible[*rank].index();
        }
        least_loaded(cx, nodes, &drawn)
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

/// Returns the least loaded of the nodes at the indices `drawn`.
fn least_loaded(cx: &mut Context, nodes: &[NodeState], drawn: &[usize]) -> Option<NodeId> {
    let mut best: Option<&NodeState> = None;
    for (draw, index) in drawn.iter().enumerate() {
        let node = &nodes[*index];
        if !drawn[..draw].contains(index) {
            record_load(cx, node);
        }
        if best.is_none_or(|best| compare_load(node, best).is_lt()) {
            best = Some(node);
        }
    }
    best.map(|node| node.id)
}

fn eligible_count(nodes: &[NodeState]) -> usize {
    nodes.iter().filter(|node| node.eligible).count()
}

/// Replaces ranks among the `count` eligible nodes with the indices of those nodes.
fn ranks_to_indices(ranks: &mut [usize], nodes: &[NodeState], count: usize) {
    if count < nodes.len() {
        for rank in ranks {
            let mut eligible = (0..nodes.len()).filter(|index| nodes[*index].eligible);
            *rank = eligible.nth(*rank).expect("a rank is less than the count");
        }
    }
}

/// Draws `choices` distinct eligible nodes, or all if there are fewer, and returns their indices in
/// the order drawn.
pub(super) fn sample_distinct(rng: &mut Rng, nodes: &[NodeState], choices: usize) -> Vec<usize> {
    let count = eligible_count(nodes);
    let mut drawn = draw_ranks(rng, count, choices, false);
    ranks_to_indices(&mut drawn, nodes, count);
    drawn
}

/// Draws the ranks of up to `choices` of `count` eligible nodes.
fn draw_ranks(rng: &mut Rng, count: usize, choices: usize, replacement: bool) -> Vec<usize> {
    if replacement && count > 1 {
        return (0..choices).map(|_| rng.below(count as u64) as usize).collect();
    }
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
        drawn.push(rank);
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
