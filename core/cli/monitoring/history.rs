//! Exports the metrics of a whole run as OpenMetrics with timestamps. The format requires each
//! metric's points to be contiguous, so they are buffered until the end.

use super::families::{METRIC_FAMILIES, RUN_INFO_FAMILY};
use std::collections::BTreeMap;
use std::io::{self, Write};
use switchyard::clock::{Duration, Time};
use switchyard::world::World;

/// The number of sample times at which every second sample is dropped.
const SAMPLES_MAX: usize = 11_000;
/// The total number of points, over all series, at which every second sample is dropped.
const POINTS_MAX: usize = 5_000_000;

pub struct MetricsHistory {
    interval: Duration,
    /// The times of the samples. All are multiples of `interval`, except that of the final sample,
    /// which is the end of the run rounded up to a millisecond.
    sample_times: Vec<Time>,
    /// The points of each series, indexed by metric family and then by the name's suffix, such as
    /// its labels.
    series: Vec<BTreeMap<String, Points>>,
}

type Points = Vec<(Time, f64)>;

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

    pub fn add_sample(&mut self, world: &World) {
        let points: usize = self.series.iter().flat_map(BTreeMap::values).map(Vec::len).sum();
        // Thin out only at an even sample count, so that the new sample falls on the doubled
        // interval.
        if (self.sample_times.len() >= SAMPLES_MAX || points >= POINTS_MAX)
            && self.sample_times.len().is_multiple_of(2)
        {
            self.interval = self.interval * 2;
            let is_retained = |at: Time| at.0.is_multiple_of(self.interval.0);
            self.sample_times.retain(|at| is_retained(*at));
            for points in self.series.iter_mut().flat_map(BTreeMap::values_mut) {
                points.retain(|(at, _)| is_retained(*at));
            }
        }

        let view = world.view();
        let layers = world.layers();
        let at = Time(world.now().0.next_multiple_of(1_000));
        if self.sample_times.last() != Some(&at) {
            self.sample_times.push(at);
        }
        for (family, series) in METRIC_FAMILIES.iter().zip(&mut self.series) {
            for (suffix, value) in family.samples(world, &view, &layers) {
                let points = series.entry(suffix).or_default();
                points.pop_if(|(last_at, _)| *last_at == at);
                points.push((at, value));
            }
        }
    }

    /// Writes all samples as OpenMetrics text. `info_labels` are the labels of the `run_info`
    /// metric, and `epoch` is the start of the run as Unix time in microseconds.
    pub fn write(&self, info_labels: &str, epoch: u64, out: &mut impl Write) -> io::Result<()> {
        let info = BTreeMap::from([(
            info_labels.to_owned(),
            self.sample_times.iter().map(|at| (*at, 1.0)).collect(),
        )]);
        for (family, series) in METRIC_FAMILIES
            .iter()
            .zip(&self.series)
            .chain([(&RUN_INFO_FAMILY, &info)])
            .filter(|(_, series)| !series.is_empty())
        {
            out.write_all(family.help_and_type(&format!("switchyard_{}", family.name)).as_bytes())?;
            let mut lines: Vec<_> = series
                .iter()
                .flat_map(|(suffix, points)| points.iter().map(move |point| (suffix, point)))
                .collect();
            if family.kind == "summary" {
                // The quantiles, sum and count with one timestamp form one point, so they must be
                // adjacent.
                lines.sort_by_key(|(_, (at, _))| *at);
            }
            let name = family.sample_name();
            for (suffix, (at, value)) in lines {
                let millis = epoch.saturating_add(at.0) / 1_000;
                writeln!(out, "{name}{suffix} {value} {}.{:03}", millis / 1_000, millis % 1_000)?;
            }
        }
        writeln!(out, "# EOF")
    }
}
