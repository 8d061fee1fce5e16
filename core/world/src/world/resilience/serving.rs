//! The server's side of an attempt: admission at the gateway, the choice of workers, deadlines and errors at a worker, the reply.
//!
//! A task that is dropped gets a [`TaskFlags`], and the dispatcher rejects it the next time it has it in hand. So every task ends in
//! the ledger, and its reply follows from that record. Marks are known everywhere at once; the messages that bring a task back
//! and the reply cross the network.

use super::callers::DrawPurpose;
use super::requests::{Attempt, AttemptStage};
use super::tally::TrendLine;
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
use switchyard_policies::admit::{Admitter, Arrival, Head};
use switchyard_policies::queue::Item;
use switchyard_scenario::Input;
use switchyard_trace::trace::{AnySink, Incident, RejectReason, Rule, Site};

/// Admission rules with their places in the table.
pub(super) type AdmissionRules = Vec<(u8, Box<dyn Admitter>)>;

/// What is noted of a task beside the ledger.
#[derive(Clone, Copy, Default)]
pub(super) struct TaskFlags {
    /// Why it is dropped, and the event that told so.
    pub dropped: Option<(Failure, Option<Seq>)>,
    /// The worker that it migrates from.
    pub avoids: Option<NodeId>,
    /// How many workers were lost after it had begun.
    pub losses: u32,
    /// Whether the balancer on trial placed it.
    pub canary: bool,
}

impl World {
    pub(super) fn install_admission(&mut self) {
        let state = state!(self);
        let layers = state.client_groups.iter().map(|group| group.spec.depth + 1).max().unwrap_or(0);
        state.admission_rules = vec![self.active_policies.policies.admit.build(); layers];
    }

    /// `None` for a task that has ended.
    pub(super) fn flags_mut(&mut self, task: TaskId) -> Option<&mut TaskFlags> {
        self.tasks.get(task).filter(|known| known.ended_at.is_none())?;
        Some(state!(self).task_flags.entry(task).or_default())
    }

    fn drop_reason(&self, task: TaskId) -> Option<(Failure, Option<Seq>)> {
        self.resilience.as_ref()?.task_flags.get(&task)?.dropped
    }

    /// True for an attempt that its client has withdrawn.
    pub(in crate::world) fn is_cancelled(&self, task: TaskId) -> bool {
        self.drop_reason(task).is_some_and(|(reason, _)| reason == Failure::Cancelled)
    }

    /// How many attempts have not ended although their clients wait for them no more.
    pub(in crate::world) fn abandoned_count(&self) -> u64 {
        let attempts = self.resilience.iter().flat_map(|state| state.attempts.values());
        attempts.filter(|attempt| !attempt.awaited && attempt.stage == AttemptStage::Open).count() as u64
    }

    /// True when a worker is ejected, a spare, or not among those of the task's source.
    pub(in crate::world) fn is_excluded(&self, task: TaskId, node: NodeId) -> bool {
        let own = self.own_workers(task);
        (!own.is_empty() && !own.contains(&node)) || self.is_barred(node)
    }

    pub(in crate::world) fn is_barred(&self, node: NodeId) -> bool {
        self.resilience.as_ref().is_some_and(|state| state.barred_workers().any(|barred| barred == node))
    }

    /// `admit` is the admission rule that decided it, if one did. The first reason stands.
    fn drop_task(
        &mut self,
        site: Site,
        task: TaskId,
        (reason, admit): (Failure, Option<u8>),
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        if let Some((_, told)) = self.flags_mut(task)?.dropped {
            return told;
        }
        let queue = self.backlog(task);
        let told = self.emit_incident(sink, site, cause, Incident::TaskDropped { task, reason, admit, queue });
        self.flags_mut(task)?.dropped = Some((reason, told));
        told
    }

    /// The workers of a task's source; empty for all.
    pub(in crate::world) fn own_workers(&self, task: TaskId) -> &[NodeId] {
        let group = self
            .resilience
            .as_ref()
            .and_then(|state| state.client_groups.get(usize::from(state.attempts.get(task)?.client.source)));
        group.map_or(&[], |group| &group.spec.nodes)
    }

    /// How many tasks wait for the servers that could run this one.
    fn backlog(&self, task: TaskId) -> u32 {
        self.backlog_of(self.class_of(task).unwrap_or_default(), self.own_workers(task))
    }

    /// The same for a class on these workers; none stands for all.
    pub(super) fn backlog_of(&self, class: ClassId, workers: &[NodeId]) -> u32 {
        let waiting =
            |node: &NodeId| self.workers[node.index()].own_server.queue.len() + self.workers[node.index()].inbox.len();
        match workers {
            _ if self.endpoints_of(class).is_some() => self.waiting_requests(Some(class)),
            [] if self.flow.blocked() == 0 && !self.is_elastic() => self.tally().waiting as u32,
            [] => {
                let in_io = self.workers.iter().flat_map(|it| it.blocked()).count() + self.dispatcher().blocked.len();
                (self.tally().waiting as u32).saturating_sub(in_io as u32 + self.waiting_requests(None))
            }
            nodes => nodes.iter().map(waiting).sum::<usize>() as u32,
        }
    }

    /// The gateway finds out at once that no worker would take a connection.
    fn connect_failure(&self, task: TaskId) -> Option<Failure> {
        let own = self.own_workers(task);
        let state = self.resilience.as_ref()?;
        let all = (0..if own.is_empty() { self.workers.len() as u16 } else { 0 }).map(NodeId);
        let is_up = |node: &NodeId| self.workers[node.index()].is_reachable() && !self.ledger().node(*node).down;
        let mut up = own.iter().copied().chain(all).filter(is_up).peekable();
        match up.peek() {
            None => Some(Failure::Unreachable),
            Some(_) => up.all(|node| state.barred_workers().any(|barred| barred == node)).then_some(Failure::Ejected),
        }
    }

    /// A client's message is at the gateway.
    #[inline(never)]
    pub(in crate::world) fn on_gateway_message(
        &mut self,
        body: &MessageBody,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        match *body {
            MessageBody::Submit { task } => match self.admission(task, cause) {
                Ok(0.0) => self.on_submit(ReplicaId(0), task, cause, sink),
                Ok(delay) => {
                    self.set_timer_at(self.now + Duration(delay.ceil() as u64), Timer::GatewayRelease(task));
                }
                Err(refusal) => {
                    let cause = self.drop_task(Site::Gateway, task, refusal, cause, sink);
                    self.on_submit(ReplicaId(0), task, cause, sink);
                }
            },
            MessageBody::Cancel { task } => {
                let calls = state!(self).attempts.get(task).map(|attempt| attempt.calls).unwrap_or_default();
                for child in calls.requests() {
                    self.set_timer_at(self.now, Timer::GiveUp(child, Failure::Cancelled));
                }
                let cause = self.drop_task(Site::Gateway, task, (Failure::Cancelled, None), cause, sink);
                self.recall_task(task, cause, sink);
            }
            _ => {}
        }
    }

    /// For how many microseconds the gateway holds a task back, or why it refuses it.
    fn admission(&mut self, task: TaskId, cause: Option<Seq>) -> Result<f64, (Failure, Option<u8>)> {
        let Some(attempt) = state!(self).attempts.get_mut(task) else { return Ok(0.0) };
        attempt.cause = cause;
        let who = attempt.client;
        let mut rng = attempt.rng_for(DrawPurpose::Admission);
        if let Some(reason) = self.connect_failure(task) {
            return Err((reason, None));
        }
        let queue = self.backlog(task);
        let priority = self.tasks.get(task).map_or(0, |task| task.attributes.priority);
        let state = state!(self);
        let depth = state.group(who).spec.depth;
        state.admission_rules[depth].iter_mut().try_fold(0.0, |delay: f64, (place, rule)| {
            let arrival = Arrival { now: self.now, queue, priority, draw: rng.unit() };
            rule.admit(&arrival).map(|own| delay.max(own)).map_err(|reason| (reason, Some(*place)))
        })
    }

    pub(super) fn on_gateway_release(&mut self, task: TaskId, sink: &mut AnySink<'_>) {
        let cause = state!(self).attempts.get(task).and_then(|attempt| attempt.cause);
        self.on_submit(ReplicaId(0), task, cause, sink);
    }

    /// Recalls a task from its worker, if it has one and a dispatcher is at work.
    pub(super) fn recall_task(&mut self, task: TaskId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        if let Some(control) = self.serving_control()
            && let Some(&record) = self.control_nodes[control.index()].ledger.get(task)
            && let (Some(TaskStatus::Assigned), Some(node)) = (record.status, record.node)
        {
            self.recall(control, node, task, record.attempt, cause, sink);
        }
    }

    /// The dispatcher has a task in hand; true when it rejects it.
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

    /// Takes ejected workers and spares out of a dispatcher's choice. A new leader, or a worker's return, has put them in.
    #[inline(never)]
    pub(in crate::world) fn apply_bars(&mut self, control: ReplicaId) {
        for node in state!(self).barred_workers() {
            if let Some(known) = self.control_nodes[control.index()].dispatcher.nodes.get_mut(node.index()) {
                known.up = false;
            }
        }
    }

    pub(super) fn lift_bar(&mut self, node: NodeId) {
        self.counts.last_change_at = self.now;
        for control in &mut self.control_nodes {
            if let Some(known) = control.dispatcher.nodes.get_mut(node.index()) {
                known.up = control.ledger.node(node).accepts();
                control.dispatcher.note_possible_capacity();
            }
        }
    }

    /// As long as one eligible candidate stays, takes out those that have a copy of the task or that it migrates from.
    #[inline(never)]
    pub(in crate::world) fn avoid_copies(&mut self, control: ReplicaId, task: TaskId, mut route: Option<&mut Route>) {
        let state = state!(self);
        let control = &mut self.control_nodes[control.index()];
        let request = state.attempts.get(task).and_then(|attempt| state.requests.get(attempt.request));
        let copies = request.into_iter().flat_map(|request| &request.live_attempts).filter(|copy| **copy != task);
        let taken =
            copies.filter_map(|copy| Some((control.ledger.get(*copy)?.node?, self.tasks.get(*copy)?.container)));
        let left = state.task_flags.get_mut(&task).and_then(|mark| Some((mark.avoids.take()?, None)));
        for (node, container) in taken.chain(left) {
            let (candidates, hosts): (_, &[Host]) = match &mut route {
                Some(route) => (&mut route.candidates, &route.hosts),
                None => (&mut *control.dispatcher.nodes, &[]),
            };
            let is_other = |id: NodeId| {
                let host = hosts.get(id.index()).copied().unwrap_or((id, None));
                host.0 != node || container.is_some() && host.1 != container
            };
            if candidates.iter().any(|candidate| candidate.eligible && is_other(candidate.id)) {
                candidates.iter_mut().for_each(|candidate| candidate.eligible &= is_other(candidate.id));
            }
        }
    }

    /// A server is about to run a task; true when it sends it back instead.
    #[inline(never)]
    pub(in crate::world) fn try_decline(&mut self, id: ServerId, item: &Item, sink: &mut AnySink<'_>) -> bool {
        // What the queue compared belongs to the start, not to the events of a drop.
        let node = id.node;
        let task = item.task;
        let compared = std::mem::take(&mut self.candidates);
        if self.is_elastic() && self.drop_reason(task).is_none() {
            match self.read_shard(node, task, sink) {
                ShardRead::Served => {}
                ShardRead::Failed => drop(self.drop_task(Site::Worker(node), task, (Failure::Error, None), None, sink)),
                ShardRead::Misdirected(cause) => {
                    self.send_back(id, item, ReturnReason::Dropped, cause, sink);
                    return true;
                }
            }
        }
        if let Some(&attempt) = state!(self).attempts.get(task).filter(|attempt| attempt.stage == AttemptStage::Open)
            && self.drop_reason(task).is_none()
            && let Err(refusal) = self.check_attempt(id, item, &attempt)
        {
            self.drop_task(Site::Worker(node), task, refusal, attempt.cause, sink);
        }
        let Some((_, cause)) = self.drop_reason(task) else {
            self.candidates = compared;
            return false;
        };
        self.send_back(id, item, ReturnReason::Dropped, cause, sink);
        true
    }

    /// Whether an attempt may run, and what is going to become of it.
    fn check_attempt(&mut self, id: ServerId, item: &Item, attempt: &Attempt) -> Result<(), (Failure, Option<u8>)> {
        if self.now >= attempt.deadline {
            return Err((Failure::Deadline, None));
        }
        let node = id.node;
        // Workers and containers are both numbered from 0, so their queues take turns.
        let number = self.replica_at(id).map_or(2 * node.index(), |replica| 2 * replica.container.index() + 1);
        let (queue, behind, since) = if self.active_policies.is_late_binding() {
            (0, self.dispatcher().central_queue.len(), item.arrival)
        } else {
            (number, self.workers[id].queue.len(), item.queued)
        };
        let state = state!(self);
        let head = Head { now: self.now, queue, sojourn: self.now.since(since), behind };
        let spec = Arc::clone(&state.group(attempt.client).spec);
        let Attempt { mut failure, mut calls, .. } = *attempt;
        // A task that resumes has been through this.
        if item.done.is_zero() {
            if let Some(place) = state.admission_rules[spec.depth]
                .iter_mut()
                .find_map(|(place, rule)| rule.drops(&head).then_some(*place))
            {
                return Err((Failure::Shed, Some(place)));
            }
            let errors = &state.errors;
            let common = if spec.calls.is_empty() { errors.rate } else { 0.0 };
            let rate = errors.nodes.get(&*self.workers[node.index()].name).copied().unwrap_or(common);
            let fails = attempt.rng_for(DrawPurpose::Error).unit() < rate
                || errors.overload.is_some_and(|most| behind >= most as usize);
            if fails && errors.fast {
                return Err((Failure::Error, None));
            }
            failure = fails.then_some(Failure::Error);
            calls.restart();
        }
        if DrawPurpose::Poison.of(attempt.key, 0).unit() < spec.poison {
            // Half way through: a crash at once could repeat without the clock moving.
            let after = Duration(self.workers[id].time_for(item.left.get()).0.div_ceil(2));
            self.defer(after, self.worker_action(node, Input::Crash), attempt.cause);
        }
        self.event_queue.cancel(attempt.expiry_timer);
        let expiry = self.set_timer_at(attempt.deadline, Timer::Expire(node, item.task));
        state!(self).attempts.modify(item.task, |it| {
            it.failure = failure;
            it.calls = calls;
            it.expiry_timer = expiry;
        });
        Ok(())
    }

    pub(super) fn on_expiry(&mut self, node: NodeId, task: TaskId, sink: &mut AnySink<'_>) {
        let found = self.find_in_servers(node, |server| server.running.iter().position(|it| it.item.task == task));
        let Some((id, index)) = found.filter(|(id, _)| !self.workers[*id].is_held) else { return };
        let started = self.workers[id].running[index].start_event;
        let cause = self.drop_task(Site::Worker(node), task, (Failure::Deadline, None), started, sink);
        self.stop_task(id, index, None, Rule::Order, ReturnReason::Dropped, cause, sink);
    }

    /// The ledger has a task as completed by a worker, or as rejected.
    pub(super) fn on_task_ended(
        &mut self,
        task: TaskId,
        worker: Option<NodeId>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let worked =
            self.ledger().get(task).map_or(Duration::ZERO, |record| record.work.saturating_sub(record.remaining));
        let refusal = worker.is_none().then(|| self.drop_reason(task).map_or(Failure::Shed, |dropped| dropped.0));
        let state = state!(self);
        let mut failure = refusal;
        let mut awaited = true;
        if let Some(attempt) = state.attempts.get_mut(task).filter(|attempt| attempt.stage == AttemptStage::Open) {
            failure = refusal.or(attempt.failure);
            awaited = attempt.awaited;
            attempt.stage = AttemptStage::Recorded;
            attempt.failure = failure;
            attempt.work_done += worked;
            self.event_queue.cancel(attempt.expiry_timer);
            if worker.is_some() && state.client_groups[usize::from(attempt.client.source)].spec.depth == 0 {
                state.tally.count(self.now, TrendLine::Served);
            }
        }
        if awaited && matches!(failure, None | Some(Failure::Error)) {
            self.signal_answer(task, failure.is_none(), cause, sink);
        }
        state!(self).task_flags.remove(&task);
    }

    /// The leader has rejected a task, and says so if a client waits for it.
    #[inline(never)]
    pub(in crate::world) fn reply_rejected(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        match self.replicated_plane {
            Some(_) if self.has_clients() => {
                self.send(Site::Control(control), Site::Gateway, MessageBody::Reply { task }, cause, sink)
            }
            _ => drop(self.pass_reply(task, cause, sink)),
        }
    }

    /// The gateway learns that a task has ended; false when it is no attempt.
    #[inline(never)]
    pub(in crate::world) fn pass_reply(&mut self, task: TaskId, cause: Option<Seq>, sink: &mut AnySink<'_>) -> bool {
        let state = state!(self);
        let Some(attempt) = state.attempts.get_mut(task) else { return false };
        if attempt.stage == AttemptStage::Recorded {
            attempt.stage = AttemptStage::Replied;
            attempt.cause = cause;
            self.continue_attempt(task, cause, sink);
        }
        true
    }

    /// A new leader's announcement stands for the replies that its predecessor took with it.
    #[inline(never)]
    pub(in crate::world) fn pass_lost_replies(&mut self, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let open: Vec<_> = state!(self).attempts.iter().map(|(task, _)| task).collect();
        for task in open {
            self.pass_reply(task, cause, sink);
        }
    }
}
