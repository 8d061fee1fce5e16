//! The events of clients, failure detectors, self-healing, alerts and redundancy.

use super::{Adjustment, JobEvent};
use serde::Serialize;
use switchyard_base::clock::Duration;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{NodeId, RequestId, TaskId};
use switchyard_policies::guard::Circuit;
use switchyard_policies::heal::Remedy;

/// An event about resilience. `guard`, `admit` and `heal` are places in the tables of those families.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "event", rename_all = "snake_case")]
#[allow(missing_docs)]
pub enum Incident {
    /// A client has a new request. Each attempt at it is a task.
    RequestStarted { request: RequestId, client: u32 },
    /// A guard lets the request wait at its client.
    RequestHeld { request: RequestId, guard: u8 },
    /// The client tries again, or sends a hedged copy.
    RequestRetried { request: RequestId, attempt: u32, hedged: bool },
    /// An attempt failed. It has no task if it never left the client.
    AttemptFailed { request: RequestId, task: Option<TaskId>, reason: Failure },
    /// The client has its answer.
    RequestAnswered { request: RequestId, task: TaskId, attempts: u32, latency: Duration },
    /// The client gives up, after so many attempts.
    RequestFailed { request: RequestId, reason: Failure, attempts: u32, guard: Option<u8> },
    /// So much work went into an answer that no client waited for, or into an error.
    WorkWasted { task: TaskId, work: Duration },
    /// The server will not run the task, or not to its end. So many tasks wait.
    TaskDropped { task: TaskId, reason: Failure, admit: Option<u8>, queue: u32 },
    /// A client's circuit breaker changes its state.
    CircuitChanged { client: u32, state: Circuit },
    /// A member's probes of a worker went unanswered.
    NodeSuspected { node: NodeId },
    /// A member refutes that it is down.
    SuspicionRefuted { incarnation: u32 },
    /// A worker is going to crash.
    FailurePredicted { node: NodeId, after: Duration },
    /// A healing rule acts.
    Healed { heal: u8, remedy: Remedy },
    /// The alarm at this place of the scenario fires; its metric in thousandths.
    AlarmFired { alarm: u16, value: u32 },
    /// Its rule has ceased to hold.
    AlarmResolved { alarm: u16 },
    /// One cause takes so many units down.
    CommonFailure { units: u32 },
    /// A spare serves; it lacks the writes of so long.
    TookOver { node: NodeId, lost: Duration },
    /// Fewer units serve than are needed.
    OutageBegan { serving: u32, needed: u32 },
    /// Enough units serve again.
    OutageEnded { length: Duration },
    /// An input changed this part of the scenario.
    Reconfigured { part: Part },
    /// An event about autoscalers or data. Files name it as they do the others.
    #[serde(untagged)]
    Elastic(Adjustment),
    /// An event about a batch job, named likewise.
    #[serde(untagged)]
    Batch(JobEvent),
}

/// What [`Incident::Reconfigured`] is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "ReconfiguredPart"))]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs)]
pub enum Part {
    Client,
    Retry,
    Guard,
    Admit,
    Errors,
    Detect,
    Heal,
    Standby,
}

/// A message of a client or of a membership protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum ResilienceMessage {
    /// Client to gateway: withdraws an attempt.
    Cancel,
    /// Between members: asks for an answer.
    Probe,
    /// Between members: asks to probe a third one.
    ProbeRequest,
    /// Between members: answers a probe.
    ProbeAck,
    /// Between members: heartbeat counters.
    Gossip,
}

impl Incident {
    /// The task that it is about.
    #[inline(never)]
    pub fn task(&self) -> Option<TaskId> {
        match *self {
            Self::AttemptFailed { task, .. } => task,
            Self::Batch(event) => event.task(),
            Self::RequestAnswered { task, .. }
            | Self::WorkWasted { task, .. }
            | Self::TaskDropped { task, .. }
            | Self::Elastic(Adjustment::ReadMisdirected { task, .. })
            | Self::Healed { remedy: Remedy::Quarantine { task, .. }, .. } => Some(task),
            _ => None,
        }
    }
}
