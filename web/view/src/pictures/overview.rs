//! The overview of a cluster, with which the site opens: the ring of the cluster picture, whose
//! leader feeds the tracks of the picture of load balancing.
//!
//! In a wide canvas consensus has the left half and scheduling the right one. The page puts a button
//! into the bottom right corner of each half. In a narrow canvas the ring stands above the tracks.

mod captions;
#[cfg(test)]
mod tests;

use super::balance::fed::{FedTracks, Feed};
use super::cluster::{self, log_strip, plain_ring};
use super::{Canvas, Interaction, Picture};
use crate::drawing::heading_style;
use crate::frame::Frame;
use crate::text::Text;
use switchyard_api::clock::Duration;
use switchyard_api::scenario::{Input, Submit};
use switchyard_diagram::svg::{Area, SvgBuilder};

pub(super) const PICTURE: Picture =
    Picture { draw, draw_main_part: draw, caption: captions::caption, ..cluster::PICTURE };

/// The width below which the ring stands above the tracks.
const STACKED_WIDTH: f64 = 590.0;
/// The height of the bottom row of a wide canvas, which has the logs, the legend and the buttons.
const BOTTOM_ROW_HEIGHT: f64 = 62.0;
/// The width that each half leaves to its button, as in `static/styles/overview.css`.
const BUTTON_WIDTH: f64 = 184.0;
const HEADING_HEIGHT: f64 = 18.0;
const BURST_COUNT: u32 = 6;

/// The areas of the parts.
struct Layout {
    is_stacked: bool,
    /// The area of the client and the ring.
    ring: Area,
    /// The area of the tracks and the workers.
    tracks: Area,
    logs: Option<Area>,
    legend: Option<Area>,
}

/// Returns the input that sends a few short tasks at once.
pub fn overview_burst(frame: &Frame) -> Option<Input> {
    let Input::Submit(task) = frame.session().task_input()? else { return None };
    Some(Input::Submit(Submit { count: BURST_COUNT, work: Duration::SECOND, ..task }))
}

fn draw(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let view = &canvas.frame.view;
    // A host page may have loaded another scenario.
    if view.control.len() < 2 || view.workers.is_empty() {
        return (cluster::PICTURE.draw)(svg, canvas);
    }

    let interaction = Interaction { is_plain: true, shows_hint: false, ..canvas.interaction };
    let canvas = &Canvas { interaction, ..*canvas };
    let layout = Layout::new(canvas.area);
    let ring = plain_ring::PlainRing::new(canvas, layout.ring, layout.is_stacked);

    if !layout.is_stacked {
        let y = layout.tracks.y - 3.0;
        svg.text(layout.tracks.x, y, heading_style(), canvas.translate(Text::OverviewQueues));
        let style = heading_style().right_aligned();
        svg.text(layout.tracks.right(), y, style, canvas.translate(Text::Workers));
    }
    if let Some(area) = layout.logs {
        log_strip::draw(svg, canvas, area);
    }

    let feed = ring.trunk().map(|trunk| Feed { trunk, is_from_above: layout.is_stacked });
    FedTracks { area: layout.tracks, legend: layout.legend, feed }.draw(svg, canvas);
    ring.draw(svg, &mut |svg, task, point| {
        FedTracks::draw_task(svg, canvas, layout.tracks, task, point)
    });
    canvas.area.height
}

impl Layout {
    fn new(area: Area) -> Self {
        if area.width < STACKED_WIDTH {
            let (ring, rest) = area.split_top((0.55 * area.height).round(), 14.0);
            let tracks = rest.split_left(30.0, 0.0).1;
            return Self { is_stacked: true, ring, tracks, logs: None, legend: None };
        }

        let (main, bottom) = area.split_top(area.height - BOTTOM_ROW_HEIGHT, 0.0);
        let half = (area.width / 2.0).round();
        let fan_width = (0.08 * area.width).round();
        let (ring, right) = main.split_left(half - 12.0, fan_width);
        let tracks = right.split_top(HEADING_HEIGHT, 0.0).1;
        let logs = Area { width: half - 24.0 - BUTTON_WIDTH, ..bottom };
        let legend_y = bottom.bottom() - 31.0;
        let legend = Area::new(tracks.x, legend_y, tracks.width - BUTTON_WIDTH, 18.0);
        Self { is_stacked: false, ring, tracks, logs: Some(logs), legend: Some(legend) }
    }
}
