//! The alarms of a scenario as a file of Prometheus alerting rules.
//!
//! The rules read the gauges `switchyard_tasks_waiting` and `switchyard_workers_down`, and the
//! counters `switchyard_requests_started_total`,
//! `switchyard_requests_total{outcome="answered"|"failed"}`, `switchyard_attempts_total` and
//! `switchyard_request_duration_seconds_sum`. The actions in an alarm's `then` field have no
//! counterpart in Prometheus.

use serde_json::Value;
use switchyard_base::clock::Duration;
use switchyard_scenario::{AlarmMetric, AlarmRule};

/// The period that Prometheus searches backwards for the latest sample of a series.
const LOOKBACK: Duration = Duration::from_secs(300);
/// The number of times that a rule is evaluated during its alarm's window, `AlarmRule::over`.
const EVALUATIONS_PER_WINDOW: u64 = 60;
/// The ratio of a burn-rate alert's long window to its short window.
const BURN_WINDOW_RATIO: u64 = 12;

const HEADER: &str = "\
# A rate needs 2 samples. Where its window has fewer, the latest 2 of 5 minutes stand in, so scrape at least every 2 minutes.
# An alert keeps to the time of its simulated alarm only as closely as the scrape interval allows.
";

/// Returns the rules file. Each alarm gets its own group, because each has its own evaluation
/// interval.
pub fn text(alarms: &[AlarmRule]) -> String {
    let group = |(number, alarm): (usize, &AlarmRule)| {
        let [name, expr] = [alarm.name.clone(), expression(alarm)].map(Value::String);
        let interval = format_duration(Duration(alarm.over.0 / EVALUATIONS_PER_WINDOW));
        let for_duration = format_duration(alarm.lasting);
        format!(
            "  - name: switchyard-{number}\n    interval: {interval}\n    rules:\n      - alert: {name}\n        expr: {expr}\n        for: {for_duration}\n"
        )
    };
    let groups: String = (1..).zip(alarms).map(group).collect();
    if groups.is_empty() { "groups: []\n".to_owned() } else { format!("{HEADER}groups:\n{groups}") }
}

fn expression(alarm: &AlarmRule) -> String {
    let error_ratio = |window| {
        format!(
            "{} / {}",
            rate_over("requests_total{outcome='failed'}", window),
            rate_over("requests_total", window)
        )
    };
    let rate = |series| rate_over(series, alarm.over);
    let answered = rate("requests_total{outcome='answered'}");
    let (comparison, conjunction) = match alarm.above {
        Some(above) => (format!("> {above}"), "and"),
        None => (format!("< {}", alarm.below.unwrap_or(0.0)), "or"),
    };

    let value = match alarm.metric {
        AlarmMetric::Waiting => "switchyard_tasks_waiting".to_owned(),
        AlarmMetric::WorkersDown => "switchyard_workers_down".to_owned(),
        AlarmMetric::Goodput => {
            // A window that reaches back before the first sample would read too low.
            let window = format_duration(alarm.over);
            return format!(
                "{answered} {comparison} and on() switchyard_requests_started_total offset {window}"
            );
        }
        AlarmMetric::ErrorRatio => error_ratio(alarm.over),
        AlarmMetric::Amplification => {
            // Retries alone give no value, where a plain division would give infinity.
            format!("{} / ({} > 0)", rate("attempts_total"), rate("requests_started_total"))
        }
        AlarmMetric::Latency => format!("{} / {answered}", rate("request_duration_seconds_sum")),
        AlarmMetric::BurnRate => {
            let burn = |window| {
                format!("{} / (1 - {})", error_ratio(window), alarm.objective.unwrap_or(0.0))
            };
            format!(
                "{} {comparison} {conjunction} {}",
                burn(alarm.over),
                burn(Duration(alarm.over.0 / BURN_WINDOW_RATIO))
            )
        }
    };
    format!("{value} {comparison}")
}

/// Returns the PromQL expression for the rate of `series` over `window`. Short windows fall back to
/// `irate`, because `rate` has no value with fewer than 2 samples, as in a burn rate's 5 s window
/// at any common scrape interval.
fn rate_over(series: &str, window: Duration) -> String {
    let rate = format!("rate(switchyard_{series}[{}])", format_duration(window));
    if window < LOOKBACK {
        format!("sum({rate} or irate(switchyard_{series}[{}]))", format_duration(LOOKBACK))
    } else {
        format!("sum({rate})")
    }
}

/// Formats a duration for Prometheus, which accepts only whole numbers of a unit no smaller than a
/// millisecond.
fn format_duration(length: Duration) -> String {
    let millis = length.0.div_ceil(1_000);
    let fits = |&(unit_millis, _): &(u64, &str)| {
        millis >= unit_millis && millis.is_multiple_of(unit_millis)
    };
    let (size, name) =
        [(3_600_000, "h"), (60_000, "m"), (1_000, "s")].into_iter().find(fits).unwrap_or((1, "ms"));
    format!("{}{name}", millis / size)
}
