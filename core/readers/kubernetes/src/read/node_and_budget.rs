//! Reading of Kubernetes Node and PodDisruptionBudget objects. A plain `Node`, such as
//! `object.node`, is a node of the parsed document.

use crate::budget::{Budget, BudgetRule, IntOrPercent};
use crate::node;
use switchyard_algorithms::kube;
use switchyard_base::yaml::{Node, ReadError, Value};
use switchyard_import::kubernetes::node::read_node;
use switchyard_import::kubernetes::object::Object;
use switchyard_import::kubernetes::placement::read_label_selector;
use switchyard_import::kubernetes::value::{list_at, number_at, status_condition, text_at};
use switchyard_import::tree::{field, read_optional, read_required, read_u32};

pub fn parse_node(object: &Object) -> Result<kube::Node, ReadError> {
    read_required(object.node, "status", |_| Ok(()))?;
    let mut node = read_node(object)?;
    node.allocatable.retain(|_, amount| *amount > 0);
    if node.unschedulable {
        node::cordon(&mut node);
    }
    for image in list_at(object.node, &["status", "images"]) {
        if let Some(Node { value: Value::Unsigned(size), .. }) = field(image, "sizeBytes") {
            let names = list_at(image, &["names"]).iter().filter_map(|name| text_at(name, &[]));
            node.images.extend(names.map(|name| (name.to_owned(), *size as i64)));
        }
    }
    Ok(node)
}

pub fn parse_budget(object: &Object) -> Result<Budget, ReadError> {
    let namespace = object.namespace()?;
    let name = object.name()?;
    let reported_status =
        number_at(object.node, &["status", "disruptionsAllowed"]).map(|allowed| {
            let message = status_condition(object.node, "DisruptionAllowed")
                .and_then(|condition| text_at(condition, &["message"]));
            let message = message
                .filter(|text| !text.is_empty())
                .map(|text| format!(", {text}"))
                .unwrap_or_default();
            (
                i64::from(allowed),
                format!("PodDisruptionBudget {name}: disruptionsAllowed={allowed}{message}"),
            )
        });

    read_required(object.node, "spec", |spec| {
        let min_available = read_optional(spec, "minAvailable", int_or_percent)?
            .map_or(BudgetRule::Neither, BudgetRule::MinAvailable);
        Ok(Budget {
            namespace,
            name,
            selector: read_optional(spec, "selector", read_label_selector)?,
            rule: read_optional(spec, "maxUnavailable", int_or_percent)?
                .map_or(min_available, BudgetRule::MaxUnavailable),
            allows_unready: text_at(spec, &["unhealthyPodEvictionPolicy"]) == Some("AlwaysAllow"),
            expected_pods: 0,
            unscalable_workload: None,
            healthy_pods: 0,
            reported_status,
            // Evictions that the pod counts allow but the reported status does not.
            withheld_evictions: 0,
        })
    })
}

pub fn int_or_percent(node: &Node) -> Result<IntOrPercent, ReadError> {
    match text_at(node, &[]).and_then(|text| text.strip_suffix('%')?.parse().ok()) {
        Some(percent @ 0..=100) => Ok(IntOrPercent::Percent(percent)),
        _ => read_u32(node, u32::MAX).map(IntOrPercent::Pods),
    }
}
