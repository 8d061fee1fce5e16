//! The view of batch jobs and their queues.

use serde::Serialize;
use switchyard_base::ids::ClassId;

/// Jobs, queues, and what preemption and speculation have cost.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct BatchView {
    /// In the order of the scenario.
    pub jobs: Vec<BatchJobView>,
    /// In the order of the scenario.
    pub queues: Vec<BatchQueueView>,
    /// Jobs that are done.
    pub done: u32,
    /// Their mean time from arrival to end, seconds.
    pub turnaround: Option<f64>,
    /// Tasks that were recalled for another queue's share.
    pub preempted: u64,
    /// Processor seconds of work that was lost: since a checkpoint, or to a faster copy.
    pub wasted: f64,
    /// Speculative copies that were launched.
    pub copies: u32,
    /// Those that finished before their original.
    pub copies_won: u32,
    /// Of the starts of tasks with input, the share on a node that holds it.
    pub locality: Option<f64>,
}

/// One job.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct BatchJobView {
    /// Its name.
    pub name: String,
    /// How far it is.
    pub status: BatchStatus,
    /// Seconds from its arrival to its first task's start, or until now.
    pub wait: f64,
    /// Seconds from its arrival to its end.
    pub turnaround: Option<f64>,
    /// For how many members it holds room that it does not use yet.
    pub held: u32,
    /// Its stages.
    pub stages: Vec<BatchStageView>,
}

/// How far a job is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum BatchStatus {
    /// It has not arrived.
    Expected,
    /// None of its tasks runs.
    Waiting,
    /// Some do.
    Running,
    /// All are done.
    Done,
    /// One was rejected.
    Failed,
}

/// One stage of a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct BatchStageView {
    /// The class of its tasks.
    pub class: ClassId,
    /// How many it has.
    pub tasks: u32,
    /// How many are done.
    pub done: u32,
    /// How many are at their work.
    pub running: u32,
    /// How many fetch their input.
    pub fetching: u32,
    /// How many copies run besides.
    pub copies: u32,
}

/// One queue; shares are of the whole cluster.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct BatchQueueView {
    /// Its name.
    pub name: String,
    /// How many queues it is a part of.
    pub depth: u32,
    /// The share that it is guaranteed.
    pub guaranteed: f64,
    /// The share that its running tasks hold.
    pub share: f64,
    /// The longest time for which it had tasks waiting that its guarantee covers, seconds.
    pub starved: f64,
}
