//! `switchyard dashboard`: the metrics of a run as a dashboard that Grafana imports.

use super::SCRAPE_INTERVAL;
use crate::output;
use anyhow::Result;
use serde_json::{Value, json};
use std::process::ExitCode;

/// A panel's title, its Grafana unit, and its queries with their legends. `[]` in a query is a
/// placeholder for the rate window.
type Panel = (&'static str, &'static str, &'static [(&'static str, &'static str)]);

const PANELS: &[Panel] = &[
    (
        "Tasks",
        "short",
        &[("switchyard_tasks_waiting", "waiting"), ("switchyard_tasks_running", "running")],
    ),
    (
        "Tasks per second",
        "ops",
        &[
            ("rate(switchyard_tasks_arrived_total[])", "arrived"),
            ("rate(switchyard_tasks_completed_total[])", "completed"),
            ("rate(switchyard_tasks_rejected_total[])", "rejected"),
            ("rate(switchyard_tasks_requeued_total[])", "requeued"),
        ],
    ),
    (
        "Mean task times",
        "s",
        &[
            (
                "rate(switchyard_task_turnaround_seconds_sum[]) / rate(switchyard_task_turnaround_seconds_count[])",
                "turnaround",
            ),
            (
                "rate(switchyard_task_wait_seconds_sum[]) / rate(switchyard_task_wait_seconds_count[])",
                "wait",
            ),
        ],
    ),
    ("Turnaround so far", "s", &[("switchyard_task_turnaround_seconds", "quantile {{quantile}}")]),
    (
        "Processors in use",
        "percentunit",
        &[(
            "rate(switchyard_worker_cpu_busy_seconds_total[]) / rate(switchyard_worker_cpu_capacity_seconds_total[])",
            "{{worker}}",
        )],
    ),
    ("Queues of workers", "short", &[("switchyard_worker_tasks_waiting", "{{worker}}")]),
    (
        "Workers down",
        "short",
        &[("sum(1 - switchyard_worker_up)", "actual"), ("switchyard_workers_down", "suspected")],
    ),
    ("Leader", "short", &[("switchyard_control_leading", "{{node}}")]),
    ("Leader changes", "short", &[("switchyard_control_leader_changes_total", "since the start")]),
    (
        "Log entries per second",
        "ops",
        &[("rate(switchyard_control_entries_applied_total[])", "applied")],
    ),
    (
        "Requests per second",
        "reqps",
        &[
            ("rate(switchyard_requests_started_total[])", "started"),
            ("rate(switchyard_attempts_total[])", "attempts"),
            ("rate(switchyard_requests_total[])", "{{outcome}}"),
        ],
    ),
    (
        "Request latency so far",
        "s",
        &[("switchyard_request_duration_seconds", "quantile {{quantile}}")],
    ),
];

pub fn print() -> Result<ExitCode> {
    let dashboard = json!({
        "uid": "switchyard",
        "title": "Switchyard",
        "schemaVersion": 39,
        "time": {"from": "now-5m", "to": "now"},
        "refresh": "5s",
        "templating": {"list": [{"name": "datasource", "label": "Prometheus", "type": "datasource", "query": "prometheus"}]},
        "panels": PANELS.iter().enumerate().map(panel).collect::<Value>(),
    });
    output::print_escaped(&format!("{dashboard:#}\n"))?;
    Ok(ExitCode::SUCCESS)
}

fn panel((index, (title, unit, queries)): (usize, &Panel)) -> Value {
    let target = |(name, (query, legend)): (char, &(&str, &str))| {
        json!({
            "refId": name,
            "expr": query.replace("[]", "[$__rate_interval]"),
            "legendFormat": legend,
            // Otherwise Grafana assumes a scrape every 15 s, and averages each rate over a minute.
            "interval": SCRAPE_INTERVAL,
        })
    };
    let (first_query, _) = queries[0];
    // Grafana's grid is 24 units wide, so a row holds three panels.
    json!({
        "id": index + 1,
        "type": "timeseries",
        "title": title,
        "datasource": {"type": "prometheus", "uid": "${datasource}"},
        "gridPos": {"x": index % 3 * 8, "y": index / 3 * 8, "w": 8, "h": 8},
        "fieldConfig": {"defaults": {"unit": unit, "min": 0, "noValue": empty_text(first_query)}, "overrides": []},
        "targets": ('A'..).zip(*queries).map(target).collect::<Value>(),
    })
}

/// Returns the text that a panel shows when its `query` has no data.
fn empty_text(query: &str) -> &'static str {
    if query.contains("switchyard_control_") {
        "No data: needs a replicated control plane"
    } else if query.contains("switchyard_request") {
        "No data: needs clients that wait for answers"
    } else {
        "No data"
    }
}
