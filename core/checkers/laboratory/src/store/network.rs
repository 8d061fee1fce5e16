//! The links and packets of a simulated replicated key-value store. A cut link loses the messages
//! sent during the cut, except on ordered connections, which hold them back.

use super::call::ReadTarget;
use super::host::Message;
use super::quorum::Version;
use super::sim::{DrawPurpose, Event, Sim};
use super::state_machine::{Command, Reply};
use crate::event_queue::DEFAULT_TIE_BREAK_RANK;
use switchyard_base::clock::{Duration, Time};
use switchyard_consensus::ProtocolParams as _;

#[derive(Clone, Default)]
pub(super) struct Link {
    pub is_cut: bool,
    pub extra_delay: Duration,
    /// The arrival time of the last message on an ordered connection.
    last_arrival: Time,
    /// The packets of an ordered connection that wait for a cut to end.
    backlog: Vec<Packet>,
}

#[derive(Clone)]
pub(super) enum Packet {
    /// A quorum client's request for a key's versions. In all packets, `op` is the operation's
    /// index in the history.
    Query {
        op: usize,
        key: String,
    },
    QueryReply {
        op: usize,
        versions: Vec<Version>,
    },
    /// A request to store versions. `op` is `None` for a read repair. In a hinted write, `home` is
    /// the replica that the receiver substitutes for.
    Put {
        op: Option<usize>,
        key: String,
        versions: Vec<Version>,
        home: Option<usize>,
    },
    /// The acknowledgement of a `Put`.
    Stored {
        op: usize,
    },
    /// Hinted versions that a substitute passes on to their home replica.
    Handoff {
        key: String,
        versions: Vec<Version>,
    },
    /// The acknowledgement of a `Handoff`.
    HandedOff {
        key: String,
        versions: Vec<Version>,
    },
    /// A message of the consensus protocol. It is background traffic if a heartbeat or a periodic
    /// command caused it.
    Peer {
        message: Message,
        is_background: bool,
    },
    ClientRequest {
        request_id: u64,
        command: Command,
        /// The state that a node must reach before it answers a read.
        read_target: ReadTarget,
    },
    Reply {
        request_id: u64,
        reply: Reply,
        is_background: bool,
    },
    NotLeader {
        request_id: u64,
        leader: Option<usize>,
        is_background: bool,
    },
    /// A notification that a client's watch has fired.
    Notify,
    /// A write to the resource that a lock protects.
    ResourceWrite {
        op: usize,
        /// The writer's fencing token.
        token: u64,
    },
    ResourceReply {
        op: usize,
        is_accepted: bool,
    },
}

impl Packet {
    fn label(&self) -> &'static str {
        match self {
            Self::Query { .. } => "Get",
            Self::QueryReply { .. } => "Value",
            Self::Put { op: None, .. } => "Repair",
            Self::Put { home: Some(_), .. } => "HintedPut",
            Self::Put { .. } => "Put",
            Self::Stored { .. }
            | Self::HandedOff { .. }
            | Self::ResourceReply { is_accepted: true, .. } => "Ack",
            Self::Handoff { .. } => "Handoff",
            Self::Peer { message, .. } => message.name().name(),
            Self::ClientRequest { command, .. } => command.label(),
            Self::Reply { .. } => "Reply",
            Self::NotLeader { .. } => "NotLeader",
            Self::Notify => "Event",
            Self::ResourceWrite { .. } => "Write",
            Self::ResourceReply { .. } => "Refused",
        }
    }

    fn is_background(&self) -> bool {
        match self {
            Self::Peer { is_background, .. }
            | Self::Reply { is_background, .. }
            | Self::NotLeader { is_background, .. } => *is_background,
            Self::ClientRequest { command, .. } => command.is_background(),
            _ => false,
        }
    }
}

impl Sim<'_> {
    pub fn send(&mut self, from: usize, to: usize, packet: Packet) {
        let is_ordered = matches!(packet, Packet::Peer { .. })
            && self.protocol_config.params().is_some_and(|params| params.abilities().ordered_links);
        // Each directed link has its own random stream, with the receiver in the low byte.
        let latency = self.latency.sample(&mut self.rng_for(DrawPurpose::Latency, from << 8 | to));
        let link = &mut self.links[from][to];
        if link.is_cut && is_ordered {
            return link.backlog.push(packet);
        }
        let message_index = if packet.is_background() {
            None
        } else {
            self.journal.record_message((from, to), self.now, packet.label())
        };
        if link.is_cut {
            return;
        }
        let mut arrival = self.now + latency.max(Duration(1)) + link.extra_delay;
        if is_ordered {
            arrival = arrival.max(link.last_arrival);
            link.last_arrival = arrival;
        }
        if self.store.quorum.is_some() || !link.extra_delay.is_zero() {
            self.late_arrival = self.late_arrival.max(arrival);
        }
        self.events.push(
            arrival,
            DEFAULT_TIE_BREAK_RANK,
            to,
            Event::Deliver { from, sent: self.now, message_index, packet },
        );
    }

    pub fn on_packet(
        &mut self,
        (from, to): (usize, usize),
        sent: Time,
        message_index: Option<usize>,
        packet: Packet,
    ) {
        let label = packet.label();
        let is_background = packet.is_background();
        // A mark is a labelled event in the run's diagram.
        let marks_before = self.journal.marks.len();

        match packet {
            Packet::Query { op, key } => self.on_query((from, to), op, &key),
            Packet::QueryReply { op, versions } => self.on_query_reply((from, to), op, versions),
            Packet::Put { op, key, versions, home } => {
                self.store_versions(to, home, &key, &versions);
                if let Some(op) = op {
                    self.send(to, from, Packet::Stored { op });
                }
            }
            Packet::Stored { op } => self.on_stored((from, to), op),
            Packet::Handoff { key, versions } => {
                self.store_versions(to, None, &key, &versions);
                self.send(to, from, Packet::HandedOff { key, versions });
            }
            Packet::HandedOff { key, versions } => self.on_handed_off((from, to), key, &versions),
            Packet::Peer { message, is_background } => {
                self.on_peer_message((from, to), message, is_background)
            }
            Packet::ClientRequest { request_id, command, read_target } => {
                self.on_client_request((from, to), request_id, command, read_target)
            }
            Packet::Reply { request_id, reply, .. } => self.on_reply(request_id, Some(reply)),
            Packet::NotLeader { request_id, leader, .. } => self.on_not_leader(request_id, leader),
            Packet::Notify => self.on_notify(to),
            Packet::ResourceWrite { op, token } => self.on_resource_write((from, to), op, token),
            Packet::ResourceReply { op, is_accepted } => {
                self.on_resource_reply(to, op, Some(is_accepted))
            }
        }

        // Draw a background message after all if it had a visible effect, as when a heartbeat
        // announces a commit.
        let had_visible_effect = is_background && self.journal.marks.len() > marks_before;
        let message_index = if had_visible_effect {
            self.journal.record_message((from, to), sent, label)
        } else {
            message_index
        };
        if let Some(message_index) = message_index {
            self.journal.messages[message_index].arrived = Some(self.now.0 as i64);
        }
    }

    /// Restores every link. Ordered connections resend the packets that a cut held back.
    pub fn heal_links(&mut self) {
        for (from, to) in pairs(self.participant_names.len()) {
            let link = &mut self.links[from][to];
            link.is_cut = false;
            link.extra_delay = Duration::ZERO;
            for packet in std::mem::take(&mut link.backlog) {
                self.send(from, to, packet);
            }
        }
    }

    /// Drops the backlog of all connections of the crashed `participant`.
    pub fn disconnect(&mut self, participant: usize) {
        for other in 0..self.participant_names.len() {
            self.links[participant][other].backlog.clear();
            self.links[other][participant].backlog.clear();
        }
    }
}

fn pairs(count: usize) -> impl Iterator<Item = (usize, usize)> {
    (0..count).flat_map(move |from| (0..count).map(move |to| (from, to)))
}
