//! The ends of the logs as a small strip: a row for each node, and a cell for each entry in the
//! colour of its term. An entry that its node does not know to be committed is pale.

use super::run_logs::Logs;
use crate::drawing::{heading_style, text_width};
use crate::pictures::Canvas;
use crate::pictures::canvas::test_group;
use crate::text::Text;
use crate::wording::vocabulary::Vocabulary;
use std::fmt::Write as _;
use switchyard_api::consensus::Term;
use switchyard_diagram::svg::{Area, Colour, Element, Style, SvgBuilder, TextStyle, svg_number};

const HEADING_WIDTH: f64 = 40.0;
/// The height of the line that names the terms.
const LABEL_HEIGHT: f64 = 16.0;
const COLUMN_PITCH: f64 = 8.0;
const CELL_GAP: f64 = 1.5;
/// The number of columns after the longest log, into which it grows.
const SPARE_COLUMNS: u64 = 2;

/// Draws the strip in `area`.
pub fn draw(svg: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    let frame = canvas.frame;
    let world = frame.world();
    let logs = Logs::new(frame, &world);
    let vocabulary = Vocabulary::from_view(&frame.view, canvas.lang);
    let colour_of = |term: Term| Colour::for_term(vocabulary.term_ordinal(term));

    let cells = area.split_left(HEADING_WIDTH, 0.0).1.split_top(LABEL_HEIGHT, 0.0).1;
    let column_count = (cells.width / COLUMN_PITCH).max(1.0) as u64;
    let Some(longest) = logs.rows.iter().max_by_key(|row| row.last_index) else { return };
    let mut first = (longest.last_index + SPARE_COLUMNS).saturating_sub(column_count) + 1;
    // A former leader may have a long tail of uncommitted entries. That tail is cut off, so that
    // the last entry of the present leader stays in sight.
    if let Some(leader) = frame.effective_leader() {
        first = first.min(leader.replica.last_index.0.max(1));
    }

    let indexes = first..first + column_count;
    let x_of = |index: u64| cells.x + COLUMN_PITCH * (index - first) as f64;
    let pitch = cells.height / logs.rows.len() as f64;
    let heading = canvas.translate(Text::LogsTitleShort);
    svg.text(area.x, cells.middle().1 + 4.0, heading_style(), heading);

    for (position, row) in logs.rows.iter().enumerate() {
        // Neighbouring cells that look alike share a path, which keeps the picture small.
        let mut runs: Vec<((Option<Term>, bool), String)> = Vec::new();
        let y = svg_number(cells.y + pitch * position as f64);
        let [width, height] = [COLUMN_PITCH - CELL_GAP, pitch - CELL_GAP].map(svg_number);
        for index in indexes.clone() {
            let term = if index <= row.last_index { row.term(index) } else { None };
            let appearance = (term, index <= row.commit_index);
            if runs.last().is_none_or(|(other, _)| *other != appearance) {
                runs.push((appearance, String::new()));
            }
            if let Some((_, path)) = runs.last_mut() {
                let _ = write!(path, "M{} {y}h{width}v{height}h-{width}z", svg_number(x_of(index)));
            }
        }

        svg.with_parent(test_group(&format!("log-{}", row.node.name)), |svg| {
            for ((term, is_committed), path) in runs {
                let Some(term) = term else {
                    svg.path(&path, Style::fill(Colour::Line).fill_opacity(0.6));
                    continue;
                };
                let opacity = if is_committed { 0.9 } else { 0.4 };
                svg.with_parent(Element::new("g").with("data-term", term.0.to_string()), |svg| {
                    svg.path(&path, Style::fill(colour_of(term)).fill_opacity(opacity));
                });
            }
        });
    }

    // The later of two names that would overlap is kept.
    let mut free_until = cells.right() + 40.0;
    for index in indexes.rev().filter(|index| *index <= longest.last_index) {
        let Some(term) = longest.term(index) else { continue };
        if index > first && longest.term(index - 1) == Some(term) {
            continue;
        }
        let name = vocabulary.fill(Text::RingTerm, &[&vocabulary.term_label(term)]);
        let style = TextStyle::new(12.0, colour_of(term)).bold();
        if x_of(index) + text_width(style, &name) <= free_until {
            svg.text(x_of(index), cells.y - 4.0, style, &name);
            free_until = x_of(index) - 6.0;
        }
    }
}
