//! The outcome of an attempt, which ends its caller's wait.
//!
//! Every attempt has exactly one outcome: its reply arrives, its time runs out, or it is withdrawn.
//! The caller's guards, the balancer that chose the replica and the healing rules all learn of it
//! here. None of them sees what the replica does afterwards.

use super::Requests;
use crate::world::World;
use crate::world::scheduler::pick::AwaitedPick;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{Seq, TaskId};
use switchyard_policies::balance::Outcome;
use switchyard_policies::guard::EndedAttempt;
use switchyard_trace::trace::AnySink;

impl Requests {
    /// Remembers the pick that the outcome of `task` will be reported to. Returns `false` if nobody
    /// waits for the task.
    pub fn remember_pick(&mut self, task: TaskId, pick: AwaitedPick) -> bool {
        let Some(attempt) = self.attempts.get_mut(task).filter(|attempt| attempt.awaited) else {
            return false;
        };
        attempt.pick = Some(pick);
        true
    }
}

impl World {
    /// Ends the wait for the attempt `task` with `outcome`, unless it has ended before.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(super) fn stop_waiting(
        &mut self,
        task: TaskId,
        outcome: Outcome,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let now = self.timeline.now;
        let requests = self.extensions.expect_requests_mut();
        let Some(attempt) = requests.attempts.get_mut(task).filter(|attempt| attempt.awaited)
        else {
            return;
        };
        attempt.awaited = false;
        self.timeline.event_queue.cancel(attempt.timeout_timer);
        self.timeline.event_queue.cancel(attempt.reneging_timer);
        let has_pick = attempt.pick.is_some();

        // A success ends the request, whose list then no longer matters.
        let ok = outcome == Outcome::Answered;
        if !ok && let Some(request) = requests.open.get_mut(attempt.request) {
            request.live_attempts.retain(|other| *other != task);
        }

        let group = &mut requests.groups[usize::from(attempt.client.source)];
        let caller = &mut group.clients[attempt.client.number as usize];
        if !attempt.is_orphaned {
            for (_, guard) in &mut caller.guards {
                if outcome == Outcome::Withdrawn {
                    guard.on_withdrawn(attempt.sent);
                } else {
                    let in_flight = caller.load.in_flight;
                    guard.on_ended(&EndedAttempt { sent: attempt.sent, now, ok, in_flight });
                }
            }
            caller.load.in_flight -= 1;
            caller.load.retrying -= u32::from(attempt.number > 1);
        }

        if let Some(pool) = attempt.call.as_mut().and_then(|call| call.connection.take()) {
            group.stats.change_connections(-1, now, &self.setup);
            requests.release_connection(pool, &self.setup, &mut self.timeline);
        }

        if has_pick || self.extensions.has_had_healing_rules() {
            self.report_outcome(task, outcome, cause, sink);
        }
    }

    /// Reacts to the end of `task` in a run with healing rules. The end is the outcome of a task
    /// that has no client, whereas the outcome of an attempt waits for its reply.
    pub(in crate::world) fn on_supervised_task_ended(
        &mut self,
        task: TaskId,
        is_completed: bool,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(record) = self.tasks.get_mut(task) else { return };
        if record.source.is_some() {
            record.is_pinned = self.extensions.expect_requests_mut().is_awaited(task);
            return;
        }

        let reason = self.tasks.drop_reason(task).map(|(reason, _)| reason);
        if is_completed || matches!(reason, Some(Failure::Error | Failure::Unreachable)) {
            self.supervisor().signal_outcome_to_healing_rules(task, is_completed, cause, sink);
        }
    }

    /// Passes an outcome to the balancer and the healing rules.
    #[inline(never)]
    fn report_outcome(
        &mut self,
        task: TaskId,
        outcome: Outcome,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let attempts = &self.extensions.expect_requests_mut().attempts;
        if let Some(pick) = attempts.get(task).and_then(|attempt| attempt.pick) {
            let now = self.timeline.now;
            if let Some(balancer) = self.routing().balancer_of(task, &pick) {
                balancer.on_outcome(now, pick.choice.candidate, task, now.since(pick.at), outcome);
            }
            // The flags of a task are dropped when it ends, which may be before its reply arrives.
            if pick.is_canary {
                self.tasks.flags.entry(task).or_default().canary = true;
            }
        }

        // A withdrawal is no evidence about the replica's health.
        if outcome != Outcome::Withdrawn {
            let ok = outcome == Outcome::Answered;
            self.supervisor().signal_outcome_to_healing_rules(task, ok, cause, sink);
        }

        if let Some(record) = self.tasks.get_mut(task) {
            record.is_pinned = false;
        }
        if self.tasks.get(task).is_none_or(|record| record.ended_at.is_some()) {
            self.tasks.flags.remove(&task);
        }
    }
}
