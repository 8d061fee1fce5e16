//! The server's side of an attempt (one try of a client's request, which runs as a task): admission
//! at the gateway, deadlines and errors at a worker, the reply.
//!
//! A dropped task is marked in its `TaskFlags`, and the dispatcher rejects it the next time it
//! handles it. So every outermost task ends in the ledger (the control plane's state), and its
//! reply follows from that record. Flags are visible everywhere at once, whereas the messages that
//! return a task and the reply cross the network.

use super::Requests;
use super::attempts::{Attempt, AttemptStage};
use super::client_groups::DrawPurpose;
use super::client_metrics::TrendLine;
use crate::view::TaskStatus;
use crate::world::clients::source::Tasks;
use crate::world::context::{Context, ReadContext, read_context};
use crate::world::elastic::ShardRead;
use crate::world::extensions::Extensions;
use crate::world::network::message::{MessageBody, ReturnReason};
use crate::world::scheduler::policies::ActivePolicies;
use crate::world::scheduler::tiers::Routes;
use crate::world::setup::Setup;
use crate::world::supervision::{DeferredAction, Supervision};
use crate::world::timeline::Timeline;
use crate::world::workers::server::ServerId;
use crate::world::workers::table::Workers;
use crate::world::{Timer, World};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::failure::Failure;
use switchyard_base::ids::{ContainerId, NodeId, ReplicaId, Seq, TaskId};
use switchyard_policies::admit::{Admitter, Arrival, QueueHead};
use switchyard_policies::queue::Item;
use switchyard_scenario::Errors;
use switchyard_trace::trace::{AnySink, RejectReason, ResilienceEvent, Site};

/// Admission rules with their indices in the policy table.
pub(super) type AdmissionRules = Vec<(u8, Box<dyn Admitter>)>;

/// The reason for refusing an attempt, and the index of the policy that decided it, if any.
pub(in crate::world) type Refusal = (Failure, Option<u8>);

/// A queue for which admission rules keep separate state.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum QueueId {
    Central,
    Shared(usize),
    Server(ServerId),
    Container(ContainerId),
}

impl World {
    /// Marks `task` as dropped and returns the drop event. `admit` is the admission rule that
    /// decided it, if any. A task that is already dropped keeps its first reason.
    #[inline(never)]
    pub(in crate::world) fn drop_task(
        &mut self,
        site: Site,
        task: TaskId,
        (reason, admit): Refusal,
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

    /// Handles a client's message at the gateway.
    #[inline(never)]
    pub(in crate::world) fn on_gateway_message(
        &mut self,
        body: &MessageBody,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        match *body {
            MessageBody::Submit { task } => match self.admit_at_gateway(task, cause) {
                Ok(Duration::ZERO) => self.on_submit(ReplicaId(0), task, cause, sink),
                Ok(delay) => self.timeline.set_timer_after(delay, Timer::GatewayRelease(task)),
                Err(refusal) => {
                    let cause = self.drop_task(Site::Gateway, task, refusal, cause, sink);
                    self.on_submit(ReplicaId(0), task, cause, sink);
                }
            },
            MessageBody::Cancel { task } => {
                let cause =
                    self.drop_task(Site::Gateway, task, (Failure::Cancelled, None), cause, sink);
                self.recall_task(task, cause, sink);
            }
            _ => {}
        }
    }

    fn admit_at_gateway(&mut self, task: TaskId, cause: Option<Seq>) -> Result<Duration, Refusal> {
        // Ejections and spares change without a change of health.
        let may_bar_workers =
            self.extensions.supervision().is_some_and(Supervision::may_bar_workers);
        let requests = self.extensions.expect_requests_mut();
        let Some(attempt) = requests.attempts.get_mut(task) else { return Ok(Duration::ZERO) };
        attempt.cause = cause;
        let source = usize::from(attempt.client.source);
        let Requests { has_server_checks, health_changes, .. } = *requests;

        if may_bar_workers || requests.groups[source].connected_at != Some(health_changes) {
            if let Some(reason) = self.routing().connect_failure(task) {
                return Err((reason, None));
            }
            self.extensions.expect_requests_mut().groups[source].connected_at =
                Some(health_changes);
        }
        if has_server_checks { self.apply_admission_rules(task) } else { Ok(Duration::ZERO) }
    }

    /// Applies the admission rules, and returns the time for which they delay `task`.
    pub(super) fn apply_admission_rules(&mut self, task: TaskId) -> Result<Duration, Refusal> {
        let requests = self.extensions.expect_requests_mut();
        let Some(attempt) = requests.attempts.get(task) else { return Ok(Duration::ZERO) };
        let index = requests.groups[usize::from(attempt.client.source)].spec.admission_index;
        if requests.admission_rules[index].is_empty() {
            return Ok(Duration::ZERO);
        }

        let mut rng = attempt.rng_for(DrawPurpose::Admission);
        let queue = self.backlog(task);
        let priority = self.tasks.get(task).map_or(0, |task| task.attributes.priority);
        let mut delay = 0.0_f64;
        for (rule_index, rule) in &mut self.extensions.expect_requests_mut().admission_rules[index]
        {
            let arrival = Arrival { now: self.timeline.now, queue, priority, draw: rng.next_f64() };
            delay = delay.max(rule.admit(&arrival).map_err(|reason| (reason, Some(*rule_index)))?);
        }

        let delay = Duration(delay.ceil() as u64);
        if !delay.is_zero() {
            let until = self.timeline.now + delay;
            let attempts = &mut self.extensions.expect_requests_mut().attempts;
            attempts.modify(task, |attempt| attempt.held_until = until);
        }
        Ok(delay)
    }

    /// Recalls a task from its shared queue, or from its worker if a dispatcher is active.
    pub(in crate::world) fn recall_task(
        &mut self,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if !self.withdraw_request(task, sink)
            && let Some(control) = self.control_plane.serving_control()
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
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(in crate::world) fn try_decline_task(
        &mut self,
        id: ServerId,
        item: &Item,
        sink: &mut AnySink<'_>,
    ) -> bool {
        self.workers.mark_uncounted(id.node);
        let needs_check = item.attempt > 1
            || !self.tasks.flags.is_empty()
            || self.active_policies.policies.client.is_some()
            || self.extensions.shards().is_some()
            || self.extensions.requests().is_some_and(|requests| requests.has_server_checks);
        needs_check && self.check_start(id, item, sink)
    }

    #[inline(never)]
    fn check_start(&mut self, id: ServerId, item: &Item, sink: &mut AnySink<'_>) -> bool {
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

        if self.extensions.has_resilience()
            && self.tasks.drop_reason(task).is_none()
            && let Err(refusal) = (self.parts.expect_resilience().check_attempt)(self, id, item)
        {
            let cause = self.extensions.expect_requests_mut().attempt_cause(task);
            self.drop_task(Site::Worker(node), task, refusal, cause, sink);
        }

        let Some((_, cause)) = self.tasks.drop_reason(task) else {
            self.timeline.decisions.candidates = compared;
            return false;
        };
        self.return_to_dispatcher(id, item, ReturnReason::Dropped, cause, sink);
        true
    }

    #[inline(never)]
    pub(in crate::world) fn on_expiry(
        &mut self,
        node: NodeId,
        task: TaskId,
        sink: &mut AnySink<'_>,
    ) {
        let found = self.workers.find_started(node, task, &self.tasks, &self.setup);
        let Some((id, item, started)) = found.filter(|(id, ..)| !self.workers[*id].is_suspended)
        else {
            return;
        };
        let cause =
            self.drop_task(Site::Worker(node), task, (Failure::Deadline, None), started, sink);
        self.withdraw(id, &item, ReturnReason::Dropped, cause, sink);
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
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(in crate::world) fn forward_reply(
        &mut self,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> bool {
        let requests = self.extensions.expect_requests_mut();
        let Some(attempt) = requests.attempts.get_mut(task) else { return false };
        if attempt.stage == AttemptStage::Recorded {
            attempt.stage = AttemptStage::Replied;
            let client = Site::Client(attempt.class);
            self.send(Site::Gateway, client, MessageBody::Reply { task }, cause, sink);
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
            self.extensions.expect_requests_mut().attempts.iter().map(|(task, _)| task).collect();
        for task in open {
            self.forward_reply(task, cause, sink);
        }
    }
}

impl Requests {
    /// Replaces the admission rules of all classes that do not set their own.
    pub(in crate::world) fn install_admission(
        &mut self,
        active_policies: &ActivePolicies,
        setup: &Setup,
    ) {
        for (index, (group, source)) in self.groups.iter().zip(&setup.sources).enumerate() {
            if group.spec.admission_index == index && source.admit.is_none() {
                self.admission_rules[index] = active_policies.policies.admit.build();
            }
        }
        self.has_server_checks |= self.admission_rules.iter().any(|rules| !rules.is_empty());
    }

    /// Builds the admission rules that classes set themselves. Returns the index of each source's
    /// rules, given its depth in the graph of calls.
    ///
    /// The default rules belong to a tier. Classes that receive no calls count as one tier if they
    /// have the same replicas and settings.
    pub(super) fn add_admission(
        &mut self,
        depths: &[usize],
        routes: &Routes,
        setup: &Setup,
    ) -> Vec<usize> {
        let mut is_called = vec![false; setup.tiers.len()];
        for (source, depth) in setup.sources.iter().zip(depths) {
            is_called[source.tier] |= *depth > 0;
        }

        let mut by_class = vec![None; setup.classes.len()];
        let mut by_tier = vec![None; setup.tiers.len()];
        let mut by_group = Vec::new();
        let mut indices = Vec::new();
        for (index, source) in setup.sources.iter().enumerate() {
            let first = if source.admit.is_some() {
                &mut by_class[source.class.index()]
            } else if is_called[source.tier] {
                &mut by_tier[source.tier]
            } else {
                let group = routes.group_number(source.tier);
                by_group.resize(by_group.len().max(group + 1), None);
                &mut by_group[group]
            };
            let first = *first.get_or_insert(index);
            indices.push(first);
            self.admission_rules.push(match &source.admit {
                Some(admit) if first == index => admit.build(),
                _ => Vec::new(),
            });
        }
        indices
    }

    /// Applies the admission rules that drop from the head of a queue, and the injected errors.
    #[inline(never)]
    fn check_first_start(
        &mut self,
        id: ServerId,
        item: &Item,
        head: &QueueHead,
        workers: &Workers,
    ) -> Result<(), Refusal> {
        let Some(attempt) = self.attempts.get_mut(item.task) else { return Ok(()) };
        let spec = &self.groups[usize::from(attempt.client.source)].spec;
        for (rule_index, rule) in &mut self.admission_rules[spec.admission_index] {
            if rule.drops(head) {
                return Err((Failure::Shed, Some(*rule_index)));
            }
        }

        let errors = &self.errors;
        let default_rate = if spec.calls.is_empty() { errors.rate } else { 0.0 };
        let rate = errors.nodes.get(&*workers[id.node].name).copied().unwrap_or(default_rate);
        let fails = attempt.rng_for(DrawPurpose::Error).next_f64() < rate
            || errors.overload.is_some_and(|queue_limit| head.behind >= queue_limit as usize);
        // A fast failure happens before the work is done instead of after it.
        if fails && errors.fast {
            return Err((Failure::Error, None));
        }
        attempt.failure = fails.then_some(Failure::Error);
        Ok(())
    }

    /// Records that `task` was completed or rejected, after the work `worked`.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub fn record_task_end(
        &mut self,
        task: TaskId,
        is_completed: bool,
        worked: Duration,
        tasks: &Tasks,
        timeline: &mut Timeline,
    ) {
        let attempt = self.attempts.get_mut(task);
        let Some(attempt) = attempt.filter(|attempt| attempt.stage == AttemptStage::Open) else {
            return;
        };
        attempt.stage = AttemptStage::Recorded;
        attempt.answer.work += worked;
        timeline.event_queue.cancel(attempt.expiry_timer);

        if !is_completed {
            let reason = tasks.drop_reason(task).map_or(Failure::Shed, |(reason, _)| reason);
            attempt.failure = Some(reason);
        } else if self.groups[usize::from(attempt.client.source)].spec.depth == 0 {
            self.stats.add_to_trend(timeline.now, TrendLine::Served);
        }
        if attempt.calls.waits_on.is_some() {
            self.recall_outdated_copy(task, timeline);
        }
    }

    /// Returns the event that causes the next step of the attempt `task`.
    pub(super) fn attempt_cause(&self, task: TaskId) -> Option<Seq> {
        self.attempts.get(task)?.cause
    }

    /// Injects `errors` from now on, with each group, label or region replaced by the workers that
    /// it selects now.
    pub fn set_errors(&mut self, errors: &Errors, cx: &ReadContext<'_>) {
        let mut nodes = errors.nodes.clone();
        nodes.retain(|name, _| cx.workers.contains_name(name));
        for (selector, &rate) in &errors.nodes {
            for name in cx
                .sites()
                .selected_workers(selector)
                .filter(|name| !errors.nodes.contains_key(name))
            {
                let highest = nodes.entry(name).or_insert(rate);
                *highest = highest.max(rate);
            }
        }

        self.errors = Errors { nodes, ..*errors };
        self.has_server_checks = true;
    }

    /// Describes the queue that `item` has just left to start on server `id`.
    fn queue_head(
        &mut self,
        id: ServerId,
        item: &Item,
        routes: &Routes,
        cx: &ReadContext<'_>,
    ) -> QueueHead {
        let (key, behind, since) =
            if cx.workers.waits_centrally(id, item.task, cx.tasks, cx.active_policies) {
                (
                    QueueId::Central,
                    cx.control_plane.shown_dispatcher().central_queue.len(),
                    item.arrival,
                )
            } else if let Some((number, queue)) =
                routes.shared_queue_of(item.task, cx.tasks, cx.setup)
            {
                (QueueId::Shared(number), queue.len(), item.arrival)
            } else {
                let key = cx
                    .workers
                    .replica_at(id)
                    .map_or(QueueId::Server(id), |replica| QueueId::Container(replica.container));
                (key, cx.workers[id].queue.len(), item.queued)
            };

        let numbers = &mut self.queue_numbers;
        let index =
            numbers.binary_search_by_key(&key, |(other, _)| *other).unwrap_or_else(|index| {
                numbers.insert(index, (key, numbers.len()));
                index
            });
        let (_, queue) = numbers[index];
        let now = cx.now;
        QueueHead { now, queue, sojourn: now.since(since), behind }
    }
}

impl Extensions {
    /// Returns the number of unfinished attempts that their clients no longer wait for.
    pub fn abandoned_count(&self) -> u64 {
        let attempts = self.requests().into_iter().flat_map(|requests| requests.attempts.values());
        attempts.filter(|attempt| !attempt.awaited && attempt.stage == AttemptStage::Open).count()
            as u64
    }

    /// Checks whether an attempt may run, draws whether it will fail or crash its worker, and sets
    /// its expiry timer.
    pub fn check_attempt(
        &mut self,
        id: ServerId,
        item: &Item,
        routes: &Routes,
        cx: &mut Context<'_>,
    ) -> Result<(), Refusal> {
        let requests = self.expect_requests_mut();
        let attempt = requests.attempts.get_mut(item.task);
        let Some(attempt) = attempt.filter(|attempt| attempt.stage == AttemptStage::Open) else {
            return Ok(());
        };
        if cx.timeline.now >= attempt.deadline {
            return Err((Failure::Deadline, None));
        }

        let spec = &requests.groups[usize::from(attempt.client.source)].spec;
        let Attempt { key, deadline, cause, .. } = *attempt;
        let is_poison = spec.poison_probability > 0.0
            && DrawPurpose::Poison.rng(key, 0).next_f64() < spec.poison_probability;

        // A resumed task has already passed these checks.
        if item.done.is_zero() {
            attempt.failure = None;
            attempt.answer.is_degraded = false;
            let errors = &requests.errors;
            let may_fail =
                errors.rate > 0.0 || errors.overload.is_some() || !errors.nodes.is_empty();
            if may_fail || !requests.admission_rules[spec.admission_index].is_empty() {
                let head =
                    self.expect_requests_mut().queue_head(id, item, routes, &read_context!(cx));
                self.expect_requests_mut().check_first_start(id, item, &head, cx.workers)?;
            }
        }

        if is_poison {
            // Crash halfway through the task, because an immediate crash could repeat without the
            // clock advancing.
            let after = Duration(cx.workers[id].time_for_work(item.left.get()).0.div_ceil(2));
            let crash = DeferredAction::crash(&cx.workers[id.node]);
            self.expect_supervision_mut().defer_action(after, crash, cause, cx.timeline);
        }
        if deadline != Time::NEVER
            && let Some(attempt) = self.expect_requests_mut().attempts.get_mut(item.task)
        {
            cx.timeline.event_queue.cancel(attempt.expiry_timer);
            attempt.expiry_timer =
                cx.timeline.set_timer_at(deadline, Timer::Expire(id.node, item.task));
        }
        Ok(())
    }
}
