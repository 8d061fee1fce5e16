//! The metrics of harm that the clients' own figures hide: degraded answers, and messages that are
//! slow or fail after their producer has answered.

use super::compared_metric::ComparedMetric;
use switchyard_scenario::model::Model;

/// The largest number of classes of each kind that get rows.
const CLASSES_MAX: usize = 3;

/// Returns the metrics that the text of a race adds for `model`.
pub(super) fn metrics(model: &Model) -> Vec<ComparedMetric> {
    let calls: Vec<_> = model.sources().flat_map(|source| source.calls()).collect();
    let mut consumers = Vec::new();
    let mut entries = Vec::new();
    for source in model.sources() {
        let class = &source.written().class;
        let mut callers = calls.iter().filter(|call| call.class == *class);
        let list = if callers.clone().next().is_none() {
            &mut entries
        } else if callers.any(|call| call.is_async) {
            &mut consumers
        } else {
            continue;
        };
        if list.len() < CLASSES_MAX && !list.contains(&class) {
            list.push(class);
        }
    }

    let mut names = Vec::new();
    if calls.iter().any(|call| call.optional || call.on_miss.is_some()) {
        names.extend(entries.iter().map(|class| format!("layers.{class}.degraded_share")));
    }
    for class in consumers {
        names.extend(["error_rate", "latency.p99"].map(|name| format!("layers.{class}.{name}")));
    }
    names.into_iter().map(ComparedMetric::Expectation).collect()
}
