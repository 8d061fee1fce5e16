//! The statistics of a run: counters, latencies and processor usage.

use crate::ledger::Command;
use crate::stats::{
    BacklogMeter, ClassStats, Mean, Stopwatch, TailLatencies, TaskFlow, TaskSample, Usage,
    jain_index,
};
use crate::view::{Series, TaskCounts};
use crate::world::clients::source::Task;
use crate::world::setup::Setup;
use crate::world::timeline::Timeline;
use crate::world::workers::meters::TierUsage;
use crate::world::workers::table::Workers;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ReplicaId, Seq};
use switchyard_consensus::Term;
use switchyard_trace::trace::{AnySink, EventKind, MessageKind, Site, Violation};

/// The measurements of a run, from which its metrics are computed.
#[derive(Clone, Default)]
pub(super) struct Statistics {
    pub counts: Counts,
    /// The numbers of waiting and running tasks over time.
    pub flow: TaskFlow,
    /// [`Self::task_times`] at the end of the warm-up, once that is over.
    warm_up_times: Option<[f64; 3]>,
    /// The usage of each tier at the end of the warm-up, once that is over.
    pub warm_up_usage: Option<Vec<TierUsage>>,
    /// The attempts of clients that have not started, indexed by class.
    pub backlogs: Vec<BacklogMeter>,
    /// The processor usage, in buckets of time.
    usage: Usage,
    /// The next time at which a bucket of `usage` or a one-second interval of the client metrics
    /// ends.
    pub next_usage_sample_at: Time,
    latency_percentiles: TailLatencies,
    pub by_class: Vec<ClassStats>,
    /// The number of completed tasks and the sum of their slowdowns in thousandths, indexed by
    /// tenant.
    tenant_slowdowns: Vec<(u64, u128)>,
    /// The mean absolute difference between predicted and actual work.
    pub prediction_error: Mean,
    first_arrival: Option<Time>,
    pub last_completion: Time,
    /// The first safety violation.
    pub violation: Option<Violation>,
    /// The event that reported `violation`.
    pub violation_seq: Option<Seq>,
}

/// Monotonic counters and timestamps of a run.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Counts {
    pub arrived: u64,
    /// The number of task submissions that the control plane has recorded.
    pub submits_applied: u64,
    pub completed: u64,
    pub rejected: u64,
    pub requeued: u64,
    pub preempted: u64,
    pub slices_ended: u64,
    /// The number of orders to workers and reports from them that were refused because their
    /// attempt was out of date.
    pub fenced: u64,
    /// The number of times that a routing key went to a different node than before.
    pub keys_moved: u64,
    /// The number of times that a leader began to serve in a new term.
    pub leaderships: u64,
    /// The most recent leader and its term.
    pub last_leadership: Option<(ReplicaId, Term)>,
    /// The number of times that a leader resumed serving in the same term.
    pub leadership_renewals: u64,
    /// The number of orders from deposed leaders that workers refused.
    pub stale_term_refusals: u64,
    pub stale_reads: u64,
    pub deadlines_missed: u64,
    pub violations: u64,
    pub cancelled: u64,
    /// The time during which there was a leader that was not paused.
    pub has_leader: Stopwatch,
    /// The part of `has_leader` during which the leader could commit.
    pub can_commit: Stopwatch,
    /// The time of the last input, or of the last change to workers or containers.
    pub last_change_at: Time,
    /// The time at which a worker last returned a task to the dispatcher.
    pub last_return_at: Time,
}

impl Statistics {
    pub fn new(setup: &Setup) -> Self {
        Self {
            by_class: vec![ClassStats::default(); setup.classes.len()],
            backlogs: vec![BacklogMeter::new(setup.warm_up_end); setup.classes.len()],
            tenant_slowdowns: vec![(0, 0); setup.tenants.len()],
            ..Self::default()
        }
    }

    /// Counts a task that arrives at `now`.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn record_arrival(&mut self, now: Time) {
        self.counts.arrived += 1;
        self.first_arrival.get_or_insert(now);
        self.flow.wait(now);
    }

    /// Takes `task` out of its class's backlog, if it is there. Call this before the task starts
    /// or is rejected.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn leave_backlog(&mut self, task: &Task, now: Time) {
        if task.is_in_backlog() {
            self.backlogs[task.class.index()].remove_task(task.arrival, now);
        }
    }

    /// Counts a task that was completed at `now`. Returns whether the task missed its deadline.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn record_completion(&mut self, task: &Task, setup: &Setup, now: Time) -> bool {
        let turnaround = now.since(task.arrival);
        let response = task.first_run.unwrap_or(now).since(task.arrival);
        let lateness =
            task.attributes.deadline.map(|deadline| turnaround.0 as i64 - deadline.0 as i64);
        let late = lateness > Some(0);
        let sample = TaskSample::new(
            task.work,
            response,
            turnaround.saturating_sub(task.busy_time),
            turnaround,
        );
        if task.arrival >= setup.warm_up_end {
            self.by_class[task.class.index()].record(sample, task.attributes.weight, lateness);
            let (completed, slowdown_sum) =
                &mut self.tenant_slowdowns[task.attributes.tenant.index()];
            *completed += 1;
            *slowdown_sum += u128::from(sample.slowdown);
        }
        let predicted = task.predicted_work.unwrap_or(task.work);
        self.counts.deadlines_missed += u64::from(late);
        self.prediction_error.record(Duration(predicted.0.abs_diff(task.work.0)));
        self.counts.completed += 1;
        self.last_completion = now;
        self.flow.complete(now);
        self.latency_percentiles.record(now, turnaround);
        late
    }

    /// Counts a task that was rejected at `now`.
    pub fn record_rejection(&mut self, task: &Task, now: Time) {
        self.counts.deadlines_missed += u64::from(task.attributes.deadline.is_some());
        self.counts.rejected += 1;
        self.flow.leave(now);
    }

    /// Returns the time from the first arrival to the last completion.
    pub fn makespan(&self) -> Duration {
        self.last_completion.since(self.first_arrival.unwrap_or_default())
    }

    /// Returns the task counts by state and outcome.
    pub fn tally(&self) -> TaskCounts {
        let counts = &self.counts;
        let submitting = counts.arrived - counts.submits_applied;
        TaskCounts {
            arrived: counts.arrived,
            submitting,
            // Saturate, because a task may be running whose record a faulty disk has lost.
            waiting: (self.flow.waiting() + self.flow.blocked()).saturating_sub(submitting),
            running: self.flow.running(),
            completed: counts.completed,
            rejected: counts.rejected,
            requeued: counts.requeued,
            fenced: counts.fenced,
            moved: counts.keys_moved,
            preempted: counts.preempted,
        }
    }

    /// Emits and counts a violation of a safety invariant, and stores it if it is the first.
    pub fn report_violation(
        &mut self,
        violation: Violation,
        cause: Option<Seq>,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) {
        let event = timeline.emit(
            sink,
            Site::Control(violation.replica),
            cause,
            EventKind::Broken { violation },
        );
        self.counts.violations += 1;
        if self.violation.is_none() {
            self.violation = Some(violation);
            self.violation_seq = event;
        }
    }

    /// Records processor usage up to `now`, and sets the time of the next reading.
    pub fn record_usage(&mut self, now: Time, workers: &Workers, setup: &Setup) {
        // The meters give the workers' used and available processor time.
        self.usage.close_buckets(now, |at| workers.meters(at));
        self.next_usage_sample_at = self.usage.bucket_end();
        match setup.warm_up_end {
            end if now < end => self.next_usage_sample_at = self.next_usage_sample_at.min(end),
            end if self.warm_up_times.is_none() => self.warm_up_times = Some(self.task_times(end)),
            _ => {}
        }
    }

    pub fn all_classes(&self) -> ClassStats {
        let mut all = ClassStats::default();
        for class in &self.by_class {
            all.merge(class);
        }
        all
    }

    /// Returns the mean numbers of tasks that wait, run and do I/O, since the end of the warm-up.
    pub fn mean_counts(&self, setup: &Setup, now: Time) -> [f64; 3] {
        let from = setup.warm_up_end;
        let length = now.since(setup.warm_up_end);
        match (from, length) {
            (Time::ZERO, _) => self.flow.mean_counts_with_blocked(now),
            (_, Duration::ZERO) => [0.0; 3],
            _ => {
                let before = self.warm_up_times.unwrap_or_else(|| self.task_times(from));
                let all = self.task_times(now);
                [0, 1, 2].map(|index| (all[index] - before[index]).max(0.0) / length.0 as f64)
            }
        }
    }

    pub fn series(&self, workers: &Workers, now: Time) -> Series {
        Series {
            busy: self.usage.utilisation_series(now, |at| workers.meters(at)),
            latency: self.latency_percentiles.latency(now),
            ..self.flow.series(now)
        }
    }

    /// Returns Jain's fairness index between tenants, or `task_fairness` if fewer than two tenants
    /// can be compared.
    pub fn fairness(&self, task_fairness: f64) -> f64 {
        let means = self
            .tenant_slowdowns
            .iter()
            .filter(|(tasks, _)| *tasks > 0)
            .map(|(tasks, sum)| *sum as f64 / *tasks as f64);
        if means.clone().count() < 2 { task_fairness } else { jain_index(means) }
    }

    /// Returns the time at which a worker's report was last recorded.
    pub fn last_report(&self) -> Time {
        self.last_completion.max(self.counts.last_return_at)
    }

    /// Returns the total microseconds that tasks have waited, run and done I/O until `at`, assuming
    /// no state change before then.
    fn task_times(&self, at: Time) -> [f64; 3] {
        self.flow.mean_counts_with_blocked(at).map(|mean| mean * at.0 as f64)
    }

    /// Counts and emits the refusal of a worker's report about an out-of-date attempt.
    pub fn report_fenced(
        &mut self,
        control: ReplicaId,
        command: &Command,
        current_attempt: u32,
        cause: Option<Seq>,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        let (task, node, attempt, message_kind) = match *command {
            Command::Finish { task, node, attempt } => (task, node, attempt, MessageKind::Report),
            Command::Return { task, node, attempt, .. } => {
                (task, node, attempt, MessageKind::Returned)
            }
            _ => return cause,
        };
        self.counts.fenced += 1;
        timeline.emit(
            sink,
            Site::Control(control),
            cause,
            EventKind::Fenced { task, node, attempt, current: current_attempt, what: message_kind },
        )
    }
}
