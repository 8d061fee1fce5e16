//! The page's interface to the background web worker, which does slow or rare work: sweeps,
//! experiments on causes, figures, data exports and file imports.
//!
//! The worker is the program in `web/programs/engine`, and is fetched when it is first needed.
//! [`switchyard_view::worker`] defines the messages. A worker runs its jobs one after another
//! and can be terminated at any time, so there is nothing to clean up and cancelling never blocks.

pub use switchyard_view::worker::{WorkerJob, WorkerMessage, cluster};

use cluster::ClusterQuestion;
use js_sys::{Array, Promise, Uint8Array};
use switchyard_api::import::table::ColumnMap;
use switchyard_api::scenario::from_text;
use switchyard_browser::Worker;
use switchyard_text::selected_language;
use switchyard_view::library::{self, OpenError, OpenResult};
use switchyard_view::worker::raft::RaftJob;
use switchyard_view::worker::{PLAYGROUND_WORKER_NAME, WorkerRequest, file};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::File;
use yew::Callback;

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
