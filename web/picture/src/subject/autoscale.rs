//! The picture `autoscale`: the control loop with its last numbers, the containers on their nodes, and their course over time.
//!
//! Without a horizontal autoscaler the loop gives way to the figures of the node pools, or of the services.

mod model;
mod cards;
mod nodes;
mod chart;
mod lifetimes;
mod captions;
mod knob;
#[cfg(test)]
mod tests;

use super::{Canvas, Picture};
use crate::parts::GAP;
use model::Model;
use switchyard_diagram::svg::{Area, SvgBuilder};

pub const PICTURE: Picture = Picture {
    draw,
    main,
    main_height: super::MAIN_TALL,
    caption: captions::caption,
    describe: captions::describe,
    knob: knob::of,
};

fn draw(pen: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let session = canvas.frame.session();
    let model = Model::new(canvas.frame, &session, canvas.lang);
    let area = canvas.area;
    let row = if model.scaler.is_some() { 100.0 + cards::RETURN_ARROW_HEIGHT } else { 100.0 };
    let (top, tiles, course) = match (canvas.is_narrow(), canvas.is_low()) {
        (true, is_low) => {
            let (top, rest) = area.split_top(if is_low { 66.0 } else { 80.0 }, 6.0);
            let (tiles, course) = rest.split_top(if is_low { 38.0 } else { 0.53 * rest.height }, 6.0);
            (top, tiles, course)
        }
        (false, true) => {
            let (left, course) = area.split_left(0.55 * area.width, 8.0);
            let (top, tiles) = left.split_top(76.0, 8.0);
            (top, tiles, course)
        }
        (false, false) => {
            let (top, rest) = area.split_top(row, GAP);
            let is_flat = area.height < 440.0;
            let (tiles, course) =
                if is_flat { rest.split_left(0.52 * rest.width, GAP) } else { rest.split_top(0.39 * rest.height, GAP) };
            (top, tiles, course)
        }
    };
    cards::draw(pen, &model, top);
    nodes::draw(pen, &model, tiles);
    draw_history(pen, canvas, &model, course);
    area.height
}

/// Load and replicas over time.
fn main(pen: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let session = canvas.frame.session();
    draw_history(pen, canvas, &Model::new(canvas.frame, &session, canvas.lang), canvas.area);
    canvas.area.height
}

fn draw_history(pen: &mut SvgBuilder, canvas: &Canvas, model: &Model, area: Area) {
    match model.elastic {
        Some(elastic) => chart::draw(pen, canvas, model, elastic, area),
        None => lifetimes::draw(pen, model, area),
    }
}
