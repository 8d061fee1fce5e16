//! Progress (liveness): what a run has left undone, since when, and why.
//!
//! The liveness property: once the last fault has ended, with a majority up and enough capacity for
//! the work, no task waits longer than [`UnfinishedWork::bound`] for anything but other running
//! tasks and stopping containers. So a finite workload ends within its total work and their `stop`
//! times, plus that bound for each task. If being stuck is the correct behaviour, the [`Cause`]
//! gives the reason and the property holds.
//!
//! ```
//! # mod switchyard { pub use {switchyard_base::clock, switchyard_world::progress, switchyard_scenario as scenario, switchyard_world::world}; }
//! use switchyard::{clock::Time, progress::Cause, scenario::Scenario, world::World};
//!
//! let text = "{version: 1, nodes: [{name: w1}], workload: [{tasks: [{work: 2s}]}], script: [{at: 1s, crash: w1}]}";
//! let mut world = World::new(&Scenario::parse(text).unwrap()).unwrap();
//! world.run(Time::NEVER, &mut ());
//! let unfinished = world.progress().unfinished.unwrap();
//! assert_eq!((unfinished.tasks, unfinished.cause), (1, Cause::Undetected));
//! assert!(!unfinished.is_violation);
//! ```
//!
//! Two cases do not count as violations: a task that starves while others keep the workers busy,
//! and a task that is restarted again and again. The latter is reported as [`Cause::Restarted`].
//!
//! Within the same bound, the workers must host the containers that the control plane has recorded,
//! and an operator's requests and membership changes must take effect. [`Progress::stuck_changes`]
//! lists those that are overdue.

mod change;

pub use change::{ChangeKind, StuckChange};

use crate::view::Stat;
use serde::Serialize;
use switchyard_base::clock::{Duration, Time};

/// Liveness and availability metrics of a run that a [`crate::view::View`] does not contain.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub struct Progress {
    /// The unfinished work, or `None` if every task that arrived has ended.
    pub unfinished: Option<UnfinishedWork>,
    /// The number of tasks counted as rejected that were in fact cancelled: redundant copies that
    /// lost, and abandoned attempts.
    pub cancelled: u64,
    /// Microseconds in which nothing could be committed: there was no leader, or it could not reach
    /// a quorum that writes.
    pub unavailable_us: u64,
    /// The number of times that a primary resumed serving in the same view, after its lease had
    /// lapsed or it had restarted.
    pub renewals: u64,
    /// The number of times that a successor took over from a failed leader. The first election is
    /// not one of them.
    pub failovers: u64,
    /// The seconds from a leader's failure until its successor serves. An unfinished failover
    /// counts with its time so far.
    pub failover: Option<Stat>,
    /// The time at which the last leader failed, while it has no successor.
    pub leader_failed_at: Option<Time>,
    /// The time at which all shards had their replicas again. It is absent if none ever lacked a
    /// replica, if one still does, or if one is lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub shards_replicated_at: Option<Time>,
    // A scenario's `compare` section adds a client that sends test writes.
    /// The seconds from sending a write to its acknowledgement, in a scenario with `compare`.
    pub write_latency: Option<Stat>,
    /// The number of reads that were requested from control nodes, including those that got no
    /// answer.
    pub reads: u64,
    /// The number of answers to the outermost clients that lack the result of an optional call.
    pub degraded: u64,
    /// The overdue changes: at most one each for containers, requests and the membership.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub stuck_changes: Vec<StuckChange>,
}

impl Progress {
    /// Returns whether a task or a change is stuck although no fault explains that.
    pub fn violates_liveness(&self) -> bool {
        self.unfinished.as_ref().is_some_and(|unfinished| unfinished.is_violation)
            || self.stuck_changes.iter().any(|change| change.is_violation)
    }
}

/// The tasks that have arrived and not ended, with the reason and the liveness verdict.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
#[cfg_attr(feature = "schema", schemars(rename = "Unfinished"))]
pub struct UnfinishedWork {
    /// The number of unfinished tasks. It excludes periodic jobs that are released as the run ends,
    /// so it may be 0.
    pub tasks: u64,
    /// The number of stuck tasks, or 0 if all tasks are running or waiting their turn.
    pub stuck: u64,
    /// The time at which the first task became stuck or, if none is stuck, the arrival time of the
    /// oldest task.
    pub since: Time,
    /// The main reason why the tasks are unfinished.
    pub cause: Cause,
    /// The name of the worker or the service that the cause is about, or empty.
    pub subject: String,
    /// The longest wait that the scenario's timeouts and delays alone can explain.
    pub bound: Duration,
    /// Whether liveness is violated.
    #[serde(rename = "broken")]
    pub is_violation: bool,
    /// An English sentence that summarises the other fields.
    pub sentence: String,
}

macro_rules! causes {
    ($($name:ident: $description:literal,)+) => {
        /// The reason why tasks are unfinished or a change is stuck. If several apply, the first in
        /// declaration order is reported.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
        #[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
        #[serde(rename_all = "snake_case")]
        #[non_exhaustive]
        #[allow(missing_docs)]
        pub enum Cause { $($name,)+ }

        impl Cause {
            /// Every cause.
            pub const ALL: &'static [Self] = &[$(Self::$name,)+];

            /// Returns an English clause that describes the cause, with `{0}` as a placeholder for
            /// [`UnfinishedWork::subject`].
            pub fn words(self) -> &'static str {
                match self { $(Self::$name => $description,)+ }
            }
        }
    };
}

// Each row is a variant of `Cause` and its description, in which `{0}` is the worker or service
// concerned.
causes! {
    NoCommit: "the control plane records nothing, although a majority is up",
    Unnoticed: "{0} is down, and the failure detector does not notice",
    FalseAlarm: "workers are up, and the failure detector has declared them down",
    Idle: "workers have room, and do not run the work",
    NoQuorum: "no majority of the control nodes is up",
    LogLost: "the log was in memory only, and too few control nodes still have it",
    NoPrimary: "the view service is down, or a server without which it cannot change the view",
    DiskFull: "a control node's disk is full",
    Partition: "the network is cut or impaired",
    Unsafe: "a rule of the protocol is broken",
    TooSlow: "messages, disks or control nodes are too slow for the protocol's timeouts",
    Undetected: "{0} is down or paused, and there is no failure detector",
    NoWorker: "no worker that may take the work is up and in service",
    NoContainer: "no container of {0} is ready",
    NoShard: "no node that holds the shard is up",
    NoRoom: "no worker that is up is large enough, or its containers hold the room",
    HeldWorkers: "workers are held by tasks whose calls are not answered, as when those need the same workers (deadlock)",
    GangDeadlock: "gangs each hold a part of the cluster and wait for the rest (deadlock)",
    GangTooLarge: "a job needs more at once than the workers that are up have, or than its queue may use",
    Restarted: "work is lost before it ends and starts again, as when workers crash or are falsely suspected",
    Congested: "the control plane is given more to record than it can commit",
    Abandoned: "the workers are busy with attempts that their clients have given up",
    Overload: "work has arrived faster than its workers finish it",
    InProgress: "the run ended while work was in progress",
    DeafLeader: "the leader can send but hears no majority, and without a quorum check it is never replaced",
    PausedReplica: "{0} is paused, and its calls wait until it resumes",
    LearnerBehind: "the new member {0} has not caught up with the leader",
    HungContainer: "a container of {0} hangs, and its requests wait until it is restarted",
    ShardWithoutContainer: "the shards that they read are on nodes without a ready container of {0}",
}

impl Cause {
    /// Returns [`Cause::words`] with `subject` in place of the placeholder.
    fn describe(self, subject: &str) -> String {
        match self.words().split_once("{0}") {
            Some((before, after)) => format!("{before}{subject}{after}"),
            None => self.words().to_owned(),
        }
    }
}

impl UnfinishedWork {
    /// Returns the summary sentence, using `since` as the formatted value of
    /// [`UnfinishedWork::since`].
    pub fn describe(&self, since: &str) -> String {
        let Self { tasks, stuck, .. } = *self;
        if tasks == 0 {
            return "All work is done, and the next periodic jobs are released as the run ends."
                .to_owned();
        }
        let state = match stuck {
            0 if tasks == 1 => String::new(),
            0 => "the oldest ".to_owned(),
            _ if stuck == tasks => "stuck ".to_owned(),
            _ => format!("{stuck} of them stuck "),
        };
        let noun = if tasks == 1 { "task is" } else { "tasks are" };
        let reason = self.cause.describe(&self.subject);
        format!("{tasks} {noun} unfinished, {state}since {since}: {reason}.")
    }
}
