//! An ordered link to one peer, over a network that loses, duplicates and reorders frames.
//!
//! Payloads arrive in order and at most once, even across restarts. The sender numbers them and
//! retransmits them until they are acknowledged. Like a connection that breaks, a link drops
//! payloads after a timeout or when either end restarts. Each frame carries the start counts
//! (incarnation numbers) of both ends, so a restarted node accepts nothing that was meant for its
//! predecessor.

use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, VecDeque};
use switchyard::clock::{Duration, Time};

/// The maximum number of unacknowledged payloads. Sending another drops the oldest.
const WINDOW: u64 = 4_096;
/// The maximum number of times that a payload is sent. The attempts are spread evenly over the
/// timeout.
const ATTEMPTS: u64 = 8;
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
    /// A sequence number with its payload, or `None` in a plain acknowledgement.
    data: Option<(u64, T)>,
}

pub struct Link<T> {
    local_start_count: u32,
    peer_start_count: u32,
    timeout: Duration,
    next_sequence: u64,
    /// The payloads awaiting acknowledgement. Invariant: their sequence numbers are consecutive and
    /// end just below `next_sequence`.
    unacknowledged: VecDeque<Outgoing<T>>,
    next_expected: u64,
    /// The payloads received early, by sequence number. Invariant: each is less than [`WINDOW`]
    /// after `next_expected`.
    out_of_order: BTreeMap<u64, T>,
    owes_ack: bool,
}

struct Outgoing<T> {
    sequence: u64,
    payload: T,
    send_at: Time,
    attempts: u64,
}

impl<T: Clone> Link<T> {
    pub fn new(local_start_count: u32, timeout: Duration) -> Self {
        Self {
            local_start_count,
            peer_start_count: UNKNOWN_START_COUNT,
            timeout,
            next_sequence: 0,
            unacknowledged: VecDeque::new(),
            next_expected: 0,
            out_of_order: BTreeMap::new(),
            owes_ack: false,
        }
    }

    pub fn send(&mut self, payload: T) {
        if self.unacknowledged.len() as u64 == WINDOW {
            self.unacknowledged.pop_front();
        }
        let sequence = self.next_sequence;
        self.next_sequence += 1;
        self.unacknowledged.push_back(Outgoing {
            sequence,
            payload,
            send_at: Time::ZERO,
            attempts: 0,
        });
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
        }
        if frame.oldest > self.next_expected {
            self.next_expected = frame.oldest;
            self.out_of_order = self.out_of_order.split_off(&frame.oldest);
        }
        let window = self.next_expected..self.next_expected.saturating_add(WINDOW);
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
        while self
            .unacknowledged
            .pop_front_if(|first| first.attempts >= ATTEMPTS && first.send_at <= now)
            .is_some()
        {}
        let header = Frame {
            sender_start: self.local_start_count,
            receiver_start: self.peer_start_count,
            ack: self.next_expected,
            oldest: self.next_sequence - self.unacknowledged.len() as u64,
            data: None,
        };
        let mut frames = Vec::new();
        for outgoing in self.unacknowledged.iter_mut().filter(|outgoing| outgoing.send_at <= now) {
            outgoing.attempts += 1;
            outgoing.send_at = now + Duration(self.timeout.0 / ATTEMPTS);
            frames.push(Frame {
                data: Some((outgoing.sequence, outgoing.payload.clone())),
                ..header
            });
        }
        if std::mem::take(&mut self.owes_ack) && frames.is_empty() {
            frames.push(header);
        }
        frames
    }

    pub fn next_deadline(&self) -> Option<Time> {
        self.unacknowledged.iter().map(|outgoing| outgoing.send_at).min()
    }

    fn connect(&mut self, peer_start_count: u32) {
        if self.peer_start_count != UNKNOWN_START_COUNT {
            // The peer may have acted on these payloads before it crashed.
            self.unacknowledged.clear();
        }
        for outgoing in &mut self.unacknowledged {
            outgoing.send_at = Time::ZERO;
        }
        self.peer_start_count = peer_start_count;
        self.next_expected = 0;
        self.out_of_order.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::rng::Rng;

    const TIMEOUT: Duration = Duration(400);
    const PAYLOADS: u64 = 1_000;

    /// Sends the numbers below [`PAYLOADS`] over a network that loses, duplicates and reorders, and
    /// returns those that arrive. Before the time `outages_until`, there are also restarts and a
    /// partition.
    fn transfer(seed: u64, outages_until: u64) -> Vec<u64> {
        let mut rng = Rng::stream(seed, "link");
        let mut ends = [Link::new(1, TIMEOUT), Link::new(1, TIMEOUT)];
        let mut network = BTreeMap::<u64, Vec<(usize, Frame<u64>)>>::new();
        let mut delivered = Vec::new();

        for now in 0..PAYLOADS + TIMEOUT.0 {
            if now < PAYLOADS {
                ends[0].send(now);
            }

            for (index, end) in ends.iter_mut().enumerate() {
                if now < outages_until && rng.below(200) == 0 {
                    *end = Link::new(end.local_start_count + 1, TIMEOUT);
                }
                let is_partitioned = now < outages_until && (200..700).contains(&now);
                for frame in end.poll(Time(now)) {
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
    fn a_link_to_a_silent_peer_is_bounded_and_becomes_idle() {
        let mut link = Link::new(1, TIMEOUT);
        for payload in 0..2 * WINDOW {
            link.send(payload);
        }
        let frames: usize =
            (0..=ATTEMPTS).map(|round| link.poll(Time(round * TIMEOUT.0)).len()).sum();
        assert_eq!(frames as u64, WINDOW * ATTEMPTS);
        assert_eq!(link.next_deadline(), None);
    }
}
