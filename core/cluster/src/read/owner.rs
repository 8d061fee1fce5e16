//! Deployments, StatefulSets and their like: which pod each creates next, and which in the place of one that is deleted.
//!
//! An existing pod has what webhooks add to the template, so it is the better model as long as it is of the present template.

use super::pod::Spec;
use super::rules::count;
use super::storage::{Claim, MountedClaim, Storage};
use crate::budget::IntOrPercent;
use crate::pod::{PER_POD_LABELS, REVISION_LABEL, UpdateStrategy};
use switchyard_base::yaml::{Node, ReadError};
use switchyard_import::kubernetes::object::Object;
use switchyard_import::kubernetes::read_list;
use switchyard_import::kubernetes::value::{at, condition, is_condition_true, number_at, text_at};
use switchyard_import::tree::{read, whole_number};

/// What a workload's status says of the template of its pods.
#[derive(Clone, Debug, Default)]
enum Progress {
    /// Nothing: the pods are compared with the template.
    #[default]
    Unknown,
    /// All pods of a Deployment are of the present template.
    Done,
    /// Some are of older ReplicaSets, which go on replacing them.
    Rolling { updated: u32 },
    /// The present revision of a StatefulSet.
    Revision(String),
}

/// What the files say of a workload besides its pods.
#[derive(Clone, Debug, Default)]
pub struct Owner {
    pub template: Option<Spec>,
    pub replicas: Option<u32>,
    pub update_strategy: Option<UpdateStrategy>,
    /// `podManagementPolicy: Parallel`.
    pub is_parallel: bool,
    pub first_ordinal: u32,
    /// Why the cluster does not create its pods, in its words.
    pub failure_message: Option<String>,
    /// `volumeClaimTemplates`, each with what the names of its claims begin with.
    claims: Vec<(String, Claim)>,
    /// Pods below this ordinal keep their revision.
    partition: u32,
    progress: Progress,
}

impl Owner {
    pub fn of(object: &Object) -> Result<Self, ReadError> {
        let node = object.node;
        let name = object.name()?;
        let claim = |it: &Node| {
            Ok((format!("{}-{name}-", text_at(it, &["metadata", "name"]).unwrap_or_default()), Claim::template(it)?))
        };
        let failure = condition(node, "ReplicaFailure");
        let failure = failure.filter(|it| is_condition_true(it) && text_at(it, &["reason"]) != Some("FailedDelete"));
        Ok(Self {
            template: Spec::of(object)?,
            replicas: read(node, "spec", |spec| read(spec, "replicas", |it| whole_number(it, i32::MAX as u32)))?
                .flatten(),
            update_strategy: read(node, "spec", |spec| read(spec, "strategy", strategy))?.flatten(),
            is_parallel: text_at(node, &["spec", "podManagementPolicy"]) == Some("Parallel"),
            first_ordinal: number_at(node, &["spec", "ordinals", "start"]).unwrap_or(0),
            failure_message: failure.map(|it| text_at(it, &["message"]).unwrap_or("ReplicaFailure").to_owned()),
            claims: read(node, "spec", |spec| read_list(spec, "volumeClaimTemplates", claim))?.unwrap_or_default(),
            partition: number_at(node, &["spec", "updateStrategy", "rollingUpdate", "partition"]).unwrap_or(0),
            progress: progress(object),
        })
    }

    /// What is created in the place of a pod.
    pub fn replacement_spec(&self, pod: &ModelPod, ordinal: Option<u32>) -> Spec {
        let is_kept =
            matches!(self.progress, Progress::Rolling { .. }) || ordinal.is_some_and(|it| it < self.partition);
        match &self.template {
            Some(template) if !is_kept && !self.is_current(pod) => {
                let mut spec = self.with_claims(revised(template, Some(&pod.spec)), ordinal);
                let own =
                    pod.spec.pod.template.labels.iter().filter(|(key, _)| PER_POD_LABELS[..2].contains(&key.as_str()));
                spec.pod.template.labels.extend(own.map(|(key, value)| (key.clone(), value.clone())));
                spec
            }
            _ => self.copy(&pod.spec),
        }
    }

    /// What is created for one more replica; `None` without a template and a pod.
    pub fn next_spec(&self, newest: Option<&ModelPod>, ordinal: Option<u32>) -> Option<Spec> {
        let Some(ModelPod { spec: pod, .. }) = newest.filter(|pod| self.is_current(pod)) else {
            return Some(self.with_claims(revised(self.template.as_ref()?, newest.map(|it| &it.spec)), ordinal));
        };
        let mut spec = self.copy(pod);
        if ordinal.is_some() {
            let shared = self.template.as_ref().map_or(&[][..], |template| &template.claims);
            spec.claims.retain(|claim| claim.is_ephemeral || shared.iter().any(|it| it.name == claim.name));
            if spec.claims.len() < pod.claims.len() && self.claims.is_empty() {
                spec.unchecked.push("volumeClaimTemplates".to_owned());
            }
            spec.pod.template.labels.retain(|key, _| !PER_POD_LABELS[..2].contains(&key.as_str()));
        }
        Some(self.with_claims(spec, ordinal))
    }

    /// Whether an ordinal has a claim from an earlier pod.
    pub fn has_kept_claim(&self, storage: &Storage, namespace: &str, ordinal: u32) -> bool {
        self.claims.iter().any(|(stem, _)| storage.has_claim(namespace, &format!("{stem}{ordinal}")))
    }

    fn is_current(&self, ModelPod { spec, is_edited }: &ModelPod) -> bool {
        let Some(template) = &self.template else { return true };
        match (&self.progress, spec.pod.template.labels.get(PER_POD_LABELS[2])) {
            (Progress::Rolling { updated: 0 }, _) => false,
            (Progress::Revision(present), Some(own)) if present != own => false,
            (Progress::Done, _) | (Progress::Revision(_), Some(_)) if !is_edited => true,
            _ => spec.covers(template),
        }
    }

    /// The node of a pod is the scheduler's choice, unless the template names it.
    fn copy(&self, pod: &Spec) -> Spec {
        let mut copy = pod.clone();
        copy.pod.node_name = self.template.as_ref().and_then(|template| template.pod.node_name.clone());
        copy
    }

    fn with_claims(&self, mut spec: Spec, ordinal: Option<u32>) -> Spec {
        for (ordinal, (stem, claim)) in ordinal.into_iter().cycle().zip(&self.claims) {
            let template = Some(claim.clone());
            spec.claims.push(MountedClaim { name: format!("{stem}{ordinal}"), template, is_ephemeral: false });
        }
        spec
    }
}

/// A pod as the model of others.
pub struct ModelPod {
    pub spec: Spec,
    /// True when its spec has changed since its creation, as by a resize.
    pub is_edited: bool,
}

/// A pod of a template that has none yet. Containers that only the older pod has may be a webhook's, and come again.
fn revised(template: &Spec, older: Option<&Spec>) -> Spec {
    let mut spec = template.clone();
    if spec.owner_kind == "Deployment" {
        spec.pod.template.labels.insert(REVISION_LABEL.to_owned(), "next".to_owned());
    }
    let parts = older.into_iter().flat_map(|older| &older.pod.amounts.containers);
    let added = parts.filter(|part| template.pod.amounts.containers.iter().all(|own| own.name != part.name));
    spec.unchecked.extend(added.map(|part| format!("MutatingWebhook ({})", part.name)));
    spec
}

fn strategy(node: &Node) -> Result<UpdateStrategy, ReadError> {
    if text_at(node, &["type"]) == Some("Recreate") {
        return Ok(UpdateStrategy::Rolling { surge: IntOrPercent::Pods(0), unavailable: IntOrPercent::Percent(100) });
    }
    // A surge may be above 100 %, which starts no more pods than 100 % does.
    let bound = |key| at(node, &["rollingUpdate", key]).map(|it| count(it).unwrap_or(IntOrPercent::Percent(100)));
    let [surge, unavailable] =
        ["maxSurge", "maxUnavailable"].map(|key| bound(key).unwrap_or(IntOrPercent::Percent(25)));
    Ok(UpdateStrategy::Rolling { surge, unavailable })
}

fn progress(object: &Object) -> Progress {
    let status = |key| number_at(object.node, &["status", key]);
    let updated = status("updatedReplicas").unwrap_or(0);
    match (object.kind.as_str(), status("replicas"), text_at(object.node, &["status", "updateRevision"])) {
        _ if status("observedGeneration") < number_at(object.node, &["metadata", "generation"]) => Progress::Unknown,
        ("StatefulSet", _, Some(revision)) => Progress::Revision(revision.to_owned()),
        ("Deployment", Some(replicas), _) if updated < replicas => Progress::Rolling { updated },
        ("Deployment", Some(_), _) => Progress::Done,
        _ => Progress::Unknown,
    }
}
