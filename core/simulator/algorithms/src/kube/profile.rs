//! Scheduler profiles: the weights of scores, the resources that they cover, and tie-breaking.

use super::affinity::NodeTerm;
use super::allocation::Strategy;
use super::pod::{Weighted, check_weight};
use super::{NodeAffinity, ValidationError};
use serde::Serialize;
use switchyard_text::message;

/// The largest allowed sum of all plugin weights.
const WEIGHTS_MAX: i64 = 1_000_000;

/// A filter plugin, which can reject a node for a pod. The variants are in evaluation order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub enum Filter {
    /// The node takes no new pods.
    NodeUnschedulable,
    /// The pod names another node.
    NodeName,
    /// A taint is not tolerated.
    TaintToleration,
    /// The node's labels do not match the pod's node selector or required node affinity.
    NodeAffinity,
    /// The node has too few free resources.
    NodeResourcesFit,
    /// Pods would be spread too unevenly.
    PodTopologySpread,
    /// A required inter-pod affinity or anti-affinity would be violated.
    InterPodAffinity,
}

/// A score plugin, which ranks the feasible nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub enum Plugin {
    /// A preference for nodes with fewer untolerated `PreferNoSchedule` taints.
    TaintToleration,
    /// A preference for nodes that match more of the pod's preferred node affinity.
    NodeAffinity,
    /// A preference for topology domains with fewer matching pods.
    PodTopologySpread,
    /// A preference for nodes that satisfy preferred inter-pod affinity and anti-affinity.
    InterPodAffinity,
    /// A preference for emptier or fuller nodes, depending on the scoring strategy.
    NodeResourcesFit,
    /// A preference for nodes whose resources would be evenly utilised.
    NodeResourcesBalancedAllocation,
    /// A preference for nodes that already have the pod's images.
    ImageLocality,
}

impl Filter {
    /// All filters, in evaluation order.
    pub const ALL: [Self; 7] = [
        Self::NodeUnschedulable,
        Self::NodeName,
        Self::TaintToleration,
        Self::NodeAffinity,
        Self::NodeResourcesFit,
        Self::PodTopologySpread,
        Self::InterPodAffinity,
    ];
}

impl Plugin {
    /// All score plugins, with their default weights in Kubernetes.
    pub const ALL: [(Self, i64); 7] = [
        (Self::TaintToleration, 3),
        (Self::NodeAffinity, 2),
        (Self::PodTopologySpread, 2),
        (Self::InterPodAffinity, 2),
        (Self::NodeResourcesFit, 1),
        (Self::NodeResourcesBalancedAllocation, 1),
        (Self::ImageLocality, 1),
    ];

    /// Returns whether the plugin scores a node without regard to the pods on other nodes or to
    /// which other nodes are feasible.
    pub(super) fn is_node_local(self) -> bool {
        matches!(
            self,
            Self::NodeResourcesFit | Self::NodeResourcesBalancedAllocation | Self::ImageLocality
        )
    }
}

/// The rule for how many nodes are examined for each pod.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Sampling {
    /// All nodes.
    #[default]
    All,
    /// Sampling as in Kubernetes: the scan stops once this percentage of the nodes, but at least
    /// 100 nodes, are feasible, and the next scan resumes there. 0 selects an adaptive percentage:
    /// 50, minus 1 for every 125 nodes, but at least 5.
    Percentage(u8),
}

impl Sampling {
    /// Returns the number of feasible nodes after which a scan stops, in a cluster of `nodes`
    /// nodes.
    pub fn feasible_nodes_to_find(self, nodes: usize) -> usize {
        const NODES_MIN: usize = 100;
        const BASE_PERCENT: usize = 50;
        const NODES_PER_PERCENT: usize = 125;
        const PERCENT_MIN: usize = 5;
        match self {
            Self::All => nodes,
            Self::Percentage(percent) if nodes < NODES_MIN || percent >= 100 => nodes,
            Self::Percentage(0) => (nodes
                * BASE_PERCENT.saturating_sub(nodes / NODES_PER_PERCENT).max(PERCENT_MIN)
                / 100)
                .max(NODES_MIN),
            Self::Percentage(percent) => (nodes * usize::from(percent) / 100).max(NODES_MIN),
        }
    }
}

/// The rule for breaking a tie between nodes with the highest score.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub enum Tie {
    /// The first of the tied nodes.
    #[default]
    First,
    /// A uniformly random node, chosen with one draw from a seeded stream. Kubernetes gets the same
    /// distribution by reservoir sampling.
    Random {
        /// The seed of the random stream.
        seed: u64,
    },
}

/// The method for finding the best node. Both methods make the same decisions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Search {
    /// A tournament tree of nodes if scores depend only on the individual node and sampling is off,
    /// and otherwise a scan.
    #[default]
    Index,
    /// A scan of the nodes, as far as the profile's sampling requires.
    Scan,
}

/// The configuration of a scheduler.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Profile {
    /// The weight of each score plugin. An unlisted plugin has weight 0.
    pub weights: Vec<(Plugin, i64)>,
    /// The scoring strategy of `NodeResourcesFit`.
    pub strategy: Strategy,
    /// The resources that `NodeResourcesFit` scores, with weights from 1 to 100.
    pub fit_resources: Vec<(String, i64)>,
    /// The resources that `NodeResourcesBalancedAllocation` scores.
    pub balanced_resources: Vec<String>,
    /// The score weight, from 0 to 100, of an existing pod's required affinity term that the
    /// incoming pod matches.
    pub hard_pod_affinity_weight: i32,
    /// Preferred node affinity that is added to every pod.
    pub added_affinity: Vec<Weighted<NodeTerm>>,
    /// The rule for how many nodes are examined.
    pub sampling: Sampling,
    /// The tie-breaking rule.
    pub tie: Tie,
    /// The method for finding the best node.
    pub search: Search,
    /// Number of recent decisions to retain, so that they can be explained.
    pub remembered: usize,
}

impl Default for Profile {
    fn default() -> Self {
        Self {
            weights: Plugin::ALL.to_vec(),
            strategy: Strategy::default(),
            fit_resources: ["cpu", "memory"].map(|resource| (resource.to_owned(), 1)).to_vec(),
            balanced_resources: ["cpu", "memory"].map(str::to_owned).to_vec(),
            hard_pod_affinity_weight: 1,
            added_affinity: Vec::new(),
            sampling: Sampling::default(),
            tie: Tie::default(),
            search: Search::default(),
            remembered: 1_000,
        }
    }
}

impl Profile {
    /// Returns the weight of `plugin`.
    pub fn weight(&self, plugin: Plugin) -> i64 {
        self.weights.iter().filter(|(entry, _)| *entry == plugin).map(|(_, weight)| *weight).sum()
    }

    /// Validates the profile.
    ///
    /// # Errors
    ///
    /// Returns an error if a weight is out of range.
    pub(super) fn check(&self) -> Result<(), ValidationError> {
        let mut sum = 0;
        for (index, (_, weight)) in self.weights.iter().enumerate() {
            sum = weight.saturating_add(sum);
            if *weight < 0 || sum > WEIGHTS_MAX {
                let message = message!(
                    "expected weights from 0 up, together at most {WEIGHTS_MAX}, not {weight}",
                    "权重应不小于 0，总和最多为 {WEIGHTS_MAX}，而不是 {weight}"
                );
                return Err(ValidationError::new(format!("weights[{index}]"), message));
            }
        }

        for (index, (_, weight)) in self.fit_resources.iter().enumerate() {
            if !(1..=100).contains(weight) {
                let message = message!(
                    "expected a whole number from 1 to 100, not {weight}",
                    "应为 1 到 100 的整数，而不是 {weight}"
                );
                return Err(ValidationError::new(format!("fit_resources[{index}]"), message));
            }
        }

        if check_weight(self.hard_pod_affinity_weight).is_err() {
            let message = message!(
                "expected a whole number from 0 to 100, not {}",
                "应为 0 到 100 的整数，而不是 {}",
                self.hard_pod_affinity_weight
            );
            return Err(ValidationError::new("hard_pod_affinity_weight", message));
        }

        let added = NodeAffinity { required: None, preferred: self.added_affinity.clone() };
        added.check().map_err(|invalid| invalid.with_parent("added_affinity"))
    }
}

#[cfg(test)]
mod tests {
    use super::Sampling;

    #[test]
    fn sampled_fraction_shrinks_as_the_cluster_grows() {
        // Published with kube-scheduler's tests.
        for (nodes, percent, expected) in [
            (10, 0, 10),
            (10, 40, 10),
            (1_000, 0, 420),
            (1_000, 40, 400),
            (6_000, 0, 300),
            (6_000, 40, 2_400),
        ] {
            assert_eq!(
                Sampling::Percentage(percent).feasible_nodes_to_find(nodes),
                expected,
                "{nodes} nodes at {percent} %"
            );
        }
        assert_eq!(Sampling::Percentage(100).feasible_nodes_to_find(5_000), 5_000);
        assert_eq!(Sampling::Percentage(1).feasible_nodes_to_find(5_000), 100);
        assert_eq!(Sampling::All.feasible_nodes_to_find(5_000), 5_000);
    }
}
