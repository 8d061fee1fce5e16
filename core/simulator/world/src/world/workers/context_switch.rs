//! Context switches: a task has its processors, and starts when the switch is over.
//!
//! Until then the task counts as waiting and the processors as idle, as in the textbooks' Gantt
//! charts.
//!
//! A task needs no switch if its processors have run nothing else since it left them, or nothing
//! at all. Otherwise it takes those whose last task is least likely to return soon.
//!
//! A server is a queue on a worker, with the processors that serve it.

use crate::world::clients::source::Tasks;
use crate::world::scheduler::policies::ActivePolicies;
use crate::world::timeline::Timeline;
use crate::world::workers::run::TaskRunner;
use crate::world::workers::server::{RunningTask, Server, ServerId};
use crate::world::workers::table::Workers;
use crate::world::workers::tier::CORE;
use switchyard_base::clock::Time;
use switchyard_base::ids::{Seq, TaskId};
use switchyard_policies::queue::Item;
use switchyard_trace::trace::{AnySink, DecisionCandidate, DecisionReason};

/// A context switch in progress. It keeps the scheduling decision for the attempt's start event.
#[derive(Clone)]
pub(in crate::world) struct ContextSwitch {
    /// The task and attempt number that the processors switch to.
    to: (TaskId, u32),
    reason: DecisionReason,
    candidates: Vec<DecisionCandidate>,
    /// The event that led to the decision.
    cause: Option<Seq>,
}

/// The tasks that the processors of a server ran last.
#[derive(Clone, Default)]
pub(super) struct CoreHistory {
    /// The number of processors that have run a task.
    used_count: u32,
    /// The unfinished tasks whose processors have been idle since they stopped, each with its CPU
    /// demand, in the order in which they stopped.
    contexts: Vec<(TaskId, u32)>,
    /// The task that started last, if switches cost nothing. The other fields are then not kept.
    skipped: Option<TaskId>,
}

impl CoreHistory {
    /// Records the start of `task` while switches cost nothing.
    #[inline]
    pub fn skip(&mut self, task: TaskId) {
        self.skipped = Some(task);
    }
}

impl Server {
    /// Chooses the processors for a task whose resources were just reserved. Returns whether that
    /// takes a context switch.
    #[cold]
    pub(super) fn assign_cores(&mut self, item: &Item, tasks: &Tasks, now: Time) -> bool {
        if self.processor_share.is_some() {
            self.core_history.skip(item.task);
            return false;
        }
        if item.demand.cpu == 0 {
            return false;
        }

        // Containers hold the other processors.
        let cpu = self.free.cpu + self.held_cpu + self.running_demand() as u32 + item.demand.cpu;
        let history = &mut self.core_history;
        if let Some(last) = history.skipped.take() {
            // The discipline has changed, and any processor may have run a task before.
            history.used_count = u32::MAX;
            history.contexts.clear();
            return last != item.task;
        }
        if let Some(index) = history.contexts.iter().position(|(task, _)| *task == item.task) {
            history.contexts.remove(index);
            return false;
        }

        let is_first = history.used_count == 0;
        history.used_count = history.used_count.saturating_add(item.demand.cpu.div_ceil(CORE));
        let are_cores_unused = is_first || history.used_count <= cpu / CORE;
        self.evict_contexts(tasks, now);
        !are_cores_unused
    }

    /// Records that a task has left its processors before its end.
    #[inline]
    pub(super) fn keep_context(&mut self, item: &Item) {
        if self.core_history.skipped.is_none()
            && self.processor_share.is_none()
            && item.demand.cpu > 0
        {
            self.core_history.contexts.push((item.task, item.demand.cpu));
        }
    }

    /// Forgets stopped tasks until the rest fit on the free processors: first those that have ended
    /// or run elsewhere, then those in I/O, and then those that rank last in the queue.
    fn evict_contexts(&mut self, tasks: &Tasks, now: Time) {
        let contexts = &mut self.core_history.contexts;
        while contexts.iter().map(|(_, cpu)| cpu).sum::<u32>() > self.free.cpu {
            if self.free.cpu == 0 {
                return contexts.clear();
            }
            let last_to_return = (0..contexts.len()).max_by_key(|index| {
                let (id, _) = contexts[*index];
                let is_gone = tasks
                    .get(id)
                    .is_none_or(|task| task.ended_at.is_some() || task.running_count > 0);
                let key = self.queue.find(id).map_or(i64::MAX, |item| self.queue.key(now, &item));
                (is_gone, !tasks.is_waiting(id), key)
            });
            contexts.remove(last_to_return.unwrap_or(0));
        }
    }

    /// Returns the index of the context switch to the task `item`, if one is in progress.
    #[inline]
    pub fn context_switch_index(&self, item: &Item) -> Option<usize> {
        self.switches.iter().position(|switch| switch.to == (item.task, item.attempt))
    }

    pub(super) fn take_context_switch(&mut self, item: &Item) -> Option<ContextSwitch> {
        let index = self.context_switch_index(item)?;
        self.switching_cpu -= item.demand.cpu;
        Some(self.switches.swap_remove(index))
    }
}

impl TaskRunner<'_> {
    #[cold]
    pub(super) fn end_context_switch(
        &mut self,
        id: ServerId,
        index: usize,
        sink: &mut AnySink<'_>,
    ) {
        let server = &mut self.workers[id];
        server.accrue_busy_time(self.timeline.now);
        let RunningTask { item, slice, .. } = server.running[index];
        server.remove_running(index, self.timeline.now);
        let Some(ContextSwitch { reason, candidates, cause, .. }) =
            server.take_context_switch(&item)
        else {
            return;
        };
        self.timeline.decisions.candidates = candidates;
        self.begin_run(id, &item, slice, reason, cause, sink);
        self.timeline.decisions.candidates.clear();
    }
}

impl Workers {
    #[cold]
    pub(super) fn begin_context_switch(
        &mut self,
        id: ServerId,
        running: RunningTask,
        reason: DecisionReason,
        cause: Option<Seq>,
        active_policies: &ActivePolicies,
        timeline: &mut Timeline,
    ) {
        let server = &mut self[id];
        let item = running.item;
        server.switches.push(ContextSwitch {
            to: (item.task, item.attempt),
            reason,
            candidates: std::mem::take(&mut timeline.decisions.candidates),
            cause,
        });
        server.switching_cpu += item.demand.cpu;
        server.add_running(RunningTask { start_event: cause, ..running });
        self.arm_run_timer(id, self[id].running.len() - 1, active_policies, timeline);
    }
}
