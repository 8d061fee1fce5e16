//! Runs a membership protocol: drives its periods, carries its datagrams, and records the verdicts
//! of the observer (the control plane's member) in the control plane's replicated state.
//!
//! Datagrams are subject to the network's latency, losses, cuts and impairments. A frozen worker
//! loses those that reach it. The observer runs on the leader, and its membership table survives a
//! change of leader.

use super::detection::Detection;
use crate::ledger::Command;
use crate::world::context::Context;
use crate::world::control::plane::ControlPlane;
use crate::world::control::propose::ProposalContext;
use crate::world::extensions::Extensions;
use crate::world::network::link::Network;
use crate::world::timeline::Timeline;
use crate::world::workers::table::Workers;
use crate::world::{Timer, World};
use std::collections::BTreeMap;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{NodeId, ReplicaId, Seq};
use switchyard_base::rng::Rng;
use switchyard_policies::detect::{
    self, DetectionMethod, Membership, Message, OBSERVER, PEERS_MAX, PeerMessageKind,
};
use switchyard_trace::trace::{
    AnySink, DropReason, EventKind, MessageKind, ResilienceEvent, ResilienceMessage, Site,
};

/// The suspicion level below which a worker counts as just heard from.
const NEGLIGIBLE_SUSPICION: f64 = 0.1;

/// The datagrams in flight, keyed by serial number.
#[derive(Clone)]
pub(super) struct Datagrams {
    in_flight: BTreeMap<u32, Datagram>,
    next_number: u32,
    rng: Rng,
}

/// The sender and the receiver of a datagram, and the latency between their regions.
struct Route {
    members: [usize; 2],
    sites: [Site; 2],
    region_latency: Duration,
}

#[derive(Clone)]
struct Datagram {
    /// Sender and receiver.
    members: [usize; 2],
    /// The network endpoints of sender and receiver.
    sites: [Site; 2],
    message: Message,
    lost: bool,
    /// The sequence number of the `MessageSent` trace event.
    sent: Option<Seq>,
}

/// A datagram that has reached the member `receiver`.
pub(super) struct ReceivedDatagram {
    pub sender: usize,
    pub receiver: usize,
    pub body: Message,
    /// The sequence number of the `MessageDelivered` trace event.
    pub cause: Option<Seq>,
}

impl Datagrams {
    pub fn new(rng: Rng) -> Self {
        Self { in_flight: BTreeMap::new(), next_number: 0, rng }
    }

    /// Marks all datagrams in flight as lost, because a newly installed protocol could not read
    /// them.
    pub fn mark_all_lost(&mut self) {
        for datagram in self.in_flight.values_mut() {
            datagram.lost = true;
        }
    }

    /// Ends the flight of datagram `number`, and returns it unless it is dropped.
    pub(super) fn receive(
        &mut self,
        number: u32,
        network: &Network,
        cx: &mut Context<'_>,
        sink: &mut AnySink<'_>,
    ) -> Option<ReceivedDatagram> {
        let Datagram { members: [sender, receiver], sites: [from, to], message: body, lost, sent } =
            self.in_flight.remove(&number)?;
        let message = sent.unwrap_or_default();
        let message_kind = kind(&body);

        let reason = if lost {
            DropReason::Lost
        } else if network.is_cut(from, to) {
            DropReason::Cut
        } else if member_site(receiver, cx.control_plane, cx.workers) != (to, true) {
            DropReason::ReceiverDown
        } else {
            let cause = cx.timeline.emit(
                sink,
                to,
                sent,
                EventKind::MessageDelivered { message, what: message_kind },
            );
            return Some(ReceivedDatagram { sender, receiver, body, cause });
        };
        cx.timeline.emit(
            sink,
            to,
            sent,
            EventKind::MessageDropped { message, what: message_kind, reason },
        );
        None
    }
}

fn kind(message: &Message) -> MessageKind {
    MessageKind::Resilience(match message.kind {
        PeerMessageKind::Ping => ResilienceMessage::Probe,
        PeerMessageKind::PingRequest => ResilienceMessage::ProbeRequest,
        PeerMessageKind::Ack => ResilienceMessage::ProbeAck,
        PeerMessageKind::Gossip => ResilienceMessage::Gossip,
    })
}

impl World {
    pub(super) fn step_members(&mut self, period_begins: bool, sink: &mut AnySink<'_>) {
        for member in 0..peer_count(&self.workers) {
            self.step_member(member, None, sink, &|protocol, cx| {
                if period_begins { protocol.on_period(cx) } else { protocol.on_half_period(cx) }
            });
        }
    }

    pub(super) fn step_member(
        &mut self,
        me: usize,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
        step: &dyn Fn(&mut dyn Membership, &mut detect::Context),
    ) {
        let (members @ 2.., (site, true)) =
            (peer_count(&self.workers), member_site(me, &self.control_plane, &self.workers))
        else {
            return;
        };
        let Some(detection) = self.extensions.detection_mut() else { return };
        let DetectionMethod::Peers(protocol) = &mut detection.detector.method else { return };

        let rng = &mut detection.datagrams.rng;
        let mut cx = detect::Context {
            now: self.timeline.now,
            me,
            members,
            rng,
            sends: Vec::new(),
            suspects: None,
            refutes: None,
        };
        step(&mut **protocol, &mut cx);
        let detect::Context {
            sends,
            suspects: suspected_member,
            refutes: refuting_incarnation,
            ..
        } = cx;

        if let Some(node) = suspected_member
            .and_then(|member| member.checked_sub(1))
            .map(|index| NodeId(index as u16))
        {
            detection.count_suspicion(node, self.timeline.now);
            self.timeline.emit_resilience_event(
                sink,
                site,
                cause,
                ResilienceEvent::NodeSuspected { node },
            );
        }
        if let Some(incarnation) = refuting_incarnation {
            self.timeline.emit_resilience_event(
                sink,
                site,
                cause,
                ResilienceEvent::SuspicionRefuted { incarnation },
            );
        }

        for (to, message) in sends {
            let sites = [site, member_site(to, &self.control_plane, &self.workers).0];
            let latency = self.setup.region_latency(
                self.sites().region_of(site, None, &self.tasks),
                self.sites().region_of(sites[1], None, &self.tasks),
            );
            let route = Route { members: [me, to], sites, region_latency: latency };
            if let Some(detection) = self.extensions.detection_mut() {
                detection.send_datagram(
                    route,
                    message,
                    cause,
                    &self.network,
                    &mut self.timeline,
                    sink,
                );
            }
        }
        if let Site::Control(control) = site {
            self.propose_observer_verdicts(control, cause, sink);
        }
    }

    /// Proposes `NodeDown` or `NodeUp` for each worker on which the observer and the dispatcher
    /// (the scheduler on `control`) disagree. `NodeUp` is proposed only for a worker that is really
    /// healthy.
    fn propose_observer_verdicts(
        &mut self,
        control: ReplicaId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        for node in (0..peer_count(&self.workers) as u16 - 1).map(NodeId) {
            let Some(detection) = self.extensions.detection_mut() else { return };
            let DetectionMethod::Peers(protocol) = &detection.detector.method else { return };
            let suspicion = protocol.suspicion(node.index() + 1, self.timeline.now);
            detection.add_suspicion_point(node, self.timeline.now, suspicion);

            let Some(member) =
                self.control_plane.dispatcher_mut(control).liveness.get_mut(node.index())
            else {
                return;
            };
            // The `silence` reported in `NodeDown` counts from the last check that found the worker
            // unsuspected.
            if suspicion < NEGLIGIBLE_SUSPICION {
                member.last_heard = self.timeline.now;
            }

            let command = match (suspicion >= 1.0, member.suspected) {
                _ if member.removed => continue,
                (true, false) => {
                    Command::NodeDown { node, silence: self.timeline.now.since(member.last_heard) }
                }
                // A new table starts with every member alive, which must not revive a worker that
                // is actually down.
                (false, true) if self.workers[node].is_healthy() => Command::NodeUp { node },
                _ => continue,
            };
            self.propose(control, command, ProposalContext::caused_by(cause), sink);
        }
    }
}

impl Detection {
    fn send_datagram(
        &mut self,
        route: Route,
        message: Message,
        cause: Option<Seq>,
        network: &Network,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) {
        let Route { members, sites: sites @ [from, to], region_latency } = route;
        self.messages += 1;
        let Datagrams { rng, next_number: next, .. } = &mut self.datagrams;
        let mut due =
            timeline.now + region_latency + network.sample_latency(rng).unwrap_or_default();
        let mut lost = network.draw_loss_with(rng);
        if let Some(impairment) = network.impairment(from, to) {
            due = due + Duration(rng.below(impairment.delay.0 + 1));
            lost |= rng.next_f64() < impairment.loss;
        }

        let number = std::mem::replace(next, next.wrapping_add(1));
        let sent = timeline.emit(
            sink,
            from,
            cause,
            EventKind::MessageSent { to, due, what: kind(&message), task: None },
        );
        timeline.set_timer_at(due, Timer::Datagram(number));
        self.datagrams.in_flight.insert(number, Datagram { members, sites, message, lost, sent });
    }
}

impl Extensions {
    /// Returns the mean time until a membership protocol readmits a live worker that it has
    /// declared down.
    pub fn time_to_rejoin(&self) -> Duration {
        let detector = self.detection().map(|detection| &detection.detector);
        match detector.map(|detector| (&detector.method, detector.period)) {
            Some((DetectionMethod::Peers(protocol), period)) => {
                period * protocol.periods_to_rejoin()
            }
            _ => Duration(0),
        }
    }
}

/// Returns the number of members: the observer and the first [`PEERS_MAX`] workers.
fn peer_count(workers: &Workers) -> usize {
    1 + workers.len().min(PEERS_MAX)
}

/// Returns the site of `member` and whether the member is running.
fn member_site(member: usize, control_plane: &ControlPlane, workers: &Workers) -> (Site, bool) {
    match member {
        OBSERVER => match control_plane.acting_dispatcher() {
            Some((control, _)) => (Site::Control(control), true),
            None => (Site::Control(control_plane.leader().unwrap_or(ReplicaId(0))), false),
        },
        _ => {
            let node = NodeId(member as u16 - 1);
            (Site::Worker(node), workers[node].is_healthy())
        }
    }
}
