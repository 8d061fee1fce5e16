//! The calls that self-healing may move to another replica.

use super::Requests;
use super::delivery::CallState;
use switchyard_base::ids::{NodeId, TaskId};

impl Requests {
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
