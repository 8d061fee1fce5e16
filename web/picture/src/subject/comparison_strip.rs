//! The strip under a picture that has a row for each of two compared runs.

use super::canvas::test_group;
use super::comparison::Results;
use super::{Canvas, Picture, requests};
use crate::chart::Scale;
use crate::chart::bars::caption_bar;
use crate::drawing::{GAP, draw_label, draw_progress_bar, small_style, text_width};
use crate::frame::Frame;
use switchyard::clock::Time;
use switchyard::subject::PictureKind;
use switchyard::view::{Span, TaskPhase};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

const STRIP_HEIGHT: f64 = 38.0;
/// The canvas height below which the picture has no room to spare for the strip.
const CANVAS_HEIGHT_MIN: f64 = 270.0;
/// The maximum number of spans in a schedule that the strip draws.
const SPANS_MAX: usize = 60;
/// The colours of the run that is played and of its baseline.
const COLOURS: [Colour; 2] = [Colour::Indigo, Colour::MutedText];

impl Picture {
    /// Draws the picture above a row for each run of the canvas's comparison, if it has one, and
    /// returns the height.
    pub fn draw_with_comparison(self, svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
        let needs_strip =
            || canvas.area.height >= CANVAS_HEIGHT_MIN && !requests::compares_goodput(canvas);
        let Some(comparison) = canvas.comparison.filter(|_| needs_strip()) else {
            return (self.draw)(svg, canvas);
        };
        // A pending comparison takes its room too, so that the picture does not move later.
        let gap = GAP / 2.0;
        let (area, mut strip) = canvas.area.split_top(canvas.area.height - STRIP_HEIGHT - gap, gap);
        strip.y = (self.draw)(svg, &Canvas { area, ..*canvas }).max(area.height) + gap;
        if let Some(results) = &comparison.results {
            svg.with_parent(test_group("comparison"), |svg| {
                draw_strip(svg, canvas, comparison.fitted_names(canvas.is_narrow()), results, strip)
            });
        }
        strip.bottom()
    }
}

/// Draws each run's name and key metric, and between them its schedule or a bar for the metric.
fn draw_strip(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    names: [&str; 2],
    results: &Results,
    area: Area,
) {
    let Results { final_frames, key_metric } = results;
    let style = small_style().bold();
    let values = key_metric
        .each_ref()
        .map(|metric| format!("{} {}", canvas.translate(metric.label), metric.value));
    let values = values.each_ref().map(String::as_str);
    let column_width =
        |[first, second]: [&str; 2]| text_width(style, first).max(text_width(style, second)) + 1.0;
    let value_width = column_width(values).min(0.45 * area.width);
    let name_width = column_width(names).min(0.35 * area.width);
    let amount_max = key_metric[0].amount.max(key_metric[1].amount).max(f64::MIN_POSITIVE);
    let [run_end, baseline_end] = final_frames.each_ref().map(schedule_end);
    let schedules_end = run_end.and(baseline_end).and(run_end.max(baseline_end));
    for (index, colour) in COLOURS.into_iter().enumerate() {
        let row = area.cell(index, [1, 2], 4.0);
        let (name, rest) = row.split_left(name_width, GAP);
        let (track, value) = rest.split_left(rest.width - value_width - GAP, GAP);
        for (cell, text) in [(name, names[index]), (value, values[index])] {
            let style = TextStyle::new(style.size, colour).bold();
            draw_label(svg, (cell.x, row.middle().1 + 4.0), style, cell.width, text);
        }
        if let Some(end) = schedules_end {
            draw_schedule(svg, &final_frames[index], Scale::new(track, (Time::ZERO, end)));
        } else {
            draw_progress_bar(
                svg,
                track.inset(0.0, 3.0),
                colour,
                key_metric[index].amount / amount_max,
            );
        }
    }
}

/// Returns the end of a run's schedule, if that is short and has one task at a time.
fn schedule_end(final_frame: &Frame) -> Option<Time> {
    let session = final_frame.session();
    let spans = session.spans();
    let fits_one_row = final_frame.picture_kind == PictureKind::Queue
        && spans.len() <= SPANS_MAX
        && spans.iter().filter(is_running).all(|span| span.lane == 0);
    spans.last().filter(|_| fits_one_row).map(|span| span.end.unwrap_or(final_frame.view.now))
}

fn draw_schedule(svg: &mut SvgBuilder, final_frame: &Frame, scale: Scale) {
    for span in final_frame.session().spans().iter().filter(is_running) {
        let [x, right] = [span.start, span.end.unwrap_or(Time::NEVER)].map(|at| scale.x(at));
        let bar = Area { x, width: (right - x - 1.0).max(1.0), ..scale.area };
        svg.rect(bar, 2.0, Style::fill(Colour::for_class(span.task.0 as u16)));
        caption_bar(svg, bar, Colour::TextOnFill, &[&final_frame.task_name(span.task)]);
    }
}

fn is_running(span: &&Span) -> bool {
    span.stretch == TaskPhase::Run
}
