//! Services: containers that run side by side, what they wait for, and what becomes of them when they fail.
//!
//! A service is a number of containers alike. Those of a service are made once everything that it depends on is as far
//! as it asks for; they are restarted when they fail, replaced a few at a time when the service gets another image, and
//! placed on the nodes that their needs allow. The words are those of the field, so that other formats map onto these.

mod eviction;
mod health;
mod image;
mod placement;
mod update;
mod wave;

pub use eviction::EvictionDelay;
pub use health::{Fails, Failure, Health, Restart, RestartPolicy, Unhealthy};
pub use image::Image;
pub use placement::{
    Affinity, Expression, HOSTNAME, Match, NodeAffinity, NodeAffinityPolicy, NodePreference, NodeTaintsPolicy,
    Operator, PodAffinity, PodPreference, PodTerm, REGION, Spread, Taint, TaintEffect, Toleration, TolerationOperator,
    Unsatisfied,
};
pub use update::{Budget, Portion, UpdateStrategy};

use super::{is_one, one_u16, yes};
use crate::clock::Duration;
use std::collections::BTreeMap;

/// Containers alike, and how they are kept running.
#[derive(Clone, Debug, PartialEq, serde::Serialize, serde::Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct ServiceSpec {
    /// Its name; its containers are called after it, `web-1`, `web-2`, ...
    pub name: String,
    /// Whether its containers go on for ever or come to an end.
    #[serde(default, skip_serializing_if = "is_default")]
    pub kind: ServiceKind,
    /// What its containers run: a name, or a name and how much there is to fetch.
    #[serde(default, skip_serializing_if = "is_default")]
    pub image: Image,
    /// How many containers; of a job, how many have to complete. Not said of a daemon.
    #[serde(default = "one_u16", skip_serializing_if = "is_one")]
    pub replicas: u16,
    /// The most containers of a job at a time; default all.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub parallelism: Option<u16>,
    /// After so many failures of its containers, all together, a job has failed: what runs of it is stopped. 0 is the
    /// same as 1. Without it a job goes on as long as its containers do.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub backoff_limit: Option<u32>,
    /// The work of each container of a job, as time on a node of speed 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub work: Option<Duration>,
    /// One container after the other: each is made when the one before is ready, and they are replaced from the last
    /// to the first.
    #[serde(default, skip_serializing_if = "is_default")]
    pub ordered: bool,
    /// What each container holds of its node. What is not said is what `limits` says, or nothing.
    #[serde(default, skip_serializing_if = "is_default")]
    pub requests: Amounts,
    /// The most that each container may use.
    #[serde(default, skip_serializing_if = "is_default")]
    pub limits: Amounts,
    /// The services that have to be that far before the first container is made.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub depends_on: BTreeMap<String, Condition>,
    /// How long a container that was started takes until it serves. Without a health check nobody sees the difference.
    #[serde(default, skip_serializing_if = "is_default")]
    pub start: Duration,
    /// How long a container takes to end when it is told to.
    #[serde(default, skip_serializing_if = "is_default")]
    pub stop: Duration,
    /// How it is found out whether a container serves: one that does not is not ready, and is started again. Without it
    /// and `readiness`, one that was started (and has passed `startup`) counts as ready.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub health: Option<Health>,
    /// A check that has to pass before the others begin; a container that fails it is started again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub startup: Option<Health>,
    /// A check that starts a container again when it fails, and says nothing of whether it is ready.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub liveness: Option<Health>,
    /// A check that decides whether a container is ready, and never starts it again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub readiness: Option<Health>,
    /// When containers fail by themselves; without it they never do.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fails: Option<Fails>,
    /// What happens to a container that ended or fails its checks.
    #[serde(default, skip_serializing_if = "is_default")]
    pub restart: Restart,
    /// How its containers are replaced by those of another image.
    #[serde(default, skip_serializing_if = "is_default")]
    pub update: UpdateStrategy,
    /// How many containers a drain has to leave ready.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub budget: Option<Budget>,
    /// What its containers are known by. Each also has `service` with the name of its service, unless said otherwise.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub labels: BTreeMap<String, String>,
    /// The labels that a node must have.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub node_selector: BTreeMap<String, String>,
    /// Which nodes and neighbours its containers want or avoid.
    #[serde(default, skip_serializing_if = "is_default")]
    pub affinity: Affinity,
    /// The taints that do not keep its containers away.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub tolerations: Vec<Toleration>,
    /// How evenly its containers lie over the nodes or regions.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub spread: Vec<Spread>,
    /// The larger number goes first, and takes the place of smaller ones. (Of tasks, the smaller number goes first.)
    #[serde(default, skip_serializing_if = "is_default")]
    pub priority: i32,
    /// Whether its containers take the place of those of a smaller priority; else they wait until there is room.
    #[serde(default = "yes", skip_serializing_if = "is_yes")]
    pub preempts: bool,
    /// How long its containers stay bound to a node that was given up before others take their place, or `never`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub eviction_delay: EvictionDelay,
    /// The names of the nodes on which its containers 1, 2, ... run and are ready when the run begins; an empty name for
    /// one that waits for a node.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub placed_on: Vec<String>,
}

impl Default for ServiceSpec {
    /// What a scenario that says nothing means, except that there is no name and no container.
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
    /// True when containers reserve processors. These count as busy whether they are used or not, so the utilisation of
    /// such a run tells what is reserved.
    #[must_use]
    pub fn reserves_cpu(&self) -> bool {
        self.services.iter().any(|service| service.requests.cpu.or(service.limits.cpu).is_some_and(|cpu| cpu > 0.0))
    }
}

impl ServiceSpec {
    /// What each container holds of whatever else nodes have a number of.
    #[must_use]
    pub fn extended(&self) -> &BTreeMap<String, u64> {
        if self.requests.extended.is_empty() { &self.limits.extended } else { &self.requests.extended }
    }

    /// Whether anything but its start decides when a container is ready.
    #[must_use]
    pub fn has_readiness(&self) -> bool {
        self.health.is_some() || self.startup.is_some() || self.readiness.is_some()
    }
}

/// Whether containers go on for ever or come to an end.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum ServiceKind {
    /// They go on for ever.
    #[default]
    Service,
    /// They do their work and complete.
    Job,
    /// They go on for ever, one on each node that takes them, also on those that join later.
    Daemon,
}

/// How far a service has to be before another begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, serde::Serialize, serde::Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Condition {
    /// All its containers were started.
    Started,
    /// All its containers pass their health check.
    Healthy,
    /// All its containers have completed: it is a job.
    Completed,
}

/// Amounts of the resources of a node.
#[derive(Clone, Debug, Default, PartialEq, serde::Serialize, serde::Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Amounts {
    /// Processors.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cpu: Option<f64>,
    /// Memory, in the unit of the nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub memory: Option<f64>,
    /// Disk, in the unit of the nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub disk: Option<f64>,
    /// Whatever else nodes have a number of, such as `nvidia.com/gpu: 1`.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub extended: BTreeMap<String, u64>,
}

fn is_yes(value: &bool) -> bool {
    *value
}

#[doc(hidden)]
pub fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}
