//! A search for the smallest value of a parameter that meets a goal, with its trials spread over
//! several web workers.

use crate::background::WorkerJob;
use crate::page::{Common, Job, WorkerId};
use switchyard_api::race::{
    MinimumSearch, MinimumSearchOutcome, MinimumSearchPlan, MinimumSearchTrial,
};
use switchyard_api::scenario::Scenario;
use switchyard_text::selected_language;

/// Maximum number of web workers, which is limited because each holds a copy of the engine.
const WORKERS_MAX: usize = 4;

/// A running search and its workers.
pub struct SearchPool {
    /// The search state: the results so far and the pending trials.
    pub search: MinimumSearch,
    scenario: Scenario,
    plan: MinimumSearchPlan,
    /// The workers, each with the trial that it is running.
    workers: Vec<(WorkerId, Option<MinimumSearchTrial>)>,
}

impl SearchPool {
    /// Starts the workers on the first trials.
    pub fn start(scenario: Scenario, plan: MinimumSearchPlan, common: &mut Common) -> Self {
        let mut pool =
            Self { search: MinimumSearch::new(&plan), scenario, plan, workers: Vec::new() };
        for _ in 0..common.device.worker_count.clamp(1, WORKERS_MAX) {
            pool.workers.push((common.new_worker(), None));
        }
        pool.dispatch_trials(common);
        pool
    }

    /// Ends the workers.
    pub fn stop(self, common: &mut Common) {
        for (worker, _) in self.workers {
            common.ask_job(Job::StopWorker(worker));
        }
    }

    /// Returns whether `worker` is one of the pool's.
    pub fn has_worker(&self, worker: WorkerId) -> bool {
        self.workers.iter().any(|(id, _)| *id == worker)
    }

    /// Records the `outcome` of `trial` and dispatches further trials. Returns the estimated
    /// progress from 0 to 1, or `None` once the search is complete.
    ///
    /// # Errors
    /// Returns an error if the search rejects the outcome.
    pub fn on_trial_finished(
        &mut self,
        trial: MinimumSearchTrial,
        outcome: MinimumSearchOutcome,
        common: &mut Common,
    ) -> Result<Option<f64>, String> {
        if self
            .workers
            .iter_mut()
            .any(|(_, running)| running.take_if(|current| *current == trial).is_some())
        {
            self.search.record(trial, outcome)?;
        }
        let done = f64::from(self.search.finished_trial_count());
        let pending = self.dispatch_trials(common);
        Ok((pending > 0).then(|| done / (done + pending as f64)))
    }

    /// Sends pending trials to idle workers. Returns the number of pending trials, including the
    /// running ones.
    fn dispatch_trials(&mut self, common: &mut Common) -> usize {
        let mut pending = self.search.pending_trials();
        let count = pending.len();
        pending.retain(|trial| self.workers.iter().all(|(_, running)| *running != Some(*trial)));
        for ((worker, running), trial) in
            self.workers.iter_mut().filter(|(_, running)| running.is_none()).zip(pending)
        {
            let scenario = self.scenario.clone();
            let job =
                WorkerJob::Trial(Box::new(scenario), self.plan.clone(), trial, selected_language());
            common.ask_job(Job::Work(*worker, Box::new(job)));
            *running = Some(trial);
        }
        count
    }
}
