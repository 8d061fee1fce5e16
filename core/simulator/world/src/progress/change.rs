//! Stuck changes: containers, requests and membership changes that have not got where they should.

use super::Cause;
use serde::Serialize;
use switchyard_base::clock::{Duration, Time};

/// A change that is overdue, with the reason and the liveness verdict.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub struct StuckChange {
    /// The step that is overdue.
    pub kind: ChangeKind,
    /// The name of the container concerned, or empty.
    pub container: String,
    /// The name of that container's worker or of the control node that the cause is about, or
    /// empty.
    pub node: String,
    /// The time since which the step has been due.
    pub since: Time,
    /// The lasting fault that explains the wait, if there is one.
    pub cause: Option<Cause>,
    /// The longest wait that the scenario's timeouts and delays alone can explain.
    pub bound: Duration,
    /// Whether liveness is violated, because no fault explains the wait.
    #[serde(rename = "broken")]
    pub is_violation: bool,
    /// An English sentence that summarises the other fields.
    pub sentence: String,
}

/// The step that a stuck change waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ChangeKind {
    /// A worker does not run a container that is placed on it.
    Run,
    /// A container that is no longer wanted on its worker has not been stopped.
    Stop,
    /// A container's state on its worker has not been recorded.
    Report,
    /// A container has not been taken away from a dead or removed worker.
    Evict,
    /// The leader has not taken a step that the services need, such as placing a container that
    /// fits.
    Orchestrate,
    /// A request of an operator or an autoscaler has not been recorded.
    Request,
    /// A change of the control plane's members has not been committed.
    Membership,
}

impl StuckChange {
    /// Returns the summary sentence, using `since` as the formatted value of
    /// [`StuckChange::since`].
    pub fn describe(&self, since: &str) -> String {
        let Self { container, node, .. } = self;
        let of_container =
            |step: &str| format!("The container {container} has been waiting {step} {node}");
        let wait = match self.kind {
            ChangeKind::Run => of_container("to run on"),
            ChangeKind::Stop => of_container("to stop on"),
            ChangeKind::Report => of_container("for a report from"),
            ChangeKind::Evict => of_container("to be evicted from"),
            ChangeKind::Orchestrate => {
                "The services have been waiting for the leader's next step".to_owned()
            }
            ChangeKind::Request => "A request has been waiting to be recorded".to_owned(),
            ChangeKind::Membership => "A membership change has been unfinished".to_owned(),
        };
        match self.cause {
            Some(cause) => format!("{wait} since {since}: {}.", cause.describe(node)),
            None => format!("{wait} since {since}."),
        }
    }
}
