//! The columns of results, which the chart, the comparison and the copied table share.

use switchyard_api::clock::Duration;
use switchyard_api::jobs::table::format_micros;
use switchyard_api::jobs::{Job, JobSet, JobTimes, Schedule};
use switchyard_view::numbers::format_trimmed;
use switchyard_view::text::Text;

/// The number of decimals of a result, and of significant digits of a small mean.
const DECIMALS: u32 = 3;

/// A result that each job has, and that has an average.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Metric {
    Waiting,
    Turnaround,
    Response,
    WeightedTurnaround,
}

impl Metric {
    pub const ALL: [Self; 4] =
        [Self::Waiting, Self::Turnaround, Self::Response, Self::WeightedTurnaround];

    pub fn name(self) -> Text {
        match self {
            Self::Waiting => Text::JobsWaiting,
            Self::Turnaround => Text::JobsTurnaround,
            Self::Response => Text::JobsResponse,
            Self::WeightedTurnaround => Text::JobsWeighted,
        }
    }

    pub fn formula(self, set: &JobSet) -> Text {
        match self {
            Self::Waiting if set.has_io() => Text::JobsWaitingIoFormula,
            Self::Waiting => Text::JobsWaitingFormula,
            Self::Turnaround => Text::JobsTurnaroundFormula,
            Self::Response => Text::JobsResponseFormula,
            Self::WeightedTurnaround => Text::JobsWeightedFormula,
        }
    }

    /// Returns the value among `times`, or `None` if the metric is a ratio.
    fn duration(self, times: &JobTimes) -> Option<Duration> {
        match self {
            Self::Waiting => Some(times.waiting),
            Self::Turnaround => Some(times.turnaround),
            Self::Response => Some(times.response),
            Self::WeightedTurnaround => None,
        }
    }

    pub fn format_value(self, job: &Job, times: &JobTimes) -> String {
        match self.duration(times) {
            Some(time) => format_micros(time.0),
            None => format_trimmed(times.weighted_turnaround(job), DECIMALS),
        }
    }

    pub fn format_mean(self, set: &JobSet, schedule: &Schedule) -> String {
        let mean = match self {
            Self::WeightedTurnaround => schedule.mean_weighted_turnaround(&set.jobs),
            _ => schedule.mean(|times| self.duration(times).unwrap_or_default()),
        };
        format_significant(mean)
    }
}

/// Formats `value` with one more decimal for each zero after its decimal point.
fn format_significant(value: f64) -> String {
    /// Enough for a millionth, the shortest time, divided among the most jobs.
    const ZEROS_MAX: u32 = 8;
    let zeros = (1..=ZEROS_MAX).take_while(|zeros| value * f64::from(10_u32.pow(*zeros)) < 1.0);
    format_trimmed(value, DECIMALS + zeros.count() as u32)
}

#[cfg(test)]
mod tests {
    use super::format_significant;

    #[test]
    fn a_small_mean_keeps_three_digits() {
        let shown = [0.0, 20.0 / 3.0, 0.000_016, 0.001 / 3.0, 5e-9].map(format_significant);
        assert_eq!(shown, ["0", "6.667", "0.000016", "0.000333", "0.000000005"]);
    }
}
