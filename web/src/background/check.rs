//! The check of a design brief, which runs one design with several seeds.
//!
//! Web workers share the seeds. A figure that is saved as a single file has no workers, and a course
//! system may forbid them, so there the page runs the seeds itself, in short slices.

use super::pool::WorkerPool;
use super::{WorkerJob, WorkerMessage};
use crate::browser;
use gloo_timers::callback::Timeout;
use switchyard::exercise::{SeedResult, SeedRun};
use switchyard::scenario::{Problem, RunConfig};
use switchyard_text::selected_language;
use yew::Callback;

/// Time for which the page simulates before it yields to the browser, in milliseconds.
const SLICE_MS: f64 = 25.0;
/// Number of simulation steps between two looks at the clock.
const STEPS_PER_BATCH: u64 = 500;

/// A check in progress. Dropping it cancels the check.
pub struct DesignCheck {
    config: RunConfig,
    /// The seeds without a result.
    pending: Vec<u64>,
    /// The results so far, by ascending seed.
    results: Vec<SeedResult>,
    callback: Callback<WorkerMessage>,
    /// The workers, or `None` if the page runs the seeds.
    workers: Option<WorkerPool<u64>>,
    /// The page's own run of the first pending seed.
    local_run: Option<SeedRun>,
    next_slice: Option<Timeout>,
}

impl DesignCheck {
    /// Starts running `config` with each of `seeds`. The owner passes every message that `callback`
    /// receives to [`Self::on_message`].
    pub fn start(config: RunConfig, seeds: Vec<u64>, callback: Callback<WorkerMessage>) -> Self {
        let mut check = Self {
            config,
            pending: seeds,
            results: Vec::new(),
            workers: WorkerPool::start(&callback).ok(),
            callback,
            local_run: None,
            next_slice: None,
        };
        check.dispatch();
        check
    }

    /// Continues the check, and returns whether it has a new result.
    ///
    /// # Errors
    /// Returns the reason why the design cannot be run.
    pub fn on_message(&mut self, message: WorkerMessage) -> Result<bool, String> {
        let result = match message {
            WorkerMessage::Checked(result) => Some(result?),
            WorkerMessage::Ready => self.run_slice().map_err(|problem| problem.message)?,
            // Any other message reports that a worker has failed.
            _ => {
                self.workers = None;
                None
            }
        };
        let has_result = result.is_some();
        if let Some(result) = result {
            self.record(result);
        }
        self.dispatch();
        Ok(has_result)
    }

    /// Returns the results so far, by ascending seed.
    pub fn results(&self) -> &[SeedResult] {
        &self.results
    }

    /// Returns whether every seed has its result.
    pub fn is_complete(&self) -> bool {
        self.pending.is_empty()
    }

    fn record(&mut self, result: SeedResult) {
        if let Some(workers) = &mut self.workers {
            workers.finish(result.seed);
        }
        self.pending.retain(|seed| *seed != result.seed);
        let index = self.results.partition_point(|other| other.seed < result.seed);
        self.results.insert(index, result);
    }

    /// Sends pending seeds to idle workers or, failing that, schedules the page's next slice.
    fn dispatch(&mut self) {
        let job = |seed| {
            let RunConfig { mut scenario, additions, .. } = self.config.clone();
            scenario.seed = seed;
            WorkerJob::Check(Box::new(scenario), additions, selected_language())
        };
        self.workers.take_if(|workers| workers.dispatch(self.pending.clone(), job).is_err());
        if self.workers.is_none() && !self.is_complete() {
            let callback = self.callback.clone();
            self.next_slice = Some(Timeout::new(0, move || callback.emit(WorkerMessage::Ready)));
        }
    }

    /// Runs the first pending seed for one slice, and returns its result if it has ended.
    fn run_slice(&mut self) -> Result<Option<SeedResult>, Problem> {
        let Some(&seed) = self.pending.first() else { return Ok(None) };
        self.config.scenario.seed = seed;
        let mut run = self.local_run.take().map_or_else(|| SeedRun::new(&self.config), Ok)?;
        let deadline = browser::now_ms() + SLICE_MS;
        while browser::now_ms() < deadline {
            if let Some(result) = run.advance(STEPS_PER_BATCH)? {
                return Ok(Some(result));
            }
        }
        self.local_run = Some(run);
        Ok(None)
    }
}
