//! The suspicion of the worker in question from heartbeat to heartbeat, below the threshold at which it is declared dead.

use super::circle::heart;
use super::model::DetectorModel;
use super::{draw_title, lanes};
use crate::chart::Scale;
use crate::numbers::{format_seconds, format_trimmed};
use crate::parts::{small_style, text_width};
use crate::subject::Canvas;
use crate::subject::past;
use crate::text::Text;
use switchyard::clock::{Duration, Time};
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle};

/// The top of the axis, in thresholds.
const TOP: f64 = 1.25;

pub fn draw(pen: &mut SvgBuilder, canvas: &Canvas, watch: &DetectorModel, area: Area) {
    let world = past::world(canvas.frame);
    let now = canvas.frame.view.now;
    let values = watch.policy.keyed_values();
    let (title, text, threshold) = match watch.policy.key() {
        "phi_accrual" => (Text::DetectorPhiOf, Text::DetectorThreshold, format_trimmed(values.real("threshold"), 1)),
        "chen" => (
            Text::DetectorScheduleOf,
            Text::DetectorMargin,
            format_seconds((watch.period + values.duration("margin")).as_secs_f64()),
        ),
        _ => (Text::DetectorSilenceOf, Text::DetectorTimeout, format_seconds(values.duration("timeout").as_secs_f64())),
    };
    let room = draw_title(pen, area, &canvas.fill(title, &[&Font::bold(13.0).cut(&watch.focus.name, 60.0)]));
    let silences = world.silences(watch.focus.id);
    // The axis stands still soon after a deadline that has passed.
    let deadline = world.heartbeat_deadline(watch.focus.id).unwrap_or(now);
    let end = now.min(deadline + watch.periods(3)) + watch.period;
    let heard = silences.last().map_or(now, |silence| silence[0].0);
    let from = watch.periods_before(end, 14).min(watch.periods_before(heard, 4));
    let left = text_width(small_style(), &threshold) + 8.0;
    let inner = Area::new(room.x + left, room.y + 16.0, room.width - left, (room.height - 54.0).max(10.0));
    let scale = Scale { area: inner, span: (from, end.max(from + watch.periods(14))), range: (0.0, TOP) };
    let y = scale.y(1.0);
    pen.line([inner.x, inner.bottom(), inner.right(), inner.bottom()], Style::line(Colour::Line, 1.0));
    pen.text(inner.x - 6.0, inner.bottom() + 3.0, small_style().end(), "0");
    pen.text(inner.x - 6.0, y + 4.0, small_style().end(), &threshold);
    pen.line([inner.x, y, inner.right(), y], Style::line(Colour::Text, 1.3).dash("5 4"));
    lanes::marks(pen, canvas, watch, scale);
    let points = silences.iter().flatten().map(|(at, value)| (*at, f64::from(*value)));
    pen.polyline(&clip_curve(scale, &points.collect::<Vec<_>>()), Style::line(Colour::Accent, 2.2));
    pen.haloed(
        (inner.x + 4.0, y - 4.0),
        TextStyle::new(12.0, Colour::Text).bold(),
        Colour::Panel,
        canvas.translate(text),
    );
    for verdict in watch.verdicts.iter().rev().filter(|it| it.node == watch.focus.id && it.from >= from).take(24) {
        pen.circle(
            scale.x(verdict.from),
            y,
            4.5,
            Style::fill(if verdict.failed_at.is_some() { Colour::Text } else { Colour::Bad }),
        );
    }
    beats(pen, canvas, watch, silences.iter().map(|silence| silence[0].0).collect(), scale);
}

/// Below the scale, a heart for each heartbeat that came and a hollow one for each that is overdue; below them the time.
fn beats(pen: &mut SvgBuilder, canvas: &Canvas, watch: &DetectorModel, heard: Vec<Time>, scale: Scale) {
    let y = scale.area.bottom() + 10.0;
    let now = canvas.frame.view.now;
    let last = heard.last().copied().unwrap_or(now);
    for at in heard.into_iter().filter(|at| *at > scale.span.0) {
        heart(pen, (scale.x(at), y), Style::fill(Colour::Term1));
    }
    let missed = (1..40).map(|count| last + watch.periods(count));
    for at in missed.take_while(|at| *at + Duration(watch.period.0 / 2) < now && *at < scale.span.1) {
        heart(pen, (scale.x(at), y), Style::line(Colour::Strong, 1.0));
    }
    Scale { area: Area { height: scale.area.height + 18.0, ..scale.area }, ..scale }.draw_round_axis(pen);
}

/// The curve within the scale: it runs along the top while it is above.
fn clip_curve(scale: Scale, points: &[(Time, f64)]) -> Vec<(f64, f64)> {
    let mut line = Vec::new();
    for pair in points.windows(2).filter(|pair| pair[0].0 >= scale.span.0) {
        let (from, low) = pair[0];
        let (to, high) = pair[1];
        line.push((scale.x(from), scale.y(low)));
        if low < TOP && high > TOP {
            let share = (TOP - low) / (high.min(1e9) - low);
            line.push((scale.x(from + Duration((to.since(from).0 as f64 * share) as u64)), scale.y(TOP)));
        }
    }
    line.extend(points.last().map(|(at, value)| (scale.x(*at), scale.y(*value))));
    line
}
