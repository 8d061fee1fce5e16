//! Node-local scores: the part of a node's score that depends on no other node.

use super::allocation::{BalanceScorer, FastScores, FitScorer};
use super::attempt::Attempt;
use super::cluster::{Cluster, NodeCapacity, NodeId, NodeStatus, Template};
use super::fit;
use super::image::ImageScorer;
use super::profile::{Plugin, Profile};
use super::top_nodes::TopNodes;

/// Below every score: the node may not take the pod.
const INFEASIBLE: i64 = i64::MIN;

/// The plugins that look at nothing but the node, with what they count for.
pub(super) struct NodeLocalPlugins<'a> {
    cluster: &'a Cluster,
    template: &'a Template,
    fit: (i64, FitScorer<'a>),
    /// `None` when it says nothing.
    balanced: Option<(i64, BalanceScorer)>,
    /// `None` when it gives 0 to every node.
    images: Option<(i64, ImageScorer<'a>)>,
    /// The first two where they are what they mostly are.
    fast: Option<FastScores>,
}

impl<'a> NodeLocalPlugins<'a> {
    pub(super) fn new(cluster: &'a Cluster, template: &'a Template, profile: &'a Profile) -> Self {
        let weight = |plugin| profile.weight(plugin);
        let fit = FitScorer::new(cluster, template, &profile.strategy, &profile.fit_resources);
        let fit = (weight(Plugin::NodeResourcesFit), fit);
        let balanced = BalanceScorer::new(cluster, template, &profile.balanced_resources);
        let balanced = balanced.map(|balanced| (weight(Plugin::NodeResourcesBalancedAllocation), balanced));
        let images = ImageScorer::new(cluster, template).map(|images| (weight(Plugin::ImageLocality), images));
        let both = balanced.as_ref();
        let fast = both.and_then(|(weight, balanced)| FastScores::new((fit.0, &fit.1), (*weight, balanced)));
        Self { cluster, template, fit, balanced, images, fast }
    }

    /// Their weighted sum.
    #[inline]
    pub(super) fn score(&self, node: NodeId, room: &NodeCapacity) -> i64 {
        let even = self.fast.as_ref().and_then(|even| even.score(room));
        let images = self.images.as_ref().map_or(0, |(weight, images)| weight * images.score(node));
        even.unwrap_or_else(|| self.resource_score(node, room)) + images
    }

    fn resource_score(&self, node: NodeId, room: &NodeCapacity) -> i64 {
        let (weight, allocated) = &self.fit;
        let mut sum = weight * allocated.score(self.cluster, node, room);
        if let Some((weight, balanced)) = &self.balanced {
            sum += weight * balanced.score(self.cluster, node, room);
        }
        sum
    }

    /// The weighted sum; `None` when the node has no room.
    pub(super) fn score_if_fits(&self, node: NodeId) -> Option<i32> {
        let room = self.cluster.capacity_of(node);
        let share = |resource| self.cluster.usage(resource, node);
        fit::fits(&self.template.demand, room, share).then(|| self.score(node, room) as i32)
    }

    /// Offers every node that may take the pod with its score.
    ///
    /// Most pods ask for CPU and memory and mind nothing else, and most nodes have both and are in no way special: for
    /// those this is a loop of its own, a few comparisons and the arithmetic.
    pub(super) fn offer_all(&self, attempt: &Attempt, leaders: &mut TopNodes) {
        let cluster = self.cluster;
        let demand = &self.template.demand;
        let plain = attempt.needs_only_capacity() && demand.other_requests.is_empty() && self.images.is_none();
        let even = self.fast.filter(|_| plain);
        // What is not asked for is never lacking.
        let [cpu, memory] = demand.requested.map(|asked| if asked == 0 { i64::MIN } else { asked });
        for (node, mark, room) in cluster.node_rows(0..cluster.node_id_count()) {
            let quick = even.filter(|_| mark == NodeStatus::Plain).and_then(|even| {
                if cpu > room.cpu.free() || memory > room.memory.free() || room.pods >= room.pods_max {
                    return Some(INFEASIBLE);
                }
                even.score(room)
            });
            let score = quick.unwrap_or_else(|| if attempt.admits(node) { self.score(node, room) } else { INFEASIBLE });
            if score >= leaders.score {
                leaders.offer(node, score);
            }
        }
    }
}
