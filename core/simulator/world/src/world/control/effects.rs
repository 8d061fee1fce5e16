//! Effects: calls a replica's handlers, and performs what they request.
//!
//! Effects are performed in order. Committed entries change the node's ledger (its copy of the
//! scheduler's replicated state). The first time that any node applies an entry, the world updates
//! its metrics and trace, and the serving leader performs the command's side effects.
//!
//! Nothing here calls the protocol while effects are being performed. Commands that result from
//! applied entries are queued as drafts until all events of this instant have happened, and then
//! enter the log as one batch.
//!
//! The generic functions are compiled once per protocol. They are not inlined, because a run needs
//! only those of its own protocol.

use crate::ledger::{Command, Ledger};
use crate::world::control::host::{Message, Process};
use crate::world::control::node::{ControlNode, HeldEffects, term_led};
use crate::world::control::plane::ControlPlane;
use crate::world::network::datagram::PacketContent;
use crate::world::network::link::Network;
use crate::world::network::transport::Transport;
use crate::world::statistics::Counts;
use crate::world::timeline::Timeline;
use crate::world::{Timer, World};
use std::sync::Arc;
use switchyard_base::event_queue::EventRank;
use switchyard_base::ids::{ReplicaId, Seq};
use switchyard_consensus::{
    Effect, EffectKinds, Host, Hosted, Index, IntoAny, Member, Outbox, Protocol,
    ProtocolParams as _, Reason as _, Refusal, Request, Response, Term,
};
use switchyard_trace::trace::{AnySink, Site};

/// A consensus protocol whose state machine is the ledger. `Process` is the enum over the replicas
/// of all protocols, `IntoAny` converts a protocol's effects to that enum's, and a `Member` is one
/// of its variants.
pub(in crate::world) trait LedgerProtocol:
    IntoAny<Any = Process, Command = Command, Snapshot = Arc<Ledger>>
{
}

impl<P: IntoAny<Any = Process, Command = Command, Snapshot = Arc<Ledger>>> LedgerProtocol for P {}

/// One step of the replica of a control node.
struct Step<'a, 'b> {
    world: &'a mut World,
    /// The control node whose replica takes the step.
    control: ReplicaId,
    /// The trace event that caused the step.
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
        let node = &mut world.control_plane.nodes[control.index()];
        let Some(Hosted { replica, out }) = node.hosted() else { return };

        let mut out = out.take().unwrap_or_default();
        // A note is the reason for a decision, which only the trace needs.
        out.keep_notes(sink.is_enabled);
        handler(replica, &mut out);

        let led_term = term_led(replica.status());
        world.finish_step(control, out, led_term, cause, sink);
    }
}

impl ControlNode {
    /// Returns the node's protocol instance with its reusable outbox, if the node is up.
    #[inline]
    fn hosted<P: Member<Any = Process>>(&mut self) -> Option<&mut Hosted<P>> {
        P::hosted(self.replica.as_mut()?.process.as_mut()?)
    }
}

impl World {
    /// Lets the replica of `control` handle a message from its peer `from`.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn step_on_message(
        &mut self,
        from: ReplicaId,
        control: ReplicaId,
        message: Message,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        Process::host_message(Step { world: self, control, cause, sink }, from, message);
    }

    /// Lets the replica of `control` handle the timer in `slot`, which has fired.
    pub(super) fn step_on_timer(&mut self, control: ReplicaId, slot: u16, sink: &mut AnySink<'_>) {
        let Some(timer) = self.control_plane.take_fired_timer(control, slot) else { return };
        Process::host_timer(Step { world: self, control, cause: None, sink }, timer);
    }

    /// Lets the replica of `control` handle a request.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(in crate::world) fn step_on_request(
        &mut self,
        control: ReplicaId,
        request: Request<Command, Arc<Ledger>>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(params) = self.control_plane.replicated.as_ref().map(|plane| plane.params) else {
            return;
        };
        Process::host_request(Step { world: self, control, cause, sink }, &params, request);
    }

    /// Performs the effects that a handler has left, and checks the invariants.
    #[cfg_attr(inline_request_paths, inline(always))]
    fn finish_step<P: Member + LedgerProtocol>(
        &mut self,
        control: ReplicaId,
        mut out: Box<Outbox<P>>,
        led_term: Option<Term>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        self.process_outbox(control, &mut out, led_term, cause, sink);

        let Some(hosted) = self.control_plane.nodes[control.index()].hosted() else { return };
        let Some(plane) = &mut self.control_plane.replicated else { return };
        hosted.out = Some(out);
        let replica = &hosted.replica;

        // The probe is a client that measures the control plane.
        if let Some(probe) = &mut plane.probe {
            probe.on_role(control, replica.status(), self.timeline.now);
        }

        // The set is nearly always empty, which is quicker to test than a member.
        let has_recovered = !plane.recovering.is_empty()
            && plane.recovering.contains(control)
            && !replica.is_recovering();
        if let Err(violation) = plane.checker.check_replica(control, replica) {
            self.stats.report_violation(violation, cause, &mut self.timeline, sink);
        }
        if has_recovered {
            self.control_plane.update_availability(
                &self.network,
                &mut self.stats.counts,
                self.timeline.now,
            );
        }
    }

    /// Performs the effects in `out` and empties it. Trace notes and timers take effect at once.
    /// The others wait until all earlier writes are durable, except for messages and refusals that
    /// need not wait for the disk. `led_term` is the term that the replica now leads, if any.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(super) fn process_outbox<P: LedgerProtocol>(
        &mut self,
        control: ReplicaId,
        out: &mut Outbox<P>,
        led_term: Option<Term>,
        mut cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if out.kinds().has_immediate {
            cause = self.perform_immediate_effects(control, out, cause, sink);
        }

        let mut node = &mut self.control_plane.nodes[control.index()];
        if node.must_step_down(control, led_term) {
            self.step_down(control, cause, sink);
            node = &mut self.control_plane.nodes[control.index()];
        }
        let EffectKinds { has_deferrable, has_writes, has_responses, .. } = out.kinds();
        if !has_deferrable {
            // Notes and timers own nothing, so there is nothing to drop.
            return std::mem::forget(out.drain());
        }
        let Some(replica) = &node.replica else { return out.clear() };

        if has_writes
            && let Some(probe) =
                self.control_plane.replicated.as_mut().and_then(|plane| plane.probe.as_mut())
        {
            probe.costs.disk_writes += 1;
        }

        let is_queued =
            !replica.held_effects.is_empty() && !out.effects().iter().all(is_transfer_refusal);
        if is_queued || has_writes && (!replica.disk.sync_time.is_zero() || replica.disk.full) {
            return self.hold_effects(control, out, cause, sink);
        }

        if has_responses {
            self.handle_responses(control, out, cause, sink);
        }
        self.execute_effects(control, out, cause, sink);
    }

    /// Emits the notes in `out`, and sets and cancels its timers. Returns the trace event that
    /// causes the other effects.
    #[cfg_attr(inline_request_paths, inline(always))]
    fn perform_immediate_effects<P: LedgerProtocol>(
        &mut self,
        control: ReplicaId,
        out: &Outbox<P>,
        mut cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        let common_timeouts = self.common_timeouts();
        let node = &mut self.control_plane.nodes[control.index()];
        let Some(replica) = node.replica.as_deref_mut() else { return cause };

        for effect in out.effects() {
            match *effect {
                // Skip a note that adds nothing to the messages around it.
                Effect::Note(ref note) if !note.is_news() => {}
                Effect::Note(ref note) => {
                    let event = self.timeline.emit_note(
                        sink,
                        Site::Control(control),
                        cause,
                        &P::any_note(*note),
                    );
                    let causes_later_effects = note.leads_on();
                    if causes_later_effects {
                        cause = Some(event);
                    }
                }
                Effect::SetTimer { timer, min, max } => replica.set_timer(
                    control,
                    P::any_timer(timer),
                    [min, max],
                    common_timeouts,
                    &mut self.timeline,
                ),
                Effect::CancelTimer(timer) => {
                    replica.cancel_timer(P::any_timer(timer), &mut self.timeline)
                }
                _ => {}
            }
        }
        cause
    }

    /// Stops a node that serves. It is out of line, so that other steps borrow no `ReplicaHost`.
    #[cold]
    #[inline(never)]
    fn step_down(&mut self, control: ReplicaId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        self.replica_host().step_down(control, cause, sink);
    }

    /// Moves the effects in `out` behind the writes that they must wait for.
    #[inline(never)]
    fn hold_effects<P: LedgerProtocol>(
        &mut self,
        control: ReplicaId,
        out: &mut Outbox<P>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let mut held =
            HeldEffects { due: self.timeline.now, effects: Outbox::without_notes(), cause };
        P::forward_effects(out, &mut held.effects);
        self.transport().send_early_messages(control, &mut held, sink);
        self.control_plane.hold_for_disk(
            control,
            held,
            &self.network,
            &mut self.stats.counts,
            &mut self.timeline,
        );
    }

    /// Handles the responses in `out`. Must run before [`World::execute_effects`], so that a
    /// proposal's log position is known before its entry is applied.
    #[cfg_attr(inline_request_paths, inline(always))]
    fn handle_responses<P: Protocol>(
        &mut self,
        control: ReplicaId,
        out: &Outbox<P>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        for effect in out.effects() {
            match *effect {
                Effect::Respond(Response::Proposed { id, term, index }) => {
                    self.control_plane.on_proposed(control, id, (index, term))
                }
                Effect::Respond(ref response) => self.on_response(control, response, cause, sink),
                _ => {}
            }
        }
    }

    #[inline(never)]
    fn on_response(
        &mut self,
        control: ReplicaId,
        response: &Response,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        self.replica_host().on_response(control, response, cause, sink);
    }

    /// Performs the held effects whose writes have become durable.
    #[inline(never)]
    pub(in crate::world) fn on_disk_synced(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let is_ready = |world: &Self| {
            world.control_plane.nodes[control.index()]
                .replica
                .as_ref()
                .is_some_and(|replica| replica.is_ready())
        };
        let was_ready = is_ready(self);
        while let Some(replica) = &mut self.control_plane.nodes[control.index()].replica {
            let can_write = !replica.paused && !replica.disk.full;
            let Some(mut held) = replica
                .held_effects
                .pop_front_if(|held| can_write && held.due <= self.timeline.now)
            else {
                break;
            };
            self.handle_responses(control, &held.effects, held.cause, sink);
            self.execute_effects(control, &mut held.effects, held.cause, sink);
        }
        if !was_ready && is_ready(self) {
            self.on_disk_ready(control, sink);
        }
    }

    /// Drains `out` and performs its effects, except notes, timers and responses, which were
    /// handled earlier.
    #[cfg_attr(inline_request_paths, inline(always))]
    fn execute_effects<P: LedgerProtocol>(
        &mut self,
        control: ReplicaId,
        out: &mut Outbox<P>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let mut snapshot = None;
        // Effects are large, so only those that own something are moved out.
        for effect in out.effects_mut() {
            match *effect {
                Effect::Persist(_) => self.persist(control, effect),
                Effect::Send { to, .. } => self.send_message([control, to], effect, cause, sink),
                Effect::Apply { first, ref mut entries } => {
                    self.apply_entries(control, first, &std::mem::take(entries), cause, sink)
                }
                Effect::Lead { term } => self.start_serving(control, term, cause, sink),
                Effect::Restore { .. } => {
                    if let Effect::Restore { index, state } = take_effect(effect) {
                        self.control_plane.restore_ledger(control, index, &state);
                    }
                }
                Effect::TakeSnapshot { index } => {
                    let node = &mut self.control_plane.nodes[control.index()];
                    snapshot = node.snapshot_request(index).or(snapshot);
                }
                Effect::Respond(_)
                | Effect::Note(_)
                | Effect::SetTimer { .. }
                | Effect::CancelTimer(_) => {}
            }
        }

        // What is left owns nothing, so the outbox is emptied without a pass to drop it.
        std::mem::forget(out.drain());

        if let Some(request) = snapshot {
            self.step_on_request(control, request, cause, sink);
        }
    }

    /// Performs an [`Effect::Send`], and takes its message.
    fn send_message<P: LedgerProtocol>(
        &mut self,
        route: [ReplicaId; 2],
        effect: &mut Effect<P>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        self.send_protocol_packet(
            route,
            #[inline(always)]
            || take_message(effect),
            cause,
            sink,
        );
    }

    /// Performs an [`Effect::Persist`], and takes its write.
    #[cfg_attr(inline_hot_paths, inline(always))]
    fn persist<P: LedgerProtocol>(&mut self, control: ReplicaId, effect: &mut Effect<P>) {
        let replica = self.control_plane.nodes[control.index()].replica.as_mut();
        let replica = replica.expect("only a replica has effects");
        // Wrapping the write in the enum of all protocols would copy it three times.
        match replica.disk.sound_storage().and_then(P::storage_in) {
            Some(storage) => {
                if let Effect::Persist(write) = effect
                    && P::write_in_place(storage, write)
                {
                    return;
                }
                P::write(storage, take_write(effect))
            }
            None => replica.disk.write(P::any_write(take_write(effect))),
        }
    }
}

impl Transport<'_> {
    /// Sends the messages that need not wait for the disk, such as a leader's new entries.
    #[inline(never)]
    fn send_early_messages(
        &mut self,
        control: ReplicaId,
        held: &mut HeldEffects,
        sink: &mut AnySink<'_>,
    ) {
        let Some((plane, replica)) = self
            .control_plane
            .replicated
            .as_ref()
            .zip(self.control_plane.nodes[control.index()].replica.as_ref())
        else {
            return;
        };
        // A node whose disk has stalled falls silent, so that the others replace it.
        let [min_election_timeout, _] = plane.params.patience();
        if replica.disk.full || replica.disk.sync_time >= min_election_timeout {
            return;
        }
        for (to, message) in
            held.effects.take_early_messages(&replica.disk.storage, replica.applied)
        {
            self.send_packet(control, to, PacketContent::Protocol(message), held.cause, sink);
        }
    }
}

impl ControlPlane {
    /// Queues effects until the disk has synced. Writes are sequential, and every later effect
    /// waits for them.
    #[inline(never)]
    fn hold_for_disk(
        &mut self,
        control: ReplicaId,
        mut held: HeldEffects,
        network: &Network,
        counts: &mut Counts,
        timeline: &mut Timeline,
    ) {
        let Some(replica) = &self.nodes[control.index()].replica else { return };
        held.due = replica.held_effects.back().map_or(held.due, |last| last.due);
        if held.write_count() > 0 {
            held.due = self.durable_at(
                held.due,
                replica.held_effects.len(),
                replica.disk.sync_time,
                timeline.now,
            );
        }
        let due = held.due.max(timeline.now);
        let is_first_blocked = replica.disk.full && replica.held_effects.is_empty();
        self.update_replica(control, |replica| replica.held_effects.push_back(held));
        if is_first_blocked {
            self.update_availability(network, counts, timeline.now);
        }
        timeline.event_queue.push(due, EventRank::Timer, Timer::Synced(control));
    }
}

/// Returns whether an effect belongs to the refusal of drafts during a transfer of leadership.
///
/// Such a refusal depends on no write. It must not wait for the disk, because the drafts are
/// retried only if it comes at once.
fn is_transfer_refusal<P: Protocol>(effect: &Effect<P>) -> bool {
    matches!(
        effect,
        Effect::Note(_) | Effect::Respond(Response::Refused { reason: Refusal::Transferring, .. })
    )
}

/// Moves the message out of `effect`, which must be an [`Effect::Send`].
#[cfg_attr(inline_hot_paths, inline(always))]
fn take_message<P: LedgerProtocol>(effect: &mut Effect<P>) -> PacketContent {
    if let Effect::Send { message, .. } = effect
        && let Some(placeholder) = P::placeholder_message()
    {
        return PacketContent::Protocol(P::any_message(std::mem::replace(message, placeholder)));
    }
    match take_effect(effect) {
        Effect::Send { message, .. } => PacketContent::Protocol(P::any_message(message)),
        other => unexpected(other),
    }
}

/// Moves the write out of `effect`, which must be an [`Effect::Persist`].
#[cfg_attr(inline_hot_paths, inline(always))]
fn take_write<P: Protocol>(effect: &mut Effect<P>) -> P::Write {
    match take_effect(effect) {
        Effect::Persist(write) => write,
        other => unexpected(other),
    }
}

/// Panics without dropping `effect`. A destructor would force every effect onto the stack.
#[inline(always)]
fn unexpected<P: Protocol>(effect: Effect<P>) -> ! {
    std::mem::forget(effect);
    unreachable!("the caller has matched the effect")
}

/// Moves `effect` out of its outbox, and leaves one that owns nothing in its place.
#[inline]
fn take_effect<P: Protocol>(effect: &mut Effect<P>) -> Effect<P> {
    std::mem::replace(effect, Effect::TakeSnapshot { index: Index::ZERO })
}
