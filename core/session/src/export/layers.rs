//! The metrics of each class of requests, as tables of the text summary and as named values.

use super::summary::{format_seconds, format_share};
use serde_json::Value;
use std::fmt::{Result, Write as _};
use switchyard_base::failure::Failure;
use switchyard_world::view::{BacklogMetrics, FailureCount, LayerView};

/// A heading, and a function that returns a class's cell if there is something to say.
type Column = (&'static str, fn(&LayerView) -> Option<String>);

const ANSWER_COLUMNS: &[Column] = &[
    ("mean", |layer| Some(format_seconds(layer.latency?.mean))),
    ("p50", |layer| Some(format_seconds(layer.latency?.p50))),
    ("p99", |layer| Some(format_seconds(layer.latency?.p99))),
    ("max", |layer| Some(format_seconds(layer.latency?.max))),
    ("errors", |layer| layer.error_rate.filter(|rate| *rate > 0.0).map(format_share)),
    ("degraded", |layer| layer.degraded_share.filter(|share| *share > 0.0).map(format_share)),
    ("hit ratio", |layer| layer.cache?.hit_ratio.map(format_share)),
];

const USAGE_COLUMNS: &[Column] = &[
    ("CPU", |layer| Some(format_share(layer.cpu?.utilisation))),
    ("threads", |layer| Some(format_share(layer.threads?.utilisation))),
    ("connections", |layer| Some(format_share(layer.connections?.utilisation))),
    ("connection wait", |layer| Some(format_seconds(layer.connection_wait?.mean))),
];

const BACKLOG_COLUMNS: &[Column] = &[
    ("mean", |layer| Some(format!("{:.2}", backlog(layer)?.mean))),
    ("peak", |layer| Some(backlog(layer)?.peak.to_string())),
    ("now", |layer| Some(backlog(layer)?.length.to_string())),
    ("mean age", |layer| backlog(layer)?.mean_age.map(format_seconds)),
    ("peak age", |layer| Some(format_seconds(backlog(layer)?.peak_age))),
    ("age now", |layer| Some(layer.backlog.age).filter(|age| *age > 0.0).map(format_seconds)),
];

/// Writes the tables of the classes. They are left out for a single class without threads or a
/// cache, because the rest of the summary describes it.
pub(super) fn write_layers(out: &mut String, layers: &[LayerView]) -> Result {
    if matches!(layers, [LayerView { threads: None, cache: None, .. }]) {
        return Ok(());
    }
    write_table(out, "latency with calls", ANSWER_COLUMNS, layers)?;
    if layers.len() > 1 && layers.iter().any(|layer| layer.failed > 0) {
        for layer in layers.iter().filter(|layer| layer.failed > 0) {
            writeln!(out, "failed at {}: {}", layer.name, describe_failures(&layer.failures))?;
        }
        writeln!(out)?;
    }
    write_table(out, "tier utilisation", USAGE_COLUMNS, layers)?;
    write_table(out, "backlog", BACKLOG_COLUMNS, layers)
}

/// Returns a list such as `timeout 3, shed 1`.
pub(super) fn describe_failures(failures: &[FailureCount]) -> String {
    let describe = |count: &FailureCount| format!("{} {}", reason_key(count), count.requests);
    failures.iter().map(describe).collect::<Vec<_>>().join(", ")
}

/// Returns every number in `layers` under its name in a scenario's expectations.
pub(super) fn named_values(layers: &[LayerView]) -> Vec<(String, f64)> {
    let mut values = Vec::new();
    for layer in layers {
        let prefix = format!("layers.{}", layer.name);
        push_numbers(&prefix, &serde_json::to_value(layer).unwrap_or_default(), &mut values);
        for count in &layer.failures {
            values
                .push((format!("{prefix}.failures.{}", reason_key(count)), count.requests as f64));
        }
    }
    values
}

fn push_numbers(path: &str, value: &Value, numbers: &mut Vec<(String, f64)>) {
    if let Some(number) = value.as_f64() {
        numbers.push((path.to_owned(), number));
    }
    // The class is an identifier, not a measurement.
    for (key, field) in value.as_object().into_iter().flatten().filter(|(key, _)| *key != "class") {
        push_numbers(&format!("{path}.{key}"), field, numbers);
    }
}

/// Writes a table without its empty rows and columns.
fn write_table(out: &mut String, title: &str, columns: &[Column], layers: &[LayerView]) -> Result {
    let is_used = |(_, cell): &&Column| layers.iter().any(|layer| cell(layer).is_some());
    let columns: Vec<_> = columns.iter().filter(is_used).collect();
    if columns.is_empty() {
        return Ok(());
    }
    let width = |heading: &str| heading.len().max(8) + 2;
    write!(out, "{title:<20}")?;
    for (heading, _) in &columns {
        write!(out, "{heading:>0$}", width(heading))?;
    }
    for layer in layers.iter().filter(|layer| columns.iter().any(|(_, cell)| cell(layer).is_some()))
    {
        write!(out, "\n{:<20.19}", layer.name)?;
        for (heading, cell) in &columns {
            write!(out, "{:>1$}", cell(layer).as_deref().unwrap_or("-"), width(heading))?;
        }
    }
    writeln!(out, "\n")
}

/// Returns the backlog of a class that has had one.
fn backlog(layer: &LayerView) -> Option<BacklogMetrics> {
    Some(layer.backlog).filter(|backlog| backlog.peak_age > 0.0)
}

fn reason_key(count: &FailureCount) -> &'static str {
    Failure::ALL[count.reason as usize].1
}
