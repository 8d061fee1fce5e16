//! Ring hash: each node has many points on a ring, and a key goes to the node of the next point.
//!
//! Envoy's ring hash, after Karger et al., *Consistent Hashing and Random Trees* (1997). Point i of
//! a node lies at the hash of its name, `_` and i. Points are allotted by weight so that the
//! lightest node has a whole number of them and the total is at least `minimum_ring_size`. The
//! floating-point arithmetic is Envoy's, so the rings are identical. With V points per node the
//! loads differ by about 1 / √V of their mean. Because the ring has a minimum size, the other nodes
//! gain points when one is removed, so a few of their keys move too (unlike with `ketama`). An
//! ineligible node is skipped but keeps its points. No ring has more than 2²⁰ points.

use super::hash::{RING_HASH_NAMES, RingHash};
use super::hash_fallback::{MemberSnapshot, first_eligible, nodes_in_service};
use super::ring::{POINTS_MAX, Point, Ring};
use super::{Balancer, Context, NodeState, Request};
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

/// The parameter that selects the ring's hash function.
pub(super) const HASH: Param = Param {
    key: "hash",
    help: "Hash function for nodes and keys: all balance equally well, but map keys differently.",
    kind: ParamKind::Choice { options: RING_HASH_NAMES, default: 0 },
};

/// The parameter for the minimum number of points on the ring.
pub(super) const MINIMUM_RING_SIZE: Param = Param {
    key: "minimum_ring_size",
    help: "Minimum number of points on the ring, over all nodes: more spread the keys more evenly.",
    kind: ParamKind::Integer { min: 1, max: POINTS_MAX as i64, default: 1_024 },
};

pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "ring_hash",
    name: "Ring hash",
    summary: "Puts nodes and keys on a ring and gives each key to the next node: a key stays with its node while others come and go.",
    source: "Envoy: ring hash load balancer; Karger et al.: Consistent Hashing and Random Trees (1997)",
    measure: ScoreUnit::Turn, // The unit of the scores that explain a choice.
    params: &[HASH, MINIMUM_RING_SIZE],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(RingHashing::new(
            RingHash::from_index(values.choice("hash")),
            values.integer("minimum_ring_size") as u64,
        ))
    },
};

#[derive(Clone)]
pub(super) struct RingHashing {
    /// The hash function for nodes and keys.
    hash: RingHash,
    minimum_ring_size: u64,
    /// The nodes from which `ring` was built.
    members: MemberSnapshot,
    ring: Ring,
}

impl RingHashing {
    pub(super) fn new(hash: RingHash, minimum: u64) -> Self {
        Self {
            hash,
            minimum_ring_size: minimum,
            members: MemberSnapshot::default(),
            ring: Ring::default(),
        }
    }

    /// Returns the nodes in ring order, starting at the request's key.
    pub(super) fn walk(
        &mut self,
        request: &Request,
        nodes: &[NodeState],
    ) -> impl Iterator<Item = NodeId> {
        let members = nodes_in_service(nodes);
        if self.members.update_if_changed(&members) {
            let hosts: Vec<_> =
                members.iter().map(|node| (node.id, &*node.name, node.weight)).collect();
            self.ring = build_ring(self.hash, &hosts, self.minimum_ring_size, POINTS_MAX);
        }
        self.ring.walk(self.hash.hash(request.key.to_string().as_bytes()))
    }
}

impl Balancer for RingHashing {
    fn pick(&mut self, cx: &mut Context, request: &Request, nodes: &[NodeState]) -> Option<NodeId> {
        first_eligible(cx, nodes, self.walk(request, nodes))
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

/// Returns the number of points for the total weight, computed as in Envoy.
pub fn ring_scale(weights: impl Iterator<Item = u32> + Clone, minimum: u64, maximum: u64) -> f64 {
    let total: f64 = weights.clone().map(f64::from).sum();
    let min_share =
        weights.filter(|weight| *weight > 0).min().map_or(1.0, |weight| f64::from(weight) / total);
    ((min_share * minimum as f64).ceil() / min_share).min(maximum as f64)
}

/// Builds the ring for `hosts`, given as (ID, name, weight). Hosts of weight 0 get no points.
pub fn build_ring(
    hash: RingHash,
    hosts: &[(NodeId, &str, u32)],
    minimum: u64,
    maximum: u64,
) -> Ring {
    let weights = hosts.iter().map(|(_, _, weight)| *weight);
    let total: f64 = weights.clone().map(f64::from).sum();
    let scale = ring_scale(weights, minimum, maximum);
    let mut points: Vec<Point> = Vec::new();
    let mut target = 0.0;
    for (node, name, weight) in hosts.iter().filter(|(_, _, weight)| *weight > 0) {
        target += scale * (f64::from(*weight) / total);
        for index in 0.. {
            if points.len() as f64 >= target {
                break;
            }
            points.push(Point { at: hash.hash(format!("{name}_{index}").as_bytes()), node: *node });
        }
    }
    Ring::new(points)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::balance::test_driver::{BalancerDriver, keyed_request, nodes_with_weights};

    fn ring_points(hash: RingHash, hosts: &[(&str, u32)], minimum: u64) -> Vec<(u64, u16)> {
        let hosts: Vec<_> =
            (0..).map(NodeId).zip(hosts).map(|(id, (name, weight))| (id, *name, *weight)).collect();
        build_ring(hash, &hosts, minimum, POINTS_MAX)
            .points()
            .iter()
            .map(|point| (point.at, point.node.0))
            .collect()
    }

    /// Envoy, `ring_hash_lb_test`: BasicWithMurmur2, UnevenHosts, HostWeightedTinyRing.
    #[test]
    fn rings_match_envoy() {
        let hosts = [80, 81, 82, 83, 84, 85].map(|port| format!("127.0.0.1:{port}"));
        let hosts: Vec<_> = hosts.iter().map(|host| (host.as_str(), 1)).collect();
        let murmur = ring_points(RingHash::Murmur2, &hosts, 12);
        assert_eq!(
            murmur.iter().map(|(_, node)| *node).collect::<Vec<_>>(),
            [5, 3, 4, 1, 2, 4, 1, 2, 3, 0, 5, 0]
        );
        assert_eq!(murmur[7].0, 10_150_910_876_324_007_731);
        assert_eq!(
            ring_points(RingHash::XxHash64, &hosts[..2], 3),
            [
                (5_454_692_015_285_649_509, 0),
                (7_859_399_908_942_313_493, 1),
                (13_838_424_394_637_650_569, 0),
                (16_064_866_803_292_627_174, 1)
            ],
        );
        let weighted = [("127.0.0.1:90", 1), ("127.0.0.1:91", 2), ("127.0.0.1:92", 3)];
        let weighted: Vec<_> = ring_points(RingHash::XxHash64, &weighted, 6)
            .into_iter()
            .map(|(_, node)| node)
            .collect();
        assert_eq!(weighted, [2, 2, 1, 1, 2, 0]);
    }

    #[test]
    fn a_node_of_weight_0_has_no_points_and_the_ring_is_no_larger_than_allowed() {
        assert!(
            ring_points(RingHash::XxHash64, &[("a", 1), ("b", 0)], 9)
                .iter()
                .all(|(_, node)| *node == 0)
        );
        assert_eq!(ring_points(RingHash::XxHash64, &[], 9), []);
        assert_eq!(ring_points(RingHash::XxHash64, &[("a", 0)], 9), []);
        let lopsided = ring_points(RingHash::XxHash64, &[("a", 1), ("b", 4_000_000)], 1_024);
        assert_eq!(lopsided.len() as u64, POINTS_MAX);
    }

    #[test]
    fn key_moves_only_while_its_node_is_ineligible() {
        let mut driver = BalancerDriver::new("ring_hash");
        let mut nodes = nodes_with_weights(&[1; 5]);
        let keys: Vec<_> = (0..500).map(|key| format!("key-{key}")).collect();
        let mut picks = |nodes: &[NodeState]| {
            keys.iter()
                .map(|key| driver.pick(&keyed_request(key), nodes).unwrap().0)
                .collect::<Vec<_>>()
        };
        let before = picks(&nodes);
        assert_eq!(picks(&nodes), before);
        nodes[2].eligible = false;
        let after = picks(&nodes);
        assert!(before.iter().zip(&after).all(|(a, b)| if *a == 2 { *b != 2 } else { a == b }));
        nodes[2].eligible = true;
        assert_eq!(picks(&nodes), before);
    }
}
