//! Counts the open requests that lower the success rate: the stalled ones, and the backlog of an
//! overloaded system.
//!
//! A healthy system always has some requests in flight, and they have not failed. An overloaded
//! system whose clients have no timeout fails nothing either, but its queues grow without bound.
//! The length of the queues tells the two apart.

use super::Resilience;
use super::requests::{AttemptStage, Request};
use crate::stats::max_stable_queue;
use crate::world::World;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{RequestId, TaskId};

impl World {
    /// Returns the number of open outermost requests, begun after the warm-up, that count as not
    /// answered.
    ///
    /// `ended` is the number of such requests that have ended. `newly_stalled` holds, in ascending
    /// order, the stalled requests that are not yet marked.
    pub(super) fn count_unserved(
        &self,
        state: &Resilience,
        ended: u64,
        newly_stalled: &[RequestId],
    ) -> u64 {
        let mut begun = ended;
        let mut stalled = 0;
        let mut queued = 0;
        for (id, request) in state.requests.iter().filter(|(_, request)| self.is_measured(request))
        {
            begun += 1;
            if request.is_stalled || newly_stalled.binary_search(&id).is_ok() {
                stalled += 1;
            } else if self.now.since(request.began) >= Duration::SECOND
                && !request.spec.is_closed_loop
            {
                // A closed loop is excused because the number of its clients bounds its queue.
                queued += u64::from(self.is_queued(state, request));
            }
        }
        if queued as f64 > max_stable_queue(begun as f64) { stalled + queued } else { stalled }
    }

    /// Returns whether `request` or one of its calls waits for capacity. A request without an
    /// attempt waits at its client.
    fn is_queued(&self, state: &Resilience, request: &Request) -> bool {
        request.live_attempts.iter().all(|task| {
            state.attempts.get(*task).is_some_and(|attempt| {
                state.open_calls(attempt).any(|call| self.is_queued(state, call))
                    || attempt.stage == AttemptStage::Open && self.lacks_processor(*task)
            })
        })
    }

    fn lacks_processor(&self, task: TaskId) -> bool {
        let Some(server) = self.assigned_server(task) else {
            return self.ledger().get(task).is_some();
        };
        let server = &self.workers[server];
        server.is_oversubscribed() || self.is_task_waiting(task) && !server.queue.is_empty()
    }
}
