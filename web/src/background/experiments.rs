//! The experiments that confirm the causes of a missed goal, in a web worker of their own.

use super::{BackgroundWorker, WorkerJob, WorkerMessage};
use std::rc::Rc;
use switchyard_api::scenario::RunConfig;
use yew::Callback;

/// The experiments on one run. Dropping them terminates their worker.
pub struct Experiments {
    /// The scenario of the run, with the user's inputs.
    pub config: Rc<RunConfig>,
    /// The worker, unless it could not be started. The first guess then stays unconfirmed.
    _worker: Option<BackgroundWorker>,
}

impl Experiments {
    /// Starts the experiments on `config`, whose result goes to `callback`.
    pub fn start(config: Rc<RunConfig>, callback: &Callback<WorkerMessage>) -> Self {
        let job = WorkerJob::Confirm(Box::new(config.scenario.clone()), config.additions.clone());
        // A figure that is saved as a single file has no worker.
        let has_worker =
            switchyard_browser::query_element("meta[name=switchyard-worker]").is_some();
        let worker = if has_worker { BackgroundWorker::start(&job, callback).ok() } else { None };
        Self { config, _worker: worker }
    }
}
