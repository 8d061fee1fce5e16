//! The trace: the event types, and the sinks that consume a stream of them.
//!
//! The world (the simulation) emits every event exactly once, in order, to a [`Sink`]. A sink may
//! keep events ([`Trace`]), hash them ([`Fingerprint`]), or ignore them (`()`, which also lets the
//! compiler leave out the work of making them). Every decision carries its reason as data: the
//! rule, and the [`DecisionCandidate`]s that were compared.
//!
//! Many events mention the ledger, which is the control plane's authoritative record of tasks and
//! containers.

mod accessors;
mod scaling;
mod container;
mod disk;
mod fingerprint;
mod resilience;
mod job;
mod record;
mod sink;

pub use container::{DisplacementReason, ExitReason, StopReason};
pub use disk::{ChecksumPolicy, DiskEvent, RepairMessage};
pub use fingerprint::Fingerprint;
pub use job::JobEvent;
pub use record::Trace;
pub use resilience::{ReconfiguredPart, ResilienceEvent, ResilienceMessage};
pub use scaling::{RetirementReason, ScaleBasis, ScaleLimit, ScalingEvent};
pub use sink::{AnySink, Discard, Sink};
pub use switchyard_base::candidate::{
    CandidateId, CandidateVerdict, DecisionCandidate, RECORDED_CANDIDATES_MAX,
};
pub use switchyard_consensus::{Invariant, Violation};

use serde::Serialize;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ClassId, ContainerId, NodeId, ReplicaId, Seq, ServiceId, TaskId};
use switchyard_consensus::raft::Why as RaftWhy;
use switchyard_consensus::{AnyNote, MessageName, MessagePurpose};

/// A participant in the simulated system, at which events occur.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Site {
    /// The client that sends the tasks of one class.
    Client(ClassId),
    /// The gateway through which tasks enter the system.
    Gateway,
    /// A node of the control plane: its copy of the ledger, and its dispatcher while it leads.
    Control(ReplicaId),
    /// A worker node.
    Worker(NodeId),
}

/// An event in the trace of a run.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Event {
    /// The event's sequence number in the trace.
    pub seq: Seq,
    /// The simulated time of the event.
    pub at: Time,
    /// The site at which the event occurred.
    pub site: Site,
    /// The event that caused this one, or `None` if it comes from outside the system.
    pub cause: Option<Seq>,
    /// The event's type and details.
    pub kind: EventKind,
}

/// The type and details of an event. The fields `task`, `node` and `attempt` identify its subject,
/// and `why` holds the reason for a decision.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "event", rename_all = "snake_case")]
#[allow(missing_docs)]
pub enum EventKind {
    /// A client has a new task and sends it to the gateway.
    TaskArrived { task: TaskId, class: ClassId, work: Duration, priority: i32 },
    /// The ledger recorded the task: from here on it cannot be lost.
    TaskSubmitted { task: TaskId },
    /// The dispatcher assigned the task to a node, and the ledger recorded it. `attempt` is the
    /// fencing token.
    TaskAssigned { task: TaskId, node: NodeId, attempt: u32, why: DecisionReason },
    /// The task is recorded, and waits for its `unfinished` dependencies.
    TaskHeldBack { task: TaskId, unfinished: u32 },
    /// The task's last dependency is completed, so it may run.
    TaskReleased { task: TaskId },
    /// The task entered a queue: the central one at the control plane, or a worker's own.
    TaskQueued { task: TaskId, length: u32 },
    /// A worker began or resumed the task.
    TaskStarted {
        task: TaskId,
        node: NodeId,
        attempt: u32,
        remaining: Duration,
        why: DecisionReason,
    },
    /// A worker stopped the task before its end, for example because its time slice expired, the
    /// task `by` displaced it, or the control plane recalled it.
    TaskPreempted {
        task: TaskId,
        node: NodeId,
        attempt: u32,
        remaining: Duration,
        by: Option<TaskId>,
        why: DecisionReason,
    },
    /// A worker finished the task's work.
    TaskFinished { task: TaskId, node: NodeId, attempt: u32 },
    /// The ledger recorded the task as completed, which is final.
    TaskCompleted { task: TaskId, node: NodeId, attempt: u32, turnaround: Duration, late: bool },
    /// The task went back to the dispatcher with a new attempt number.
    TaskRequeued { task: TaskId, attempt: u32, reason: RequeueReason },
    /// The task was rejected: a queue was full, it can never run, or it was dropped.
    TaskRejected { task: TaskId, reason: RejectReason },
    /// The ledger or a worker refused a message with an outdated attempt number.
    Fenced { task: TaskId, node: NodeId, attempt: u32, current: u32, what: MessageKind },
    /// A message was sent to `to`, and is due to arrive at `due`. Messages without latency are not
    /// traced.
    MessageSent { to: Site, due: Time, what: MessageKind, task: Option<TaskId> },
    /// The message sent as event `message` arrived.
    MessageDelivered { message: Seq, what: MessageKind },
    /// The message sent as event `message` was lost.
    MessageDropped { message: Seq, what: MessageKind, reason: DropReason },
    /// A worker crashed and lost its work in progress.
    NodeCrashed { node: NodeId, lost: u32 },
    /// A worker restarted without its previous work.
    NodeRestarted { node: NodeId },
    /// A worker was paused, and keeps its state.
    NodePaused { node: NodeId },
    /// A paused worker resumed.
    NodeResumed { node: NodeId },
    /// A worker's speed changed to `speed`, in thousandths.
    NodeSlowed { node: NodeId, speed: u32 },
    /// A worker joined.
    NodeAdded { node: NodeId },
    /// A worker was taken out of service.
    NodeRemoved { node: NodeId },
    /// The failure detector declared the node down, after hearing nothing from it for `silence`.
    /// The limit is `timeout`.
    NodeDown { node: NodeId, silence: Duration, timeout: Duration },
    /// The failure detector heard from the node again.
    NodeUp { node: NodeId },
    /// A policy was changed during the run. `index` is the new policy's index in its family's
    /// table.
    PolicyChanged { family: PolicyFamily, index: u8 },
    /// Raft made a decision, and `note` holds its reason. Programs match on these reasons, so other
    /// protocols have a separate variant, [`EventKind::Protocol`].
    Consensus { note: Box<RaftWhy> },
    /// A new leader has applied everything that earlier leaders may have recorded, and starts
    /// scheduling. `open` is the number of unfinished tasks.
    TookOffice { term: u64, open: u32 },
    /// A control node stopped acting as the leader.
    LeftOffice { term: u64 },
    /// A worker refused a command from the deposed leader of `term`, because it has heard from the
    /// leader of term `current`.
    OrderRefused {
        task: TaskId,
        node: NodeId,
        attempt: u32,
        term: u32,
        current: u32,
        what: MessageKind,
    },
    /// A control node crashed. `lost` is the number of writes that were not yet durable.
    ReplicaCrashed { lost: u32 },
    /// A control node restarted from its durable state.
    ReplicaRestarted,
    /// A control node was paused.
    ReplicaPaused,
    /// A paused control node resumed.
    ReplicaResumed,
    /// A control node's clock rate changed to `rate`, in thousandths.
    ClockChanged { rate: u32 },
    /// A control node's disk became full, or has free space again.
    DiskChanged { full: bool },
    /// A control node's disk now takes `sync` to make a write durable.
    DiskSlowed { sync: Duration },
    /// A control node was created. It is not yet a member of the cluster.
    ReplicaAdded,
    /// The link from the event's site to `to` now loses, duplicates or delays messages.
    LinkImpaired { to: Site },
    /// A control node answered a read from its state as of log entry `index`. Entries up to
    /// `recorded` had been recorded when the read was requested, so a smaller `index` means a stale
    /// read.
    ReadAnswered { index: u64, recorded: u64 },
    /// A control node refused a read, because it is not the leader or cannot confirm that it is.
    ReadRefused { leader: Option<ReplicaId> },
    /// The network was cut. `ways` is the number of directed links that were newly cut.
    NetworkCut { ways: u32 },
    /// The network was healed.
    NetworkHealed,
    /// The ledger has a new container, which waits for a node.
    ContainerCreated { container: ContainerId, service: ServiceId, replica: u16, version: u16 },
    /// A node was chosen for the container, and the ledger recorded it. `attempt` is the fencing
    /// token.
    ContainerPlaced { container: ContainerId, node: NodeId, attempt: u32, why: DecisionReason },
    /// No node is feasible for the container. The event's candidates give the reasons.
    ContainerUnplaced { container: ContainerId, why: DecisionReason },
    /// A node began to fetch the container's image, or waits for it, until `due`.
    ContainerPulling { container: ContainerId, node: NodeId, due: Time },
    /// A node started the container. `restarts` is the number of earlier starts.
    ContainerStarted { container: ContainerId, node: NodeId, restarts: u32 },
    /// The container is healthy: a health check passed or, if it has none, its start-up time has
    /// elapsed.
    ContainerHealthy { container: ContainerId, node: NodeId },
    /// A health check failed. `failures` is the number of consecutive failures, or 0 while failures
    /// do not count yet.
    HealthCheckFailed { container: ContainerId, node: NodeId, failures: u32, retries: u32 },
    /// Too many checks failed in a row: the node stops the container.
    ContainerUnhealthy { container: ContainerId, node: NodeId },
    /// The container ended.
    ContainerExited { container: ContainerId, node: NodeId, exit: ExitReason },
    /// The container has failed `failures` times in a row, and its node waits for `delay` before
    /// restarting it.
    ContainerBackedOff { container: ContainerId, node: NodeId, failures: u32, delay: Duration },
    /// The container failed after `restarts` restarts, and will not be restarted again.
    ContainerGivenUp { container: ContainerId, node: NodeId, restarts: u32 },
    /// The ledger recorded that the container must stop.
    ContainerStopping { container: ContainerId, reason: StopReason },
    /// The container was removed from the ledger.
    ContainerRemoved { container: ContainerId },
    /// The container was unassigned from its node.
    ContainerDisplaced {
        container: ContainerId,
        node: NodeId,
        attempt: u32,
        reason: DisplacementReason,
    },
    /// A worker refused a container command from the deposed leader of `term`, because it has heard
    /// from the leader of term `current`.
    ContainerOrderRefused {
        container: ContainerId,
        node: NodeId,
        attempt: u32,
        term: u32,
        current: u32,
    },
    /// A service's desired number of containers changed to `replicas`.
    ServiceScaled { service: ServiceId, replicas: u16 },
    /// A service's desired version changed to `version`.
    ServiceUpdated { service: ServiceId, version: u16 },
    /// All containers of a service are at `version` and ready or, for a job, completed.
    ServiceSettled { service: ServiceId, version: u16 },
    /// A node started draining: its containers will be evicted, and it receives no new work.
    NodeDraining { node: NodeId },
    /// A container cannot be evicted from a draining node: its service has `ready` ready
    /// containers, and `must_stay` of them must remain.
    DrainBlocked { container: ContainerId, node: NodeId, ready: u16, must_stay: u16 },
    /// A draining node has no containers left.
    NodeDrained { node: NodeId },
    /// A drained node accepts work again.
    NodeUncordoned { node: NodeId },
    /// All services are started again if `up` is true. Otherwise all containers are stopped, with
    /// dependencies last.
    ServicesSwitched { up: bool },
    /// An invariant was violated.
    Broken { violation: Violation },
    /// The task left its processor for an I/O that is done at `until`.
    TaskBlocked { task: TaskId, node: NodeId, attempt: u32, remaining: Duration, until: Time },
    /// The task's I/O is done: it waits for a processor again.
    TaskUnblocked { task: TaskId },
    /// The queue's policy moved every task to its highest priority level.
    QueueBoosted,
    /// A control node's disk now reports up to `writes` writes as durable although they are not. 0
    /// ends the fault.
    DiskLies { writes: u32 },
    /// A crash lost `writes` writes that the disk had reported as durable.
    DiskForgot { writes: u32 },
    /// A control node now takes `delay` to process each message and timer. 0 restores its normal
    /// speed.
    ReplicaSlowed { delay: Duration },
    /// The ledger opened a session for a client.
    SessionOpened { session: u32 },
    /// A client repeated a submission that the ledger recorded as entry `index`, and gets the
    /// original response.
    SubmitRepeated { task: TaskId, session: u32, serial: u32, index: u64 },
    /// The container fails its checks and is marked as not ready, but keeps running.
    ContainerUnready { container: ContainerId, node: NodeId },
    /// A job failed after `failures` container failures, and its remaining containers are stopped.
    ServiceFailed { service: ServiceId, failures: u32 },
    /// A consensus protocol other than Raft made a decision, and `note` holds its reason.
    #[serde(rename = "consensus")]
    Protocol { note: Box<AnyNote> },
    /// An event about resilience. It is serialised under the inner event's name.
    #[serde(untagged)]
    #[cfg_attr(small_program, serde(skip))]
    Resilience(Box<ResilienceEvent>),
    /// An event about corrupted data. It is serialised under the inner event's name.
    #[serde(untagged)]
    Disk(DiskEvent),
}

/// The reason for a scheduling decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Why"))]
pub struct DecisionReason {
    /// The rule that decided.
    pub rule: Rule,
    /// The total number of candidates. The trace keeps at most [`RECORDED_CANDIDATES_MAX`] of them.
    pub among: u32,
}

/// The rule that made a scheduling decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Rule {
    /// The queue discipline with this index in its policy table.
    Queue(u8),
    /// The load balancer with this index in its policy table.
    Balance(u8),
    /// The placement policy with this index in its policy table.
    Place(u8),
    /// The time slice expired.
    Slice,
    /// No queue policy of the worker decided: it followed a command of the control plane, or
    /// stopped a task that was dropped.
    Order,
    /// An earlier leader made the decision, and its reason is no longer available.
    Inherited,
    /// The kube-scheduler chose the node with the largest weighted sum of scores among those that
    /// pass all filters.
    Kube,
    /// The batch scheduler chose a node that holds the task's input, or else the one with the most
    /// free processors.
    Batch,
}

/// The kind of a policy, which determines the table that lists it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs)]
pub enum PolicyFamily {
    Queue,
    Balance,
    Place,
    // Predicts the work of tasks.
    Predict,
}

/// The reason why a task went back to the dispatcher.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum RequeueReason {
    /// The task's node is believed to be down.
    NodeLost,
    /// The task's node was taken out of service.
    NodeRemoved,
    /// The node refused the task or had lost it.
    NodeRestarted,
    /// The central queue preempted the task in favour of another.
    Preempted,
    /// The task's time slice expired.
    SliceOver,
    /// The task is doing I/O, and will be dispatched again afterwards.
    Blocked,
    /// The worker dropped the task, which is rejected next.
    Dropped,
}

/// The reason why a task was rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum RejectReason {
    /// The queue is full.
    QueueFull,
    /// No node is large enough.
    NoNodeFits,
    /// A task that this one depends on was rejected.
    DependencyRejected,
    /// The task was dropped. The causing event holds the reason.
    Dropped,
}

/// The type of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum MessageKind {
    /// A task submission, from a client to the gateway.
    Submit,
    /// A notice that a task is done, from the gateway to a client.
    Reply,
    /// A command to run a task, from the control plane to a worker.
    Order,
    /// A command to stop a task and return it, from the control plane to a worker.
    Recall,
    /// A report that a task is done, from a worker to the control plane.
    Report,
    /// A report that a task was stopped, with its remaining work, from a worker to the control
    /// plane.
    Returned,
    /// A heartbeat from a worker to the control plane.
    Heartbeat,
    /// An acknowledgement that a message was recorded, from the control plane to a worker or the
    /// gateway.
    Ack,
    /// A redirection from a control node that is not the leader, to a worker or the gateway.
    Redirect,
    /// An announcement of leadership, from a control node to a worker or the gateway.
    Announce,
    /// An operator's change request, from the gateway to the control plane.
    Operate,
    /// Raft's pre-vote request, which checks whether the sender could win an election.
    PreVote,
    /// Raft's request for a vote.
    RequestVote,
    /// Raft's reply that grants or refuses a vote.
    Vote,
    /// Raft's request to append log entries.
    Append,
    /// Raft's reply on whether the entries were stored.
    AppendReply,
    /// A Raft leader's heartbeat, without new entries.
    LeaderBeat,
    /// A chunk of a Raft snapshot.
    Snapshot,
    /// Raft's reply on how much of a snapshot is stored.
    SnapshotReply,
    /// Raft's request to start an election immediately.
    TimeoutNow,
    /// Raft's request for the log index that a read must reflect.
    ReadIndex,
    /// Raft's reply with the log index that a read must reflect.
    ReadIndexReply,
    /// A notice that a session has expired, from the control plane to the gateway.
    Expired,
    /// A message of a consensus protocol other than Raft, under that protocol's name for it.
    #[serde(untagged)]
    Protocol(MessageName),
    /// A message of a client or of a membership protocol.
    #[serde(untagged)]
    Resilience(ResilienceMessage),
    /// A message between control nodes about a corrupted log entry.
    #[serde(untagged)]
    Repair(RepairMessage),
}

impl MessageKind {
    /// The message kinds of Raft (protocol 0), in the order of its message table. They have their
    /// own variants because Raft was once the only protocol.
    const RAFT_KINDS: [Self; 11] = [
        Self::PreVote,
        Self::RequestVote,
        Self::Vote,
        Self::Append,
        Self::AppendReply,
        Self::LeaderBeat,
        Self::Snapshot,
        Self::SnapshotReply,
        Self::TimeoutNow,
        Self::ReadIndex,
        Self::ReadIndexReply,
    ];

    /// Returns the kind for the consensus message `name`.
    pub fn from_consensus_message(name: MessageName) -> Self {
        match name.protocol {
            0 => Self::RAFT_KINDS[usize::from(name.kind)],
            _ => Self::Protocol(name),
        }
    }

    /// Returns the protocol-independent purpose of a consensus message, or `None` for any other
    /// message.
    pub fn purpose(self) -> Option<MessagePurpose> {
        let raft_index = || Self::RAFT_KINDS.iter().position(|kind| *kind == self);
        match self {
            Self::Protocol(name) => Some(name.purpose()),
            _ => raft_index().map(|kind| MessageName { protocol: 0, kind: kind as u8 }.purpose()),
        }
    }

    /// Returns the name of a consensus message as its protocol's literature spells it.
    pub fn protocol_name(self) -> Option<&'static str> {
        Some(match self {
            Self::Protocol(name) => name.name(),
            Self::PreVote => "PreVote",
            Self::RequestVote => "RequestVote",
            Self::Vote => "RequestVoteReply",
            Self::Append | Self::LeaderBeat => "AppendEntries",
            Self::AppendReply => "AppendEntriesReply",
            Self::Snapshot => "InstallSnapshot",
            Self::SnapshotReply => "InstallSnapshotReply",
            Self::TimeoutNow => "TimeoutNow",
            Self::ReadIndex => "ReadIndex",
            Self::ReadIndexReply => "ReadIndexReply",
            _ => return None,
        })
    }
}

/// The reason why a message was dropped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum DropReason {
    /// The network lost the message.
    Lost,
    /// The receiver is down.
    ReceiverDown,
    /// The link is cut.
    Cut,
    // An input is an action of the user or of the scenario's script.
    /// An input removed the message.
    Taken,
    /// The link or the receiver's inbox is full.
    Full,
    /// The message had already arrived, and the connection discarded the duplicate.
    Duplicate,
}
