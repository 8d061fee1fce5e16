//! A scheduling attempt for one pod: the feasible nodes, and each plugin's scores for them.

use super::allocation::{BalanceScorer, FitScorer};
use super::cluster::{Bound, Cluster, NodeCapacity, NodeId, NodeStatus, Template, TemplateId};
use super::funnel::{PluginScore, Reason, Rejection};
use super::image::ImageScorer;
use super::interpod::{self, PodFilter};
use super::profile::{Filter, Plugin, Profile};
use super::spread::{self, SpreadFilter};
use super::{SCORE_MAX, affinity, fit, taint};

/// The filters for one pod.
#[derive(Clone)]
pub(super) struct Attempt<'a> {
    cluster: &'a Cluster,
    template: &'a Template,
    spread: Option<SpreadFilter<'a>>,
    pods: Option<PodFilter<'a>>,
}

impl<'a> Attempt<'a> {
    pub(super) fn new(cluster: &'a Cluster, template: TemplateId) -> Self {
        let template = cluster.template(template);
        let spread = SpreadFilter::new(cluster, template);
        let pods = PodFilter::new(cluster, template);
        Self { cluster, template, spread, pods }
    }

    /// True when the node may take the pod.
    pub(super) fn admits(&self, node: NodeId) -> bool {
        self.admits_row(node, self.cluster.status(node), self.cluster.capacity_of(node))
    }

    #[inline]
    fn admits_row(&self, node: NodeId, mark: NodeStatus, room: &NodeCapacity) -> bool {
        let share = |resource| self.cluster.usage(resource, node);
        is_eligible_row(self.cluster, self.template, node, mark)
            && fit::fits(&self.template.demand, room, share)
            && self.passes_pod_filters(node)
    }

    /// The filters that depend on other pods.
    #[inline]
    pub(super) fn passes_pod_filters(&self, node: NodeId) -> bool {
        self.spread.as_ref().is_none_or(|spread| spread.admits(node))
            && self.pods.as_ref().is_none_or(|pods| pods.admits(node))
    }

    /// True when only room and marks of nodes can keep the pod away.
    pub(super) fn needs_only_capacity(&self) -> bool {
        self.spread.is_none() && self.pods.is_none() && !self.template.selects_nodes
    }

    /// Looks at nodes from `start` on until enough may take the pod, and calls `each` with those; how many were looked at.
    #[inline]
    pub(super) fn for_each_feasible(
        &self,
        profile: &Profile,
        start: usize,
        mut each: impl FnMut(NodeId, &NodeCapacity),
    ) -> usize {
        let all = self.cluster.node_id_count();
        let there = self.cluster.node_count();
        let enough = Some(profile.sampling.enough(there)).filter(|enough| *enough < there).unwrap_or(usize::MAX);
        let mut left = 0;
        let mut looked_at = 0;
        for range in [start..all, 0..start] {
            for (node, mark, room) in self.cluster.node_rows(range) {
                if left == enough {
                    return looked_at;
                }
                looked_at += 1;
                if self.admits_row(node, mark, room) {
                    left += 1;
                    each(node, room);
                }
            }
        }
        looked_at
    }

    /// Everything that keeps the pod away from a node that is there, in the order of the filters.
    pub(super) fn rejections(&self, node: NodeId) -> Vec<Rejection> {
        let pod = &*self.template.pod;
        let known = self.cluster.existing_node(node);
        let mut rejections = Vec::new();
        let mut reject = |filter, reason: Option<Reason>| {
            rejections.extend(reason.map(|reason| Rejection::new(filter, reason)));
        };
        let is_closed = known.unschedulable && self.template.avoids_unschedulable;
        reject(Filter::NodeUnschedulable, is_closed.then_some(Reason::Unschedulable));
        let other = pod.node_name.as_ref().filter(|name| **name != known.name);
        reject(Filter::NodeName, other.map(|name| Reason::OtherNode { wanted: name.clone() }));
        reject(Filter::TaintToleration, taint::untolerated(pod, known).map(Reason::from));
        reject(Filter::NodeAffinity, affinity::missing_label(pod, known));
        reject(Filter::NodeAffinity, affinity::is_unmet(pod, known).then_some(Reason::NoTermMet));
        for reason in fit::shortages(self.cluster, &self.template.demand, node) {
            reject(Filter::NodeResourcesFit, Some(reason));
        }
        reject(Filter::PodTopologySpread, self.spread.as_ref().and_then(|spread| spread.rejection(node)));
        reject(Filter::InterPodAffinity, self.pods.as_ref().and_then(|pods| pods.rejection(node)));
        rejections
    }

    /// What decides the [`Self::rejections`] of a node, if they have nothing of that node alone, such as its free room.
    #[inline]
    pub(super) fn rejection_key(&self, node: NodeId, taint_class: u32) -> Option<impl Ord + use<>> {
        let cluster = self.cluster;
        let template = self.template;
        let is_common = !template.selects_nodes
            && fit::fits(&template.demand, cluster.capacity_of(node), |resource| cluster.usage(resource, node))
            && self.pods.as_ref().is_none_or(|pods| pods.admits(node));
        is_common.then(|| (taint_class, self.spread.as_ref().and_then(|spread| spread.first_broken(node))))
    }

    /// Counts a pod in (1) or out (-1) for the filters that depend on other pods.
    pub(super) fn update(&mut self, bound: &Bound, sign: i64) {
        if let Some(spread) = &mut self.spread {
            spread.update(self.cluster, bound, sign);
        }
        if let Some(pods) = &mut self.pods {
            pods.update(bound, sign);
        }
    }
}

/// True when neither name nor labels nor taints keep the pod away.
pub(super) fn is_eligible(cluster: &Cluster, template: &Template, node: NodeId) -> bool {
    is_eligible_row(cluster, template, node, cluster.status(node))
}

#[inline]
fn is_eligible_row(cluster: &Cluster, template: &Template, node: NodeId, mark: NodeStatus) -> bool {
    match mark {
        NodeStatus::Gone => false,
        NodeStatus::Plain if !template.selects_nodes => true,
        NodeStatus::Unschedulable if template.avoids_unschedulable => false,
        NodeStatus::Plain | NodeStatus::Tainted | NodeStatus::Unschedulable => {
            cluster.existing_node(node).suits(&template.pod)
        }
    }
}

/// What a plugin says of the nodes that are left.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum RawScores {
    /// Nothing: it counts 0 for all.
    Skipped,
    /// The same for all.
    Same(i64),
    /// Something for each.
    Each,
}

/// The scores for one pod.
pub(super) struct Scorer<'a> {
    pub(super) cluster: &'a Cluster,
    pub(super) template: &'a Template,
    pub(super) profile: &'a Profile,
}

impl Scorer<'_> {
    /// Adds to the scores of the nodes that are left what the plugins give them that look at more than the node, but
    /// what they give to all, which is returned. `column` is room to work in.
    pub(super) fn add_relative_scores(&self, nodes: &[NodeId], totals: &mut [i64], column: &mut Vec<i64>) -> i64 {
        let mut same = 0;
        for (plugin, weight) in self.profile.weights.iter().filter(|(plugin, _)| !plugin.is_node_local()) {
            column.clear();
            match self.raw_scores(*plugin, nodes, column) {
                RawScores::Skipped => {}
                RawScores::Same(raw) => same += weight * normalized(*plugin, raw, raw),
                RawScores::Each => {
                    normalize(*plugin, column);
                    totals.iter_mut().zip(&*column).for_each(|(total, score)| *total += weight * score);
                }
            }
        }
        same
    }

    /// False when those plugins give the same to all, whichever nodes are left.
    pub(super) fn has_relative_scores(&self) -> bool {
        self.cluster.has_soft_taints()
            || self.prefers_nodes()
            || !self.template.pod.spread.is_empty()
            || interpod::is_relevant(self.cluster, self.template, self.profile)
    }

    /// What each plugin that says anything gives each node, in their order.
    pub(super) fn explain(&self, nodes: &[NodeId]) -> Vec<Vec<PluginScore>> {
        let mut scores = vec![Vec::new(); nodes.len()];
        for (plugin, weight) in &self.profile.weights {
            let column = self.plugin_scores(*plugin, *weight, nodes).into_iter().flatten();
            scores.iter_mut().zip(column).for_each(|(scores, score)| scores.push(score));
        }
        scores
    }

    /// What one plugin gives each node, in their order; `None` when it says nothing.
    pub(super) fn plugin_scores(&self, plugin: Plugin, weight: i64, nodes: &[NodeId]) -> Option<Vec<PluginScore>> {
        let mut column = Vec::new();
        match self.raw_scores(plugin, nodes, &mut column) {
            RawScores::Skipped => return None,
            RawScores::Same(raw) => column.resize(nodes.len(), raw),
            RawScores::Each => {}
        }
        let raw = column.clone();
        normalize(plugin, &mut column);
        let score = |(raw, normalized)| {
            let weighted = weight * normalized;
            PluginScore { plugin, raw, normalized, weight, weighted }
        };
        Some(raw.into_iter().zip(column).map(score).collect())
    }

    fn raw_scores(&self, plugin: Plugin, nodes: &[NodeId], column: &mut Vec<i64>) -> RawScores {
        let cluster = self.cluster;
        let template = self.template;
        let pod = &*template.pod;
        let any = |is_any| if is_any { RawScores::Each } else { RawScores::Skipped };
        match plugin {
            Plugin::TaintToleration if !cluster.has_soft_taints() => return RawScores::Same(0),
            Plugin::TaintToleration => {
                column.extend(nodes.iter().map(|node| taint::raw_score(pod, cluster.existing_node(*node))));
            }
            Plugin::NodeAffinity if !self.prefers_nodes() => return RawScores::Skipped,
            Plugin::NodeAffinity => column.extend(nodes.iter().map(|node| self.node_affinity_score(*node))),
            Plugin::PodTopologySpread => return any(spread::raw_scores(cluster, template, nodes, column)),
            Plugin::InterPodAffinity => {
                return any(interpod::raw_scores(cluster, template, self.profile, nodes, column));
            }
            Plugin::NodeResourcesFit => {
                let Profile { strategy, fit_resources, .. } = self.profile;
                let allocated = FitScorer::new(cluster, template, strategy, fit_resources);
                column.extend(nodes.iter().map(|node| allocated.score(cluster, *node, cluster.capacity_of(*node))));
            }
            Plugin::NodeResourcesBalancedAllocation => {
                let balanced = BalanceScorer::new(cluster, template, &self.profile.balanced_resources);
                let Some(balanced) = balanced else { return RawScores::Skipped };
                column.extend(nodes.iter().map(|node| balanced.score(cluster, *node, cluster.capacity_of(*node))));
            }
            Plugin::ImageLocality => {
                let Some(images) = ImageScorer::new(cluster, template) else { return RawScores::Same(0) };
                column.extend(nodes.iter().map(|node| images.score(*node)));
            }
        }
        RawScores::Each
    }

    pub(super) fn prefers_nodes(&self) -> bool {
        !self.template.pod.node_affinity.preferred.is_empty() || !self.profile.added_affinity.is_empty()
    }

    pub(super) fn node_affinity_score(&self, node: NodeId) -> i64 {
        affinity::raw_score(&self.template.pod, &self.profile.added_affinity, self.cluster.existing_node(node))
    }
}

/// Sets the raw scores of one plugin in relation to each other: from 0 to 100.
fn normalize(plugin: Plugin, scores: &mut [i64]) {
    match plugin {
        Plugin::TaintToleration => {
            share_of_max(scores);
            scores.iter_mut().for_each(|score| *score = SCORE_MAX - *score);
        }
        Plugin::NodeAffinity => share_of_max(scores),
        Plugin::PodTopologySpread => spread::normalize(scores),
        Plugin::InterPodAffinity => interpod::normalize(scores),
        Plugin::NodeResourcesFit | Plugin::NodeResourcesBalancedAllocation | Plugin::ImageLocality => {}
    }
}

/// The same for one raw score, `most` being the largest.
pub(super) fn normalized(plugin: Plugin, raw: i64, most: i64) -> i64 {
    let mut scores = [raw, most];
    normalize(plugin, &mut scores);
    scores[0]
}

/// 100 for the most; 0 for all when the most is 0.
fn share_of_max(scores: &mut [i64]) {
    let most = scores.iter().max().copied().unwrap_or(0);
    if most > 0 {
        scores.iter_mut().for_each(|score| *score = SCORE_MAX * *score / most);
    }
}
