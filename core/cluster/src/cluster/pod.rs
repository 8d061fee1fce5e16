//! Pods and the workloads that own them, beyond what the scheduler knows of them.

use super::sentence::Sentence;
use crate::kube::{PodId, Quantities, TemplateId};
use std::sync::Arc;

/// What becomes of a pod that is deleted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Controller {
    /// Nothing replaces it.
    None,
    /// A replacement is created at once: ReplicaSets, Jobs, and controllers that are not known.
    Replicated,
    /// A replacement is created when it is gone: StatefulSets.
    Stateful,
    /// It belongs to its node: DaemonSets and static pods.
    Daemon,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    /// Its containers have not started, with a node or without.
    Pending,
    Unready,
    Ready,
    Terminating,
}

#[derive(Clone, Debug)]
pub(super) struct Pod {
    /// `namespace/name`.
    pub name: String,
    pub workload: Option<usize>,
    pub controller: Controller,
    pub template: TemplateId,
    pub bound: Option<PodId>,
    pub phase: Phase,
    /// In seconds since 1970.
    pub created: Option<i64>,
    /// From being bound to being ready, in seconds.
    pub startup: u32,
    /// From being deleted to being gone, in seconds.
    pub grace: u32,
    /// For how many seconds it tolerates an unreachable node; `None` for ever.
    pub tolerates_loss: Option<u32>,
    /// Whether it has an `emptyDir` on disk or a `hostPath`.
    pub has_local_data: bool,
    /// What its annotations tell node autoscalers.
    pub safe_to_evict: Option<bool>,
    /// What it counts for in quotas: `pods`, `requests.cpu`, ...
    pub charge: Arc<Quantities>,
    /// The disruption budgets that select it.
    pub budgets: Vec<usize>,
    /// What keeps it from the scheduler's filters.
    pub hold: Option<Sentence>,
    /// What the cluster's own scheduler said of it.
    pub message: Option<String>,
}

impl Pod {
    pub fn namespace(&self) -> &str {
        self.name.split_once('/').map_or("", |(namespace, _)| namespace)
    }

    pub fn is_unscheduled(&self) -> bool {
        self.bound.is_none() && self.phase == Phase::Pending
    }

    /// Another pod like this one, just created.
    pub fn replica(&self) -> Self {
        Self { bound: None, phase: Phase::Pending, created: None, hold: None, message: None, ..self.clone() }
    }
}

/// A Deployment, a StatefulSet or another owner of pods. ReplicaSets count as their Deployments.
#[derive(Clone, Debug)]
pub(super) struct Workload {
    /// `namespace/kind/name`, the kind in small letters.
    pub name: String,
    /// How many pods it wants; how many it has where the files do not say.
    pub replicas: u32,
    /// Its next pod.
    pub next: Pod,
}
