//! The server's side of an attempt (one try of a client's request, which runs as a task): admission
//! at the gateway, the choice of workers, deadlines and errors at a worker, the reply.
//!
//! A dropped task is marked in its `TaskFlags`, and the dispatcher rejects it the next time it
//! handles it. So every task ends in the ledger (the control plane's replicated state), and its
//! reply follows from that record. Flags are visible everywhere at once, whereas the messages that
//! return a task and the reply cross the network.

use super::client_groups::DrawPurpose;
use super::client_metrics::TrendLine;
use super::requests::{Attempt, AttemptStage};
use super::{ClientPool, Resilience};
use crate::ledger::Ledger;
use crate::view::TaskStatus;
use crate::world::clients::source::Tasks;
use crate::world::control::node::ControlNode;
use crate::world::elastic::ShardRead;
use crate::world::extensions::Extensions;
use crate::world::network::message::{MessageBody, ReturnReason};
use crate::world::resilience::inputs::DeferredAction;
use crate::world::scheduler::dispatcher::Dispatcher;
use crate::world::scheduler::policies::ActivePolicies;
use crate::world::scheduler::route::{Host, Route};
use crate::world::workers::server::ServerId;
use crate::world::workers::table::Workers;
use crate::world::{Timer, World};
use std::sync::Arc;
use switchyard_base::clock::Duration;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{ClassId, NodeId, ReplicaId, Seq, TaskId};
use switchyard_policies::admit::{Admitter, Arrival, QueueHead};
use switchyard_policies::queue::Item;
use switchyard_trace::trace::{AnySink, RejectReason, ResilienceEvent, Rule, Site};

/// Admission rules with their indices in the policy table.
pub(super) type AdmissionRules = Vec<(u8, Box<dyn Admitter>)>;

impl World {
    /// Marks `task` as dropped and returns the drop event. `admit` is the admission rule that
    /// decided it, if any. A task that is already dropped keeps its first reason.
    fn drop_task(
        &mut self,
        site: Site,
        task: TaskId,
        (reason, admit): (Failure, Option<u8>),
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        if let Some((_, drop_seq)) = self.tasks.flags_mut(task)?.dropped {
            return drop_seq;
        }
        let queue = self.backlog(task);
        let drop_seq = self.timeline.emit_resilience_event(
            sink,
            site,
            cause,
            ResilienceEvent::TaskDropped { task, reason, admit, queue },
        );
        self.tasks.flags_mut(task)?.dropped = Some((reason, drop_seq));
        drop_seq
    }

    /// Returns the number of tasks that wait for the servers that could run `task`.
    fn backlog(&self, task: TaskId) -> u32 {
        self.backlog_of(
            self.tasks.class_of(task).unwrap_or_default(),
            self.extensions.source_workers(task),
        )
    }

    /// Returns the backlog that a task of `class` finds on `workers`. An empty slice means all
    /// workers.
    pub(super) fn backlog_of(&self, class: ClassId, workers: &[NodeId]) -> u32 {
        // A worker's host server runs the tasks that are not in a container.
        let waiting = |&node: &NodeId| {
            self.workers[node].host_server.queue.len() + self.workers[node].inbox.len()
        };
        match workers {
            _ if self.extensions.class_endpoints(class).is_some() => {
                self.extensions.waiting_requests(Some(class), &self.workers)
            }
            [] if self.stats.flow.blocked() == 0 && !self.extensions.is_elastic() => {
                self.tally().waiting as u32
            }
            [] => {
                // Blocked tasks wait for I/O. The shown dispatcher is that of the latest serving
                // leader, if there is one.
                let in_io = self.workers.iter().flat_map(|worker| worker.blocked()).count()
                    + self.control_plane.shown_dispatcher().blocked.len();
                (self.tally().waiting as u32).saturating_sub(
                    in_io as u32 + self.extensions.waiting_requests(None, &self.workers),
                )
            }
            nodes => nodes.iter().map(waiting).sum::<usize>() as u32,
        }
    }

    /// Handles a client's message at the gateway.
    #[inline(never)]
    pub(in crate::world) fn on_gateway_message(
        &mut self,
        body: &MessageBody,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        match *body {
            MessageBody::Submit { task } => match self.apply_admission_rules(task, cause) {
                Ok(0.0) => self.on_submit(ReplicaId(0), task, cause, sink),
                Ok(delay) => {
                    self.timeline.set_timer_at(
                        self.timeline.now + Duration(delay.ceil() as u64),
                        Timer::GatewayRelease(task),
                    );
                }
                Err(refusal) => {
                    let cause = self.drop_task(Site::Gateway, task, refusal, cause, sink);
                    self.on_submit(ReplicaId(0), task, cause, sink);
                }
            },
            MessageBody::Cancel { task } => {
                let calls = self
                    .extensions
                    .expect_clients_mut()
                    .attempts
                    .get(task)
                    .map(|attempt| attempt.calls)
                    .unwrap_or_default();
                for child in calls.requests() {
                    self.timeline
                        .set_timer_at(self.timeline.now, Timer::GiveUp(child, Failure::Cancelled));
                }
                let cause =
                    self.drop_task(Site::Gateway, task, (Failure::Cancelled, None), cause, sink);
                self.recall_task(task, cause, sink);
            }
            _ => {}
        }
    }

    /// Applies the admission rules. Returns the time in microseconds for which the gateway delays
    /// `task`, or the reason for refusing it and the index of the rule that refused, if any.
    fn apply_admission_rules(
        &mut self,
        task: TaskId,
        cause: Option<Seq>,
    ) -> Result<f64, (Failure, Option<u8>)> {
        let Some(attempt) = self.extensions.expect_clients_mut().attempts.get_mut(task) else {
            return Ok(0.0);
        };
        attempt.cause = cause;
        let client = attempt.client;
        let mut rng = attempt.rng_for(DrawPurpose::Admission);
        if let Some(reason) =
            self.extensions.connect_failure(task, self.control_plane.ledger(), &self.workers)
        {
            return Err((reason, None));
        }
        let queue = self.backlog(task);
        let priority = self.tasks.get(task).map_or(0, |task| task.attributes.priority);
        let state = self.extensions.expect_resilience_mut();
        // Each tier of the call graph has its own admission rules.
        let depth = state.clients.client_group_mut(client).spec.depth;
        state.admission_rules[depth].iter_mut().try_fold(0.0, |delay: f64, (rule_index, rule)| {
            let arrival = Arrival { now: self.timeline.now, queue, priority, draw: rng.next_f64() };
            rule.admit(&arrival)
                .map(|rule_delay| delay.max(rule_delay))
                .map_err(|reason| (reason, Some(*rule_index)))
        })
    }

    #[inline(never)]
    pub(in crate::world) fn on_gateway_release(&mut self, task: TaskId, sink: &mut AnySink<'_>) {
        let cause = self
            .extensions
            .expect_clients_mut()
            .attempts
            .get(task)
            .and_then(|attempt| attempt.cause);
        self.on_submit(ReplicaId(0), task, cause, sink);
    }

    /// Recalls a task from its worker, if it has one and a dispatcher is active.
    pub(super) fn recall_task(&mut self, task: TaskId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        if let Some(control) = self.control_plane.serving_control()
            && let Some(&record) = self.control_plane.nodes[control.index()].ledger.get(task)
            && let (Some(TaskStatus::Assigned), Some(node)) = (record.status, record.node)
        {
            self.send_recall(control, node, task, record.attempt, cause, sink);
        }
    }

    /// Rejects a task that the dispatcher is handling if it is marked as dropped. Returns whether
    /// it was rejected.
    #[inline(never)]
    pub(in crate::world) fn reject_if_dropped(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        sink: &mut AnySink<'_>,
    ) -> bool {
        let Some((_, cause)) = self.tasks.drop_reason(task) else { return false };
        self.reject(control, task, RejectReason::Dropped, cause, sink);
        true
    }

    /// Checks a task that a server is about to run. Returns `true` if the server sends it back
    /// instead.
    #[inline(never)]
    pub(in crate::world) fn try_decline_task(
        &mut self,
        id: ServerId,
        item: &Item,
        sink: &mut AnySink<'_>,
    ) -> bool {
        // The candidates that the queue compared belong to the task's start event, so keep them out
        // of the events of a drop.
        let node = id.node;
        let task = item.task;
        let compared = std::mem::take(&mut self.timeline.decisions.candidates);
        if let Some(store) = self.extensions.shards_mut()
            && self.tasks.drop_reason(task).is_none()
        {
            match store.read_shard(node, task, &self.tasks, &self.keys, &mut self.timeline, sink) {
                ShardRead::Served => {}
                ShardRead::Failed => drop(self.drop_task(
                    Site::Worker(node),
                    task,
                    (Failure::Error, None),
                    None,
                    sink,
                )),
                ShardRead::Misdirected(cause) => {
                    self.return_to_dispatcher(id, item, ReturnReason::Dropped, cause, sink);
                    return true;
                }
            }
        }
        if let Some(clients) = self.extensions.clients()
            && let Some(&attempt) =
                clients.attempts.get(task).filter(|attempt| attempt.stage == AttemptStage::Open)
            && self.tasks.drop_reason(task).is_none()
            && let Err(refusal) = self.check_attempt(id, item, &attempt)
        {
            self.drop_task(Site::Worker(node), task, refusal, attempt.cause, sink);
        }
        let Some((_, cause)) = self.tasks.drop_reason(task) else {
            self.timeline.decisions.candidates = compared;
            return false;
        };
        self.return_to_dispatcher(id, item, ReturnReason::Dropped, cause, sink);
        true
    }

    /// Checks whether an attempt may run, draws whether it will fail or crash its worker, and sets
    /// its expiry timer.
    fn check_attempt(
        &mut self,
        id: ServerId,
        item: &Item,
        attempt: &Attempt,
    ) -> Result<(), (Failure, Option<u8>)> {
        if self.timeline.now >= attempt.deadline {
            return Err((Failure::Deadline, None));
        }
        let node = id.node;
        // Workers and containers are both numbered from 0, so workers' queues get even numbers and
        // containers' queues odd ones.
        let queue_number = self
            .workers
            .replica_at(id)
            .map_or(2 * node.index(), |replica| 2 * replica.container.index() + 1);
        let (queue, queue_length, since) = if self.active_policies.is_late_binding() {
            (0, self.control_plane.shown_dispatcher().central_queue.len(), item.arrival)
        } else {
            (queue_number, self.workers[id].queue.len(), item.queued)
        };
        let state = self.extensions.expect_resilience_mut();
        let head = QueueHead {
            now: self.timeline.now,
            queue,
            sojourn: self.timeline.now.since(since),
            behind: queue_length,
        };
        let spec = Arc::clone(&state.clients.client_group_mut(attempt.client).spec);
        let Attempt { mut failure, mut calls, .. } = *attempt;
        // A resumed task has already passed these checks.
        if item.done.is_zero() {
            if let Some(rule_index) = state.admission_rules[spec.depth]
                .iter_mut()
                .find_map(|(rule_index, rule)| rule.drops(&head).then_some(*rule_index))
            {
                return Err((Failure::Shed, Some(rule_index)));
            }
            let errors = &state.errors;
            let default_rate = if spec.calls.is_empty() { errors.rate } else { 0.0 };
            let rate = errors.nodes.get(&*self.workers[node].name).copied().unwrap_or(default_rate);
            let fails = attempt.rng_for(DrawPurpose::Error).next_f64() < rate
                || errors.overload.is_some_and(|queue_limit| queue_length >= queue_limit as usize);
            // A fast failure happens before the work is done instead of after it.
            if fails && errors.fast {
                return Err((Failure::Error, None));
            }
            failure = fails.then_some(Failure::Error);
            calls.restart();
        }
        if DrawPurpose::Poison.rng(attempt.key, 0).next_f64() < spec.poison_probability {
            // Crash halfway through the task, because an immediate crash could repeat without the
            // clock advancing.
            let after = Duration(self.workers[id].time_for_work(item.left.get()).0.div_ceil(2));
            let crash = DeferredAction::crash(&self.workers[node]);
            state.defer_action(after, crash, attempt.cause, &mut self.timeline);
        }
        self.timeline.event_queue.cancel(attempt.expiry_timer);
        let expiry = self.timeline.set_timer_at(attempt.deadline, Timer::Expire(node, item.task));
        state.clients.attempts.modify(item.task, |attempt| {
            attempt.failure = failure;
            attempt.calls = calls;
            attempt.expiry_timer = expiry;
        });
        Ok(())
    }

    #[inline(never)]
    pub(in crate::world) fn on_expiry(
        &mut self,
        node: NodeId,
        task: TaskId,
        sink: &mut AnySink<'_>,
    ) {
        let found = self.workers.find_in_servers(node, |server| {
            server.running.iter().position(|running| running.item.task == task)
        });
        let Some((id, index)) = found.filter(|(id, _)| !self.workers[*id].is_suspended) else {
            return;
        };
        let started = self.workers[id].running[index].start_event;
        let cause =
            self.drop_task(Site::Worker(node), task, (Failure::Deadline, None), started, sink);
        // `Rule::Order` marks a stop that no queue policy decided.
        self.stop_task(id, index, None, Rule::Order, ReturnReason::Dropped, cause, sink);
    }

    /// Reports to the client and the self-healing rules that `worker` has completed `task`, or that
    /// the task was rejected if `worker` is `None`.
    pub(in crate::world) fn record_task_outcome(
        &mut self,
        task: TaskId,
        worker: Option<NodeId>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let worked = self
            .control_plane
            .ledger()
            .get(task)
            .map_or(Duration::ZERO, |record| record.work.saturating_sub(record.remaining));
        let refusal = worker
            .is_none()
            .then(|| self.tasks.drop_reason(task).map_or(Failure::Shed, |(reason, _)| reason));
        let clients = self.extensions.expect_clients_mut();
        let mut failure = refusal;
        let mut is_client_waiting = true;
        if let Some(attempt) =
            clients.attempts.get_mut(task).filter(|attempt| attempt.stage == AttemptStage::Open)
        {
            failure = refusal.or(attempt.failure);
            is_client_waiting = attempt.awaited;
            attempt.stage = AttemptStage::Recorded;
            attempt.failure = failure;
            attempt.work_done += worked;
            self.timeline.event_queue.cancel(attempt.expiry_timer);
            if worker.is_some()
                && clients.groups[usize::from(attempt.client.source)].spec.depth == 0
            {
                clients.stats.add_to_trend(self.timeline.now, TrendLine::Served);
            }
        }
        if is_client_waiting && matches!(failure, None | Some(Failure::Error)) {
            self.signal_outcome_to_healing_rules(task, failure.is_none(), cause, sink);
        }
    }

    /// Sends the reply for a task that the leader has rejected, if the run has clients that wait
    /// for replies.
    #[inline(never)]
    pub(in crate::world) fn reply_rejected(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        match self.control_plane.replicated {
            Some(_) if self.extensions.has_clients() => self.send(
                Site::Control(control),
                Site::Gateway,
                MessageBody::Reply { task },
                cause,
                sink,
            ),
            _ => drop(self.forward_reply(task, cause, sink)),
        }
    }

    /// Notifies the gateway that `task` has ended. Returns `false` if the task is not an attempt of
    /// a request.
    #[inline(never)]
    pub(in crate::world) fn forward_reply(
        &mut self,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> bool {
        let clients = self.extensions.expect_clients_mut();
        let Some(attempt) = clients.attempts.get_mut(task) else { return false };
        if attempt.stage == AttemptStage::Recorded {
            attempt.stage = AttemptStage::Replied;
            attempt.cause = cause;
            self.continue_attempt(task, cause, sink);
        }
        true
    }

    /// Passes on the replies that were lost with the previous leader. It is called when a new
    /// leader announces itself.
    #[inline(never)]
    pub(in crate::world) fn forward_lost_replies(
        &mut self,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let open: Vec<_> =
            self.extensions.expect_clients_mut().attempts.iter().map(|(task, _)| task).collect();
        for task in open {
            self.forward_reply(task, cause, sink);
        }
    }
}

impl Resilience {
    pub(super) fn install_admission(&mut self, active_policies: &ActivePolicies) {
        let tiers = self.clients.groups.iter().map(|group| group.spec.depth + 1).max().unwrap_or(0);
        self.admission_rules = vec![active_policies.policies.admit.build(); tiers];
    }

    /// Excludes ejected workers and spares from a dispatcher's candidates, which a new leader or a
    /// worker's return may have added again.
    #[inline(never)]
    pub fn exclude_ejected_workers(&self, dispatcher: &mut Dispatcher) {
        for node in self.barred_workers() {
            if let Some(node_state) = dispatcher.nodes.get_mut(node.index()) {
                node_state.up = false;
            }
        }
    }
}

impl Extensions {
    /// Returns the number of unfinished attempts that their clients no longer wait for.
    pub fn abandoned_count(&self) -> u64 {
        let attempts = self.clients().into_iter().flat_map(|clients| clients.attempts.values());
        attempts.filter(|attempt| !attempt.awaited && attempt.stage == AttemptStage::Open).count()
            as u64
    }

    /// Returns whether `node` is ejected, a spare, or not among the workers of the task's source.
    pub fn is_excluded(&self, task: TaskId, node: NodeId) -> bool {
        let source_workers = self.source_workers(task);
        (!source_workers.is_empty() && !source_workers.contains(&node))
            || self.is_ejected_or_spare(node)
    }

    pub fn is_ejected_or_spare(&self, node: NodeId) -> bool {
        self.resilience().is_some_and(|state| state.barred_workers().any(|barred| barred == node))
    }

    /// Returns the workers that serve the task's source. An empty slice means all workers.
    pub fn source_workers(&self, task: TaskId) -> &[NodeId] {
        let group = self.clients().and_then(|clients| {
            clients.groups.get(usize::from(clients.attempts.get(task)?.client.source))
        });
        group.map_or(&[], |group| &group.spec.nodes)
    }

    /// Returns a failure if no worker would accept a connection for `task`. The gateway detects
    /// this at once.
    fn connect_failure(&self, task: TaskId, ledger: &Ledger, workers: &Workers) -> Option<Failure> {
        let source_workers = self.source_workers(task);
        let state = self.resilience()?;
        let all = (0..if source_workers.is_empty() { workers.len() as u16 } else { 0 }).map(NodeId);
        let is_up = |node: &NodeId| workers[*node].is_reachable() && !ledger.node(*node).down;
        let mut up = source_workers.iter().copied().chain(all).filter(is_up).peekable();
        match up.peek() {
            None => Some(Failure::Unreachable),
            Some(_) => up
                .all(|node| state.barred_workers().any(|barred| barred == node))
                .then_some(Failure::Ejected),
        }
    }
}

impl ClientPool {
    /// Excludes the candidates that have a copy of `task` or that it is migrating from, as long as
    /// one eligible candidate remains.
    #[inline(never)]
    pub fn exclude_hosts_of_copies(
        &self,
        task: TaskId,
        mut route: Option<&mut Route>,
        control_node: &mut ControlNode,
        tasks: &mut Tasks,
    ) {
        let request =
            self.attempts.get(task).and_then(|attempt| self.requests.get(attempt.request));
        let copies = request
            .into_iter()
            .flat_map(|request| &request.live_attempts)
            .filter(|copy| **copy != task);
        let migration_source = tasks
            .flags
            .get_mut(&task)
            .and_then(|flags| Some((flags.migration_source.take()?, None)));
        let copy_hosts = copies.filter_map(|copy| {
            Some((control_node.ledger.get(*copy)?.node?, tasks.get(*copy)?.container))
        });
        for (node, container) in copy_hosts.chain(migration_source) {
            let (candidates, hosts): (_, &[Host]) = match &mut route {
                Some(route) => (&mut route.candidates, &route.hosts),
                None => (&mut *control_node.dispatcher.nodes, &[]),
            };
            let is_other = |id: NodeId| {
                let (host_node, host_container) =
                    hosts.get(id.index()).copied().unwrap_or((id, None));
                host_node != node || container.is_some() && host_container != container
            };
            if candidates.iter().any(|candidate| candidate.eligible && is_other(candidate.id)) {
                candidates
                    .iter_mut()
                    .for_each(|candidate| candidate.eligible &= is_other(candidate.id));
            }
        }
    }
}
