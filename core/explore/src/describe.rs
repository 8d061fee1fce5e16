//! Descriptions of steps, for files and for diagrams.

use crate::Model;

/// A model whose paths can be written down and drawn.
pub trait Describe: Model {
    /// The names of its nodes. A [`Description`] refers to them by their places.
    fn lanes(&self) -> Vec<String>;

    /// Describes one of the steps of `before`.
    fn tell(&self, before: &Self::State, step: &Self::Step) -> Description;

    /// The messages that are in flight before the first step: sender, receiver and label.
    fn sent_at_start(&self) -> Vec<(usize, usize, String)> {
        Vec::new()
    }
}

/// One step. A message has the same label where it is sent and where it is received.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Description {
    /// The step in a file, unique among the state's steps, such as `deliver Prepare S1 S2`.
    pub words: String,
    /// The node that acts.
    pub lane: usize,
    /// The sender and the label of the message that it takes.
    pub received: Option<(usize, String)>,
    /// The receiver and the label of each message that it sends.
    pub sent: Vec<(usize, String)>,
    /// What changes at the node, in English and in Chinese.
    pub becomes: Option<(String, String)>,
}
