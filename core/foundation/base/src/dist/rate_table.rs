//! Poisson arrivals whose rate follows a table of steps and ramps.
//!
//! The sampler inverts the integral of the rate: the next arrival is where the area under the rate
//! has grown by an exponential draw. Unlike thinning, this takes one draw however low the rate is.

use super::Fault;
use super::arrival::{RATE_MAX, time_or_never};
use super::ziggurat::Ziggurat;
use crate::clock::{MICROS_PER_SECOND, Time};
use crate::quantity;
use crate::rng::Rng;
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use switchyard_text::message;

/// Maximum number of rows in a table.
const ROWS_MAX: usize = 100_000;

/// Poisson process whose rate changes over time.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(transparent)]
// The schema describes the table together with its key.
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(!transparent, deny_unknown_fields))]
pub struct RateTable {
    /// Arrival rates in order of time. Nothing arrives before the first row, and the last rate
    /// holds until the source ends.
    #[cfg_attr(feature = "schema", schemars(rename = "table"))]
    pub rows: Vec<RateRow>,
}

/// Arrival rate at one time of the run.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct RateRow {
    /// Time of the run at which the rate is reached.
    pub at: Time,
    /// Arrival rate, in tasks per second or with a unit, such as `200/h`.
    #[serde(deserialize_with = "quantity::deserialize_rate")]
    #[cfg_attr(feature = "schema", schemars(schema_with = "quantity::schema"))]
    pub rate: f64,
    /// Whether the rate changes linearly from the previous row, instead of in one step. Default
    /// false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub ramp: bool,
}

impl RateRow {
    /// Creates a row that sets the rate to `rate` tasks per second at time `at`.
    pub fn step(at: Time, rate: f64) -> Self {
        Self { at, rate, ramp: false }
    }

    /// Creates a row that moves the rate linearly from the previous row to `rate` at time `at`.
    pub fn ramp(at: Time, rate: f64) -> Self {
        Self { at, rate, ramp: true }
    }
}

impl RateTable {
    /// Creates a table of `rows`, which must be in order of time.
    pub fn new(rows: Vec<RateRow>) -> Self {
        Self { rows }
    }

    /// Validates the table.
    ///
    /// # Errors
    /// Returns the path of the first invalid value, such as `2.at`, and what was expected.
    pub fn check(&self) -> Result<(), Fault> {
        for (index, &RateRow { at, rate, ramp }) in self.rows.iter().enumerate() {
            let (key, message) = match self.rows[..index].last() {
                _ if !(0.0..=RATE_MAX).contains(&rate) => (
                    "rate",
                    message!(
                        "rate is {rate}: expected 0 to {RATE_MAX} tasks per second",
                        "rate 为 {rate}：应为每秒 0 到 {RATE_MAX} 个任务"
                    ),
                ),
                Some(previous) if at < previous.at => (
                    "at",
                    message!(
                        "{at} is out of order: expected at least {}",
                        "{at} 的位置不对：不应早于 {}",
                        previous.at
                    ),
                ),
                None if ramp => (
                    "ramp",
                    message!(
                        "a ramp starts at the previous row: add a row with the initial rate",
                        "渐变从上一行开始：请先加一行，写明初始速率"
                    ),
                ),
                _ => continue,
            };
            return Err((format!("{index}.{key}"), message));
        }

        if self.rows.len() > ROWS_MAX || self.peak_rate() == 0.0 {
            let message = message!(
                "expected 1 to {ROWS_MAX} rows, at least one with a rate above 0",
                "应有 1 到 {ROWS_MAX} 行，且至少有一行的速率大于 0"
            );
            return Err((String::new(), message));
        }
        Ok(())
    }

    /// Returns the highest rate, in tasks per second.
    pub fn peak_rate(&self) -> f64 {
        self.rows.iter().fold(0.0, |peak, row| row.rate.max(peak))
    }

    /// Returns the mean rate from `start` to a later `end`, in tasks per second.
    pub fn mean_rate(&self, start: Time, end: Time) -> f64 {
        let area = |segment: Segment| {
            let [from, to] = [start, end].map(|time| segment.offset_of(time).min(segment.length));
            segment.area(from, to)
        };
        let tasks: f64 = self.segments().map(area).sum();
        tasks * MICROS_PER_SECOND as f64 / end.0.saturating_sub(start.0).max(1) as f64
    }

    /// Multiplies every rate by `factor`.
    pub fn scale(&mut self, factor: f64) {
        for row in &mut self.rows {
            row.rate *= factor;
        }
    }

    fn segments(&self) -> impl Iterator<Item = Segment> {
        self.rows.iter().enumerate().filter_map(|(index, row)| {
            let next = self.rows.get(index + 1).copied().unwrap_or(RateRow::step(Time::NEVER, 0.0));
            let length = next.at.0.saturating_sub(row.at.0) as f64;
            let change = if next.ramp { next.rate - row.rate } else { 0.0 };
            let [rate, change] = [row.rate, change].map(|rate| rate / MICROS_PER_SECOND as f64);
            (length > 0.0).then_some(Segment {
                start: row.at,
                length,
                rate,
                slope: change / length,
            })
        })
    }
}

/// The period between two rows. All its quantities use microseconds.
#[derive(Debug)]
struct Segment {
    start: Time,
    length: f64,
    /// The rate at `start`.
    rate: f64,
    slope: f64,
}

impl Segment {
    fn offset_of(&self, time: Time) -> f64 {
        time.0.saturating_sub(self.start.0) as f64
    }

    fn rate_at(&self, offset: f64) -> f64 {
        self.rate + self.slope * offset
    }

    /// Returns the expected number of arrivals between two offsets.
    fn area(&self, from: f64, to: f64) -> f64 {
        (self.rate_at(from) + self.rate_at(to)) / 2.0 * (to - from)
    }
}

/// A position in a table, which advances from one arrival to the next.
#[derive(Clone, Debug)]
pub(super) struct TableSampler {
    segments: Arc<Vec<Segment>>,
    index: usize,
    /// The time of the latest arrival within the segment at `index`, before rounding.
    offset: f64,
    /// The factor by which every rate of the table is multiplied.
    factor: f64,
}

impl TableSampler {
    pub fn new(table: &RateTable) -> Self {
        Self { segments: Arc::new(table.segments().collect()), index: 0, offset: 0.0, factor: 1.0 }
    }

    /// Multiplies the table's rates by `factor`, and forgets the latest arrival, which may not have
    /// happened yet.
    pub fn restart_with_factor(&mut self, factor: f64) {
        self.index = 0;
        self.offset = 0.0;
        self.factor = factor;
    }

    /// Returns the first arrival from `now` on, or [`Time::NEVER`] if there is none.
    #[inline(never)]
    pub fn next(&mut self, now: Time, rng: &mut Rng) -> Time {
        let mut area = Ziggurat::tables().exponential(rng) / self.factor;
        while let Some(segment) = self.segments.get(self.index) {
            let from = self.offset.max(segment.offset_of(now)).min(segment.length);
            let available = segment.area(from, segment.length);
            if area < available {
                // The gap solves rate × gap + slope × gap² / 2 = area. This form of the root stays
                // accurate when the slope is near 0.
                let rate = segment.rate_at(from);
                let final_rate = libm::sqrt((rate * rate + 2.0 * segment.slope * area).max(0.0));
                self.offset = from + (2.0 * area / (rate + final_rate)).max(0.0);
                return time_or_never(segment.start.0.saturating_add(self.offset as u64));
            }
            area -= available;
            self.index += 1;
            self.offset = 0.0;
        }
        Time::NEVER
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn second(number: u64) -> Time {
        Time(number * MICROS_PER_SECOND)
    }

    fn arrivals(table: &RateTable, start: Time) -> impl Iterator<Item = Time> {
        let mut sampler = TableSampler::new(table);
        let mut rng = Rng::stream(1, "arrivals");
        std::iter::successors(Some(start), move |now| Some(sampler.next(*now, &mut rng)))
            .skip(1)
            .take_while(|at| *at < Time::NEVER)
    }

    fn steps_and_ramps() -> RateTable {
        RateTable::new(vec![
            RateRow::step(second(1), 5_000.0),
            RateRow::step(second(2), 0.0),
            RateRow::step(second(3), 0.0),
            RateRow::ramp(second(5), 40_000.0),
            RateRow::step(second(5), 8_000.0),
            RateRow::ramp(second(7), 0.0),
        ])
    }

    /// The integral of [`steps_and_ramps`] over each second.
    const INTEGRALS: [f64; 8] = [0.0, 5_000.0, 0.0, 10_000.0, 30_000.0, 6_000.0, 2_000.0, 0.0];

    #[test]
    fn arrivals_follow_the_integral_of_the_rate_from_any_start() {
        for start in [0, 4] {
            let mut counts = [0.0; 8];
            for at in arrivals(&steps_and_ramps(), second(start as u64)) {
                counts[(at.0 / MICROS_PER_SECOND) as usize] += 1.0;
            }
            let mut expected = INTEGRALS;
            expected[..start].fill(0.0);
            for (count, mean) in counts.into_iter().zip(expected) {
                assert!(f64::abs(count - mean) <= 4.0 * libm::sqrt(mean), "{counts:?}");
            }
        }
    }

    #[test]
    fn the_mean_rate_is_the_integral_over_the_period() {
        for (start, integral) in (0..).zip(INTEGRALS) {
            let mean = steps_and_ramps().mean_rate(second(start), second(start + 1));
            assert!((mean - integral).abs() < 1e-6, "second {start}: {mean}");
        }
    }

    #[test]
    fn gaps_below_a_microsecond_keep_the_rate() {
        let table = RateTable::new(vec![RateRow::step(Time::ZERO, RATE_MAX)]);
        let count = arrivals(&table, Time::ZERO).take_while(|at| at.0 < 100_000).count();
        assert!((98_700..101_300).contains(&count), "{count}");
    }
}
