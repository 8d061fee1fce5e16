//! The page's end of the background worker, for slow or rare work: sweeps, figures, data for files, and the readers of files.
//!
//! The worker is the program in `web/engine`, and is fetched when it is first needed; [`switchyard_picture::worker`] has the
//! messages. A worker does one job after the other, and is ended at any moment: so there is nothing to be tidied up, and
//! cancelling never waits.

mod search;

pub use search::SearchPool;
pub use switchyard_picture::worker::{Job, WorkerMessage, cluster};

use cluster::Question;
use js_sys::{Array, Promise, Uint8Array};
use std::rc::Rc;
use switchyard::import::table::ColumnMap;
use switchyard::race::{self, Curves};
use switchyard::scenario::{RunConfig, from_text};
use switchyard_browser::Worker;
use switchyard_picture::library::{self, OpenError, OpenResult};
use switchyard_picture::race::{LaneChoice, settings};
use switchyard_picture::worker::{NAME, Request, file};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::File;
use yew::Callback;

/// What a sweep would do: the loads between two, and how often each is run.
#[derive(Clone, Debug, PartialEq)]
pub struct SweepPlan {
    /// The lowest load.
    pub load_min: f64,
    /// The highest load.
    pub load_max: f64,
    /// How many loads, both ends included.
    pub points: usize,
    /// How many seeds.
    pub seeds: u32,
}

impl Default for SweepPlan {
    fn default() -> Self {
        Self { load_min: 0.1, load_max: 0.95, points: 12, seeds: 5 }
    }
}

impl SweepPlan {
    /// The loads.
    ///
    /// # Errors
    /// What is wrong with the plan, in words.
    pub fn loads(&self) -> Result<Vec<f64>, String> {
        race::loads_between(self.load_min, self.load_max, self.points)
    }

    /// The sweep of these lanes through this scenario.
    ///
    /// # Errors
    /// What is wrong with the plan, in words.
    pub fn job(&self, config: RunConfig, choices: &[LaneChoice]) -> Result<Job, String> {
        Ok(Job::Sweep {
            scenario: Box::new(config.scenario),
            additions: config.additions,
            settings: settings(choices),
            rhos: self.loads()?,
            seeds: self.seeds,
        })
    }
}

/// How far a sweep is.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum SweepStatus {
    /// None was requested.
    #[default]
    Idle,
    /// So much is done, 0 to 1, and these loads are known.
    Running(f64, Rc<Curves>),
    /// All is known.
    Done(Rc<Curves>),
    /// It came to nothing.
    Failed(String),
}

impl SweepStatus {
    /// What is known.
    pub fn curves(&self) -> Option<&Rc<Curves>> {
        match self {
            Self::Running(_, curves) | Self::Done(curves) => Some(curves),
            Self::Idle | Self::Failed(_) => None,
        }
    }
}

/// The page's end: a worker with its jobs. It ends when this is dropped.
pub struct BackgroundWorker(Worker);

impl BackgroundWorker {
    /// Starts a worker, gives it the job, and passes on what it tells.
    ///
    /// # Errors
    /// Why there is no worker, in the browser's words.
    pub fn start(job: &Job, tell: &Callback<WorkerMessage>) -> Result<Self, String> {
        let started = Self::new(tell)?;
        started.send_job(job).map(|()| started)
    }

    fn new(tell: &Callback<WorkerMessage>) -> Result<Self, String> {
        let heard = tell.clone();
        let failed = tell.clone();
        let on_message = move |data: JsValue| match data.as_string().map(|text| from_text(&text)) {
            None => heard
                .emit(WorkerMessage::Written(data.unchecked_into::<Array>().get(0).as_string().unwrap_or_default())),
            Some(Ok(WorkerMessage::Ready)) => {}
            Some(Ok(news)) => heard.emit(news),
            Some(Err(error)) => heard.emit(WorkerMessage::Failed(error.to_string())),
        };
        Worker::start(NAME, on_message, move |message| failed.emit(WorkerMessage::Failed(message))).map(Self)
    }

    /// Asks the worker in `place`, which is started when it is not there yet.
    ///
    /// # Errors
    /// Why there is no worker, or why it does not take it, in the browser's words.
    pub fn start_or_send(place: &mut Option<Self>, job: &Job, tell: &Callback<WorkerMessage>) -> Result<(), String> {
        match place {
            Some(there) => there.send_job(job),
            None => Self::start(job, tell).map(|started| *place = Some(started)),
        }
    }

    /// Gives it another job, to be done after those before.
    ///
    /// # Errors
    /// Why it does not take it, in the browser's words.
    pub fn send_job(&self, job: &Job) -> Result<(), String> {
        self.0.post(serde_json::to_string(job).map_err(|error| error.to_string())?.into())
    }

    /// Asks the worker in `place` about a cluster, and starts it when it is not there yet.
    ///
    /// # Errors
    /// Why there is no worker, or why it does not take it, in the browser's words.
    pub fn ask_about_cluster(
        place: &mut Option<Self>,
        question: &Question,
        files: &[File],
        tell: &Callback<WorkerMessage>,
    ) -> Result<(), String> {
        match place {
            Some(there) => there,
            None => place.insert(Self::new(tell)?),
        }
        .request(&Request::Cluster(question.clone()), files.iter().map(JsValue::from))
    }

    fn request(&self, request: &Request, attached: impl IntoIterator<Item = JsValue>) -> Result<(), String> {
        let request = JsValue::from(serde_json::to_string(request).map_err(|error| error.to_string())?);
        self.0.post([request].into_iter().chain(attached).collect::<Array>().into())
    }
}

/// Reads a file of any format. A worker is fetched only for one that [`library::open_light`] leaves to it.
///
/// # Errors
/// What is wrong with the file, or with the worker.
pub async fn open(name: &str, bytes: &[u8], columns: Option<&ColumnMap>) -> OpenResult {
    if let Some(opened) = library::open_light(name, bytes, columns) {
        return opened;
    }
    let mut settle = None;
    let reply = Promise::new(&mut |resolve, reject| settle = Some((resolve, reject)));
    let (resolve, reject) = settle.expect("a promise calls its executor at once");
    let tell = Callback::from(move |news| match news {
        WorkerMessage::Written(text) => drop(resolve.call1(&JsValue::NULL, &text.into())),
        WorkerMessage::Failed(why) => drop(reject.call1(&JsValue::NULL, &why.into())),
        WorkerMessage::Ready | WorkerMessage::Progress(..) | WorkerMessage::Tried(..) | WorkerMessage::Done(_) => {}
    });
    let worker = BackgroundWorker::new(&tell)?;
    worker.request(&Request::Open(name.to_owned(), columns.cloned()), [Uint8Array::from(bytes).into()])?;
    let text = |value: JsValue| value.as_string().unwrap_or_default();
    file::decode(&JsFuture::from(reply).await.map(text).map_err(|why| OpenError::from(text(why)))?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_job_and_its_curves_survive_the_line() {
        let scenario = library::builtin(0).unwrap();
        let own = LaneChoice::of(&scenario);
        let plan = SweepPlan { load_min: 0.2, load_max: 0.4, points: 2, seeds: 1 };
        let job = plan.job(scenario.clone().into(), &[own.clone(), own]).unwrap();
        let Job::Sweep { settings: asked, .. } = &job else { panic!("no sweep") };
        let asked = asked.clone();
        let Job::Sweep { scenario: read, settings, rhos, seeds, .. } =
            from_text(&serde_json::to_string(&job).unwrap()).unwrap()
        else {
            panic!("no sweep")
        };
        assert_eq!(&*read, &scenario);
        assert_eq!(&rhos, &vec![0.2, 0.4]);
        assert_eq!(seeds, 1);
        assert_eq!(settings, asked);
        let mut sweep = race::Sweep::new(&read, &settings, rhos, seeds).unwrap();
        while !sweep.advance(u64::MAX).unwrap() {}
        let text = serde_json::to_string(&WorkerMessage::Progress(0.25, sweep.curves())).unwrap();
        match from_text(&text).unwrap() {
            WorkerMessage::Progress(share, curves) => assert_eq!((share, curves), (0.25, sweep.curves())),
            _ => panic!("{text}"),
        }
        assert!(matches!(from_text("\"Ready\"").unwrap(), WorkerMessage::Ready));
        assert!(SweepPlan { load_min: 0.9, ..plan }.loads().is_err());
    }
}
