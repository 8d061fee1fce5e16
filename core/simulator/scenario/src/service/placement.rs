//! Placement constraints and preferences of containers: taints, tolerations, node and pod affinity,
//! and topology spread. They have the same meaning as in the kube-scheduler.

use super::{is_default, is_one, one_u16};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt;

/// The key of the label that holds a node's name. Every node has this label.
pub const HOSTNAME: &str = switchyard_algorithms::kube::HOSTNAME_LABEL;
/// The key of the label that holds a node's region. Every node in a named region has this label.
pub const REGION: &str = "topology.kubernetes.io/region";

/// Taint: a mark on a node that repels containers without a matching toleration.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Taint {
    /// Taint key.
    pub key: String,
    /// Taint value. Default: empty.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub value: String,
    /// Effect on containers that do not tolerate the taint. Default `no_schedule`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub effect: TaintEffect,
}

/// Effect of a taint on containers that do not tolerate it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum TaintEffect {
    /// Containers without a toleration are not scheduled on the node.
    #[default]
    NoSchedule,
    /// Containers without a toleration prefer other nodes.
    PreferNoSchedule,
    /// Containers without a toleration are not scheduled on the node. Taints do not change during a
    /// run, so no container is evicted by one.
    NoExecute,
}

/// Toleration: allows containers on nodes with a matching taint.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Toleration {
    /// Taint key to match; an empty key with the operator `exists` matches every taint. Default:
    /// empty.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub key: String,
    /// Operator that compares the taint's value. Default `equal`.
    #[serde(skip_serializing_if = "is_default")]
    pub operator: TolerationOperator,
    /// Taint value to match, for the operator `equal`. Default: empty.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub value: String,
    /// Taint effect to match. Default: every effect.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub effect: Option<TaintEffect>,
}

/// Operator of a toleration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum TolerationOperator {
    /// Matches a taint with the same value.
    #[default]
    Equal,
    /// Matches a taint with any value.
    Exists,
}

/// A label selector: a list of requirements that must all hold.
pub type Match = Vec<Expression>;

/// Label selector requirement: a condition on one label. All requirements in a list must hold.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Expression {
    /// Label key.
    pub key: String,
    /// Operator that compares the label with `values`. Default `in`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub operator: Operator,
    /// Values to compare with: at least 1 for `in` and `not_in`, and exactly 1 quoted integer for
    /// `gt` and `lt`. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub values: Vec<String>,
}

/// Operator of a label selector requirement.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Operator {
    /// The label has one of the values.
    #[default]
    In,
    /// The label has none of the values, or is absent.
    NotIn,
    /// The label is present.
    Exists,
    /// The label is absent.
    DoesNotExist,
    /// The label is an integer greater than the value; for node labels only.
    Gt,
    /// The label is an integer less than the value; for node labels only.
    Lt,
}

/// Affinity rules: the nodes and neighbours that containers need, prefer or avoid.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Affinity {
    /// Node affinity: the nodes to run on, by their labels. Default: none.
    #[serde(skip_serializing_if = "is_default")]
    pub node: NodeAffinity,
    /// Pod affinity: the containers to run near. Default: none.
    #[serde(skip_serializing_if = "is_default")]
    pub pod: PodAffinity,
    /// Pod anti-affinity: the containers to stay away from. Default: none.
    #[serde(skip_serializing_if = "is_default")]
    pub anti: PodAffinity,
}

/// Node affinity: required and preferred node labels.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct NodeAffinity {
    /// Required terms: the node must match at least 1 term, and each term is a list of requirements
    /// that must all hold. Default: any node.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub required: Vec<Match>,
    /// Preferred terms: nodes that match them score higher. Default: none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub preferred: Vec<NodePreference>,
}

/// Preferred term of a node affinity.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct NodePreference {
    /// Weight of the term in a node's score, from 1 to 100.
    pub weight: u8,
    /// Label selector for nodes: requirements that must all hold.
    pub labels: Match,
}

/// Pod affinity or anti-affinity: required and preferred terms about other containers.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct PodAffinity {
    /// Required terms, which must all hold. Default: none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub required: Vec<PodTerm>,
    /// Preferred terms: nodes on which they hold score higher. Default: none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub preferred: Vec<PodPreference>,
}

/// Required term of a pod affinity or anti-affinity: the containers with certain labels in the same
/// topology domain.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct PodTerm {
    /// Label selector for the other containers: requirements that must all hold.
    pub labels: Match,
    /// Topology key: nodes with the same value of this label form one domain. Default
    /// `kubernetes.io/hostname`.
    #[serde(default = "hostname", skip_serializing_if = "is_hostname")]
    pub topology: String,
    /// Label keys whose values must equal those of the container being placed; keys that it lacks
    /// are ignored. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub match_label_keys: Vec<String>,
    /// Label keys whose values must differ from those of the container being placed. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub mismatch_label_keys: Vec<String>,
}

/// Preferred term of a pod affinity or anti-affinity.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct PodPreference {
    /// Weight of the term in a node's score, from 1 to 100.
    pub weight: u8,
    /// Label selector for the other containers: requirements that must all hold.
    pub labels: Match,
    /// Topology key: nodes with the same value of this label form one domain. Default
    /// `kubernetes.io/hostname`.
    #[serde(default = "hostname", skip_serializing_if = "is_hostname")]
    pub topology: String,
    /// Label keys whose values must equal those of the container being placed; keys that it lacks
    /// are ignored. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub match_label_keys: Vec<String>,
    /// Label keys whose values must differ from those of the container being placed. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub mismatch_label_keys: Vec<String>,
}

/// Topology spread constraint: spreads containers evenly over domains such as nodes or zones.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Spread {
    /// Maximum skew: the number of containers by which a domain may exceed the emptiest one.
    /// Default 1.
    #[serde(default = "one_u16", skip_serializing_if = "is_one")]
    pub max_skew: u16,
    /// Topology key: nodes with the same value of this label form one domain. Default
    /// `kubernetes.io/hostname`.
    #[serde(default = "hostname", skip_serializing_if = "is_hostname")]
    pub topology: String,
    /// Label selector for the containers that are counted. Default: those of the same service.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub labels: Option<Match>,
    /// Action when the constraint cannot be satisfied. Default `do_not_schedule`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub unsatisfied: Unsatisfied,
    /// Minimum number of domains; with fewer, the emptiest domain counts as having 0 containers.
    /// Default 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub min_domains: Option<u16>,
    /// Label keys whose values must equal those of the container being placed; keys that it lacks
    /// are ignored. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub match_label_keys: Vec<String>,
    /// Node affinity policy: whether nodes that fail the container's node selector or affinity
    /// count for the skew. Default `honor`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub node_affinity_policy: NodeAffinityPolicy,
    /// Node taints policy: whether nodes with taints that the container does not tolerate count for
    /// the skew. Default `ignore`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub node_taints_policy: NodeTaintsPolicy,
    /// Whether nodes without the topology label are scored by the other constraints instead of
    /// ranking last; for `schedule_anyway` only. Default false.
    #[serde(default, skip_serializing_if = "is_default")]
    pub optional: bool,
}

/// Action when a spread constraint cannot be satisfied.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Unsatisfied {
    /// The container stays pending.
    #[default]
    DoNotSchedule,
    /// The container is scheduled, preferring the nodes that minimise the skew.
    ScheduleAnyway,
}

/// Node affinity policy of a spread constraint.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum NodeAffinityPolicy {
    /// Only nodes that match the container's node selector and affinity count.
    #[default]
    Honor,
    /// Nodes count regardless of the container's node selector and affinity.
    Ignore,
}

/// Node taints policy of a spread constraint.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum NodeTaintsPolicy {
    /// Nodes with taints that the container does not tolerate are left out.
    Honor,
    /// Nodes count regardless of their taints.
    #[default]
    Ignore,
}

impl fmt::Display for Taint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.value.is_empty() {
            f.write_str(&self.key)
        } else {
            write!(f, "{}={}", self.key, self.value)
        }
    }
}

impl Toleration {
    /// Returns whether this toleration matches `taint`.
    pub fn tolerates(&self, taint: &Taint) -> bool {
        self.effect.is_none_or(|effect| effect == taint.effect)
            && (self.key.is_empty() || self.key == taint.key)
            && match self.operator {
                TolerationOperator::Exists => true,
                TolerationOperator::Equal => self.value == taint.value,
            }
    }
}

impl Expression {
    /// Returns whether `labels` satisfies this requirement.
    pub fn holds(&self, labels: &BTreeMap<String, String>) -> bool {
        let value = labels.get(&self.key);
        let is_listed = |value: &String| self.values.contains(value);
        let compare = |predicate: fn(i64, i64) -> bool| {
            let numbers =
                value.and_then(|value| value.parse().ok()).zip(self.values.first()?.parse().ok());
            numbers.map(|(actual, bound)| predicate(actual, bound))
        };
        match self.operator {
            Operator::In => value.is_some_and(is_listed),
            Operator::NotIn => !value.is_some_and(is_listed),
            Operator::Exists => value.is_some(),
            Operator::DoesNotExist => value.is_none(),
            Operator::Gt => compare(|actual, bound| actual > bound).unwrap_or(false),
            Operator::Lt => compare(|actual, bound| actual < bound).unwrap_or(false),
        }
    }
}

impl Default for Spread {
    fn default() -> Self {
        Self {
            max_skew: 1,
            topology: hostname(),
            labels: None,
            unsatisfied: Unsatisfied::default(),
            min_domains: None,
            match_label_keys: Vec::new(),
            node_affinity_policy: NodeAffinityPolicy::default(),
            node_taints_policy: NodeTaintsPolicy::default(),
            optional: false,
        }
    }
}

impl Default for PodPreference {
    fn default() -> Self {
        let PodTerm { labels, topology, match_label_keys, mismatch_label_keys } =
            PodTerm::default();
        Self { weight: 1, labels, topology, match_label_keys, mismatch_label_keys }
    }
}

impl Default for PodTerm {
    fn default() -> Self {
        let match_label_keys = Vec::new();
        let mismatch_label_keys = Vec::new();
        Self { labels: Match::new(), topology: hostname(), match_label_keys, mismatch_label_keys }
    }
}

fn hostname() -> String {
    HOSTNAME.to_owned()
}

fn is_hostname(topology: &str) -> bool {
    topology == HOSTNAME
}
