//! The metrics of a whole run as OpenMetrics with timestamps. The format wants each metric's points together, so they are kept
//! until the end.

use super::families::{FAMILIES, INFO};
use std::collections::BTreeMap;
use std::io::{self, Write};
use switchyard::clock::{Duration, Time};
use switchyard::world::World;

/// Beyond so many moments, or points of all series, every other moment is dropped.
const SAMPLES_MAX: usize = 11_000;
const POINTS_MAX: usize = 5_000_000;

pub struct MetricsHistory {
    every: Duration,
    /// Multiples of `every`, but for the last: the end of the run, rounded up to a millisecond.
    sample_times: Vec<Time>,
    /// By family, then by what follows its name.
    series: Vec<BTreeMap<String, Points>>,
}

type Points = Vec<(Time, f64)>;

impl MetricsHistory {
    pub fn new(every: Duration) -> Self {
        Self { every, sample_times: Vec::new(), series: vec![BTreeMap::new(); FAMILIES.len()] }
    }

    pub fn next_sample(&self) -> Time {
        Time(self.every.0.saturating_mul(self.sample_times.len() as u64))
    }

    pub fn add(&mut self, world: &World) {
        let points: usize = self.series.iter().flat_map(BTreeMap::values).map(Vec::len).sum();
        // With an even number of moments, the one that comes is among those that stay.
        if (self.sample_times.len() >= SAMPLES_MAX || points >= POINTS_MAX) && self.sample_times.len().is_multiple_of(2)
        {
            self.every = Duration(self.every.0.saturating_mul(2));
            let stays = |at: Time| at.0.is_multiple_of(self.every.0);
            self.sample_times.retain(|at| stays(*at));
            self.series.iter_mut().flat_map(BTreeMap::values_mut).for_each(|points| points.retain(|it| stays(it.0)));
        }
        let view = world.view();
        let at = Time(world.now().0.next_multiple_of(1_000));
        if self.sample_times.last() != Some(&at) {
            self.sample_times.push(at);
        }
        for (family, series) in FAMILIES.iter().zip(&mut self.series) {
            for (rest, value) in family.samples(world, &view) {
                let points = series.entry(rest).or_default();
                points.pop_if(|last| last.0 == at);
                points.push((at, value));
            }
        }
    }

    /// `epoch` is the start of the run, in microseconds since 1970.
    pub fn write(&self, origin: &str, epoch: u64, out: &mut impl Write) -> io::Result<()> {
        let info = BTreeMap::from([(origin.to_owned(), self.sample_times.iter().map(|at| (*at, 1.0)).collect())]);
        for (family, series) in FAMILIES.iter().zip(&self.series).chain([(&INFO, &info)]).filter(|it| !it.1.is_empty())
        {
            out.write_all(family.help_and_type(&format!("switchyard_{}", family.name)).as_bytes())?;
            let mut lines: Vec<_> =
                series.iter().flat_map(|(rest, points)| points.iter().map(move |point| (rest, point))).collect();
            if family.kind == "summary" {
                // Quantiles, sum and count of one moment are one point.
                lines.sort_by_key(|(_, point)| point.0);
            }
            let name = family.sample_name();
            for (rest, (at, value)) in lines {
                let millis = epoch.saturating_add(at.0) / 1_000;
                writeln!(out, "{name}{rest} {value} {}.{:03}", millis / 1_000, millis % 1_000)?;
            }
        }
        writeln!(out, "# EOF")
    }
}
