//! The scheduler's constraints as a scenario has them.
//!
//! A scenario has only labels, so namespaces, host ports and the names of nodes become labels too.

use super::spec::{HOST_PORT_CAPACITY, NOT_READY, PodSpec, UNREACHABLE};
use super::{Context, ENTRIES_MAX, NAMESPACE_LABEL};
use switchyard_algorithms::kube::{
    self, Effect, NodePolicy, NodeTerm, PodTemplate, Selector, SpreadConstraint, WhenUnsatisfiable,
};
use switchyard_scenario::{
    Expression, HOSTNAME, Match, NodeAffinityPolicy, NodePreference, NodeTaintsPolicy, Operator, PodAffinity,
    PodPreference, PodTerm, ServiceSpec, Spread, Taint, TaintEffect, Toleration, TolerationOperator, Unsatisfied,
};

/// Gives a service the labels and constraints of `pod`, which admission has made of `spec`.
pub fn apply(service: &mut ServiceSpec, spec: &PodSpec, pod: &PodTemplate, cx: &mut Context) {
    service.labels.clone_from(&pod.labels);
    service.node_selector.clone_from(&pod.node_selector);
    service.tolerations = tolerations(spec, pod, cx);
    service.spread = pod.spread.iter().map(|it| spread(it, cx)).collect();
    let affinity = &mut service.affinity;
    affinity.node.required = match pod.node_affinity.required.as_deref() {
        Some([]) => vec![match_nothing()],
        terms => terms.unwrap_or_default().iter().map(|term| node_term(term, cx)).collect(),
    };
    for kube::Weighted { weight, term } in &pod.node_affinity.preferred {
        affinity.node.preferred.push(NodePreference { weight: *weight as u8, labels: node_term(term, cx) });
    }
    affinity.pod = pod_affinity(&pod.affinity, &pod.preferred_affinity, cx);
    affinity.anti = pod_affinity(&pod.anti_affinity, &pod.preferred_anti_affinity, cx);
    if !spec.ports.is_empty() {
        take_ports(service, spec, cx);
    }
    if cx.namespaces.len() > 1 {
        service.labels.insert(NAMESPACE_LABEL.to_owned(), cx.namespace.clone());
    }
}

pub fn expressions(selector: &Selector) -> Match {
    let expression = |(key, operator, values): (&str, _, _)| {
        let operator = match operator {
            kube::Operator::In => Operator::In,
            kube::Operator::NotIn => Operator::NotIn,
            kube::Operator::Exists => Operator::Exists,
            kube::Operator::DoesNotExist => Operator::DoesNotExist,
            kube::Operator::Gt => Operator::Gt,
            kube::Operator::Lt => Operator::Lt,
        };
        Expression { key: key.to_owned(), operator, values }
    };
    selector.parts().map(expression).collect()
}

pub fn scenario_taint(taint: &kube::Taint) -> Taint {
    Taint { key: taint.key.clone(), value: taint.value.clone(), effect: effect(taint.effect) }
}

/// That a label has one of some values.
pub fn one_of(key: &str, values: Vec<String>) -> Expression {
    Expression { key: key.to_owned(), values, ..Expression::default() }
}

/// No two containers of the service share a node.
pub fn add_anti_affinity(service: &mut ServiceSpec) {
    let mut labels = service.labels.clone();
    labels.entry("service".to_owned()).or_insert_with(|| service.name.clone());
    let own = labels.into_iter().map(|(key, value)| one_of(&key, vec![value])).collect();
    service.affinity.anti.required.push(PodTerm { labels: own, ..PodTerm::default() });
}

/// A pod has a label for each of its host ports, and one that takes all of a port avoids the pods with that label.
fn take_ports(service: &mut ServiceSpec, spec: &PodSpec, cx: &mut Context) {
    let entries = service.labels.len().max(service.affinity.anti.required.len()) + spec.ports.len();
    // Made-up machines are counted by what keeps the containers of one service apart.
    if cx.nodes.is_empty() || entries >= ENTRIES_MAX {
        if !cx.nodes.is_empty() {
            cx.ignored.add(format!("{} has too many host ports: only its own pods compete for them", service.name));
        }
        return add_anti_affinity(service);
    }
    for (port, shares) in &spec.ports {
        service.labels.insert(port.clone(), String::new());
        let labels = vec![Expression { key: port.clone(), operator: Operator::Exists, values: Vec::new() }];
        service
            .affinity
            .anti
            .required
            .extend((*shares == HOST_PORT_CAPACITY).then(|| PodTerm { labels, ..PodTerm::default() }));
    }
}

/// The only field of a node is its name.
fn node_term(term: &NodeTerm, cx: &Context) -> Match {
    let mut fields = expressions(&term.fields);
    for field in fields.iter_mut().filter(|field| field.key == "metadata.name") {
        HOSTNAME.clone_into(&mut field.key);
        field.values.iter_mut().for_each(|name| *name = cx.hostname(name));
    }
    [expressions(&term.labels), fields].concat()
}

fn pod_affinity(
    required: &[kube::PodTerm],
    preferred: &[kube::Weighted<kube::PodTerm>],
    cx: &mut Context,
) -> PodAffinity {
    let required = required.iter().map(|term| pod_term(term, cx)).collect();
    let preference = |it: &kube::Weighted<kube::PodTerm>| {
        let PodTerm { labels, topology, match_label_keys, mismatch_label_keys } = pod_term(&it.term, cx);
        PodPreference { weight: it.weight as u8, labels, topology, match_label_keys, mismatch_label_keys }
    };
    PodAffinity { required, preferred: preferred.iter().map(preference).collect() }
}

fn pod_term(term: &kube::PodTerm, cx: &mut Context) -> PodTerm {
    PodTerm {
        labels: [term.selector.as_ref().map_or_else(match_nothing, expressions), namespaces(term, cx)].concat(),
        topology: term.topology_key.clone(),
        match_label_keys: term.match_label_keys.clone(),
        mismatch_label_keys: term.mismatch_label_keys.clone(),
    }
}

/// The namespaces in which an affinity looks for pods, as a condition on the labels of the pods.
fn namespaces(term: &kube::PodTerm, cx: &mut Context) -> Match {
    let is_selected = |(name, labels): &(&String, &kube::Labels)| match &term.namespace_selector {
        None if term.namespaces.is_empty() => **name == cx.namespace,
        selector => term.namespaces.contains(name) || selector.as_ref().is_some_and(|it| it.matches(labels)),
    };
    let (selected, others): (Vec<_>, Vec<_>) = cx.namespaces.iter().partition(is_selected);
    let names =
        |all: Vec<(&String, _)>| one_of(NAMESPACE_LABEL, all.into_iter().map(|(name, _)| name.clone()).collect());
    let needs_labels = term.namespace_selector.iter().flat_map(Selector::parts).any(|(key, ..)| key != NAMESPACE_LABEL);
    // The namespaces of a manifest may have labels that it does not show.
    if needs_labels && cx.nodes.is_empty() || selected.len().min(others.len()) > ENTRIES_MAX {
        cx.ignored.add("the namespaceSelector of a pod affinity is taken to match every namespace");
        return Match::new();
    }
    match selected.len() {
        0 => match_nothing(),
        _ if others.is_empty() => Match::new(),
        1..=ENTRIES_MAX => vec![names(selected)],
        _ => vec![Expression { operator: Operator::NotIn, ..names(others) }],
    }
}

/// What no pod or node matches, like a selector that is not there.
pub fn match_nothing() -> Match {
    let has = |operator| Expression { key: "service".to_owned(), operator, values: Vec::new() };
    vec![has(Operator::Exists), has(Operator::DoesNotExist)]
}

fn tolerations(spec: &PodSpec, pod: &PodTemplate, cx: &Context) -> Vec<Toleration> {
    // A toleration of a lost node for a time is the service's eviction delay.
    let is_delay = |it: &&kube::Toleration| {
        let is_of_loss = [NOT_READY, UNREACHABLE].contains(&it.key.as_str()) && it.effect == Some(Effect::NoExecute);
        is_of_loss && spec.unreachable_seconds.is_some()
    };
    let mut all = Vec::new();
    for own in pod.tolerations.iter().filter(|it| !is_delay(it)) {
        let with = |operator, key: &str, value: &str| Toleration {
            key: key.to_owned(),
            operator,
            value: value.to_owned(),
            effect: own.effect.map(effect),
        };
        match own.operator {
            kube::TolerationOperator::Equal => all.push(with(TolerationOperator::Equal, &own.key, &own.value)),
            kube::TolerationOperator::Exists => all.push(with(TolerationOperator::Exists, &own.key, &own.value)),
            // A scenario compares no numbers, so it lists the taints that pass.
            kube::TolerationOperator::Lt | kube::TolerationOperator::Gt => {
                for taint in cx.nodes.values().flat_map(|node| &node.taints).filter(|taint| own.tolerates(taint)) {
                    let equal = with(TolerationOperator::Equal, &taint.key, &taint.value);
                    all.extend((!all.contains(&equal)).then_some(equal));
                }
            }
        }
    }
    all
}

fn effect(effect: Effect) -> TaintEffect {
    match effect {
        Effect::NoSchedule => TaintEffect::NoSchedule,
        Effect::PreferNoSchedule => TaintEffect::PreferNoSchedule,
        Effect::NoExecute => TaintEffect::NoExecute,
    }
}

fn spread(spread: &SpreadConstraint, cx: &Context) -> Spread {
    let mut labels = spread.selector.as_ref().map_or_else(match_nothing, expressions);
    // A selector that asks for nothing counts no pods, which is upstream's rule.
    if cx.namespaces.len() > 1 && !(labels.is_empty() && spread.match_label_keys.is_empty()) {
        labels.push(one_of(NAMESPACE_LABEL, vec![cx.namespace.clone()]));
    }
    // A scenario has fewer containers and nodes than this, so a larger number means the same.
    let bounded = |number: u32| u16::try_from(number).unwrap_or(u16::MAX);
    Spread {
        max_skew: bounded(spread.max_skew),
        topology: spread.topology_key.clone(),
        labels: Some(labels),
        unsatisfied: match spread.when_unsatisfiable {
            WhenUnsatisfiable::DoNotSchedule => Unsatisfied::DoNotSchedule,
            WhenUnsatisfiable::ScheduleAnyway => Unsatisfied::ScheduleAnyway,
        },
        min_domains: spread.min_domains.map(bounded),
        match_label_keys: spread.match_label_keys.clone(),
        node_affinity_policy: match spread.node_affinity_policy {
            NodePolicy::Honor => NodeAffinityPolicy::Honor,
            NodePolicy::Ignore => NodeAffinityPolicy::Ignore,
        },
        node_taints_policy: match spread.node_taints_policy {
            NodePolicy::Honor => NodeTaintsPolicy::Honor,
            NodePolicy::Ignore => NodeTaintsPolicy::Ignore,
        },
        optional: false,
    }
}
