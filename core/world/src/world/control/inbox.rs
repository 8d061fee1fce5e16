//! A control node's inbox: read at once, unless the node is paused, slow, or waiting for its disk.
//!
//! What it does not read at once waits in its inbox, in order. A slow node takes its time over everything that it
//! handles, a message or a timer, one after the other; a timer that was reset meanwhile is skipped. A node whose
//! disk is too far behind reads no more until the disk has caught up.
//!
//! Everything is bounded. Into a full inbox nothing gets: a message between control nodes is lost, and one on a connection
//! is sent again later, like any that is lost.

use crate::world::control::host::Message;
use crate::world::control::node::Replica;
use crate::world::control::repair::Repair;
use crate::world::network::link::Envelope;
use crate::world::{Timer, World};
use switchyard_base::clock::Duration;
use switchyard_base::ids::{ReplicaId, Seq};
use switchyard_base::pending::{Rank, TimerId};
use switchyard_consensus::{Alarm, Named as _};
use switchyard_trace::trace::{AnySink, EventKind, Site};

/// The most messages that wait at one node to be read.
pub(in crate::world) const INBOX_MAX: usize = 1_024;

/// The most handlers whose effects wait for a disk before its node reads no more.
const HELD_MAX: usize = 1_024;

/// Something that a node will get to later.
#[derive(Clone)]
pub(in crate::world) enum DeferredInput {
    Envelope(Envelope),
    Packet {
        from: ReplicaId,
        message: Message,
        cause: Option<Seq>,
    },
    Repair {
        from: ReplicaId,
        repair: Box<Repair>,
        cause: Option<Seq>,
    },
    /// The timer in this place is due, if it is still this one.
    Timer {
        index: u16,
        id: TimerId,
    },
}

impl Replica {
    /// True when it can handle something.
    pub fn is_ready(&self) -> bool {
        self.is_healthy() && self.held_effects.len() < HELD_MAX
    }

    /// True when the timer in this place is still this one.
    fn is_set(&self, place: u16, id: TimerId) -> bool {
        self.timers.get(place as usize).is_some_and(|set| set.is_some_and(|set| set.id == id))
    }

    /// What was set anew while it waited costs no time.
    fn skip_stale_timers(&mut self) {
        while let Some(&DeferredInput::Timer { index, id }) = self.inbox.front()
            && !self.is_set(index, id)
        {
            self.inbox.pop_front();
        }
    }

    /// True when it handles at once what reaches it.
    fn reads_at_once(&self) -> bool {
        self.is_ready() && self.delay.is_zero() && self.inbox.is_empty()
    }
}

impl World {
    /// True when nothing more gets into the inbox there.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn is_inbox_full(&self, site: Site) -> bool {
        match site {
            Site::Control(control) => {
                let replica = self.control_nodes[control.index()].replica.as_ref();
                replica.is_some_and(|replica| replica.inbox.len() >= INBOX_MAX)
            }
            Site::Worker(node) => self.workers[node.index()].inbox.len() >= INBOX_MAX,
            Site::Client(_) | Site::Gateway => false,
        }
    }

    /// Something reached a control node that is up, and has room for it.
    pub(in crate::world) fn receive(&mut self, control: ReplicaId, mail: DeferredInput, sink: &mut AnySink<'_>) {
        let Some(replica) = &mut self.control_nodes[control.index()].replica else { return };
        if replica.reads_at_once() {
            return self.read(control, mail, sink);
        }
        replica.inbox.push_back(mail);
        self.process_inbox(control);
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    fn reads_at_once(&self, control: ReplicaId) -> bool {
        self.control_nodes[control.index()].replica.as_ref().is_some_and(|replica| replica.reads_at_once())
    }

    /// [`World::receive`] for the message of a worker or the gateway. Messages are too large to be wrapped only to be unwrapped.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn receive_envelope(
        &mut self,
        control: ReplicaId,
        envelope: &Envelope,
        sink: &mut AnySink<'_>,
    ) {
        if self.reads_at_once(control) {
            self.on_control_input(control, envelope.from, &envelope.body, envelope.cause, sink)
        } else {
            self.receive(control, DeferredInput::Envelope(*envelope), sink)
        }
    }

    /// The same for the message of a peer.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn receive_packet(
        &mut self,
        control: ReplicaId,
        from: ReplicaId,
        message: Message,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if self.reads_at_once(control) {
            self.step_on_message([from, control], message, cause, sink)
        } else {
            self.receive(control, DeferredInput::Packet { from, message, cause }, sink)
        }
    }

    fn read(&mut self, control: ReplicaId, mail: DeferredInput, sink: &mut AnySink<'_>) {
        match mail {
            DeferredInput::Envelope(Envelope { from, ref body, cause, .. }) => {
                self.on_control_input(control, from, body, cause, sink)
            }
            DeferredInput::Packet { from, message, cause } => {
                self.step_on_message([from, control], message, cause, sink);
            }
            DeferredInput::Repair { from, repair, cause } => self.on_repair(control, from, *repair, cause, sink),
            DeferredInput::Timer { index, id } => {
                let replica = self.control_nodes[control.index()].replica.as_ref();
                if replica.is_some_and(|replica| replica.is_set(index, id)) {
                    self.fire(control, index, sink);
                }
            }
        }
    }

    /// A node that is neither frozen nor behind reads what waits; a slow one begins with the first.
    pub(in crate::world) fn drain_inbox(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        while let Some(replica) = &mut self.control_nodes[control.index()].replica {
            let ready = replica.is_ready() && replica.delay.is_zero();
            let Some(mail) = replica.inbox.pop_front_if(|_| ready) else { break };
            self.read(control, mail, sink);
        }
        self.process_inbox(control);
    }

    /// A slow node will be done with the next thing after its delay, unless it is at something already.
    fn process_inbox(&mut self, control: ReplicaId) {
        let Some(replica) = &mut self.control_nodes[control.index()].replica else { return };
        replica.skip_stale_timers();
        let idle = replica.busy_timer == TimerId::NONE && !replica.inbox.is_empty();
        if idle && replica.is_ready() && !replica.delay.is_zero() {
            replica.busy_timer = self.event_queue.set(self.now + replica.delay, Rank::Timer, Timer::InboxDone(control));
        }
    }

    /// A slow node is done with what it was at, and goes on to the next.
    #[inline(never)]
    pub(in crate::world) fn on_inbox_done(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let Some(replica) = &mut self.control_nodes[control.index()].replica else { return };
        replica.busy_timer = TimerId::NONE;
        if !replica.is_ready() {
            return; // whatever makes it ready lets it read on
        }
        replica.skip_stale_timers();
        if let Some(mail) = replica.inbox.pop_front() {
            self.read(control, mail, sink);
        }
        self.process_inbox(control);
    }

    /// A control node takes another time over everything that it handles.
    pub(in crate::world) fn slow_control(&mut self, control: ReplicaId, delay: Duration, sink: &mut AnySink<'_>) {
        let Some(replica) = &mut self.control_nodes[control.index()].replica else { return };
        replica.delay = delay;
        self.event_queue.cancel(std::mem::replace(&mut replica.busy_timer, TimerId::NONE));
        self.emit(sink, Site::Control(control), None, EventKind::ReplicaSlowed { delay });
        self.drain_inbox(control, sink);
    }

    /// A timer of a replica is due.
    #[inline(never)]
    pub(in crate::world) fn on_replica_timer(&mut self, control: ReplicaId, index: u16, sink: &mut AnySink<'_>) {
        let Some(replica) = &mut self.control_nodes[control.index()].replica else { return };
        let ready = replica.is_ready();
        let Some(Some(set)) = replica.timers.get_mut(index as usize) else { return };
        if set.timer.alarm() == Alarm::Expiry {
            return self.fire(control, index, sink);
        }
        if !replica.delay.is_zero() {
            replica.inbox.push_back(DeferredInput::Timer { index, id: set.id });
            return self.process_inbox(control);
        }
        if !ready {
            set.overdue = true;
            return;
        }
        self.fire(control, index, sink);
    }

    fn fire(&mut self, control: ReplicaId, place: u16, sink: &mut AnySink<'_>) {
        let Some(replica) = &mut self.control_nodes[control.index()].replica else { return };
        let Some(set) = replica.timers.get_mut(place as usize).and_then(Option::take) else { return };
        replica.election_timeouts += u64::from(set.timer.alarm() == Alarm::Election && set.due > set.set_at);
        self.step_on_timer(control, set.timer, sink);
    }

    /// A node goes on that was frozen: it reads what waits, and then the timers fire that were due meanwhile and still
    /// are.
    pub(in crate::world) fn catch_up(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        self.drain_inbox(control, sink);
        self.on_synced(control, sink);
        self.fire_overdue(control, sink);
        self.on_retry_drafts(control);
    }

    /// The disk of a node has caught up: so does the node.
    pub(in crate::world) fn on_disk_ready(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        self.drain_inbox(control, sink);
        self.fire_overdue(control, sink);
        self.on_retry_drafts(control);
    }

    fn fire_overdue(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let overdue = |replica: &Replica| replica.timers.iter().position(|set| set.is_some_and(|set| set.overdue));
        while let Some(replica) = self.control_nodes[control.index()].replica.as_deref_mut().filter(|it| it.is_ready())
            && let Some(place) = overdue(replica)
        {
            if let Some(set) = &mut replica.timers[place] {
                set.overdue = false;
            }
            self.on_replica_timer(control, place as u16, sink);
        }
    }
}
