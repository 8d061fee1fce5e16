//! The workers that run a student's code, one for each core, and the watchdogs that stop them.

use crate::background::WorkerMessage;
use crate::page::{Common, Effect, Job, Timer, WorkerId};
use switchyard_own_raft::Batch;
use switchyard_view::worker::raft::{RaftAnswer, RaftJob};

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
    workers: Vec<Worker>,
    /// The number of workers that may search at once.
    searchers_max: usize,
}

struct Worker {
    id: WorkerId,
    /// Whether the worker has loaded the JavaScript engine.
    is_prepared: bool,
    task: Option<Task>,
}

impl Workers {
    pub fn new(core_count: usize) -> Self {
        Self { workers: Vec::new(), searchers_max: core_count.clamp(1, SEARCHERS_MAX) }
    }

    pub fn contains(&self, id: WorkerId) -> bool {
        self.workers.iter().any(|worker| worker.id == id)
    }

    /// Starts a worker if there is none, so that the next job need not wait for it.
    pub fn prepare(&mut self, common: &mut Common) {
        if self.workers.is_empty() {
            self.add(common);
        }
    }

    /// Returns whether a batch can start now. Otherwise it starts a worker for each free core.
    pub fn find_searcher(&mut self, common: &mut Common) -> bool {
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
            self.add(common);
        }
        false
    }

    /// Gives `job` to an idle worker, or to a new one.
    pub fn start(&mut self, task: Task, job: RaftJob, common: &mut Common) {
        let idle = |is_prepared| {
            self.workers.iter().position(|it| it.task.is_none() && it.is_prepared == is_prepared)
        };
        let position = idle(true).or(idle(false)).unwrap_or(self.workers.len());
        if position == self.workers.len() {
            self.add(common);
        }
        self.workers[position].task = Some(task);
        common.ask_job(Job::AskAboutRaft(self.workers[position].id, Box::new(job)));
    }

    /// Terminates each worker whose task, or lack of one, `matches`.
    pub fn cancel(&mut self, matches: impl Fn(&Option<Task>) -> bool, common: &mut Common) {
        for worker in self.workers.extract_if(.., |worker| matches(&worker.task)) {
            worker.stop(common);
        }
    }

    /// Takes note of an answer of the worker `id`. Returns the task that it has ended, if any.
    pub fn receive(
        &mut self,
        id: WorkerId,
        answer: &RaftAnswer,
        common: &mut Common,
    ) -> Option<Task> {
        let position = self.workers.iter().position(|worker| worker.id == id)?;
        let worker = &mut self.workers[position];
        match answer {
            RaftAnswer::Prepared => worker.is_prepared = true,
            RaftAnswer::Progress => {
                common.ask(Effect::StartTimer(Timer::Watchdog(id), WATCHDOG_MS))
            }
            RaftAnswer::Unknown(_) | RaftAnswer::Error(_) | RaftAnswer::NotInstalled => {
                let worker = self.workers.remove(position);
                worker.stop(common);
                // A device that cannot start a further worker has enough of them.
                if !worker.is_prepared && !self.workers.is_empty() {
                    self.searchers_max = self.searchers_max.min(self.workers.len());
                }
                return worker.task;
            }
            _ => {
                common.ask(Effect::StopTimer(Timer::Watchdog(id)));
                return worker.task.take();
            }
        }
        None
    }

    fn add(&mut self, common: &mut Common) {
        let id = common.new_worker();
        self.workers.push(Worker { id, is_prepared: false, task: None });
        common.ask_job(Job::AskAboutRaft(id, Box::new(RaftJob::Prepare)));
    }
}

impl Worker {
    fn stop(&self, common: &mut Common) {
        common.ask(Effect::StopTimer(Timer::Watchdog(self.id)));
        common.ask_job(Job::StopWorker(self.id));
    }
}

pub fn read_answer(message: &WorkerMessage) -> RaftAnswer {
    match message {
        WorkerMessage::Written(json) => {
            serde_json::from_str(json).unwrap_or_else(|error| RaftAnswer::Error(error.to_string()))
        }
        WorkerMessage::Failed(message) => RaftAnswer::Error(message.clone()),
        _ => RaftAnswer::Error(String::new()),
    }
}
