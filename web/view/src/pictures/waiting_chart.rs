//! The chart of waiting tasks over time, which several scenario diagrams share.

use super::Canvas;
use crate::chart::Scale;
use crate::chart::line::{LineChart, Series};
use crate::frame::Frame;
use crate::numbers::format_trimmed;
use crate::text::Text;
use crate::ticks;
use switchyard_api::clock::Time;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder};

/// Draws the number of waiting tasks so far, on top of the run that it is compared with, if any.
/// Returns the chart's scale.
pub fn draw_chart(svg: &mut SvgBuilder, canvas: &Canvas, title: Text, area: Area) -> Scale {
    let points = |frame: &Frame| -> Vec<_> {
        let series = &frame.view.metrics.series;
        let bucket_micros = series.width.0;
        (0..)
            .zip(&series.waiting)
            .map(|(index, mean)| (Time(index * bucket_micros), f64::from(*mean)))
            .collect()
    };
    let end = canvas.axis_end();
    let current = Series::stepped("", points(canvas.frame), Style::line(Colour::Indigo, 1.5));
    let mut lines = canvas.compared_series(&points);
    lines.push(current);
    let top = ticks::axis_max(Series::peak(&lines, 2.0));
    LineChart::new(canvas.translate(title), &lines, (Time::ZERO, end), top, |count| {
        format_trimmed(count, 1)
    })
    .draw(svg, area)
}
