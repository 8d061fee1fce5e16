//! An ordered link to one peer, over a network that loses, duplicates and reorders frames.
//!
//! Payloads arrive in order and at most once, even across restarts. The sender numbers them and
//! retransmits them until they are acknowledged. Like a connection, a link breaks and drops its
//! payloads after a timeout or when either end restarts. Each frame carries the start counts
//! (incarnation numbers) of both ends, so a restarted node accepts nothing that was meant for its
//! predecessor.
//!
//! As in TCP, a window bounds the bytes in flight, and there is one retransmission timer. Each new
//! acknowledgement restarts it. When it expires, only the oldest payloads are repeated, and the
//! interval doubles. The window has a fixed size, and the round-trip time is not measured.

use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, VecDeque};
use switchyard_api::clock::{Duration, Time};

/// The number of unacknowledged bytes at which a link takes no further payload.
const WINDOW_BYTES: usize = 64_000;
/// The number of bytes at which a retransmission takes no further payload.
const RETRANSMISSION_BYTES: usize = 4_000;
/// The approximate size of a message around its payload.
const HEADER_BYTES: usize = 200;
/// The maximum number of payloads that a receiver keeps while an earlier one is missing.
const RECEIVE_WINDOW: u64 = 4_096;
/// The number of times that the retransmission interval doubles until it is the longest.
const DOUBLINGS: u32 = 3;
/// The number of longest intervals without an acknowledgement after which a link breaks.
const SILENT_INTERVALS_MAX: u64 = 4;
/// The travel time that each byte of a payload is allowed, which is that of 2 Mbit/s.
const MICROS_PER_BYTE: u64 = 4;
/// The start count of a peer from which no frame has arrived. Real counts begin at 1.
const UNKNOWN_START_COUNT: u32 = 0;

#[derive(Clone, Serialize, Deserialize)]
pub struct Frame<T> {
    /// The start count of the frame's sender.
    sender_start: u32,
    /// The start count of the receiver, as far as the sender knows.
    receiver_start: u32,
    /// The cumulative acknowledgement: the frame's sender no longer needs any payload below this
    /// sequence number.
    ack: u64,
    /// The lowest sequence number that the frame's sender may still transmit.
    oldest: u64,
    /// Whether the frame's sender lacks the payload `ack`, but has a later one.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    has_gap: bool,
    /// A sequence number with its payload, or `None` in a plain acknowledgement.
    data: Option<(u64, T)>,
}

pub struct Link<T> {
    local_start_count: u32,
    peer_start_count: u32,
    longest_interval: Duration,
    next_sequence: u64,
    /// The payloads awaiting acknowledgement. Invariant: their sequence numbers are consecutive and
    /// end just below `next_sequence`.
    unacknowledged: VecDeque<Outgoing<T>>,
    /// The wait for the acknowledgement of the oldest payload, which [`Self::poll`] starts.
    wait: Option<Wait>,
    has_broken: bool,
    next_expected: u64,
    /// The payloads received early, by sequence number. Invariant: each is less than
    /// [`RECEIVE_WINDOW`] after `next_expected`.
    out_of_order: BTreeMap<u64, T>,
    owes_ack: bool,
    /// Whether the peer has reported that it lacks the oldest payload, since that was last sent.
    is_oldest_missing: bool,
}

struct Outgoing<T> {
    sequence: u64,
    payload: T,
    bytes: usize,
    is_due: bool,
}

#[derive(Clone, Copy)]
struct Wait {
    /// The start of the current retransmission interval.
    since: Time,
    retransmissions: u32,
    breaks_at: Time,
}

impl<T: Clone> Link<T> {
    pub fn new(local_start_count: u32, longest_interval: Duration) -> Self {
        Self {
            local_start_count,
            peer_start_count: UNKNOWN_START_COUNT,
            longest_interval,
            next_sequence: 0,
            unacknowledged: VecDeque::new(),
            wait: None,
            has_broken: false,
            next_expected: 0,
            out_of_order: BTreeMap::new(),
            owes_ack: false,
            is_oldest_missing: false,
        }
    }

    pub fn bytes_in_flight(&self) -> usize {
        self.unacknowledged.iter().map(|outgoing| outgoing.bytes).sum()
    }

    pub fn has_capacity(&self) -> bool {
        self.bytes_in_flight() < WINDOW_BYTES
    }

    /// Returns whether the link has broken since the last call.
    pub fn take_break(&mut self) -> bool {
        std::mem::take(&mut self.has_broken)
    }

    /// Sends a payload of the size `bytes`. The caller checks [`Self::has_capacity`] first.
    pub fn send(&mut self, payload: T, bytes: usize) {
        let sequence = self.next_sequence;
        self.next_sequence += 1;
        let bytes = bytes + HEADER_BYTES;
        self.unacknowledged.push_back(Outgoing { sequence, payload, bytes, is_due: true });
    }

    /// Makes the next [`Self::poll`] return at least one frame.
    pub fn request_frame(&mut self) {
        self.owes_ack = true;
    }

    /// Returns the payloads that can be delivered after this frame.
    pub fn receive(&mut self, frame: Frame<T>) -> Vec<T> {
        if frame.sender_start < self.peer_start_count {
            return Vec::new();
        }
        if frame.sender_start > self.peer_start_count {
            self.connect(frame.sender_start);
        }
        // A rejected frame is answered too, so that the peer learns this node's start count.
        self.owes_ack |= frame.data.is_some();
        if frame.receiver_start != self.local_start_count {
            return Vec::new();
        }

        while self.unacknowledged.pop_front_if(|outgoing| outgoing.sequence < frame.ack).is_some() {
            self.wait = None;
        }
        if frame.ack == self.oldest_sequence() {
            self.is_oldest_missing = frame.has_gap;
        }

        if frame.oldest > self.next_expected {
            self.next_expected = frame.oldest;
            self.out_of_order = self.out_of_order.split_off(&frame.oldest);
        }
        let window = self.next_expected..self.next_expected.saturating_add(RECEIVE_WINDOW);
        self.out_of_order.extend(frame.data.filter(|(sequence, _)| window.contains(sequence)));
        let mut delivered = Vec::new();
        while let Some(payload) = self.out_of_order.remove(&self.next_expected) {
            delivered.push(payload);
            self.next_expected += 1;
        }
        delivered
    }

    /// Returns the frames that are due: new payloads, retransmissions, or an acknowledgement.
    pub fn poll(&mut self, now: Time) -> Vec<Frame<T>> {
        if self.wait.is_none() && !self.unacknowledged.is_empty() {
            let timeout = Duration(self.interval(DOUBLINGS).0 * SILENT_INTERVALS_MAX);
            self.wait = Some(Wait { since: now, retransmissions: 0, breaks_at: now + timeout });
        }
        if self.next_deadline().is_some_and(|deadline| deadline <= now) {
            self.on_timeout(now);
        }

        let header = Frame {
            sender_start: self.local_start_count,
            receiver_start: self.peer_start_count,
            ack: self.next_expected,
            oldest: self.oldest_sequence(),
            has_gap: !self.out_of_order.is_empty(),
            data: None,
        };
        let mut frames = Vec::new();
        for outgoing in &mut self.unacknowledged {
            if std::mem::take(&mut outgoing.is_due) {
                let data = Some((outgoing.sequence, outgoing.payload.clone()));
                frames.push(Frame { data, ..header });
            }
        }
        if std::mem::take(&mut self.owes_ack) && frames.is_empty() {
            frames.push(header);
        }
        frames
    }

    pub fn next_deadline(&self) -> Option<Time> {
        let Wait { since, retransmissions, breaks_at } = self.wait?;
        // A gap shows that later frames get through, so the payload is not waiting in a queue.
        let interval = match (self.is_oldest_missing, retransmissions) {
            (true, 0) => Duration::ZERO,
            (true, _) => self.interval(0),
            (false, _) => self.interval(retransmissions),
        };
        Some(breaks_at.min(since + interval))
    }

    fn oldest_sequence(&self) -> u64 {
        self.next_sequence - self.unacknowledged.len() as u64
    }

    /// Returns the time to wait for the oldest payload's acknowledgement after `retransmissions`.
    fn interval(&self, retransmissions: u32) -> Duration {
        let bytes = self.unacknowledged.front().map_or(0, |oldest| oldest.bytes as u64);
        let backoff = self.longest_interval.0 >> DOUBLINGS.saturating_sub(retransmissions);
        Duration(backoff + bytes * MICROS_PER_BYTE)
    }

    fn on_timeout(&mut self, now: Time) {
        let Some(wait) = self.wait.as_mut().filter(|wait| now < wait.breaks_at) else {
            return self.break_connection();
        };
        wait.since = now;
        wait.retransmissions += 1;

        // A single gap is usually a single loss.
        let is_single_loss =
            std::mem::take(&mut self.is_oldest_missing) && wait.retransmissions == 1;
        let mut bytes = 0;
        for outgoing in &mut self.unacknowledged {
            outgoing.is_due = true;
            bytes += outgoing.bytes;
            if is_single_loss || bytes >= RETRANSMISSION_BYTES {
                break;
            }
        }
    }

    fn break_connection(&mut self) {
        self.unacknowledged.clear();
        self.wait = None;
        self.is_oldest_missing = false;
        self.has_broken = true;
    }

    fn connect(&mut self, peer_start_count: u32) {
        if self.peer_start_count != UNKNOWN_START_COUNT {
            // The peer may have acted on the payloads before it crashed.
            self.break_connection();
        }
        for outgoing in &mut self.unacknowledged {
            outgoing.is_due = true;
        }
        self.wait = None;
        self.peer_start_count = peer_start_count;
        self.next_expected = 0;
        self.out_of_order.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::rng::Rng;

    const TIMEOUT: Duration = Duration::from_millis(400);
    const PAYLOADS: u64 = 1_000;

    /// Sends the numbers below [`PAYLOADS`] over a network that loses, duplicates and reorders, and
    /// returns those that arrive. Before the time `outages_until`, there are also restarts and a
    /// partition.
    fn transfer(seed: u64, outages_until: u64) -> Vec<u64> {
        let mut rng = Rng::stream(seed, "link");
        let mut ends = [Link::new(1, TIMEOUT), Link::new(1, TIMEOUT)];
        let mut network = BTreeMap::<u64, Vec<(usize, Frame<u64>)>>::new();
        let mut delivered = Vec::new();
        let mut payloads = 0..PAYLOADS;

        // Each round is a millisecond.
        for now in 0..10 * PAYLOADS {
            if ends[0].has_capacity()
                && let Some(payload) = payloads.next()
            {
                ends[0].send(payload, 0);
            }

            for (index, end) in ends.iter_mut().enumerate() {
                if now < outages_until && rng.below(200) == 0 {
                    *end = Link::new(end.local_start_count + 1, TIMEOUT);
                }
                let is_partitioned = now < outages_until && (200..700).contains(&now);
                for frame in end.poll(Time(now * 1_000)) {
                    let copies =
                        if is_partitioned || rng.below(10) == 0 { 0 } else { 1 + rng.below(2) };
                    for _ in 0..copies {
                        network
                            .entry(now + rng.below(20))
                            .or_default()
                            .push((1 - index, frame.clone()));
                    }
                }
            }

            for (to, frame) in network.remove(&now).unwrap_or_default() {
                delivered.extend(ends[to].receive(frame));
            }
        }
        delivered
    }

    #[test]
    fn a_link_hides_loss_duplication_and_reordering() {
        for seed in 0..5 {
            assert_eq!(transfer(seed, 0), Vec::from_iter(0..PAYLOADS), "seed {seed}");
        }
    }

    #[test]
    fn restarts_and_partitions_neither_repeat_a_payload_nor_block_the_link() {
        for seed in 0..20 {
            let delivered = transfer(seed, 900);
            assert!(delivered.is_sorted_by(|left, right| left < right), "seed {seed}");
            assert_eq!(delivered.last(), Some(&(PAYLOADS - 1)), "seed {seed}");
        }
    }

    #[test]
    fn a_link_to_a_silent_peer_is_bounded_backs_off_and_breaks() {
        let mut link = Link::new(1, TIMEOUT);
        while link.has_capacity() {
            link.send((), 1_000 - HEADER_BYTES);
        }
        assert_eq!(link.poll(Time::ZERO).len(), 64);

        let mut rounds = Vec::new();
        while let Some(now) = link.next_deadline() {
            rounds.push((now.0 / 1_000, link.poll(now).len()));
        }
        // The intervals are 50, 100, 200 and then 400 ms, each with 4 ms for 1,000 bytes.
        assert_eq!(
            rounds,
            [(54, 4), (158, 4), (362, 4), (766, 4), (1_170, 4), (1_574, 4), (1_616, 0)]
        );
        assert!(link.take_break());
    }
}
