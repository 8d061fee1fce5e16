//! Solves Kubernetes scheduling cases, given as JSON, about pod affinity and topology spread.

use super::{SchedulerHarness, read, term_excluding_nodes, to_problem};
use crate::Problem;
use crate::answer::Answer;
use crate::json_input::JsonInput;
use switchyard_algorithms::kube::{
    Filter, Node, NodeAffinity, NodePolicy, Plugin, PodTemplate, Profile, SpreadConstraint,
    WhenUnsatisfiable,
};

/// Computes each node's score or filter status from `pod_labels`, `pod_terms`, `existing` (pods
/// with labels and terms), `nodes` (with labels) and `hard_pod_affinity_weight`.
pub(crate) fn interpod_affinity(case: &JsonInput) -> Result<Answer, Problem> {
    let plugin = case.field("plugin", "a text")?;
    let is_score = match plugin.as_text()? {
        "InterPodAffinity score" => true,
        "InterPodAffinity filter" => false,
        _ => {
            return Err(plugin.mismatch(r#""InterPodAffinity score" or "InterPodAffinity filter""#));
        }
    };
    let hard_weight = if is_score { case.integer("hard_pod_affinity_weight", 0, 100)? } else { 1 };

    let mut harness = SchedulerHarness::new(
        case,
        Profile { hard_pod_affinity_weight: hard_weight as i32, ..Profile::default() },
    )?;
    for (name, labels) in read::namespaces(case)? {
        harness.scheduler.set_namespace(name, Some(labels));
    }
    add_nodes(&mut harness, &case.field("nodes", "an object of nodes with their labels")?)?;
    for input in case.list("existing")? {
        let terms = input
            .optional_field("terms")?
            .map(|terms| read::pod_affinity_terms(&terms))
            .transpose()?
            .unwrap_or_default();
        harness.bind(&input, pod(read::namespace(&input)?, read::labels_field(&input)?, terms))?;
    }

    let labels = read::labels(&case.field("pod_labels", "an object of labels")?)?;
    let terms = read::pod_affinity_terms(&case.field("pod_terms", "a list")?)?;
    let pod = harness.add_template(pod(read::namespace(case)?, labels, terms))?;
    Ok(if is_score {
        harness.scores(pod, Plugin::InterPodAffinity, &harness.all_nodes())
    } else {
        harness.statuses(pod, Filter::InterPodAffinity)
    })
}

fn pod(
    namespace: String,
    labels: switchyard_algorithms::kube::Labels,
    terms: read::PodAffinityTerms,
) -> PodTemplate {
    let read::PodAffinityTerms {
        affinity,
        anti_affinity,
        preferred_affinity,
        preferred_anti_affinity,
    } = terms;
    let base =
        PodTemplate { affinity, anti_affinity, preferred_affinity, ..PodTemplate::default() };
    PodTemplate { namespace, labels, preferred_anti_affinity, ..base }
}

/// Evaluates topology spread `constraints`, given the existing `pods`. The score plugin scores
/// `candidate_nodes` and also reads `other_nodes`. The filter plugin checks each of `nodes` and
/// also needs `pod_labels` and `nodes_excluded_by_affinity`.
pub(crate) fn topology_spread(case: &JsonInput) -> Result<Answer, Problem> {
    let plugin = case.field("plugin", "a text")?;
    let is_score = match plugin.as_text()? {
        "PodTopologySpread score" => true,
        "PodTopologySpread filter" => false,
        _ => {
            return Err(
                plugin.mismatch(r#""PodTopologySpread score" or "PodTopologySpread filter""#)
            );
        }
    };

    let mut harness = SchedulerHarness::new(case, Profile::default())?;
    let nodes = if is_score { "candidate_nodes" } else { "nodes" };
    add_nodes(&mut harness, &case.field(nodes, "an object of nodes with their labels")?)?;
    let candidates = harness.all_nodes();
    if is_score {
        add_nodes(
            &mut harness,
            &case.field("other_nodes", "an object of nodes with their labels")?,
        )?;
    }
    for input in case.list("pods")? {
        let namespace = read::namespace(&input)?;
        let labels = read::labels_field(&input)?;
        harness.bind(&input, PodTemplate { namespace, labels, ..PodTemplate::default() })?;
    }

    let (labels, excluded) = if is_score {
        (case.optional_field("pod_labels")?, case.optional_field("nodes_excluded_by_affinity")?)
    } else {
        (
            Some(case.field("pod_labels", "an object of labels")?),
            Some(case.field("nodes_excluded_by_affinity", "a list of names")?),
        )
    };
    let excluded = excluded.map_or_else(|| Ok(Vec::new()), |input| read::texts(&input))?;
    let required = if excluded.is_empty() {
        None
    } else {
        Some(vec![term_excluding_nodes(excluded).map_err(|invalid| to_problem(case, &invalid))?])
    };

    let when_unsatisfiable =
        if is_score { WhenUnsatisfiable::ScheduleAnyway } else { WhenUnsatisfiable::DoNotSchedule };
    let constraints = case.list("constraints")?;
    let pod = harness.add_template(PodTemplate {
        namespace: read::namespace(case)?,
        labels: labels.map(|labels| read::labels(&labels)).transpose()?.unwrap_or_default(),
        node_affinity: NodeAffinity { required, ..NodeAffinity::default() },
        spread: constraints
            .iter()
            .map(|input| constraint(input, when_unsatisfiable))
            .collect::<Result<_, _>>()?,
        ..PodTemplate::default()
    })?;

    Ok(if is_score {
        harness.scores(pod, Plugin::PodTopologySpread, &candidates)
    } else {
        harness.statuses(pod, Filter::PodTopologySpread)
    })
}

/// Reads a constraint: `max_skew`, `topology`, `selector`, `min_domains`, and node policies with
/// the values used in manifests.
fn constraint(
    input: &JsonInput,
    when_unsatisfiable: WhenUnsatisfiable,
) -> Result<SpreadConstraint, Problem> {
    let policies = [("Honor", NodePolicy::Honor), ("Ignore", NodePolicy::Ignore)];
    let policy = |key, default| {
        input
            .optional_field(key)?
            .map_or(Ok(default), |policy: JsonInput| read::choice(&policy, &policies))
    };
    let min_domains = input
        .optional_field("min_domains")?
        .map(|domains| domains.as_integer(1, i64::from(u32::MAX)))
        .transpose()?;

    Ok(SpreadConstraint {
        max_skew: input.integer("max_skew", 1, i64::from(u32::MAX))? as u32,
        topology_key: read::topology_key(input)?,
        when_unsatisfiable,
        selector: input
            .optional_field("selector")?
            .map(|selector| read::selector(&selector))
            .transpose()?,
        min_domains: min_domains.map(|domains| domains as u32),
        node_affinity_policy: policy("node_affinity_policy", NodePolicy::Honor)?,
        node_taints_policy: policy("node_taints_policy", NodePolicy::Ignore)?,
        match_label_keys: input
            .optional_field("match_label_keys")?
            .map_or_else(|| Ok(Vec::new()), |keys| read::texts(&keys))?,
        optional: false,
    })
}

/// Adds the nodes from an object that maps node names to labels.
fn add_nodes(harness: &mut SchedulerHarness, nodes: &JsonInput) -> Result<(), Problem> {
    for (name, labels) in nodes.fields()? {
        harness
            .add_node(&labels, Node { name, labels: read::labels(&labels)?, ..Node::default() })?;
    }
    Ok(())
}
