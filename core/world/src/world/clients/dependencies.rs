//! Task dependencies: a task is recorded when it arrives and goes to the dispatcher once all those that it
//! names in `after` are done. The leader sees that from its own ledger, so a new leader holds back what the one
//! before held back. When a task is not taken in, nothing that waits for it ever could be done, and that is not taken
//! in either.
//!
//! A task that starts on another node than one it waited for first fetches that one's output from there, all outputs
//! at once, each at the network's bandwidth.

use crate::ledger::Ledger;
use crate::view::{TaskStatus, VertexProgress, VertexView};
use crate::world::World;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{NodeId, ReplicaId, Seq, TaskId};
use switchyard_trace::trace::{AnySink, EventKind, RejectReason, Site};

/// How far a task of the graph is.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::world) struct Vertex {
    /// Its number, once it arrived.
    task: Option<TaskId>,
    /// The node that did it, once it is done.
    done_on: Option<NodeId>,
    rejected: bool,
}

impl World {
    fn vertex(&self, task: TaskId) -> Option<usize> {
        Some(self.setup.vertex(self.tasks.get(task)?.listed_position?))
    }

    /// A task arrived: from here on its number is known.
    #[inline]
    pub(in crate::world) fn register_vertex(&mut self, task: TaskId, listed: Option<(u16, u32)>) {
        if let Some(listed) = listed.filter(|_| !self.dependencies.is_empty()) {
            let vertex = self.setup.vertex(listed);
            self.dependencies[vertex].task = Some(task);
        }
    }

    /// A task ended: it was done by a node, or not taken in. Noted once, across leader changes.
    #[inline]
    pub(in crate::world) fn note_vertex_end(&mut self, task: TaskId, done_on: Option<NodeId>) {
        if !self.dependencies.is_empty()
            && let Some(vertex) = self.vertex(task)
        {
            self.dependencies[vertex].done_on = done_on;
            self.dependencies[vertex].rejected = done_on.is_none();
        }
    }

    /// For how many tasks one waits that are not done, as a control node knows.
    pub(in crate::world) fn unmet_dependencies(&self, control: ReplicaId, task: TaskId) -> u32 {
        self.unmet_dependencies_in(&self.control_nodes[control.index()].ledger, task)
    }

    pub(in crate::world) fn unmet_dependencies_in(&self, ledger: &Ledger, task: TaskId) -> u32 {
        let (Some(graph), Some(vertex)) = (&self.setup.graph, self.vertex(task)) else { return 0 };
        let open = |other: &&u32| !self.dependencies[**other as usize].is_done(ledger);
        graph.before(vertex).iter().filter(open).count() as u32
    }

    /// Rejects a task that waits for one that was rejected; true when it is such a task.
    pub(in crate::world) fn reject_if_doomed(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> bool {
        let (Some(graph), Some(vertex)) = (&self.setup.graph, self.vertex(task)) else { return false };
        let is_doomed = graph.before(vertex).iter().any(|other| self.dependencies[*other as usize].rejected);
        if is_doomed {
            self.reject(control, task, RejectReason::DependencyRejected, cause, sink);
        }
        is_doomed
    }

    /// A task was recorded: true when it may not run yet, or never.
    pub(in crate::world) fn hold_for_dependencies(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> bool {
        if self.reject_if_doomed(control, task, cause, sink) {
            return true;
        }
        let unfinished = self.unmet_dependencies(control, task);
        if unfinished > 0 {
            self.emit(sink, Site::Control(control), cause, EventKind::TaskHeldBack { task, unfinished });
        }
        unfinished > 0
    }

    /// A task is done: whatever waited for it alone may run.
    pub(in crate::world) fn release_dependents(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        for dependent in self.dependents(control, task) {
            if self.unmet_dependencies(control, dependent) == 0 {
                let kind = EventKind::TaskReleased { task: dependent };
                let cause = self.emit(sink, Site::Control(control), cause, kind).or(cause);
                self.dispatch_ready(control, dependent, cause, sink);
            }
        }
    }

    /// A task was not taken in: nor is anything that waits for it.
    pub(in crate::world) fn reject_dependents(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        for dependent in self.dependents(control, task) {
            self.reject(control, dependent, RejectReason::DependencyRejected, cause, sink);
        }
    }

    /// The recorded tasks that wait for one, and were never given out.
    fn dependents(&self, control: ReplicaId, task: TaskId) -> Vec<TaskId> {
        let (Some(graph), Some(vertex)) = (&self.setup.graph, self.vertex(task)) else { return Vec::new() };
        let ledger = &self.control_nodes[control.index()].ledger;
        let waits = |task: &TaskId| {
            ledger.get(*task).is_some_and(|it| it.status == Some(TaskStatus::Waiting) && it.attempt == 0)
        };
        let arrived = graph.after(vertex).iter().filter_map(|other| self.dependencies[*other as usize].task);
        arrived.filter(waits).collect()
    }

    /// How long a node needs to fetch what a task needs of others that ran elsewhere.
    pub(in crate::world) fn time_to_fetch(&self, task: TaskId, node: NodeId) -> Duration {
        let (Some(graph), Some(vertex)) = (&self.setup.graph, self.vertex(task)) else { return Duration::ZERO };
        let away = graph.before(vertex).iter().filter(|other| {
            let done_on = self.dependencies[**other as usize].done_on;
            done_on.is_some_and(|there| there != node)
        });
        away.map(|other| self.setup.vertex_fetch_time[*other as usize]).max().unwrap_or_default()
    }

    /// The tasks that wait for others, or others for them; nothing when no task waits for another.
    pub fn graph(&self) -> Vec<VertexView> {
        let Some(graph) = &self.setup.graph else { return Vec::new() };
        let levels = graph.levels();
        let work: Vec<u64> = (0..graph.len()).map(|place| self.setup.listed_task(place).1.work.0).collect();
        let mut critical = vec![false; graph.len()];
        graph.heaviest(&work).iter().for_each(|place| critical[*place as usize] = true);
        let view = |place: usize| {
            let (class, listed) = self.setup.listed_task(place);
            VertexView {
                name: listed.name.clone().unwrap_or_default(),
                class,
                work: listed.work,
                after: graph.before(place).to_vec(),
                level: levels[place],
                critical: critical[place],
            }
        };
        (0..graph.len()).map(view).collect()
    }

    /// True when some task waits for another.
    pub fn has_graph(&self) -> bool {
        self.setup.graph.is_some()
    }

    /// How far the tasks of [`World::graph`] are, in the same order.
    pub fn graph_progress(&self) -> Vec<VertexProgress> {
        let Some(graph) = &self.setup.graph else { return Vec::new() };
        let progress = |place: usize| {
            let Vertex { task, done_on, rejected } = self.dependencies[place];
            let record = task.and_then(|task| self.ledger().get(task));
            VertexProgress {
                task,
                status: if rejected {
                    Some(TaskStatus::Rejected)
                } else if done_on.is_some() {
                    Some(TaskStatus::Completed)
                } else {
                    record.and_then(|record| record.status)
                },
                running: task.and_then(|task| self.tasks.get(task)).is_some_and(|task| task.running_count > 0),
                free: graph.before(place).iter().all(|other| self.dependencies[*other as usize].done_on.is_some()),
                node: done_on.or_else(|| record.and_then(|record| record.node)),
            }
        };
        (0..graph.len()).map(progress).collect()
    }
}

impl Vertex {
    fn is_done(&self, ledger: &Ledger) -> bool {
        !self.rejected && self.task.is_some_and(|task| ledger.is_done(task))
    }
}
