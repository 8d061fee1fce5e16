//! Long-running workloads: their replicas, update strategy and pod template. Those that run to completion are in `job`.

use super::object::Object;
use super::pod::{ConvertedService, is_held, pod};
use super::rules::{portion, surge};
use super::{Context, job};
use crate::tree::{field, note_unused_keys, one_of, read, required, text, whole_number};
use switchyard_base::yaml::{Node, ReadError};
use switchyard_scenario::{CONTAINERS, EvictionDelay, Portion, ServiceKind, Spread, Unsatisfied, UpdateStrategy};

/// The pods that an object makes; `None` for kinds that make none.
pub fn workload(object: &Object, cx: &mut Context) -> Result<Option<Vec<ConvertedService>>, ReadError> {
    let made = match (object.kind.as_str(), object.group.as_str()) {
        ("Pod", _) => vec![bare_pod(object, cx)?],
        ("Deployment" | "ReplicaSet" | "ReplicationController" | "DeploymentConfig" | "CloneSet" | "Rollout", _) => {
            deployment(object, cx)?.into_iter().collect()
        }
        ("StatefulSet", _) => vec![stateful_set(object, cx)?],
        ("DaemonSet", _) => vec![daemon_set(object, cx)?],
        ("Service" | "Configuration", "serving.knative.dev") => vec![knative(object, cx)?],
        _ => return job::workload(object, cx),
    };
    Ok(Some(made))
}

/// The pods that the template in `of` describes.
pub fn template(name: String, of: &Node, cx: &mut Context) -> Result<ConvertedService, ReadError> {
    required(of, "template", |template| pod(name, template, cx))
}

pub fn replica_count(node: &Node) -> Result<u16, ReadError> {
    Ok(whole_number(node, CONTAINERS as u32)? as u16)
}

/// A pod that nothing looks after: where it is, it stays.
fn bare_pod(object: &Object, cx: &mut Context) -> Result<ConvertedService, ReadError> {
    let mut made = pod(object.name()?, object.node, cx)?;
    made.service.eviction_delay = EvictionDelay::Never;
    made.is_held = made.spec.node_name.is_none() && is_held(object.node);
    if !made.spec.is_unsubmitted() {
        made.existing_pods.push((made.next_pod.clone(), 1));
    }
    Ok(made)
}

fn deployment(object: &Object, cx: &mut Context) -> Result<Option<ConvertedService>, ReadError> {
    let name = object.name()?;
    required(object.node, "spec", |spec| {
        if let (None, Some(_)) = (field(spec, "template"), field(spec, "workloadRef")) {
            cx.ignored.add(format!("the {} {name} is taken for the workload that it refers to", object.kind));
            return Ok(None);
        }
        let mut made = template(name, spec, cx)?;
        made.service.replicas = read(spec, "replicas", replica_count)?.unwrap_or(1);
        for key in ["strategy", "updateStrategy"] {
            if let Some(update) = read(spec, key, |node| strategy(node, cx))? {
                made.service.update = update;
            }
        }
        spread_by_default(&mut made);
        let used = [
            "progressDeadlineSeconds",
            "replicas",
            "revisionHistoryLimit",
            "selector",
            "strategy",
            "template",
            "triggers",
            "updateStrategy",
        ];
        note_unused_keys(spec, &used, &format!("a {}", object.kind), &mut cx.ignored)?;
        Ok(Some(made))
    })
}

fn strategy(node: &Node, cx: &mut Context) -> Result<UpdateStrategy, ReadError> {
    let kinds = [
        ("RollingUpdate", false),
        ("Recreate", true),
        // Those of OpenShift and of OpenKruise.
        ("Rolling", false),
        ("Custom", false),
        ("ReCreate", true),
        ("InPlaceIfPossible", false),
        ("InPlaceOnly", false),
    ];
    if read(node, "type", |it| one_of(it, &kinds))?.unwrap_or(false) {
        return Ok(UpdateStrategy { surge: Portion::Count(0), unavailable: Portion::Percent(100) });
    }
    let default = UpdateStrategy::default();
    let mut update = |part: &Node| {
        Ok(UpdateStrategy {
            surge: read(part, "maxSurge", |it| surge(it, &mut cx.ignored))?.unwrap_or(default.surge),
            unavailable: read(part, "maxUnavailable", portion)?.unwrap_or(default.unavailable),
        })
    };
    let mut found = None;
    for key in ["rollingUpdate", "rollingParams", "canary"] {
        found = found.or(read(node, key, &mut update)?);
    }
    let update = found.unwrap_or(default);
    if update.surge.is_zero() && update.unavailable.is_zero() {
        Err(ReadError::at(node.mark, "maxSurge and maxUnavailable are both 0: then no pod could ever be replaced"))
    } else {
        Ok(update)
    }
}

/// How pods are replaced that have a place of their own: without one more at first.
fn in_place_strategy(spec: &Node, what: &str, cx: &mut Context) -> Result<UpdateStrategy, ReadError> {
    let default = UpdateStrategy { surge: Portion::Count(0), unavailable: Portion::Count(1) };
    let update = read(spec, "updateStrategy", |node| {
        if read(node, "type", text)?.is_some_and(|kind| kind == "OnDelete") {
            cx.ignored
                .add(format!("the pods of a {what} are replaced when its image changes, not when they are deleted"));
        }
        read(node, "rollingUpdate", |part| {
            note_unused_keys(part, &["maxSurge", "maxUnavailable"], "a rolling update", &mut cx.ignored)?;
            let surge = read(part, "maxSurge", |it| surge(it, &mut cx.ignored))?.unwrap_or(default.surge);
            let unavailable = read(part, "maxUnavailable", portion)?.unwrap_or(default.unavailable);
            let is_stuck = surge.is_zero() && unavailable.is_zero();
            Ok(if is_stuck { default } else { UpdateStrategy { surge, unavailable } })
        })
    })?;
    Ok(update.flatten().unwrap_or(default))
}

fn stateful_set(object: &Object, cx: &mut Context) -> Result<ConvertedService, ReadError> {
    let name = object.name()?;
    required(object.node, "spec", |spec| {
        let mut made = template(name, spec, cx)?;
        let service = &mut made.service;
        service.replicas = read(spec, "replicas", replica_count)?.unwrap_or(1);
        let policies = [("OrderedReady", true), ("Parallel", false)];
        service.ordered = read(spec, "podManagementPolicy", |it| one_of(it, &policies))?.unwrap_or(true);
        service.update = in_place_strategy(spec, "StatefulSet", cx)?;
        // While its node may come back, a pod could be there twice: no other takes its place.
        service.eviction_delay = EvictionDelay::Never;
        spread_by_default(&mut made);
        if field(spec, "volumeClaimTemplates").is_some() {
            cx.ignored.add("volumes are assumed to be available on every node");
        }
        let used = [
            "ordinals",
            "persistentVolumeClaimRetentionPolicy",
            "podManagementPolicy",
            "replicas",
            "revisionHistoryLimit",
            "selector",
            "serviceName",
            "template",
            "updateStrategy",
            "volumeClaimTemplates",
        ];
        note_unused_keys(spec, &used, "a StatefulSet", &mut cx.ignored)?;
        Ok(made)
    })
}

fn daemon_set(object: &Object, cx: &mut Context) -> Result<ConvertedService, ReadError> {
    let name = object.name()?;
    required(object.node, "spec", |spec| {
        let mut made = template(name, spec, cx)?;
        made.service.kind = ServiceKind::Daemon;
        made.service.update = in_place_strategy(spec, "DaemonSet", cx)?;
        made.service.eviction_delay = EvictionDelay::Never;
        let used = ["revisionHistoryLimit", "selector", "template", "updateStrategy"];
        note_unused_keys(spec, &used, "a DaemonSet", &mut cx.ignored)?;
        Ok(made)
    })
}

/// A service of Knative has the pods that it begins with, or its fewest.
fn knative(object: &Object, cx: &mut Context) -> Result<ConvertedService, ReadError> {
    let name = object.name()?;
    required(object.node, "spec", |spec| {
        let notes =
            field(spec, "template").and_then(|it| field(it, "metadata")).and_then(|it| field(it, "annotations"));
        let mut replicas = 1;
        for key in ["initial-scale", "min-scale", "initialScale", "minScale"] {
            let Some(said) = notes.and_then(|notes| field(notes, &format!("autoscaling.knative.dev/{key}"))) else {
                continue;
            };
            replicas = text(said)?.parse().unwrap_or(replicas).max(replicas);
        }
        cx.ignored.add(format!("{name} keeps its initial number of pods, whatever its load"));
        let mut made = template(name, spec, cx)?;
        made.service.replicas = replicas.min(CONTAINERS as u16);
        spread_by_default(&mut made);
        note_unused_keys(spec, &["template", "traffic"], "a Knative service", &mut cx.ignored)?;
        Ok(made)
    })
}

/// What the scheduler does with pods that say nothing of how evenly they are to lie.
pub fn spread_by_default(made: &mut ConvertedService) {
    if !made.service.spread.is_empty() {
        return;
    }
    let soft = |max_skew, topology: &str| Spread {
        max_skew,
        topology: topology.to_owned(),
        unsatisfied: Unsatisfied::ScheduleAnyway,
        optional: true,
        ..Spread::default()
    };
    made.service.spread = vec![soft(3, switchyard_scenario::HOSTNAME), soft(5, "topology.kubernetes.io/zone")];
}
