//! The symbol drawn for a message. The shape shows the kind of message, and the colour shows its
//! term or task class.

use crate::wording::vocabulary::term_ordinal;
use switchyard::consensus::MessagePurpose;
use switchyard::trace::{MessageKind, ResilienceMessage, Site};
use switchyard::view::{MessageView, View};

/// The SVG path of the plus sign inside a reply that grants a request.
pub const PLUS_SIGN_PATH: &str = "M-2.3 0h4.6M0 -2.3v4.6";
/// The SVG path of the minus sign inside a reply that refuses a request.
pub const MINUS_SIGN_PATH: &str = "M-2.3 0h4.6";

/// The property that determines a message's colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ColourSource {
    /// The sender's term, for messages between control nodes.
    Term(u64),
    /// The class of the message's task.
    Class(u16),
    /// No specific colour.
    None,
}

/// Returns the CSS classes that select the shape for a kind of message.
pub(crate) fn shape_css_classes(kind: MessageKind) -> &'static str {
    match kind {
        // `Order` gives a task to a worker, `Recall` takes it back, `Announce` names a new leader,
        // and `Operate` is an operator's change request.
        MessageKind::Submit
        | MessageKind::Order
        | MessageKind::Recall
        | MessageKind::Resilience(ResilienceMessage::Cancel)
        | MessageKind::Announce
        | MessageKind::Operate => "request",
        // A worker sends `Report` for a finished task, and `Returned` for a stopped one.
        MessageKind::Reply | MessageKind::Report | MessageKind::Returned => "reply",
        // `Expired` is the notice that a client session has expired.
        MessageKind::Ack | MessageKind::Redirect | MessageKind::Expired => "reply small",
        MessageKind::Heartbeat | MessageKind::LeaderBeat | MessageKind::Resilience(_) => {
            "heartbeat"
        }
        MessageKind::PreVote | MessageKind::RequestVote | MessageKind::TimeoutNow => "request vote",
        MessageKind::Vote => "reply vote",
        MessageKind::Append
        | MessageKind::Snapshot
        | MessageKind::ReadIndex
        | MessageKind::Repair(_) => "request append",
        MessageKind::AppendReply | MessageKind::SnapshotReply | MessageKind::ReadIndexReply => {
            "reply append small"
        }
        MessageKind::Protocol(name) => match name.purpose() {
            // `Ask` requests support, for example to become leader, and `State` is a state
            // transfer.
            MessagePurpose::Ask => "request vote",
            MessagePurpose::Vote => "reply vote",
            MessagePurpose::Beat => "heartbeat",
            MessagePurpose::Replicate | MessagePurpose::State | MessagePurpose::Read => {
                "request append"
            }
            MessagePurpose::Acknowledge
            | MessagePurpose::StateReply
            | MessagePurpose::ReadReply => "reply append small",
        },
    }
}

/// Returns the source of a message's colour: the sender's term between control nodes, and otherwise
/// the task's class, if any.
pub(crate) fn colour_source_of(message: &MessageView, view: &View) -> ColourSource {
    let term = match (message.from, message.to) {
        (Site::Control(from), Site::Control(_)) => {
            view.control.get(from.index()).map(|node| term_ordinal(view, node.replica.current_term))
        }
        _ => None,
    };
    match (message.task, term) {
        (_, Some(term)) => ColourSource::Term(term),
        (Some((_, class)), _) => ColourSource::Class(class.0 % 8),
        _ => ColourSource::None,
    }
}
