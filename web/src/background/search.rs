//! A search for the fewest, with its trials spread over several workers.

use super::{BackgroundWorker, Job, WorkerMessage};
use switchyard::race::{FewestOutcome, FewestPlan, FewestSearch, FewestTrial};
use switchyard::scenario::RunConfig;
use yew::Callback;

/// Each worker holds a copy of the engine.
const WORKERS_MAX: usize = 4;

/// A search that runs. It ends when this is dropped.
pub struct SearchPool {
    /// What is known, and what is due.
    pub search: FewestSearch,
    config: RunConfig,
    plan: FewestPlan,
    /// Each with the trial that it runs.
    workers: Vec<(BackgroundWorker, Option<FewestTrial>)>,
}

impl SearchPool {
    /// Starts the workers on the first trials.
    ///
    /// # Errors
    /// Why there is no worker, in the browser's words.
    pub fn start(config: RunConfig, plan: FewestPlan, tell: &Callback<WorkerMessage>) -> Result<Self, String> {
        let mut pool = Self { search: FewestSearch::new(&plan), config, plan, workers: Vec::new() };
        for _ in 0..switchyard_browser::cores().min(WORKERS_MAX) {
            pool.workers.push((BackgroundWorker::new(tell)?, None));
        }
        pool.hand_out().map(|_| pool)
    }

    /// Takes what a worker has told, and gives it the next trial. Returns about how much is over, 0 to 1; `None` when all is.
    ///
    /// # Errors
    /// Why the search cannot go on.
    pub fn on_tried(&mut self, trial: FewestTrial, outcome: FewestOutcome) -> Result<Option<f64>, String> {
        if self.workers.iter_mut().any(|(_, running)| running.take_if(|it| *it == trial).is_some()) {
            self.search.record(trial, outcome)?;
        }
        let done = f64::from(self.search.done());
        let due = self.hand_out()?;
        Ok((due > 0).then(|| done / (done + due as f64)))
    }

    /// Returns how many trials are due, with those that run.
    fn hand_out(&mut self) -> Result<usize, String> {
        let mut due = self.search.due();
        let count = due.len();
        due.retain(|trial| self.workers.iter().all(|(_, running)| *running != Some(*trial)));
        for ((worker, running), trial) in self.workers.iter_mut().filter(|(_, running)| running.is_none()).zip(due) {
            let config = self.config.clone();
            worker.send_job(&Job::Trial(Box::new(config.scenario), config.additions, self.plan.clone(), trial))?;
            *running = Some(trial);
        }
        Ok(count)
    }
}
