//! Log replication and application: commands enter the log of a leader in batches, and every
//! replica applies what is committed to its ledger (the scheduler's replicated state).
//!
//! The reason for proposing a command is not part of the log. It is stored separately by index and
//! term, so that the event for the applied command has its reason and cause, whichever node is the
//! leader by then.

use crate::ledger::{Command, Ledger, Outcome};
use crate::world::clients::source::Tasks;
use crate::world::control::host::ReplicaHost;
use crate::world::control::node::{Draft, ProposalReason, Replica};
use crate::world::control::plane::ControlPlane;
use crate::world::control::propose::ProposalContext;
use crate::world::decisions::Decisions;
use crate::world::faults::inject::FIRST_READ_ID;
use crate::world::{Timer, World};
use std::sync::Arc;
use switchyard_base::clock::Duration;
use switchyard_base::event_queue::EventRank;
use switchyard_base::ids::{ReplicaId, Seq, TaskId};
use switchyard_consensus::{
    Entries, Entry, Index, Payload, Proposal, Request, RequestId, Response, Stamp, Term,
};
use switchyard_trace::trace::{AnySink, DecisionReason, EventKind, Rule, Site};

/// The delay before drafts (commands queued for proposal) that the protocol refused are proposed
/// again.
const REFUSED_RETRY: Duration = Duration::from_millis(20);

/// The maximum number of boxes that are kept for later proposals. Further ones are freed.
const SPARE_REASONS_MAX: usize = 64;

/// The circumstances in which a node applies a committed command.
struct Commit {
    control: ReplicaId,
    index: Index,
    term: Term,
    stamp: Stamp,
    cause: Option<Seq>,
}

impl Replica {
    /// Returns the request that proposes all drafts not yet passed to the protocol, and the cause
    /// of the first one.
    fn proposals(&self) -> (Request<Command, Arc<Ledger>>, Option<Seq>) {
        // The stamp is the client's session and sequence number, by which repeats are detected.
        let proposal = |(id, draft): (_, &Draft)| Proposal {
            id,
            stamp: draft.reason.context.stamp,
            command: draft.command,
        };

        let mut drafts = self.drafts.iter_from(RequestId(self.next_unproposed));
        let first = drafts.next();
        let request = match first.filter(|(id, _)| id.0 + 1 == self.next_draft) {
            Some(only) => Request::Propose(proposal(only)),
            None => Request::ProposeAll(first.into_iter().chain(drafts).map(proposal).collect()),
        };
        (request, first.and_then(|(_, draft)| draft.reason.context.cause))
    }
}

impl World {
    #[inline(never)]
    pub(in crate::world) fn apply_entries(
        &mut self,
        control: ReplicaId,
        first: Index,
        entries: &Entries<Command>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let entries = &entries[..];
        self.control_plane.prepare_latest_ledger(control, first, entries.len());

        let replayed = if self.setup.has_calls {
            0
        } else {
            self.control_plane.replay_entries(control, first, entries)
        };

        for (offset, entry) in entries[replayed..].iter().enumerate() {
            let index = first.plus(replayed + offset);
            let node = &mut self.control_plane.nodes[control.index()];
            if let Some(replica) = &mut node.replica {
                replica.applied = index;
            }

            let is_superseded = node.ledger.observe_term(entry.term);
            match entry.payload {
                Payload::Command { ref command, .. } if is_superseded && command.is_decision() => {
                    self.control_plane.skip_entry(index)
                }
                Payload::Command { ref command, stamp } => {
                    let commit = Commit { control, index, term: entry.term, stamp, cause };
                    self.apply_command(&commit, command, sink);
                }
                Payload::Noop => self.control_plane.skip_entry(index),
                Payload::Membership(_) => {
                    self.control_plane.skip_entry(index);
                    self.control_plane.update_availability(
                        &self.network,
                        &mut self.stats.counts,
                        self.timeline.now,
                    );
                }
            }
        }
    }

    /// Applies `command` to a node's ledger.
    fn apply_command(&mut self, commit: &Commit, command: &Command, sink: &mut AnySink<'_>) {
        let Commit { control, index, stamp, .. } = *commit;
        let node = &mut self.control_plane.nodes[control.index()];
        let outcome = node.ledger.apply_logged(stamp, index, command);

        let is_serving = node.serving;
        if let Command::Submit { task, .. } = *command
            && self.setup.has_calls
        {
            self.control_plane.forget_calls(control, index, task, &self.tasks);
        }
        if is_serving || self.control_plane.is_first_apply(index) {
            self.on_applied(commit, command, outcome, sink);
        }
    }

    /// Acts on a command that a node has applied, if the node is the first to apply it or is the
    /// serving leader.
    #[cfg_attr(inline_hot_paths, inline(always))]
    fn on_applied(
        &mut self,
        commit: &Commit,
        command: &Command,
        outcome: Outcome,
        sink: &mut AnySink<'_>,
    ) {
        let Commit { control, index, term, stamp, mut cause } = *commit;
        let serving = self.control_plane.nodes[control.index()].serving;
        let mut reason = self.control_plane.record_first_apply(index, term);
        if let Some(reason) = &mut reason {
            let mut outcome = outcome;
            if let Some(plane) = &mut self.control_plane.replicated {
                // The probe is a client that writes periodically to measure the protocol's costs.
                if let Some(probe) = &mut plane.probe {
                    probe.costs.commands += 1;
                }
                let nodes = &self.control_plane.nodes;
                outcome = plane.latest_ledger.record(nodes, (index, stamp), command, outcome);
            }

            // The context is completed in its box, because a local copy would be taken apart.
            cause = reason.context.cause.or(cause);
            reason.context.cause = cause;
            reason.context.stamp = stamp;
            if sink.is_enabled {
                let inherited = DecisionReason { rule: Rule::Inherited, among: 0 };
                reason.context.decision_reason.get_or_insert(inherited);
                self.timeline.decisions.restore_candidates(&mut reason.candidates);
                if reason.decision.is_some() || self.timeline.decisions.placement.is_some() {
                    self.timeline.decisions.placement = reason.decision.take();
                }
            }
            cause = self.report_command(control, command, outcome, reason.context, sink).or(cause);
        }

        if serving {
            if let Command::Write { .. } = command {
                self.control_plane.record_write_answered((index, term));
            }
            let context = reason.as_ref().map(|reason| reason.context).unwrap_or_default();
            self.act_on_command(control, command, outcome, context, cause, sink);
            if let (Command::Assign { task, node }, Outcome::Ignored) = (*command, outcome) {
                self.undo_assignment(control, task, node, cause, sink);
            }

            match outcome {
                Outcome::Expired => self.send_session_expired(control, stamp.session, cause, sink),
                Outcome::Busy => {}
                _ => self.acknowledge(control, command, cause, sink),
            }
        }
        if let Some(reason) = reason {
            self.control_plane.recycle_reason(reason);
        }
    }

    /// Puts the drafts of a serving node into its log, as one batch.
    #[inline(never)]
    pub(in crate::world) fn propose_drafts(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let Some(replica) = &self.control_plane.nodes[control.index()].replica else { return };
        if !replica.is_ready() || replica.next_unproposed == replica.next_draft {
            return;
        }
        let (request, cause) = replica.proposals();
        let Some(replica) = &mut self.control_plane.nodes[control.index()].replica else { return };
        replica.next_unproposed = replica.next_draft;
        self.step_on_request(control, request, cause, sink);
        // Drafts that were refused, as during a leadership transfer, are proposed again later.
        let Some(replica) = &mut self.control_plane.nodes[control.index()].replica else { return };
        if replica.next_unproposed < replica.next_draft {
            self.timeline.event_queue.push(
                self.timeline.now + REFUSED_RETRY,
                EventRank::Timer,
                Timer::RetryProposals(control),
            );
        }
    }
}

impl ReplicaHost<'_> {
    /// Handles any response but [`Response::Proposed`].
    pub fn on_response(
        &mut self,
        control: ReplicaId,
        response: &Response,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let request_id = match *response {
            Response::ReadAt { id, .. }
            | Response::NotLeader { id, .. }
            | Response::Refused { id, .. } => id.0,
            _ => 0,
        };
        if let Some(read_id) = request_id.checked_sub(FIRST_READ_ID) {
            return self.on_read(control, read_id as usize, response, cause, sink);
        }

        let Some(replica) = &mut self.control_plane.nodes[control.index()].replica else { return };
        if let Response::Refused { id, .. } = *response
            && replica.drafts.get(id).is_some()
        {
            replica.next_unproposed = replica.next_unproposed.min(id.0);
        }
    }

    /// Reports that a read was answered or refused, and counts it if it was stale.
    fn on_read(
        &mut self,
        control: ReplicaId,
        read_id: usize,
        response: &Response,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let applied_before_read = self
            .control_plane
            .replicated
            .as_ref()
            .and_then(|plane| plane.read_indices.get(read_id))
            .map_or(0, |index| index.0);

        let kind = match *response {
            Response::ReadAt { index, .. } => {
                // The client sees the replica's applied state, which may be newer than the read
                // requires.
                let applied = self.control_plane.nodes[control.index()]
                    .replica
                    .as_ref()
                    .map_or(index, |replica| replica.applied);
                let index = applied.max(index).0;
                self.stats.counts.stale_reads += u64::from(index < applied_before_read);
                EventKind::ReadAnswered { index, recorded: applied_before_read }
            }
            Response::NotLeader { leader, .. } => EventKind::ReadRefused { leader },
            _ => EventKind::ReadRefused { leader: None },
        };
        self.timeline.emit(sink, Site::Control(control), cause, kind);
    }
}

impl ControlPlane {
    /// Applies the leading `entries` that concern only the ledger of `control`, because another
    /// node has applied them first and this one does not serve. Returns their number.
    #[inline]
    fn replay_entries(
        &mut self,
        control: ReplicaId,
        first: Index,
        entries: &[Entry<Command>],
    ) -> usize {
        let node = &mut self.nodes[control.index()];
        let (Some(plane), Some(replica), false) =
            (&self.replicated, &mut node.replica, node.serving)
        else {
            return 0;
        };
        if first.plus(entries.len()) > plane.last_applied.next() {
            return 0;
        }

        let mut index = first;
        for entry in entries {
            let Payload::Command { ref command, stamp } = entry.payload else { break };
            if node.ledger.observe_term(entry.term) {
                break;
            }
            node.ledger.apply_logged(stamp, index, command);
            replica.applied = index;
            index = index.next();
        }
        index.since(first) as usize
    }

    /// Returns whether no node has applied the entry at `index` before.
    #[inline]
    fn is_first_apply(&self, index: Index) -> bool {
        self.replicated.as_ref().is_some_and(|plane| index > plane.last_applied)
    }

    /// Lets a node that has applied the submission of `task` at `index` forget old calls.
    #[inline(never)]
    fn forget_calls(&mut self, control: ReplicaId, index: Index, task: TaskId, tasks: &Tasks) {
        let is_first_apply = self.is_first_apply(index);
        let Some(plane) = &mut self.replicated else { return };
        if is_first_apply {
            plane.reorder_window.cover(index, task, plane.latest_ledger.get(&self.nodes), tasks);
        }
        self.nodes[control.index()].ledger.forget_before(plane.reorder_window.start(index, task));
    }

    /// Marks an entry that does not change the ledger as applied.
    fn skip_entry(&mut self, index: Index) {
        if let Some(plane) = &mut self.replicated {
            plane.last_applied = plane.last_applied.max(index);
        }
    }

    /// Marks the entry as applied and returns the reason for its proposal, or returns `None` if a
    /// node has applied it before.
    #[cfg_attr(inline_hot_paths, inline(always))]
    fn record_first_apply(&mut self, index: Index, term: Term) -> Option<Box<ProposalReason>> {
        let plane = self.replicated.as_mut().filter(|plane| index > plane.last_applied)?;
        plane.last_applied = index;
        // Other proposals for this index have lost. Those of later terms are removed with the next
        // entry.
        let reasons = &mut plane.proposal_reasons;
        while let Some((position, reason)) = reasons.pop_first_if(|other| other <= (index, term)) {
            if position == (index, term) {
                return Some(reason);
            }
        }
        Some(Box::default())
    }

    /// Keeps the box of a used `reason` for a later proposal.
    #[inline]
    fn recycle_reason(&mut self, reason: Box<ProposalReason>) {
        if let Some(plane) = &mut self.replicated
            && plane.spare_reasons.len() < SPARE_REASONS_MAX
        {
            plane.spare_reasons.push(reason);
        }
    }

    /// Queues `command` as a draft, which is proposed after all other events of this instant.
    pub fn queue_proposal(
        &mut self,
        control: ReplicaId,
        command: Command,
        context: ProposalContext,
        decisions: &mut Decisions,
    ) {
        let spare = self.replicated.as_mut().and_then(|plane| plane.spare_reasons.pop());
        let mut reason = spare.unwrap_or_default();
        reason.context = context;
        decisions.save_candidates(&mut reason.candidates);
        if reason.decision.is_some() || decisions.placement.is_some() {
            reason.decision = decisions.placement.take();
        }

        let node = &mut self.nodes[control.index()];
        if !node.serving {
            return;
        }

        let Some(replica) = &mut node.replica else { return };
        let id = RequestId(replica.next_draft);
        replica.next_draft += 1;
        replica.drafts.insert_with(id, || Draft { command, reason });
        node.dispatcher.needs_decision = true;
    }

    /// Files the reason for the draft `id` under the `position` that it has got in the log.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub fn on_proposed(&mut self, control: ReplicaId, id: RequestId, position: (Index, Term)) {
        if let Some(plane) = &mut self.replicated
            && let Some(replica) = &mut self.nodes[control.index()].replica
            && let Some(draft) = replica.drafts.remove(id)
        {
            plane.proposal_reasons.insert(position, draft.reason);
        }
    }

    /// Schedules another attempt to propose the refused drafts.
    #[inline(never)]
    pub fn retry_refused_proposals(&mut self, control: ReplicaId) {
        let node = &mut self.nodes[control.index()];
        let is_healthy = node.replica.as_ref().is_some_and(|replica| replica.is_healthy());
        node.dispatcher.needs_decision |= node.serving && is_healthy;
    }
}
