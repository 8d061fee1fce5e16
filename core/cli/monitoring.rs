//! Monitoring: a run exported to Prometheus, Grafana and OpenTelemetry.

pub mod dashboard;
// The Prometheus metric families.
mod families;
mod histogram;
mod history;
mod live;
pub mod otlp;

use super::{output, wall_clock};
use anyhow::Result;
use clap::Args;
use families::Reading;
use histogram::Latencies;
use history::MetricsHistory;
use live::MetricsServer;
use std::io::{self, Write};
use std::net::SocketAddr;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::scenario::model::Model;
use switchyard_api::trace::{DecisionCandidate, Event, Sink};
use switchyard_api::world::World;

/// The maximum `--start` in Unix seconds, the year 2200. Timestamps in nanoseconds must fit in 63
/// bits.
const START_MAX: u64 = 7_258_118_400;
/// The age of the newest backfilled sample. Prometheus drops those samples of its head block (up to
/// 3 hours) that are older than the end of its newest block on disk. The fourth hour allows for a
/// server that was stopped meanwhile.
const BACKFILL_AGE_SECONDS: u64 = 4 * 3_600;
/// The scrape interval that the dashboard assumes. Many runs are shorter than Prometheus's default
/// of a minute.
const SCRAPE_INTERVAL: &str = "1s";

#[derive(Args)]
#[group(id = "watching")]
#[command(next_help_heading = "Monitoring")]
pub struct Options {
    /// Serve the run's metrics to Prometheus at this address, such as 127.0.0.1:9464, and run in
    /// real time
    #[arg(long, value_name = "ADDRESS")]
    pub metrics: Option<SocketAddr>,
    /// With --metrics: simulated seconds per real second
    #[arg(long, default_value_t = 1.0, requires = "metrics", value_parser = parse_speed)]
    speed: f64,
    /// With --metrics: how long to serve the final values after the run, in real time, such as 30s
    #[arg(long, value_name = "TIME", default_value = "0s", requires = "metrics")]
    linger: Duration,
    /// For openmetrics: simulated time between samples. The interval doubles whenever a run has too
    /// many samples
    #[arg(long, value_name = "TIME", default_value = "1s", value_parser = parse_interval)]
    every: Duration,
    /// For openmetrics and otlp: when the run begins, as Unix time in seconds. By default, traces
    /// end now, and metrics 4 hours ago: newer ones would make Prometheus drop its own recent
    /// samples
    #[arg(long, value_name = "SECONDS", value_parser = clap::value_parser!(u64).range(..=START_MAX))]
    start: Option<u64>,
}

fn parse_speed(text: &str) -> Result<f64, String> {
    let speed = text.parse().ok().filter(|speed| (1e-3..=1e9).contains(speed));
    speed.ok_or_else(|| "expected a number from 0.001 to 1e9, such as 60".to_owned())
}

/// Parses a sampling interval, which must be in whole milliseconds because that is Prometheus's
/// resolution.
fn parse_interval(text: &str) -> Result<Duration, String> {
    let interval = text
        .parse()
        .ok()
        .filter(|interval: &Duration| interval.0 > 0 && interval.0.is_multiple_of(1_000));
    interval.ok_or_else(|| "expected whole milliseconds, such as 100ms or 15s".to_owned())
}

impl Options {
    /// Returns the Unix time in microseconds at which exported traces start, for a run that ends at
    /// `end`.
    pub fn trace_start_micros(&self, end: Time) -> u64 {
        self.start_micros_ending_at(wall_clock::seconds_since_1970(), end)
    }

    /// Returns the Unix time in microseconds at which backfilled metrics start, for a run that ends
    /// at `end`.
    pub fn backfill_start_micros(&self, end: Time) -> u64 {
        self.start_micros_ending_at(
            wall_clock::seconds_since_1970().saturating_sub(BACKFILL_AGE_SECONDS),
            end,
        )
    }

    fn start_micros_ending_at(&self, seconds_since_1970: u64, end: Time) -> u64 {
        1_000_000
            * self.start.unwrap_or(seconds_since_1970.saturating_sub(end.0.div_ceil(1_000_000)))
    }
}

/// A periodic sampler of a run's metrics, for the OpenMetrics export and the live Prometheus
/// endpoint. As a sink, it counts the latencies for its histograms.
pub struct Monitor {
    /// The labels of `switchyard_run_info`.
    info_labels: String,
    history: Option<MetricsHistory>,
    live: Option<MetricsServer>,
    latencies: Latencies,
}

impl Sink for Monitor {
    fn emit(&mut self, event: Event, _candidates: &[DecisionCandidate]) {
        self.latencies.on_event(&event);
    }
}

impl Monitor {
    pub fn new(
        options: &Options,
        model: &Model,
        scenario_source: &str,
        world: &World,
    ) -> Result<Self> {
        let info_labels = families::info_labels(model, scenario_source);
        let latencies = Latencies::default();
        let mut live = None;
        if let Some(address) = options.metrics {
            let text = families::scrape_text(&info_labels, &Reading::new(world, &latencies));
            live = Some(MetricsServer::serve(address, options, text)?);
        }
        Ok(Self { info_labels, history: None, live, latencies })
    }

    /// Returns whether any metrics are sampled, so that the monitor needs the run's events.
    pub fn is_sampling(&self) -> bool {
        self.history.is_some() || self.live.is_some()
    }

    pub fn keep_history(&mut self, options: &Options) {
        self.history = Some(MetricsHistory::new(options.every));
    }

    /// Returns the simulated time of the next sample, or `None` if nothing is sampled. If metrics
    /// are served live, first waits until real time has caught up with it.
    pub fn wait_for_next_sample(&self) -> Option<Time> {
        let due = self
            .history
            .iter()
            .map(MetricsHistory::next_sample_time)
            .chain(self.live.iter().map(MetricsServer::next_sample_time))
            .min()?;
        if let Some(live) = &self.live {
            live.wait_for(due);
        }
        Some(due)
    }

    pub fn sample(&mut self, world: &World) {
        self.sample_if_due(world, world.now());
    }

    /// Takes the final sample.
    pub fn finish(&mut self, world: &World) {
        if self.is_sampling() {
            self.sample_if_due(world, Time::NEVER);
        }
    }

    /// Takes the samples that are due by the time `limit`.
    fn sample_if_due(&mut self, world: &World, limit: Time) {
        let reading = Reading::new(world, &self.latencies);
        if let Some(history) = &mut self.history
            && history.next_sample_time() <= limit
        {
            history.add_sample(&reading);
        }
        if let Some(live) = &mut self.live
            && live.next_sample_time() <= limit
        {
            live.publish(families::scrape_text(&self.info_labels, &reading));
        }
    }

    /// Writes the samples as OpenMetrics, and prints where the dashboard shows them.
    pub fn write_history(&self, start_micros: u64, out: &mut impl Write) -> io::Result<()> {
        let Some(history) = &self.history else { return Ok(()) };
        history.write(&self.info_labels, start_micros, out)?;
        out.flush()?;

        let end_micros = start_micros.saturating_add(history.end().0);
        let path = dashboard::path_for_range(start_micros, end_micros);
        output::eprint_line(format_args!("after the backfill, Grafana shows this run at {path}"));
        Ok(())
    }

    /// Blocks for the `--linger` time, so that the final values can still be scraped.
    pub fn linger(&self) {
        if let Some(live) = &self.live {
            live.linger();
        }
    }
}
