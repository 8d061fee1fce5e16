//! One moment of a job: its shape, and the tasks that hold it up.

use crate::frame::Frame;
use crate::subject::lanes::listed_tasks;
use crate::text::Lang;
use switchyard::clock::{Duration, Time};
use switchyard::ids::{NodeId, TaskId};
use switchyard::view::{BatchView, Health, JobTask, TaskView, VertexProgress, VertexView};

/// A larger graph is drawn as a bag: the core works its levels out anew whenever it is asked.
const VERTICES_MAX: usize = 1_000;
/// The nodes among whose tasks stragglers are looked for, and the most that are followed.
const NODES_MAX: usize = 256;
const RACES_MAX: usize = 8;

pub type Vertex = (VertexView, VertexProgress);

pub enum Shape<'a> {
    Graph(Vec<Vertex>),
    Stages(&'a BatchView),
    Bag,
}

/// A task of a batch job while it runs.
#[derive(Clone, Copy)]
pub struct RunningTask<'a> {
    pub task: &'a TaskView,
    pub member: JobTask,
    pub node: NodeId,
    /// When it ends if nothing changes.
    pub end: Time,
}

/// A task that straggles or has a copy.
pub struct Straggler<'a> {
    pub original: RunningTask<'a>,
    pub copy: Option<RunningTask<'a>>,
}

pub struct Model<'a> {
    pub frame: &'a Frame,
    pub lang: Lang,
    pub shape: Shape<'a>,
    /// Those with a copy first, then those that would end last.
    pub stragglers: Vec<Straggler<'a>>,
    /// How many tasks there are to do, copies aside, and how many of them are done.
    pub total: u64,
    pub done: u64,
    /// From this work on a task of a bag counts as long: twice the mean.
    pub long_threshold: Duration,
    /// The job cannot be done earlier.
    pub earliest_end: Time,
}

impl<'a> Model<'a> {
    pub fn of(frame: &'a Frame, lang: Lang) -> Self {
        let session = frame.session();
        let view = &frame.view;
        let tasks = listed_tasks(session.scenario(), VERTICES_MAX).unwrap_or_default();
        let shape = match view.metrics.batch.as_deref() {
            Some(batch) => Shape::Stages(batch),
            None if session.has_graph() && !tasks.is_empty() => {
                Shape::Graph(session.graph().into_iter().zip(session.graph_progress()).collect())
            }
            None => Shape::Bag,
        };
        let speeds = || view.workers.iter().map(|worker| (worker.nominal_speed, worker.capacity[0]));
        let fastest = speeds().map(|(speed, _)| speed).fold(1e-3, f64::max);
        let work: f64 = tasks.iter().map(|task| task.work.0 as f64).sum();
        let alone = tasks.iter().map(|task| task.arrival.0 as f64 + task.work.0 as f64 / fastest);
        let least = alone.fold(work / speeds().map(|(speed, cpu)| speed * cpu).sum::<f64>().max(1e-3), f64::max);
        let long_threshold =
            Duration(if tasks.is_empty() { u64::MAX } else { (2.0 * work / tasks.len() as f64) as u64 });
        let listed: usize = session.scenario().workload.iter().map(|source| source.tasks.len()).sum();
        let mut total = view.tally.arrived.max(listed as u64);
        let mut done = view.tally.completed;
        if let Shape::Stages(batch) = shape {
            let stages = batch.jobs.iter().flat_map(|job| &job.stages);
            (total, done) = stages.fold((0, 0), |sum, it| (sum.0 + u64::from(it.tasks), sum.1 + u64::from(it.done)));
        }
        Self {
            frame,
            lang,
            shape,
            stragglers: stragglers(frame),
            total,
            done,
            long_threshold,
            earliest_end: Time(least as u64),
        }
    }

    pub fn vertex(&self, task: TaskId) -> Option<&VertexView> {
        let Shape::Graph(vertices) = &self.shape else { return None };
        vertices.iter().find(|(_, progress)| progress.task == Some(task)).map(|(vertex, _)| vertex)
    }

    /// The work on the critical path of a graph.
    pub fn critical_work(vertices: &[Vertex]) -> Duration {
        vertices.iter().filter(|(vertex, _)| vertex.critical).map(|(vertex, _)| vertex.work).sum()
    }

    /// How many processors are idle, and how many are up.
    pub fn idle_counts(&self) -> [String; 2] {
        let up = self.frame.view.workers.iter().filter(|it| !matches!(it.health, Health::Crashed | Health::Removed));
        let (used, all) = up.fold((0.0, 0.0), |sum, worker| (sum.0 + worker.used[0], sum.1 + worker.capacity[0]));
        [all - used, all].map(|count| crate::numbers::format_trimmed(count, 1))
    }
}

impl RunningTask<'_> {
    /// The share of its work that is done.
    pub fn progress(self) -> f64 {
        1.0 - self.task.remaining.0 as f64 / self.task.work.0.max(1) as f64
    }
}

fn stragglers(frame: &Frame) -> Vec<Straggler<'_>> {
    let session = frame.session();
    let mut runners = Vec::new();
    for worker in frame.view.workers.iter().take(NODES_MAX) {
        runners.extend(worker.running.iter().filter_map(|task| {
            let member = session.world().job_task(task.id)?;
            let end = session.world().projected_end(worker.id, task.id)?;
            Some(RunningTask { task, member, node: worker.id, end })
        }));
    }
    let copies: Vec<_> = runners.iter().filter(|it| it.member.is_copy()).take(RACES_MAX).copied().collect();
    let race =
        |original: &RunningTask<'_>| copies.iter().position(|copy| copy.member.place() == original.member.place());
    let originals = runners.iter().filter(|it| !it.member.is_copy());
    let all = originals.map(|it| Straggler { original: *it, copy: race(it).map(|place| copies[place]) });
    let mut races: Vec<_> = all.filter(|race| race.copy.is_some() || race.original.member.slowdown() > 1.0).collect();
    let order = |race: &Straggler| {
        (u64::from(race.copy.is_none()) << 63 | (u64::MAX >> 1).saturating_sub(race.original.end.0), 0)
    };
    switchyard::order::sort_by_key(&mut races, order);
    races.truncate(RACES_MAX);
    races
}
