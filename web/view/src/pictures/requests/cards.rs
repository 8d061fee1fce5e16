//! The cards above a service tier's request pipeline: the attempts of the retry policy, a circuit
//! breaker's states, and levels of budgets and limits.

use super::gauge::{Gauge, Reading};
use super::model::{RETRY_GAUGE, Tier};
use crate::drawing::{
    draw_centred_label, draw_label, draw_straight_arrow, draw_wrapped, fit_label, pending_style,
    small_style, text_width,
};
use crate::effective;
use crate::numbers::format_duration;
use crate::pictures::Canvas;
use crate::pictures::canvas::keyed_group;
use crate::text::Text;
use crate::wording::incident::circuit_text;
use switchyard_api::guard::Circuit;
use switchyard_api::script::Role;
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle};

/// Draws the card for `tier.gauges[index]`. A gauge shows the state of one family of policies
/// (retry, client guards or admission), with a reading for each policy and request source.
pub fn draw(svg: &mut SvgBuilder, canvas: &Canvas, tier: &Tier, index: usize, area: Area) {
    let gauge = &tier.gauges[index];
    let inner = area.inset(10.0, if area.height < 80.0 { 4.0 } else { 9.0 });
    svg.rect(
        area.inset(0.5, 0.5),
        10.0,
        Style::fill(Colour::Panel).with_outline(Colour::StrongLine, 1.0),
    );
    let title = TextStyle::new(
        if area.height < 100.0 || area.width < 200.0 { 12.0 } else { 14.0 },
        Colour::Text,
    )
    .bold();
    let is_too_long = fit_label(title, inner.width, &gauge.title).is_none();
    draw_label(
        svg,
        (inner.x, inner.y + 12.0),
        title,
        inner.width,
        if is_too_long { gauge.family } else { &gauge.title },
    );
    let body = inner.split_top(16.0, if area.height < 80.0 { 0.0 } else { 6.0 }).1;
    match index {
        RETRY_GAUGE => draw_attempts(svg, canvas, tier, body),
        _ => keyed_group(svg, &format!("gauge-{index}"), (0.0, 0.0), |svg| {
            draw_readings(svg, canvas, gauge, body)
        }),
    }
}

fn fits(area: Area, note: &str) -> bool {
    let max_lines = (area.height / 15.0) as usize;
    Font::plain(small_style().size).wrap(note, area.width, max_lines + 1).len() <= max_lines
}

/// Draws a disc for each attempt that a request may make, filled up to the highest attempt sent
/// recently.
fn draw_attempts(svg: &mut SvgBuilder, canvas: &Canvas, tier: &Tier, area: Area) {
    let max_attempts = tier.attempts_max.to_string();
    let note = match (tier.hedge, tier.timeout) {
        _ if effective::script(canvas.frame.session().model(), Role::Retry).is_some() => {
            canvas.translate(Text::ScriptGivesUp).to_owned()
        }
        (Some(delay), _) => {
            canvas.translate_with(Text::RequestsHedgeDelay, &[&format_duration(delay)])
        }
        (None, Some(timeout)) => canvas.translate_with(
            Text::RequestsMaxAttemptsAndTimeout,
            &[&max_attempts, &format_duration(timeout)],
        ),
        (None, None) => canvas.translate_with(Text::RequestsMaxAttempts, &[&max_attempts]),
    };
    let draw_note = |svg: &mut SvgBuilder, area: Area| {
        draw_wrapped(
            svg,
            area,
            small_style(),
            &if fits(area, &note) {
                note.clone()
            } else {
                canvas.translate_with(Text::RequestsMaxAttempts, &[&max_attempts])
            },
        );
    };
    if area.height < 40.0 {
        return draw_note(svg, area);
    }

    let (row, below) = area.split_top((area.height - 34.0).clamp(22.0, 52.0), 2.0);
    let count = tier.attempts_max.min((row.width / 24.0) as u32).max(1);
    let step = (row.width / f64::from(count)).min(46.0);
    let radius = (step / 2.0 - 2.0).min(row.height / 2.0).min(14.0);
    let y = row.middle().1;
    for number in 1..=count {
        let x = row.x + radius + step * f64::from(number - 1);
        let colour = Colour::for_class(u16::from(number > 1));
        if number < count {
            svg.line([x + radius, y, x + step - radius, y], Style::line(Colour::StrongLine, 1.0));
        }
        let is_used = number <= tier.highest_attempt;
        svg.circle(x, y, radius, if is_used { Style::fill(colour) } else { pending_style() });
        let style =
            TextStyle::new(12.0, if is_used { Colour::TextOnFill } else { Colour::MutedText })
                .bold()
                .centred();
        svg.text(x, y + 4.0, style, &number.to_string());
    }
    draw_note(svg, below);
}

fn draw_readings(svg: &mut SvgBuilder, canvas: &Canvas, gauge: &Gauge, mut area: Area) {
    let count = gauge.readings.len().min((area.height / 22.0) as usize).max(1);
    // A small card shows the state of a breaker instead of its meter.
    if (32.0..42.0).contains(&area.height)
        && area.width < 240.0
        && let Some(reading) = gauge.readings.first()
        && let Some(circuit) = reading.circuit
    {
        let (state, below) = area.split_top(20.0, 0.0);
        draw_breaker(svg, canvas, circuit, state);
        let style = TextStyle::new(12.0, Colour::Text);
        return draw_wrapped(svg, Area { height: 15.0, ..below }, style, &reading.text);
    }

    if count == 1
        && (area.height >= 42.0 || area.width >= 240.0)
        && let Some(circuit) = gauge.readings.first().and_then(|reading| reading.circuit)
    {
        let (states, rest) = match area.height {
            76.0.. => area.split_top(area.height - 26.0, 2.0),
            42.0.. => area.split_top(20.0, 2.0),
            _ => {
                let (left, right) = area.split_left(80.0, 4.0);
                (Area { height: 20.0, ..left }, right)
            }
        };
        draw_breaker(svg, canvas, circuit, states);
        area = rest;
    }

    for (index, reading) in gauge.readings.iter().take(count).enumerate() {
        let cell = area.cell(index, [1, count], 0.0);
        let text_height = if cell.height >= 56.0 { 32.0 } else { 15.0 };
        let (bar, below) = cell.split_top((cell.height - text_height).min(48.0), 0.0);
        draw_meter(svg, reading, bar.inset(0.0, (bar.height - 22.0).max(2.0) / 2.0));
        draw_wrapped(
            svg,
            Area { height: below.height.max(15.0), ..below },
            TextStyle::new(12.0, Colour::Text),
            &reading.text,
        );
    }
}

/// Draws a reading's level as individual tokens or slots. Draws one bar instead if the level is
/// continuous (a time or an average), the maximum is not an integer, or the cells would be too
/// small.
pub fn draw_meter(svg: &mut SvgBuilder, reading: &Reading, area: Area) {
    let [value, max] = reading.value_and_max;
    let is_continuous =
        reading.circuit == Some(Circuit::Open) || reading.threshold.is_some() && !reading.is_tokens;
    let is_discrete = !is_continuous
        && max >= 1.0
        && max.fract() == 0.0
        && max <= area.width / 9.0
        && area.height >= 8.0;
    let colour = if reading.circuit.is_some_and(|state| state != Circuit::HalfOpen) {
        Colour::Bad
    } else {
        reading.colour
    };

    let count = if is_discrete { max as usize } else { 1 };
    let step = if is_discrete { (area.width / max).min(area.height + 4.0) } else { area.width };
    for index in 0..count {
        let width = step - if is_discrete { (step / 6.0).max(2.0) } else { 0.0 };
        let is_round = is_discrete && reading.is_tokens;
        let height = if is_round { width.min(area.height) } else { area.height };
        let cell =
            Area::new(area.x + step * index as f64, area.middle().1 - height / 2.0, width, height);
        let share =
            if is_discrete { value - index as f64 } else { value / max.max(1e-9) }.clamp(0.0, 1.0);
        svg.rect(
            cell,
            if is_round { height / 2.0 } else { 2.0 },
            Style::line(Colour::StrongLine, 1.0),
        );
        if share <= 0.0 {
            continue;
        }
        if is_round {
            svg.circle(cell.middle().0, cell.middle().1, height / 2.0 * share, Style::fill(colour));
        } else {
            svg.rect(Area { width: width * share, ..cell }, 2.0, Style::fill(colour));
        }
    }

    if let Some(mark) = reading.threshold
        && max > 0.0
    {
        let x = area.x + step * count as f64 * (mark / max).min(1.0) - 1.0;
        svg.line([x, area.y - 3.0, x, area.bottom() + 2.0], Style::line(Colour::Text, 2.0));
    }
}

/// Draws a circuit breaker's three states and their transitions, or only the current state if space
/// is short.
fn draw_breaker(svg: &mut SvgBuilder, canvas: &Canvas, circuit: Circuit, area: Area) {
    let draw_state = |svg: &mut SvgBuilder, pill_state, (x_fraction, y): (f64, f64)| {
        let name = canvas.translate(circuit_text(pill_state));
        let is_current = pill_state == circuit;
        let style =
            TextStyle::new(12.0, if is_current { Colour::TextOnFill } else { Colour::MutedText })
                .bold();
        let width = text_width(style, name) + 14.0;
        let pill = Area::new(area.x + x_fraction * (area.width - width), y, width, 20.0);
        let colour = [Colour::Good, Colour::Amber, Colour::Bad][pill_state as usize];
        svg.rect(
            pill,
            10.0,
            if is_current { Style::fill(colour) } else { Style::line(Colour::StrongLine, 1.0) },
        );
        draw_centred_label(svg, pill, style, &[name]);
        pill
    };

    if area.height < 48.0 || area.width < 130.0 {
        draw_state(svg, circuit, (0.0, area.y));
        return;
    }
    let [closed, open] = [(Circuit::Closed, 0.0), (Circuit::Open, 1.0)]
        .map(|(pill_state, x)| draw_state(svg, pill_state, (x, area.y)));
    let half_open =
        draw_state(svg, Circuit::HalfOpen, (0.5, area.y + area.height.min(64.0) - 22.0));

    let y = closed.middle().1;
    let low = closed.bottom() + 2.0;
    draw_straight_arrow(svg, (closed.right() + 3.0, y), (open.x - 3.0, y), Colour::StrongLine);
    draw_straight_arrow(
        svg,
        (open.right() - 12.0, low),
        (half_open.right() + 3.0, half_open.y + 12.0),
        Colour::StrongLine,
    );
    draw_straight_arrow(
        svg,
        (half_open.right() - 10.0, half_open.y - 2.0),
        (open.x + 4.0, low - 2.0),
        Colour::StrongLine,
    );
    draw_straight_arrow(
        svg,
        (half_open.x - 3.0, half_open.y + 10.0),
        (closed.middle().0 - 6.0, low),
        Colour::StrongLine,
    );
}
