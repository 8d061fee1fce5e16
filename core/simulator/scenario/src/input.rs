//! Inputs: the actions that a user or a script can apply to a run.

mod faults;
mod load;
mod prefixed;

pub use load::LoadChange;

use super::{Client, Errors, Fails, Image, NodeSpec, Submit, TimedCondition};
use serde::{Deserialize, Serialize};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::policy::Stack;
use switchyard_consensus::Capabilities;
use switchyard_policies::admit::Admit;
use switchyard_policies::balance::BalancePolicy;
use switchyard_policies::detect::DetectPolicy;
use switchyard_policies::guard::Guard;
use switchyard_policies::heal::Heal;
use switchyard_policies::place::PlacePolicy;
use switchyard_policies::predict::PredictPolicy;
use switchyard_policies::queue::QueuePolicy;
use switchyard_policies::retry::RetryPolicy;
use switchyard_policies::standby::StandbyPolicy;
use switchyard_text::{Phrase, phrase};

/// The name for whichever control node leads when an input is applied.
pub const LEADER: &str = switchyard_trace::predicate::LEADER;

/// The name for the next control node after the leader that is up, unless a worker has this name.
pub const FOLLOWER: &str = "follower";

/// The name for the control nodes that a partition does not list, unless a worker has this name.
pub const OTHER_CONTROL_NODES: &str = "others";

/// The name of the gateway, where tasks enter.
pub const GATEWAY: &str = "gateway";

/// The name of the one control node of a control plane that is not replicated.
pub const SINGLE_CONTROL_NODE: &str = "control";

/// The name for all peers of the other end of an impaired link.
pub const ALL_PEERS: &str = "all";

/// The prefix that turns the name of a task class into the name of its client, as in `client/web`.
pub const CLIENT_PREFIX: &str = "client/";

/// The error message for corrupting a disk under a protocol without [`Capabilities::corruption`].
pub(super) const CORRUPTION_UNSUPPORTED: Phrase = phrase!(
    "unsupported: only the log of Raft can be corrupted",
    "不支持：只有 Raft 的日志可以被损坏"
);

/// Script step: an input and its time, written as one map such as `{at: 12s, crash: w3}`.
#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// Time of the step.
    pub at: Time,
    /// Input to apply.
    pub input: Input,
}

/// Input to a run, from a script or a user, and the only way to change a run. Nodes and tasks are
/// given by name.
///
/// Where a worker's name is expected, a label such as `zone=a` means every worker in service that
/// has it: in `crash`, `restart`, `pause`, `resume`, `slow`, `stall`, `warn`, `remove_node`,
/// `drain`, `uncordon`, `isolate`, `corrupt_results`, the groups of `partition`, and one end of
/// `cut` and `impair`. `zone` and `region` also mean the labels of Kubernetes. The name of a group
/// of nodes means its workers, and the name of a region its workers and, for crashes, pauses and
/// faults of the network, its control nodes.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Input"))]
#[serde(rename_all = "snake_case", deny_unknown_fields, remote = "Self")]
pub enum Input {
    /// Crashes the named worker or control node, which loses everything but its disk. Here and in
    /// other steps, a label such as `zone=a` selects every worker that has it, a group's or a
    /// region's name all of its nodes, and `leader` or `follower` selects a control node by its
    /// role.
    Crash(String),
    /// Restarts the named node after a crash: a worker without tasks, a control node from its disk.
    Restart(String),
    /// Pauses the named node, which keeps its state until `resume`.
    Pause(String),
    /// Resumes the named node after a pause.
    Resume(String),
    /// Changes the speed of a worker, or the processing delay of a control node.
    Slow(Slow),
    /// Adds worker nodes.
    AddNode(NodeSpec),
    /// Removes the named worker; its tasks are rescheduled.
    RemoveNode(String),
    /// Submits tasks.
    Submit(Submit),
    /// Changes the queue discipline, `policies.queue`.
    #[cfg_attr(small_program, serde(skip))]
    SetQueue(QueuePolicy),
    /// Changes the load balancer, `policies.balance`.
    #[cfg_attr(small_program, serde(skip))]
    SetBalance(BalancePolicy),
    /// Changes the placement policy, `policies.place`.
    #[cfg_attr(small_program, serde(skip))]
    SetPlace(PlacePolicy),
    /// Changes the predictor, `policies.predict`, for tasks that arrive from now on.
    #[cfg_attr(small_program, serde(skip))]
    SetPredict(PredictPolicy),
    /// Partitions the network into 2 or more groups of names, until `heal`; nodes in no group still
    /// reach all groups. `others` stands for the control nodes that are not named.
    Partition(Vec<Vec<String>>),
    /// Cuts a link in one direction, until `heal`.
    Cut(DirectedLink),
    /// Heals all partitions, cuts, isolations and impaired links; written `heal: all`.
    Heal(All),
    /// Forces an election timeout on the named control node, which starts an election.
    Timeout(String),
    /// Transfers leadership to the named control node.
    Transfer(String),
    /// Isolates the named node from all its peers, until `heal`.
    Isolate(String),
    /// Impairs a link in one direction, until `heal`: it loses, duplicates or delays messages.
    Impair(Impair),
    /// Sets the clock drift of a control node.
    Drift {
        /// Name of the control node.
        node: String,
        /// Clock rate, as a factor from 0.1 to 10: 1.1 is 10% fast.
        rate: f64,
    },
    /// Fills the disk of the named control node, which accepts no writes until `free_disk`.
    FillDisk(String),
    /// Frees the disk of the named control node, which accepts writes again.
    FreeDisk(String),
    /// Sets the disk latency of a control node. A crash loses the writes that are not yet durable.
    SlowDisk {
        /// Name of the control node.
        node: String,
        /// Time to make a write durable (fsync).
        sync: Duration,
    },
    /// Makes a control node's disk lie: a crash loses the latest writes although they were reported
    /// as durable. Protocols rely on their disks, so this may violate safety.
    LyingDisk {
        /// Name of the control node.
        node: String,
        /// Maximum number of writes that a crash loses; 0 makes the disk reliable again.
        writes: u32,
    },
    /// Makes the named control node take a snapshot and compact its log.
    Snapshot(String),
    /// Changes the membership of the control plane to a new set of voters, creating the nodes that
    /// do not exist yet.
    SetReplicas {
        /// Names of the voters after the change, such as `[n1, n2, n4]`.
        voters: Vec<String>,
        /// Method of the membership change.
        #[serde(default)]
        #[serde(rename = "way")]
        mode: MembershipMethod,
    },
    /// Asks the leader to add the named control node as a learner, which gets the log but has no
    /// vote. The node is created if it does not exist.
    AddLearner(String),
    /// Asks the leader to promote the named control node to a voter, as a single-server change.
    Promote(String),
    /// Asks the leader to remove the named control node, as a single-server change.
    RemoveMember(String),
    /// Expires all election timers now, to provoke a split vote; written `split_vote: all`.
    SplitVote(All),
    /// Sets all election timers to expire together with the latest one; written
    /// `align_timers: all`.
    AlignTimers(All),
    /// Staggers the election timers so that they expire far apart; written `spread_timers: all`.
    SpreadTimers(All),
    /// Sends a client's read to the named control node.
    Read(String),
    /// Starts a rolling update of a service to a new image.
    #[cfg_attr(small_program, serde(skip))]
    Update(Rollout),
    /// Scales a service to a number of replicas.
    Scale {
        /// Name of the service.
        service: String,
        /// New number of replicas.
        replicas: u16,
    },
    /// Drains the named worker: its containers are evicted as far as disruption budgets allow, and
    /// it gets no new containers or tasks.
    Drain(String),
    /// Uncordons the named worker after a drain, so that it gets work again.
    Uncordon(String),
    /// Stops all services in reverse dependency order; written `down: all`.
    Down(All),
    /// Starts all services again after `down`, in dependency order; written `up: all`.
    Up(All),
    /// Sends a client's read with a given read mode, instead of the control plane's own.
    ReadAs {
        /// Name of the control node.
        node: String,
        /// Read mode; `lease` needs a control plane with `reads: lease`.
        #[serde(rename = "way")]
        mode: ControlReadMode,
    },
    /// Drops a message in flight, given by the number of the event that sent it. On a connection it
    /// is retransmitted later.
    Drop(u64),
    /// Holds a message in flight, given by the number of the event that sent it.
    Hold(u64),
    /// Delivers a message in flight now, given by the number of the event that sent it.
    Deliver(u64),
    /// Sends a client's write of 1 character to the leader, to be appended to the log. It is not
    /// retried.
    Write(char),
    /// Changes the client settings, `policies.client`.
    #[cfg_attr(small_program, serde(skip))]
    SetClient(Client),
    /// Changes the retry policy, `policies.retry`.
    #[cfg_attr(small_program, serde(skip))]
    SetRetry(RetryPolicy),
    // Guards are retry budgets, circuit breakers and concurrency limits. A `Stack` lists policies
    // that apply together.
    /// Replaces the guards of every client, `policies.guard`, and resets their state.
    #[cfg_attr(small_program, serde(skip))]
    SetGuard(Stack<Guard>),
    /// Changes the admission control, `policies.admit`.
    #[cfg_attr(small_program, serde(skip))]
    SetAdmit(Stack<Admit>),
    /// Changes the error injection, `errors`.
    #[cfg_attr(small_program, serde(skip))]
    SetErrors(Errors),
    /// Changes the failure detector, `policies.detect`.
    #[cfg_attr(small_program, serde(skip))]
    SetDetect(DetectPolicy),
    /// Changes the self-healing rules, `policies.heal`.
    #[cfg_attr(small_program, serde(skip))]
    SetHeal(Stack<Heal>),
    /// Changes the standby mode of spares, `policies.standby`.
    #[cfg_attr(small_program, serde(skip))]
    SetStandby(StandbyPolicy),
    /// Pauses a worker for a given time, then resumes it. With `node: message/12`, delays the
    /// message that event 12 sent by that time.
    Stall(TimedCondition),
    /// Makes a worker show signs of failure for a given time, then crash.
    Warn(TimedCondition),
    /// Cancels all open requests of the named class. `cut/n1<->n2` instead mends that link in both
    /// directions, and `script/faults` cancels the pending faults and repairs that are random or
    /// listed above this step.
    Cancel(String),
    /// Corrupts a log entry on a control node's disk (Raft only). The node reads it when it
    /// restarts.
    CorruptDisk {
        /// Name of the control node.
        node: String,
        /// Position of the entry, counted back from the last one, which is 0. In a shorter log the
        /// first entry is corrupted.
        #[serde(default)]
        back: u32,
    },
    /// Corrupts the results on the named worker's disk; needs `disks.results`. The worker reads
    /// them when it restarts.
    CorruptResults(String),
    /// Empties the caches of a class, or else those on a worker, a group, a region or the workers
    /// with a label.
    Flush(String),
    /// Scales the arrival rate of sources, and leaves the sizes of their tasks alone. Cycles and
    /// the rows of a table keep their times, and bursts their mean lengths.
    SetLoad(LoadChange),
    /// Postpones the arrival of a message; written `stall: {node: message/12, for: 1s}`.
    #[serde(skip)]
    DelayMessage {
        /// The number of the event that sent the message.
        message: u64,
        /// The additional delay.
        by: Duration,
    },
    /// Mends both directions of the link between the named sites; written `cancel: cut/n1<->n2`.
    #[serde(skip)]
    MendLink(String, String),
    /// Cancels the pending faults and repairs that are random or listed earlier in the script;
    /// written `cancel: script/faults`.
    #[serde(skip)]
    CancelFaults,
}

impl Input {
    /// Returns the input's key in a script if it concerns clients, detectors, healing or spares.
    pub fn resilience_key(&self) -> Option<&'static str> {
        Some(match self {
            Self::SetClient(_) => "set_client",
            Self::SetRetry(_) => "set_retry",
            Self::SetGuard(_) => "set_guard",
            Self::SetAdmit(_) => "set_admit",
            Self::SetErrors(_) => "set_errors",
            Self::SetDetect(_) => "set_detect",
            Self::SetHeal(_) => "set_heal",
            Self::SetStandby(_) => "set_standby",
            Self::Stall(_) => "stall",
            Self::Warn(_) => "warn",
            Self::Cancel(_) => "cancel",
            _ => return None,
        })
    }

    /// Returns whether the input requires simulated clients that wait for responses.
    pub fn needs_clients(&self) -> bool {
        matches!(
            self,
            Self::SetClient(_)
                | Self::SetRetry(_)
                | Self::SetGuard(_)
                | Self::SetAdmit(_)
                | Self::SetErrors(_)
        )
    }

    /// Checks that a consensus protocol with `abilities` supports this input.
    ///
    /// # Errors
    /// Returns an error that names the missing feature if the protocol does not support the input.
    pub fn check_supported(&self, abilities: Capabilities) -> Result<(), Phrase> {
        match self {
            Self::SetReplicas { .. }
            | Self::AddLearner(_)
            | Self::Promote(_)
            | Self::RemoveMember(_)
                if !abilities.membership =>
            {
                Err(phrase!(
                    "unsupported: the members of this protocol are fixed",
                    "不支持：这个协议的成员是固定的"
                ))
            }
            Self::CorruptDisk { .. } if !abilities.corruption => Err(CORRUPTION_UNSUPPORTED),
            Self::Transfer(_) if !abilities.transfer => Err(phrase!(
                "unsupported: this protocol has no transfer of leadership",
                "不支持：这个协议不能移交领导权"
            )),
            _ => Ok(()),
        }
    }
}

/// One-way network link. Each end is a node name, `gateway`, or `client/` followed by a class.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Way"))]
#[serde(deny_unknown_fields)]
pub struct DirectedLink {
    /// Name of the sender.
    pub from: String,
    /// Name of the receiver.
    pub to: String,
}

/// Change of a node's speed: `factor` for a worker, `delay` for a control node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Slow {
    /// Name of the worker or control node.
    pub node: String,
    /// New speed of a worker, as a factor of its original speed from 0.001 to 100; required for a
    /// worker. Default: none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub factor: Option<f64>,
    /// Processing time of a control node per message and timer, initially 0; required for a control
    /// node. Default: none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub delay: Option<Duration>,
}

impl Slow {
    /// Creates a change that sets a worker's speed to `factor` times its original speed.
    pub fn worker(node: String, factor: f64) -> Self {
        Self { node, factor: Some(factor), delay: None }
    }

    /// Creates a change that makes a control node take `delay` to handle each message and timer.
    pub fn control(node: String, delay: Duration) -> Self {
        Self { node, factor: None, delay: Some(delay) }
    }
}

/// Impairment of a one-way network link: message loss, duplication and delay.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Impair {
    /// Name of the sender, or `all` for every peer of `to`.
    pub from: String,
    /// Name of the receiver, or `all` for every peer of `from`.
    pub to: String,
    /// Probability that a message is lost, from 0 to 1. Default 0.
    #[serde(default, skip_serializing_if = "super::is_zero")]
    pub loss: f64,
    /// Probability that a message is duplicated, from 0 to 1; a connection drops the duplicate.
    /// Default 0.
    #[serde(default, skip_serializing_if = "super::is_zero")]
    pub duplicate: f64,
    /// Maximum extra delay: each message gets a random delay up to this, so messages may be
    /// reordered. Default 0 s.
    #[serde(default, skip_serializing_if = "is_no_time")]
    pub delay: Duration,
}

/// Rolling update of a service.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Rollout {
    /// Name of the service.
    pub service: String,
    /// New container image.
    pub image: Image,
    /// Failure injection for the new containers. Default: they never fail.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fails: Option<Fails>,
}

/// Method of a membership change in the control plane.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", schemars(rename = "ChangeWay"))]
pub enum MembershipMethod {
    /// Joint consensus: all members change at once.
    #[default]
    Joint,
    /// Single-server changes: one member at a time.
    Single,
}

/// Read mode of the control plane.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", schemars(rename = "ReadWay"))]
pub enum ControlReadMode {
    /// Stale read: answered at once from the node's local state.
    Stale,
    /// Read index: answered after a majority has confirmed the leader.
    #[default]
    ReadIndex,
    /// Lease read: answered at once while the leader holds a lease.
    Lease,
}

/// The keyword `all`, for steps that take no other argument.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum All {
    /// The only value.
    #[default]
    All,
}

fn is_no_time(time: &Duration) -> bool {
    time.is_zero()
}
