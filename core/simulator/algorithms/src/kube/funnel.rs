//! The explanation of a scheduling decision, as plain data. For each node it holds either the
//! rejection reasons, with the numbers that were compared, or each plugin's score. It also names
//! the winner and the tie-breaking rule.

use super::cluster::{NodeId, TemplateId};
use super::profile::{Filter, Plugin, Tie};
use super::taint::Effect;
use serde::Serialize;
use std::fmt;
use switchyard_base::order::Sort as _;

/// The result of filtering a node for a pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub enum Status {
    /// The node accepts the pod.
    Fits,
    /// The node rejects the pod, but might accept it after other pods are preempted.
    Unschedulable,
    /// The node rejects the pod, whichever pods are evicted.
    UnschedulableAndUnresolvable,
}

impl Status {
    /// Returns the name that the upstream Kubernetes tests use for this status.
    pub fn name(self) -> &'static str {
        match self {
            Self::Fits => "fits",
            Self::Unschedulable => "Unschedulable",
            Self::UnschedulableAndUnresolvable => "UnschedulableAndUnresolvable",
        }
    }
}

/// The reason why a node was rejected, with the values that were compared.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub enum Reason {
    /// The node takes no new pods, and the pod does not tolerate that.
    Unschedulable,
    /// The pod names another node.
    OtherNode {
        /// The node name that the pod requires.
        wanted: String,
    },
    /// The pod does not tolerate a taint.
    Untolerated {
        /// The taint's key.
        key: String,
        /// The taint's value.
        value: String,
        /// The taint's effect.
        effect: Effect,
    },
    /// A node label does not match the pod's node selector.
    OtherLabel {
        /// The label's key.
        key: String,
        /// The value that the pod wants.
        wanted: String,
        /// The value that the node has.
        found: Option<String>,
    },
    /// No required term of node affinity is met.
    NoTermMet,
    /// The node has reached its pod limit.
    TooManyPods {
        /// Number of pods on the node.
        pods: u32,
        /// The node's pod limit.
        max: u32,
    },
    /// The node has less of a resource free than the pod requests.
    Insufficient {
        /// The resource's name.
        resource: String,
        /// The amount that the pod requests.
        asked: i64,
        /// The amount that is free on the node.
        free: i64,
        /// The node's total allocatable amount.
        allocatable: i64,
    },
    /// The node is in no domain of a topology that the pod needs.
    NoTopology {
        /// The topology label that the node lacks.
        key: String,
    },
    /// The node's topology domain would exceed the emptiest domain by more than `max_skew` pods.
    Skew {
        /// The topology key.
        key: String,
        /// The node's domain.
        domain: String,
        /// Number of matching pods in the node's domain.
        count: i64,
        /// The incoming pod's contribution: 1 if it matches the selector itself, otherwise 0.
        #[serde(rename = "own")]
        incoming: i64,
        /// Number of matching pods in the emptiest domain, or 0 if there are fewer than
        /// `min_domains` domains.
        #[serde(rename = "least")]
        minimum: i64,
        /// The largest allowed difference from the emptiest domain.
        max_skew: u32,
    },
    /// The node's domain has no pod that satisfies the incoming pod's required affinity.
    NotMet {
        /// The topology key.
        key: String,
        /// The node's domain.
        domain: String,
    },
    /// The node's domain has a pod that the incoming pod's anti-affinity excludes.
    Refused {
        /// The topology key.
        key: String,
        /// The node's domain.
        domain: String,
    },
    /// The node's domain has a pod whose anti-affinity excludes the incoming pod.
    RefusedByOthers {
        /// The topology key.
        key: String,
        /// The node's domain.
        domain: String,
    },
}

impl fmt::Display for Reason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unschedulable => write!(f, "takes no new pods"),
            Self::OtherNode { wanted } => write!(f, "the pod names {wanted}"),
            Self::Untolerated { key, value, .. } => write!(f, "untolerated taint {key}={value}"),
            Self::OtherLabel { key, wanted, found: None } => {
                write!(f, "no label {key}, wanted {wanted}")
            }
            Self::OtherLabel { key, wanted, found: Some(found) } => {
                write!(f, "{key} is {found}, wanted {wanted}")
            }
            Self::NoTermMet => write!(f, "meets no required term of node affinity"),
            Self::TooManyPods { pods, max } => write!(f, "{pods} pods of {max}"),
            Self::Insufficient { resource, asked: requested, free, .. } => {
                write!(f, "insufficient {resource}: {requested} asked, {free} free")
            }
            Self::NoTopology { key } => write!(f, "no label {key}"),
            Self::Skew {
                domain,
                count,
                incoming: self_match,
                minimum: min_count,
                max_skew,
                ..
            } => {
                write!(
                    f,
                    "{count} + {self_match} pods in {domain}, {min_count} elsewhere: a skew above {max_skew}"
                )
            }
            Self::NotMet { key, domain } => {
                write!(f, "no pod matches its affinity in {key} {domain}")
            }
            Self::Refused { key, domain } => {
                write!(f, "a pod matches its anti-affinity in {key} {domain}")
            }
            Self::RefusedByOthers { key, domain } => {
                write!(f, "a pod in {key} {domain} has an anti-affinity against it")
            }
        }
    }
}

/// One reason why a node was ruled out.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Rejection {
    /// The filter that rejected the node.
    pub filter: Filter,
    /// Whether preempting other pods might help.
    pub status: Status,
    /// The reason, with the values that were compared.
    pub reason: Reason,
}

impl Rejection {
    pub(super) fn new(filter: Filter, reason: Reason) -> Self {
        let status = match &reason {
            Reason::Insufficient { asked: requested, allocatable, .. }
                if requested > allocatable =>
            {
                Status::UnschedulableAndUnresolvable
            }
            Reason::TooManyPods { .. }
            | Reason::Insufficient { .. }
            | Reason::Skew { .. }
            | Reason::Refused { .. }
            | Reason::RefusedByOthers { .. } => Status::Unschedulable,
            _ => Status::UnschedulableAndUnresolvable,
        };
        Self { filter, status, reason }
    }
}

/// The score that one plugin gave a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PluginScore {
    /// The plugin.
    pub plugin: Plugin,
    /// The score before normalisation across nodes.
    pub raw: i64,
    /// The normalised score, from 0 to 100.
    pub normalized: i64,
    /// The plugin's weight.
    pub weight: i64,
    /// The product of `normalized` and `weight`, which is added to the node's total.
    pub weighted: i64,
}

/// The outcome of a scheduling decision for one node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "FunnelOutcome"))]
pub enum Outcome {
    /// The node was rejected for these reasons, in filter order. The first filter determines the
    /// status.
    Rejected(Vec<Rejection>),
    /// The node passed the filters and was scored.
    Scored {
        /// The score from each plugin that was not skipped.
        plugins: Vec<PluginScore>,
        /// The sum of the weighted scores.
        total: i64,
    },
    /// The node was not examined, because enough feasible nodes had already been found.
    NotLookedAt,
}

/// A node and its outcome in one scheduling decision.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct NodeVerdict {
    /// The node's ID.
    pub node: NodeId,
    /// The node's name.
    pub name: String,
    /// Whether the node was rejected, scored or skipped.
    pub outcome: Outcome,
}

impl NodeVerdict {
    /// Returns the node's total score, if it was scored.
    pub fn total(&self) -> Option<i64> {
        match &self.outcome {
            Outcome::Scored { total, .. } => Some(*total),
            Outcome::Rejected(_) | Outcome::NotLookedAt => None,
        }
    }

    /// Returns the status from the first filter that rejected the node, or [`Status::Fits`] if none
    /// did.
    pub fn status(&self) -> Status {
        match &self.outcome {
            Outcome::Rejected(rejections) => first_filter_status(rejections),
            Outcome::Scored { .. } | Outcome::NotLookedAt => Status::Fits,
        }
    }
}

/// Returns the most severe status from the first filter in `rejections`, or `Status::Fits` if the
/// list is empty.
pub(super) fn first_filter_status(rejections: &[Rejection]) -> Status {
    let first = rejections.first().map(|first| first.filter);
    let from_first_filter = rejections.iter().filter(|rejection| Some(rejection.filter) == first);
    from_first_filter.map(|rejection| rejection.status).max().unwrap_or(Status::Fits)
}

/// The explanation of one scheduling decision: how each node was filtered and scored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Funnel {
    /// The template of the pod being scheduled.
    pub template: TemplateId,
    /// Every node that existed at the time, in ID order.
    pub nodes: Vec<NodeVerdict>,
    /// The node that was chosen; `None` when the pod has to wait.
    pub winner: Option<NodeId>,
    /// The winner's score.
    pub score: i64,
    /// Number of nodes with the winning score.
    pub ties: u32,
    /// The tie-breaking rule.
    pub tie: Tie,
}

impl Funnel {
    /// Returns a one-line reason why the pod is pending, in the style of Kubernetes:
    /// `0/3 nodes are available: 2 NodeResourcesFit, 1 TaintToleration`. Returns `None` if the pod
    /// was placed.
    pub fn pending_reason(&self) -> Option<String> {
        if self.winner.is_some() {
            return None;
        }
        let mut counts: Vec<(Filter, usize)> = Vec::new();
        for verdict in &self.nodes {
            if let Outcome::Rejected(reasons) = &verdict.outcome
                && let Some(first) = reasons.first()
            {
                match counts.iter_mut().find(|(filter, _)| *filter == first.filter) {
                    Some((_, count)) => *count += 1,
                    None => counts.push((first.filter, 1)),
                }
            }
        }
        counts.order_by(Ord::cmp);
        let counts: Vec<String> =
            counts.iter().map(|(filter, count)| format!("{count} {filter:?}")).collect();
        let nodes = self.nodes.len();
        Some(if counts.is_empty() {
            "there are no nodes".to_owned()
        } else {
            format!("0/{nodes} nodes are available: {}", counts.join(", "))
        })
    }
}
