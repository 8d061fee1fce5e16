//! Running tasks on a server: which start, for how long, and what happens when they stop. A server
//! is a queue with processors.
//!
//! A running task has one timer, set to its end, its next I/O or the end of its time slice,
//! whichever comes first. Any change to its rate of progress (its worker freezes or slows down, or
//! the discipline changes) accounts for the work done so far and sets the timer again.
//!
//! A task whose input is on another node begins with a fetch, in which it uses neither its slice
//! nor a share of the processors. The fetch ends at a fixed time, whatever the server does.

use crate::world::batch::OptionalBatch;
use crate::world::clients::dependencies::Dependencies;
use crate::world::clients::source::Tasks;
use crate::world::extensions::Extensions;
use crate::world::network::message::{MessageBody, ReturnReason};
use crate::world::scheduler::policies::ActivePolicies;
use crate::world::setup::Setup;
use crate::world::statistics::Statistics;
use crate::world::timeline::Timeline;
use crate::world::workers::meters::RunMeter;
use crate::world::workers::server::{RunningTask, ServerId};
use crate::world::workers::table::Workers;
use crate::world::{Timer, World};
use switchyard_base::clock::Duration;
use switchyard_base::event_queue::EventRank;
use switchyard_base::ids::{NodeId, Seq, TaskId};
use switchyard_policies::queue::{Item, QueueDiscipline};
use switchyard_trace::trace::{AnySink, DecisionReason, EventKind, Rule, Site};

/// The parts that queue, start and drop tasks on a server, without reporting to the control plane.
pub(in crate::world) struct TaskRunner<'a> {
    pub workers: &'a mut Workers,
    pub tasks: &'a mut Tasks,
    pub batch_jobs: &'a mut OptionalBatch,
    pub extensions: &'a mut Extensions,
    pub stats: &'a mut Statistics,
    pub timeline: &'a mut Timeline,
    pub dependencies: &'a mut Dependencies,
    pub active_policies: &'a ActivePolicies,
    pub setup: &'a Setup,
}

impl World {
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn runner(&mut self) -> TaskRunner<'_> {
        TaskRunner {
            workers: &mut self.workers,
            tasks: &mut self.tasks,
            batch_jobs: &mut self.batch_jobs,
            extensions: &mut self.extensions,
            stats: &mut self.stats,
            timeline: &mut self.timeline,
            dependencies: &mut self.dependencies,
            active_policies: &self.active_policies,
            setup: &self.setup,
        }
    }

    /// Lets a worker start whatever it can start now.
    #[inline]
    pub(in crate::world) fn schedule_worker(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        let worker = &self.workers[node];
        // The containers that the worker's agent hosts go before tasks.
        if worker.agent.hosted.is_empty()
            || !worker.is_healthy()
            || !(self.parts.expect_containers().admit_containers)(self, node, sink)
        {
            self.start_queued(ServerId::of_worker(node), sink);
        }
        let worker = &self.workers[node];
        if worker.must_recheck_fit && worker.is_healthy() {
            self.recheck_fit(node, sink);
        }
        if self.workers[node].has_several_servers() {
            self.schedule_beside_host(node, sink);
        }
    }

    /// Schedules the servers of tiers and containers, and divides the processors anew.
    #[inline(never)]
    fn schedule_beside_host(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        if self.workers[node].is_healthy() {
            self.schedule_tier_servers(node, sink);
            self.schedule_replicas(node, sink);
            self.workers.share_cpu(node, &self.active_policies, &self.setup, &mut self.timeline);
        }
    }

    /// Calls [`Self::start_queued`], of which only the host server has an inlined copy.
    #[inline(never)]
    pub(super) fn start_queued_beside_host(&mut self, id: ServerId, sink: &mut AnySink<'_>) {
        self.start_queued(id, sink);
    }

    /// Starts tasks in the order of the server's queue until its head does not fit.
    #[cfg_attr(inline_hot_paths, inline(always))]
    fn start_queued(&mut self, id: ServerId, sink: &mut AnySink<'_>) {
        let needs_cluster_state = self.workers[id].queue.watches();
        loop {
            if needs_cluster_state && !self.dependencies.is_empty() {
                self.pass_fetch_times_to_server(id);
            }

            let now = self.timeline.now;
            let server = &mut self.workers[id];
            if server.is_suspended {
                return;
            }
            if needs_cluster_state {
                server.pass_state_to_queue(id.node, now);
            }

            let Some(&head) = server.queue.peek(now) else {
                return server.cancel_overtaking(&mut self.timeline);
            };
            if server.has_capacity(&head.demand) {
                // `Rule::Order` means that the worker follows an order of the control plane rather
                // than its own queue policy. `among` is the number of candidates.
                let mut decision = DecisionReason { rule: Rule::Order, among: 1 };
                if sink.is_enabled && !self.active_policies.is_late_binding() {
                    server.queue.record_candidates(
                        now,
                        &head,
                        &mut self.timeline.decisions.candidates,
                    );
                    let rule = self.active_policies.rule_of(server);
                    decision = DecisionReason { rule, among: server.queue.len() as u32 };
                }

                let Some(ref item) = server.queue.dequeue(now) else { return };
                if id.slot == 0 {
                    self.start_on_host(id.node, item, decision, sink);
                } else {
                    self.start_task(id, item, decision, None, sink);
                }
            } else if !server.queue.preemptive()
                || server.threads.is_some()
                || !self.preempt(id, &head, sink)
            {
                let server = &mut self.workers[id];
                if server.queue.ages() {
                    server.schedule_overtaking(id, &head, &mut self.timeline);
                }
                return;
            }
        }
    }

    /// Tells a server's queue how long its tasks would wait for their input.
    #[inline(never)]
    fn pass_fetch_times_to_server(&mut self, id: ServerId) {
        let now = self.timeline.now;
        let boot = self.workers.boot(id.node);
        self.workers[id].queue.learn_fetch_times(&[id.node], &|task, _| {
            self.dependencies.fetch_time_left(task, boot, &self.tasks, &self.setup, now)
        });
    }

    /// Calls [`Self::start_task`] for a host server, out of line because many passes start nothing.
    #[inline(never)]
    fn start_on_host(
        &mut self,
        node: NodeId,
        item: &Item,
        decision: DecisionReason,
        sink: &mut AnySink<'_>,
    ) {
        self.start_task(ServerId::of_worker(node), item, decision, None, sink);
    }

    /// Starts a task, after a context switch if one is needed. The task must fit on the server.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn start_task(
        &mut self,
        id: ServerId,
        item: &Item,
        decision: DecisionReason,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let mut tier_timing = None;
        if self.extensions.is_active() {
            if self.try_decline_task(id, item, sink)
                || self.begin_leading_io_of_thread(id, item, sink)
            {
                return;
            }
            tier_timing = self.workers.tier_timing(
                id,
                item,
                &self.routes,
                &self.tasks,
                &self.active_policies,
                &self.setup,
            );
        }

        let now = self.timeline.now;
        let is_batch_task = self.batch_jobs.contains(item.task);
        let server = &mut self.workers[id];
        server.reserve_for(item, now);

        let discipline = if self.active_policies.is_late_binding() {
            self.active_policies.central_discipline(&self.control_plane)
        } else {
            &*server.queue
        };
        let slice = match tier_timing {
            Some(timing) => timing.slice,
            None => {
                let slice = discipline.slice(item);
                if is_batch_task { None } else { slice }
            }
        };

        let switch_time = match tier_timing {
            Some(timing) => timing.switch_cost,
            None => self.active_policies.context_switch_cost,
        };
        if switch_time.is_zero() {
            server.core_history.skip(item.task);
        } else if server.assign_cores(item, &self.tasks, now) {
            return self.workers.begin_context_switch(
                id,
                RunningTask::new(item, slice, now, now + switch_time),
                decision,
                cause,
                &self.active_policies,
                &mut self.timeline,
            );
        }
        self.runner().begin_run(id, item, slice, decision, cause, sink);
    }

    /// Handles the timer of a running task, which finishes, blocks for I/O, or reaches the end of
    /// its slice, context switch or fetch.
    #[inline]
    pub(in crate::world) fn on_task_timer(
        &mut self,
        node: NodeId,
        task: TaskId,
        attempt: u8,
        sink: &mut AnySink<'_>,
    ) {
        // Separate calls let the compiler specialise the one for the host server.
        match self.workers[node].host_server.index_of_due(task, attempt) {
            Some(index) => self.on_run_due(ServerId::of_worker(node), index, sink),
            None => self.on_task_timer_beside_host(node, task, attempt, sink),
        }
    }

    #[inline(never)]
    fn on_task_timer_beside_host(
        &mut self,
        node: NodeId,
        task: TaskId,
        attempt: u8,
        sink: &mut AnySink<'_>,
    ) {
        let due = self.workers.find_in_servers(node, task, &self.tasks, &self.setup, |server| {
            server.index_of_due(task, attempt)
        });
        if let Some((id, index)) = due {
            self.on_run_due(id, index, sink);
        }
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    fn on_run_due(&mut self, id: ServerId, index: usize, sink: &mut AnySink<'_>) {
        let now = self.timeline.now;
        let server = &self.workers[id];
        let running = &server.running[index];
        if server.context_switch_index(&running.item).is_some() {
            return self.runner().end_context_switch(id, index, sink);
        }
        if running.shares_after_fetch {
            return self.workers.end_fetch(id, index, &mut self.timeline);
        }
        match server.remaining_work(running, now) {
            Duration::ZERO
                if self.tasks.has_leading_or_trailing_io(
                    &running.item,
                    Duration::ZERO,
                    &self.setup,
                ) =>
            {
                self.block_on_io(id, index, sink)
            }
            Duration::ZERO if self.extensions.has_clients() => self.with_instant_replies(
                sink,
                #[cfg_attr(inline_hot_paths, inline(always))]
                |world, sink| world.on_work_done(id, index, sink),
            ),
            Duration::ZERO => self.on_work_done(id, index, sink),
            left if left == running.work_left_at_next_io => self.block_on_io(id, index, sink),
            _ => self.on_slice_end(id, index, sink),
        }
    }

    fn on_slice_end(&mut self, id: ServerId, index: usize, sink: &mut AnySink<'_>) {
        let now = self.timeline.now;
        let server = &self.workers[id];
        let item = server.current_item(&server.running[index], now);
        let is_central =
            self.workers.waits_centrally(id, item.task, &self.tasks, &self.active_policies);
        let must_yield =
            if is_central { self.network.has_latency() } else { !server.queue.is_empty() };

        // Without network latency, a server may inspect the central queue directly.
        let queue: &mut dyn QueueDiscipline = if is_central {
            &mut *self.control_plane.nodes[0].dispatcher.central_queue
        } else if let Some(queue) = self
            .tasks
            .source_tier(item.task, &self.setup)
            .and_then(|tier| self.routes.shared_queue_mut(tier))
        {
            &mut **queue
        } else {
            &mut *self.workers[id].queue
        };

        // Some disciplines requeue the task even if it is alone.
        if must_yield || !queue.is_empty() || queue.requeues_alone() {
            return self.stop_task(
                id,
                index,
                None,
                Rule::Slice,
                ReturnReason::SliceOver,
                None,
                sink,
            );
        }

        // No other task is waiting, so this one continues with a new slice.
        // `unspent` is the unused part of the task's time slice.
        let item = Item { unspent: Duration::ZERO, ..item };
        let slice = queue.renew(now, &item);
        let server = &mut self.workers[id];
        server.running[index] =
            RunningTask { item, since: now, slice, ..server.running[index].clone() };
        self.workers.arm_run_timer(id, index, &self.active_policies, &mut self.timeline);
    }

    /// Finishes a running task that has no work left, unless it must wait for calls.
    #[cfg_attr(inline_hot_paths, inline(always))]
    fn on_work_done(&mut self, id: ServerId, index: usize, sink: &mut AnySink<'_>) {
        let now = self.timeline.now;
        let RunningTask { item: Item { task, attempt, .. }, start_event, meter, .. } =
            self.workers[id].running[index];
        if let Some(RunMeter { source, .. }) = meter {
            self.workers.end_metered_run(id, index, now);
            if self.setup.sources[usize::from(source)].has_followup
                && self.try_await_calls(id, index, source, sink)
            {
                return;
            }
        }
        self.workers[id].release_running(index, now);
        let mut is_call = false;
        if let Some(task) = self.tasks.get_mut(task) {
            task.end_run(&mut self.stats.flow, now);
            is_call = task.is_call;
        }
        self.report_finished(id, task, attempt, is_call, start_event, sink);
    }

    /// Reports the completion of a task that has already released its resources: to its caller
    /// if it is a call, and otherwise to the control plane.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn report_finished(
        &mut self,
        id: ServerId,
        task: TaskId,
        attempt: u32,
        is_call: bool,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        self.workers[id.node].finished_count += 1;
        if let Some(batch) = self.batch_jobs.get_mut() {
            batch.record_finished_run(task, attempt, id.node, &self.workers);
        }
        let kind = EventKind::TaskFinished { task, node: id.node, attempt };
        let cause = self.timeline.emit_frequent(sink, Site::Worker(id.node), cause, kind);
        self.workers.arm_sharing_timer(id, &mut self.timeline);
        self.workers.cancel_boost_if_idle(id, &mut self.timeline);
        if is_call {
            self.finish_call(id, task, cause, sink);
        } else {
            let report = MessageBody::Report { task, attempt, corrupted: false };
            self.send_report(id.node, report, cause, sink);
        }
        self.workers.offer_free_capacity(id.node);
    }
}

impl TaskRunner<'_> {
    /// Begins the execution of a task that already holds its processors.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn begin_run(
        &mut self,
        id: ServerId,
        item: &Item,
        slice: Option<Duration>,
        decision: DecisionReason,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let now = self.timeline.now;
        let node = id.node;
        let mut input_fetch_time = if self.dependencies.is_empty() {
            Duration::ZERO
        } else {
            self.dependencies.fetch(item.task, self.workers.boot(node), self.tasks, self.setup, now)
        };

        let mut work_left_at_io = Duration::ZERO;
        let mut source = None;
        // `stats.flow` tracks the numbers of waiting and running tasks, and `item.left` is the
        // task's remaining work.
        if let Some(task) = self.tasks.get_mut(item.task) {
            self.stats.leave_backlog(task, now);
            task.begin_run(&mut self.stats.flow, now);
            source = task.source;
            work_left_at_io =
                task.attributes.io.work_left_at_next_io(self.setup, task.work, item.left.get());
        }

        let kind = EventKind::TaskStarted {
            task: item.task,
            node,
            attempt: item.attempt,
            remaining: item.left.get(),
            why: decision,
        };
        let start_event = self.timeline.emit_frequent(sink, Site::Worker(node), cause, kind);
        if self.batch_jobs.contains(item.task) {
            input_fetch_time = self.batch_jobs.expect_jobs_mut().fetch_input(
                item.task,
                node,
                start_event,
                self.setup,
                self.timeline,
                sink,
            );
        }

        let server = &mut self.workers[id];
        // Under processor sharing, the task is done when the server's cumulative service reaches
        // this.
        let service_goal = server.served_target(item.left.get(), now);
        let shares_after_fetch =
            !input_fetch_time.is_zero() && server.processor_share.is_some() && item.demand.cpu > 0;
        let mut meter = None;
        if let Some(source) = source {
            meter = Some(server.start_meter(source, self.setup, now));
        }
        let index = server.running.len();
        server.add_running(RunningTask {
            work_left_at_next_io: work_left_at_io,
            service_goal,
            shares_after_fetch,
            meter,
            start_event,
            ..RunningTask::new(item, slice, now, now + input_fetch_time)
        });
        self.workers.arm_run_timer(id, index, self.active_policies, self.timeline);
    }
}

impl Workers {
    /// Sets the timer of a running task: to its end or its next I/O, or to the end of its slice if
    /// that comes first.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn arm_run_timer(
        &mut self,
        id: ServerId,
        index: usize,
        active_policies: &ActivePolicies,
        timeline: &mut Timeline,
    ) {
        let server = &self[id];
        let running = &server.running[index];
        if server.processor_share.is_some() && running.is_sharing() {
            return self.arm_sharing_timer(id, timeline);
        }

        let time_to_stop = server
            .time_for_work(running.item.left.get().saturating_sub(running.work_left_at_next_io));
        // An I/O at the end of a slice also ends the slice, so it is ordered against simultaneous
        // arrivals in the same way.
        let slice_rank = |default_rank| {
            if self.discipline_of(id, active_policies).arrival_first() {
                default_rank
            } else {
                EventRank::EarlySlice
            }
        };
        let (time, rank) = match running.slice {
            _ if running.shares_after_fetch
                || server.context_switch_index(&running.item).is_some() =>
            {
                (Duration::ZERO, EventRank::Completion)
            }
            Some(slice) if slice < time_to_stop => (slice, slice_rank(EventRank::Slice)),
            Some(_) if !running.work_left_at_next_io.is_zero() => {
                (time_to_stop, slice_rank(EventRank::Completion))
            }
            _ => (time_to_stop, EventRank::Completion),
        };

        let timer = Timer::TaskStop {
            node: id.node,
            task: running.item.task,
            attempt: running.item.attempt as u8,
        };
        let timer =
            timeline.event_queue.set_timer(running.since.max(timeline.now) + time, rank, timer);
        self[id].running[index].timer = timer;
    }

    /// Requests a scheduling pass, if anything on `node` may use what a task has freed.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn offer_free_capacity(&mut self, node: NodeId) {
        let worker = &self[node];
        if !worker.host_server.queue.is_empty()
            || !worker.agent.hosted.is_empty()
            || worker.has_several_servers()
        {
            self.request_scheduling(node);
        }
    }
}
