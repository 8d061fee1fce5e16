//! The work that a run was offered and left undone, and which runs fall short of others.
//!
//! Times are taken over finished tasks, so a run that drops or never finishes its hard tasks looks quick, and cheap too
//! (survivorship bias). Such a run *falls short*, and wins no figure that leaving work undone improves. Every comparison
//! asks [`shortfalls`]: races, load sweeps, the sweeps of plans, and the page.
//!
//! A run falls short when it is stuck, or when it leaves a far larger share undone than another run. Tasks that are merely
//! in flight at the end are excused, as many as a stable queue holds, and more where two runs differ only in the order
//! of their queues.

use serde::{Deserialize, Serialize};
use switchyard_base::clock::Time;
use switchyard_world::stats::max_stable_queue;
use switchyard_world::view::{BatchJobView, BatchStatus, Metrics, Tally, View};

/// The share of its work that a run may lose beyond another. More would hide its whole 99th percentile.
const TOLERANCE: f64 = 0.01;
/// Where both runs leave much undone, they have to differ by this part of it.
const MARGIN: f64 = 0.25;
/// How many times as many tasks one order of a queue may leave waiting as another, with the same amount of work.
const ORDER_FACTOR: f64 = 10.0;
/// A run stalls when nothing was completed in the last of so many parts of it.
const PARTS: usize = 10;

/// The work of a run: requests where clients wait for answers, else tasks. Over several seeds, their means.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Work {
    /// All that arrived. A job counts with all its stages, and without speculative copies.
    pub offered: f64,
    /// What was not completed: rejected, failed, stuck or in flight.
    pub undone: f64,
    /// The part of `undone` that is on its way in a run that makes progress.
    pub in_flight: f64,
    /// The part of `undone` that waits in a run in which nothing runs any more.
    pub stuck: f64,
    /// The utilisation of the nodes, 0 to 1.
    pub utilisation: f64,
}

impl Work {
    /// The work of a run at a moment.
    pub fn of(view: &View) -> Self {
        if view.over {
            Self::at_end(&view.metrics, &view.tally, Some(view.until))
        } else {
            Self::so_far(&view.metrics, &view.tally)
        }
    }

    /// From the numbers of [`Work::numbers`].
    pub fn new([offered, undone, in_flight, stuck, utilisation]: [f64; 5]) -> Self {
        Self { offered, undone, in_flight, stuck, utilisation }
    }

    /// Offered, undone, in flight, stuck, utilisation.
    pub fn numbers(self) -> [f64; 5] {
        [self.offered, self.undone, self.in_flight, self.stuck, self.utilisation]
    }

    /// The mean of several runs; no work without any.
    pub fn mean(runs: &[Self]) -> Self {
        let mean = |place: usize| runs.iter().map(|run| run.numbers()[place]).sum::<f64>() / runs.len().max(1) as f64;
        Self::new([0, 1, 2, 3, 4].map(mean))
    }

    /// The share that is undone, 0 to 1.
    pub fn share_undone(self) -> f64 {
        if self.offered > 0.0 { self.undone / self.offered } else { 0.0 }
    }

    /// True when work is stuck; over several seeds, half a task or more in the mean.
    pub fn is_stuck(self) -> bool {
        self.stuck >= 0.5
    }

    pub(super) fn so_far(metrics: &Metrics, tally: &Tally) -> Self {
        let work = Self::all_in_flight(metrics, tally);
        // Requests that back off have no task, so only their clients show the stall.
        let is_unanswered = metrics.clients().is_some_and(|clients| {
            let answers = clients.trend.lines.last().map_or(&[][..], Vec::as_slice);
            clients.calm < 1.0
                && clients.outage > 0.0
                && answers.iter().rev().take(answers.len().div_ceil(PARTS)).all(|it| *it == 0.0)
        });
        match (is_stalled(metrics) || is_unanswered, tally.completed > 0, tally.running > 0) {
            // The first task of a run may simply be long.
            (false, ..) | (true, false, true) => work,
            (true, true, false) => Self { in_flight: 0.0, stuck: work.in_flight, ..work },
            // A frozen worker or a first election may yet end: only a run that does better shows these up.
            (true, ..) => Self { in_flight: 0.0, ..work },
        }
    }

    /// Of a run that is over. One that no `until` has cut off had nothing left to happen, so all that is open is stuck.
    pub(super) fn at_end(metrics: &Metrics, tally: &Tally, until: Option<Time>) -> Self {
        let work = Self::all_in_flight(metrics, tally);
        match until {
            None | Some(Time::NEVER) => Self { in_flight: 0.0, stuck: work.in_flight, ..work },
            Some(_) => Self::so_far(metrics, tally),
        }
    }

    /// With all that is open in flight.
    fn all_in_flight(metrics: &Metrics, tally: &Tally) -> Self {
        let [offered, done, open] = match metrics.clients() {
            Some(it) => [it.requests, it.answered, it.requests.saturating_sub(it.answered + it.failed)],
            None => tasks(metrics, tally),
        };
        let undone = offered.saturating_sub(done);
        Self::new([offered as f64, undone as f64, open.min(undone) as f64, 0.0, metrics.utilisation])
    }

    fn leaves_far_more_than(self, other: Self) -> bool {
        let share = other.share_undone();
        let stable = max_stable_queue(self.offered);
        // Runs that were equally busy did the same amount of work. Shortest job first leaves it in a few long tasks, and
        // first come, first served in many.
        let is_as_busy = (self.utilisation - other.utilisation).abs() <= TOLERANCE * other.utilisation;
        let excused = self.in_flight.min(stable + if is_as_busy { ORDER_FACTOR * other.in_flight } else { 0.0 });
        let allowed = share + MARGIN * share.min(1.0 - share) + TOLERANCE;
        other.offered > 0.0 && self.undone - excused > allowed * self.offered
    }
}

/// For each of the runs that are compared, its work if it falls short.
pub fn shortfalls(runs: &[Work]) -> Vec<Option<Work>> {
    let falls_short = |run: &Work| run.is_stuck() || runs.iter().any(|other| run.leaves_far_more_than(*other));
    runs.iter().map(|run| Some(*run).filter(falls_short)).collect()
}

/// Offered, done, and open.
fn tasks(metrics: &Metrics, tally: &Tally) -> [u64; 3] {
    let mut offered = tally.arrived;
    let mut open = tally.submitting + tally.waiting + tally.running;
    if let Some(batch) = &metrics.batch {
        offered = offered.saturating_sub(batch.copies.into());
        for job in batch.jobs.iter().filter(|job| job.status != BatchStatus::Expected) {
            offered += later_stages(job);
            open += if job.status == BatchStatus::Failed { 0 } else { later_stages(job) };
        }
    }
    [offered, tally.completed, open]
}

/// The tasks of a job that have not arrived, since the stage before theirs is not done.
fn later_stages(job: &BatchJobView) -> u64 {
    let later = job.stages.iter().skip_while(|stage| stage.done >= stage.tasks).skip(1);
    later.map(|stage| u64::from(stage.tasks)).sum()
}

/// True when tasks were there and none was completed for the last part of the run, and for longer than any task took.
fn is_stalled(metrics: &Metrics) -> bool {
    let series = &metrics.series;
    let buckets = series.completed.iter().zip(series.waiting.iter().zip(&series.running));
    // The last bucket may have only begun, and have no means yet.
    let is_quiet = |(back, (completed, (waiting, running))): &(usize, (&u32, (&f32, &f32)))| {
        **completed == 0 && (*back == 0 || **waiting + **running > 0.0)
    };
    let quiet = buckets.rev().enumerate().take_while(is_quiet).count().saturating_sub(1);
    quiet * PARTS >= series.completed.len() && quiet as f64 * series.width.as_secs_f64() > metrics.all.turnaround.max
}
