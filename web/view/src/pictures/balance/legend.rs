//! Draws the line below the tracks: the workers that were left out, the scale and the colours.

use super::tracks::{GHOST, WAITING, draw_clock, waiting_style};
use super::yard::Yard;
use crate::drawing::{draw_class_symbol, draw_label, small_style, text_width};
use crate::numbers::format_seconds;
use crate::pictures::Canvas;
use crate::pictures::canvas::test_group;
use crate::text::Text;
use switchyard_api::ids::ClassId;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder};

const SAMPLE_WIDTH: f64 = 22.0;
const SPACING: f64 = 14.0;
/// The width from which the legend has room to explain the clock.
const WIDE_LEGEND: f64 = 720.0;
const CLASSES_MAX: usize = 8;

/// The symbol in front of an entry's text.
#[derive(Clone, Copy)]
enum Sample {
    /// The length of a tenth of a track.
    Ruler,
    Ghost,
    Waiting,
    Running,
    Interrupted,
    Class(ClassId),
}

/// Draws as many entries as fit, the most important first.
pub fn draw(svg: &mut SvgBuilder, canvas: &Canvas, yard: &Yard) {
    let area = yard.legend;
    let y = area.y + 10.0;
    let mut right = area.right();
    svg.with_parent(test_group("legend"), |svg| {
        if !yard.omitted.is_empty() {
            let waiting: usize = yard.omitted.iter().map(|worker| worker.queue.length).sum();
            let counts = [yard.omitted.len(), waiting].map(|count| count.to_string());
            let text = canvas.translate_with(Text::BalanceOmitted, &[&counts[0], &counts[1]]);
            draw_label(svg, (right, y + 4.0), small_style().right_aligned(), area.width, &text);
            right -= text_width(small_style(), &text) + SPACING;
        }

        let mut x = area.x + 4.0;
        for (sample, text) in entries(canvas, yard) {
            let width = match sample {
                Sample::Ruler => yard.scale() * yard.span / 10.0,
                Sample::Class(_) => 10.0,
                _ => SAMPLE_WIDTH,
            };
            let end = x + width + 5.0 + text_width(small_style(), &text);
            if end <= right {
                draw_sample(svg, canvas, sample, Area::new(x, y - 6.0, width, 12.0));
                svg.text(x + width + 5.0, y + 4.0, small_style(), &text);
                x = end + SPACING;
            }
        }
    });
}

fn entries(canvas: &Canvas, yard: &Yard) -> Vec<(Sample, String)> {
    let tenth = format_seconds(yard.span / 10.0);
    let mut entries = Vec::new();
    if !canvas.interaction.is_plain {
        entries.push((Sample::Ruler, canvas.translate_with(Text::BalanceRuler, &[&tenth])));
    }
    if let Some(ghost) = yard.ghost {
        let [_, name] = super::waits::run_names(canvas, ghost);
        entries.push((Sample::Ghost, name));
    }
    let has_classes = canvas.frame.view.classes.len() > 1;
    let waits = if yard.is_roomy() && yard.legend.width >= WIDE_LEGEND && !has_classes {
        canvas.translate_with(Text::BalanceWaitsWithClock, &[&format_seconds(yard.span / 2.0)])
    } else {
        canvas.translate(Text::BalanceWaits).to_owned()
    };
    entries.push((Sample::Waiting, waits));
    entries.push((Sample::Running, canvas.translate(Text::BalanceRuns).to_owned()));
    if canvas.frame.view.tally.preempted > 0 {
        entries
            .push((Sample::Interrupted, canvas.translate(Text::BalanceWasInterrupted).to_owned()));
    }

    if has_classes {
        for class in canvas.frame.view.classes.iter().take(CLASSES_MAX) {
            entries.push((Sample::Class(class.id), canvas.frame.class_name(canvas.lang, class.id)));
        }
    }
    entries
}

fn draw_sample(svg: &mut SvgBuilder, canvas: &Canvas, sample: Sample, area: Area) {
    // With several classes a colour means a class, so the samples of the states have none.
    let has_classes = canvas.frame.view.classes.len() > 1;
    let colour_or_grey = |colour| if has_classes { Colour::MutedText } else { colour };
    let (x, y) = area.middle();
    match sample {
        Sample::Ruler => {
            let [left, right] = [area.x, area.right()];
            let ends = [(left, y - 4.0), (left, y + 2.0), (right, y + 2.0), (right, y - 4.0)];
            svg.polyline(&ends, Style::line(Colour::MutedText, 1.2));
        }
        Sample::Ghost => svg.rect(area.inset(0.0, 2.5), 1.0, Style::fill(GHOST).fill_opacity(0.75)),
        Sample::Waiting => {
            svg.rect(area, 3.0, waiting_style(colour_or_grey(WAITING), 0.4));
            draw_clock(svg, (x, y), 3.6, 0.4);
        }
        Sample::Interrupted => {
            let style = waiting_style(colour_or_grey(WAITING), 0.4);
            svg.rect(area, 3.0, style.with_outline(colour_or_grey(Colour::for_class(0)), 2.0));
        }
        Sample::Running => svg.rect(area, 3.0, Style::fill(colour_or_grey(Colour::for_class(0)))),
        Sample::Class(class) => {
            draw_class_symbol(svg, class.0, [x, y], 9.0, Style::fill(Colour::for_class(class.0)));
        }
    }
}
