//! Direct messages between workers: calls, their replies and their cancellations.
//!
//! Each call has a connection of its own, so a delayed message holds up no other. A lost message is
//! retransmitted for as long as the caller waits. A message within one worker takes no time.

use super::link::Envelope;
use super::link_table::LinkKey;
use super::message::MessageBody;
use crate::world::World;
use crate::world::extensions::Extensions;
use crate::world::network::transport::Transport;
use switchyard_base::clock::Time;
use switchyard_base::ids::{NodeId, Seq};
use switchyard_trace::trace::{AnySink, Site};

impl World {
    /// Sends a message from one worker to another.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(in crate::world) fn send_direct(
        &mut self,
        sender: NodeId,
        receiver: NodeId,
        body: MessageBody,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let envelope =
            Envelope { from: Site::Worker(sender), to: Site::Worker(receiver), body, cause };
        if sender == receiver || self.network.is_instant(envelope.from, envelope.to) {
            self.on_direct_message(receiver, &envelope, sink)
        } else {
            self.transport().send_on_own_connection(&envelope, sink)
        }
    }

    /// Calls [`Self::on_direct_message`], which is inlined only where the kind of message is known.
    #[inline(never)]
    pub(super) fn deliver_direct(
        &mut self,
        node: NodeId,
        envelope: &Envelope,
        sink: &mut AnySink<'_>,
    ) {
        self.on_direct_message(node, envelope, sink)
    }
}

impl Extensions {
    /// Returns whether `envelope` belongs to a call for which the caller no longer waits.
    pub(super) fn is_connection_closed(&self, envelope: &Envelope) -> bool {
        matches!((envelope.from, envelope.to), (Site::Worker(_), Site::Worker(_)))
            && self
                .requests()
                .zip(envelope.body.task())
                .is_some_and(|(clients, task)| !clients.is_awaited(task))
    }
}

impl Transport<'_> {
    #[inline(never)]
    fn send_on_own_connection(&mut self, envelope: &Envelope, sink: &mut AnySink<'_>) {
        let Envelope { from, to, .. } = *envelope;
        let key = LinkKey::new(from, to);
        // A record for every pair of replicas would take quadratic memory, so all healthy pairs
        // share an otherwise unused link. A fault therefore spares what was sent before it.
        let has_fault =
            self.network.is_cut(from, to) || self.network.impairment(from, to).is_some();
        let link_index = self.network.link_index(if has_fault {
            key
        } else {
            LinkKey::new(Site::Gateway, Site::Gateway)
        });
        self.network.link(link_index).due = Time::ZERO;
        self.transmit(envelope, key, link_index, sink);
    }
}
