//! What answers need of a pod beyond its [`PodSpec`]: claims, gates, times, and the fields of a pod's status.

use super::shape::{DO_NOT_DISRUPT, SAFE_TO_EVICT};
use super::storage::MountedClaim;
use crate::pod::{Controller, Phase};
use switchyard_algorithms::kube::NodeAffinity;
use switchyard_base::yaml::{Node, ReadError};
use switchyard_import::kubernetes::object::Object;
use switchyard_import::kubernetes::read_list;
use switchyard_import::kubernetes::spec::PodSpec;
use switchyard_import::kubernetes::value::{
    annotation, at, condition, is_condition_true, list_at, seconds, text_at, timestamp_at,
};
use switchyard_import::tree::{read, required};

/// The seconds from binding to readiness where the files do not show them, besides the delay of a readiness probe.
const STARTUP_DEFAULT: u32 = 10;
/// A pod that became ready later than so many seconds after its start has been ready before.
const STARTUP_MAX: i64 = 900;

/// A Pod, or the template of a workload.
#[derive(Clone, Debug, PartialEq)]
pub struct Spec {
    pub name: String,
    /// The kind of its owner; `Pod` without one.
    pub owner_kind: String,
    pub pod: PodSpec,
    pub claims: Vec<MountedClaim>,
    pub scheduling_gate: Option<String>,
    /// The fields and kinds that matter for it and are not looked at.
    pub unchecked: Vec<String>,
    /// True when it was read from a pod that has a node, so that its claims exist.
    pub was_bound: bool,
    pub startup_seconds: u32,
    pub grace_seconds: u32,
    pub has_local_data: bool,
    pub safe_to_evict: Option<bool>,
}

impl Spec {
    /// The pod that a Pod is or a workload creates; `None` for other objects.
    pub fn of(object: &Object) -> Result<Option<Self>, ReadError> {
        if object.kind == "Pod" {
            let owner = object.owner()?.map_or_else(|| object.kind.clone(), |owner| owner.kind);
            return Self::read(object, object.node, owner).map(Some);
        }
        let Some(node) = at(object.node, &["spec", "template"]) else { return Ok(None) };
        Self::read(object, node, object.kind.clone()).map(Some).map_err(|error| error.within("template").within("spec"))
    }

    fn read(object: &Object, node: &Node, owner_kind: String) -> Result<Self, ReadError> {
        let name = object.name()?;
        let mut pod = PodSpec::read(node, object.namespace()?, &mut Err)?;
        if controller(&owner_kind) == Controller::Daemon && pod.node_name.is_some() {
            // Each names its own node, which would make a template of every pod.
            pod.template.node_affinity = NodeAffinity::default();
        }
        required(node, "spec", |spec| {
            let has_devices = !list_at(spec, &["resourceClaims"]).is_empty();
            Ok(Self {
                claims: read_list(spec, "volumes", |it| MountedClaim::of(&name, it))?.into_iter().flatten().collect(),
                scheduling_gate: list_at(spec, &["schedulingGates"])
                    .iter()
                    .find_map(|it| text_at(it, &["name"]))
                    .map(str::to_owned),
                unchecked: has_devices.then(|| "resourceClaims".to_owned()).into_iter().collect(),
                was_bound: object.kind == "Pod" && pod.node_name.is_some(),
                startup_seconds: startup(node),
                grace_seconds: read(spec, "terminationGracePeriodSeconds", seconds)?.unwrap_or(30),
                has_local_data: list_at(spec, &["volumes"]).iter().any(is_local),
                safe_to_evict: safe_to_evict(node),
                name,
                owner_kind,
                pod,
            })
        })
    }

    /// Whether a pod has all that a template states, its claims included.
    pub fn covers(&self, template: &Self) -> bool {
        let is_mounted =
            |claim: &MountedClaim| claim.is_ephemeral || self.claims.iter().any(|own| own.name == claim.name);
        self.pod.covers(&template.pod) && template.claims.iter().all(is_mounted)
    }

    /// True for a Pod without an owner that admission has yet to see.
    pub fn is_unsubmitted(&self) -> bool {
        self.owner_kind == "Pod" && self.pod.is_unsubmitted()
    }
}

pub fn controller(kind: &str) -> Controller {
    match kind {
        "Pod" => Controller::None,
        "DaemonSet" | "Node" => Controller::Daemon,
        "StatefulSet" => Controller::Stateful,
        _ => Controller::Replicated,
    }
}

fn is_local(volume: &Node) -> bool {
    volume.get("hostPath").is_some()
        || volume.get("emptyDir").is_some_and(|it| text_at(it, &["medium"]) != Some("Memory"))
}

fn safe_to_evict(pod: &Node) -> Option<bool> {
    match annotation(pod, DO_NOT_DISRUPT) {
        Some("true") => Some(false),
        _ => annotation(pod, SAFE_TO_EVICT).and_then(|said| said.parse().ok()),
    }
}

pub fn phase(pod: &Node) -> Phase {
    if at(pod, &["metadata", "deletionTimestamp"]).is_some() {
        Phase::Terminating
    } else if text_at(pod, &["status", "phase"]) == Some("Pending") || at(pod, &["spec", "nodeName"]).is_none() {
        Phase::Pending
    } else if condition(pod, "Ready").is_none_or(is_condition_true) {
        Phase::Ready
    } else {
        Phase::Unready
    }
}

fn startup(pod: &Node) -> u32 {
    let ready = condition(pod, "Ready")
        .filter(|it| is_condition_true(it))
        .and_then(|it| timestamp_at(it, &["lastTransitionTime"]));
    match ready.zip(timestamp_at(pod, &["status", "startTime"])).map(|(ready, start)| ready - start) {
        Some(took @ 0..=STARTUP_MAX) => took.max(1) as u32,
        _ => {
            let delay = |container| seconds(at(container, &["readinessProbe", "initialDelaySeconds"])?).ok();
            STARTUP_DEFAULT
                .saturating_add(list_at(pod, &["spec", "containers"]).iter().filter_map(delay).max().unwrap_or(0))
        }
    }
}
