//! The events of autoscaling and rebalancing.

use serde::Serialize;
use switchyard_base::ids::{NodeId, ServiceId, TaskId};

/// An event about the size of the cluster or the place of its data. `pool` is a place among the scenario's pools.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "event", rename_all = "snake_case")]
#[allow(missing_docs)]
pub enum Adjustment {
    /// A horizontal autoscaler changes the number of containers, or begins to hold a recommendation back. `load` is the
    /// metric in percent of its target.
    ReplicasDecided {
        service: ServiceId,
        from: u16,
        to: u16,
        recommended: u32,
        load: u32,
        basis: ScaleBasis,
        limit: Option<ScaleLimit>,
    },
    /// Nodes are ordered for so many containers and tasks that fit nowhere; for none, to keep the pool's minimum.
    NodesOrdered { pool: u8, nodes: u16, pending: u32 },
    /// One node is ordered that costs less than so many others.
    ReplacementOrdered { pool: u8, replaces: u16 },
    /// A node of a pool is drained, and then removed.
    NodeRetiring { node: NodeId, reason: Retirement },
    /// Its drain took too long: it stays.
    NodeKept { node: NodeId },
    /// The nodes that are to hold data have changed; so many copies are to be made.
    RebalancePlanned { nodes: u16, copies: u32 },
    /// A shard is being copied.
    ShardCopying { shard: u32, from: NodeId, to: NodeId },
    /// One end of the copy failed; it is begun anew.
    ShardCopyAborted { shard: u32, from: NodeId, to: NodeId },
    /// The shard map names a new holder, in the place of another or of a copy that was lost.
    ShardMoved { shard: u32, from: Option<NodeId>, to: NodeId },
    /// The last copies of so many shards went with a node.
    ShardsLost { node: NodeId, shards: u32 },
    /// A read came to a node that does not have its shard, and goes back to the dispatcher.
    ReadMisdirected { task: TaskId, shard: u32 },
}

/// What a recommendation comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs)]
pub enum ScaleBasis {
    Metric,
    Forecast,
    Schedule,
}

/// What keeps an autoscaler from following a recommendation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum ScaleLimit {
    /// An earlier recommendation within the window.
    Window,
    /// The largest change of a period.
    Policy,
    /// `min` or `max`.
    Bounds,
}

/// Why a node of a pool goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Retirement {
    /// What it holds fits elsewhere.
    Unneeded,
    /// A cheaper node has joined.
    Replaced,
    /// Its provider takes it back.
    SpotNotice,
}
