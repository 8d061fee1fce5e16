//! The result of a sweep as SVG: for each metric, a row per setting with its mean as a dot and its interval as a line.

use super::conclusion::{Comparison, Conclusion};
use super::report;
use switchyard::export::database::interval::{Axis, numbers, spread};
use switchyard_diagram::svg::{Colour, ColourScheme, Font, Style, SvgBuilder, TextStyle};

/// Pixels.
const ROW_HEIGHT: f64 = 24.0;
const PLOT_WIDTH: f64 = 400.0;
const MARGIN: f64 = 16.0;
const NUMBERS_WIDTH: f64 = 190.0;
const FONT_SIZE: f64 = 13.0;

pub fn svg(conclusion: &Conclusion) -> String {
    let names = conclusion.design.settings.iter().map(|setting| Font::plain(FONT_SIZE).width(&setting.name));
    let left = 2.0 * MARGIN + names.fold(0.0, f64::max);
    let title = &conclusion.design.title;
    let extent = report::provenance_line(conclusion);
    let mut pen = SvgBuilder::painting(ColourScheme::Light.paint());
    pen.text(MARGIN, 28.0, TextStyle::new(16.0, Colour::Text).bold(), title);
    pen.text(MARGIN, 48.0, TextStyle::new(FONT_SIZE, Colour::Soft), &extent);
    let mut top = 2.0 * ROW_HEIGHT;
    for comparison in &conclusion.comparisons {
        top += 1.5 * ROW_HEIGHT;
        pen.moved(0.0, top, 1.0, |pen| panel(pen, comparison, left));
        top += ROW_HEIGHT * (comparison.rows.len() + 1) as f64;
    }
    let undone = report::shortfall_notes(conclusion);
    for line in &undone {
        top += ROW_HEIGHT;
        pen.text(MARGIN, top, TextStyle::new(FONT_SIZE, Colour::Bad), line);
    }
    let lines = conclusion.comparisons.iter().map(report::headline).chain(undone).chain([extent.clone()]);
    let widths = lines.map(|line| Font::bold(FONT_SIZE).width(&line)).chain([Font::bold(16.0).width(title)]);
    let width = widths.map(|width| 2.0 * MARGIN + width).fold(left + PLOT_WIDTH + NUMBERS_WIDTH, f64::max);
    pen.finish([width.ceil(), top + ROW_HEIGHT], Colour::Panel, "en", title, &extent)
}

fn panel(pen: &mut SvgBuilder, comparison: &Comparison, left: f64) {
    let plain = TextStyle::new(FONT_SIZE, Colour::Text);
    pen.text(MARGIN, 0.0, plain.bold(), &report::headline(comparison));
    let Some(axis) = Axis::of(comparison.rows.iter().map(|row| row.estimate)) else { return };
    let x = |value: f64| left + PLOT_WIDTH * axis.share(value);
    let bottom = ROW_HEIGHT * (comparison.rows.len() as f64 + 0.5);
    for (tick, label) in axis.ticks() {
        pen.line([x(*tick), 10.0, x(*tick), bottom], Style::line(Colour::Line, 1.0));
        pen.text(x(*tick), bottom + 14.0, TextStyle::new(11.0, Colour::Soft).middle(), label);
    }
    for (place, row) in comparison.rows.iter().enumerate() {
        let y = ROW_HEIGHT * (place + 1) as f64;
        let ink = match comparison.winner {
            Some(winner) if winner == row.setting => Colour::Good,
            _ if row.is_barred || !row.gaps.is_empty() => Colour::Bad,
            _ => Colour::Class7,
        };
        pen.text(MARGIN, y + 4.0, plain, row.setting);
        let [mean, low, high] = numbers(row.estimate).map(|value| value.filter(|value| value.is_finite()).map(x));
        if let Some((low, high)) = low.zip(high) {
            pen.line([low, y, high, y], Style::line(ink, 2.0));
        }
        if let Some(mean) = mean {
            pen.circle(mean, y, 4.0, Style::fill(ink));
        }
        pen.text(left + PLOT_WIDTH + MARGIN, y + 4.0, plain, &spread(row.estimate));
    }
}
