//! Counts the work that a run was offered and left undone, and finds the runs that leave too much
//! undone to be compared fairly.
//!
//! A dropped task has no time, and an unfinished one only its time so far, so a run that does not
//! finish its hard tasks looks fast and cheap (survivorship bias). Such a run has a *shortfall*, and cannot win any
//! metric that leaving work undone improves. Races (comparisons of policies on one scenario), load
//! sweeps, sweeps from plan files and the web page all use [`shortfalls`].
//!
//! A run has a shortfall if it is stuck, or if it leaves a far larger fraction undone than another
//! run. Tasks that are merely in flight at the end are not counted, up to the number that a stable
//! queue holds, or more if two runs differ only in their queueing order. A run also has a
//! shortfall if it starves a class or a tenant and another run does not, whatever their totals are.
//! Containers, async calls and probe writes are compared apart from the tasks, which would
//! otherwise outnumber them.
//!
//! A run that violates safety or liveness has a shortfall too, and wins no metric at all.

use serde::{Deserialize, Serialize};
use switchyard_base::clock::Time;
use switchyard_trace::predicate::Facts;
use switchyard_world::stats::max_stable_queue;
use switchyard_world::view::{BatchJobView, BatchStatus, Metrics, TaskCounts, View};

/// The extra fraction of its work that a run may leave undone compared with another. More would
/// hide its whole 99th percentile.
const TOLERANCE: f64 = 0.01;
/// The relative difference that is required when both runs leave much undone.
const MARGIN: f64 = 0.25;
/// The maximum ratio between the numbers of tasks that two queueing orders leave waiting, for the
/// same amount of work.
const ORDER_FACTOR: f64 = 10.0;
/// The number of equal segments that a run is divided into. It is stalled if nothing was completed
/// in the last one.
const STALL_SEGMENTS: usize = 10;

/// The work counts of a run, in requests if it has clients and otherwise in tasks. Counts over
/// several seeds are means.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct WorkCounts {
    /// The work that arrived. A job counts with all its stages, and without speculative copies.
    pub offered: f64,
    /// The work that was not completed: rejected, failed, stuck or in flight.
    pub undone: f64,
    /// The part of `undone` that is still pending in a run that makes progress.
    pub in_flight: f64,
    /// The part of `undone` that waits in a run in which nothing runs any more.
    pub stuck: f64,
    /// The utilisation of the nodes, 0 to 1.
    pub utilisation: f64,
    /// The unserved tasks of the classes or tenants that are served less than half as often as the
    /// others. A view does not hold this count, so [`WorkCounts::from_view`] leaves it at 0.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub starved: f64,
    /// The largest unserved share, from 0 to 1, among the containers, the async calls and the
    /// probe's writes. [`WorkCounts::from_view`] leaves it at 0.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub unserved: f64,
    /// The share of the runs that violated safety. [`WorkCounts::from_view`] leaves it at 0.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub safety_violated: f64,
    /// The share of the runs that violated liveness. [`WorkCounts::from_view`] leaves it at 0.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub liveness_violated: f64,
}

impl WorkCounts {
    /// Returns the work counts of the run at the time of `view`.
    pub fn from_view(view: &View) -> Self {
        if view.over {
            Self::at_end(&view.metrics, &view.tally, Some(view.until))
        } else {
            Self::so_far(&view.metrics, &view.tally)
        }
    }

    /// Returns the work counts of `world`, whose view is `view`. Starved tasks count once the run
    /// is over, because their turn may still come before.
    #[doc(hidden)]
    pub fn from_run(view: &View, world: &dyn Facts) -> Self {
        let work = Self::from_view(view);
        if view.over {
            Self { starved: world.metric("work_starved").unwrap_or(0.0), ..work }
        } else {
            work
        }
    }

    /// Returns the work counts of a lane of a race. Unlike [`WorkCounts::from_run`], they include
    /// unserved work and violations.
    #[doc(hidden)]
    pub fn from_lane(view: &View, world: &dyn Facts) -> Self {
        let work = Self::from_view(view);
        if view.over {
            work.with_final_metrics(&|key| world.metric(key))
        } else {
            Self { safety_violated: view.violation.is_some().into(), ..work }
        }
    }

    /// Adds the values that a view does not hold. `metric` looks each up by its key.
    pub(super) fn with_final_metrics(self, metric: &dyn Fn(&str) -> Option<f64>) -> Self {
        let [starved, unserved, safety_violated, liveness_violated] =
            ["work_starved", "work_unserved", "safety_violated", "liveness_violated"]
                .map(|key| metric(key).unwrap_or(0.0));
        Self { starved, unserved, safety_violated, liveness_violated, ..self }
    }

    /// Returns whether safety or liveness was violated, with any seed.
    #[doc(hidden)]
    pub fn has_violation(self) -> bool {
        self.safety_violated + self.liveness_violated > 0.0
    }

    /// Returns whether [`WorkCounts::unserved`] exceeds the undone share of the tasks or requests.
    #[doc(hidden)]
    pub fn is_mainly_unserved(self) -> bool {
        self.unserved > self.share_of_offered()
    }

    /// Returns whether a class or a tenant is starved. A few unlucky tasks in a large run do not
    /// count, and a mean over several seeds must be at least half a task.
    #[doc(hidden)]
    pub fn starves(self) -> bool {
        self.starved >= (TOLERANCE * self.offered).clamp(0.5, 5.0)
    }

    /// Creates the counts from an array in the order of [`WorkCounts::to_array`].
    pub fn new([offered, undone, in_flight, stuck, utilisation]: [f64; 5]) -> Self {
        Self { offered, undone, in_flight, stuck, utilisation, ..Self::default() }
    }

    /// Returns `[offered, undone, in_flight, stuck, utilisation]`.
    pub fn to_array(self) -> [f64; 5] {
        [self.offered, self.undone, self.in_flight, self.stuck, self.utilisation]
    }

    /// Returns the mean of `runs`, or zero work if there are none.
    pub fn mean(runs: &[Self]) -> Self {
        let mean = |field: &dyn Fn(&Self) -> f64| {
            runs.iter().map(field).sum::<f64>() / runs.len().max(1) as f64
        };
        Self {
            starved: mean(&|run| run.starved),
            unserved: mean(&|run| run.unserved),
            safety_violated: mean(&|run| run.safety_violated),
            liveness_violated: mean(&|run| run.liveness_violated),
            ..Self::new([0, 1, 2, 3, 4].map(|index| mean(&|run| run.to_array()[index])))
        }
    }

    /// Returns the fraction of the offered work that is undone, from 0 to 1, or
    /// [`WorkCounts::unserved`] if that is larger.
    pub fn share_undone(self) -> f64 {
        self.share_of_offered().max(self.unserved)
    }

    fn share_of_offered(self) -> f64 {
        if self.offered > 0.0 { self.undone / self.offered } else { 0.0 }
    }

    /// Returns whether work is stuck. A mean over several seeds must be at least half a task.
    pub fn is_stuck(self) -> bool {
        self.stuck >= 0.5
    }

    pub(super) fn so_far(metrics: &Metrics, tally: &TaskCounts) -> Self {
        let work = Self::all_in_flight(metrics, tally);
        // Requests that back off have no task, so only their clients show the stall.
        let is_unanswered = metrics.clients().is_some_and(|clients| {
            // The last time series counts the timely answers.
            let answers = clients.trend.lines.last().map_or(&[][..], Vec::as_slice);
            let seconds_since_outage = clients.calm;
            seconds_since_outage < 1.0
                && clients.outage > 0.0
                && answers
                    .iter()
                    .rev()
                    .take(answers.len().div_ceil(STALL_SEGMENTS))
                    .all(|answered| *answered == 0.0)
        });
        match (is_stalled(metrics) || is_unanswered, tally.completed > 0, tally.running > 0) {
            // The first task of a run may simply be long.
            (false, ..) | (true, false, true) => work,
            (true, true, false) => Self { in_flight: 0.0, stuck: work.in_flight, ..work },
            // A worker's pause or the first election may still end, so this is a shortfall only if
            // another run does better.
            (true, ..) => Self { in_flight: 0.0, ..work },
        }
    }

    /// Returns the work counts of a finished run. If no `until` cut the run off, nothing more could
    /// happen, so all pending work is stuck.
    pub(super) fn at_end(metrics: &Metrics, tally: &TaskCounts, until: Option<Time>) -> Self {
        let work = Self::all_in_flight(metrics, tally);
        match until {
            None | Some(Time::NEVER) => Self { in_flight: 0.0, stuck: work.in_flight, ..work },
            Some(_) => Self::so_far(metrics, tally),
        }
    }

    /// Returns the work counts with all pending work counted as in flight.
    fn all_in_flight(metrics: &Metrics, tally: &TaskCounts) -> Self {
        let [offered, done, pending] = match metrics.clients() {
            Some(clients) => [
                clients.requests,
                clients.answered,
                clients.requests.saturating_sub(clients.answered + clients.failed),
            ],
            None => task_counts(metrics, tally),
        };
        let undone = offered.saturating_sub(done);
        Self::new([
            offered as f64,
            undone as f64,
            pending.min(undone) as f64,
            0.0,
            metrics.utilisation,
        ])
    }

    fn leaves_far_more_than(self, other: Self) -> bool {
        let stable = max_stable_queue(self.offered);
        // Equally busy runs did the same amount of work. Shortest job first leaves the remainder in
        // a few long tasks, whereas first come, first served leaves it in many.
        let is_as_busy =
            (self.utilisation - other.utilisation).abs() <= TOLERANCE * other.utilisation;
        let excused = self
            .in_flight
            .min(stable + if is_as_busy { ORDER_FACTOR * other.in_flight } else { 0.0 });
        let allowed = allowed_share(other.share_of_offered());
        other.offered > 0.0 && self.undone - excused > allowed * self.offered
    }
}

/// Returns, for each of the compared `runs`, its work if it is stuck, leaves far more undone than
/// another run, starves a class or a tenant although another run shows that it need not, or
/// violates safety or liveness.
pub fn shortfalls(runs: &[WorkCounts]) -> Vec<Option<WorkCounts>> {
    let leaves_too_much = |run: &WorkCounts| {
        run.is_stuck() || runs.iter().any(|other| run.leaves_far_more_than(*other))
    };
    let can_serve_all =
        runs.iter().any(|run| run.offered > 0.0 && !run.starves() && !leaves_too_much(run));

    // A run that fails its own requests makes few async calls, so it sets no standard.
    let sound_runs = runs.iter().filter(|run| !leaves_too_much(run));
    let min_unserved = sound_runs.map(|run| run.unserved).fold(1.0, f64::min);

    let falls_short = |run: &WorkCounts| {
        leaves_too_much(run)
            || (can_serve_all && run.starves())
            || run.unserved > allowed_share(min_unserved)
            || run.has_violation()
    };
    runs.iter().map(|run| Some(*run).filter(falls_short)).collect()
}

/// Returns the share of its work that a run may leave undone if another leaves `share`.
fn allowed_share(share: f64) -> f64 {
    share + MARGIN * share.min(1.0 - share) + TOLERANCE
}

fn is_zero(count: &f64) -> bool {
    *count == 0.0
}

/// Returns the numbers of offered, completed and pending tasks.
fn task_counts(metrics: &Metrics, tally: &TaskCounts) -> [u64; 3] {
    let mut offered = tally.arrived;
    let mut pending = tally.submitting + tally.waiting + tally.running;
    if let Some(batch) = &metrics.batch {
        offered = offered.saturating_sub(batch.copies.into());
        // An `Expected` job has not arrived yet.
        for job in batch.jobs.iter().filter(|job| job.status != BatchStatus::Expected) {
            offered += later_stage_task_count(job);
            pending +=
                if job.status == BatchStatus::Failed { 0 } else { later_stage_task_count(job) };
        }
    }
    [offered, tally.completed, pending]
}

/// Returns the number of a job's tasks that have not arrived because an earlier stage is
/// unfinished.
fn later_stage_task_count(job: &BatchJobView) -> u64 {
    let later = job.stages.iter().skip_while(|stage| stage.done >= stage.tasks).skip(1);
    later.map(|stage| u64::from(stage.tasks)).sum()
}

/// Returns whether tasks were present but none was completed for the last segment of the run, and
/// for longer than any task's turnaround time.
fn is_stalled(metrics: &Metrics) -> bool {
    let series = &metrics.series;
    let buckets = series.completed.iter().zip(series.waiting.iter().zip(&series.running));
    // The last bucket may have only begun, and have no means yet.
    let is_quiet = |(age, (completed, (waiting, running))): &(usize, (&u32, (&f32, &f32)))| {
        **completed == 0 && (*age == 0 || **waiting + **running > 0.0)
    };
    let quiet = buckets.rev().enumerate().take_while(is_quiet).count().saturating_sub(1);
    quiet * STALL_SEGMENTS >= series.completed.len()
        && quiet as f64 * series.width.as_secs_f64() > metrics.all.longest_completed
}
