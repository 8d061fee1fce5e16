//! Outages, as clients see them, in whole seconds.
//!
//! A request is *stalled* when, at the end of a second, it has been open for 1 s or more and waits for something that is down, or for
//! a retry. It counts as a failure of that second; one that retries only if nothing was answered, since retries may well hide a few
//! errors. A second is one of outage when more than 10 % of its requests failed, and an outage goes on while requests are stalled and
//! none is answered.

use super::requests::{AttemptStage, Request};
use super::{Resilience, state};
use crate::view::TaskStatus;
use crate::world::World;
use crate::world::workers::server::ServerId;
use crate::world::workers::worker::Worker;
use switchyard_base::clock::{Duration, SECOND, Time};
use switchyard_base::ids::{RequestId, TaskId};
use switchyard_policies::balance::NodeState;
use switchyard_trace::trace::Site;

#[derive(Clone, Copy, Default)]
pub(super) struct Outages {
    /// The second in which `answered` and `failed` are counted.
    current: u64,
    pub answered: u64,
    pub failed: u64,
    /// Open requests that were found stalled.
    pub stalled: u64,
    /// Every open request before this one is among them, or is a call.
    first_unmarked: u32,
    pub seconds: u64,
    pub healthy_since: Time,
}

/// How a request counts that backs off or is queued after a failed attempt.
#[derive(Clone, Copy, PartialEq)]
enum Retries {
    Stuck,
    Excused,
}

impl Outages {
    fn end_of_current(&self) -> Time {
        Time((self.current + 1).saturating_mul(SECOND))
    }

    /// Ends so many seconds that are alike.
    fn close(&mut self, seconds: u64) {
        let was_down = self.seconds > 0 && self.healthy_since.0 == self.current * SECOND;
        let goes_on = was_down && self.stalled > 0 && self.answered == 0;
        self.current += seconds;
        if goes_on || self.failed * 10 > self.answered + self.failed {
            (self.seconds, self.healthy_since) = (self.seconds + seconds, Time(self.current * SECOND));
        }
        (self.answered, self.failed) = (0, 0);
    }
}

impl World {
    /// Ends the seconds until `now`, before anything changes there. Returns when the next one ends.
    #[inline(never)]
    pub(in crate::world) fn close_seconds(&mut self, now: Time) -> Time {
        let Some(state) = self.resilience.as_deref().filter(|_| self.has_clients()) else { return Time::NEVER };
        let (mut outages, stalled) = self.outages_until(state, now);
        let state = state!(self);
        for id in stalled {
            state.requests.modify(id, |request| request.is_stalled = true);
        }
        outages.first_unmarked = unmarked(state).next().map_or(state.next_request, |(id, _)| id.0);
        state.tally.outages = outages;
        outages.end_of_current()
    }

    /// The outages until `now` when nothing changes before, and the requests that stall meanwhile.
    pub(super) fn outages_until(&self, state: &Resilience, now: Time) -> (Outages, Vec<RequestId>) {
        let (mut outages, mut found) = (state.tally.outages, Vec::new());
        if now < outages.end_of_current() {
            return (outages, found);
        }
        let requests = self.may_stall(state).then(|| unmarked(state)).into_iter().flatten();
        let mut stuck = requests.filter(|(_, request)| self.is_stuck(state, request, Retries::Stuck)).peekable();
        // After 2 seconds every request is old enough, and the others are alike.
        for _ in 0..(now.0 / SECOND - outages.current).min(2) {
            while let Some((id, request)) =
                stuck.next_if(|(_, it)| it.began + Duration::SECOND <= outages.end_of_current())
            {
                found.push(id);
                outages.stalled += 1;
                outages.failed += u64::from(outages.answered == 0 || self.is_stuck(state, request, Retries::Excused));
            }
            outages.close(1);
        }
        outages.close(now.0 / SECOND - outages.current);
        (outages, found)
    }

    /// False when no request can be stuck, which spares a long queue the search.
    fn may_stall(&self, state: &Resilience) -> bool {
        let dispatcher = self.dispatcher();
        let is_faulty =
            |(worker, known): (&Worker, &NodeState)| known.active > 0 && worker.servers().any(|server| server.is_held);
        state.client_groups.iter().any(|group| group.figures.retrying > 0)
            || self.is_control_down()
            || !(dispatcher.parked.is_empty() && self.network.is_fault_free())
            || !self.has_working_node()
            || self.workers.iter().zip(dispatcher.nodes.iter()).any(is_faulty)
    }

    fn is_control_down(&self) -> bool {
        self.replicated_plane.is_some() && !self.counts.can_commit.is_on()
    }

    fn is_stuck(&self, state: &Resilience, request: &Request, retries: Retries) -> bool {
        let has_failed = retries == Retries::Stuck && request.attempts as usize > request.live_attempts.len();
        let is_stuck = |task: &TaskId| {
            let Some(attempt) = state.attempts.get(*task) else { return false };
            let mut calls = attempt.calls.requests().filter_map(|call| state.requests.get(call)).peekable();
            match calls.peek() {
                Some(_) => calls.any(|call| self.is_stuck(state, call, retries)),
                None if self.is_cut(Site::Client(attempt.class), Site::Gateway) => true,
                // Its reply is on the way.
                None if attempt.stage != AttemptStage::Open => retries == Retries::Stuck && attempt.failure.is_some(),
                None => {
                    self.is_stranded(*task)
                        || has_failed && self.tasks.get(*task).is_some_and(|it| it.running_count == 0 && !it.in_io)
                }
            }
        };
        (has_failed || !request.live_attempts.is_empty()) && request.live_attempts.iter().all(is_stuck)
    }

    /// True for a task that waits for a control plane, a worker or a container that is down or cut off.
    fn is_stranded(&self, task: TaskId) -> bool {
        match self.ledger().get(task).map(|record| (record.status, record.node)) {
            _ if self.is_control_down() => true,
            Some((Some(TaskStatus::Assigned), Some(node))) => {
                let replica = self.tasks.get(task).and_then(|task| self.server_of(node, task.container?));
                !self.is_working(replica.unwrap_or(ServerId::own(node)))
            }
            Some(_) if self.active_policies.is_late_binding() => !self.has_working_node(),
            // With early binding a task stays at the dispatcher only for lack of a candidate.
            Some(_) => !self.dispatcher().parked.is_empty() && self.unmet_dependencies_in(self.ledger(), task) == 0,
            None => self.serving_control().is_none_or(|control| self.is_cut(Site::Gateway, Site::Control(control))),
        }
    }

    fn has_working_node(&self) -> bool {
        self.dispatcher().nodes.iter().any(|node| node.up && self.is_working(ServerId::own(node.id)))
    }

    fn is_working(&self, id: ServerId) -> bool {
        !self.workers[id].is_held && !self.is_cut(Site::Worker(id.node), self.control_of(id.node))
    }

    fn is_cut(&self, a: Site, b: Site) -> bool {
        self.network.is_dead(a, b) || self.network.is_dead(b, a)
    }
}

/// The open outermost requests that were not found stalled, the oldest first.
fn unmarked(state: &Resilience) -> impl Iterator<Item = (RequestId, &Request)> {
    let later = state.requests.iter_from(RequestId(state.tally.outages.first_unmarked));
    later.filter(|(_, request)| !request.is_stalled && request.spec.parent.is_none())
}
