//! The labels of marks (instant events) and spans in a sequence diagram, where each node has a
//! vertical timeline. Each label is in a box whose style shows its severity.

use super::scene::Columns;
use crate::canvas::Canvas;
use crate::svg::{Area, Colour, Font, Style};
use crate::{Language, Severity};
use switchyard_text::{translate, truncate_with_ellipsis};

const NOTE_LINE_HEIGHT: f64 = 13.5;

/// The text box of a mark or a span.
pub(super) struct Note {
    pub area: Area,
    font: Font,
    lines: Vec<String>,
    /// The x coordinate of the timeline, if the note is placed beside it.
    anchor_x: Option<f64>,
}

/// Lays out a note centred in its column, or as one line beside the timeline if the columns are too
/// narrow. `free_y` holds the y coordinate below which each column is empty. The note goes below
/// that in every column that it overlaps, and advances them.
pub(super) fn lay_out(
    columns: Columns,
    column: usize,
    (text, severity): (&str, Severity),
    free_y: &mut [f64],
) -> Note {
    let font = Font { size: 11.0, bold: severity != Severity::Plain };
    let text = truncate_with_ellipsis(text, 200);
    let timeline_x = columns.x(column);
    let width_of =
        |lines: &[String]| lines.iter().map(|line| font.width(line)).fold(0.0, f64::max) + 10.0;
    let mut lines = font.wrap_evenly(
        &text,
        (columns.width - 14.0).clamp(100.0, 260.0).min(2.0 * columns.width - 14.0).max(60.0),
        3,
    );

    let is_cut = columns.width < 100.0 && lines.last().is_some_and(|line| line.ends_with('…'));
    let anchor_x = (is_cut || width_of(&lines) > 2.0 * columns.width - 2.0).then_some(timeline_x);
    let space_left = timeline_x - columns.left - 8.0;
    let space_right = columns.right() - timeline_x - 8.0;
    if anchor_x.is_some() {
        lines = vec![font.truncate(&text, space_left.max(space_right).min(320.0) - 10.0)];
    }

    let width = width_of(&lines);
    let x = match anchor_x {
        Some(_) if width <= space_right => timeline_x + 6.0,
        Some(_) => timeline_x - 6.0 - width,
        None => {
            (timeline_x - width / 2.0).min(columns.right() - width - 1.5).max(columns.left + 1.5)
        }
    };

    let column_at = |x: f64| (((x - columns.left) / columns.width) as usize).min(columns.count - 1);
    let covered = &mut free_y[column_at(x).min(column)..=column_at(x + width).max(column)];
    let height = lines.len().max(1) as f64 * NOTE_LINE_HEIGHT + 5.0;
    let area = Area::new(x, covered.iter().copied().fold(0.0, f64::max), width, height);
    covered.fill(area.bottom() + 5.0);
    Note { area, font, lines, anchor_x }
}

pub(super) fn draw(canvas: &mut Canvas, note: &Note, severity: Severity, radius: f64) {
    let (fill, text_colour) = match severity {
        Severity::Plain => (Colour::Panel, Colour::Text),
        Severity::Good => (Colour::Good, Colour::TextOnFill),
        Severity::Fault => (Colour::Panel, Colour::for_severity(severity)),
        Severity::Bad => (Colour::BadTint, Colour::Bad),
    };

    if let Some(x) = note.anchor_x {
        canvas.circle(
            (x, note.area.middle().1),
            3.5,
            Style::fill(if severity == Severity::Plain {
                Colour::Text
            } else {
                Colour::for_severity(severity)
            }),
        );
    }

    canvas.rect(note.area, radius, with_severity_outline(Style::fill(fill), severity));
    for (line_index, line) in note.lines.iter().enumerate() {
        canvas.centred_text(
            (
                note.area.middle().0,
                note.area.y + 2.5 + NOTE_LINE_HEIGHT * (line_index as f64 + 0.5),
            ),
            note.font,
            text_colour,
            line,
        );
    }
    canvas.reserve(note.area);
}

pub(super) fn with_severity_outline(style: Style, severity: Severity) -> Style {
    match severity {
        Severity::Plain => style.with_outline(Colour::StrongLine, 1.0),
        Severity::Good => style.with_outline(Colour::Good, 1.0),
        Severity::Fault => style.with_outline(Colour::for_severity(severity), 1.4).dash("4 2"),
        Severity::Bad => style.with_outline(Colour::Bad, 2.5),
    }
}

pub(super) fn legend_entry(severity: Severity, language: Language) -> String {
    match severity {
        Severity::Plain => String::new(),
        Severity::Good => translate!(language, "Filled: a success.", "实心：成功。"),
        Severity::Fault => translate!(language, "Dashed edge: a fault.", "虚线框：故障。"),
        Severity::Bad => {
            translate!(language, "Thick red edge: a violation.", "红色粗框：违反性质。")
        }
    }
}
