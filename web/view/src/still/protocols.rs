//! Draws consensus protocols side by side: a ring of control nodes for each, and a table of their
//! terminology and costs.

use super::picture::draw_fitted;
use super::text_fit::{truncate, wrap};
use crate::frame::Frame;
use crate::layout::protocols::{self, Cell, Row};
use crate::pictures::{Canvas, Picture};
use crate::text::Lang;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

const MARGIN: f64 = 24.0;
const LINE_HEIGHT: f64 = 16.0;
/// The smallest width at which a ring is laid out. A narrower column scales it down.
const RING_WIDTH_MIN: f64 = 180.0;
const RING_WIDTH_MAX: f64 = 380.0;
/// The height of a ring as a fraction of its width.
const RING_ASPECT: f64 = 0.85;

/// Draws a column for each protocol that `run` compares, and returns the total height.
pub fn draw(svg: &mut SvgBuilder, run: &Frame, lang: Lang, width: f64) -> f64 {
    let frames = &run.protocol_frames;
    let label_width = (width * 0.18).min(220.0);
    let column_width = (width - 2.0 * MARGIN - label_width) / frames.len() as f64;
    let left = |index: usize| MARGIN + label_width + index as f64 * column_width;
    let ring_width = (column_width - 12.0).min(RING_WIDTH_MAX);
    let ring_height = ring_width * RING_ASPECT;
    let canvas_width = ring_width.max(RING_WIDTH_MIN);

    for (index, (frame, name)) in
        frames.iter().zip(protocols::protocol_names(frames, lang)).enumerate()
    {
        let status = protocols::availability_cell(frame, lang);
        svg.text(
            left(index),
            34.0,
            TextStyle::new(15.0, Colour::Text).bold(),
            &truncate(&name, 15.0, column_width - 8.0),
        );
        let colour = if status.is_bad { Colour::Bad } else { Colour::Good };
        svg.text(
            left(index),
            52.0,
            TextStyle::new(12.0, colour),
            &truncate(&status.text, 12.0, column_width - 8.0),
        );
        let canvas = Canvas::exact(frame, lang, [canvas_width, canvas_width * RING_ASPECT]);
        let area = Area::new(left(index), 60.0, ring_width, ring_height);
        draw_fitted(svg, Picture::RING_ONLY, &canvas, area);
    }

    let mut y = 68.0 + ring_height;
    for row in rows(frames, lang) {
        svg.line([MARGIN, y, width - MARGIN, y], Style::line(Colour::Line, 1.0));
        let mut height = draw_wrapped_text(
            svg,
            [MARGIN, y],
            label_width,
            TextStyle::new(12.0, Colour::MutedText),
            row.label,
        );
        for (index, cell) in row.cells.iter().enumerate() {
            let style = match cell {
                Cell { is_bad: true, .. } => TextStyle::new(12.0, Colour::Bad).bold(),
                Cell { is_current: true, .. } => TextStyle::new(12.0, Colour::Accent).bold(),
                _ => TextStyle::new(12.0, Colour::Text),
            };
            height = height.max(draw_wrapped_text(
                svg,
                [left(index), y],
                column_width,
                style,
                &cell_text(cell),
            ));
        }
        y += height + 8.0;
    }

    y + draw_wrapped_text(
        svg,
        [MARGIN, y],
        width - 2.0 * MARGIN,
        TextStyle::new(12.0, Colour::MutedText),
        &protocols::conditions_text(run, lang),
    )
}

/// Returns one sentence for each row of the table.
pub fn describe(frames: &[Frame], lang: Lang) -> Vec<String> {
    let names = protocols::protocol_names(frames, lang);
    let sentence = |row: Row| {
        let cells =
            names.iter().zip(&row.cells).map(|(name, cell)| format!("{name} {}", cell_text(cell)));
        format!("{}: {}", row.label, cells.collect::<Vec<_>>().join("; "))
    };
    rows(frames, lang).map(sentence).collect()
}

fn rows(frames: &[Frame], lang: Lang) -> impl Iterator<Item = Row> {
    protocols::live_rows(frames, lang).into_iter().chain(protocols::cost_rows(frames, lang))
}

fn cell_text(cell: &Cell) -> String {
    match cell.note.as_str() {
        "" => cell.text.clone(),
        note => format!("{} · {note}", cell.text),
    }
}

/// Draws wrapped text below a point and returns its height.
fn draw_wrapped_text(
    svg: &mut SvgBuilder,
    [x, y]: [f64; 2],
    width: f64,
    style: TextStyle,
    text: &str,
) -> f64 {
    wrap(text, 12.0, width - 12.0, 8).iter().fold(0.0, |height, line| {
        svg.text(x, y + height + LINE_HEIGHT, style, line);
        height + LINE_HEIGHT
    })
}
