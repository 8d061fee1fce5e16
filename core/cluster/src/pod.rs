//! Pods and the workloads that own them, beyond what the scheduler knows of them.

use super::budget::IntOrPercent;
use super::quota::QuotaCharge;
use super::sentence::{Phrase, Sentence};
use std::sync::Arc;
use switchyard_algorithms::kube::{NodeId, PodId, TemplateId};
pub(super) use switchyard_import::kubernetes::object::{PER_POD_LABELS, REVISION_LABEL};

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
    /// Its number in a StatefulSet.
    pub ordinal: Option<u32>,
    pub template: TemplateId,
    pub bound_id: Option<PodId>,
    /// The node on which it has preempted others, and which keeps room for it.
    pub nominated_node: Option<NodeId>,
    pub phase: Phase,
    /// In seconds since 1970.
    pub created: Option<i64>,
    /// From being bound to being ready, in seconds.
    pub startup_seconds: u32,
    /// From being deleted to being gone, in seconds.
    pub grace_seconds: u32,
    /// For how many seconds it tolerates an unreachable node; `None` for ever.
    pub toleration_seconds: Option<u32>,
    /// Whether it has an `emptyDir` on disk or a `hostPath`.
    pub has_local_data: bool,
    /// What its annotations tell node autoscalers.
    pub safe_to_evict: Option<bool>,
    pub quota_charge: Arc<QuotaCharge>,
    pub facts: Arc<PodFacts>,
    /// The disruption budgets that select it.
    pub budgets: Vec<usize>,
    /// What keeps it from the scheduler's filters.
    pub hold_reason: Option<Sentence>,
    /// What the cluster itself said of it.
    pub message: Option<String>,
    /// What admission makes of the pod that is created in its place; `None` for a pod that is itself new.
    pub replacement: Option<Arc<Self>>,
}

/// What answers name of a pod.
#[derive(Clone, Debug, Default)]
pub(super) struct PodFacts {
    /// The names of its template's containers, and then of its init containers.
    pub containers: Vec<String>,
    pub mounts: Vec<Mount>,
    /// The fields and objects that may keep it from running, and that the files lack or that are not simulated.
    pub unchecked: Vec<String>,
    /// Those that are checked for one such pod, and not for several that share them.
    pub unchecked_if_shared: Vec<String>,
}

/// A claim that confines a pod to some nodes.
#[derive(Clone, Debug)]
pub(super) struct Mount {
    pub claim: String,
    pub binding: ClaimBinding,
    /// The resource that stands for it; `None` when the template's node name does.
    pub resource: Option<String>,
}

#[derive(Clone, Debug)]
pub(super) enum ClaimBinding {
    /// Its volume, and the nodes that reach it, in words.
    Volume { name: String, terms: String },
    /// The class of which it has yet to get a volume.
    Class(String),
    /// The node for which its volume is being provisioned.
    Node(String),
}

/// The sentence to which a detail adds why a pod is not created. To scripts, admission is one more gate.
pub(super) fn not_created() -> Sentence {
    Phrase::Gated.with(&[&"admission"])
}

impl Pod {
    pub fn namespace(&self) -> &str {
        self.name.split_once('/').map_or("", |(namespace, _)| namespace)
    }

    pub fn is_unscheduled(&self) -> bool {
        self.bound_id.is_none() && self.phase == Phase::Pending
    }

    /// The pod that is created in its place.
    pub fn replacement_pod(&self) -> Self {
        let next = self.replacement.as_deref().unwrap_or(self).clone();
        let Self { workload, ordinal, startup_seconds, .. } = *self;
        Self {
            name: self.name.clone(),
            workload,
            ordinal,
            startup_seconds,
            bound_id: None,
            phase: Phase::Pending,
            ..next
        }
    }

    /// What was not checked for it, as one of so many such pods.
    pub fn unchecked(&self, pods: usize) -> impl Iterator<Item = &str> {
        let unshared = self.facts.unchecked_if_shared.iter().filter(move |_| pods > 1);
        self.facts.unchecked.iter().chain(unshared).map(String::as_str)
    }
}

/// How a workload's pods take on a changed template.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum UpdateStrategy {
    /// A Deployment's way. `Recreate` has no surge, and all may be unavailable.
    Rolling { surge: IntOrPercent, unavailable: IntOrPercent },
    /// A StatefulSet's.
    ByOrdinal,
    /// A DaemonSet's.
    ByNode,
    /// Only new pods have it.
    None,
}

/// A Deployment, a StatefulSet or another owner of pods. ReplicaSets count as their Deployments.
#[derive(Clone, Debug)]
pub(super) struct Workload {
    /// `namespace/kind/name`, the kind in small letters.
    pub name: String,
    /// How many pods it wants; how many it has where the files do not say.
    pub replicas: u32,
    /// Its next pod.
    pub next_pod: Pod,
    /// The pods that follow it in a StatefulSet while ordinals have claims from earlier pods, and then one with new claims.
    pub later_pods: Vec<Pod>,
    pub update_strategy: UpdateStrategy,
    /// True for `OrderedReady`: a pod is created when those of all lower ordinals are ready.
    pub is_ordered: bool,
}

impl Workload {
    /// The pods that it creates one after the other, without end.
    pub fn future_pods(&self) -> impl Iterator<Item = &Pod> {
        [&self.next_pod]
            .into_iter()
            .chain(&self.later_pods)
            .chain(std::iter::repeat(self.later_pods.last().unwrap_or(&self.next_pod)))
    }

    /// With how many pods one of its pods shares its claims, itself included.
    pub fn sharer_count(&self) -> usize {
        if self.next_pod.controller == Controller::Stateful { 1 } else { self.replicas as usize }
    }
}
