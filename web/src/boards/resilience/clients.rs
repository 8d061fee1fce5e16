//! Renders the simulated clients' metrics and states.

use super::{metric_tiles, table, time_axis_end};
use crate::state::{Command, Scene};
use crate::widgets::plot::plot;
use switchyard_api::clock::MICROS_PER_SECOND;
use switchyard_api::view::{ClientMetrics, ClientView, FailureCount, TierMetrics, Trend};
use switchyard_view::chart::metrics::requests_chart;
use switchyard_view::numbers::{
    NO_VALUE, format_client_p99, format_decimal, format_percent, format_trimmed,
};
use switchyard_view::text::Text;
use switchyard_view::wording::incident::{circuit_text, failure_label_and_explanation};
use yew::{Html, html};

/// Maximum number of rows in the table of clients.
const CLIENT_ROWS_MAX: usize = 128;

/// The clients' traffic, in events per second.
pub(super) struct Rates {
    /// New requests.
    pub requests: f64,
    /// Attempts, including retries.
    pub attempts: f64,
    /// Attempts served (throughput).
    pub served: f64,
    /// Requests answered in time (goodput).
    pub answered: f64,
}

/// Returns the mean rates over the last two seconds, or over the last bucket if that is longer.
/// `trend` has one time series for each field of [`Rates`].
pub(super) fn recent_rates(trend: &Trend) -> Rates {
    let buckets = (2 * MICROS_PER_SECOND / trend.width.0).max(1) as usize;
    let rate = |line: usize| {
        let last = trend.lines[line].rchunks(buckets).next().unwrap_or(&[0.0]);
        f64::from(last.iter().sum::<f32>()) / last.len() as f64 / trend.width.as_secs_f64()
    };
    Rates { requests: rate(0), attempts: rate(1), served: rate(2), answered: rate(3) }
}

pub(super) fn overview(scene: &Scene, metrics: &ClientMetrics) -> Html {
    let rates = recent_rates(&metrics.trend);
    // Rates below 10 get one decimal place.
    let format_rate = |rate: f64| format_trimmed(rate, u32::from(rate < 10.0));
    let key_metrics = [
        ("asked", Text::RequestRateNow, format_rate(rates.requests)),
        ("served", Text::ThroughputNow, format_rate(rates.served)),
        ("goodput", Text::GoodputNow, format_rate(rates.answered)),
        ("amplification", Text::Amplification, format_decimal(metrics.amplification, 2)),
        ("wasted", Text::Wasted, format!("{} %", format_percent(metrics.wasted))),
        ("client-p99", Text::ClientP99, format_client_p99(metrics)),
    ];
    html! { <div class="duo">{ metric_tiles(scene, key_metrics) }{ plot(scene, requests_chart(&metrics.trend, time_axis_end(scene)), None) }</div> }
}

/// Renders the retry amplification of each service tier (`metrics.layers`), or returns `None`
/// unless there are several tiers.
pub(super) fn amplification_by_tier(scene: &Scene, metrics: &ClientMetrics) -> Option<Html> {
    let render_tier = |tier: &TierMetrics| html! { <span>{ format!("{} × {}", scene.frame.class_name(scene.ui.lang, tier.class), format_decimal(tier.amplification, 1)) }</span> };
    (metrics.layers.len() > 1).then(|| html! { <p class="row" data-testid="layers"><b>{ scene.translate(Text::Amplification) }</b>{ for metrics.layers.iter().map(render_tier) }</p> })
}

/// Renders the failure counts by reason. Each reason links to the last request that failed for it.
pub(super) fn failure_counts(scene: &Scene, metrics: &ClientMetrics) -> Html {
    let reason = |count: &FailureCount| {
        html! {
            <button key={count.reason as usize} class="link" data-testid="failure" title={scene.translate(Text::SeeWhy)} onclick={count.last.map(|seq| scene.command_callback(Command::ExplainEvent(seq)))}>
                { format!("{} × {}", scene.translate(failure_label_and_explanation(count.reason)[0]), count.requests) }
            </button>
        }
    };
    html! {
        <p class="row"><b>{ scene.translate(Text::FailedRequests) }</b>
            if metrics.failures.is_empty() { <span class="soft">{ scene.translate(Text::NoneYet) }</span> } else { <>{ for metrics.failures.iter().map(reason) }</> }
        </p>
    }
}

/// Renders one table of the tiers, and one of the individual clients (`metrics.each`).
pub(crate) fn tier_and_client_tables(scene: &Scene, metrics: &ClientMetrics) -> Html {
    let name = |class| scene.frame.class_name(scene.ui.lang, class);
    let render_tier = |tier: &TierMetrics| {
        let counts = [
            tier.requests,
            tier.answered,
            tier.failed,
            tier.requests - tier.answered - tier.failed,
        ]
        .map(|count| count.to_string());
        [&[name(tier.class)], &counts[..], &[format_decimal(tier.amplification, 2)]].concat()
    };

    let render_client = |client: &ClientView| {
        let circuit = client.circuit.map_or(NO_VALUE, |state| scene.translate(circuit_text(state)));
        let in_flight_limit = client.limit.map_or(NO_VALUE.to_owned(), |limit| limit.to_string());
        vec![
            format!("{} {}", name(client.class), client.number + 1),
            scene.translate(state_label(client)).to_owned(),
            client.open.to_string(),
            circuit.to_owned(),
            in_flight_limit,
        ]
    };

    html! {
        <div class="tables">
            { table(scene, &[Text::Layer, Text::Requests, Text::AnsweredInTime, Text::FailedShort, Text::OpenRequests, Text::Amplification], metrics.layers.iter().map(render_tier).collect()) }
            { table(scene, &[Text::ClientSingular, Text::ClientState, Text::OpenRequests, Text::Breaker, Text::InFlightLimit], metrics.each.iter().take(CLIENT_ROWS_MAX).map(render_client).collect()) }
        </div>
    }
}

/// Returns the label for the state of `client`.
fn state_label(client: &ClientView) -> Text {
    if client.retrying > 0 {
        Text::ClientRetries
    } else if client.open > 0 {
        Text::ClientWaits
    } else if client.gave_up {
        Text::ClientGaveUp
    } else {
        Text::Idle
    }
}
