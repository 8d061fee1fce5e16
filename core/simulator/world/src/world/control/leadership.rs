//! Leadership: a leader starts to serve once it has applied everything that leaders before it may
//! have recorded, and stops when it steps down.
//!
//! A new leader rebuilds its dispatcher from the ledger (the replicated state): waiting tasks go
//! back to their positions in the queue, and assigned tasks stay on their nodes. It then announces
//! itself to the clients' gateway and all workers, and resends every unfinished order to run a task
//! or container under the same attempt number. A worker ignores an order that it already has. So
//! every decision that the previous leader recorded but did not send is sent now, and nothing is
//! assigned twice.
//!
//! A primary whose lease merely lapsed for a while is not a new leader: its state is saved in the
//! replica's `not_serving`.

use crate::ledger::{Command, ContainerCommand};
use crate::view::TaskStatus;
use crate::world::World;
use crate::world::control::host::ReplicaHost;
use crate::world::control::lapsed_primary::LapsedPrimary;
use crate::world::control::node::ControlNode;
use crate::world::control::plane::ControlPlane;
use crate::world::control::propose::ProposalContext;
use crate::world::network::message::MessageBody;
use crate::world::scheduler::balancers::BalancerRngs;
use crate::world::scheduler::dispatcher::Dispatcher;
use crate::world::scheduler::policies::{ActivePolicies, PolicyChoice};
use crate::world::setup::Setup;
use switchyard_base::ids::{ReplicaId, Seq};
use switchyard_base::rng::Rng;
use switchyard_consensus::{Admission, Protocol as _, Role, SessionId, Stamp, Status, Term};
use switchyard_trace::trace::{AnySink, EventKind, PolicyFamily, RequeueReason, Site};

impl World {
    /// Makes a leader start serving, now that it has applied everything that its predecessors may
    /// have recorded.
    #[cold]
    pub(in crate::world) fn start_serving(
        &mut self,
        control: ReplicaId,
        term: Term,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let node = &mut self.control_plane.nodes[control.index()];
        if node.serving {
            return;
        }
        let Some(replica) = &mut node.replica else { return };

        // The protocol's signal to start serving may have waited for earlier disk writes. Meanwhile
        // the node may have been deposed, or have served and lost its lease again.
        let is_outdated =
            replica.not_serving.as_ref().is_some_and(|lapse| replica.applied < lapse.last_index);
        if !replica.leads_in(term) || is_outdated {
            return;
        }

        replica.serving_term = term;
        // A predecessor that is paused or cut off has not stepped down.
        if let Some((predecessor, _)) = self.stats.counts.last_leadership
            && self.control_plane.nodes[predecessor.index()].serving
        {
            self.control_plane.prepare_handover(predecessor, self.timeline.now);
        }
        self.control_plane.nodes[control.index()].serving = true;
        // In a run with calls, the latest ledger forgets other tasks than the nodes do.
        if !self.setup.has_calls {
            self.control_plane.share_latest_ledger(control);
        }
        let is_renewal =
            self.stats.counts.last_leadership.replace((control, term)) == Some((control, term));
        if is_renewal {
            self.stats.counts.leadership_renewals += 1;
        } else {
            self.stats.counts.leaderships += 1;
        }

        self.control_plane.update_availability(
            &self.network,
            &mut self.stats.counts,
            self.timeline.now,
        );
        self.control_plane.count_lost_writes();

        let node = &self.control_plane.nodes[control.index()];
        let open = node.ledger.open_tasks().count() as u32;
        let kind = EventKind::TookOffice { term: term.0, open };
        let cause = self.timeline.emit(sink, Site::Control(control), cause, kind);
        self.rebuild_dispatcher(control, cause, sink);

        let announcement =
            MessageBody::Announce { term: self.control_plane.serving_term(control), is_renewal };
        self.send(Site::Control(control), Site::Gateway, announcement, cause, sink);
        for node in self.workers.ids() {
            if !self.control_plane.nodes[control.index()].ledger.node(node).removed {
                self.send(Site::Control(control), Site::Worker(node), announcement, cause, sink);
            }
        }

        self.resend_orders(control, cause, sink);
        for node in self.workers.ids() {
            if self.control_plane.nodes[control.index()].ledger.node(node).is_in_service() {
                self.recall_orphaned_attempts(control, node, cause, sink);
            }
        }
    }

    /// Rebuilds the dispatcher of a node from its ledger.
    fn rebuild_dispatcher(
        &mut self,
        control: ReplicaId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        *self.control_plane.dispatcher_mut(control) =
            self.control_plane.new_dispatcher(control, &self.active_policies, &self.setup);
        if let Some(batch) = self.batch_jobs.get_mut() {
            batch.reset_ledger(control);
        }

        for node in self.workers.ids() {
            let record = self.control_plane.nodes[control.index()].ledger.node(node);
            // `boot` counts the worker's starts, and is 0 until it has joined.
            if record.boot > 0 {
                let worker = &self.workers[node];
                self.control_plane.dispatcher_mut(control).join(
                    node,
                    worker,
                    &record,
                    self.timeline.now,
                );
            }
        }

        self.control_plane.nodes[control.index()].resume_serving(self.timeline.now);
        for node in self.workers.ids() {
            self.control_plane.arm_liveness_timer(
                control,
                node,
                &self.extensions,
                &self.active_policies,
                &mut self.timeline,
            );
        }

        // Restore the containers' reservations first, because early binding immediately assigns
        // waiting tasks to the remaining capacity.
        self.control_plane.nodes[control.index()]
            .restore_reservations(&self.containers, &self.setup);

        self.restore_open_tasks(control, cause, sink);
    }

    /// Resends the orders for all assigned tasks and placed containers, and takes them away from
    /// nodes that are down or removed.
    fn resend_orders(&mut self, control: ReplicaId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let ledger = &self.control_plane.nodes[control.index()].ledger;
        let assigned =
            ledger.open_tasks().filter(|(_, record)| record.status == Some(TaskStatus::Assigned));
        let assigned: Vec<_> = assigned
            .filter_map(|(task, record)| Some((task, record.attempt, record.node?)))
            .collect();
        for (task, attempt, node) in assigned {
            let record = self.control_plane.nodes[control.index()].ledger.node(node);
            if record.is_in_service() {
                self.on_assignment_committed(control, task, attempt, node, cause, sink);
                continue;
            }
            let reason =
                if record.removed { RequeueReason::NodeRemoved } else { RequeueReason::NodeLost };
            if let Some(requests) = self.extensions.requests_mut()
                && let Some(record) = self.control_plane.nodes[control.index()].ledger.get(task)
            {
                requests.expect_requeue(task, record);
            }
            self.propose(
                control,
                Command::Requeue { task, attempt, reason },
                ProposalContext::caused_by(cause),
                sink,
            );
        }

        if let Some(part) = self.parts.containers {
            (part.reconcile_all_workers)(self, control, cause, sink);
        }
    }

    /// Notifies the proposer that its command is recorded.
    pub(in crate::world) fn acknowledge(
        &mut self,
        control: ReplicaId,
        command: &Command,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let from = Site::Control(control);
        let (to, body) = match *command {
            Command::Submit { .. }
            | Command::SetPolicy { .. }
            | Command::RemoveNode { .. }
            | Command::Write { .. }
            | Command::Register { .. } => {
                (Site::Gateway, MessageBody::Recorded { command: *command })
            }
            Command::Finish { task, node, attempt } => {
                // The ledger ignores a `Finish` from an outdated attempt, so the task may still be
                // running on another worker.
                if self.control_plane.nodes[control.index()].ledger.is_done(task) {
                    self.send(from, Site::Gateway, MessageBody::Reply { task }, cause, sink);
                }
                (Site::Worker(node), MessageBody::Ack { task, attempt })
            }
            Command::Return { task, node, attempt, .. } => {
                (Site::Worker(node), MessageBody::Ack { task, attempt })
            }
            Command::Join { node, boot } => (Site::Worker(node), MessageBody::Welcome { boot }),
            Command::Container(ContainerCommand::Report { container, node, attempt, serial, .. }) => {
                (Site::Worker(node), MessageBody::ContainerAck { container, attempt, serial })
            }
            Command::Container(
                ContainerCommand::Scale { .. }
                | ContainerCommand::Update { .. }
                | ContainerCommand::Cordon { .. }
                // Stops all containers, or starts the services again.
                | ContainerCommand::Power { .. },
            ) => (Site::Gateway, MessageBody::Recorded { command: *command }),
            _ => return,
        };

        self.send(from, to, body, cause, sink);
        if let Site::Worker(node) = to {
            self.on_report_acknowledged(control, node, cause, sink);
        }
    }

    /// Handles a message from a worker or the gateway at a node of a replicated control plane.
    pub(in crate::world) fn on_control_input(
        &mut self,
        control: ReplicaId,
        from: Site,
        body: &MessageBody,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let node = &mut self.control_plane.nodes[control.index()];
        if !node.serving {
            if let (Site::Worker(worker), MessageBody::Heartbeat { .. }) = (from, body) {
                node.on_heartbeat_while_not_serving(worker, self.timeline.now);
            }

            let Some(process) = node.replica.as_ref().and_then(|replica| replica.process.as_ref())
            else {
                return;
            };
            let Status { role, leader, .. } = process.status();
            let leader = leader.filter(|leader| *leader != control);
            // A leader that does not serve yet announces itself when it does.
            if role != Role::Leader {
                let redirected_command = match *body {
                    MessageBody::CommandRequest { command, .. } => Some(command),
                    _ => None,
                };
                self.send(
                    Site::Control(control),
                    from,
                    MessageBody::Redirect { leader, about: redirected_command },
                    cause,
                    sink,
                );
            }
            return;
        }

        match (from, *body) {
            (Site::Gateway, MessageBody::CommandRequest { command, stamp }) => {
                self.on_gateway_request(control, command, stamp, cause, sink)
            }
            (Site::Worker(node), MessageBody::Heartbeat { sent }) => {
                self.on_heard_from(control, node, Some(sent), cause, sink);
                let answer = MessageBody::Announce {
                    term: self.control_plane.serving_term(control),
                    is_renewal: false,
                };
                self.send(Site::Control(control), from, answer, cause, sink);
            }
            (Site::Worker(node), MessageBody::Hello { boot }) => {
                self.on_heard_from(control, node, None, cause, sink);
                self.record_or_ack(
                    control,
                    Command::Join { node, boot },
                    ProposalContext::caused_by(cause),
                    sink,
                );
            }
            (Site::Worker(node), MessageBody::Report { task, attempt, corrupted }) => {
                let context = ProposalContext { corrupted, ..ProposalContext::caused_by(cause) };
                self.record_or_ack(control, Command::Finish { task, node, attempt }, context, sink);
            }
            (Site::Worker(node), MessageBody::ContainerState { container, attempt, state }) => {
                (self.parts.expect_containers().on_container_report)(
                    self,
                    control,
                    node,
                    (container, attempt, state),
                    cause,
                    sink,
                );
            }
            (
                Site::Worker(node),
                MessageBody::Returned { task, attempt, remaining, return_reason },
            ) => {
                let command = Command::Return { task, node, attempt, remaining };
                self.record_or_ack(
                    control,
                    command,
                    ProposalContext { return_reason, ..ProposalContext::caused_by(cause) },
                    sink,
                );
            }
            _ => {}
        }
    }

    /// Handles the gateway's request to record `command`. A duplicate gets the same answer as the
    /// original. It is recognised by `stamp`, the client's session and serial number.
    fn on_gateway_request(
        &mut self,
        control: ReplicaId,
        command: Command,
        stamp: Stamp,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let ledger = &self.control_plane.nodes[control.index()].ledger;
        match ledger.admit(stamp) {
            Admission::Fresh if stamp.serial == 0 && ledger.is_recorded(&command) => {
                self.acknowledge(control, &command, cause, sink);
            }
            Admission::Fresh => {
                if !self.control_plane.should_drop_duplicate(control, &command, &mut self.tasks) {
                    self.control_plane.queue_proposal(
                        control,
                        command,
                        ProposalContext { stamp, ..ProposalContext::caused_by(cause) },
                        &mut self.timeline.decisions,
                    );
                }
            }
            Admission::Duplicate(_) => {
                let cause = self.control_plane.report_duplicate_submit(
                    control,
                    &command,
                    stamp,
                    cause,
                    &mut self.timeline,
                    sink,
                );
                self.acknowledge(control, &command, cause, sink);
            }
            Admission::Unknown => self.send_session_expired(control, stamp.session, cause, sink),
            // The client already has its answer, or will retry once it has received earlier ones.
            Admission::Stale | Admission::Full => {}
        }
    }

    /// Notifies the gateway that `session` is closed.
    pub(in crate::world) fn send_session_expired(
        &mut self,
        control: ReplicaId,
        session: SessionId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let term = self.control_plane.serving_term(control);
        self.send(
            Site::Control(control),
            Site::Gateway,
            MessageBody::SessionExpired { session, term },
            cause,
            sink,
        );
    }

    /// Proposes `command`, or acknowledges it without a log entry if it is already recorded or
    /// stale.
    fn record_or_ack(
        &mut self,
        control: ReplicaId,
        command: Command,
        context: ProposalContext,
        sink: &mut AnySink<'_>,
    ) {
        let ledger = &self.control_plane.nodes[control.index()].ledger;
        if ledger.is_recorded(&command) {
            return self.acknowledge(control, &command, context.cause, sink);
        }
        // A report from an outdated attempt is fenced off.
        if let Some(current_attempt) = ledger.fencing_attempt(&command) {
            self.waste_fenced_work(&command);
            let cause = self.stats.report_fenced(
                control,
                &command,
                current_attempt,
                context.cause,
                &mut self.timeline,
                sink,
            );
            return self.acknowledge(control, &command, cause, sink);
        }

        if let Command::Finish { node, .. } | Command::Return { node, .. } = command {
            self.on_unrecorded_report(control, node, context.cause, sink);
        }
        if !self.control_plane.should_drop_duplicate(control, &command, &mut self.tasks) {
            let decisions = &mut self.timeline.decisions;
            self.control_plane.queue_proposal(control, command, context, decisions);
        }
    }
}

impl ControlNode {
    /// Returns whether this node serves, but no longer leads the term in which it began to serve.
    /// Otherwise a node that is not the primary forgets its reason for not serving.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn must_step_down(&mut self, control: ReplicaId, led_term: Option<Term>) -> bool {
        let Some(replica) = &mut self.replica else { return false };
        if self.serving && led_term != Some(replica.serving_term) {
            return true;
        }

        if replica.not_serving.is_some() && !replica.is_primary(control) {
            replica.not_serving = None;
        }
        false
    }
}

impl ReplicaHost<'_> {
    /// Stops the node's dispatcher and drops its drafts, the commands that the log has not accepted
    /// yet.
    #[cold]
    pub fn step_down(&mut self, control: ReplicaId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        if !std::mem::take(&mut self.control_plane.nodes[control.index()].serving) {
            return;
        }

        self.control_plane.update_availability(
            self.network,
            &mut self.stats.counts,
            self.timeline.now,
        );
        self.control_plane.dispatcher_mut(control).cancel_liveness_timers(self.timeline);
        self.timeline.event_queue.cancel(self.control_plane.dispatcher(control).reorder_timer);

        if self.stats.counts.last_leadership.is_some_and(|(leader, _)| leader == control) {
            self.control_plane.prepare_handover(control, self.timeline.now);
        }

        let idle = Dispatcher::placeholder(self.setup);
        let has_leases = self.control_plane.protocol_has_leases();
        let node = &mut self.control_plane.nodes[control.index()];
        let dispatcher = std::mem::replace(&mut node.dispatcher, idle);
        let Some(replica) = &mut node.replica else { return };

        let has_lease_lapsed = has_leases && replica.is_primary(control);
        let choices = LapsedPrimary::policy_choices(&node.ledger);
        let term = replica.serving_term;
        let last_index = replica.last_index();
        replica.not_serving = has_lease_lapsed.then(|| {
            Box::new(LapsedPrimary {
                dispatcher,
                choices,
                term,
                since: self.timeline.now,
                last_index,
            })
        });

        replica.drafts.remove_while(|_| true);
        replica.next_unproposed = replica.next_draft;
        self.timeline.emit(
            sink,
            Site::Control(control),
            cause,
            EventKind::LeftOffice { term: term.0 },
        );
    }
}

impl ControlPlane {
    /// Creates an empty dispatcher with the policies that are active in the ledger of `control`.
    fn new_dispatcher(
        &self,
        control: ReplicaId,
        active_policies: &ActivePolicies,
        setup: &Setup,
    ) -> Dispatcher {
        let ledger = &self.nodes[control.index()].ledger;
        let mut policies = active_policies.policies.clone();
        let chosen = |family| {
            ledger.policy(family).and_then(|choice| active_policies.choices.get(choice as usize))
        };
        match chosen(PolicyFamily::Queue) {
            Some(PolicyChoice::Queue(policy)) => policies.queue = policy.clone(),
            _ => policies.queue = setup.policies.queue.clone(),
        }
        match chosen(PolicyFamily::Balance) {
            Some(PolicyChoice::Balance(policy)) => policies.balance = policy.clone(),
            _ => policies.balance = setup.policies.balance.clone(),
        }
        match chosen(PolicyFamily::Place) {
            Some(PolicyChoice::Place(policy)) => policies.place = policy.clone(),
            _ => policies.place = setup.policies.place.clone(),
        }
        match chosen(PolicyFamily::Predict) {
            Some(PolicyChoice::Predict(policy)) => policies.predict = policy.clone(),
            _ => policies.predict = setup.policies.predict.clone(),
        }

        let (seed, term) = self
            .replicated
            .as_ref()
            .map_or((0, Term(0)), |plane| (plane.seed, self.term_of(control)));
        let rng = |stream| Rng::stream(seed, &format!("{stream}/{term}"));
        let mut dispatcher = Dispatcher::new(
            &policies,
            setup.task_graph_info(),
            BalancerRngs::new(rng("balance"), setup.classes.len()),
            rng("queue"),
        );
        dispatcher.queue_choice = ledger.policy(PolicyFamily::Queue);
        dispatcher
    }
}
