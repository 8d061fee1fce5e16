//! A recording: the events of a run or a trace, as plain data.

use crate::Text;
use serde::{Deserialize, Serialize};
use switchyard_history::{ConsistencyCheck, History};

/// The nodes of a run or trace, their events, and the messages between them. Marks, messages and
/// spans refer to nodes by their index in `lanes`.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Recording {
    /// The unit of all times.
    pub scale: TimeScale,
    /// The names of the nodes, clients or services, each of which has a lane (column) in the
    /// diagram; empty for a history read from a file.
    pub lanes: Vec<String>,
    /// The point events, in time order.
    pub marks: Vec<Mark>,
    /// The index of the message whose arrival caused each mark, if one did. Empty if causes are
    /// unknown.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub causes: Vec<Option<usize>>,
    /// The messages, in order of sending.
    pub messages: Vec<Message>,
    /// The events with a duration, in order of start time.
    pub spans: Vec<Span>,
    /// The clients' operations and their results, in the same time unit.
    pub history: Option<History>,
    /// The consistency model that the history is checked against; `None` selects the history's
    /// default. A recording with neither this field nor a history was not checked at all.
    #[serde(skip)]
    pub question: Option<ConsistencyCheck>,
    /// A violation that the history does not show, such as two leaders in one term.
    #[serde(rename = "broken")]
    pub violated: Option<ViolatedProperty>,
    /// General statements about the run, such as how many writes were lost.
    pub facts: Vec<Text>,
}

/// The unit of a recording's times.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TimeScale {
    /// An unknown unit, for a file that specifies none.
    #[default]
    Plain,
    /// Steps of a schedule, counted from 1. Events within one step are ordered as in their lists.
    Steps,
    /// Microseconds, the unit of every simulated run.
    Microseconds,
    /// Nanoseconds.
    Nanoseconds,
}

/// The significance of an event, which determines how it is highlighted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Severity {
    /// An ordinary event without highlighting.
    #[default]
    Plain,
    /// A success, such as an elected leader or an acquired lock.
    Good,
    /// A fault that the system is meant to survive, such as a crash, a pause or a refusal.
    Fault,
    /// A violation.
    Bad,
}

/// An instantaneous event on one node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Mark {
    /// The node's index in [`Recording::lanes`].
    pub lane: usize,
    /// The time of the event.
    pub at: i64,
    /// A few words without the node's name, such as "leads in term 2".
    pub text: Text,
    /// The event's severity.
    #[serde(rename = "tone")]
    pub severity: Severity,
}

/// A message between two nodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Message {
    /// The sender.
    pub from: usize,
    /// The receiver.
    pub to: usize,
    /// The time of sending.
    pub sent: i64,
    /// The time of arrival; `None` if the message was lost or is still in flight at the end.
    pub arrived: Option<i64>,
    /// The message's kind, such as `RequestVote`.
    pub label: String,
}

/// An event with a duration on one node, such as a lease, a pause or a span of a trace.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Span {
    /// The node's index in [`Recording::lanes`].
    pub lane: usize,
    /// The start time.
    pub from: i64,
    /// The end time.
    pub to: i64,
    /// A few words without the node's name.
    pub text: Text,
    /// The span's severity.
    #[serde(rename = "tone")]
    pub severity: Severity,
}

impl Span {
    /// The suffix of the English text of a trace's span that was still open. The `to` of such a
    /// span is the end of the trace.
    pub(crate) const UNFINISHED_SUFFIX: &str = " (no end)";
}

/// A violated property.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ViolatedProperty {
    /// The property's key, such as `election_safety`.
    pub promise: &'static str,
    /// The time at which the violation was detected.
    pub at: i64,
    /// A full sentence that describes the violation.
    pub text: Text,
}

/// An estimate of a run's failure probability, from random continuations sampled at one time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FailureEstimate {
    /// The time from which the continuations were sampled.
    pub at: i64,
    /// The number of continuations that failed.
    pub hits: u32,
    /// The total number of continuations.
    pub samples: u32,
    /// The events between the time of the previous estimate and `at`.
    pub causes: Vec<Text>,
}
