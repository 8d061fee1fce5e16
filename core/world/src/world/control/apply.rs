//! Log replication and application: commands enter the log of a leader in batches, and every replica applies what is
//! committed to its ledger.
//!
//! Why a command was proposed does not enter the log; it waits beside it by index and term, so that the event that tells
//! of the record has its reason and its cause, whichever node led by then.

use crate::ledger::{Command, Ledger, Outcome};
use crate::world::control::node::{Draft, ProposalReason, Replica};
use crate::world::control::propose::ProposalContext;
use crate::world::faults::inject::FIRST_READ_ID;
use crate::world::{Timer, World};
use std::sync::Arc;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{ReplicaId, Seq};
use switchyard_base::pending::Rank;
use switchyard_consensus::{Entries, Index, Payload, Proposal, Request, RequestId, Response, Stamp, Term};
use switchyard_trace::trace::{AnySink, Candidate, DecisionReason, EventKind, Rule, Site};

/// How long drafts wait before they are offered again to a leader that would not take them.
const REFUSED_RETRY: Duration = Duration::from_millis(20);

impl Replica {
    /// The request for the drafts that the protocol has not been given, and the cause of the first.
    fn proposals(&self) -> (Request<Command, Arc<Ledger>>, Option<Seq>) {
        let proposal =
            |(id, draft): (_, &Draft)| Proposal { id, stamp: draft.reason.context.stamp, command: draft.command };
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
        for (place, entry) in entries.iter().enumerate() {
            let index = first.plus(place);
            let node = &mut self.control_nodes[control.index()];
            if let Some(replica) = &mut node.replica {
                replica.applied = index;
            }
            let is_superseded = node.ledger.observe_term(entry.term);
            match entry.payload {
                Payload::Command { ref command, .. } if is_superseded && command.is_decision() => {
                    self.skip_entry(index)
                }
                Payload::Command { ref command, stamp } => {
                    let is_report = matches!(command, Command::Finish { .. } | Command::Return { .. });
                    let outcome = if is_report && node.ledger.knows(command) {
                        Outcome::Ignored
                    } else {
                        node.ledger.record(stamp, index, command)
                    };
                    if node.serving || self.is_first_apply(index) {
                        self.on_applied(control, (index, entry.term, stamp), command, outcome, cause, sink);
                    }
                }
                Payload::Noop => self.skip_entry(index),
                Payload::Membership(_) => {
                    self.skip_entry(index);
                    self.update_availability();
                }
            }
        }
    }

    /// Whether an entry is applied for the first time anywhere.
    #[inline]
    fn is_first_apply(&self, index: Index) -> bool {
        self.replicated_plane.as_ref().is_some_and(|plane| index > plane.last_applied)
    }

    /// Passes over an entry that changes nothing in the ledger.
    fn skip_entry(&mut self, index: Index) {
        if let Some(plane) = &mut self.replicated_plane {
            plane.last_applied = plane.last_applied.max(index);
        }
    }

    /// If an entry is applied for the first time anywhere: why it was proposed.
    #[cfg_attr(inline_hot_paths, inline(always))]
    fn observe(&mut self, index: Index, term: Term) -> Option<ProposalReason> {
        let plane = self.replicated_plane.as_mut().filter(|plane| index > plane.last_applied)?;
        plane.last_applied = index;
        // Other proposals for this place are lost. Those of later terms go with the next entry.
        plane.proposal_reasons.remove_while(|place| place < (index, term));
        Some(
            plane
                .proposal_reasons
                .pop_first_if(|place| place == (index, term))
                .map(|(_, reason)| reason)
                .unwrap_or_default(),
        )
    }

    /// Acts on a command that a node has applied, where it is the first to do so or serves.
    #[inline(never)]
    fn on_applied(
        &mut self,
        control: ReplicaId,
        (index, term, stamp): (Index, Term, Stamp),
        command: &Command,
        outcome: Outcome,
        mut cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let serving = self.control_nodes[control.index()].serving;
        let mut proposal_contexts = ProposalContext::default();
        if let Some(reason) = self.observe(index, term) {
            let mut outcome = outcome;
            if let Some(plane) = &mut self.replicated_plane {
                if let Some(probe) = &mut plane.probe {
                    probe.costs.commands += 1;
                }
                // Where a disk lied, a task may be recorded anew whose first record is lost: it is told once.
                if matches!(command, Command::Submit { .. }) && plane.ledger.knows(command) {
                    outcome = Outcome::Ignored;
                }
                if !plane.ledger.repeats(command) {
                    plane.ledger.record(stamp, index, command);
                }
            }
            cause = reason.context.cause.or(cause);
            proposal_contexts = ProposalContext { cause, stamp, ..reason.context };
            if sink.on {
                proposal_contexts.why =
                    proposal_contexts.why.or(Some(DecisionReason { rule: Rule::Inherited, among: 0 }));
                self.restore_candidates(reason.candidates);
                self.decision = reason.decision;
            }
            cause = self.note_command(control, command, outcome, proposal_contexts, sink).or(cause);
        }
        if serving {
            if let Command::Write { .. } = command {
                self.note_write_answered((index, term));
            }
            self.follow_command(control, command, outcome, proposal_contexts, cause, sink);
            if let (Command::Assign { task, node }, Outcome::Ignored) = (*command, outcome) {
                self.undo_assignment(control, task, node, cause, sink);
            }
            match outcome {
                Outcome::Expired => self.send_expired(control, stamp.session, cause, sink),
                Outcome::Busy => {}
                _ => self.acknowledge(control, command, cause, sink),
            }
        }
    }

    /// Something is to be recorded: it waits until everything of this instant has happened.
    #[inline(never)]
    pub(in crate::world) fn add_draft(&mut self, control: ReplicaId, command: Command, context: ProposalContext) {
        let reason = ProposalReason { context, candidates: self.take_candidates(), decision: self.decision.take() };
        let node = &mut self.control_nodes[control.index()];
        let Some(replica) = node.replica.as_mut().filter(|_| node.serving) else { return };
        let id = RequestId(replica.next_draft);
        replica.next_draft += 1;
        replica.drafts.insert(id, Draft { command, reason });
        node.dispatcher.needs_decision = true;
    }

    /// Takes what the last decision compared, to keep it until its command is recorded.
    #[inline]
    fn take_candidates(&mut self) -> Vec<Candidate> {
        match &mut self.replicated_plane {
            Some(plane) if !self.candidates.is_empty() => {
                std::mem::replace(&mut self.candidates, plane.spare_lists.pop().unwrap_or_default())
            }
            _ => Vec::new(),
        }
    }

    /// Makes these the candidates of the next event.
    #[inline]
    fn restore_candidates(&mut self, compared: Vec<Candidate>) {
        self.candidates.clear();
        if let Some(plane) = self.replicated_plane.as_mut().filter(|_| !compared.is_empty()) {
            plane.spare_lists.push(std::mem::replace(&mut self.candidates, compared));
        }
    }

    /// Puts the drafts of a serving node into its log, as one batch.
    #[inline(never)]
    pub(in crate::world) fn flush_drafts(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let Some(replica) = &self.control_nodes[control.index()].replica else { return };
        if !replica.is_ready() || replica.next_unproposed == replica.next_draft {
            return;
        }
        let (request, cause) = replica.proposals();
        let Some(replica) = &mut self.control_nodes[control.index()].replica else { return };
        replica.next_unproposed = replica.next_draft;
        self.step_on_request(control, request, cause, sink);
        // What was refused, as during a transfer, is offered again later.
        let Some(replica) = &mut self.control_nodes[control.index()].replica else { return };
        if replica.next_unproposed < replica.next_draft {
            self.event_queue.push(self.now + REFUSED_RETRY, Rank::Timer, Timer::RetryDrafts(control));
        }
    }

    /// Offers what was refused again.
    #[inline(never)]
    pub(in crate::world) fn on_retry_drafts(&mut self, control: ReplicaId) {
        let node = &mut self.control_nodes[control.index()];
        let well = node.replica.as_ref().is_some_and(|replica| replica.is_healthy());
        node.dispatcher.needs_decision |= node.serving && well;
    }

    pub(in crate::world) fn on_response(
        &mut self,
        control: ReplicaId,
        response: &Response,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let read = match *response {
            Response::ReadAt { id, .. } | Response::NotLeader { id, .. } | Response::Refused { id, .. } => id.0,
            _ => 0,
        };
        if let Some(place) = read.checked_sub(FIRST_READ_ID) {
            return self.on_read(control, place as usize, response, cause, sink);
        }
        let Some(plane) = &mut self.replicated_plane else { return };
        let Some(replica) = &mut self.control_nodes[control.index()].replica else { return };
        match *response {
            Response::Proposed { id, term, index } => {
                if let Some(draft) = replica.drafts.remove(id) {
                    plane.proposal_reasons.insert((index, term), draft.reason);
                }
            }
            Response::Refused { id, .. } if replica.drafts.get(id).is_some() => {
                replica.next_unproposed = replica.next_unproposed.min(id.0);
            }
            _ => {}
        }
    }

    /// A read was answered, or refused.
    fn on_read(
        &mut self,
        control: ReplicaId,
        place: usize,
        response: &Response,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let recorded =
            self.replicated_plane.as_ref().and_then(|plane| plane.read_indices.get(place)).map_or(0, |index| index.0);
        let kind = match *response {
            Response::ReadAt { index, .. } => {
                // What the copy has is what the client sees, which may be more than the read has to see.
                let applied =
                    self.control_nodes[control.index()].replica.as_ref().map_or(index, |replica| replica.applied);
                let index = applied.max(index).0;
                self.counts.stale_reads += u64::from(index < recorded);
                EventKind::ReadAnswered { index, recorded }
            }
            Response::NotLeader { leader, .. } => EventKind::ReadRefused { leader },
            _ => EventKind::ReadRefused { leader: None },
        };
        self.emit(sink, Site::Control(control), cause, kind);
    }
}
