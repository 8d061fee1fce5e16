//! Exports the metrics of a whole run as OpenMetrics with timestamps. The format requires each
//! metric's points to be contiguous, so they are buffered until the end.

use super::families::{METRIC_FAMILIES, RUN_INFO_FAMILY, Reading};
use super::histogram::SERIES_PER_HISTOGRAM;
use std::collections::BTreeMap;
use std::io::{self, Write};
use switchyard_api::clock::{Duration, Time};

/// The number of sample times at which every second sample is dropped.
const SAMPLES_MAX: usize = 11_000;
/// The total number of points, over all series, at which every second sample is dropped.
const POINTS_MAX: usize = 5_000_000;

pub struct MetricsHistory {
    interval: Duration,
    /// The times of the samples. All are multiples of `interval`, except that of the final sample,
    /// which is the end of the run rounded up to a millisecond.
    sample_times: Vec<Time>,
    /// The series, indexed by metric family and then by the name's suffix, such as its labels.
    series: Vec<BTreeMap<String, Series>>,
}

#[derive(Clone)]
struct Series {
    /// The number of series that its family had before it. Invariant: the series of one histogram
    /// have consecutive ranks, because they are first sampled together.
    rank: usize,
    points: Vec<(Time, f64)>,
}

impl MetricsHistory {
    pub fn new(interval: Duration) -> Self {
        Self {
            interval,
            sample_times: Vec::new(),
            series: vec![BTreeMap::new(); METRIC_FAMILIES.len()],
        }
    }

    pub fn next_sample_time(&self) -> Time {
        Time(self.interval.0.saturating_mul(self.sample_times.len() as u64))
    }

    pub fn add_sample(&mut self, reading: &Reading) {
        let all_series = self.series.iter().flat_map(BTreeMap::values);
        let points: usize = all_series.map(|series| series.points.len()).sum();
        // Thin out only at an even sample count, so that the new sample falls on the doubled
        // interval.
        if (self.sample_times.len() >= SAMPLES_MAX || points >= POINTS_MAX)
            && self.sample_times.len().is_multiple_of(2)
        {
            self.interval = self.interval * 2;
            let is_retained = |at: Time| at.0.is_multiple_of(self.interval.0);
            self.sample_times.retain(|at| is_retained(*at));
            for series in self.series.iter_mut().flat_map(BTreeMap::values_mut) {
                series.points.retain(|(at, _)| is_retained(*at));
            }
        }

        let at = Time(reading.world.now().0.next_multiple_of(1_000));
        if self.sample_times.last() != Some(&at) {
            self.sample_times.push(at);
        }
        for (family, series) in METRIC_FAMILIES.iter().zip(&mut self.series) {
            for (suffix, value) in family.samples(reading) {
                let new_series = Series { rank: series.len(), points: Vec::new() };
                let points = &mut series.entry(suffix).or_insert(new_series).points;
                points.pop_if(|(last_at, _)| *last_at == at);
                points.push((at, value));
            }
        }
    }

    /// Returns the time of the last sample.
    pub fn end(&self) -> Time {
        self.sample_times.last().copied().unwrap_or(Time::ZERO)
    }

    /// Writes all samples as OpenMetrics text. `info_labels` are the labels of the `run_info`
    /// metric, and `epoch` is the start of the run as Unix time in microseconds.
    pub fn write(&self, info_labels: &str, epoch: u64, out: &mut impl Write) -> io::Result<()> {
        let points = self.sample_times.iter().map(|at| (*at, 1.0)).collect();
        let info = BTreeMap::from([(info_labels.to_owned(), Series { rank: 0, points })]);
        for (family, series) in METRIC_FAMILIES
            .iter()
            .zip(&self.series)
            .chain([(&RUN_INFO_FAMILY, &info)])
            .filter(|(_, series)| !series.is_empty())
        {
            out.write_all(family.help_and_type(&format!("switchyard_{}", family.name)).as_bytes())?;
            let name = family.sample_name();
            let mut series: Vec<_> = series.iter().collect();
            // The series of a summary or a histogram form one point for each timestamp, so their
            // lines must be adjacent.
            let metric_size = match family.kind {
                "summary" => series.len(),
                "histogram" => {
                    series.sort_by_key(|(_, series)| series.rank);
                    SERIES_PER_HISTOGRAM
                }
                _ => 1,
            };
            for metric in series.chunks(metric_size) {
                write_metric(&name, metric, epoch, out)?;
            }
        }
        writeln!(out, "# EOF")
    }
}

/// Writes the points of the series of one metric in order of time. Each series has its suffix to
/// `name`.
fn write_metric(
    name: &str,
    metric: &[(&String, &Series)],
    epoch: u64,
    out: &mut impl Write,
) -> io::Result<()> {
    let mut lines = Vec::new();
    for (suffix, series) in metric {
        lines.extend(series.points.iter().map(|point| (suffix, point)));
    }
    lines.sort_by_key(|(_, (at, _))| *at);

    for (suffix, (at, value)) in lines {
        let millis = epoch.saturating_add(at.0) / 1_000;
        writeln!(out, "{name}{suffix} {value} {}.{:03}", millis / 1_000, millis % 1_000)?;
    }
    Ok(())
}
