//! The train of a track: its tasks, one behind another, each as long as its remaining work.
//!
//! Positions are in seconds of work from the head of the track. Tasks that run at once lie side by
//! side there, and the queue begins behind the longest of them.

use super::yard::Yard;
use crate::follow::unfinished::stranded_tasks;
use crate::frame::Frame;
use switchyard_api::clock::Duration;
use switchyard_api::ids::{ClassId, TaskId};
use switchyard_api::view::{Health, QueueView, TaskDetail, TaskView, WorkerView};

/// The maximum number of running tasks that are drawn side by side.
const ROWS_MAX: usize = 8;
/// The number of bars that all tracks share, if each has details and if it has none.
const DETAILED_BARS_MAX: usize = 200;
const PLAIN_BARS_MAX: usize = 600;

/// The state of a task on a track.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BarState {
    Running,
    Waiting,
    /// The task has run before and waits again.
    Interrupted,
    /// The task was on a worker that crashed, and the balancer has not noticed yet.
    Stranded,
}

/// One task of a train.
pub struct Bar {
    pub task: TaskId,
    pub class: ClassId,
    pub state: BarState,
    /// The distance of the bar's head from the head of the track.
    pub start: f64,
    pub remaining: Duration,
    /// The row of a running task, and the number of rows.
    pub row: [usize; 2],
}

/// The tasks of one track.
#[derive(Default)]
pub struct Train {
    pub bars: Vec<Bar>,
    /// The distance of the last bar's tail from the head of the track. It may exceed the track.
    pub length: f64,
    /// The number of tasks that have no bar, because the track is full.
    pub overflow: usize,
}

/// The limits of a train.
#[derive(Clone, Copy)]
pub struct Limits {
    /// The length of the track.
    pub span: f64,
    pub bars_max: usize,
}

impl Train {
    /// Returns the train of a queue that no worker owns.
    pub fn of_queue(queue: &QueueView, limits: Limits) -> Self {
        let mut train = Self::default();
        train.add_queue(queue, limits);
        train
    }

    fn of_worker(worker: &WorkerView, stranded: &[TaskDetail], limits: Limits) -> Self {
        let mut train = Self::default();
        if worker.health == Health::Crashed {
            for detail in stranded.iter().filter(|detail| detail.node == Some(worker.id)) {
                train.add_behind(&detail.task, BarState::Stranded, limits);
            }
            return train;
        }

        // The rows stay in place while a worker with several cores has fewer tasks than cores.
        let cores = worker.capacity[0] as usize;
        let rows = worker.running.len().max(cores).clamp(1, ROWS_MAX);
        for (row, task) in worker.running.iter().take(rows).enumerate() {
            train.bars.push(Bar::new(task, BarState::Running, 0.0, [row, rows]));
            train.length = train.length.max(task.remaining.as_secs_f64());
        }
        train.overflow = worker.running.len().saturating_sub(rows);
        train.add_queue(&worker.queue, limits);
        train
    }

    fn add_queue(&mut self, queue: &QueueView, limits: Limits) {
        for task in &queue.tasks {
            let has_run = task.remaining < task.work;
            let state = if has_run { BarState::Interrupted } else { BarState::Waiting };
            self.add_behind(task, state, limits);
        }
        self.overflow += queue.length - queue.tasks.len();
    }

    fn add_behind(&mut self, task: &TaskView, state: BarState, limits: Limits) {
        if self.length >= limits.span || self.bars.len() >= limits.bars_max {
            self.overflow += 1;
        } else {
            self.bars.push(Bar::new(task, state, self.length, [0, 1]));
            self.length += task.remaining.as_secs_f64();
        }
    }
}

impl Bar {
    fn new(task: &TaskView, state: BarState, start: f64, row: [usize; 2]) -> Self {
        Self { task: task.id, class: task.class, state, start, remaining: task.remaining, row }
    }

    /// Returns the distance of the bar's tail from the head of the track.
    pub fn end(&self) -> f64 {
        self.start + self.remaining.as_secs_f64()
    }
}

/// Returns the train on each track of `yard` in the run of `frame`, which may be the ghost's.
pub fn of_workers(frame: &Frame, yard: &Yard) -> Vec<Train> {
    let shared_bars = if yard.is_roomy() { DETAILED_BARS_MAX } else { PLAIN_BARS_MAX };
    let limits = Limits { span: yard.span, bars_max: shared_bars / yard.workers.len().max(1) };
    let stranded = stranded_tasks(frame);

    let mut trains = Vec::new();
    for worker in &yard.workers {
        let twin = frame.worker(worker.id).filter(|twin| twin.name == worker.name);
        trains.push(
            twin.map_or_else(Train::default, |twin| Train::of_worker(twin, &stranded, limits)),
        );
    }
    trains
}
