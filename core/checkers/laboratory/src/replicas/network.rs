//! The messages in flight between replicas, and the names by which steps refer to them.

use super::step::MessageRef;
use std::hash::{Hash, Hasher};
use switchyard_base::ids::ReplicaId;

/// The maximum number of messages in flight. Further messages are lost.
const IN_FLIGHT_MAX: usize = 250;

/// A message that knows the name of its kind.
pub(crate) trait NamedMessage {
    fn kind(&self) -> &'static str;
}

#[derive(Clone, Debug)]
pub(crate) struct Envelope<M> {
    pub from: ReplicaId,
    pub to: ReplicaId,
    pub message: M,
    /// The message's index among all messages of the run. The state's hash excludes it.
    pub serial: usize,
}

impl<M: Hash> Hash for Envelope<M> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.from, self.to, &self.message).hash(state);
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Network<M> {
    /// The messages in flight, sorted by sender, receiver and order of sending.
    pub in_flight: Vec<Envelope<M>>,
    pub sent_count: usize,
    /// Whether each link delivers its messages in order, without losses or copies.
    pub has_ordered_links: bool,
}

impl<M: NamedMessage> Network<M> {
    pub fn new(has_ordered_links: bool) -> Self {
        Self { in_flight: Vec::new(), sent_count: 0, has_ordered_links }
    }

    /// Puts `message` in flight. Returns false if the network is full, so that the message is lost.
    pub fn send(&mut self, from: ReplicaId, to: ReplicaId, message: M) -> bool {
        if self.in_flight.len() >= IN_FLIGHT_MAX {
            return false;
        }

        let index =
            self.in_flight.partition_point(|envelope| (envelope.from, envelope.to) <= (from, to));
        self.in_flight.insert(index, Envelope { from, to, message, serial: self.sent_count });
        self.sent_count += 1;
        true
    }

    /// Returns the messages that can arrive next, each with its serial number.
    pub fn deliverable_messages(&self) -> impl Iterator<Item = (usize, MessageRef)> {
        let links =
            self.in_flight.chunk_by(|left, right| (left.from, left.to) == (right.from, right.to));
        links.flat_map(|link| {
            let eligible = if self.has_ordered_links { &link[..1] } else { link };
            let envelopes = eligible.iter().enumerate();
            envelopes.map(|(index, envelope)| (envelope.serial, refer_to(envelope, &link[..index])))
        })
    }

    /// Returns the name by which a step refers to the message at `index`.
    pub fn reference(&self, index: usize) -> MessageRef {
        refer_to(&self.in_flight[index], &self.in_flight[..index])
    }

    /// Returns the index of the message that `reference` names. `is_kind` tells whether the name of
    /// a kind is the one that the reference means.
    pub fn index_of(
        &self,
        reference: &MessageRef,
        is_kind: impl Fn(&'static str) -> bool,
    ) -> Option<usize> {
        let link =
            self.in_flight.iter().enumerate().filter(|(_, envelope)| {
                (envelope.from, envelope.to) == (reference.from, reference.to)
            });
        let eligible = link.take(if self.has_ordered_links { 1 } else { IN_FLIGHT_MAX });
        eligible
            .filter(|(_, envelope)| is_kind(envelope.message.kind()))
            .nth(reference.ordinal.into())
            .map(|(index, _)| index)
    }
}

/// Names `envelope` by its position among the `earlier` messages of its link and kind.
fn refer_to<M: NamedMessage>(envelope: &Envelope<M>, earlier: &[Envelope<M>]) -> MessageRef {
    let Envelope { from, to, .. } = *envelope;
    let kind = envelope.message.kind();
    let is_alike =
        |other: &&Envelope<M>| (other.from, other.to) == (from, to) && other.message.kind() == kind;
    let ordinal = earlier.iter().filter(is_alike).count() as u8;
    MessageRef { kind: kind.into(), from, to, ordinal }
}
