//! Context switches: a task has its processors, and starts when the switch is over.
//!
//! Until then the task counts as waiting and the processors as idle, as in the textbooks' Gantt
//! charts.
//!
//! A server is a queue on a worker, with the processors that serve it.

use crate::world::scheduler::policies::ActivePolicies;
use crate::world::timeline::Timeline;
use crate::world::workers::run::TaskRunner;
use crate::world::workers::server::{RunningTask, Server, ServerId};
use crate::world::workers::table::Workers;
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

impl Server {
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
