//! Statistics of a run, gathered online in bounded memory.
//!
//! Means are exact. Percentiles are exact for up to [`MAX_EXACT_SAMPLES`] tasks of a class (nearest
//! rank). Beyond that they come from a histogram with a relative bucket width of 1/64. Time
//! averages integrate step functions exactly, in integers, and a [`crate::view::Series`] keeps
//! their history in at most [`crate::view::SERIES_BUCKETS`] buckets.

mod flow;
mod usage;
mod reservoir;
mod stopwatch;
mod gauge;
mod groups;
mod tail_latency;
mod histogram;
mod distribution;
mod backlog;
mod trend;

pub use flow::TaskFlow;
pub use tail_latency::TailLatencies;
pub use trend::TrendBuilder;
pub use usage::{CpuMeters, Usage};

pub(crate) use backlog::BacklogMeter;
pub(crate) use distribution::Distribution;
pub(crate) use gauge::Gauge;
pub(crate) use groups::{ServiceCounts, TenantSlowdowns, starved_task_count, tenant_fairness};
pub(crate) use reservoir::Reservoir;
pub(crate) use stopwatch::Stopwatch;

use crate::view::{Stat, TaskSummary};
use histogram::Histogram;
use switchyard_base::clock::Duration;
use switchyard_base::order::sort_by_key;

/// The number of samples per task class that are kept individually before they are moved into
/// histograms.
pub const MAX_EXACT_SAMPLES: usize = 1_024;

/// The initial bucket width of time series.
const INITIAL_BUCKET_WIDTH: Duration = Duration(10_000);

/// Samples keep slowdowns in whole thousandths.
const SLOWDOWN_UNIT: f64 = 1_000.0;

/// The measurements of one completed task. Times are in microseconds, and the slowdown is in
/// thousandths.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TaskSample {
    /// The time from the task's arrival until it first runs.
    pub response: u64,
    /// The turnaround time minus the time that the task ran or did I/O.
    pub wait: u64,
    /// The time from the task's arrival until it is recorded as completed.
    pub turnaround: u64,
    /// The turnaround time divided by the task's work.
    pub slowdown: u64,
}

/// A task that has not ended.
#[derive(Clone, Copy, Debug)]
pub(crate) struct OpenTask {
    /// The task's measurements if it were completed now.
    pub so_far: TaskSample,
    pub weight: u32,
    /// Whether the task has started, so that its response time is final.
    pub has_run: bool,
}

// Indices into `TaskSample::fields`, and into the arrays of `ClassStats` that have one element per
// field.
const RESPONSE: usize = 0;
const WAIT: usize = 1;
const TURNAROUND: usize = 2;
const SLOWDOWN: usize = 3;
const FIELD_COUNT: usize = 4;

impl TaskSample {
    /// Creates a sample, computing the slowdown from `turnaround` and `work`.
    #[inline]
    pub fn new(work: Duration, response: Duration, wait: Duration, turnaround: Duration) -> Self {
        let slowdown = exact_slowdown(turnaround.0, work) as u64;
        Self { response: response.0, wait: wait.0, turnaround: turnaround.0, slowdown }
    }

    fn fields(&self) -> [u64; FIELD_COUNT] {
        [self.response, self.wait, self.turnaround, self.slowdown]
    }
}

/// Returns the slowdown in thousandths, for a `turnaround` time in microseconds.
#[inline]
fn exact_slowdown(turnaround: u64, work: Duration) -> f64 {
    // A quotient of two floats is the same on every host, and faster than one of two integers.
    turnaround as f64 * SLOWDOWN_UNIT / (work.0.max(1)) as f64
}

/// Statistics on met and missed deadlines.
#[derive(Clone, Copy, Debug, Default)]
struct DeadlineStats {
    /// The number of tasks that had a deadline.
    count: u64,
    late: u64,
    /// The largest lateness, microseconds.
    lateness_max: Option<i64>,
    /// The sum of all positive lateness values, in microseconds.
    tardiness: u128,
}

impl DeadlineStats {
    fn record(&mut self, lateness: i64) {
        self.count += 1;
        self.late += u64::from(lateness > 0);
        self.lateness_max = self.lateness_max.max(Some(lateness));
        self.tardiness += lateness.max(0) as u128;
    }

    fn merge(&mut self, other: &Self) {
        self.count += other.count;
        self.late += other.late;
        self.lateness_max = self.lateness_max.max(other.lateness_max);
        self.tardiness += other.tardiness;
    }
}

/// A running mean of durations.
#[derive(Clone, Copy, Debug, Default)]
pub struct Mean {
    count: u64,
    sum: u128,
}

impl Mean {
    /// Adds one duration.
    #[inline]
    pub fn record(&mut self, length: Duration) {
        self.count += 1;
        self.sum += u128::from(length.0);
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.count == 0
    }

    /// Returns the mean in seconds, or 0 if nothing was recorded.
    pub fn mean(&self) -> f64 {
        self.sum as f64 / self.count.max(1) as f64 / 1e6
    }

    /// Returns the mean in seconds with open work of these `ages`, or `None` if nothing was
    /// recorded.
    pub(crate) fn with_open(&self, ages: impl IntoIterator<Item = Duration>) -> Option<f64> {
        let open = oldest_first(ages.into_iter().map(|age| (age.0, 1)).collect());
        (self.count > 0).then(|| mean_with_open(self.sum, self.count, open) / 1e6)
    }
}

/// Returns the mean of samples with this weighted `sum` and total `weight`, and of the `open` work
/// that raises it. `open` yields ages and weights, beginning with the oldest.
fn mean_with_open(
    mut sum: u128,
    mut weight: u64,
    open: impl IntoIterator<Item = (u64, u32)>,
) -> f64 {
    for (age, open_weight) in open {
        if u128::from(age) * u128::from(weight) < sum {
            break;
        }
        sum += u128::from(age) * u128::from(open_weight);
        weight += u64::from(open_weight);
    }
    sum as f64 / weight.max(1) as f64
}

fn oldest_first(mut open: Vec<(u64, u32)>) -> Vec<(u64, u32)> {
    sort_by_key(&mut open, |(age, _)| (!*age, 0));
    open
}

/// Returns the approximate length that a queue can reach after `arrivals` arrivals without being
/// overloaded.
///
/// At a load of exactly 1, arrivals minus departures is a random walk whose standard deviation is
/// √(2n).
pub fn max_stable_queue(arrivals: f64) -> f64 {
    (2.0 * arrivals).sqrt()
}

/// Statistics of the completed tasks of one class.
#[derive(Clone, Debug, Default)]
pub struct ClassStats {
    tasks: u64,
    deadlines: DeadlineStats,
    /// The sum of the turnaround times, each multiplied by its task's weight.
    weighted_turnaround_sum: u128,
    weight_sum: u64,
    sums: [u128; FIELD_COUNT],
    max: [u64; FIELD_COUNT],
    slowdown_squares: f64,
    /// The sum of the fractions that the samples' slowdowns leave out, in thousandths.
    slowdown_fractions: f64,
    /// The largest slowdown with its fraction, in thousandths.
    max_slowdown: f64,
    /// The newest samples, not yet in the histograms.
    recent: Vec<TaskSample>,
    histograms: [Histogram; FIELD_COUNT],
}

impl ClassStats {
    /// Records one completed task. `lateness` is its completion time minus its deadline in
    /// microseconds (negative if it was early), or `None` if it had no deadline.
    #[inline]
    pub fn record(&mut self, sample: TaskSample, weight: u32, lateness: Option<i64>) {
        self.tasks += 1;
        self.weighted_turnaround_sum += u128::from(sample.turnaround) * u128::from(weight);
        self.weight_sum += u64::from(weight);
        if let Some(lateness) = lateness {
            self.deadlines.record(lateness);
        }
        if self.recent.len() == MAX_EXACT_SAMPLES {
            self.flush();
        }
        self.recent.push(sample);
    }

    /// Records the fraction that `sample` leaves out of the slowdown of a task with this `work`,
    /// which makes the mean and the maximum exact.
    #[inline]
    pub(crate) fn record_slowdown_fraction(&mut self, sample: TaskSample, work: Duration) {
        let slowdown = exact_slowdown(sample.turnaround, work);
        self.slowdown_fractions += slowdown - sample.slowdown as f64;
        if slowdown > self.max_slowdown {
            self.max_slowdown = slowdown;
        }
    }

    /// Moves the recent samples into the sums and histograms. Batching this keeps the common path
    /// to a single push.
    #[cold]
    fn flush(&mut self) {
        let recent = std::mem::take(&mut self.recent);
        for sample in &recent {
            self.add(sample);
        }
        for (field_index, histogram) in self.histograms.iter_mut().enumerate() {
            histogram.extend(
                recent.iter().map(|sample| sample.fields()[field_index]),
                self.max[field_index],
            );
        }
        self.recent = recent;
        self.recent.clear();
    }

    fn add(&mut self, sample: &TaskSample) {
        for (field_index, value) in sample.fields().into_iter().enumerate() {
            self.sums[field_index] += u128::from(value);
            self.max[field_index] = self.max[field_index].max(value);
        }
        let slowdown = sample.slowdown as f64;
        self.slowdown_squares += slowdown * slowdown;
    }

    /// Adds the statistics of another class.
    pub fn merge(&mut self, other: &Self) {
        self.tasks += other.tasks;
        self.deadlines.merge(&other.deadlines);
        self.weighted_turnaround_sum += other.weighted_turnaround_sum;
        self.weight_sum += other.weight_sum;
        self.slowdown_squares += other.slowdown_squares;
        self.slowdown_fractions += other.slowdown_fractions;
        self.max_slowdown = self.max_slowdown.max(other.max_slowdown);
        for field_index in 0..FIELD_COUNT {
            self.sums[field_index] += other.sums[field_index];
            self.max[field_index] = self.max[field_index].max(other.max[field_index]);
            self.histograms[field_index].merge(&other.histograms[field_index]);
        }
        for sample in &other.recent {
            if self.recent.len() == MAX_EXACT_SAMPLES {
                self.flush();
            }
            self.recent.push(*sample);
        }
    }

    /// Returns the number of completed tasks.
    pub fn completed_count(&self) -> u64 {
        self.tasks
    }

    /// Returns the number of tasks that were completed after their deadline.
    pub fn late_count(&self) -> u64 {
        self.deadlines.late
    }

    /// Returns the statistics for display, with times in seconds.
    pub fn summary(&self) -> TaskSummary {
        self.summary_with(&[], &[])
    }

    /// Returns a summary that also covers the `open` tasks. `overdue` holds how far each unfinished
    /// task is past its deadline.
    pub(crate) fn summary_with(&self, open: &[OpenTask], overdue: &[Duration]) -> TaskSummary {
        let [response, wait, turnaround, slowdown] = [RESPONSE, WAIT, TURNAROUND, SLOWDOWN]
            .map(|field_index| self.stat(field_index, open).unwrap_or_default());

        let DeadlineStats { count, late, lateness_max, tardiness } = self.deadlines;
        let overdue = oldest_first(overdue.iter().map(|lateness| (lateness.0, 1)).collect());
        let overdue_count = overdue.len() as u64;
        let overdue_max = overdue.first().map(|(lateness, _)| *lateness as i64);

        let mut weighted_turnaround = 0.0;
        if self.tasks > 0 {
            let ages = open.iter().map(|task| (task.so_far.turnaround, task.weight));
            let ages = oldest_first(ages.collect());
            weighted_turnaround =
                mean_with_open(self.weighted_turnaround_sum, self.weight_sum, ages) / 1e6;
        }

        let recent_max = self.recent.iter().map(|sample| sample.turnaround).max();
        TaskSummary {
            tasks: self.tasks,
            response,
            wait,
            turnaround,
            slowdown,
            fairness: self.fairness(open),
            due: count + overdue_count,
            late: late + overdue_count,
            max_lateness: lateness_max.max(overdue_max).unwrap_or(0) as f64 / 1e6,
            mean_tardiness: mean_with_open(tardiness, count, overdue) / 1e6,
            weighted_turnaround,
            overdue: overdue_count,
            longest_completed: self.max[TURNAROUND].max(recent_max.unwrap_or(0)) as f64 / 1e6,
        }
    }

    /// Returns a statistic such as `p999` of a field such as `wait`, which also covers the `open`
    /// tasks. If the run `is_stuck`, their times are infinite. Returns `None` if there are no
    /// samples, or if `field` or `name` is unknown.
    pub(crate) fn statistic(
        &self,
        field: &str,
        name: &str,
        open: &[OpenTask],
        is_stuck: bool,
    ) -> Option<f64> {
        let field_index = ["response", "wait", "turnaround", "slowdown"]
            .iter()
            .position(|candidate| *candidate == field)?;

        if is_stuck {
            let (known, endless): (Vec<_>, Vec<_>) =
                open.iter().partition(|task| field_index == RESPONSE && task.has_run);
            if !endless.is_empty() {
                return self
                    .distribution(field_index, &known)
                    .statistic(name, endless.len() as u64);
            }
        }

        match name {
            "mean" => self.stat(field_index, open).map(|stat| stat.mean),
            "max" => self.stat(field_index, open).map(|stat| stat.max),
            _ => self.distribution(field_index, open).statistic(name, 0),
        }
    }

    fn stat(&self, field_index: usize, open: &[OpenTask]) -> Option<Stat> {
        let mut stat = self.distribution(field_index, open).stat()?;
        if field_index == SLOWDOWN {
            let mean_fraction = self.slowdown_fractions / self.tasks as f64 / SLOWDOWN_UNIT;
            stat.max = stat.max.max(self.max_slowdown / SLOWDOWN_UNIT);
            // Rounding must not lift the mean of equal slowdowns above their maximum.
            stat.mean = (stat.mean + mean_fraction).min(stat.max);
        }
        Some(stat)
    }

    fn distribution(&self, field_index: usize, open: &[OpenTask]) -> Distribution {
        let mut distribution = Distribution::from_histogram(
            self.histograms[field_index].clone(),
            self.sums[field_index],
            self.max[field_index],
            unit_of(field_index),
        );
        for sample in &self.recent {
            distribution.add(sample.fields()[field_index]);
        }
        distribution.with_open(open.iter().map(|task| task.so_far.fields()[field_index]))
    }

    /// Returns Jain's index of the slowdowns, or 0 if there are none. The `open` tasks that are
    /// already slower than every completed one count too, unless they raise the index.
    fn fairness(&self, open: &[OpenTask]) -> f64 {
        let Self { sums, max, slowdown_squares, .. } = *self;
        let mut all = Self { sums, max, slowdown_squares, ..Self::default() };
        for sample in &self.recent {
            all.add(sample);
        }
        if all.slowdown_squares == 0.0 {
            return 0.0;
        }

        let index = |all: &Self, count: u64| {
            let total = all.sums[SLOWDOWN] as f64;
            total * total / (count as f64 * all.slowdown_squares)
        };
        let of_completed = index(&all, self.tasks);

        let max_completed = all.max[SLOWDOWN];
        let mut count = self.tasks;
        for task in open.iter().filter(|task| task.so_far.slowdown > max_completed) {
            all.add(&task.so_far);
            count += 1;
        }
        of_completed.min(index(&all, count))
    }
}

/// Returns the divisor that converts a field of [`TaskSample::fields`] to seconds, or to a plain
/// ratio for the slowdown.
fn unit_of(field_index: usize) -> f64 {
    if field_index == SLOWDOWN { SLOWDOWN_UNIT } else { 1e6 }
}

/// Returns Jain's fairness index of `amounts`, (Σx)² / (n Σx²), which is 1 when all are equal or
/// all zero.
pub fn jain_index(amounts: impl Iterator<Item = f64> + Clone) -> f64 {
    let (count, sum, squares) = amounts
        .fold((0.0, 0.0, 0.0), |(count, sum, squares), x| (count + 1.0, sum + x, squares + x * x));
    if squares > 0.0 { sum * sum / (count * squares) } else { 1.0 }
}

/// Returns `part / total`, or `None` if `total` is 0.
pub(crate) fn checked_ratio(part: u64, total: u64) -> Option<f64> {
    (total > 0).then(|| part as f64 / total as f64)
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_base::order::nearest_rank;
    use switchyard_base::rng::Rng;

    #[test]
    fn percentiles_are_nearest_rank() {
        let sorted = [15, 20, 35, 40, 50];
        assert_eq!(
            [5, 30, 40, 50, 100].map(|p| sorted[nearest_rank(5, p) as usize - 1]),
            [15, 20, 20, 35, 50]
        );
    }

    #[test]
    fn histogram_percentiles_are_within_one_bucket_of_the_exact_value() {
        let mut rng = Rng::stream(3, "stats");
        let mut stats = ClassStats::default();
        let mut all = Vec::new();
        for _ in 0..50_500 {
            let value = (1.0 / (1.0 - rng.next_f64()) * 1e4) as u64;
            all.push(value);
            let d = Duration(value);
            stats.record(TaskSample::new(d, d, d, d), 1, None);
        }
        all.sort_unstable();
        let summary = stats.summary();
        for (p, found) in [(50, summary.wait.p50), (90, summary.wait.p90), (99, summary.wait.p99)] {
            let exact = all[(all.len() * p).div_ceil(100) - 1] as f64 / 1e6;
            assert!(found >= exact * 0.999, "p{p}: {found} is not {exact}");
            assert!(found <= exact * (1.0 + 1.0 / 32.0), "p{p}: {found} is not {exact}");
        }
        assert_eq!(summary.tasks, 50_500);
        assert!((summary.fairness - 1.0).abs() < 1e-12);
    }

    #[test]
    fn lateness_is_measured_from_the_deadline() {
        let sample = |seconds| {
            let turnaround = Duration::from_secs(seconds);
            TaskSample::new(turnaround, Duration::ZERO, Duration::ZERO, turnaround)
        };
        let mut stats = ClassStats::default();
        assert_eq!(stats.summary().max_lateness, 0.0);
        stats.record(sample(4), 3, Some(-2_000_000));
        assert_eq!(stats.summary().max_lateness, -2.0);
        assert_eq!(stats.summary().late, 0);
        stats.record(sample(8), 1, Some(1_000_000));
        stats.record(sample(6), 1, None);
        let summary = stats.summary();
        assert_eq!(summary.due, 2);
        assert_eq!(summary.late, 1);
        assert_eq!(summary.max_lateness, 1.0);
        assert_eq!(summary.mean_tardiness, 0.5);
        assert_eq!(summary.weighted_turnaround, 5.2);
    }

    #[test]
    fn jain_of_one_busy_node_among_four() {
        assert_eq!(jain_index([1.0, 2.0, 3.0, 4.0].into_iter()), 100.0 / 120.0);
        assert_eq!(jain_index([5.0, 0.0, 0.0, 0.0].into_iter()), 0.25);
    }
}
