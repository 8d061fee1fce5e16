//! A service's placement rules in the kube-scheduler's types.

use crate::{
    Expression, NodeAffinityPolicy, NodeTaintsPolicy, ServiceSpec, TaintEffect, Unsatisfied,
};
use switchyard_algorithms::kube::{
    Effect, NodeAffinity, NodePolicy, NodeTerm, Operator, PodTemplate, PodTerm, Requirement,
    Selector, SpreadConstraint, Taint, Toleration, TolerationOperator, ValidationError, Weighted,
    WhenUnsatisfiable,
};

/// Converts the placement rules of `spec` into a pod template with no other fields set. A spread
/// constraint without labels uses `service_selector`.
///
/// # Errors
/// Returns an error if a label key is empty, or if its values are not valid for the operator.
pub fn pod_template(
    spec: &ServiceSpec,
    service_selector: &Selector,
) -> Result<PodTemplate, ValidationError> {
    let affinity = &spec.affinity;
    let required = affinity.node.required.iter().map(|expressions| node_term(expressions));
    let required: Vec<NodeTerm> = required.collect::<Result<_, _>>()?;
    let preferred = affinity.node.preferred.iter().map(|preference| {
        Ok(Weighted { weight: preference.weight.into(), term: node_term(&preference.labels)? })
    });

    let terms =
        |rules: &crate::PodAffinity| rules.required.iter().map(pod_term).collect::<Result<_, _>>();
    let preferences = |rules: &crate::PodAffinity| {
        rules.preferred.iter().map(preference).collect::<Result<_, _>>()
    };

    Ok(PodTemplate {
        node_selector: spec.node_selector.clone(),
        node_affinity: NodeAffinity {
            required: (!required.is_empty()).then_some(required),
            preferred: preferred.collect::<Result<_, ValidationError>>()?,
        },
        tolerations: spec.tolerations.iter().map(toleration).collect(),
        affinity: terms(&affinity.pod)?,
        anti_affinity: terms(&affinity.anti)?,
        preferred_affinity: preferences(&affinity.pod)?,
        preferred_anti_affinity: preferences(&affinity.anti)?,
        spread: spec
            .spread
            .iter()
            .map(|constraint| spread(constraint, service_selector))
            .collect::<Result<_, _>>()?,
        ..PodTemplate::default()
    })
}

/// Converts a taint of a scenario to that of the kube-scheduler.
pub fn kube_taint(taint: &crate::Taint) -> Taint {
    Taint { key: taint.key.clone(), value: taint.value.clone(), effect: effect(taint.effect) }
}

fn effect(effect: TaintEffect) -> Effect {
    match effect {
        TaintEffect::NoSchedule => Effect::NoSchedule,
        TaintEffect::PreferNoSchedule => Effect::PreferNoSchedule,
        TaintEffect::NoExecute => Effect::NoExecute,
    }
}

fn toleration(toleration: &crate::Toleration) -> Toleration {
    Toleration {
        key: toleration.key.clone(),
        operator: match toleration.operator {
            crate::TolerationOperator::Equal => TolerationOperator::Equal,
            crate::TolerationOperator::Exists => TolerationOperator::Exists,
        },
        value: toleration.value.clone(),
        effect: toleration.effect.map(effect),
    }
}

fn requirement(expression: &Expression) -> Result<Requirement, ValidationError> {
    let operator = match expression.operator {
        crate::Operator::In => Operator::In,
        crate::Operator::NotIn => Operator::NotIn,
        crate::Operator::Exists => Operator::Exists,
        crate::Operator::DoesNotExist => Operator::DoesNotExist,
        crate::Operator::Gt => Operator::Gt,
        crate::Operator::Lt => Operator::Lt,
    };
    Requirement::new(expression.key.clone(), operator, expression.values.clone())
}

fn selector(expressions: &[Expression]) -> Result<Selector, ValidationError> {
    expressions.iter().map(requirement).collect()
}

fn node_term(expressions: &[Expression]) -> Result<NodeTerm, ValidationError> {
    Ok(NodeTerm { labels: selector(expressions)?, fields: Selector::default() })
}

fn pod_term(term: &crate::PodTerm) -> Result<PodTerm, ValidationError> {
    Ok(PodTerm {
        selector: Some(selector(&term.labels)?),
        topology_key: term.topology.clone(),
        match_label_keys: term.match_label_keys.clone(),
        mismatch_label_keys: term.mismatch_label_keys.clone(),
        ..PodTerm::default()
    })
}

fn preference(preference: &crate::PodPreference) -> Result<Weighted<PodTerm>, ValidationError> {
    let crate::PodPreference { weight, labels, topology, match_label_keys, mismatch_label_keys } =
        preference.clone();
    let term =
        pod_term(&crate::PodTerm { labels, topology, match_label_keys, mismatch_label_keys })?;
    Ok(Weighted { weight: weight.into(), term })
}

fn spread(
    spread: &crate::Spread,
    service_selector: &Selector,
) -> Result<SpreadConstraint, ValidationError> {
    let selector =
        spread.labels.as_deref().map_or_else(|| Ok(service_selector.clone()), selector)?;
    Ok(SpreadConstraint {
        max_skew: u32::from(spread.max_skew),
        topology_key: spread.topology.clone(),
        when_unsatisfiable: match spread.unsatisfied {
            Unsatisfied::DoNotSchedule => WhenUnsatisfiable::DoNotSchedule,
            Unsatisfied::ScheduleAnyway => WhenUnsatisfiable::ScheduleAnyway,
        },
        selector: Some(selector),
        min_domains: spread.min_domains.map(u32::from),
        node_affinity_policy: match spread.node_affinity_policy {
            NodeAffinityPolicy::Honor => NodePolicy::Honor,
            NodeAffinityPolicy::Ignore => NodePolicy::Ignore,
        },
        node_taints_policy: match spread.node_taints_policy {
            NodeTaintsPolicy::Honor => NodePolicy::Honor,
            NodeTaintsPolicy::Ignore => NodePolicy::Ignore,
        },
        match_label_keys: spread.match_label_keys.clone(),
        // If set, nodes without the topology label are still scored by the other constraints.
        optional: spread.optional,
    })
}
