//! Whether a value is chosen, and the ladder of ballots: a rung for each, the latest on top.

use super::decree::{Attempt, Decree};
use super::nodes::{FIELDS, colour};
use super::words;
use crate::parts::{GAP, card, centred_label, heading_style, label, pending_style, small_style, text_width};
use crate::subject::canvas::{button, keyed_group};
use crate::subject::{Canvas, ClickAction};
use crate::text::Text;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The room at the left of a rung, for its ballot.
const BADGE: f64 = 58.0;
const RUNGS_MAX: usize = 8;

/// Both in one card.
pub fn draw_with_verdict(pen: &mut SvgBuilder, canvas: &Canvas, decree: &Decree, area: Area) {
    let (top, rest) = card(pen, area).split_top(if area.height > 400.0 { 76.0 } else { 48.0 }, GAP);
    verdict(pen, canvas, decree, top);
    rungs(pen, canvas, decree, rest);
}

/// The ladder in a card of its own.
pub fn draw_alone(pen: &mut SvgBuilder, canvas: &Canvas, decree: &Decree, area: Area) {
    card(pen, area);
    rungs(pen, canvas, decree, area.inset(GAP, 5.0));
}

pub fn verdict(pen: &mut SvgBuilder, canvas: &Canvas, decree: &Decree, area: Area) {
    let (colour, [text, note]) = words::verdict(canvas.frame, canvas.lang, decree);
    let own = Area { x: 0.0, y: 0.0, ..area };
    keyed_group(pen, "verdict", (area.x, area.y), |pen| {
        let look = if colour == Colour::Text {
            pending_style()
        } else {
            Style::fill(colour).fill_opacity(0.12).edge(colour, 1.5)
        };
        pen.rect(own.inset(1.0, 1.0), 8.0, look);
        let has_note = own.height > 40.0;
        let (top, below) =
            own.inset(0.0, 0.1 * own.height).split_top(if has_note { 0.48 } else { 0.8 } * own.height, 0.0);
        let fitting = 12.0 * (own.width - 16.0) / text_width(small_style().bold(), &text);
        centred_label(
            pen,
            top,
            TextStyle::new((0.62 * top.height).min(fitting).max(12.0).floor(), colour).bold(),
            &[&text],
        );
        centred_label(pen, below, small_style(), &[&note]);
    });
}

fn rungs(pen: &mut SvgBuilder, canvas: &Canvas, decree: &Decree, area: Area) {
    let nodes = &canvas.frame.view.control;
    let marks = area.split_left(BADGE, 0.0).1;
    label(pen, (area.x, area.y + 12.0), heading_style(), BADGE, canvas.translate(Text::PaxosBallots));
    for (phase, text) in FIELDS.into_iter().enumerate() {
        let group = marks.cell(phase, [2, 1], GAP);
        pen.text(group.middle().0, area.y + 12.0, heading_style().middle(), canvas.translate(text));
        for (place, node) in nodes.iter().enumerate() {
            let room = Area { y: area.y + 16.0, height: 14.0, ..group.cell(place, [nodes.len(), 1], 0.0) };
            centred_label(pen, room, TextStyle::new(11.0, Colour::Soft), &[&node.name, &(place + 1).to_string()]);
        }
    }
    let mut rest = area.split_top(32.0, 0.0).1;
    if rest.height > 200.0 {
        label(
            pen,
            (area.middle().0, area.bottom()),
            small_style().middle(),
            area.width,
            canvas.translate(Text::PaxosNumbering),
        );
        rest.height -= 16.0;
    }
    let count = ((rest.height / if rest.height > 200.0 { 56.0 } else { 42.0 }) as usize).clamp(1, RUNGS_MAX);
    let mut ballots = decree.ballots().rev();
    for place in 0..count {
        let row = rest.cell(place, [1, count], 0.0);
        pen.line([row.x, row.y, row.right(), row.y], Style::line(Colour::Line, 1.0));
        let Some(attempt) = ballots.next() else { continue };
        let said = words::describe_attempt(canvas.frame, canvas.lang, decree, attempt);
        button(pen, ClickAction::Seek(attempt.at), &said, |pen| {
            let draw = |pen: &mut SvgBuilder| rung(pen, canvas, decree, attempt, Area { x: 0.0, y: 0.0, ..row });
            keyed_group(pen, &format!("ballot-{}", attempt.seq.0), (row.x, row.y), draw);
        });
    }
}

fn rung(pen: &mut SvgBuilder, canvas: &Canvas, decree: &Decree, attempt: &Attempt, row: Area) {
    let colour = colour(attempt.proposer);
    let nodes = &canvas.frame.view.control;
    let is_chosen = attempt.chosen_at.is_some();
    pen.rect(row.inset(0.0, 2.0), 6.0, Style::fill(Colour::Good).fill_opacity(if is_chosen { 0.12 } else { 0.0 }));
    let badge = Area::new(2.0, row.height / 2.0 - 15.0, BADGE - 10.0, 30.0);
    pen.rect(badge, 15.0, Style::fill(colour));
    centred_label(pen, badge, TextStyle::new(14.0, Colour::OnTerm).bold(), &[&attempt.ballot.to_string()]);
    let marks = Area::new(BADGE, row.height / 2.0 - 19.0, row.width - BADGE, 22.0);
    for phase in 0..2 {
        for (place, node) in nodes.iter().enumerate() {
            let room = marks.cell(phase, [2, 1], GAP).cell(place, [nodes.len(), 1], 0.0);
            let (x, y) = room.middle();
            let radius = (0.42 * room.width).min(9.0);
            let through = |points: &[(f64, f64)]| -> Vec<_> {
                points.iter().map(|(across, down)| (x + across * radius, y + down * radius)).collect()
            };
            if attempt.agreed[phase].contains(node.id) {
                pen.circle(x, y, radius, [Style::line(colour, 1.8), Style::fill(colour)][phase]);
                let tick = through(&[(-0.45, 0.0), (-0.1, 0.38), (0.45, -0.38)]);
                pen.polyline(&tick, Style::line([colour, Colour::OnTerm][phase], 1.6));
            } else if attempt.refused[phase].contains(node.id) {
                let cross = through(&[(-0.6, -0.6), (0.6, 0.6), (0.0, 0.0), (0.6, -0.6), (-0.6, 0.6)]);
                pen.polyline(&cross, Style::line(Colour::Bad, 2.0));
            } else {
                pen.circle(x, y, radius, pending_style().dash("2 2"));
            }
        }
    }
    let kind = if is_chosen { TextStyle::new(12.0, Colour::Good).bold() } else { small_style() };
    let fate = words::outcome_text(canvas.frame, canvas.lang, decree, attempt);
    label(pen, (BADGE + 4.0, marks.bottom() + 13.0), kind, marks.width - 4.0, &fate);
}
