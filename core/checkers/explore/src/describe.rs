//! Descriptions of steps, for files and for diagrams.

use crate::Model;

/// A model checker's model whose paths (sequences of steps) can be written down and drawn.
pub trait Describe: Model {
    /// Returns the node names, one per column of a sequence diagram. A [`StepDescription`] refers
    /// to nodes by their index in this list.
    fn lanes(&self) -> Vec<String>;

    /// Describes `step`, which is enabled in the state `before`.
    fn tell(&self, before: &Self::State, step: &Self::Step) -> StepDescription;

    /// Returns the sender, receiver and label of each message that is in flight before the first
    /// step.
    fn sent_at_start(&self) -> Vec<(usize, usize, String)> {
        Vec::new()
    }
}

/// A description of one step. A message has the same label when it is sent and when it is received.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StepDescription {
    /// The step as written in a file, such as `deliver Prepare S1 S2`. The text is unique among a
    /// state's steps.
    pub words: String,
    /// The index of the node that acts.
    pub lane: usize,
    /// The sender and label of the message that the node receives.
    pub received: Option<(usize, String)>,
    /// The receiver and label of each message that the node sends.
    pub sent: Vec<(usize, String)>,
    /// The node's change of state, in English and in Chinese.
    pub becomes: Option<(String, String)>,
}
