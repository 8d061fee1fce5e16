//! Predicts the effects of a message in flight by running a clone of the world until the receiver
//! has handled it.

use crate::view::{Delivery, MessageView, Prediction};
use crate::world::World;
use crate::world::control::inbox::DeferredInput;
use crate::world::control::node::Replica;
use crate::world::control::plane::ControlPlane;
use switchyard_base::clock::Time;
use switchyard_base::ids::Seq;
use switchyard_consensus::{Protocol as _, ReplicaView};
use switchyard_trace::trace::{DecisionCandidate, DropReason, Event, EventKind, Sink, Site};

/// The maximum number of simulation steps for one prediction.
const STEPS_MAX: u64 = 50_000;

impl World {
    /// Predicts the effects of the message that event `id` sent, or returns `None` if it is not in
    /// flight. The prediction includes the scenario's script, and costs a clone of the world.
    pub fn predict_delivery(&self, id: Seq) -> Option<Prediction> {
        // A duplicate has the ID of its original.
        let copies = self.messages().filter(|message| message.id == id);
        let message = copies.min_by_key(|message| message.due)?;
        Some(self.clone().run_until_handled(&message).unwrap_or_else(|delivery| Prediction {
            delivery,
            events: Vec::new(),
            reply: None,
            before: None,
            after: None,
        }))
    }

    /// Runs until `message` has been handled, or returns the outcome that prevents that.
    fn run_until_handled(&mut self, message: &MessageView) -> Result<Prediction, Delivery> {
        if message.due == Time::NEVER {
            return Err(Delivery::Held);
        }

        // Heartbeats alone would not keep the run going.
        self.set_expects_input(true);
        let last_step = self.steps() + STEPS_MAX;
        let step = |world: &mut Self, effects: &mut Effects| {
            (world.steps() < last_step && world.step(effects))
                .then_some(())
                .ok_or(Delivery::Unknown)
        };
        let mut effects = Effects {
            message: message.id,
            receiver: message.to,
            arrival: None,
            events: Vec::new(),
        };

        let mut before = None;
        let arrival = loop {
            if let Some(arrival) = effects.arrival {
                break arrival.map_err(Delivery::Dropped)?;
            }
            if self.next_time() >= Some(message.due) {
                before = self.control_plane.replica_view_at(message.to);
            }
            step(self, &mut effects)?;
        };

        if matches!(message.to, Site::Worker(node) if self.workers[node].paused) {
            return Err(Delivery::Queued);
        }
        while let Some(replica) = self.control_plane.replica_at(message.to)
            && replica.inbox.iter().any(|input| arrival_of(input) == Some(arrival))
        {
            if !replica.is_ready() {
                return Err(Delivery::Queued);
            }
            step(self, &mut effects)?;
        }
        // A slow node may crash before it gets to the message.
        if before.is_some() && !self.sites().is_reachable(message.to) {
            return Err(Delivery::Dropped(DropReason::ReceiverDown));
        }

        while self.must_decide() {
            step(self, &mut effects)?;
        }
        let replies =
            self.messages().filter(|sent| sent.to == message.from && effects.contains(sent.id));
        let reply = replies.min_by_key(|sent| sent.id);
        let after = self.control_plane.replica_view_at(message.to);
        Ok(Prediction { delivery: Delivery::Handled, events: effects.events, reply, before, after })
    }
}

impl ControlPlane {
    fn replica_at(&self, site: Site) -> Option<&Replica> {
        let Site::Control(id) = site else { return None };
        self.nodes.get(id.index())?.replica.as_deref()
    }

    fn replica_view_at(&self, site: Site) -> Option<ReplicaView> {
        Some(self.replica_at(site)?.process.as_ref()?.view())
    }
}

/// Returns the event that delivered a message which waits in an inbox.
fn arrival_of(input: &DeferredInput) -> Option<Seq> {
    match input {
        DeferredInput::Envelope(envelope) => envelope.cause,
        DeferredInput::Packet { cause, .. } | DeferredInput::Repair { cause, .. } => *cause,
        DeferredInput::Timer { .. } => None,
    }
}

/// A sink that collects the events that one message causes at its receiver.
struct Effects {
    message: Seq,
    receiver: Site,
    /// The event that delivered the message, or the reason for dropping it, once it is due.
    arrival: Option<Result<Seq, DropReason>>,
    events: Vec<Event>,
}

impl Effects {
    fn contains(&self, seq: Seq) -> bool {
        self.arrival == Some(Ok(seq)) || self.events.iter().any(|event| event.seq == seq)
    }
}

impl Sink for Effects {
    fn emit(&mut self, event: Event, _: &[DecisionCandidate]) {
        match event.kind {
            EventKind::MessageDelivered { message, .. } if message == self.message => {
                self.arrival.get_or_insert(Ok(event.seq));
            }
            EventKind::MessageDropped { message, reason, .. } if message == self.message => {
                self.arrival.get_or_insert(Err(reason));
            }
            _ if event.site == self.receiver
                && event.cause.is_some_and(|cause| self.contains(cause)) =>
            {
                self.events.push(event);
            }
            _ => {}
        }
    }
}
