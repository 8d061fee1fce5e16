//! The size of the default scenario: one slider from 5 to 5,000 workers, and what each size costs
//! in messages.

use crate::state::{Command, Scene};
use crate::widgets::draft_input::DraftInput;
use crate::widgets::drawing::drawing;
use gloo_timers::callback::Timeout;
use switchyard_api::builtin::default_scenario;
use switchyard_api::clock::{Duration, MICROS_PER_SECOND, Time};
use switchyard_api::cost::{self, MessageCost};
use switchyard_api::scenario::Scenario;
use switchyard_diagram::svg::{Colour, Style};
use switchyard_view::chart::line::{LineChart, Series};
use switchyard_view::numbers::format_rate;
use switchyard_view::text::Text;
use web_sys::HtmlInputElement;
use yew::{Component, Context, Event, Html, Properties, TargetCast, html};

/// The worker counts that the slider stops at.
pub const WORKER_COUNTS: [u16; 11] = [5, 8, 20, 50, 100, 200, 500, 1_000, 2_000, 3_500, 5_000];
/// Start of the interval in which messages are counted, chosen to lie after the first election.
const COUNT_START: Time = Time(2 * MICROS_PER_SECOND);
/// Length of the interval in which messages are counted.
const COUNT_DURATION: Duration = Duration(MICROS_PER_SECOND);

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub scene: Scene,
    /// The current number of workers.
    pub workers: u16,
}

/// A message to the [`Scale`] component.
pub(super) enum Msg {
    /// The chart was expanded (`true`) or collapsed.
    Open(bool),
    /// Measures the next size.
    Measure,
}

/// The cluster size slider and the chart of message rates. Once the chart is expanded, one size is
/// measured between renders, smallest first.
pub(super) struct Scale {
    open: bool,
    scenario: Scenario,
    costs: Vec<MessageCost>,
    measure_timer: Option<Timeout>,
}

impl Component for Scale {
    type Message = Msg;
    type Properties = Props;

    fn create(cx: &Context<Self>) -> Self {
        let _ = cx;
        Self { open: false, scenario: default_scenario(), costs: Vec::new(), measure_timer: None }
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        if let Msg::Open(open) = msg {
            self.open = open;
            self.schedule_measurement(cx);
            return true;
        }
        let next_size = WORKER_COUNTS.get(self.costs.len());
        let Some(Ok(cost)) =
            next_size.map(|size| cost::measure(&self.scenario, *size, COUNT_START, COUNT_DURATION))
        else {
            return false;
        };
        self.costs.push(cost);
        self.schedule_measurement(cx);
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let Props { scene, workers } = cx.props();
        let index = WORKER_COUNTS
            .iter()
            .position(|size| size >= workers)
            .unwrap_or(WORKER_COUNTS.len() - 1);

        let emit = scene.emit.clone();
        let onchange = move |event: Event| {
            let value = event
                .target_dyn_into::<HtmlInputElement>()
                .and_then(|input| input.value().parse::<usize>().ok());
            if let Some(size) = value.and_then(|index| WORKER_COUNTS.get(index)) {
                emit.emit(Command::OpenDefaultWithWorkers(*size));
            }
        };

        let count = workers.to_string();
        let open = self.open;
        // `DraftInput` keeps re-rendering from resetting the slider while the user moves it.
        html! {
            <section class="scale" data-testid="scale">
                <h3>{ scene.translate(Text::ScaleTitle) }</h3>
                <label class="field">
                    <span>{ scene.translate_with(Text::ScaleWorkers, &[&count]) }</span>
                    <DraftInput value={index.to_string()}>
                        <input type="range" min="0" max={(WORKER_COUNTS.len() - 1).to_string()} aria-valuetext={count.clone()}
                            data-testid="scale-slider" {onchange} />
                    </DraftInput>
                </label>
                <details ontoggle={cx.link().callback(move |_| Msg::Open(!open))} open={open}>
                    <summary data-testid="cost">{ scene.translate(Text::MessageRateTitle) }</summary>
                    if self.open { { self.curve(scene, *workers) } }
                </details>
            </section>
        }
    }
}

impl Scale {
    /// Schedules the measurement of the next size for after the page has rendered.
    fn schedule_measurement(&mut self, cx: &Context<Self>) {
        let link = cx.link().clone();
        // Wait longer during playback, to leave time for the run.
        let delay_ms = if cx.props().scene.frame.playing { 120 } else { 10 };
        let has_next = self.open && self.costs.len() < WORKER_COUNTS.len();
        self.measure_timer =
            has_next.then(|| Timeout::new(delay_ms, move || link.send_message(Msg::Measure)));
    }

    fn curve(&self, scene: &Scene, workers: u16) -> Html {
        let current_cost = self.costs.iter().find(|cost| cost.workers >= workers);
        let caption = current_cost.map_or_else(String::new, |cost| {
            scene.translate_with(
                Text::MessageRateBreakdown,
                &[
                    &format_rate(cost.total()),
                    &format_rate(cost.heartbeats),
                    &format_rate(cost.tasks),
                    &format_rate(cost.consensus),
                ],
            )
        });

        // Both axes are logarithmic.
        let series = [
            (Text::MessageRateAll, MessageCost::total as fn(&MessageCost) -> f64, Colour::Text, ""),
            (Text::MessageRateHeartbeats, |cost| cost.heartbeats, Colour::Slate, "2 3"),
            (Text::MessageRateTasks, |cost| cost.tasks, Colour::Orange, "6 2"),
            (Text::MessageRateConsensus, |cost| cost.consensus, Colour::Blue, "8 2 2 2"),
        ];
        let series = series.map(|(name, messages, colour, dash)| {
            let points = self
                .costs
                .iter()
                .map(|cost| (log_size(cost.workers), messages(cost).max(1.0).log10()));
            Series::new(
                scene.translate(name),
                points.collect(),
                Style::line(colour, 1.8).dash(dash),
            )
        });

        let drawing = drawing(
            Some(scene.translate_with(Text::MessageRateLabel, &[&caption])),
            Some(190.0),
            move |svg, area| {
                let x_ticks = &[5, 50, 500, 5_000].map(|size| (log_size(size), size.to_string()));
                let y_ticks = (0..)
                    .map(f64::from)
                    .zip(["1", "10", "100", "1k", "10k", "100k"].map(String::from))
                    .collect();
                let chart = LineChart {
                    title: "",
                    series: &series,
                    span: cost::WORKER_COUNT_RANGE.map(log_size).into(),
                    x_ticks,
                    x_name: "",
                    y_ticks,
                };
                chart.draw(svg, area).draw_vertical_line(
                    svg,
                    log_size(workers),
                    Style::line(Colour::Accent, 1.5),
                );
            },
        );

        html! {
            <figure class="cost" data-testid="cost-curve" data-points={self.costs.len().to_string()}>{ drawing }<p class="soft">{ caption }</p></figure>
        }
    }
}

fn log_size(workers: u16) -> f64 {
    f64::from(workers.max(1)).log10()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_slider_goes_from_5_to_5_000() {
        assert_eq!(
            [WORKER_COUNTS[0], WORKER_COUNTS[WORKER_COUNTS.len() - 1]],
            cost::WORKER_COUNT_RANGE
        );
        assert!(WORKER_COUNTS.is_sorted_by(|a, b| a < b));
    }
}
