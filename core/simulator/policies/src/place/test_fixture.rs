//! A test fixture for placement policies: three nodes, and tasks that never finish.

use super::{Context, NodeState, PlacePolicy, Request};
use crate::balance::Key;
use switchyard_base::candidate::DecisionCandidate;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, RegionId, Resources, TaskId};
use switchyard_base::rng::Rng;

/// Places `tasks`, a space-separated list of CPU demands, on three nodes with `capacity` CPUs.
/// Returns each task's node, counted from 1. Panics if a task has to wait.
pub(crate) fn pack_on_three_nodes(policy: &str, capacity: u32, tasks: &str) -> Vec<usize> {
    let policy = PlacePolicy::new(policy).unwrap_or_else(|| serde_json::from_str(policy).unwrap());
    let mut placer = policy.build();
    let mut nodes: Vec<NodeState> = (0..3).map(|id| node_with_cpus(id, capacity)).collect();
    let demands: Vec<u32> = tasks.split(' ').map(|cpu| cpu.parse().unwrap()).collect();
    let mut waiting: Vec<Request> =
        demands.iter().enumerate().map(|(id, cpu)| request_for_cpus(id as u32, *cpu)).collect();
    let mut assigned = vec![0; waiting.len()];
    let mut rng = Rng::stream(1, "place");
    while !waiting.is_empty() {
        let mut cx = Context {
            now: Time(0),
            rng: &mut rng,
            distance: &|_, _| Duration::ZERO,
            kilometres: &|_, _| None,
            // No list of candidates is collected to explain the decision.
            candidates: None,
        };
        // The waiting tasks that the policy considers at once.
        let window = &waiting[..waiting.len().min(placer.window())];
        let placement = placer.place(&mut cx, window, &nodes).expect("the task fits on some node");
        let request = waiting.remove(placement.task);
        nodes[placement.node.index()].free.reserve(&request.demand);
        nodes[placement.node.index()].active += 1;
        nodes[placement.node.index()].backlog += request.work;
        assigned[request.task.index()] = placement.node.index() + 1;
    }
    assigned
}

/// Runs `policy` until it places nothing more. Returns the (task index, node index) pairs in task
/// order, and the candidates that the first decision compared. For a policy that searches for an
/// optimal placement, candidate 0 holds the bound on the objective and candidate 1 the value of the
/// placement found.
pub(crate) fn run_placer(
    policy: &str,
    tasks: &[Request<'static>],
    nodes: &[NodeState],
) -> (Vec<(usize, usize)>, Vec<DecisionCandidate>) {
    let mut placer =
        PlacePolicy::new(policy).unwrap_or_else(|| serde_json::from_str(policy).unwrap()).build();
    let mut waiting = tasks.to_vec();
    let mut nodes = nodes.to_vec();
    let mut assigned = Vec::new();
    let mut first_candidates = Vec::new();
    let mut rng = Rng::stream(1, "place");

    loop {
        let mut candidates = Vec::new();
        let mut cx = Context {
            now: Time(0),
            rng: &mut rng,
            distance: &|_, _| Duration::ZERO,
            kilometres: &|_, _| None,
            candidates: Some(&mut candidates),
        };
        let Some(placement) = placer.place(&mut cx, &waiting, &nodes) else { break };
        if assigned.is_empty() {
            first_candidates = candidates;
        }

        let request = waiting.remove(placement.task);
        let node = nodes.iter_mut().find(|node| node.id == placement.node).unwrap();
        assert!(node.can_take(&request), "the task fits on the chosen node");
        node.free.reserve(&request.demand);
        node.active += 1;
        assigned.push((request.task.index(), placement.node.index()));
    }

    assigned.sort_unstable();
    (assigned, first_candidates)
}

pub(crate) fn node_with_cpus(id: u16, cpu: u32) -> NodeState {
    let capacity = Resources { cpu: cpu * 1_000, memory: 0, disk: 0 };
    NodeState {
        id: NodeId(id),
        up: true,
        eligible: true,
        weight: 1,
        active: 0,
        backlog: Duration::ZERO,
        speed: 1_000,
        price: u64::from(cpu) * 1_000,
        name: format!("w{}", id + 1).into(),
        removed: false,
        unreserved: Resources::default(),
        region: RegionId(0),
        capacity,
        free: capacity,
    }
}

pub(crate) fn request_for_cpus(id: u32, cpu: u32) -> Request<'static> {
    Request {
        task: TaskId(id),
        // The task is not part of a dependency graph.
        vertex: None,
        work: Duration::SECOND,
        region: RegionId(0),
        key: Key::Task(TaskId(id)),
        demand: Resources { cpu: cpu * 1_000, memory: 0, disk: 0 },
        weight: 1,
    }
}
