//! Nodes, disruption budgets and quotas.

use super::placement::{selector, taint};
use super::value::{at, condition, holds, list, own_labels, quantities, word};
use crate::cluster::budget::{Budget, Count, Rule};
use crate::cluster::node::{self, HOSTNAME, UNREACHABLE};
use crate::cluster::quota::Quota;
use crate::import::kubernetes::object::Object;
use crate::import::kubernetes::objects;
use crate::import::tree::{field, flag, need, read, whole};
use crate::kube::{self, Effect};
use crate::yaml::{Node, ReadError, Value};

const NOT_READY: &str = "node.kubernetes.io/not-ready";

pub fn node(object: &Object) -> Result<kube::Node, ReadError> {
    let mut node = kube::Node { name: object.name()?, labels: own_labels(object.node)?, ..kube::Node::default() };
    node.labels.entry(HOSTNAME.to_owned()).or_insert_with(|| node.name.clone());
    node.allocatable = need(object.node, "status", |status| {
        quantities(status, if field(status, "allocatable").is_some() { "allocatable" } else { "capacity" })
    })?;
    node.pods_max = Some(node.allocatable.remove("pods").map_or(110, |pods| u32::try_from(pods).unwrap_or(u32::MAX)));
    node.allocatable.retain(|_, amount| *amount > 0);
    read(object.node, "spec", |spec| {
        node.taints = objects(spec, "taints", taint)?;
        if read(spec, "unschedulable", flag)? == Some(true) {
            node::cordon(&mut node);
        }
        Ok(())
    })?;
    // The taint follows the condition within seconds.
    let is_tainted = node.taints.iter().any(|taint| [NOT_READY, UNREACHABLE].contains(&taint.key.as_str()));
    if !is_tainted && !condition(object.node, "Ready").is_none_or(holds) {
        node.taints.push(node::taint(NOT_READY, Effect::NoSchedule));
    }
    for image in list(object.node, &["status", "images"]) {
        if let Some(Node { value: Value::Unsigned(size), .. }) = field(image, "sizeBytes") {
            let names = list(image, &["names"]).iter().filter_map(|name| word(name, &[]));
            node.images.extend(names.map(|name| (name.to_owned(), *size as i64)));
        }
    }
    Ok(node)
}

pub fn budget(object: &Object) -> Result<Budget, ReadError> {
    let (namespace, name) = (object.namespace()?, object.name()?);
    need(object.node, "spec", |spec| {
        let least = Rule::MinAvailable(read(spec, "minAvailable", count)?.unwrap_or(Count::Pods(0)));
        Ok(Budget {
            namespace,
            name,
            selector: read(spec, "selector", selector)?,
            rule: read(spec, "maxUnavailable", count)?.map_or(least, Rule::MaxUnavailable),
            frees_unready: word(spec, &["unhealthyPodEvictionPolicy"]) == Some("AlwaysAllow"),
            expected: 0,
            healthy: 0,
        })
    })
}

fn count(node: &Node) -> Result<Count, ReadError> {
    match word(node, &[]).and_then(|text| text.strip_suffix('%')?.parse().ok()) {
        Some(percent @ 0..=100) => Ok(Count::Percent(percent)),
        _ => whole(node, u32::MAX).map(Count::Pods),
    }
}

pub fn has_scopes(quota: &Node) -> bool {
    !list(quota, &["spec", "scopes"]).is_empty()
        || at(quota, &["spec"]).is_some_and(|spec| spec.get("scopeSelector").is_some())
}

/// The lines of a quota, each with the usage that its status reports.
pub fn quotas(object: &Object) -> Result<Vec<Quota>, ReadError> {
    let (namespace, name) = (object.namespace()?, object.name()?);
    let hard = read(object.node, "spec", |spec| quantities(spec, "hard"))?.unwrap_or_default();
    let used = read(object.node, "status", |status| quantities(status, "used"))?.unwrap_or_default();
    let line = |(key, hard): (String, i64)| Quota {
        namespace: namespace.clone(),
        name: name.clone(),
        hard,
        used: used.get(&key).copied().unwrap_or(0),
        resource: match key.as_str() {
            "count/pods" => "pods".to_owned(),
            "cpu" | "memory" | "ephemeral-storage" => format!("requests.{key}"),
            _ => key,
        },
    };
    Ok(hard.into_iter().map(line).collect())
}
