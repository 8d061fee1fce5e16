//! The card with a system's chart over time and the waterfall of one request.

use crate::stage::hit_test::{bounds, enclosing, position};
use crate::stage::roving_focus;
use crate::state::{Command, Scene, filter_callback};
use crate::widgets::drawing::{drawing, scrolling_drawing};
use crate::widgets::stylesheet::Stylesheet;
use std::rc::Rc;
use switchyard_api::clock::Duration;
use switchyard_api::system::{ClientWindow, RequestSample};
use switchyard_view::frame::SystemFrame;
use switchyard_view::numbers::{format_duration, format_seconds};
use switchyard_view::pictures::{Phase, TimeChart, Waterfall};
use switchyard_view::text::Text;
use yew::{Component, Context, Html, KeyboardEvent, MouseEvent, Properties, html};

const STYLESHEET: &str = include_str!("charts.css");

/// Renders the card. `previous` names the setting in which the previous design differs, if known.
pub fn charts(scene: &Scene, previous: &str) -> Html {
    html! { <Charts scene={scene.clone()} previous={previous.to_owned()} /> }
}

/// Renders the chart over time alone, with the goal's result, for an embedded figure.
pub(super) fn figure_chart(scene: &Scene, previous: &str) -> Html {
    let chart = |system| {
        TimeChart::new(system, scene.ui.lang).with_goal_summary().with_ghost_name(previous)
    };
    scene.frame.system().map(|system| time_chart(scene, chart(system))).unwrap_or_default()
}

/// The request of a window that the waterfall shows.
#[derive(Clone, Copy, PartialEq)]
enum Sample {
    Median,
    P99,
    Failed,
}

impl Sample {
    /// Each sample with its test ID and its label.
    const ALL: [(Self, &str, Text); 3] = [
        (Self::Median, "request-median", Text::WaterfallMedian),
        (Self::P99, "request-p99", Text::WaterfallP99),
        (Self::Failed, "request-failed", Text::WaterfallFailed),
    ];

    fn among(self, clients: &ClientWindow) -> Option<RequestSample> {
        match self {
            Self::Median => clients.median,
            Self::P99 => clients.p99,
            Self::Failed => clients.median_failed,
        }
    }
}

#[derive(PartialEq, Properties)]
struct Props {
    scene: Scene,
    previous: String,
}

struct Charts {
    /// The request of the waterfall, or `None` while the chart over time is shown.
    sample: Option<Sample>,
}

impl Component for Charts {
    type Message = Option<Sample>;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self { sample: None }
    }

    fn update(&mut self, cx: &Context<Self>, sample: Option<Sample>) -> bool {
        if sample.is_some() {
            cx.props().scene.send(Command::Play(false));
        }
        self.sample = sample;
        true
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Props) -> bool {
        // During playback, each request would be replaced before it could be read.
        if cx.props().scene.frame.playing && !old.scene.frame.playing {
            self.sample = None;
        }
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let Props { scene, previous } = cx.props();
        let Some(system) = scene.frame.system() else { return Html::default() };
        let has_requests = system.history().topology.has_clients;
        let clients = &system.window.clients;
        let chosen = if has_requests { self.sample } else { None };
        let chosen = chosen.map(|it| if it.among(clients).is_some() { it } else { Sample::P99 });

        let toggle = |test_id: &'static str, label: String, sample: Option<Sample>| {
            let onclick = cx.link().callback(move |_: MouseEvent| sample);
            html! { <button data-testid={test_id} aria-pressed={(sample == chosen).to_string()} {onclick}>{ label }</button> }
        };
        let choice = |(sample, test_id, label): (Sample, &'static str, Text)| {
            let latency = format_duration(sample.among(clients)?.latency);
            Some(toggle(test_id, scene.translate_with(label, &[&latency]), Some(sample)))
        };
        let tab =
            |test_id, label, sample| toggle(test_id, scene.translate(label).to_owned(), sample);

        html! {
            <section class="system-charts" data-testid="system-charts">
                <Stylesheet text={STYLESHEET} />
                <div class="system-tabs">
                    { tab("over-time", Text::TrendTab, None) }
                    if has_requests { { tab("one-request", Text::WaterfallTab, chosen.or(Some(Sample::P99))) } }
                    if chosen.is_some() {
                        <small>{ scene.translate_with(Text::WaterfallPeriod, &[&format_seconds(system.window.seconds())]) }</small>
                        <div class="system-samples">{ for Sample::ALL.into_iter().filter_map(choice) }</div>
                    } else if system.previous.is_some() {
                        <small class="system-key">{ scene.translate(Text::TrendThisDesign) }</small>
                        <small class="system-key previous" data-testid="ghost-name">{ ghost_name(scene, previous) }</small>
                    }
                </div>
                { match chosen {
                    Some(sample) => waterfall(scene, system, sample),
                    None => time_chart(scene, TimeChart::new(system, scene.ui.lang)),
                } }
            </section>
        }
    }
}

fn ghost_name(scene: &Scene, previous: &str) -> String {
    let name = scene.translate(Text::TrendPreviousDesign);
    if previous.is_empty() {
        name.to_owned()
    } else if scene.knob_comparison.comparison.is_some() {
        // The other run is an alternative that the scenario offers, and not an earlier design.
        previous.to_owned()
    } else {
        scene.translate_with(Text::LabelAndValue, &[name, previous])
    }
}

/// Renders `chart`, on which a click or a drag seeks. The keyboard seeks on the timeline.
fn time_chart(scene: &Scene, chart: TimeChart) -> Html {
    let chart = Rc::new(chart);
    let drawn = Rc::clone(&chart);
    let label = chart.describe();
    let can_seek = scene.ui.embed.is_none_or(|embed| embed.controls);
    let seek = filter_callback(&scene.emit, move |event: MouseEvent| {
        let is_pressed = event.buttons() == 1 || event.type_() == "click";
        if !can_seek || !is_pressed {
            return None;
        }
        let area = bounds(&enclosing(&event, ".drawing")?);
        Some(Command::Seek(chart.time_at(area, position(&event).0)))
    });

    html! {
        <div class="system-trend" data-testid="time-chart" onclick={seek.clone()} onmousemove={seek}>
            <Stylesheet text={STYLESHEET} />
            { drawing(Some(label), None, move |svg, area| drawn.draw(svg, area)) }
        </div>
    }
}

fn waterfall(scene: &Scene, system: &SystemFrame, sample: Sample) -> Html {
    let Some(tree) = sample.among(&system.window.clients).and_then(|it| system.spans(it)) else {
        return html! { <p class="system-waterfall">{ scene.translate(Text::WaterfallEmpty) }</p> };
    };
    let waterfall = Waterfall::new(tree, scene.ui.lang);
    let [fate, parts] = waterfall.summary();
    let entry = |(phase, time): (Phase, Duration)| {
        let swatch = drawing(None, None, move |svg, area| phase.draw(svg, area));
        html! { <li>{ swatch }{ scene.translate(phase.name) }{ " " }<b>{ format_duration(time) }</b></li> }
    };
    let legend: Html = waterfall.legend().into_iter().map(entry).collect();
    let label = scene.translate(Text::WaterfallTab);
    let onkeydown = |event: KeyboardEvent| roving_focus::on_key_down(&event);
    html! {
        <div class="system-waterfall" data-testid="waterfall" {onkeydown}>
            <p><b>{ fate }</b>{ " " }{ parts }</p>
            { scrolling_drawing(label, move |svg, area| [area.width, waterfall.draw(svg, area.width)]) }
            <ul>{ legend }</ul>
        </div>
    }
}
