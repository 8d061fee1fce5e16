//! The result of a parameter sweep as SVG: for each metric, a row per setting with its mean as a
//! dot and its confidence interval as a line.

use super::report;
use super::result::{Comparison, SweepResult};
use switchyard_api::export::database::interval::{Axis, format_estimate, mean_and_bounds};
use switchyard_diagram::svg::{Colour, ColourScheme, Font, Style, SvgBuilder, TextStyle};

/// The height of one row. All sizes in this file are in pixels.
const ROW_HEIGHT: f64 = 24.0;
const PLOT_WIDTH: f64 = 400.0;
const MARGIN: f64 = 16.0;
/// The width of the column of printed estimates to the right of the plot.
const NUMBERS_WIDTH: f64 = 300.0;
const FONT_SIZE: f64 = 13.0;

pub fn svg(result: &SweepResult) -> String {
    let name_widths =
        result.design.settings.iter().map(|setting| Font::plain(FONT_SIZE).width(&setting.name));
    let left = 2.0 * MARGIN + name_widths.fold(0.0, f64::max);
    let title = &result.design.title;
    let subtitle = report::provenance_line(result);
    let mut builder = SvgBuilder::with_palette(ColourScheme::Light.palette());
    builder.text(MARGIN, 28.0, TextStyle::new(16.0, Colour::Text).bold(), title);
    builder.text(MARGIN, 48.0, TextStyle::new(FONT_SIZE, Colour::MutedText), &subtitle);
    let mut top = 2.0 * ROW_HEIGHT;
    let sizing = report::sizing_sentence(result);
    if let Some(sentence) = &sizing {
        top += 1.25 * ROW_HEIGHT;
        builder.text(MARGIN, top, TextStyle::new(FONT_SIZE, Colour::Text).bold(), sentence);
    }

    for comparison in &result.comparisons {
        top += 1.5 * ROW_HEIGHT;
        builder.transformed(0.0, top, 1.0, |builder| draw_panel(builder, comparison, left));
        top += ROW_HEIGHT * (comparison.rows.len() + 1) as f64;
    }
    let warnings = report::unfinished_work_warnings(result);
    for line in &warnings {
        top += ROW_HEIGHT;
        builder.text(MARGIN, top, TextStyle::new(FONT_SIZE, Colour::Bad), line);
    }

    let headlines = result.comparisons.iter().map(report::headline);
    let lines = headlines.chain(sizing).chain(warnings).chain([subtitle.clone()]);
    let widths =
        lines.map(|line| Font::bold(FONT_SIZE).width(&line)).chain([Font::bold(16.0).width(title)]);
    let width =
        widths.map(|width| 2.0 * MARGIN + width).fold(left + PLOT_WIDTH + NUMBERS_WIDTH, f64::max);
    builder.finish([width.ceil(), top + ROW_HEIGHT], Colour::Panel, "en", title, &subtitle)
}

fn draw_panel(builder: &mut SvgBuilder, comparison: &Comparison, left: f64) {
    let text_style = TextStyle::new(FONT_SIZE, Colour::Text);
    builder.text(MARGIN, 0.0, text_style.bold(), &report::headline(comparison));

    let Some(axis) = Axis::from_estimates(comparison.rows.iter().map(|row| row.estimate)) else {
        return;
    };
    let x = |value: f64| left + PLOT_WIDTH * axis.relative_position(value);
    let bottom = ROW_HEIGHT * (comparison.rows.len() as f64 + 0.5);
    for (tick, label) in axis.ticks() {
        builder.line([x(*tick), 10.0, x(*tick), bottom], Style::line(Colour::Line, 1.0));
        builder.text(
            x(*tick),
            bottom + 14.0,
            TextStyle::new(11.0, Colour::MutedText).centred(),
            label,
        );
    }

    for (index, row) in comparison.rows.iter().enumerate() {
        let y = ROW_HEIGHT * (index + 1) as f64;
        let colour = match comparison.winner {
            Some(winner) if winner == row.setting => Colour::Good,
            _ if row.fails_expectations => Colour::Bad,
            _ if row.leaves_work_undone || !row.unusable_seeds.is_empty() => Colour::Bad,
            _ => Colour::Slate,
        };
        builder.text(MARGIN, y + 4.0, text_style, row.setting);
        let [mean, low, high] = mean_and_bounds(row.estimate)
            .map(|value| value.filter(|value| value.is_finite()).map(x));
        if let Some((low, high)) = low.zip(high) {
            builder.line([low, y, high, y], Style::line(colour, 2.0));
        }
        if let Some(mean) = mean {
            builder.circle(mean, y, 4.0, Style::fill(colour));
        }
        let note = if row.fails_expectations { ", fails expectations" } else { "" };
        let estimate = format_estimate(row.estimate) + note;
        builder.text(left + PLOT_WIDTH + MARGIN, y + 4.0, text_style, &estimate);
    }
}
