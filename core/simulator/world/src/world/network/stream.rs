//! Reliable streams: the delivery of messages from one site (a client, the gateway, a control node
//! or a worker) to another.
//!
//! A lost message is retransmitted after [`RETRANSMIT_DELAY`], and later messages wait for it, as
//! on a connection (see `reassembly`). Heartbeats are not retransmitted, and do not wait for what a
//! cut has lost. Without latency and loss, a message is delivered as soon as it is sent, before its
//! sender does anything else, and emits no event. Sending must therefore be the sender's last step.
//!
//! An impaired link loses, delays and duplicates messages. The connection drops duplicates, so only
//! a heartbeat can arrive twice. The user may drop, hold or deliver any message. A dropped message
//! counts as lost, and later messages overtake both dropped and held ones.

use crate::world::clients::gateway::REQUEST_WINDOW;
use crate::world::network::link::{
    Envelope, InFlight, LINK_MESSAGES_MAX, Link, Network, PlainLink,
};
use crate::world::network::link_table::LinkKey;
use crate::world::network::message::MessageBody;
use crate::world::network::reassembly::Reassembly;
use crate::world::network::site::Sites;
use crate::world::network::transport::Transport;
use crate::world::timeline::Timeline;
use crate::world::{Timer, World};
use std::hint::cold_path;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::{EventRank, Lane};
use switchyard_base::ids::{ReplicaId, Seq};
use switchyard_scenario::Input;
use switchyard_trace::trace::{AnySink, DropReason, EventKind, MessageKind, Site};

/// The time that a sender waits before it retransmits a lost message.
pub const RETRANSMIT_DELAY: Duration = Duration::from_millis(200);

/// Maximum number of consecutive random losses of one message.
const LOSSES_MAX: u8 = 16;

/// Maximum number of messages in flight on a working link to or from the gateway. The request
/// window is its maximum number of pending commands.
const GATEWAY_LINK_MESSAGES_MAX: usize = 4 * REQUEST_WINDOW;

/// The delay, losses and duplication drawn for one message.
struct Impairment {
    transit: Duration,
    /// Number of lost transmissions.
    losses: u8,
    /// The delay that the lost transmissions add to the successful one.
    retry_delay: Duration,
    /// The time between the arrivals of the message and of its duplicate, if there is one.
    duplicate_delay: Option<Duration>,
}

impl World {
    /// Sends a message. The function is inlined because callers know the receiver, which lets the
    /// compiler remove most of the routing.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn send(
        &mut self,
        from: Site,
        to: Site,
        body: MessageBody,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if self.network.is_instant(from, to) {
            self.deliver(&Envelope { from, to, body, cause }, sink)
        } else {
            self.send_over_link(from, to, body, cause, sink)
        }
    }

    /// Puts a message on its link. Where this is inlined, the body is built in its slot, and most
    /// of the event is hashed from constants.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(in crate::world) fn send_over_link(
        &mut self,
        from: Site,
        to: Site,
        body: MessageBody,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let key = LinkKey::new(from, to);
        let Some(flight) = self.network.depart_on_plain_link(key, from, to, &mut self.timeline)
        else {
            cold_path();
            return self.send_over_any_link(&Envelope { from, to, body, cause }, key, sink);
        };

        flight.envelope.body = body;
        flight.kind = body.kind();
        if body.is_heartbeat() {
            flight.is_housekeeping = true;
            self.timeline.periodic_timers += 1;
        }

        let event =
            EventKind::MessageSent { to, due: flight.due, what: flight.kind, task: body.task() };
        flight.envelope.cause = self.timeline.emit_frequent(sink, from, cause, event);
    }

    #[inline(never)]
    fn send_over_any_link(&mut self, envelope: &Envelope, key: LinkKey, sink: &mut AnySink<'_>) {
        let link_index = self.network.link_index(key);
        self.transport().transmit(envelope, key, link_index, sink);
    }

    /// Delivers or drops the message in `slot` at its arrival time.
    pub(in crate::world) fn on_message_due(&mut self, slot: u32, sink: &mut AnySink<'_>) {
        let sites = Sites {
            control_plane: &self.control_plane,
            workers: &self.workers,
            setup: &self.setup,
        };
        let Some((mut flight, mut link)) = self.network.message_and_link(slot) else { return };
        let to = flight.envelope.to;
        // A cut link is dead, too.
        let is_unobstructed = flight.drop_reason.is_none()
            && flight.drops_before_delivery == 0
            && !link.is_dead
            && link.reassembly_queue.is_empty()
            && sites.is_reachable(to)
            && !sites.is_inbox_full(to);
        if !is_unobstructed {
            cold_path();
            if !self.survives_obstacles(slot, sink) {
                return;
            }
            let Some(found) = self.network.message_and_link(slot) else { return };
            (flight, link) = found;
        }

        link.in_flight_count -= 1;
        self.timeline.periodic_timers -= usize::from(flight.is_housekeeping);
        let sent_seq = flight.envelope.cause;
        let message = sent_seq.unwrap_or_default();
        let event = EventKind::MessageDelivered { message, what: flight.kind };
        let cause = self.timeline.emit_frequent(sink, to, sent_seq, event);
        let envelope = Envelope { cause, ..flight.envelope };
        self.network.free_slot(slot);

        if self.control_plane.is_replicated() {
            self.deliver_replicated(to, &envelope, sink)
        } else {
            self.deliver(&envelope, sink)
        }
    }

    /// Drops or buffers the message in `slot`, unless it may be delivered after all. Returns
    /// whether it may.
    #[inline(never)]
    fn survives_obstacles(&mut self, slot: u32, sink: &mut AnySink<'_>) -> bool {
        let Some((flight, link)) = self.network.message_and_link(slot) else { return false };
        let Envelope { to, ref body, cause, .. } = flight.envelope;
        let mut envelope = Envelope { cause: None, ..flight.envelope };
        let kind = flight.kind;
        let is_reliable = !body.is_heartbeat();
        let has_gap = !link.reassembly_queue.is_empty();
        self.timeline.periodic_timers -= usize::from(std::mem::take(&mut flight.is_housekeeping));

        let reason = if let Some(reason) = flight.drop_reason {
            reason
        } else if flight.drops_before_delivery > 0 {
            DropReason::Lost
        } else if link.is_cut {
            DropReason::Cut
        } else if link.is_dead {
            DropReason::Lost
        } else if !self.sites().is_reachable(to) {
            DropReason::ReceiverDown
        } else if self.sites().is_inbox_full(to) {
            DropReason::Full
        } else {
            return !has_gap || self.network.reassemble(slot, &mut self.timeline);
        };

        if is_reliable && !matches!(reason, DropReason::ReceiverDown | DropReason::Duplicate) {
            self.network.schedule_resend(slot, &mut self.timeline);
        } else {
            self.network.leave_reassembly(slot, &mut self.timeline);
            self.network.remove_message(slot);
        }

        let message = cause.unwrap_or_default();
        envelope.cause = self.timeline.emit(
            sink,
            to,
            cause,
            EventKind::MessageDropped { message, what: kind, reason },
        );
        if reason == DropReason::ReceiverDown
            && let Some(part) = self.parts.resilience
        {
            (part.on_undeliverable)(self, &envelope, sink);
        }
        false
    }

    /// Leaves out retransmissions over links that deliver nothing and that no later step of the
    /// scenario's script changes. The run has fewer steps and events, and the same outcome, as long
    /// as no alarm (an alerting rule with actions) and no caller heals the network.
    #[doc(hidden)]
    pub fn skip_futile_retransmissions(&mut self) {
        let link_changes = self.inputs.script.iter().filter(|step| {
            matches!(step.input, Input::Heal(_) | Input::Impair(_) | Input::MendLink(..))
        });
        self.network.last_link_change =
            link_changes.map(|step| step.at).max().unwrap_or(Time::ZERO);
    }

    #[inline(never)]
    pub(in crate::world) fn on_resend(&mut self, slot: u32, sink: &mut AnySink<'_>) {
        let Some((flight, _)) = self.network.message_and_link(slot) else { return };
        self.timeline.periodic_timers -= usize::from(std::mem::take(&mut flight.is_housekeeping));
        let envelope = flight.envelope;
        let from = envelope.from;

        if self.extensions.is_connection_closed(&envelope) {
            self.network.remove_message(slot);
            if let Some(part) = self.parts.resilience {
                (part.on_undeliverable)(self, &envelope, sink);
            }
            return;
        }
        // A control node that is down does not retransmit. The next leader sends whatever is still
        // needed.
        if matches!(from, Site::Control(_)) && !self.sites().is_reachable(from) {
            self.network.leave_reassembly(slot, &mut self.timeline);
            self.network.remove_message(slot);
            return;
        }

        let Some((flight, link)) = self.network.message_and_link(slot) else { return };
        let due = arrival_of(
            self.timeline.now + flight.transit,
            flight.final_arrival,
            flight.drops_before_delivery,
        );
        let is_housekeeping = flight.envelope.body.is_heartbeat() || link.is_dead;
        flight.sent = self.timeline.now;
        flight.due = due;
        flight.drop_reason = None;
        flight.awaits_resend = false;
        flight.is_housekeeping = is_housekeeping;
        flight.envelope.cause = sink.is_enabled.then_some(self.timeline.next_seq);

        self.timeline.emit_sent(&envelope, due, sink);
        self.timeline.schedule_message(slot, due, is_housekeeping);
    }

    /// Delivers a message under the unreplicated control plane `none`, the only one that allows
    /// instant delivery.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn deliver(&mut self, envelope: &Envelope, sink: &mut AnySink<'_>) {
        let cause = envelope.cause;
        match envelope.to {
            Site::Gateway if self.extensions.has_resilience() => {
                (self.parts.expect_resilience().on_gateway_message)(
                    self,
                    &envelope.body,
                    cause,
                    sink,
                )
            }
            Site::Gateway => {
                if let MessageBody::Submit { task } = envelope.body {
                    self.on_submit(ReplicaId(0), task, cause, sink);
                }
            }
            Site::Control(control) => {
                if let Site::Worker(node) = envelope.from {
                    self.on_worker_message(control, node, &envelope.body, cause, sink);
                }
            }
            Site::Worker(node) if matches!(envelope.from, Site::Worker(_)) => {
                self.deliver_direct(node, envelope, sink)
            }
            Site::Worker(node) => self.on_control_message(node, envelope, sink),
            Site::Client(_) if let Some(clients) = self.extensions.requests_mut() => {
                clients.on_client_message(&envelope.body, cause, &mut self.timeline)
            }
            Site::Client(_) => {}
        }
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    fn deliver_replicated(&mut self, to: Site, envelope: &Envelope, sink: &mut AnySink<'_>) {
        let Envelope { from, ref body, cause, .. } = *envelope;
        match (to, from) {
            (Site::Gateway, Site::Control(control)) => {
                self.on_control_answer(control, body, cause, sink)
            }
            (Site::Gateway, _) if self.extensions.has_resilience() => {
                (self.parts.expect_resilience().on_gateway_message)(self, body, cause, sink)
            }
            (Site::Gateway, _) => {
                if let MessageBody::Submit { task } = *body {
                    self.on_submit(ReplicaId(0), task, cause, sink);
                }
            }
            (Site::Control(control), _) => self.receive_envelope(control, envelope, sink),
            (Site::Worker(node), Site::Worker(_)) => self.deliver_direct(node, envelope, sink),
            (Site::Worker(node), _) => self.on_control_message(node, envelope, sink),
            (Site::Client(_), _) if let Some(clients) = self.extensions.requests_mut() => {
                clients.on_client_message(body, cause, &mut self.timeline)
            }
            (Site::Client(_), _) => {}
        }
    }
}

impl Transport<'_> {
    /// Puts a message on the link with `link_index`. `link_key` selects the random stream.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn transmit(
        &mut self,
        envelope: &Envelope,
        link_key: LinkKey,
        link_index: u32,
        sink: &mut AnySink<'_>,
    ) {
        let Envelope { from, to, ref body, .. } = *envelope;
        let transit = self.network.draw_transit(link_key, self.timeline.now)
            + self.sites().region_latency(from, to, self.tasks, || body.task());
        let &mut Link { due, in_flight_count, is_dead, impairment: ref impaired, .. } =
            self.network.link(link_index);
        let Impairment { transit, losses: drops_before_delivery, retry_delay, duplicate_delay } =
            if impaired.is_some() || self.network.is_lossy() {
                self.network.draw_impairment(link_index, transit, !body.is_heartbeat())
            } else {
                Impairment {
                    transit,
                    losses: 0,
                    retry_delay: Duration::ZERO,
                    duplicate_delay: None,
                }
            };

        // The message also waits for those sent before it on this connection.
        let soonest = self.timeline.now + transit;
        let arrives = (soonest + retry_delay).max(due);
        if in_flight_count >= LINK_MESSAGES_MAX
            && body.is_resent_by_sender(self.control_plane.is_replicated())
            && !self.network.gateway_link_has_capacity(envelope, in_flight_count, self.sites())
        {
            return self.timeline.emit_overflow(envelope, arrives, sink);
        }

        // Messages that are due at the same time arrive in order of transmission, so a later
        // message would overtake a retransmitted one. The extra microsecond prevents that.
        self.network.link(link_index).due = arrives + Duration(u64::from(!retry_delay.is_zero()));

        // Clients in different regions share the link, so their distance must not hold up others.
        let (transit, soonest, arrives) = if self.setup.region_latencies.len() > 1 {
            let distance = self.sites().latency_to_client(envelope, self.tasks);
            (transit + distance, soonest + distance, arrives + distance)
        } else {
            (transit, soonest, arrives)
        };

        let due = arrival_of(soonest, arrives, drops_before_delivery);
        // Housekeeping messages count among the `periodic_timers`, which do not keep a run going. A
        // dead link drops every message.
        let is_housekeeping = body.is_heartbeat() || is_dead;
        let cause = self.timeline.emit_sent(envelope, due, sink);
        let slot = self.network.vacant_slot(link_index).fill(InFlight {
            envelope: Envelope { cause, ..*envelope },
            kind: body.kind(),
            link_index,
            sent: self.timeline.now,
            due,
            transit,
            final_arrival: arrives,
            drops_before_delivery,
            drop_reason: None,
            awaits_resend: false,
            reassembly: Reassembly::NotQueued,
            is_housekeeping,
        });
        self.timeline.schedule_message(slot, due, is_housekeeping);

        if let Some(delay) = duplicate_delay {
            self.network.duplicate(slot, delay, self.timeline);
        }
    }
}

impl Sites<'_> {
    #[inline]
    pub fn is_reachable(&self, site: Site) -> bool {
        match site {
            Site::Control(control) => self.control_plane.nodes[control.index()]
                .replica
                .as_ref()
                .is_none_or(|replica| replica.is_up()),
            Site::Worker(node) => self.workers[node].is_reachable(),
            _ => true,
        }
    }
}

impl Network {
    /// Does what remains of [`Transport::transmit`] without losses, regions and limits, or returns
    /// `None` if the link is not plain. The caller must add the message's body, kind and cause.
    #[inline(never)]
    fn depart_on_plain_link(
        &mut self,
        key: LinkKey,
        from: Site,
        to: Site,
        timeline: &mut Timeline,
    ) -> Option<&mut InFlight> {
        let PlainLink { index, link, latency, rng, in_flight } = self.plain_link(key)?;
        let transit = latency.sample(rng);
        let due = (timeline.now + transit).max(link.due);
        link.due = due;
        link.in_flight_count += 1;

        let vacancy = in_flight.vacant_slot();
        let slot = vacancy.slot;
        let flight = vacancy.fill_mut(InFlight {
            envelope: Envelope { from, to, body: MessageBody::Hello { boot: 0 }, cause: None },
            kind: MessageKind::Heartbeat,
            link_index: index,
            sent: timeline.now,
            due,
            transit,
            final_arrival: due,
            drops_before_delivery: 0,
            drop_reason: None,
            awaits_resend: false,
            reassembly: Reassembly::NotQueued,
            is_housekeeping: false,
        });
        timeline.schedule_message(slot, due, false);
        Some(flight)
    }

    /// Draws the delay, losses and duplication of a message on a lossy network or an impaired link.
    #[inline(never)]
    fn draw_impairment(
        &mut self,
        link_index: u32,
        mut transit: Duration,
        is_reliable: bool,
    ) -> Impairment {
        let max_losses = if is_reliable { LOSSES_MAX } else { 1 };
        let mut losses = 0;
        let mut duplicate_delay = None;
        while losses < max_losses && self.draw_loss() {
            losses += 1;
        }

        if let Some(&impaired) = self.link(link_index).impairment.as_deref() {
            let rng = &mut self.impairment_rng;
            transit += Duration(rng.below(impaired.delay.0 + 1));
            // Total loss needs no draw: every transmission is lost until the link is healed.
            while impaired.loss < 1.0
                && losses < LOSSES_MAX
                && rng.next_f64() < impaired.loss
                && losses < max_losses
            {
                losses += 1;
            }
            let delay = Duration(rng.below(impaired.delay.0 + 1));
            duplicate_delay = (rng.next_f64() < impaired.duplicate).then_some(delay);
        }

        let tries = if is_reliable { u64::from(losses) } else { 0 };
        Impairment {
            transit,
            losses,
            retry_delay: Duration((transit + RETRANSMIT_DELAY).0 * tries),
            duplicate_delay,
        }
    }

    /// Schedules a copy of the message in `slot` to arrive `delay` after it. The copy is dropped on
    /// arrival unless it is a heartbeat.
    #[cold]
    fn duplicate(&mut self, slot: u32, delay: Duration, timeline: &mut Timeline) {
        let Some((flight, _)) = self.message_and_link(slot) else { return };
        let due = flight.final_arrival + delay;
        let drop_reason = (!flight.envelope.body.is_heartbeat()).then_some(DropReason::Duplicate);
        let duplicate = InFlight {
            due,
            drop_reason,
            is_housekeeping: true,
            drops_before_delivery: 0,
            ..flight.clone()
        };
        let slot = self.vacant_slot(duplicate.link_index).fill(duplicate);
        timeline.periodic_timers += 1;
        timeline.event_queue.push(due, EventRank::Arrival, Timer::Deliver(slot));
    }

    /// Schedules the retransmission of the lost message in `slot`.
    fn schedule_resend(&mut self, slot: u32, timeline: &mut Timeline) {
        if let Some((InFlight { drops_before_delivery: 0, drop_reason: None, .. }, _)) =
            self.message_and_link(slot)
        {
            // The loss was neither drawn in advance nor caused by the user.
            self.join_reassembly(slot);
        }

        let is_final = timeline.now > self.last_link_change;
        let Some((flight, link)) = self.message_and_link(slot) else { return };
        flight.drops_before_delivery = flight.drops_before_delivery.saturating_sub(1);
        flight.awaits_resend = true;
        flight.is_housekeeping = link.is_dead;
        // Stop retransmitting on a permanently dead link, except for a control node's message or
        // a call: `on_resend` must still remove those once their sender is down or has given up.
        let Envelope { from, to, .. } = flight.envelope;
        if link.is_dead
            && is_final
            && !matches!((from, to), (Site::Control(_), _) | (_, Site::Worker(_)))
        {
            flight.is_housekeeping = false;
            return;
        }
        timeline.periodic_timers += usize::from(flight.is_housekeeping);
        // A lane is a part of the event queue for timers with similar delays.
        timeline.event_queue.push_to_lane(
            Lane::Retransmission,
            timeline.now + RETRANSMIT_DELAY,
            Timer::Resend(slot),
        );
    }

    /// Postpones the message that event `sent_seq` sent, if a stream carries it and it is not held.
    pub fn delay_message(&mut self, sent_seq: Seq, delay: Duration, timeline: &mut Timeline) {
        if let Some((slot, flight)) = self.find_in_flight(sent_seq) {
            flight.due = flight.due + delay;
            timeline.reschedule_arrival(Timer::Deliver(slot), flight.due);
        }
    }

    /// Applies a user's `input` to the message that event `sent_seq` sent: drops it, holds it, or
    /// delivers it now. Returns `false` if no stream carries that message.
    pub fn intercept_message(
        &mut self,
        sent_seq: Seq,
        input: &Input,
        timeline: &mut Timeline,
    ) -> bool {
        let Some((slot, flight)) = self.find_in_flight(sent_seq) else { return false };
        if let Input::Drop(_) = input {
            // `Taken` means removed by the user.
            flight.drop_reason = Some(DropReason::Taken);
            return true;
        }
        flight.due = Time::NEVER;
        timeline.periodic_timers -= usize::from(std::mem::take(&mut flight.is_housekeeping));
        timeline.event_queue.remove_matching(Timer::Deliver(slot));
        if let Input::Deliver(_) = input {
            flight.drops_before_delivery = 0;
            flight.drop_reason = flight.drop_reason.filter(|reason| *reason == DropReason::Taken);
            flight.due = timeline.now;
            timeline.event_queue.push(timeline.now, EventRank::Arrival, Timer::Deliver(slot));
        }
        self.leave_reassembly(slot, timeline);
        true
    }

    /// Returns whether the link leads to or from the gateway and accepts a message beyond
    /// `in_flight_count`. As long as such a link delivers, it holds a whole request window plus the
    /// repeats that a slow round trip causes.
    #[cold]
    fn gateway_link_has_capacity(
        &self,
        &Envelope { from, to, .. }: &Envelope,
        in_flight_count: u32,
        sites: Sites<'_>,
    ) -> bool {
        let delivers = !self.is_dead(from, to) && !sites.is_inbox_full(to);
        (from == Site::Gateway || to == Site::Gateway)
            && delivers
            && (in_flight_count as usize) < GATEWAY_LINK_MESSAGES_MAX
    }
}

impl Timeline {
    /// Drops a message because too many are in flight on its link.
    #[cold]
    fn emit_overflow(&mut self, envelope: &Envelope, due: Time, sink: &mut AnySink<'_>) {
        let sent = self.emit_sent(envelope, due, sink);
        let message = sent.unwrap_or_default();
        let kind = envelope.body.kind();
        self.emit(
            sink,
            envelope.from,
            sent,
            EventKind::MessageDropped { message, what: kind, reason: DropReason::Full },
        );
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    fn emit_sent(&mut self, envelope: &Envelope, due: Time, sink: &mut AnySink<'_>) -> Option<Seq> {
        let Envelope { from, to, ref body, cause } = *envelope;
        self.emit_frequent(
            sink,
            from,
            cause,
            EventKind::MessageSent { to, due, what: body.kind(), task: body.task() },
        )
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    fn schedule_message(&mut self, slot: u32, due: Time, is_housekeeping: bool) {
        self.periodic_timers += usize::from(is_housekeeping);
        self.event_queue.push_to_lane(Lane::Transit, due, Timer::Deliver(slot));
    }
}

/// Returns the time at which a transmission is due. One that will be lost does not wait for earlier
/// messages.
fn arrival_of(soonest: Time, arrives: Time, losses: u8) -> Time {
    if losses > 0 { soonest } else { arrives.max(soonest) }
}
