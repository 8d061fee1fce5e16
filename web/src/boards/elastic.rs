//! The dashboard of cluster size, bill and data over time: under the stage, and at the top of the metrics panel.

use super::resilience;
use crate::state::Scene;
use crate::widgets::plot::plot;
use crate::widgets::stylesheet::Stylesheet;
use switchyard::clock::Time;
use switchyard::view::{ElasticView, Health};
use switchyard_picture::chart::metrics::{Chart, Line};
use switchyard_picture::numbers::{format_decimal, format_percent, format_seconds};
use switchyard_picture::text::Text;
use switchyard_picture::ticks;
use yew::{Html, html};

const STYLESHEET: &str = include_str!("elastic/style.css");

/// Under the stage while the panels are closed, unless the board of resilience stands there.
pub(crate) fn board(scene: &Scene) -> Html {
    html! {
        if !scene.ui.shows_details() && scene.ui.embed.is_none() && scene.frame.view.metrics.resilience.is_none() {
            { resilience::styles() }
            <div class="board" role="group" aria-label={scene.translate(Text::ScalingBoard)} tabindex="0">{ section(scene) }</div>
        }
    }
}

/// The figures and the charts; nothing in a run without autoscalers and data.
pub(crate) fn section(scene: &Scene) -> Html {
    let Some(view) = scene.frame.view.metrics.elastic.as_deref() else { return html! {} };
    let reach = ticks::timeline_end(scene.frame.view.now.max(Time(15_000_000))).min(scene.frame.view.until);
    let big =
        |(label, value): (Text, String)| html! { <div><dt>{ scene.translate(label) }</dt><dd>{ value }</dd></div> };
    html! {
        <div class="elastic" data-testid="elastic">
            <Stylesheet text={STYLESHEET} />
            <dl class="bigs">{ for key_metrics(scene, view).into_iter().map(big) }</dl>
            <div class="charts">{ for charts(view, reach).into_iter().map(|chart| plot(scene, chart, None)) }</div>
        </div>
    }
}

fn key_metrics(scene: &Scene, view: &ElasticView) -> Vec<(Text, String)> {
    let all = &scene.frame.view;
    let mut figures = Vec::new();
    if let [first, others @ ..] = &view.autoscalers[..] {
        let replicas: u32 = view.autoscalers.iter().map(|scaler| u32::from(scaler.replicas)).sum();
        let reversals: u32 = view.autoscalers.iter().map(|scaler| scaler.reversals).sum();
        figures
            .extend([(Text::ScalingReplicas, replicas.to_string()), (Text::ScalingReversals, reversals.to_string())]);
        if others.is_empty() {
            figures.push((Text::ScalingAdvice, first.cpu.map_or("–".to_owned(), |cpu| format_decimal(cpu.target, 2))));
        }
    }
    let nodes = all.workers.iter().filter(|worker| worker.health != Health::Removed).count();
    figures.extend([(Text::ScalingNodes, nodes.to_string()), (Text::ScalingBill, format_decimal(view.bill.total, 2))]);
    if !all.classes.is_empty() {
        figures.push((Text::ScalingP99, all.metrics.p99().map_or("–".to_owned(), format_seconds)));
    }
    if let Some(data) = view.data {
        figures.push((Text::ScalingMoved, format!("{} %", format_percent(data.moved_share))));
        figures.extend([
            (Text::ScalingLost, data.lost.to_string()),
            (Text::ScalingFailedReads, data.failed_reads.to_string()),
        ]);
    }
    figures
}

/// The charts of the parts that the run has.
fn charts(view: &ElasticView, reach: Time) -> Vec<Chart> {
    let line = |index: usize, style, name| Line::of(style, name, &view.trend.lines[index]);
    let chart = |title, lines| Chart { buckets_max: 240.0, ..Chart::new(title, lines, view.trend.width, reach) };
    let mut charts = Vec::new();
    if !view.autoscalers.is_empty() {
        let lines = vec![line(0, 1, Some(Text::ChartWanted)), line(1, 0, Some(Text::ChartReady))];
        charts.push(chart(Text::ChartContainers, lines));
    }
    for (is_shown, title, place) in [
        (view.pools.is_some() || view.data.is_some(), Text::ChartNodes, 2),
        (view.pools.is_some(), Text::ChartBill, 3),
        (view.data.is_some(), Text::ChartMoved, 4),
        (view.data.is_some(), Text::ChartCopies, 5),
    ] {
        if is_shown {
            let y_max = view.trend.lines[place].iter().all(|value| *value == 0.0).then_some(1.0);
            charts.push(Chart { y_max, ..chart(title, vec![line(place, 0, None)]) });
        }
    }
    charts
}
