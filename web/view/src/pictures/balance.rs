//! The load balancing picture: the workers that the last decision considered, their queues as
//! columns, and the resulting latencies.
//!
//! If the workers are in several regions, a map shows where each region's tasks go. Tasks that have
//! not arrived yet are not shown.

pub(super) mod recent;
pub(super) mod reason;
mod header;
pub(super) mod columns;
mod map;
pub(super) mod charts;
pub(super) mod captions;
pub(super) mod knob;
#[cfg(test)]
mod tests;

use super::metric_reader::{Metric, MetricReader};
use super::{Canvas, Picture};
use crate::drawing::{GAP, draw_card_background};
use recent::RecentPicks;
use switchyard_diagram::svg::{Area, SvgBuilder};

pub const PICTURE: Picture = Picture {
    draw,
    draw_pair: None,
    draw_main_part,
    main_height: super::DEFAULT_MAIN_HEIGHT,
    caption: captions::caption,
    describe: captions::describe,
    // The control for the scenario's most important setting.
    knob: knob::knob,
    outcome_metrics: outcome,
};

/// The height at which the histogram in the metrics card still has visible bars.
const CARD_HEIGHT_MIN: f64 = 128.0;

fn draw(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let area = canvas.area;
    let recent = RecentPicks::from_frame(canvas.frame);
    let map = map::RegionMap::from_frame(canvas.frame);

    let fits_metrics_card = !canvas.is_short() && (map.is_none() || !canvas.is_narrow());
    let main_area = if area.width >= 900.0
        || !canvas.is_narrow() && canvas.is_short() && map.is_none()
    {
        let (main_area, side) = area.split_left((area.width * 0.69).round(), 2.0 * GAP);
        metrics_card(svg, canvas, &recent, side);
        main_area
    } else if fits_metrics_card {
        let (main_area, below) = area
            .split_top((area.height * 0.66).min(area.height - GAP - CARD_HEIGHT_MIN).round(), GAP);
        metrics_card(svg, canvas, &recent, below);
        main_area
    } else {
        let (main_area, below) = area.split_top(area.height - 20.0, 4.0);
        charts::draw_latency_summary(svg, canvas, below);
        main_area
    };

    match map {
        None => {
            let (balancer_outlet, rest) = header::draw(svg, canvas, &recent, main_area);
            columns::draw(svg, canvas, &recent, rest, Some(balancer_outlet));
        }
        Some(map) if canvas.is_narrow() && canvas.is_short() => {
            map.draw(svg, canvas, &recent, main_area)
        }
        Some(map) => {
            let (first, second) =
                if canvas.is_narrow() || main_area.height >= 400.0 && !map.is_to_scale() {
                    main_area.split_top(main_area.height * 0.56, 6.0)
                } else {
                    main_area.split_left(main_area.width * 0.48, GAP)
                };
            map.draw(svg, canvas, &recent, first);
            columns::draw(svg, canvas, &recent, second, None);
        }
    }
    area.height
}

/// Draws only the balancer and the workers' queues.
fn draw_main_part(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let recent = RecentPicks::from_frame(canvas.frame);
    let (balancer_outlet, rest) = header::draw(svg, canvas, &recent, canvas.area);
    columns::draw(svg, canvas, &recent, rest, Some(balancer_outlet));
    canvas.area.height
}

/// Draws the card with the latency histogram and, if there is space, the history of decisions.
fn metrics_card(svg: &mut SvgBuilder, canvas: &Canvas, recent: &RecentPicks, area: Area) {
    let inner = draw_card_background(svg, area);
    let (first, second) = if inner.height >= 300.0 {
        inner.split_top(inner.height * 0.44, 18.0)
    } else if inner.width >= 560.0 {
        inner.split_left(inner.width * 0.46, 24.0)
    } else {
        return charts::draw_latency_histogram(svg, canvas, inner);
    };
    charts::draw_latency_histogram(svg, canvas, first);
    charts::draw_decision_history(svg, canvas, recent, second);
}

/// Returns the metrics by which two finished runs are compared.
fn outcome(metrics: &MetricReader) -> Vec<Option<Metric>> {
    vec![metrics.failed_requests(), metrics.mean_latency(), metrics.p99_latency()]
}
