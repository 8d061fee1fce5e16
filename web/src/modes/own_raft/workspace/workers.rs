//! The workers that run a student's code, one for each core, and the watchdogs that stop them.

use crate::background::{BackgroundWorker, WorkerMessage};
use gloo_timers::callback::Timeout;
use switchyard_own_raft::Batch;
use switchyard_view::worker::raft::{RaftAnswer, RaftJob};
use yew::Callback;

/// The time that running code may take without a report of progress, in milliseconds. A worker has
/// a watchdog of its own, but cannot interrupt a built-in function.
const WATCHDOG_MS: u32 = 15_000;
/// The maximum number of workers that search. Each has its own copy of the engine in memory.
const SEARCHERS_MAX: usize = 16;

/// The purpose of a worker's job.
#[derive(Clone, PartialEq)]
pub enum Task {
    /// A batch of the search with this id.
    Batch(u32, Batch),
    /// More of the run that is shown, or its consequence.
    Shown,
}

/// Workers that each do one job at a time.
pub struct Workers {
    /// The receiver of each answer, with the id of its worker.
    on_answer: Callback<(u32, RaftAnswer)>,
    workers: Vec<Worker>,
    next_id: u32,
    /// The number of workers that may search at once.
    searchers_max: usize,
}

#[derive(Default)]
struct Worker {
    id: u32,
    process: Option<BackgroundWorker>,
    /// Whether the worker has loaded the JavaScript engine.
    is_prepared: bool,
    task: Option<Task>,
    watchdog: Option<Timeout>,
}

impl Workers {
    pub fn new(on_answer: Callback<(u32, RaftAnswer)>) -> Self {
        let searchers_max = switchyard_browser::core_count().min(SEARCHERS_MAX);
        Self { on_answer, workers: Vec::new(), next_id: 0, searchers_max }
    }

    /// Starts a worker if there is none, so that the next job need not wait for it.
    pub fn prepare(&mut self) {
        if self.workers.is_empty() {
            self.add();
        }
    }

    /// Returns whether a batch can start now. Otherwise it starts a worker for each free core.
    pub fn find_searcher(&mut self) -> bool {
        let is_searching = |worker: &&Worker| matches!(worker.task, Some(Task::Batch(..)));
        if self.workers.iter().filter(is_searching).count() >= self.searchers_max {
            return false;
        }

        // A verdict waits for its earliest batch, so none goes to a worker that is still loading,
        // unless no other can take it.
        let is_ready = |worker: &Worker| worker.is_prepared && worker.task.is_none();
        let is_alone = !self.workers.iter().any(|worker| is_searching(&worker));
        if is_alone || self.workers.iter().any(is_ready) {
            return true;
        }

        let is_available = |worker: &&Worker| worker.task != Some(Task::Shown);
        for _ in self.workers.iter().filter(is_available).count()..self.searchers_max {
            self.add();
        }
        false
    }

    /// Gives `job` to an idle worker, or to a new one.
    pub fn start(&mut self, task: Task, job: RaftJob) {
        let idle = |is_prepared| {
            self.workers.iter().position(|it| it.task.is_none() && it.is_prepared == is_prepared)
        };
        let position = idle(true).or(idle(false)).unwrap_or(self.workers.len());
        if position == self.workers.len() {
            self.add();
        }
        self.workers[position].task = Some(task);
        self.post(position, job);
    }

    /// Terminates each worker whose task `matches`.
    pub fn cancel(&mut self, matches: impl Fn(&Task) -> bool) {
        self.workers.retain(|worker| !worker.task.as_ref().is_some_and(&matches));
    }

    /// Takes note of an answer of the worker `id`. Returns the task that it has ended, if any.
    pub fn receive(&mut self, id: u32, answer: &RaftAnswer) -> Option<Task> {
        let position = self.workers.iter().position(|worker| worker.id == id)?;
        let worker = &mut self.workers[position];
        match answer {
            RaftAnswer::Prepared => worker.is_prepared = true,
            RaftAnswer::Progress => {
                let on_answer = self.on_answer.clone();
                let give_up = move || on_answer.emit((id, RaftAnswer::Unknown(None)));
                worker.watchdog = Some(Timeout::new(WATCHDOG_MS, give_up));
            }
            RaftAnswer::Unknown(_) | RaftAnswer::Error(_) | RaftAnswer::NotInstalled => {
                let worker = self.workers.remove(position);
                // A device that cannot start a further worker has enough of them.
                if !worker.is_prepared && !self.workers.is_empty() {
                    self.searchers_max = self.searchers_max.min(self.workers.len());
                }
                return worker.task;
            }
            _ => {
                worker.watchdog = None;
                return worker.task.take();
            }
        }
        None
    }

    fn add(&mut self) {
        self.workers.push(Worker { id: self.next_id, ..Worker::default() });
        self.next_id += 1;
        self.post(self.workers.len() - 1, RaftJob::Prepare);
    }

    fn post(&mut self, position: usize, job: RaftJob) {
        let Worker { id, ref mut process, .. } = self.workers[position];
        let callback = self.on_answer.reform(move |message| (id, read_answer(message)));
        if let Err(message) = BackgroundWorker::ask_about_raft(process, job, &callback) {
            self.on_answer.emit((id, RaftAnswer::Error(message)));
        }
    }
}

fn read_answer(message: WorkerMessage) -> RaftAnswer {
    match message {
        WorkerMessage::Written(json) => {
            serde_json::from_str(&json).unwrap_or_else(|error| RaftAnswer::Error(error.to_string()))
        }
        WorkerMessage::Failed(message) => RaftAnswer::Error(message),
        _ => RaftAnswer::Error(String::new()),
    }
}
