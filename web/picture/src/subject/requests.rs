//! Draws requests as a pipeline: clients, their guards (such as circuit breakers), admission
//! control, the queue and the server, joined by flows whose thickness represents their rate.
//!
//! Each tier of a call chain has its own pipeline. Individual requests are drawn only while they
//! wait.

mod period;
mod model;
mod gauge;
mod cards;
mod pipeline_boxes;
mod pipeline;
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
/// The minimum height of a pipeline.
const ROW_HEIGHT_MIN: f64 = 66.0;
/// The minimum height of a pipeline with its policy cards and its retry path.
const SINGLE_ROW_HEIGHT_MIN: f64 = 190.0;

fn draw(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let model = Model::from_frame(canvas.frame, canvas.lang);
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
    let rows = model.tiers.len().min((area.height / ROW_HEIGHT_MIN) as usize).clamp(1, 4);
    let (chart_share, min_height) = match rows {
        1 => (0.5, SINGLE_ROW_HEIGHT_MIN),
        _ => (0.27, rows as f64 * (ROW_HEIGHT_MIN + 6.0)),
    };
    let chart_height =
        (area.height * chart_share).min(area.height - GAP - min_height).max(108.0).floor();
    if !canvas.is_short() && area.height - chart_height - GAP >= min_height {
        let (rest, below) = area.split_top(area.height - chart_height - GAP, GAP);
        charts::draw(svg, canvas, &model, below);
        area = rest;
    }
    // If the chain has more tiers than rows, show the first tiers and the last one.
    let shown = model.tiers.iter().take(rows - 1).chain(model.tiers.last());
    let gap = if area.height > rows as f64 * (ROW_HEIGHT_MIN + 6.0) { 6.0 } else { 0.0 };
    for (row, tier) in shown.enumerate() {
        pipeline::draw(svg, canvas, &model, tier, area.cell(row, [1, rows], gap));
    }
    canvas.area.height
}

/// Draws only the first tier, which consists of the clients and the server that they call. Returns
/// the height used.
fn main(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let model = Model::from_frame(canvas.frame, canvas.lang);
    let area = canvas.area.split_top(MAIN_HEIGHT, 0.0).0;
    if let Some(tier) = model.tiers.first() {
        pipeline::draw(svg, canvas, &model, tier, area);
    }
    area.height
}

/// Draws the goodput in one line, for layouts in which the pipeline has no space for it.
fn draw_goodput_line(svg: &mut SvgBuilder, canvas: &Canvas, model: &Model, area: Area) {
    let Some(tier) = model.tiers.first() else { return };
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
fn outcome(metrics: &MetricReader) -> Vec<Option<Metric>> {
    let outage = metrics.frame.view.metrics.clients().map(|clients| {
        Metric::seconds(Text::Outage, clients.outage).at_least_if(metrics.is_outage_open())
    });
    let has_consumers = model::consumer_class(metrics.frame.session().config()).is_some();
    vec![
        outage,
        metrics.failed_requests(),
        // Clients do not notice the consumers' backlog.
        metrics.longest_wait().filter(|_| has_consumers),
        metrics.by_key("clients_p99"),
        metrics.by_key("clients_amplification"),
        metrics.mean_latency(),
    ]
}
