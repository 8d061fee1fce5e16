//! The attempts of containers that have ended on a worker, or were stopped before they reached it.
//!
//! The ledger reserves a container's resources until its worker reports the end. The order to run
//! the container may have been lost with a leader, so a worker must also answer the order to stop
//! an attempt that it has never seen.

use super::{Agent, Phase};
use crate::ledger::ContainerReport;
use crate::view::ContainerStatus;
use crate::world::World;
use crate::world::network::message::MessageBody;
use switchyard_base::clock::Time;
use switchyard_base::ids::{ContainerId, NodeId, Seq};
use switchyard_trace::trace::{AnySink, EventKind, ExitReason, Site};

/// The number of ended attempts that a worker remembers. A late order about an older one leads to
/// a report that the leader recognises as stale.
const ENDED_ATTEMPTS_MAX: usize = 256;

/// An attempt whose end a worker has reported.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct EndedAttempt {
    pub container: ContainerId,
    pub attempt: u32,
    pub at: Time,
    /// Whether the order to stop came first, so that the order to run must be refused.
    pub is_cancelled: bool,
}

impl Agent {
    pub fn ended_attempt(&self, container: ContainerId, attempt: u32) -> Option<&EndedAttempt> {
        self.ended.iter().find(|ended| (ended.container, ended.attempt) == (container, attempt))
    }

    /// Returns the latest time at which an attempt can have ended, or `None` if it has not ended.
    pub fn latest_end_of(&self, container: ContainerId, attempt: u32) -> Option<Time> {
        match self.ended_attempt(container, attempt) {
            Some(ended) => Some(ended.at),
            // The attempt may have been forgotten.
            None if self.ended.len() == ENDED_ATTEMPTS_MAX => Some(self.ended[0].at),
            None => None,
        }
    }

    pub(super) fn remember_end(&mut self, ended: EndedAttempt) {
        if self.ended.len() == ENDED_ATTEMPTS_MAX {
            self.ended.remove(0);
        }
        self.ended.push(ended);
    }
}

impl World {
    /// Reports the end of an attempt that `node` does not host, unless the worker has done so
    /// before or already has a later attempt.
    pub(super) fn cancel_unknown_attempt(
        &mut self,
        node: NodeId,
        container: ContainerId,
        attempt: u32,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let agent = &mut self.workers[node].agent;
        if agent.ended_attempt(container, attempt).is_some()
            || agent.hosted.by_id(container).is_some_and(|hosted| hosted.attempt > attempt)
        {
            return;
        }
        let at = self.timeline.now;
        agent.remember_end(EndedAttempt { container, attempt, at, is_cancelled: true });

        // The order to run would have replaced an earlier attempt.
        let earlier_phase = agent.hosted.by_id(container).map(|hosted| hosted.phase);
        if matches!(earlier_phase, Some(Phase::Running | Phase::Terminating(_))) {
            let kind = EventKind::ContainerExited { container, node, exit: ExitReason::Told };
            self.timeline.emit(sink, Site::Worker(node), cause, kind);
        }
        self.workers.drop_hosted(node, container, &self.setup, &mut self.timeline);
        self.workers.request_scheduling(node);

        let state = ContainerReport { status: ContainerStatus::Pending, restarts: 0, serial: 1 };
        let body = MessageBody::ContainerState { container, attempt, state };
        self.send_report(node, body, cause, sink);
    }
}
