//! The steps that built-in replicas and a student's replicas have in common: those that deliver,
//! copy or lose messages.

use super::Step;
use super::network::{Envelope, NamedMessage, Network};
use super::step::MessageRef;
use switchyard_consensus::ReplicaSet;

/// The maximum number of deliveries in one `talk` step (which delivers all messages among some
/// replicas), or of replies in one `exchange` step (which delivers a message and its replies),
/// since some protocols never stop sending.
const DELIVERIES_PER_STEP_MAX: usize = 200;

/// Some replicas and their network, which a caller drives step by step.
pub(crate) trait Host {
    type Message: NamedMessage;

    fn replica_set(&self) -> ReplicaSet;

    fn network(&self) -> &Network<Self::Message>;

    fn network_mut(&mut self) -> &mut Network<Self::Message>;

    /// Returns whether a property is violated, after which no step is enabled.
    fn has_stopped(&self) -> bool;

    /// Appends the enabled steps that act on a node rather than on a message.
    fn node_steps(&self, steps: &mut Vec<Step>);

    /// Returns the index in the network of the message that `reference` names.
    fn index_of(&self, reference: &MessageRef) -> Option<usize>;

    /// Takes the message at `index` out of the network, and hands it to its receiver.
    fn deliver(&mut self, index: usize);

    /// Puts a copy of the message at `index` in flight.
    fn duplicate(&mut self, index: usize);

    /// Appends every enabled step except the compound ones: `exchange`, `drop` and `talk`.
    fn enabled_steps(&self, steps: &mut Vec<Step>) {
        if self.has_stopped() {
            return;
        }

        self.node_steps(steps);
        for (_, reference) in self.network().deliverable_messages() {
            if !self.network().has_ordered_links {
                steps.push(Step::Duplicate(reference.clone()));
            }
            steps.push(Step::Deliver(reference));
        }
    }

    /// Takes a step that acts on messages. Returns `None` if it is of another kind or not enabled.
    fn take_network_step(&mut self, step: &Step) -> Option<()> {
        let has_ordered_links = self.network().has_ordered_links;
        match step {
            Step::Deliver(reference) => self.deliver(self.index_of(reference)?),
            Step::Exchange(reference) => {
                // On an ordered link, the messages ahead of the reply arrive with it.
                let first_reply = if has_ordered_links { 0 } else { self.network().sent_count };
                self.deliver(self.index_of(reference)?);
                let reply_serials = first_reply..self.network().sent_count;
                self.deliver_all(|envelope| {
                    (envelope.from, envelope.to) == (reference.to, reference.from)
                        && reply_serials.contains(&envelope.serial)
                });
            }
            Step::Duplicate(reference) if !has_ordered_links => {
                self.duplicate(self.index_of(reference)?);
            }
            Step::Drop(from, to) if !has_ordered_links => {
                let is_on_link =
                    |envelope: &Envelope<_>| (envelope.from, envelope.to) == (*from, *to);
                self.network().in_flight.iter().position(is_on_link)?;
                self.network_mut().in_flight.retain(|envelope| !is_on_link(envelope));
            }
            Step::Talk(nodes) => {
                let is_between = |envelope: &Envelope<_>| {
                    nodes.contains(envelope.from) && nodes.contains(envelope.to)
                };
                self.network().in_flight.iter().position(is_between)?;
                self.deliver_all(is_between);
            }
            _ => return None,
        }
        Some(())
    }

    /// Delivers the messages that are due, including new ones, in the order of sending.
    fn deliver_all(&mut self, is_due: impl Fn(&Envelope<Self::Message>) -> bool) {
        for _ in 0..DELIVERIES_PER_STEP_MAX {
            let in_flight = self.network().in_flight.iter().enumerate();
            let due = in_flight.filter(|(_, envelope)| is_due(envelope));
            match due.min_by_key(|(_, envelope)| envelope.serial) {
                Some((index, _)) if !self.has_stopped() => self.deliver(index),
                _ => return,
            }
        }
    }
}
