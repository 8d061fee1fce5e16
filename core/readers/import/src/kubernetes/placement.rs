//! Scheduling constraints in the scheduler's own types: selectors, affinities, tolerations,
//! topology spread.

use super::read_list;
use super::value::{list_at, new_requirement, text_at};
use crate::tree::{
    read_choice, read_label_map, read_optional, read_required, read_string, read_u32,
};
use switchyard_algorithms::kube::{
    Effect, NodePolicy, NodeTerm, Operator, PodTemplate, PodTerm, Requirement, Selector,
    SpreadConstraint, Taint, Toleration, TolerationOperator, Weighted, WhenUnsatisfiable,
};
use switchyard_base::yaml::{Node, ReadError};
use switchyard_text::{Phrase, phrase};

pub const REQUIRED_AFFINITY: &str = "requiredDuringSchedulingIgnoredDuringExecution";
pub const PREFERRED_AFFINITY: &str = "preferredDuringSchedulingIgnoredDuringExecution";

/// Returns a pod template that holds only the scheduling constraints of `spec`. A `Node` is a node
/// of the parsed document, and its `mark` is its position in the file.
pub(super) fn read_scheduling_constraints(spec: &Node) -> Result<PodTemplate, ReadError> {
    let mut pod = PodTemplate {
        node_selector: read_optional(spec, "nodeSelector", read_label_map)?.unwrap_or_default(),
        tolerations: read_tolerations(spec)?,
        spread: read_list(spec, "topologySpreadConstraints", spread)?,
        ..PodTemplate::default()
    };
    read_optional(spec, "affinity", |affinity| {
        let terms = |rules: &Node| {
            Ok((
                read_list(rules, REQUIRED_AFFINITY, pod_term)?,
                preferred(rules, "podAffinityTerm", pod_term)?,
            ))
        };
        (pod.affinity, pod.preferred_affinity) =
            read_optional(affinity, "podAffinity", terms)?.unwrap_or_default();
        (pod.anti_affinity, pod.preferred_anti_affinity) =
            read_optional(affinity, "podAntiAffinity", terms)?.unwrap_or_default();
        read_optional(affinity, "nodeAffinity", |nodes| {
            pod.node_affinity.required = read_optional(nodes, REQUIRED_AFFINITY, read_node_terms)?;
            pod.node_affinity.preferred = preferred(nodes, "preference", node_term)?;
            Ok(())
        })
    })?;
    Ok(pod)
}

pub fn read_label_selector(node: &Node) -> Result<Selector, ReadError> {
    selector_without(node, &|_| false)
}

/// Parses the `labelSelector` of `term`, without the expressions that the API server merged in from
/// `matchLabelKeys`. The keys express the same condition, and also apply to the next revision.
fn pod_selector(term: &Node) -> Result<Option<Selector>, ReadError> {
    let is_merged = |expression: &Node| {
        list_at(term, &["matchLabelKeys"])
            .iter()
            .any(|key| text_at(key, &[]) == text_at(expression, &["key"]))
    };
    read_optional(term, "labelSelector", |node| selector_without(node, &is_merged))
}

fn selector_without(
    node: &Node,
    is_dropped: &dyn Fn(&Node) -> bool,
) -> Result<Selector, ReadError> {
    let exact = read_optional(node, "matchLabels", read_label_map)?.unwrap_or_default();
    let exact = exact.into_iter().map(|(key, value)| Requirement::equals(key, value));
    let others = read_list(node, "matchExpressions", |expression| {
        let parsed = requirement(expression)?;
        Ok((!is_dropped(expression)).then_some(parsed))
    })?;
    Ok(exact.chain(others.into_iter().flatten()).collect())
}

fn requirement(node: &Node) -> Result<Requirement, ReadError> {
    let operator = read_required(node, "operator", |value| read_choice(value, &Operator::ALL))?;
    let values = read_list(node, "values", read_string)?;
    let invalid =
        |message: Phrase| Err(ReadError::at(node.mark, message).with_parent_key("values"));
    match operator {
        Operator::In | Operator::NotIn if values.is_empty() => {
            invalid(phrase!("expected at least one value", "至少要有一个值"))
        }
        Operator::Exists | Operator::DoesNotExist if !values.is_empty() => {
            invalid(phrase!("expected no values", "不应有值"))
        }
        Operator::Gt | Operator::Lt if values.len() != 1 || values[0].parse::<i64>().is_err() => {
            invalid(phrase!("expected one whole number, in quotes", "应为一个整数，写在引号中"))
        }
        _ => new_requirement(read_required(node, "key", read_string)?, operator, values)
            .map_err(|error| error.with_fallback_position(node.mark)),
    }
}

pub fn read_node_terms(node: &Node) -> Result<Vec<NodeTerm>, ReadError> {
    read_list(node, "nodeSelectorTerms", node_term)
}

fn node_term(node: &Node) -> Result<NodeTerm, ReadError> {
    Ok(NodeTerm {
        labels: read_label_selector(node)?,
        fields: read_list(node, "matchFields", requirement)?.into_iter().collect(),
    })
}

fn pod_term(node: &Node) -> Result<PodTerm, ReadError> {
    Ok(PodTerm {
        selector: pod_selector(node)?,
        topology_key: read_required(node, "topologyKey", read_string)?,
        namespaces: read_list(node, "namespaces", read_string)?,
        namespace_selector: read_optional(node, "namespaceSelector", read_label_selector)?,
        match_label_keys: read_list(node, "matchLabelKeys", read_string)?,
        mismatch_label_keys: read_list(node, "mismatchLabelKeys", read_string)?,
    })
}

fn preferred<T>(
    node: &Node,
    key: &str,
    term: fn(&Node) -> Result<T, ReadError>,
) -> Result<Vec<Weighted<T>>, ReadError> {
    read_list(node, PREFERRED_AFFINITY, |entry| {
        Ok(Weighted {
            // Kubernetes allows weights up to 100.
            weight: read_required(entry, "weight", |value| read_u32(value, 100))? as i32,
            term: read_required(entry, key, term)?,
        })
    })
}

fn spread(node: &Node) -> Result<SpreadConstraint, ReadError> {
    let actions = [
        ("DoNotSchedule", WhenUnsatisfiable::DoNotSchedule),
        ("ScheduleAnyway", WhenUnsatisfiable::ScheduleAnyway),
    ];
    let policy = |key| {
        read_optional(node, key, |value| {
            read_choice(value, &[("Honor", NodePolicy::Honor), ("Ignore", NodePolicy::Ignore)])
        })
    };
    Ok(SpreadConstraint {
        max_skew: read_required(node, "maxSkew", |value| read_u32(value, u32::MAX))?,
        topology_key: read_required(node, "topologyKey", read_string)?,
        when_unsatisfiable: read_optional(node, "whenUnsatisfiable", |value| {
            read_choice(value, &actions)
        })?
        .unwrap_or_default(),
        selector: pod_selector(node)?,
        min_domains: read_optional(node, "minDomains", |value| read_u32(value, u32::MAX))?,
        node_affinity_policy: policy("nodeAffinityPolicy")?.unwrap_or(NodePolicy::Honor),
        node_taints_policy: policy("nodeTaintsPolicy")?.unwrap_or(NodePolicy::Ignore),
        match_label_keys: read_list(node, "matchLabelKeys", read_string)?,
        // Only the default constraints also score nodes that lack the topology label.
        optional: false,
    })
}

pub(super) fn read_tolerations(node: &Node) -> Result<Vec<Toleration>, ReadError> {
    read_list(node, "tolerations", toleration)
}

fn toleration(node: &Node) -> Result<Toleration, ReadError> {
    use TolerationOperator::{Equal, Exists, Gt, Lt};
    let operators = [("Equal", Equal), ("Exists", Exists), ("Lt", Lt), ("Gt", Gt), ("", Equal)];
    let effect = |value: &Node| read_choice(value, &Effect::ALL);
    Ok(Toleration {
        key: read_optional(node, "key", read_string)?.unwrap_or_default(),
        operator: read_optional(node, "operator", |value| read_choice(value, &operators))?
            .unwrap_or_default(),
        value: read_optional(node, "value", read_string)?.unwrap_or_default(),
        effect: if text_at(node, &["effect"]) == Some("") {
            None
        } else {
            read_optional(node, "effect", effect)?
        },
    })
}

pub(super) fn read_taint(node: &Node) -> Result<Taint, ReadError> {
    Ok(Taint {
        key: read_required(node, "key", read_string)?,
        value: read_optional(node, "value", read_string)?.unwrap_or_default(),
        effect: read_required(node, "effect", |value| read_choice(value, &Effect::ALL))?,
    })
}
