//! The delivery of one attempt at a call: from the caller's worker to a replica, and the reply.
//!
//! A call is a task with the usual events, but no gateway, leader or ledger takes part. The
//! callee's admission rules and queue limit are applied before the call leaves, so a refusal takes
//! no time. A shared queue is on no node, so a message crosses no link on its way to a consumer.

use super::Requests;
use super::attempts::{Attempt, AttemptStage};
use super::calls::{CallOrigin, CallerStep};
use super::connections::PoolId;
use crate::world::clients::source::Tasks;
use crate::world::extensions::Extensions;
use crate::world::network::link::Envelope;
use crate::world::network::message::MessageBody;
use crate::world::scheduler::route::Host;
use crate::world::timeline::Timeline;
use crate::world::workers::server::ServerId;
use crate::world::workers::table::Workers;
use crate::world::{Timer, World};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::TimerId;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{NodeId, Seq, TaskId};
use switchyard_policies::queue::Item;
use switchyard_trace::trace::{AnySink, DecisionReason, EventKind, RejectReason, Site};

/// The part of an attempt that only a call has.
#[derive(Clone, Copy)]
pub(super) struct CallDelivery {
    /// The calling replica. A consumer takes its place when it takes a message.
    pub caller: ServerId,
    pub is_async: bool,
    /// Whether the call is a message, which belongs to the shared queue of its tier.
    pub is_message: bool,
    pub state: CallState,
    /// The replica to which the call was sent.
    pub host: Option<Host>,
    /// The work that is left to do.
    pub remaining: Duration,
    /// The pool of the connection that the call holds.
    pub connection: Option<PoolId>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum CallState {
    /// The call waits for a connection, or has just been given one.
    Connecting,
    /// The call has no replica yet. An admission rule delays it, or it is in a shared queue.
    Unassigned,
    /// The call is on the network.
    Sent,
    /// The call is on its replica.
    Received,
    /// Only the reply is left.
    Ended,
}

impl Attempt {
    /// Lets the consumer on `node` take the message `task`, and starts its visibility `timeout`
    /// unless that is running. It keeps running when a discipline preempts the message.
    #[inline(never)]
    fn take_message(
        &mut self,
        task: TaskId,
        node: NodeId,
        timeout: Option<Duration>,
        timeline: &mut Timeline,
    ) {
        if let Some(call) = &mut self.call {
            call.caller = ServerId::of_worker(node);
        }
        if let Some(timeout) = timeout
            && self.awaited
            && self.timeout_timer == TimerId::NONE
        {
            self.timeout_timer =
                timeline.set_timer_at(timeline.now + timeout, Timer::Timeout(task));
        }
    }
}

impl Requests {
    /// Returns the replica to which the call `task` was sent.
    pub fn call_host(&self, task: TaskId) -> Option<Host> {
        self.attempts.get(task)?.call.as_ref()?.host
    }

    /// Returns the live attempts at the request of `task`, and the replica that a retry should
    /// avoid. Returns `None` if `task` is the request's only attempt so far.
    #[inline]
    pub fn related_attempts(&self, task: TaskId) -> Option<(&[TaskId], Option<Host>)> {
        let request = self.open.get(self.attempts.get(task)?.request)?;
        (request.attempts > 1).then(|| (&request.live_attempts[..], request.failed_host))
    }

    /// Returns the delivery of `task`, if that is a call which has not ended.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(super) fn open_call_mut(&mut self, task: TaskId) -> Option<&mut CallDelivery> {
        self.attempts.get_mut(task)?.call.as_mut().filter(|call| call.state != CallState::Ended)
    }

    fn site_of_call(&mut self, task: TaskId) -> Option<Site> {
        let class = self.attempts.get(task)?.class;
        let call = self.open_call_mut(task)?;
        Some(match call.host {
            Some((node, _)) => Site::Worker(node),
            None if call.is_message => Site::Client(class),
            None => Site::Worker(call.caller.node),
        })
    }
}

impl World {
    /// Starts the delivery of a call whose task has just been created.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(super) fn submit_call(
        &mut self,
        task: TaskId,
        origin: &CallOrigin,
        work: Duration,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        self.stats.record_submission(self.timeline.now);
        let is_elastic = self.extensions.is_elastic();
        let requests = self.extensions.expect_requests_mut();
        let Some(attempt) = requests.attempts.get_mut(task) else { return };

        // The queue repeats a message. Its guard may also release one while the producer is down.
        let is_from_queue = origin.is_message
            && (attempt.number > 1 || !self.workers[origin.server.node].is_healthy());
        let site = if is_from_queue {
            Site::Client(attempt.class)
        } else {
            Site::Worker(origin.server.node)
        };
        let cause =
            self.timeline.emit_frequent(sink, site, cause, EventKind::TaskSubmitted { task });

        let is_routed_at_once = origin.pool.is_none() && !requests.has_server_checks && !is_elastic;
        let state = if is_routed_at_once { CallState::Unassigned } else { CallState::Connecting };
        attempt.cause = cause;
        attempt.call = Some(CallDelivery {
            caller: origin.server,
            is_async: origin.is_async,
            is_message: origin.is_message,
            state,
            host: None,
            remaining: work,
            connection: None,
        });

        if is_routed_at_once {
            return self.route_call(task, work, cause, sink);
        }
        if origin.pool.is_none_or(|pool| {
            let id = (origin.server, pool.number);
            requests.acquire_connection(task, id, pool.size.get(), &self.setup, &self.timeline)
        }) {
            self.advance_call(task, sink);
        }
    }

    /// Takes a call that has its connection through admission, or routes one that was delayed or
    /// handed back.
    #[inline(never)]
    pub(in crate::world) fn advance_call(&mut self, task: TaskId, sink: &mut AnySink<'_>) {
        let requests = self.extensions.expect_requests_mut();
        let Some(attempt) = requests.attempts.get_mut(task) else { return };
        let Some(call) = attempt.call.as_mut().filter(|call| call.state != CallState::Ended) else {
            return;
        };
        let cause = attempt.cause;
        let CallDelivery { caller, is_async, is_message, remaining, .. } = *call;

        if call.state == CallState::Connecting {
            if is_async && !is_message && (attempt.is_orphaned || !self.workers.has_process(caller))
            {
                return self.refuse_call(task, Failure::Cancelled, cause, sink);
            }
            if !is_message && self.workers.is_frozen(caller) {
                return requests.caller_steps.push((caller, CallerStep::Send(task), cause));
            }
            call.state = CallState::Unassigned;
            let site =
                if is_message { Site::Client(attempt.class) } else { Site::Worker(caller.node) };
            self.record(move |recorder, traffic| recorder.on_connection_wait_ended(traffic, task));

            let verdict = self.apply_admission_rules(task);
            let cause = verdict
                .err()
                .map_or(cause, |refusal| self.drop_task(site, task, refusal, cause, sink));
            self.extensions.adjust_service_backlog(
                task,
                1,
                &self.workers,
                &mut self.tasks,
                self.timeline.now,
            );
            match verdict {
                Ok(Duration::ZERO) => {}
                Ok(delay) => return self.timeline.set_timer_after(delay, Timer::AdvanceCall(task)),
                Err(_) => return self.reject_call(task, cause, sink),
            }
        }

        self.route_call(task, remaining, cause, sink);
    }

    /// Sends a call to the `node` that was chosen for it.
    pub(in crate::world) fn send_call(
        &mut self,
        item: &Item,
        node: NodeId,
        reason: DecisionReason,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let task = item.task;
        let requests = self.extensions.expect_requests_mut();
        let Some((attempt, record)) = requests.attempts.get_mut(task).zip(self.tasks.get_mut(task))
        else {
            return;
        };
        let Some(call) = &mut attempt.call else { return };

        call.state = CallState::Sent;
        call.host = Some((node, record.container));
        let group = &mut requests.groups[usize::from(attempt.client.source)];
        group.stats.calls.sent += 1;
        record.attempt += 1;

        let mut caller = call.caller.node;
        if call.is_message {
            attempt.take_message(task, node, group.spec.timeout, &mut self.timeline);
            caller = node;
        }
        let attempt = record.attempt;
        let kind = EventKind::TaskAssigned { task, node, attempt, why: reason };
        let cause = self.timeline.emit_frequent(sink, Site::Worker(caller), cause, kind);
        self.send_direct(
            caller,
            node,
            MessageBody::Call { item: Item { attempt, ..*item } },
            cause,
            sink,
        );
    }

    /// Handles a message from another worker at `node`.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(in crate::world) fn on_direct_message(
        &mut self,
        node: NodeId,
        envelope: &Envelope,
        sink: &mut AnySink<'_>,
    ) {
        if !self.workers[node].is_reachable() {
            if let Some(part) = self.parts.resilience {
                (part.on_undeliverable)(self, envelope, sink);
            }
            return;
        }

        let cause = envelope.cause;
        let requests = self.extensions.expect_requests_mut();
        if let MessageBody::Call { item } = &envelope.body
            && let Some(attempt) = requests.attempts.get_mut(item.task)
            && let Some(call) = attempt.call.as_mut().filter(|call| call.state == CallState::Sent)
        {
            call.state = CallState::Received;
            requests.groups[usize::from(attempt.client.source)].stats.calls.received += 1;
        }

        match &envelope.body {
            // A frozen caller receives its replies, and acts on them when it resumes.
            MessageBody::Reply { .. } => {
                requests.on_client_message(&envelope.body, cause, &mut self.timeline)
            }
            _ if self.workers[node].paused => {
                self.workers[node].inbox.push(*envelope);
                self.workers.mark_uncounted(node);
            }
            MessageBody::Call { item } => self.on_order(node, item, cause, sink),
            &MessageBody::Cancel { task } if requests.open_call_mut(task).is_some() => {
                let cause =
                    self.drop_task(envelope.to, task, (Failure::Cancelled, None), cause, sink);
                let attempt = self.tasks.get(task).map_or(0, |task| task.attempt);
                self.on_recall(node, task, attempt, cause, sink);
            }
            _ => {}
        }
    }

    /// Completes a call that has finished on server `id`, and replies.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(in crate::world) fn finish_call(
        &mut self,
        id: ServerId,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if let Some(record) = self.tasks.get_mut(task) {
            record.answered_by = Some(id.node);
        }
        let cause = self.complete_task(Site::Worker(id.node), task, id.node, cause, sink);
        self.end_call(task, true, cause, sink);
    }

    /// Ends a call with `failure`, at its replica if it has one and otherwise at its caller.
    pub(in crate::world) fn refuse_call(
        &mut self,
        task: TaskId,
        failure: Failure,
        mut cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        // A rejection without a preceding drop means a full queue.
        if failure != Failure::Shed
            && let Some(site) = self.extensions.expect_requests_mut().site_of_call(task)
        {
            cause = self.drop_task(site, task, (failure, None), cause, sink);
        }
        self.reject_call(task, cause, sink);
    }

    /// Ends a call that was dropped or found the queues full.
    #[inline(never)]
    pub(super) fn reject_call(&mut self, task: TaskId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let Some(site) = self.extensions.expect_requests_mut().site_of_call(task) else { return };
        let reason =
            self.tasks.drop_reason(task).map_or(RejectReason::QueueFull, |_| RejectReason::Dropped);
        let cause = self.report_task_rejected(site, task, reason, cause, sink);
        self.end_call(task, false, cause, sink);
    }

    /// Reacts to the caller no longer waiting for the call `task`. A call that has left its caller
    /// is cancelled only if `must_cancel`, and only by a queue or by a caller that is up.
    pub(super) fn abandon_call(
        &mut self,
        task: TaskId,
        must_cancel: bool,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(&mut call) = self.extensions.expect_requests_mut().open_call_mut(task) else {
            return;
        };
        let caller = call.caller.node;
        if call.state == CallState::Connecting {
            self.record(move |recorder, traffic| recorder.on_connection_wait_ended(traffic, task));
            let failure = if must_cancel { Failure::Cancelled } else { Failure::Timeout };
            return self.refuse_call(task, failure, cause, sink);
        }

        if !must_cancel || !call.is_message && !self.workers[caller].is_healthy() {
            return;
        }
        if let Some((node, _)) = call.host {
            self.send_direct(caller, node, MessageBody::Cancel { task }, cause, sink);
        } else {
            self.routes.withdraw_from_shared_queue(
                task,
                &mut self.tasks,
                &self.setup,
                &mut self.timeline,
            );
            self.refuse_call(task, Failure::Cancelled, cause, sink);
        }
    }

    /// Releases what a completed or rejected call holds, and replies to its caller.
    #[cfg_attr(inline_request_paths, inline(always))]
    fn end_call(
        &mut self,
        task: TaskId,
        is_completed: bool,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(call) = self.extensions.expect_requests_mut().open_call_mut(task) else { return };
        let CallDelivery { caller, is_async, state, host, remaining, .. } = *call;
        call.state = CallState::Ended;

        let record = self.tasks.get(task);
        let work = record.map_or(Duration::ZERO, |task| task.work);
        let response = match record {
            Some(task) if is_completed => Some(self.timeline.now.since(task.assigned_at)),
            _ => None,
        };
        let worked = if is_completed { work } else { work.saturating_sub(remaining) };
        self.on_task_ended(task, is_completed, worked, cause, sink);
        if state != CallState::Connecting {
            self.extensions.adjust_service_backlog(
                task,
                -1,
                &self.workers,
                &mut self.tasks,
                self.timeline.now,
            );
        }
        if let Some((node, _)) = host {
            self.control_plane.release_load(
                task,
                node,
                response,
                &mut self.routes,
                &self.tasks,
                &mut self.timeline,
            );
        }

        let requests = self.extensions.expect_requests_mut();
        let Some(attempt) = requests.attempts.get_mut(task) else { return };
        attempt.stage = AttemptStage::Replied;
        // The refusal of a worker that is down crosses the network as a reply does.
        let crosses_network = !is_async && (state == CallState::Received || attempt.awaited);
        attempt.cause = cause;
        match host {
            Some((node, _)) if crosses_network => {
                self.send_direct(node, caller.node, MessageBody::Reply { task }, cause, sink)
            }
            _ => requests.queue_reply(task, &mut self.timeline),
        }
    }
}

impl Extensions {
    #[cfg_attr(inline_request_paths, inline(always))]
    fn adjust_service_backlog(
        &mut self,
        task: TaskId,
        change: i32,
        workers: &Workers,
        tasks: &mut Tasks,
        now: Time,
    ) {
        if let Some(elastic) = self.elastic_mut() {
            elastic.adjust_backlog(task, change, workers, tasks, now);
        }
    }
}
