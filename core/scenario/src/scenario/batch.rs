//! What a scenario says of batch jobs: their stages, the queues that share the cluster, and the rules of their scheduler.

use super::{Distribution, TaskTraits, is_default, is_zero, one, one_u32};
use crate::clock::{Duration, Time};
use serde::{Deserialize, Serialize};

/// Jobs of many tasks, and how they are scheduled. They get the room that the tasks of `workload` leave.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Batch {
    /// Within a queue they are served by priority, then by arrival.
    pub jobs: Vec<BatchJob>,
    /// The shares of teams. Without any, all jobs stand in one queue.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub queues: Vec<BatchQueue>,
    /// Whether a queue below its guaranteed share preempts tasks of those above theirs.
    pub reclaim: bool,
    /// What happens to the jobs behind one that does not fit.
    pub gangs: GangAdmission,
    /// How long a job passes up nodes that do not hold its input (delay scheduling).
    pub locality_wait: Duration,
    /// Whether slow tasks get a second copy; the first to finish counts.
    pub speculate: bool,
    /// Which tasks count as slow.
    pub late: Speculation,
    /// Tasks that take longer for no reason of their own.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stragglers: Option<Stragglers>,
}

/// A job: stages that run one after the other.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct BatchJob {
    /// Its name.
    pub name: String,
    /// When it arrives.
    #[serde(default, skip_serializing_if = "is_default")]
    pub arrival: Time,
    /// Its queue: one without queues below it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub queue: Option<String>,
    /// The smaller number goes first.
    #[serde(default)]
    pub priority: i32,
    /// Each begins when all tasks of the one before are done.
    pub stages: Vec<BatchStage>,
}

/// Tasks of a job that are alike.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct BatchStage {
    /// The class of its tasks; default: the job's name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// How many.
    pub tasks: u32,
    /// How much work a task is.
    pub service: Distribution,
    /// Processors that a task holds; default 1.
    #[serde(default = "one")]
    pub cpu: f64,
    /// Memory that a task holds.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub memory: f64,
    /// The fewest tasks that run together: they start at once, and stop when fewer are left. Tasks that are done count.
    #[serde(default = "one_u32")]
    pub gang: u32,
    /// How unevenly data and work are divided, by Zipf's law: the k-th task has a part in proportion to 1 / k^skew.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub skew: f64,
    /// The block that each task reads.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub input: Option<Blocks>,
    /// How much data each task leaves on its node. The tasks of the next stage fetch their parts of it first (the shuffle), at
    /// the network's `bandwidth`.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub output: f64,
    /// Without it, a task that is preempted or lost begins anew.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub checkpoint: Option<Checkpoints>,
}

/// Input that lies on nodes drawn at random. A task on another node fetches it first, at the network's `bandwidth`.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Blocks {
    /// The size of one block.
    pub size: f64,
    /// How many nodes hold it. Default 3.
    #[serde(default = "three")]
    pub replicas: u8,
}

/// How often a task saves its state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Checkpoints {
    /// The work between two checkpoints.
    pub every: Duration,
    /// The work that writing one takes.
    #[serde(default)]
    pub cost: Duration,
}

/// A team's share of the cluster, measured by the resource of which it holds the most.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct BatchQueue {
    /// Its name.
    pub name: String,
    /// The queue that it is a part of, which stands before it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub parent: Option<String>,
    /// A parent's guaranteed share, or the whole cluster, is divided in proportion to this. Default 1.
    #[serde(default = "one_u32")]
    pub weight: u32,
    /// The most that it may hold with what it borrows, as a share of the cluster. Default 1.
    #[serde(default = "one")]
    pub max: f64,
}

/// How room is given to gangs, and to the jobs behind one that does not fit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum GangAdmission {
    /// All or none. Later jobs pass the first that does not fit, if that does not delay it.
    #[default]
    Backfill,
    /// All or none. No job passes one that does not fit: room stays idle.
    Strict,
    /// All or none. Whatever fits starts: a large gang may starve.
    Skip,
    /// Gangs take turns to hold room for one member each: two can block each other for ever.
    OneByOne,
}

/// The settings of LATE, longest approximate time to end.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Speculation {
    /// The time between two looks. Default 3 s.
    pub every: Duration,
    /// How long a task runs before it is judged. Default 60 s.
    pub min_age: Duration,
    /// Tasks of a stage, and nodes, are slow below this quantile of their progress. Default 0.25.
    pub slow: f64,
    /// The most copies at a time, as a share of the cluster's processors; at least one. Default 0.1.
    pub copies: f64,
}

impl Default for Speculation {
    fn default() -> Self {
        Self { every: Duration::from_secs(3), min_age: Duration::from_secs(60), slow: 0.25, copies: 0.1 }
    }
}

/// Each task, and each copy, straggles by chance.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Stragglers {
    /// The probability.
    pub share: f64,
    /// How many times as long a straggler takes.
    pub slowdown: f64,
}

impl Batch {
    /// The class of each stage of each job.
    pub fn classes(&self) -> impl Iterator<Item = &str> {
        self.jobs.iter().flat_map(|job| job.stages.iter().map(|stage| job.class_of(stage)))
    }

    /// The place of the queue with this name.
    #[must_use]
    pub fn queue(&self, name: Option<&str>) -> Option<usize> {
        self.queues.iter().position(|queue| Some(queue.name.as_str()) == name)
    }
}

impl BatchJob {
    /// The class of the tasks of one of its stages.
    #[must_use]
    pub fn class_of<'a>(&'a self, stage: &'a BatchStage) -> &'a str {
        stage.name.as_deref().unwrap_or(&self.name)
    }

    /// What the tasks of one of its stages carry.
    #[must_use]
    pub fn traits_of(&self, stage: &BatchStage) -> TaskTraits<'static> {
        let (cpu, memory) = (Some(stage.cpu), Some(stage.memory));
        TaskTraits { priority: Some(self.priority), cpu, memory, ..TaskTraits::default() }
    }
}

fn three() -> u8 {
    3
}
