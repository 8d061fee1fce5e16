//! The legend of a Gantt chart or a space-time diagram, and its symbols.

use super::text_fit::plain_text_width;
use crate::drawing::{draw_class_symbol, draw_cross};
use crate::frame::Frame;
use crate::text::{Lang, Text};
use switchyard_api::view::ClassView;
use switchyard_diagram::svg::{Colour, Style, SvgBuilder, TextStyle};

/// The symbol of a legend entry. A `u16` is a task class, and a `u64` is a term; each selects the
/// colour.
#[derive(Clone, Debug, PartialEq)]
pub enum Symbol {
    Class(u16),
    Leader(u64),
    Candidate(u64),
    /// A hatched box, as for a crashed node.
    Hatched,
    /// A lost message.
    Lost,
    /// A line with its colour and dash pattern.
    Stroke(Colour, &'static str),
    BlockedOnIo(u16),
}

/// A list of symbols with their labels.
pub type Legend = Vec<(Symbol, String)>;

/// Returns a legend of the run's first eight task classes. Later classes repeat their symbols.
pub fn class_legend(frame: &Frame, lang: Lang) -> Legend {
    let entry = |class: &ClassView| (Symbol::Class(class.id.0), frame.class_name(lang, class.id));
    frame.view.classes.iter().take(8).map(entry).collect()
}

/// Adds an entry to `legend`, unless one with the same label exists.
pub fn add_to_legend(legend: &mut Legend, lang: Lang, symbol: Symbol, text: Text) {
    add_legend_label(legend, symbol, lang.translate(text));
}

/// Adds an entry like [`add_to_legend`], with a label that is already translated.
pub fn add_legend_label(legend: &mut Legend, symbol: Symbol, label: &str) {
    if !legend.iter().any(|(_, existing)| *existing == label) {
        legend.push((symbol, label.to_owned()));
    }
}

const ROW_HEIGHT: f64 = 20.0;
const FONT_SIZE: f64 = 12.0;

/// Draws a legend within `width` and returns its height.
pub fn draw_legend(
    svg: &mut SvgBuilder,
    legend: &Legend,
    [left, top]: [f64; 2],
    width: f64,
) -> f64 {
    let mut x = 0.0;
    let mut y = 0.0;
    for (symbol, label) in legend {
        let entry_width = 20.0 + plain_text_width(label, FONT_SIZE);
        if x > 0.0 && x + entry_width > width {
            x = 0.0;
            y += ROW_HEIGHT;
        }
        draw_symbol(svg, symbol, [left + x + 7.0, top + y + ROW_HEIGHT / 2.0]);
        svg.text(
            left + x + 20.0,
            top + y + ROW_HEIGHT / 2.0 + 4.2,
            TextStyle::new(FONT_SIZE, Colour::MutedText),
            label,
        );
        x += entry_width + 16.0;
    }
    if legend.is_empty() { 0.0 } else { y + ROW_HEIGHT }
}

fn draw_symbol(svg: &mut SvgBuilder, symbol: &Symbol, [x, y]: [f64; 2]) {
    let cell = [x - 7.0, y - 6.0, 14.0, 12.0];
    match *symbol {
        Symbol::Class(class) => {
            draw_class_symbol(svg, class, [x, y], 10.0, Style::fill(Colour::for_class(class)))
        }
        Symbol::Leader(term) => {
            svg.rect(cell, 3.0, Style::fill(Colour::for_term(term)).fill_opacity(0.3))
        }
        Symbol::Candidate(term) => svg.hatch(cell, 6.0, Style::line(Colour::for_term(term), 2.5)),
        Symbol::Hatched => {
            svg.rect(cell, 3.0, Style::line(Colour::StrongLine, 1.0).dash("3 2"));
            svg.hatch([x - 6.0, y - 5.0, 12.0, 10.0], 4.0, Style::line(Colour::StrongLine, 1.0));
        }
        Symbol::BlockedOnIo(class) => {
            let colour = Colour::for_class(class);
            let style = Style::fill(colour).fill_opacity(0.25).with_outline(colour, 1.0);
            draw_class_symbol(svg, class, [x, y], 10.0, style);
        }
        Symbol::Lost => draw_cross(svg, (x, y), 3.6, 2.0),
        Symbol::Stroke(colour, dash) => {
            svg.line([x - 7.0, y, x + 7.0, y], Style::line(colour, 2.0).dash(dash))
        }
    }
}
