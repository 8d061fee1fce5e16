//! Draws requests as a pipeline: clients, their guards (such as circuit breakers), admission
//! control, the queue and the server, joined by flows whose thickness represents their rate.
//!
//! Individual requests are drawn only while they wait.

mod period;
mod model;
mod gauge;
mod cards;
mod pipeline_boxes;
mod pipeline;
mod admissions;
mod in_flight;
mod charts;
pub(super) mod captions;
pub(super) mod knob;
#[cfg(test)]
mod tests;

use super::canvas::keyed_group;
use super::metric_reader::{Metric, MetricReader};
use super::{Canvas, Picture};
use crate::drawing::{GAP, draw_label, heading_style, small_style, text_width};
use crate::text::Text;
use model::{Model, format_per_second};
use switchyard_diagram::svg::{Area, SvgBuilder, TextStyle};

pub const PICTURE: Picture = Picture {
    draw,
    draw_pair: None,
    draw_main_part: main,
    main_height: super::SINGLE_ROW_MAIN_HEIGHT,
    caption: captions::caption,
    describe: captions::describe,
    // The control for the scenario's most important setting.
    knob: knob::knob,
    outcome_metrics: outcome,
};

/// The maximum height of a pipeline that is drawn alone.
const MAIN_HEIGHT: f64 = 220.0;
/// The minimum height of a pipeline with its policy cards and its retry path.
const PIPELINE_HEIGHT_MIN: f64 = 190.0;

fn draw(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let Some(model) = Model::from_frame(canvas.frame, canvas.lang) else { return 0.0 };
    let mut area = canvas.area;
    if canvas.is_narrow() {
        let (line, rest) = area.split_top(24.0, if canvas.is_short() { 0.0 } else { 6.0 });
        draw_goodput_line(svg, canvas, &model, line);
        area = rest;
    }
    if charts::has_alarms(canvas) && !charts::has_second_chart(canvas) {
        let (rest, line) = area.split_top(area.height - 28.0, 4.0);
        charts::draw_alarms_in_line(svg, canvas, line);
        area = rest;
    }
    let chart_height =
        (area.height * 0.5).min(area.height - GAP - PIPELINE_HEIGHT_MIN).max(108.0).floor();
    if !canvas.is_short() && area.height - chart_height - GAP >= PIPELINE_HEIGHT_MIN {
        let (rest, below) = area.split_top(area.height - chart_height - GAP, GAP);
        charts::draw(svg, canvas, &model, below);
        area = rest;
    }
    pipeline::draw(svg, canvas, &model, area);
    canvas.area.height
}

/// Draws only the pipeline, and returns its height.
fn main(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let Some(model) = Model::from_frame(canvas.frame, canvas.lang) else { return 0.0 };
    let area = canvas.area.split_top(MAIN_HEIGHT, 0.0).0;
    pipeline::draw(svg, canvas, &model, area);
    area.height
}

/// Draws the goodput in one line, for layouts in which the pipeline has no space for it.
fn draw_goodput_line(svg: &mut SvgBuilder, canvas: &Canvas, model: &Model, area: Area) {
    let tier = &model.tier;
    let name = canvas.translate(Text::RequestsGoodput);
    let value = format_per_second(tier.answered);
    let value_style = TextStyle::new(21.0, tier.goodput_colour()).bold();
    let y = area.y + 18.0;
    let x = area.x + text_width(heading_style(), name) + 8.0;
    svg.text(area.x, y, heading_style(), name);
    keyed_group(svg, "goodput", (0.0, 0.0), |svg| svg.text(x, y, value_style, &value));
    let x = x + text_width(value_style, &value) + 8.0;
    draw_label(
        svg,
        (x, y),
        small_style(),
        area.right() - x,
        &canvas.translate_with(Text::RequestsOfRequested, &[&format_per_second(tier.requested)]),
    );
}

/// Returns the metrics by which two finished runs are compared.
pub(super) fn outcome(metrics: &MetricReader) -> Vec<Option<Metric>> {
    let outage = metrics.frame.view.metrics.clients().map(|clients| {
        Metric::seconds(Text::Outage, clients.outage).at_least_if(metrics.is_outage_open())
    });
    vec![
        outage,
        metrics.failed_requests(),
        metrics.by_key("clients_p99"),
        metrics.by_key("clients_amplification"),
        metrics.mean_latency(),
    ]
}
