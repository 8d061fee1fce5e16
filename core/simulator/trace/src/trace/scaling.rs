//! The events of autoscaling and rebalancing.

use serde::Serialize;
use switchyard_base::ids::{NodeId, ServiceId, TaskId};

/// An event about the size of the cluster or the placement of its data. `pool` is an index into the
/// scenario's node pools.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "event", rename_all = "snake_case")]
#[allow(missing_docs)]
#[cfg_attr(feature = "schema", schemars(rename = "Adjustment"))]
pub enum ScalingEvent {
    /// A horizontal autoscaler changes the number of containers, or begins to hold a recommendation
    /// back. `load` is the metric in percent of its target.
    ReplicasDecided {
        service: ServiceId,
        from: u16,
        to: u16,
        recommended: u32,
        load: u32,
        basis: ScaleBasis,
        limit: Option<ScaleLimit>,
    },
    /// New nodes are requested for `pending` containers and tasks that fit nowhere or, if `pending`
    /// is 0, to keep the pool's minimum size.
    NodesOrdered { pool: u8, nodes: u16, pending: u32 },
    /// One cheaper node is requested to replace `replaces` others.
    ReplacementOrdered { pool: u8, replaces: u16 },
    /// A node of a pool is drained, and then removed.
    NodeRetiring { node: NodeId, reason: RetirementReason },
    /// The node is kept because draining it took too long.
    NodeKept { node: NodeId },
    /// The set of nodes that should hold data changed, and `copies` shard copies must be made.
    RebalancePlanned { nodes: u16, copies: u32 },
    /// A shard is being copied.
    ShardCopying { shard: u32, from: NodeId, to: NodeId },
    /// The source or destination of a shard copy failed, so the copy starts again.
    ShardCopyAborted { shard: u32, from: NodeId, to: NodeId },
    /// The shard map now lists `to` as a holder of the shard, replacing `from` or a lost replica.
    ShardMoved { shard: u32, from: Option<NodeId>, to: NodeId },
    /// The last replicas of `shards` shards were lost with a node.
    ShardsLost { node: NodeId, shards: u32 },
    /// A read came to a node that does not have its shard, and goes back to the dispatcher.
    ReadMisdirected { task: TaskId, shard: u32 },
}

/// The source of an autoscaler's recommendation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs)]
pub enum ScaleBasis {
    // The measured load.
    Metric,
    // The predicted load.
    Forecast,
    // A timetable in the scenario.
    Schedule,
}

/// A limit that keeps an autoscaler from following a recommendation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum ScaleLimit {
    /// An earlier recommendation within the stabilisation window.
    Window,
    /// The scaling policy's maximum change per period.
    Policy,
    /// The autoscaler's `min` or `max` number of replicas.
    Bounds,
}

/// The reason why a node is removed from its pool.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", schemars(rename = "Retirement"))]
pub enum RetirementReason {
    /// The node's workload fits on other nodes.
    Unneeded,
    /// A cheaper node has joined.
    Replaced,
    /// The provider is reclaiming the spot node.
    SpotNotice,
}
