//! The interface between the workbench (a Maelstrom-style test harness) and the nodes under test.

use switchyard_base::clock::Time;

/// The nodes of a run, identified by their indices in
/// [`TestSettings::nodes`](super::TestSettings::nodes).
pub trait Nodes {
    /// Sends `input` to a node, without waiting for the node to process it.
    fn send_input(&mut self, now: Time, node: usize, input: Input) -> Result<(), Abort>;

    /// Returns the next output of any node, with its time and node index, or `None` if there is
    /// none by `until`.
    ///
    /// In virtual time an output has the time of the input that caused it, and `until` comes as
    /// soon as all nodes are idle.
    fn next_output(&mut self, until: Time) -> Result<Option<(Time, usize, Output)>, Abort>;

    /// Receives a notification about the run while it is in progress.
    fn notify(&mut self, _notice: RunNotification) -> Result<(), Abort> {
        Ok(())
    }
}

/// A notable event during a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunNotification<'s> {
    /// All nodes are initialised, and the operations begin.
    Operating,
    /// The node with this index keeps sending the same message, as the text describes. Only the
    /// first storm is reported.
    MessageStorm(usize, &'s str),
}

/// An input or lifecycle event for a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Input<'l> {
    /// The node starts with no state. In virtual time, all its random numbers derive from this
    /// seed.
    Start(u64),
    /// A message: a JSON object on 1 line.
    Line(&'l str),
    /// The alarm that the node requested fires.
    Alarm,
    /// The node is paused, and gets no line or alarm until `Resume` or `Kill`.
    Pause,
    /// The paused node continues.
    Resume,
    /// The node is terminated immediately.
    Kill,
}

/// An output of a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Output {
    /// The node prints a line, which should be a message.
    Line(String),
    /// The node sets its alarm, replacing any previous one. `None` cancels the alarm.
    Alarm(Option<Time>),
    /// The node reports the state of its Raft as JSON, before it becomes idle in virtual time.
    RaftState(String),
}

/// The reason that a run ended without a verdict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Abort {
    /// The node at fault.
    pub node: usize,
    /// A description of the misbehaviour, without the node's name.
    pub reason: String,
    /// The offending line of the node's output, if any.
    pub line: Option<String>,
}

impl Abort {
    /// Creates an abort caused by `node`, with no offending line.
    pub fn new(node: usize, reason: impl Into<String>) -> Self {
        Self { node, reason: reason.into(), line: None }
    }

    /// Attaches the offending line, truncated if it is long.
    #[must_use]
    pub fn with_line(self, line: &str) -> Self {
        Self { line: Some(switchyard_base::hint::truncate_chars(line, 300)), ..self }
    }
}
