//! Reliable streams: the delivery of messages from one site to another.
//!
//! A message other than a heartbeat that is lost is sent again after [`RETRY`], and those sent behind it wait for it, as on
//! a connection; a lost heartbeat is gone. Without latency and loss a message arrives the moment it is sent, before its
//! sender does anything else, and is not told as an event of its own: senders send last.
//!
//! Where a way is impaired, messages are lost or late, and what arrives a second time a connection drops; only a
//! heartbeat arrives twice. A person may take any message out, hold it or let it arrive: one that is taken out counts as
//! lost, and others overtake it, as they do one that is held.

use crate::world::clients::gateway::WINDOW;
use crate::world::network::link::{Envelope, InFlight, LINK_MESSAGES_MAX, Link};
use crate::world::network::link_table::LinkKey;
use crate::world::network::message::MessageBody;
use crate::world::{Timer, World};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, RegionId, ReplicaId, Seq, TaskId};
use switchyard_base::pending::{Lane, Rank};
use switchyard_scenario::Input;
use switchyard_trace::trace::{AnySink, DropReason, EventKind, Site};

/// How long a sender waits before it sends a lost message again.
pub const RETRY: Duration = Duration::from_millis(200);

/// The most times in a row that a message is lost.
const LOSSES_MAX: u8 = 16;

/// What the network does to one message.
struct Impairment {
    transit: Duration,
    /// How many tries are lost, and by how much they delay the one that arrives.
    losses: u8,
    retries: Duration,
    /// How much later it arrives a second time.
    duplicate_delay: Option<Duration>,
}

impl World {
    /// Sends a message. Callers know its receiver, so that of the way there little is left when it is inlined.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn send(
        &mut self,
        from: Site,
        to: Site,
        body: MessageBody,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let envelope = Envelope { from, to, body, cause };
        if self.network.is_instant(from, to) {
            self.deliver(&envelope, sink)
        } else {
            self.send_over_link(&envelope, LinkKey::of(from, to), sink)
        }
    }

    fn send_over_link(&mut self, envelope: &Envelope, ends: LinkKey, sink: &mut AnySink<'_>) {
        let Envelope { from, to, ref body, .. } = *envelope;
        let transit = self.network.draw_transit(ends, self.now) + self.region_latency(from, to, || body.task());
        let link_index = self.network.link_index(ends);
        let &mut Link { due, in_flight_count, is_dead, ref impaired, .. } = self.network.link(link_index);
        let Impairment { transit, losses: losses_left, retries, duplicate_delay } =
            if impaired.is_some() || self.network.is_lossy() {
                self.draw_impairment(link_index, transit, !body.is_heartbeat())
            } else {
                Impairment { transit, losses: 0, retries: Duration::ZERO, duplicate_delay: None }
            };
        // It also waits for what was sent before it on this connection.
        let soonest = self.now + transit;
        let arrives = (soonest + retries).max(due);
        if in_flight_count >= LINK_MESSAGES_MAX
            && body.is_resent(self.replicated_plane.is_some())
            && !self.carries_window(envelope, in_flight_count)
        {
            return self.drop_for_overflow(envelope, arrives, sink);
        }
        // Of two that are due at one moment the one that was put on the wire first arrives first: not the one sent again.
        self.network.link(link_index).due = arrives + Duration(u64::from(!retries.is_zero()));
        let due = arrival_of(soonest, arrives, losses_left);
        let is_housekeeping = body.is_heartbeat() || is_dead;
        let cause = self.emit_sent(envelope, due, sink);
        let slot = self.network.vacant_slot(link_index).fill(InFlight {
            envelope: Envelope { cause, ..*envelope },
            link_index,
            sent: self.now,
            due,
            transit,
            arrives,
            losses_left,
            drop_reason: None,
            awaits_resend: false,
            is_housekeeping,
        });
        self.schedule_message(slot, due, is_housekeeping);
        if let Some(later) = duplicate_delay {
            self.duplicate(slot, later);
        }
    }

    /// Draws what a lossy network or an impaired way does to a message.
    #[inline(never)]
    fn draw_impairment(&mut self, link_index: u32, mut transit: Duration, is_reliable: bool) -> Impairment {
        let network = &mut self.network;
        let most = if is_reliable { LOSSES_MAX } else { 1 };
        let mut losses = 0;
        let mut duplicate_delay = None;
        while losses < most && network.draw_loss() {
            losses += 1;
        }
        if let Some(&impaired) = network.link(link_index).impaired.as_deref() {
            let rng = &mut network.impairment_rng;
            transit += Duration(rng.below(impaired.delay.0 + 1));
            // Where everything is lost, each try is, until the way is healed.
            while impaired.loss < 1.0 && losses < LOSSES_MAX && rng.unit() < impaired.loss && losses < most {
                losses += 1;
            }
            let later = Duration(rng.below(impaired.delay.0 + 1));
            duplicate_delay = (rng.unit() < impaired.duplicate).then_some(later);
        }
        let tries = if is_reliable { u64::from(losses) } else { 0 };
        Impairment { transit, losses, retries: Duration((transit + RETRY).0 * tries), duplicate_delay }
    }

    /// True when a way with `in_flight_count` messages on it takes one more of the gateway's, or for it. While it delivers, it holds a
    /// whole window with the repetitions that a slow round trip adds.
    #[cold]
    fn carries_window(&self, &Envelope { from, to, .. }: &Envelope, in_flight_count: u32) -> bool {
        let delivers = !self.network.is_dead(from, to) && !self.is_inbox_full(to);
        (from == Site::Gateway || to == Site::Gateway) && delivers && (in_flight_count as usize) < 4 * WINDOW
    }

    /// The same message arrives again so much later. A connection drops it then; a heartbeat is heard twice.
    #[cold]
    fn duplicate(&mut self, slot: u32, later: Duration) {
        let Some((flight, _)) = self.network.message_and_link(slot) else { return };
        let due = flight.arrives + later;
        let drop_reason = (!flight.envelope.body.is_heartbeat()).then_some(DropReason::Duplicate);
        let twin = InFlight { due, drop_reason, is_housekeeping: true, losses_left: 0, ..flight.clone() };
        let slot = self.network.vacant_slot(twin.link_index).fill(twin);
        self.periodic_timers += 1;
        self.event_queue.push(due, Rank::Arrival, Timer::Deliver(slot));
    }

    /// There is too much on the way already.
    #[cold]
    fn drop_for_overflow(&mut self, envelope: &Envelope, due: Time, sink: &mut AnySink<'_>) {
        let sent = self.emit_sent(envelope, due, sink);
        let message = sent.unwrap_or_default();
        let what = envelope.body.kind();
        self.emit(sink, envelope.from, sent, EventKind::MessageDropped { message, what, reason: DropReason::Full });
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    fn emit_sent(&mut self, envelope: &Envelope, due: Time, sink: &mut AnySink<'_>) -> Option<Seq> {
        let Envelope { from, to, ref body, cause } = *envelope;
        self.emit_routine(sink, from, cause, EventKind::MessageSent { to, due, what: body.kind(), task: body.task() })
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    fn schedule_message(&mut self, slot: u32, due: Time, is_idle: bool) {
        self.periodic_timers += usize::from(is_idle);
        self.event_queue.push_in(Lane::Transit, due, Timer::Deliver(slot));
    }

    /// A message is due: it arrives, or it turns out to be lost.
    #[inline(never)]
    pub(in crate::world) fn on_message_due(&mut self, slot: u32, sink: &mut AnySink<'_>) {
        let Some((flight, link)) = self.network.message_and_link(slot) else { return };
        let Envelope { to, ref body, cause, .. } = flight.envelope;
        let mut envelope = Envelope { cause: None, ..flight.envelope };
        let what = body.kind();
        let message = cause.unwrap_or_default();
        let is_reliable = !body.is_heartbeat();
        self.periodic_timers -= usize::from(std::mem::take(&mut flight.is_housekeeping));
        let reason = if flight.drop_reason.is_some() {
            flight.drop_reason
        } else if flight.losses_left > 0 {
            Some(DropReason::Lost)
        } else if link.is_cut {
            Some(DropReason::Cut)
        } else if link.is_dead {
            Some(DropReason::Lost)
        } else if !self.is_reachable(to) {
            Some(DropReason::ReceiverDown)
        } else if self.is_inbox_full(to) {
            Some(DropReason::Full)
        } else {
            None
        };
        if let Some(reason) = reason {
            if is_reliable && !matches!(reason, DropReason::ReceiverDown | DropReason::Duplicate) {
                self.schedule_resend(slot)
            } else {
                self.network.remove_message(slot)
            }
            self.emit(sink, to, cause, EventKind::MessageDropped { message, what, reason });
            return;
        }
        self.network.remove_message(slot);
        envelope.cause = self.emit_routine(sink, to, cause, EventKind::MessageDelivered { message, what });
        if self.replicated_plane.is_some() {
            self.deliver_replicated(&envelope, sink)
        } else {
            self.deliver(&envelope, sink)
        }
    }

    /// A try was lost: the sender waits, and sends it again.
    fn schedule_resend(&mut self, slot: u32) {
        let is_final = self.now > self.network.repairs_end;
        let Some((flight, link)) = self.network.message_and_link(slot) else { return };
        flight.losses_left = flight.losses_left.saturating_sub(1);
        flight.awaits_resend = true;
        flight.is_housekeeping = link.is_dead;
        // The message of a control node goes on, since a retransmission is where it ends once its sender is down.
        if link.is_dead && is_final && !matches!(flight.envelope.from, Site::Control(_)) {
            flight.is_housekeeping = false;
            return;
        }
        self.periodic_timers += usize::from(flight.is_housekeeping);
        self.event_queue.push_in(Lane::Retransmission, self.now + RETRY, Timer::Resend(slot));
    }

    /// Leaves out retransmissions over links that deliver nothing and that no later step of the script changes. The run has fewer
    /// steps and events, and the same outcome, as long as no alarm and no caller heals the network.
    #[doc(hidden)]
    pub fn skip_futile_retransmissions(&mut self) {
        let mends = self.script.iter().filter(|step| matches!(step.input, Input::Heal(_) | Input::Impair(_)));
        self.network.repairs_end = mends.map(|step| step.at).max().unwrap_or(Time::ZERO);
    }

    #[inline(never)]
    pub(in crate::world) fn on_resend(&mut self, slot: u32, sink: &mut AnySink<'_>) {
        let Some((flight, _)) = self.network.message_and_link(slot) else { return };
        self.periodic_timers -= usize::from(std::mem::take(&mut flight.is_housekeeping));
        let from = flight.envelope.from;
        // A control node that is down sends nothing again: what still matters is said by the next leader.
        if matches!(from, Site::Control(_)) && !self.is_reachable(from) {
            self.network.remove_message(slot);
            return;
        }
        let Some((flight, link)) = self.network.message_and_link(slot) else { return };
        let due = arrival_of(self.now + flight.transit, flight.arrives, flight.losses_left);
        let envelope = flight.envelope;
        let idle = flight.envelope.body.is_heartbeat() || link.is_dead;
        flight.sent = self.now;
        flight.due = due;
        flight.drop_reason = None;
        flight.awaits_resend = false;
        flight.is_housekeeping = idle;
        flight.envelope.cause = sink.on.then_some(self.next_seq);
        self.emit_sent(&envelope, due, sink);
        self.schedule_message(slot, due, idle);
    }

    /// A person takes a message out, holds it, or lets it arrive now; false when it is not on this kind of way.
    pub(in crate::world) fn intercept_message(&mut self, sent_as: Seq, input: &Input) -> bool {
        let Some((slot, flight)) = self.network.find(sent_as) else { return false };
        if let Input::Drop(_) = input {
            flight.drop_reason = Some(DropReason::Taken);
            return true;
        }
        flight.due = Time::NEVER;
        self.periodic_timers -= usize::from(std::mem::take(&mut flight.is_housekeeping));
        self.event_queue.withdraw(Timer::Deliver(slot));
        if let Input::Deliver(_) = input {
            flight.losses_left = 0;
            flight.drop_reason = flight.drop_reason.filter(|fate| *fate == DropReason::Taken);
            flight.due = self.now;
            self.event_queue.push(self.now, Rank::Arrival, Timer::Deliver(slot));
        }
        true
    }

    /// Hands a message to its receiver, under the control plane `none`. Only there can it arrive at once.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn deliver(&mut self, envelope: &Envelope, sink: &mut AnySink<'_>) {
        let cause = envelope.cause;
        match envelope.to {
            Site::Gateway if self.resilience.is_some() => self.on_gateway_message(&envelope.body, cause, sink),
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
            Site::Worker(node) => self.on_control_message(node, envelope, sink),
            Site::Client(_) if self.resilience.is_some() => self.on_client_message(&envelope.body, cause),
            Site::Client(_) => {}
        }
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    fn deliver_replicated(&mut self, envelope: &Envelope, sink: &mut AnySink<'_>) {
        let Envelope { from, to, ref body, cause } = *envelope;
        match (to, from) {
            (Site::Gateway, Site::Control(control)) => self.on_control_answer(control, body, cause, sink),
            (Site::Gateway, _) if self.resilience.is_some() => self.on_gateway_message(body, cause, sink),
            (Site::Gateway, _) => {
                if let MessageBody::Submit { task } = *body {
                    self.on_submit(ReplicaId(0), task, cause, sink);
                }
            }
            (Site::Control(control), _) => self.receive_envelope(control, envelope, sink),
            (Site::Worker(node), _) => self.on_control_message(node, envelope, sink),
            (Site::Client(_), _) if self.resilience.is_some() => self.on_client_message(body, cause),
            (Site::Client(_), _) => {}
        }
    }

    /// The part of a message's latency that the regions of its ends add.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn region_latency(&self, from: Site, to: Site, task: impl Fn() -> Option<TaskId>) -> Duration {
        match self.setup.region_latencies[..] {
            [within] => within,
            _ => self.setup.region_latency(self.region_of(from, task()), self.region_of(to, task())),
        }
    }

    /// A client is where its task says.
    pub(in crate::world) fn region_of(&self, site: Site, task: Option<TaskId>) -> RegionId {
        match site {
            Site::Client(_) => {
                let task = task.and_then(|task| self.tasks.get(task));
                task.map_or(self.setup.control_region, |task| task.attributes.region)
            }
            Site::Worker(NodeId(node)) => self.workers[node as usize].region,
            Site::Control(control) => {
                let replica = self.control_nodes[control.index()].replica.as_ref();
                replica.map_or(self.setup.control_region, |replica| replica.region)
            }
            Site::Gateway => self.setup.control_region,
        }
    }

    #[inline]
    pub(in crate::world) fn is_reachable(&self, site: Site) -> bool {
        match site {
            Site::Control(control) => {
                self.control_nodes[control.index()].replica.as_ref().is_none_or(|replica| replica.is_up())
            }
            Site::Worker(node) => self.workers[node.index()].is_reachable(),
            _ => true,
        }
    }
}

/// When a try is due: one that will be lost does not wait for the messages before it.
fn arrival_of(soonest: Time, arrives: Time, losses: u8) -> Time {
    if losses > 0 { soonest } else { arrives.max(soonest) }
}
