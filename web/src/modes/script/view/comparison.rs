//! The table that compares the user's policy script with built-in policies (its rivals). Their runs
//! are computed in slices of a few milliseconds, so that the page stays responsive.

use crate::browser;
use crate::state::race::RaceRequest;
use crate::state::{Command, Scene};
use crate::widgets::icons::icon;
use gloo_timers::callback::Timeout;
use switchyard_api::clock::Time;
use switchyard_api::script::Role;
use switchyard_view::effective;
use switchyard_view::numbers::{NO_VALUE, format_decimal, format_trimmed};
use switchyard_view::script::comparison::{
    Bar, ComparedPolicy, ComparisonMetric, Outcome, PolicyComparison, Row, comparison_metrics,
};
use switchyard_view::script::comparison_text::format_value;
use switchyard_view::text::Text;
use yew::{Component, Context, Html, Properties, classes, html};

/// Length of one slice of computation, in milliseconds.
const SLICE_MS: f64 = 12.0;

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The page's shared render state, whose `frame` is the current snapshot of the run.
    pub scene: Scene,
    /// The kind of decision that the script makes, such as queueing or balancing.
    pub role: Role,
}

pub struct Comparison {
    /// The comparison runs, or `None` until a script is running.
    rivals: Option<PolicyComparison>,
    timer: Option<Timeout>,
}

impl Component for Comparison {
    type Message = ();
    type Properties = Props;

    fn create(cx: &Context<Self>) -> Self {
        let mut new = Self { rivals: None, timer: None };
        new.begin(cx);
        new
    }

    fn update(&mut self, cx: &Context<Self>, (): ()) -> bool {
        self.run_slice(cx);
        self.timer.is_none()
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Props) -> bool {
        // The revision changes whenever the run's history is altered other than by appending.
        let run =
            |props: &Props| (props.role, props.scene.frame.run_id, props.scene.frame.revision);
        let is_new = run(cx.props()) != run(old);
        if is_new {
            self.begin(cx);
        }
        is_new || cx.props().scene.ui.lang != old.scene.ui.lang
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let scene = &cx.props().scene;
        let verdict =
            self.rivals.as_ref().and_then(|rivals| rivals.summary_sentence(scene.ui.lang));
        html! {
            <section class="desk-result rivals" data-testid="rivals" aria-label={scene.translate(Text::BenchmarkTitle)}>
                <header>
                    <p role="status" data-testid="rivals-verdict">{ verdict.as_deref().unwrap_or(scene.translate(Text::BenchmarkWorking)) }</p>
                    // A race plays the policies side by side.
                    <button class="plain boxed" data-testid="rivals-race" onclick={scene.command_callback(Command::Race(RaceRequest::Open))}>{ icon("race") }{ scene.translate(Text::BenchmarkRace) }</button>
                </header>
                { self.rivals.as_ref().map(|rivals| table(scene, rivals)) }
            </section>
        }
    }
}

impl Comparison {
    fn begin(&mut self, cx: &Context<Self>) {
        let Props { scene, role } = cx.props();
        let scenario = scene.frame.session().to_scenario();
        self.rivals = effective::script(scene.frame.session().model(), *role)
            .map(|_| PolicyComparison::new(&scenario, *role, self.rivals.as_ref()));
        self.run_slice(cx);
    }

    fn run_slice(&mut self, cx: &Context<Self>) {
        let start_ms = browser::now_ms();
        let link = cx.link().clone();
        let is_done = self
            .rivals
            .as_mut()
            .is_none_or(|rivals| rivals.advance(|| browser::now_ms() - start_ms > SLICE_MS));
        self.timer = (!is_done).then(|| Timeout::new(0, move || link.send_message(())));
    }
}

/// Returns the Gantt bars of a policy's run, which are empty until it is done.
fn bars(row: &Row) -> &[Bar] {
    if let Some(Outcome::Done { bars, .. }) = &row.outcome { bars } else { &[] }
}

fn table(scene: &Scene, rivals: &PolicyComparison) -> Html {
    let end = rivals.rows.iter().flat_map(bars).map(|bar| bar.end).max();
    let line = |(index, row): (usize, &Row)| {
        let note = match rivals.unfinished_work(row) {
            Some(work) => Some(scene.translate_with(
                Text::BenchmarkUnfinishedShort,
                &[&format_trimmed(work.undone, 0)],
            )),
            None => (row.policy == ComparedPolicy::Optimum)
                .then(|| scene.translate(Text::BenchmarkOptimumNote).to_owned()),
        };
        let cell = |(column, metric): (usize, &ComparisonMetric)| {
            let is_best = rivals.is_best(row, column);
            let placeholder = if row.outcome.is_some() { NO_VALUE } else { "…" };
            html! {
                <td class={classes!("rival-value", is_best.then_some("good"))} data-testid={format!("rival-{index}-{column}")}>
                    { rivals.shown_value(row, column).map_or_else(|| placeholder.to_owned(), |value| format_value(metric, value)) }
                    if is_best { <span class="unseen">{ scene.translate(Text::BestOfCompared) }</span> }
                </td>
            }
        };

        html! {
            <tr class={classes!((row.policy == ComparedPolicy::UserScript).then_some("own"))}>
                <th scope="row">{ row.policy.name(rivals.role, scene.ui.lang) }if let Some(note) = note { { " " }<small>{ note }</small> }</th>
                if let Some(end) = end { <td class="rival-order">{ strip(bars(row), end) }</td> }
                { for comparison_metrics(rivals.role).iter().enumerate().map(cell) }
            </tr>
        }
    };

    html! {
        <table>
            <thead><tr>
                <th scope="col">{ scene.translate(Text::BenchmarkWholeRun) }</th>
                if end.is_some() { <th scope="col" class="rival-order">{ scene.translate(Text::BenchmarkOrder) }</th> }
                { for comparison_metrics(rivals.role).iter().map(|metric| html! { <th scope="col" class="rival-value">{ scene.translate(metric.label) }</th> }) }
            </tr></thead>
            <tbody>{ for rivals.rows.iter().enumerate().map(line) }</tbody>
        </table>
    }
}

/// Renders a schedule as a single strip, with the same task colours as the run's picture.
fn strip(bars: &[Bar], end: Time) -> Html {
    let percent = |micros: u64| format_decimal(100.0 * micros as f64 / end.0.max(1) as f64, 2);
    let mut sorted: Vec<_> = bars.iter().collect();
    switchyard_api::order::sort_by_key(&mut sorted, |bar| (bar.start.0, 0));
    let render_bar = |bar: &Bar| {
        let style = format!(
            "left:{}%;width:{}%",
            percent(bar.start.0),
            percent(bar.end.since(bar.start).0)
        );
        html! { <span class={format!("c-{}", bar.task.0 % 8)} title={bar.name.clone()} ~style={style}><i>{ &bar.name }{ " " }</i></span> }
    };
    html! { <div class="rival-strip">{ for sorted.into_iter().map(render_bar) }</div> }
}
