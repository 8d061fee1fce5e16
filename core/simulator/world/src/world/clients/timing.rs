//! The parts of a task's turnaround time. At any time, a task is running, doing I/O or waiting.
//!
//! The task's own totals and [`TaskFlow`], the numbers of waiting and running tasks over time, are
//! updated together here, so that Little's law holds between them.

use crate::stats::TaskFlow;
use crate::world::clients::source::{Task, Tasks};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::TaskId;

impl Task {
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn begin_run(&mut self, flow: &mut TaskFlow, now: Time) {
        self.first_run.get_or_insert(now);
        self.end_io(flow, now);
        // `running_count` can exceed 1, because a node that was declared dead may still run the
        // task.
        if self.running_count == 0 && self.ended_at.is_none() {
            self.busy_since = now;
            flow.run(now);
        }
        self.running_count += 1;
    }

    #[inline]
    pub fn end_run(&mut self, flow: &mut TaskFlow, now: Time) {
        self.running_count -= 1;
        if self.running_count == 0 && self.ended_at.is_none() {
            self.busy_time += now.since(self.busy_since);
            flow.stop(now);
        }
    }

    pub fn begin_io(&mut self, flow: &mut TaskFlow, now: Time, until: Time) {
        if self.running_count == 0 && self.ended_at.is_none() && !self.in_io {
            self.in_io = true;
            self.busy_since = now;
            self.io_ends = until;
            flow.block(now);
        }
    }

    #[inline]
    pub fn end_io(&mut self, flow: &mut TaskFlow, now: Time) {
        if self.in_io {
            self.in_io = false;
            self.busy_time += now.since(self.busy_since);
            flow.unblock(now);
        }
    }

    /// Marks the task as ended (completed or rejected), even if a node that was declared dead is
    /// still running it.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub fn end(&mut self, flow: &mut TaskFlow, now: Time) {
        self.end_io(flow, now);
        if self.running_count > 0 {
            self.busy_time += now.since(self.busy_since);
            flow.stop(now);
        }
        self.ended_at = Some(now);
    }

    /// Returns whether the task is an attempt of a client that has neither started nor ended.
    #[inline]
    pub fn is_in_backlog(&self) -> bool {
        self.source.is_some() && self.first_run.is_none() && self.ended_at.is_none()
    }

    /// Returns whether the task ended after its deadline, or is past it at `now` without an end.
    pub fn is_late(&self, now: Time) -> bool {
        self.attributes
            .deadline
            .is_some_and(|due| self.arrival + due < self.ended_at.unwrap_or(now))
    }

    pub fn wait_time(&self, now: Time) -> Duration {
        let busy = (self.running_count > 0 || self.in_io).then_some(self.busy_since);
        self.ended_at.or(busy).unwrap_or(now).since(self.arrival).saturating_sub(self.busy_time)
    }
}

impl Tasks {
    /// Returns the time since `task` was assigned to its node, by this leader or an earlier one.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn response_time(&self, task: TaskId, now: Time) -> Option<Duration> {
        self.get(task).map(|task| now.since(task.assigned_at))
    }

    /// Returns whether `task` neither runs nor does I/O.
    pub fn is_waiting(&self, task: TaskId) -> bool {
        self.get(task).is_some_and(|task| task.running_count == 0 && !task.in_io)
    }

    #[inline]
    pub fn end_run(&mut self, task: TaskId, flow: &mut TaskFlow, now: Time) {
        if let Some(task) = self.get_mut(task) {
            task.end_run(flow, now);
        }
    }
}
