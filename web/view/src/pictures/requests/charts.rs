//! The charts below the diagram of requests flowing from clients to servers: goodput over time with
//! the faults, and next to it the alarms, the admissions, the calls in flight, the latencies or the
//! queue length.

use super::model::Model;
use super::{admissions, in_flight};
use crate::chart::Scale;
use crate::chart::line::{LineChart, Series};
use crate::chart::metrics::downsample;
use crate::drawing::{
    GAP, draw_card_background, draw_centred_label, draw_label, heading_style, small_style,
    text_width,
};
use crate::frame::Frame;
use crate::numbers::{format_duration, format_seconds, format_trimmed};
use crate::pictures::canvas::keyed_group;
use crate::pictures::{Canvas, Parts};
use crate::pictures::{recent_events, waiting_chart};
use crate::text::Text;
use crate::ticks;
use crate::timeline::periods::Condition;
use std::fmt::Write as _;
use switchyard_api::clock::{Duration, MICROS_PER_SECOND, Time};
use switchyard_api::ids::ClassId;
use switchyard_api::trace::{EventKind, ResilienceEvent, Site};
use switchyard_api::view::AlarmView;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle, svg_number};

/// The maximum number of responses in the latency scatter plot.
const ANSWERS_MAX: usize = 700;
/// The maximum number of recent faults that are marked in the chart.
const FAULTS_MAX: usize = 24;

// Indices into `Trend::lines`, the clients' time series, whose buckets last `Trend::width`.
const REQUESTED_LINE: usize = 0;
const SENT_LINE: usize = 1;
const ANSWERED_LINE: usize = 3;

fn alarms<'a>(canvas: &Canvas<'a>) -> &'a [AlarmView] {
    canvas.frame.view.metrics.resilience.as_ref().map_or(&[], |view| &view.alarms)
}

pub fn has_alarms(canvas: &Canvas) -> bool {
    !alarms(canvas).is_empty()
}

pub fn has_second_chart(canvas: &Canvas) -> bool {
    // The goodput does not show an adaptive limit, so its chart is kept in a low picture too.
    canvas.area.width >= 900.0
        && (canvas.area.height >= 420.0 || in_flight::count(canvas.frame).is_some())
}

pub fn draw(svg: &mut SvgBuilder, canvas: &Canvas, model: &Model, area: Area) {
    let (first, second) =
        area.split_left(area.width * if has_second_chart(canvas) { 0.64 } else { 1.0 }, GAP);
    let draw_card = |svg: &mut SvgBuilder, area: Area| {
        if area.height < 140.0 { area } else { draw_card_background(svg, area).inset(0.0, -7.0) }
    };
    let chart_area = draw_card(svg, first);
    let tier = &model.tier;
    // Hedging targets tail latency, so show the latencies instead of the goodput.
    let hedges = |run: &Frame| {
        run.world().clients().next().is_some_and(|group| group.retry_schedule().hedge.is_some())
    };
    if canvas.runs().any(hedges) && !has_second_chart(canvas) {
        return draw_latencies(svg, canvas, &tier.classes, tier.hedge, chart_area);
    }
    // A rate limit acts within a second, which the goodput's steps cannot show.
    if admissions::has_rate_limit(canvas.frame) && !has_second_chart(canvas) {
        return admissions::draw(svg, canvas, chart_area);
    }
    draw_goodput(svg, canvas, chart_area);
    if !has_second_chart(canvas) {
        return;
    }
    let chart_area = draw_card(svg, second);
    if has_alarms(canvas) {
        draw_alarm_rows(svg, canvas, chart_area)
    } else if admissions::has_rate_limit(canvas.frame) {
        admissions::draw(svg, canvas, chart_area)
    } else if in_flight::count(canvas.frame).is_some() {
        let scale = in_flight::draw(svg, canvas, chart_area);
        draw_faults(svg, canvas, scale);
        draw_now_line(svg, canvas, scale);
    } else if tier.timeout.is_none() {
        draw_latencies(svg, canvas, &tier.classes, tier.hedge, chart_area)
    } else {
        let scale = waiting_chart::draw_chart(svg, canvas, Text::RequestsQueueChart, chart_area);
        draw_now_line(svg, canvas, scale);
    }
}

/// Returns the points of a step chart of `values` times `factor`. Adjacent buckets are averaged
/// until each step lasts at least `min_step_micros`.
fn steps(values: &[f32], bucket: Duration, min_step_micros: u64, factor: f64) -> Vec<(Time, f64)> {
    let count = min_step_micros.div_ceil(bucket.0.max(1)).max(1);
    let values: Vec<_> = values.iter().map(|value| f64::from(*value) * factor).collect();
    let means = downsample(&values, count as usize);
    let end = (means.len() as u64 * count).min(values.len() as u64);
    let mut points: Vec<_> =
        (0..).zip(means).map(|(at, mean)| (Time(at * count * bucket.0), mean)).collect();
    points.extend(points.last().map(|(_, mean)| (Time(end * bucket.0), *mean)));
    points
}

fn draw_goodput(svg: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    let span = (Time::ZERO, canvas.axis_end());
    let min_step_micros =
        (span.1.0 / 128).max(if span.1.0 > 20 * MICROS_PER_SECOND { MICROS_PER_SECOND } else { 0 });
    let rate = |run: &Frame, line: usize| {
        let Some(clients) = run.view.metrics.clients() else { return Vec::new() };
        let trend = &clients.trend;
        steps(&trend.lines[line], trend.width, min_step_micros, 1.0 / trend.width.as_secs_f64())
    };
    let [requested, sent, answered] =
        [REQUESTED_LINE, SENT_LINE, ANSWERED_LINE].map(|line| rate(canvas.frame, line));
    let other_peak = Series::peak(&canvas.compared_series(&|run| rate(run, SENT_LINE)), 1.0);
    let mut lines = canvas.compared_series(&|run| rate(run, ANSWERED_LINE));
    let line = |name, points, style| Series::stepped(canvas.translate(name), points, style);
    let fill = Some(Style::fill(Colour::Good).fill_opacity(0.14));
    if canvas.interaction.shows(Parts::LOAD) {
        lines.extend([
            line(Text::Requests, requested, Style::line(Colour::MutedText, 1.0).dash("3 3")),
            line(Text::Attempts, sent, Style::line(Colour::Orange, 1.3)),
        ]);
    }
    let in_time = line(Text::RequestsInTime, answered, Style::line(Colour::Good, 2.5));
    lines.push(Series { fill, ..in_time });
    let is_crowded = canvas.is_narrow() || canvas.other_run.is_some();
    let title = canvas.translate(if is_crowded { Text::PerSecond } else { Text::RequestsChart });
    let top = axis_max(Series::peak(&lines, other_peak));
    let scale =
        LineChart::new(title, &lines, span, top, |value| format_trimmed(value, 1)).draw(svg, area);
    draw_faults(svg, canvas, scale);
    let [open_breakers, firing_alarms] = reactions(canvas.frame);
    draw_reactions(svg, scale, &open_breakers, canvas.translate(Text::MarkBreakerOpens));
    draw_reactions(svg, scale, &firing_alarms, canvas.translate(Text::MarkAlarm));
    draw_now_line(svg, canvas, scale);
}

/// Returns the maximum of the y axis, rounded more finely than to 1, 2 or 5 so that the peak is in
/// the upper half.
fn axis_max(peak: f64) -> f64 {
    let step = ticks::axis_max(peak / 5.0);
    (peak / step).ceil() * step
}

fn draw_now_line(svg: &mut SvgBuilder, canvas: &Canvas, scale: Scale) {
    let x = scale.x(canvas.frame.view.now);
    svg.line([x, scale.area.y, x, scale.area.bottom()], Style::line(Colour::Accent, 1.5));
}

fn draw_faults(svg: &mut SvgBuilder, canvas: &Canvas, scale: Scale) {
    let frame = canvas.frame;
    let style = TextStyle::new(12.0, Colour::Bad).bold();
    let mut next_label_x = f64::MIN;
    let faults = recent_events::faults(frame);
    for fault in &faults[faults.len().saturating_sub(FAULTS_MAX)..] {
        let [from, to] = [fault.from, fault.to.unwrap_or(frame.view.now)].map(|at| scale.x(at));
        svg.rect(
            [from, scale.area.y, (to - from).max(1.5), scale.area.height],
            0.0,
            Style::fill(Colour::Bad).fill_opacity(0.13),
        );
        let name = fault.node.map(|node| frame.node_name(node)).unwrap_or_default();
        let text = format!("{name} {}", canvas.translate(fault.kind));
        if from >= next_label_x && from + text_width(style, &text) <= scale.area.right() {
            svg.haloed_text((from + 2.0, scale.area.y + 9.0), style, Colour::Panel, text.trim());
            next_label_x = from + text_width(style, &text) + 8.0;
        }
    }
}

/// Returns the intervals in which any circuit breaker was open, and those in which any alarm fired.
pub fn reactions(frame: &Frame) -> [Vec<[Time; 2]>; 2] {
    let session = frame.session();
    let has_own_guards = |class: ClassId| {
        let class = frame.view.classes.get(class.index());
        let source = class.and_then(|class| session.model().source_of_class(&class.name));
        source.is_some_and(|source| source.guard().overriding().is_some())
    };
    let guard_changes: Vec<_> =
        frame.periods().filter(|period| period.condition == Condition::GuardsSet).collect();

    let mut breakers: Vec<[Time; 2]> = Vec::new();
    let mut alarms = Vec::new();
    for period in frame.periods() {
        let mut to = period.to.unwrap_or(frame.view.now);
        let intervals = match period.condition {
            Condition::BreakerOpen { class, .. } => {
                // A breaker that is replaced has no event of closing.
                if let Some(change) = guard_changes.iter().find(|it| it.from > period.from)
                    && !has_own_guards(class)
                {
                    to = to.min(change.from);
                }
                &mut breakers
            }
            Condition::AlarmFiring(_) => &mut alarms,
            _ => continue,
        };
        match intervals.last_mut() {
            Some([_, end]) if period.from <= *end => *end = to.max(*end),
            _ => intervals.push([period.from, to]),
        }
    }
    [breakers, alarms]
}

/// Draws a bar with `label` for each of the latest `intervals`.
fn draw_reactions(svg: &mut SvgBuilder, scale: Scale, intervals: &[[Time; 2]], label: &str) {
    for interval in &intervals[intervals.len().saturating_sub(FAULTS_MAX)..] {
        let [left, right] = interval.map(|at| scale.x(at));
        let bar = Area::new(left, scale.area.y + 14.0, (right - left).max(1.5), 15.0);
        svg.rect(bar, 3.0, Style::fill(Colour::Text).fill_opacity(0.75));
        let style = TextStyle::new(11.0, Colour::Panel).bold();
        draw_centred_label(svg, bar, style, &[label]);
    }
}

/// Returns the time and the latency of each recent answer, and whether it took several attempts.
fn recent_answers(frame: &Frame, classes: &[ClassId]) -> Vec<(Time, f64, bool)> {
    let trace = frame.trace();
    let events = recent_events::events_since(frame, &trace, Time::ZERO).rev().filter_map(|event| {
        match (&event.kind, event.site) {
            (EventKind::Resilience(incident), Site::Client(class)) if classes.contains(&class) => {
                match **incident {
                    ResilienceEvent::RequestAnswered { attempts, latency, .. } => {
                        Some((event.at, latency.as_secs_f64(), attempts > 1))
                    }
                    _ => None,
                }
            }
            _ => None,
        }
    });
    events.take(ANSWERS_MAX).collect()
}

/// Draws a scatter plot of latencies: a dot for each request answered at the first attempt, and a
/// larger diamond for each that took more.
fn draw_latencies(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    classes: &[ClassId],
    hedge: Option<Duration>,
    area: Area,
) {
    let answers = recent_answers(canvas.frame, classes);
    let peak = |answers: &[(Time, f64, bool)]| answers.iter().map(|it| it.1).fold(0.01, f64::max);
    let this_peak = peak(&answers);
    let other_peak = canvas.other_run.map_or(this_peak, |run| peak(&recent_answers(run, classes)));
    // An outlier of the slower run would flatten both plots, so it is drawn at the upper edge.
    let top = ticks::axis_max(this_peak.min(other_peak));

    let line =
        |name, colour| Series::new(canvas.translate(name), Vec::new(), Style::line(colour, 4.0));
    let retry_label = if hedge.is_some() { Text::RequestsHedges } else { Text::RequestsRetries };
    let lines =
        [line(Text::RequestsFirstAttempts, Colour::Indigo), line(retry_label, Colour::Orange)];
    let title = canvas.translate(Text::RequestsAnswerChart);
    let mut chart =
        LineChart::new(title, &lines, (Time::ZERO, canvas.axis_end()), top, format_seconds);
    if canvas.other_run.is_some()
        && let Some((_, label)) = chart.y_ticks.last_mut()
    {
        label.insert_str(0, "≥ ");
    }
    let scale = chart.draw(svg, area);

    let mut paths = [String::new(), String::new()];
    for (at, latency, is_retried) in answers {
        let shape = if is_retried { "m0 -4l4 4l-4 4l-4 -4z" } else { "m-1 -1h2v2h-2z" };
        let _ = write!(
            paths[usize::from(is_retried)],
            "M{} {}{shape}",
            svg_number(scale.x(at)),
            svg_number(scale.y(latency))
        );
    }
    svg.path(&paths[0], Style::fill(Colour::Indigo));
    svg.path(&paths[1], Style::fill(Colour::Orange));

    if let Some(delay) = hedge {
        let y = scale.y(delay.as_secs_f64());
        svg.line(
            [scale.area.x, y, scale.area.right(), y],
            Style::line(Colour::Text, 1.0).dash("4 3"),
        );
        let text = canvas.translate_with(Text::RequestsHedgeDelay, &[&format_duration(delay)]);
        svg.haloed_text(
            (scale.area.right(), y.max(scale.area.y + 16.0) - 4.0),
            small_style().right_aligned(),
            Colour::Panel,
            &text,
        );
    }
    draw_now_line(svg, canvas, scale);
}

pub fn alarm_state(alarm: &AlarmView) -> (Text, Colour) {
    let is_condition_true = alarm.holds;
    match (alarm.firing, is_condition_true) {
        (true, _) => (Text::AlarmFiring, Colour::Bad),
        (false, true) => (Text::AlarmPending, Colour::Amber),
        (false, false) => (Text::AlarmQuiet, Colour::MutedText),
    }
}

/// Draws an alarm's name, with its state at the right end.
fn draw_alarm(svg: &mut SvgBuilder, canvas: &Canvas, index: usize, area: Area) {
    let alarm = &alarms(canvas)[index];
    let (state, colour) = alarm_state(alarm);
    let style = TextStyle::new(12.0, Colour::TextOnFill).bold();
    let (name, pill) =
        area.split_left(area.width - text_width(style, canvas.translate(state)) - 14.0, 4.0);
    keyed_group(svg, &format!("alarm-{index}"), (0.0, 0.0), |svg| {
        draw_label(
            svg,
            (name.x, name.y + 15.0),
            TextStyle::new(12.0, Colour::Text).bold(),
            name.width,
            &alarm.name,
        );
        svg.rect(pill, 10.0, Style::fill(colour));
        draw_centred_label(svg, pill, style, &[canvas.translate(state)]);
    });
}

pub fn draw_alarms_in_line(svg: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    let count = alarms(canvas).len().min((area.width / 140.0) as usize);
    for index in 0..count {
        let cell = area.cell(index, [count, 1], GAP);
        draw_alarm(svg, canvas, index, Area { width: cell.width.min(200.0), height: 21.0, ..cell });
    }
}

fn draw_alarm_rows(svg: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    draw_label(
        svg,
        (area.x, area.y + 12.0),
        heading_style(),
        area.width,
        canvas.translate(Text::Alarms),
    );

    let session = canvas.frame.session();
    let rows = area.split_top(22.0, 0.0).1;
    let count = alarms(canvas).len().min((rows.height / 54.0) as usize);
    for (index, (view, rule)) in
        alarms(canvas).iter().zip(&session.model().alarms).take(count).enumerate()
    {
        let row = rows.cell(index, [1, count.max(2)], 0.0);
        draw_alarm(svg, canvas, index, Area { height: 21.0, ..row });

        let threshold = rule.above.or(rule.below).unwrap_or(0.0);
        let value = view.value.unwrap_or(0.0);
        let bar = Area::new(row.x, row.y + 26.0, row.width, 8.0);
        let max = (2.0 * threshold).max(value).max(1e-9);
        svg.rect(bar, 3.0, Style::fill(Colour::Line));
        svg.rect(
            Area { width: bar.width * value / max, ..bar },
            3.0,
            Style::fill(alarm_state(view).1),
        );
        let x = bar.x + bar.width * threshold / max;
        svg.line([x, bar.y - 3.0, x, bar.bottom() + 3.0], Style::line(Colour::Text, 2.0));

        let text =
            if rule.above.is_some() { Text::RequestsAlarmAbove } else { Text::RequestsAlarmBelow };
        let value = format_trimmed(view.value.unwrap_or(f64::NAN), 1);
        draw_label(
            svg,
            (row.x, row.y + 50.0),
            small_style(),
            row.width,
            &canvas.translate_with(text, &[&value, &format_trimmed(threshold, 2)]),
        );
    }
}
