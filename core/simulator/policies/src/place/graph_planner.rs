//! Shared code of the policies for task graphs. The tasks that have arrived are scheduled for the
//! nodes that are up. When further tasks arrive or that set changes, the tasks that have not
//! started are scheduled again, around those that are running. Each node gets its tasks in the
//! order of the schedule, and runs as many at once as its resources allow.
//!
//! The schedule accounts only for the predicted work of its tasks, so the run may fall behind it;
//! its order and nodes are kept regardless. Tasks outside the schedule go to the first node that
//! fits. If nothing is running and the next scheduled task cannot start, for example because it was
//! not admitted, the schedule is bypassed.

use super::mapping::{run_time, usable_capacity};
use super::{
    Context, NodeState, Placement, Placer, PlanScope, PlannedTask, Request, TaskGraphInfo,
};
use crate::balance::Key;
use std::collections::BTreeMap;
use std::sync::Arc;
use switchyard_algorithms::optimize::heft::{Dag, Schedule};
use switchyard_base::ids::{NodeId, RegionId, TaskId};
use switchyard_base::order::{CollectOrdered as _, Sort as _};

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

    fn set_scope(&mut self, scope: &Arc<PlanScope>) {
        if !Arc::ptr_eq(&self.plan.scope, scope) {
            self.plan.scope = scope.clone();
            self.plan.nodes.clear();
            self.plan.schedule = None;
        }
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

/// The tasks to plan and the current schedule.
#[derive(Clone, Debug, Default)]
struct Plan {
    /// The successors of each vertex, with the transfer time to them in microseconds.
    successors: Arc<[Vec<(u32, u64)>]>,
    scope: Arc<PlanScope>,
    /// The nodes that were up at planning time.
    nodes: Vec<NodeId>,
    schedule: Option<Arc<Order>>,
    /// Whether each vertex has been dispatched.
    is_dispatched: Vec<bool>,
}

/// The identity of a task in a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum PlanKey {
    Vertex(u32),
    Task(TaskId),
}

impl PlanKey {
    fn new(vertex: Option<u32>, task: TaskId) -> Self {
        vertex.map_or(Self::Task(task), Self::Vertex)
    }
}

/// The planned start and node of each task of the scope, and the order on each node.
#[derive(Debug)]
struct Order {
    /// The index of each task in the scope.
    indices: BTreeMap<PlanKey, usize>,
    start: Vec<u64>,
    /// `None` for a task that had started on a node outside the plan.
    node: Vec<Option<NodeId>>,
    /// The tasks of each node in execution order, indexed like the nodes that were up at planning
    /// time.
    queues: Vec<Vec<usize>>,
}

impl Order {
    fn index_of(&self, request: &Request) -> Option<usize> {
        self.indices.get(&PlanKey::new(request.vertex, request.task)).copied()
    }
}

impl Plan {
    /// Stores the graph. The scope is the whole graph until the caller sets another.
    pub fn prepare(&mut self, graph_info: &TaskGraphInfo) {
        let task = |vertex: usize| PlannedTask {
            task: TaskId(0),
            vertex: Some(vertex as u32),
            work: graph_info.work[vertex],
            demand: graph_info.demand[vertex],
            is_awaited: true,
            started: None,
        };

        let count = graph_info.graph.len();
        let mut successors = vec![Vec::new(); count];
        for (to, times) in graph_info.fetch.iter().enumerate() {
            for (from, time) in graph_info.graph.predecessors(to).iter().zip(times) {
                successors[*from as usize].push((to as u32, time.0));
            }
        }

        let tasks = (0..count).map(task).collect();
        *self = Self {
            successors: successors.into(),
            scope: Arc::new(PlanScope { tasks, capacities: Vec::new() }),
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
                if let Some(&capacity) = self.scope.capacities.get(node.id.index()) {
                    node.capacity = capacity;
                    node.free = capacity;
                }
            }
            self.schedule = self.schedule(rule, &up).map(Arc::new);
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
        let is_planned = |request: &Request| {
            let order = self.schedule.as_ref();
            order.and_then(|order| order.node[order.index_of(request)?]).is_some()
        };
        let task = waiting.iter().position(|request| {
            (idle || !is_planned(request)) && nodes.iter().any(|node| node.can_take(request))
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
        let tasks = &self.scope.tasks;
        let indices: Vec<_> = waiting.iter().map(|request| order.index_of(request)).collect();
        let mut is_pending: Vec<bool> = tasks.iter().map(|task| task.is_awaited).collect();
        for index in indices.iter().flatten() {
            is_pending[*index] = true;
        }
        let was_dispatched = |index: usize| {
            tasks[index].vertex.is_some_and(|vertex| self.is_dispatched[vertex as usize])
        };

        let next: Vec<Option<usize>> = order
            .queues
            .iter()
            .map(|queue| {
                queue.iter().copied().find(|task| is_pending[*task] && !was_dispatched(*task))
            })
            .collect();
        let startable = |(task, request): (usize, &Request)| {
            let index = indices[task]?;
            let node = order.node[index]?;
            let machine = self.nodes.iter().position(|candidate| *candidate == node)?;
            let is_due = was_dispatched(index) || next[machine] == Some(index);
            let fits = nodes.iter().any(|state| state.id == node && state.can_take(request));
            (is_due && fits).then_some((order.start[index], Placement { task, node }))
        };
        waiting
            .iter()
            .enumerate()
            .filter_map(startable)
            .min_by_key(|(start, placement)| (*start, placement.task))
    }

    /// Schedules the tasks of the scope on `nodes`.
    fn schedule(&self, rule: fn(&Dag) -> Schedule, nodes: &[NodeState]) -> Option<Order> {
        let tasks = &self.scope.tasks;
        if nodes.is_empty()
            || tasks.is_empty()
            || tasks.len().saturating_mul(nodes.len()) > PAIRS_MAX
        {
            return None;
        }
        let keys = tasks.iter().map(|task| PlanKey::new(task.vertex, task.task));
        let indices: BTreeMap<PlanKey, usize> = keys.zip(0..).collect_ordered();

        let mut times = Vec::new();
        let mut edges = Vec::new();
        for (from, &PlannedTask { task, vertex, work, demand, .. }) in tasks.iter().enumerate() {
            let key = Key::Task(task);
            let request =
                Request { task, vertex, work, key, region: RegionId(0), demand, weight: 1 };
            times.push(nodes.iter().map(|node| run_time(&request, node)).collect());
            let successors = vertex.and_then(|vertex| self.successors.get(vertex as usize));
            for &(successor, transfer) in successors.into_iter().flatten() {
                if let Some(&to) = indices.get(&PlanKey::Vertex(successor)) {
                    edges.push((from, to, transfer));
                }
            }
        }

        let mut dag = Dag::new(times, &edges).ok()?;
        dag.set_resources(
            nodes.iter().map(usable_capacity).collect(),
            tasks.iter().map(|task| task.demand).collect(),
        );
        for (index, task) in tasks.iter().enumerate() {
            if let Some((host, time_left)) = task.started {
                dag.set_started(index, nodes.iter().position(|node| node.id == host), time_left.0);
            }
        }
        let schedule = rule(&dag);

        let mut queues = vec![Vec::new(); nodes.len()];
        let mut by_start: Vec<usize> = (0..schedule.slots.len()).collect();
        by_start.order_by_key(|task| (schedule.slots[*task].start, schedule.slots[*task].finish));
        for task in by_start {
            if let Some(queue) = queues.get_mut(schedule.slots[task].processor) {
                queue.push(task);
            }
        }
        Some(Order {
            indices,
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
    let fetch = [Vec::new(), Vec::new(), vec![Duration::SECOND]];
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
                candidates: None,
            };
            let Some(placement) = placer.place(&mut cx, &ready, &nodes) else { break };
            assigned[ready.remove(placement.task).task.index()] = placement.node;
        }
    }
    assigned
}
