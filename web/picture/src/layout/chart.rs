//! Charts over simulated time: their lines, and the staircase that draws a line.

use crate::numbers::{decimal, percent, seconds, short};
use crate::text::Text;
use crate::ticks;
use switchyard::clock::{Duration, Time};
use switchyard::view::{Metrics, Series, Trend};

/// The box that a chart is drawn in, before it is stretched.
pub const BOX: [f64; 2] = [1_000.0, 100.0];

/// The most buckets that a chart draws: of levels, and of rates, which say little in short buckets.
const LEVELS: f64 = 96.0;
const RATES: f64 = 32.0;

/// A line of a chart.
pub struct Line {
    /// Its class in the style sheet.
    pub class: &'static str,
    /// What it is called, where there are several.
    pub name: Option<Text>,
    /// A value for each bucket; `None` where there is none.
    pub values: Vec<Option<f64>>,
}

impl Line {
    /// A line that has a value in every bucket.
    pub fn of(class: &'static str, name: Option<Text>, values: impl IntoIterator<Item = f64>) -> Self {
        Self { class, name, values: values.into_iter().map(Some).collect() }
    }
}

/// A chart over time.
pub struct Chart {
    /// What it shows.
    pub title: Text,
    /// Its lines.
    pub lines: Vec<Line>,
    /// The width of a bucket.
    pub width: Duration,
    /// Where the time axis ends.
    pub reach: Time,
    /// The top of the value axis, where that is fixed.
    pub top: Option<f64>,
    /// How a value is told.
    pub told: fn(f64) -> String,
    /// The most buckets that are drawn; neighbours are joined by their mean.
    pub columns: f64,
}

/// The scales of a chart, with the values of each line joined to its columns.
pub struct Scaled {
    pub lines: Vec<Vec<Option<f64>>>,
    /// The number of columns that fill the width.
    pub steps: f64,
    /// The greatest value, and the top of the value axis.
    pub most: f64,
    pub top: f64,
}

impl Chart {
    pub fn scaled(&self) -> Scaled {
        let steps = self.reach.0 as f64 / self.width.0.max(1) as f64;
        let joined = ((steps / self.columns) as usize).max(1);
        let lines: Vec<_> = self.lines.iter().map(|line| join(&line.values, joined)).collect();
        let most = lines.iter().flatten().flatten().copied().fold(0.0, f64::max);
        Scaled { lines, steps: steps / joined as f64, most, top: self.top.unwrap_or_else(|| ticks::top(most)) }
    }
}

/// A number with as many digits as it needs.
pub fn plain(value: f64) -> String {
    short(value, 3)
}

/// The means of so many neighbours each; a group that is not yet full is left out, unless it is the only one.
pub fn join(values: &[Option<f64>], count: usize) -> Vec<Option<f64>> {
    let mean = |group: &[Option<f64>]| {
        let known: Vec<f64> = group.iter().flatten().copied().collect();
        (!known.is_empty()).then(|| known.iter().sum::<f64>() / known.len() as f64)
    };
    match values.len() < count {
        true => values.chunks(count).map(mean).collect(),
        false => values.chunks_exact(count).map(mean).collect(),
    }
}

/// A staircase through the values in a box of this width and height, each as wide as its bucket; `steps` buckets fill the
/// width. It is broken where there is no value.
pub fn path(values: &[Option<f64>], top: f64, steps: f64, [width, height]: [f64; 2]) -> String {
    let mut path = String::new();
    let mut drawn = false;
    let x = |place: usize| decimal((place as f64 / steps.max(1.0) * width).min(width), 1);
    for (place, value) in values.iter().enumerate() {
        if let Some(value) = value {
            let y = decimal(height - (value / top).min(1.0) * (height - 1.0), 1);
            path.push_str(&format!("{}{} {y}H{}", if drawn { "L" } else { "M" }, x(place), x(place + 1)));
        }
        drawn = value.is_some();
    }
    path
}

/// Straight lines through points, whose coordinates are written out already.
pub fn polyline(points: impl Iterator<Item = [String; 2]>) -> String {
    points.map(|[x, y]| format!("L{x} {y}")).collect::<String>().replacen('L', "M", 1)
}

/// The charts over time.
pub fn metrics_charts(series: &Series, reach: Time) -> [Chart; 4] {
    let floats = |values: &[f32]| values.iter().map(|value| f64::from(*value)).collect::<Vec<_>>();
    let seconds_each = series.width.as_secs_f64().max(1e-9);
    let done = series.completed.iter().map(|count| f64::from(*count) / seconds_each);
    let latency = &series.latency;
    let tail = |class, name, values: &[f32]| {
        let values = values.iter().map(|value| (*value > 0.0).then_some(f64::from(*value))).collect();
        Line { class, name: Some(name), values }
    };
    let chart =
        |title, lines, told, columns| Chart { title, lines, width: series.width, reach, top: None, told, columns };
    let waiting = Line::of("waiting", Some(Text::Waiting), floats(&series.waiting));
    let running = Line::of("running", Some(Text::Running), floats(&series.running));
    let busy = Line::of("busy-share", None, floats(&series.busy));
    let tails = vec![
        tail("p50", Text::Median, &latency.p50),
        tail("p95", Text::P95, &latency.p95),
        tail("p99", Text::P99, &latency.p99),
    ];
    [
        chart(Text::OverTime, vec![waiting, running], plain, LEVELS),
        Chart { width: latency.width, ..chart(Text::LatencyOverTime, tails, seconds, LEVELS) },
        Chart {
            top: Some(1.0),
            ..chart(Text::UseOverTime, vec![busy], |share| format!("{} %", percent(share)), LEVELS)
        },
        chart(Text::DoneOverTime, vec![Line::of("done", None, done)], |value| short(value, 2), RATES),
    ]
}

/// Its charts for a still figure.
pub(crate) fn resilience_charts(metrics: &Metrics, reach: Time) -> Vec<Chart> {
    let requests = metrics.clients().map(|figures| requests_chart(&figures.trend, reach));
    requests.into_iter().chain(metrics.detector().map(|figures| suspicion_chart(&figures.trend, reach))).collect()
}

pub fn requests_chart(trend: &Trend, reach: Time) -> Chart {
    let line = |class, name, place: usize| {
        Line::of(
            class,
            Some(name),
            trend.lines[place].iter().map(|count| f64::from(*count) / trend.width.as_secs_f64()),
        )
    };
    let lines = vec![line("p95", Text::Attempts, 1), line("p99", Text::Served, 2), line("done", Text::InTime, 3)];
    Chart { title: Text::PerSecond, lines, width: trend.width, reach, top: None, told: plain, columns: 20.0 }
}

/// The same in one chart.
pub(super) fn suspicion_chart(trend: &Trend, reach: Time) -> Chart {
    let lines = trend.lines.iter().map(|line| Line::of("done", None, line.iter().copied().map(f64::from))).collect();
    Chart { title: Text::Suspicion, lines, width: trend.width, reach, top: Some(1.0), told: plain, columns: 128.0 }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn some(values: &[f64]) -> Vec<Option<f64>> {
        values.iter().copied().map(Some).collect()
    }

    #[test]
    fn neighbours_are_joined() {
        assert_eq!(join(&some(&[1.0, 3.0, 5.0, 7.0, 9.0]), 2), some(&[2.0, 6.0]));
        assert_eq!(join(&some(&[1.0, 3.0]), 4), some(&[2.0]));
        assert_eq!(join(&[None, Some(4.0), None, None], 2), [Some(4.0), None]);
    }

    #[test]
    fn a_line_is_a_staircase_with_gaps() {
        assert_eq!(path(&some(&[0.0, 2.0]), 2.0, 4.0, BOX), "M0.0 100.0H250.0L250.0 1.0H500.0");
        assert_eq!(path(&[Some(2.0), None, Some(0.0)], 2.0, 4.0, BOX), "M0.0 1.0H250.0M500.0 100.0H750.0");
    }
}
