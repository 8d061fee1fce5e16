//! Jump hash: a few multiplications lead from a key to one of n numbered buckets, without any
//! table.
//!
//! Lamping and Veach, *A Fast, Minimal Memory, Consistent Hash Algorithm* (2014). Going from n to
//! n + 1 buckets, a key either stays or moves to the new bucket, with the probability 1 / (n + 1)
//! that keeps them even. The price is that buckets are numbered, so only the last can be removed
//! without moving other keys. The buckets are the nodes in service in ID order, and removing any
//! but the last renumbers the later ones. The key is hashed by xxHash64. An ineligible node keeps
//! its bucket; its keys are rehashed with the attempt number as seed, and after 20 attempts go to
//! the next eligible bucket. Weights are ignored.

use super::hash::xxhash64;
use super::hash_fallback::{first_eligible, nodes_in_service};
use super::{Balancer, Context, NodeState, Request};
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, ScoreUnit};

const TRIES: u64 = 20;

/// This balancer's entry in the table of policies.
pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "jump_hash",
    name: "Jump consistent hash",
    summary: "Computes a bucket for each key without a table: perfectly even and quick, but only the last node can leave without moving other keys.",
    source: "Lamping and Veach: A Fast, Minimal Memory, Consistent Hash Algorithm (2014)",
    measure: ScoreUnit::Turn, // The unit of the scores that explain a choice.
    params: &[],
    build: |_| Box::new(JumpHash),
};

#[derive(Clone)]
struct JumpHash;

impl Balancer for JumpHash {
    fn pick(&mut self, cx: &mut Context, request: &Request, nodes: &[NodeState]) -> Option<NodeId> {
        let members = nodes_in_service(nodes);
        let buckets = members.len() as u32;
        if buckets == 0 {
            return None;
        }
        let key = request.key.to_string();
        let bucket = |seed| jump_bucket(xxhash64(key.as_bytes(), seed), buckets) as usize;
        let tries = (0..TRIES).map(bucket);
        let linear_probe = (bucket(0)..members.len()).chain(0..bucket(0));
        first_eligible(cx, nodes, tries.chain(linear_probe).map(|bucket| members[bucket].id))
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

/// Returns the bucket of `key`, from 0 to `buckets` − 1. `buckets` must not be 0.
pub fn jump_bucket(mut key: u64, buckets: u32) -> u32 {
    let mut bucket = 0;
    let mut next = 0;
    while next < u64::from(buckets) {
        bucket = next;
        // The paper's linear congruential generator. Its top 31 bits, as a fraction of 2³¹, set the
        // next jump.
        key = key.wrapping_mul(2_862_933_555_777_941_757).wrapping_add(1);
        next = ((bucket + 1) as f64 * (2_147_483_648.0 / ((key >> 33) + 1) as f64)) as u64;
    }
    bucket as u32
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::balance::test_driver::{BalancerDriver, keyed_request, nodes_with_weights};

    /// The test vectors come from go-jump, which generated them with the paper's C++ code, and from
    /// ClickHouse.
    #[test]
    fn jump_matches_reference_vectors() {
        let up_to = |key: u64, max_buckets: u32| {
            (1..=max_buckets).map(|n| jump_bucket(key, n)).collect::<Vec<_>>()
        };
        assert_eq!(up_to(0, 20), [0; 20]);
        assert_eq!(up_to(1, 19), [0, 0, 0, 0, 0, 0, 6, 6, 6, 6, 6, 6, 6, 6, 6, 6, 6, 17, 17]);
        for (key, buckets, expected) in [
            (1, 1, 0),
            (42, 57, 43),
            (256, 1_024, 520),
            (0xdead_10cc, 1, 0),
            (0xdead_10cc, 666, 361),
            (16_045_690_984_833_335_023, 255, 237),
        ] {
            assert_eq!(jump_bucket(key, buckets), expected, "{key} {buckets}");
        }
        assert!(jump_bucket(u64::MAX, u32::MAX) < u32::MAX);
    }

    #[test]
    fn only_the_last_node_can_leave_without_others_moving() {
        let mut driver = BalancerDriver::new("jump_hash");
        let mut nodes = nodes_with_weights(&[1; 5]);
        let keys: Vec<_> = (0..1_000).map(|key| format!("key-{key}")).collect();
        let mut picks = |nodes: &[NodeState]| {
            keys.iter()
                .map(|key| driver.pick(&keyed_request(key), nodes).unwrap().0)
                .collect::<Vec<_>>()
        };
        let before = picks(&nodes);
        let others_moved = |node: u16, after: Vec<u16>| {
            assert!(!after.contains(&node));
            before.iter().zip(after).filter(|(a, b)| **a != node && *a != b).count()
        };
        let mut picks_without = |node: usize, nodes: &mut Vec<NodeState>, removed: bool| {
            nodes[node].removed = removed;
            nodes[node].eligible = false;
            let after = picks(nodes);
            nodes[node].removed = false;
            nodes[node].eligible = true;
            after
        };
        assert_eq!(others_moved(4, picks_without(4, &mut nodes, true)), 0);
        assert!(others_moved(1, picks_without(1, &mut nodes, true)) > 400);
        assert_eq!(others_moved(1, picks_without(1, &mut nodes, false)), 0);
    }
}
