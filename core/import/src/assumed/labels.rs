//! Default labels of nodes.

use std::collections::BTreeMap;
use switchyard_scenario::REGION;

pub type Labels = BTreeMap<String, String>;

/// The label of a node's zone.
const ZONE: &str = "topology.kubernetes.io/zone";

/// What a kubelet says of its machine: first what it says of most.
const KUBELET_LABELS: [(&str, [&str; 2]); 2] =
    [("kubernetes.io/os", ["linux", "windows"]), ("kubernetes.io/arch", ["amd64", "arm64"])];

/// Older names of labels, which go on being set beside the newer ones.
const LEGACY_LABELS: [(&str, &str); 5] = [
    ("beta.kubernetes.io/os", "kubernetes.io/os"),
    ("beta.kubernetes.io/arch", "kubernetes.io/arch"),
    ("beta.kubernetes.io/instance-type", "node.kubernetes.io/instance-type"),
    ("failure-domain.beta.kubernetes.io/zone", ZONE),
    ("failure-domain.beta.kubernetes.io/region", REGION),
];

/// Adds what a kubelet sets, where nothing else is said, and of labels with two names the one that is missing.
pub fn label_as_kubelet(labels: &mut Labels) {
    let copy = |labels: &mut Labels, from: &str, to: &str| {
        if !labels.contains_key(to)
            && let Some(value) = labels.get(from).cloned()
        {
            labels.insert(to.to_owned(), value);
        }
    };
    LEGACY_LABELS.iter().for_each(|(older, newer)| copy(labels, older, newer));
    for (key, values) in KUBELET_LABELS {
        labels.entry(key.to_owned()).or_insert_with(|| values[0].to_owned());
    }
    LEGACY_LABELS.iter().for_each(|(older, newer)| copy(labels, newer, older));
}

/// The name that a label goes by today.
pub fn canonical_key(key: &str) -> &str {
    LEGACY_LABELS.iter().find(|(older, _)| *older == key).map_or(key, |(_, newer)| newer)
}

/// Whether a kubelet says this of most machines.
pub fn is_default_label(key: &str, value: &str) -> bool {
    KUBELET_LABELS.iter().any(|(known, values)| *known == canonical_key(key) && values[0] == value)
}

/// What a kubelet may say but for these values.
pub fn other_value(key: &str, values: &[String]) -> Option<String> {
    let (_, known) = KUBELET_LABELS.iter().find(|(known, _)| *known == canonical_key(key))?;
    known.iter().find(|value| !values.iter().any(|other| other == *value)).map(|value| (*value).to_owned())
}
