//! The recognition of messages that a protocol repeats.
//!
//! The protocols repeat a message with every heartbeat until it is answered, whatever its size, and
//! Raft sends a heartbeat for every read. They all tolerate the loss of such a copy.

use super::Message;
use switchyard_api::consensus::{Entries, Index, MessageName, Term, raft, vr};

/// The properties of a message by which a later one is recognized as its repetition. The two need
/// not be equal, because a log may have grown between them.
#[derive(Clone, Copy, PartialEq)]
pub struct Subject {
    name: MessageName,
    /// The term of the sender.
    term: Term,
    /// The indices of the first and last entry, or 0 for a kind of message without entries.
    first: Index,
    last: Index,
    /// Whether the protocol goes on repeating the message after it has arrived, because the answer
    /// also needs the messages of other replicas.
    pub outlasts_delivery: bool,
}

impl Subject {
    pub fn new(message: &Message, term: Term) -> Self {
        let (first, count) =
            message.entries().map_or((Index::ZERO, 0), |(first, entries)| (first, entries.len()));
        Self {
            name: message.name(),
            term,
            first,
            last: first.plus(count.saturating_sub(1)),
            outlasts_delivery: matches!(message, Message::Vr(vr::Message::DoViewChange { .. })),
        }
    }

    pub fn repeats(self, earlier: Self) -> bool {
        self.name == earlier.name
            && self.term == earlier.term
            && (earlier.first..=earlier.last).contains(&self.first)
    }
}

/// The last append or snapshot that a Raft peer was sent, unless the peer was heard since.
#[derive(Default)]
pub struct Unanswered(Option<Subject>);

impl Unanswered {
    /// Turns `message` into an empty heartbeat if it repeats the unanswered one. The peer's answer
    /// to that heartbeat makes Raft send the data again.
    pub fn strip_repeated_data(&mut self, message: &mut Message, term: Term) {
        let subject = Subject::new(message, term);
        let is_repeated = self.0.is_some_and(|earlier| subject.repeats(earlier));
        match message {
            Message::Raft(raft::Message::AppendEntries { entries, .. }) if !entries.is_empty() => {
                if is_repeated {
                    *entries = Entries::empty();
                }
            }
            Message::Raft(raft::Message::InstallSnapshot { state, length, .. }) => {
                if is_repeated {
                    *state = None;
                    *length = 0;
                }
            }
            _ => return,
        }
        self.0 = Some(subject);
    }
}
