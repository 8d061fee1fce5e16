//! A test harness that drives a balancer directly. Nodes are called a, b, c, ...; regions lie on a
//! line.

use super::{Balance, Balancer, Context, Key, NodeState, Outcome, Request};
use crate::testing::build_policy;
use switchyard_base::candidate::CandidateId;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, RegionId, Resources, TaskId};
use switchyard_base::rng::Rng;

pub(crate) struct BalancerDriver {
    balancer: Box<dyn Balancer>,
    rng: Rng,
}

impl BalancerDriver {
    /// Builds `policy`, given in scenario syntax such as `ring_hash: {hash: murmur2}`.
    pub(crate) fn new(policy: &str) -> Self {
        Self { balancer: build_policy::<Balance>(policy), rng: Rng::stream(1, "balance") }
    }

    pub(crate) fn finished(&mut self, node: NodeId, response: Option<Duration>) {
        self.balancer.finished(Time::ZERO, node, TaskId(0), response);
    }

    pub(crate) fn report(&mut self, now: Time, node: NodeId, elapsed: Duration, outcome: Outcome) {
        self.balancer.on_outcome(now, node, TaskId(0), elapsed, outcome);
    }

    pub(crate) fn pick(&mut self, request: &Request, nodes: &[NodeState]) -> Option<NodeId> {
        let mut candidates = Vec::new();
        let distance = |a: RegionId, b: RegionId| Duration(a.0.abs_diff(b.0).into());
        // The first five regions lie 100 km apart, and the others have no position.
        let position_km = |region: RegionId| (region.0 < 5).then(|| f64::from(region.0) * 100.0);
        let kilometres = |a, b| Some((position_km(a)? - position_km(b)?).abs());
        let rng = &mut self.rng;
        let candidate_sink = Some(&mut candidates);
        let mut cx = Context {
            now: Time::ZERO,
            rng,
            distance: &distance,
            kilometres: &kilometres,
            candidates: candidate_sink,
        };
        let chosen = self.balancer.pick(&mut cx, request, nodes);

        assert!(
            chosen.is_none_or(|chosen| nodes[chosen.index()].eligible),
            "only eligible nodes are chosen"
        );
        assert_eq!(
            chosen.is_some(),
            !candidates.is_empty(),
            "a choice lists its candidates with `Context::record_candidate`"
        );
        let candidate_ids: Vec<_> = candidates.iter().map(|candidate| candidate.who).collect();
        assert!(
            (1..candidate_ids.len())
                .all(|index| !candidate_ids[..index].contains(&candidate_ids[index])),
            "each candidate is listed once"
        );
        assert!(
            chosen.is_none_or(|chosen| candidate_ids.contains(&CandidateId::Node(chosen))),
            "the chosen node is a candidate"
        );
        chosen
    }

    /// Makes `count` picks with unchanged node states, and returns the chosen nodes' names.
    pub(crate) fn pick_names(&mut self, nodes: &[NodeState], count: usize) -> String {
        (0..count).map(|_| node_char(self.pick(&request_with_work(1), nodes).unwrap())).collect()
    }

    /// Runs `script` and returns the chosen nodes' names. `r` starts a request, and `- k` finishes
    /// request number k.
    pub(crate) fn run_script(&mut self, weights: &[u32], script: &str) -> String {
        let mut nodes = nodes_with_weights(weights);
        let mut picks: Vec<NodeId> = Vec::new();
        let mut tokens = script.split(' ');
        while let Some(token) = tokens.next() {
            if token == "r" {
                let chosen = self.pick(&request_with_work(1), &nodes).unwrap();
                nodes[chosen.index()].active += 1;
                picks.push(chosen);
            } else {
                let ended = picks[tokens.next().unwrap().parse::<usize>().unwrap()];
                nodes[ended.index()].active -= 1;
                self.finished(ended, Some(Duration::SECOND));
            }
        }
        picks.into_iter().map(node_char).collect()
    }
}

fn node_char(node: NodeId) -> char {
    (b'a' + node.0 as u8) as char
}

/// Makes `picks` picks and returns each node's share of them.
pub(crate) fn pick_shares(policy: &str, nodes: &[NodeState], picks: usize) -> Vec<f64> {
    let mut driver = BalancerDriver::new(policy);
    let mut counts = vec![0; nodes.len()];
    for _ in 0..picks {
        counts[driver.pick(&request_with_work(1), nodes).unwrap().index()] += 1;
    }
    counts.into_iter().map(|count| f64::from(count) / picks as f64).collect()
}

pub(crate) fn request_with_work(work: u64) -> Request<'static> {
    let task = TaskId(0);
    let demand = Resources::default();
    Request {
        task,
        work: Duration(work),
        key: Key::Task(task),
        region: RegionId(0),
        demand,
        // The task is not part of a task graph.
        vertex: None,
        weight: 1,
    }
}

/// Returns a request with the routing key `key`.
pub(crate) fn keyed_request(key: &str) -> Request<'_> {
    Request { key: Key::Named(key), ..request_with_work(1) }
}

/// Returns idle nodes of speed 1 with these weights.
pub(crate) fn nodes_with_weights(weights: &[u32]) -> Vec<NodeState> {
    let node = |(id, &weight): (usize, &u32)| {
        let id = NodeId(id as u16);
        let name = if id.0 < 26 { node_char(id).to_string() } else { id.to_string() };
        NodeState::idle(id, name, weight)
    };
    weights.iter().enumerate().map(node).collect()
}

mod tests {
    use super::*;
    use crate::balance::Balance;
    use switchyard_base::policy::Family;

    #[test]
    fn balancers_return_none_when_no_node_is_eligible() {
        for entry in Balance::TABLE {
            let mut driver = BalancerDriver::new(entry.key);
            let mut nodes = nodes_with_weights(&[1, 2, 3]);
            assert_eq!(driver.pick(&request_with_work(1), &[]), None, "{}", entry.key);
            for node in &mut nodes {
                node.eligible = false;
            }
            assert_eq!(driver.pick(&request_with_work(1), &nodes), None, "{}", entry.key);
            nodes[1].eligible = true;
            assert_eq!(
                driver.pick(&request_with_work(1), &nodes),
                Some(NodeId(1)),
                "{}",
                entry.key
            );
        }
    }
}
