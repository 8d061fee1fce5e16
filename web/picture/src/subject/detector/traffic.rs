//! The detector's latest messages, and among them the steps of one SWIM probe.

use super::model::DetectorModel;
use crate::frame::Frame;
use crate::subject::past;
use switchyard::clock::Time;
use switchyard::ids::{NodeId, Seq};
use switchyard::trace::{EventKind, MessageKind, ResilienceMessage, Site};

const PING: MessageKind = MessageKind::Resilience(ResilienceMessage::Probe);
const REQUEST: MessageKind = MessageKind::Resilience(ResilienceMessage::ProbeRequest);
const GOSSIP: MessageKind = MessageKind::Resilience(ResilienceMessage::Gossip);
/// For how many periods a probe is shown.
const SHOWN_PERIODS: u64 = 3;

/// A worker, or none for the monitor.
pub type Member = Option<NodeId>;

pub struct Message {
    seq: Seq,
    /// The message that it follows from.
    cause: Option<Seq>,
    kind: MessageKind,
    pub from: Member,
    pub to: Member,
    pub sent: Time,
    pub due: Time,
    pub is_lost: bool,
}

impl Message {
    /// Whether a member sent it because its period began.
    pub fn is_periodic(&self) -> bool {
        self.cause.is_none() && [PING, GOSSIP].contains(&self.kind)
    }
}

/// The messages among the members that are drawn, the oldest first.
pub fn recent(frame: &Frame, watch: &DetectorModel) -> Vec<Message> {
    let member = |site| match site {
        Site::Worker(node) => watch.drawn_workers.iter().any(|worker| worker.id == node).then_some(Some(node)),
        Site::Control(_) => Some(None),
        _ => None,
    };
    let trace = frame.trace();
    let mut messages = Vec::<Message>::new();
    for event in past::events_since(frame, &trace, watch.periods_before(frame.view.now, SHOWN_PERIODS)) {
        match event.kind {
            EventKind::MessageSent {
                to,
                due,
                what: kind @ (MessageKind::Heartbeat | MessageKind::Resilience(_)),
                ..
            } => {
                let (Some(from), Some(to)) = (member(event.site), member(to)) else { continue };
                let cause = event.cause.and_then(|delivery| trace.get(delivery)?.cause);
                messages.push(Message { seq: event.seq, cause, kind, from, to, sent: event.at, due, is_lost: false });
            }
            EventKind::MessageDropped { message, .. } => {
                if let Ok(place) = messages.binary_search_by_key(&message, |it| it.seq) {
                    messages[place].is_lost = true;
                }
            }
            _ => {}
        }
    }
    messages
}

/// The latest probe of the worker in question, by preference one that went unanswered: the ping, the requests to others, and
/// their pings.
pub fn probe<'a>(messages: &'a [Message], watch: &DetectorModel) -> [Vec<&'a Message>; 3] {
    let requests = |ping: &Message| {
        let period = ping.sent..ping.sent + watch.period;
        let own = |it: &&Message| it.kind == REQUEST && it.from == ping.from && period.contains(&it.sent);
        messages.iter().filter(own).collect::<Vec<_>>()
    };
    let pings =
        || messages.iter().rev().filter(|it| it.kind == PING && it.is_periodic() && it.to == Some(watch.focus.id));
    let Some(ping) = pings().find(|ping| !requests(ping).is_empty()).or(pings().next()) else {
        return Default::default();
    };
    let requests = requests(ping);
    let is_asked = |it: &&Message| it.kind == PING && requests.iter().any(|request| Some(request.seq) == it.cause);
    let indirect = messages.iter().filter(is_asked).collect();
    [vec![ping], requests, indirect]
}
