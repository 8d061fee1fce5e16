//! The clients' metrics and states.

use super::{axis_end, large_metrics, table};
use crate::state::{Command, Scene};
use crate::widgets::plot::plot;
use switchyard::clock::SECOND;
use switchyard::guard::Circuit;
use switchyard::ids::ClassId;
use switchyard::view::{ClientFigures, ClientView, FailureCount, LayerFigures, Trend};
use switchyard_picture::chart::metrics::requests_chart;
use switchyard_picture::numbers::{format_decimal, format_percent, format_seconds, format_trimmed};
use switchyard_picture::text::Text;
use switchyard_picture::wording::incident::{circuit_text, failure_texts};
use yew::{Html, html};

/// The most clients of a class that have a dot on the stage.
const DOTS_MAX: usize = 24;

/// Requests, attempts, attempts served and answers in time, each a second, over the last two seconds or the last bucket.
pub(super) fn recent_rates(trend: &Trend) -> [f64; 4] {
    let buckets = (2 * SECOND / trend.width.0).max(1) as usize;
    [0, 1, 2, 3].map(|line| {
        let last = trend.lines[line].rchunks(buckets).next().unwrap_or(&[0.0]);
        f64::from(last.iter().sum::<f32>()) / last.len() as f64 / trend.width.as_secs_f64()
    })
}

pub(super) fn overview(scene: &Scene, figures: &ClientFigures) -> Html {
    let [asked, _, served, answered] =
        recent_rates(&figures.trend).map(|rate| format_trimmed(rate, u32::from(rate < 10.0)));
    let shown = [
        ("asked", Text::AskedNow, asked),
        ("served", Text::ThroughputNow, served),
        ("goodput", Text::GoodputNow, answered),
        ("amplification", Text::Amplification, format_decimal(figures.amplification, 2)),
        ("wasted", Text::Wasted, format!("{} %", format_percent(figures.wasted))),
        ("client-p99", Text::ClientP99, format_seconds(figures.latency.p99)),
    ];
    html! { <div class="duo">{ large_metrics(scene, shown) }{ plot(scene, requests_chart(&figures.trend, axis_end(scene)), None) }</div> }
}

/// The amplification of each layer, where there are several.
pub(super) fn layers(scene: &Scene, figures: &ClientFigures) -> Option<Html> {
    let layer = |it: &LayerFigures| html! { <span>{ format!("{} × {}", scene.frame.class_name(scene.ui.lang, it.class), format_decimal(it.amplification, 1)) }</span> };
    (figures.layers.len() > 1).then(|| html! { <p class="row" data-testid="layers"><b>{ scene.translate(Text::Amplification) }</b>{ for figures.layers.iter().map(layer) }</p> })
}

/// Each reason leads to the last request that failed for it.
pub(super) fn failures(scene: &Scene, figures: &ClientFigures) -> Html {
    let reason = |count: &FailureCount| {
        html! {
            <button key={count.reason as usize} class="link" data-testid="failure" title={scene.translate(Text::SeeWhy)} onclick={count.last.map(|seq| scene.on(Command::ExplainEvent(seq)))}>
                { format!("{} × {}", scene.translate(failure_texts(count.reason)[0]), count.requests) }
            </button>
        }
    };
    html! {
        <p class="row"><b>{ scene.translate(Text::FailedRequests) }</b>
            if figures.failures.is_empty() { <span class="soft">{ scene.translate(Text::NoneYet) }</span> } else { <>{ for figures.failures.iter().map(reason) }</> }
        </p>
    }
}

pub(crate) fn tables(scene: &Scene, figures: &ClientFigures) -> Html {
    let name = |class| scene.frame.class_name(scene.ui.lang, class);
    let layer = |it: &LayerFigures| {
        let counts =
            [it.requests, it.answered, it.failed, it.requests - it.answered - it.failed].map(|count| count.to_string());
        [&[name(it.class)], &counts[..], &[format_decimal(it.amplification, 2)]].concat()
    };
    let client = |it: &ClientView| {
        let circuit = it.circuit.map_or("–", |state| scene.translate(circuit_text(state)));
        let limit = it.limit.map_or("–".to_owned(), |limit| limit.to_string());
        vec![
            format!("{} {}", name(it.class), it.number + 1),
            scene.translate(state(it).1).to_owned(),
            it.open.to_string(),
            circuit.to_owned(),
            limit,
        ]
    };
    html! {
        <div class="tables">
            { table(scene, &[Text::Layer, Text::Requests, Text::InTime, Text::FailedShort, Text::OpenRequests, Text::Amplification], figures.layers.iter().map(layer).collect()) }
            { table(scene, &[Text::OneClient, Text::ClientState, Text::OpenRequests, Text::Breaker, Text::InFlightLimit], figures.each.iter().take(128).map(client).collect()) }
        </div>
    }
}

/// Its class of style, and its name.
fn state(client: &ClientView) -> (&'static str, Text) {
    if client.retrying > 0 {
        ("retries", Text::ClientRetries)
    } else if client.open > 0 {
        ("waits", Text::ClientWaits)
    } else if client.gave_up {
        ("gave-up", Text::ClientGaveUp)
    } else {
        ("", Text::Idle)
    }
}

/// Beside a class on the stage: how many of its requests wait, retry and were given up, and a dot for each of several clients.
pub fn marks(scene: &Scene, figures: &ClientFigures, class: ClassId) -> Html {
    let sum = |read: fn(&LayerFigures) -> u64| {
        figures.layers.iter().filter(|layer| layer.class == class).map(read).sum::<u64>()
    };
    let counts = [
        ("waits", Text::ClientWaits, sum(|it| it.requests - it.answered - it.failed - it.retrying)),
        ("retries", Text::ClientRetries, sum(|it| it.retrying)),
        ("gave-up", Text::ClientGaveUp, sum(|it| it.failed)),
    ];
    let own: Vec<_> = figures.each.iter().filter(|client| client.class == class).take(DOTS_MAX).collect();
    let circuit = own.iter().filter_map(|client| client.circuit).max().filter(|state| *state != Circuit::Closed);
    html! {
        <span class="patience" data-testid="patience">
            { for counts.map(|(class, label, count)| html! { <span title={scene.translate(label)}><i {class}></i><b>{ count }</b><small>{ scene.translate(label) }</small></span> }) }
            if own.len() > 1 { <span class="each" aria-hidden="true">{ for own.iter().map(|client| html! { <i class={state(client).0}></i> }) }</span> }
            if let Some(state) = circuit { <em>{ scene.fill(Text::BreakerIs, &[scene.translate(circuit_text(state))]) }</em> }
        </span>
    }
}
