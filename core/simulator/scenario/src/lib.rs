//! The scenario format: everything that determines a run.
//!
//! Scenarios are YAML, which includes JSON. These types define the format; `read.rs` parses it and
//! `check.rs` validates it. Quantities are in the scenario's units (seconds, CPU cores), which the
//! simulation converts to integers. Code that simulates or describes a run reads its
//! [`model::Model`].
//!
//! The doc comments of these types become the JSON Schema's descriptions and the manual's field
//! reference. Each must give the unit of a plain number and contain no Rust links. If the schema
//! has no default for an optional field, the comment ends with the default.
//!
//! This crate must not depend on how a scenario runs, or on any other file format. Programs use it
//! through the crate `switchyard`. Used directly, it makes no compatibility promise.

mod batch;
mod bounds;
mod calls;
mod check;
mod compare;
mod run_config;
mod bursts;
pub mod constraints;
mod disks;
mod elastic;
mod faults;
mod metric;
pub mod model;
mod repair;
mod input;
mod source;
mod multiprogramming;
mod names;
mod notes;
mod policies;
mod read;
mod resilience;
#[cfg(feature = "schema")]
mod schema;
mod scripts;
mod selector;
mod service;
mod shared;
mod step_serde;
mod steps;
mod tiers;
mod write;

pub use batch::{
    Batch, BatchJob, BatchQueue, BatchStage, Blocks, Checkpoints, GangAdmission, Speculation,
    Stragglers,
};
pub use bursts::Bursts;
pub use calls::{Call, CallGraph, CallStage, Calls, ResolvedCall};
pub use check::ResilienceContext;
pub use check::{
    DATA_NODES_MAX, LISTED_TASKS_MAX, Problem, SCENARIO_CONTAINERS_MAX, SCENARIO_NODES_MAX,
    SCENARIO_SERVICES_MAX, SCENARIO_STEPS_MAX, WORKLOAD_SOURCES_MAX,
};
pub use compare::Compare;
pub use disks::Disks;
pub use elastic::{
    Autoscale, Data, HorizontalScaling, NodeScaling, PacePolicy, PaceSelect, Pool, Predictive,
    ScaleMetric, ScalingBehaviour, ScheduledMinimum, Spot,
};
pub use faults::{FaultRates, Faults};
pub use input::{
    ALL_PEERS, All, CLIENT_PREFIX, ControlReadMode, DirectedLink, FOLLOWER, GATEWAY, Impair, Input,
    LEADER, LoadChange, MembershipMethod, OTHER_CONTROL_NODES, Rollout, SINGLE_CONTROL_NODE, Slow,
    Step,
};
pub use metric::{BATCH_METRICS, DISK_METRICS, ELASTIC_METRICS, RESILIENCE_METRICS, RUN_METRICS};
pub use multiprogramming::{AdmissionOrder, Multiprogramming};
pub use notes::Note;
pub use policies::Policies;
pub use read::{ScenarioError, TEXT_LIMIT, from_text};
pub use read::{override_pairs, read_checked};
pub use repair::{repair_yaml, strip_fence};
pub use resilience::{AlarmMetric, AlarmRule, Client, Errors, Redundancy, TimedCondition};
pub use run_config::RunConfig;
#[cfg(feature = "schema")]
pub use schema::schema;
pub use selector::{NodeGroup, NodeIndex, Selector};
pub use service::is_default;
pub use service::{
    Affinity, Amounts, Budget, Condition, EvictionDelay, Expression, Fails, Failure, HOSTNAME,
    Health, Image, Match, NodeAffinity, NodeAffinityPolicy, NodePreference, NodeTaintsPolicy,
    Operator, PodAffinity, PodPreference, PodTerm, Portion, REGION, Restart, RestartPolicy,
    ServiceKind, ServiceSpec, Spread, Taint, TaintEffect, Toleration, TolerationOperator,
    Unhealthy, Unsatisfied, UpdateStrategy,
};
pub use shared::Shared;
pub use source::{DeclaredAttributes, Io, IoBurst, Source, Submit, TaskSpec};
pub use switchyard_base::dist::{Arrivals, Distribution, Keys, RateRow, RateTable, ServiceTime};
pub use switchyard_text::{Language, Message};
pub use switchyard_trace::trace::ChecksumPolicy;
pub use tiers::{CacheSpec, OnCrash, TierKeys, TierSetup, Tiers};
pub use write::{to_inline_yaml, to_yaml};

use serde::{Deserialize, Serialize};
use smart_default::SmartDefault;
use std::collections::BTreeMap;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::graph::Graph;
use switchyard_base::program;
use switchyard_consensus::ControlPolicy;

/// The format version that this program writes.
pub const VERSION: u32 = 1;

/// The class of a source that names none.
const DEFAULT_CLASS: &str = "tasks";

/// Scenario: the nodes, workload, policies and faults of one simulation. The same scenario and seed
/// always give the same run.
#[derive(Clone, Debug, SmartDefault, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Scenario {
    /// Format version, always 1.
    #[default(VERSION)]
    pub version: u32,
    /// Title, shown in lists of scenarios and in reports.
    #[serde(default)]
    pub title: String,
    /// Description of the scenario in one or two sentences. Default: none.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub summary: String,
    /// Random seed, from which all randomness of the run is derived.
    #[serde(default)]
    pub seed: u64,
    /// End time of the run; required with control nodes, services, autoscalers and anything else
    /// that never stops. Default: the run ends when no event is left.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
    /// Consensus protocol of the control plane, with its parameters. Default: 1 control node that
    /// never fails.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub control: Option<ControlPolicy>,
    /// Comparison with other consensus protocols under the same faults. Default: no comparison.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(deserialize_with = "program::read_unless_small")]
    pub compare: Option<Compare>,
    /// Initial logs of control nodes: for each node name, the terms of its no-op entries in order.
    /// Every node starts in the highest of these terms. Default: empty logs.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub logs: BTreeMap<String, Vec<u64>>,
    /// Disk settings: checksums, and results stored by workers; needs a replicated control plane.
    /// Default: no checksums and no stored results.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub disks: Option<Disks>,
    /// Worker nodes. The list may be empty only with a node pool, or with a replicated control
    /// plane and no workload.
    pub nodes: Vec<NodeSpec>,
    /// Workload: the sources of tasks.
    #[serde(default)]
    pub workload: Vec<Source>,
    /// Services: groups of identical containers to keep running on the nodes. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[serde(deserialize_with = "program::read_unless_small")]
    pub services: Vec<ServiceSpec>,
    /// Scheduling and resilience policies.
    #[serde(default)]
    pub policies: Policies,
    /// Network model: latency, bandwidth, message loss and regions. Default: no loss, and no
    /// latency except 1 ms with a replicated control plane.
    #[serde(default, skip_serializing_if = "Network::is_default")]
    pub network: Network,
    /// Script: faults and other inputs, each at a given time. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub script: Vec<Step>,
    /// Random fault injection. Default: no random faults.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(deserialize_with = "program::read_unless_small")]
    pub faults: Option<Faults>,
    /// Error injection: the attempts that workers answer with an error. Default: no errors.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(deserialize_with = "program::read_unless_small")]
    pub errors: Option<Errors>,
    /// Redundancy model: the workers as units of one service, with random failures, spares and
    /// repair crews. Default: none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(deserialize_with = "program::read_unless_small")]
    pub redundancy: Option<Redundancy>,
    /// Alert rules over metrics. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[serde(deserialize_with = "program::read_unless_small")]
    pub alarms: Vec<AlarmRule>,
    /// Autoscaling of services and nodes. Default: no autoscaling.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schemars(with = "Option<Autoscale>"))]
    #[serde(deserialize_with = "program::read_unless_small")]
    pub autoscale: Option<Shared<Autoscale>>,
    /// Sharded data, which is rebalanced when nodes join or leave. Default: no data.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schemars(with = "Option<Data>"))]
    #[serde(deserialize_with = "program::read_unless_small")]
    pub data: Option<Shared<Data>>,
    /// Batch jobs with stages, gangs and queues; needs `policies.binding: late`. Default: none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schemars(with = "Option<Batch>"))]
    #[serde(deserialize_with = "program::read_unless_small")]
    pub batch: Option<Shared<Batch>>,
    /// Lanes of the scenario's race, at most 6, each written as for `switchyard race --lane`:
    /// `as-is`, `queue=lifo`. Default: none.
    // A race runs the same workload under several sets of policies, one in each lane.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lanes: Vec<String>,
    /// Expectations, checked when the run ends: a map from a metric name, or a condition such as
    /// `two leaders`, to its bounds. Default: none.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub expect: BTreeMap<String, Bounds>,
    /// Free-form notes, such as the header of an imported file; they do not affect the run.
    /// Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<String>,
    /// Time lost on each context switch, under a queue discipline that does not set its own.
    /// Default 0.
    #[serde(default, skip_serializing_if = "is_default")]
    pub context_switch: Duration,
    /// Warm-up time: rates, ratios, means, percentiles and outages cover only the time after it.
    /// Counts, the makespan and costs cover the whole run. Default 0.
    #[serde(default, skip_serializing_if = "is_default")]
    pub warm_up: Duration,
    /// Limit on the tasks in memory, for a run without `control`, `batch`, shared queues or clients
    /// that wait for answers. Default: none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(deserialize_with = "program::read_unless_small")]
    pub multiprogramming: Option<Multiprogramming>,
    /// Whether a stopping container counts against the `surge` of a rolling update until it has
    /// ended, as under Docker's `stop-first`. Default false, as in Kubernetes.
    #[serde(default, skip_serializing_if = "is_default")]
    pub replace_after_stop: bool,
}

impl Scenario {
    /// Returns whether the control plane runs a replication protocol, instead of being a single
    /// node that never fails.
    pub fn is_replicated(&self) -> bool {
        // Index 0 is the control plane without replication.
        self.control.as_ref().is_some_and(|control| control.index() > 0)
    }

    /// Returns whether `other` differs at most in title and summary, which may be corrected after a
    /// copy was stored.
    pub fn eq_ignoring_description(&self, other: &Self) -> bool {
        Self { title: other.title.clone(), summary: other.summary.clone(), ..self.clone() }
            == *other
    }
}

/// Worker node, or `count` identical ones.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct NodeSpec {
    /// Node name; with a `count` above 1, a number is appended, and the name itself means the whole
    /// group. Default: `w1`, `w2` and so on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Number of identical nodes. Default 1.
    #[serde(default = "one_u16", skip_serializing_if = "is_one")]
    pub count: u16,
    /// CPU capacity, in cores.
    #[serde(default = "one")]
    pub cpu: f64,
    /// Memory capacity, in any unit that tasks and services also use. Default 0.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub memory: f64,
    /// Disk capacity, in any unit that tasks and services also use. Default 0.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub disk: f64,
    /// Speed, in seconds of work per second. Default 1.
    #[serde(default = "one", skip_serializing_if = "is_one")]
    pub speed: f64,
    /// Load-balancing weight: the node's relative share of tasks under weighted balancers.
    /// Default 1.
    #[serde(default = "one_u32", skip_serializing_if = "is_one")]
    pub weight: u32,
    /// Price per hour, in any currency. A run has a cost only if every node has a price. Policies
    /// that compare prices assume 1 per CPU core for a node without one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub price: Option<f64>,
    /// Region of the node. Default: the unnamed region.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub region: Option<String>,
    /// Node labels, for selectors, affinities and script steps; `kubernetes.io/hostname` and, in a
    /// named region, `topology.kubernetes.io/region` are added. Default: none.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub labels: BTreeMap<String, String>,
    /// Taints, which repel containers that do not tolerate them. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub taints: Vec<Taint>,
    /// Names of the container images that the node already has at the start. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub images: Vec<String>,
    /// Maximum number of containers on the node. Default: no limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub containers: Option<u32>,
    /// Extended resources: the capacity of each by name, such as `nvidia.com/gpu: 4`. Default:
    /// none.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub extended: BTreeMap<String, u64>,
}

/// Binding: the moment at which a task is assigned to a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Binding {
    /// Early binding: the balancer picks a node on arrival, and the task waits in that node's
    /// queue.
    #[default]
    Early,
    /// Late binding: the task waits in one central queue, or in the shared queue of its tier, until
    /// a node has capacity for it.
    Late,
}

impl Binding {
    /// Returns whether the queue discipline with key `queue` chooses the nodes under this binding,
    /// instead of the balancer and the placement policy.
    pub fn queue_chooses_nodes(self, queue: &str) -> bool {
        self == Self::Late && ["easy", "conservative"].contains(&queue)
    }
}

/// Heartbeat failure detector: a worker that is silent for `timeout` is declared dead.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Detect {
    /// Interval between a worker's heartbeats.
    pub heartbeat: Duration,
    /// Time without a heartbeat after which a worker is declared dead; longer than `heartbeat`.
    pub timeout: Duration,
}

/// Network model: latency, bandwidth, message loss and regions.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Network {
    /// One-way latency of a message within a region. Default: 0 s, or 1 ms with a replicated
    /// control plane.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub latency: Option<Distribution>,
    /// Bandwidth between two nodes, in data units per second; sizes of outputs, blocks, images and
    /// shards use the same unit, such as MB. Default: no limit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bandwidth: Option<f64>,
    /// Probability that a message is lost, from 0 to 0.9. A sender that needs an answer
    /// retransmits.
    pub loss: f64,
    /// Region of the control plane and its gateway. Default: the unnamed region.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub region: Option<String>,
    /// Regions of the control nodes `n1`, `n2` and so on, in that order. Default: `network.region`
    /// for each node not listed.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub control: Vec<String>,
    /// Extra one-way latency between regions, the same in both directions, such as
    /// `{eu: {us: 40ms}}`. Default: none.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub regions: BTreeMap<String, BTreeMap<String, Duration>>,
    /// Coordinates of regions by name, for the balancer `geoproximity`. Default: none.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub places: BTreeMap<String, GeoLocation>,
}

/// Geographic coordinates.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "schema", schemars(rename = "Place"))]
pub struct GeoLocation {
    /// Latitude, in degrees north from -90 to 90.
    pub latitude: f64,
    /// Longitude, in degrees east from -180 to 180.
    pub longitude: f64,
}

impl Network {
    /// The latency in a scenario that has a replicated control plane and gives no latency.
    pub const REPLICATED_LATENCY: Duration = Duration::from_millis(1);

    /// Returns the region of the control node at `index`.
    pub fn control_region(&self, index: usize) -> Option<&str> {
        self.control.get(index).or(self.region.as_ref()).map(String::as_str)
    }

    /// Returns whether no field is set.
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }
}

/// Inclusive bounds on a metric. A single number means exactly that value; `true` or `false` is the
/// expected value of a condition. In a file, a number may have a unit, and `5..9` is a range.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Bounds {
    /// Lower bound.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub min: Option<f64>,
    /// Upper bound.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max: Option<f64>,
}

impl Default for NodeSpec {
    fn default() -> Self {
        Self {
            name: None,
            count: 1,
            cpu: 1.0,
            memory: 0.0,
            disk: 0.0,
            speed: 1.0,
            weight: 1,
            price: None,
            region: None,
            labels: BTreeMap::new(),
            taints: Vec::new(),
            images: Vec::new(),
            containers: None,
            extended: BTreeMap::new(),
        }
    }
}

impl Scenario {
    /// Returns the dependency graph of the tasks, or `None` if no task has dependencies.
    ///
    /// # Errors
    /// Returns an error if a task's `after` list is invalid. The error holds the source's index,
    /// the task's index within that source, and a message.
    pub fn dependency_graph(&self) -> Result<Option<Graph>, (usize, usize, Message)> {
        let tasks = || self.workload.iter().flat_map(|source| &source.tasks);
        if tasks().all(|task| task.after.is_empty()) {
            return Ok(None);
        }
        program::never_in_small("dependencies between tasks");
        let vertices: Vec<_> =
            tasks().map(|task| (task.name.as_deref(), &task.after[..])).collect();
        Graph::new(&vertices).map(Some).map_err(|error| {
            let mut task_index = error.vertex;
            for (source_index, source) in self.workload.iter().enumerate() {
                match task_index.checked_sub(source.tasks.len()) {
                    Some(rest) => task_index = rest,
                    None => return (source_index, task_index, error.message),
                }
            }
            (0, 0, error.message)
        })
    }
}

fn one() -> f64 {
    1.0
}

fn one_u16() -> u16 {
    1
}

fn one_u32() -> u32 {
    1
}

fn default_true() -> bool {
    true
}

fn is_zero(n: &f64) -> bool {
    *n == 0.0
}

fn is_one<T: From<u8> + PartialEq>(n: &T) -> bool {
    *n == T::from(1)
}
