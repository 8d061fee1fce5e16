//! Load balancing exercises: which backend gets each request. They use the same policy
//! implementations as scenarios. This module covers round robin and least connections, `hashing`
//! covers key-based policies, and `regions` covers region-based ones.

pub(super) mod hashing;
pub(super) mod regions;

use switchyard_base::numbers::gcd;

use super::Problem;
use super::answer::Answer;
use super::json_input::JsonInput;
use std::collections::BTreeMap;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, RegionId, Resources, TaskId};
use switchyard_base::rng::Rng;
use switchyard_policies::balance::{BalancePolicy, Balancer, Context, Key, NodeState, Request};

/// The maximum number of backends. Each is named by one letter.
const BACKENDS_MAX: usize = 26;

/// The largest weight.
const WEIGHT_MAX: i64 = 1_000_000;

/// The maximum number of picks in one answer.
const PICKS_MAX: u64 = 1_000_000;

/// Computes `sequence_one_cycle` from `weights`. The cycle's length is the sum of the weights
/// divided by their greatest common divisor.
pub(super) fn smooth_weighted_round_robin(case: &JsonInput) -> Result<Answer, Problem> {
    solve_one_cycle(case, "smooth_weighted_round_robin", "sequence_one_cycle")
}

/// Computes `sequence`, one cycle of picks, from `weights`.
pub(super) fn lvs_weighted_round_robin(case: &JsonInput) -> Result<Answer, Problem> {
    solve_one_cycle(case, "lvs_weighted_round_robin", "sequence")
}

fn solve_one_cycle(
    case: &JsonInput,
    policy: &str,
    output_key: &'static str,
) -> Result<Answer, Problem> {
    let nodes = read_nodes(case)?;
    let sum: u64 = nodes.iter().map(|node| u64::from(node.weight)).sum();
    let picks = sum / nodes.iter().map(|node| u64::from(node.weight)).fold(0, gcd);
    if picks > PICKS_MAX {
        return Err(case.problem_at(
            "weights",
            format!("one cycle is {picks} picks: expected at most {PICKS_MAX}"),
        ));
    }
    let mut harness = BalancerHarness::new(policy);
    let sequence = (0..picks).map(|_| backend_char(harness.pick(&nodes))).collect();
    Ok(Answer::Record(vec![(output_key, Answer::Text(sequence))]))
}

/// Computes the output `nginx`, the backend of each request in order, from `weights` and `ops`.
/// `["req", k]` starts a request that stays active until `["done", k]`.
pub(super) fn least_connections(case: &JsonInput) -> Result<Answer, Problem> {
    let mut nodes = read_nodes(case)?;
    let mut harness = BalancerHarness::new("least_connections");
    let mut active_requests: BTreeMap<i64, NodeId> = BTreeMap::new();
    let mut sequence = String::new();
    for op in case.list("ops")? {
        let (verb, request) = read_op(&op)?;
        if verb == "req" {
            let chosen = harness.pick(&nodes);
            if active_requests.insert(request, chosen).is_some() {
                return Err(op.problem(format!("request {request} is already there")));
            }
            nodes[chosen.index()].active += 1;
            sequence.push(backend_char(chosen));
        } else {
            let node = active_requests
                .remove(&request)
                .ok_or_else(|| op.problem(format!("there is no request {request} to end")))?;
            nodes[node.index()].active -= 1;
            harness.balancer.finished(Time::ZERO, node, TaskId(0), None);
        }
    }
    Ok(Answer::Record(vec![("nginx", Answer::Text(sequence))]))
}

fn read_op<'a>(op: &JsonInput<'a>) -> Result<(&'a str, i64), Problem> {
    let parts = op.items()?;
    let [verb, request] = &parts[..] else {
        return Err(op.mismatch(r#"["req", k] or ["done", k]"#));
    };
    match verb.as_text()? {
        word @ ("req" | "done") => Ok((word, request.as_integer(0, i64::MAX)?)),
        _ => Err(verb.mismatch(r#""req" or "done""#)),
    }
}

/// A balancer with the context it needs to run outside a simulation.
pub(super) struct BalancerHarness {
    balancer: Box<dyn Balancer>,
    rng: Rng,
}

impl BalancerHarness {
    pub(super) fn new(policy: &str) -> Self {
        let policy = BalancePolicy::new(policy).expect("the key names a built-in policy");
        Self { balancer: policy.build(), rng: Rng::stream(0, "balance") }
    }

    /// Returns one idle node for each weight.
    pub(super) fn idle_nodes(weights: &[u32]) -> Vec<NodeState> {
        let node = |(id, &weight): (usize, &u32)| {
            NodeState::idle(NodeId(id as u16), NodeId(id as u16).to_string(), weight)
        };
        weights.iter().enumerate().map(node).collect()
    }

    fn pick(&mut self, nodes: &[NodeState]) -> NodeId {
        self.pick_for_work(Duration::SECOND, nodes)
    }

    /// Picks the node for a task of length `work`.
    pub(super) fn pick_for_work(&mut self, work: Duration, nodes: &[NodeState]) -> NodeId {
        self.choose(work, Key::Task(TaskId(0)), nodes)
    }

    /// Picks the node for a task with the hash key `key`.
    fn pick_by_key(&mut self, key: &str, nodes: &[NodeState]) -> NodeId {
        self.choose(Duration::SECOND, Key::Named(key), nodes)
    }

    fn choose(&mut self, work: Duration, key: Key, nodes: &[NodeState]) -> NodeId {
        let task = TaskId(0);
        let demand = Resources::default();
        // The task is no vertex of a task graph.
        let request =
            Request { task, vertex: None, work, key, region: RegionId(0), demand, weight: 1 };
        let mut cx = Context {
            now: Time::ZERO,
            rng: &mut self.rng,
            distance: &|_, _| Duration::ZERO,
            kilometres: &|_, _| None,
            // The compared candidates are not recorded.
            candidates: None,
        };
        self.balancer.pick(&mut cx, &request, nodes).expect("there is a node that can be chosen")
    }
}

/// Builds nodes from the case's `weights`. Nodes of weight 0 are not eligible.
fn read_nodes(case: &JsonInput) -> Result<Vec<NodeState>, Problem> {
    let weights = case.list("weights")?;
    if weights.is_empty() || weights.len() > BACKENDS_MAX {
        return Err(case.problem_at(
            "weights",
            format!("expected 1 to {BACKENDS_MAX} weights, not {}", weights.len()),
        ));
    }
    let mut nodes = BalancerHarness::idle_nodes(&read_weights(case, &weights)?);
    for node in &mut nodes {
        node.eligible = node.weight > 0;
    }
    Ok(nodes)
}

/// Reads non-negative weights, at least one of which must be positive.
fn read_weights(case: &JsonInput, weights: &[JsonInput]) -> Result<Vec<u32>, Problem> {
    let weights = weights.iter().map(|weight| Ok(weight.as_integer(0, WEIGHT_MAX)? as u32));
    let weights = weights.collect::<Result<Vec<_>, _>>()?;
    if weights.iter().any(|weight| *weight > 0) {
        Ok(weights)
    } else {
        Err(case.problem_at("weights", "expected at least one weight above 0"))
    }
}

fn backend_char(node: NodeId) -> char {
    char::from(b'a' + node.0 as u8)
}
