//! The choice of the messages that get a label. All others are dots.
//!
//! A message yields only to older ones and to those of a higher [`Priority`], so routine traffic
//! never takes a label away.

use super::geometry::Obstacles;
use super::routes::Routes;
use super::slots::{self, Form, Slot};
use super::state::Priority;
use crate::follow::is_followed;
use crate::frame::Frame;
use crate::periodic::is_periodic;
use switchyard_api::clock::Time;
use switchyard_api::consensus::{MessagePurpose, ReplicaSet};
use switchyard_api::ids::ReplicaId;
use switchyard_api::trace::{EventKind, MessageKind, Site};
use switchyard_api::view::MessageView;
use switchyard_diagram::svg::Area;

/// The maximum number of messages between control nodes that show their name.
pub const NAMED_MAX: usize = 3;
/// The shortest time on the screen for which a label is worth showing, in seconds.
const READABLE_SECONDS: f64 = 0.2;
/// The number of events that are searched for the other messages of a broadcast.
const BROADCAST_EVENTS_MAX: usize = 96;

impl Priority {
    pub(super) fn of(frame: &Frame, message: &MessageView) -> Self {
        if message.what == MessageKind::Announce || is_periodic(frame, message) {
            Self::Background
        } else if matches!(message.what.purpose(), Some(MessagePurpose::Ask | MessagePurpose::Vote))
        {
            Self::Election
        } else if is_followed(frame, message) {
            Self::FollowedTask
        } else {
            Self::Routine
        }
    }
}

/// The two ends of a message's wire.
#[derive(Clone, Copy)]
pub struct Ends {
    /// The control node to whose star the wire belongs. A request and its reply have the same hub.
    /// The wire between the gateway and a client has none.
    pub hub: Option<ReplicaId>,
    pub far_end: Site,
}

impl Ends {
    /// Returns the ends of a message that is to or from a control node or a client, or is a call
    /// or its reply.
    pub fn of(message: &MessageView) -> Option<Self> {
        let (near, far) = if is_reply(message.what) {
            (message.to, message.from)
        } else {
            (message.from, message.to)
        };
        match (near, far) {
            (Site::Control(hub), far_end) | (far_end, Site::Control(hub)) => {
                Some(Self { hub: Some(hub), far_end })
            }
            (far_end @ Site::Client(_), _) | (_, far_end @ Site::Client(_)) => {
                Some(Self { hub: None, far_end })
            }
            (Site::Worker(_), far_end @ Site::Worker(_)) if message.task.is_some() => {
                Some(Self { hub: None, far_end })
            }
            _ => None,
        }
    }
}

/// The allocator of labels for one frame.
pub struct Naming<'a> {
    frame: &'a Frame,
    routes: &'a Routes<'a>,
    obstacles: &'a Obstacles,
    /// The slots of each control node, computed on first use.
    stars: Vec<Option<Vec<Slot>>>,
    /// The slots that earlier messages asked for, whether they got them or not.
    requested: Vec<Area>,
    named_count: usize,
    /// The maximum of `named_count`.
    pub named_max: usize,
}

impl<'a> Naming<'a> {
    pub fn new(frame: &'a Frame, routes: &'a Routes<'a>, obstacles: &'a Obstacles) -> Self {
        let stars = routes.ring.centres.iter().map(|_| None).collect();
        Self {
            frame,
            routes,
            obstacles,
            stars,
            requested: Vec::new(),
            named_count: 0,
            named_max: NAMED_MAX,
        }
    }

    /// Returns the form and the [`Slot::offsets`] of a label for `message`, if it gets one.
    pub fn request(&mut self, message: &MessageView, ends: Ends) -> Option<(Form, [f64; 2])> {
        if message.lost || !is_readable(self.frame, message) {
            return None;
        }
        let frame = self.frame;
        let hub = ends.hub?;
        let star = self.stars.get_mut(hub.index())?;
        let star =
            star.get_or_insert_with(|| slots::reserve(frame, self.routes, self.obstacles, hub));
        let slot = star.iter().find(|slot| slot.serves(ends.far_end))?;
        if self.requested.contains(&slot.area) {
            return None;
        }
        let is_free = !self.requested.iter().any(|area| area.overlaps(slot.area));
        self.requested.push(slot.area);
        let mut form = slot.form;
        if form != Form::Brief && matches!(ends.far_end, Site::Control(_)) {
            if self.named_count < self.named_max
                && rank_in_broadcast(frame, message, ends, star) < self.named_max
            {
                self.named_count += 1;
            } else {
                form = Form::Brief;
            }
        }
        is_free.then_some((form, slot.offsets))
    }
}

/// Returns whether a consensus message of this `kind` answers another.
pub fn is_reply(kind: MessageKind) -> bool {
    use MessagePurpose::{Acknowledge, ReadReply, StateReply, Vote};
    matches!(kind.purpose(), Some(Vote | Acknowledge | StateReply | ReadReply))
}

/// Returns whether `message` stays on the screen long enough to be read at the current speed.
fn is_readable(frame: &Frame, message: &MessageView) -> bool {
    let flight = message.due.since(message.sent).0 as f64;
    !frame.playing || flight >= READABLE_SECONDS * frame.speed.simulated_micros(1) as f64
}

/// Returns the number of earlier wires with space for a name on which the hub sent a request at
/// about the same time. The trace is read instead of the messages in flight, so that the last
/// message of a broadcast does not flash its name when the first one arrives.
fn rank_in_broadcast(frame: &Frame, message: &MessageView, ends: Ends, star: &[Slot]) -> usize {
    let flight = message.due.since(message.sent).0;
    let lookback = if is_reply(message.what) { flight.saturating_mul(3) } else { flight };
    let from = Time(message.sent.0.saturating_sub(lookback));
    let hub = ends.hub.map(Site::Control);
    let trace = frame.trace();
    let recent = trace.until(message.id).rev().take(BROADCAST_EVENTS_MAX);
    let mut peers = ReplicaSet::default();
    for event in recent.take_while(|event| event.at >= from).filter(|event| Some(event.site) == hub)
    {
        if let EventKind::MessageSent { to: to @ Site::Control(peer), what, .. } = event.kind
            && to < ends.far_end
            && what.purpose() != Some(MessagePurpose::Beat)
            && star.iter().any(|slot| slot.site == to && slot.form != Form::Brief)
        {
            peers = peers.with(peer);
        }
    }
    peers.len()
}
