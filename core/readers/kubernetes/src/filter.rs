//! The scheduler's filters (called gates here), and the explanation of an unschedulable pod, which
//! is based on the nodes that pass the most filters.

use super::node::{self, HOSTNAME_LABEL, UNSCHEDULABLE_TAINT, unqualified_name};
use super::resource::{
    CPU, MEMORY, PORT_PREFIX, VOLUME_PREFIX, format_amount, format_with_resource,
};
use super::sentence::{Phrase, Sentence, format_name_list};
use std::collections::BTreeSet;
use std::rc::Rc;
use switchyard_algorithms::kube::{
    Cluster, Filter, NodeId, Reason, Rejection, Scheduler, TemplateId,
};
use switchyard_base::order::{self, CollectOrdered as _};

/// A scheduler filter. Variants follow the scheduler's order, except that `Volume` is next to the
/// other filters that restrict a pod to particular nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum FilterGate<'a> {
    Cordon,
    Taints,
    Labels,
    Volume,
    Ports,
    /// The node's limit on its number of pods.
    Pods,
    Cpu,
    Memory,
    /// A resource other than CPU and memory, by name.
    Other(&'a str),
    Spread,
    Affinity,
}

impl<'a> FilterGate<'a> {
    pub fn from_rejection(rejection: &'a Rejection) -> Self {
        match &rejection.reason {
            Reason::Unschedulable => Self::Cordon,
            Reason::Untolerated { key, .. } if key == UNSCHEDULABLE_TAINT => Self::Cordon,
            Reason::Untolerated { .. } => Self::Taints,
            Reason::OtherLabel { .. } | Reason::NoTermMet => Self::Labels,
            Reason::OtherNode { .. } => Self::Volume,
            Reason::Refused { key, .. } | Reason::RefusedByOthers { key, .. }
                if key == VOLUME_PREFIX =>
            {
                Self::Volume
            }
            Reason::TooManyPods { .. } => Self::Pods,
            Reason::Insufficient { resource, .. } => Self::from_resource(resource),
            _ if rejection.filter == Filter::PodTopologySpread => Self::Spread,
            _ => Self::Affinity,
        }
    }

    pub fn from_resource(resource: &'a str) -> Self {
        match resource {
            CPU => Self::Cpu,
            MEMORY => Self::Memory,
            _ if resource.starts_with(PORT_PREFIX) => Self::Ports,
            _ if resource.starts_with(VOLUME_PREFIX) => Self::Volume,
            _ => Self::Other(resource),
        }
    }

    pub fn resource(self) -> Option<&'a str> {
        match self {
            Self::Cpu => Some(CPU),
            Self::Memory => Some(MEMORY),
            Self::Other(resource) => Some(resource),
            _ => None,
        }
    }
}

/// A node, with all the reasons why it rejects a pod.
pub(super) struct NodeRejections {
    pub node: NodeId,
    pub rejections: Rc<[Rejection]>,
}

impl NodeRejections {
    /// Returns a verdict for each node in `groups`, sorted by node ID.
    pub fn from_groups(groups: &[RejectionGroup]) -> Vec<Self> {
        let mut verdicts = Vec::new();
        for RejectionGroup { verdict, nodes } in groups {
            verdicts.extend(
                nodes.iter().map(|&node| Self { node, rejections: Rc::clone(&verdict.rejections) }),
            );
        }
        order::sort_by_key(&mut verdicts, |verdict| (0, verdict.node.0));
        verdicts
    }

    /// Returns the first gate that the node fails, with the reason.
    pub fn first_failure(&self) -> Option<(FilterGate<'_>, &Reason)> {
        self.rejections
            .iter()
            .map(|rejection| (FilterGate::from_rejection(rejection), &rejection.reason))
            .min_by_key(|(gate, _)| *gate)
    }

    /// Returns whether the node fails at least one gate, and only gates that satisfy `predicate`.
    pub fn fails_only(&self, predicate: impl Fn(FilterGate) -> bool) -> bool {
        !self.rejections.is_empty()
            && self
                .rejections
                .iter()
                .all(|rejection| predicate(FilterGate::from_rejection(rejection)))
    }
}

/// A group of nodes with identical rejections, which therefore need to be examined only once. A
/// node that lacks a resource forms a group by itself.
pub(super) struct RejectionGroup {
    /// The verdict for the group's first node.
    pub verdict: NodeRejections,
    nodes: Vec<NodeId>,
}

impl RejectionGroup {
    /// Groups all nodes by their rejections of `template`. Groups are ordered by their first node.
    pub fn for_template(scheduler: &Scheduler, template: TemplateId) -> Vec<Self> {
        let groups = scheduler.filter_grouped(template).into_iter();
        groups
            .map(|(nodes, rejections)| Self {
                verdict: NodeRejections { node: nodes[0], rejections: rejections.into() },
                nodes,
            })
            .collect()
    }

    pub fn passes(&self, gate: FilterGate) -> bool {
        self.verdict
            .rejections
            .iter()
            .all(|rejection| FilterGate::from_rejection(rejection) != gate)
    }
}

pub(super) fn node_count<'a>(groups: impl Iterator<Item = &'a RejectionGroup>) -> usize {
    groups.map(|group| group.nodes.len()).sum()
}

/// Returns the free amount of the insufficient resource, or 0 for any other kind of `reason`.
pub(super) fn free_amount(reason: &Reason) -> i64 {
    if let Reason::Insufficient { free, .. } = reason { (*free).max(0) } else { 0 }
}

/// Explains in one sentence why a pod has no node. The sentence is about the last gate that any
/// node reaches. If some nodes pass every gate, the sentence states that the pod fits.
pub(super) fn unschedulable_sentence(cluster: &Cluster, groups: &[RejectionGroup]) -> Sentence {
    let failures: Vec<_> =
        groups.iter().filter_map(|group| Some((group, group.verdict.first_failure()?))).collect();
    let gate = match failures.iter().map(|(_, (gate, _))| *gate).max() {
        Some(gate) if failures.len() == groups.len() => gate,
        _ => {
            let feasible = groups.iter().filter(|group| group.verdict.rejections.is_empty());
            return Phrase::FitsNow.with(&[&node_count(feasible)]);
        }
    };

    let furthest: Vec<(&RejectionGroup, &Reason)> = failures
        .iter()
        .filter(|(_, (failed_gate, _))| *failed_gate == gate)
        .map(|(group, (_, reason))| (*group, *reason))
        .collect();
    let count = node_count(furthest.iter().map(|(group, _)| *group));
    // Rank a node without the topology label last, and the others by their free amount.
    let rank = |reason: &Reason| {
        if matches!(reason, Reason::NoTopology { .. }) { -1 } else { free_amount(reason) }
    };
    let (best, reason) = *furthest
        .iter()
        .rev()
        .max_by_key(|(_, reason)| rank(reason))
        .expect("a node stops at the gate");

    match reason {
        _ if gate == FilterGate::Cordon => Phrase::AllCordoned.with(&[]),
        Reason::Untolerated { .. } | Reason::Unschedulable => {
            let keys = furthest.iter().filter_map(|(_, reason)| {
                if let Reason::Untolerated { key, .. } = reason { Some(key.as_str()) } else { None }
            });
            Phrase::AllTainted.with(&[&join_distinct(keys)])
        }
        Reason::OtherLabel { .. } | Reason::NoTermMet | Reason::OtherNode { .. } => {
            confinement_sentence(groups, gate)
        }
        _ if gate == FilterGate::Volume => confinement_sentence(groups, gate),
        Reason::Insufficient { resource, .. } if gate == FilterGate::Ports => {
            Phrase::PortTaken.with(&[&count, &&resource[PORT_PREFIX.len()..]])
        }
        Reason::TooManyPods { .. } => Phrase::NodesFull.with(&[&count]),
        Reason::Insufficient { resource, asked: requested, .. } => {
            let size = |id: NodeId| node::allocatable(node::get(cluster, id), resource);
            let allowed =
                failures.iter().filter(|(_, (failed_gate, _))| *failed_gate > FilterGate::Volume);
            let largest =
                allowed.clone().map(|(group, _)| size(group.verdict.node)).max().unwrap_or(0);
            if largest < *requested {
                return Phrase::LargerThanNodes.with(&[
                    &format_with_resource(resource, *requested),
                    &format_amount(resource, largest),
                ]);
            }

            let phrase = if allowed.count() == furthest.len() {
                Phrase::NoRoom
            } else {
                Phrase::NoRoomTogether
            };
            phrase.with(&[
                &format_with_resource(resource, *requested),
                &count,
                &format_amount(resource, free_amount(reason)),
                &node::get(cluster, best.verdict.node).name,
            ])
        }
        Reason::NoTopology { key } => Phrase::NoTopology.with(&[&count, key]),
        Reason::Skew { key, max_skew, .. } => {
            skew_sentence(cluster, groups, &furthest, (key, *max_skew))
        }
        // Unmet pod affinity, then the pod's own anti-affinity, then that of other pods.
        Reason::NotMet { key, .. } => Phrase::NoCompanion.with(&[&count, &topology_noun(key)]),
        Reason::Refused { key, .. } => Phrase::AvoidsOthers.with(&[&count, &topology_noun(key)]),
        Reason::RefusedByOthers { key, .. } => {
            Phrase::AvoidedByOthers.with(&[&count, &topology_noun(key)])
        }
    }
}

/// Explains why the label or volume filter leaves no node: either no node matches, or the matching
/// nodes failed an earlier filter.
fn confinement_sentence(groups: &[RejectionGroup], gate: FilterGate) -> Sentence {
    let matching = || groups.iter().filter(|group| group.passes(gate));
    let count = node_count(matching());
    let is_cordoned = |group: &RejectionGroup| {
        group.verdict.first_failure().is_some_and(|(gate, _)| gate == FilterGate::Cordon)
    };
    match gate {
        FilterGate::Volume if count == 0 => Phrase::VolumeUnreachable.with(&[]),
        FilterGate::Volume => Phrase::VolumeConfines.with(&[&count]),
        _ if count == 0 => Phrase::NoNodeMatches.with(&[]),
        _ if matching().all(is_cordoned) => Phrase::MatchesCordoned.with(&[&count]),
        _ => {
            let failures = matching().filter_map(|group| group.verdict.first_failure());
            let keys = failures.filter_map(|(_, reason)| {
                if let Reason::Untolerated { key, .. } = reason { Some(key.as_str()) } else { None }
            });
            Phrase::MatchesTainted.with(&[&count, &join_distinct(keys)])
        }
    }
}

fn skew_sentence(
    cluster: &Cluster,
    groups: &[RejectionGroup],
    furthest: &[(&RejectionGroup, &Reason)],
    (key, max_skew): (&str, u32),
) -> Sentence {
    let within_skew = groups
        .iter()
        .filter(|group| group.passes(FilterGate::Spread) && group.passes(FilterGate::Labels));
    let allowed_domains = join_distinct(
        cluster.domain_values(key, within_skew.flat_map(|group| &group.nodes).copied()),
    );
    let count = node_count(furthest.iter().map(|(group, _)| *group));
    let fails_on_key = |(_, reason): &(&RejectionGroup, &Reason)| matches!(reason, Reason::Skew { key: skew_key, .. } if skew_key == key);
    if key == HOSTNAME_LABEL || allowed_domains.is_empty() || !furthest.iter().all(fails_on_key) {
        return Phrase::Skewed.with(&[&count, &topology_noun(key), &max_skew]);
    }
    Phrase::WrongDomain.with(&[
        &count,
        &topology_noun(key),
        &join_distinct(
            cluster.domain_values(key, furthest.iter().map(|(group, _)| group.verdict.node)),
        ),
        &allowed_domains,
    ])
}

/// Returns the noun for one domain of the topology `key`, such as `node` or `zone`.
pub(super) fn topology_noun(key: &str) -> &str {
    if key == HOSTNAME_LABEL { "node" } else { unqualified_name(key) }
}

pub(super) fn join_distinct<'a>(names: impl Iterator<Item = &'a str>) -> String {
    format_name_list(&names.collect_ordered::<BTreeSet<_>>().into_iter().collect::<Vec<_>>())
}
