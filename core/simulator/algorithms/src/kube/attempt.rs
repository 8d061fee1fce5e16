//! A scheduling attempt for one pod: the feasible nodes, and each plugin's scores for them.

use super::allocation::{BalanceScorer, FitScorer};
use super::cluster::{
    BoundPod, Cluster, NodeCapacity, NodeId, NodeStatus, PreparedTemplate, TemplateId,
};
use super::funnel::{PluginScore, Reason, Rejection};
use super::image::ImageScorer;
use super::interpod::{self, PodAffinityFilter};
use super::profile::{Filter, Plugin, Profile};
use super::spread::{self, SpreadFilter};
use super::{SCORE_MAX, affinity, fit, taint};

/// The filters for one pod.
#[derive(Clone)]
pub(super) struct Attempt<'a> {
    cluster: &'a Cluster,
    template: &'a PreparedTemplate,
    spread: Option<SpreadFilter<'a>>,
    pod_affinity: Option<PodAffinityFilter<'a>>,
}

impl<'a> Attempt<'a> {
    pub(super) fn new(cluster: &'a Cluster, template: TemplateId) -> Self {
        let template = cluster.template(template);
        let spread = SpreadFilter::new(cluster, template);
        let pod_affinity = PodAffinityFilter::new(cluster, template);
        Self { cluster, template, spread, pod_affinity }
    }

    /// Returns whether `node` passes all filters.
    pub(super) fn admits(&self, node: NodeId) -> bool {
        self.admits_row(node, self.cluster.status(node), self.cluster.capacity_of(node))
    }

    #[inline]
    /// Does the work of [`Self::admits`], given the node's row in the cluster's table: its status
    /// and capacity.
    fn admits_row(&self, node: NodeId, status: NodeStatus, capacity: &NodeCapacity) -> bool {
        let usage = |resource| self.cluster.usage(resource, node);
        row_passes_node_filters(self.cluster, self.template, node, status)
            && fit::fits(&self.template.demand, capacity, usage)
            && self.passes_inter_pod_filters(node)
    }

    /// Returns whether `node` passes the filters that depend on other pods: topology spread and
    /// inter-pod affinity.
    #[inline]
    pub(super) fn passes_inter_pod_filters(&self, node: NodeId) -> bool {
        self.spread.as_ref().is_none_or(|spread| spread.admits(node))
            && self.pod_affinity.as_ref().is_none_or(|pod_affinity| pod_affinity.admits(node))
    }

    /// Returns whether only a node's free resources and `NodeStatus` can rule it out for this pod.
    pub(super) fn needs_only_capacity(&self) -> bool {
        self.spread.is_none() && self.pod_affinity.is_none() && !self.template.selects_nodes
    }

    /// Calls `visit` with each feasible node, starting at index `start` and wrapping around, until
    /// the profile's sampling has found enough. Returns the number of node IDs examined, including
    /// those of removed nodes.
    #[inline]
    pub(super) fn for_each_feasible(
        &self,
        profile: &Profile,
        start: usize,
        mut visit: impl FnMut(NodeId, &NodeCapacity),
    ) -> usize {
        let id_count = self.cluster.node_id_count();
        let node_count = self.cluster.node_count();
        let sample_size = profile.sampling.feasible_nodes_to_find(node_count);
        let wanted_count = if sample_size < node_count { sample_size } else { usize::MAX };
        let mut feasible_count = 0;
        let mut examined = 0;
        for range in [start..id_count, 0..start] {
            for (node, status, capacity) in self.cluster.node_rows(range) {
                if feasible_count == wanted_count {
                    return examined;
                }
                examined += 1;
                if self.admits_row(node, status, capacity) {
                    feasible_count += 1;
                    visit(node, capacity);
                }
            }
        }
        examined
    }

    /// Returns every reason why `node`, which must exist, rejects the pod, in filter order.
    pub(super) fn rejections(&self, node: NodeId) -> Vec<Rejection> {
        let pod = &*self.template.pod;
        let spec = self.cluster.existing_node(node);
        let mut rejections = Vec::new();
        let mut reject = |filter, reason: Option<Reason>| {
            rejections.extend(reason.map(|reason| Rejection::new(filter, reason)));
        };

        let is_cordoned = spec.unschedulable && self.template.avoids_unschedulable;
        reject(Filter::NodeUnschedulable, is_cordoned.then_some(Reason::Unschedulable));
        let required_name = pod.node_name.as_ref().filter(|name| **name != spec.name);
        reject(
            Filter::NodeName,
            required_name.map(|name| Reason::OtherNode { wanted: name.clone() }),
        );

        reject(Filter::TaintToleration, taint::first_untolerated(pod, spec).map(Reason::from));
        reject(Filter::NodeAffinity, affinity::node_selector_rejection(pod, spec));
        reject(
            Filter::NodeAffinity,
            affinity::fails_required_terms(pod, spec).then_some(Reason::NoTermMet),
        );

        for reason in fit::shortages(self.cluster, &self.template.demand, node) {
            reject(Filter::NodeResourcesFit, Some(reason));
        }

        reject(
            Filter::PodTopologySpread,
            self.spread.as_ref().and_then(|spread| spread.rejection(node)),
        );
        reject(
            Filter::InterPodAffinity,
            self.pod_affinity.as_ref().and_then(|pod_affinity| pod_affinity.rejection(node)),
        );
        rejections
    }

    /// Returns a key such that nodes with equal keys have equal [`Self::rejections`]. Returns
    /// `None` if the rejections may be specific to `node`, for example by quoting its free
    /// resources. `taint_class` is equal for nodes with the same taints and cordon.
    #[inline]
    pub(super) fn rejection_key(&self, node: NodeId, taint_class: u32) -> Option<impl Ord + use<>> {
        let cluster = self.cluster;
        let template = self.template;
        let can_group = !template.selects_nodes
            && fit::fits(&template.demand, cluster.capacity_of(node), |resource| {
                cluster.usage(resource, node)
            })
            && self.pod_affinity.as_ref().is_none_or(|pod_affinity| pod_affinity.admits(node));
        can_group.then(|| {
            (taint_class, self.spread.as_ref().and_then(|spread| spread.first_violation(node)))
        })
    }

    /// Adds (`sign` is 1) or removes (`sign` is -1) a bound pod in the filters that depend on other
    /// pods.
    pub(super) fn adjust_pod_counts(&mut self, bound: &BoundPod, sign: i64) {
        if let Some(spread) = &mut self.spread {
            spread.adjust_pod_counts(self.cluster, bound, sign);
        }
        if let Some(pod_affinity) = &mut self.pod_affinity {
            pod_affinity.adjust_pod_counts(bound, sign);
        }
    }
}

/// Returns whether `node` exists and its name, labels, taints and cordon allow pods of `template`.
pub(super) fn passes_node_filters(
    cluster: &Cluster,
    template: &PreparedTemplate,
    node: NodeId,
) -> bool {
    row_passes_node_filters(cluster, template, node, cluster.status(node))
}

#[inline]
fn row_passes_node_filters(
    cluster: &Cluster,
    template: &PreparedTemplate,
    node: NodeId,
    status: NodeStatus,
) -> bool {
    match status {
        NodeStatus::Removed => false,
        NodeStatus::Unrestricted if !template.selects_nodes => true,
        NodeStatus::Unschedulable if template.avoids_unschedulable => false,
        NodeStatus::Unrestricted | NodeStatus::Tainted | NodeStatus::Unschedulable => {
            cluster.existing_node(node).is_eligible_for(&template.pod)
        }
    }
}

/// The kind of result that a score plugin has for the feasible nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum RawScores {
    /// No result; the plugin adds 0 to every node.
    Skipped,
    /// One raw score that all nodes share.
    Same(i64),
    /// A separate raw score for each node, written to the caller's buffer.
    PerNode,
}

/// The scores for one pod.
pub(super) struct Scorer<'a> {
    pub(super) cluster: &'a Cluster,
    pub(super) template: &'a PreparedTemplate,
    pub(super) profile: &'a Profile,
}

impl Scorer<'_> {
    /// Adds to `totals` the weighted scores that the plugins which are not node-local (their scores
    /// depend on other nodes) give `nodes`. Returns the weighted sum of the `RawScores::Same`
    /// results, which apply to every node and are left out of `totals`. `column` is a scratch
    /// buffer for one plugin's scores.
    pub(super) fn add_relative_scores(
        &self,
        nodes: &[NodeId],
        totals: &mut [i64],
        column: &mut Vec<i64>,
    ) -> i64 {
        let mut score_of_every_node = 0;
        for (plugin, weight) in
            self.profile.weights.iter().filter(|(plugin, _)| !plugin.is_node_local())
        {
            column.clear();
            match self.raw_scores(*plugin, nodes, column) {
                RawScores::Skipped => {}
                RawScores::Same(raw) => {
                    score_of_every_node += weight * normalize_score(*plugin, raw, raw)
                }
                RawScores::PerNode => {
                    normalize(*plugin, column);
                    for (total, score) in totals.iter_mut().zip(&*column) {
                        *total += weight * score;
                    }
                }
            }
        }
        score_of_every_node
    }

    /// Returns whether a plugin that is not node-local could score some feasible nodes differently
    /// from others.
    pub(super) fn has_relative_scores(&self) -> bool {
        self.cluster.has_soft_taints()
            || self.has_preferred_node_affinity()
            || !self.template.pod.spread.is_empty()
            || interpod::affects_template(self.cluster, self.template, self.profile)
    }

    /// Returns, for each of `nodes` in order, the scores of all plugins that apply.
    pub(super) fn explain(&self, nodes: &[NodeId]) -> Vec<Vec<PluginScore>> {
        let mut scores = vec![Vec::new(); nodes.len()];
        for (plugin, weight) in &self.profile.weights {
            let Some(column) = self.plugin_scores(*plugin, *weight, nodes) else { continue };
            for (scores, score) in scores.iter_mut().zip(column) {
                scores.push(score);
            }
        }
        scores
    }

    /// Returns the score that `plugin` gives each of `nodes` in order, or `None` if the plugin is
    /// skipped.
    pub(super) fn plugin_scores(
        &self,
        plugin: Plugin,
        weight: i64,
        nodes: &[NodeId],
    ) -> Option<Vec<PluginScore>> {
        let mut column = Vec::new();
        match self.raw_scores(plugin, nodes, &mut column) {
            RawScores::Skipped => return None,
            RawScores::Same(raw) => column.resize(nodes.len(), raw),
            RawScores::PerNode => {}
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
        let to_outcome =
            |has_scores| if has_scores { RawScores::PerNode } else { RawScores::Skipped };

        match plugin {
            Plugin::TaintToleration if !cluster.has_soft_taints() => return RawScores::Same(0),
            Plugin::TaintToleration => {
                column.extend(
                    nodes.iter().map(|node| taint::raw_score(pod, cluster.existing_node(*node))),
                );
            }
            Plugin::NodeAffinity if !self.has_preferred_node_affinity() => {
                return RawScores::Skipped;
            }
            Plugin::NodeAffinity => {
                column.extend(nodes.iter().map(|node| self.node_affinity_score(*node)))
            }
            Plugin::PodTopologySpread => {
                return to_outcome(spread::raw_scores(cluster, template, nodes, column));
            }
            Plugin::InterPodAffinity => {
                return to_outcome(interpod::raw_scores(
                    cluster,
                    template,
                    self.profile,
                    nodes,
                    column,
                ));
            }
            Plugin::NodeResourcesFit => {
                let Profile { strategy, fit_resources, .. } = self.profile;
                let fit = FitScorer::new(cluster, template, strategy, fit_resources);
                column.extend(
                    nodes.iter().map(|node| fit.score(cluster, *node, cluster.capacity_of(*node))),
                );
            }
            Plugin::NodeResourcesBalancedAllocation => {
                let balanced =
                    BalanceScorer::new(cluster, template, &self.profile.balanced_resources);
                let Some(balanced) = balanced else { return RawScores::Skipped };
                column.extend(
                    nodes
                        .iter()
                        .map(|node| balanced.score(cluster, *node, cluster.capacity_of(*node))),
                );
            }
            Plugin::ImageLocality => {
                let Some(images) = ImageScorer::new(cluster, template) else {
                    return RawScores::Same(0);
                };
                column.extend(nodes.iter().map(|node| images.score(*node)));
            }
        }
        RawScores::PerNode
    }

    pub(super) fn has_preferred_node_affinity(&self) -> bool {
        !self.template.pod.node_affinity.preferred.is_empty()
            || !self.profile.added_affinity.is_empty()
    }

    pub(super) fn node_affinity_score(&self, node: NodeId) -> i64 {
        affinity::raw_score(
            &self.template.pod,
            &self.profile.added_affinity,
            self.cluster.existing_node(node),
        )
    }
}

/// Normalises one plugin's raw scores, relative to each other, to the range 0 to 100.
fn normalize(plugin: Plugin, scores: &mut [i64]) {
    match plugin {
        Plugin::TaintToleration => {
            scale_to_max(scores);
            for score in scores {
                *score = SCORE_MAX - *score;
            }
        }
        Plugin::NodeAffinity => scale_to_max(scores),
        Plugin::PodTopologySpread => spread::normalize(scores),
        Plugin::InterPodAffinity => interpod::normalize(scores),
        Plugin::NodeResourcesFit
        | Plugin::NodeResourcesBalancedAllocation
        | Plugin::ImageLocality => {}
    }
}

/// Returns the normalised value of `raw`, where `max` is the plugin's largest raw score.
pub(super) fn normalize_score(plugin: Plugin, raw: i64, max: i64) -> i64 {
    let mut scores = [raw, max];
    normalize(plugin, &mut scores);
    scores[0]
}

/// Scales `scores` so that the largest becomes 100. If the largest is 0, all stay 0.
fn scale_to_max(scores: &mut [i64]) {
    let max = scores.iter().max().copied().unwrap_or(0);
    if max > 0 {
        for score in scores {
            *score = SCORE_MAX * *score / max;
        }
    }
}
