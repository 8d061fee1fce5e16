//! Charts over simulated time and their time axis: a staircase for each line, a playhead, and a veil over the known future.

use crate::state::Scene;
use switchyard::clock::Time;
use switchyard_picture::layout::chart::{BOX, Chart, join, path};
use switchyard_picture::numbers::decimal;
use switchyard_picture::text::Text;
use switchyard_picture::ticks;
use yew::{Html, html};

/// Draws it.
pub fn plot(scene: &Scene, chart: &Chart) -> Html {
    let steps = chart.reach.0 as f64 / chart.width.0.max(1) as f64;
    let joined = ((steps / chart.columns) as usize).max(1);
    let steps = steps / joined as f64;
    let lines: Vec<_> = chart.lines.iter().map(|line| (line, join(&line.values, joined))).collect();
    let most = lines.iter().flat_map(|line| &line.1).flatten().copied().fold(0.0, f64::max);
    let top = chart.top.unwrap_or_else(|| ticks::top(most));
    let now = scene.frame.view.now;
    let here = (now.0 as f64 / chart.reach.0.max(1) as f64 * steps).ceil() as usize;
    let value = |values: &[Option<f64>]| values.iter().take(here.max(1)).rev().find_map(|value| *value);
    let last = lines.iter().filter_map(|line| value(&line.1)).fold(0.0, f64::max);
    let label = scene.fill(Text::ChartLabel, &[scene.say(chart.title), &(chart.told)(last), &(chart.told)(most)]);
    let share = decimal((now.0 as f64 / chart.reach.0.max(1) as f64).min(1.0) * 100.0, 2);
    html! {
        <figure class="chart" data-testid="chart">
            <figcaption>
                { scene.say(chart.title) }
                { for chart.lines.iter().filter_map(|line| Some((line.class, line.name?))).map(|(class, name)| html! {
                    <span class={format!("key {class}")}>{ scene.say(name) }</span>
                }) }
            </figcaption>
            <div class="plot">
                <span class="top-label">{ (chart.told)(top) }</span>
                <div class="plot-area">
                    <svg viewBox="0 0 1000 100" preserveAspectRatio="none" role="img" aria-label={label}>
                        <path class="grid-line" d="M0 0.5H1000M0 50H1000M0 99.5H1000" />
                        { for lines.iter().map(|(line, values)| html! { <path class={line.class} d={path(values, top, steps, BOX)} /> }) }
                    </svg>
                    <span class="veil" ~style={format!("left:{share}%")} aria-hidden="true"></span>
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
        let class = if share < 0.01 {
            Some("left")
        } else if share > 0.97 {
            Some("right")
        } else {
            None
        };
        html! { <span {class} ~style={format!("left:{}%", decimal(share * 100.0, 2))}>{ label }</span> }
    };
    html! { <div class="axis" aria-hidden="true">{ for ticks::times(from, to, most).into_iter().map(tick) }</div> }
}
