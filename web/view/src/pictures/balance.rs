//! The load balancing picture: tasks travel from the clients through the balancer onto the workers'
//! tracks, where each is a bar as long as its remaining work.
//!
//! The [ghost](crate::frame::Ghost) is drawn in grey under each track. If the workers are in several
//! regions, a map of where each region's tasks go replaces the balancer. Nothing is drawn before it
//! has happened.

pub(super) mod recent;
pub(super) mod reason;
pub(super) mod workers;
mod yard;
mod train;
mod flights;
mod tracks;
mod worker_box;
mod entrance;
mod routes;
mod legend;
pub(super) mod fed;
mod map;
pub(super) mod charts;
mod waits;
pub(super) mod captions;
pub(super) mod knob;
#[cfg(test)]
mod tests;

use super::metric_reader::{Metric, MetricReader};
use super::{Canvas, Picture};
use recent::RecentPicks;
use switchyard_diagram::svg::SvgBuilder;
use yard::Yard;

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

fn draw(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    // A story that has not revealed everything yet does not show the waits.
    if canvas.interaction.hidden.contains(super::Parts::LOGS) {
        return draw_main_part(svg, canvas);
    }

    let recent = RecentPicks::from_frame(canvas.frame);
    let map = map::RegionMap::from_frame(canvas.frame);
    let yard = Yard::with_waits(canvas, map.is_some());
    if let (Some(map), Some(area)) = (map, yard.map) {
        map.draw(svg, canvas, &recent, area);
    }
    if let Some(area) = yard.waits {
        waits::draw(svg, canvas, &recent, area);
    }
    draw_yard(svg, canvas, &yard, &recent);
    canvas.area.height
}

/// Draws only the clients, the balancer and the tracks.
fn draw_main_part(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    draw_yard(svg, canvas, &Yard::alone(canvas), &RecentPicks::from_frame(canvas.frame));
    canvas.area.height
}

/// Draws the parts from the bottom layer to the top one.
fn draw_yard(svg: &mut SvgBuilder, canvas: &Canvas, yard: &Yard, recent: &RecentPicks) {
    let trains = train::of_workers(canvas.frame, yard);
    let flights = flights::of_recent_tasks(canvas, yard, recent, flights::FLIGHT_SECONDS);
    let decision = routes::shown_decision(canvas, recent);

    tracks::draw_beds(svg, yard);
    routes::draw_routes(svg, yard, &trains, decision);
    tracks::draw(svg, canvas, yard, &trains, &flights);
    routes::draw_flights(svg, canvas, yard, &trains, &flights);
    routes::draw_scores(svg, canvas, yard, decision);
    entrance::draw(svg, canvas, yard, decision);
    legend::draw(svg, canvas, yard);
}

/// Returns the metrics by which two finished runs are compared.
fn outcome(metrics: &MetricReader) -> Vec<Option<Metric>> {
    vec![metrics.failed_requests(), metrics.mean_latency(), metrics.p99_latency()]
}
