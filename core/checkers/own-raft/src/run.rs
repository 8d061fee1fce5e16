//! A recorded run of a student's nodes: each event, with the state that it leaves behind.
//!
//! Nodes are referred to by their position in [`Run::nodes`]. Steps are numbered from 1, and step 0
//! stands for the start of all nodes.

use serde::{Deserialize, Serialize};
use switchyard_text::Text;

/// A recorded run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Run {
    /// The names of the nodes.
    pub nodes: Vec<String>,
    /// The first start of each node. The later nodes have none if an earlier start failed.
    pub starts: Vec<Event>,
    /// The events after the start. Step `n` is `steps[n - 1]`.
    pub steps: Vec<Event>,
    /// All messages, in the order of sending.
    pub messages: Vec<Message>,
}

/// One call of a handler.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Event {
    /// The node whose handler was called.
    pub node: usize,
    /// The reason for the call.
    pub cause: Cause,
    /// The event in a few words, such as "n2 votes for n1".
    pub summary: Text,
    /// The time in microseconds, if the run has a clock at this step.
    pub time: Option<u64>,
    /// The node's reported fields afterwards. They are unchanged if the handler failed.
    pub state: NodeState,
    /// The whole node afterwards, as JSON.
    pub json: String,
    /// The value that the handler saved, as JSON.
    pub saved: Option<String>,
    /// The times at which the election timer was set and is due, if it runs and there is a clock.
    pub election_timer: Option<(u64, u64)>,
    /// The lines that the handler printed.
    pub console: Vec<String>,
}

/// The reason for an [`Event`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Cause {
    /// The node starts for the first time.
    Start,
    /// The node starts again from what it has saved.
    Restart,
    /// A timer fires.
    Timer(Timer),
    /// The message at this position of [`Run::messages`] arrives.
    Message(usize),
    /// A client gives the leader this command.
    Command(u64),
    /// A program that runs by itself has reported its state.
    Report,
}

/// One of a node's two timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Timer {
    /// The timer whose timeout starts an election.
    Election,
    /// The timer by which a leader sends heartbeats.
    Heartbeat,
}

/// The fields of `node` that the checker reads.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeState {
    /// The node's current term.
    pub term: u64,
    /// The node's role.
    pub role: Role,
    /// The node for which it has voted in this term.
    pub voted_for: Option<usize>,
    /// The log. Entry `i` is `log[i - 1]`.
    pub log: Vec<Entry>,
    /// The index up to which the node holds its log to be committed.
    pub commit_index: u64,
    /// The `nextIndex` for each node, where it is reported. The list may be empty.
    pub next_index: Vec<Option<i64>>,
    /// The `matchIndex` for each node, where it is reported. The list may be empty.
    pub match_index: Vec<Option<i64>>,
}

/// The role of a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Role {
    /// The node answers requests.
    #[default]
    Follower,
    /// The node asks for votes.
    Candidate,
    /// The node replicates its log.
    Leader,
}

/// An entry of a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// The term in which a leader created the entry.
    pub term: u64,
    /// The number of the command, or `None` for a no-op.
    pub command: Option<u64>,
}

/// A message, and the steps between which it is in flight.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    /// The sender.
    pub from: usize,
    /// The receiver.
    pub to: usize,
    /// The message's `type`.
    pub kind: MessageKind,
    /// The message's `term`.
    pub term: u64,
    /// The `voteGranted` or `success` of a reply.
    pub granted: Option<bool>,
    /// The first and the last index of the entries that the message carries, if it has any.
    pub entries: Option<(u64, u64)>,
    /// The whole message, as JSON.
    pub json: String,
    /// The step that sent the message.
    pub sent: usize,
    /// The step in which the message arrives, if it does.
    pub arrived: Option<usize>,
    /// Whether the network made this message by duplicating another.
    pub is_copy: bool,
    /// The time in microseconds at which the message arrives or is lost, if the run has a clock.
    pub due: Option<u64>,
}

/// The `type` of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MessageKind {
    /// A candidate's request for a vote.
    RequestVote,
    /// The answer to a request for a vote.
    RequestVoteReply,
    /// A leader's entries, or its heartbeat.
    AppendEntries,
    /// The answer to a leader's entries.
    AppendEntriesReply,
}

impl Run {
    /// The maximum number of steps in a run.
    pub const STEPS_MAX: usize = 5_000;
    /// The maximum number of messages in a run.
    pub const MESSAGES_MAX: usize = 20_000;

    /// Returns the last event of `node` up to and including `step`, which holds its state then.
    pub fn last_event(&self, node: usize, step: usize) -> Option<&Event> {
        let steps = self.steps.iter().take(step);
        self.starts.iter().chain(steps).rfind(|event| event.node == node)
    }

    /// Returns whether every node, step and message that the run refers to exists, and the run is
    /// within its limits.
    pub(crate) fn is_well_formed(&self) -> bool {
        /// The largest cluster that the picture can draw.
        const NODES_MAX: usize = 9;

        let count = self.nodes.len();
        let is_valid_event = |event: &Event| {
            let has_message = match event.cause {
                Cause::Message(position) => position < self.messages.len(),
                _ => true,
            };
            has_message && event.node < count && event.state.voted_for.is_none_or(|id| id < count)
        };
        let is_valid_message = |message: &Message| {
            let last_step = message.arrived.unwrap_or(message.sent);
            message.from.max(message.to) < count
                && (message.sent..=self.steps.len()).contains(&last_step)
        };

        (1..=NODES_MAX).contains(&count)
            && self.starts.len() <= count
            && self.steps.len() <= Self::STEPS_MAX
            && self.messages.len() <= Self::MESSAGES_MAX
            && self.starts.iter().chain(&self.steps).all(is_valid_event)
            && self.messages.iter().all(is_valid_message)
    }
}

impl NodeState {
    /// Returns the entry at `index`, which counts from 1.
    pub fn entry(&self, index: u64) -> Option<Entry> {
        let position = usize::try_from(index.checked_sub(1)?).ok()?;
        self.log.get(position).copied()
    }

    /// Returns the index of the last entry, or 0 for an empty log.
    pub fn last_index(&self) -> u64 {
        self.log.len() as u64
    }

    /// Returns the term of the last entry, or 0 for an empty log.
    pub fn last_term(&self) -> u64 {
        self.log.last().map_or(0, |entry| entry.term)
    }
}

impl Timer {
    /// Both timers.
    pub const ALL: [Self; 2] = [Self::Election, Self::Heartbeat];

    /// Returns the name that a student's code uses.
    pub fn name(self) -> &'static str {
        ["election", "heartbeat"][self as usize]
    }
}

impl Role {
    /// All roles.
    pub const ALL: [Self; 3] = [Self::Follower, Self::Candidate, Self::Leader];

    /// Returns the name that a student's code uses.
    pub fn name(self) -> &'static str {
        ["follower", "candidate", "leader"][self as usize]
    }
}

impl MessageKind {
    /// All kinds of message.
    pub const ALL: [Self; 4] =
        [Self::RequestVote, Self::RequestVoteReply, Self::AppendEntries, Self::AppendEntriesReply];

    /// Returns the name that a student's code uses.
    pub fn name(self) -> &'static str {
        ["RequestVote", "RequestVoteReply", "AppendEntries", "AppendEntriesReply"][self as usize]
    }
}
