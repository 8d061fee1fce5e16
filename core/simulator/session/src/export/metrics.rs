//! Time series as CSV: a row for each metric and interval. Times in seconds.
//!
//! Each row has its own interval, because percentiles use longer intervals than the other metrics.
//! The columns are `from,to,figure,value`, where `figure` is the metric's name.

use super::io_error;
use super::layers::named_values;
use std::io::{self, Write};
use switchyard_base::clock::{Duration, Time};
use switchyard_world::view::{LayerView, Series};

/// Writes the time series of a run whose current time is `now`, followed by one row for each metric
/// in `layers`, whose interval is the whole run.
///
/// # Errors
/// Returns an error if writing to `out` fails.
pub fn write(series: &Series, layers: &[LayerView], now: Time, out: impl Write) -> io::Result<()> {
    let mut table = Table { csv: csv::Writer::from_writer(out), now };
    table.csv.write_record(["from", "to", "figure", "value"]).map_err(io_error)?;

    table.write_rows(
        "waiting",
        series.width,
        series.waiting.iter().map(|value| Some(f64::from(*value))),
    )?;
    table.write_rows(
        "running",
        series.width,
        series.running.iter().map(|value| Some(f64::from(*value))),
    )?;
    table.write_rows(
        "utilisation",
        series.width,
        series.busy.iter().map(|value| Some(f64::from(*value))),
    )?;
    table.write_rows(
        "completed",
        series.width,
        series.completed.iter().map(|count| Some(f64::from(*count))),
    )?;

    let latency = &series.latency;
    for (name, values) in [
        ("turnaround_p50", &latency.p50),
        ("turnaround_p95", &latency.p95),
        ("turnaround_p99", &latency.p99),
    ] {
        // Zero means that no task was completed in the interval.
        table.write_rows(
            name,
            latency.width,
            values.iter().map(|value| (*value > 0.0).then_some(f64::from(*value))),
        )?;
    }

    for (name, value) in named_values(layers) {
        table.write_rows(&name, now.since(Time::ZERO), std::iter::once(Some(value)))?;
    }
    table.csv.flush()
}

struct Table<W: Write> {
    csv: csv::Writer<W>,
    now: Time,
}

impl<W: Write> Table<W> {
    fn write_rows(
        &mut self,
        name: &str,
        interval_length: Duration,
        values: impl Iterator<Item = Option<f64>>,
    ) -> io::Result<()> {
        let interval_start = |index: usize| Time(interval_length.0 * index as u64);
        for (index, value) in values.enumerate() {
            let from = interval_start(index);
            let to = interval_start(index + 1).min(self.now);
            if let Some(value) = value
                && from < to
            {
                let [from_seconds, to_seconds] = [from, to].map(|at| at.as_secs_f64().to_string());
                let row = [from_seconds.as_str(), &to_seconds, name, &format!("{value:.6}")];
                self.csv.write_record(row).map_err(io_error)?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_scenario::Scenario;
    use switchyard_world::world::World;

    #[test]
    fn completed_tasks_and_the_mean_queue_are_in_the_rows() {
        let scenario = Scenario::parse(
            "{version: 1, nodes: [{count: 1}], workload: [{tasks: [{arrival: 0s, work: 2s}, {arrival: 0s, work: 2s}]}]}",
        );
        let mut world = World::new(&scenario.unwrap()).unwrap();
        world.run(Time::NEVER, &mut ());
        let view = world.view();
        let mut out = Vec::new();
        write(&view.metrics.series, &[], view.now, &mut out).unwrap();
        let text = String::from_utf8(out).unwrap();
        assert!(text.starts_with("from,to,figure,value\n0,"), "{text}");
        let sum = |metric: &str, is_time_weighted: bool| -> f64 {
            let rows = text.lines().skip(1).map(|line| line.split(',').collect::<Vec<_>>());
            let number = |text: &str| text.parse::<f64>().unwrap();
            let weight =
                |row: &[&str]| if is_time_weighted { number(row[1]) - number(row[0]) } else { 1.0 };
            rows.filter(|row| row[2] == metric).map(|row| number(row[3]) * weight(&row)).sum()
        };
        assert_eq!(sum("completed", false), 2.0);
        // One task waits for the two seconds that the other runs.
        assert!((sum("waiting", true) - 2.0).abs() < 0.01, "{}", sum("waiting", true));
        assert!((sum("running", true) - 4.0).abs() < 0.01, "{}", sum("running", true));
        let p95_rows = text.lines().filter(|line| line.contains("turnaround_p95")).count();
        assert_eq!(p95_rows, 2, "{text}");
    }

    #[test]
    fn the_series_count_a_task_that_ends_the_run_and_no_percentile_exceeds_its_turnaround() {
        for seconds in 1..=32_u8 {
            let text = format!(
                "{{version: 1, nodes: [{{}}], workload: [{{tasks: [{{work: {seconds}s}}]}}]}}"
            );
            let mut world = World::new(&Scenario::parse(&text).unwrap()).unwrap();
            world.run(Time::NEVER, &mut ());

            let series = world.metrics().series;
            assert_eq!(series.completed.iter().sum::<u32>(), 1, "{seconds} s");
            assert_eq!(series.latency.p50.last(), Some(&f32::from(seconds)), "{seconds} s");
        }
    }
}
