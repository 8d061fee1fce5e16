//! What a scenario says of autoscalers, node pools and data.

use super::{NodeSpec, Portion, Scenario};
use crate::clock::{Duration, Time};
use crate::partition::Partitioner;
use crate::scale::expander::Expander;
use crate::scale::unneeded::Rule;
use serde::{Deserialize, Serialize};

/// How services and nodes grow and shrink by themselves.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Autoscale {
    /// A horizontal autoscaler for each of these services.
    pub services: Vec<Horizontal>,
    /// Where more nodes come from. The scenario's own nodes always stay.
    pub pools: Vec<Pool>,
    /// When nodes of the pools are added and removed.
    pub nodes: NodeScaling,
}

/// A service whose containers serve the tasks of a class, and whose number follows the load. A ready container serves as many
/// tasks at once as its processors hold (its limit, else its request), and at least one.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Horizontal {
    /// The service's name.
    pub service: String,
    /// The class that it serves.
    pub class: String,
    /// The fewest containers. Default 1.
    #[serde(default = "super::one_u16")]
    pub min: u16,
    /// The most containers.
    pub max: u16,
    /// What is measured, as a mean over the time since the last look.
    #[serde(default)]
    pub metric: ScaleMetric,
    /// What the metric is to be.
    pub target: f64,
    /// By what share the metric may miss its target without a change. Default 0.1.
    #[serde(default = "tolerance")]
    pub tolerance: f64,
    /// The time between two looks. Default 15 s.
    #[serde(default = "sync_period")]
    pub every: Duration,
    /// How fast it goes up. Default: at once, by 4 containers or 100 % in 15 s, whichever is more, as in Kubernetes with an
    /// empty `behavior`. Without that field Kubernetes goes to at most twice as many, or to 4.
    #[serde(default)]
    pub up: Pace,
    /// How fast it goes down. Default: after a window of 5 minutes, by any number.
    #[serde(default)]
    pub down: Pace,
    /// For so long after it is ready, a container's processors read as fully used.
    #[serde(default)]
    pub warm_up: Duration,
    /// For so long after it is ready, a container's use of processors is not believed.
    #[serde(default)]
    pub initialization: Duration,
    /// Times in which more containers are asked for, whatever the metric says.
    #[serde(default)]
    pub schedule: Vec<Scheduled>,
    /// Containers are also asked for by a forecast of the load.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub predict: Option<Predictive>,
}

/// What a horizontal autoscaler measures.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum ScaleMetric {
    /// Processors in use, in whole percent of those requested.
    #[default]
    Cpu,
    /// Tasks that one container serves.
    Concurrency,
    /// Tasks that wait or are served, for each container.
    Backlog,
    /// Tasks that wait or are served, in all.
    TotalBacklog,
}

/// How fast the number of containers changes in one direction. What is not said has the direction's default.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Pace {
    /// It goes only as far as every recommendation of so long asked for.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub window: Option<Duration>,
    /// Which of the policies decides.
    pub select: PaceSelect,
    /// The largest changes.
    pub policies: Vec<PacePolicy>,
}

/// Which policy of a direction decides.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum PaceSelect {
    /// The one that allows the largest change.
    #[default]
    Max,
    /// The one that allows the smallest.
    Min,
    /// None: there is no change in this direction.
    Disabled,
}

/// The largest change within a period.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct PacePolicy {
    /// A number of containers, or up to 100 % of those at the period's start.
    pub by: Portion,
    /// The period.
    pub per: Duration,
}

/// A time with a least number of containers.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Scheduled {
    /// When it begins.
    pub at: Time,
    /// How long it lasts.
    #[serde(rename = "for")]
    pub length: Duration,
    /// After how long it begins again. Default: never.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub every: Option<Duration>,
    /// The containers that are asked for at least.
    pub min: u16,
}

/// A forecast of the load.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Predictive {
    /// How far it looks ahead: about the time that a container takes to start.
    pub lead: Duration,
    /// After how long the load repeats. Without it, and until then, the trend of the last eight looks is carried forward.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub season: Option<Duration>,
}

/// Nodes alike that can be ordered. Each is paid for from when it joins until it is removed.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Pool {
    /// Its name; its nodes are called after it, `small-1`, `small-2`, ...
    pub name: String,
    /// What one of its nodes is and costs, without a name and a count.
    pub node: NodeSpec,
    /// The fewest nodes; they are ordered at the start.
    #[serde(default)]
    pub min: u16,
    /// The most nodes.
    pub max: u16,
    /// The time from an order until the node joins.
    #[serde(default)]
    pub startup: Duration,
    /// For the expander `priority`: the larger number goes first.
    #[serde(default)]
    pub priority: i32,
    /// Its nodes are taken back by their provider.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub spot: Option<Spot>,
}

/// How spot nodes are taken back.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Spot {
    /// The mean of the exponential time until a node gets its notice.
    pub lifetime: Duration,
    /// How long it is drained after that, before it goes with whatever is left on it.
    pub notice: Duration,
}

/// The settings of the node autoscaler.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct NodeScaling {
    /// The time between two looks. Default 10 s.
    pub every: Duration,
    /// Which pool is taken for what fits nowhere.
    pub expander: Expander,
    /// A node is unneeded while less than this share of it is requested and its containers fit elsewhere. Default 0.5.
    pub threshold: f64,
    /// How long it has to be unneeded before it is drained. Default 10 minutes.
    pub unneeded: Duration,
    /// How long after an addition no node is drained. Default 10 minutes.
    pub delay_after_add: Duration,
    /// Nodes that hold only containers also go above the threshold, or are replaced by one that costs less.
    pub consolidate: bool,
    /// The share of the pools' nodes that may be drained at once, rounded up. Default 0.1.
    pub at_once: f64,
}

impl Default for NodeScaling {
    fn default() -> Self {
        let Rule { threshold, unneeded, delay_after_add } = Rule::default();
        let (every, expander) = (Duration::from_secs(10), Expander::default());
        Self { every, expander, threshold, unneeded, delay_after_add, consolidate: false, at_once: 0.1 }
    }
}

/// State on the nodes, in shards of one size. A node that crashes or is removed loses its copies; one that is drained hands
/// them over.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Data {
    /// How many shards.
    pub shards: u32,
    /// The size of each, in the unit of the network's `bandwidth`.
    pub size: f64,
    /// How many nodes hold each. Default 1.
    #[serde(default = "super::one_u16")]
    pub replicas: u16,
    /// Which nodes those are.
    #[serde(default)]
    pub partitioner: Partitioner,
    /// A label of nodes, such as a zone, over whose values the replicas of a shard are spread.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub spread_by: Option<String>,
    /// The points of each node on a ring. Default 160.
    #[serde(default = "points")]
    pub points: u32,
    /// How much one copy moves in a second. A node sends one and receives one at a time; each takes `rate` over the
    /// network's `bandwidth` of its speed.
    pub rate: f64,
    /// The classes whose tasks read the shard of their key, and run only on a node that holds it.
    #[serde(default)]
    pub read_by: Vec<String>,
}

impl Scenario {
    /// True when it has autoscalers or data.
    #[must_use]
    pub fn is_elastic(&self) -> bool {
        self.autoscale.is_some() || self.data.is_some()
    }

    /// Its node pools.
    #[must_use]
    pub fn pools(&self) -> &[Pool] {
        self.autoscale.as_ref().map_or(&[], |autoscale| &autoscale.pools)
    }
}

fn tolerance() -> f64 {
    0.1
}

fn sync_period() -> Duration {
    Duration::from_secs(15)
}

fn points() -> u32 {
    160
}
