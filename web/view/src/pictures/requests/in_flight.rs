//! The chart of an adaptive concurrency limit at work: the calls in flight over time, and a dot
//! where the limit refused one more. The trace does not record the limit itself.

use crate::chart::Scale;
use crate::chart::line::{LineChart, Series};
use crate::frame::Frame;
use crate::numbers::format_trimmed;
use crate::pictures::{Canvas, recent_events};
use crate::text::Text;
use switchyard_api::clock::Time;
use switchyard_api::failure::Failure;
use switchyard_api::trace::{EventKind, ResilienceEvent};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder};

/// The number of periods into which the time axis is divided. Each has at most one point of a kind.
const PERIODS: u64 = 80;

/// Returns the number of calls in flight, if the run has a single client with an adaptive limit.
pub fn count(frame: &Frame) -> Option<f64> {
    let world = frame.world();
    let mut groups = world.clients();
    let group = groups.next()?;
    if group.count() != 1 || groups.next().is_some() {
        return None;
    }
    // A deadline, a cancellation or a hedge ends calls without an event, so their history cannot
    // be counted.
    let client = frame.view.metrics.resilience.as_ref()?.policies.client;
    let gives_up = client.is_some_and(|it| it.deadline.is_some() || it.cancel);
    if gives_up || group.retry_schedule().hedge.is_some() {
        return None;
    }

    let mut guards = group.guard_policies().iter();
    let index = guards.position(|guard| matches!(guard.key(), "aimd" | "gradient"))?;
    let (_, [in_flight, _]) = group.guard_state(index)?;
    Some(in_flight)
}

pub fn draw(svg: &mut SvgBuilder, canvas: &Canvas, area: Area) -> Scale {
    let end = canvas.axis_end();
    let [peaks, refusals] = history(canvas.frame, end.0 / PERIODS + 1);
    let series = |name, points, style| Series::stepped(canvas.translate(name), points, style);
    let lines = [
        series(Text::RequestsPeakInFlight, peaks, Style::line(Colour::Indigo, 2.0)),
        Series {
            marker: Some((0, Colour::Orange)),
            ..series(
                Text::RequestsRefusedAtLimit,
                refusals,
                Style::line(Colour::Orange, 1.0).opacity(0.0),
            )
        },
    ];
    let title = canvas.translate(Text::RequestsInFlightChart);
    let top = (Series::peak(&lines, 1.0) * 0.55).ceil() * 2.0;
    LineChart::new(title, &lines, (Time::ZERO, end), top, |value| format_trimmed(value, 1))
        .draw(svg, area)
}

/// Returns the most calls in flight in each `period` (in microseconds), and the number at the last
/// refusal of each. The count runs back from the present, because old events are not read.
fn history(frame: &Frame, period: u64) -> [Vec<(Time, f64)>; 2] {
    let mut in_flight = count(frame).unwrap_or(0.0);
    let mut peaks = vec![(frame.view.now, in_flight)];
    let mut refusals: Vec<(Time, f64)> = Vec::new();
    let trace = frame.trace();
    for event in recent_events::events_since(frame, &trace, Time::ZERO).rev() {
        let start = Time(event.at.0 - event.at.0 % period);
        match peaks.last_mut() {
            Some((at, peak)) if *at == start => *peak = peak.max(in_flight),
            _ => peaks.push((start, in_flight)),
        }

        match (&event.kind, event.kind.resilience_event()) {
            (EventKind::TaskArrived { .. }, _) => in_flight -= 1.0,
            (
                _,
                Some(
                    ResilienceEvent::RequestAnswered { .. }
                    | ResilienceEvent::AttemptFailed { task: Some(_), .. },
                ),
            ) => in_flight += 1.0,
            (_, Some(ResilienceEvent::RequestFailed { reason: Failure::ConcurrencyLimit, .. }))
                if refusals.last().is_none_or(|(at, _)| *at >= Time(start.0 + period)) =>
            {
                refusals.push((event.at, in_flight));
            }
            _ => {}
        }
    }
    peaks.reverse();
    refusals.reverse();
    [peaks, refusals]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pictures::test_support::player;

    #[test]
    fn the_history_has_the_counts_that_the_client_had() {
        for key in ["limit-aimd", "limit-gradient"] {
            let mut player = player(key);
            player.seek(Time::NEVER);
            let [_, refusals] = history(&player.frame(), 2_000_000);
            assert!(refusals.len() > 3, "{key}");
            for (at, in_flight) in refusals {
                player.seek(at);
                assert_eq!(count(&player.frame()), Some(in_flight), "{key} at {at:?}");
            }
        }
    }
}
