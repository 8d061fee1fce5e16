//! Statistics of a run, gathered online in bounded memory.
//!
//! Means are exact. Percentiles are exact for up to [`EXACT`] tasks of a class (nearest rank) and come from a
//! histogram with buckets of 1/64 of their value beyond. Averages over time integrate step functions exactly, in
//! integers, and a [`crate::view::Series`] keeps their course in at most [`crate::view::SERIES_BUCKETS`] buckets.

mod flow;
mod usage;
mod stopwatch;
mod gauge;
mod tails;
mod histogram;
mod trend;

pub use flow::Flow;
pub(crate) use gauge::Gauge;
pub(crate) use stopwatch::Stopwatch;
pub use tails::Tails;
pub use trend::TrendBuilder;
pub use usage::{Meters, Usage};

use crate::view::{Stat, Summary};
use histogram::Histogram;
use switchyard_base::clock::Duration;
use switchyard_base::order::nearest_rank;
use switchyard_base::order::sort;

// The released name.
pub use self::TrendBuilder as Gatherer;

/// How many values of a class are kept one by one before they go into histograms.
pub const EXACT: usize = 1_024;

/// The width of the first buckets of everything that is kept over time.
const FIRST_WIDTH: Duration = Duration(10_000);

/// Slowdowns are kept in thousandths.
const SLOWDOWN_UNIT: f64 = 1_000.0;

/// What is measured of one completed task, microseconds; the slowdown in thousandths.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sample {
    /// From arrival until it first runs.
    pub response: u64,
    /// Turnaround less the time it ran.
    pub wait: u64,
    /// From arrival until it is recorded as done.
    pub turnaround: u64,
    /// Turnaround over work.
    pub slowdown: u64,
}

impl Sample {
    /// The sample of a task with this work.
    #[inline]
    pub fn new(work: Duration, response: Duration, wait: Duration, turnaround: Duration) -> Self {
        // A quotient of two floats is the same on every host, and faster than one of two integers.
        let slowdown = turnaround.0 as f64 * SLOWDOWN_UNIT / (work.0.max(1)) as f64;
        let slowdown = slowdown as u64;
        Self { response: response.0, wait: wait.0, turnaround: turnaround.0, slowdown }
    }

    fn fields(&self) -> [u64; 4] {
        [self.response, self.wait, self.turnaround, self.slowdown]
    }
}

/// What became of deadlines.
#[derive(Clone, Copy, Debug, Default)]
struct DeadlineStats {
    /// Tasks that had one.
    count: u64,
    late: u64,
    /// The largest lateness, microseconds.
    lateness_max: Option<i64>,
    /// The sum of all that is above 0.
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

/// The mean of lengths of time.
#[derive(Clone, Copy, Debug, Default)]
pub struct Mean {
    count: u64,
    sum: u128,
}

impl Mean {
    /// Takes in one length.
    #[inline]
    pub fn record(&mut self, length: Duration) {
        self.count += 1;
        self.sum += u128::from(length.0);
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.count == 0
    }

    /// The mean in seconds; 0 of nothing.
    pub fn mean(&self) -> f64 {
        self.sum as f64 / self.count.max(1) as f64 / 1e6
    }
}

/// Returns about how long a queue can become after so many `arrivals` without being overloaded.
///
/// At a load of exactly 1, arrivals less departures are a random walk whose standard deviation is √(2n).
#[doc(hidden)]
pub fn max_stable_queue(arrivals: f64) -> f64 {
    (2.0 * arrivals).sqrt()
}

/// Figures of the completed tasks of one class.
#[derive(Clone, Debug, Default)]
pub struct ClassStats {
    tasks: u64,
    deadlines: DeadlineStats,
    /// Turnarounds, each as often as its task's weight says, and the sum of the weights.
    weighted: (u128, u64),
    sums: [u128; 4],
    max: [u64; 4],
    slowdown_squares: f64,
    /// The newest samples, not yet in the histograms.
    recent: Vec<Sample>,
    histograms: [Histogram; 4],
}

impl ClassStats {
    /// Takes in one completed task, with its weight and by how many microseconds it missed its deadline, if it had one.
    #[inline]
    pub fn record(&mut self, sample: Sample, weight: u32, lateness: Option<i64>) {
        self.tasks += 1;
        self.weighted.0 += u128::from(sample.turnaround) * u128::from(weight);
        self.weighted.1 += u64::from(weight);
        if let Some(lateness) = lateness {
            self.deadlines.record(lateness);
        }
        if self.recent.len() == EXACT {
            self.flush();
        }
        self.recent.push(sample);
    }

    /// Moves what was gathered into sums and histograms: seldom, so that the common path is one push.
    #[cold]
    fn flush(&mut self) {
        let recent = std::mem::take(&mut self.recent);
        for sample in &recent {
            self.add(sample);
        }
        for (place, histogram) in self.histograms.iter_mut().enumerate() {
            histogram.extend(recent.iter().map(|sample| sample.fields()[place]), self.max[place]);
        }
        self.recent = recent;
        self.recent.clear();
    }

    fn add(&mut self, sample: &Sample) {
        for (place, value) in sample.fields().into_iter().enumerate() {
            self.sums[place] += u128::from(value);
            self.max[place] = self.max[place].max(value);
        }
        let slowdown = sample.slowdown as f64;
        self.slowdown_squares += slowdown * slowdown;
    }

    /// Adds the figures of another class.
    pub fn merge(&mut self, other: &Self) {
        self.tasks += other.tasks;
        self.deadlines.merge(&other.deadlines);
        self.weighted = (self.weighted.0 + other.weighted.0, self.weighted.1 + other.weighted.1);
        self.slowdown_squares += other.slowdown_squares;
        for place in 0..4 {
            self.sums[place] += other.sums[place];
            self.max[place] = self.max[place].max(other.max[place]);
            self.histograms[place].merge(&other.histograms[place]);
        }
        for sample in &other.recent {
            if self.recent.len() == EXACT {
                self.flush();
            }
            self.recent.push(*sample);
        }
    }

    /// How many tasks were completed.
    pub fn tasks(&self) -> u64 {
        self.tasks
    }

    /// How many of them were done after their deadline.
    pub fn late(&self) -> u64 {
        self.deadlines.late
    }

    /// The figures as people read them.
    pub fn summary(&self) -> Summary {
        self.summary_with(std::iter::empty())
    }

    /// The same, where lateness and tardiness also cover open tasks that are so long past their deadlines.
    pub(crate) fn summary_with(&self, overdue: impl Iterator<Item = Duration>) -> Summary {
        let mut with_open = self.deadlines;
        overdue.for_each(|lateness| with_open.record(lateness.0 as i64));
        self.summarise(with_open)
    }

    fn summarise(&self, with_open: DeadlineStats) -> Summary {
        let sums = self.with_recent_sums();
        let [response, wait, turnaround, slowdown] = [0, 1, 2, 3].map(|place| self.stat(&sums, place));
        let total = sums.sums[3] as f64;
        let fairness =
            if sums.slowdown_squares > 0.0 { total * total / (self.tasks as f64 * sums.slowdown_squares) } else { 0.0 };
        let DeadlineStats { count, late, .. } = self.deadlines;
        Summary {
            tasks: self.tasks,
            response,
            wait,
            turnaround,
            slowdown,
            fairness,
            due: count,
            late,
            max_lateness: with_open.lateness_max.unwrap_or(0) as f64 / 1e6,
            mean_tardiness: with_open.tardiness as f64 / with_open.count.max(1) as f64 / 1e6,
            weighted_turnaround: self.weighted.0 as f64 / self.weighted.1.max(1) as f64 / 1e6,
        }
    }

    /// Takes in the latency of a request or a write, as a turnaround.
    pub(crate) fn record_latency(&mut self, latency: Duration) {
        self.record(Sample::new(latency, Duration::ZERO, Duration::ZERO, latency), 1, None);
    }

    /// [`Self::statistic`] of those.
    pub(crate) fn latency(&self, name: &str, infinite: u64) -> Option<f64> {
        self.statistic("turnaround", name, infinite)
    }

    /// Returns the statistics of the recorded latencies, or `None` if there are none.
    pub(crate) fn latency_stat(&self) -> Option<Stat> {
        const TURNAROUND: usize = 2;
        (self.tasks > 0).then(|| self.stat(&self.with_recent_sums(), TURNAROUND))
    }

    /// A statistic such as `p999` of a field such as `wait`, with so many more samples that are infinite. `None` without samples.
    pub(crate) fn statistic(&self, field: &str, name: &str, infinite: u64) -> Option<f64> {
        let place = ["response", "wait", "turnaround", "slowdown"].iter().position(|known| *known == field)?;
        let sums = self.with_recent_sums();
        let count = Some(self.tasks + infinite).filter(|count| *count > 0)?;
        let rank = match name {
            "mean" | "max" => count,
            "p999" => (count * 999).div_ceil(1_000),
            _ => nearest_rank(count, name.strip_prefix('p')?.parse().ok()?),
        };
        Some(match name {
            _ if rank > self.tasks => f64::INFINITY,
            "mean" => self.stat(&sums, place).mean,
            _ => self.ranked(&sums, place)(rank),
        })
    }

    /// A copy whose sums and maxima cover the newest samples too.
    fn with_recent_sums(&self) -> Self {
        let mut sums = self.clone();
        sums.recent = Vec::new();
        self.recent.iter().for_each(|sample| sums.add(sample));
        sums
    }

    fn stat(&self, sums: &Self, place: usize) -> Stat {
        if self.tasks == 0 {
            return Stat::default();
        }
        let ranked = self.ranked(sums, place);
        let [p50, p90, p95, p99] = [50, 90, 95, 99].map(|percent| ranked(nearest_rank(self.tasks, percent)));
        let mean = sums.sums[place] as f64 / self.tasks as f64 / unit_of(place);
        Stat { mean, p50, p90, p95, p99, max: sums.max[place] as f64 / unit_of(place) }
    }

    /// The value of a field at a rank, which counts from 1.
    fn ranked(&self, sums: &Self, place: usize) -> impl Fn(u64) -> f64 + use<> {
        let mut recent: Vec<u128> = self.recent.iter().map(|sample| sample.fields()[place].into()).collect();
        let mut histogram = self.histograms[place].clone();
        let max = sums.max[place];
        if histogram.total == 0 {
            sort(&mut recent);
        } else {
            histogram.extend(recent.drain(..).map(|value| value as u64), max);
        }
        move |rank| {
            let exact = recent.get(rank as usize - 1).map(|value| *value as u64);
            exact.unwrap_or_else(|| histogram.value_at_rank(rank).min(max)) as f64 / unit_of(place)
        }
    }
}

/// What a field of [`Sample::fields`] is divided by to give seconds, or a slowdown.
fn unit_of(place: usize) -> f64 {
    if place == 3 { SLOWDOWN_UNIT } else { 1e6 }
}

/// Jain's fairness index of some amounts: (Σx)² / (n Σx²); 1 when all are equal or all zero.
pub fn jain(amounts: impl Iterator<Item = f64> + Clone) -> f64 {
    let (count, sum, squares) =
        amounts.fold((0.0, 0.0, 0.0), |(count, sum, squares), x| (count + 1.0, sum + x, squares + x * x));
    if squares > 0.0 { sum * sum / (count * squares) } else { 1.0 }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_base::rng::Rng;

    #[test]
    fn percentiles_are_nearest_rank() {
        let sorted = [15, 20, 35, 40, 50];
        assert_eq!([5, 30, 40, 50, 100].map(|p| sorted[nearest_rank(5, p) as usize - 1]), [15, 20, 20, 35, 50]);
    }

    #[test]
    fn percentiles_of_many_are_within_a_bucket_of_the_truth() {
        let mut rng = Rng::stream(3, "stats");
        let mut stats = ClassStats::default();
        let mut all = Vec::new();
        for _ in 0..50_500 {
            let value = (1.0 / (1.0 - rng.unit()) * 1e4) as u64;
            all.push(value);
            let d = Duration(value);
            stats.record(Sample::new(d, d, d, d), 1, None);
        }
        all.sort_unstable();
        let summary = stats.summary();
        for (p, found) in [(50, summary.wait.p50), (90, summary.wait.p90), (99, summary.wait.p99)] {
            let truth = all[(all.len() * p).div_ceil(100) - 1] as f64 / 1e6;
            assert!(found >= truth * 0.999, "p{p}: {found} is not {truth}");
            assert!(found <= truth * (1.0 + 1.0 / 32.0), "p{p}: {found} is not {truth}");
        }
        assert_eq!(summary.tasks, 50_500);
        assert!((summary.fairness - 1.0).abs() < 1e-12);
    }

    #[test]
    fn lateness_is_what_is_past_the_deadline() {
        let sample = |seconds| {
            let turnaround = Duration::from_secs(seconds);
            Sample::new(turnaround, Duration::ZERO, Duration::ZERO, turnaround)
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
        assert_eq!(jain([1.0, 2.0, 3.0, 4.0].into_iter()), 100.0 / 120.0);
        assert_eq!(jain([5.0, 0.0, 0.0, 0.0].into_iter()), 0.25);
    }
}
