//! Modulo hash: the key's hash modulo the sum of the weights.
//!
//! The model is nginx's `hash $key`, which agrees with Cache::Memcached: h = (crc32(key) >> 16) &
//! 0x7fff. With the weights laid end to end, h modulo their sum falls into the interval of one
//! node. This is even and cheap, and the baseline for consistent hashing: when the sum changes
//! nearly every key moves, (n − 1) / n of them from n nodes to n − 1. A node that is down keeps its
//! interval. Each of up to 20 retries adds the hash of the attempt number and the key to h, and
//! after that the choice falls back to `smooth_weighted_round_robin`.

use super::hash::CRC32;
use super::hash_fallback::nodes_in_service;
use super::smooth_weighted_round_robin::RoundRobinState;
use super::{Balancer, Context, NodeState, Request};
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, ScoreUnit};

const TRIES: u32 = 20;

pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "modulo_hash",
    name: "Modulo hash",
    summary: "Takes the key's hash modulo the number of nodes: a key stays with its node until one joins or leaves, then nearly all move.",
    source: "nginx 1.22: ngx_http_upstream_hash_module",
    measure: ScoreUnit::Turn, // The unit of the scores that explain a choice.
    params: &[],
    build: |_| Box::<ModuloHash>::default(),
};

#[derive(Clone, Default)]
struct ModuloHash {
    round_robin: RoundRobinState,
}

impl Balancer for ModuloHash {
    fn pick(&mut self, cx: &mut Context, request: &Request, nodes: &[NodeState]) -> Option<NodeId> {
        let members = nodes_in_service(nodes);
        let total: u64 = members.iter().map(|node| u64::from(node.weight)).sum();
        if total == 0 {
            return None;
        }
        let key = request.key.to_string();
        let mut sum = 0;
        for attempt in 0..=TRIES {
            sum += u64::from(hash(attempt, &key));
            let chosen = node_at_weight(&members, sum % total)?;
            if chosen.eligible {
                cx.record_candidate(chosen.id, attempt.into());
                return Some(chosen.id);
            }
        }
        self.round_robin.pick(
            nodes,
            |node| node.eligible,
            |node, _| cx.record_candidate(node, (TRIES + 1).into()),
        )
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

/// Returns the 15-bit hash for an attempt. Attempt 0 hashes the key alone.
fn hash(attempt: u32, key: &str) -> u32 {
    let mut digest = CRC32.digest();
    if attempt > 0 {
        digest.update(attempt.to_string().as_bytes());
    }
    digest.update(key.as_bytes());
    (digest.finalize() >> 16) & 0x7fff
}

/// Returns the node whose interval contains `offset`, with the weights laid end to end.
fn node_at_weight<'a>(members: &[&'a NodeState], mut offset: u64) -> Option<&'a NodeState> {
    members.iter().copied().find(|node| match offset.checked_sub(node.weight.into()) {
        Some(rest) => {
            offset = rest;
            false
        }
        None => true,
    })
}

#[cfg(test)]
mod tests {
    use crate::balance::NodeState;
    use crate::balance::test_driver::{BalancerDriver, keyed_request, nodes_with_weights};

    fn picks(nodes: &[NodeState]) -> String {
        let mut driver = BalancerDriver::new("modulo_hash");
        let pick =
            |key| driver.pick(&keyed_request(&format!("key-{key:03}")), nodes).unwrap().0 as u8;
        (0..200).map(pick).map(|node| char::from(b'a' + node)).collect()
    }

    /// The expected values were recorded from nginx: the first picks of 200 keys, and the number of
    /// keys that move between four servers and three.
    #[test]
    fn picks_match_nginx_and_resizing_moves_many_keys() {
        let three = picks(&nodes_with_weights(&[1, 1, 1]));
        assert!(three.starts_with("bbcaabaaacccbacabcbcbbacbbbaab"));
        let four = picks(&nodes_with_weights(&[1, 1, 1, 1]));
        assert_eq!(three.chars().zip(four.chars()).filter(|(a, b)| a != b).count(), 150);
    }

    #[test]
    fn the_keys_of_a_node_that_is_down_are_hashed_again_and_the_others_stay() {
        let mut four = nodes_with_weights(&[1, 2, 3, 1]);
        let before = picks(&four);
        four[2].eligible = false;
        let after = picks(&four);
        let pairs = || before.chars().zip(after.chars());
        assert!(pairs().all(|(a, b)| if a == 'c' { b != 'c' } else { a == b }));
        let moved_counts: Vec<_> = ['a', 'b', 'd']
            .map(|node| pairs().filter(|(a, b)| *a == 'c' && *b == node).count())
            .into();
        assert!(moved_counts.iter().all(|count| *count > 5), "{moved_counts:?}");
    }

    #[test]
    fn exhausted_retries_fall_back_to_round_robin() {
        let mut lopsided = nodes_with_weights(&[1_000_000, 1, 1]);
        lopsided[0].eligible = false;
        let observed = picks(&lopsided);
        assert!(observed.matches('b').count().abs_diff(100) < 20, "{observed}");
        assert!(!observed.contains('a'), "{observed}");
    }
}
