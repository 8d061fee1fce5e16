//! Node affinity: the filters `NodeName` and `NodeAffinity`, and the score `NodeAffinity`.
//!
//! **Filter**: the node has the name and labels that the pod requires, and matches at least one
//! required term. **Score**: the total weight of the preferred terms that the node matches, both
//! the pod's and those added by the scheduler profile.

use super::ValidationError;
use super::funnel::Reason;
use super::label::{Labels, Selector};
use super::node::Node;
use super::pod::{PodTemplate, Weighted, check_weight};

/// The only node field that a term can select on.
const NAME_FIELD: &str = "metadata.name";

/// A node selector term: requirements on a node's labels and fields. An empty term matches no node.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct NodeTerm {
    /// Requirements on the node's labels.
    pub labels: Selector,
    /// Requirements on the node's fields. The only field is `metadata.name`.
    pub fields: Selector,
}

impl NodeTerm {
    /// Returns whether `node` matches this term.
    pub fn matches(&self, node: &Node) -> bool {
        let fields = || Labels::from([(NAME_FIELD.to_owned(), node.name.clone())]);
        (!self.labels.is_empty() || !self.fields.is_empty())
            && self.labels.matches(&node.labels)
            && (self.fields.is_empty() || self.fields.matches(&fields()))
    }
}

/// The nodes that a pod needs or prefers.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct NodeAffinity {
    /// Terms of which a node must match at least one. `None` allows every node, and an empty list
    /// allows none.
    pub required: Option<Vec<NodeTerm>>,
    /// Terms that raise the score of the nodes that match them.
    pub preferred: Vec<Weighted<NodeTerm>>,
}

impl NodeAffinity {
    pub(super) fn check(&self) -> Result<(), ValidationError> {
        let mut preferred = self.preferred.iter().enumerate();
        preferred.try_for_each(|(index, Weighted { weight, .. })| {
            check_weight(*weight)
                .map_err(|invalid| invalid.with_parent(&format!("preferred[{index}]")))
        })
    }
}

/// Returns whether `node` satisfies the pod's node name, node selector and required node affinity.
pub(super) fn admits(pod: &PodTemplate, node: &Node) -> bool {
    pod.node_name.as_ref().is_none_or(|name| *name == node.name) && matches_required(pod, node)
}

/// Returns whether `node` satisfies the pod's node selector and required node affinity. Topology
/// spread uses this check, which ignores `node_name`.
pub(super) fn matches_required(pod: &PodTemplate, node: &Node) -> bool {
    let selected = pod.node_selector.iter().all(|(key, value)| node.labels.get(key) == Some(value));
    let terms = pod.node_affinity.required.as_ref();
    selected && terms.is_none_or(|terms| terms.iter().any(|term| term.matches(node)))
}

/// Returns a rejection reason for the first entry of the pod's node selector that `node` does not
/// match.
pub(super) fn node_selector_rejection(pod: &PodTemplate, node: &Node) -> Option<Reason> {
    let (key, value) =
        pod.node_selector.iter().find(|(key, value)| node.labels.get(*key) != Some(value))?;
    Some(Reason::OtherLabel {
        key: key.clone(),
        wanted: value.clone(),
        found: node.labels.get(key).cloned(),
    })
}

/// Returns whether the pod has required node affinity and `node` matches none of its terms.
pub(super) fn fails_required_terms(pod: &PodTemplate, node: &Node) -> bool {
    let terms = pod.node_affinity.required.as_ref();
    terms.is_some_and(|terms| !terms.iter().any(|term| term.matches(node)))
}

/// Returns the total weight of the preferred terms, from `pod` and from `added`, that `node`
/// matches.
pub(super) fn raw_score(pod: &PodTemplate, added: &[Weighted<NodeTerm>], node: &Node) -> i64 {
    let terms = pod.node_affinity.preferred.iter().chain(added);
    terms
        .filter(|preferred| preferred.term.matches(node))
        .map(|preferred| i64::from(preferred.weight))
        .sum()
}
