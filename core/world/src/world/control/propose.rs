//! Proposals: the control plane turns messages into commands, and acts on them once they are recorded.
//!
//! With the control plane `none` there is one copy of the ledger and a proposed command is applied at once. Whatever
//! comes of a command has two halves, so that a replicated log can stand between proposal and record: what the world
//! takes note of (`note_…`: figures and the event), once however many copies there are; and what the serving control
//! node does about it (`follow_…`: its dispatcher, orders, answers).

use crate::ledger::{Command, Ledger, Outcome};
use crate::stats::Sample;
use crate::world::World;
use crate::world::clients::keys::TaskKey;
use crate::world::control::node::ControlNode;
use crate::world::network::message::{MessageBody, ReturnReason};
use crate::world::scheduler::dispatch::Dispatcher;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, ReplicaId, Seq, TaskId};
use switchyard_consensus::{Admission, Index, Stamp, Term};
use switchyard_trace::trace::{
    AnySink, DecisionReason, DiskEvent, EventKind, Invariant, MessageKind, RejectReason, RequeueReason, Site, Violation,
};

/// What was known of a command when it was proposed, and matters once it is recorded.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::world) struct ProposalContext {
    /// The event that led to it.
    pub cause: Option<Seq>,
    /// Why it was decided so; what was compared waits in [`World::candidates`].
    pub why: Option<DecisionReason>,
    /// Why the task is not taken in.
    pub reject_reason: Option<RejectReason>,
    /// Why the worker sent it back.
    pub return_reason: ReturnReason,
    /// Which client asked for it, and as which of its own.
    pub stamp: Stamp,
    /// The reported result is not what the task computed.
    pub corrupted: bool,
}

impl ProposalContext {
    pub fn of(cause: Option<Seq>) -> Self {
        Self { cause, ..Self::default() }
    }
}

impl World {
    /// The ledger that readers see: the only one, or the one that is furthest on.
    #[inline]
    pub(in crate::world) fn ledger(&self) -> &Ledger {
        self.replicated_plane.as_ref().map_or(&self.control_nodes[0].ledger, |plane| &plane.ledger)
    }

    /// The dispatcher that readers see.
    pub(in crate::world) fn dispatcher(&self) -> &Dispatcher {
        let term = |node: &ControlNode| node.replica.as_ref().map(|replica| replica.serving_term);
        let serving = self.control_nodes.iter().filter(|node| node.serving).max_by_key(|node| term(node));
        &serving.unwrap_or(&self.control_nodes[0]).dispatcher
    }

    /// Has a command recorded, and sees to what follows.
    #[inline(always)] // callers know which command it is
    pub(in crate::world) fn propose(
        &mut self,
        control: ReplicaId,
        command: Command,
        proposal_contexts: ProposalContext,
        sink: &mut AnySink<'_>,
    ) {
        if self.replicated_plane.is_some() {
            return self.add_draft(control, command, proposal_contexts);
        }
        let outcome = self.control_nodes[control.index()].ledger.apply(&command);
        let cause = self.note_command(control, &command, outcome, proposal_contexts, sink);
        self.follow_command(control, &command, outcome, proposal_contexts, cause, sink);
    }

    /// A command was recorded for the first time: takes note, and returns the cause of what follows.
    #[inline(always)]
    pub(in crate::world) fn note_command(
        &mut self,
        control: ReplicaId,
        command: &Command,
        outcome: Outcome,
        proposal_contexts: ProposalContext,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        let cause = proposal_contexts.cause;
        let site = Site::Control(control);
        let attempt = match outcome {
            Outcome::Applied { attempt } => attempt,
            Outcome::Fenced { current } => return self.note_fenced(control, command, current, cause, sink),
            Outcome::Repeated => return self.note_repeated(control, command, proposal_contexts.stamp, cause, sink),
            Outcome::Ignored | Outcome::Busy | Outcome::Expired => {
                self.candidates.clear();
                return cause;
            }
        };
        let told = match *command {
            Command::Submit { task, .. } => {
                self.counts.submits_applied += 1;
                if let Some(task) = self.replicated_plane.as_ref().and_then(|_| self.tasks.get_mut(task)) {
                    task.dispatched_at = self.now;
                }
                self.emit_routine(sink, site, cause, EventKind::TaskSubmitted { task })
            }
            Command::Reject { task } => self.note_rejected(control, task, proposal_contexts, sink),
            Command::Assign { task, node } => {
                if let Some(known) = self.tasks.get_mut(task) {
                    known.attempt = attempt;
                    if known.attributes.key != TaskKey::Own {
                        self.count_remapping(task, node);
                    }
                }
                match proposal_contexts.why {
                    Some(why) => {
                        self.emit_routine(sink, site, cause, EventKind::TaskAssigned { task, node, attempt, why })
                    }
                    None => cause,
                }
            }
            Command::Finish { task, node, .. } => {
                let told = self.note_finished(control, task, node, attempt, cause, sink);
                if proposal_contexts.corrupted {
                    self.note_disk_event(site, DiskEvent::WrongResultAccepted { task, node }, told, sink);
                }
                told
            }
            Command::Return { task, .. } => {
                self.counts.last_return_at = self.now;
                let reason = requeue_reason(proposal_contexts);
                self.emit(sink, site, cause, EventKind::TaskRequeued { task, attempt, reason })
            }
            Command::Requeue { task, reason, .. } => {
                self.counts.requeued += 1;
                self.emit(sink, site, cause, EventKind::TaskRequeued { task, attempt, reason })
            }
            Command::NodeDown { node, silence } => {
                let timeout = self.active_policies.detect_policy().map_or(silence, |detect| detect.timeout);
                self.emit(sink, site, cause, EventKind::NodeDown { node, silence, timeout })
            }
            Command::NodeUp { node } => {
                self.counts.last_change_at = self.now;
                self.emit(sink, site, cause, EventKind::NodeUp { node })
            }
            Command::SetPolicy { family, choice } => self.note_policy(control, family, choice, cause, sink),
            Command::Container(ref change) => {
                self.note_container_command(control, change, attempt, proposal_contexts, sink)
            }
            Command::Register { session } => {
                self.emit(sink, site, cause, EventKind::SessionOpened { session: session.0 })
            }
            Command::Join { .. } | Command::RemoveNode { .. } | Command::Write { .. } => cause,
        };
        if self.resilience.is_some() {
            self.on_recorded(*command, told, sink);
        }
        if self.batch.is_some() {
            self.note_batch(control, *command, told, sink);
        }
        told
    }

    /// A command was recorded at the serving control node: does what is to be done about it.
    #[inline(always)]
    pub(in crate::world) fn follow_command(
        &mut self,
        control: ReplicaId,
        command: &Command,
        outcome: Outcome,
        proposal_contexts: ProposalContext,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if let Command::Container(change) = command {
            return self.follow_container_command(control, change, outcome, cause, sink);
        }
        let Outcome::Applied { attempt } = outcome else { return };
        match *command {
            Command::Container(_) => {}
            Command::Submit { task, .. } => self.dispatch_submitted(control, task, cause, sink),
            Command::Reject { task } => {
                if self.resilience.is_some() {
                    self.reply_rejected(control, task, cause, sink);
                }
                self.reject_dependents(control, task, cause, sink);
            }
            Command::Register { .. } | Command::Write { .. } => {}
            Command::Assign { task, node } => self.follow_assignment(control, task, attempt, node, cause, sink),
            Command::Finish { task, node, .. } => {
                let response = self.response_time(task);
                self.release_assignment(control, node, task, response);
                self.cancel_central_boost(control);
                self.train_predictor(control, task);
                self.reply(task, cause, sink);
                if !self.dependencies.is_empty() {
                    self.release_dependents(control, task, cause, sink);
                }
            }
            Command::Return { task, node, .. } => {
                self.release_assignment(control, node, task, None);
                self.dispatch_returned(control, task, requeue_reason(proposal_contexts), cause, sink);
            }
            Command::Requeue { task, reason, .. } => self.follow_requeue(control, task, reason, cause, sink),
            Command::Join { node, boot } => self.follow_join(control, node, boot, cause, sink),
            Command::NodeDown { node, .. } => self.follow_node_down(control, node, cause, sink),
            Command::NodeUp { node } => self.follow_node_up(control, node, cause, sink),
            Command::RemoveNode { node } => self.remove_node(control, node, cause, sink),
            Command::SetPolicy { family, choice } => self.follow_policy(control, family, choice),
        }
    }

    /// The gateway received a task: have it recorded.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn on_submit(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(work) = self.tasks.get(task).map(|task| task.work) else { return };
        if self.replicated_plane.is_some() {
            return self.send_request(Command::Submit { task, work }, cause, sink);
        }
        self.propose(control, Command::Submit { task, work }, ProposalContext::of(cause), sink);
    }

    /// Proposes a command on behalf of an input.
    pub(in crate::world) fn propose_for_input(&mut self, command: Command, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        if self.replicated_plane.is_some() {
            self.send_request(command, cause, sink)
        } else {
            self.propose(ReplicaId(0), command, ProposalContext::of(cause), sink)
        }
    }

    pub(in crate::world) fn on_worker_message(
        &mut self,
        control: ReplicaId,
        node: NodeId,
        body: &MessageBody,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let proposal_contexts = ProposalContext::of(cause);
        match *body {
            MessageBody::Report { task, attempt, .. } => {
                self.propose(control, Command::Finish { task, node, attempt }, proposal_contexts, sink);
            }
            MessageBody::Returned { task, attempt, remaining, stopped: return_reason } => {
                let command = Command::Return { task, node, attempt, remaining };
                self.propose(control, command, ProposalContext { return_reason, ..proposal_contexts }, sink);
            }
            MessageBody::ContainerState { container, attempt, state } => {
                self.on_container_report(control, node, (container, attempt, state), cause, sink);
            }
            MessageBody::Heartbeat { sent } => self.on_heard_from(control, node, Some(sent), cause, sink),
            MessageBody::Hello { boot } => {
                self.on_heard_from(control, node, None, cause, sink);
                self.propose(control, Command::Join { node, boot }, proposal_contexts, sink);
            }
            _ => {}
        }
    }

    #[inline]
    fn note_finished(
        &mut self,
        control: ReplicaId,
        id: TaskId,
        node: NodeId,
        attempt: u32,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        let now = self.now;
        let task = self.tasks.get_mut(id)?;
        let promise = if task.ended_at.is_some() {
            Some(Invariant::ExactlyOnce)
        } else if task.attempt != attempt {
            Some(Invariant::Fencing)
        } else {
            None
        };
        if let Some(invariant) = promise {
            let violation = Violation { invariant, replica: control, term: Term(0), index: Index::ZERO };
            self.report_violation(violation, cause, sink);
            return cause;
        }
        task.end(&mut self.flow, now);
        let turnaround = now.since(task.arrival);
        let response = task.first_run.unwrap_or(now).since(task.arrival);
        self.note_vertex_end(id, Some(node));
        let Some(task) = self.tasks.get(id) else { return cause };
        let lateness = task.attributes.deadline.map(|deadline| turnaround.0 as i64 - deadline.0 as i64);
        let late = lateness > Some(0);
        let sample = Sample::new(task.work, response, turnaround.saturating_sub(task.busy_time), turnaround);
        if task.arrival >= self.setup.warm_up_end {
            self.class_stats[task.class.index()].record(sample, task.attributes.weight, lateness);
            let share = &mut self.tenant_slowdowns[task.attributes.tenant.index()];
            *share = (share.0 + 1, share.1 + u128::from(sample.slowdown));
        }
        let predicted = task.predicted_work.unwrap_or(task.work);
        self.counts.deadlines_missed += u64::from(late);
        self.prediction_error.record(Duration(predicted.0.abs_diff(task.work.0)));
        self.counts.completed += 1;
        self.last_completion = now;
        self.flow.complete(now);
        self.latency_percentiles.record(now, turnaround);
        let kind = EventKind::TaskCompleted { task: id, node, attempt, turnaround, late };
        self.emit_routine(sink, Site::Control(control), cause, kind)
    }

    /// Tells the client that its task is done.
    #[cfg_attr(inline_hot_paths, inline(always))]
    fn reply(&mut self, task: TaskId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        if self.replicated_plane.is_none()
            && !(self.resilience.is_some() && self.pass_reply(task, cause, sink))
            && self.network.has_latency()
            && let Some(class) = self.class_of(task)
        {
            self.send(Site::Gateway, Site::Client(class), MessageBody::Reply { task }, cause, sink);
        }
    }

    /// Takes everything away that was given to a node, and gives it out anew.
    pub(in crate::world) fn requeue_all(
        &mut self,
        control: ReplicaId,
        node: NodeId,
        reason: RequeueReason,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let held = self.control_nodes[control.index()].ledger.assigned_to(node);
        let held: Vec<_> = held.map(|(task, record)| (task, record.attempt)).collect();
        for (task, attempt) in held {
            self.propose(control, Command::Requeue { task, attempt, reason }, ProposalContext::of(cause), sink);
        }
    }

    /// A task was taken away from the node it is recorded with.
    fn follow_requeue(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        reason: RequeueReason,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(&record) = self.control_nodes[control.index()].ledger.get(task) else { return };
        let Some(node) = record.node else { return };
        if let Some(task) = self.tasks.get_mut(task) {
            task.io_until = Time::ZERO; // it begins anew
        }
        self.release_assignment(control, node, task, None);
        self.dispatch_returned(control, task, reason, cause, sink);
    }

    /// Records that a task is not taken in.
    pub(in crate::world) fn reject(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        reason: RejectReason,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let proposal_contexts = ProposalContext { reject_reason: Some(reason), ..ProposalContext::of(cause) };
        self.propose(control, Command::Reject { task }, proposal_contexts, sink);
    }

    fn note_rejected(
        &mut self,
        control: ReplicaId,
        id: TaskId,
        proposal_contexts: ProposalContext,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        let task = self.tasks.get_mut(id)?;
        if task.ended_at.is_some() {
            return proposal_contexts.cause; // recorded anew after a disk had lost it
        }
        task.end(&mut self.flow, self.now);
        self.counts.deadlines_missed += u64::from(task.attributes.deadline.is_some());
        self.counts.rejected += 1;
        self.flow.leave(self.now);
        self.note_vertex_end(id, None);
        self.counts.cancelled += u64::from(self.is_cancelled(id) || self.batch_task_cancelled(id));
        let reason = proposal_contexts.reject_reason.unwrap_or(RejectReason::QueueFull);
        self.emit(sink, Site::Control(control), proposal_contexts.cause, EventKind::TaskRejected { task: id, reason })
    }

    /// A client asked again for what is recorded.
    pub(in crate::world) fn note_repeated(
        &mut self,
        control: ReplicaId,
        command: &Command,
        stamp: Stamp,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        self.candidates.clear();
        let Admission::Duplicate(&index) = self.control_nodes[control.index()].ledger.admit(stamp) else {
            return cause;
        };
        let Command::Submit { task, .. } = *command else { return cause };
        let Stamp { session, serial, .. } = stamp;
        let kind = EventKind::SubmitRepeated { task, session: session.0, serial, index: index.0 };
        self.emit(sink, Site::Control(control), cause, kind).or(cause)
    }

    pub(in crate::world) fn note_fenced(
        &mut self,
        control: ReplicaId,
        command: &Command,
        current: u32,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        let (task, node, attempt, what) = match *command {
            Command::Finish { task, node, attempt } => (task, node, attempt, MessageKind::Report),
            Command::Return { task, node, attempt, .. } => (task, node, attempt, MessageKind::Returned),
            _ => return cause,
        };
        self.counts.fenced += 1;
        self.emit(sink, Site::Control(control), cause, EventKind::Fenced { task, node, attempt, current, what })
    }
}

/// Why a task came back that its worker stopped.
fn requeue_reason(proposal_contexts: ProposalContext) -> RequeueReason {
    match proposal_contexts.return_reason {
        ReturnReason::Recalled => RequeueReason::Preempted,
        ReturnReason::SliceOver => RequeueReason::SliceOver,
        ReturnReason::Dropped => RequeueReason::Dropped,
        ReturnReason::Blocked => RequeueReason::Blocked,
    }
}
