//! A live cluster, as `kubectl get ... -o yaml` prints it: owner references, and pods on their nodes.
//!
//! An owner and its dependents are merged: a Deployment, its ReplicaSets and their pods are one service, whose
//! containers are placed where the pods are. Pods whose owner is not in the file are grouped by its name.

use super::admission::{AdmittedPod, PodStage};
use super::constraints::one_of;
use super::object::{Key, Object, PER_POD_LABELS, REVISION_LABEL};
use super::pod::{ConvertedService, from_spec, is_held, read_spec, set_demand};
use super::spec::PodSpec;
use super::value::{at, text_at};
use super::{Context, ENTRIES_MAX, job, workload};
use crate::tree::{field, items, read, text, whole_number};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::yaml::{Node, ReadError, Value};
use switchyard_scenario::{EvictionDelay, HOSTNAME, Match, Portion, ServiceKind, UpdateStrategy};

/// Kinds that make one service, and may own others of them.
const CONTROLLER_KINDS: [&str; 10] = [
    "CloneSet",
    "CronJob",
    "DaemonSet",
    "Deployment",
    "DeploymentConfig",
    "Job",
    "ReplicaSet",
    "ReplicationController",
    "Rollout",
    "StatefulSet",
];

/// The objects of a file that make pods, and the pods that there are.
#[derive(Default)]
pub struct Cluster<'o, 'n, 'a> {
    /// What nothing in the file has made, with the pods that it has; and all else that is no pod and owned by nothing.
    pub roots: Vec<(&'o Object<'n, 'a>, Vec<Pod<'o, 'n, 'a>>)>,
    /// Pods by their makers, which are not in the file.
    pub orphans: BTreeMap<Key, Vec<Pod<'o, 'n, 'a>>>,
    /// How many pods and jobs have come to their end.
    pub finished: usize,
}

/// A pod that there is.
pub struct Pod<'o, 'n, 'a> {
    object: &'o Object<'n, 'a>,
    /// Where it is; without it, it waits for a node.
    node: Option<String>,
}

impl Pod<'_, '_, '_> {
    /// Its spec without its node, which was the scheduler's choice.
    fn spec(&self, cx: &mut Context) -> Result<PodSpec, ReadError> {
        let spec = read_spec(self.object.node, cx).map_err(|error| self.object.locate(error))?;
        Ok(PodSpec { node_name: None, ..spec })
    }

    fn service(&self, name: &str, cx: &mut Context) -> Result<ConvertedService, ReadError> {
        from_spec(name.to_owned(), self.object.node, self.spec(cx)?, cx).map_err(|error| self.object.locate(error))
    }

    fn revision(&self) -> Option<&str> {
        [REVISION_LABEL, PER_POD_LABELS[2]]
            .iter()
            .find_map(|key| text_at(self.object.node, &["metadata", "labels", key]))
    }
}

/// Finds out what belongs to what.
pub fn group_by_owner<'o, 'n, 'a>(objects: &'o [Object<'n, 'a>]) -> Result<Cluster<'o, 'n, 'a>, ReadError> {
    let mut makers = BTreeMap::new();
    let mut owners = Vec::new();
    for (place, object) in objects.iter().enumerate() {
        owners.push(object.owner().map_err(|error| object.locate(error))?);
        if CONTROLLER_KINDS.contains(&object.kind.as_str()) && object.group != job::VOLCANO {
            makers.insert(object.key().map_err(|error| object.locate(error))?, place);
        }
    }
    let owned: BTreeSet<&Key> = owners.iter().flatten().collect();
    // Owners are followed as far as the file has them. No chain of Kubernetes is as long as this.
    let root = |first: usize| {
        (0..8).fold(first, |place, _| owners[place].as_ref().and_then(|it| makers.get(it)).copied().unwrap_or(place))
    };
    let mut cluster = Cluster::default();
    let mut places = BTreeMap::new();
    for (place, object) in objects.iter().enumerate() {
        let is_root = match object.kind.as_str() {
            "Pod" => owners[place].is_none(),
            _ => root(place) == place && !is_replaced(object, &owned),
        };
        if has_finished(object)? {
            cluster.finished += 1;
        } else if is_root {
            places.insert(place, cluster.roots.len());
            cluster.roots.push((object, Vec::new()));
        }
    }
    for (place, object) in objects.iter().enumerate().filter(|(_, object)| object.kind == "Pod") {
        if has_finished(object)? {
            continue;
        }
        let spec = field(object.node, "spec");
        let node = spec.map(|spec| read(spec, "nodeName", text)).transpose().map_err(|error| object.locate(error))?;
        let pod = Pod { object, node: node.flatten().filter(|name| !name.is_empty()) };
        match &owners[place] {
            None if field(object.node, "status").is_none() => {}
            None if pod.node.is_none() && at(object.node, &["status", "phase"]).is_none() => {}
            None => cluster.roots[places[&place]].1.push(pod),
            Some(owner) => {
                match makers.get(owner).or_else(|| makers.get(&object.deployment(owner)?)).map(|it| root(*it)) {
                    Some(maker) => {
                        if let Some(place) = places.get(&maker) {
                            cluster.roots[*place].1.push(pod);
                        }
                    }
                    None => {
                        cluster.orphans.entry(controller_of(object, owner, pod.node.as_deref())?).or_default().push(pod)
                    }
                }
            }
        }
    }
    Ok(cluster)
}

/// Whether an object is a pod or makes some.
pub fn makes_pods(object: &Object) -> bool {
    let kind = object.kind.as_str();
    let is_maker = kind == "Pod" || CONTROLLER_KINDS.contains(&kind) || kind.ends_with("Job") || kind == "JobSet";
    is_maker || object.group == "serving.knative.dev"
}

/// Whether a pod or a job has come to its end, or is being taken away: it holds no room.
fn has_finished(object: &Object) -> Result<bool, ReadError> {
    let metadata = field(object.node, "metadata");
    let status = field(object.node, "status");
    let is_true = |condition: &Node| {
        let is = |key, word| matches!(condition.get(key).map(|it| &it.value), Some(Value::Text(text)) if text == word);
        (is("type", "Complete") || is("type", "Failed")) && is("status", "True")
    };
    Ok(match object.kind.as_str() {
        "Pod" => {
            let phase = status.and_then(|status| status.get("phase")).map(|phase| &phase.value);
            matches!(phase, Some(Value::Text(phase)) if phase == "Succeeded" || phase == "Failed")
                || metadata.is_some_and(|metadata| field(metadata, "deletionTimestamp").is_some())
        }
        "Job" => match status.and_then(|status| field(status, "conditions")) {
            Some(conditions) => items(conditions).map_err(|error| object.locate(error))?.iter().any(is_true),
            None => false,
        },
        _ => false,
    })
}

/// Whether what an object has made is in the file and says it all: old ReplicaSets have nothing, and jobs of several kinds
/// of pods are known by their pods.
fn is_replaced(object: &Object, owned: &BTreeSet<&Key>) -> bool {
    let replicas = || field(object.node, "spec").and_then(|spec| spec.get("replicas")).map(|replicas| &replicas.value);
    match object.kind.as_str() {
        "ReplicaSet" => {
            object.owner().is_ok_and(|owner| owner.is_some()) && matches!(replicas(), Some(Value::Unsigned(0)))
        }
        kind if CONTROLLER_KINDS.contains(&kind) && object.group != job::VOLCANO => false,
        kind => (kind.ends_with("Job") || kind == "JobSet") && object.key().is_ok_and(|key| owned.contains(&key)),
    }
}

/// What made a pod that is owned by something that is not in the file. A pod that a node runs by itself is called after the
/// node.
fn controller_of(pod: &Object, owner: &Key, node: Option<&str>) -> Result<Key, ReadError> {
    let name = match owner.kind.as_str() {
        "Node" => {
            let name = pod.name()?;
            node.and_then(|node| name.strip_suffix(node)?.strip_suffix('-')).unwrap_or(&name).to_owned()
        }
        _ => pod.deployment(owner).map_or_else(|| owner.name.clone(), |deployment| deployment.name),
    };
    Ok(Key { name, ..owner.clone() })
}

/// Puts the containers of a service where its pods are.
pub fn place_existing_pods(
    made: &mut ConvertedService,
    object: &Object,
    pods: &[Pod],
    cx: &mut Context,
) -> Result<(), ReadError> {
    let status = field(object.node, "status");
    let done =
        status.map(|status| read(status, "succeeded", |it| whole_number(it, u16::MAX.into()))).transpose()?.flatten();
    let service = &mut made.service;
    match object.kind.as_str() {
        "Job" => service.replicas = service.replicas.saturating_sub(done.unwrap_or(0) as u16),
        // Between two of its runs it has no pods.
        "CronJob" if !pods.is_empty() || !cx.nodes.is_empty() => service.replicas = pods.len() as u16,
        _ => {}
    }
    if !pods.is_empty() {
        observe(made, pods, cx)?;
        assign_nodes(made, pods, cx);
    }
    Ok(())
}

/// Takes requests and priorities from existing pods, which have what admission added to their template. Replicas are alike
/// but for their revision, so one with a node stands for all with one, and one without for the others.
fn observe(made: &mut ConvertedService, pods: &[Pod], cx: &mut Context) -> Result<(), ReadError> {
    let (bound, pending): (Vec<_>, Vec<_>) = pods.iter().partition(|pod| pod.node.is_some());
    made.existing_pods.clear();
    made.is_held = pending.first().is_some_and(|pod| is_held(pod.object.node));
    for group in [&bound, &pending].into_iter().filter(|group| !group.is_empty()) {
        let spec = group[0].spec(cx).or_else(|_| pods[0].spec(cx))?;
        let pod = cx.admission.admit(&spec, PodStage::Existing);
        let other = group.iter().find(|other| other.revision() != group[0].revision());
        if let Some(other) = other.and_then(|other| other.spec(cx).ok())
            && cx.admission.admit(&other, PodStage::Existing).charge.requests().ne(pod.charge.requests())
        {
            let name = &made.service.name;
            let model = group[0].object.name().unwrap_or_default();
            cx.ignored.add(format!("the pods of {name} ask for different amounts: those of {model} are used"));
        }
        if spec.covers(&made.spec) {
            let admitted = cx.admission.admit(&spec, PodStage::New);
            // The node affinity of a daemon's pod names only its own node.
            made.next_pod = AdmittedPod { template: std::mem::take(&mut made.next_pod.template), ..admitted };
        }
        made.existing_pods.push((pod, group.len()));
    }
    set_demand(&mut made.service, &made.existing_pods[0].0);
    Ok(())
}

fn assign_nodes(made: &mut ConvertedService, pods: &[Pod], cx: &mut Context) {
    let service = &mut made.service;
    let mut placed: Vec<String> = pods.iter().filter_map(|pod| pod.node.clone()).collect();
    if !cx.nodes.is_empty() {
        let before = placed.len();
        placed.retain(|name| cx.nodes.contains_key(name));
        if placed.len() < before {
            cx.ignored
                .add(format!("pods of {} are on nodes that are not in the file: they wait for others", service.name));
        }
    }
    if service.kind == ServiceKind::Daemon {
        let mut known = BTreeSet::new();
        placed.retain(|name| known.insert(name.clone()));
    } else if pods.len() > service.replicas.into() {
        cx.ignored.add(format!(
            "{} has {} pods, but replicas is {}: the others are left out",
            service.name,
            pods.len(),
            service.replicas
        ));
        placed.truncate(service.replicas.into());
    }
    service.placed_on = placed;
}

/// The services of pods whose maker is not in the file: one for all that are alike.
pub fn orphan_services(maker: &Key, pods: Vec<Pod>, cx: &mut Context) -> Result<Vec<ConvertedService>, ReadError> {
    let mut groups: Vec<(ConvertedService, Vec<Pod>)> = Vec::new();
    let is_known = CONTROLLER_KINDS.contains(&maker.kind.as_str()) || maker.kind == "Node";
    let mut has_pending = false;
    for one in pods {
        if is_known && let Some((made, pods)) = groups.first_mut() {
            // The constraints of a pod that waits for a node are those that a run tests.
            if one.node.is_none()
                && !has_pending
                && let Ok(pending) = one.service(&maker.name, cx)
            {
                *made = pending;
            }
            has_pending |= one.node.is_none();
            pods.push(one);
            continue;
        }
        has_pending = one.node.is_none();
        let made = one.service(&maker.name, cx)?;
        match groups.iter_mut().find(|(known, _)| known.service.requests == made.service.requests) {
            Some((_, pods)) => pods.push(one),
            None => groups.push((made, vec![one])),
        }
    }
    let mut all = Vec::new();
    for (mut made, pods) in groups {
        let service = &mut made.service;
        service.replicas = pods.len().min(u16::MAX.into()) as u16;
        // Each pod has these of its own.
        for own in &PER_POD_LABELS[..2] {
            service.labels.remove(*own);
        }
        match maker.kind.as_str() {
            "StatefulSet" => {
                service.update = UpdateStrategy { surge: Portion::Count(0), unavailable: Portion::Count(1) };
                service.eviction_delay = EvictionDelay::Never;
                workload::spread_by_default(&mut made);
            }
            "DaemonSet" | "Node" => {
                service.kind = ServiceKind::Daemon;
                service.replicas = 1;
                service.update = UpdateStrategy { surge: Portion::Count(0), unavailable: Portion::Count(1) };
                service.eviction_delay = EvictionDelay::Never;
                // Without its template, no node is known to lack a pod.
                made.next_pod.template.node_affinity.required = Some(Vec::new());
                drop_node_names(&mut service.affinity.node.required);
                let hosts: BTreeSet<_> = pods.iter().filter_map(|pod| Some(cx.hostname(pod.node.as_ref()?))).collect();
                if maker.kind == "Node" && hosts.len() <= ENTRIES_MAX {
                    service.affinity.node.required = vec![vec![one_of(HOSTNAME, hosts.into_iter().collect())]];
                }
            }
            "Job" | "CronJob" => job::make_job(&mut made, pods.len().min(u16::MAX.into()) as u16),
            _ => workload::spread_by_default(&mut made),
        }
        observe(&mut made, &pods, cx)?;
        assign_nodes(&mut made, &pods, cx);
        all.push(made);
    }
    Ok(all)
}

/// Takes away the names of nodes: each pod of a DaemonSet is given that of its own.
fn drop_node_names(required: &mut Vec<Match>) {
    required.iter_mut().for_each(|term| term.retain(|expression| expression.key != HOSTNAME));
    if required.iter().any(Vec::is_empty) {
        required.clear();
    }
}
