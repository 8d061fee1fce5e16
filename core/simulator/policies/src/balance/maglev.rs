//! Maglev: a lookup table that nodes fill in turns, each following its own permutation of the
//! slots.
//!
//! Eisenbud et al., *Maglev: A Fast and Reliable Software Network Load Balancer* (NSDI 2016),
//! section 3.4. With a prime number M of slots, a node prefers the slots (offset + j × skip) mod M
//! for j = 0, 1, ..., where offset = h₁(name) mod M and skip = h₂(name) mod (M − 1) + 1. In a fixed
//! order, each node claims its next preferred slot that is still free, until the table is full.
//! Slot counts differ by at most one. Most slots keep their node when nodes come and go, though
//! fewer than on a hash ring, so the disruption is not minimal. As in Envoy, nodes take turns in
//! name order, h₁ and h₂ are xxHash64 with seeds 0 and 1, and a node's number of turns relative to
//! the heaviest node is proportional to its weight. The table holds the nodes believed to be up; a
//! node without free capacity is skipped for the next slot.

use super::hash::xxhash64;
use super::hash_fallback::{MemberSnapshot, first_eligible};
use super::{Balancer, Context, NodeState, Request};
use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::sync::Arc;
use switchyard_base::ids::NodeId;
use switchyard_base::order::Sort as _;
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

/// This policy's row in the table of load balancers.
pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "maglev",
    name: "Maglev",
    summary: "Looks each key up in a table that the nodes fill in turns: the most even hashing balancer, but a few more keys move.",
    source: "Eisenbud et al.: Maglev: A Fast and Reliable Software Network Load Balancer (2016), section 3.4",
    measure: ScoreUnit::Turn, // The unit of the scores that explain a choice.
    params: &[Param {
        key: "table_size",
        help: "Number of table slots, rounded up to a prime: keep it well above the node count; more move fewer keys.",
        kind: ParamKind::Integer { min: 2, max: 655_373, default: 65_537 },
    }],
    build: |values| {
        let slots = (values.by_key(ENTRY.params).integer("table_size") as u64..)
            .find(|size| is_prime(*size))
            .expect("there is always a larger prime");
        Box::new(Maglev { slots, members: MemberSnapshot::default(), table: Arc::default() })
    },
};

#[derive(Clone)]
struct Maglev {
    slots: u64,
    /// The nodes for which `table` was built.
    members: MemberSnapshot,
    table: Arc<[NodeId]>,
}

impl Balancer for Maglev {
    fn pick(&mut self, cx: &mut Context, request: &Request, nodes: &[NodeState]) -> Option<NodeId> {
        let members: Vec<_> = nodes.iter().filter(|node| node.up).collect();
        if self.members.update_if_changed(&members) {
            let hosts: Vec<_> = members.iter().map(|node| (&*node.name, node.weight)).collect();
            self.table = build_table(&table_members(&hosts, self.slots), self.slots)
                .iter()
                .map(|host| members[*host].id)
                .collect();
        }
        if self.table.is_empty() {
            return None;
        }
        let slot = (xxhash64(request.key.to_string().as_bytes(), 0) % self.slots) as usize;
        first_eligible(cx, nodes, self.table[slot..].iter().chain(&self.table[..slot]).copied())
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

/// Returns whether `number` is prime, as the size of a Maglev table must be.
pub fn is_prime(number: u64) -> bool {
    number >= 2
        && (2..)
            .take_while(|divisor| divisor * divisor <= number)
            .all(|divisor| !number.is_multiple_of(divisor))
}

/// A host that takes part in filling the lookup table.
#[derive(Clone, Copy, Debug)]
pub struct TableMember {
    /// Index into the list of hosts.
    pub host: usize,
    /// The host's weight.
    pub weight: u32,
    /// The slot that the host prefers first.
    pub offset: u64,
    /// The distance from one preferred slot to the next.
    pub skip: u64,
}

/// Returns the members for `hosts`, given as (name, weight), in the order of their turns. Hosts of
/// weight 0 are omitted.
pub fn table_members(hosts: &[(&str, u32)], slots: u64) -> Vec<TableMember> {
    let mut indices: Vec<usize> = (0..hosts.len()).filter(|host| hosts[*host].1 > 0).collect();
    indices.order_by_key(|host| hosts[*host].0);
    let member = |host: usize| {
        let (name, weight) = hosts[host];
        let offset = xxhash64(name.as_bytes(), 0) % slots;
        TableMember { host, weight, offset, skip: xxhash64(name.as_bytes(), 1) % (slots - 1) + 1 }
    };
    indices.into_iter().map(member).collect()
}

/// Returns the host index for each slot, or an empty table if there are no members. `slots` must be
/// prime, offsets below it and skips at least 1, so that every host's permutation covers all slots.
pub fn build_table(members: &[TableMember], slots: u64) -> Vec<usize> {
    let Some(heaviest) = members.iter().map(|member| u64::from(member.weight)).max() else {
        return Vec::new();
    };
    const FREE: usize = usize::MAX;
    let mut table = vec![FREE; slots as usize];
    let mut preferred_slot: Vec<u64> = members.iter().map(|member| member.offset).collect();
    // A min-heap of (round, member, claims so far). In Envoy a host claims a slot in every round
    // where round × weight ≥ claims × heaviest. The heap skips the rounds in which no host claims.
    let mut turns: BinaryHeap<_> = (0..members.len()).map(|index| Reverse((1, index, 0))).collect();
    for _ in 0..slots {
        let Some(Reverse((round, index, claims))) = turns.pop() else { break };
        let TableMember { host, weight, skip, .. } = members[index];
        while table[preferred_slot[index] as usize] != FREE {
            let next = preferred_slot[index] + skip;
            preferred_slot[index] = if next < slots { next } else { next - slots };
        }
        table[preferred_slot[index] as usize] = host;
        let claims: u64 = claims + 1;
        turns.push(Reverse((
            (claims * heaviest).div_ceil(weight.into()).max(round + 1),
            index,
            claims,
        )));
    }
    table
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::balance::test_driver::{BalancerDriver, keyed_request, nodes_with_weights};

    fn table_for_hosts(hosts: &[(&str, u32)], slots: u64) -> Vec<usize> {
        build_table(&table_members(hosts, slots), slots)
    }

    #[test]
    fn table_matches_table_1_of_the_paper() {
        let member = |(host, (offset, skip)): (usize, &(u64, u64))| TableMember {
            host,
            weight: 1,
            offset: *offset,
            skip: *skip,
        };
        let fill = |rows: &[(u64, u64)]| {
            build_table(&rows.iter().enumerate().map(member).collect::<Vec<_>>(), 7)
        };
        assert_eq!(fill(&[(3, 4), (0, 2), (3, 1)]), [1, 0, 1, 0, 2, 2, 0]);
        assert_eq!(fill(&[(3, 4), (3, 1)]), [0, 0, 0, 0, 1, 1, 1]);
    }

    /// Envoy, `maglev_lb_test`: Basic, Weighted, LocalityWeightedDifferentLocalityWeights,
    /// LocalityWeightedLopsided.
    #[test]
    fn tables_match_envoy() {
        let ports: Vec<_> = (90..96).map(|port| format!("127.0.0.1:{port}")).collect();
        let equal: Vec<_> = ports.iter().map(|name| (name.as_str(), 1)).collect();
        assert_eq!(table_for_hosts(&equal, 7), [2, 4, 0, 1, 5, 0, 3]);
        let weighted = [("127.0.0.1:90", 1), ("127.0.0.1:91", 2)];
        assert_eq!(
            table_for_hosts(&weighted, 17),
            [1, 0, 0, 1, 0, 1, 1, 0, 1, 1, 1, 1, 1, 0, 1, 0, 1]
        );
        let different = [("127.0.0.1:90", 8), ("127.0.0.1:91", 2), ("127.0.0.1:92", 0)];
        assert_eq!(
            table_for_hosts(&different, 17),
            [1, 0, 0, 0, 0, 0, 1, 0, 0, 1, 0, 1, 0, 0, 0, 0, 0]
        );
        let ports: Vec<_> = (0..1_024).map(|port| format!("127.0.0.1:{port}")).collect();
        let lopsided = |index| if index == 0 { 127 * 1_023 } else { 1 };
        let lopsided: Vec<_> = ports
            .iter()
            .enumerate()
            .map(|(index, name)| (name.as_str(), lopsided(index)))
            .collect();
        let table = table_for_hosts(&lopsided, 65_537);
        let count = |host| table.iter().filter(|slot| **slot == host).count();
        assert_eq!(count(0), 65_537 - 1_023);
        assert_eq!(count(1), 1);
        assert_eq!(count(1_023), 1);
    }

    #[test]
    fn a_table_without_hosts_is_empty_and_one_host_has_all_of_it() {
        assert!(table_for_hosts(&[], 7).is_empty());
        assert!(table_for_hosts(&[("a", 0)], 7).is_empty());
        assert_eq!(table_for_hosts(&[("a", 9)], 2), [0, 0]);
    }

    #[test]
    fn sizes_are_rounded_up_to_primes() {
        let primes = (0..30).filter(|number| is_prime(*number)).collect::<Vec<_>>();
        assert_eq!(primes, [2, 3, 5, 7, 11, 13, 17, 19, 23, 29]);
        assert!(is_prime(65_537));
        assert!(is_prime(655_373));
        assert!(!is_prime(65_535));
    }

    #[test]
    fn down_node_leaves_the_table_and_full_node_is_skipped() {
        let mut driver = BalancerDriver::new("maglev: {table_size: 1009}");
        let mut nodes = nodes_with_weights(&[1; 5]);
        let keys: Vec<_> = (0..500).map(|key| format!("key-{key}")).collect();
        let mut picks = |nodes: &[NodeState]| {
            keys.iter()
                .map(|key| driver.pick(&keyed_request(key), nodes).unwrap().0)
                .collect::<Vec<_>>()
        };
        let before = picks(&nodes);
        nodes[2].eligible = false;
        let full = picks(&nodes);
        assert!(before.iter().zip(&full).all(|(a, b)| if *a == 2 { *b != 2 } else { a == b }));
        nodes[2].up = false;
        let down = picks(&nodes);
        let moved = before.iter().zip(&down).filter(|(a, b)| **a != 2 && a != b).count();
        assert!(!down.contains(&2), "{moved}");
        assert!((1..50).contains(&moved), "{moved}");
    }
}
