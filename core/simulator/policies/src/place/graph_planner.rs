//! Shared code of the policies for task graphs. The whole graph is scheduled once for the nodes
//! that are up. When that set changes, the tasks that have not started are scheduled again, around
//! those that are running. Each node gets its tasks in the order of the schedule, and runs as many
//! at once as its resources allow.
//!
//! The schedule accounts only for the declared work of the graph's tasks, so the run may fall
//! behind it; its order and nodes are kept regardless. Tasks outside the graph go to the first node
//! that fits. If nothing is running and the next scheduled task cannot start, for example because
//! it was not admitted, the schedule is bypassed.

use super::mapping::{run_time, usable_capacity};
use super::{Context, NodeState, Placement, Placer, Request, StartedVertex, TaskGraphInfo};
use crate::balance::Key;
use std::sync::Arc;
use switchyard_algorithms::optimize::heft::{Dag, Schedule};
use switchyard_base::ids::{NodeId, RegionId, Resources, TaskId};
use switchyard_base::order::Sort as _;

/// Maximum number of (task, node) pairs for which a schedule is computed.
const PAIRS_MAX: usize = 4_000_000;

/// Number of waiting tasks that are considered.
const WINDOW: usize = 10_000;

/// A rule that makes a schedule of the whole graph.
#[derive(Clone, Debug)]
pub(super) struct GraphPlanner {
    rule: fn(&Dag) -> Schedule,
    plan: Plan,
}

impl GraphPlanner {
    pub fn new(rule: fn(&Dag) -> Schedule) -> Self {
        Self { rule, plan: Plan::default() }
    }
}

impl Placer for GraphPlanner {
    fn window(&self) -> usize {
        WINDOW
    }

    fn prepare(&mut self, graph_info: &TaskGraphInfo) {
        self.plan.prepare(graph_info);
    }

    fn mark_dispatched(&mut self, vertex: usize) {
        self.plan.is_dispatched[vertex] = true;
    }

    fn plans_graph(&self) -> bool {
        true
    }

    fn set_started(&mut self, started: Arc<[StartedVertex]>, capacities: Arc<[Resources]>) {
        self.plan.started = started;
        self.plan.capacities = capacities;
    }

    fn place(
        &mut self,
        cx: &mut Context,
        waiting: &[Request],
        nodes: &[NodeState],
    ) -> Option<Placement> {
        self.plan.next(self.rule, cx, waiting, nodes)
    }

    fn boxed_clone(&self) -> Box<dyn Placer> {
        Box::new(self.clone())
    }
}

/// The task graph and the current schedule.
#[derive(Clone, Debug, Default)]
struct Plan {
    tasks: Option<Arc<Tasks>>,
    /// The nodes that were up at planning time.
    nodes: Vec<NodeId>,
    /// The tasks that had started at planning time.
    started: Arc<[StartedVertex]>,
    /// The resources that containers left for tasks at planning time, indexed by node.
    capacities: Arc<[Resources]>,
    schedule: Option<Arc<Order>>,
    /// Whether each vertex has been dispatched.
    is_dispatched: Vec<bool>,
}

#[derive(Debug)]
struct Tasks {
    requests: Vec<Request<'static>>,
    /// The dependencies, as (from vertex, to vertex, transfer time in microseconds).
    edges: Vec<(usize, usize, u64)>,
}

/// The planned start and node of each vertex, and the order on each node.
#[derive(Debug)]
struct Order {
    start: Vec<u64>,
    /// `None` for a task that had started on a node outside the plan.
    node: Vec<Option<NodeId>>,
    /// The vertices of each node in execution order, indexed like the nodes that were up at
    /// planning time.
    queues: Vec<Vec<usize>>,
}

impl Plan {
    pub fn prepare(&mut self, graph_info: &TaskGraphInfo) {
        let request = |vertex: usize| Request {
            task: TaskId(0),
            vertex: Some(vertex as u32),
            work: graph_info.work[vertex],
            region: RegionId(0),
            demand: graph_info.demand[vertex],
            weight: 1,
            key: Key::Task(TaskId(0)),
        };
        let edge = |from: usize| {
            let after = graph_info.graph.successors(from).iter();
            // `fetch` is the time to transfer a task's output.
            after.map(move |to| (from, *to as usize, graph_info.fetch[from].0))
        };
        let count = graph_info.graph.len();
        let tasks = Tasks {
            requests: (0..count).map(request).collect(),
            edges: (0..count).flat_map(edge).collect(),
        };
        *self = Self {
            tasks: Some(Arc::new(tasks)),
            is_dispatched: vec![false; count],
            ..Self::default()
        };
    }

    /// Returns the next task to dispatch under the schedule computed by `rule`.
    pub fn next(
        &mut self,
        rule: fn(&Dag) -> Schedule,
        cx: &mut Context,
        waiting: &[Request],
        nodes: &[NodeState],
    ) -> Option<Placement> {
        let ids: Vec<NodeId> = nodes.iter().filter(|node| node.up).map(|node| node.id).collect();
        if ids != self.nodes {
            let mut up: Vec<NodeState> = nodes.iter().filter(|node| node.up).cloned().collect();
            for node in &mut up {
                if let Some(&capacity) = self.capacities.get(node.id.index()) {
                    node.capacity = capacity;
                    node.free = capacity;
                }
            }
            self.schedule = self
                .tasks
                .as_ref()
                .and_then(|tasks| tasks.schedule(rule, &up, &self.started))
                .map(Arc::new);
            self.nodes = ids;
        }

        let planned = self
            .schedule
            .clone()
            .and_then(|order| self.next_planned_placement(&order, waiting, nodes));
        if let Some((start, placement)) = planned {
            cx.record_candidate(placement.node, start.min(i64::MAX as u64) as i64);
            return Some(self.dispatch(placement, waiting));
        }

        let idle = nodes.iter().all(|node| !node.up || node.active == 0);
        let may_bypass = |request: &Request| match (&self.schedule, request.vertex) {
            (Some(order), Some(vertex)) => idle || order.node[vertex as usize].is_none(),
            _ => true,
        };
        let task = waiting.iter().position(|request| {
            may_bypass(request) && nodes.iter().any(|node| node.can_take(request))
        })?;
        let node = nodes.iter().find(|node| node.can_take(&waiting[task]))?.id;
        Some(self.dispatch(Placement { task, node }, waiting))
    }

    fn dispatch(&mut self, placement: Placement, waiting: &[Request]) -> Placement {
        if let Some(vertex) = waiting[placement.task].vertex {
            self.is_dispatched[vertex as usize] = true;
        }
        placement
    }

    /// Returns the planned start and placement of the earliest waiting task that fits its node, and
    /// is either next on that node or was dispatched before.
    fn next_planned_placement(
        &self,
        order: &Order,
        waiting: &[Request],
        nodes: &[NodeState],
    ) -> Option<(u64, Placement)> {
        let next: Vec<Option<usize>> = order
            .queues
            .iter()
            .map(|queue| queue.iter().copied().find(|vertex| !self.is_dispatched[*vertex]))
            .collect();
        let startable = |(task, request): (usize, &Request)| {
            let vertex = request.vertex? as usize;
            let node = order.node[vertex]?;
            let machine = self.nodes.iter().position(|candidate| *candidate == node)?;
            let is_due = self.is_dispatched[vertex] || next[machine] == Some(vertex);
            let fits = nodes.iter().any(|state| state.id == node && state.can_take(request));
            (is_due && fits).then_some((order.start[vertex], Placement { task, node }))
        };
        waiting
            .iter()
            .enumerate()
            .filter_map(startable)
            .min_by_key(|(start, placement)| (*start, placement.task))
    }
}

impl Tasks {
    fn schedule(
        &self,
        rule: fn(&Dag) -> Schedule,
        nodes: &[NodeState],
        started: &[StartedVertex],
    ) -> Option<Order> {
        if nodes.is_empty() || self.requests.len().saturating_mul(nodes.len()) > PAIRS_MAX {
            return None;
        }
        let times = self
            .requests
            .iter()
            .map(|task| nodes.iter().map(|node| run_time(task, node)).collect())
            .collect();
        let mut dag = Dag::new(times, &self.edges).ok()?;
        dag.set_resources(
            nodes.iter().map(usable_capacity).collect(),
            self.requests.iter().map(|task| task.demand).collect(),
        );
        for task in started {
            let processor = nodes.iter().position(|node| Some(node.id) == task.node);
            dag.set_started(task.vertex, processor, task.time_left.0);
        }
        let schedule = rule(&dag);

        let mut queues = vec![Vec::new(); nodes.len()];
        let mut vertices: Vec<usize> = (0..schedule.slots.len()).collect();
        vertices
            .order_by_key(|vertex| (schedule.slots[*vertex].start, schedule.slots[*vertex].finish));
        for vertex in vertices {
            if let Some(queue) = queues.get_mut(schedule.slots[vertex].processor) {
                queue.push(vertex);
            }
        }
        Some(Order {
            start: schedule.slots.iter().map(|slot| slot.start).collect(),
            node: schedule.slots.iter().map(|slot| Some(nodes.get(slot.processor)?.id)).collect(),
            queues,
        })
    }
}

/// Returns the nodes that `policy` picks for a test graph. Task 0 is independent and takes 6.4 s.
/// Task 1 takes 6 s, and its output needs 1 s to reach task 2, which takes 1 s. The two nodes have
/// speeds 1 and 2.
#[cfg(test)]
pub(super) fn placed_nodes(policy: &str) -> Vec<NodeId> {
    use crate::place::PlacePolicy;
    use crate::place::test_fixture::{node_with_cpus, request_for_cpus};
    use switchyard_base::clock::{Duration, Time};
    use switchyard_base::graph::Graph;

    let work = [6_400, 6_000, 1_000].map(Duration::from_millis);
    let demand = [request_for_cpus(0, 1).demand; 3];
    let after = ["before".to_owned()];
    let graph = Graph::new(&[(None, &[]), (Some("before"), &[]), (None, &after)]).unwrap();
    let fetch = [0, 1_000, 0].map(Duration::from_millis);
    let mut placer = PlacePolicy::new(policy).unwrap().build();
    placer.prepare(&TaskGraphInfo { graph: &graph, work: &work, demand: &demand, fetch: &fetch });

    let nodes = [node_with_cpus(0, 1), NodeState { speed: 2_000, ..node_with_cpus(1, 1) }];
    let waiting = |vertex: usize| Request {
        vertex: Some(vertex as u32),
        work: work[vertex],
        ..request_for_cpus(vertex as u32, 1)
    };

    let mut rng = switchyard_base::rng::Rng::stream(1, "place");
    let mut assigned = vec![NodeId(0); 3];
    for mut ready in [vec![waiting(0), waiting(1)], vec![waiting(2)]] {
        while !ready.is_empty() {
            let mut cx = Context {
                now: Time::ZERO,
                rng: &mut rng,
                distance: &|_, _| Duration::ZERO,
                kilometres: &|_, _| None,
                // The reasons for decisions are not recorded.
                why: None,
            };
            let Some(placement) = placer.place(&mut cx, &ready, &nodes) else { break };
            assigned[ready.remove(placement.task).task.index()] = placement.node;
        }
    }
    assigned
}
