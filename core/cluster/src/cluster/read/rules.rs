//! Nodes, disruption budgets and quotas.

use super::placement::{selector, taint};
use super::value::{at, condition, holds, invalid, list, number, own_labels, quantities, word};
use crate::cluster::budget::{Budget, Count, Rule};
use crate::cluster::node::{self, HOSTNAME, UNREACHABLE};
use crate::cluster::quota::Quota;
use crate::import::kubernetes::object::Object;
use crate::import::kubernetes::objects;
use crate::import::tree::{field, flag, need, one_of, read, text, whole};
use crate::kube::{self, Effect, Operator, Requirement, Selector};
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
    let reported = number(object.node, &["status", "disruptionsAllowed"]).map(|allowed| {
        let message = condition(object.node, "DisruptionAllowed").and_then(|it| word(it, &["message"]));
        let message = message.filter(|it| !it.is_empty()).map(|it| format!(", {it}")).unwrap_or_default();
        (i64::from(allowed), format!("PodDisruptionBudget {name}: disruptionsAllowed={allowed}{message}"))
    });
    need(object.node, "spec", |spec| {
        let least = read(spec, "minAvailable", count)?.map_or(Rule::Neither, Rule::MinAvailable);
        Ok(Budget {
            namespace,
            name,
            selector: read(spec, "selector", selector)?,
            rule: read(spec, "maxUnavailable", count)?.map_or(least, Rule::MaxUnavailable),
            frees_unready: word(spec, &["unhealthyPodEvictionPolicy"]) == Some("AlwaysAllow"),
            expected: 0,
            unscaled: None,
            healthy: 0,
            reported,
            withheld: 0,
        })
    })
}

pub fn count(node: &Node) -> Result<Count, ReadError> {
    match word(node, &[]).and_then(|text| text.strip_suffix('%')?.parse().ok()) {
        Some(percent @ 0..=100) => Ok(Count::Percent(percent)),
        _ => whole(node, u32::MAX).map(Count::Pods),
    }
}

/// Links of the second release hold a `scopeSelector` without its content.
pub fn has_unknown_scopes(quota: &Node) -> bool {
    at(quota, &["spec", "scopeSelector"]).is_some_and(|selector| list(selector, &["matchExpressions"]).is_empty())
}

fn scopes(spec: &Node) -> Result<Selector, ReadError> {
    let named = |it: &Node| Requirement::new(text(it)?, Operator::Exists, Vec::new()).map_err(invalid);
    let expression = |it: &Node| {
        let operator = need(it, "operator", |it| one_of(it, &Operator::ALL))?;
        Requirement::new(need(it, "scopeName", text)?, operator, objects(it, "values", text)?).map_err(invalid)
    };
    let selected = read(spec, "scopeSelector", |it| objects(it, "matchExpressions", expression))?;
    Ok(objects(spec, "scopes", named)?.into_iter().chain(selected.into_iter().flatten()).collect())
}

/// The lines of a quota, each with the usage that its status reports.
pub fn quotas(object: &Object) -> Result<Vec<Quota>, ReadError> {
    let (namespace, name) = (object.namespace()?, object.name()?);
    let hard = read(object.node, "spec", |spec| quantities(spec, "hard"))?.unwrap_or_default();
    let used = read(object.node, "status", |status| quantities(status, "used"))?.unwrap_or_default();
    let scopes = read(object.node, "spec", scopes)?.unwrap_or_default();
    let line = |(key, hard): (String, i64)| Quota {
        namespace: namespace.clone(),
        name: name.clone(),
        hard,
        scopes: scopes.clone(),
        used: used.get(&key).copied().unwrap_or(0),
        resource: match key.as_str() {
            "count/pods" | "count/persistentvolumeclaims" => key["count/".len()..].to_owned(),
            "cpu" | "memory" | "ephemeral-storage" => format!("requests.{key}"),
            _ if key.starts_with("hugepages-") => format!("requests.{key}"),
            _ => key,
        },
    };
    Ok(hard.into_iter().map(line).collect())
}
