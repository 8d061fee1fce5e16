//! The chart of one lane of a race (one of several runs that are compared side by side): a Gantt
//! chart of the running tasks, above a chart of the number waiting.

use super::SharedAxes;
use crate::widgets::drawing::drawing;
use switchyard_api::view::{Span, TaskPhase};
use switchyard_diagram::svg::{Colour, Style};
use switchyard_view::chart::Scale;
use switchyard_view::chart::gantt::{Gantt, Window, track_count};
use switchyard_view::chart::line::Series;
use switchyard_view::chart::metrics::bucket_points;
use switchyard_view::race::LaneSnapshot;
use yew::Html;

/// The height of a row in pixels, while all rows fit.
const ROW_HEIGHT: u32 = 26;
/// Maximum total height of the rows in pixels, indexed by the number of lanes minus 2.
const TOTAL_HEIGHT_MAX: [u32; 5] = [160, 112, 88, 72, 64];
/// The height of the queue's chart, with the gap above it.
const QUEUE_CHART_HEIGHT: f64 = 28.0;

/// Returns the spans in `window` during which tasks run. I/O spans are only shown in the chart of a
/// single run.
pub(super) fn running_spans(lane: &LaneSnapshot, window: Window) -> Vec<Span> {
    lane.session()
        .spans()
        .iter()
        .filter(|span| {
            let phase = span.stretch;
            phase == TaskPhase::Run && window.overlaps(span)
        })
        .copied()
        .collect()
}

pub(super) fn chart(lane: &LaneSnapshot, axes: &SharedAxes) -> Html {
    let bar_row_count = track_count(&axes.rows);
    let height = f64::from(
        (bar_row_count * ROW_HEIGHT).min(TOTAL_HEIGHT_MAX[axes.lanes.saturating_sub(2).min(4)]),
    );
    let SharedAxes { window, now, queue_max, .. } = *axes;
    let spans = running_spans(lane, window);
    let rows = axes.rows.clone();

    let series = &lane.view.metrics.series;
    let waiting = bucket_points(series.waiting.iter().copied().map(f64::from), series.width);
    let waiting = waiting.into_iter().map(|(at, value)| (at.min(now), value)).collect();
    let queue = Series {
        fill: Some(Style::fill(Colour::MutedText).fill_opacity(0.45)),
        ..Series::stepped("", waiting, Style::default())
    };

    drawing(None, Some(height + QUEUE_CHART_HEIGHT), move |svg, area| {
        let (upper, lower) = area.split_top(height, 4.0);
        for y in [upper.bottom(), lower.bottom()] {
            svg.line([0.0, y, area.width, y], Style::line(Colour::Line, 1.0));
        }
        let scale = Scale::new(upper, (window.from, window.to));
        let chart = Gantt {
            scale,
            rows: &rows,
            now,
            known_until: now,
            caption: &|_| String::new(),
            wrap_bar: None,
        };
        chart.draw_bars(svg, &spans.iter().collect::<Vec<_>>());
        queue.draw(svg, Scale { area: lower, range: (0.0, queue_max.max(1.0)), ..scale });
    })
}
