//! The messages to and from one peer: which of them use the ordered [`Link`], their queue in front
//! of it, and the transfer of large ones.
//!
//! A transfer begins with a small probe, so that a dead peer is sent no data. The message follows
//! in parts, which keeps it within the link's window and lets both ends see it advance. Repetitions
//! of it are dropped meanwhile. Other messages wait behind it, because a replica that they reached
//! first would ask for the same data again.
//!
//! A node of a release without parts ignores the fields that it does not know, and is sent whole
//! messages.

use super::Message;
use super::link::{Frame, Link};
use super::repeats::{Subject, Unanswered};
use super::store::{Operation, Outcome};
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::consensus::{RequestId, Term};

/// The size of a part. A larger message needs a transfer.
const PART_BYTES: usize = 8_000;
/// The number of waiting bytes at which further messages are dropped.
const QUEUE_BYTES_MAX: usize = 16_000_000;
/// A payload that every release acknowledges and ignores, because no request has the ID 0.
const PROBE: Payload = Payload::Answer(RequestId(0), Outcome::Written);

/// The payload of an ordered link. Forwarded requests use the link under every protocol, because a
/// duplicate would be applied twice.
#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Payload {
    Replica(Message),
    Forward(RequestId, Operation),
    Answer(RequestId, Outcome),
    Part(Part),
}

/// A piece of the JSON of a large [`Message`].
#[derive(Clone, Serialize, Deserialize)]
pub struct Part {
    offset: usize,
    text: String,
    is_last: bool,
}

/// The content of a message of the type `link`.
#[derive(Serialize, Deserialize)]
pub struct Packet {
    #[serde(flatten)]
    frame: Frame<Payload>,
    #[serde(default)]
    takes_parts: bool,
    /// Whether a transfer between the sender and any of its peers has just advanced.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    announces_transfer: bool,
}

pub struct Received {
    pub payloads: Vec<Payload>,
    /// Whether the packet has delivered or acknowledged a part.
    pub advances_transfer: bool,
    pub announces_transfer: bool,
}

pub struct Channel {
    link: Link<Payload>,
    /// Whether the protocol needs the link for all of its messages.
    needs_order: bool,
    peer_takes_parts: bool,
    outgoing: Outgoing,
    unanswered: Unanswered,
    /// The parts of the incoming message so far.
    incoming: String,
    owes_announcement: bool,
}

/// The state that is dropped when the link breaks.
#[derive(Default)]
struct Outgoing {
    queue: VecDeque<Queued>,
    queued_bytes: usize,
    transfer: Option<Transfer>,
    /// The subjects of `transfer` and of the large messages in `queue`, in their order.
    subjects: VecDeque<Subject>,
    /// The subject of the last completed transfer, if the protocol goes on repeating it.
    delivered: Option<Subject>,
}

enum Queued {
    Small { payload: Payload, bytes: usize },
    Large(Transfer),
}

struct Transfer {
    json: String,
    sent_bytes: usize,
}

impl Channel {
    pub fn new(start_count: u32, longest_interval: Duration, needs_order: bool) -> Self {
        Self {
            link: Link::new(start_count, longest_interval),
            needs_order,
            peer_takes_parts: false,
            outgoing: Outgoing::default(),
            unanswered: Unanswered::default(),
            incoming: String::new(),
            owes_announcement: false,
        }
    }

    /// Takes a message of a replica in `term`. Returns it if it is to be sent without the link.
    pub fn route(&mut self, mut message: Message, term: Term) -> Option<Message> {
        self.unanswered.strip_repeated_data(&mut message, term);
        let subject = Subject::new(&message, term);
        let outgoing = &mut self.outgoing;
        let mut earlier = outgoing.subjects.iter().chain(&outgoing.delivered);
        if earlier.any(|earlier| subject.repeats(*earlier)) {
            return None;
        }

        let json = to_json(&message);
        if json.len() > PART_BYTES {
            if outgoing.push(Queued::Large(Transfer { json, sent_bytes: 0 })) {
                outgoing.subjects.push_back(subject);
            }
        } else if self.needs_order || outgoing.transfer.is_some() || !outgoing.queue.is_empty() {
            outgoing.push(Queued::Small { payload: Payload::Replica(message), bytes: json.len() });
        } else {
            return Some(message);
        }
        None
    }

    /// Queues a forwarded request or its answer.
    pub fn send(&mut self, payload: Payload) {
        let bytes = to_json(&payload).len();
        self.outgoing.push(Queued::Small { payload, bytes });
    }

    pub fn announce_transfer(&mut self) {
        self.owes_announcement = true;
        self.link.request_frame();
    }

    pub fn on_replica_heard(&mut self) {
        self.unanswered = Unanswered::default();
    }

    pub fn receive(&mut self, packet: Packet) -> Received {
        let Packet { frame, takes_parts, announces_transfer } = packet;
        self.peer_takes_parts = takes_parts;
        let bytes_before = self.link.bytes_in_flight();
        let delivered = self.link.receive(frame);
        self.handle_break();

        let mut advances_transfer =
            self.outgoing.transfer.is_some() && self.link.bytes_in_flight() < bytes_before;
        // The answer to the message may be in this packet, and may rightly ask for it again.
        self.end_acknowledged_transfer();

        let mut payloads = Vec::new();
        for payload in delivered {
            if let Payload::Part(part) = payload {
                advances_transfer = true;
                payloads.extend(self.assemble(&part).map(Payload::Replica));
            } else {
                payloads.push(payload);
            }
        }
        Received { payloads, advances_transfer, announces_transfer }
    }

    /// Returns the packets that are due.
    pub fn poll(&mut self, now: Time) -> Vec<Packet> {
        while self.link.has_capacity()
            && let Some((payload, bytes)) = self.next_payload()
        {
            self.link.send(payload, bytes);
        }
        let frames = self.link.poll(now);
        self.handle_break();

        let announces_transfer = std::mem::take(&mut self.owes_announcement);
        let packet = |frame| Packet { frame, takes_parts: true, announces_transfer };
        frames.into_iter().map(packet).collect()
    }

    pub fn next_deadline(&self) -> Option<Time> {
        self.link.next_deadline()
    }

    /// Returns the next payload that may be sent now, with its size.
    fn next_payload(&mut self) -> Option<(Payload, usize)> {
        let Some(Transfer { json, sent_bytes }) = &mut self.outgoing.transfer else {
            return match self.outgoing.pop()? {
                Queued::Small { payload, bytes } => Some((payload, bytes)),
                Queued::Large(transfer) => {
                    self.outgoing.transfer = Some(transfer);
                    Some((PROBE, 0))
                }
            };
        };

        let offset = *sent_bytes;
        let awaits_probe = offset == 0 && self.link.bytes_in_flight() > 0;
        if awaits_probe || offset == json.len() {
            return None;
        }
        if !self.peer_takes_parts {
            *sent_bytes = json.len();
            let message = serde_json::from_str(json).expect("the JSON was written from a message");
            return Some((Payload::Replica(message), json.len()));
        }

        let end = json.floor_char_boundary(offset + PART_BYTES);
        *sent_bytes = end;
        let part = Part { offset, text: json[offset..end].to_owned(), is_last: end == json.len() };
        Some((Payload::Part(part), end - offset))
    }

    fn end_acknowledged_transfer(&mut self) {
        let outgoing = &mut self.outgoing;
        let is_sent = |transfer: &mut Transfer| transfer.sent_bytes == transfer.json.len();
        if self.link.bytes_in_flight() == 0 && outgoing.transfer.take_if(is_sent).is_some() {
            outgoing.delivered =
                outgoing.subjects.pop_front().filter(|subject| subject.outlasts_delivery);
        }
    }

    /// Adds a part to the incoming message, and returns the message once it is complete. A message
    /// with a missing or invalid part counts as lost.
    fn assemble(&mut self, part: &Part) -> Option<Message> {
        if part.offset == 0 {
            self.incoming.clear();
        }
        if part.offset != self.incoming.len() {
            return None;
        }
        self.incoming.push_str(&part.text);
        if !part.is_last {
            return None;
        }
        serde_json::from_str(&std::mem::take(&mut self.incoming)).ok()
    }

    fn handle_break(&mut self) {
        if self.link.take_break() {
            self.outgoing = Outgoing::default();
        }
    }
}

impl Outgoing {
    /// Queues a message. Returns `false` if it is dropped because the queue is full.
    fn push(&mut self, queued: Queued) -> bool {
        if self.queued_bytes >= QUEUE_BYTES_MAX {
            return false;
        }
        self.queued_bytes += queued.bytes();
        self.queue.push_back(queued);
        true
    }

    fn pop(&mut self) -> Option<Queued> {
        let queued = self.queue.pop_front()?;
        self.queued_bytes -= queued.bytes();
        Some(queued)
    }
}

impl Queued {
    fn bytes(&self) -> usize {
        match self {
            Self::Small { bytes, .. } => *bytes,
            Self::Large(transfer) => transfer.json.len(),
        }
    }
}

fn to_json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("the maps in messages have text keys")
}
