//! The cards above a pipeline: the attempts of the retry policy, a breaker's states, and levels of budgets and limits.

use super::gauge::{Gauge, Reading};
use super::model::Layer;
use crate::numbers::format_duration;
use crate::parts::{arrow, centred_label, fit_label, label, pending_style, small_style, text_width};
use crate::subject::Canvas;
use crate::subject::canvas::keyed_group;
use crate::text::Text;
use crate::wording::incident::circuit_text;
use switchyard::guard::Circuit;
use switchyard::script::Role;
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle};

/// The card of the family at this place of the layer's gauges.
pub fn draw(pen: &mut SvgBuilder, canvas: &Canvas, layer: &Layer, place: usize, area: Area) {
    let gauge = &layer.gauges[place];
    let inner = area.inset(10.0, if area.height < 80.0 { 4.0 } else { 9.0 });
    pen.rect(area.inset(0.5, 0.5), 10.0, Style::fill(Colour::Panel).edge(Colour::Strong, 1.0));
    let title =
        TextStyle::new(if area.height < 100.0 || area.width < 200.0 { 12.0 } else { 14.0 }, Colour::Text).bold();
    let is_too_long = fit_label(title, inner.width, &gauge.title).is_none();
    label(pen, (inner.x, inner.y + 12.0), title, inner.width, if is_too_long { gauge.family } else { &gauge.title });
    let body = inner.split_top(16.0, if area.height < 80.0 { 0.0 } else { 6.0 }).1;
    match place {
        0 => attempts(pen, canvas, layer, body),
        _ => keyed_group(pen, &format!("gauge-{}-{place}", layer.depth), (0.0, 0.0), |pen| {
            readings(pen, canvas, gauge, body)
        }),
    }
}

/// A text in as many lines as the area has.
fn lines(pen: &mut SvgBuilder, area: Area, kind: TextStyle, text: &str) {
    let most = (area.height / 15.0) as usize;
    if most == 1 {
        return label(pen, (area.x, area.y + 12.0), kind, area.width, text);
    }
    for (place, line) in Font::plain(kind.size).wrap(text, area.width, most).iter().take(most).enumerate() {
        pen.text(area.x, area.y + 12.0 + 15.0 * place as f64, kind, line);
    }
}

fn fits(area: Area, note: &str) -> bool {
    let most = (area.height / 15.0) as usize;
    Font::plain(small_style().size).wrap(note, area.width, most + 1).len() <= most
}

/// A disc for each attempt that a request may take, filled as far as requests have come lately.
fn attempts(pen: &mut SvgBuilder, canvas: &Canvas, layer: &Layer, area: Area) {
    let most = layer.attempts_max.to_string();
    let note = match (layer.hedge, layer.timeout) {
        _ if canvas.frame.session().scenario().policies.script(Role::Retry).is_some() => {
            canvas.translate(Text::ScriptGivesUp).to_owned()
        }
        (Some(delay), _) => canvas.fill(Text::RequestsCopyAfter, &[&format_duration(delay)]),
        (None, Some(timeout)) => canvas.fill(Text::RequestsUpToEach, &[&most, &format_duration(timeout)]),
        (None, None) => canvas.fill(Text::RequestsUpTo, &[&most]),
    };
    let note_in = |pen: &mut SvgBuilder, area: Area| {
        lines(
            pen,
            area,
            small_style(),
            &if fits(area, &note) { note.clone() } else { canvas.fill(Text::RequestsUpTo, &[&most]) },
        );
    };
    if area.height < 40.0 {
        return note_in(pen, area);
    }
    let (row, below) = area.split_top((area.height - 34.0).clamp(22.0, 52.0), 2.0);
    let count = layer.attempts_max.min((row.width / 24.0) as u32).max(1);
    let step = (row.width / f64::from(count)).min(46.0);
    let radius = (step / 2.0 - 2.0).min(row.height / 2.0).min(14.0);
    let y = row.middle().1;
    for number in 1..=count {
        let x = row.x + radius + step * f64::from(number - 1);
        let colour = Colour::class(u16::from(number > 1));
        if number < count {
            pen.line([x + radius, y, x + step - radius, y], Style::line(Colour::Strong, 1.0));
        }
        let is_used = number <= layer.highest_attempt;
        pen.circle(x, y, radius, if is_used { Style::fill(colour) } else { pending_style() });
        let kind = TextStyle::new(12.0, if is_used { Colour::OnClass } else { Colour::Soft }).bold().middle();
        pen.text(x, y + 4.0, kind, &number.to_string());
    }
    note_in(pen, below);
}

fn readings(pen: &mut SvgBuilder, canvas: &Canvas, gauge: &Gauge, mut area: Area) {
    let count = gauge.readings.len().min((area.height / 22.0) as usize).max(1);
    if let Some(circuit) =
        gauge.readings.first().and_then(|it| it.circuit).filter(|_| count == 1 && area.height >= 42.0)
    {
        let (states, below) = area.split_top(if area.height >= 76.0 { area.height - 26.0 } else { 20.0 }, 2.0);
        breaker(pen, canvas, circuit, states);
        area = below;
    }
    for (place, reading) in gauge.readings.iter().take(count).enumerate() {
        let room = area.cell(place, [1, count], 0.0);
        let text = if room.height >= 56.0 { 32.0 } else { 15.0 };
        let (bar, below) = room.split_top((room.height - text).min(48.0), 0.0);
        level(pen, reading, bar.inset(0.0, (bar.height - 22.0).max(2.0) / 2.0));
        lines(pen, Area { height: below.height.max(15.0), ..below }, TextStyle::new(12.0, Colour::Text), &reading.text);
    }
}

/// Tokens or places one by one, or as a bar where they are many or no whole number.
pub fn level(pen: &mut SvgBuilder, reading: &Reading, area: Area) {
    let [part, whole] = reading.level;
    let is_smooth = reading.circuit == Some(Circuit::Open) || reading.mark.is_some() && !reading.is_tokens;
    let is_counted =
        !is_smooth && whole >= 1.0 && whole.fract() == 0.0 && whole <= area.width / 9.0 && area.height >= 8.0;
    let colour = if reading.circuit.is_some_and(|it| it != Circuit::HalfOpen) { Colour::Bad } else { reading.colour };
    let count = if is_counted { whole as usize } else { 1 };
    let step = if is_counted { (area.width / whole).min(area.height + 4.0) } else { area.width };
    for place in 0..count {
        let wide = step - if is_counted { (step / 6.0).max(2.0) } else { 0.0 };
        let is_round = is_counted && reading.is_tokens;
        let high = if is_round { wide.min(area.height) } else { area.height };
        let cell = Area::new(area.x + step * place as f64, area.middle().1 - high / 2.0, wide, high);
        let share = if is_counted { part - place as f64 } else { part / whole.max(1e-9) }.clamp(0.0, 1.0);
        pen.rect(cell, if is_round { high / 2.0 } else { 2.0 }, Style::line(Colour::Strong, 1.0));
        match is_round {
            _ if share <= 0.0 => {}
            true => pen.circle(cell.middle().0, cell.middle().1, high / 2.0 * share, Style::fill(colour)),
            false => pen.rect(Area { width: wide * share, ..cell }, 2.0, Style::fill(colour)),
        }
    }
    if let Some(mark) = reading.mark.filter(|_| whole > 0.0) {
        let x = area.x + step * count as f64 * (mark / whole).min(1.0) - 1.0;
        pen.line([x, area.y - 3.0, x, area.bottom() + 2.0], Style::line(Colour::Text, 2.0));
    }
}

/// The three states with their transitions; where it is tight, the present one alone.
fn breaker(pen: &mut SvgBuilder, canvas: &Canvas, circuit: Circuit, area: Area) {
    let state = |pen: &mut SvgBuilder, own, (along, y): (f64, f64)| {
        let word = canvas.translate(circuit_text(own));
        let is_lit = own == circuit;
        let kind = TextStyle::new(12.0, if is_lit { Colour::OnClass } else { Colour::Soft }).bold();
        let wide = text_width(kind, word) + 14.0;
        let pill = Area::new(area.x + along * (area.width - wide), y, wide, 20.0);
        let colour = [Colour::Good, Colour::Term3, Colour::Bad][own as usize];
        pen.rect(pill, 10.0, if is_lit { Style::fill(colour) } else { Style::line(Colour::Strong, 1.0) });
        centred_label(pen, pill, kind, &[word]);
        pill
    };
    if area.height < 48.0 || area.width < 130.0 {
        state(pen, circuit, (0.0, area.y));
        return;
    }
    let [closed, open] = [(Circuit::Closed, 0.0), (Circuit::Open, 1.0)].map(|(own, x)| state(pen, own, (x, area.y)));
    let half = state(pen, Circuit::HalfOpen, (0.5, area.y + area.height.min(64.0) - 22.0));
    let y = closed.middle().1;
    let low = closed.bottom() + 2.0;
    arrow(pen, (closed.right() + 3.0, y), (open.x - 3.0, y), Colour::Strong);
    arrow(pen, (open.right() - 12.0, low), (half.right() + 3.0, half.y + 12.0), Colour::Strong);
    arrow(pen, (half.right() - 10.0, half.y - 2.0), (open.x + 4.0, low - 2.0), Colour::Strong);
    arrow(pen, (half.x - 3.0, half.y + 10.0), (closed.middle().0 - 6.0, low), Colour::Strong);
}
