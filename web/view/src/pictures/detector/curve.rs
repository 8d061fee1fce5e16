//! Plots the failure detector's suspicion of the focused worker between heartbeats, and the
//! threshold at which the worker is declared dead.

use super::circle::draw_heart;
use super::model::DetectorModel;
use super::{draw_title, timelines};
use crate::chart::Scale;
use crate::drawing::{small_style, text_width};
use crate::numbers::{format_seconds, format_trimmed};
use crate::pictures::Canvas;
use crate::text::Text;
use switchyard_api::clock::{Duration, Time};
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle};

/// The top of the y axis, as a multiple of the threshold.
const Y_MAX: f64 = 1.25;

pub fn draw(svg: &mut SvgBuilder, canvas: &Canvas, model: &DetectorModel, area: Area) {
    // The simulation behind the frame (the snapshot of the run) being drawn.
    let world = canvas.frame.world();
    let now = canvas.frame.view.now;
    let values = model.policy.keyed_values();
    let (title, text, threshold) = match model.policy.key() {
        "phi_accrual" => (
            Text::DetectorPhiOf,
            Text::DetectorThreshold,
            format_trimmed(values.real("threshold"), 1),
        ),
        "chen" => (
            Text::DetectorScheduleOf,
            Text::DetectorMargin,
            format_seconds((model.period + values.duration("margin")).as_secs_f64()),
        ),
        _ => (
            Text::DetectorSilenceOf,
            Text::DetectorTimeout,
            format_seconds(values.duration("timeout").as_secs_f64()),
        ),
    };
    let body = draw_title(
        svg,
        area,
        &canvas
            .translate_with(title, &[&Font::bold(13.0).truncate(&model.focused_worker.name, 60.0)]),
    );

    // Each silence is a curve of (time, suspicion) that starts at a heartbeat.
    let silences = world.heartbeat_gaps(model.focused_worker.id);
    // Stop scrolling the axis soon after a missed deadline.
    let deadline = world.heartbeat_deadline(model.focused_worker.id).unwrap_or(now);
    let end = now.min(deadline + model.periods(3)) + model.period;
    let last_heartbeat = silences.last().map_or(now, |silence| silence[0].0);
    let from = model.periods_before(end, 14).min(model.periods_before(last_heartbeat, 4));
    let left = text_width(small_style(), &threshold) + 8.0;
    let inner =
        Area::new(body.x + left, body.y + 16.0, body.width - left, (body.height - 54.0).max(10.0));
    let scale =
        Scale { area: inner, span: (from, end.max(from + model.periods(14))), range: (0.0, Y_MAX) };

    let y = scale.y(1.0);
    svg.line(
        [inner.x, inner.bottom(), inner.right(), inner.bottom()],
        Style::line(Colour::Line, 1.0),
    );
    svg.text(inner.x - 6.0, inner.bottom() + 3.0, small_style().right_aligned(), "0");
    svg.text(inner.x - 6.0, y + 4.0, small_style().right_aligned(), &threshold);
    svg.line([inner.x, y, inner.right(), y], Style::line(Colour::Text, 1.3).dash("5 4"));

    // The same marks as on the workers' timelines.
    timelines::draw_failure_marks(svg, canvas, model, scale);
    let points = silences.iter().flatten().map(|(at, value)| (*at, f64::from(*value)));
    svg.polyline(&clip_curve(scale, &points.collect::<Vec<_>>()), Style::line(Colour::Accent, 2.2));
    svg.haloed_text(
        (inner.x + 4.0, y - 4.0),
        TextStyle::new(12.0, Colour::Text).bold(),
        Colour::Panel,
        canvas.translate(text),
    );

    // A dot for each time (`from`) that the worker was declared dead. Without `failed_at`, that was
    // a false alarm.
    for verdict in model
        .death_verdicts
        .iter()
        .rev()
        .filter(|it| it.node == model.focused_worker.id && it.from >= from)
        .take(24)
    {
        svg.circle(
            scale.x(verdict.from),
            y,
            4.5,
            Style::fill(if verdict.failed_at.is_some() { Colour::Text } else { Colour::Bad }),
        );
    }

    draw_heartbeats(
        svg,
        canvas,
        model,
        silences.iter().map(|silence| silence[0].0).collect(),
        scale,
    );
}

/// Draws a heart below the plot for each heartbeat received and a hollow one for each that is
/// overdue, and then the time axis.
fn draw_heartbeats(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    model: &DetectorModel,
    heartbeats: Vec<Time>,
    scale: Scale,
) {
    let y = scale.area.bottom() + 10.0;
    let now = canvas.frame.view.now;
    let last = heartbeats.last().copied().unwrap_or(now);
    for at in heartbeats.into_iter().filter(|at| *at > scale.span.0) {
        draw_heart(svg, (scale.x(at), y), Style::fill(Colour::Accent));
    }
    let missed = (1..40).map(|count| last + model.periods(count));
    for at in missed.take_while(|at| *at + Duration(model.period.0 / 2) < now && *at < scale.span.1)
    {
        draw_heart(svg, (scale.x(at), y), Style::line(Colour::StrongLine, 1.0));
    }
    Scale { area: Area { height: scale.area.height + 18.0, ..scale.area }, ..scale }
        .draw_default_axis(svg);
}

/// Converts `points` to pixels. Parts of the curve that exceed the y axis's range run along the top
/// of the chart.
fn clip_curve(scale: Scale, points: &[(Time, f64)]) -> Vec<(f64, f64)> {
    let mut line = Vec::new();
    for pair in points.windows(2).filter(|pair| pair[0].0 >= scale.span.0) {
        let (from, start_value) = pair[0];
        let (to, end_value) = pair[1];
        line.push((scale.x(from), scale.y(start_value)));
        if start_value < Y_MAX && end_value > Y_MAX {
            let share = (Y_MAX - start_value) / (end_value.min(1e9) - start_value);
            line.push((
                scale.x(from + Duration((to.since(from).0 as f64 * share) as u64)),
                scale.y(Y_MAX),
            ));
        }
    }
    line.extend(points.last().map(|(at, value)| (scale.x(*at), scale.y(*value))));
    line
}
