//! Questions about a Kubernetes cluster, and their answers.
//!
//! Unlike other jobs these leave something in the worker: the cluster that was read. The page asks one question at a time.

use serde::{Deserialize, Serialize};
use switchyard::cluster::{Change, Explanation, Fits, Names, Overview, Refusal, Repack, WhatIf};

/// What is asked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Question {
    /// Read the example.
    ReadExample,
    /// Read the cluster of this link.
    ReadLink(String),
    /// Read the files that come with the question.
    ReadFiles,
    /// Why this pod is pending.
    Why(String),
    /// What follows from this.
    WhatIf(Change),
    /// How many more of this workload fit.
    FitsLike(String),
    /// How many fit of the pod in this manifest.
    Fits(String),
    /// Which nodes can be emptied.
    Repack,
    /// The fragment of a link to the cluster.
    Link(Names),
    /// The same as the text of a file.
    List(Names),
}

/// What is answered.
#[derive(Debug, Serialize, Deserialize)]
pub enum Answer {
    /// The cluster was read.
    Read(Overview),
    /// Why a pod is pending.
    Why(Box<Explanation>),
    /// What follows from a change.
    WhatIf(WhatIf),
    /// How many more fit.
    Fits(Fits),
    /// Which nodes can be emptied.
    Repack(Repack),
    /// The fragment; `None` for a cluster that is too large for a link.
    Link(Option<String>),
    /// The text of a file.
    List(String),
    /// Why there is no answer.
    Refused(Refusal),
}
