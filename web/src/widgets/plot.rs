//! The line chart of a metric in the page, and the time axis of rows that are laid out in HTML.

use super::drawing::drawing;
use crate::state::Scene;
use switchyard_api::clock::Time;
use switchyard_diagram::svg::{Colour, Element, Style};
use switchyard_view::chart::bars::bar_area;
use switchyard_view::chart::metrics::MetricChart;
use switchyard_view::numbers::format_decimal;
use switchyard_view::ticks;
use yew::{Html, html};

/// Renders `chart`. If `playhead` (the current playback time) is given, the part after it is
/// dimmed.
pub fn plot(scene: &Scene, chart: MetricChart, playhead: Option<Time>) -> Html {
    let lang = scene.ui.lang;
    let drawing =
        drawing(Some(chart.describe(lang, scene.frame.view.now)), None, move |svg, area| {
            let scale = chart.draw(svg, lang, area);
            let Some(now) = playhead else { return };
            let future_area = bar_area(scale, scale.area.inset(0.0, -1.0), (now, chart.axis_end));
            svg.with_parent(Element::new("g").with("class", "veil"), |svg| {
                svg.rect(future_area, 0.0, Style::fill(Colour::Panel).fill_opacity(0.6))
            });
            scale.draw_vertical_line(svg, now, Style::line(Colour::Accent, 1.5).opacity(0.7));
        });
    html! { <div class="chart" data-testid="chart">{ drawing }</div> }
}

/// Renders the time axis for a chart whose full width spans `from` to `to`.
pub fn axis(from: Time, to: Time, max_ticks: u64) -> Html {
    let width = to.since(from).0.max(1) as f64;
    let tick = |(at, label): (Time, String)| {
        let fraction = at.since(from).0 as f64 / width;
        let class = (fraction < 0.01).then_some("left").or((fraction > 0.97).then_some("right"));
        html! { <span {class} ~style={left_style(fraction * 100.0)}>{ label }</span> }
    };
    html! { <div class="axis" aria-hidden="true">{ for ticks::time_ticks(from, to, max_ticks).into_iter().map(tick) }</div> }
}

/// Returns the CSS that positions an element at `percent` of a chart's width.
pub fn left_style(percent: f64) -> String {
    format!("left:{}%", format_decimal(percent, 2))
}
