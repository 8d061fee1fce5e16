//! The background worker of the playground, the simulator's web page.

mod cluster;
mod raft;

use crate::worker_scope::{listen, post};
use js_sys::{Array, Uint8Array};
use switchyard_api::clock::Time;
use switchyard_api::race::{self, Curves, Setting};
use switchyard_api::scenario::{Scenario, from_text};
use switchyard_text::with_language;
use switchyard_view::frame::Confirmation;
use switchyard_view::library;
use switchyard_view::worker::{WorkerJob, WorkerMessage, WorkerRequest, file};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;

/// Number of simulation steps between two checks of the wall clock.
const STEPS_PER_BATCH: u64 = 20_000;
/// The interval between progress reports, in milliseconds.
const PROGRESS_INTERVAL_MS: f64 = 80.0;

/// Starts handling the page's jobs and requests.
pub fn serve() {
    std::panic::set_hook(Box::new(|info| post_message(&WorkerMessage::Failed(info.to_string()))));
    listen(|message| {
        let Some(text) = message.as_string() else {
            return spawn_local(answer(message.unchecked_into()));
        };
        let job = from_text(&text).map_err(|error| error.to_string());
        reply(job.and_then(run_job));
    });
    post_message(&WorkerMessage::Ready);
}

fn post_message(message: &WorkerMessage) {
    post(&serde_json::to_string(message).unwrap_or_default().into());
}

fn reply(outcome: Result<WorkerMessage, String>) {
    match outcome.unwrap_or_else(WorkerMessage::Failed) {
        WorkerMessage::Written(text) => post(&Array::of1(&text.into())),
        message => post_message(&message),
    }
}

/// Answers a message that consists of a JSON request followed by any attached files.
async fn answer(message: Array) {
    let written = match serde_json::from_str(&message.get(0).as_string().unwrap_or_default()) {
        Ok(WorkerRequest::Cluster(question, language)) => {
            let attached = message.iter().skip(1).map(JsCast::unchecked_into).collect();
            let files = cluster::read_attachments(attached).await;
            with_language(language, || cluster::reply(question, files))
        }
        Ok(WorkerRequest::Open(name, columns, language)) => {
            let bytes = message.get(1).unchecked_into::<Uint8Array>().to_vec();
            Ok(file::encode(with_language(language, || {
                library::open(&name, &bytes, columns.as_ref())
            })))
        }
        Ok(WorkerRequest::Raft(job)) => return raft::serve(job).await,
        Err(error) => Err(error.to_string()),
    };
    reply(written.map(WorkerMessage::Written));
}

fn run_job(job: WorkerJob) -> Result<WorkerMessage, String> {
    match job {
        WorkerJob::Sweep { scenario, settings, rhos, seeds, language } => {
            with_language(language, || sweep(&scenario, &settings, rhos, seeds))
                .map(WorkerMessage::Done)
        }
        // One run of a search for the smallest count (of nodes, for example) that meets a goal.
        WorkerJob::Trial(scenario, plan, trial, language) => {
            Ok(WorkerMessage::Tried(trial, with_language(language, || plan.run(*scenario, trial))))
        }
        WorkerJob::Confirm(scenario) => Ok(WorkerMessage::Confirmed(Confirmation::all(&scenario))),
        WorkerJob::Write(request) => request.render().map(WorkerMessage::Written),
        WorkerJob::Still(request) => request.render().map(WorkerMessage::Written),
        WorkerJob::Table(request) => request.render().map(WorkerMessage::Written),
        WorkerJob::Frames { request, times_us: times } => {
            for frame in request.frames(times.into_iter().map(Time).collect())? {
                reply(Ok(WorkerMessage::Written(frame)));
            }
            Ok(WorkerMessage::Ready)
        }
    }
}

/// Runs each of the policy `settings` at each load level (ρ) in `rhos`, and posts the progress
/// periodically.
fn sweep(
    scenario: &Scenario,
    settings: &[Setting],
    rhos: Vec<f64>,
    seeds: u32,
) -> Result<Curves, String> {
    let sweep = race::Sweep::new(scenario, settings, rhos, seeds);
    let mut sweep = sweep.map_err(|error| error.to_string())?;
    let mut last_report_ms = js_sys::Date::now();
    while !sweep.advance(STEPS_PER_BATCH).map_err(|error| error.to_string())? {
        if js_sys::Date::now() - last_report_ms > PROGRESS_INTERVAL_MS {
            last_report_ms = js_sys::Date::now();
            post_message(&WorkerMessage::Progress(sweep.progress(), sweep.curves()));
        }
    }
    Ok(sweep.curves())
}
