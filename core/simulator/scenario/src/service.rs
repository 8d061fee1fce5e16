//! Services: sets of containers, with their dependencies and their handling of failures.
//!
//! A service is a set of identical containers. They are created once every dependency has reached
//! its required condition, and placed on nodes that meet their constraints. They are restarted when
//! they fail, and replaced a few at a time when the service gets a new image. The terms are the
//! standard ones of container orchestration, so that other formats map onto them.

mod eviction;
mod health;
mod image;
mod placement;
mod update;
mod start_order;

pub use eviction::EvictionDelay;
pub use health::{Fails, Failure, Health, Restart, RestartPolicy, Unhealthy};
pub use image::Image;
pub use placement::{
    Affinity, Expression, HOSTNAME, Match, NodeAffinity, NodeAffinityPolicy, NodePreference,
    NodeTaintsPolicy, Operator, PodAffinity, PodPreference, PodTerm, REGION, Spread, Taint,
    TaintEffect, Toleration, TolerationOperator, Unsatisfied,
};
pub(crate) use update::PERCENT_MAX;
pub use update::{Budget, Portion, UpdateStrategy};

use super::{default_true, is_one, one_u16};
use std::collections::BTreeMap;
use switchyard_base::clock::Duration;

/// Service: a set of identical containers, with the rules that place them and keep them running.
#[derive(Clone, Debug, PartialEq, serde::Serialize, serde::Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct ServiceSpec {
    /// Service name. The containers of a service `web` are named `web-1`, `web-2` and so on.
    pub name: String,
    /// Kind of workload: a long-running service, a job or a daemon. Default `service`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub kind: ServiceKind,
    /// Container image: a name, or a name and a size. Default: an unnamed image of size 0.
    #[serde(default, skip_serializing_if = "is_default")]
    pub image: Image,
    /// Number of replicas; for a job, the number of completions. A daemon does not take it.
    /// Default 1.
    #[serde(default = "one_u16", skip_serializing_if = "is_one")]
    pub replicas: u16,
    /// Maximum number of a job's containers that run at once. Default: all of them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub parallelism: Option<u16>,
    /// Total number of container failures at which a job fails and its running containers are
    /// stopped; 0 acts as 1. A container that moves to another node counts from zero again.
    /// Default: no limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub backoff_limit: Option<u32>,
    /// Work of each container of a job, as time on a node of speed 1. Required for a job, and
    /// allowed for no other kind. Default: none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub work: Option<Duration>,
    /// Ordered start, as in a StatefulSet: each container is created when the previous one is
    /// ready, and updates go from the last to the first. Default false.
    #[serde(default, skip_serializing_if = "is_default")]
    pub ordered: bool,
    /// Resource requests: the amounts that each container reserves on its node. Default: for each
    /// resource its limit, or else 0.
    #[serde(default, skip_serializing_if = "is_default")]
    pub requests: Amounts,
    /// Resource limits: they bound the requests, the tasks that a container serves at once, and its
    /// CPU use. Default: no limits.
    #[serde(default, skip_serializing_if = "is_default")]
    pub limits: Amounts,
    /// Dependencies: a map from service names to the condition that each must reach before this
    /// service's first container is created. Default: none.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub depends_on: BTreeMap<String, Condition>,
    /// Start-up time: from the start of a container until it serves. It is not ready before that.
    /// Default 0 s.
    #[serde(default, skip_serializing_if = "is_default")]
    pub start: Duration,
    /// Shutdown time: from the stop signal until a container has ended, together with the requests
    /// that it still has. Default 0 s, which means that the container ends as soon as it has no
    /// request, and after 30 s at the latest.
    #[serde(default, skip_serializing_if = "is_default")]
    pub stop: Duration,
    /// Health check, both for readiness and liveness: a container that fails it is not ready and is
    /// restarted. Default: none, so a started container is ready once it passes `startup` and
    /// `readiness`, if set.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub health: Option<Health>,
    /// Startup probe, which must pass before the other checks begin; a container that fails it is
    /// restarted. Default: none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub startup: Option<Health>,
    /// Liveness probe: a container that fails it is restarted. It does not affect readiness.
    /// Default: none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub liveness: Option<Health>,
    /// Readiness probe, which decides whether a container is ready and never restarts it. Default:
    /// none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub readiness: Option<Health>,
    /// Failure injection for the containers. Default: they never fail.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fails: Option<Fails>,
    /// Restart policy and backoff for containers that exit or fail their checks. Default: always
    /// restart (a job: on failure), with a backoff from 10 s to 300 s.
    #[serde(default, skip_serializing_if = "is_default")]
    pub restart: Restart,
    /// Rolling update strategy. Default: 25% surge and 25% unavailable.
    #[serde(default, skip_serializing_if = "is_default")]
    pub update: UpdateStrategy,
    /// Disruption budget: the containers that a drain must leave ready. Default: no budget.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub budget: Option<Budget>,
    /// Container labels, for affinities and spread constraints. The label `service` with the
    /// service's name is added unless it is set here. Default: none.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub labels: BTreeMap<String, String>,
    /// Node selector: the labels that a node must have. Default: any node.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub node_selector: BTreeMap<String, String>,
    /// Node affinity, pod affinity and pod anti-affinity. Default: none.
    #[serde(default, skip_serializing_if = "is_default")]
    pub affinity: Affinity,
    /// Tolerations, which allow the containers on nodes with matching taints. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub tolerations: Vec<Toleration>,
    /// Topology spread constraints, which spread the containers evenly over nodes, zones or
    /// regions. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub spread: Vec<Spread>,
    /// Priority: a larger number is scheduled first and may preempt smaller ones (the opposite of
    /// task priorities). Default 0.
    #[serde(default, skip_serializing_if = "is_default")]
    pub priority: i32,
    /// Preemption: whether the containers evict those of lower priority instead of waiting for
    /// capacity. Default true.
    #[serde(default = "default_true", skip_serializing_if = "is_yes")]
    pub preempts: bool,
    /// Eviction delay: the time for which containers stay bound to a node that was declared dead
    /// before they are replaced, or `never`. Default 0 s.
    #[serde(default, skip_serializing_if = "is_default")]
    pub eviction_delay: EvictionDelay,
    /// Initial placement: the names of the nodes on which containers 1, 2 and so on are already
    /// running and ready; an empty name leaves that container pending. Taints are not checked.
    /// Default: all start pending, unless they read shards.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub placed_on: Vec<String>,
}

impl Default for ServiceSpec {
    /// Returns the defaults of the file format, except that the name is empty and there are no
    /// replicas.
    fn default() -> Self {
        Self {
            name: String::new(),
            kind: ServiceKind::default(),
            image: Image::default(),
            replicas: 0,
            parallelism: None,
            backoff_limit: None,
            work: None,
            ordered: false,
            requests: Amounts::default(),
            limits: Amounts::default(),
            depends_on: BTreeMap::new(),
            start: Duration::ZERO,
            stop: Duration::ZERO,
            health: None,
            startup: None,
            liveness: None,
            readiness: None,
            fails: None,
            restart: Restart::default(),
            update: UpdateStrategy::default(),
            budget: None,
            labels: BTreeMap::new(),
            node_selector: BTreeMap::new(),
            affinity: Affinity::default(),
            tolerations: Vec::new(),
            spread: Vec::new(),
            priority: 0,
            preempts: true,
            eviction_delay: EvictionDelay::default(),
            placed_on: Vec::new(),
        }
    }
}

impl super::Scenario {
    /// Returns whether any containers reserve CPU. Reserved CPU counts as busy even when unused, so
    /// the utilisation of such a run shows reservations.
    pub fn reserves_cpu(&self) -> bool {
        self.services
            .iter()
            .any(|service| service.requests.cpu.or(service.limits.cpu).is_some_and(|cpu| cpu > 0.0))
    }
}

impl ServiceSpec {
    /// Returns the extended resources, such as GPUs, that each container holds. The amount of each
    /// resource is its request, or else its limit.
    pub fn extended_demand(&self) -> BTreeMap<String, u64> {
        let mut demand = self.limits.extended.clone();
        for (name, amount) in &self.requests.extended {
            demand.insert(name.clone(), *amount);
        }
        demand
    }

    /// Returns the extended requests, or the extended limits if there are no such requests. Use
    /// [`Self::extended_demand`] for all that a container holds.
    pub fn extended_resources(&self) -> &BTreeMap<String, u64> {
        if self.requests.extended.is_empty() {
            &self.limits.extended
        } else {
            &self.requests.extended
        }
    }

    /// Returns whether a health check, startup probe or readiness probe affects when a container is
    /// ready.
    pub fn has_readiness(&self) -> bool {
        self.health.is_some() || self.startup.is_some() || self.readiness.is_some()
    }
}

/// Kind of workload.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum ServiceKind {
    /// Long-running service, like a Deployment.
    #[default]
    Service,
    /// Job: each container does its `work` and completes.
    Job,
    /// Daemon, like a DaemonSet: 1 long-running container on each eligible node, including nodes
    /// that join later.
    Daemon,
}

/// Condition that a dependency must reach.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, serde::Serialize, serde::Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Condition {
    /// All its containers have started.
    Started,
    /// All its containers pass their health check.
    Healthy,
    /// All its containers have completed; for jobs only.
    Completed,
}

/// Resource amounts per container. An omitted request equals the limit, or 0 without one; an
/// omitted limit means no limit.
#[derive(Clone, Debug, Default, PartialEq, serde::Serialize, serde::Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Amounts {
    /// CPU, in cores. Default: not set.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cpu: Option<f64>,
    /// Memory, in the unit of the nodes' `memory`. Default: not set.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub memory: Option<f64>,
    /// Disk space, in the unit of the nodes' `disk`. Default: not set.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub disk: Option<f64>,
    /// Extended resources: the amount of each by name, such as `nvidia.com/gpu: 1`. Default: none.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub extended: BTreeMap<String, u64>,
}

fn is_yes(value: &bool) -> bool {
    *value
}

/// Returns whether `value` equals the default of its type.
pub fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}
