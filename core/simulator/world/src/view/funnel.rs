//! One decision by the kube-scheduler's rules as a funnel: filter, score, weigh, choose.

use serde::Serialize;
use switchyard_algorithms::kube::{Filter, Outcome, Plugin, Tie};
use switchyard_base::ids::{NodeId, Seq};

/// The explanation of why a container or a task was placed on its node, or could not be placed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct FunnelView {
    /// The event that reported the decision.
    pub seq: Seq,
    /// A one-line reason for staying pending, in the kube-scheduler's wording; `None` if the
    /// placement succeeded.
    pub pending: Option<String>,
    /// The number of nodes considered.
    pub looked_at: u32,
    /// The result of each filter, in the order in which the filters run.
    pub stages: Vec<FunnelStage>,
    /// The plugins that scored the remaining nodes, with their weights.
    pub plugins: Vec<(Plugin, i64)>,
    /// The node that was chosen.
    pub chosen: Option<NodeId>,
    /// The total score of the chosen node.
    pub score: i64,
    /// The number of nodes with the winning score.
    pub ties: u32,
    /// The rule that broke the tie among the best nodes.
    pub tie: Tie,
    /// The outcome for each node. Amounts are in thousandths of the scenario's units.
    pub nodes: Vec<FunnelNode>,
}

/// The result of one filter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct FunnelStage {
    /// The filter that ran.
    pub filter: Filter,
    /// The number of nodes that this filter was the first to rule out.
    pub out: u32,
    /// The number of nodes that remained after this filter.
    pub left: u32,
}

/// The outcome of a placement decision for one node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct FunnelNode {
    /// The ID of the node.
    pub node: NodeId,
    /// Every reason why the node was ruled out, or its score from each plugin.
    pub outcome: Outcome,
}
