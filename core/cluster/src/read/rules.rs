//! Reading of Node and PodDisruptionBudget objects.

use crate::budget::{Budget, IntOrPercent, Rule};
use crate::node;
use switchyard_algorithms::kube;
use switchyard_base::yaml::{Node, ReadError, Value};
use switchyard_import::kubernetes::node::read_node;
use switchyard_import::kubernetes::object::Object;
use switchyard_import::kubernetes::placement::selector;
use switchyard_import::kubernetes::value::{condition, list_at, number_at, text_at};
use switchyard_import::tree::{field, read, required, whole_number};

/*>>parse_node*/ pub fn node(object: &Object) -> Result<kube::Node, ReadError> {
    required(object.node, "status", |_| Ok(()))?;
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

/*>>parse_budget*/ pub fn budget(object: &Object) -> Result<Budget, ReadError> {
    let namespace = object.namespace()?;
    let name = object.name()?;
    let reported_status =
        number_at(object.node, &["status", "disruptionsAllowed"]).map(|allowed| {
            let message = condition(object.node, "DisruptionAllowed")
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
    required(object.node, "spec", |spec| {
        let min_available =
            read(spec, "minAvailable", int_or_percent)?.map_or(Rule::Neither, Rule::MinAvailable);
        Ok(Budget {
            namespace,
            name,
            selector: read(spec, "selector", selector)?,
            rule: read(spec, "maxUnavailable", int_or_percent)?
                .map_or(min_available, Rule::MaxUnavailable),
            allows_unready: text_at(spec, &["unhealthyPodEvictionPolicy"]) == Some("AlwaysAllow"),
            expected_pods: 0,
            unscalable_workload: None,
            healthy_pods: 0,
            reported_status,
            withheld_evictions: 0,
        })
    })
}

pub fn int_or_percent(node: &Node) -> Result<IntOrPercent, ReadError> {
    match text_at(node, &[]).and_then(|text| text.strip_suffix('%')?.parse().ok()) {
        Some(percent @ 0..=100) => Ok(IntOrPercent::Percent(percent)),
        _ => whole_number(node, u32::MAX).map(IntOrPercent::Pods),
    }
}
