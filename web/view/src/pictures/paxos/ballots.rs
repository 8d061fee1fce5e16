//! Draws the verdict (whether a value is chosen) and a list with one row for each Paxos ballot, the
//! latest on top.

use super::captions;
use super::decree::{BallotAttempt, DecreeHistory};
use super::nodes::{ACCEPTOR_FIELD_LABELS, proposer_colour};
use crate::drawing::{
    GAP, draw_card_background, draw_centred_label, draw_label, heading_style, pending_style,
    small_style, text_width,
};
use crate::pictures::canvas::{clickable_group, keyed_group};
use crate::pictures::{Canvas, ClickAction};
use crate::text::Text;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The width reserved at the left of a row for its ballot number.
const BADGE_WIDTH: f64 = 58.0;
const ROWS_MAX: usize = 8;

/// Draws the verdict and the list of ballots of one `decree` (Paxos instance) in one card.
pub fn draw_with_verdict(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    decree: &DecreeHistory,
    area: Area,
) {
    let (top, rest) = draw_card_background(svg, area)
        .split_top(if area.height > 400.0 { 76.0 } else { 48.0 }, GAP);
    draw_verdict(svg, canvas, decree, top);
    draw_ballot_rows(svg, canvas, decree, rest);
}

/// Draws the list of ballots in its own card.
pub fn draw_alone(svg: &mut SvgBuilder, canvas: &Canvas, decree: &DecreeHistory, area: Area) {
    draw_card_background(svg, area);
    draw_ballot_rows(svg, canvas, decree, area.inset(GAP, 5.0));
}

pub fn draw_verdict(svg: &mut SvgBuilder, canvas: &Canvas, decree: &DecreeHistory, area: Area) {
    let (colour, [text, subtitle]) = captions::verdict(canvas.frame, canvas.lang, decree);
    let local_area = Area { x: 0.0, y: 0.0, ..area };
    keyed_group(svg, "verdict", (area.x, area.y), |svg| {
        let style = if colour == Colour::Text {
            pending_style()
        } else {
            Style::fill(colour).fill_opacity(0.12).with_outline(colour, 1.5)
        };
        svg.rect(local_area.inset(1.0, 1.0), 8.0, style);
        let has_subtitle = local_area.height > 40.0;
        let (top, below) = local_area
            .inset(0.0, 0.1 * local_area.height)
            .split_top(if has_subtitle { 0.48 } else { 0.8 } * local_area.height, 0.0);
        let max_font_size =
            12.0 * (local_area.width - 16.0) / text_width(small_style().bold(), &text);
        draw_centred_label(
            svg,
            top,
            TextStyle::new((0.62 * top.height).min(max_font_size).max(12.0).floor(), colour).bold(),
            &[&text],
        );
        draw_centred_label(svg, below, small_style(), &[&subtitle]);
    });
}

fn draw_ballot_rows(svg: &mut SvgBuilder, canvas: &Canvas, decree: &DecreeHistory, area: Area) {
    let acceptors = &canvas.frame.view.control;
    let votes_area = area.split_left(BADGE_WIDTH, 0.0).1;
    draw_label(
        svg,
        (area.x, area.y + 12.0),
        heading_style(),
        BADGE_WIDTH,
        canvas.translate(Text::PaxosBallots),
    );
    // Each Paxos phase (promise, accept) has one column per acceptor.
    for (phase, text) in ACCEPTOR_FIELD_LABELS.into_iter().enumerate() {
        let group = votes_area.cell(phase, [2, 1], GAP);
        svg.text(
            group.middle().0,
            area.y + 12.0,
            heading_style().centred(),
            canvas.translate(text),
        );
        for (index, node) in acceptors.iter().enumerate() {
            let cell = Area {
                y: area.y + 16.0,
                height: 14.0,
                ..group.cell(index, [acceptors.len(), 1], 0.0)
            };
            draw_centred_label(
                svg,
                cell,
                TextStyle::new(11.0, Colour::MutedText),
                &[&node.name, &(index + 1).to_string()],
            );
        }
    }

    let mut rest = area.split_top(32.0, 0.0).1;
    if rest.height > 200.0 {
        draw_label(
            svg,
            (area.middle().0, area.bottom()),
            small_style().centred(),
            area.width,
            canvas.translate(Text::PaxosNumbering),
        );
        rest.height -= 16.0;
    }

    let count =
        ((rest.height / if rest.height > 200.0 { 56.0 } else { 42.0 }) as usize).clamp(1, ROWS_MAX);
    let mut ballots = decree.ballots().rev();
    for index in 0..count {
        let row = rest.cell(index, [1, count], 0.0);
        svg.line([row.x, row.y, row.right(), row.y], Style::line(Colour::Line, 1.0));
        let Some(attempt) = ballots.next() else { continue };
        let description = captions::describe_attempt(canvas.frame, canvas.lang, decree, attempt);
        clickable_group(svg, ClickAction::Seek(attempt.at), &description, |svg| {
            let draw = |svg: &mut SvgBuilder| {
                draw_ballot_row(svg, canvas, decree, attempt, Area { x: 0.0, y: 0.0, ..row })
            };
            keyed_group(svg, &format!("ballot-{}", attempt.seq.0), (row.x, row.y), draw);
        });
    }
}

fn draw_ballot_row(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    decree: &DecreeHistory,
    attempt: &BallotAttempt,
    row: Area,
) {
    let colour = proposer_colour(attempt.proposer);
    let acceptors = &canvas.frame.view.control;
    let is_chosen = attempt.chosen_at.is_some();
    svg.rect(
        row.inset(0.0, 2.0),
        6.0,
        Style::fill(Colour::Good).fill_opacity(if is_chosen { 0.12 } else { 0.0 }),
    );
    let badge = Area::new(2.0, row.height / 2.0 - 15.0, BADGE_WIDTH - 10.0, 30.0);
    svg.rect(badge, 15.0, Style::fill(colour));
    draw_centred_label(
        svg,
        badge,
        TextStyle::new(14.0, Colour::TextOnTerm).bold(),
        &[&attempt.ballot.to_string()],
    );

    let votes_area = Area::new(BADGE_WIDTH, row.height / 2.0 - 19.0, row.width - BADGE_WIDTH, 22.0);
    for phase in 0..2 {
        for (index, node) in acceptors.iter().enumerate() {
            let cell = votes_area.cell(phase, [2, 1], GAP).cell(index, [acceptors.len(), 1], 0.0);
            let (x, y) = cell.middle();
            let radius = (0.42 * cell.width).min(9.0);
            let scale_points = |points: &[(f64, f64)]| -> Vec<_> {
                points.iter().map(|(dx, dy)| (x + dx * radius, y + dy * radius)).collect()
            };
            if attempt.agreed[phase].contains(node.id) {
                svg.circle(x, y, radius, [Style::line(colour, 1.8), Style::fill(colour)][phase]);
                let tick = scale_points(&[(-0.45, 0.0), (-0.1, 0.38), (0.45, -0.38)]);
                svg.polyline(&tick, Style::line([colour, Colour::TextOnTerm][phase], 1.6));
            } else if attempt.refused[phase].contains(node.id) {
                let cross =
                    scale_points(&[(-0.6, -0.6), (0.6, 0.6), (0.0, 0.0), (0.6, -0.6), (-0.6, 0.6)]);
                svg.polyline(&cross, Style::line(Colour::Bad, 2.0));
            } else {
                svg.circle(x, y, radius, pending_style().dash("2 2"));
            }
        }
    }

    let style = if is_chosen { TextStyle::new(12.0, Colour::Good).bold() } else { small_style() };
    let outcome = captions::outcome_text(canvas.frame, canvas.lang, decree, attempt);
    draw_label(
        svg,
        (BADGE_WIDTH + 4.0, votes_area.bottom() + 13.0),
        style,
        votes_area.width - 4.0,
        &outcome,
    );
}
