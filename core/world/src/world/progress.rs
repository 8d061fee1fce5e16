//! The liveness check: finds what each unfinished task waits for, and whether that violates [`crate::progress`].
//!
//! It only reads: no event comes of it, so a run is the same whether or not it is asked. It takes time in the number of
//! unfinished tasks and of workers.
//!
//! | module | holds |
//! | --- | --- |
//! | `control` | whether the control plane can commit, and why not |
//! | `waits` | what one task waits for |

mod control;
mod waits;

use super::World;
use super::clients::source::Task;
use crate::progress::{Cause, Progress, Unfinished};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::TaskId;
use switchyard_base::policy::Value;
use switchyard_consensus::Settings as _;
use waits::{LivenessSurvey, Wait};

/// The part of every bound that covers the fixed timers: those of the gateway, of reports, and of 16 losses in a row.
const SLACK: Duration = Duration(10_000_000);

/// A task is taken to be in a livelock from this attempt on, if none of its work is kept and no task ends.
const RESTARTS: u32 = 4;

/// The tasks that wait for the same reason.
#[derive(Clone, Copy)]
struct Group {
    cause: Cause,
    tasks: u64,
    since: Time,
    first: TaskId,
}

/// Keeps the group of the first cause.
fn gather(group: &mut Option<Group>, cause: Cause, since: Time, task: TaskId) {
    match group {
        Some(group) if group.cause == cause => {
            group.tasks += 1;
            group.since = group.since.min(since);
        }
        Some(group) if group.cause < cause => {}
        _ => *group = Some(Group { cause, tasks: 1, since, first: task }),
    }
}

impl World {
    /// What is left undone at this moment, and why.
    #[inline(never)]
    pub fn progress(&self) -> Progress {
        let plane = self.replicated_plane.as_ref();
        Progress {
            unfinished: self.unfinished(),
            cancelled: self.cancelled(),
            unavailable_us: self.unavailable().0,
            renewals: self.counts.leadership_renewals,
            failovers: plane.map_or(0, |plane| plane.failovers.count()),
            failover: plane.and_then(|plane| plane.failovers.durations(self.now).latency_stat()),
            leader_failed_at: plane.and_then(|plane| plane.failovers.failed_at),
            write_latency: plane.and_then(|plane| plane.probe.as_ref()?.latencies.latency_stat()),
            reads: plane.map_or(0, |plane| plane.read_indices.len() as u64),
        }
    }

    /// [`Progress::cancelled`] alone, in constant time.
    pub fn cancelled(&self) -> u64 {
        self.counts.cancelled
    }

    /// [`Progress::unavailable_us`] alone, in constant time.
    pub fn unavailable(&self) -> Duration {
        Duration(
            self.replicated_plane.as_ref().map_or(0, |_| self.now.0 - self.counts.can_commit.total_until(self.now).0),
        )
    }

    fn unfinished(&self) -> Option<Unfinished> {
        // The jobs that periodic tasks release as the run ends belong to the next hyperperiod.
        let is_next = |task: &Task| {
            task.arrival == self.until() && task.attributes.period.and(task.attributes.deadline).is_some()
        };
        let open = || self.tasks.open().filter(|(_, task)| !is_next(task));
        let (first, oldest) = open().next().or_else(|| self.tasks.open().next())?;
        let mut survey = LivenessSurvey::new(self);
        let bound = self.progress_bound(&survey);
        // In a world that has fallen quiet the clock stands, and every wait is for ever.
        let is_over = !self.must_decide() && self.is_quiet();
        let is_overdue = |since: Time| is_over || self.now.since(since.max(self.counts.last_change_at)) > bound;
        let [mut blocked, mut behind, mut overdue] = [None; 3];
        let mut tasks = 0;
        let mut dependents = 0;
        for (id, task) in open() {
            tasks += 1;
            match survey.wait_of(id, task) {
                Wait::Blocked(cause, since) => gather(&mut blocked, cause, since, id),
                Wait::Dispatch(since) if is_overdue(since) => {
                    gather(&mut behind, survey.dispatch_cause(since), since, id)
                }
                Wait::Due(cause, since) if is_overdue(since) => gather(&mut overdue, cause, since, id),
                Wait::Dependency => dependents += 1,
                _ => {}
            }
        }
        // A task that fits nowhere holds up the queue behind it.
        if let Some(blocked) = &mut blocked {
            blocked.tasks += behind.take().map_or(0, |behind| behind.tasks);
        }
        let late =
            overdue.map(|group| Group { tasks: group.tasks + behind.map_or(0, |it| it.tasks), ..group }).or(behind);
        let fault = late.and_then(|_| self.active_fault());
        let stuck = late.map(|group| Group { cause: fault.unwrap_or(group.cause), ..group }).or(blocked);
        let Group { cause, since, first, .. } = stuck.unwrap_or_else(|| Group {
            cause: self.busy_cause(&survey, bound),
            tasks: 0,
            since: oldest.arrival,
            first,
        });
        let mut unfinished = Unfinished {
            tasks,
            stuck: stuck.map_or(0, |group| group.tasks + if survey.is_busy { 0 } else { dependents }),
            since,
            cause,
            subject: self.subject_of(cause, first).unwrap_or_default(),
            bound,
            broken: late.is_some() && fault.is_none(),
            sentence: String::new(),
        };
        unfinished.sentence = unfinished.worded(&Time(since.0 / 1_000 * 1_000).to_string());
        Some(unfinished)
    }

    /// Why tasks are unfinished of which none is stuck.
    fn busy_cause(&self, survey: &LivenessSurvey, bound: Duration) -> Cause {
        let tally = self.tally();
        let Some((_, oldest)) = self.tasks.open().next() else { return Cause::InProgress };
        let is_long = |since: Time| self.now.since(since) > bound;
        let has_backlog = tally.waiting > 10 * tally.running.max(1);
        let begins_anew = |(id, task): (TaskId, &Task)| {
            task.attempt >= RESTARTS && self.ledger().get(id).is_some_and(|record| record.remaining == record.work)
        };
        if is_long(self.last_completion) && self.tasks.open().any(begins_anew) {
            Cause::Restarted
        } else if tally.running == 0 && tally.waiting > 0 && survey.has_false_alarm {
            Cause::FalseAlarm
        } else if self.acting_dispatcher().is_some_and(|(leader, _)| self.is_congested(leader))
            && is_long(oldest.arrival)
        {
            Cause::Congested
        } else if has_backlog && 2 * self.abandoned_count() > tally.waiting + tally.running {
            Cause::Abandoned
        } else if has_backlog && tally.running > 0 && is_long(oldest.arrival) {
            Cause::Overload
        } else {
            Cause::InProgress
        }
    }

    fn subject_of(&self, cause: Cause, task: TaskId) -> Option<String> {
        match cause {
            Cause::Unnoticed | Cause::Undetected => Some(self.node_name(self.ledger().get(task)?.node?)),
            Cause::NoContainer => Some(self.serving_nodes(task)?.0.to_owned()),
            _ => None,
        }
    }

    /// Several elections, detections and round trips: each may have to be repeated, and each may draw the tail of its time.
    fn progress_bound(&self, survey: &LivenessSurvey) -> Duration {
        let policies = &self.active_policies.policies;
        let election = self.replicated_plane.as_ref().map_or(0, |plane| plane.params.patience()[1].0);
        let timeout = policies.detect.as_ref().map_or(0, |detect| detect.timeout.0);
        let periods = policies.detector.iter().flat_map(|detector| &detector.values().0);
        let periods = periods.map(|value| if let Value::Duration(length) = value { length.0 } else { 0 });
        let locality = self.setup.locality_wait.0;
        let rejoin = if survey.has_false_alarm { self.time_to_rejoin().0 } else { 0 };
        let terms = [
            (20, election),
            (2, timeout),
            (20, periods.max().unwrap_or(0)),
            (20, rejoin),
            (20, self.round_trip().0),
            (2, locality),
        ];
        Duration(terms.iter().fold(SLACK.0, |sum, (times, length)| sum.saturating_add(length.saturating_mul(*times))))
    }
}
