//! Proposals: the control plane turns messages into commands, and acts on them once they are
//! recorded.
//!
//! When the control plane is `none`, there is one copy of the ledger (its state machine) and a
//! proposed command is applied at once. The consequences of a command are split in two, so that a
//! replicated log can come between proposing and applying it. `report_command` updates the metrics
//! and emits the event, once however many replicas there are. `act_on_command` performs the serving
//! leader's side effects: updating its dispatcher, and sending orders and replies.
//!
//! A command may be committed while no leader serves. So `act_on_command` may do only what a new
//! leader can make up for from the ledger (see `leadership`).

use crate::ledger::{Command, Outcome};
use crate::world::World;
use crate::world::clients::keys::TaskKey;
use crate::world::control::plane::ControlPlane;
use crate::world::network::message::{MessageBody, ReturnReason};
use crate::world::timeline::Timeline;
use switchyard_base::clock::Time;
use switchyard_base::ids::{NodeId, ReplicaId, Seq, TaskId};
use switchyard_consensus::{Admission, Stamp};
use switchyard_trace::trace::{
    AnySink, DecisionReason, DiskEvent, EventKind, RejectReason, RequeueReason, Site,
};

/// Information from the time that a command was proposed, which is needed when it is applied.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::world) struct ProposalContext {
    /// The event that led to the proposal.
    pub cause: Option<Seq>,
    /// The rule behind the decision. The compared candidates are in `Decisions::candidates`.
    pub decision_reason: Option<DecisionReason>,
    /// The reason for rejecting the task.
    pub reject_reason: Option<RejectReason>,
    /// The reason why the worker returned the task.
    pub return_reason: ReturnReason,
    /// The client session and serial number of the request.
    pub stamp: Stamp,
    /// Whether the reported result differs from the one that the task computed.
    pub corrupted: bool,
}

impl ProposalContext {
    pub fn caused_by(cause: Option<Seq>) -> Self {
        Self { cause, ..Self::default() }
    }
}

impl World {
    /// Proposes `command`. It is queued for the log in a replicated control plane, and otherwise
    /// applied at once with its side effects.
    #[inline(always)] // callers know which command it is
    pub(in crate::world) fn propose(
        &mut self,
        control: ReplicaId,
        command: Command,
        context: ProposalContext,
        sink: &mut AnySink<'_>,
    ) {
        if self.control_plane.is_replicated() {
            return self.control_plane.queue_proposal(
                control,
                command,
                context,
                &mut self.timeline.decisions,
            );
        }
        let outcome = self.control_plane.nodes[control.index()].ledger.apply(&command);
        let cause = self.report_command(control, &command, outcome, context, sink);
        self.act_on_command(control, &command, outcome, context, cause, sink);
    }

    /// Updates the metrics and emits the event for a command that is applied for the first time.
    /// Returns the event to use as the cause of later ones.
    #[inline(always)]
    pub(in crate::world) fn report_command(
        &mut self,
        control: ReplicaId,
        command: &Command,
        outcome: Outcome,
        context: ProposalContext,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        let cause = context.cause;
        let site = Site::Control(control);
        let attempt = match outcome {
            Outcome::Applied { attempt } => attempt,
            // The command's attempt number or node is no longer the current one.
            Outcome::Fenced { current } => {
                self.waste_fenced_work(command);
                return self.stats.report_fenced(
                    control,
                    command,
                    current,
                    cause,
                    &mut self.timeline,
                    sink,
                );
            }
            Outcome::Repeated => {
                return self.control_plane.report_duplicate_submit(
                    control,
                    command,
                    context.stamp,
                    cause,
                    &mut self.timeline,
                    sink,
                );
            }
            // `Busy` and `Expired` describe the client's session.
            Outcome::Ignored | Outcome::Busy | Outcome::Expired => {
                self.timeline.decisions.candidates.clear();
                return cause;
            }
        };

        let event = match *command {
            Command::Submit { task, .. } => {
                self.stats.record_submission(self.timeline.now);
                if self.control_plane.is_replicated()
                    && let Some(task) = self.tasks.get_mut(task)
                {
                    task.dispatched_at = self.timeline.now;
                }
                self.timeline.emit_frequent(sink, site, cause, EventKind::TaskSubmitted { task })
            }
            Command::Reject { task } => {
                let reason = context.reject_reason.unwrap_or(RejectReason::QueueFull);
                self.report_task_rejected(site, task, reason, cause, sink)
            }
            Command::Assign { task, node } => {
                if let Some(task_state) = self.tasks.get_mut(task) {
                    task_state.attempt = attempt;
                    if task_state.attributes.key != TaskKey::Unique {
                        self.keys.count_key_remapping(
                            task,
                            node,
                            &self.tasks,
                            &self.extensions,
                            &mut self.stats,
                            &self.setup,
                        );
                    }
                }
                match context.decision_reason {
                    Some(reason) => {
                        let kind = EventKind::TaskAssigned { task, node, attempt, why: reason };
                        self.timeline.emit_frequent(sink, site, cause, kind)
                    }
                    None => cause,
                }
            }
            Command::Finish { task, node, .. } => {
                let event = self.report_task_completed(control, task, node, attempt, cause, sink);
                if context.corrupted {
                    self.control_plane.report_disk_event(
                        site,
                        DiskEvent::WrongResultAccepted { task, node },
                        event,
                        &mut self.timeline,
                        sink,
                    );
                }
                event
            }
            Command::Return { task, .. } => {
                self.stats.counts.last_return_at = self.timeline.now;
                let reason = requeue_reason(context.return_reason);
                let kind = EventKind::TaskRequeued { task, attempt, reason };
                self.timeline.emit(sink, site, cause, kind)
            }
            Command::Requeue { task, reason, .. } => {
                self.stats.counts.requeued += 1;
                let kind = EventKind::TaskRequeued { task, attempt, reason };
                self.timeline.emit(sink, site, cause, kind)
            }
            Command::NodeDown { node, silence } => {
                self.containers.on_node_liveness_recorded(node, self.timeline.now);
                let timeout = self
                    .active_policies
                    .heartbeat_policy()
                    .map_or(silence, |detect| detect.timeout);
                let kind = EventKind::NodeDown { node, silence, timeout };
                self.timeline.emit(sink, site, cause, kind)
            }
            Command::NodeUp { node } => {
                self.containers.on_node_liveness_recorded(node, self.timeline.now);
                self.stats.counts.last_change_at = self.timeline.now;
                self.timeline.emit(sink, site, cause, EventKind::NodeUp { node })
            }
            Command::SetPolicy { family, choice } => {
                self.apply_policy_change(control, family, choice, cause, sink)
            }
            Command::Container(ref change) => {
                (self.parts.expect_containers().report_container_command)(
                    self, control, change, attempt, context, sink,
                )
            }
            Command::Register { session } => {
                let kind = EventKind::SessionOpened { session: session.0 };
                self.timeline.emit(sink, site, cause, kind)
            }
            Command::Join { node, .. } => {
                self.containers.on_join_recorded(node, self.timeline.now);
                cause
            }
            Command::RemoveNode { .. } | Command::Write { .. } => cause,
        };

        if self.extensions.is_active() {
            if matches!(command, Command::Submit { .. }) && self.setup.has_calls {
                // The tasks that are no longer retained have ended, so none awaits its record.
                self.control_plane.ledger_mut().forget_before(self.tasks.first_id());
            }
            self.update_extensions(*command, event, sink);
        }
        if let Some(batch) = self.batch_jobs.get_mut() {
            batch.update_job_progress(
                control,
                *command,
                event,
                &self.tasks,
                &mut self.timeline,
                sink,
            );
        }
        event
    }

    /// Performs the serving leader's side effects for a command that it has applied.
    #[inline(always)]
    pub(in crate::world) fn act_on_command(
        &mut self,
        control: ReplicaId,
        command: &Command,
        outcome: Outcome,
        context: ProposalContext,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if let Command::Container(change) = command {
            return (self.parts.expect_containers().act_on_container_command)(
                self, control, change, outcome, cause, sink,
            );
        }
        let Outcome::Applied { attempt } = outcome else { return };

        match *command {
            Command::Container(_) => {}
            Command::Submit { task, .. } => self.dispatch_submitted(control, task, cause, sink),
            Command::Reject { task } => {
                if self.extensions.has_resilience() {
                    (self.parts.expect_resilience().reply_rejected)(
                        self, control, task, cause, sink,
                    );
                }
                self.reject_dependents(control, task, cause, sink);
            }
            Command::Register { .. } | Command::Write { .. } => {}
            Command::Assign { task, node } => {
                self.on_assignment_committed(control, task, attempt, node, cause, sink)
            }
            Command::Finish { task, node, .. } => {
                let response = self.tasks.response_time(task, self.timeline.now);
                self.routing().release_assignment(control, node, task, response);
                // The central queue needs no periodic priority boost once the last task has ended.
                self.control_plane.nodes[control.index()]
                    .cancel_central_boost_if_idle(&mut self.timeline);
                self.control_plane.dispatcher_mut(control).train_predictor(task, &self.tasks);
                self.reply(task, cause, sink);
                if !self.dependencies.is_empty() {
                    self.release_dependents(control, task, cause, sink);
                }
            }
            Command::Return { task, node, .. } => {
                self.routing().release_assignment(control, node, task, None);
                self.dispatch_returned(
                    control,
                    task,
                    requeue_reason(context.return_reason),
                    cause,
                    sink,
                );
            }
            Command::Requeue { task, reason, .. } => {
                self.on_requeue_committed(control, task, reason, cause, sink)
            }
            Command::Join { node, boot: boot_count } => {
                self.on_join_committed(control, node, boot_count, cause, sink)
            }
            Command::NodeDown { node, .. } => {
                self.on_node_down_committed(control, node, cause, sink)
            }
            Command::NodeUp { node } => self.on_node_up_committed(control, node, cause, sink),
            Command::RemoveNode { node } => self.remove_node(control, node, cause, sink),
            Command::SetPolicy { family, choice } => {
                self.queueing().apply_policy_to_dispatcher(control, family, choice)
            }
        }
    }

    /// Asks the control plane to record a task that the gateway has received.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn on_submit(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(work) = self.tasks.get(task).map(|task| task.work) else { return };
        if self.control_plane.is_replicated() {
            return self.send_request(Command::Submit { task, work }, cause, sink);
        }
        self.propose(
            control,
            Command::Submit { task, work },
            ProposalContext::caused_by(cause),
            sink,
        );
    }

    /// Proposes a command on behalf of an input (a user's or a script's action).
    pub(in crate::world) fn propose_for_input(
        &mut self,
        command: Command,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if self.control_plane.is_replicated() {
            self.containers.last_request_at = self.timeline.now;
            self.send_request(command, cause, sink)
        } else {
            self.propose(ReplicaId(0), command, ProposalContext::caused_by(cause), sink)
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
        let context = ProposalContext::caused_by(cause);
        match *body {
            MessageBody::Report { task, attempt, .. } => {
                self.propose(control, Command::Finish { task, node, attempt }, context, sink);
            }
            MessageBody::Returned { task, attempt, remaining, return_reason } => {
                let command = Command::Return { task, node, attempt, remaining };
                self.propose(control, command, ProposalContext { return_reason, ..context }, sink);
            }
            MessageBody::ContainerState { container, attempt, state } => {
                (self.parts.expect_containers().on_container_report)(
                    self,
                    control,
                    node,
                    (container, attempt, state),
                    cause,
                    sink,
                );
            }
            MessageBody::Heartbeat { sent } => {
                self.on_heard_from(control, node, Some(sent), cause, sink)
            }
            MessageBody::Hello { boot: boot_count } => {
                self.on_heard_from(control, node, None, cause, sink);
                self.propose(control, Command::Join { node, boot: boot_count }, context, sink);
            }
            _ => {}
        }
    }

    /// Notifies the client that `task` is completed. A replicated control plane does this in
    /// `acknowledge` instead.
    #[cfg_attr(inline_hot_paths, inline(always))]
    fn reply(&mut self, task: TaskId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let is_handled = self.control_plane.is_replicated()
            || self.extensions.has_resilience() && self.forward_reply(task, cause, sink);
        if !is_handled
            && self.network.has_latency()
            && let Some(class) = self.tasks.class_of(task)
        {
            self.send(Site::Gateway, Site::Client(class), MessageBody::Reply { task }, cause, sink);
        }
    }

    /// Proposes to requeue every task that is assigned to `node`.
    pub(in crate::world) fn requeue_all(
        &mut self,
        control: ReplicaId,
        node: NodeId,
        reason: RequeueReason,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let assigned = self.control_plane.nodes[control.index()].ledger.assigned_to(node);
        let assigned: Vec<_> = assigned.map(|(task, record)| (task, *record)).collect();
        for (task, record) in assigned {
            if let Some(requests) = self.extensions.requests_mut() {
                requests.expect_requeue(task, &record);
            }
            self.propose(
                control,
                Command::Requeue { task, attempt: record.attempt, reason },
                ProposalContext::caused_by(cause),
                sink,
            );
        }
    }

    /// Releases a requeued task from its recorded node, and dispatches it again.
    fn on_requeue_committed(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        reason: RequeueReason,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(&record) = self.control_plane.nodes[control.index()].ledger.get(task) else {
            return;
        };
        let Some(node) = record.node else { return };
        if let Some(task) = self.tasks.get_mut(task) {
            task.io_until = Time::ZERO; // the task starts over
        }
        if let Some(requests) = self.extensions.requests_mut() {
            requests.on_requeued(task, self.workers[node].is_reachable().then_some(node), &record);
        }
        self.routing().release_assignment(control, node, task, None);
        self.dispatch_returned(control, task, reason, cause, sink);
    }

    /// Proposes to reject `task`.
    pub(in crate::world) fn reject(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        reason: RejectReason,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let context =
            ProposalContext { reject_reason: Some(reason), ..ProposalContext::caused_by(cause) };
        self.propose(control, Command::Reject { task }, context, sink);
    }
}

impl ControlPlane {
    /// Emits the event for a client's duplicate of a submission that is already recorded.
    pub fn report_duplicate_submit(
        &self,
        control: ReplicaId,
        command: &Command,
        stamp: Stamp,
        cause: Option<Seq>,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        timeline.decisions.candidates.clear();
        let Admission::Duplicate(&index) = self.nodes[control.index()].ledger.admit(stamp) else {
            return cause;
        };
        let Command::Submit { task, .. } = *command else { return cause };
        let Stamp { session, serial, .. } = stamp;
        let kind = EventKind::SubmitRepeated { task, session: session.0, serial, index: index.0 };
        timeline.emit(sink, Site::Control(control), cause, kind).or(cause)
    }
}

/// Converts a worker's reason for returning a task to a `RequeueReason`.
pub(in crate::world) fn requeue_reason(reason: ReturnReason) -> RequeueReason {
    match reason {
        ReturnReason::Recalled => RequeueReason::Preempted,
        ReturnReason::SliceOver => RequeueReason::SliceOver,
        ReturnReason::Dropped => RequeueReason::Dropped,
        ReturnReason::Blocked => RequeueReason::Blocked,
    }
}
