//! The calls that self-healing may move to another replica.

use super::Requests;
use super::delivery::CallState;
use crate::world::timeline::Timeline;
use switchyard_base::event_queue::TimerId;
use switchyard_base::ids::{NodeId, TaskId};

impl Requests {
    /// Stops the visibility timeout of `task` if it is a message, so that its next consumer gets
    /// one of its own.
    pub fn reset_visibility_timeout(&mut self, task: TaskId, timeline: &mut Timeline) {
        if let Some(attempt) = self.attempts.get_mut(task)
            && attempt.call.is_some_and(|call| call.is_message)
        {
            let timer = std::mem::replace(&mut attempt.timeout_timer, TimerId::NONE);
            timeline.event_queue.cancel(timer);
        }
    }

    /// Returns the calls that are on `node` or on their way there, oldest first. A call that nobody
    /// waits for is left out, because its connection is closed.
    pub fn movable_calls_on(&self, node: NodeId) -> impl Iterator<Item = TaskId> {
        self.attempts.iter().filter_map(move |(task, attempt)| {
            let call = attempt.call.as_ref()?;
            let (host, _) = call.host?;
            let is_wanted = attempt.awaited || call.is_async;
            (host == node && call.state != CallState::Ended && is_wanted).then_some(task)
        })
    }
}
