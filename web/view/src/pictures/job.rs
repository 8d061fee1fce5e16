//! The picture of a job with many tasks on several nodes: its structure (a dependency graph,
//! stages, or a bag of independent tasks) and a Gantt chart of the nodes.

mod model;
mod tile;
mod task_graph;
mod graph;
mod stages;
mod independent_tasks;
mod straggler;
mod chart;
mod captions;
mod knob;
#[cfg(test)]
mod tests;

pub use task_graph::{GraphColours, TaskGraph};
pub use tile::TileState;

use super::comparison::RunPair;
use super::metric_reader::{Metric, MetricReader};
use super::{Canvas, Picture};
use crate::drawing::GAP;
use chart::Chart;
use model::{JobModel, JobStructure};
use switchyard_diagram::svg::{Area, SvgBuilder};

pub const PICTURE: Picture = Picture {
    draw,
    draw_pair: Some(draw_pair),
    draw_main_part,
    main_height: super::DEFAULT_MAIN_HEIGHT,
    caption: captions::caption,
    describe: captions::describe,
    // The one scenario setting that the user can adjust from the picture.
    knob: knob::knob,
    outcome_metrics: outcome,
};

fn draw(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    draw_run(svg, canvas, &Chart::new(canvas), None)
}

fn draw_pair(svg: &mut SvgBuilder, pair: &RunPair) -> f64 {
    let charts = pair.canvases.each_ref().map(Chart::new);
    pair.draw(svg, &|svg, canvas, run| draw_run(svg, canvas, &charts[run], Some(&charts[1 - run])))
}

/// Draws one run, on a time axis that it shares with the `other` run of a comparison.
fn draw_run(svg: &mut SvgBuilder, canvas: &Canvas, chart: &Chart, other: Option<&Chart>) -> f64 {
    let model = &chart.model;
    let area = canvas.area;
    let structure_share = match model.structure {
        JobStructure::Graph(..) => 0.52,
        JobStructure::Stages(_) if canvas.is_narrow() => 0.2,
        _ => 0.3,
    };
    let (structure_area, chart_area) = match (canvas.area.height < 380.0, canvas.is_narrow()) {
        (true, false) => {
            area.split_left(area.width * if structure_share > 0.5 { 0.46 } else { 0.34 }, GAP)
        }
        (_, narrow) => {
            area.split_top(structure_share * area.height, if narrow { 6.0 } else { GAP })
        }
    };
    draw_structure(svg, model, structure_area);
    chart::draw(svg, chart, other, chart_area);
    area.height
}

/// Draws only the structure of the job.
fn draw_main_part(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    draw_structure(svg, &JobModel::new(canvas.frame, canvas.lang), canvas.area);
    canvas.area.height
}

fn draw_structure(svg: &mut SvgBuilder, model: &JobModel, area: Area) {
    match &model.structure {
        JobStructure::Graph(vertices, progress) => {
            graph::draw(svg, model, vertices, progress, area)
        }
        JobStructure::Stages(batch) => stages::draw(svg, model, batch, area),
        JobStructure::Independent => independent_tasks::draw(svg, model, area),
    }
}

/// Returns the metrics by which two finished runs are compared, the most relevant first.
fn outcome(metrics: &MetricReader) -> Vec<Option<Metric>> {
    vec![metrics.makespan(), metrics.by_key("batch_wasted"), metrics.by_key("wait_mean")]
}
