//! Scheduling constraints in the scheduler's own types: selectors, affinities, tolerations,
//! topology spread.

use super::read_list;
use super::value::{list_at, text_at, to_read_error};
use crate::tree::{labels, one_of, read, required, text, whole_number};
use switchyard_algorithms::kube::{
    Effect, NodePolicy, NodeTerm, Operator, PodTemplate, PodTerm, Requirement, Selector,
    SpreadConstraint, Taint, Toleration, TolerationOperator, Weighted, WhenUnsatisfiable,
};
use switchyard_base::yaml::{Node, ReadError};

pub const REQUIRED_AFFINITY: &str = "requiredDuringSchedulingIgnoredDuringExecution";
pub const PREFERRED_AFFINITY: &str = "preferredDuringSchedulingIgnoredDuringExecution";

/// Returns a pod template that holds only the scheduling constraints of `spec`.
/*>>read_scheduling_constraints*/ pub(super) fn constraints(spec: &Node) -> Result<PodTemplate, ReadError> {
    let mut pod = PodTemplate {
        node_selector: read(spec, "nodeSelector", labels)?.unwrap_or_default(),
        tolerations: tolerations(spec)?,
        spread: read_list(spec, "topologySpreadConstraints", spread)?,
        ..PodTemplate::default()
    };
    read(spec, "affinity", |affinity| {
        let terms = |rules: &Node| {
            Ok((
                read_list(rules, REQUIRED_AFFINITY, pod_term)?,
                preferred(rules, "podAffinityTerm", pod_term)?,
            ))
        };
        (pod.affinity, pod.preferred_affinity) =
            read(affinity, "podAffinity", terms)?.unwrap_or_default();
        (pod.anti_affinity, pod.preferred_anti_affinity) =
            read(affinity, "podAntiAffinity", terms)?.unwrap_or_default();
        read(affinity, "nodeAffinity", |nodes| {
            pod.node_affinity.required = read(nodes, REQUIRED_AFFINITY, node_terms)?;
            pod.node_affinity.preferred = preferred(nodes, "preference", node_term)?;
            Ok(())
        })
    })?;
    Ok(pod)
}

/*>>read_label_selector*/ pub fn selector(node: &Node) -> Result<Selector, ReadError> {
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
    read(term, "labelSelector", |node| selector_without(node, &is_merged))
}

fn selector_without(
    node: &Node,
    is_dropped: &dyn Fn(&Node) -> bool,
) -> Result<Selector, ReadError> {
    let exact = read(node, "matchLabels", labels)?.unwrap_or_default();
    let exact = exact.into_iter().map(|(key, value)| Requirement::equals(key, value));
    let others = read_list(node, "matchExpressions", |expression| {
        Ok(Some(requirement(expression)?).filter(|_| !is_dropped(expression)))
    })?;
    Ok(exact.chain(others.into_iter().flatten()).collect())
}

fn requirement(node: &Node) -> Result<Requirement, ReadError> {
    let operator = required(node, "operator", |value| one_of(value, &Operator::ALL))?;
    let values = read_list(node, "values", text)?;
    let invalid = |message: &str| Err(ReadError::at(node.mark, message).within("values"));
    match operator {
        Operator::In | Operator::NotIn if values.is_empty() => {
            invalid("expected at least one value")
        }
        Operator::Exists | Operator::DoesNotExist if !values.is_empty() => {
            invalid("expected no values")
        }
        Operator::Gt | Operator::Lt if values.len() != 1 || values[0].parse::<i64>().is_err() => {
            invalid("expected one whole number, in quotes")
        }
        _ => Requirement::new(required(node, "key", text)?, operator, values)
            .map_err(|error| to_read_error(error).or_at(node.mark)),
    }
}

/*>>read_node_terms*/ pub fn node_terms(node: &Node) -> Result<Vec<NodeTerm>, ReadError> {
    read_list(node, "nodeSelectorTerms", node_term)
}

fn node_term(node: &Node) -> Result<NodeTerm, ReadError> {
    Ok(NodeTerm {
        labels: selector(node)?,
        fields: read_list(node, "matchFields", requirement)?.into_iter().collect(),
    })
}

fn pod_term(node: &Node) -> Result<PodTerm, ReadError> {
    Ok(PodTerm {
        selector: pod_selector(node)?,
        topology_key: required(node, "topologyKey", text)?,
        namespaces: read_list(node, "namespaces", text)?,
        namespace_selector: read(node, "namespaceSelector", selector)?,
        match_label_keys: read_list(node, "matchLabelKeys", text)?,
        mismatch_label_keys: read_list(node, "mismatchLabelKeys", text)?,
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
            weight: required(entry, "weight", |value| whole_number(value, 100))? as i32,
            term: required(entry, key, term)?,
        })
    })
}

fn spread(node: &Node) -> Result<SpreadConstraint, ReadError> {
    let actions = [
        ("DoNotSchedule", WhenUnsatisfiable::DoNotSchedule),
        ("ScheduleAnyway", WhenUnsatisfiable::ScheduleAnyway),
    ];
    let policy = |key| {
        read(node, key, |value| {
            one_of(value, &[("Honor", NodePolicy::Honor), ("Ignore", NodePolicy::Ignore)])
        })
    };
    Ok(SpreadConstraint {
        max_skew: required(node, "maxSkew", |value| whole_number(value, u32::MAX))?,
        topology_key: required(node, "topologyKey", text)?,
        when_unsatisfiable: read(node, "whenUnsatisfiable", |value| one_of(value, &actions))?
            .unwrap_or_default(),
        selector: pod_selector(node)?,
        min_domains: read(node, "minDomains", |value| whole_number(value, u32::MAX))?,
        node_affinity_policy: policy("nodeAffinityPolicy")?.unwrap_or(NodePolicy::Honor),
        node_taints_policy: policy("nodeTaintsPolicy")?.unwrap_or(NodePolicy::Ignore),
        match_label_keys: read_list(node, "matchLabelKeys", text)?,
        optional: false,
    })
}

/*>>read_tolerations*/ pub(super) fn tolerations(node: &Node) -> Result<Vec<Toleration>, ReadError> {
    read_list(node, "tolerations", toleration)
}

fn toleration(node: &Node) -> Result<Toleration, ReadError> {
    use TolerationOperator::{Equal, Exists, Gt, Lt};
    let operators = [("Equal", Equal), ("Exists", Exists), ("Lt", Lt), ("Gt", Gt), ("", Equal)];
    let effect = |value: &Node| one_of(value, &Effect::ALL);
    Ok(Toleration {
        key: read(node, "key", text)?.unwrap_or_default(),
        operator: read(node, "operator", |value| one_of(value, &operators))?.unwrap_or_default(),
        value: read(node, "value", text)?.unwrap_or_default(),
        effect: if text_at(node, &["effect"]) == Some("") {
            None
        } else {
            read(node, "effect", effect)?
        },
    })
}

/*>>read_taint*/ pub(super) fn taint(node: &Node) -> Result<Taint, ReadError> {
    Ok(Taint {
        key: required(node, "key", text)?,
        value: read(node, "value", text)?.unwrap_or_default(),
        effect: required(node, "effect", |value| one_of(value, &Effect::ALL))?,
    })
}
