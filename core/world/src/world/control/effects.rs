//! Effects: calls a replica's handlers, and performs what they request.
//!
//! Effects are performed in order. Committed entries change the node's ledger; the first time that an entry is applied anywhere,
//! the world takes note of it, and a node that serves sees to what follows.
//!
//! Nothing here calls the protocol while effects are being performed: commands that come of applied entries wait as
//! drafts until everything of this instant has happened, and then enter the log as one batch.
//!
//! The generic functions are compiled for each protocol. They are kept out of line, since a run needs only those of its own.

use crate::ledger::{Command, Ledger};
use crate::world::control::host::{Message, Process};
use crate::world::control::node::{ArmedTimer, ControlNode, HeldEffects};
use crate::world::network::datagram::PacketContent;
use crate::world::{Timer, World};
use std::sync::Arc;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{ReplicaId, Seq};
use switchyard_base::pending::{Rank, TimerId};
use switchyard_base::rng::Rng;
use switchyard_consensus::{
    Alarm, AnyTimer, Effect, Host, Hosted, IntoAny, Member, Named as _, Outbox, Protocol, Reason as _, Refusal,
    Request, Response, Settings as _,
};
use switchyard_trace::trace::{AnySink, Site};

/// A protocol over the ledger.
pub(in crate::world) trait LedgerProtocol:
    IntoAny<Any = Process, Command = Command, Snapshot = Arc<Ledger>>
{
}

impl<P: IntoAny<Any = Process, Command = Command, Snapshot = Arc<Ledger>>> LedgerProtocol for P {}

/// One step of the replica of a control node.
struct Step<'a, 'b> {
    world: &'a mut World,
    control: ReplicaId,
    cause: Option<Seq>,
    sink: &'a mut AnySink<'b>,
}

impl Host<Process> for Step<'_, '_> {
    #[inline(never)]
    fn step<P>(self, handler: impl FnOnce(&mut P, &mut Outbox<P>))
    where
        P: Member<Any = Process, Command = Command, Snapshot = Arc<Ledger>>,
    {
        let Self { world, control, cause, sink } = self;
        let Some(Hosted { replica, out }) = world.control_nodes[control.index()].hosted() else { return };
        let mut out = out.take().unwrap_or_default();
        out.keep_notes(sink.on);
        handler(replica, &mut out);
        world.finish_step(control, out, cause, sink);
    }
}

impl ControlNode {
    /// Its replica, while it is up.
    #[inline]
    fn hosted<P: Member<Any = Process>>(&mut self) -> Option<&mut Hosted<P>> {
        P::hosted(self.replica.as_mut()?.process.as_mut()?)
    }
}

impl World {
    /// A replica handles the message of a peer.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn step_on_message(
        &mut self,
        [from, control]: [ReplicaId; 2],
        message: Message,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        Process::host_message(Step { world: self, control, cause, sink }, from, message);
    }

    /// A replica handles a timer that has fired.
    pub(super) fn step_on_timer(&mut self, control: ReplicaId, timer: AnyTimer, sink: &mut AnySink<'_>) {
        Process::host_timer(Step { world: self, control, cause: None, sink }, timer);
    }

    /// A replica handles a request.
    pub(in crate::world) fn step_on_request(
        &mut self,
        control: ReplicaId,
        request: Request<Command, Arc<Ledger>>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(params) = self.replicated_plane.as_ref().map(|plane| plane.params) else { return };
        Process::host_request(Step { world: self, control, cause, sink }, &params, request);
    }

    /// Performs the effects that a handler has left, and checks the invariants.
    #[inline(never)]
    fn finish_step<P: Member + LedgerProtocol>(
        &mut self,
        control: ReplicaId,
        mut out: Box<Outbox<P>>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        self.perform(control, &mut out, cause, sink);
        let Some((plane, hosted)) = self.replicated_plane.as_mut().zip(self.control_nodes[control.index()].hosted())
        else {
            return;
        };
        hosted.out = Some(out);
        let replica = &hosted.replica;
        if let Some(probe) = &mut plane.probe {
            probe.on_role(control, replica.status(), self.now);
        }
        let has_recovered = plane.recovering.contains(control) && !replica.is_recovering();
        if let Err(violation) = plane.checker.check_replica(control, replica) {
            self.report_violation(violation, cause, sink);
        }
        if has_recovered {
            self.update_availability();
        }
    }

    /// Empties an outbox: notes and timers at once; the rest now, or once what was written before it is durable.
    #[inline]
    pub(super) fn perform<P: LedgerProtocol>(
        &mut self,
        control: ReplicaId,
        out: &mut Outbox<P>,
        mut cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let mut writes = false;
        let mut responds = false;
        let mut has_rest = false;
        for effect in out.effects() {
            match *effect {
                Effect::Note(note) if !note.is_news() => {}
                Effect::Note(note) => {
                    let noted = self.emit_note(sink, Site::Control(control), cause, &P::any_note(note));
                    if note.leads_on() {
                        cause = Some(noted);
                    }
                }
                Effect::SetTimer { timer, min, max } => self.set_timer::<P>(control, timer, min, max),
                Effect::CancelTimer(timer) => self.cancel_timer(control, P::any_timer(timer)),
                Effect::Persist(_) => {
                    writes = true;
                    has_rest = true;
                }
                Effect::Respond(_) => {
                    responds = true;
                    has_rest = true;
                }
                _ => has_rest = true,
            }
        }
        self.check_leadership(control, cause, sink);
        let Some(replica) = self.control_nodes[control.index()].replica.as_ref().filter(|_| has_rest) else {
            return out.clear();
        };
        if writes && let Some(probe) = self.replicated_plane.as_mut().and_then(|plane| plane.probe.as_mut()) {
            probe.costs.disk_writes += 1;
        }
        let is_queued = !replica.held_effects.is_empty() && !out.effects().iter().all(is_transfer_refusal);
        if is_queued || writes && (!replica.disk.sync_time.is_zero() || replica.disk.full) {
            let mut held = HeldEffects { due: self.now, effects: Outbox::without_notes(), cause };
            P::forward_effects(out, &mut held.effects);
            self.send_early_messages(control, &mut held, sink);
            return self.hold_for_disk(control, held);
        }
        if responds {
            self.respond(control, out, cause, sink);
        }
        self.execute_effects(control, out, cause, sink);
    }

    /// Sends the messages that need not wait for the disk, such as a leader's new entries.
    #[inline(never)]
    fn send_early_messages(&mut self, control: ReplicaId, held: &mut HeldEffects, sink: &mut AnySink<'_>) {
        let Some((plane, replica)) =
            self.replicated_plane.as_ref().zip(self.control_nodes[control.index()].replica.as_ref())
        else {
            return;
        };
        // A node whose disk has stalled falls silent, so that the others replace it.
        if replica.disk.full || replica.disk.sync_time >= plane.params.patience()[0] {
            return;
        }
        for (to, message) in held.effects.take_early_messages(&replica.disk.storage, replica.applied) {
            self.send_packet(control, to, PacketContent::Protocol(message), held.cause, sink);
        }
    }

    /// One write comes after the other, and what comes after a write waits for it.
    #[inline(never)]
    fn hold_for_disk(&mut self, control: ReplicaId, mut held: HeldEffects) {
        let Some(replica) = &self.control_nodes[control.index()].replica else { return };
        held.due = replica.held_effects.back().map_or(held.due, |last| last.due);
        if held.writes() > 0 {
            held.due = self.durable_at(held.due, replica.held_effects.len(), replica.disk.sync_time);
        }
        let due = held.due.max(self.now);
        let is_first_blocked = replica.disk.full && replica.held_effects.is_empty();
        self.update_replica(control, |replica| replica.held_effects.push_back(held));
        if is_first_blocked {
            self.update_availability();
        }
        self.event_queue.push(due, Rank::Timer, Timer::Synced(control));
    }

    /// A disk has made something durable.
    #[inline(never)]
    pub(in crate::world) fn on_synced(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let is_ready = |world: &Self| {
            world.control_nodes[control.index()].replica.as_ref().is_some_and(|replica| replica.is_ready())
        };
        let was_ready = is_ready(self);
        while let Some(replica) = &mut self.control_nodes[control.index()].replica {
            let writes = !replica.paused && !replica.disk.full;
            let Some(mut held) = replica.held_effects.pop_front_if(|held| writes && held.due <= self.now) else {
                break;
            };
            self.respond(control, &held.effects, held.cause, sink);
            self.execute_effects(control, &mut held.effects, held.cause, sink);
        }
        if !was_ready && is_ready(self) {
            self.on_disk_ready(control, sink);
        }
    }

    /// Responses come before [`World::execute_effects`]: where proposals stand is known before what stands there is applied.
    fn respond<P: Protocol>(
        &mut self,
        control: ReplicaId,
        out: &Outbox<P>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        for effect in out.effects() {
            if let Effect::Respond(response) = effect {
                self.on_response(control, response, cause, sink);
            }
        }
    }

    /// Empties an outbox. Passes over notes, timers and responses, which are done before.
    #[inline]
    fn execute_effects<P: LedgerProtocol>(
        &mut self,
        control: ReplicaId,
        out: &mut Outbox<P>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let mut snapshot = None;
        let mut effects = out.drain();
        for effect in &mut effects {
            match effect {
                Effect::Persist(write) => {
                    if let Some(replica) = &mut self.control_nodes[control.index()].replica {
                        replica.disk.write(P::any_write(write));
                    }
                }
                Effect::Send { to, message } => {
                    self.send_packet(control, to, PacketContent::Protocol(P::any_message(message)), cause, sink);
                }
                Effect::Apply { first, entries } => self.apply_entries(control, first, &entries, cause, sink),
                Effect::Lead { term } => self.start_serving(control, term, cause, sink),
                Effect::Restore { index, state } => self.control_nodes[control.index()].restore(index, &state),
                Effect::TakeSnapshot { index } => {
                    snapshot = self.control_nodes[control.index()].snapshot_request(index).or(snapshot);
                }
                Effect::Respond(_) | Effect::Note(_) | Effect::SetTimer { .. } | Effect::CancelTimer(_) => {}
            }
        }
        // Nothing is left to drop or to move, and finding that out costs as much as an effect.
        std::mem::forget(effects);
        if let Some(request) = snapshot {
            self.step_on_request(control, request, cause, sink);
        }
    }

    /// Sets a timer, in place of a pending one of its name.
    #[inline(never)]
    pub(super) fn set_timer<P: LedgerProtocol>(
        &mut self,
        control: ReplicaId,
        timer: P::Timer,
        min: Duration,
        max: Duration,
    ) {
        let timer = P::any_timer(timer);
        let Some(replica) = self.control_nodes[control.index()].replica.as_deref_mut() else { return };
        let span = max.0.saturating_sub(min.0) + 1;
        let drawn = match self.network.common_seed {
            Some(seed) if timer.alarm() == Alarm::Election => {
                // Protocols restart their timers at different rates, so a common draw changes only when the timer has run
                // out or a leader was elected. The losers of an election would otherwise keep their longer timeouts.
                let is_nominated = self.replicated_plane.as_ref().is_some_and(|plane| plane.is_first_leader_nominated);
                let elections = self.counts.leaderships.saturating_sub(is_nominated.into());
                Rng::at(seed, [u64::MAX - u64::from(control.0), elections << 32 | replica.election_timeouts])
                    .below(span)
            }
            _ => replica.rng.below(span),
        };
        let after = Self::scale_by_clock(Duration(min.0 + drawn), replica.clock_rate);
        let due = self.now + after;
        let timers = &mut replica.timers;
        let place =
            timers.iter().position(|set| set.as_ref().is_none_or(|set| set.timer == timer)).unwrap_or_else(|| {
                timers.push(None);
                timers.len() - 1
            });
        let item = Timer::Replica { control, index: place as u16 };
        if let Some(set) = &mut timers[place] {
            set.set_at = self.now;
            set.due = due;
            set.overdue = false;
            set.id = self.event_queue.reset(set.id, due, Rank::Timer, item);
            return;
        }
        self.event_queue.cancel(take_timer(&mut timers[place..], timer));
        let id = self.event_queue.set(due, Rank::Timer, item);
        timers[place] = Some(ArmedTimer { timer, id, set_at: self.now, due, overdue: false });
    }

    fn cancel_timer(&mut self, control: ReplicaId, timer: AnyTimer) {
        if let Some(replica) = &mut self.control_nodes[control.index()].replica {
            self.event_queue.cancel(take_timer(&mut replica.timers, timer));
        }
    }
}

/// Returns whether an effect belongs to the refusal of drafts during a transfer of leadership.
///
/// Such a refusal depends on no write. It must not wait for the disk, because the drafts are retried only if it comes at once.
fn is_transfer_refusal<P: Protocol>(effect: &Effect<P>) -> bool {
    matches!(effect, Effect::Note(_) | Effect::Respond(Response::Refused { reason: Refusal::Transferring, .. }))
}

/// Forgets the timer of this name, and returns its entry in the event queue.
fn take_timer(timers: &mut [Option<ArmedTimer>], timer: AnyTimer) -> TimerId {
    timers.iter_mut().find_map(|set| set.take_if(|set| set.timer == timer)).map_or(TimerId::NONE, |set| set.id)
}
