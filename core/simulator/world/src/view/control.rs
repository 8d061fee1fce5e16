//! The view of a replicated control plane. Its state machine, the ledger, records the tasks and
//! their assignments to workers.

use super::Health;
use serde::Serialize;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ContainerId, NodeId, RegionId, ReplicaId, ServiceId, TaskId};
use switchyard_consensus::{Details, Index, Numbering, ReplicaView, Term};

/// The protocol of a replicated control plane.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ProtocolView {
    /// The name of the protocol in scenario files.
    pub key: &'static str,
    /// The mapping from the protocol's leadership periods to the term numbers in this view.
    pub numbering: Numbering,
    /// The protocol rule that is deliberately broken, if any.
    pub mistake: Option<&'static str>,
}

/// A node of a replicated control plane.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ControlView {
    /// The ID of the node.
    pub id: ReplicaId,
    /// The name of the node.
    pub name: String,
    /// The region of the node.
    pub region: RegionId,
    /// The region's name; empty when the scenario has none.
    pub region_name: String,
    /// The health of the node.
    pub health: Health,
    /// The state of the node's consensus replica. While the node is down, this is the state with
    /// which it will restart.
    pub replica: ReplicaView,
    /// The replica's state in its protocol's own terminology, if that differs from the terminology
    /// of `replica`.
    pub details: Option<Details>,
    /// The lease that the node holds or has granted.
    pub lease: Option<TimerView>,
    /// Whether the node's dispatcher is making decisions: the node is the leader, and its ledger is
    /// up to date.
    pub serving: bool,
    /// Whether the node believes that it is the leader although a later leader has been elected.
    pub stale: bool,
    /// The election timer, which makes the node campaign.
    pub election: Option<TimerView>,
    /// The heartbeat timer of a leader.
    pub heartbeat: Option<TimerView>,
    /// The last entries of the node's log, at most [`switchyard_consensus::VIEW_LOG_TERMS_MAX`],
    /// ending at `replica.last_index`.
    pub log: Vec<EntryView>,
    /// The rate of the node's clock; 1 is accurate.
    pub clock_rate: f64,
    /// The processing time for each message and timer; 0 unless the node is slow.
    pub delay: Duration,
    /// The number of messages and timers that wait to be processed.
    pub unread: u32,
    /// The number of writes that the node's disk has not made durable yet.
    pub unsynced: u32,
    /// Whether the node's disk is full and accepts no writes.
    pub disk_full: bool,
    /// The maximum number of writes that the disk may falsely report as durable; 0 for a correct
    /// disk.
    pub disk_lies: u32,
    /// The number of writes that are currently falsely reported as durable. The next crash loses
    /// them.
    pub disk_owes: u32,
    /// The number of writes that were reported as durable and then lost in a crash.
    pub disk_forgot: u32,
    /// The indices of the corrupted entries on the node's disk, in ascending order.
    pub disk_corrupted: Vec<Index>,
    /// The number of corrupted entries that the node accepted because it read them without
    /// checksums.
    pub disk_misread: u32,
    /// The number of entries, committed or not, that the node truncated from its log after a failed
    /// checksum.
    pub disk_truncated: u64,
    /// Whether the node is down and asking its peers for intact copies of corrupted entries.
    pub repairing: bool,
    /// The number of open client sessions in the node's copy of the ledger.
    pub sessions: u32,
    /// The number of unfinished tasks in the node's copy of the ledger.
    pub open: u32,
}

/// The counters of a replicated control plane; all 0 with the control plane `none`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(rename = "ControlTally"))]
pub struct ControlCounts {
    /// The latest term that a node that is up has seen.
    pub term: u64,
    /// The number of leaders elected, counted each time that a leader begins to serve.
    pub offices: u64,
    /// Orders of deposed leaders that workers refused.
    pub refused: u64,
    /// The number of reads that returned stale data.
    pub stale_reads: u64,
    /// The index of the last log entry that any node has applied.
    pub entries: u64,
    /// The number of safety violations.
    #[serde(rename = "broken")]
    pub violations: u64,
    /// Microseconds in which no leader served, or only paused ones. A leader that is cut off counts
    /// until it steps down.
    pub leaderless_us: u64,
}

/// A running timer. Its progress is (now − set) / (due − set).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct TimerView {
    /// The time at which the timer was set.
    pub set: Time,
    /// The time at which the timer fires.
    pub due: Time,
}

/// An entry of a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct EntryView {
    /// The index of the entry in the log.
    pub index: Index,
    /// The term of the entry.
    pub term: Term,
    /// The kind of entry.
    pub what: EntryKind,
    /// The task that the entry is about.
    pub task: Option<TaskId>,
    /// The worker that the entry is about.
    pub node: Option<NodeId>,
    /// The container that the entry is about.
    pub container: Option<ContainerId>,
    /// The service that the entry is about.
    pub service: Option<ServiceId>,
    /// The one-character name of a scripted write.
    pub letter: Option<char>,
}

/// The kind of a log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs)]
pub enum EntryKind {
    Noop,
    Membership,
    Submit,
    Reject,
    Assign,
    Finish,
    // Takes a task back from a worker that stopped it, keeping its progress.
    Return,
    Requeue,
    // A worker has joined.
    Join,
    NodeDown,
    NodeUp,
    RemoveNode,
    // Opens a client session.
    Register,
    SetPolicy,
    CreateContainer,
    PlaceContainer,
    // A worker's status report about a container.
    ReportContainer,
    // Takes a container away from a lost worker.
    DisplaceContainer,
    StopContainer,
    ScaleService,
    UpdateService,
    // A service's rollout is complete.
    SettleService,
    DrainNode,
    UncordonNode,
    NodeDrained,
    // Stops all containers.
    ServicesDown,
    // Starts the services again.
    ServicesUp,
    FailJob,
    Write,
    MoveShard,
}
