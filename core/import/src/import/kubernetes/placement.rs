//! Scheduling constraints: selectors, affinities, tolerations, topology spread.

use super::{Context, NAMESPACE, objects};
use crate::clock::Duration;
use crate::import::tree::{each, field, labels, misfit, need, note_others, one_of, read, text, whole};
use crate::scenario::{
    Affinity, Expression, Match, NodeAffinity, NodeAffinityPolicy, NodePreference, NodeTaintsPolicy, Operator,
    PodAffinity, PodPreference, PodTerm, Spread, Taint, TaintEffect, Toleration, TolerationOperator, Unsatisfied,
};
use crate::yaml::{Node, ReadError, Value};

const EFFECTS: [(&str, TaintEffect); 3] = [
    ("NoSchedule", TaintEffect::NoSchedule),
    ("PreferNoSchedule", TaintEffect::PreferNoSchedule),
    ("NoExecute", TaintEffect::NoExecute),
];

const OPERATORS: [(&str, Operator); 6] = [
    ("In", Operator::In),
    ("NotIn", Operator::NotIn),
    ("Exists", Operator::Exists),
    ("DoesNotExist", Operator::DoesNotExist),
    ("Gt", Operator::Gt),
    ("Lt", Operator::Lt),
];

/// A label selector: `matchLabels` and `matchExpressions`, all of which must hold.
pub(super) fn selector(node: &Node) -> Result<Match, ReadError> {
    let exact = read(node, "matchLabels", labels)?.unwrap_or_default();
    let exact = exact.into_iter().map(|(key, value)| Expression { key, values: vec![value], ..Expression::default() });
    Ok(exact.chain(objects(node, "matchExpressions", expression)?).collect())
}

pub fn expression(node: &Node) -> Result<Expression, ReadError> {
    let operator = need(node, "operator", |it| one_of(it, &OPERATORS))?;
    let values = objects(node, "values", text)?;
    let fault = |message: &str| Err(ReadError::at(node.mark, message).within("values"));
    match operator {
        Operator::In | Operator::NotIn if values.is_empty() => fault("expected at least one value"),
        Operator::Exists | Operator::DoesNotExist if !values.is_empty() => fault("expected no values"),
        Operator::Gt | Operator::Lt if values.len() != 1 || values[0].parse::<i64>().is_err() => {
            fault("expected one whole number, in quotes")
        }
        _ => Ok(Expression { key: need(node, "key", text)?, operator, values }),
    }
}

/// A term of a node affinity: labels and fields, all of which must hold. The one field there is is the node's name.
fn node_term(node: &Node) -> Result<Match, ReadError> {
    let mut all = objects(node, "matchExpressions", expression)?;
    for mut field in objects(node, "matchFields", expression)? {
        if field.key == "metadata.name" {
            crate::scenario::HOSTNAME.clone_into(&mut field.key);
        }
        all.push(field);
    }
    Ok(all)
}

pub const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";
pub const PREFERRED: &str = "preferredDuringSchedulingIgnoredDuringExecution";

pub(super) fn affinity(node: &Node, cx: &mut Context) -> Result<Affinity, ReadError> {
    note_others(node, &["nodeAffinity", "podAffinity", "podAntiAffinity"], "affinity", &mut cx.ignored)?;
    Ok(Affinity {
        node: read(node, "nodeAffinity", node_affinity)?.unwrap_or_default(),
        pod: read(node, "podAffinity", |it| pod_affinity(it, cx))?.unwrap_or_default(),
        anti: read(node, "podAntiAffinity", |it| pod_affinity(it, cx))?.unwrap_or_default(),
    })
}

fn node_affinity(node: &Node) -> Result<NodeAffinity, ReadError> {
    let required = read(node, REQUIRED, |it| need(it, "nodeSelectorTerms", |terms| each(terms, node_term)))?;
    let preferred = objects(node, PREFERRED, |it| {
        Ok(NodePreference { weight: need(it, "weight", weight)?, labels: need(it, "preference", node_term)? })
    })?;
    Ok(NodeAffinity { required: required.unwrap_or_default(), preferred })
}

fn pod_affinity(node: &Node, cx: &mut Context) -> Result<PodAffinity, ReadError> {
    let required = objects(node, REQUIRED, |it| pod_term(it, cx))?;
    let preferred = objects(node, PREFERRED, |it| {
        let PodTerm { labels, topology, match_label_keys, mismatch_label_keys } =
            need(it, "podAffinityTerm", |term| pod_term(term, cx))?;
        Ok(PodPreference {
            weight: need(it, "weight", weight)?,
            labels,
            topology,
            match_label_keys,
            mismatch_label_keys,
        })
    })?;
    Ok(PodAffinity { required, preferred })
}

fn pod_term(node: &Node, cx: &mut Context) -> Result<PodTerm, ReadError> {
    let used =
        ["labelSelector", "matchLabelKeys", "mismatchLabelKeys", "namespaceSelector", "namespaces", "topologyKey"];
    note_others(node, &used, "a pod affinity", &mut cx.ignored)?;
    let mut labels = read(node, "labelSelector", selector)?.unwrap_or_else(match_nothing);
    labels.extend(namespaces(node, cx)?);
    Ok(PodTerm {
        labels,
        topology: need(node, "topologyKey", text)?,
        match_label_keys: objects(node, "matchLabelKeys", text)?,
        mismatch_label_keys: objects(node, "mismatchLabelKeys", text)?,
    })
}

/// In which namespaces an affinity looks for pods, as something that their labels must be.
fn namespaces(node: &Node, cx: &mut Context) -> Result<Match, ReadError> {
    let named = objects(node, "namespaces", text)?;
    let selected = read(node, "namespaceSelector", selector)?;
    let all = match (selected, named.is_empty()) {
        (None, true) => own_namespace(cx),
        (None, false) => vec![Expression { key: NAMESPACE.to_owned(), values: named, ..Expression::default() }],
        (Some(all), true) if all.iter().all(|expression| expression.key == NAMESPACE) => all,
        (Some(_), _) => {
            cx.ignored.add("the namespaceSelector of a pod affinity is taken to match every namespace");
            Match::new()
        }
    };
    let own = [(NAMESPACE.to_owned(), cx.namespace.clone())].into();
    Ok(match cx.has_several_namespaces {
        true => all,
        // There is no other namespace than this one.
        false if all.iter().all(|expression| expression.holds(&own)) => Match::new(),
        false => match_nothing(),
    })
}

/// That pods are in the namespace of those that are read.
fn own_namespace(cx: &Context) -> Match {
    vec![Expression { key: NAMESPACE.to_owned(), values: vec![cx.namespace.clone()], ..Expression::default() }]
}

/// What no pod matches: a selector that is not there.
fn match_nothing() -> Match {
    let has = |operator| Expression { key: "service".to_owned(), operator, values: Vec::new() };
    vec![has(Operator::Exists), has(Operator::DoesNotExist)]
}

fn weight(node: &Node) -> Result<u8, ReadError> {
    match node.value {
        Value::Unsigned(weight @ 1..=100) => Ok(weight as u8),
        _ => Err(misfit(node, "a weight from 1 to 100")),
    }
}

/// What a pod says of being bound to a node that is gone.
pub(super) enum Unreachable {
    Unsaid,
    For(Duration),
    Always,
}

/// What lets a pod be placed on nodes in spite of their taints, and how long it tolerates a node that is gone.
pub(super) fn tolerations(spec: &Node) -> Result<(Vec<Toleration>, Unreachable), ReadError> {
    let seconds = |node: &Node| Ok::<_, ReadError>(Duration::from_secs(whole(node, u32::MAX)?.into()));
    let gone = ["not-ready", "unreachable"].map(|what| Taint {
        key: format!("node.kubernetes.io/{what}"),
        effect: TaintEffect::NoExecute,
        ..Taint::default()
    });
    let (mut kept, mut unreachable) = (Vec::new(), Unreachable::Unsaid);
    for (toleration, time) in
        objects(spec, "tolerations", |it| Ok((toleration(it)?, read(it, "tolerationSeconds", seconds)?)))?
    {
        let is_of_gone = gone.iter().any(|taint| taint.key == toleration.key);
        if toleration.tolerates(&gone[1]) {
            unreachable = match (unreachable, time) {
                (Unreachable::For(known), Some(time)) => Unreachable::For(known.min(time)),
                (_, Some(time)) => Unreachable::For(time),
                (Unreachable::Unsaid, None) => Unreachable::Always,
                (known, None) => known,
            };
        }
        if time.is_none() || !is_of_gone {
            kept.push(toleration);
        }
    }
    Ok((kept, unreachable))
}

fn toleration(node: &Node) -> Result<Toleration, ReadError> {
    let operators = [("Equal", TolerationOperator::Equal), ("Exists", TolerationOperator::Exists)];
    let toleration = Toleration {
        key: read(node, "key", text)?.unwrap_or_default(),
        operator: read(node, "operator", |it| one_of(it, &operators))?.unwrap_or_default(),
        value: read(node, "value", text)?.unwrap_or_default(),
        effect: match field(node, "effect").map(text).transpose()?.as_deref() {
            Some("") | None => None,
            Some(_) => read(node, "effect", |it| one_of(it, &EFFECTS))?,
        },
    };
    match (toleration.operator, toleration.key.is_empty(), toleration.value.is_empty()) {
        (TolerationOperator::Equal, true, _) => {
            Err(ReadError::at(node.mark, "a toleration without a key tolerates everything: its operator is Exists"))
        }
        (TolerationOperator::Exists, _, false) => {
            Err(ReadError::at(node.mark, "with the operator Exists any value will do: expected none").within("value"))
        }
        _ => Ok(toleration),
    }
}

pub fn taint(node: &Node) -> Result<Taint, ReadError> {
    Ok(Taint {
        key: need(node, "key", text)?,
        value: read(node, "value", text)?.unwrap_or_default(),
        effect: need(node, "effect", |it| one_of(it, &EFFECTS))?,
    })
}

pub(super) fn spread(node: &Node, cx: &Context) -> Result<Spread, ReadError> {
    let mut labels = read(node, "labelSelector", selector)?.unwrap_or_else(match_nothing);
    // A selector that asks for nothing counts no pods, which is upstream's rule.
    if cx.has_several_namespaces && !labels.is_empty() {
        labels.extend(own_namespace(cx));
    }
    let unsatisfied = [("DoNotSchedule", Unsatisfied::DoNotSchedule), ("ScheduleAnyway", Unsatisfied::ScheduleAnyway)];
    let positive = |it: &Node| match whole(it, u16::MAX.into())? {
        0 => Err(misfit(it, "a whole number from 1 up")),
        number => Ok(number as u16),
    };
    Ok(Spread {
        max_skew: need(node, "maxSkew", positive)?,
        topology: need(node, "topologyKey", text)?,
        labels: Some(labels),
        unsatisfied: need(node, "whenUnsatisfiable", |it| one_of(it, &unsatisfied))?,
        min_domains: read(node, "minDomains", positive)?,
        match_label_keys: objects(node, "matchLabelKeys", text)?,
        node_affinity_policy: read(node, "nodeAffinityPolicy", |it| {
            one_of(it, &[("Honor", NodeAffinityPolicy::Honor), ("Ignore", NodeAffinityPolicy::Ignore)])
        })?
        .unwrap_or_default(),
        node_taints_policy: read(node, "nodeTaintsPolicy", |it| {
            one_of(it, &[("Honor", NodeTaintsPolicy::Honor), ("Ignore", NodeTaintsPolicy::Ignore)])
        })?
        .unwrap_or_default(),
        optional: false,
    })
}
