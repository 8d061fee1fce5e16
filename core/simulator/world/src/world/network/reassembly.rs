//! Reassembly: a connection delivers its messages in order, although each is retransmitted on its
//! own timer.
//!
//! Random losses are drawn when a message is sent, so the arrival times of later messages allow for
//! them. A loss to a dead link or a full inbox is not known in advance, and leaves a gap. As in
//! TCP, the receiver buffers what arrives behind a gap until a retransmission has filled it.
//!
//! A message joins its link's reassembly queue at the time at which it should have been delivered.
//! The queue is therefore in order without sequence numbers, and is empty on a healthy link.

use crate::world::Timer;
use crate::world::network::link::{Envelope, Network};
use crate::world::timeline::Timeline;
use switchyard_base::event_queue::EventRank;
use switchyard_trace::trace::Site;

/// The state of a message in the reassembly queue of its link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::world) enum Reassembly {
    /// The message has not joined the queue.
    NotQueued,
    /// The message is in the queue, and the receiver has yet to get it.
    Missing,
    /// The message is in the queue and has arrived. It has no timer until it is the first.
    Buffered,
    /// The message never joins the queue, because the user decides when it arrives or its sender
    /// has restarted.
    Exempt,
}

impl Network {
    /// Gives a restarted `sender` new connections, which wait for nothing that it has sent before.
    pub fn reconnect(&mut self, sender: Site, timeline: &mut Timeline) {
        for slot in self.slots_from(sender) {
            while let Some((_, link)) = self.message_and_link(slot)
                && let Some(&first) = link.reassembly_queue.front()
            {
                self.leave_reassembly(first, timeline);
            }
            self.leave_reassembly(slot, timeline);
        }
    }

    /// Makes later messages on its connection wait for the message in `slot`.
    #[cold]
    pub(super) fn join_reassembly(&mut self, slot: u32) {
        let Some((flight, link)) = self.message_and_link(slot) else { return };
        let Envelope { from, to, ref body, .. } = flight.envelope;
        let has_own_connection = matches!((from, to), (Site::Worker(_), Site::Worker(_)));
        if flight.reassembly == Reassembly::NotQueued && !has_own_connection && !body.is_heartbeat()
        {
            flight.reassembly = Reassembly::Missing;
            link.reassembly_queue.push_back(slot);
        }
    }

    /// Handles the arrival of the message in `slot` on a link with a gap. Returns whether the
    /// message may be delivered now, and otherwise buffers it.
    #[cold]
    pub(super) fn reassemble(&mut self, slot: u32, timeline: &mut Timeline) -> bool {
        self.join_reassembly(slot);
        if let Some((flight, link)) = self.message_and_link(slot)
            && flight.reassembly == Reassembly::Missing
            && link.reassembly_queue.front() != Some(&slot)
        {
            flight.reassembly = Reassembly::Buffered;
            flight.awaits_resend = true;
            return false;
        }

        self.leave_reassembly(slot, timeline);
        true
    }

    /// Stops waiting for the message in `slot`, and schedules the delivery of a buffered message
    /// that has waited for no other.
    #[cold]
    pub(super) fn leave_reassembly(&mut self, slot: u32, timeline: &mut Timeline) {
        let Some((flight, link)) = self.message_and_link(slot) else { return };
        if std::mem::replace(&mut flight.reassembly, Reassembly::Exempt) != Reassembly::Missing {
            return;
        }
        let queue = &mut link.reassembly_queue;
        if let Some(index) = queue.iter().position(|queued| *queued == slot) {
            queue.remove(index);
        }

        if let Some(&first) = queue.front()
            && let Some((flight, _)) = self.message_and_link(first)
            && flight.reassembly == Reassembly::Buffered
        {
            flight.reassembly = Reassembly::Missing;
            timeline.event_queue.push(timeline.now, EventRank::Arrival, Timer::Deliver(first));
        }
    }
}
