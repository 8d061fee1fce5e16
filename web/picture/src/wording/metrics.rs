//! The measures by which runs are compared: their labels by the core's keys, and their values.

use crate::numbers::{format_decimal, format_percent, format_seconds, format_trimmed};
use crate::text::Text;
use switchyard::race::Unit;

/// The figures that are shown, by their keys in the core's table, and what they are called.
pub const DEFAULT_METRICS: [(&str, Text); 9] = [
    ("completed", Text::DoneShort),
    (WAITING, Text::Waiting),
    (TURNAROUND_MEAN_KEY, Text::MeanTurnaround),
    ("wait_mean", Text::MeanWaitShort),
    ("turnaround_p50", Text::P50),
    ("turnaround_p99", Text::P99),
    ("fairness", Text::Fairness),
    ("missed", Text::MissedShort),
    ("cost_used", Text::CostUsed),
];
/// What takes their place in runs with clients, a detector or redundancy.
pub const RESILIENCE: [(&str, Text); 14] = [
    ("clients_goodput", Text::GoodputNow),
    ("clients_failed", Text::FailedShort),
    ("clients_outage", Text::Outage),
    ("clients_amplification", Text::Amplification),
    ("clients_wasted", Text::Wasted),
    ("clients_p99", Text::ClientP99),
    ("detector_time", Text::TimeToDetect),
    ("detector_false_alarms", Text::FalseAlarms),
    ("detector_messages", Text::DetectorMessages),
    ("availability_nines", Text::Nines),
    ("availability_downtime", Text::Downtime),
    ("availability_mttr", Text::Mttr),
    ("availability_rpo", Text::Rpo),
    ("availability_price", Text::PriceHour),
];
/// ... in runs with autoscalers or data,
pub const ELASTIC: [(&str, Text); 6] = [
    ("completed", Text::DoneShort),
    ("cost", Text::ScalingBill),
    ("turnaround_p99", Text::P99),
    ("elastic_reversals", Text::ScalingReversals),
    ("elastic_moved", Text::ScalingMoved),
    ("elastic_imbalance", Text::ScalingImbalance),
];
/// ... in runs with `disks`,
pub const DISKS: [(&str, Text); 6] = [
    ("completed", Text::DoneShort),
    ("turnaround_p99", Text::P99),
    ("disks_broken", Text::DisksBroken),
    ("disks_down", Text::DisksDown),
    ("disks_truncated", Text::DisksTruncated),
    ("disks_wrong_results", Text::DisksWrongResults),
];
/// ... and in runs with batch jobs.
pub const BATCH: [(&str, Text); 7] = [
    ("batch_done", Text::BatchDone),
    ("batch_turnaround", Text::BatchTurnaround),
    ("utilisation", Text::BusyShort),
    ("batch_wasted", Text::BatchWasted),
    ("batch_starved", Text::BatchStarved),
    ("batch_preempted", Text::BatchPreempted),
    ("batch_locality", Text::BatchLocal),
];
/// What the verdict is about.
pub const TURNAROUND_MEAN_KEY: &str = "turnaround_mean";
/// How many wait now: a figure of a moment, which the core's table of whole runs does not have.
const WAITING: &str = "waiting";

/// What a race calls the figure with this key, if it shows it.
pub fn metric_label(key: &str) -> Option<Text> {
    [&DEFAULT_METRICS[..], &RESILIENCE, &ELASTIC, &BATCH, &DISKS]
        .into_iter()
        .flatten()
        .find(|(own, _)| *own == key)
        .map(|line| line.1)
}

/// A value with its unit.
pub fn format_value(unit: Unit, value: f64) -> String {
    match unit {
        Unit::Count => format_trimmed(value, 1),
        Unit::Seconds => format_seconds(value),
        Unit::Ratio => format_decimal(value, 2),
        Unit::Share => format!("{} %", format_percent(value)),
        Unit::Money => format_trimmed(value, 3),
    }
}
