//! Ketama: consistent hashing as memcached clients and nginx do it, 160 points on the ring for each
//! unit of weight.
//!
//! The model is nginx's `hash $key consistent`, which agrees with Cache::Memcached::Fast. Each
//! point of a node is the crc32 of its host, a zero byte, its port, and the four little-endian
//! bytes of the previous point (0 for the first). If points collide, only the first is kept. A key
//! belongs to the first point at or after its crc32. A node's points do not depend on other nodes,
//! so when one joins or leaves, no key moves between the rest: removing one of n moves about 1 / n
//! of the keys. An ineligible node is skipped. If the ring would have more than 2²⁰ points, every
//! node's count is scaled down.

use super::hash::CRC32;
use super::hash_fallback::{MemberSnapshot, first_eligible, nodes_in_service};
use super::ring::{POINTS_MAX, Point, Ring};
use super::{Balancer, Context, NodeState, Request};
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, ScoreUnit};

/// Points on the ring for each unit of weight.
pub const POINTS_PER_WEIGHT: u64 = 160;

pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "ketama",
    name: "Ketama",
    summary: "Gives each node 160 points on a ring and each key to the next point: when a node leaves, only its own keys move.",
    source: "nginx 1.22: ngx_http_upstream_hash_module, hash ... consistent",
    measure: ScoreUnit::Turn, // The unit of the scores that explain a choice.
    params: &[],
    build: |_| Box::<Ketama>::default(),
};

#[derive(Clone, Default)]
struct Ketama {
    /// The nodes from which `ring` was built.
    members: MemberSnapshot,
    ring: Ring,
}

impl Balancer for Ketama {
    fn pick(&mut self, cx: &mut Context, request: &Request, nodes: &[NodeState]) -> Option<NodeId> {
        let members = nodes_in_service(nodes);
        if self.members.update_if_changed(&members) {
            self.ring = build_ring(&members);
        }
        first_eligible(
            cx,
            nodes,
            self.ring.walk(CRC32.checksum(request.key.to_string().as_bytes()).into()),
        )
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

pub(super) fn build_ring(members: &[&NodeState]) -> Ring {
    let points = |node: &NodeState| u64::from(node.weight) * POINTS_PER_WEIGHT;
    let total_points: u64 = members.iter().map(|node| points(node)).sum();
    let mut ring = Vec::new();
    for node in members {
        let count = if total_points <= POINTS_MAX {
            points(node)
        } else {
            (points(node) * POINTS_MAX / total_points).max(1)
        };
        ring.extend(point_hashes(&node.name, count).map(|at| Point { at, node: node.id }));
    }
    Ring::without_collisions(ring)
}

/// Returns the ring positions of the first `count` points of `server`.
fn point_hashes(server: &str, count: u64) -> impl Iterator<Item = u64> {
    let (host, port) = split_address(server);
    let mut base = CRC32.digest();
    base.update(host.as_bytes());
    base.update(&[0]);
    base.update(port.as_bytes());
    let mut last = 0_u32;
    (0..count).map(move |_| {
        let mut next = base.clone();
        next.update(&last.to_le_bytes());
        last = next.finalize();
        last.into()
    })
}

/// Splits `server` into host and port. A name that does not end in a colon and digits is all host,
/// as is the path of a Unix socket.
fn split_address(server: &str) -> (&str, &str) {
    if let (Some(scheme), Some(path)) = (server.get(..5), server.get(5..))
        && scheme.eq_ignore_ascii_case("unix:")
    {
        return (path, "");
    }
    let parts = server.rsplit_once(':');
    parts.filter(|(_, port)| port.bytes().all(|byte| byte.is_ascii_digit())).unwrap_or((server, ""))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::balance::test_driver::{BalancerDriver, keyed_request, nodes_with_weights};

    fn servers(count: usize) -> Vec<NodeState> {
        let mut nodes = nodes_with_weights(&vec![1; count]);
        for (port, node) in (18_000..).zip(&mut nodes) {
            node.name = format!("127.0.0.1:{port}").into();
        }
        nodes
    }

    fn picks(nodes: &[NodeState]) -> Vec<u16> {
        let mut driver = BalancerDriver::new("ketama");
        (0..200)
            .map(|key| driver.pick(&keyed_request(&format!("key-{key:03}")), nodes).unwrap().0)
            .collect()
    }

    /// The expected values were recorded from nginx: the first picks of 200 keys on three servers,
    /// and the number of keys that move from four servers to three or five.
    #[test]
    fn keys_go_where_nginx_sends_them_and_few_move() {
        let first_picks: String =
            picks(&servers(3)).iter().take(30).map(|node| char::from(b'a' + *node as u8)).collect();
        assert_eq!(first_picks, "aabcacaccbacbcbaabbbabbaacacba");
        let four = picks(&servers(4));
        let moved: Vec<_> = four.iter().zip(picks(&servers(3))).filter(|(a, b)| *a != b).collect();
        assert_eq!(moved.len(), 40);
        assert!(moved.iter().all(|(from, _)| **from == 3));
        let moved: Vec<_> = four.iter().zip(picks(&servers(5))).filter(|(a, b)| *a != b).collect();
        assert_eq!(moved.len(), 37);
        assert!(moved.iter().all(|(_, to)| *to == 4));
    }

    #[test]
    fn ineligible_and_removed_servers_give_the_same_picks() {
        let mut four = servers(4);
        four[1].eligible = false;
        let while_ineligible = picks(&four);
        four[1].removed = true;
        assert_eq!(picks(&four), while_ineligible);
    }

    #[test]
    fn an_address_is_a_host_and_digits_after_its_last_colon() {
        for (server, parts) in [
            ("10.0.0.1:80", ("10.0.0.1", "80")),
            ("[::1]:80", ("[::1]", "80")),
            ("w1", ("w1", "")),
            ("a:b", ("a:b", "")),
            ("a:", ("a", "")),
            ("unix:/tmp/x:1", ("/tmp/x:1", "")),
            ("Unix:", ("", "")),
            ("数:1", ("数", "1")),
            ("", ("", "")),
        ] {
            assert_eq!(split_address(server), parts, "{server}");
        }
    }

    #[test]
    fn enormous_weights_share_a_ring_of_bounded_size() {
        let ring =
            build_ring(&nodes_with_weights(&[1_000_000, 1_000_000, 1]).iter().collect::<Vec<_>>());
        let point_count =
            |node| ring.points().iter().filter(|point| point.node.0 == node).count() as u64;
        assert!(ring.points().len() as u64 <= POINTS_MAX + 1);
        assert!(
            (POINTS_MAX / 2 - 1_000..=POINTS_MAX / 2).contains(&point_count(0)),
            "{} {}",
            point_count(0),
            point_count(2)
        );
        assert!(point_count(2) == 1, "{} {}", point_count(0), point_count(2));
    }
}
