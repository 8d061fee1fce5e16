//! Liveness of changes: whether containers, requests and membership changes are overdue, and whether
//! a lasting fault explains that.

use super::{FIXED_TIMER_ALLOWANCE, format_in_whole_millis};
use crate::progress::{Cause, ChangeKind, StuckChange};
use crate::world::World;
use crate::world::control::membership::MembershipObstacle;
use switchyard_base::clock::{Duration, Time};

/// The transit time from which a round trip alone exceeds the allowance for fixed timers.
const LONG_TRANSIT: Duration = Duration(FIXED_TIMER_ALLOWANCE.0 / 2);

/// The test of whether a step has been due for too long.
pub(in crate::world) struct Deadline {
    now: Time,
    bound: Duration,
    /// The time before which no wait counts. Other containers' progress does not move it, so a
    /// container that keeps restarting does not hide one that is stuck.
    disturbed_at: Time,
    /// Whether the simulation is quiescent, so that every wait lasts forever.
    is_over: bool,
}

impl Deadline {
    pub(super) fn is_overdue(&self, since: Time) -> bool {
        self.is_over || self.now.since(since.max(self.disturbed_at)) > self.bound
    }

    /// Returns a change without names, verdict and sentence if a step that has been due from
    /// `since` is overdue.
    pub(super) fn check(
        &self,
        kind: ChangeKind,
        since: Time,
        cause: Option<Cause>,
    ) -> Option<StuckChange> {
        self.is_overdue(since).then(|| StuckChange {
            kind,
            container: String::new(),
            node: String::new(),
            since,
            cause,
            bound: self.bound,
            is_violation: false,
            sentence: String::new(),
        })
    }
}

impl World {
    pub(super) fn stuck_changes(&self) -> Vec<StuckChange> {
        let deadline = Deadline {
            now: self.timeline.now,
            bound: self.wait_explainer().progress_bound(false),
            disturbed_at: self.containers.disturbed_at,
            is_over: !self.must_decide() && self.can_stop(),
        };
        let overdue = [
            self.parts.containers.and_then(|part| (part.stuck_containers)(self, &deadline)),
            self.stuck_request(&deadline),
            self.stuck_membership_change(&deadline),
        ];

        let mut changes = Vec::new();
        for mut change in overdue.into_iter().flatten() {
            change.cause = change.cause.or_else(|| self.obstacle_to_changes());
            change.is_violation = change.cause.is_none();
            change.sentence = change.describe(&format_in_whole_millis(change.since));
            changes.push(change);
        }
        changes
    }

    fn stuck_request(&self, deadline: &Deadline) -> Option<StuckChange> {
        if self.control_plane.pending_requests().is_empty() {
            return None;
        }
        deadline.check(ChangeKind::Request, self.containers.last_request_at, None)
    }

    fn stuck_membership_change(&self, deadline: &Deadline) -> Option<StuckChange> {
        let unfinished = self.unfinished_membership_change()?;
        let mut change = deadline.check(ChangeKind::Membership, unfinished.since, None)?;
        match unfinished.obstacle {
            Some(MembershipObstacle::NoQuorum) => change.cause = Some(Cause::NoQuorum),
            Some(MembershipObstacle::LearnerBehind(learner)) => {
                change.cause = Some(Cause::LearnerBehind);
                change.node = format!("n{}", learner.0 + 1);
            }
            None => {}
        }
        Some(change)
    }

    /// Returns a lasting fault of the control plane or the network that can hold up any change.
    fn obstacle_to_changes(&self) -> Option<Cause> {
        let plane = &self.control_plane;
        let fault = plane.lost_quorum(&self.stats.counts).or_else(|| {
            plane.active_fault(&self.network, &self.stats, &self.setup, self.timeline.now)
        });

        if fault.is_some() {
            fault
        } else if self.messages().any(|message| message.due.since(message.sent) > LONG_TRANSIT) {
            // The user holds a message, or an impairment that has ended still delays it.
            Some(Cause::Partition)
        } else if plane.acting_dispatcher().is_some_and(|(leader, _)| plane.is_congested(leader)) {
            Some(Cause::Congested)
        } else {
            None
        }
    }
}

#[cfg(test)]
mod tests;
