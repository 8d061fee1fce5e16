//! The messages between the playground and its background worker.
//!
//! A [`Job`] and [`WorkerMessage`] are JSON texts, which the core reads anyway. A [`Request`] is the first item of an array, and its files
//! follow. Its answer and all that is written come back in an array too: they may be longer than the core's texts.

pub mod cluster;
pub mod file;

use crate::still::ExportRequest;
use serde::{Deserialize, Serialize};
use switchyard::import::table::ColumnMap;
use switchyard::race::{Curves, FewestOutcome, FewestPlan, FewestTrial, Setting};
use switchyard::scenario::{Additions, Scenario};

/// The worker's name, by which the engine knows whom it serves.
pub const NAME: &str = "playground";

/// What is asked of the worker.
#[derive(Serialize, Deserialize)]
pub enum Job {
    /// The figures of lanes at rising load.
    Sweep {
        /// What is run.
        scenario: Box<Scenario>,
        /// Its later keys.
        additions: Additions,
        /// The lanes.
        settings: Vec<Setting>,
        /// The loads.
        rhos: Vec<f64>,
        /// How often each.
        seeds: u32,
    },
    /// One trial of a search for the fewest, in a scenario with its later keys.
    Trial(Box<Scenario>, Additions, FewestPlan, FewestTrial),
    /// Something that leaves the page as a file.
    Write(ExportRequest),
    /// The frames of a clip, each told as [`WorkerMessage::Written`].
    Frames {
        /// The figure.
        order: ExportRequest,
        /// The moments, in microseconds.
        moments: Vec<u64>,
    },
}

/// What is asked about files.
#[derive(Serialize, Deserialize)]
pub enum Request {
    /// Something about a Kubernetes cluster.
    Cluster(cluster::Question),
    /// The scenario of the file with this name, whose bytes follow; with columns, it is a table.
    Open(String, Option<ColumnMap>),
}

/// What the worker tells.
#[derive(Serialize, Deserialize)]
pub enum WorkerMessage {
    /// It is there, and takes a job.
    Ready,
    /// So much is done, 0 to 1.
    Progress(f64, Curves),
    /// All is done.
    Done(Curves),
    /// What a trial came to.
    Tried(FewestTrial, FewestOutcome),
    /// This was to be written, or is the answer to a [`Request`].
    Written(String),
    /// It came to nothing.
    Failed(String),
}
