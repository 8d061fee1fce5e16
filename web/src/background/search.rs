//! A search for the smallest value of a parameter that meets a goal, with its trials spread over
//! several web workers.

use super::{BackgroundWorker, Job, WorkerMessage};
use switchyard::race::{FewestOutcome, FewestPlan, FewestSearch, FewestTrial};
use switchyard::scenario::RunConfig;
use yew::Callback;

/// Maximum number of web workers, which is limited because each holds a copy of the engine.
const WORKERS_MAX: usize = 4;

/// A running search and its workers. Dropping the pool cancels the search.
pub struct SearchPool {
    /// The search state: the results so far and the pending trials.
    pub search: FewestSearch,
    config: RunConfig,
    plan: FewestPlan,
    /// The workers, each with the trial that it is running.
    workers: Vec<(BackgroundWorker, Option<FewestTrial>)>,
}

impl SearchPool {
    /// Starts the workers on the first trials.
    ///
    /// # Errors
    /// Returns an error with the browser's message if a worker cannot be started.
    pub fn start(
        config: RunConfig,
        plan: FewestPlan,
        callback: &Callback<WorkerMessage>,
    ) -> Result<Self, String> {
        let mut pool = Self { search: FewestSearch::new(&plan), config, plan, workers: Vec::new() };
        for _ in 0..switchyard_browser::cores().min(WORKERS_MAX) {
            pool.workers.push((BackgroundWorker::new(callback)?, None));
        }
        pool.dispatch_trials().map(|_| pool)
    }

    /// Records the `outcome` of `trial` and dispatches further trials. Returns the estimated
    /// progress from 0 to 1, or `None` once the search is complete.
    ///
    /// # Errors
    /// Returns an error if the search rejects the outcome or a trial cannot be sent.
    /*>>on_trial_finished*/ pub fn on_tried(
        &mut self,
        trial: FewestTrial,
        outcome: FewestOutcome,
    ) -> Result<Option<f64>, String> {
        if self
            .workers
            .iter_mut()
            .any(|(_, running)| running.take_if(|current| *current == trial).is_some())
        {
            self.search.record(trial, outcome)?;
        }
        let done = f64::from(self.search.done());
        let pending = self.dispatch_trials()?;
        Ok((pending > 0).then(|| done / (done + pending as f64)))
    }

    /// Sends pending trials to idle workers. Returns the number of pending trials, including the
    /// running ones.
    fn dispatch_trials(&mut self) -> Result<usize, String> {
        let mut pending = self.search.due();
        let count = pending.len();
        pending.retain(|trial| self.workers.iter().all(|(_, running)| *running != Some(*trial)));
        for ((worker, running), trial) in
            self.workers.iter_mut().filter(|(_, running)| running.is_none()).zip(pending)
        {
            let config = self.config.clone();
            worker.send_job(&Job::Trial(
                Box::new(config.scenario),
                config.additions,
                self.plan.clone(),
                trial,
            ))?;
            *running = Some(trial);
        }
        Ok(count)
    }
}
