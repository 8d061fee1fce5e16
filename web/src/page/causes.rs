//! Keeps the experiments on the causes of missed goals in step with the run that is shown.

use super::Common;
use super::effect::{Job, WorkerId};
use crate::background::{WorkerJob, WorkerMessage};
use std::rc::Rc;

impl Common {
    /// Starts the experiments that the run awaits, and ends those on any other run. Without a
    /// worker, the first guess stays unconfirmed.
    pub(super) fn sync_experiments_with_run(&mut self) {
        let can_experiment = self.ui.confirms_causes() && self.device.worker_count > 0;
        let awaited = self.frame.system().filter(|it| can_experiment && it.awaits_confirmation());
        let awaited = awaited.map(|system| Rc::clone(&system.run.scenario));
        if let (Some((running, _)), Some(awaited)) = (&self.experiments, &awaited)
            && Rc::ptr_eq(running, awaited)
        {
            return;
        }

        if let Some((_, worker)) = self.experiments.take() {
            self.ask_job(Job::StopWorker(worker));
        }
        if let Some(scenario) = awaited {
            let worker = self.start_worker(WorkerJob::Confirm(Box::new((*scenario).clone())));
            self.experiments = Some((scenario, worker));
        }
    }

    /// Takes the result of the experiments, and returns whether `message` is one. After a failure of
    /// the worker, the first guess stays marked as unconfirmed.
    pub(super) fn on_experiments_message(
        &mut self,
        from: WorkerId,
        message: WorkerMessage,
    ) -> bool {
        match (&self.experiments, message) {
            (Some((scenario, worker)), WorkerMessage::Confirmed(confirmations))
                if *worker == from =>
            {
                self.player.confirm_causes(scenario, confirmations);
                true
            }
            _ => false,
        }
    }
}
