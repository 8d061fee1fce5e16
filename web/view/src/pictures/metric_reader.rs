//! Reads and formats the metrics of a finished run. Each topic-specific picture selects some of
//! them as the run's outcome.

use super::gantt_helpers::seconds_label;
use crate::frame::Frame;
use crate::text::Text;
use crate::wording::metrics::{format_value, metric_label};
use switchyard_api::clock::Duration;
use switchyard_api::race::{RACE_METRICS, Unit};

/// One measurement of a finished run.
#[derive(Clone, Debug, PartialEq)]
pub struct Metric {
    pub label: Text,
    pub amount: f64,
    /// The formatted amount. Amounts that are formatted alike count as equal.
    pub value: String,
}

impl Metric {
    pub fn new(label: Text, unit: Unit, amount: f64) -> Self {
        Self { label, amount, value: format_value(unit, amount) }
    }

    pub fn count(label: Text, count: u64) -> Self {
        Self::new(label, Unit::Count, count as f64)
    }

    pub fn seconds(label: Text, seconds: f64) -> Self {
        Self::new(label, Unit::Seconds, seconds)
    }

    /// Marks the amount as a lower bound if it `is_open`: still growing at the end of the run.
    pub fn at_least_if(self, is_open: bool) -> Self {
        if is_open { Self { value: format!("≥ {}", self.value), ..self } } else { self }
    }
}

/// The metrics of a finished run. A method returns `None` if the run does not have its metric.
pub struct MetricReader<'a> {
    /// The run's final frame: the snapshot of its state at the end.
    pub frame: &'a Frame,
}

impl MetricReader<'_> {
    /// Returns the metric with this `key` in [`RACE_METRICS`], under its label in a race (a
    /// side-by-side comparison of policies).
    pub fn by_key(&self, key: &str) -> Option<Metric> {
        self.labelled(metric_label(key)?, key)
    }

    /// Returns the metric with this `key` in [`RACE_METRICS`], under `label`.
    pub fn labelled(&self, label: Text, key: &str) -> Option<Metric> {
        let view = &self.frame.view;
        let definition = RACE_METRICS.iter().find(|definition| definition.key == key)?;
        Some(Metric::new(label, definition.unit, definition.value(&view.metrics, &view.tally)?))
    }

    /// Formats a time that was measured over the finished tasks, if there are any.
    pub fn task_time(&self, label: Text, seconds: f64) -> Option<Metric> {
        (self.frame.view.metrics.all.tasks > 0).then(|| Metric::seconds(label, seconds))
    }

    pub fn longest_wait(&self) -> Option<Metric> {
        self.task_time(Text::MetricLongestWait, self.frame.view.metrics.all.wait.max)
    }

    pub fn mean_latency(&self) -> Option<Metric> {
        self.labelled(Text::MetricLatency, "turnaround_mean")
    }

    pub fn p99_latency(&self) -> Option<Metric> {
        self.labelled(Text::ClientP99, "turnaround_p99")
    }

    pub fn makespan(&self) -> Option<Metric> {
        let metric = self.labelled(Text::Makespan, "makespan")?;
        // Gantt charts count in seconds, also beyond a minute.
        Some(Metric { value: seconds_label(metric.amount), ..metric })
    }

    pub fn failed_requests(&self) -> Option<Metric> {
        self.labelled(Text::MetricFailed, "clients_failed")
    }

    /// Returns whether the clients' outage was still going on when the run ended.
    pub fn is_outage_open(&self) -> bool {
        self.frame.view.metrics.clients().is_some_and(|clients| !clients.has_recovered())
    }
}

/// Returns the outcome of a run that is about the control plane. Safety violations come first.
pub fn control_plane_outcome(metrics: &MetricReader) -> Vec<Option<Metric>> {
    let view = &metrics.frame.view;
    let safety_violations = view.control_tally.violations;
    vec![
        Some(Metric::count(Text::DisksSafetyViolations, safety_violations)),
        metrics.by_key("disks_down"),
        (view.tally.arrived > 0).then(|| Metric::count(Text::MetricDone, view.tally.completed)),
        Some(Metric::seconds(
            Text::MetricLeaderless,
            Duration(view.control_tally.leaderless_us).as_secs_f64(),
        )),
    ]
}
