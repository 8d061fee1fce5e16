//! The seam between the host and the nodes under test.

use switchyard_base::clock::Time;

/// The nodes of a run, by their places in [`Test::nodes`](super::Test::nodes).
pub trait Nodes {
    /// Hands a node an input. It does not wait for what the node does with it.
    fn send_input(&mut self, now: Time, node: usize, input: Input) -> Result<(), Abort>;

    /// The next output of any node, with its time; none once `until` has come without one.
    ///
    /// In virtual time an output has the time of the input that caused it, and `until` comes as soon as all nodes are idle.
    fn next_output(&mut self, until: Time) -> Result<Option<(Time, usize, Output)>, Abort>;

    /// Tells of a turn in the run while it lasts.
    fn notify(&mut self, _notice: Notice) -> Result<(), Abort> {
        Ok(())
    }
}

/// A turn in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Notice<'s> {
    /// All nodes are initialised, and the operations begin.
    Operating,
    /// This node sends one message over and over, as the sentence says. Only the first storm is told.
    MessageStorm(usize, &'s str),
}

/// What happens to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Input<'l> {
    /// It starts without memory. In virtual time, all its random numbers follow from this seed.
    Start(u64),
    /// A message: a JSON object on 1 line.
    Line(&'l str),
    /// The time that it asked for has come.
    Alarm,
    /// It is stopped, and gets no line or alarm until `Resume` or `Kill`.
    Pause,
    /// It goes on.
    Resume,
    /// It ends at once.
    Kill,
}

/// What a node does.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Output {
    /// It prints a line, which should be a message.
    Line(String),
    /// It asks for an alarm, or for none, in place of the one that it had.
    Alarm(Option<Time>),
}

/// Why a run ends without a verdict.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Abort {
    /// The node at fault.
    pub node: usize,
    /// What it did, without its name.
    pub what: String,
    /// The line of its output that shows it.
    pub line: Option<String>,
}

impl Abort {
    /// An abort that no single line shows.
    pub fn by(node: usize, what: impl Into<String>) -> Self {
        Self { node, what: what.into(), line: None }
    }

    /// The same with its line.
    #[must_use]
    pub fn with_line(self, line: &str) -> Self {
        Self { line: Some(switchyard_base::hint::cut(line, 300)), ..self }
    }
}
