//! The liveness check: finds what each unfinished task waits for, and whether that violates the
//! liveness property in [`crate::progress`].
//!
//! The check is read-only and emits no events, so it does not affect the run. Its cost grows with
//! the number of unfinished tasks, containers and workers. Only if a task is overdue while a
//! container is stopping does it copy the world.
//!
//! | module | holds |
//! | --- | --- |
//! | `changes` | the verdict on containers, requests and membership changes |
//! | `containers` | the differences between the workers and the recorded containers |
//! | `control` | whether the control plane can commit, and why not |
//! | `stopping` | which tasks wait for the resources of stopping containers |
//! | `waits` | what one task waits for |

mod changes;
mod containers;
mod control;
mod stopping;
mod waits;

pub(super) use changes::Deadline;

use crate::ledger::TaskRecord;
use crate::progress::{Cause, Progress, UnfinishedWork};
use crate::world::World;
use crate::world::clients::source::{Task, Tasks};
use crate::world::context::read_context;
use crate::world::control::plane::ControlPlane;
use crate::world::extensions::Extensions;
use crate::world::network::link::Network;
use crate::world::scheduler::policies::ActivePolicies;
use crate::world::scheduler::tiers::Routes;
use crate::world::setup::Setup;
use crate::world::statistics::Statistics;
use crate::world::timeline::Timeline;
use crate::world::workers::table::Workers;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::TaskId;
use switchyard_base::policy::Value;
use switchyard_consensus::ProtocolParams as _;
use waits::{LivenessSurvey, Wait};

/// The part of every progress bound that covers the fixed timers: those of the gateway (which
/// submits the clients' tasks), of worker reports, and of 16 consecutive message losses.
const FIXED_TIMER_ALLOWANCE: Duration = Duration(10_000_000);

/// The attempt number from which a task counts as livelocked, if none of its work is kept and no
/// task ends.
const LIVELOCK_ATTEMPTS: u32 = 4;

/// Number of waiting tasks per running task above which the queue counts as a backlog.
const BACKLOG_RATIO: u64 = 10;

/// The tasks that wait for the same reason.
#[derive(Clone, Copy)]
struct Group {
    cause: Cause,
    tasks: u64,
    /// The start of the longest wait.
    since: Time,
    /// The first task that was added to the group.
    first: TaskId,
}

/// The waits of all open tasks.
struct GroupedWaits {
    tasks: u64,
    /// The number of tasks that wait for other tasks.
    dependents: u64,
    /// The tasks that are blocked for a legitimate reason.
    blocked: Option<Group>,
    /// The tasks whose next step is overdue.
    late: Option<Group>,
}

/// Adds `task` to `group` if their causes match. Otherwise keeps only the cause that sorts first.
fn add_to_group(group: &mut Option<Group>, cause: Cause, since: Time, task: TaskId) {
    match group {
        Some(group) if group.cause == cause => {
            group.tasks += 1;
            group.since = group.since.min(since);
        }
        Some(group) if rank(group.cause) < rank(cause) => {}
        _ => *group = Some(Group { cause, tasks: 1, since, first: task }),
    }
}

/// Returns the key by which causes take precedence. Some are declared last, because variants are only appended, but
/// explain the workers that are held behind them.
fn rank(cause: Cause) -> (Cause, Cause) {
    match cause {
        Cause::PausedReplica => (Cause::Undetected, cause),
        Cause::HungContainer | Cause::ShardWithoutContainer => (Cause::NoContainer, cause),
        _ => (cause, cause),
    }
}

fn format_in_whole_millis(time: Time) -> String {
    Time(time.0 / 1_000 * 1_000).to_string()
}

/// The parts that show where unfinished tasks are, how many wait, and what they wait for.
pub(in crate::world) struct WaitExplainer<'a> {
    pub control_plane: &'a ControlPlane,
    pub network: &'a Network,
    pub routes: &'a Routes,
    pub workers: &'a Workers,
    pub tasks: &'a Tasks,
    pub extensions: &'a Extensions,
    pub active_policies: &'a ActivePolicies,
    pub stats: &'a Statistics,
    pub setup: &'a Setup,
    pub timeline: &'a Timeline,
}

impl World {
    pub(in crate::world) fn wait_explainer(&self) -> WaitExplainer<'_> {
        WaitExplainer {
            control_plane: &self.control_plane,
            network: &self.network,
            routes: &self.routes,
            workers: &self.workers,
            tasks: &self.tasks,
            extensions: &self.extensions,
            active_policies: &self.active_policies,
            stats: &self.stats,
            setup: &self.setup,
            timeline: &self.timeline,
        }
    }

    /// Returns the work that is currently unfinished and the reason, with the control plane's
    /// availability metrics.
    #[inline(never)]
    pub fn progress(&self) -> Progress {
        let plane = self.control_plane.replicated.as_ref();
        Progress {
            unfinished: self.unfinished(),
            stuck_changes: self.stuck_changes(),
            cancelled: self.cancelled_count(),
            unavailable_us: self.unavailable_time().0,
            // The times that a primary resumed serving in the same view.
            renewals: self.stats.counts.leadership_renewals,
            failovers: plane.map_or(0, |plane| plane.failovers.count()),
            failover: plane.and_then(|plane| plane.failovers.durations(self.timeline.now).stat()),
            leader_failed_at: plane.and_then(|plane| plane.failovers.failed_at),
            shards_replicated_at: self.extensions.shards().and_then(|it| it.replicated_again_at()),
            degraded: self.extensions.degraded_answers().map_or(0, |(count, _)| count),
            // The probe is a client that measures the control plane.
            write_latency: plane
                .and_then(|plane| plane.probe.as_ref()?.latencies(self.timeline.now).stat()),
            reads: plane.map_or(0, |plane| plane.read_indices.len() as u64),
        }
    }

    /// Returns only [`Progress::cancelled`], in constant time.
    pub fn cancelled_count(&self) -> u64 {
        self.stats.counts.cancelled
    }

    /// Returns only [`Progress::unavailable_us`], in constant time.
    pub fn unavailable_time(&self) -> Duration {
        Duration(self.control_plane.replicated.as_ref().map_or(0, |_| {
            self.timeline.now.0 - self.stats.counts.can_commit.total_until(self.timeline.now).0
        }))
    }

    fn unfinished(&self) -> Option<UnfinishedWork> {
        let (first, oldest) =
            self.tasks.open_tasks(&self.setup).next().or_else(|| self.tasks.unfinished().next())?;
        // Facts about the world, collected once to classify the waits of all tasks.
        let mut survey = LivenessSurvey::new(self);
        let bound = self.wait_explainer().progress_bound(survey.has_false_alarm);

        // Once the simulation is quiescent, the clock stops and every wait lasts forever.
        let is_over = !self.must_decide() && self.can_stop();
        let GroupedWaits { tasks, dependents, blocked, late } =
            self.wait_explainer().group_waits(&mut survey, bound, is_over);

        let fault = late.and_then(|_| {
            self.control_plane.active_fault(
                &self.network,
                &self.stats,
                &self.setup,
                self.timeline.now,
            )
        });
        let stuck =
            late.map(|group| Group { cause: fault.unwrap_or(group.cause), ..group }).or(blocked);
        let Group { cause, since, first, .. } = stuck.unwrap_or_else(|| Group {
            cause: self.wait_explainer().busy_cause(&survey, bound),
            tasks: 0,
            since: oldest.arrival,
            first,
        });

        let mut unfinished = UnfinishedWork {
            tasks,
            stuck: stuck
                .map_or(0, |group| group.tasks + if survey.is_busy { 0 } else { dependents }),
            since,
            cause,
            subject: self
                .wait_explainer()
                .subject_of(cause, first, self.extensions.task_record(first, &read_context!(self)))
                .unwrap_or_default(),
            bound,
            // Liveness is violated if no active fault explains the delay.
            is_violation: late.is_some() && fault.is_none(),
            sentence: String::new(),
        };
        unfinished.sentence = unfinished.describe(&format_in_whole_millis(since));
        Some(unfinished)
    }
}

impl Tasks {
    fn open_tasks(&self, setup: &Setup) -> impl Iterator<Item = (TaskId, &Task)> {
        // The jobs that periodic tasks release as the run ends belong to the next hyperperiod.
        let is_in_next_hyperperiod = move |task: &Task| {
            task.arrival == setup.until
                && task.attributes.period.and(task.attributes.deadline).is_some()
        };
        self.unfinished().filter(move |(_, task)| !is_in_next_hyperperiod(task))
    }
}

impl WaitExplainer<'_> {
    fn group_waits(
        &self,
        survey: &mut LivenessSurvey,
        bound: Duration,
        is_over: bool,
    ) -> GroupedWaits {
        let is_overdue = |since: Time| {
            is_over || self.timeline.now.since(since.max(self.stats.counts.last_change_at)) > bound
        };

        let [mut blocked, mut undispatched, mut overdue] = [None; 3];
        let mut tasks = 0;
        let mut dependents = 0;
        for (id, task) in self.tasks.open_tasks(self.setup) {
            tasks += 1;
            match survey.wait_of(id, task) {
                Wait::Blocked(cause, since) => add_to_group(&mut blocked, cause, since, id),
                Wait::Dispatch(since) | Wait::Due(Cause::Idle, since)
                    if is_overdue(since) && survey.awaits_stopping_container(id) => {}
                Wait::Dispatch(since) if is_overdue(since) => {
                    add_to_group(&mut undispatched, survey.dispatch_cause(since), since, id)
                }
                // A step other than dispatching has been due since that time.
                Wait::Due(cause, since) if is_overdue(since) => {
                    add_to_group(&mut overdue, cause, since, id)
                }
                Wait::Dependency => dependents += 1,
                _ => {}
            }
        }

        // Nothing is left to end the calls or to free the connections that all tasks wait for.
        if is_over
            && self.setup.has_calls
            && dependents == tasks
            && let Some((first, oldest)) = self.tasks.open_tasks(self.setup).next()
        {
            overdue = Some(Group { cause: Cause::Idle, tasks: 0, since: oldest.arrival, first });
        }

        // A task that fits nowhere holds up the queue behind it.
        if let Some(blocked) = &mut blocked {
            blocked.tasks += undispatched.take().map_or(0, |undispatched| undispatched.tasks);
        }
        let late = overdue
            .map(|group| Group {
                tasks: group.tasks + undispatched.map_or(0, |waiting| waiting.tasks),
                ..group
            })
            .or(undispatched);
        GroupedWaits { tasks, dependents, blocked, late }
    }

    /// Returns the reason why tasks are unfinished although none is stuck.
    fn busy_cause(&self, survey: &LivenessSurvey, bound: Duration) -> Cause {
        let task_counts = self.stats.tally();
        let Some((_, oldest)) = self.tasks.unfinished().next() else { return Cause::InProgress };
        let is_long = |since: Time| self.timeline.now.since(since) > bound;
        let has_backlog = task_counts.waiting > BACKLOG_RATIO * task_counts.running.max(1);
        let keeps_restarting = |(id, task): (TaskId, &Task)| {
            // The record's `remaining` is the work left to do, as last reported.
            task.attempt >= LIVELOCK_ATTEMPTS
                && self
                    .extensions
                    .task_record(id, &read_context!(self))
                    .is_some_and(|record| record.remaining == record.work)
        };

        if is_long(self.stats.last_completion) && self.tasks.unfinished().any(keeps_restarting) {
            Cause::Restarted
        } else if task_counts.running == 0 && task_counts.waiting > 0 && survey.has_false_alarm {
            // The failure detector suspects a healthy worker.
            Cause::FalseAlarm
        } else if self
            .control_plane
            .acting_dispatcher()
            .is_some_and(|(leader, _)| self.control_plane.is_congested(leader))
            && is_long(oldest.arrival)
        {
            Cause::Congested
        } else if has_backlog
            && 2 * self.extensions.abandoned_count() > task_counts.waiting + task_counts.running
        {
            // Most tasks are attempts that their clients have given up.
            Cause::Abandoned
        } else if has_backlog && task_counts.running > 0 && is_long(oldest.arrival) {
            Cause::Overload
        } else {
            Cause::InProgress
        }
    }

    /// Returns the name of the worker or service that `cause` refers to, if any.
    fn subject_of(&self, cause: Cause, task: TaskId, record: Option<TaskRecord>) -> Option<String> {
        match cause {
            // A worker is down, and the failure detector misses it or there is no detector.
            Cause::Unnoticed | Cause::Undetected => {
                Some(self.workers.name_of(self.control_plane.ledger().get(task)?.node?))
            }
            Cause::PausedReplica => {
                let caller =
                    self.extensions.requests()?.connecting_server(task).map(|server| server.node);
                Some(self.workers.name_of(record?.node.or(caller)?))
            }
            Cause::NoContainer | Cause::HungContainer | Cause::ShardWithoutContainer => self
                .extensions
                .serving_nodes(task, self.tasks, self.setup)
                .map(|(service, _)| service.to_owned()),
            _ => None,
        }
    }

    /// Returns the time within which a task must make progress. It allows for several elections,
    /// failure detections and round trips, since each may be repeated and each may draw from the
    /// tail of its distribution.
    fn progress_bound(&self, has_false_alarm: bool) -> Duration {
        let policies = &self.active_policies.policies;
        let election = self.control_plane.replicated.as_ref().map_or(0, |plane| {
            let [_, max_election_timeout] = plane.params.patience();
            max_election_timeout.0
        });
        let timeout = policies.detect.as_ref().map_or(0, |detect| detect.timeout.0);
        let periods = policies.detector.iter().flat_map(|detector| &detector.values().0);
        let periods =
            periods.map(|value| if let Value::Duration(length) = value { length.0 } else { 0 });
        let locality = self.setup.locality_wait.0;
        let rejoin = if has_false_alarm { self.extensions.time_to_rejoin().0 } else { 0 };
        // Each term is the number of repetitions to allow for, and the length of one in
        // microseconds.
        let terms = [
            (20, election),
            (2, timeout),
            (20, periods.max().unwrap_or(0)),
            (20, rejoin),
            (20, self.setup.longest_round_trip().0),
            (2, locality),
        ];
        Duration(terms.iter().fold(FIXED_TIMER_ALLOWANCE.0, |sum, (factor, length)| {
            sum.saturating_add(length.saturating_mul(*factor))
        }))
    }
}
