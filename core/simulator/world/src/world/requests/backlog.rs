//! Counts the open requests that lower the success rate: the stalled ones, which cannot make
//! progress, and the backlog of an overloaded system.
//!
//! A healthy system always has some requests in flight, and they have not failed. An overloaded
//! system whose clients have no timeout fails nothing either, but its queues grow without bound.
//! The length of the queues tells the two apart.

use super::Requests;
use super::lifecycle::Request;
use crate::stats::max_stable_queue;
use crate::view::TaskStatus;
use crate::world::context::ReadContext;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{RequestId, TaskId};

impl Requests {
    /// Returns the number of open outermost requests (as opposed to their downstream calls), begun
    /// after the warm-up, that count as not answered.
    ///
    /// `ended` is the number of such requests that have ended. `newly_stalled` holds, in ascending
    /// order, the stalled requests whose `is_stalled` is not yet set.
    pub(super) fn count_unserved(
        &self,
        ended: u64,
        newly_stalled: &[RequestId],
        cx: &ReadContext<'_>,
    ) -> u64 {
        let mut begun = ended;
        let mut stalled = 0;
        let mut queued = 0;
        for (id, request) in self.open.iter().filter(|(_, request)| request.is_measured(cx.setup)) {
            begun += 1;
            if request.is_stalled || newly_stalled.binary_search(&id).is_ok() {
                stalled += 1;
            } else if cx.now.since(request.began) >= Duration::SECOND
                && !request.spec.is_closed_loop
            {
                // A closed loop is excused because the number of its clients bounds its queue.
                queued += u64::from(self.is_queued(request, cx));
            }
        }

        if queued as f64 > max_stable_queue(begun as f64) { stalled + queued } else { stalled }
    }

    /// Returns whether `request` or one of its calls waits for capacity. A request without an
    /// attempt waits at its client.
    fn is_queued(&self, request: &Request, cx: &ReadContext<'_>) -> bool {
        request.live_attempts.iter().all(|&task| {
            if self.awaiting_server(task, cx).is_some() {
                self.awaited_calls(task).any(|call| self.is_queued(call, cx))
            } else {
                self.lacks_capacity(task, cx)
            }
        })
    }

    /// Returns whether `task` waits for a connection, a replica, a thread or a processor.
    fn lacks_capacity(&self, task: TaskId, cx: &ReadContext<'_>) -> bool {
        let Some(server) = self.assigned_server(task, cx) else {
            return self
                .task_record(task, cx)
                .is_some_and(|record| record.status == Some(TaskStatus::Waiting));
        };
        let server = &cx.workers[server];
        server.is_oversubscribed() || cx.tasks.is_waiting(task) && !server.queue.is_empty()
    }
}
