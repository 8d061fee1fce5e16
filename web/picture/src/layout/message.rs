//! The mark of a message: its shape says what it is, its hue whose it is.

use crate::wording::vocabulary::ordinal;
use switchyard::consensus::Purpose;
use switchyard::trace::{MessageKind, ResilienceMessage, Site};
use switchyard::view::{MessageView, View};

/// What stands inside a reply that grants.
pub const PLUS: &str = "M-2.3 0h4.6M0 -2.3v4.6";
/// What stands inside one that refuses.
pub const MINUS: &str = "M-2.3 0h4.6";

/// What a message's colour stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Hue {
    /// The term of its sender, between control nodes.
    Term(u64),
    /// The class of its task.
    Class(u16),
    /// Nothing.
    None,
}

/// The shape of a kind of message, as a class.
pub(crate) fn shape_of(what: MessageKind) -> &'static str {
    match what {
        MessageKind::Submit
        | MessageKind::Order
        | MessageKind::Recall
        | MessageKind::Resilience(ResilienceMessage::Cancel)
        | MessageKind::Announce
        | MessageKind::Operate => "request",
        MessageKind::Reply | MessageKind::Report | MessageKind::Returned => "reply",
        MessageKind::Ack | MessageKind::Redirect | MessageKind::Expired => "reply small",
        MessageKind::Heartbeat | MessageKind::LeaderBeat | MessageKind::Resilience(_) => "heartbeat",
        MessageKind::PreVote | MessageKind::RequestVote | MessageKind::TimeoutNow => "request vote",
        MessageKind::Vote => "reply vote",
        MessageKind::Append | MessageKind::Snapshot | MessageKind::ReadIndex | MessageKind::Repair(_) => {
            "request append"
        }
        MessageKind::AppendReply | MessageKind::SnapshotReply | MessageKind::ReadIndexReply => "reply append small",
        MessageKind::Protocol(name) => match name.purpose() {
            Purpose::Ask => "request vote",
            Purpose::Vote => "reply vote",
            Purpose::Beat => "heartbeat",
            Purpose::Replicate | Purpose::State | Purpose::Read => "request append",
            Purpose::Acknowledge | Purpose::StateReply | Purpose::ReadReply => "reply append small",
        },
    }
}

/// What gives a message its colour: what control nodes say to each other has that of the sender's term.
pub(crate) fn hue_of(message: &MessageView, view: &View) -> Hue {
    let term = match (message.from, message.to) {
        (Site::Control(from), Site::Control(_)) => {
            view.control.get(from.index()).map(|node| ordinal(view, node.replica.current_term))
        }
        _ => None,
    };
    match (message.task, term) {
        (_, Some(term)) => Hue::Term(term),
        (Some((_, class)), _) => Hue::Class(class.0 % 8),
        _ => Hue::None,
    }
}
