//! Protocols side by side: their rings, and the table of their words and costs.

use super::text_fit::{truncate, wrap};
use super::{ring, stage};
use crate::frame::Frame;
use crate::layout::geometry::Rect;
use crate::layout::protocols::{self, Cell, Row};
use crate::layout::tracks::StageLayout;
use crate::text::{Lang, Text};
use switchyard_diagram::svg::{Colour, Style, SvgBuilder, TextStyle};

const MARGIN: f64 = 24.0;
const LINE: f64 = 16.0;
/// A ring is drawn in a box of this size, with its names, and then scaled.
const BOX: [f64; 2] = [370.0, 290.0];

/// Draws the lanes of a run; tells how high they are.
pub fn protocols(pen: &mut SvgBuilder, run: &Frame, lang: Lang, width: f64) -> f64 {
    let lanes = &run.protocol_frames;
    let labels = (width * 0.18).min(220.0);
    let column = (width - 2.0 * MARGIN - labels) / lanes.len() as f64;
    let left = |place: usize| MARGIN + labels + place as f64 * column;
    let scale = (column / BOX[0]).min(1.0);
    for (place, (lane, name)) in lanes.iter().zip(protocols::lane_names(lanes, lang)).enumerate() {
        let status = protocols::status(lane, lang);
        pen.text(left(place), 34.0, TextStyle::new(15.0, Colour::Text).bold(), &truncate(&name, 15.0, column - 8.0));
        let colour = if status.is_bad { Colour::Bad } else { Colour::Good };
        pen.text(left(place), 52.0, TextStyle::new(12.0, colour), &truncate(&status.text, 12.0, column - 8.0));
        pen.moved(left(place) - 20.0 * scale, 60.0, scale, |pen| control_plane(pen, lane, lang));
    }
    let mut y = 68.0 + BOX[1] * scale;
    for row in rows(lanes, lang) {
        pen.line([MARGIN, y, width - MARGIN, y], Style::line(Colour::Line, 1.0));
        let mut height = block(pen, [MARGIN, y], labels, TextStyle::new(12.0, Colour::Soft), row.label);
        for (place, cell) in row.cells.iter().enumerate() {
            let kind = match cell {
                Cell { is_bad: true, .. } => TextStyle::new(12.0, Colour::Bad).bold(),
                Cell { is_current: true, .. } => TextStyle::new(12.0, Colour::Accent).bold(),
                _ => TextStyle::new(12.0, Colour::Text),
            };
            height = height.max(block(pen, [left(place), y], column, kind, &text(cell)));
        }
        y += height + 8.0;
    }
    y + block(
        pen,
        [MARGIN, y],
        width - 2.0 * MARGIN,
        TextStyle::new(12.0, Colour::Soft),
        &protocols::conditions_text(run, lang),
    )
}

/// The table in words.
pub fn describe(lanes: &[Frame], lang: Lang) -> Vec<String> {
    let names = protocols::lane_names(lanes, lang);
    let sentence = |row: Row| {
        let cells = names.iter().zip(&row.cells).map(|(name, cell)| format!("{name} {}", text(cell)));
        format!("{}: {}", row.label, cells.collect::<Vec<_>>().join("; "))
    };
    rows(lanes, lang).map(sentence).collect()
}

fn rows(lanes: &[Frame], lang: Lang) -> impl Iterator<Item = Row> {
    let letters = |lane| {
        let entries = protocols::most_advanced(lane).map_or(&[][..], protocols::last_entries);
        let letters: Vec<_> = entries.iter().filter_map(|entry| entry.letter).map(String::from).collect();
        Cell { text: letters.join(" "), ..Cell::default() }
    };
    let log = Row { label: lang.translate(Text::LeadersLog), cells: lanes.iter().map(letters).collect() };
    let log = Some(log).filter(|log| log.cells.iter().any(|cell| !cell.text.is_empty()));
    protocols::live_rows(lanes, lang).into_iter().chain(log).chain(protocols::cost_rows(lanes, lang))
}

fn text(cell: &Cell) -> String {
    match cell.note.as_str() {
        "" => cell.text.clone(),
        aside => format!("{} · {aside}", cell.text),
    }
}

/// Wrapped text below a point; tells how high it is.
fn block(pen: &mut SvgBuilder, [x, y]: [f64; 2], width: f64, kind: TextStyle, text: &str) -> f64 {
    wrap(text, 12.0, width - 12.0, 8).iter().fold(0.0, |height, line| {
        pen.text(x, y + height + LINE, kind, line);
        height + LINE
    })
}

fn control_plane(pen: &mut SvgBuilder, lane: &Frame, lang: Lang) {
    let area = Rect { x: 60.0, y: 30.0, width: 250.0, height: 250.0 };
    ring::mesh(pen, lane, lang, area, &mut Vec::new());
    ring::glyphs(pen, lane, lang, area, &mut Vec::new());
    let plan = StageLayout {
        rects: ring::node_rects(&lane.view.control, area).into_iter().collect(),
        ..StageLayout::default()
    };
    lane.view.messages.iter().for_each(|message| stage::message_in_flight(pen, &lane.view, &plan, message));
}
