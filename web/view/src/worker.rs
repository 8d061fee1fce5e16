//! The messages between the playground (the simulator's web page) and its background worker.
//!
//! [`WorkerJob`] and [`WorkerMessage`] are sent as JSON, for which the core library already has a
//! parser. A [`WorkerRequest`] is sent as the first item of an array, followed by its files.
//! Answers to requests and exported files also come back in an array, because they may exceed the
//! size limit of the core's parser.

pub mod cluster;
pub mod file;
pub mod raft;

use crate::embed_still::EmbeddedStillRequest;
use crate::frame::Confirmation;
use crate::race::TableRequest;
use crate::still::ExportRequest;
use serde::{Deserialize, Serialize};
use switchyard_api::import::table::ColumnMap;
use switchyard_api::race::{
    Curves, MinimumSearchOutcome, MinimumSearchPlan, MinimumSearchTrial, Setting,
};
use switchyard_api::scenario::Scenario;
use switchyard_text::Language;

/// The name of the web worker, from which the engine recognises that it serves the playground.
pub const PLAYGROUND_WORKER_NAME: &str = "playground";

/// A job for the background worker.
#[derive(Serialize, Deserialize)]
pub enum WorkerJob {
    /// A sweep that computes the metrics of several settings at increasing load.
    Sweep {
        /// The scenario to run.
        scenario: Box<Scenario>,
        /// The policy settings to compare, one for each curve.
        settings: Vec<Setting>,
        /// The load levels (ρ) to run.
        rhos: Vec<f64>,
        /// The number of seeds to run for each setting and load.
        seeds: u32,
        /// The language of an error.
        language: Language,
    },
    /// One trial of a search for the smallest count (of nodes, for example) that meets a goal.
    /// An error is in the given language.
    Trial(Box<Scenario>, MinimumSearchPlan, MinimumSearchTrial, Language),
    /// The experiments on the causes of the goals that a scenario
    /// misses, returned as a [`WorkerMessage::Confirmed`].
    Confirm(Box<Scenario>),
    /// An export of a figure or of a run's data, returned as a [`WorkerMessage::Written`].
    Write(ExportRequest),
    /// The still of an embedded figure, returned as a [`WorkerMessage::Written`].
    Still(EmbeddedStillRequest),
    /// The table of a race or of its sweep, returned as a [`WorkerMessage::Written`].
    Table(TableRequest),
    /// The frames of a video clip, each returned as a [`WorkerMessage::Written`].
    Frames {
        /// The figure to render in each frame.
        #[serde(rename = "order")]
        request: ExportRequest,
        /// The simulated time of each frame, in microseconds.
        #[serde(rename = "moments")]
        times_us: Vec<u64>,
    },
}

/// A request to the worker that may be accompanied by files.
#[derive(Serialize, Deserialize)]
pub enum WorkerRequest {
    /// A question about a Kubernetes cluster. An error in a file is in the given language.
    Cluster(cluster::ClusterQuestion, Language),
    /// A request to read a scenario from the named file, whose bytes follow. If a `ColumnMap` is
    /// given, the file is read as a table. Errors and notes are in the given language.
    Open(String, Option<ColumnMap>, Language),
    /// A job about a student's own Raft node, which may have several answers.
    Raft(raft::RaftJob),
}

/// A message from the worker to the page.
#[derive(Serialize, Deserialize)]
pub enum WorkerMessage {
    /// The worker has started and can accept a job.
    Ready,
    /// The completed fraction of a sweep, from 0 to 1, and the curves so far.
    Progress(f64, Curves),
    /// The final curves of a sweep.
    Done(Curves),
    /// A trial and its outcome.
    Tried(MinimumSearchTrial, MinimumSearchOutcome),
    /// The result of the experiments for each missed goal.
    Confirmed(Vec<Confirmation>),
    /// The content of an export, or the answer to a [`WorkerRequest`].
    Written(String),
    /// The error message of a failed job.
    Failed(String),
}
