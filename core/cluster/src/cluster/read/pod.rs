//! Pod specs before admission, and the fields of a pod's status.

use super::amounts::Amounts;
use super::placement::constraints;
use super::shape::{DO_NOT_DISRUPT, SAFE_TO_EVICT};
use super::storage::Wanted;
use super::value::{annotation, at, condition, holds, list, moment, own_labels, quantities, seconds, word};
use crate::cluster::node::{self, UNREACHABLE};
use crate::cluster::pod::{Controller, Phase};
use crate::cluster::resource::{PLENTY, PORT};
use crate::import::kubernetes::object::Object;
use crate::import::kubernetes::{objects, priority};
use crate::import::tree::{field, need, read, text};
use crate::kube::{Effect, NodeAffinity, PodTemplate, Quantities};
use crate::yaml::{Node, ReadError};

/// The seconds from binding to readiness where the files do not show them, besides the delay of a readiness probe.
const STARTUP: u32 = 10;
/// A pod that became ready later than so many seconds after its start has been ready before.
const STARTUP_MAX: i64 = 900;
/// A pod on every address takes all of a host port; a pod on one address takes 1 of these, and all of that address's.
pub const PORT_SHARES: i64 = PLENTY >> 20;

/// A Pod, or the template of a workload.
#[derive(Clone, Debug, PartialEq)]
pub struct Spec {
    pub name: String,
    /// The kind of its owner; `Pod` without one.
    pub owner: String,
    /// Its namespace, labels, constraints and overhead.
    pub template: PodTemplate,
    pub amounts: Amounts,
    pub ports: Quantities,
    pub claims: Vec<Wanted>,
    pub priority_class: String,
    pub priority: Option<i32>,
    pub never_preempts: Option<bool>,
    pub runtime_class: String,
    pub node_name: Option<String>,
    pub gate: Option<String>,
    /// A scheduler other than the default one.
    pub scheduler: Option<String>,
    pub has_deadline: bool,
    /// The fields and kinds that matter for it and are not looked at.
    pub unchecked: Vec<String>,
    /// True when it was read from a pod that admission has let in.
    pub was_admitted: bool,
    /// True when it was read from a pod that has a node, so that its claims exist.
    pub was_bound: bool,
    pub startup: u32,
    pub grace: u32,
    pub tolerates_loss: Option<u32>,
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

    fn read(object: &Object, node: &Node, owner: String) -> Result<Self, ReadError> {
        let (namespace, name, labels) = (object.namespace()?, object.name()?, own_labels(node)?);
        need(node, "spec", |spec| {
            let said = |key| Ok::<_, ReadError>(read(spec, key, text)?.filter(|name| !name.is_empty()));
            let overhead = quantities(spec, "overhead")?;
            let mut template = PodTemplate { namespace, labels, overhead, ..constraints(spec)? };
            let node_name = said("nodeName")?;
            if controller(&owner) == Controller::Daemon && node_name.is_some() {
                // Each names its own node, which would make a template of every pod.
                template.node_affinity = NodeAffinity::default();
            }
            let has_devices = !list(spec, &["resourceClaims"]).is_empty();
            Ok(Self {
                amounts: Amounts::of(spec)?,
                ports: host_ports(spec),
                claims: objects(spec, "volumes", |it| Wanted::of(&name, it))?.into_iter().flatten().collect(),
                priority_class: said("priorityClassName")?.unwrap_or_default(),
                priority: read(spec, "priority", priority)?,
                never_preempts: word(spec, &["preemptionPolicy"]).map(|policy| policy == "Never"),
                runtime_class: said("runtimeClassName")?.unwrap_or_default(),
                gate: list(spec, &["schedulingGates"]).iter().find_map(|it| word(it, &["name"])).map(str::to_owned),
                scheduler: said("schedulerName")?.filter(|name| name != "default-scheduler"),
                has_deadline: field(spec, "activeDeadlineSeconds").is_some(),
                unchecked: has_devices.then(|| "resourceClaims".to_owned()).into_iter().collect(),
                was_admitted: at(node, &["status", "phase"]).is_some(),
                was_bound: object.kind == "Pod" && node_name.is_some(),
                startup: startup(node),
                grace: read(spec, "terminationGracePeriodSeconds", seconds)?.unwrap_or(30),
                tolerates_loss: tolerates_loss(spec, &template)?,
                has_local_data: list(spec, &["volumes"]).iter().any(is_local),
                safe_to_evict: safe_to_evict(node),
                name,
                owner,
                template,
                node_name,
            })
        })
    }

    /// Whether a pod has all that a template states. Admission and webhooks may have added more.
    pub fn covers(&self, template: &Self) -> bool {
        let (own, stated) = (&self.template, &template.template);
        fn has<T: PartialEq>(own: &[T], stated: &[T]) -> bool {
            stated.iter().all(|it| own.contains(it))
        }
        let labels = [(&own.labels, &stated.labels), (&own.node_selector, &stated.node_selector)];
        let classes =
            [(&self.priority_class, &template.priority_class), (&self.runtime_class, &template.runtime_class)];
        let is_mounted = |claim: &Wanted| claim.is_ephemeral || self.claims.iter().any(|own| own.name == claim.name);
        self.amounts.covers(&template.amounts)
            && labels.iter().all(|(own, stated)| stated.iter().all(|(key, value)| own.get(key) == Some(value)))
            && classes.iter().all(|(own, stated)| stated.is_empty() || own == stated)
            && (stated.node_affinity == NodeAffinity::default() || own.node_affinity == stated.node_affinity)
            && has(&own.tolerations, &stated.tolerations)
            && has(&own.spread, &stated.spread)
            && has(&own.affinity, &stated.affinity)
            && has(&own.anti_affinity, &stated.anti_affinity)
            && template.ports.keys().all(|port| self.ports.contains_key(port))
            && template.claims.iter().all(is_mounted)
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

fn host_ports(spec: &Node) -> Quantities {
    let key = if word(spec, &["hostNetwork"]) == Some("true") { "containerPort" } else { "hostPort" };
    let sidecars = list(spec, &["initContainers"]).iter().filter(|it| word(it, &["restartPolicy"]) == Some("Always"));
    let mut taken = Quantities::new();
    for port in list(spec, &["containers"]).iter().chain(sidecars).flat_map(|container| list(container, &["ports"])) {
        let Some(number) = field(port, key).and_then(|it| text(it).ok()).filter(|it| it != "0") else { continue };
        let name = format!("{number}/{}", word(port, &["protocol"]).unwrap_or("TCP"));
        match word(port, &["hostIP"]).filter(|address| !["", "0.0.0.0"].contains(address)) {
            Some(address) => {
                taken.entry(format!("{PORT}{name}")).or_insert(1);
                taken.insert(format!("{PORT}{address}:{name}"), PORT_SHARES)
            }
            None => taken.insert(format!("{PORT}{name}"), PORT_SHARES),
        };
    }
    taken
}

fn is_local(volume: &Node) -> bool {
    volume.get("hostPath").is_some() || volume.get("emptyDir").is_some_and(|it| word(it, &["medium"]) != Some("Memory"))
}

fn safe_to_evict(pod: &Node) -> Option<bool> {
    match annotation(pod, DO_NOT_DISRUPT) {
        Some("true") => Some(false),
        _ => annotation(pod, SAFE_TO_EVICT).and_then(|said| said.parse().ok()),
    }
}

/// The first toleration that matches counts. Admission gives 300 s to a pod without one.
fn tolerates_loss(spec: &Node, pod: &PodTemplate) -> Result<Option<u32>, ReadError> {
    let taint = node::taint(UNREACHABLE, Effect::NoExecute);
    let times = objects(spec, "tolerations", |it| read(it, "tolerationSeconds", seconds))?;
    Ok(pod
        .tolerations
        .iter()
        .position(|toleration| toleration.tolerates(&taint))
        .map_or(Some(300), |place| times[place]))
}

pub fn phase(pod: &Node) -> Phase {
    if at(pod, &["metadata", "deletionTimestamp"]).is_some() {
        Phase::Terminating
    } else if word(pod, &["status", "phase"]) == Some("Pending") || at(pod, &["spec", "nodeName"]).is_none() {
        Phase::Pending
    } else if condition(pod, "Ready").is_none_or(holds) {
        Phase::Ready
    } else {
        Phase::Unready
    }
}

fn startup(pod: &Node) -> u32 {
    let ready = condition(pod, "Ready").filter(|it| holds(it)).and_then(|it| moment(it, &["lastTransitionTime"]));
    match ready.zip(moment(pod, &["status", "startTime"])).map(|(ready, start)| ready - start) {
        Some(took @ 0..=STARTUP_MAX) => took.max(1) as u32,
        _ => {
            let delay = |container| seconds(at(container, &["readinessProbe", "initialDelaySeconds"])?).ok();
            STARTUP.saturating_add(list(pod, &["spec", "containers"]).iter().filter_map(delay).max().unwrap_or(0))
        }
    }
}
