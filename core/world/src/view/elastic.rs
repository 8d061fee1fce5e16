//! The view of autoscalers, the bill and shards.

use super::Trend;
use serde::Serialize;

/// The size, the bill and the data of a cluster. A part that the run does not use is absent.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ElasticView {
    /// The horizontal autoscalers, in the order of the scenario.
    pub autoscalers: Vec<AutoscalerView>,
    /// What the node autoscaler did.
    pub pools: Option<PoolFigures>,
    /// What the nodes cost.
    pub bill: Bill,
    /// What became of the data.
    pub data: Option<DataFigures>,
    /// At the start of each bucket: containers wanted and ready, nodes in service, the bill, data moved, copies to make.
    pub trend: Trend,
}

impl super::Metrics {
    /// The 99th percentile that stands beside the bill: of the clients' answers where clients wait, else of the turnaround.
    pub fn p99(&self) -> Option<f64> {
        let answers = self.clients().filter(|clients| clients.answered > 0).map(|clients| clients.latency.p99);
        answers.or((self.all.tasks > 0).then_some(self.all.turnaround.p99))
    }
}

/// One horizontal autoscaler.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct AutoscalerView {
    /// Its service.
    pub name: String,
    /// Containers that there are to be.
    pub replicas: u16,
    /// The most that there were to be.
    pub peak: u16,
    /// How often it changed their number.
    pub changes: u32,
    /// How often a change went the other way than the one before.
    pub reversals: u32,
    /// The processors that a container should request by its use so far, with the lower and the upper bound.
    pub cpu: Option<RequestAdvice>,
}

/// A vertical recommendation, in processors.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct RequestAdvice {
    /// What to request.
    pub target: f64,
    /// A request below this is too small.
    pub lower: f64,
    /// A request above this is too large.
    pub upper: f64,
}

/// Counts of the nodes of all pools.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PoolFigures {
    /// In service.
    pub nodes: u32,
    /// The most in service at a time.
    pub peak: u32,
    /// That have joined.
    pub added: u32,
    /// Removed as unneeded.
    pub removed: u32,
    /// Removed for a cheaper one.
    pub replaced: u32,
    /// Taken back by their provider.
    pub reclaimed: u32,
}

/// Node hours times price.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Bill {
    /// The sum of its lines.
    pub total: f64,
    /// The hours of all nodes.
    pub node_hours: f64,
    /// One for each pool that had a node, and for each price of the other nodes.
    pub lines: Vec<BillLine>,
}

/// The nodes of one type.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct BillLine {
    /// Their pool; empty for nodes of no pool.
    pub pool: String,
    /// How long they were in service, together.
    pub hours: f64,
    /// What an hour of one costs.
    pub price: f64,
}

/// Figures of the shards.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DataFigures {
    /// How much data was copied in full.
    pub moved: f64,
    /// That over all data, replicas included.
    pub moved_share: f64,
    /// Copies that are still to be made.
    pub pending: u32,
    /// Copies that were begun and broken off.
    pub aborted: u32,
    /// Shards with fewer copies than they are to have.
    pub under_replicated: u32,
    /// Shards whose last copy is gone.
    pub lost: u32,
    /// Reads that were refused because their shard is lost.
    pub failed_reads: u32,
    /// Reads that came to a node without their shard, and were routed again.
    pub misdirected: u32,
    /// The copies on the fullest node over the mean.
    pub imbalance: f64,
}
