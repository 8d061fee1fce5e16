//! Rendezvous, or highest random weight: every node has a score for the key, the highest wins.
//!
//! Thaler and Ravishankar, *A Name-Based Mapping Scheme for Rendezvous* (1996). A node's score is
//! −w / ln u, w being its weight and u the hash of its name and the key as a number between 0 and 1
//! (Schindelhauer and Schomaker, *Weighted Distributed Hash Tables*, 2005); with equal weights that
//! is the order of the hashes. The hash is murmur3 of name, `-` and key, and ties go to the greater
//! name, as in the `clandestined` library. When a node leaves its keys spread over all others and
//! no other key moves; when a weight changes keys only move to or from that node. Every node is
//! looked at for every task, and no table is kept.

use super::hash::murmur3;
use super::{Balancer, Context, NodeState, Request};
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "rendezvous",
    name: "Rendezvous (highest random weight)",
    summary: "Hashes each key with each node and takes the highest: when a node leaves, its keys spread over all others, no others move.",
    source: "Thaler and Ravishankar: A Name-Based Mapping Scheme for Rendezvous (1996)",
    measure: ScoreUnit::Ratio, // The unit of the scores that explain a choice.
    params: &[],
    build: |_| Box::new(Rendezvous),
};

#[derive(Clone)]
struct Rendezvous;

impl Balancer for Rendezvous {
    fn pick(&mut self, cx: &mut Context, request: &Request, nodes: &[NodeState]) -> Option<NodeId> {
        let key = request.key.to_string();
        let mut best: Option<((f64, &str), NodeId)> = None;
        for node in nodes.iter().filter(|node| node.eligible) {
            let score = score(&node.name, node.weight, &key);
            // Ratios are recorded in thousandths.
            cx.record_candidate(node.id, (score * 1_000.0) as i64);
            if best.is_none_or(|(best, _)| (score, &*node.name) > best) {
                best = Some(((score, &node.name), node.id));
            }
        }
        best.map(|(_, node)| node)
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

/// Returns the positive score of a node for `key`. For equal weights a higher hash has a higher
/// score, because an `f64` distinguishes the logarithms of all 32-bit hashes.
fn score(name: &str, weight: u32, key: &str) -> f64 {
    let hash = murmur3(format!("{name}-{key}").as_bytes());
    // Dividing by 2³² maps the hash into the open interval (0, 1).
    let u = (f64::from(hash) + 0.5) / 4_294_967_296.0;
    f64::from(weight) / -libm::log(u)
}

#[cfg(test)]
mod tests {
    use crate::balance::NodeState;
    use crate::balance::test_driver::{BalancerDriver, keyed_request, nodes_with_weights};

    fn numbered_nodes(count: usize) -> Vec<NodeState> {
        let mut nodes = nodes_with_weights(&vec![1; count]);
        for (index, node) in nodes.iter_mut().enumerate() {
            node.name = index.to_string().into();
        }
        nodes
    }

    fn picks(nodes: &[NodeState], keys: &[&str]) -> Vec<u16> {
        let mut driver = BalancerDriver::new("rendezvous");
        keys.iter().map(|key| driver.pick(&keyed_request(key), nodes).unwrap().0).collect()
    }

    #[test]
    fn picks_match_the_clandestined_library() {
        let keys = ["ok", "mykey", "wat", "lol"];
        assert_eq!(picks(&numbered_nodes(3), &keys), [0, 1, 2, 2]);
        assert_eq!(picks(&numbered_nodes(4), &keys), [0, 1, 2, 3]);
        let mut two_eligible = numbered_nodes(3);
        two_eligible[1].eligible = false;
        assert_eq!(picks(&two_eligible, &keys[..3]), [0, 0, 2]);
        let keys: Vec<_> = (0..1_000).map(|key: u32| key.to_string()).collect();
        let keys: Vec<_> = keys.iter().map(String::as_str).collect();
        let moved = |a: usize, b: usize| {
            picks(&numbered_nodes(a), &keys)
                .iter()
                .zip(picks(&numbered_nodes(b), &keys))
                .filter(|(a, b)| *a != b)
                .count()
        };
        assert_eq!(moved(10, 20), 531);
        assert_eq!(moved(10, 9), 101);
    }

    #[test]
    fn shares_follow_the_weights_and_a_changed_weight_moves_keys_to_that_node_only() {
        let keys: Vec<_> = (0..4_000).map(|key: u32| format!("key-{key}")).collect();
        let keys: Vec<_> = keys.iter().map(String::as_str).collect();
        let before = picks(&nodes_with_weights(&[1, 2, 5]), &keys);
        for (node, share) in [(0, 1.0 / 8.0), (1, 2.0 / 8.0), (2, 5.0 / 8.0)] {
            let observed = before.iter().filter(|chosen| **chosen == node).count() as f64 / 4_000.0;
            assert!(
                (observed - share).abs() < 4.0 * (share * (1.0 - share) / 4_000.0).sqrt(),
                "{node}: {observed}"
            );
        }
        let after = picks(&nodes_with_weights(&[1, 4, 5]), &keys);
        assert!(before.iter().zip(&after).all(|(a, b)| a == b || *b == 1));
        assert!(before != after);
    }
}
