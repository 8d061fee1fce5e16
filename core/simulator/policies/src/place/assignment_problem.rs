//! The assignment problem over all waiting tasks, shared by several policies: choose which tasks
//! run now, and where, to minimise total running time. A task left waiting costs twice the longest
//! possible running time, so running many tasks comes first. Only CPU is summed against capacity;
//! the other resources are checked when a task is dispatched.

use super::batch::Plan;
use super::{NodeState, Request};
use switchyard_base::policy::{Param, ParamKind};

pub(super) const PARAMS: &[Param] = &[Param {
    key: "window",
    help: "How many waiting tasks it decides on together: a larger number gives better plans, but takes longer.",
    kind: ParamKind::Integer { min: 1, max: 64, default: 16 },
}];

/// Cap on running times, in microseconds (about 3 days).
const TIME_MAX: u64 = 1 << 38;

/// The tasks that fit on some node now, and the nodes that fit some task.
pub(super) struct AssignmentProblem<'a> {
    waiting: &'a [Request<'a>],
    /// Indices of the problem's tasks in `waiting`.
    tasks: Vec<usize>,
    nodes: Vec<&'a NodeState>,
    /// Cost of leaving a task waiting.
    pub wait_cost: i64,
}

/// The index of each task's node within the problem, or `None` if the task waits.
pub(super) type Solution = Vec<Option<usize>>;

impl<'a> AssignmentProblem<'a> {
    /// Builds the problem, or returns `None` if no task fits on any node.
    pub fn new(waiting: &'a [Request<'a>], nodes: &'a [NodeState]) -> Option<Self> {
        let nodes: Vec<_> =
            nodes.iter().filter(|node| waiting.iter().any(|task| node.can_take(task))).collect();
        let fits_somewhere = |task: &usize| nodes.iter().any(|node| node.can_take(&waiting[*task]));
        let tasks: Vec<usize> = (0..waiting.len()).filter(fits_somewhere).collect();
        let mut problem = Self { waiting, tasks, nodes, wait_cost: 0 };
        let pairs = (0..problem.task_count())
            .flat_map(|task| (0..problem.node_count()).map(move |node| (task, node)));
        problem.wait_cost =
            2 * pairs.filter_map(|(task, node)| problem.run_time(task, node)).max()?.max(1);
        Some(problem)
    }

    pub fn task_count(&self) -> usize {
        self.tasks.len()
    }

    pub fn node_count(&self) -> usize {
        self.nodes.len()
    }

    /// Returns a task's CPU demand in thousandths, raised to at least 1 so that every task has a
    /// size.
    pub fn cpu_demand(&self, task: usize) -> u64 {
        u64::from(self.waiting[self.tasks[task]].demand.cpu).max(1)
    }

    /// Returns a node's free CPU in thousandths, plus 1 for every task whose demand was raised
    /// from 0.
    pub fn free_cpu(&self, node: usize) -> u64 {
        let zero_cpu_tasks =
            self.tasks.iter().filter(|task| self.waiting[**task].demand.cpu == 0).count();
        u64::from(self.nodes[node].free.cpu) + zero_cpu_tasks as u64
    }

    /// Returns the running time of `task` on `node`, or `None` if it does not fit.
    pub fn run_time(&self, task: usize, node: usize) -> Option<i64> {
        let request = &self.waiting[self.tasks[task]];
        let node = self.nodes[node];
        node.can_take(request).then(|| node.time_for(request.work).0.min(TIME_MAX) as i64)
    }

    /// Converts `solution` to a plan. `bound` is a lower bound on the cost of any solution.
    pub fn to_plan(&self, solution: &Solution, bound: i64) -> Plan {
        let time = |(task, node): (usize, &Option<usize>)| {
            node.and_then(|node| self.run_time(task, node)).unwrap_or(self.wait_cost)
        };
        let value = solution.iter().enumerate().map(time).sum();
        let pair = |(task, node): (usize, &Option<usize>)| {
            Some((self.tasks[task], self.nodes[(*node)?].id))
        };
        let pairs = solution.iter().enumerate().filter_map(pair).collect();
        Plan { pairs, value, bound: bound.min(value), is_optimal: bound >= value }
    }
}
