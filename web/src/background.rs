//! The page's interface to the background web worker, which does slow or rare work: sweeps,
//! experiments on causes, figures, data exports and file imports.
//!
//! The worker is the program in `web/programs/engine`, and is fetched when it is first needed.
//! [`switchyard_view::worker`] defines the messages. A worker runs its jobs one after another
//! and can be terminated at any time, so there is nothing to clean up and cancelling never blocks.

pub use switchyard_view::worker::{WorkerJob, WorkerMessage, cluster};

use cluster::ClusterQuestion;
use js_sys::{Array, Promise, Uint8Array};
use std::rc::Rc;
use switchyard_api::import::table::ColumnMap;
use switchyard_api::race::{self, Curves};
use switchyard_api::scenario::{Scenario, from_text};
use switchyard_browser::Worker;
use switchyard_text::selected_language;
use switchyard_view::library::{self, OpenError, OpenResult};
use switchyard_view::race::{LaneChoice, lane_settings};
use switchyard_view::worker::raft::RaftJob;
use switchyard_view::worker::{PLAYGROUND_WORKER_NAME, WorkerRequest, file};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::File;
use yew::Callback;

/// The settings of a load sweep: the range of loads, and the number of runs at each load.
#[derive(Clone, Debug, PartialEq)]
pub struct SweepPlan {
    /// The lowest load.
    pub load_min: f64,
    /// The highest load.
    pub load_max: f64,
    /// Number of loads, including both ends of the range.
    pub points: usize,
    /// Number of seeds to run at each load.
    pub seeds: u32,
}

impl Default for SweepPlan {
    fn default() -> Self {
        Self { load_min: 0.1, load_max: 0.95, points: 12, seeds: 5 }
    }
}

impl SweepPlan {
    /// Returns the loads to run.
    ///
    /// # Errors
    /// Returns an error if the range or the number of points is invalid.
    pub fn loads(&self) -> Result<Vec<f64>, String> {
        Ok(race::loads_between(self.load_min, self.load_max, self.points)?)
    }

    /// Returns the job that sweeps `scenario` once for each lane (a set of policies to compare) in
    /// `choices`.
    ///
    /// # Errors
    /// Returns an error if the range or the number of points is invalid.
    pub fn job(&self, scenario: Scenario, choices: &[LaneChoice]) -> Result<WorkerJob, String> {
        let settings = lane_settings(&scenario, choices);
        Ok(WorkerJob::Sweep {
            scenario: Box::new(scenario),

            settings,
            // A load is called ρ (rho) in queueing theory.
            rhos: self.loads()?,
            seeds: self.seeds,
            language: selected_language(),
        })
    }
}

/// The progress of a sweep.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum SweepStatus {
    /// No sweep was requested.
    #[default]
    Idle,
    /// A sweep in progress, with the completed fraction (0 to 1) and the results so far.
    Running(f64, Rc<Curves>),
    /// A sweep that has ended, with its results.
    Done(Rc<Curves>),
    /// A failed sweep, with the error message.
    Failed(String),
}

impl SweepStatus {
    /// Returns the results so far, if there are any.
    pub fn curves(&self) -> Option<&Rc<Curves>> {
        match self {
            Self::Running(_, curves) | Self::Done(curves) => Some(curves),
            Self::Idle | Self::Failed(_) => None,
        }
    }
}

/// A handle to a background web worker. Dropping the handle terminates the worker.
pub struct BackgroundWorker(Worker);

impl BackgroundWorker {
    /// Starts a worker, sends it `job`, and forwards its messages to `callback`.
    ///
    /// # Errors
    /// Returns an error with the browser's message if the worker cannot be started.
    pub fn start(job: &WorkerJob, callback: &Callback<WorkerMessage>) -> Result<Self, String> {
        let worker = Self::new(callback)?;
        worker.send_job(job).map(|()| worker)
    }

    /// Starts a worker without a job, and forwards its messages to `callback`.
    ///
    /// # Errors
    /// Returns an error with the browser's message if the worker cannot be started.
    pub fn new(callback: &Callback<WorkerMessage>) -> Result<Self, String> {
        let message_callback = callback.clone();
        let error_callback = callback.clone();
        let on_message = move |data: JsValue| match data.as_string().map(|text| from_text(&text)) {
            // Exports and answers to requests arrive in an array instead of as JSON text.
            None => message_callback.emit(WorkerMessage::Written(
                data.unchecked_into::<Array>().get(0).as_string().unwrap_or_default(),
            )),
            Some(Ok(WorkerMessage::Ready)) => {}
            Some(Ok(message)) => message_callback.emit(message),
            Some(Err(error)) => message_callback.emit(WorkerMessage::Failed(error.to_string())),
        };
        Worker::start(PLAYGROUND_WORKER_NAME, on_message, move |message| {
            error_callback.emit(WorkerMessage::Failed(message))
        })
        .map(Self)
    }

    /// Sends `job` to the worker in `slot`, starting a worker if the slot is empty.
    ///
    /// # Errors
    /// Returns an error with the browser's message if the worker cannot be started or the job
    /// cannot be sent.
    pub fn start_or_send(
        slot: &mut Option<Self>,
        job: &WorkerJob,
        callback: &Callback<WorkerMessage>,
    ) -> Result<(), String> {
        match slot {
            Some(worker) => worker.send_job(job),
            None => Self::start(job, callback).map(|worker| *slot = Some(worker)),
        }
    }

    /// Sends `job` to the worker, which runs it after all earlier jobs.
    ///
    /// # Errors
    /// Returns an error with the browser's message if the job cannot be sent.
    pub fn send_job(&self, job: &WorkerJob) -> Result<(), String> {
        self.0.post(serde_json::to_string(job).map_err(|error| error.to_string())?.into())
    }

    /// Sends `question` about a Kubernetes cluster to the worker in `slot`, starting a worker if
    /// the slot is empty.
    ///
    /// # Errors
    /// Returns an error with the browser's message if the worker cannot be started or the request
    /// cannot be sent.
    pub fn ask_about_cluster(
        slot: &mut Option<Self>,
        question: &ClusterQuestion,
        files: &[File],
        callback: &Callback<WorkerMessage>,
    ) -> Result<(), String> {
        Self::in_slot(slot, callback)?.request(
            &WorkerRequest::Cluster(question.clone(), selected_language()),
            files.iter().map(JsValue::from),
        )
    }

    /// Sends `job` about a student's Raft to the worker.
    ///
    /// # Errors
    /// Returns an error with the browser's message if the request cannot be sent.
    pub fn ask_about_raft(&self, job: RaftJob) -> Result<(), String> {
        self.request(&WorkerRequest::Raft(job), [])
    }

    fn in_slot<'a>(
        slot: &'a mut Option<Self>,
        callback: &Callback<WorkerMessage>,
    ) -> Result<&'a Self, String> {
        Ok(match slot {
            Some(worker) => worker,
            None => slot.insert(Self::new(callback)?),
        })
    }

    fn request(
        &self,
        request: &WorkerRequest,
        attached: impl IntoIterator<Item = JsValue>,
    ) -> Result<(), String> {
        let request =
            JsValue::from(serde_json::to_string(request).map_err(|error| error.to_string())?);
        self.0.post([request].into_iter().chain(attached).collect::<Array>().into())
    }
}

/// Reads a file of any supported format. A worker is fetched only if
/// [`library::open_without_worker`] cannot handle the format.
///
/// # Errors
/// Returns an error if the file is invalid or the worker fails.
pub async fn parse_file(name: &str, bytes: &[u8], columns: Option<&ColumnMap>) -> OpenResult {
    if let Some(opened) = library::open_without_worker(name, bytes, columns) {
        return opened;
    }
    let mut settle = None;
    let reply = Promise::new(&mut |resolve, reject| settle = Some((resolve, reject)));
    let (resolve, reject) = settle.expect("a promise calls its executor at once");
    let callback = Callback::from(move |message| match message {
        WorkerMessage::Written(text) => drop(resolve.call1(&JsValue::NULL, &text.into())),
        WorkerMessage::Failed(error) => drop(reject.call1(&JsValue::NULL, &error.into())),
        // `Tried` reports one trial of a search for a minimal setting.
        WorkerMessage::Ready
        | WorkerMessage::Progress(..)
        | WorkerMessage::Tried(..)
        | WorkerMessage::Confirmed(_)
        | WorkerMessage::Done(_) => {}
    });
    let worker = BackgroundWorker::new(&callback)?;
    worker.request(
        &WorkerRequest::Open(name.to_owned(), columns.cloned(), selected_language()),
        [Uint8Array::from(bytes).into()],
    )?;
    let text = |value: JsValue| value.as_string().unwrap_or_default();
    file::decode(
        &JsFuture::from(reply).await.map(text).map_err(|error| OpenError::from(text(error)))?,
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sweep_job_and_curves_round_trip_through_json() {
        let scenario = library::builtin_scenario(0).unwrap();
        let choice = LaneChoice::new(scenario.policies.clone(), Vec::new());
        let plan = SweepPlan { load_min: 0.2, load_max: 0.4, points: 2, seeds: 1 };
        let job = plan.job(scenario.clone(), &[choice.clone(), choice]).unwrap();
        let WorkerJob::Sweep { settings: expected_settings, .. } = &job else { panic!("no sweep") };
        let expected_settings = expected_settings.clone();
        let WorkerJob::Sweep { scenario: decoded, settings, rhos: loads, seeds, .. } =
            from_text(&serde_json::to_string(&job).unwrap()).unwrap()
        else {
            panic!("no sweep")
        };
        assert_eq!(&*decoded, &scenario);
        assert_eq!(&loads, &vec![0.2, 0.4]);
        assert_eq!(seeds, 1);
        assert_eq!(settings, expected_settings);
        let mut sweep = race::Sweep::new(&decoded, &settings, loads, seeds).unwrap();
        while !sweep.advance(u64::MAX).unwrap() {}
        let text = serde_json::to_string(&WorkerMessage::Progress(0.25, sweep.curves())).unwrap();
        match from_text(&text).unwrap() {
            WorkerMessage::Progress(progress, curves) => {
                assert_eq!((progress, curves), (0.25, sweep.curves()))
            }
            _ => panic!("{text}"),
        }
        assert!(matches!(from_text("\"Ready\"").unwrap(), WorkerMessage::Ready));
        assert!(SweepPlan { load_min: 0.9, ..plan }.loads().is_err());
    }
}
