//! Views of resilience: the dashboard below the stage (the animated picture of the run) and the
//! sections of its panel.
//!
//! | module | shows |
//! | --- | --- |
//! | `clients` | the clients' metrics, the chart of requests and attempts, failures by reason |
//! | `supervision` | detection, healing, alarms, availability |
//! | `remedy` | the headline above the stage, the slider that stalls a worker, and the remedies for an outage |

pub mod clients;
mod supervision;
mod remedy;

pub use remedy::headline;

use crate::state::Scene;
use crate::widgets::glossary::glossary_term;
use crate::widgets::stylesheet::Stylesheet;
use switchyard_api::clock::Time;
use switchyard_api::view::ResilienceView;
use switchyard_view::text::Text;
use switchyard_view::ticks;
use yew::{Html, html};

const STYLESHEET: &str = include_str!("resilience/style.css");
/// Minimum span of a chart's time axis, unless the run itself is shorter.
const AXIS_END_MIN: Time = Time(15_000_000);

/// Renders the style sheet, which applies for as long as it is mounted.
pub fn styles() -> Html {
    html! { <Stylesheet text={STYLESHEET} /> }
}

/// Renders the main sections of the resilience panel below the stage while the panels are closed.
pub fn dashboard(scene: &Scene, view: &ResilienceView) -> Html {
    html! {
        <>
            { styles() }
            if !scene.ui.shows_details() && scene.ui.embed.is_none() {
                <div class="board resilience" data-testid="board" role="group" aria-label={scene.translate(Text::Resilience)} tabindex="0">{ dashboard_content(scene, view) }</div>
            }
        </>
    }
}

pub(crate) fn dashboard_content(scene: &Scene, view: &ResilienceView) -> Html {
    html! {
        <>
            { supervision::alarms(scene, &view.alarms) }
            { view.healing.map(|metrics| supervision::healing_counts(scene, &metrics)) }
            if let Some(metrics) = &view.clients {
                { clients::overview(scene, metrics) }
                { clients::amplification_by_tier(scene, metrics) }
                if scene.ui.exercise.is_none() { <remedy::Controls ..scene.clone() /> }
                { clients::failure_counts(scene, metrics) }
            }
            { view.detector.as_ref().map(|metrics| supervision::detection_section(scene, metrics)) }
            { view.availability.as_ref().map(|metrics| supervision::availability_section(scene, metrics)) }
        </>
    }
}

/// Returns the end of the charts' time axis, which grows in occasional large steps.
fn time_axis_end(scene: &Scene) -> Time {
    ticks::timeline_end(scene.frame.view.now.max(AXIS_END_MIN)).min(scene.frame.view.until)
}

/// Renders metrics in large type. Each entry holds a test ID, a label and a value.
fn metric_tiles<const N: usize>(scene: &Scene, metrics: [(&'static str, Text, String); N]) -> Html {
    let metric_tile = |(id, label, value): (&'static str, Text, String)| html! { <div><dt>{ glossary_term(scene, label) }</dt><dd data-testid={id}>{ value }</dd></div> };
    html! { <dl class="bigs">{ for metrics.map(metric_tile) }</dl> }
}

/// Renders a table whose first column holds the row headings.
fn table(scene: &Scene, headings: &[Text], rows: Vec<Vec<String>>) -> Html {
    let row = |cells: Vec<String>| html! { <tr><th scope="row">{ &cells[0] }</th>{ for cells[1..].iter().map(|cell| html! { <td>{ cell }</td> }) }</tr> };
    html! {
        <table>
            <thead><tr>{ for headings.iter().map(|heading| html! { <th scope="col">{ scene.translate(*heading) }</th> }) }</tr></thead>
            <tbody>{ for rows.into_iter().map(row) }</tbody>
        </table>
    }
}
