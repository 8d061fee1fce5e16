//! The location of a task and what it waits for, whether the task is in the ledger (the control
//! plane's record of tasks) or is a call. Views, spans, stalls and the liveness check read this.

use super::Requests;
use super::delivery::CallState;
use super::lifecycle::Request;
use crate::ledger::TaskRecord;
use crate::view::TaskStatus;
use crate::world::context::ReadContext;
use crate::world::workers::server::ServerId;
use switchyard_base::clock::Duration;
use switchyard_base::ids::TaskId;

impl Requests {
    /// Returns the calling server if `task` is a call that still waits there for a connection.
    pub fn connecting_server(&self, task: TaskId) -> Option<ServerId> {
        let call = self.attempts.get(task)?.call.as_ref()?;
        (call.state == CallState::Connecting).then_some(call.caller)
    }

    /// Returns the calls that `task` waits for: its own, or those that its coalesced miss shares.
    pub(super) fn awaited_calls(&self, task: TaskId) -> impl Iterator<Item = &Request> {
        let caller = self.attempts.get(task).and_then(|attempt| {
            if !attempt.calls.is_coalesced {
                return Some(attempt);
            }
            let sharing = self.caches.tasks_missing(attempt.answer.missed?);
            sharing
                .filter_map(|task| self.attempts.get(task))
                .find(|other| !other.calls.is_coalesced)
        });
        caller.into_iter().flat_map(|caller| self.open_calls(caller))
    }

    /// Returns the ledger's record of a task or, for a call, a record with the same meaning.
    pub(super) fn task_record(&self, id: TaskId, cx: &ReadContext<'_>) -> Option<TaskRecord> {
        let Some(task) = cx.tasks.get(id).filter(|task| task.is_call) else {
            return cx.control_plane.ledger().get(id).copied();
        };

        let call = self.attempts.get(id).and_then(|attempt| attempt.call);
        let node = task
            .answered_by
            .or(self.last_host(id, cx.control_plane.ledger(), cx.tasks).map(|(node, _)| node));
        let remaining = call.map_or(task.work, |call| call.remaining);
        let (status, remaining) = match (task.ended_at, node) {
            _ if task.answered_by.is_some() => (TaskStatus::Completed, Duration::ZERO),
            (Some(_), _) => (TaskStatus::Rejected, remaining),
            (None, Some(_)) => (TaskStatus::Assigned, remaining),
            (None, None) => (TaskStatus::Waiting, remaining),
        };
        Some(TaskRecord {
            status: Some(status),
            node,
            attempt: task.attempt,
            work: task.work,
            remaining,
        })
    }

    /// Returns the server to which `task` is assigned.
    pub(super) fn assigned_server(&self, task: TaskId, cx: &ReadContext<'_>) -> Option<ServerId> {
        let record = self
            .task_record(task, cx)
            .filter(|record| record.status == Some(TaskStatus::Assigned))?;
        Some(cx.workers.expected_server(record.node?, task, cx.tasks, cx.setup))
    }

    /// Returns the server on which `task` waits for calls. A copy on a worker that was declared
    /// dead does not count.
    pub(super) fn awaiting_server(&self, task: TaskId, cx: &ReadContext<'_>) -> Option<ServerId> {
        let (server, attempt) = self.attempts.get(task)?.calls.waits_on?;
        let record = self.task_record(task, cx)?;
        (record.status == Some(TaskStatus::Assigned) && record.attempt == attempt).then_some(server)
    }
}
