//! A recording: the events of a run or a trace, as plain data.

use crate::Text;
use serde::{Deserialize, Serialize};
use switchyard_history::{History, Question};

/// Nodes, what happened on them, and what they sent to one another. Every `usize` in its parts is a place in `lanes`.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Recording {
    /// What times count.
    pub scale: Scale,
    /// The names of nodes, clients or services; none in a history that comes from a file.
    pub lanes: Vec<String>,
    /// In the order of time.
    pub marks: Vec<Mark>,
    /// For each mark, the place of the message whose arrival led to it, if one did. Empty where that is not known.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub causes: Vec<Option<usize>>,
    /// In the order of sending.
    pub messages: Vec<Message>,
    /// In the order of their beginnings.
    pub spans: Vec<Span>,
    /// What clients asked and were answered, on the same scale.
    pub history: Option<History>,
    /// The model that the history is checked against; without one, the history's own default. A recording with neither
    /// was not checked at all.
    #[serde(skip)]
    pub question: Option<Question>,
    /// A violation that the history does not show, such as two leaders in one term.
    pub broken: Option<ViolatedProperty>,
    /// Sentences about the whole, such as how many writes were lost.
    pub facts: Vec<Text>,
}

/// The unit of a recording's times.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Scale {
    /// That of a file which does not name it.
    #[default]
    Plain,
    /// Steps of a schedule, from 1. Many things can happen in one step; their order is that of their lists.
    Steps,
    /// Microseconds, as in every run.
    Microseconds,
    /// Nanoseconds.
    Nanoseconds,
}

/// How something stands out.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Severity {
    /// Not at all.
    #[default]
    Plain,
    /// As an achievement: a leader is elected, a lock is held.
    Good,
    /// As a fault that the system is meant to survive: a crash, a pause, a refusal.
    Fault,
    /// As a violation.
    Bad,
}

/// Something that happens on one node at one moment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Mark {
    /// Where.
    pub lane: usize,
    /// When.
    pub at: i64,
    /// A few words without the node's name, such as "leads in term 2".
    pub text: Text,
    /// How it stands out.
    pub tone: Severity,
}

/// A message between two nodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Message {
    /// The sender.
    pub from: usize,
    /// The receiver.
    pub to: usize,
    /// When it left.
    pub sent: i64,
    /// None for one that was lost, or is on its way at the end.
    pub arrived: Option<i64>,
    /// Its kind, such as `RequestVote`.
    pub label: String,
}

/// Something that lasts on one node: a lease, a pause, a span of a trace.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Span {
    /// Where.
    pub lane: usize,
    /// When it begins.
    pub from: i64,
    /// When it ends.
    pub to: i64,
    /// A few words without the node's name.
    pub text: Text,
    /// How it stands out.
    pub tone: Severity,
}

impl Span {
    /// What ends the text of a trace's span that was still open. Its `to` is the end of the trace.
    pub(crate) const NO_END: &str = " (no end)";
}

/// A violated property.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ViolatedProperty {
    /// The property's key, such as `election_safety`.
    pub promise: &'static str,
    /// When it showed.
    pub at: i64,
    /// A whole sentence.
    pub text: Text,
}

/// How many of the futures that were sampled from one moment went wrong.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Chance {
    /// The moment.
    pub at: i64,
    /// The futures that went wrong.
    pub hits: u32,
    /// All futures.
    pub samples: u32,
    /// What happened between the moment before and this one.
    pub causes: Vec<Text>,
}
