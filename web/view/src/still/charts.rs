//! Static versions of the page's charts of metrics over time: queue lengths, turnaround,
//! utilisation and throughput.

use crate::chart::metrics::{self, MetricChart};
use crate::frame::Frame;
use crate::text::Lang;
use switchyard_api::clock::Time;
use switchyard_diagram::svg::{Area, SvgBuilder};

const MARGIN: f64 = 20.0;
const ROW_HEIGHT: f64 = 182.0;

/// Draws the charts for `frame`, a snapshot of the run; returns their height.
pub fn draw(svg: &mut SvgBuilder, frame: &Frame, lang: Lang, width: f64) -> f64 {
    let charts = charts_for(frame);
    let columns = if width < 640.0 { 1 } else { 2 };
    let rows = charts.len().div_ceil(columns);
    let area = Area::new(MARGIN, 14.0, width - 2.0 * MARGIN, rows as f64 * ROW_HEIGHT - 14.0);
    for (index, chart) in charts.iter().enumerate() {
        chart.draw(svg, lang, area.cell(index, [columns, rows], 24.0));
    }
    area.bottom() + 14.0
}

/// Returns a text description of each chart.
pub fn describe(frame: &Frame, lang: Lang) -> Vec<String> {
    charts_for(frame).iter().map(|chart| chart.describe(lang, frame.view.now)).collect()
}

/// Returns the charts to draw. A run with clients or a failure detector gets their charts and the
/// queue chart; other runs get all standard charts.
fn charts_for(frame: &Frame) -> Vec<MetricChart> {
    let metrics = &frame.view.metrics;
    let axis_end = frame.view.now.max(Time(1));
    let resilience = metrics::resilience_charts(metrics, axis_end);
    let standard_count = if resilience.is_empty() { usize::MAX } else { 1 };
    resilience
        .into_iter()
        .chain(metrics::metrics_charts(&metrics.series, axis_end).into_iter().take(standard_count))
        .collect()
}
