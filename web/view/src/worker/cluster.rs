//! Questions about a Kubernetes cluster, and their answers.
//!
//! Unlike the web worker's other jobs, these leave state in it: the loaded cluster. The page asks
//! one question at a time.

use serde::{Deserialize, Serialize};
use switchyard_api::cluster::{
    CapacityReport, Change, Explanation, NameHandling, Overview, Repack, Sentence, WhatIf,
};

/// A request about a Kubernetes cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ClusterQuestion {
    /// Loads the example cluster.
    ReadExample,
    /// Loads the cluster encoded in the given link.
    ReadLink(String),
    /// Loads the cluster from the files sent with the request.
    ReadFiles,
    /// Asks why the named pod is pending.
    Why(String),
    /// Asks for the consequences of a change.
    WhatIf(Change),
    /// Asks how many more pods of the named workload fit.
    FitsLike(String),
    /// Asks how many copies of the pod in the given manifest fit.
    Fits(String),
    /// Asks which nodes can be emptied.
    Repack,
    /// Asks for the URL fragment of a link to the cluster.
    Link(NameHandling),
    /// Asks for the cluster as the text of a file.
    List(NameHandling),
}

/// The worker's answer to a [`ClusterQuestion`].
#[derive(Debug, Serialize, Deserialize)]
pub enum ClusterAnswer {
    /// An overview of the cluster that was loaded.
    Read(Overview),
    /// The explanation of why a pod is pending.
    Why(Box<Explanation>),
    /// The consequences of a change.
    WhatIf(WhatIf),
    /// The number of additional pods that fit.
    Fits(CapacityReport),
    /// The nodes that can be emptied.
    Repack(Repack),
    /// The URL fragment, or `None` if the cluster is too large for a link.
    Link(Option<String>),
    /// The cluster as the text of a file.
    List(String),
    /// The reason why the question could not be answered.
    Refused(QueryFailure),
}

/// A [`ClusterError`](switchyard_api::cluster::ClusterError) that the page can show in either language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum QueryFailure {
    /// A file cannot be read. The message begins with the name of the file.
    File(String),
    /// The question cannot be answered for this cluster.
    Question(Sentence),
}
