//! Miniatures of failure detection and overload.

use super::{CONTENT, bold, draw_block, draw_failed_arrow, first_time, time_slice};
use anyhow::{Context as _, Result, bail};
use switchyard_api::clock::{Duration, Time};
use switchyard_api::guard::Circuit;
use switchyard_api::ids::NodeId;
use switchyard_api::session::Session;
use switchyard_api::trace::{EventKind, MessageKind, ResilienceEvent, ResilienceMessage, Site};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder};
use switchyard_view::drawing::{draw_centred_label, draw_straight_arrow};
use switchyard_view::text::Lang;
use switchyard_view::wording::incident::circuit_text;

/// Draws the indirect probes that lead to the first suspicion.
pub fn indirect_probes(svg: &mut SvgBuilder, run: &mut Session, lang: Lang) -> Result<()> {
    let suspicion =
        run.trace().iter().find_map(|event| match (event.site, event.kind.resilience_event()?) {
            (Site::Worker(prober), ResilienceEvent::NodeSuspected { node }) => {
                Some((event.at, prober, node))
            }
            _ => None,
        });
    let (at, prober, suspect) = suspicion.context("no node is suspected")?;
    let helpers = last_helpers(run, prober, at);

    let draw_node = |svg: &mut SvgBuilder, (x, y): (f64, f64), node, colour| {
        svg.circle(x, y, 14.0, Style::fill(Colour::Panel).with_outline(colour, 1.2));
        draw_centred_label(
            svg,
            Area::centred_at((x, y), 28.0, 28.0),
            bold(colour),
            &[&run.node_name(node)],
        );
    };

    let (_, middle) = CONTENT.middle();
    for (index, helper) in helpers.iter().enumerate() {
        let (_, y) = CONTENT.inset(0.0, -5.0).cell(index, [1, helpers.len()], 0.0).middle();
        draw_straight_arrow(svg, (34.0, middle), (122.0, y), Colour::Accent);
        draw_failed_arrow(svg, (138.0, y), (240.0, middle + (y - middle) / 4.0), Colour::Accent);
        draw_node(svg, (138.0, y), *helper, Colour::Text);
    }
    draw_node(svg, (34.0, middle), prober, Colour::Text);
    draw_node(svg, (258.0, middle), suspect, Colour::Bad);
    svg.text(258.0, 86.0, bold(Colour::Bad).centred(), lang.pick("no answer", "没有应答"));
    Ok(())
}

/// Draws the rates of attempts and of timely answers, with their values in the run's second half.
pub fn lasting_overload(svg: &mut SvgBuilder, run: &mut Session, lang: Lang) -> Result<()> {
    let view = run.view();
    let trend = &view.metrics.clients().context("no clients")?.trend;
    let [_, attempts, _, answers] = &trend.lines[..] else { bail!("expected four series") };
    let [attempts, answers] = [attempts, answers].map(|counts| rates(counts, trend.width));

    let paused = first_time(run, |kind| matches!(kind, EventKind::NodePaused { .. }));
    let resumed = first_time(run, |kind| matches!(kind, EventKind::NodeResumed { .. }));
    let stall = time_slice(
        CONTENT,
        [Time::ZERO, view.now],
        paused.zip(resumed).context("no stall")?.into(),
    );
    svg.rect(stall, 0.0, Style::fill(Colour::Bad).fill_opacity(0.2));
    svg.text(stall.x - 4.0, 21.0, bold(Colour::Bad).right_aligned(), lang.pick("stall", "停顿"));

    let max = attempts.iter().copied().fold(1.0, f64::max);
    for (rates, colour, y, unit) in [
        (attempts, Colour::Orange, 56.0, lang.pick("attempts a second", "次尝试/秒")),
        (answers, Colour::Good, 87.0, lang.pick("answered in time", "次按时应答")),
    ] {
        draw_curve(svg, CONTENT, &rates, max, colour);
        let late = &rates[rates.len() / 2..];
        let mean = late.iter().sum::<f64>() / late.len() as f64;
        svg.text(
            CONTENT.right() - 4.0,
            y,
            bold(colour).right_aligned(),
            &format!("{mean:.0} {unit}"),
        );
    }
    Ok(())
}

/// Draws the server's backlog above the states of the circuit breaker.
pub fn breaker_states(svg: &mut SvgBuilder, run: &mut Session, lang: Lang) -> Result<()> {
    const SAMPLES: u64 = 48;
    let mut changes = vec![(Time::ZERO, Circuit::Closed)];
    for event in run.trace().iter() {
        if let Some(ResilienceEvent::CircuitChanged { state, .. }) = event.kind.resilience_event() {
            changes.push((event.at, state));
        }
    }
    let (last_change, _) = changes[1..].last().context("the breaker never opens")?;
    let end = Time(last_change.0 * 4 / 3);

    let (chart, band) = CONTENT.split_top(58.0, 6.0);
    for (index, (start, state)) in changes.iter().enumerate() {
        let next = changes.get(index + 1).map_or(end, |(at, _)| *at);
        let colour = match state {
            Circuit::Closed => Colour::Good,
            Circuit::HalfOpen => Colour::Orange,
            Circuit::Open => Colour::Bad,
        };
        let area = time_slice(band, [Time::ZERO, end], [*start, next]).inset(0.5, 0.0);
        draw_block(svg, area, colour, lang.translate(circuit_text(*state)));
    }

    let sample = |index| {
        run.seek(Time(end.0 * index / SAMPLES));
        run.view().tally.waiting as f64
    };
    let backlog: Vec<_> = (0..=SAMPLES).map(sample).collect();
    draw_curve(svg, chart, &backlog, backlog.iter().copied().fold(1.0, f64::max), Colour::Orange);
    svg.text(176.0, 26.0, bold(Colour::Orange), lang.pick("backlog", "积压"));
    Ok(())
}

/// Returns the workers that `prober` last asked to probe on its behalf before `until`.
fn last_helpers(run: &Session, prober: NodeId, until: Time) -> Vec<NodeId> {
    let request = MessageKind::Resilience(ResilienceMessage::ProbeRequest);
    let events =
        run.trace().iter().filter(|event| event.at < until && event.site == Site::Worker(prober));
    let requests: Vec<_> = events
        .filter_map(|event| match event.kind {
            EventKind::MessageSent { to: Site::Worker(to), what, .. } if what == request => {
                Some((event.at, to))
            }
            _ => None,
        })
        .collect();
    let last_round = requests.chunk_by(|(a, _), (b, _)| a == b).next_back().unwrap_or_default();
    last_round.iter().map(|(_, helper)| *helper).collect()
}

/// Converts counts in buckets of `width` to rates per second, each over about a second.
fn rates(counts: &[f32], width: Duration) -> Vec<f64> {
    let buckets = (1.0 / width.as_secs_f64()).round().max(1.0);
    let rate =
        |chunk: &[f32]| f64::from(chunk.iter().sum::<f32>()) / (buckets * width.as_secs_f64());
    // The last bucket is incomplete.
    counts[..counts.len().saturating_sub(1)].chunks_exact(buckets as usize).map(rate).collect()
}

/// Draws evenly spaced `values` as a line over a tinted area, with `max` at the top.
fn draw_curve(svg: &mut SvgBuilder, area: Area, values: &[f64], max: f64, colour: Colour) {
    let step = area.width / (values.len() as f64 - 1.0);
    let point = |(index, value): (usize, &f64)| {
        (area.x + step * index as f64, area.bottom() - area.height * value / max)
    };
    let mut points: Vec<_> = values.iter().enumerate().map(point).collect();
    svg.polyline(&points, Style::line(colour, 2.0));
    points.extend([(area.right(), area.bottom()), (area.x, area.bottom())]);
    svg.polyline(&points, Style::fill(colour).fill_opacity(0.1));
}
