//! The events of clients, failure detectors, self-healing, alerts and redundancy.

use super::{JobEvent, ScalingEvent};
use serde::Serialize;
use switchyard_base::clock::Duration;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{NodeId, RequestId, TaskId};
use switchyard_policies::guard::Circuit;
use switchyard_policies::heal::Remedy;

/// An event about resilience. `guard`, `admit` and `heal` are indices into the tables of
/// client-side guard, admission and self-healing policies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "event", rename_all = "snake_case")]
#[allow(missing_docs)]
#[cfg_attr(feature = "schema", schemars(rename = "Incident"))]
pub enum ResilienceEvent {
    /// A client has a new request. Each attempt at it is a task.
    RequestStarted { request: RequestId, client: u32 },
    /// A guard policy holds the request back at its client.
    RequestHeld { request: RequestId, guard: u8 },
    /// The client tries again, or sends a hedged copy.
    RequestRetried { request: RequestId, attempt: u32, hedged: bool },
    /// An attempt failed. It has no task if it never left the client.
    AttemptFailed { request: RequestId, task: Option<TaskId>, reason: Failure },
    /// The client received the response.
    RequestAnswered { request: RequestId, task: TaskId, attempts: u32, latency: Duration },
    /// The client gives up after `attempts` attempts.
    RequestFailed { request: RequestId, reason: Failure, attempts: u32, guard: Option<u8> },
    /// The amount `work` was spent on a response that no client was waiting for, or on an error.
    WorkWasted { task: TaskId, work: Duration },
    /// The server drops the task before starting or finishing it. `queue` is the number of waiting
    /// tasks.
    TaskDropped { task: TaskId, reason: Failure, admit: Option<u8>, queue: u32 },
    /// A client's circuit breaker changes its state.
    CircuitChanged { client: u32, state: Circuit },
    /// A worker did not answer the probes of a peer in the membership protocol.
    NodeSuspected { node: NodeId },
    /// A node refutes the suspicion that it is down.
    SuspicionRefuted { incarnation: u32 },
    /// A worker is predicted to crash.
    FailurePredicted { node: NodeId, after: Duration },
    /// A self-healing policy applies `remedy`.
    Healed { heal: u8, remedy: Remedy },
    /// The scenario's alarm with index `alarm` fires. `value` is its metric in thousandths.
    AlarmFired { alarm: u16, value: u32 },
    /// The alarm's condition no longer holds.
    AlarmResolved { alarm: u16 },
    /// A common cause takes down `units` redundant units.
    CommonFailure { units: u32 },
    /// A spare takes over. `lost` is the period whose writes it lacks.
    TookOver { node: NodeId, lost: Duration },
    /// Fewer redundant units are serving than are needed.
    OutageBegan { serving: u32, needed: u32 },
    /// Enough redundant units are serving again.
    OutageEnded { length: Duration },
    /// An input changed `part` of the scenario.
    Reconfigured { part: ReconfiguredPart },
    // "Data" is the sharded data set, whose shards move between nodes.
    /// An event about autoscalers or data. It is serialised under the inner event's name.
    #[serde(untagged)]
    Elastic(ScalingEvent),
    /// An event about a batch job. It is serialised under the inner event's name.
    #[serde(untagged)]
    Batch(JobEvent),
}

/// The part of a scenario that an [`ResilienceEvent::Reconfigured`] event changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "ReconfiguredPart"))]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs)]
pub enum ReconfiguredPart {
    // The clients' settings.
    Client,
    // The retry policy.
    Retry,
    // The client-side guards against overload, such as circuit breakers.
    Guard,
    // The servers' admission control.
    Admit,
    // The injected request errors.
    Errors,
    // The failure detector.
    Detect,
    // The self-healing policies.
    Heal,
    // The standby mode of spare nodes.
    Standby,
}

/// A message of a client or of a membership protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum ResilienceMessage {
    /// The cancellation of an attempt, from a client to the gateway.
    Cancel,
    /// A liveness probe from one member to another.
    Probe,
    /// A request that a member probe a third member.
    ProbeRequest,
    /// The response to a probe.
    ProbeAck,
    /// Heartbeat counters, gossiped between members.
    Gossip,
}

impl ResilienceEvent {
    /// Returns the task that the event concerns, if any.
    #[inline(never)]
    pub fn task(&self) -> Option<TaskId> {
        match *self {
            Self::AttemptFailed { task, .. } => task,
            Self::Batch(event) => event.task(),
            Self::RequestAnswered { task, .. }
            | Self::WorkWasted { task, .. }
            | Self::TaskDropped { task, .. }
            | Self::Elastic(ScalingEvent::ReadMisdirected { task, .. })
            | Self::Healed { remedy: Remedy::Quarantine { task, .. }, .. } => Some(task),
            _ => None,
        }
    }
}
