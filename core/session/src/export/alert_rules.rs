//! The alarms of a scenario as a file of Prometheus alerting rules.
//!
//! The rules read the gauges `switchyard_tasks_waiting` and `switchyard_workers_down`, and the counters
//! `switchyard_requests_started_total`, `switchyard_requests_total{outcome="answered"|"failed"}`, `switchyard_attempts_total` and
//! `switchyard_request_duration_seconds_sum`. The steps of `then` have no counterpart there.

use serde_json::Value;
use switchyard_base::clock::Duration;
use switchyard_scenario::{AlarmMetric, AlarmRule};

/// How far back Prometheus looks for the latest sample of a series.
const LOOKBACK: Duration = Duration::from_secs(300);

const HEAD: &str = "\
# A rate needs 2 samples. Where its window has fewer, the latest 2 of 5 minutes stand in, so scrape at least every 2 minutes.
# An alert keeps to the time of its simulated alarm only as closely as the scrape interval allows.
";

/// The file, with a group for each alarm: they are evaluated at intervals of their own.
pub fn text(alarms: &[AlarmRule]) -> String {
    let group = |(place, alarm): (usize, &AlarmRule)| {
        let [name, expr] = [alarm.name.clone(), expression(alarm)].map(Value::String);
        let interval = format_duration(Duration(alarm.over.0 / 60));
        let lasting = format_duration(alarm.lasting);
        format!(
            "  - name: switchyard-{place}\n    interval: {interval}\n    rules:\n      - alert: {name}\n        expr: {expr}\n        for: {lasting}\n"
        )
    };
    let groups: String = (1..).zip(alarms).map(group).collect();
    if groups.is_empty() { "groups: []\n".to_owned() } else { format!("{HEAD}groups:\n{groups}") }
}

fn expression(alarm: &AlarmRule) -> String {
    let errors = |window| {
        format!("{} / {}", rate_over("requests_total{outcome='failed'}", window), rate_over("requests_total", window))
    };
    let rate = |series| rate_over(series, alarm.over);
    let answered = rate("requests_total{outcome='answered'}");
    let (test, both) = alarm
        .above
        .map_or_else(|| (format!("< {}", alarm.below.unwrap_or(0.0)), "or"), |above| (format!("> {above}"), "and"));
    let value = match alarm.metric {
        AlarmMetric::Waiting => "switchyard_tasks_waiting".to_owned(),
        AlarmMetric::WorkersDown => "switchyard_workers_down".to_owned(),
        AlarmMetric::Goodput => answered,
        AlarmMetric::ErrorRatio => errors(alarm.over),
        AlarmMetric::Amplification => format!("{} / {}", rate("attempts_total"), rate("requests_started_total")),
        AlarmMetric::Latency => format!("{} / {answered}", rate("request_duration_seconds_sum")),
        AlarmMetric::BurnRate => {
            let burn = |window| format!("{} / (1 - {})", errors(window), alarm.objective.unwrap_or(0.0));
            format!("{} {test} {both} {}", burn(alarm.over), burn(Duration(alarm.over.0 / 12)))
        }
    };
    format!("{value} {test}")
}

/// `rate` has no value in a window with fewer than 2 samples, such as the 5 s of a burn rate under any usual scrape interval.
fn rate_over(series: &str, window: Duration) -> String {
    let rate = format!("rate(switchyard_{series}[{}])", format_duration(window));
    if window < LOOKBACK {
        format!("sum({rate} or irate(switchyard_{series}[{}]))", format_duration(LOOKBACK))
    } else {
        format!("sum({rate})")
    }
}

/// Prometheus takes whole numbers of a unit, a millisecond at least.
fn format_duration(length: Duration) -> String {
    let millis = length.0.div_ceil(1_000);
    let fits = |unit: &(u64, &str)| millis >= unit.0 && millis.is_multiple_of(unit.0);
    let (size, name) = [(3_600_000, "h"), (60_000, "m"), (1_000, "s")].into_iter().find(fits).unwrap_or((1, "ms"));
    format!("{}{name}", millis / size)
}
