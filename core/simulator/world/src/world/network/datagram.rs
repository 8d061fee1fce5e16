//! Messages between control nodes: datagrams.
//!
//! Datagrams cross the same network as all other messages, with its latency and loss, but they are
//! not retransmitted and may be reordered: the consensus protocol handles both. They use a separate
//! random stream, so that traffic between control nodes does not change any other random draw. When
//! too many are in flight on one link, a new one is dropped at once.
//!
//! A protocol that requires ordered links gets connections instead: no message is reordered or
//! duplicated, and one that is lost at random arrives [`RESEND_DELAY`] later. A cut link or a crash
//! still loses messages, as a broken connection does.

use crate::world::control::host::Message;
use crate::world::control::inbox::DeferredInput;
use crate::world::control::plane::ControlPlane;
use crate::world::control::repair::RepairPacket;
use crate::world::network::link::{LINK_MESSAGES_MAX, Network, PlainLink};
use crate::world::network::link_table::LinkKey;
use crate::world::network::slots::{Slots, VacantSlot};
use crate::world::network::transport::Transport;
use crate::world::timeline::Timeline;
use crate::world::{Timer, World};
use std::hint::cold_path;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::{EventRank, Lane};
use switchyard_base::ids::{ReplicaId, Seq};
use switchyard_base::order::sort_by_key;
use switchyard_base::rng::Rng;
use switchyard_scenario::Input;
use switchyard_trace::trace::{AnySink, DropReason, EventKind, MessageKind, Site};

/// Extra delay of a lost message on an ordered link.
const RESEND_DELAY: Duration = Duration::from_millis(40);

/// Maximum number of messages in flight on an ordered link. Further messages are dropped, as if the
/// connection had broken.
const CONNECTION_MESSAGES_MAX: u32 = 65_536;

/// The payload of a packet between two control nodes.
#[derive(Clone)]
pub(in crate::world) enum PacketContent {
    Protocol(Message),
    /// A request or reply for repairing a corrupt log entry.
    Repair(Box<RepairPacket>),
}

impl PacketContent {
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn kind(&self) -> MessageKind {
        match self {
            Self::Protocol(message) => MessageKind::from_consensus_message(message.name()),
            Self::Repair(repair) => MessageKind::Repair(repair.kind()),
        }
    }

    /// Returns whether the message grants or refuses a request, or `None` if it is not such an
    /// answer.
    pub fn is_granted(&self) -> Option<bool> {
        if let Self::Protocol(message) = self { message.grants() } else { None }
    }
}

/// A message in flight from one control node to another.
#[derive(Clone)]
pub(in crate::world) struct Packet {
    pub from: ReplicaId,
    pub to: ReplicaId,
    /// Index of the link, from [`super::link::Network::link_index`].
    link_index: u32,
    pub content: PacketContent,
    pub kind: MessageKind,
    /// Sequence number of the packet's `MessageSent` event.
    pub sent_seq: Option<Seq>,
    pub sent: Time,
    pub due: Time,
    /// The reason why the packet will be dropped, if already known.
    pub drop_reason: Option<DropReason>,
}

#[derive(Clone)]
pub(in crate::world) struct Packets {
    pub rng: Rng,
    slots: Slots<Packet>,
    /// Whether links behave as ordered connections.
    is_ordered: bool,
}

impl Packets {
    pub fn new(seed: u64, is_ordered: bool) -> Self {
        Self { rng: Rng::stream(seed, "control network"), slots: Slots::EMPTY, is_ordered }
    }

    /// Returns the packets in flight, in no particular order.
    pub fn iter(&self) -> impl Iterator<Item = &Packet> {
        self.slots.iter()
    }
}

/// The link, arrival time, loss and duplication chosen for one packet.
struct Route {
    link_index: u32,
    due: Time,
    drop_reason: Option<DropReason>,
    /// Arrival time of a duplicate, if there is one.
    duplicate_due: Option<Time>,
}

/// The place of a packet whose arrival is scheduled.
struct Departure<'a> {
    vacancy: VacantSlot<'a, Packet>,
    link_index: u32,
    due: Time,
}

impl World {
    /// Sends the result of `content`, which is built in its slot if the link is plain.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn send_protocol_packet(
        &mut self,
        [from, to]: [ReplicaId; 2],
        content: impl FnOnce() -> PacketContent,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(Departure { vacancy, link_index, due }) = self.control_plane.depart_on_plain_link(
            from,
            to,
            &mut self.network,
            &mut self.timeline,
        ) else {
            cold_path();
            return self.send_packet_over_any_link(from, to, content(), cause, sink);
        };

        let packet = vacancy.fill_mut(Packet {
            content: content(),
            from,
            to,
            link_index,
            // The kind and the event follow once the content is in place.
            kind: MessageKind::Append,
            sent_seq: None,
            sent: self.timeline.now,
            due,
            drop_reason: None,
        });
        packet.kind = packet.content.kind();
        packet.sent_seq = self.timeline.emit_packet_sent([from, to], due, packet.kind, cause, sink);
    }

    #[inline(never)]
    fn send_packet_over_any_link(
        &mut self,
        from: ReplicaId,
        to: ReplicaId,
        content: PacketContent,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        self.transport().send_packet(from, to, content, cause, sink);
    }

    /// Delivers or drops the packet in `slot` at its arrival time.
    pub(in crate::world) fn on_packet(&mut self, slot: u32, sink: &mut AnySink<'_>) {
        if self.try_plain_delivery(slot, sink).is_none() {
            cold_path();
            self.on_any_packet(slot, sink);
        }
    }

    /// Delivers the packet in `slot` if it is not dropped and its receiver handles it at once.
    /// Otherwise changes nothing and returns `None`.
    #[cfg_attr(inline_request_paths, inline(always))]
    fn try_plain_delivery(&mut self, slot: u32, sink: &mut AnySink<'_>) -> Option<()> {
        let slots = &mut self.control_plane.replicated.as_mut()?.packets.slots;
        let taken = slots.taken_slot(slot)?;
        let Packet { from, to, link_index, kind, sent_seq, drop_reason, .. } = *taken.value();
        let link = self.network.link(link_index);
        if drop_reason.is_some()
            || link.is_cut
            || !self.control_plane.nodes[to.index()].handles_input_at_once()
        {
            return None;
        }

        link.in_flight_count -= 1;
        let event =
            EventKind::MessageDelivered { message: sent_seq.unwrap_or_default(), what: kind };
        let cause = self.timeline.emit_frequent(sink, Site::Control(to), sent_seq, event);

        // The message is large, so it leaves its slot only when nothing else is left to do.
        match taken.remove().content {
            PacketContent::Protocol(message) => {
                self.step_on_message(from, to, message, cause, sink)
            }
            PacketContent::Repair(repair) => self.on_repair(to, from, *repair, cause, sink),
        }
        Some(())
    }

    fn on_any_packet(&mut self, slot: u32, sink: &mut AnySink<'_>) {
        let Some(Packet {
            from,
            to,
            link_index,
            content,
            kind: message_kind,
            sent_seq,
            drop_reason,
            ..
        }) = self
            .control_plane
            .replicated
            .as_mut()
            .and_then(|plane| plane.packets.slots.remove(slot))
        else {
            return;
        };

        let site = Site::Control(to);
        let message = sent_seq.unwrap_or_default();
        let link = self.network.link(link_index);
        link.in_flight_count -= 1;

        let reason = if drop_reason.is_some() {
            drop_reason
        } else if link.is_cut {
            Some(DropReason::Cut)
        } else if !self.control_plane.accepts_packet(to, &content) {
            Some(DropReason::ReceiverDown)
        } else if self.sites().is_inbox_full(site) {
            Some(DropReason::Full)
        } else {
            None
        };
        if let Some(reason) = reason {
            self.timeline.emit(
                sink,
                site,
                sent_seq,
                EventKind::MessageDropped { message, what: message_kind, reason },
            );
            return;
        }

        let cause = self.timeline.emit(
            sink,
            site,
            sent_seq,
            EventKind::MessageDelivered { message, what: message_kind },
        );
        match content {
            PacketContent::Protocol(message) => {
                self.receive(to, DeferredInput::Packet { from, message, cause }, sink)
            }
            PacketContent::Repair(repair) if self.sites().is_reachable(site) => {
                self.receive(to, DeferredInput::Repair { from, repair, cause }, sink)
            }
            PacketContent::Repair(repair) => self.on_repair(to, from, *repair, cause, sink),
        }
    }
}

impl Transport<'_> {
    /// Sends a packet between two control nodes.
    pub fn send_packet(
        &mut self,
        from: ReplicaId,
        to: ReplicaId,
        content: PacketContent,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let message_kind = content.kind();
        let Some(Route { link_index, due, drop_reason, duplicate_due }) = self.route(from, to)
        else {
            return;
        };

        let sent_seq = self.timeline.emit_packet_sent([from, to], due, message_kind, cause, sink);

        let in_flight = self.network.link(link_index).in_flight_count;
        let is_ordered =
            || self.control_plane.replicated.as_ref().is_some_and(|plane| plane.packets.is_ordered);
        if in_flight >= LINK_MESSAGES_MAX && (in_flight >= CONNECTION_MESSAGES_MAX || !is_ordered())
        {
            let message = sent_seq.unwrap_or_default();
            let reason = DropReason::Full;
            self.timeline.emit(
                sink,
                Site::Control(from),
                sent_seq,
                EventKind::MessageDropped { message, what: message_kind, reason },
            );
            return;
        }

        // A duplicate is scheduled before the original.
        let sent = self.timeline.now;
        let first_due = duplicate_due.unwrap_or(due);
        let Some(vacancy) =
            self.control_plane.schedule_packet(link_index, first_due, self.network, self.timeline)
        else {
            return;
        };
        let slot = vacancy.fill(Packet {
            from,
            to,
            link_index,
            content,
            kind: message_kind,
            sent_seq,
            sent,
            due: first_due,
            drop_reason,
        });
        if duplicate_due.is_some() {
            self.control_plane.repeat_packet(slot, due, self.network, self.timeline);
        }
    }

    /// Draws a packet's latency, loss and duplication. Returns `None` if the receiver does not
    /// exist.
    #[cfg_attr(inline_hot_paths, inline(always))]
    fn route(&mut self, from: ReplicaId, to: ReplicaId) -> Option<Route> {
        self.control_plane.nodes.get(to.index())?;
        let from = Site::Control(from);
        let to = Site::Control(to);
        let link_key = LinkKey::new(from, to);
        let region_latency = self.sites().region_latency(from, to, self.tasks, || None);

        let plane = self.control_plane.replicated.as_mut()?;
        let rng = &mut plane.packets.rng;
        // Common random numbers give a message the same draws in runs that are compared.
        if let Some(common_rng) = self.network.common_rng(link_key, self.timeline.now) {
            *rng = common_rng;
        }

        let mut due = self.timeline.now + self.network.sample_latency(rng)? + region_latency;
        // The probe client measures the protocol's cost per command.
        if let Some(probe) = &mut plane.probe {
            probe.costs.messages += 1;
            probe.costs.transit += due.since(self.timeline.now);
        }

        let mut lost = self.network.draw_loss_with(rng).then_some(DropReason::Lost);
        let mut duplicate_due = None;
        let link_index = self.network.link_index(link_key);
        let link = self.network.link(link_index);
        if let Some(impaired) = &link.impairment {
            lost = lost.or((rng.next_f64() < impaired.loss).then_some(DropReason::Lost));
            let on_time = due;
            due = on_time + Duration(rng.below(impaired.delay.0 + 1));
            let second_arrival = on_time + Duration(rng.below(impaired.delay.0 + 1));
            duplicate_due = (rng.next_f64() < impaired.duplicate).then_some(second_arrival);
        }

        if plane.packets.is_ordered {
            if !link.is_dead && lost.take().is_some() {
                due = due + RESEND_DELAY;
            }
            due = due.max(link.due);
            duplicate_due = None;
            link.due = due;
        }

        Some(Route {
            link_index,
            due,
            drop_reason: link.is_cut.then_some(DropReason::Cut).or(lost),
            duplicate_due,
        })
    }
}

impl Network {
    /// Returns whether the packet or stream message that event `sent_seq` sent is still in flight.
    pub fn is_in_flight(&self, sent_seq: Seq, control_plane: &ControlPlane) -> bool {
        control_plane.packet(sent_seq).is_some() || self.message(sent_seq).is_some()
    }
}

impl Timeline {
    #[cfg_attr(inline_request_paths, inline(always))]
    fn emit_packet_sent(
        &mut self,
        [from, to]: [ReplicaId; 2],
        due: Time,
        kind: MessageKind,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        let event = EventKind::MessageSent { to: Site::Control(to), due, what: kind, task: None };
        self.emit_frequent(sink, Site::Control(from), cause, event)
    }
}

impl ControlPlane {
    /// Does what remains of [`Transport::send_packet`] without losses, regions and limits, or
    /// returns `None` if the link is not plain. A link exists only if its receiver does, and a run
    /// with a probe has no plain links.
    #[cfg_attr(inline_request_paths, inline(always))]
    fn depart_on_plain_link(
        &mut self,
        from: ReplicaId,
        to: ReplicaId,
        network: &mut Network,
        timeline: &mut Timeline,
    ) -> Option<Departure<'_>> {
        let packets = &mut self.replicated.as_mut()?.packets;
        let key = LinkKey::new(Site::Control(from), Site::Control(to));
        let PlainLink { index, link, latency, .. } = network.plain_link(key)?;

        let mut due = timeline.now + latency.sample(&mut packets.rng);
        if packets.is_ordered {
            due = due.max(link.due);
            link.due = due;
        }
        link.in_flight_count += 1;

        let vacancy = packets.slots.vacant_slot();
        timeline.event_queue.push_to_lane(Lane::Transit, due, Timer::Packet(vacancy.slot));
        Some(Departure { vacancy, link_index: index, due })
    }

    #[cold]
    fn repeat_packet(
        &mut self,
        slot: u32,
        due: Time,
        network: &mut Network,
        timeline: &mut Timeline,
    ) {
        if let Some(packet) =
            self.replicated.as_mut().and_then(|plane| plane.packets.slots.get(slot)).cloned()
            && let Some(vacancy) = self.schedule_packet(packet.link_index, due, network, timeline)
        {
            vacancy.fill(Packet { due, ..packet });
        }
    }

    /// Counts one more packet in flight on link `link_index`, schedules its arrival, and returns
    /// the slot for it.
    #[cfg_attr(inline_hot_paths, inline(always))]
    fn schedule_packet(
        &mut self,
        link_index: u32,
        due: Time,
        network: &mut Network,
        timeline: &mut Timeline,
    ) -> Option<VacantSlot<'_, Packet>> {
        let slots = &mut self.replicated.as_mut()?.packets.slots;
        network.link(link_index).in_flight_count += 1;
        let vacancy = slots.vacant_slot();
        // A lane of the event queue groups timers with similar delays.
        timeline.event_queue.push_to_lane(Lane::Transit, due, Timer::Packet(vacancy.slot));
        Some(vacancy)
    }

    /// Applies a user's `input` to the packet that event `sent_seq` sent: drops it, holds it, or
    /// delivers it now.
    pub fn intercept_packet(&mut self, sent_seq: Seq, input: &Input, timeline: &mut Timeline) {
        let Some(plane) = &mut self.replicated else { return };
        let Some((slot, packet)) =
            plane.packets.slots.iter_mut().find(|(_, packet)| packet.sent_seq == Some(sent_seq))
        else {
            return;
        };
        if let Input::Drop(_) = input {
            // The user took the packet off the network.
            packet.drop_reason = Some(DropReason::Taken);
            return;
        }
        packet.due = Time::NEVER;
        timeline.event_queue.remove_matching(Timer::Packet(slot));
        if let Input::Deliver(_) = input {
            packet.due = timeline.now;
            // Random loss does not apply to a message that the user delivers.
            packet.drop_reason = packet.drop_reason.filter(|reason| *reason != DropReason::Lost);
            timeline.event_queue.push(timeline.now, EventRank::Arrival, Timer::Packet(slot));
        }
    }

    /// Returns the packet in flight that event `sent_seq` sent.
    pub fn packet(&self, sent_seq: Seq) -> Option<&Packet> {
        let plane = self.replicated.as_ref()?;
        plane.packets.iter().find(|packet| packet.sent_seq == Some(sent_seq))
    }

    /// Postpones the packet that event `sent_seq` sent, unless it is held. On an ordered link, the
    /// later packets wait for it.
    pub fn delay_packet(
        &mut self,
        sent_seq: Seq,
        delay: Duration,
        network: &mut Network,
        timeline: &mut Timeline,
    ) {
        let packet = self.packet(sent_seq).filter(|packet| packet.due != Time::NEVER);
        let Some(&Packet { link_index, due, .. }) = packet else { return };
        let Some(plane) = &mut self.replicated else { return };
        let due = due + delay;
        let is_ordered = plane.packets.is_ordered;
        let mut delayed = Vec::new();
        for (slot, packet) in plane.packets.slots.iter_mut() {
            let seq = packet.sent_seq.unwrap_or_default();
            let is_behind = is_ordered && packet.link_index == link_index && seq > sent_seq;
            if (seq == sent_seq || is_behind) && packet.due <= due {
                packet.due = due;
                delayed.push((seq.0, slot));
            }
        }
        sort_by_key(&mut delayed, |key| *key);
        for (_, slot) in delayed {
            timeline.reschedule_arrival(Timer::Packet(slot), due);
        }
        let link = network.link(link_index);
        link.due = link.due.max(due);
    }
}
