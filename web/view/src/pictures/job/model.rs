//! A snapshot of a job: its structure, and the stragglers that delay it.

use crate::frame::Frame;
use crate::pictures::balance::workers::unavailable_reason;
use crate::pictures::gantt_helpers::listed_tasks;
use crate::text::Lang;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::ids::{NodeId, TaskId};
use switchyard_api::view::{BatchView, JobTask, TaskView, VertexProgress, VertexView};

/// The maximum number of tasks drawn as a graph. A larger graph is drawn as independent tasks,
/// because the simulator recomputes its levels on every query.
const VERTICES_MAX: usize = 1_000;
/// The maximum number of nodes that are searched for stragglers.
const NODES_MAX: usize = 256;
const STRAGGLERS_MAX: usize = 8;

pub enum JobStructure<'a> {
    /// The tasks of a dependency graph, and the progress of each.
    Graph(Vec<VertexView>, Vec<VertexProgress>),
    Stages(&'a BatchView),
    /// Independent tasks.
    Independent,
}

/// A task of a batch job while it runs.
#[derive(Clone, Copy)]
pub struct RunningTask<'a> {
    pub task: &'a TaskView,
    /// The task's position in its job, and whether it is a speculative copy.
    pub job_task: JobTask,
    pub node: NodeId,
    /// The projected end time, if nothing changes.
    pub end: Time,
}

/// A task that runs slowly or has a speculative copy.
pub struct Straggler<'a> {
    pub original: RunningTask<'a>,
    pub copy: Option<RunningTask<'a>>,
}

pub struct JobModel<'a> {
    pub frame: &'a Frame,
    pub lang: Lang,
    pub structure: JobStructure<'a>,
    /// The stragglers: first those with a copy, and within each group the latest projected end
    /// first.
    pub stragglers: Vec<Straggler<'a>>,
    /// The number of tasks, excluding speculative copies.
    pub total: u64,
    pub done: u64,
    /// The amount of work from which an independent task counts as long: twice the mean.
    pub long_threshold: Duration,
    /// A lower bound on the job's completion time.
    pub earliest_end: Time,
}

impl<'a> JobModel<'a> {
    pub fn new(frame: &'a Frame, lang: Lang) -> Self {
        let session = frame.session();
        let view = &frame.view;
        let tasks = listed_tasks(session.model(), VERTICES_MAX).unwrap_or_default();
        let structure = match view.metrics.batch.as_deref() {
            Some(batch) => JobStructure::Stages(batch),
            None if session.has_graph() && !tasks.is_empty() => {
                JobStructure::Graph(session.graph(), frame.world().graph_progress())
            }
            None => JobStructure::Independent,
        };

        // Resource 0 is the CPU.
        let speeds =
            || view.workers.iter().map(|worker| (worker.nominal_speed, worker.capacity[0]));
        let fastest = speeds().map(|(speed, _)| speed).fold(1e-3, f64::max);
        let work: f64 = tasks.iter().map(|task| task.work.0 as f64).sum();
        let earliest_task_ends =
            tasks.iter().map(|task| task.arrival.0 as f64 + task.work.0 as f64 / fastest);
        let lower_bound = earliest_task_ends
            .fold(work / speeds().map(|(speed, cpu)| speed * cpu).sum::<f64>().max(1e-3), f64::max);
        let long_threshold = Duration(if tasks.is_empty() {
            u64::MAX
        } else {
            (2.0 * work / tasks.len() as f64) as u64
        });

        let listed_task_count: usize =
            session.model().sources().map(|source| source.tasks.len()).sum();
        let mut total = view.tally.arrived.max(listed_task_count as u64);
        let mut done = view.tally.completed;
        if let JobStructure::Stages(batch) = structure {
            let stages = batch.jobs.iter().flat_map(|job| &job.stages);
            (total, done) = stages.fold((0, 0), |(total, done), stage| {
                (total + u64::from(stage.tasks), done + u64::from(stage.done))
            });
        }

        Self {
            frame,
            lang,
            structure,
            stragglers: stragglers(frame),
            total,
            done,
            long_threshold,
            earliest_end: Time(lower_bound as u64),
        }
    }

    pub fn vertex(&self, task: TaskId) -> Option<&VertexView> {
        let JobStructure::Graph(vertices, progress) = &self.structure else { return None };
        vertices.get(progress.iter().position(|progress| progress.task == Some(task))?)
    }

    /// Returns the numbers of idle and of available processors, as strings.
    pub fn idle_counts(&self) -> [String; 2] {
        let workers = self.frame.view.workers.iter();
        let up = workers.filter(|worker| unavailable_reason(self.frame, worker).is_none());
        let (used, capacity) = up.fold((0.0, 0.0), |(used, capacity), worker| {
            (used + worker.used[0], capacity + worker.capacity[0])
        });
        [capacity - used, capacity].map(|count| crate::numbers::format_trimmed(count, 1))
    }
}

impl RunningTask<'_> {
    /// Returns the fraction of the task's work that is done.
    pub fn progress(self) -> f64 {
        1.0 - self.task.remaining.0 as f64 / self.task.work.0.max(1) as f64
    }
}

fn stragglers(frame: &Frame) -> Vec<Straggler<'_>> {
    let world = frame.world();
    let mut running = Vec::new();
    for worker in frame.view.workers.iter().take(NODES_MAX) {
        running.extend(worker.running.iter().filter_map(|task| {
            let job_task = world.job_task(task.id)?;
            let end = world.projected_end(worker.id, task.id)?;
            Some(RunningTask { task, job_task, node: worker.id, end })
        }));
    }

    let copies: Vec<_> =
        running.iter().filter(|it| it.job_task.is_copy()).take(STRAGGLERS_MAX).copied().collect();
    let copy_index = |original: &RunningTask<'_>| {
        copies.iter().position(|copy| copy.job_task.indices() == original.job_task.indices())
    };
    let originals = running.iter().filter(|it| !it.job_task.is_copy());
    let candidates = originals
        .map(|it| Straggler { original: *it, copy: copy_index(it).map(|index| copies[index]) });
    let mut stragglers: Vec<_> = candidates
        .filter(|straggler| {
            straggler.copy.is_some() || straggler.original.job_task.slowdown() > 1.0
        })
        .collect();

    // The top bit puts tasks with a copy first; the other bits sort by descending end time.
    let order = |straggler: &Straggler| {
        (
            u64::from(straggler.copy.is_none()) << 63
                | (u64::MAX >> 1).saturating_sub(straggler.original.end.0),
            0,
        )
    };
    switchyard_api::order::sort_by_key(&mut stragglers, order);
    stragglers.truncate(STRAGGLERS_MAX);
    stragglers
}
