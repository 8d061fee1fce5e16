//! Spikes of load, which a scenario stores as rows in a source's table of arrival rates.

use std::ops::Range;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::scenario::{Arrivals, RateRow, RateTable, Scenario};

/// A period in which the arrival rate of a source is above the rate before it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Spike {
    pub source: usize,
    /// The ratio of the peak rate to the rate before.
    pub factor: f64,
    pub from: Time,
    /// The time at which the earlier rate is reached again, if ever.
    pub to: Option<Time>,
    /// The lengths of the rise and of the fall, which are zero for steps.
    pub ramps: [Duration; 2],
}

impl Spike {
    /// Returns the spikes of all sources, each with the indexes of its rows.
    pub fn all(scenario: &Scenario) -> Vec<(Self, Range<usize>)> {
        let mut spikes = Vec::new();
        for (source, written) in scenario.workload.iter().enumerate() {
            let Some(table) = written.rate_table() else { continue };
            let mut index = 1;
            while index < table.rows.len() {
                let spike = Self::rising_at(source, &table.rows, index);
                index = spike.as_ref().map_or(index + 1, |(_, rows)| rows.end);
                spikes.extend(spike);
            }
        }
        spikes
    }

    /// Removes the spike, whose rows are at `indexes`.
    pub fn remove(&self, scenario: &mut Scenario, indexes: Range<usize>) {
        let mut rows = rate_rows(scenario, self.source);
        rows.drain(indexes);
        set_rate_rows(scenario, self.source, rows);
    }

    /// Adds the spike in place of the rows that it covers. Does nothing unless the source has
    /// Poisson arrivals when the spike begins.
    pub fn insert(&self, scenario: &mut Scenario) {
        let old = rate_rows(scenario, self.source);
        let count_until = |at: Time| old.partition_point(|row| row.at <= at);
        let mut rows = old[..count_until(self.from)].to_vec();
        let Some(base) = rows.last().map(|row| row.rate) else { return };
        let peak = base * self.factor;
        let length = self.to.unwrap_or(Time::NEVER).since(self.from);
        let rise = self.ramps[0].min(length);
        push_change(&mut rows, self.from, rise, [base, peak]);
        if let Some(to) = self.to {
            let fall = self.ramps[1].min(to.since(self.from + rise));
            let later = count_until(to);
            push_change(&mut rows, Time(to.0 - fall.0), fall, [peak, old[later - 1].rate]);
            rows.extend_from_slice(&old[later..]);
        }
        set_rate_rows(scenario, self.source, rows);
    }

    /// Returns the spike whose first raised row is at `first`, which is at least 1.
    fn rising_at(source: usize, rows: &[RateRow], first: usize) -> Option<(Self, Range<usize>)> {
        let base = rows[first - 1].rate;
        let raised = rows[first..].iter().take_while(|row| row.rate > base);
        let last = first + raised.clone().count();
        if base == 0.0 || last == first || rows.get(last).is_some_and(|row| row.rate < base) {
            return None;
        }
        let ramps = [first, last].map(|index| {
            let ramp = rows.get(index).filter(|row| row.ramp);
            ramp.map_or(Duration::ZERO, |row| row.at.since(rows[index - 1].at))
        });
        let spike = Self {
            source,
            factor: raised.fold(base, |peak, row| row.rate.max(peak)) / base,
            from: Time(rows[first].at.0 - ramps[0].0),
            to: rows.get(last).map(|row| row.at),
            ramps,
        };
        // A row that only repeats the rate marks the foot of the rise.
        let has_foot = first >= 2 && rows[first - 2].rate == base;
        Some((spike, first - usize::from(has_foot)..rows.len().min(last + 1)))
    }
}

/// Appends the rows that change the rate from `old` to `new` within `length`.
fn push_change(rows: &mut Vec<RateRow>, at: Time, length: Duration, [old, new]: [f64; 2]) {
    if length.is_zero() {
        rows.push(RateRow::step(at, new));
    } else {
        rows.extend_from_slice(&[RateRow::step(at, old), RateRow::ramp(at + length, new)]);
    }
}

/// Returns the arrival rates of `source`, or no rows if its arrivals are not Poisson.
fn rate_rows(scenario: &Scenario, source: usize) -> Vec<RateRow> {
    match &scenario.workload[source].arrivals {
        Some(Arrivals::Table(table)) => table.rows.clone(),
        Some(Arrivals::Poisson { rate }) => vec![RateRow::step(Time::ZERO, *rate)],
        _ => Vec::new(),
    }
}

fn set_rate_rows(scenario: &mut Scenario, index: usize, rows: Vec<RateRow>) {
    scenario.workload[index].arrivals = Some(match rows[..] {
        [RateRow { at: Time::ZERO, rate, .. }] => Arrivals::Poisson { rate },
        _ => Arrivals::Table(RateTable::new(rows)),
    });
}
