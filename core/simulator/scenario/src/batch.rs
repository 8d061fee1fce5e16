//! Batch jobs in a scenario: their stages, the queues that share the cluster, and the scheduler's
//! settings.

use super::{DeclaredAttributes, Distribution, is_default, is_zero, one, one_u32};
use serde::{Deserialize, Serialize};
use switchyard_base::clock::{Duration, Time};

/// Batch jobs and their scheduler. Jobs use the capacity that the tasks of `workload` leave free.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Batch {
    /// Batch jobs, at least 1. Within a queue they are served by priority, then by arrival.
    pub jobs: Vec<BatchJob>,
    /// Hierarchical queues, each with a guaranteed share of the cluster. Default: 1 queue for all
    /// jobs.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub queues: Vec<BatchQueue>,
    /// Reclaiming: whether a queue below its guaranteed share preempts tasks of queues above
    /// theirs.
    pub reclaim: bool,
    /// Gang admission policy, which also decides whether jobs may overtake one that does not fit.
    pub gangs: GangAdmission,
    /// Delay scheduling: the time for which a job declines nodes that do not hold its input.
    pub locality_wait: Duration,
    /// Speculative execution: whether a straggler gets a backup copy. The first copy to finish
    /// counts.
    pub speculate: bool,
    /// Settings of LATE, the algorithm that picks tasks for speculative execution.
    pub late: Speculation,
    /// Straggler injection: tasks that are slowed down at random. Default: no stragglers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stragglers: Option<Stragglers>,
}

/// Batch job: a sequence of stages.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct BatchJob {
    /// Job name, unique among the jobs.
    pub name: String,
    /// Arrival time. Default 0 s.
    #[serde(default, skip_serializing_if = "is_default")]
    pub arrival: Time,
    /// Name of the job's leaf queue; required if `batch.queues` is set. Default: the only queue.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub queue: Option<String>,
    /// Priority within the queue: a smaller number runs first.
    #[serde(default)]
    pub priority: i32,
    /// Stages, in order. Each starts when all tasks of the previous one are done.
    pub stages: Vec<BatchStage>,
}

/// Stage of a batch job: a set of similar tasks.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct BatchStage {
    /// Stage name, which is the class of its tasks. Default: the job's name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Number of tasks.
    pub tasks: u32,
    /// Service time distribution: the work of a task, as time on a worker of speed 1.
    pub service: Distribution,
    /// CPU cores that each task holds. Default 1.
    #[serde(default = "one")]
    pub cpu: f64,
    /// Memory that each task holds, in the unit of the nodes' `memory`. Default 0.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub memory: f64,
    /// Gang size: the minimum number of tasks that run together, counting finished ones. They start
    /// at once, and stop when fewer are left.
    #[serde(default = "one_u32")]
    pub gang: u32,
    /// Data skew, as a Zipf exponent from 0 (even) to 10: the k-th task's share of data and work is
    /// proportional to 1 / k^skew. Default 0.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub skew: f64,
    /// Input block that each task reads. Default: no input.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub input: Option<Blocks>,
    /// Output size per task, in the data unit of `network.bandwidth`. The tasks of the next stage
    /// fetch their parts of it before they start (the shuffle). Default 0.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub output: f64,
    /// Checkpointing, which lets a preempted or lost task resume. Default: such a task starts over.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub checkpoint: Option<Checkpoints>,
}

/// Input blocks, stored on random nodes. A task on a node without its block fetches it first.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Blocks {
    /// Block size, in the data unit of `network.bandwidth`.
    pub size: f64,
    /// Replication factor: the number of nodes that hold each block. Default 3.
    #[serde(default = "three")]
    pub replicas: u8,
}

/// Checkpointing: a task saves its state periodically.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Checkpoints {
    /// Checkpoint interval, as work done between two checkpoints.
    pub every: Duration,
    /// Checkpoint overhead: the work of writing one checkpoint.
    #[serde(default)]
    pub cost: Duration,
}

/// Batch queue with a guaranteed share of the cluster. Its usage is measured by its dominant
/// resource.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct BatchQueue {
    /// Queue name, unique among the queues.
    pub name: String,
    /// Name of the parent queue, which must be listed earlier. Default: a top-level queue.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub parent: Option<String>,
    /// Weight: sibling queues divide their parent's guaranteed share, or all that other work leaves
    /// to jobs, in proportion to it. A queue of weight 0 only borrows idle capacity. Default 1.
    #[serde(default = "one_u32")]
    pub weight: u32,
    /// Maximum usage including borrowed capacity, as a share of the cluster from 0 to 1. Default 1.
    #[serde(default = "one")]
    pub max: f64,
}

/// Gang admission policy: how gangs get capacity, and whether jobs may overtake one that does not
/// fit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum GangAdmission {
    /// All or nothing, with backfilling: later jobs overtake the first blocked job only if they do
    /// not delay it.
    #[default]
    Backfill,
    /// All or nothing, in strict order: no job overtakes a blocked one, so capacity may stay idle.
    Strict,
    /// All or nothing, skipping blocked jobs: any job that fits starts, so a large gang may starve.
    Skip,
    /// Incremental allocation: gangs take turns to reserve capacity for one task each, so two gangs
    /// can deadlock.
    OneByOne,
}

/// Settings of LATE (longest approximate time to end), which picks tasks for speculative execution.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Speculation {
    /// Interval between checks for stragglers. Default 3 s.
    pub every: Duration,
    /// Minimum running time before a task can count as slow. Default 60 s.
    pub min_age: Duration,
    /// Slowness threshold, as a quantile of progress from 0 to 1: tasks of a stage, and nodes,
    /// below it count as slow. Default 0.25.
    pub slow: f64,
    /// Maximum number of backup copies at a time, as a share of the cluster's CPU cores from 0 to
    /// 1; 1 copy is always allowed. Default 0.1.
    pub copies: f64,
}

impl Default for Speculation {
    fn default() -> Self {
        Self {
            every: Duration::from_secs(3),
            min_age: Duration::from_secs(60),
            slow: 0.25,
            copies: 0.1,
        }
    }
}

/// Straggler injection: each task and each backup copy is slowed down at random.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Stragglers {
    /// Probability that a task is a straggler, from 0 to 1.
    pub share: f64,
    /// Factor by which a straggler takes longer, from 1 to 1000.
    pub slowdown: f64,
}

impl Batch {
    /// Returns the task class of each stage of each job.
    pub fn classes(&self) -> impl Iterator<Item = &str> {
        self.jobs.iter().flat_map(|job| job.stages.iter().map(|stage| job.class_of(stage)))
    }

    /// Returns the index in `queues` of the queue called `name`.
    pub fn queue_index(&self, name: Option<&str>) -> Option<usize> {
        self.queues.iter().position(|queue| Some(queue.name.as_str()) == name)
    }
}

impl BatchJob {
    /// Returns the class of the tasks of `stage`: the stage's name, or else the job's.
    pub fn class_of<'a>(&'a self, stage: &'a BatchStage) -> &'a str {
        stage.name.as_deref().unwrap_or(&self.name)
    }

    /// Returns the attributes of the tasks of `stage`: the job's priority, and the stage's CPU and
    /// memory.
    pub fn attributes_of(&self, stage: &BatchStage) -> DeclaredAttributes<'static> {
        let cpu = Some(stage.cpu);
        let memory = Some(stage.memory);
        DeclaredAttributes {
            priority: Some(self.priority),
            cpu,
            memory,
            ..DeclaredAttributes::default()
        }
    }
}

fn three() -> u8 {
    3
}
