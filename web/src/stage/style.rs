//! The style of a message in the animated cluster diagram: the shape shows its kind, and the colour
//! its task's class or its sender's consensus term.

use crate::widgets::colour::Colours;
use switchyard::consensus::MessagePurpose;
use switchyard::trace::{MessageKind, ResilienceMessage, Site};
use switchyard::view::MessageView;
use switchyard::world::World;
use switchyard_picture::layout::ring;

/// Number of task class colours.
const CLASSES: usize = 8;
/// Number of term colours: one for term 0, and six that later terms cycle through.
const TERMS: usize = 7;
/// Size of the palette: the class colours, the term colours and one default colour.
const COLOUR_COUNT: usize = CLASSES + TERMS + 1;

/// The appearance of a message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct MessageStyle {
    shape: Shape,
    /// Index into the palette of class, term and default colours.
    colour_index: u8,
    lost: bool,
}

/// The shape of a message. Requests are filled and replies are hollow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Shape {
    Request,
    Vote,
    Append,
    Reply,
    VoteReply,
    Ack,
    Heartbeat,
}

impl MessageStyle {
    /// Returns the style of `message`. The shape depends on its kind. The colour depends on its
    /// task's class or, between control nodes, on the sender's term.
    pub(super) fn from_message(message: &MessageView, world: &World) -> Self {
        let shape = match message.what {
            // Requests to submit, run (`Order`), take back (`Recall`) or cancel a task, a leader's
            // announcement, and an operator's change.
            MessageKind::Submit
            | MessageKind::Order
            | MessageKind::Recall
            | MessageKind::Resilience(ResilienceMessage::Cancel)
            | MessageKind::Announce
            | MessageKind::Operate => Shape::Request,
            // A task is done, or was stopped and returned.
            MessageKind::Reply | MessageKind::Report | MessageKind::Returned => Shape::Reply,
            // `Expired` concerns a client's session.
            MessageKind::Ack | MessageKind::Redirect | MessageKind::Expired => Shape::Ack,
            MessageKind::Heartbeat | MessageKind::LeaderBeat | MessageKind::Resilience(_) => {
                Shape::Heartbeat
            }
            MessageKind::PreVote | MessageKind::RequestVote | MessageKind::TimeoutNow => {
                Shape::Vote
            }
            MessageKind::Vote => Shape::VoteReply,
            MessageKind::Append
            | MessageKind::Snapshot
            | MessageKind::ReadIndex
            | MessageKind::Repair(_) => Shape::Append,
            MessageKind::AppendReply | MessageKind::SnapshotReply | MessageKind::ReadIndexReply => {
                Shape::Ack
            }
            // Messages of protocols other than Raft. `Ask` requests support for a leader, and
            // `State` is a state transfer.
            MessageKind::Protocol(name) => match name.purpose() {
                MessagePurpose::Ask => Shape::Vote,
                MessagePurpose::Vote => Shape::VoteReply,
                MessagePurpose::Beat => Shape::Heartbeat,
                MessagePurpose::Replicate | MessagePurpose::State | MessagePurpose::Read => {
                    Shape::Append
                }
                MessagePurpose::Acknowledge
                | MessagePurpose::StateReply
                | MessagePurpose::ReadReply => Shape::Ack,
            },
        };
        let colour_index = match (message.from, message.to, message.task) {
            // The ordinal numbers the sender's leadership period: its term, view or ballot round.
            (Site::Control(from), Site::Control(_), _) => match world.period_ordinal(from) {
                0 => CLASSES,
                term => CLASSES + 1 + ((term - 1) % (TERMS as u64 - 1)) as usize,
            },
            (_, _, Some((_, class))) => class.index() % CLASSES,
            _ => CLASSES + TERMS,
        };
        Self { shape, colour_index: colour_index as u8, lost: message.lost }
    }

    /// Returns the CSS classes for this style.
    pub(super) fn class(self) -> String {
        let shape = match self.shape {
            Shape::Request => "request",
            Shape::Vote => "request vote",
            Shape::Append => "request append",
            Shape::Reply => "reply",
            Shape::VoteReply => "reply vote",
            Shape::Ack => "reply small",
            Shape::Heartbeat => "heartbeat",
        };
        let lost_class = if self.lost { " lost" } else { "" };
        match usize::from(self.colour_index) {
            class @ 0..CLASSES => format!("{shape}{lost_class} c-{class}"),
            term @ CLASSES.. if term < CLASSES + TERMS => {
                format!(
                    "{shape}{lost_class} of-term {}",
                    ring::term_css_class((term - CLASSES) as u64)
                )
            }
            _ => format!("{shape}{lost_class}"),
        }
    }

    /// Returns the position of this style in [`Self::all`].
    pub(super) fn index(self) -> usize {
        (self.shape as usize * COLOUR_COUNT + usize::from(self.colour_index)) * 2
            + usize::from(self.lost)
    }

    /// Returns all styles in index order.
    pub(super) fn all() -> impl Iterator<Item = Self> {
        let shapes = [
            Shape::Request,
            Shape::Vote,
            Shape::Append,
            Shape::Reply,
            Shape::VoteReply,
            Shape::Ack,
            Shape::Heartbeat,
        ];
        let combinations = shapes.into_iter().flat_map(|shape| {
            (0..COLOUR_COUNT as u8).map(move |colour_index| (shape, colour_index))
        });
        combinations.flat_map(|(shape, colour_index)| {
            [false, true].map(|lost| Self { shape, colour_index, lost })
        })
    }

    /// Returns the style for bulk drawing on a canvas: radius, colour, whether the disc is filled,
    /// and opacity.
    pub(super) fn canvas_style(self, colours: &Colours) -> (f64, &str, bool, f64) {
        let radius = match self.shape {
            Shape::Heartbeat => 1.6,
            Shape::Ack => 2.2,
            _ => 2.8,
        };
        let colour = match usize::from(self.colour_index) {
            class @ 0..CLASSES => colours.task_class(class as u16),
            term if term > CLASSES && term < CLASSES + TERMS => {
                colours.term((term - CLASSES - 1) as u64)
            }
            _ => &colours.muted_text,
        };
        let filled = matches!(self.shape, Shape::Request | Shape::Vote | Shape::Append);
        (radius, colour, filled, if self.lost { 0.4 } else { 1.0 })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn style_indices_match_iteration_order() {
        assert!(MessageStyle::all().count() > 100);
        assert!(MessageStyle::all().enumerate().all(|(number, style)| style.index() == number));
    }
}
