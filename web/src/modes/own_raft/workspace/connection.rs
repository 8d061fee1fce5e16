//! The worker that runs a student's code, and the watchdog that stops it.

use crate::background::{BackgroundWorker, WorkerMessage};
use gloo_timers::callback::Timeout;
use switchyard_view::worker::raft::{RaftAnswer, RaftJob};
use yew::Callback;

/// The time that running code may take without a report of progress, in milliseconds. The worker
/// has a watchdog of its own, but cannot interrupt a built-in function.
const WATCHDOG_MS: u32 = 15_000;

/// A worker that does one job at a time.
pub struct Connection {
    on_answer: Callback<RaftAnswer>,
    worker: Option<BackgroundWorker>,
    is_busy: bool,
    watchdog: Option<Timeout>,
}

impl Connection {
    pub fn new(on_answer: Callback<RaftAnswer>) -> Self {
        Self { on_answer, worker: None, is_busy: false, watchdog: None }
    }

    /// Starts a worker if there is none, so that the next job need not wait for it.
    pub fn prepare(&mut self) {
        if self.worker.is_none() {
            self.post(RaftJob::Prepare);
        }
    }

    /// Starts `job`, in place of any that is unfinished.
    pub fn start(&mut self, job: RaftJob) {
        self.cancel();
        self.is_busy = true;
        self.post(job);
    }

    /// Terminates the worker if it has a job.
    pub fn cancel(&mut self) {
        if std::mem::take(&mut self.is_busy) {
            self.worker = None;
            self.watchdog = None;
        }
    }

    /// Takes note of an answer. Returns false if it belongs to a job that was cancelled.
    pub fn receive(&mut self, answer: &RaftAnswer) -> bool {
        let was_busy = self.is_busy;
        match answer {
            RaftAnswer::Progress(_) | RaftAnswer::Failed(_) if was_busy => {
                let on_answer = self.on_answer.clone();
                let give_up = move || on_answer.emit(RaftAnswer::Unknown(None));
                self.watchdog = Some(Timeout::new(WATCHDOG_MS, give_up));
                return true;
            }
            RaftAnswer::Unknown(_) | RaftAnswer::Error(_) => self.worker = None,
            _ => {}
        }
        self.is_busy = false;
        self.watchdog = None;
        was_busy || matches!(answer, RaftAnswer::NotInstalled)
    }

    fn post(&mut self, job: RaftJob) {
        let callback = self.on_answer.reform(|message| match message {
            WorkerMessage::Written(json) => serde_json::from_str(&json)
                .unwrap_or_else(|error| RaftAnswer::Error(error.to_string())),
            WorkerMessage::Failed(message) => RaftAnswer::Error(message),
            _ => RaftAnswer::Error(String::new()),
        });
        if let Err(message) = BackgroundWorker::ask_about_raft(&mut self.worker, job, &callback) {
            self.on_answer.emit(RaftAnswer::Error(message));
        }
    }
}
