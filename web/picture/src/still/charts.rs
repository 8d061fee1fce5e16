//! Still charts of metrics over time: queue lengths, turnaround, utilisation and throughput. The same charts as the page's.

use crate::chart::metrics::{self, Chart};
use crate::frame::Frame;
use crate::text::Lang;
use switchyard::clock::Time;
use switchyard_diagram::svg::{Area, SvgBuilder};

const MARGIN: f64 = 20.0;
const ROW: f64 = 182.0;

/// Draws the charts; returns their height.
pub fn charts(pen: &mut SvgBuilder, frame: &Frame, lang: Lang, width: f64) -> f64 {
    let charts = charts_for(frame);
    let columns = if width < 640.0 { 1 } else { 2 };
    let rows = charts.len().div_ceil(columns);
    let area = Area::new(MARGIN, 14.0, width - 2.0 * MARGIN, rows as f64 * ROW - 14.0);
    for (index, chart) in charts.iter().enumerate() {
        chart.draw(pen, lang, area.cell(index, [columns, rows], 24.0));
    }
    area.bottom() + 14.0
}

/// What each chart says, in words.
pub fn describe(frame: &Frame, lang: Lang) -> Vec<String> {
    charts_for(frame).iter().map(|chart| chart.describe(lang, frame.view.now)).collect()
}

/// In a run with clients or a detector, their charts and that of the queue.
fn charts_for(frame: &Frame) -> Vec<Chart> {
    let metrics = &frame.view.metrics;
    let reach = frame.view.now.max(Time(1));
    let own = metrics::resilience_charts(metrics, reach);
    let usual = if own.is_empty() { usize::MAX } else { 1 };
    own.into_iter().chain(metrics::metrics_charts(&metrics.series, reach).into_iter().take(usual)).collect()
}
