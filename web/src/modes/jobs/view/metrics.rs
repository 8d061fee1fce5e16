//! The columns of results, which the chart, the comparison and the copied table share.

use switchyard_api::clock::Duration;
use switchyard_api::jobs::table::format_micros;
use switchyard_api::jobs::{Job, JobSet, JobTimes, Schedule};
use switchyard_view::numbers::{format_mean, format_trimmed};
use switchyard_view::text::Text;

/// The number of decimals of a result.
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
        format_mean(mean)
    }
}
