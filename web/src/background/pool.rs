//! A pool of web workers that share a list of simulation runs.

use super::{BackgroundWorker, WorkerJob, WorkerMessage};
use yew::Callback;

/// Maximum number of web workers, which is limited because each holds a copy of the engine.
const WORKERS_MAX: usize = 4;

/// Web workers, each with the run that it is working on. Dropping the pool terminates them.
pub(super) struct WorkerPool<Run>(Vec<(BackgroundWorker, Option<Run>)>);

impl<Run: Copy + PartialEq> WorkerPool<Run> {
    /// Starts a worker for each core, or returns the browser's error message.
    pub fn start(callback: &Callback<WorkerMessage>) -> Result<Self, String> {
        let mut workers = Vec::new();
        for _ in 0..switchyard_browser::core_count().min(WORKERS_MAX) {
            workers.push((BackgroundWorker::new(callback)?, None));
        }
        Ok(Self(workers))
    }

    /// Sends idle workers the jobs of those `pending` runs that no worker has yet.
    pub fn dispatch(
        &mut self,
        mut pending: Vec<Run>,
        job: impl Fn(Run) -> WorkerJob,
    ) -> Result<(), String> {
        pending.retain(|run| self.0.iter().all(|(_, running)| *running != Some(*run)));
        let idle = self.0.iter_mut().filter(|(_, running)| running.is_none());
        for ((worker, running), run) in idle.zip(pending) {
            worker.send_job(&job(run))?;
            *running = Some(run);
        }
        Ok(())
    }

    /// Frees the worker that has `run`, and returns whether there is one.
    pub fn finish(&mut self, run: Run) -> bool {
        self.0.iter_mut().any(|(_, running)| running.take_if(|current| *current == run).is_some())
    }
}
