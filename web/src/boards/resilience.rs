//! Resilience on the page: the board under the stage, the parts of its panel, and the marks of clients on the stage.
//!
//! | module | shows |
//! | --- | --- |
//! | `clients` | what the clients saw: figures, the chart of requests and attempts, failures by reason |
//! | `supervision` | detection, healing, alarms, availability |
//! | `remedy` | the sentence above the stage, the slider that stalls a worker, and the cures |

pub mod clients;
mod supervision;
mod remedy;

pub use clients::marks;
pub use remedy::headline;

use crate::state::Scene;
use crate::widgets::glossary::term;
use crate::widgets::plot::plot;
use crate::widgets::stylesheet::Stylesheet;
use switchyard::clock::Time;
use switchyard::view::{Metrics, ResilienceView};
use switchyard_picture::chart::metrics::{Chart, requests_chart};
use switchyard_picture::text::Text;
use switchyard_picture::ticks;
use yew::{Html, html};

const STYLESHEET: &str = include_str!("resilience/style.css");

/// Puts its styles in force while it is on the page.
pub fn styles() -> Html {
    html! { <Stylesheet text={STYLESHEET} /> }
}

/// The heart of the panel, under the stage while the panels are closed.
pub fn board(scene: &Scene, view: &ResilienceView) -> Html {
    html! {
        <>
            { styles() }
            if !scene.ui.shows_details() && scene.ui.embed.is_none() {
                <div class="board resilience" data-testid="board" role="group" aria-label={scene.translate(Text::Resilience)} tabindex="0">{ parts(scene, view) }</div>
            }
        </>
    }
}

pub(crate) fn parts(scene: &Scene, view: &ResilienceView) -> Html {
    html! {
        <>
            { supervision::alarms(scene, &view.alarms) }
            { view.healing.map(|figures| supervision::healing(scene, &figures)) }
            if let Some(figures) = &view.clients {
                { clients::overview(scene, figures) }
                { clients::layers(scene, figures) }
                if scene.ui.exercise.is_none() { <remedy::Controls ..scene.clone() /> }
                { clients::failures(scene, figures) }
            }
            { view.detector.as_ref().map(|figures| supervision::detection(scene, figures)) }
            { view.availability.as_ref().map(|figures| supervision::availability(scene, figures)) }
        </>
    }
}

/// What a lane of a race shows in the place of its tasks; all lanes have one scale.
pub fn lane_chart<'a>(scene: &Scene, own: &Metrics, all: impl Iterator<Item = &'a Metrics>) -> Option<Html> {
    let of = |metrics: &Metrics| metrics.clients().map(|figures| requests_chart(&figures.trend, axis_end(scene)));
    let most = all.filter_map(of).flat_map(|chart| chart.lines).flat_map(|line| line.values).fold(0.0, f64::max);
    let chart = of(own).map(|chart| plot(scene, Chart { y_max: Some(ticks::axis_max(most)), ..chart }, None));
    let chart = chart.or_else(|| own.detector().map(|figures| supervision::suspicion(scene, &figures.trend)));
    let chart = chart.or_else(|| own.availability().map(|figures| supervision::options(scene, figures)))?;
    Some(html! { <div class="racer-chart resilience">{ chart }</div> })
}

/// Charts grow in rare steps.
fn axis_end(scene: &Scene) -> Time {
    ticks::timeline_end(scene.frame.view.now.max(Time(15_000_000))).min(scene.frame.view.until)
}

/// Large figures, each with its id for tests.
fn large_metrics<const N: usize>(scene: &Scene, figures: [(&'static str, Text, String); N]) -> Html {
    let one = |(id, label, value): (&'static str, Text, String)| html! { <div><dt>{ term(scene, label) }</dt><dd data-testid={id}>{ value }</dd></div> };
    html! { <dl class="bigs">{ for figures.map(one) }</dl> }
}

/// A table whose first column names the rows.
fn table(scene: &Scene, heads: &[Text], rows: Vec<Vec<String>>) -> Html {
    let row = |cells: Vec<String>| html! { <tr><th scope="row">{ &cells[0] }</th>{ for cells[1..].iter().map(|cell| html! { <td>{ cell }</td> }) }</tr> };
    html! {
        <table>
            <thead><tr>{ for heads.iter().map(|head| html! { <th scope="col">{ scene.translate(*head) }</th> }) }</tr></thead>
            <tbody>{ for rows.into_iter().map(row) }</tbody>
        </table>
    }
}
