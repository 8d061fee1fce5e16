//! The scheduler's filters in their order, here called gates, and the sentence about the nodes that pass the most.

use super::node::{self, HOSTNAME, UNSCHEDULABLE, short_key};
use super::resource::{CPU, MEMORY, PORT_PREFIX, VOLUME, amount, format_with_resource};
use super::sentence::{Phrase, Sentence, listed};
use std::collections::BTreeSet;
use std::rc::Rc;
use switchyard_algorithms::kube::{Cluster, Filter, NodeId, Reason, Rejection, Scheduler, TemplateId};
use switchyard_base::order::{self, Gather as _};

/// In the scheduler's order, but that a volume comes with what else confines a pod to some nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Gate<'a> {
    Cordon,
    Taints,
    Labels,
    Volume,
    Ports,
    Pods,
    Cpu,
    Memory,
    Other(&'a str),
    Spread,
    Affinity,
}

impl<'a> Gate<'a> {
    pub fn of(rejection: &'a Rejection) -> Self {
        match &rejection.reason {
            Reason::Unschedulable => Self::Cordon,
            Reason::Untolerated { key, .. } if key == UNSCHEDULABLE => Self::Cordon,
            Reason::Untolerated { .. } => Self::Taints,
            Reason::OtherLabel { .. } | Reason::NoTermMet => Self::Labels,
            Reason::OtherNode { .. } => Self::Volume,
            Reason::Refused { key, .. } | Reason::RefusedByOthers { key, .. } if key == VOLUME => Self::Volume,
            Reason::TooManyPods { .. } => Self::Pods,
            Reason::Insufficient { resource, .. } => Self::of_resource(resource),
            _ if rejection.filter == Filter::PodTopologySpread => Self::Spread,
            _ => Self::Affinity,
        }
    }

    pub fn of_resource(resource: &'a str) -> Self {
        match resource {
            CPU => Self::Cpu,
            MEMORY => Self::Memory,
            _ if resource.starts_with(PORT_PREFIX) => Self::Ports,
            _ if resource.starts_with(VOLUME) => Self::Volume,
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

/// A node, and all that keeps a pod from it.
pub(super) struct Verdict {
    pub node: NodeId,
    pub rejections: Rc<[Rejection]>,
}

impl Verdict {
    /// One for each node of the groups, in the order of the nodes.
    pub fn all(groups: &[Alike]) -> Vec<Self> {
        let mut verdicts = Vec::new();
        for Alike { verdict, nodes } in groups {
            verdicts.extend(nodes.iter().map(|&node| Self { node, rejections: Rc::clone(&verdict.rejections) }));
        }
        order::sort_by_key(&mut verdicts, |verdict| (0, verdict.node.0));
        verdicts
    }

    /// The first gate that the node does not pass.
    pub fn first_failure(&self) -> Option<(Gate<'_>, &Reason)> {
        self.rejections.iter().map(|it| (Gate::of(it), &it.reason)).min_by_key(|(gate, _)| *gate)
    }

    /// True when the node is ruled out, and by such gates alone.
    pub fn fails_only(&self, gates: impl Fn(Gate) -> bool) -> bool {
        !self.rejections.is_empty() && self.rejections.iter().all(|it| gates(Gate::of(it)))
    }
}

/// Nodes that share their rejections, so that a sentence reads those once. A node that lacks a resource is alone.
pub(super) struct Alike {
    /// That of the first node.
    pub verdict: Verdict,
    nodes: Vec<NodeId>,
}

impl Alike {
    /// In the order of their first nodes.
    pub fn all(scheduler: &Scheduler, template: TemplateId) -> Vec<Self> {
        let groups = scheduler.filter_grouped(template).into_iter();
        groups
            .map(|(nodes, rejections)| Self {
                verdict: Verdict { node: nodes[0], rejections: rejections.into() },
                nodes,
            })
            .collect()
    }

    pub fn passes(&self, gate: Gate) -> bool {
        self.verdict.rejections.iter().all(|it| Gate::of(it) != gate)
    }
}

pub(super) fn node_count<'a>(groups: impl Iterator<Item = &'a Alike>) -> usize {
    groups.map(|group| group.nodes.len()).sum()
}

/// What is free of the resource that is lacking.
pub(super) fn free_amount(reason: &Reason) -> i64 {
    if let Reason::Insufficient { free, .. } = reason { (*free).max(0) } else { 0 }
}

/// Why a pod has no node, in one sentence. The last gate that any node reaches decides what is said.
pub(super) fn unschedulable_sentence(cluster: &Cluster, groups: &[Alike]) -> Sentence {
    let stops: Vec<_> = groups.iter().filter_map(|group| Some((group, group.verdict.first_failure()?))).collect();
    let Some(gate) = stops.iter().map(|(_, (gate, _))| *gate).max().filter(|_| stops.len() == groups.len()) else {
        return Phrase::FitsNow.with(&[&node_count(groups.iter().filter(|it| it.verdict.rejections.is_empty()))]);
    };
    let last: Vec<(&Alike, &Reason)> =
        stops.iter().filter(|(_, stop)| stop.0 == gate).map(|(group, stop)| (*group, stop.1)).collect();
    let count = node_count(last.iter().map(|(group, _)| *group));
    let rank = |reason: &Reason| if matches!(reason, Reason::NoTopology { .. }) { -1 } else { free_amount(reason) };
    let (best, reason) = *last.iter().rev().max_by_key(|(_, reason)| rank(reason)).expect("a node stops at the gate");
    match reason {
        _ if gate == Gate::Cordon => Phrase::AllCordoned.with(&[]),
        Reason::Untolerated { .. } | Reason::Unschedulable => {
            let keys = last
                .iter()
                .filter_map(|(_, it)| if let Reason::Untolerated { key, .. } = it { Some(key.as_str()) } else { None });
            Phrase::AllTainted.with(&[&join_distinct(keys)])
        }
        Reason::OtherLabel { .. } | Reason::NoTermMet | Reason::OtherNode { .. } => confinement_sentence(groups, gate),
        _ if gate == Gate::Volume => confinement_sentence(groups, gate),
        Reason::Insufficient { resource, .. } if gate == Gate::Ports => {
            Phrase::PortTaken.with(&[&count, &&resource[PORT_PREFIX.len()..]])
        }
        Reason::TooManyPods { .. } => Phrase::NodesFull.with(&[&count]),
        Reason::Insufficient { resource, asked, .. } => {
            let size = |id: NodeId| node::allocatable(node::get(cluster, id), resource);
            let allowed = stops.iter().filter(|(_, stop)| stop.0 > Gate::Volume);
            let largest = allowed.clone().map(|(group, _)| size(group.verdict.node)).max().unwrap_or(0);
            if largest < *asked {
                return Phrase::LargerThanNodes
                    .with(&[&format_with_resource(resource, *asked), &amount(resource, largest)]);
            }
            let phrase = if allowed.count() == last.len() { Phrase::NoRoom } else { Phrase::NoRoomTogether };
            phrase.with(&[
                &format_with_resource(resource, *asked),
                &count,
                &amount(resource, free_amount(reason)),
                &node::get(cluster, best.verdict.node).name,
            ])
        }
        Reason::NoTopology { key } => Phrase::NoTopology.with(&[&count, key]),
        Reason::Skew { key, max_skew, .. } => skew_sentence(cluster, groups, &last, (key, *max_skew)),
        Reason::NotMet { key, .. } => Phrase::NoCompanion.with(&[&count, &topology_noun(key)]),
        Reason::Refused { key, .. } => Phrase::AvoidsOthers.with(&[&count, &topology_noun(key)]),
        Reason::RefusedByOthers { key, .. } => Phrase::AvoidedByOthers.with(&[&count, &topology_noun(key)]),
    }
}

/// Labels or a volume leave no node: either none matches, or those that match were ruled out before.
fn confinement_sentence(groups: &[Alike], gate: Gate) -> Sentence {
    let matching = || groups.iter().filter(|group| group.passes(gate));
    let count = node_count(matching());
    let is_cordoned = |group: &Alike| group.verdict.first_failure().is_some_and(|(gate, _)| gate == Gate::Cordon);
    match gate {
        Gate::Volume if count == 0 => Phrase::VolumeUnreachable.with(&[]),
        Gate::Volume => Phrase::VolumeConfines.with(&[&count]),
        _ if count == 0 => Phrase::NoNodeMatches.with(&[]),
        _ if matching().all(is_cordoned) => Phrase::MatchesCordoned.with(&[&count]),
        _ => {
            let stops = matching().filter_map(|group| group.verdict.first_failure());
            let keys = stops
                .filter_map(|(_, it)| if let Reason::Untolerated { key, .. } = it { Some(key.as_str()) } else { None });
            Phrase::MatchesTainted.with(&[&count, &join_distinct(keys)])
        }
    }
}

fn skew_sentence(
    cluster: &Cluster,
    groups: &[Alike],
    last: &[(&Alike, &Reason)],
    (key, max_skew): (&str, u32),
) -> Sentence {
    let even = groups.iter().filter(|group| group.passes(Gate::Spread) && group.passes(Gate::Labels));
    let wanted = join_distinct(cluster.domain_values(key, even.flat_map(|group| &group.nodes).copied()));
    let count = node_count(last.iter().map(|(group, _)| *group));
    let by_this = |(_, reason): &(&Alike, &Reason)| matches!(reason, Reason::Skew { key: own, .. } if own == key);
    if key == HOSTNAME || wanted.is_empty() || !last.iter().all(by_this) {
        return Phrase::Skewed.with(&[&count, &topology_noun(key), &max_skew]);
    }
    Phrase::WrongDomain.with(&[
        &count,
        &topology_noun(key),
        &join_distinct(cluster.domain_values(key, last.iter().map(|(group, _)| group.verdict.node))),
        &wanted,
    ])
}

/// What the domains of a topology are called.
pub(super) fn topology_noun(key: &str) -> &str {
    if key == HOSTNAME { "node" } else { short_key(key) }
}

pub(super) fn join_distinct<'a>(names: impl Iterator<Item = &'a str>) -> String {
    listed(&names.gather::<BTreeSet<_>>().into_iter().collect::<Vec<_>>())
}
