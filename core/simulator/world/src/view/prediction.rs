//! The view of what a message in flight will cause.

use super::MessageView;
use switchyard_consensus::ReplicaView;
use switchyard_trace::trace::{DropReason, Event};

/// The future of a message in flight, provided that no further input is scheduled.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Prediction {
    /// The outcome of the transmission. The other fields are empty unless the message is handled.
    pub delivery: Delivery,
    /// The events that the message causes at its receiver in the instant in which it is handled.
    /// They include the protocol's decisions with their reasons.
    pub events: Vec<Event>,
    /// The first message among `events` that goes back to the sender.
    pub reply: Option<MessageView>,
    /// The state of a receiving control node just before the message arrives.
    pub before: Option<ReplicaView>,
    /// The state of a receiving control node after it has handled the message.
    pub after: Option<ReplicaView>,
}

/// The outcome of a message's transmission.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Delivery {
    /// The receiver handles the message.
    Handled,
    /// The message does not reach its receiver.
    Dropped(DropReason),
    /// The message waits in the inbox of a receiver that is paused or blocked by its disk.
    Queued,
    /// An input holds the message on the network.
    Held,
    /// The outcome lies after the end of the run, or too many steps ahead.
    Unknown,
}
