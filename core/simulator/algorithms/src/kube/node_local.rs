//! Node-local scores: the part of a node's score that depends on no other node.

use super::allocation::{BalanceScorer, FastScores, FitScorer};
use super::attempt::Attempt;
use super::cluster::{Cluster, NodeCapacity, NodeId, NodeStatus, PreparedTemplate};
use super::fit;
use super::image::ImageScorer;
use super::profile::{Plugin, Profile};
use super::top_nodes::TopNodes;

/// A value below every real score, which marks a node that rejects the pod.
const INFEASIBLE: i64 = i64::MIN;

/// The score plugins that depend only on the individual node, each with its weight.
pub(super) struct NodeLocalPlugins<'a> {
    cluster: &'a Cluster,
    /// The specification of the pod to place.
    template: &'a PreparedTemplate,
    /// The scorer of the `NodeResourcesFit` plugin.
    fit: (i64, FitScorer<'a>),
    /// The balanced allocation scorer, or `None` if the plugin is skipped.
    balanced: Option<(i64, BalanceScorer)>,
    /// The image locality scorer, or `None` if it would give every node 0.
    images: Option<(i64, ImageScorer<'a>)>,
    /// A fast path that replaces `fit` and `balanced` in the common configuration.
    fast: Option<FastScores>,
}

impl<'a> NodeLocalPlugins<'a> {
    pub(super) fn new(
        cluster: &'a Cluster,
        template: &'a PreparedTemplate,
        profile: &'a Profile,
    ) -> Self {
        let weight = |plugin| profile.weight(plugin);
        let fit = FitScorer::new(cluster, template, &profile.strategy, &profile.fit_resources);
        let fit = (weight(Plugin::NodeResourcesFit), fit);
        let balanced = BalanceScorer::new(cluster, template, &profile.balanced_resources);
        let balanced =
            balanced.map(|balanced| (weight(Plugin::NodeResourcesBalancedAllocation), balanced));
        let images = ImageScorer::new(cluster, template)
            .map(|images| (weight(Plugin::ImageLocality), images));
        let weighted_balance = balanced.as_ref();
        let fast = weighted_balance
            .and_then(|(weight, balanced)| FastScores::new((fit.0, &fit.1), (*weight, balanced)));
        Self { cluster, template, fit, balanced, images, fast }
    }

    /// Returns the weighted sum of the node-local scores of `node`.
    #[inline]
    pub(super) fn score(&self, node: NodeId, capacity: &NodeCapacity) -> i64 {
        let fast = self.fast.as_ref().and_then(|fast| fast.score(capacity));
        let images = self.images.as_ref().map_or(0, |(weight, images)| weight * images.score(node));
        fast.unwrap_or_else(|| self.resource_score(node, capacity)) + images
    }

    fn resource_score(&self, node: NodeId, capacity: &NodeCapacity) -> i64 {
        let (weight, fit) = &self.fit;
        let mut sum = weight * fit.score(self.cluster, node, capacity);
        if let Some((weight, balanced)) = &self.balanced {
            sum += weight * balanced.score(self.cluster, node, capacity);
        }
        sum
    }

    /// Returns the weighted sum of the node-local scores, or `None` if `node` lacks the resources
    /// for the pod.
    pub(super) fn score_if_fits(&self, node: NodeId) -> Option<i32> {
        let capacity = self.cluster.capacity_of(node);
        let usage = |resource| self.cluster.usage(resource, node);
        fit::fits(&self.template.demand, capacity, usage).then(|| self.score(node, capacity) as i32)
    }

    /// Scores every node that passes the filters of this scheduling `attempt`, and keeps the
    /// highest-scoring ones in `top_nodes`.
    ///
    /// Most pods request only CPU and memory and have no other constraints, and most nodes have
    /// both and are neither tainted nor cordoned. That case takes a fast path with only a few
    /// comparisons and the score arithmetic.
    pub(super) fn collect_top_nodes(&self, attempt: &Attempt, top_nodes: &mut TopNodes) {
        let cluster = self.cluster;
        let demand = &self.template.demand;
        let is_simple_pod = attempt.needs_only_capacity()
            && demand.other_requests.is_empty()
            && self.images.is_none();
        let fast = if is_simple_pod { self.fast } else { None };
        // A resource that is not requested must pass even if the free amount is negative.
        let [cpu, memory] =
            demand.requested.map(|requested| if requested == 0 { i64::MIN } else { requested });

        for (node, status, capacity) in cluster.node_rows(0..cluster.node_id_count()) {
            let fast_score = match fast {
                Some(fast) if status == NodeStatus::Unrestricted => {
                    let is_full = cpu > capacity.cpu.free()
                        || memory > capacity.memory.free()
                        || capacity.pods >= capacity.pods_max;
                    if is_full { Some(INFEASIBLE) } else { fast.score(capacity) }
                }
                _ => None,
            };
            let score = fast_score.unwrap_or_else(|| {
                if attempt.admits(node) { self.score(node, capacity) } else { INFEASIBLE }
            });
            if score >= top_nodes.score {
                top_nodes.insert_if_top(node, score);
            }
        }
    }
}
