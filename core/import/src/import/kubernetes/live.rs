//! A live cluster, as `kubectl get ... -o yaml` prints it: owner references, and pods on their nodes.
//!
//! An owner and its dependents are merged: a Deployment, its ReplicaSets and their pods are one service, whose
//! containers are placed where the pods are. Pods whose owner is not in the file are grouped by its name.

use super::Context;
use super::object::{Key, Object};
use super::pod::{Made, labels, pin, pod};
use super::{job, workload};
use crate::import::tree::{field, items, read, text, whole};
use crate::scenario::{EvictionDelay, HOSTNAME, Match, Portion, ServiceKind, UpdateStrategy};
use crate::yaml::{Node, ReadError, Value};
use std::collections::{BTreeMap, BTreeSet};

/// Kinds that make one service, and may own others of them.
const MAKERS: [&str; 10] = [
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

/// The most names that a label may be one of.
const NAMES: usize = 200;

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

/// Finds out what belongs to what.
pub fn sort<'o, 'n, 'a>(objects: &'o [Object<'n, 'a>]) -> Result<Cluster<'o, 'n, 'a>, ReadError> {
    let mut makers = BTreeMap::new();
    let mut owners = Vec::new();
    for (place, object) in objects.iter().enumerate() {
        owners.push(object.owner().map_err(|error| object.locate(error))?);
        if MAKERS.contains(&object.kind.as_str()) && object.group != job::VOLCANO {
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
            None => cluster.roots[places[&place]].1.push(pod),
            Some(owner) => match makers.get(owner).map(|maker| root(*maker)) {
                Some(maker) => {
                    if let Some(place) = places.get(&maker) {
                        cluster.roots[*place].1.push(pod);
                    }
                }
                None => cluster.orphans.entry(maker_of(object, owner, pod.node.as_deref())?).or_default().push(pod),
            },
        }
    }
    Ok(cluster)
}

/// Whether an object is a pod or makes some.
pub fn makes_pods(object: &Object) -> bool {
    let kind = object.kind.as_str();
    let is_maker = kind == "Pod" || MAKERS.contains(&kind) || kind.ends_with("Job") || kind == "JobSet";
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
        kind if MAKERS.contains(&kind) && object.group != job::VOLCANO => false,
        kind => (kind.ends_with("Job") || kind == "JobSet") && object.key().is_ok_and(|key| owned.contains(&key)),
    }
}

/// What made a pod that is owned by something that is not in the file. A ReplicaSet is called after its Deployment and a
/// hash; a pod that a node runs by itself is called after the node too.
fn maker_of(pod: &Object, owner: &Key, node: Option<&str>) -> Result<Key, ReadError> {
    let before =
        |name: &str, end: &str| name.strip_suffix(end).and_then(|name| name.strip_suffix('-')).map(str::to_owned);
    let mut maker = owner.clone();
    match owner.kind.as_str() {
        "ReplicaSet" => {
            let labels = labels(pod.node)?;
            if let Some(name) = labels.get("pod-template-hash").and_then(|hash| before(&owner.name, hash)) {
                maker.name = name;
            }
        }
        "Node" => {
            let name = pod.name()?;
            maker.name = node.and_then(|node| before(&name, node)).unwrap_or(name);
        }
        _ => {}
    }
    Ok(maker)
}

/// Puts the containers of a service where its pods are.
pub fn settle(
    made: &mut Made,
    object: &Object,
    pods: &[Pod],
    nodes: &BTreeSet<String>,
    cx: &mut Context,
) -> Result<(), ReadError> {
    let status = field(object.node, "status");
    let done = status.map(|status| read(status, "succeeded", |it| whole(it, u16::MAX.into()))).transpose()?.flatten();
    let service = &mut made.service;
    match object.kind.as_str() {
        "Job" => service.replicas = service.replicas.saturating_sub(done.unwrap_or(0) as u16),
        // Between two of its runs it has no pods.
        "CronJob" if !pods.is_empty() || !nodes.is_empty() => service.replicas = pods.len() as u16,
        _ => {}
    }
    let Some(first) = pods.first() else { return Ok(()) };
    // What admission has added to pods is in them and not in the template.
    let real = pod(first.object.name()?, first.object.node, cx).map_err(|error| first.object.locate(error))?.service;
    (service.requests, service.priority) = (real.requests, real.priority);
    place(made, pods, nodes, cx);
    Ok(())
}

fn place(made: &mut Made, pods: &[Pod], nodes: &BTreeSet<String>, cx: &mut Context) {
    let service = &mut made.service;
    let mut placed: Vec<String> = pods.iter().filter_map(|pod| pod.node.clone()).collect();
    if !nodes.is_empty() {
        let before = placed.len();
        placed.retain(|name| nodes.contains(name));
        if placed.len() < before {
            cx.ignored
                .add(format!("pods of {} are on nodes that are not in the file: they wait for others", service.name));
        }
    }
    if service.kind == ServiceKind::Daemon {
        let mut known = BTreeSet::new();
        placed.retain(|name| known.insert(name.clone()));
    } else if placed.len() > service.replicas.into() {
        cx.ignored.add(format!(
            "{} has {} pods, but replicas is {}: the others are left out",
            service.name,
            placed.len(),
            service.replicas
        ));
        placed.truncate(service.replicas.into());
    }
    service.placed_on = placed;
}

/// The services of pods whose maker is not in the file: one for all that are alike.
pub fn adopt(maker: &Key, pods: Vec<Pod>, nodes: &BTreeSet<String>, cx: &mut Context) -> Result<Vec<Made>, ReadError> {
    let mut groups: Vec<(Made, Vec<Pod>)> = Vec::new();
    let is_known = MAKERS.contains(&maker.kind.as_str()) || maker.kind == "Node";
    for one in pods {
        if is_known && let Some((_, pods)) = groups.first_mut() {
            pods.push(one);
            continue;
        }
        let made = pod(maker.name.clone(), one.object.node, cx).map_err(|error| one.object.locate(error))?;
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
        for own in ["apps.kubernetes.io/pod-index", "statefulset.kubernetes.io/pod-name"] {
            service.labels.remove(own);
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
                forget_names(&mut service.affinity.node.required);
                let at: BTreeSet<_> = pods.iter().filter_map(|pod| pod.node.clone()).collect();
                if maker.kind == "Node" && at.len() <= NAMES {
                    pin(service, at.into_iter().collect());
                }
            }
            "Job" | "CronJob" => job::work(&mut made, pods.len().min(u16::MAX.into()) as u16),
            _ => workload::spread_by_default(&mut made),
        }
        place(&mut made, &pods, nodes, cx);
        all.push(made);
    }
    Ok(all)
}

/// Takes away the names of nodes: each pod of a DaemonSet is given that of its own.
fn forget_names(required: &mut Vec<Match>) {
    required.iter_mut().for_each(|term| term.retain(|expression| expression.key != HOSTNAME));
    if required.iter().any(Vec::is_empty) {
        required.clear();
    }
}
