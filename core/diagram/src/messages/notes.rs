//! The labels of marks and spans, each in an outline that shows its tone.

use super::scene::Columns;
use crate::canvas::Canvas;
use crate::svg::{Area, Colour, Font, Style};
use crate::{Language, Severity};
use switchyard_text::{shortened, translate};

const NOTE_LINE_HEIGHT: f64 = 13.5;

/// The words of a mark or of a span.
pub(super) struct Note {
    pub area: Area,
    font: Font,
    lines: Vec<String>,
    /// The lane's place, for a note that stands beside it.
    pin: Option<f64>,
}

/// A note stands on its lane, or in one line beside it where the lanes are too close for that. It takes its height from
/// every column that it reaches into.
pub(super) fn place(columns: Columns, column: usize, (text, tone): (&str, Severity), free: &mut [f64]) -> Note {
    let font = Font { size: 11.0, bold: tone != Severity::Plain };
    let text = shortened(text, 200);
    let lane = columns.x(column);
    let width_of = |lines: &[String]| lines.iter().map(|line| font.width(line)).fold(0.0, f64::max) + 10.0;
    let mut lines = font.wrap_evenly(
        &text,
        (columns.width - 14.0).clamp(100.0, 260.0).min(2.0 * columns.width - 14.0).max(60.0),
        3,
    );
    let is_cut = columns.width < 100.0 && lines.last().is_some_and(|line| line.ends_with('…'));
    let pin = (is_cut || width_of(&lines) > 2.0 * columns.width - 2.0).then_some(lane);
    let left = lane - columns.left - 8.0;
    let right = columns.right() - lane - 8.0;
    if pin.is_some() {
        lines = vec![font.cut(&text, left.max(right).min(320.0) - 10.0)];
    }
    let width = width_of(&lines);
    let x = match pin {
        Some(_) if width <= right => lane + 6.0,
        Some(_) => lane - 6.0 - width,
        None => (lane - width / 2.0).min(columns.right() - width - 1.5).max(columns.left + 1.5),
    };
    let column_at = |x: f64| (((x - columns.left) / columns.width) as usize).min(columns.count - 1);
    let covered = &mut free[column_at(x).min(column)..=column_at(x + width).max(column)];
    let height = lines.len().max(1) as f64 * NOTE_LINE_HEIGHT + 5.0;
    let area = Area::new(x, covered.iter().copied().fold(0.0, f64::max), width, height);
    covered.fill(area.bottom() + 5.0);
    Note { area, font, lines, pin }
}

pub(super) fn draw(pen: &mut Canvas, note: &Note, tone: Severity, radius: f64) {
    let (fill, letters) = match tone {
        Severity::Plain => (Colour::Panel, Colour::Text),
        Severity::Good => (Colour::Good, Colour::OnClass),
        Severity::Fault => (Colour::Panel, Colour::of(tone)),
        Severity::Bad => (Colour::BadWash, Colour::Bad),
    };
    if let Some(x) = note.pin {
        pen.circle(
            (x, note.area.middle().1),
            3.5,
            Style::fill(if tone == Severity::Plain { Colour::Text } else { Colour::of(tone) }),
        );
    }
    pen.rect(note.area, radius, outline(Style::fill(fill), tone));
    for (place, line) in note.lines.iter().enumerate() {
        pen.centred(
            (note.area.middle().0, note.area.y + 2.5 + NOTE_LINE_HEIGHT * (place as f64 + 0.5)),
            note.font,
            letters,
            line,
        );
    }
    pen.take(note.area);
}

pub(super) fn outline(look: Style, tone: Severity) -> Style {
    match tone {
        Severity::Plain => look.edge(Colour::Strong, 1.0),
        Severity::Good => look.edge(Colour::Good, 1.0),
        Severity::Fault => look.edge(Colour::of(tone), 1.4).dash("4 2"),
        Severity::Bad => look.edge(Colour::Bad, 2.5),
    }
}

pub(super) fn meaning(tone: Severity, language: Language) -> String {
    match tone {
        Severity::Plain => String::new(),
        Severity::Good => translate!(language, "Filled: a success.", "实心：成功。"),
        Severity::Fault => translate!(language, "Dashed edge: a fault.", "虚线框：故障。"),
        Severity::Bad => translate!(language, "Thick red edge: a violation.", "红色粗框：违反性质。"),
    }
}
