//! Charts over simulated time and their time axis: a staircase for each line, a playhead, and a veil over the known future.

use crate::state::Scene;
use switchyard::clock::Time;
use switchyard_picture::layout::chart::{BOX, Chart, Scaled, path};
use switchyard_picture::layout::gantt::Window;
use switchyard_picture::numbers::decimal;
use switchyard_picture::text::Text;
use switchyard_picture::ticks;
use yew::{Html, html};

/// Draws it.
pub fn plot(scene: &Scene, chart: &Chart) -> Html {
    let Scaled { lines, steps, most, top } = chart.scaled();
    let now = scene.frame.view.now;
    let here = (now.0 as f64 / chart.reach.0.max(1) as f64 * steps).ceil() as usize;
    let value = |values: &[Option<f64>]| values.iter().take(here.max(1)).rev().find_map(|value| *value);
    let last = lines.iter().filter_map(|line| value(line)).fold(0.0, f64::max);
    let label = scene.fill(Text::ChartLabel, &[scene.translate(chart.title), &(chart.told)(last), &(chart.told)(most)]);
    let known = Window { from: Time::ZERO, to: chart.reach }.percent(now);
    html! {
        <figure class="chart" data-testid="chart">
            <figcaption>
                { scene.translate(chart.title) }
                { for chart.lines.iter().filter_map(|line| Some((line.class, line.name?))).map(|(class, name)| html! {
                    <span class={format!("key {class}")}>{ scene.translate(name) }</span>
                }) }
            </figcaption>
            <div class="plot">
                <span class="top-label">{ (chart.told)(top) }</span>
                <div class="plot-area">
                    <svg viewBox="0 0 1000 100" preserveAspectRatio="none" role="img" aria-label={label}>
                        <path class="grid-line" d="M0 0.5H1000M0 50H1000M0 99.5H1000" />
                        { for chart.lines.iter().zip(&lines).map(|(line, values)| html! { <path class={line.class} d={path(values, top, steps, BOX)} /> }) }
                    </svg>
                    <span class="veil" ~style={left(known)} aria-hidden="true"></span>
                    <span class="gantt-now" aria-hidden="true" data-from="0" data-to={chart.reach.0.to_string()}></span>
                </div>
                { axis(Time::ZERO, chart.reach, 4) }
            </div>
        </figure>
    }
}

/// A time axis under a chart that reaches from `from` to `to` over its whole width.
pub fn axis(from: Time, to: Time, most: u64) -> Html {
    let width = to.since(from).0.max(1) as f64;
    let tick = |(at, label): (Time, String)| {
        let share = at.since(from).0 as f64 / width;
        let class = (share < 0.01).then_some("left").or((share > 0.97).then_some("right"));
        html! { <span {class} ~style={left(share * 100.0)}>{ label }</span> }
    };
    html! { <div class="axis" aria-hidden="true">{ for ticks::times(from, to, most).into_iter().map(tick) }</div> }
}

/// The style of a mark at so many percent of a chart's width.
pub fn left(percent: f64) -> String {
    format!("left:{}%", decimal(percent, 2))
}
