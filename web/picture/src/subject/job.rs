//! The picture of a job with many tasks on several nodes: its structure (a dependency graph,
//! stages, or a bag of independent tasks) and a Gantt chart of the nodes.

mod model;
mod tile;
mod graph;
mod stages;
mod bag;
mod straggler;
mod chart;
mod captions;
mod knob;
#[cfg(test)]
mod tests;

use super::{Canvas, Picture};
use crate::parts::GAP;
use model::{Model, Shape};
use switchyard_diagram::svg::{Area, SvgBuilder};

pub const PICTURE: Picture = Picture {
    draw,
    main,
    main_height: super::MAIN_TALL,
    caption: captions::caption,
    describe: captions::describe,
    knob: knob::knob,
};

fn draw(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let model = Model::new(canvas.frame, canvas.lang);
    let area = canvas.area;
    let share = match model.shape {
        Shape::Graph(_) => 0.52,
        Shape::Stages(_) if canvas.is_narrow() => 0.2,
        _ => 0.3,
    };
    let (parts, lanes) = match (canvas.area.height < 380.0, canvas.is_narrow()) {
        (true, false) => area.split_left(area.width * if share > 0.5 { 0.46 } else { 0.34 }, GAP),
        (_, narrow) => area.split_top(share * area.height, if narrow { 6.0 } else { GAP }),
    };
    draw_parts(svg, &model, parts);
    chart::draw(svg, canvas, &model, lanes);
    area.height
}

/// Draws only the structure of the job.
/*>>draw_main_part*/ fn main(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    draw_parts(svg, &Model::new(canvas.frame, canvas.lang), canvas.area);
    canvas.area.height
}

/*>>draw_structure*/ fn draw_parts(svg: &mut SvgBuilder, model: &Model, area: Area) {
    match &model.shape {
        Shape::Graph(vertices) => graph::draw(svg, model, vertices, area),
        Shape::Stages(batch) => stages::draw(svg, model, batch, area),
        Shape::Bag => bag::draw(svg, model, area),
    }
}
