//! Taking tasks off a server before their end: preemptions, recalls and losses.

use crate::world::World;
use crate::world::clients::source::Tasks;
use crate::world::context::context;
use crate::world::network::message::{MessageBody, ReturnReason};
use crate::world::setup::Setup;
use crate::world::statistics::Statistics;
use crate::world::timeline::Timeline;
use crate::world::workers::run::TaskRunner;
use crate::world::workers::server::{Server, ServerId};
use crate::world::workers::table::Workers;
use switchyard_base::ids::{NodeId, Seq, TaskId};
use switchyard_policies::queue::{EnqueueReason, Item};
use switchyard_trace::trace::{AnySink, DecisionReason, EventKind, Rule, Site};

impl World {
    /// Sends a recalled attempt back to the dispatcher, if the worker has it.
    pub(in crate::world) fn on_recall(
        &mut self,
        node: NodeId,
        task: TaskId,
        attempt: u32,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if let Some((id, item)) =
            self.workers.find_attempt(node, task, Some(attempt), &self.tasks, &self.setup)
        {
            self.withdraw(id, &item, ReturnReason::Recalled, cause, sink);
        }
    }

    /// Takes the attempt `item` off its server, whatever it does there, and sends it back.
    pub(in crate::world) fn withdraw(
        &mut self,
        id: ServerId,
        &Item { task, attempt, .. }: &Item,
        reason: ReturnReason,
        mut cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let server = &self.workers[id];
        if let Some(index) = server.running_index(task, Some(attempt)) {
            return self.stop_task(id, index, None, Rule::Order, reason, cause, sink);
        }

        let item = if let Some(index) = server.blocked_index(task, Some(attempt)) {
            Some(self.workers.take_blocked(id, index, self.timeline.now).item)
        } else if server.awaiting_task(task).is_some_and(|task| task.item.attempt == attempt)
            && let Some(awaiting) = self.workers.take_awaiting(
                id,
                task,
                &mut self.tasks,
                &mut self.stats,
                self.timeline.now,
            )
        {
            self.stats.counts.preempted += u64::from(reason == ReturnReason::Recalled);
            cause = self.workers.emit_ordered_stop(
                id,
                &awaiting.item,
                cause.or(awaiting.start_event),
                &mut self.timeline,
                sink,
            );
            Some(awaiting.item)
        } else {
            self.workers.mark_uncounted(id.node);
            self.workers[id].queue.remove(task)
        };

        if let Some(item) = item {
            self.return_to_dispatcher(id, &Item { attempt, ..item }, reason, cause, sink);
        }
    }

    /// Stops a running task before its end and puts it where it waits next.
    #[allow(clippy::too_many_arguments)]
    pub(in crate::world) fn stop_task(
        &mut self,
        id: ServerId,
        index: usize,
        preempted_by: Option<TaskId>,
        rule: Rule,
        return_reason: ReturnReason,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if return_reason == ReturnReason::Recalled && self.must_begin_io_first(id, index, rule) {
            return self.block_on_io(id, index, sink);
        }

        let now = self.timeline.now;
        let (mut item, start_event) = self.workers.deschedule(
            id,
            index,
            &mut self.tasks,
            &mut self.stats,
            &mut self.timeline,
        );
        if self.batch_jobs.is_some() {
            item = self.batch_jobs.expect_jobs_mut().roll_back_task(
                id.node,
                item,
                cause.or(start_event),
                &mut context!(self),
                sink,
            );
        }

        self.stats.counts.preempted += u64::from(return_reason == ReturnReason::Recalled);
        self.stats.counts.slices_ended += u64::from(return_reason == ReturnReason::SliceOver);
        let Item { task, attempt, unspent: unspent_slice, .. } = item;
        let remaining = item.left.get();
        let decision =
            DecisionReason { rule, among: self.timeline.decisions.candidates.len() as u32 };
        let cause = cause.or(start_event);
        let kind = EventKind::TaskPreempted {
            task,
            node: id.node,
            attempt,
            remaining,
            by: preempted_by,
            why: decision,
        };
        let cause = self.timeline.emit(sink, Site::Worker(id.node), cause, kind);

        if rule == Rule::Order
            || self.workers.waits_centrally(id, task, &self.tasks, &self.active_policies)
            || self.routes.shared_queue_of(task, &self.tasks, &self.setup).is_some()
        {
            if let Some(task_state) =
                self.tasks.get_mut(task).filter(|task_state| task_state.attempt == attempt)
            {
                task_state.unspent_slice = unspent_slice;
            }
            self.return_to_dispatcher(id, &item, return_reason, cause, sink);
        } else {
            item.queued = now;
            let reason =
                if rule == Rule::Slice { EnqueueReason::Expired } else { EnqueueReason::Preempted };
            self.runner().enqueue_local(id, item, reason);
        }
        self.workers.request_scheduling(id.node);
    }

    /// Returns whether a task that `rule` stops has reached an I/O at this very instant. The I/O
    /// frees its processor too, and would be skipped if the task resumed from there.
    fn must_begin_io_first(&self, id: ServerId, index: usize, rule: Rule) -> bool {
        let server = &self.workers[id];
        let running = &server.running[index];
        let task = running.item.task;
        let is_at_io = !running.work_left_at_next_io.is_zero()
            && server.remaining_work(running, self.timeline.now) == running.work_left_at_next_io;

        // An order takes a task off its worker even during an I/O, and a batch task rolls back.
        is_at_io
            && !self.batch_jobs.contains(task)
            && (rule != Rule::Order
                || self.workers.waits_centrally(id, task, &self.tasks, &self.active_policies))
    }

    /// Sends a task back to the dispatcher with its remaining work. Progress made in a killed
    /// container is lost.
    pub(in crate::world) fn return_to_dispatcher(
        &mut self,
        id: ServerId,
        item: &Item,
        reason: ReturnReason,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if self.extensions.has_clients()
            && (self.parts.expect_resilience().on_request_leaving)(
                self, id, item, reason, cause, sink,
            )
        {
            return;
        }
        let Item { task, attempt, left: work_left, .. } = *item;
        let lost = self
            .workers
            .replica_at(id)
            .filter(|replica| replica.is_killed())
            .and_then(|_| self.control_plane.ledger().get(task));
        let remaining = lost.map_or(work_left.get(), |record| record.remaining);
        self.send_report(
            id.node,
            MessageBody::Returned { task, attempt, remaining, return_reason: reason },
            cause,
            sink,
        );
    }
}

impl TaskRunner<'_> {
    /// Discards an outdated attempt at `task` without notifying the dispatcher.
    pub fn drop_attempt(
        &mut self,
        id: ServerId,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        self.workers.mark_uncounted(id.node);
        self.workers[id].queue.remove(task);
        while let Some(index) = self.workers[id].blocked_index(task, None) {
            self.workers.take_blocked(id, index, self.timeline.now);
        }
        if let Some(awaiting) =
            self.workers.take_awaiting(id, task, self.tasks, self.stats, self.timeline.now)
        {
            self.workers.emit_ordered_stop(id, &awaiting.item, cause, self.timeline, sink);
        }
        if let Some(index) = self.workers[id].running_index(task, None) {
            let (item, _) =
                self.workers.deschedule(id, index, self.tasks, self.stats, self.timeline);
            self.workers.emit_ordered_stop(id, &item, cause, self.timeline, sink);
        }
    }

    /// Discards all tasks of a server. Returns their number.
    pub(super) fn discard_server_tasks(&mut self, id: ServerId) -> usize {
        let queue = self.workers.build_server_queue(
            id,
            self.workers[id].tier,
            self.workers[id.node].boot_count + 1,
            self.active_policies,
            self.setup,
        );
        let server = &mut self.workers[id];
        server.accrue_busy_time(self.timeline.now);
        let lost = server.in_progress() + std::mem::replace(&mut server.queue, queue).len();
        for index in (0..server.running.len()).rev() {
            self.workers.deschedule(id, index, self.tasks, self.stats, self.timeline);
        }
        while !self.workers[id].blocked.is_empty() {
            self.workers.take_blocked(id, 0, self.timeline.now);
        }
        while let Some(awaiting) = self.workers[id].awaiting.last() {
            self.workers.take_awaiting(
                id,
                awaiting.item.task,
                self.tasks,
                self.stats,
                self.timeline.now,
            );
        }
        self.workers.cancel_boost_if_idle(id, self.timeline);
        lost
    }
}

impl Workers {
    /// Takes a running task off its processor. Returns its up-to-date item and its start event.
    pub(super) fn deschedule(
        &mut self,
        id: ServerId,
        index: usize,
        tasks: &mut Tasks,
        stats: &mut Statistics,
        timeline: &mut Timeline,
    ) -> (Item, Option<Seq>) {
        let now = timeline.now;
        self.end_metered_run(id, index, now);
        let server = &mut self[id];
        let running = &server.running[index];
        let item = Item {
            unspent: server.unspent_slice(running, now),
            ..server.current_item(running, now)
        };
        let start_event = running.start_event;
        timeline.event_queue.cancel(running.timer);
        server.release_running(index, now);
        server.keep_context(&item);
        if server.take_context_switch(&item).is_none() {
            tasks.end_run(item.task, &mut stats.flow, now);
        }
        self.arm_sharing_timer(id, timeline);
        (item, start_event)
    }

    /// Returns the server of `node` that has the given attempt at `task`, or any, and its item.
    pub(super) fn find_attempt(
        &mut self,
        node: NodeId,
        task: TaskId,
        attempt: Option<u32>,
        tasks: &Tasks,
        setup: &Setup,
    ) -> Option<(ServerId, Item)> {
        self.search_order(node, task, tasks, setup).find_map(|id| {
            // A mutable access would make the worker schedule an idle replica.
            if !self[id].has_tasks() {
                return None;
            }
            Some((id, self[id].find_attempt(task, attempt)?))
        })
    }

    /// Returns a server of `node` in which `find` finds `task`, together with the result.
    #[inline(never)]
    pub(super) fn find_in_servers<T>(
        &self,
        node: NodeId,
        task: TaskId,
        tasks: &Tasks,
        setup: &Setup,
        find: impl Fn(&Server) -> Option<T>,
    ) -> Option<(ServerId, T)> {
        self.search_order(node, task, tasks, setup).find_map(|id| Some((id, find(&self[id])?)))
    }

    /// Returns the servers of `node`, beginning with the one that most likely has `task`.
    fn search_order(
        &self,
        node: NodeId,
        task: TaskId,
        tasks: &Tasks,
        setup: &Setup,
    ) -> impl Iterator<Item = ServerId> + use<> {
        let expected = self.expected_server(node, task, tasks, setup);
        std::iter::once(expected).chain(self.server_ids(node).filter(move |id| *id != expected))
    }

    /// Emits the end of a run that no discipline decided, and lets the worker use what it frees.
    fn emit_ordered_stop(
        &mut self,
        id: ServerId,
        item: &Item,
        cause: Option<Seq>,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        let kind = EventKind::TaskPreempted {
            task: item.task,
            node: id.node,
            attempt: item.attempt,
            remaining: item.left.get(),
            by: None,
            why: DecisionReason { rule: Rule::Order, among: 0 },
        };
        self.request_scheduling(id.node);
        timeline.emit(sink, Site::Worker(id.node), cause, kind)
    }

    /// Returns the server, the item and the start event of a task that runs or waits for its calls.
    pub fn find_started(
        &self,
        node: NodeId,
        task: TaskId,
        tasks: &Tasks,
        setup: &Setup,
    ) -> Option<(ServerId, Item, Option<Seq>)> {
        let started = |server: &Server| match server.running_index(task, None) {
            Some(index) => Some((server.running[index].item, server.running[index].start_event)),
            None => server.awaiting_task(task).map(|task| (task.item, task.start_event)),
        };
        self.find_in_servers(node, task, tasks, setup, started)
            .map(|(id, (item, start))| (id, item, start))
    }
}
