//! The differences between two branches (alternative timelines) of a run at one moment: nodes,
//! tasks, metrics.

use serde::Serialize;
use std::collections::BTreeMap;
use switchyard_base::ids::{NodeId, ReplicaId, TaskId};
use switchyard_base::order::CollectOrdered as _;
use switchyard_base::order::Sort as _;
use switchyard_world::view::{ControlView, View, WorkerView};

/// The differences between two views (snapshots of a simulation's state).
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ViewDiff {
    /// Workers that differ in health, in being suspected or cordoned, or in their tasks, or that
    /// exist in only one view.
    pub workers: Vec<NodeId>,
    /// Control nodes that differ in health, role, term, log or commit index, or exist in only one
    /// view.
    pub control: Vec<ReplicaId>,
    /// Tasks that differ in location or in whether they are running. Only tasks listed in the views
    /// are compared.
    pub tasks: Vec<TaskId>,
    /// Metrics whose values differ.
    pub figures: Vec<MetricDiff>,
}

/// A metric with its values in two views.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct MetricDiff {
    /// The metric's name, as written in scenarios.
    pub figure: &'static str,
    /// The value in the first view.
    pub here: f64,
    /// The value in the second view.
    pub there: f64,
}

impl ViewDiff {
    /// Returns whether nothing differs.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

type MetricGetter = fn(&View) -> f64;

/// The compared metrics, in the order in which they are reported.
const METRICS: [(&str, MetricGetter); 15] = [
    ("control.term", |view| view.control_tally.term as f64),
    // The number of times that a node became leader.
    ("control.offices", |view| view.control_tally.offices as f64),
    ("control.entries", |view| view.control_tally.entries as f64),
    ("tally.arrived", |view| view.tally.arrived as f64),
    ("tally.waiting", |view| view.tally.waiting as f64),
    ("tally.running", |view| view.tally.running as f64),
    ("tally.completed", |view| view.tally.completed as f64),
    ("tally.rejected", |view| view.tally.rejected as f64),
    ("tally.requeued", |view| view.tally.requeued as f64),
    ("all.wait.mean", |view| view.metrics.all.wait.mean),
    ("all.turnaround.mean", |view| view.metrics.all.turnaround.mean),
    ("all.turnaround.p99", |view| view.metrics.all.turnaround.p99),
    ("throughput", |view| view.metrics.throughput),
    ("utilisation", |view| view.metrics.utilisation),
    // The number of missed deadlines.
    ("missed", |view| view.metrics.missed as f64),
];

/// Returns the differences between `left` and `right`.
pub fn diff_views(left: &View, right: &View) -> ViewDiff {
    let workers = left.workers.len().max(right.workers.len());
    let worker_differs = |index: &usize| match (left.workers.get(*index), right.workers.get(*index))
    {
        (Some(left), Some(right)) => !same_worker(left, right),
        _ => true,
    };

    let control = left.control.len().max(right.control.len());
    let control_differs =
        |index: &usize| match (left.control.get(*index), right.control.get(*index)) {
            (Some(left), Some(right)) => !same_control(left, right),
            _ => true,
        };

    let left_locations = task_locations(left);
    let right_locations = task_locations(right);
    let mut tasks: Vec<_> = left_locations
        .iter()
        .filter(|(task, location)| right_locations.get(task) != Some(location))
        .collect();
    tasks.extend(right_locations.iter().filter(|(task, _)| !left_locations.contains_key(task)));
    let mut tasks: Vec<_> = tasks.into_iter().map(|(task, _)| *task).collect();
    tasks.order_by(Ord::cmp);

    let metrics = METRICS.iter().map(|(metric, value)| MetricDiff {
        figure: metric,
        here: value(left),
        there: value(right),
    });
    ViewDiff {
        workers: (0..workers).filter(worker_differs).map(|index| NodeId(index as u16)).collect(),
        control: (0..control).filter(control_differs).map(|index| ReplicaId(index as u8)).collect(),
        tasks,
        figures: metrics.filter(|metric| metric.here != metric.there).collect(),
    }
}

fn same_worker(left: &WorkerView, right: &WorkerView) -> bool {
    let tasks = |worker: &WorkerView| {
        let ids = |tasks: &[switchyard_world::view::TaskView]| {
            tasks.iter().map(|task| task.id).collect::<Vec<_>>()
        };
        (ids(&worker.running), ids(&worker.queue.tasks))
    };
    (left.health, left.suspected, left.cordoned) == (right.health, right.suspected, right.cordoned)
        && tasks(left) == tasks(right)
}

fn same_control(left: &ControlView, right: &ControlView) -> bool {
    let state = |node: &ControlView| {
        let replica = &node.replica;
        (node.health, replica.role, replica.current_term, replica.last_index, replica.commit_index)
    };
    state(left) == state(right) && left.log == right.log
}

/// Returns the worker of each task in `view` (`None` in the central queue), and whether the task is
/// running.
fn task_locations(view: &View) -> BTreeMap<TaskId, (Option<NodeId>, bool)> {
    let central = view.central.tasks.iter().map(|task| (task.id, (None, false)));
    let local = view.workers.iter().flat_map(|worker| {
        let running = worker.running.iter().map(|task| (task.id, (Some(worker.id), true)));
        running.chain(worker.queue.tasks.iter().map(|task| (task.id, (Some(worker.id), false))))
    });
    central.chain(local).collect_ordered()
}
