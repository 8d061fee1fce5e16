//! The picture of a queue discipline on one processor: the ordered ready queue, the CPU, and the
//! resulting Gantt chart.
//!
//! Nodes that are added during the run are not drawn, which the caption then says.

mod order;
mod model;
mod metrics;
mod ready_queue;
mod chart;
mod captions;
mod knob;
#[cfg(test)]
mod tests;

use super::comparison::RunPair;
use super::metric_reader::{Metric, MetricReader};
use super::{Canvas, Picture};
use crate::drawing::GAP;
use crate::text::Text;
use crate::wording::metrics::has_deadline_results;
use model::Model;
use switchyard_diagram::svg::SvgBuilder;

pub const PICTURE: Picture = Picture {
    draw,
    draw_pair: Some(draw_pair),
    draw_main_part: main,
    main_height: super::SINGLE_ROW_MAIN_HEIGHT,
    caption: captions::caption,
    describe: captions::describe,
    // The one scenario setting that the user can adjust from the picture.
    knob: knob::knob,
    outcome_metrics: outcome,
};

fn draw(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    draw_run(svg, canvas, &Model::from_frame(canvas.frame, canvas.lang), None)
}

fn draw_pair(svg: &mut SvgBuilder, pair: &RunPair) -> f64 {
    let models = pair.canvases.each_ref().map(|it| Model::from_frame(it.frame, it.lang));
    pair.draw(svg, &|svg, canvas, run| draw_run(svg, canvas, &models[run], Some(&models[1 - run])))
}

/// Draws one run, on a time axis that it shares with the `other` run of a comparison.
fn draw_run(svg: &mut SvgBuilder, canvas: &Canvas, model: &Model, other: Option<&Model>) -> f64 {
    let gap = if canvas.is_short() || canvas.is_narrow() { 6.0 } else { GAP };
    let (above, below) = canvas.area.split_top(ready_queue::height(canvas, model), gap);
    ready_queue::draw(svg, canvas, model, above);
    chart::draw(svg, canvas, model, other, below);
    canvas.area.height
}

/// Draws only the ready queue and the CPU, and returns the height used.
fn main(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let model = Model::from_frame(canvas.frame, canvas.lang);
    let height =
        if canvas.is_short() { canvas.area.height } else { ready_queue::height(canvas, &model) };
    let (above, _) = canvas.area.split_top(height, 0.0);
    ready_queue::draw(svg, canvas, &model, above);
    above.height
}

/// Returns the metrics by which two finished runs are compared, the most relevant first.
fn outcome(metrics: &MetricReader) -> Vec<Option<Metric>> {
    let view = &metrics.frame.view;
    let has_deadlines = has_deadline_results(&view.metrics);
    let has_priorities = view.queue_policy.key == "priority";
    let has_weights = metrics.frame.session().model().sources().any(|source| {
        source.weight.is_some() || source.tasks.iter().any(|task| task.weight.is_some())
    });
    vec![
        if has_deadlines { metrics.labelled(Text::MetricMissedDeadlines, "missed") } else { None },
        // Priorities can starve a task, which the longest wait shows best.
        if has_priorities { metrics.longest_wait() } else { None },
        metrics.by_key("wait_mean"),
        metrics.labelled(Text::MetricResponse, "response_mean"),
        if has_priorities { None } else { metrics.longest_wait() },
        if has_weights {
            metrics.task_time(Text::MetricTurnaroundByWeight, view.metrics.all.weighted_turnaround)
        } else {
            metrics.by_key("turnaround_mean")
        },
        Some(Metric::count(Text::MetricPreemptions, view.tally.preempted)),
    ]
}
