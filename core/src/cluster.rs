//! Analysis of a Kubernetes cluster from the output of `kubectl get -o yaml`: why a pod is pending,
//! what a drain or an outage would cause, how many more pods fit, and which nodes a repacking would
//! free.
//!
//! The description continues in [`mod@switchyard_api::cluster`].

pub use switchyard_api::cluster::{
    Bar, CapacityReport, Change, ClusterError, Detail, EXAMPLE, Explanation, File, FreedNode,
    KeptNode, Move, NamedCount, Overview, PendingPodGroup, Phrase, Remedy, Repack, Row, Sentence,
    Setback, SetbackKind, Snapshot, StrandedResource, Usage, WhatIf, Zone,
};
