//! The failure detector's latest messages, and among them the steps of one SWIM probe. The trace
//! files them under `Resilience`, except for heartbeats.

use super::model::DetectorModel;
use crate::frame::Frame;
use crate::pictures::recent_events;
use switchyard_api::clock::Time;
use switchyard_api::ids::{NodeId, Seq};
use switchyard_api::trace::{EventKind, MessageKind, ResilienceMessage, Site};

const PING: MessageKind = MessageKind::Resilience(ResilienceMessage::Probe);
const PING_REQUEST: MessageKind = MessageKind::Resilience(ResilienceMessage::ProbeRequest);
const GOSSIP: MessageKind = MessageKind::Resilience(ResilienceMessage::Gossip);
/// The number of detector periods for which a probe is shown.
const SHOWN_PERIODS: u64 = 3;

/// A member of the detector: a worker, or `None` for the control plane, which monitors them.
pub type Member = Option<NodeId>;

pub struct Message {
    /// The sequence number of the event that sent the message.
    pub seq: Seq,
    /// The message whose delivery caused this one.
    cause: Option<Seq>,
    kind: MessageKind,
    pub from: Member,
    pub to: Member,
    pub sent: Time,
    /// The scheduled time of arrival.
    pub due: Time,
    pub is_lost: bool,
}

impl Message {
    /// Returns whether the message was sent because a new period began.
    pub fn is_periodic(&self) -> bool {
        self.cause.is_none() && [PING, GOSSIP].contains(&self.kind)
    }
}

/// Returns the recent messages between the members that are drawn, oldest first.
pub fn recent_messages(frame: &Frame, model: &DetectorModel) -> Vec<Message> {
    let member = |site| match site {
        Site::Worker(node) => {
            model.drawn_workers.iter().any(|worker| worker.id == node).then_some(Some(node))
        }
        Site::Control(_) => Some(None),
        _ => None,
    };

    let trace = frame.trace();
    let mut messages = Vec::<Message>::new();
    for event in recent_events::events_since(
        frame,
        &trace,
        model.periods_before(frame.view.now, SHOWN_PERIODS),
    ) {
        match event.kind {
            EventKind::MessageSent {
                to,
                due,
                what: kind @ (MessageKind::Heartbeat | MessageKind::Resilience(_)),
                ..
            } => {
                let (Some(from), Some(to)) = (member(event.site), member(to)) else { continue };
                let cause = event.cause.and_then(|delivery| trace.get(delivery)?.cause);
                messages.push(Message {
                    seq: event.seq,
                    cause,
                    kind,
                    from,
                    to,
                    sent: event.at,
                    due,
                    is_lost: false,
                });
            }
            EventKind::MessageDropped { message, .. } => {
                if let Ok(index) =
                    messages.binary_search_by_key(&message, |candidate| candidate.seq)
                {
                    messages[index].is_lost = true;
                }
            }
            _ => {}
        }
    }
    messages
}

/// Returns the three steps of the latest SWIM probe of the focused worker: the direct ping, the
/// requests to other members, and their indirect pings. A probe whose direct ping went unanswered
/// is preferred.
pub fn latest_probe_steps<'a>(
    messages: &'a [Message],
    model: &DetectorModel,
) -> [Vec<&'a Message>; 3] {
    let requests = |ping: &Message| {
        let period = ping.sent..ping.sent + model.period;
        let is_follow_up = |candidate: &&Message| {
            candidate.kind == PING_REQUEST
                && candidate.from == ping.from
                && period.contains(&candidate.sent)
        };
        messages.iter().filter(is_follow_up).collect::<Vec<_>>()
    };
    let pings = || {
        messages.iter().rev().filter(|candidate| {
            candidate.kind == PING
                && candidate.is_periodic()
                && candidate.to == Some(model.focused_worker.id)
        })
    };
    let Some(ping) = pings().find(|ping| !requests(ping).is_empty()).or(pings().next()) else {
        return Default::default();
    };

    let requests = requests(ping);
    let is_indirect_ping = |candidate: &&Message| {
        candidate.kind == PING
            && requests.iter().any(|request| Some(request.seq) == candidate.cause)
    };
    let indirect = messages.iter().filter(is_indirect_ping).collect();
    [vec![ping], requests, indirect]
}
