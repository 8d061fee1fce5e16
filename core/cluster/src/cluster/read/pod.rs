//! Pods: what they request, how long they take to start and to stop, and what holds them back.

use super::admission::Admission;
use super::placement::constraints;
use super::shape::{DO_NOT_DISRUPT, SAFE_TO_EVICT};
use super::value::{annotation, at, condition, holds, list, moment, own_labels, quantities, seconds, word};
use crate::cluster::node::{self, UNREACHABLE};
use crate::cluster::pod::{Controller, Phase, Pod};
use crate::cluster::resource::PORT;
use crate::cluster::sentence::{Phrase, Sentence};
use crate::import::kubernetes::object::Object;
use crate::import::kubernetes::{objects, priority};
use crate::import::tree::{each, field, need, read, text};
use crate::kube::{Container, Effect, NodeAffinity, PodTemplate, Quantities, Scheduler};
use crate::order::Gather as _;
use crate::yaml::{Node, ReadError};
use std::sync::Arc;

/// The seconds from binding to readiness where the files do not show them, besides the delay of a readiness probe.
const STARTUP: u32 = 10;
/// A pod that became ready later than so many seconds after its start has been ready before.
const STARTUP_MAX: i64 = 900;

/// Where the description of a pod comes from.
struct Origin<'a> {
    namespace: String,
    name: String,
    controller: Controller,
    /// The pod, or the template of a workload.
    node: &'a Node<'a>,
}

pub fn controller(kind: &str) -> Controller {
    match kind {
        "Pod" => Controller::None,
        "DaemonSet" | "Node" => Controller::Daemon,
        "StatefulSet" => Controller::Stateful,
        _ => Controller::Replicated,
    }
}

/// The pod that a Pod is or a workload creates, not yet bound; `None` for other objects.
pub fn described(
    object: &Object,
    admission: &mut Admission,
    scheduler: &mut Scheduler,
) -> Result<Option<Pod>, ReadError> {
    let (namespace, name) = (object.namespace()?, object.name()?);
    if object.kind == "Pod" {
        let controller = object.owner()?.map_or(Controller::None, |owner| controller(&owner.kind));
        return pod(&Origin { namespace, name, controller, node: object.node }, admission, scheduler).map(Some);
    }
    let Some(node) = at(object.node, &["spec", "template"]) else { return Ok(None) };
    let origin = Origin { namespace, name, controller: controller(&object.kind), node };
    pod(&origin, admission, scheduler).map(Some).map_err(|error| error.within("template").within("spec"))
}

fn pod(origin: &Origin, admission: &mut Admission, scheduler: &mut Scheduler) -> Result<Pod, ReadError> {
    let (node, labels) = (origin.node, own_labels(origin.node)?);
    need(node, "spec", |spec| {
        let class = admission.class(word(spec, &["priorityClassName"]).unwrap_or_default());
        let mut template = PodTemplate {
            namespace: origin.namespace.clone(),
            labels,
            priority: read(spec, "priority", priority)?.unwrap_or(class.priority),
            never_preempts: word(spec, &["preemptionPolicy"]).map_or(class.never_preempts, |policy| policy == "Never"),
            overhead: quantities(spec, "overhead")?,
            ..constraints(spec)?
        };
        // A pod of a cluster has been admitted, perhaps before there was a limit range.
        let defaults = admission.defaults.get(&origin.namespace).filter(|_| at(node, &["status", "phase"]).is_none());
        let charge = Arc::new(containers(spec, defaults, &mut template)?);
        template.overhead.extend(host_ports(spec).map(|port| (port, 1)));
        if origin.controller == Controller::Daemon && field(spec, "nodeName").is_some() {
            // Each names its own node, which would make a template of every pod.
            template.node_affinity = NodeAffinity::default();
        }
        let (volumes, mut hold) = (list(spec, &["volumes"]), hold(spec));
        for claim in volumes.iter().filter_map(|volume| word(volume, &["persistentVolumeClaim", "claimName"])) {
            hold = hold.or(admission.mount(scheduler.cluster(), &mut template, claim));
        }
        Ok(Pod {
            name: format!("{}/{}", origin.namespace, origin.name),
            workload: None,
            controller: origin.controller,
            tolerates_loss: tolerates_loss(spec, &template)?,
            template: admission.template(scheduler, template)?,
            bound: None,
            phase: phase(node),
            created: moment(node, &["metadata", "creationTimestamp"]),
            startup: startup(node),
            grace: read(spec, "terminationGracePeriodSeconds", seconds)?.unwrap_or(30),
            has_local_data: volumes.iter().any(is_local),
            safe_to_evict: match annotation(node, DO_NOT_DISRUPT) {
                Some("true") => Some(false),
                _ => annotation(node, SAFE_TO_EVICT).and_then(|said| said.parse().ok()),
            },
            charge,
            budgets: Vec::new(),
            hold,
            message: condition(node, "PodScheduled").and_then(|it| word(it, &["message"])).map(str::to_owned),
        })
    })
}

/// Reads the containers into a template, and gives what they count for in quotas. A sidecar runs beside the containers,
/// and beside the init containers that follow it.
fn containers(spec: &Node, defaults: Option<&Container>, pod: &mut PodTemplate) -> Result<Quantities, ReadError> {
    pod.containers = need(spec, "containers", |list| each(list, |it| container(it, defaults)))?;
    let mut sidecars = Container::default();
    let inits = objects(spec, "initContainers", |it| container(it, defaults))?;
    for (mut init, node) in inits.into_iter().zip(list(spec, &["initContainers"])) {
        if word(node, &["restartPolicy"]) == Some("Always") {
            merge(&mut sidecars, &init, i64::saturating_add);
            pod.containers.push(init);
        } else {
            merge(&mut init, &sidecars, i64::saturating_add);
            pod.init_containers.push(init);
        }
    }
    let mut total = Container::default();
    pod.containers.iter().for_each(|container| merge(&mut total, container, i64::saturating_add));
    pod.init_containers.iter().for_each(|container| merge(&mut total, container, i64::max));
    // Resources of the pod as a whole are at least those of its containers, so they count like an init container's.
    if let Some(whole) = read(spec, "resources", resources)? {
        merge(&mut total, &whole, i64::max);
        pod.init_containers.push(whole);
    }
    merge(&mut total, &Container { requests: pod.overhead.clone(), ..Container::default() }, i64::saturating_add);
    pod.containers.iter_mut().chain(&mut pod.init_containers).for_each(|container| container.limits.clear());
    let requests = total.requests.into_iter().map(|(name, amount)| (format!("requests.{name}"), amount));
    let limits = total.limits.into_iter().map(|(name, amount)| (format!("limits.{name}"), amount));
    Ok(requests.chain(limits).chain([("pods".to_owned(), 1)]).gather())
}

fn container(node: &Node, defaults: Option<&Container>) -> Result<Container, ReadError> {
    let mut container = read(node, "resources", resources)?.unwrap_or_default();
    container.image = read(node, "image", text)?.unwrap_or_default();
    let implied = Container { requests: container.limits.clone(), ..Container::default() };
    [&implied].into_iter().chain(defaults).for_each(|other| merge(&mut container, other, |own, _| own));
    Ok(container)
}

fn resources(node: &Node) -> Result<Container, ReadError> {
    Ok(Container { image: String::new(), requests: quantities(node, "requests")?, limits: quantities(node, "limits")? })
}

fn merge(into: &mut Container, other: &Container, both: fn(i64, i64) -> i64) {
    for (own, more) in [(&mut into.requests, &other.requests), (&mut into.limits, &other.limits)] {
        for (name, amount) in more {
            own.entry(name.clone()).and_modify(|own| *own = both(*own, *amount)).or_insert(*amount);
        }
    }
}

fn host_ports<'n>(spec: &'n Node) -> impl Iterator<Item = String> + 'n {
    let key = if word(spec, &["hostNetwork"]) == Some("true") { "containerPort" } else { "hostPort" };
    let sidecars = list(spec, &["initContainers"]).iter().filter(|it| word(it, &["restartPolicy"]) == Some("Always"));
    let ports = list(spec, &["containers"]).iter().chain(sidecars).flat_map(|container| list(container, &["ports"]));
    ports.filter_map(move |port| {
        let number = text(field(port, key)?).ok().filter(|number| number != "0")?;
        Some(format!("{PORT}{number}/{}", word(port, &["protocol"]).unwrap_or("TCP")))
    })
}

fn is_local(volume: &Node) -> bool {
    volume.get("hostPath").is_some() || volume.get("emptyDir").is_some_and(|it| word(it, &["medium"]) != Some("Memory"))
}

fn hold(spec: &Node) -> Option<Sentence> {
    let gate = list(spec, &["schedulingGates"]).iter().find_map(|gate| word(gate, &["name"]));
    let scheduler = word(spec, &["schedulerName"]).filter(|name| !["", "default-scheduler"].contains(name));
    gate.map(|gate| Phrase::Gated.with(&[&gate])).or_else(|| Some(Phrase::OtherScheduler.with(&[&scheduler?])))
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

fn phase(pod: &Node) -> Phase {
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
