//! The server's side of an attempt: admission at the gateway, the choice of workers, deadlines and
//! errors at a worker, the reply.
//!
//! A dropped task is marked in its [`TaskFlags`], and the dispatcher rejects it the next time it
//! handles it. So every task ends in the ledger, and its reply follows from that record. Flags are
//! visible everywhere at once, whereas the messages that return a task and the reply cross the
//! network.

use super::client_groups::DrawPurpose;
use super::client_metrics::TrendLine;
use super::requests::{Attempt, AttemptStage};
use super::{Timer, state};
use crate::view::TaskStatus;
use crate::world::World;
use crate::world::elastic::ShardRead;
use crate::world::network::message::{MessageBody, ReturnReason};
use crate::world::scheduler::route::{Host, Route};
use crate::world::workers::server::ServerId;
use std::sync::Arc;
use switchyard_base::clock::Duration;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{ClassId, NodeId, ReplicaId, Seq, TaskId};
use switchyard_policies::admit::{Admitter, Arrival, QueueHead};
use switchyard_policies::queue::Item;
use switchyard_scenario::Input;
use switchyard_trace::trace::{AnySink, RejectReason, ResilienceEvent, Rule, Site};

/// Admission rules with their indices in the policy table.
pub(super) type AdmissionRules = Vec<(u8, Box<dyn Admitter>)>;

/// Per-task state that is kept outside the ledger.
#[derive(Clone, Copy, Default)]
pub(super) struct TaskFlags {
    /// The reason why the task was dropped, and the event that reported it.
    pub dropped: Option<(Failure, Option<Seq>)>,
    /// The worker that the task is migrating from.
    pub migration_source: Option<NodeId>,
    /// Number of times that the task lost its worker after it had started.
    pub worker_losses: u32,
    /// Whether the canary balancer placed the task.
    pub canary: bool,
}

impl World {
    pub(super) fn install_admission(&mut self) {
        let state = state!(self);
        let layers =
            state.client_groups.iter().map(|group| group.spec.depth + 1).max().unwrap_or(0);
        state.admission_rules = vec![self.active_policies.policies.admit.build(); layers];
    }

    /// Returns the flags of `task`, or `None` if it has ended.
    pub(super) fn flags_mut(&mut self, task: TaskId) -> Option<&mut TaskFlags> {
        self.tasks.get(task).filter(|task| task.ended_at.is_none())?;
        Some(state!(self).task_flags.entry(task).or_default())
    }

    fn drop_reason(&self, task: TaskId) -> Option<(Failure, Option<Seq>)> {
        self.resilience.as_ref()?.task_flags.get(&task)?.dropped
    }

    /// Returns whether `task` is an attempt that its client has cancelled.
    pub(in crate::world) fn is_cancelled(&self, task: TaskId) -> bool {
        self.drop_reason(task).is_some_and(|(reason, _)| reason == Failure::Cancelled)
    }

    /// Returns the number of unfinished attempts that their clients no longer wait for.
    pub(in crate::world) fn abandoned_count(&self) -> u64 {
        let attempts = self.resilience.iter().flat_map(|state| state.attempts.values());
        attempts.filter(|attempt| !attempt.awaited && attempt.stage == AttemptStage::Open).count()
            as u64
    }

    /// Returns whether `node` is ejected, a spare, or not among the workers of the task's source.
    pub(in crate::world) fn is_excluded(&self, task: TaskId, node: NodeId) -> bool {
        let source_workers = self.source_workers(task);
        (!source_workers.is_empty() && !source_workers.contains(&node))
            || self.is_ejected_or_spare(node)
    }

    pub(in crate::world) fn is_ejected_or_spare(&self, node: NodeId) -> bool {
        self.resilience
            .as_ref()
            .is_some_and(|state| state.barred_workers().any(|barred| barred == node))
    }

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
        if let Some((_, drop_seq)) = self.flags_mut(task)?.dropped {
            return drop_seq;
        }
        let queue = self.backlog(task);
        let drop_seq = self.emit_incident(
            sink,
            site,
            cause,
            ResilienceEvent::TaskDropped { task, reason, admit, queue },
        );
        self.flags_mut(task)?.dropped = Some((reason, drop_seq));
        drop_seq
    }

    /// Returns the workers that serve the task's source. An empty slice means all workers.
    pub(in crate::world) fn source_workers(&self, task: TaskId) -> &[NodeId] {
        let group = self.resilience.as_ref().and_then(|state| {
            state.client_groups.get(usize::from(state.attempts.get(task)?.client.source))
        });
        group.map_or(&[], |group| &group.spec.nodes)
    }

    /// Returns the number of tasks that wait for the servers that could run `task`.
    fn backlog(&self, task: TaskId) -> u32 {
        self.backlog_of(self.class_of(task).unwrap_or_default(), self.source_workers(task))
    }

    /// Returns the backlog that a task of `class` finds on `workers`. An empty slice means all
    /// workers.
    pub(super) fn backlog_of(&self, class: ClassId, workers: &[NodeId]) -> u32 {
        let waiting = |node: &NodeId| {
            self.workers[node.index()].host_server.queue.len()
                + self.workers[node.index()].inbox.len()
        };
        match workers {
            _ if self.class_endpoints(class).is_some() => self.waiting_requests(Some(class)),
            [] if self.flow.blocked() == 0 && !self.is_elastic() => self.tally().waiting as u32,
            [] => {
                let in_io = self.workers.iter().flat_map(|worker| worker.blocked()).count()
                    + self.dispatcher().blocked.len();
                (self.tally().waiting as u32)
                    .saturating_sub(in_io as u32 + self.waiting_requests(None))
            }
            nodes => nodes.iter().map(waiting).sum::<usize>() as u32,
        }
    }

    /// Returns a failure if no worker would accept a connection for `task`. The gateway detects
    /// this at once.
    fn connect_failure(&self, task: TaskId) -> Option<Failure> {
        let source_workers = self.source_workers(task);
        let state = self.resilience.as_ref()?;
        let all =
            (0..if source_workers.is_empty() { self.workers.len() as u16 } else { 0 }).map(NodeId);
        let is_up = |node: &NodeId| {
            self.workers[node.index()].is_reachable() && !self.ledger().node(*node).down
        };
        let mut up = source_workers.iter().copied().chain(all).filter(is_up).peekable();
        match up.peek() {
            None => Some(Failure::Unreachable),
            Some(_) => up
                .all(|node| state.barred_workers().any(|barred| barred == node))
                .then_some(Failure::Ejected),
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
                    self.set_timer_at(
                        self.now + Duration(delay.ceil() as u64),
                        Timer::GatewayRelease(task),
                    );
                }
                Err(refusal) => {
                    let cause = self.drop_task(Site::Gateway, task, refusal, cause, sink);
                    self.on_submit(ReplicaId(0), task, cause, sink);
                }
            },
            MessageBody::Cancel { task } => {
                let calls = state!(self)
                    .attempts
                    .get(task)
                    .map(|attempt| attempt.calls)
                    .unwrap_or_default();
                for child in calls.requests() {
                    self.set_timer_at(self.now, Timer::GiveUp(child, Failure::Cancelled));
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
        let Some(attempt) = state!(self).attempts.get_mut(task) else { return Ok(0.0) };
        attempt.cause = cause;
        let client = attempt.client;
        let mut rng = attempt.rng_for(DrawPurpose::Admission);
        if let Some(reason) = self.connect_failure(task) {
            return Err((reason, None));
        }
        let queue = self.backlog(task);
        let priority = self.tasks.get(task).map_or(0, |task| task.attributes.priority);
        let state = state!(self);
        let depth = state.client_group_mut(client).spec.depth;
        state.admission_rules[depth].iter_mut().try_fold(0.0, |delay: f64, (rule_index, rule)| {
            let arrival = Arrival { now: self.now, queue, priority, draw: rng.next_f64() };
            rule.admit(&arrival)
                .map(|rule_delay| delay.max(rule_delay))
                .map_err(|reason| (reason, Some(*rule_index)))
        })
    }

    pub(super) fn on_gateway_release(&mut self, task: TaskId, sink: &mut AnySink<'_>) {
        let cause = state!(self).attempts.get(task).and_then(|attempt| attempt.cause);
        self.on_submit(ReplicaId(0), task, cause, sink);
    }

    /// Recalls a task from its worker, if it has one and a dispatcher is active.
    pub(super) fn recall_task(&mut self, task: TaskId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        if let Some(control) = self.serving_control()
            && let Some(&record) = self.control_nodes[control.index()].ledger.get(task)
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
        let Some((_, cause)) = self.drop_reason(task) else { return false };
        self.reject(control, task, RejectReason::Dropped, cause, sink);
        true
    }

    /// Excludes ejected workers and spares from a dispatcher's candidates, which a new leader or a
    /// worker's return may have added again.
    #[inline(never)]
    pub(in crate::world) fn exclude_ejected_workers(&mut self, control: ReplicaId) {
        for node in state!(self).barred_workers() {
            if let Some(node_state) =
                self.control_nodes[control.index()].dispatcher.nodes.get_mut(node.index())
            {
                node_state.up = false;
            }
        }
    }

    /// Makes a worker that was ejected or a spare available to the dispatchers again.
    pub(super) fn readmit_worker(&mut self, node: NodeId) {
        self.counts.last_change_at = self.now;
        for control in &mut self.control_nodes {
            if let Some(node_state) = control.dispatcher.nodes.get_mut(node.index()) {
                node_state.up = control.ledger.node(node).accepts_work();
                control.dispatcher.mark_capacity_may_have_grown();
            }
        }
    }

    /// Excludes the candidates that have a copy of `task` or that it is migrating from, as long as
    /// one eligible candidate remains.
    #[inline(never)]
    pub(in crate::world) fn exclude_hosts_of_copies(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        mut route: Option<&mut Route>,
    ) {
        let state = state!(self);
        let control = &mut self.control_nodes[control.index()];
        let request =
            state.attempts.get(task).and_then(|attempt| state.requests.get(attempt.request));
        let copies = request
            .into_iter()
            .flat_map(|request| &request.live_attempts)
            .filter(|copy| **copy != task);
        let copy_hosts = copies.filter_map(|copy| {
            Some((control.ledger.get(*copy)?.node?, self.tasks.get(*copy)?.container))
        });
        let migration_source = state
            .task_flags
            .get_mut(&task)
            .and_then(|flags| Some((flags.migration_source.take()?, None)));
        for (node, container) in copy_hosts.chain(migration_source) {
            let (candidates, hosts): (_, &[Host]) = match &mut route {
                Some(route) => (&mut route.candidates, &route.hosts),
                None => (&mut *control.dispatcher.nodes, &[]),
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
        let compared = std::mem::take(&mut self.candidates);
        if self.is_elastic() && self.drop_reason(task).is_none() {
            match self.read_shard(node, task, sink) {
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
        if let Some(&attempt) =
            state!(self).attempts.get(task).filter(|attempt| attempt.stage == AttemptStage::Open)
            && self.drop_reason(task).is_none()
            && let Err(refusal) = self.check_attempt(id, item, &attempt)
        {
            self.drop_task(Site::Worker(node), task, refusal, attempt.cause, sink);
        }
        let Some((_, cause)) = self.drop_reason(task) else {
            self.candidates = compared;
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
        if self.now >= attempt.deadline {
            return Err((Failure::Deadline, None));
        }
        let node = id.node;
        // Workers and containers are both numbered from 0, so workers' queues get even numbers and
        // containers' queues odd ones.
        let queue_number = self
            .replica_at(id)
            .map_or(2 * node.index(), |replica| 2 * replica.container.index() + 1);
        let (queue, queue_length, since) = if self.active_policies.is_late_binding() {
            (0, self.dispatcher().central_queue.len(), item.arrival)
        } else {
            (queue_number, self.workers[id].queue.len(), item.queued)
        };
        let state = state!(self);
        let head = QueueHead {
            now: self.now,
            queue,
            sojourn: self.now.since(since),
            behind: queue_length,
        };
        let spec = Arc::clone(&state.client_group_mut(attempt.client).spec);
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
            let rate = errors
                .nodes
                .get(&*self.workers[node.index()].name)
                .copied()
                .unwrap_or(default_rate);
            let fails = attempt.rng_for(DrawPurpose::Error).next_f64() < rate
                || errors.overload.is_some_and(|queue_limit| queue_length >= queue_limit as usize);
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
            self.defer_action(after, self.worker_action(node, Input::Crash), attempt.cause);
        }
        self.event_queue.cancel(attempt.expiry_timer);
        let expiry = self.set_timer_at(attempt.deadline, Timer::Expire(node, item.task));
        state!(self).attempts.modify(item.task, |attempt| {
            attempt.failure = failure;
            attempt.calls = calls;
            attempt.expiry_timer = expiry;
        });
        Ok(())
    }

    pub(super) fn on_expiry(&mut self, node: NodeId, task: TaskId, sink: &mut AnySink<'_>) {
        let found = self.find_in_servers(node, |server| {
            server.running.iter().position(|running| running.item.task == task)
        });
        let Some((id, index)) = found.filter(|(id, _)| !self.workers[*id].is_suspended) else {
            return;
        };
        let started = self.workers[id].running[index].start_event;
        let cause =
            self.drop_task(Site::Worker(node), task, (Failure::Deadline, None), started, sink);
        self.stop_task(id, index, None, Rule::Order, ReturnReason::Dropped, cause, sink);
    }

    /// Reacts to the ledger recording `task` as completed by `worker`, or as rejected if `worker`
    /// is `None`.
    pub(super) fn on_task_ended(
        &mut self,
        task: TaskId,
        worker: Option<NodeId>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let worked = self
            .ledger()
            .get(task)
            .map_or(Duration::ZERO, |record| record.work.saturating_sub(record.remaining));
        let refusal = worker
            .is_none()
            .then(|| self.drop_reason(task).map_or(Failure::Shed, |(reason, _)| reason));
        let state = state!(self);
        let mut failure = refusal;
        let mut awaited = true;
        if let Some(attempt) =
            state.attempts.get_mut(task).filter(|attempt| attempt.stage == AttemptStage::Open)
        {
            failure = refusal.or(attempt.failure);
            awaited = attempt.awaited;
            attempt.stage = AttemptStage::Recorded;
            attempt.failure = failure;
            attempt.work_done += worked;
            self.event_queue.cancel(attempt.expiry_timer);
            if worker.is_some()
                && state.client_groups[usize::from(attempt.client.source)].spec.depth == 0
            {
                state.client_stats.add_to_trend(self.now, TrendLine::Served);
            }
        }
        if awaited && matches!(failure, None | Some(Failure::Error)) {
            self.signal_answer(task, failure.is_none(), cause, sink);
        }
        state!(self).task_flags.remove(&task);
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
        match self.replicated_plane {
            Some(_) if self.has_clients() => self.send(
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
        let state = state!(self);
        let Some(attempt) = state.attempts.get_mut(task) else { return false };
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
        let open: Vec<_> = state!(self).attempts.iter().map(|(task, _)| task).collect();
        for task in open {
            self.forward_reply(task, cause, sink);
        }
    }
}
