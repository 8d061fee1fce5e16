//! A queue discipline on one processor: the ready queue in its order, the CPU, and the Gantt chart that they make.
//!
//! Nodes that are added while the run goes on are not drawn.

mod order;
mod model;
mod score;
mod ready;
mod chart;
mod words;
mod knob;
#[cfg(test)]
mod tests;

use super::{Canvas, Picture};
use crate::parts::GAP;
use model::Model;
use switchyard_diagram::svg::SvgBuilder;

pub const PICTURE: Picture = Picture {
    draw,
    main,
    main_height: super::MAIN_ROW,
    caption: words::caption,
    describe: words::describe,
    knob: knob::knob,
};

fn draw(pen: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let model = Model::of(canvas.frame, canvas.lang);
    let gap = if canvas.is_low() || canvas.is_narrow() { 6.0 } else { GAP };
    let (above, below) = canvas.area.split_top(ready::height(canvas, &model), gap);
    ready::draw(pen, canvas, &model, above);
    chart::draw(pen, canvas, &model, below);
    canvas.area.height
}

/// The ready queue and the CPU.
fn main(pen: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let model = Model::of(canvas.frame, canvas.lang);
    let height = if canvas.is_low() { canvas.area.height } else { ready::height(canvas, &model) };
    let (above, _) = canvas.area.split_top(height, 0.0);
    ready::draw(pen, canvas, &model, above);
    above.height
}
