//! The messages that have a card: those in flight, and those of SWIM and gossip.

use super::Frame;
use switchyard_api::ids::Seq;
use switchyard_api::session::Session;
use switchyard_api::trace::{EventKind, MessageKind, ResilienceMessage};
use switchyard_api::view::MessageView;

/// The number of events that are searched for the loss of a detector's message.
const SEARCHED_MAX: usize = 10_000;

impl Frame {
    /// Returns the message that the event `id` sent, if it has a card.
    pub fn message(&self, id: Seq) -> Option<MessageView> {
        let in_flight = self.view.messages.iter().find(|message| message.id == id);
        in_flight.cloned().or_else(|| detector_message(&self.session(), id))
    }
}

/// Returns the message of SWIM or gossip that the event `id` sent, even if it has arrived. The view
/// lists none of them, so they are read from the trace.
pub fn detector_message(session: &Session, id: Seq) -> Option<MessageView> {
    let (trace, now) = (session.trace(), session.now());
    let event = trace.get(id)?;
    let EventKind::MessageSent { to, due, what: what @ MessageKind::Resilience(kind), .. } =
        event.kind
    else {
        return None;
    };
    if kind == ResilienceMessage::Cancel || event.at > now {
        return None;
    }

    let later = trace.since(id).take(SEARCHED_MAX);
    let lost = later.take_while(|event| event.at <= due.min(now)).any(
        |event| matches!(event.kind, EventKind::MessageDropped { message, .. } if message == id),
    );
    let (from, sent) = (event.site, event.at);
    Some(MessageView { id, from, to, sent, due, what, task: None, lost, granted: None })
}
