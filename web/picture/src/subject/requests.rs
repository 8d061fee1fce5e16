//! Requests as a pipeline: clients, their guards, admission, the queue and the server, joined by flows as thick as their rates.
//!
//! Each layer of a chain has a pipeline of its own. Single requests are drawn only where they wait.

mod model;
mod gauge;
mod cards;
mod station;
mod pipe;
mod charts;
pub(super) mod words;
pub(super) mod knob;
#[cfg(test)]
mod tests;

use super::canvas::keyed_group;
use super::{Canvas, Picture};
use crate::parts::{GAP, heading_style, label, small_style, text_width};
use crate::text::Text;
use model::{Model, format_per_second};
use switchyard_diagram::svg::{Area, SvgBuilder, TextStyle};

pub const PICTURE: Picture = Picture {
    draw,
    main,
    main_height: super::MAIN_ROW,
    caption: words::caption,
    describe: words::describe,
    knob: knob::knob,
};

/// The height of a pipeline that is drawn alone.
const MAIN_HEIGHT: f64 = 220.0;
/// The least height of a pipeline.
const ROW: f64 = 66.0;

fn draw(pen: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let model = Model::of(canvas.frame, canvas.lang);
    let mut area = canvas.area;
    if canvas.is_narrow() {
        let (line, rest) = area.split_top(24.0, if canvas.is_low() { 0.0 } else { 6.0 });
        goodput(pen, canvas, &model, line);
        area = rest;
    }
    // A phone has room for one of the two, and the comparison is in the chart.
    if canvas.is_narrow() && canvas.is_low() && canvas.frame.baseline.is_some() {
        charts::draw(pen, canvas, &model, area);
        return canvas.area.height;
    }
    if charts::has_alarms(canvas) && !charts::has_second_chart(canvas) {
        let (rest, line) = area.split_top(area.height - 28.0, 4.0);
        charts::alarms_in_line(pen, canvas, line);
        area = rest;
    }
    let rows = model.layers.len().min((area.height / ROW) as usize).clamp(1, 4);
    let chart = (area.height * if rows > 1 { 0.27 } else { 0.37 }).max(112.0);
    let least = if rows > 1 { rows as f64 * (ROW + 6.0) } else { 200.0 };
    if !canvas.is_low() && area.height - chart - GAP >= least {
        let (rest, below) = area.split_top(area.height - chart - GAP, GAP);
        charts::draw(pen, canvas, &model, below);
        area = rest;
    }
    // Of a longer chain, the first layers and the last.
    let shown = model.layers.iter().take(rows - 1).chain(model.layers.last());
    let gap = if area.height > rows as f64 * (ROW + 6.0) { 6.0 } else { 0.0 };
    for (row, layer) in shown.enumerate() {
        pipe::draw(pen, canvas, &model, layer, area.cell(row, [1, rows], gap));
    }
    canvas.area.height
}

/// The clients and the server that they call.
fn main(pen: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let model = Model::of(canvas.frame, canvas.lang);
    let area = canvas.area.split_top(MAIN_HEIGHT, 0.0).0;
    if let Some(layer) = model.layers.first() {
        pipe::draw(pen, canvas, &model, layer, area);
    }
    area.height
}

/// The goodput in one line, where the pipeline has no room for it.
fn goodput(pen: &mut SvgBuilder, canvas: &Canvas, model: &Model, area: Area) {
    let Some(layer) = model.layers.first() else { return };
    let name = canvas.translate(Text::RequestsGoodput);
    let value = format_per_second(layer.answered);
    let big = TextStyle::new(21.0, layer.goodput_colour()).bold();
    let y = area.y + 18.0;
    let x = area.x + text_width(heading_style(), name) + 8.0;
    pen.text(area.x, y, heading_style(), name);
    keyed_group(pen, "goodput", (0.0, 0.0), |pen| pen.text(x, y, big, &value));
    let x = x + text_width(big, &value) + 8.0;
    label(
        pen,
        (x, y),
        small_style(),
        area.right() - x,
        &canvas.fill(Text::RequestsOfAsked, &[&format_per_second(layer.requested)]),
    );
}
