//! Messages between control nodes: datagrams.
//!
//! They cross the same network as all others, with its latency and loss, but a lost one is not retransmitted and nothing
//! keeps them in order beyond their latency: the protocol sees to both itself. Their randomness is a stream of its own, so
//! that what control nodes tell each other moves no other draw. When too many are on one way, a new one is lost at once.
//!
//! A protocol that asks for ordered links gets connections instead: nothing overtakes or comes twice, and what is lost at random
//! arrives [`RESEND`] later. A cut or a crash still loses messages, as a connection that breaks does.

use crate::clock::{Duration, Time};
use crate::consensus::REPLICAS_MAX;
use crate::ids::{ReplicaId, Seq};
use crate::pending::{Pending, Rank, TimerId};
use crate::rng::Rng;
use crate::scenario::Input;
use crate::trace::{AnySink, DropReason, EventKind, MessageKind, Site};
use crate::world::control::host::Message;
use crate::world::control::inbox::Mail;
use crate::world::control::repair::Repair;
use crate::world::network::link::{InFlight, WAY};
use crate::world::{Timer, World};

/// How much later a lost message arrives on an ordered link.
const RESEND: Duration = Duration::from_millis(40);

/// What one control node says to another.
#[derive(Clone)]
pub(in crate::world) enum Content {
    Protocol(Message),
    Repair(Box<Repair>),
}

impl Content {
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub fn kind(&self) -> MessageKind {
        match self {
            Self::Protocol(message) => MessageKind::between_replicas(message.name()),
            Self::Repair(repair) => MessageKind::Repair(repair.kind()),
        }
    }

    pub fn grants(&self) -> Option<bool> {
        if let Self::Protocol(message) = self { message.grants() } else { None }
    }
}

/// A message on its way from one control node to another.
#[derive(Clone)]
pub(in crate::world) struct Packet {
    pub from: ReplicaId,
    pub to: ReplicaId,
    pub content: Content,
    /// The event that sent it.
    pub sent_as: Option<Seq>,
    pub sent: Time,
    pub due: Time,
    pub timer: TimerId,
    /// Why it will not arrive, when that is known already.
    pub lost: Option<DropReason>,
}

#[derive(Clone)]
pub(in crate::world) struct Packets {
    pub rng: Rng,
    /// By slot; free slots are `None`.
    slots: Vec<Option<Packet>>,
    free: Vec<u32>,
    /// How many are on each way, by sender and receiver.
    crowds: Vec<u16>,
    /// When the last message on each way arrives; empty unless links are ordered.
    arrivals: Vec<Time>,
}

impl Packets {
    pub fn new(seed: u64, ordered: bool) -> Self {
        Self {
            rng: Rng::stream(seed, "control network"),
            slots: Vec::new(),
            free: Vec::new(),
            crowds: vec![0; REPLICAS_MAX * REPLICAS_MAX],
            arrivals: vec![Time::ZERO; if ordered { REPLICAS_MAX * REPLICAS_MAX } else { 0 }],
        }
    }

    /// Those on their way, in no particular order.
    pub fn iter(&self) -> impl Iterator<Item = &Packet> {
        self.slots.iter().flatten()
    }

    /// The one sent as this event, with its slot.
    pub fn find(&mut self, sent_as: Seq) -> Option<(u32, &mut Packet)> {
        let slots = self.slots.iter_mut().zip(0..);
        let mut known = slots.filter_map(|(slot, place)| Some((place, slot.as_mut()?)));
        known.find(|(_, packet)| packet.sent_as == Some(sent_as))
    }

    fn crowd(&mut self, from: ReplicaId, to: ReplicaId) -> &mut u16 {
        &mut self.crowds[way(from, to)]
    }

    /// Puts a packet on its way, with a timer for when it is due.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn put(&mut self, pending: &mut Pending<Timer>, mut packet: Packet) {
        *self.crowd(packet.from, packet.to) += 1;
        let slot = self.free.pop().unwrap_or_else(|| {
            self.slots.push(None);
            (self.slots.len() - 1) as u32
        });
        packet.timer = pending.set(packet.due, Rank::Arrival, Timer::Packet(slot));
        self.slots[slot as usize] = Some(packet);
    }

    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn take(&mut self, slot: u32) -> Option<Packet> {
        let packet = self.slots.get_mut(slot as usize)?.take()?;
        *self.crowd(packet.from, packet.to) -= 1;
        self.free.push(slot);
        Some(packet)
    }
}

/// The place of one direction of a link in the tables of [`Packets`].
fn way(from: ReplicaId, to: ReplicaId) -> usize {
    from.index() * REPLICAS_MAX + to.index()
}

impl World {
    pub(in crate::world) fn send_packet(
        &mut self,
        from: ReplicaId,
        to: ReplicaId,
        content: Content,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(plane) = &mut self.plane else { return };
        let region = |id: ReplicaId| self.controls.get(id.index())?.replica.as_ref().map(|replica| replica.region);
        let (Some(near), Some(far)) = (region(from), region(to)) else { return };
        if let Some(rng) = self.network.common_chance(Site::Control(from), Site::Control(to), self.now) {
            plane.packets.rng = rng;
        }
        let Some(transit) = self.network.transit(&mut plane.packets.rng) else { return };
        let mut due = self.now + transit + self.setup.distance(near, far);
        if let Some(probe) = &mut plane.probe {
            probe.costs.messages += 1;
            probe.costs.transit += due.since(self.now);
        }
        let mut lost = self.network.loses(&mut plane.packets.rng).then_some(DropReason::Lost);
        let mut twin = None;
        let rng = &mut plane.packets.rng;
        if let Some(impaired) = self.network.impairment(Site::Control(from), Site::Control(to)) {
            lost = lost.or((rng.unit() < impaired.loss).then_some(DropReason::Lost));
            let on_time = due;
            due = on_time + Duration(rng.below(impaired.delay.0 + 1));
            let again = on_time + Duration(rng.below(impaired.delay.0 + 1));
            twin = (rng.unit() < impaired.duplicate).then_some(again);
        }
        if let Some(last) = plane.packets.arrivals.get_mut(way(from, to)) {
            if !self.network.is_dead(Site::Control(from), Site::Control(to)) && lost.take().is_some() {
                due = due + RESEND;
            }
            (due, twin) = (due.max(*last), None);
            *last = due;
        }
        let cut = self.network.is_cut(Site::Control(from), Site::Control(to)).then_some(DropReason::Cut);
        let what = content.kind();
        let kind = EventKind::MessageSent { to: Site::Control(to), due, what, task: None };
        let sent_as = self.emit(sink, Site::Control(from), cause, kind);
        let Some(plane) = &mut self.plane else { return };
        let timer = TimerId::NONE;
        let packet = Packet { from, to, content, sent_as, sent: self.now, due, timer, lost: cut.or(lost) };
        let crowded = u32::from(*plane.packets.crowd(from, to)) >= WAY;
        if crowded {
            let (message, reason) = (sent_as.unwrap_or_default(), DropReason::Full);
            self.emit(sink, Site::Control(from), sent_as, EventKind::MessageDropped { message, what, reason });
            return;
        }
        if let Some(due) = twin {
            plane.packets.put(&mut self.pending, Packet { due, ..packet.clone() });
        }
        plane.packets.put(&mut self.pending, packet);
    }

    /// Whether a message of any kind that was sent as this event is on its way.
    pub(in crate::world) fn is_on_its_way(&self, sent_as: Seq) -> bool {
        let packets = self.plane.as_ref().map(|plane| &plane.packets);
        let sent = |flight: &InFlight| flight.envelope.cause == Some(sent_as) && !flight.waiting;
        packets.is_some_and(|it| it.iter().any(|packet| packet.sent_as == Some(sent_as)))
            || self.network.in_flight().any(sent)
    }

    /// A person takes a packet out, holds it, or lets it arrive now.
    pub(in crate::world) fn catch_packet(&mut self, sent_as: Seq, input: &Input) {
        let now = self.now;
        let Some(plane) = &mut self.plane else { return };
        let Some((slot, packet)) = plane.packets.find(sent_as) else { return };
        match input {
            Input::Drop(_) => packet.lost = Some(DropReason::Taken),
            Input::Hold(_) => {
                self.pending.cancel(packet.timer);
                (packet.timer, packet.due) = (TimerId::NONE, Time::NEVER);
            }
            _ => {
                self.pending.cancel(packet.timer);
                packet.due = now;
                // Random loss does not apply to a message that the user delivers.
                packet.lost = packet.lost.filter(|reason| *reason != DropReason::Lost);
                packet.timer = self.pending.set(now, Rank::Arrival, Timer::Packet(slot));
            }
        }
    }

    /// Whether a node would take this in: one under repair hears nothing of the protocol.
    pub(in crate::world) fn hears(&self, control: ReplicaId, content: &Content) -> bool {
        let replica = self.controls[control.index()].replica.as_ref();
        replica.is_some_and(|it| it.is_up() || (it.repairing.is_some() && matches!(content, Content::Repair(_))))
    }

    /// A packet is due.
    #[inline(never)]
    pub(in crate::world) fn on_packet(&mut self, slot: u32, sink: &mut AnySink<'_>) {
        let Some(Packet { from, to, content, sent_as, lost, .. }) =
            self.plane.as_mut().and_then(|plane| plane.packets.take(slot))
        else {
            return;
        };
        let (site, what) = (Site::Control(to), content.kind());
        let message = sent_as.unwrap_or_default();
        let reason = match () {
            () if lost.is_some() => lost,
            () if self.network.is_cut(Site::Control(from), site) => Some(DropReason::Cut),
            () if !self.hears(to, &content) => Some(DropReason::ReceiverDown),
            () if self.is_full(site) => Some(DropReason::Full),
            () => None,
        };
        if let Some(reason) = reason {
            self.emit(sink, site, sent_as, EventKind::MessageDropped { message, what, reason });
            return;
        }
        let cause = self.emit(sink, site, sent_as, EventKind::MessageDelivered { message, what });
        match content {
            Content::Protocol(message) => self.receive_packet(to, from, message, cause, sink),
            Content::Repair(repair) if self.is_reachable(site) => {
                self.receive(to, Mail::Repair { from, repair, cause }, sink)
            }
            Content::Repair(repair) => self.on_repair(to, from, *repair, cause, sink),
        }
    }
}
