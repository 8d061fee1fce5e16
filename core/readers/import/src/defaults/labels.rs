//! Default labels of nodes.

use std::collections::BTreeMap;
use switchyard_scenario::REGION;

pub type Labels = BTreeMap<String, String>;

/// The label of a node's zone.
const ZONE: &str = "topology.kubernetes.io/zone";

/// The labels that a kubelet sets, each with its possible values. The first value is the default.
const KUBELET_LABELS: [(&str, [&str; 2]); 2] =
    [("kubernetes.io/os", ["linux", "windows"]), ("kubernetes.io/arch", ["amd64", "arm64"])];

/// Pairs of a deprecated label key and its replacement. Kubernetes still sets both.
const LEGACY_LABELS: [(&str, &str); 5] = [
    ("beta.kubernetes.io/os", "kubernetes.io/os"),
    ("beta.kubernetes.io/arch", "kubernetes.io/arch"),
    ("beta.kubernetes.io/instance-type", "node.kubernetes.io/instance-type"),
    ("failure-domain.beta.kubernetes.io/zone", ZONE),
    ("failure-domain.beta.kubernetes.io/region", REGION),
];

/// Adds the default kubelet labels that are not set yet. If a label has a deprecated and a current
/// key, also adds the missing one.
pub fn add_kubelet_labels(labels: &mut Labels) {
    let copy = |labels: &mut Labels, from: &str, to: &str| {
        if !labels.contains_key(to)
            && let Some(value) = labels.get(from).cloned()
        {
            labels.insert(to.to_owned(), value);
        }
    };

    for (older, newer) in &LEGACY_LABELS {
        copy(labels, older, newer);
    }
    for (key, [default, _]) in KUBELET_LABELS {
        labels.entry(key.to_owned()).or_insert_with(|| default.to_owned());
    }
    for (older, newer) in &LEGACY_LABELS {
        copy(labels, newer, older);
    }
}

/// Returns the current name of a label key that may be deprecated.
pub fn canonical_key(key: &str) -> &str {
    LEGACY_LABELS.iter().find(|(older, _)| *older == key).map_or(key, |(_, newer)| newer)
}

/// Returns whether `key=value` is one of the default kubelet labels.
pub fn is_default_label(key: &str, value: &str) -> bool {
    KUBELET_LABELS
        .iter()
        .any(|(candidate, [default, _])| *candidate == canonical_key(key) && *default == value)
}

/// Returns a possible value of the kubelet label `key` that is not among `excluded`.
pub fn label_value_not_in(key: &str, excluded: &[String]) -> Option<String> {
    let (_, values) =
        KUBELET_LABELS.iter().find(|(candidate, _)| *candidate == canonical_key(key))?;
    values
        .iter()
        .find(|value| !excluded.iter().any(|other| other == *value))
        .map(|value| (*value).to_owned())
}
