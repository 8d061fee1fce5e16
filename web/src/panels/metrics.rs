//! The metrics panel: totals so far, over time, by node and by class of tasks.
//!
//! The charts cover the furthest time reached on this branch (one alternative history of the run).
//! After rewinding, the part after the current time is dimmed.

mod histogram;

use crate::boards::{batch, elastic};
use crate::state::race::RaceRequest;
use crate::state::{Command, Scene};
use crate::widgets::glossary::glossary_term;
use crate::widgets::plot::plot;
use std::rc::Rc;
use switchyard_api::clock::Time;
use switchyard_api::session::BranchId;
use switchyard_api::view::{Health, Series, TaskSummary};
use switchyard_view::chart::metrics::metrics_charts;
use switchyard_view::numbers::{
    NO_VALUE, format_decimal, format_percent, format_rate, format_seconds,
};
use switchyard_view::text::Text;
use switchyard_view::ticks;
use switchyard_view::wording::metrics::{format_measured, has_deadline_results};
use yew::{Component, Context, Html, html};

/// Maximum number of nodes that get a utilisation bar.
const NODES_MAX: usize = 96;

/// Renders the metrics panel from the page's state, `scene`.
pub fn panel(scene: &Scene) -> Html {
    html! { <Metrics key="metrics" ..scene.clone() /> }
}

/// The metrics component, which caches the longest time series seen on the current branch.
pub struct Metrics {
    /// The run ID, the branch and the revision of its history that `series` belongs to.
    run_key: (u32, BranchId, u64),
    /// The simulated time at which `series` ends.
    until: Time,
    series: Rc<Series>,
}

impl Component for Metrics {
    type Message = ();
    type Properties = Scene;

    fn create(cx: &Context<Self>) -> Self {
        let frame = &cx.props().frame;
        let series = Rc::new(frame.view.metrics.series.clone());
        Self {
            run_key: (frame.run_id, frame.branch, frame.revision),
            until: frame.view.now,
            series,
        }
    }

    fn changed(&mut self, cx: &Context<Self>, _old: &Scene) -> bool {
        let frame = &cx.props().frame;
        if self.run_key != (frame.run_id, frame.branch, frame.revision)
            || frame.view.now >= self.until
        {
            *self = Self::create(cx);
        }
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        metrics(cx.props(), &self.series, self.until)
    }
}

fn metrics(scene: &Scene, series: &Series, until: Time) -> Html {
    let view = &scene.frame.view;
    let metrics = &view.metrics;
    let axis_end = ticks::timeline_end(until).min(scene.frame.timeline_end);
    let key_metric = |name: Text, value: String| html! { <div><dt>{ glossary_term(scene, name) }</dt><dd>{ value }</dd></div> };
    let task_metric = |name, value| key_metric(name, format_measured(&metrics.all, value));
    let makespan = if view.tally.completed > 0 {
        format_seconds(metrics.makespan)
    } else {
        NO_VALUE.to_owned()
    };
    // A rejected task misses its deadline, but has no lateness.
    let has_lateness = metrics.all.due > 0 || metrics.all.max_lateness > 0.0;
    let reserves = scene.frame.session().model().reserves_cpu();

    html! {
        <div class="metrics" tabindex="0">
            { batch::dashboard_content(scene) }
            // Autoscaling and sharded data.
            { elastic::dashboard_content(scene) }
            <dl class="bigs">
                { key_metric(Text::Throughput, format_rate(metrics.throughput)) }
                { task_metric(Text::Turnaround, format_seconds(metrics.all.turnaround.mean)) }
                { task_metric(Text::Wait, format_seconds(metrics.all.wait.mean)) }
                { task_metric(Text::Slowdown, format!("{}×", format_decimal(metrics.all.slowdown.mean, 2))) }
                { key_metric(if reserves { Text::ReservedShort } else { Text::Utilisation }, format!("{} %", format_percent(metrics.utilisation))) }
                { key_metric(Text::MeanInSystem, format_decimal(metrics.mean_in_system, 2)) }
                { task_metric(Text::Fairness, format_decimal(metrics.all.fairness, 2)) }
                // Jain's fairness index of the nodes' utilisation.
                { key_metric(Text::BalanceMetric, format_decimal(metrics.balance, 2)) }
                { key_metric(Text::Makespan, makespan) }
                if has_deadline_results(metrics) {
                    { key_metric(Text::Missed, metrics.missed.to_string()) }
                }
                if has_lateness {
                    { key_metric(Text::MaxLateness, format_signed(metrics.all.max_lateness)) }
                }
                if metrics.prediction_error > 0.0 { { key_metric(Text::PredictionError, format_seconds(metrics.prediction_error)) } }
            </dl>
            if metrics.prediction_error > 0.0 {
                <p class="soft">
                    { scene.translate(Text::ExactLengthsNote) }{ " " }
                    <button class="link" data-testid="metrics-race-truth" onclick={scene.command_callback(Command::Race(RaceRequest::OpenAgainstExactLengths))}>{ scene.translate(Text::RaceAgainstExactLengths) }</button>
                </p>
            }
            <div class="charts">
                { for metrics_charts(series, axis_end).map(|chart| plot(scene, chart, Some(view.now))) }
                { histogram::histogram(scene, &metrics.series.latency.bars, &metrics.all.turnaround) }
                { nodes(scene) }
            </div>
            { classes(scene) }
            <p class="soft">{ scene.translate(Text::PercentileNote) }</p>
        </div>
    }
}

/// Formats a possibly negative duration given in seconds.
fn format_signed(seconds: f64) -> String {
    let sign = if seconds < 0.0 { "−" } else { "" };
    format!("{sign}{}", format_seconds(seconds.abs()))
}

/// Renders a utilisation bar for each worker.
fn nodes(scene: &Scene) -> Html {
    let workers = scene
        .frame
        .view
        .workers
        .iter()
        .filter(|worker| worker.health != Health::Removed)
        .take(NODES_MAX);
    html! {
        <figure class="chart">
            <figcaption>{ scene.translate(Text::BusyNodes) }</figcaption>
            <ul class="busy">
                { for workers.map(|worker| html! {
                    <li key={worker.id.0}>
                        <span>{ &worker.name }</span>
                        <div class="meter"><div ~style={format!("transform:scaleX({})", format_decimal(worker.utilisation.clamp(0.0, 1.0), 3))}></div></div>
                        <span class="number">{ format_percent(worker.utilisation) }{ " %" }</span>
                    </li>
                }) }
            </ul>
        </figure>
    }
}

/// Renders a table with a row of metrics per task class, and a total row if there are several
/// classes.
fn classes(scene: &Scene) -> Html {
    let view = &scene.frame.view;
    let headings = [
        Text::Completed,
        Text::Response,
        Text::Wait,
        Text::Turnaround,
        Text::Slowdown,
        Text::Fairness,
        Text::Late,
    ];

    let row = |name: Html, summary: &TaskSummary| {
        let cell = |name: Text, value: String| html! { <td data-name={scene.translate(name)}><span>{ value }</span></td> };
        let mean_and_p90 = |name: Text, mean: f64, p90: f64| {
            if summary.tasks == 0 {
                return cell(name, NO_VALUE.to_owned());
            }
            html! { <td data-name={scene.translate(name)}><span>{ format_seconds(mean) }<small>{ " p90 " }{ format_seconds(p90) }</small></span></td> }
        };
        html! {
            <tr>
                <th scope="row">{ name }</th>
                { cell(Text::Completed, summary.tasks.to_string()) }
                { mean_and_p90(Text::Response, summary.response.mean, summary.response.p90) }
                { mean_and_p90(Text::Wait, summary.wait.mean, summary.wait.p90) }
                { mean_and_p90(Text::Turnaround, summary.turnaround.mean, summary.turnaround.p90) }
                { cell(Text::Slowdown, format_measured(summary, format!("{}×", format_decimal(summary.slowdown.mean, 2)))) }
                { cell(Text::Fairness, format_measured(summary, format_decimal(summary.fairness, 2))) }
                { cell(Text::Late, summary.late.to_string()) }
            </tr>
        }
    };

    html! {
        <table class="classes">
            <thead><tr>
                <th scope="col">{ scene.translate(Text::Class) }</th>
                { for headings.map(|text| html! { <th scope="col">{ glossary_term(scene, text) }</th> }) }
            </tr></thead>
            <tbody>
                { for view.classes.iter().map(|class| row(
                    html! { <><span class={format!("chip c-{}", class.id.0 % 8)}></span>{ " " }{ scene.frame.class_name(scene.ui.lang, class.id) }</> },
                    &class.metrics,
                )) }
                if view.classes.len() > 1 { { row(html! { scene.translate(Text::AllClasses) }, &view.metrics.all) } }
            </tbody>
        </table>
    }
}
