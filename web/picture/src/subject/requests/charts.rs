//! Below the pipelines: goodput over time with the faults, and beside it the alarms, the times to answer or the queue.

use super::model::Model;
use crate::chart::Scale;
use crate::chart::line::{LineChart, Series};
use crate::chart::metrics::downsample;
use crate::numbers::{format_duration, format_seconds, format_trimmed};
use crate::parts::{GAP, card, centred_label, heading_style, label, small_style, text_width};
use crate::subject::Canvas;
use crate::subject::canvas::keyed_group;
use crate::subject::{past, waiting};
use crate::text::Text;
use crate::ticks;
use std::fmt::Write as _;
use switchyard::clock::{Duration, SECOND, Time};
use switchyard::ids::ClassId;
use switchyard::trace::{EventKind, Incident, Site};
use switchyard::view::{AlarmView, Trend};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle, number};

/// The most answers that are drawn one by one.
const ANSWERS_MAX: usize = 700;

fn alarms<'a>(canvas: &Canvas<'a>) -> &'a [AlarmView] {
    canvas.frame.view.metrics.resilience.as_ref().map_or(&[], |view| &view.alarms)
}

pub fn has_alarms(canvas: &Canvas) -> bool {
    !alarms(canvas).is_empty()
}

pub fn has_second_chart(canvas: &Canvas) -> bool {
    canvas.area.width >= 900.0 && canvas.area.height >= 420.0
}

pub fn draw(pen: &mut SvgBuilder, canvas: &Canvas, model: &Model, area: Area) {
    let (first, second) = area.split_left(area.width * if has_second_chart(canvas) { 0.64 } else { 1.0 }, GAP);
    let room = if area.height < 140.0 { first } else { card(pen, first) };
    let Some(layer) = model.layers.first() else { return };
    // Hedging is about the tail, not about goodput.
    if layer.hedge.is_some() && !has_second_chart(canvas) {
        return answers(pen, canvas, &layer.classes, layer.hedge, room);
    }
    goodput(pen, canvas, room);
    if !has_second_chart(canvas) {
        return;
    }
    let room = if area.height < 140.0 { second } else { card(pen, second) };
    if has_alarms(canvas) {
        alarm_rows(pen, canvas, room)
    } else if layer.timeout.is_none() && model.layers.len() == 1 {
        answers(pen, canvas, &layer.classes, layer.hedge, room)
    } else {
        let scale = waiting::chart(pen, canvas, Text::RequestsQueueChart, room);
        draw_now_line(pen, canvas, scale);
    }
}

/// A staircase of the means of buckets, joined until each step is at least `least` wide.
fn steps(values: &[f32], bucket: Duration, least: u64, factor: f64) -> Vec<(Time, f64)> {
    let count = least.div_ceil(bucket.0.max(1)).max(1);
    let values: Vec<_> = values.iter().map(|value| f64::from(*value) * factor).collect();
    let means = downsample(&values, count as usize);
    let end = (means.len() as u64 * count).min(values.len() as u64);
    let mut points: Vec<_> = (0..).zip(means).map(|(at, mean)| (Time(at * count * bucket.0), mean)).collect();
    points.extend(points.last().map(|last| (Time(end * bucket.0), last.1)));
    points
}

fn goodput(pen: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    let Some(trend) = canvas.frame.view.metrics.clients().map(|figures| &figures.trend) else { return };
    let span = (Time::ZERO, canvas.axis_end());
    let least = (span.1.0 / 128).max(if span.1.0 > 20 * SECOND { SECOND } else { 0 });
    let rate =
        |trend: &Trend, line: usize| steps(&trend.lines[line], trend.width, least, 1.0 / trend.width.as_secs_f64());
    let [asked, sent, answered] = [0, 1, 3].map(|line| rate(trend, line));
    let ghost =
        canvas.baseline_series(span.1, |it| it.view.metrics.clients().map(|it| rate(&it.trend, 3)).unwrap_or_default());
    let line = |name, points, style| Series::stepped(canvas.translate(name), points, style);
    let fill = Some(Style::fill(Colour::Good).fill_opacity(0.14));
    let lines = [
        line(Text::Requests, asked, Style::line(Colour::Soft, 1.0).dash("3 3")),
        line(Text::Attempts, sent, Style::line(Colour::Class1, 1.3)),
        Series { fill, ..line(Text::RequestsInTime, answered, Style::line(Colour::Good, 2.5)) },
    ];
    let lines: Vec<_> = ghost.into_iter().chain(lines).collect();
    let title = canvas.translate(if canvas.is_narrow() { Text::PerSecond } else { Text::RequestsChart });
    let scale = LineChart::new(title, &lines, span, axis_max(&lines), |value| format_trimmed(value, 1)).draw(pen, area);
    faults(pen, canvas, scale);
    draw_now_line(pen, canvas, scale);
}

/// The top of an axis, in finer steps than 1, 2, 5: a line should not lie in the lower half.
fn axis_max(lines: &[Series]) -> f64 {
    let most = Series::peak(lines, 1.0);
    let step = ticks::axis_max(most / 5.0);
    (most / step).ceil() * step
}

fn draw_now_line(pen: &mut SvgBuilder, canvas: &Canvas, scale: Scale) {
    let x = scale.x(canvas.frame.view.now);
    pen.line([x, scale.area.y, x, scale.area.bottom()], Style::line(Colour::Accent, 1.5));
}

fn faults(pen: &mut SvgBuilder, canvas: &Canvas, scale: Scale) {
    let frame = canvas.frame;
    let kind = TextStyle::new(12.0, Colour::Bad).bold();
    let mut free = f64::MIN;
    let faults = past::faults(frame);
    for fault in &faults[faults.len().saturating_sub(24)..] {
        let [from, to] = [fault.from, fault.to.unwrap_or(frame.view.now)].map(|at| scale.x(at));
        pen.rect(
            [from, scale.area.y, (to - from).max(1.5), scale.area.height],
            0.0,
            Style::fill(Colour::Bad).fill_opacity(0.13),
        );
        let name = fault.node.map(|node| frame.node_name(node)).unwrap_or_default();
        let text = format!("{name} {}", canvas.translate(fault.kind));
        if from >= free && from + text_width(kind, &text) <= scale.area.right() {
            pen.haloed((from + 2.0, scale.area.y + 9.0), kind, Colour::Panel, text.trim());
            free = from + text_width(kind, &text) + 8.0;
        }
    }
}

/// A dot for each answer to a first try, and a larger diamond for each that took more.
fn answers(pen: &mut SvgBuilder, canvas: &Canvas, classes: &[ClassId], hedge: Option<Duration>, area: Area) {
    let trace = canvas.frame.trace();
    let events = past::events_since(canvas.frame, &trace, Time::ZERO).rev().filter_map(|event| {
        match (&event.kind, event.site) {
            (EventKind::Resilience(incident), Site::Client(class)) if classes.contains(&class) => match **incident {
                Incident::RequestAnswered { attempts, latency, .. } => {
                    Some((event.at, latency.as_secs_f64(), attempts > 1))
                }
                _ => None,
            },
            _ => None,
        }
    });
    let answers: Vec<_> = events.take(ANSWERS_MAX).collect();
    let top = ticks::axis_max(answers.iter().map(|answer| answer.1).fold(0.01, f64::max));
    let line = |name, colour| Series::new(canvas.translate(name), Vec::new(), Style::line(colour, 4.0));
    let again = if hedge.is_some() { Text::RequestsCopies } else { Text::RequestsRetries };
    let lines = [line(Text::RequestsFirst, Colour::Class0), line(again, Colour::Class1)];
    let title = canvas.translate(Text::RequestsAnswerChart);
    let scale = LineChart::new(title, &lines, (Time::ZERO, canvas.axis_end()), top, format_seconds).draw(pen, area);
    let mut paths = [String::new(), String::new()];
    for (at, latency, is_retried) in answers {
        let shape = if is_retried { "m0 -4l4 4l-4 4l-4 -4z" } else { "m-1 -1h2v2h-2z" };
        let _ = write!(paths[usize::from(is_retried)], "M{} {}{shape}", number(scale.x(at)), number(scale.y(latency)));
    }
    pen.path(&paths[0], Style::fill(Colour::Class0));
    pen.path(&paths[1], Style::fill(Colour::Class1));
    if let Some(delay) = hedge {
        let y = scale.y(delay.as_secs_f64());
        pen.line([scale.area.x, y, scale.area.right(), y], Style::line(Colour::Text, 1.0).dash("4 3"));
        let text = canvas.fill(Text::RequestsCopyAfter, &[&format_duration(delay)]);
        pen.haloed((scale.area.right(), y.max(scale.area.y + 16.0) - 4.0), small_style().end(), Colour::Panel, &text);
    }
    draw_now_line(pen, canvas, scale);
}

pub fn alarm_state(alarm: &AlarmView) -> (Text, Colour) {
    match (alarm.firing, alarm.holds) {
        (true, _) => (Text::AlarmFiring, Colour::Bad),
        (false, true) => (Text::AlarmPending, Colour::Term3),
        (false, false) => (Text::AlarmQuiet, Colour::Soft),
    }
}

/// An alarm's name, with its state at the right end.
fn alarm(pen: &mut SvgBuilder, canvas: &Canvas, place: usize, area: Area) {
    let alarm = &alarms(canvas)[place];
    let (state, colour) = alarm_state(alarm);
    let kind = TextStyle::new(12.0, Colour::OnClass).bold();
    let (name, pill) = area.split_left(area.width - text_width(kind, canvas.translate(state)) - 14.0, 4.0);
    keyed_group(pen, &format!("alarm-{place}"), (0.0, 0.0), |pen| {
        label(pen, (name.x, name.y + 15.0), TextStyle::new(12.0, Colour::Text).bold(), name.width, &alarm.name);
        pen.rect(pill, 10.0, Style::fill(colour));
        centred_label(pen, pill, kind, &[canvas.translate(state)]);
    });
}

pub fn alarms_in_line(pen: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    let count = alarms(canvas).len().min((area.width / 140.0) as usize);
    for place in 0..count {
        let cell = area.cell(place, [count, 1], GAP);
        alarm(pen, canvas, place, Area { width: cell.width.min(200.0), height: 21.0, ..cell });
    }
}

fn alarm_rows(pen: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    label(pen, (area.x, area.y + 12.0), heading_style(), area.width, canvas.translate(Text::Alarms));
    let session = canvas.frame.session();
    let rows = area.split_top(22.0, 0.0).1;
    let count = alarms(canvas).len().min((rows.height / 54.0) as usize);
    for (place, (view, rule)) in alarms(canvas).iter().zip(&session.scenario().alarms).take(count).enumerate() {
        let row = rows.cell(place, [1, count.max(2)], 0.0);
        alarm(pen, canvas, place, Area { height: 21.0, ..row });
        let bound = rule.above.or(rule.below).unwrap_or(0.0);
        let value = view.value.unwrap_or(0.0);
        let bar = Area::new(row.x, row.y + 26.0, row.width, 8.0);
        let most = (2.0 * bound).max(value).max(1e-9);
        pen.rect(bar, 3.0, Style::fill(Colour::Line));
        pen.rect(Area { width: bar.width * value / most, ..bar }, 3.0, Style::fill(alarm_state(view).1));
        let x = bar.x + bar.width * bound / most;
        pen.line([x, bar.y - 3.0, x, bar.bottom() + 3.0], Style::line(Colour::Text, 2.0));
        let text = if rule.above.is_some() { Text::RequestsAlarmAbove } else { Text::RequestsAlarmBelow };
        let value = format_trimmed(view.value.unwrap_or(f64::NAN), 1);
        label(
            pen,
            (row.x, row.y + 50.0),
            small_style(),
            row.width,
            &canvas.fill(text, &[&value, &format_trimmed(bound, 2)]),
        );
    }
}
