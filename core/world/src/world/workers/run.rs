//! Running tasks on a server: which start, for how long, and what happens when they stop.
//!
//! A running task has one timer: to its end or its next I/O, or to the end of its slice if that comes first. Whatever changes how fast
//! it goes (its worker freezes or slows down, or the discipline changes) accounts for what was done so far and sets the
//! timer anew.

use crate::world::network::message::{MessageBody, ReturnReason};
use crate::world::workers::server::{Running, ServerId};
use crate::world::{Timer, World};
use switchyard_base::clock::Duration;
use switchyard_base::ids::{NodeId, Seq, TaskId};
use switchyard_base::order::sort_last_first;
use switchyard_base::pending::Rank;
use switchyard_policies::queue::{EnqueueReason, Item};
use switchyard_trace::trace::{AnySink, Candidate, DecisionReason, EventKind, Rule, Site, Verdict};

impl World {
    /// Lets a worker start whatever it can start now.
    #[inline]
    pub(in crate::world) fn schedule_worker(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        let worker = &self.workers[node.index()];
        // Containers go before tasks.
        if worker.agent.hosted.is_empty() || !worker.is_healthy() || !self.admit_containers(node, sink) {
            self.start_queued(ServerId::own(node), sink);
        }
        let worker = &self.workers[node.index()];
        if worker.must_recheck_fit && worker.is_healthy() {
            self.recheck_fit(node, sink);
        }
        if !self.workers[node.index()].replicas.is_empty() {
            self.schedule_replicas(node, sink);
        }
    }

    /// Starts tasks in the order of the server's queue, until the first has no room.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn start_queued(&mut self, id: ServerId, sink: &mut AnySink<'_>) {
        loop {
            let now = self.now;
            let server = &mut self.workers[id];
            if server.is_held {
                return;
            }
            if server.queue.watches() {
                server.inform_queue(id.node, now);
            }
            let Some(&head) = server.queue.peek(now) else { return };
            if server.has_capacity(&head.demand) {
                let mut why = DecisionReason { rule: Rule::Order, among: 1 };
                if sink.on && !self.active_policies.is_late_binding() {
                    server.queue.explain(now, &head, &mut self.candidates);
                    let rule = Rule::Queue(self.active_policies.policies.queue.index() as u8);
                    why = DecisionReason { rule, among: server.queue.len() as u32 };
                }
                let Some(ref item) = server.queue.dequeue(now) else { return };
                self.start_task(id, item, why, None, sink);
            } else if !server.queue.preemptive() || !self.preempt(id, &head, sink) {
                return;
            }
        }
    }

    /// Stops running tasks that the head of the queue goes before, if that makes room for it.
    #[inline(never)]
    fn preempt(&mut self, id: ServerId, head: &Item, sink: &mut AnySink<'_>) -> bool {
        let now = self.now;
        let server = &self.workers[id];
        let head_key = server.queue.key(now, head);
        let claim = |(place, running): (usize, &Running)| {
            let item = server.current_item(running, now);
            ((server.queue.key(now, &item), item.arrival, item.task), place)
        };
        let running = server.running.iter().enumerate().map(claim);
        let victims = sort_last_first(running.filter(|((key, ..), _)| *key > head_key).collect());
        let mut free = server.free;
        let enough = victims.iter().position(|(_, place)| {
            free.give(&server.running[*place].item.demand);
            free.fits(&head.demand)
        });
        let Some(last) = enough else { return false };
        let rule = Rule::Queue(self.active_policies.policies.queue.index() as u8);
        for ((key, _, task), _) in &victims[..=last] {
            let place = self.workers[id].running.iter().position(|running| running.item.task == *task);
            if sink.on {
                self.candidates.push(Candidate { verdict: Verdict::Chosen, ..Candidate::task(head.task, head_key) });
                self.candidates.push(Candidate::task(*task, *key));
            }
            if let Some(place) = place {
                self.stop_task(id, place, Some(head.task), rule, ReturnReason::Recalled, None, sink);
            }
        }
        true
    }

    /// Puts a task to run. There is room for it.
    #[inline]
    pub(in crate::world) fn start_task(
        &mut self,
        id: ServerId,
        item: &Item,
        why: DecisionReason,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if self.resilience.is_some() && self.try_decline(id, item, sink) {
            return;
        }
        let now = self.now;
        let is_member = self.is_batch_task(item.task);
        let server = &mut self.workers[id];
        server.accrue_busy_time(now);
        server.free.take(&server.effective_demand(&item.demand));
        let discipline =
            if self.active_policies.is_late_binding() { &self.active_policies.discipline } else { &server.queue };
        let slice = discipline.slice(item).filter(|_| !is_member);
        let switches = server.last_task.is_some_and(|last| last != item.task);
        let switch = if switches { self.active_policies.context_switch() } else { Duration::ZERO };
        server.last_task = Some(item.task);
        if !switch.is_zero() {
            return self.begin_switch(id, Running::new(item, slice, now, now + switch), why, cause);
        }
        self.begin_run(id, item, slice, why, cause, sink);
    }

    /// A task that has its processors starts.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn begin_run(
        &mut self,
        id: ServerId,
        item: &Item,
        slice: Option<Duration>,
        why: DecisionReason,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let now = self.now;
        let node = id.node;
        let mut fetch = if self.dependencies.is_empty() { Duration::ZERO } else { self.time_to_fetch(item.task, node) };
        let mut io_at = Duration::ZERO;
        if let Some(task) = self.tasks.get_mut(item.task) {
            task.begin_run(&mut self.flow, now);
            io_at = task.attributes.io.left_at_io(&self.setup, task.work, item.left.get());
        }
        let kind =
            EventKind::TaskStarted { task: item.task, node, attempt: item.attempt, remaining: item.left.get(), why };
        let start_event = self.emit_routine(sink, Site::Worker(node), cause, kind);
        if self.is_batch_task(item.task) {
            fetch = self.fetch_input(item.task, node, start_event, sink);
        }
        let server = &mut self.workers[id];
        let service_goal = server.served_target(item.left.get() + fetch, now);
        let index = server.running.len();
        server.add_running(Running { io_at, service_goal, start_event, ..Running::new(item, slice, now, now + fetch) });
        self.arm_run_timer(id, index);
    }

    /// Sets the timer of a running task: to its end or its next I/O, or to the end of its slice if that comes first.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn arm_run_timer(&mut self, id: ServerId, place: usize) {
        let server = &self.workers[id];
        let running = &server.running[place];
        if server.processor_share.is_some() && running.is_sharing() {
            return self.arm_shared(id);
        }
        let whole = server.time_for(running.item.left.get().saturating_sub(running.io_at));
        // An I/O at the end of a slice is an end of the slice too, so it comes when that does.
        let cut = |late| if self.discipline_of(id).arrival_first() { late } else { Rank::EarlySlice };
        let (time, rank) = match running.slice {
            _ if server.switch_index(&running.item).is_some() => (Duration::ZERO, Rank::Completion),
            Some(slice) if slice < whole => (slice, cut(Rank::Slice)),
            Some(_) if !running.io_at.is_zero() => (whole, cut(Rank::Completion)),
            _ => (whole, Rank::Completion),
        };
        let timer = Timer::TaskStop { node: id.node, task: running.item.task, attempt: running.item.attempt as u8 };
        let timer = self.event_queue.set(running.since.max(self.now) + time, rank, timer);
        self.workers[id].running[place].timer = timer;
    }

    /// A running task is done or leaves for an I/O, or its slice is over.
    #[inline]
    pub(in crate::world) fn on_run_end(&mut self, node: NodeId, task: TaskId, attempt: u8, sink: &mut AnySink<'_>) {
        let now = self.now;
        let own =
            self.workers[node.index()].own_server.index_of_due(task, attempt).map(|index| (ServerId::own(node), index));
        let Some((id, place)) = own.or_else(|| self.find_in_servers(node, |server| server.index_of_due(task, attempt)))
        else {
            return;
        };
        let server = &self.workers[id];
        let running = &server.running[place];
        if server.switch_index(&running.item).is_some() {
            return self.end_switch(id, place, sink);
        }
        match server.remaining(running, now) {
            Duration::ZERO if self.has_outer_io(&running.item, Duration::ZERO) => self.block_on_io(id, place, sink),
            Duration::ZERO => {
                if !(self.resilience.is_some() && self.hold_for_calls(id, place, sink)) {
                    self.finish(id, place, sink);
                }
            }
            left if left == running.io_at => self.block_on_io(id, place, sink),
            _ => self.on_slice_end(id, place, sink),
        }
    }

    fn on_slice_end(&mut self, id: ServerId, place: usize, sink: &mut AnySink<'_>) {
        let now = self.now;
        let server = &self.workers[id];
        let item = server.current_item(&server.running[place], now);
        let late = self.active_policies.is_late_binding();
        // A network without latency shows a server the central queue.
        let someone_waits =
            if late { !self.control_nodes[0].dispatcher.central_queue.is_empty() } else { !server.queue.is_empty() };
        if someone_waits || self.discipline_of(id).requeues_alone() || late && self.network.has_latency() {
            self.stop_task(id, place, None, Rule::Slice, ReturnReason::SliceOver, None, sink);
            return;
        }
        // No other task waits: it goes on with a new slice.
        let item = Item { unspent: Duration::ZERO, ..item };
        let slice = if late {
            self.control_nodes[0].dispatcher.central_queue.renew(now, &item)
        } else {
            self.workers[id].queue.renew(now, &item)
        };
        let server = &mut self.workers[id];
        server.running[place] = Running { item, since: now, slice, ..server.running[place].clone() };
        self.arm_run_timer(id, place);
    }

    #[inline]
    fn finish(&mut self, id: ServerId, place: usize, sink: &mut AnySink<'_>) {
        let now = self.now;
        let server = &mut self.workers[id];
        server.accrue_busy_time(now);
        let Running { item: Item { task, attempt, demand, .. }, start_event, .. } = server.running[place];
        server.remove_running(place, now);
        server.free.give(&server.effective_demand(&demand));
        self.end_run(task);
        self.report_finished(id, task, attempt, start_event, sink);
    }

    /// A task that holds nothing of its server any more is done.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn report_finished(
        &mut self,
        id: ServerId,
        task: TaskId,
        attempt: u32,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        self.workers[id.node.index()].finished_count += 1;
        let kind = EventKind::TaskFinished { task, node: id.node, attempt };
        let cause = self.emit_routine(sink, Site::Worker(id.node), cause, kind);
        self.arm_shared(id);
        self.cancel_boost(id);
        self.send_report(id.node, MessageBody::Report { task, attempt, corrupted: false }, cause, sink);
        let worker = &self.workers[id.node.index()];
        if !worker.own_server.queue.is_empty() || !worker.agent.hosted.is_empty() || !worker.replicas.is_empty() {
            self.request_scheduling(id.node);
        }
    }

    #[inline]
    fn end_run(&mut self, task: TaskId) {
        if let Some(task) = self.tasks.get_mut(task) {
            task.end_run(&mut self.flow, self.now);
        }
    }

    /// Stops a running task before its end and puts it where it waits next.
    #[allow(clippy::too_many_arguments)]
    pub(in crate::world) fn stop_task(
        &mut self,
        id: ServerId,
        place: usize,
        by: Option<TaskId>,
        rule: Rule,
        stopped: ReturnReason,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let now = self.now;
        let late = self.active_policies.is_late_binding();
        let (mut item, started) = self.deschedule(id, place);
        if self.batch.is_some() {
            item = self.roll_back_task(id.node, item, cause.or(started), sink);
        }
        self.counts.preempted += u64::from(stopped == ReturnReason::Recalled);
        self.counts.slices_ended += u64::from(stopped == ReturnReason::SliceOver);
        let Item { task, attempt, unspent, .. } = item;
        let remaining = item.left.get();
        let why = DecisionReason { rule, among: self.candidates.len() as u32 };
        let cause = cause.or(started);
        let kind = EventKind::TaskPreempted { task, node: id.node, attempt, remaining, by, why };
        let cause = self.emit(sink, Site::Worker(id.node), cause, kind);
        if late || rule == Rule::Order {
            if let Some(known) = self.tasks.get_mut(task).filter(|known| known.attempt == attempt) {
                known.unspent_slice = unspent;
            }
            self.send_back(id, &item, stopped, cause, sink);
        } else {
            item.queued = now;
            let reason = if rule == Rule::Slice { EnqueueReason::Expired } else { EnqueueReason::Preempted };
            self.enqueue_local(id, item, reason);
        }
        self.request_scheduling(id.node);
    }

    /// Takes a running task off its processor; returns it as it is now, and the event that put it to run.
    pub(in crate::world) fn deschedule(&mut self, id: ServerId, place: usize) -> (Item, Option<Seq>) {
        let now = self.now;
        let server = &mut self.workers[id];
        server.accrue_busy_time(now);
        let running = &server.running[place];
        let item = Item { unspent: server.unspent_slice(running, now), ..server.current_item(running, now) };
        let running = server.remove_running(place, now);
        server.free.give(&server.effective_demand(&item.demand));
        self.event_queue.cancel(running.timer);
        if server.take_switch(&item).is_none() {
            self.end_run(item.task);
        }
        self.arm_shared(id);
        (item, running.start_event)
    }

    /// A server lets go of an attempt at a task that is not the current one, and does not tell the dispatcher.
    pub(in crate::world) fn drop_attempt(
        &mut self,
        id: ServerId,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        self.workers[id].queue.remove(task);
        self.workers[id].blocked.retain(|blocked| blocked.item.task != task);
        if let Some(index) = self.workers[id].running.iter().position(|running| running.item.task == task) {
            let (Item { attempt, left, .. }, _) = self.deschedule(id, index);
            let why = DecisionReason { rule: Rule::Order, among: 0 };
            let kind = EventKind::TaskPreempted { task, node: id.node, attempt, remaining: left.get(), by: None, why };
            self.emit(sink, Site::Worker(id.node), cause, kind);
            self.request_scheduling(id.node);
        }
    }

    /// A server loses what ran and what waited. Returns how many tasks that were.
    pub(super) fn lose_tasks(&mut self, id: ServerId) -> usize {
        let worker = &self.workers[id.node.index()];
        let queue = self.local_queue(id, worker.boot_count + 1, worker.queue_stream);
        let server = &mut self.workers[id];
        server.accrue_busy_time(self.now);
        let lost = server.running.len() + server.blocked.len() + std::mem::replace(&mut server.queue, queue).len();
        while let Some(last) = self.workers[id].running.len().checked_sub(1) {
            self.deschedule(id, last);
        }
        self.workers[id].blocked.clear();
        self.cancel_boost(id);
        lost
    }
}
