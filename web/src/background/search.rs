//! A search for the smallest value of a parameter that meets a goal, with its trials spread over
//! several web workers.

use super::pool::WorkerPool;
use super::{WorkerJob, WorkerMessage};
use switchyard::race::{
    MinimumSearch, MinimumSearchOutcome, MinimumSearchPlan, MinimumSearchTrial,
};
use switchyard::scenario::RunConfig;
use switchyard_text::selected_language;
use yew::Callback;

/// A running search and its workers. Dropping the pool cancels the search.
pub struct SearchPool {
    /// The search state: the results so far and the pending trials.
    pub search: MinimumSearch,
    config: RunConfig,
    plan: MinimumSearchPlan,
    workers: WorkerPool<MinimumSearchTrial>,
}

impl SearchPool {
    /// Starts the workers on the first trials.
    ///
    /// # Errors
    /// Returns an error with the browser's message if a worker cannot be started.
    pub fn start(
        config: RunConfig,
        plan: MinimumSearchPlan,
        callback: &Callback<WorkerMessage>,
    ) -> Result<Self, String> {
        let workers = WorkerPool::start(callback)?;
        let mut pool = Self { search: MinimumSearch::new(&plan), config, plan, workers };
        pool.dispatch_trials().map(|_| pool)
    }

    /// Records the `outcome` of `trial` and dispatches further trials. Returns the estimated
    /// progress from 0 to 1, or `None` once the search is complete.
    ///
    /// # Errors
    /// Returns an error if the search rejects the outcome or a trial cannot be sent.
    pub fn on_trial_finished(
        &mut self,
        trial: MinimumSearchTrial,
        outcome: MinimumSearchOutcome,
    ) -> Result<Option<f64>, String> {
        if self.workers.finish(trial) {
            self.search.record(trial, outcome)?;
        }
        let done = f64::from(self.search.finished_trial_count());
        let pending = self.dispatch_trials()?;
        Ok((pending > 0).then(|| done / (done + pending as f64)))
    }

    /// Sends pending trials to idle workers. Returns the number of pending trials, including the
    /// running ones.
    fn dispatch_trials(&mut self) -> Result<usize, String> {
        let pending = self.search.pending_trials();
        let count = pending.len();
        self.workers.dispatch(pending, |trial| {
            let RunConfig { scenario, additions, .. } = self.config.clone();
            WorkerJob::Trial(
                Box::new(scenario),
                additions,
                self.plan.clone(),
                trial,
                selected_language(),
            )
        })?;
        Ok(count)
    }
}
