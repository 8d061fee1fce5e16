//! A control node's inbox. Inputs are handled at once, unless the node is paused, slow, or waiting
//! for its disk.
//!
//! Inputs that cannot be handled at once wait in the inbox, in order. A slow node handles messages
//! and timers one at a time, each after its processing delay, and skips a timer that was reset in
//! the meantime. A node whose disk is too far behind handles nothing until the disk has caught up.
//!
//! All queues are bounded, and a full inbox accepts no messages. A message between control nodes is
//! then lost, and one on a reliable connection is retransmitted later, like any lost message.

use crate::world::control::host::Message;
use crate::world::control::node::{ControlNode, Replica};
use crate::world::control::plane::ControlPlane;
use crate::world::control::repair::RepairPacket;
use crate::world::network::datagram::PacketContent;
use crate::world::network::link::Envelope;
use crate::world::network::site::Sites;
use crate::world::timeline::Timeline;
use crate::world::{Timer, World};
use switchyard_base::clock::Duration;
use switchyard_base::event_queue::{EventRank, TimerId};
use switchyard_base::ids::{ReplicaId, Seq};
use switchyard_consensus::{AnyTimer, ProtocolTimer as _, TimerPurpose};
use switchyard_trace::trace::{AnySink, EventKind, Site};

/// The maximum number of messages in one node's inbox.
pub(in crate::world) const INBOX_MAX: usize = 1_024;

/// The number of batches of protocol effects (such as messages to send) waiting for the disk at
/// which a node stops handling inputs.
const HELD_MAX: usize = 1_024;

/// A message or timer that a node will handle later.
#[derive(Clone)]
pub(in crate::world) enum DeferredInput {
    /// A message from a worker or from the clients' gateway.
    Envelope(Envelope),
    /// A consensus message from another control node.
    Packet { from: ReplicaId, message: Message, cause: Option<Seq> },
    /// A message between control nodes that repairs corrupted log entries.
    Repair { from: ReplicaId, repair: Box<RepairPacket>, cause: Option<Seq> },
    /// The expiry of the timer in slot `index`. It is ignored unless the slot still holds timer
    /// `id`.
    Timer { index: u16, id: TimerId },
}

impl Replica {
    /// Returns whether the replica can handle an input: it is healthy, and its disk is not too far
    /// behind.
    pub fn is_ready(&self) -> bool {
        self.is_healthy() && self.held_effects.len() < HELD_MAX
    }

    /// Returns whether `slot` still holds the timer `id`.
    fn is_set(&self, slot: u16, id: TimerId) -> bool {
        self.timers
            .get(slot as usize)
            .is_some_and(|armed| armed.is_some_and(|armed| armed.id == id))
    }

    /// Drops timers that were reset while they waited from the front of the inbox, so that they
    /// cost no processing time.
    fn skip_stale_timers(&mut self) {
        while let Some(&DeferredInput::Timer { index, id }) = self.inbox.front()
            && !self.is_set(index, id)
        {
            self.inbox.pop_front();
        }
    }

    /// Returns whether the replica handles a new input immediately instead of queueing it.
    fn handles_input_at_once(&self) -> bool {
        self.is_ready() && self.delay.is_zero() && self.inbox.is_empty()
    }
}

impl ControlNode {
    /// Returns whether the node is up and would handle an input without queueing it.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn handles_input_at_once(&self) -> bool {
        self.replica.as_ref().is_some_and(|replica| replica.handles_input_at_once())
    }
}

impl World {
    /// Handles or queues `input` at a control node, which must be up and have space in its inbox.
    pub(in crate::world) fn receive(
        &mut self,
        control: ReplicaId,
        input: DeferredInput,
        sink: &mut AnySink<'_>,
    ) {
        let Some(replica) = &mut self.control_plane.nodes[control.index()].replica else { return };
        if replica.handles_input_at_once() {
            return self.handle_deferred_input(control, input, sink);
        }
        replica.inbox.push_back(input);
        self.control_plane.start_processing_delay(control, &mut self.timeline);
    }

    /// Receives a message from a worker or the gateway, like [`World::receive`]. Messages are
    /// large, so this avoids wrapping one that is handled at once.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn receive_envelope(
        &mut self,
        control: ReplicaId,
        envelope: &Envelope,
        sink: &mut AnySink<'_>,
    ) {
        if self.control_plane.nodes[control.index()].handles_input_at_once() {
            self.on_control_input(control, envelope.from, &envelope.body, envelope.cause, sink)
        } else {
            std::hint::cold_path();
            self.receive(control, DeferredInput::Envelope(*envelope), sink)
        }
    }

    fn handle_deferred_input(
        &mut self,
        control: ReplicaId,
        input: DeferredInput,
        sink: &mut AnySink<'_>,
    ) {
        match input {
            DeferredInput::Envelope(Envelope { from, ref body, cause, .. }) => {
                self.on_control_input(control, from, body, cause, sink)
            }
            DeferredInput::Packet { from, message, cause } => {
                self.step_on_message(from, control, message, cause, sink);
            }
            DeferredInput::Repair { from, repair, cause } => {
                self.on_repair(control, from, *repair, cause, sink)
            }
            DeferredInput::Timer { index, id } => {
                let replica = self.control_plane.nodes[control.index()].replica.as_ref();
                if replica.is_some_and(|replica| replica.is_set(index, id)) {
                    self.step_on_timer(control, index, sink);
                }
            }
        }
    }

    /// Handles all waiting inputs, unless the node is paused or waiting for its disk. A slow node
    /// only starts on the first.
    pub(in crate::world) fn drain_inbox(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        while let Some(replica) = &mut self.control_plane.nodes[control.index()].replica {
            let ready = replica.is_ready() && replica.delay.is_zero();
            let Some(input) = replica.inbox.pop_front_if(|_| ready) else { break };
            self.handle_deferred_input(control, input, sink);
        }
        self.control_plane.start_processing_delay(control, &mut self.timeline);
    }

    /// Handles the input whose processing delay has ended at a slow node, and starts on the next.
    #[inline(never)]
    pub(in crate::world) fn on_inbox_done(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let Some(replica) = &mut self.control_plane.nodes[control.index()].replica else { return };
        replica.busy_timer = TimerId::NONE;
        if !replica.is_ready() {
            return; // processing resumes when the node becomes ready again
        }
        replica.skip_stale_timers();
        if let Some(input) = replica.inbox.pop_front() {
            self.handle_deferred_input(control, input, sink);
        }
        self.control_plane.start_processing_delay(control, &mut self.timeline);
    }

    /// Fires a replica's timer that is due, or defers it if the node is slow or not ready. The
    /// expiry of a lease is never deferred.
    #[inline(never)]
    pub(in crate::world) fn on_replica_timer(
        &mut self,
        control: ReplicaId,
        index: u16,
        sink: &mut AnySink<'_>,
    ) {
        let Some(replica) = &mut self.control_plane.nodes[control.index()].replica else { return };
        let ready = replica.is_ready();
        let Some(Some(armed)) = replica.timers.get_mut(index as usize) else { return };
        let purpose = armed.timer.alarm();
        if purpose == TimerPurpose::Expiry {
            return self.step_on_timer(control, index, sink);
        }
        if !replica.delay.is_zero() {
            replica.inbox.push_back(DeferredInput::Timer { index, id: armed.id });
            return self.control_plane.start_processing_delay(control, &mut self.timeline);
        }
        if !ready {
            armed.overdue = true;
            return;
        }
        self.step_on_timer(control, index, sink);
    }

    /// Resumes a paused node: handles its waiting inputs, and then fires the timers that expired in
    /// the meantime and have not been reset.
    pub(in crate::world) fn catch_up_after_pause(
        &mut self,
        control: ReplicaId,
        sink: &mut AnySink<'_>,
    ) {
        self.drain_inbox(control, sink);
        self.on_disk_synced(control, sink);
        self.fire_overdue(control, sink);
        self.control_plane.retry_refused_proposals(control);
    }

    /// Resumes handling inputs and timers after the node's disk has caught up.
    pub(in crate::world) fn on_disk_ready(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        self.drain_inbox(control, sink);
        self.fire_overdue(control, sink);
        self.control_plane.retry_refused_proposals(control);
    }

    fn fire_overdue(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let overdue = |replica: &Replica| {
            replica.timers.iter().position(|armed| armed.is_some_and(|armed| armed.overdue))
        };
        while let Some(replica) = self.control_plane.nodes[control.index()]
            .replica
            .as_deref_mut()
            .filter(|replica| replica.is_ready())
            && let Some(slot) = overdue(replica)
        {
            if let Some(armed) = &mut replica.timers[slot] {
                armed.overdue = false;
            }
            self.on_replica_timer(control, slot as u16, sink);
        }
    }
}

impl Sites<'_> {
    /// Returns whether the inbox of `site`, a participant of the simulated system, is full.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn is_inbox_full(&self, site: Site) -> bool {
        match site {
            Site::Control(control) => {
                let replica = self.control_plane.nodes[control.index()].replica.as_ref();
                replica.is_some_and(|replica| replica.inbox.len() >= INBOX_MAX)
            }
            Site::Worker(node) => self.workers[node].inbox.len() >= INBOX_MAX,
            Site::Client(_) | Site::Gateway => false,
        }
    }
}

impl ControlPlane {
    /// Starts the processing delay for a slow node's next inbox entry, unless the node is busy.
    fn start_processing_delay(&mut self, control: ReplicaId, timeline: &mut Timeline) {
        let Some(replica) = &mut self.nodes[control.index()].replica else { return };
        replica.skip_stale_timers();
        let idle = replica.busy_timer == TimerId::NONE && !replica.inbox.is_empty();
        if idle && replica.is_ready() && !replica.delay.is_zero() {
            replica.busy_timer = timeline.event_queue.set_timer(
                timeline.now + replica.delay,
                EventRank::Timer,
                Timer::InboxDone(control),
            );
        }
    }

    /// Returns whether node `control` would accept `content`. A node under repair accepts only
    /// repair messages.
    #[inline]
    pub fn accepts_packet(&self, control: ReplicaId, content: &PacketContent) -> bool {
        let replica = self.nodes[control.index()].replica.as_ref();
        replica.is_some_and(|replica| {
            replica.is_up()
                || (replica.repairing.is_some() && matches!(content, PacketContent::Repair(_)))
        })
    }

    /// Sets the processing delay of a control node for each message and timer.
    pub fn set_processing_delay(
        &mut self,
        control: ReplicaId,
        delay: Duration,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) {
        let Some(replica) = &mut self.nodes[control.index()].replica else { return };
        replica.delay = delay;
        timeline.event_queue.cancel(std::mem::replace(&mut replica.busy_timer, TimerId::NONE));
        timeline.emit(sink, Site::Control(control), None, EventKind::ReplicaSlowed { delay });
    }

    /// Removes the protocol timer in `slot` as it fires, and counts it if it is an election
    /// timeout.
    pub(super) fn take_fired_timer(&mut self, control: ReplicaId, slot: u16) -> Option<AnyTimer> {
        let replica = self.nodes[control.index()].replica.as_mut()?;
        let armed = replica.timers.get_mut(slot as usize)?.take()?;
        replica.election_timeouts +=
            u64::from(armed.timer.alarm() == TimerPurpose::Election && armed.due > armed.set_at);
        Some(armed.timer)
    }
}
