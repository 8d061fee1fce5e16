//! The line charts of a run's metrics, whose values come in buckets of equal length.

use super::Scale;
use super::line::{LineChart, Series};
use crate::numbers::{format_percent, format_seconds, format_trimmed};
use crate::text::{Lang, Text};
use crate::ticks;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::view::{self, Metrics, Trend};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder};

/// The target number of buckets for a level, such as a queue length.
const LEVEL_BUCKETS_TARGET: f64 = 96.0;
/// The target number of buckets for a rate, which is noisy in short buckets.
const RATE_BUCKETS_TARGET: f64 = 32.0;

/// A metric with one value per bucket. Missing values are NaN.
pub struct MetricLine {
    /// The index of the line style; 0 is solid.
    pub style: usize,
    pub name: Option<Text>,
    pub values: Vec<f64>,
}

pub struct MetricChart {
    pub title: Text,
    pub lines: Vec<MetricLine>,
    /// The length of a bucket.
    pub bucket_width: Duration,
    /// The end of the time axis.
    pub axis_end: Time,
    /// The top of the value axis, if it is fixed.
    pub y_max: Option<f64>,
    pub format: fn(f64) -> String,
    /// The target number of buckets. Adjacent buckets are averaged once the axis spans at least
    /// twice as many.
    pub target_buckets: f64,
}

impl MetricLine {
    pub fn new(style: usize, name: Option<Text>, values: &[f32]) -> Self {
        Self { style, name, values: values.iter().copied().map(f64::from).collect() }
    }

    fn per_second(mut self, bucket: Duration) -> Self {
        for count in &mut self.values {
            *count /= bucket.as_secs_f64().max(1e-9);
        }
        self
    }
}

impl MetricChart {
    pub fn new(
        title: Text,
        lines: Vec<MetricLine>,
        bucket_width: Duration,
        axis_end: Time,
    ) -> Self {
        Self {
            title,
            lines,
            bucket_width,
            axis_end,
            y_max: None,
            format: |value| format_trimmed(value, 3),
            target_buckets: LEVEL_BUCKETS_TARGET,
        }
    }

    pub fn draw(&self, svg: &mut SvgBuilder, lang: Lang, area: Area) -> Scale {
        let series = self.series(lang);
        // An empty chart has an axis of whole numbers.
        let top = self.y_max.unwrap_or_else(|| {
            Some(max_value(&series)).filter(|max| *max > 0.0).map_or(2.0, ticks::axis_max)
        });
        LineChart::new(
            lang.translate(self.title),
            &series,
            (Time::ZERO, self.axis_end),
            top,
            self.format,
        )
        .draw(svg, area)
    }

    /// Returns a text description with the chart's value at `now` and its maximum.
    pub fn describe(&self, lang: Lang, now: Time) -> String {
        let series = self.series(lang);
        let latest = |series: &Series| {
            series.points.iter().rfind(|(at, value)| *at <= now && !value.is_nan()).copied()
        };
        let last = series.iter().filter_map(latest).map(|(_, value)| value).fold(0.0, f64::max);
        lang.translate_with(
            Text::ChartLabel,
            &[lang.translate(self.title), &(self.format)(last), &(self.format)(max_value(&series))],
        )
    }

    fn series(&self, lang: Lang) -> Vec<Series<'static>> {
        let group_size = ((self.axis_end.0 as f64
            / self.bucket_width.0.max(1) as f64
            / self.target_buckets) as usize)
            .max(1);
        let solid = Style::line(Colour::Accent, 2.0);
        let styles = [
            solid,
            solid.with_outline(Colour::Orange, 1.8).dash("5 2"),
            solid.with_outline(Colour::Plum, 1.8).dash("2 2"),
        ];
        let series = |line: &MetricLine| {
            let points = bucket_points(
                downsample(&line.values, group_size),
                Duration(self.bucket_width.0 * group_size as u64),
            );
            Series::stepped(
                line.name.map_or("", |name| lang.translate(name)),
                points,
                styles[line.style],
            )
        };
        self.lines.iter().map(series).collect()
    }
}

/// Returns the points of a step line that holds each value for `length`.
pub fn bucket_points(values: impl IntoIterator<Item = f64>, length: Duration) -> Vec<(Time, f64)> {
    (0..).map(|index| Time(index * length.0)).zip(values.into_iter().chain([f64::NAN])).collect()
}

fn max_value(series: &[Series]) -> f64 {
    series.iter().flat_map(|series| &series.points).map(|(_, value)| *value).fold(0.0, f64::max)
}

/// Returns the mean of each group of `count` adjacent values. An incomplete last group is dropped,
/// unless it is the only group.
pub(crate) fn downsample(values: &[f64], count: usize) -> Vec<f64> {
    let mean = |group: &[f64]| {
        let present = || group.iter().filter(|value| !value.is_nan());
        present().sum::<f64>() / present().count() as f64
    };
    values.chunks_exact(count.min(values.len()).max(1)).map(mean).collect()
}

/// Returns the charts of queue length, turnaround time, utilisation and throughput.
pub fn metrics_charts(series: &view::Series, axis_end: Time) -> [MetricChart; 4] {
    let chart = |title, lines| MetricChart::new(title, lines, series.width, axis_end);
    let percentile_line = |style, name, values: &[f32]| {
        let values = values
            .iter()
            .map(|value| if *value > 0.0 { f64::from(*value) } else { f64::NAN })
            .collect();
        MetricLine { style, name: Some(name), values }
    };
    let latency = &series.latency;
    let percentiles = vec![
        percentile_line(0, Text::Median, &latency.p50),
        percentile_line(1, Text::P95, &latency.p95),
        percentile_line(2, Text::P99, &latency.p99),
    ];

    let tasks = vec![
        MetricLine::new(1, Some(Text::Waiting), &series.waiting),
        MetricLine::new(0, Some(Text::Running), &series.running),
    ];
    let busy = vec![MetricLine::new(0, None, &series.busy)];
    let done = MetricLine {
        style: 0,
        name: None,
        values: series.completed.iter().copied().map(f64::from).collect(),
    };
    let done = vec![done.per_second(series.width)];

    [
        chart(Text::TasksOverTime, tasks),
        MetricChart {
            bucket_width: latency.width,
            format: format_seconds,
            ..chart(Text::LatencyOverTime, percentiles)
        },
        MetricChart {
            y_max: Some(1.0),
            format: |share| format!("{} %", format_percent(share)),
            ..chart(Text::UtilisationOverTime, busy)
        },
        MetricChart {
            format: |value| format_trimmed(value, 2),
            target_buckets: RATE_BUCKETS_TARGET,
            ..chart(Text::DoneOverTime, done)
        },
    ]
}

/// Returns the charts for the run's clients and its failure detector.
pub(crate) fn resilience_charts(metrics: &Metrics, axis_end: Time) -> Vec<MetricChart> {
    // A trend is a set of time series, in buckets of length `width`.
    let suspicion = |trend: &Trend| {
        let lines = trend.lines.iter().map(|line| MetricLine::new(0, None, line)).collect();
        MetricChart {
            y_max: Some(1.0),
            target_buckets: 128.0,
            ..MetricChart::new(Text::Suspicion, lines, trend.width, axis_end)
        }
    };
    let requests = metrics.clients().map(|clients| requests_chart(&clients.trend, axis_end));
    requests
        .into_iter()
        .chain(metrics.detector().map(|detector| suspicion(&detector.trend)))
        .collect()
}

pub fn requests_chart(trend: &Trend, axis_end: Time) -> MetricChart {
    let line = |style, name, index: usize| {
        MetricLine::new(style, Some(name), &trend.lines[index]).per_second(trend.width)
    };
    // The trend's lines count requests (0), attempts (1), served attempts (2) and timely answers
    // (3).
    let lines = vec![
        line(1, Text::Attempts, 1),
        line(2, Text::Served, 2),
        line(0, Text::AnsweredInTime, 3),
    ];
    MetricChart {
        target_buckets: 20.0,
        ..MetricChart::new(Text::PerSecond, lines, trend.width, axis_end)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn downsample_averages_adjacent_values() {
        assert_eq!(downsample(&[1.0, 3.0, 5.0, 7.0, 9.0], 2), [2.0, 6.0]);
        assert_eq!(downsample(&[1.0, 3.0], 4), [2.0]);
        assert_eq!(
            format!("{:?}", downsample(&[f64::NAN, 4.0, f64::NAN, f64::NAN], 2)),
            "[4.0, NaN]"
        );
    }
}
