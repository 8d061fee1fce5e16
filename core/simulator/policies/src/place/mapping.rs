//! Shared code of the heuristics for independent tasks on heterogeneous machines. The whole window
//! (the first waiting tasks) is mapped to machines as if no more tasks will arrive, and the tasks
//! that can start now are dispatched. Each decision computes a new mapping.
//!
//! A node is ready for a task as soon as the tasks before it have freed enough resources, so a node
//! with several cores takes several tasks at once.

use super::{Context, NodeState, Placement, Placer, Request};
use crate::queue::PlacedTask;
use switchyard_algorithms::optimize::list::{Rule, map_with_demands};
use switchyard_algorithms::optimize::machine::MachinePlan;
use switchyard_base::clock::Time;
use switchyard_base::ids::Resources;
use switchyard_base::policy::{Param, ParamKind, Values};

/// The time of a task on a machine that can never run it, in microseconds: above 30 years.
const NEVER: u64 = 1 << 50;

pub(super) const PARAMS: &[Param] = &[Param {
    key: "window",
    help: "How many waiting tasks it maps together: a larger number gives better plans, but takes longer.",
    kind: ParamKind::Integer { min: 1, max: 1_000, default: 32 },
}];

/// A placement policy that maps a window of waiting tasks with a heuristic `rule`, such as min-min.
#[derive(Clone, Debug)]
pub(super) struct Mapper {
    rule: Rule,
    window: usize,
    /// The tasks that hold resources, for the next decision only.
    running: Vec<PlacedTask>,
}

impl Mapper {
    /// Creates a mapper from the values of [`PARAMS`].
    pub fn new(rule: Rule, values: &Values) -> Self {
        Self { rule, window: values.by_key(PARAMS).integer("window") as usize, running: Vec::new() }
    }
}

impl Placer for Mapper {
    fn window(&self) -> usize {
        self.window
    }

    fn place(
        &mut self,
        cx: &mut Context,
        waiting: &[Request],
        nodes: &[NodeState],
    ) -> Option<Placement> {
        next_placement(self.rule, cx, waiting, nodes, &std::mem::take(&mut self.running))
    }

    fn watches(&self) -> bool {
        true
    }

    fn set_running(&mut self, running: Vec<PlacedTask>) {
        self.running = running;
    }

    fn boxed_clone(&self) -> Box<dyn Placer> {
        Box::new(self.clone())
    }
}

/// Returns the next task to dispatch under `rule`. Among the tasks that are first on their node and
/// fit there now, it is the one with the earliest mapped start.
fn next_placement(
    rule: Rule,
    cx: &mut Context,
    waiting: &[Request],
    nodes: &[NodeState],
    running: &[PlacedTask],
) -> Option<Placement> {
    // A node that can run none of the tasks must not count as their second-best choice.
    let is_usable = |node: &NodeState| waiting.iter().any(|task| run_time(task, node) < NEVER);
    let machines: Vec<_> = nodes.iter().filter(|node| node.up && is_usable(node)).collect();
    if machines.is_empty() || waiting.is_empty() {
        return None;
    }

    let time: Vec<Vec<u64>> = waiting
        .iter()
        .map(|task| machines.iter().map(|node| run_time(task, node)).collect())
        .collect();
    let demands: Vec<_> = waiting.iter().map(|task| task.demand).collect();
    let plans = plan_running(&machines, running, cx.now);
    let mapping = map_with_demands(rule, &time, &demands, plans.clone());
    let start = |task: usize| mapping.finish[task] - time[task][mapping.machine[task]];

    // Find the first task mapped to each machine; its later tasks have to wait.
    let mut first: Vec<Option<usize>> = vec![None; machines.len()];
    for task in 0..waiting.len() {
        let first = &mut first[mapping.machine[task]];
        if first.is_none_or(|other| start(task) < start(other)) {
            *first = Some(task);
        }
    }
    let startable = |(machine, task): (usize, Option<usize>)| {
        let task = task?;
        machines[machine]
            .can_take(&waiting[task])
            .then(|| (start(task), task, machines[machine].id))
    };
    let (_, task, node) = first.into_iter().enumerate().filter_map(startable).min()?;

    for (index, machine) in
        machines.iter().enumerate().filter(|(index, _)| time[task][*index] < NEVER)
    {
        cx.record_candidate(
            machine.id,
            (plans[index].ready_time(&demands[task]) + time[task][index]).min(i64::MAX as u64)
                as i64,
        );
    }
    Some(Placement { task, node })
}

/// Returns the microseconds that `node` needs to run `task` alone, or `NEVER` if the task cannot
/// fit.
pub(super) fn run_time(task: &Request, node: &NodeState) -> u64 {
    if usable_capacity(node).fits(&task.demand) {
        node.time_for(task.work).0.min(NEVER / 2)
    } else {
        NEVER
    }
}

/// Returns the resources of `node` that a task can wait for.
pub(super) fn usable_capacity(node: &NodeState) -> Resources {
    // On a node without tasks, any used capacity is held by containers.
    let is_idle = node.active == 0 && node.backlog.is_zero();
    if is_idle { node.free } else { node.capacity }
}

/// Returns the plan of each machine with its `running` tasks, in microseconds from `now`.
fn plan_running(machines: &[&NodeState], running: &[PlacedTask], now: Time) -> Vec<MachinePlan> {
    let mut by_machine = vec![Vec::new(); machines.len()];
    for (index, task) in running.iter().enumerate() {
        if let Ok(machine) = machines.binary_search_by_key(&task.node, |node| node.id) {
            by_machine[machine].push(index);
        }
    }

    let mut plans = Vec::new();
    for (node, indices) in machines.iter().zip(by_machine) {
        if indices.is_empty() {
            // A caller that lists no tasks has its backlog spread over the cores.
            let cores = u64::from((node.capacity.cpu / 1_000).max(1));
            let ready = node.time_for(node.backlog).0.min(NEVER) / cores;
            plans.push(MachinePlan::new(usable_capacity(node), ready));
            continue;
        }

        let mut capacity = node.free;
        for &index in &indices {
            capacity.release(&running[index].item.demand);
            // Under processor sharing, the tasks have reserved no CPU.
            capacity.cpu = capacity.cpu.min(node.capacity.cpu);
        }
        let mut plan = MachinePlan::new(capacity, 0);
        for index in indices {
            let PlacedTask { item, since, .. } = &running[index];
            // A task that has run longer than predicted is expected to end imminently.
            let time_left = (*since + node.time_for(item.remaining)).since(now);
            plan.add(&item.demand, time_left.0.clamp(1, NEVER));
        }
        plans.push(plan);
    }
    plans
}

/// Simulates `policy` and returns the node of each task, in task order. The policies' tests use it.
#[cfg(test)]
pub(super) fn placed_nodes(
    policy: &str,
    works: &[u64],
    speeds: &[u32],
) -> Vec<switchyard_base::ids::NodeId> {
    use crate::place::PlacePolicy;
    use crate::place::test_fixture::{node_with_cpus, request_for_cpus};
    use switchyard_base::clock::Duration;
    use switchyard_base::ids::NodeId;

    let mut placer = PlacePolicy::new(policy).unwrap().build();
    let node = |(id, speed): (usize, &u32)| NodeState {
        speed: speed * 1_000,
        ..node_with_cpus(id as u16, 1)
    };
    let mut nodes: Vec<NodeState> = speeds.iter().enumerate().map(node).collect();
    let task = |(id, work): (usize, &u64)| Request {
        work: Duration::from_secs(*work),
        ..request_for_cpus(id as u32, 1)
    };
    let mut waiting: Vec<Request> = works.iter().enumerate().map(task).collect();

    let mut assigned = vec![NodeId(0); works.len()];
    let mut rng = switchyard_base::rng::Rng::stream(1, "place");
    let mut running: Vec<(Time, Request, NodeId)> = Vec::new();
    let mut now = Time::ZERO;
    while !waiting.is_empty() {
        let mut cx = Context {
            now,
            rng: &mut rng,
            distance: &|_, _| Duration::ZERO,
            kilometres: &|_, _| None,
            // No explanation of the decision is recorded.
            candidates: None,
        };
        match placer.place(&mut cx, &waiting, &nodes) {
            Some(placement) => {
                let request = waiting.remove(placement.task);
                let node = &mut nodes[placement.node.index()];
                node.free.reserve(&request.demand);
                node.backlog += request.work;
                running.push((now + node.time_for(request.work), request, placement.node));
                assigned[request.task.index()] = placement.node;
            }
            None => {
                running.sort_by_key(|(end, request, _)| (*end, request.task));
                let (end, request, node) = running.remove(0);
                let node = &mut nodes[node.index()];
                node.free.release(&request.demand);
                node.backlog = node.backlog.saturating_sub(request.work);
                now = end;
            }
        }
    }
    assigned
}
