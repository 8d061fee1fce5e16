//! Consistent hashing with bounded loads: the next node on the ring that is not yet full.
//!
//! Mirrokni, Thorup and Zadimoghaddam, *Consistent Hashing with Bounded Loads* (2018); HAProxy's
//! and Envoy's `hash-balance-factor`. If the n eligible nodes have m unfinished tasks before the
//! new one, no node may have more than ⌈c (m + 1) / n⌉, where c is `load_factor`. Nodes of unequal
//! weight get bounds in proportion to their weights. A key goes to the first node from its ring
//! position that is below its bound. There always is one, since the bounds sum to more than m. A
//! factor near 1 balances like least connections and moves many keys; a large one behaves like
//! `ring_hash`, whose ring is used. Bounds are computed in integers, with the factor in
//! thousandths.

use super::hash::RingHash;
use super::ring_hash::{HASH, MINIMUM_RING_SIZE, RingHashing};
use super::{Balancer, Context, NodeState, Request};
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, KeyedValues, Param, ParamKind, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "bounded_load",
    name: "Bounded-load consistent hashing",
    summary: "Hashes on a ring, but skips nodes above their load bound: a popular key spills to its neighbours.",
    source: "Mirrokni, Thorup and Zadimoghaddam: Consistent Hashing with Bounded Loads (2018)",
    measure: ScoreUnit::Ratio, // The unit of the scores that explain a choice.
    params: &[
        Param {
            key: "load_factor",
            help: "Maximum load as a multiple of the mean: near 1 is even and moves many keys, large is plain ring hash.",
            kind: ParamKind::Real { min: 1.0, max: 1_000.0, default: 1.25 },
        },
        HASH,
        MINIMUM_RING_SIZE,
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        let ring = RingHashing::new(
            RingHash::from_index(values.choice("hash")),
            values.integer("minimum_ring_size") as u64,
        );
        Box::new(BoundedLoad { factor: load_factor_thousandths(values), ring })
    },
};

#[derive(Clone)]
struct BoundedLoad {
    /// The load factor, in thousandths.
    factor: u64,
    ring: RingHashing,
}

/// Returns the load factor, in thousandths.
pub(super) fn load_factor_thousandths(values: KeyedValues<'_>) -> u64 {
    (values.real("load_factor") * 1_000.0 + 0.5) as u64
}

/// Returns the task limit of a node with `weight` out of the `total` weight, when all nodes
/// together have `tasks` tasks.
pub(super) fn load_bound(factor: u64, tasks: u64, weight: u32, total: u64) -> u64 {
    let numerator = u128::from(factor) * u128::from(tasks) * u128::from(weight);
    numerator.div_ceil(1_000 * u128::from(total)) as u64
}

impl Balancer for BoundedLoad {
    fn pick(&mut self, cx: &mut Context, request: &Request, nodes: &[NodeState]) -> Option<NodeId> {
        let eligible = || nodes.iter().filter(|node| node.eligible);
        let unfinished_tasks = eligible().map(|node| u64::from(node.active)).sum::<u64>() + 1;
        let weight = eligible().map(|node| u64::from(node.weight.max(1))).sum::<u64>();
        let bound = |node: &NodeState| {
            load_bound(self.factor, unfinished_tasks, node.weight.max(1), weight)
        };
        let is_below_bound = |node: &NodeState| u64::from(node.active) < bound(node);
        let mut seen = vec![false; nodes.len()];
        for id in self.ring.walk(request, nodes) {
            let node = &nodes[id.index()];
            if !node.eligible || std::mem::replace(&mut seen[id.index()], true) {
                continue;
            }
            // Report the node's load, in thousandths of its bound, to explain the decision.
            cx.record_candidate(id, (u64::from(node.active) * 1_000 / bound(node).max(1)) as i64);
            if is_below_bound(node) {
                return Some(id);
            }
        }
        // Nodes of very little weight may have no point on the ring.
        let fallback = eligible().find(|node| is_below_bound(node))?;
        cx.record_candidate(
            fallback.id,
            (u64::from(fallback.active) * 1_000 / bound(fallback).max(1)) as i64,
        );
        Some(fallback.id)
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::balance::test_driver::{BalancerDriver, keyed_request, nodes_with_weights};

    #[test]
    fn bounds_match_the_paper() {
        for (factor, tasks, n, expected) in [
            (1_250, 1, 4, 1),
            (1_250, 4, 4, 2),
            (1_000, 4, 4, 1),
            (1_000, 5, 4, 2),
            (2_000, 10, 4, 5),
            (1_100, 10, 1, 11),
        ] {
            assert_eq!(load_bound(factor, tasks, 1, n), expected, "{factor} {tasks} {n}");
        }
        assert_eq!(load_bound(1_000, 9, 2, 3), 6);
        assert_eq!(
            load_bound(1_000_000, u64::from(u32::MAX) * 5_000, 1_000_000, 1_000_000),
            21_474_836_475_000_000
        );
    }

    /// However popular one key is, no node ever exceeds its bound.
    #[test]
    fn no_node_ever_has_more_than_its_bound() {
        for factor in [1.0, 1.25, 2.0] {
            let mut driver =
                BalancerDriver::new(&format!("bounded_load: {{load_factor: {factor}}}"));
            let mut nodes = nodes_with_weights(&[1; 8]);
            for tasks in 1..=400_u64 {
                let chosen = driver
                    .pick(&keyed_request(if tasks % 4 == 0 { "cold" } else { "hot" }), &nodes)
                    .unwrap();
                nodes[chosen.index()].active += 1;
                let max_active = nodes.iter().map(|node| u64::from(node.active)).max().unwrap();
                let bound = ((factor * 1_000.0) as u64 * tasks).div_ceil(8_000);
                assert!(max_active <= bound, "{tasks} tasks: {max_active} above {bound}");
            }
        }
    }

    #[test]
    fn picks_match_ring_hash_while_no_node_is_full() {
        let mut bounded = BalancerDriver::new("bounded_load: {load_factor: 1000}");
        let mut plain = BalancerDriver::new("ring_hash");
        let mut nodes = nodes_with_weights(&[1, 2, 3]);
        for key in (0..300).map(|key| format!("key-{key}")) {
            let chosen = bounded.pick(&keyed_request(&key), &nodes);
            assert_eq!(chosen, plain.pick(&keyed_request(&key), &nodes));
            nodes[chosen.unwrap().index()].active += 1;
        }
    }
}
