//! The tracks as a part of another picture, in which a wire from the leader of a cluster takes the
//! place of the balancer.

use super::flights::{self, Flight};
use super::recent::RecentPicks;
use super::yard::{Switch, Yard};
use super::{legend, routes, tracks, train};
use crate::drawing::Point;
use crate::pictures::Canvas;
use crate::pictures::canvas::test_group;
use crate::pictures::cluster::geometry::Track;
use switchyard_api::clock::Duration;
use switchyard_api::ids::{ClassId, TaskId};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder};

/// The real time that a disc needs from the leader to its bar, in seconds.
const FLIGHT_SECONDS: f64 = 0.6;
/// The share of a flight that is spent on the trunk.
const TRUNK_SHARE: f64 = 0.35;
/// The time for which a decision is highlighted. It is shorter than any election.
const DECISION_TIME: Duration = Duration::from_millis(1_500);
/// The distance between a ladder and the tracks.
const LADDER_GAP: f64 = 24.0;

/// The tracks of a run, and the wire that feeds them.
pub struct FedTracks {
    /// The area of the tracks and the workers.
    pub area: Area,
    pub legend: Option<Area>,
    /// The wire from the leader, unless no node leads.
    pub feed: Option<Feed>,
}

/// The wire from a leader towards the tracks.
pub struct Feed {
    /// The corners of the wire, which ends to the left of the tracks or above them.
    pub trunk: Vec<Point>,
    pub is_from_above: bool,
}

impl FedTracks {
    /// Draws the parts from the bottom layer to the top one.
    pub fn draw(&self, svg: &mut SvgBuilder, canvas: &Canvas) {
        let frame = canvas.frame;
        let (trunk, switch) = self.feed.as_ref().map(|feed| feed.lead_to(self.area)).unzip();
        let mut yard = Yard::in_area(canvas, self.area, switch);
        let recent = RecentPicks::from_frame(frame);
        let trains = train::of_workers(frame, &yard);
        let flights = flights::of_recent_tasks(canvas, &yard, &recent, FLIGHT_SECONDS);
        let decision = recent.picks.first().filter(|pick| {
            let is_trusted = frame.worker(pick.node).is_some_and(|worker| !worker.suspected);
            is_trusted && frame.view.now.since(pick.at) < DECISION_TIME
        });

        tracks::draw_beds(svg, &yard);
        if let Some(trunk) = &trunk {
            let style = match decision {
                Some(_) => Style::line(Colour::Accent, 2.2),
                None => Style::line(Colour::NetworkLink, 1.2),
            };
            routes::draw_routes(svg, &yard, &trains, decision);
            svg.with_parent(test_group("trunk"), |svg| svg.polyline(&trunk.0, style));
        }
        tracks::draw(svg, canvas, &yard, &trains, &flights);

        if let Some(trunk) = &trunk {
            let mut beyond_trunk = Vec::new();
            for flight in flights {
                if flight.progress < TRUNK_SHARE {
                    let point = trunk.point_at(trunk.length() * flight.progress / TRUNK_SHARE);
                    routes::draw_disc(svg, canvas, &yard, (flight.task, flight.class), point);
                } else {
                    let progress = (flight.progress - TRUNK_SHARE) / (1.0 - TRUNK_SHARE);
                    beyond_trunk.push(Flight { progress, ..flight });
                }
            }
            routes::draw_flights(svg, canvas, &yard, &trains, &beyond_trunk);
        }
        if let Some(area) = self.legend {
            yard.legend = area;
            legend::draw(svg, canvas, &yard);
        }
    }

    /// Draws a task at `point`, as the disc that it will be on its way to the tracks in `area`.
    pub fn draw_task(
        svg: &mut SvgBuilder,
        canvas: &Canvas,
        area: Area,
        task: (TaskId, ClassId),
        point: Point,
    ) {
        routes::draw_disc(svg, canvas, &Yard::in_area(canvas, area, None), task, point);
    }
}

impl Feed {
    /// Returns the whole trunk, and the point at its end where the routes to the `tracks` part.
    fn lead_to(&self, tracks: Area) -> (Track, Switch) {
        let mut corners = self.trunk.clone();
        let (mut x, mut y) = corners[corners.len() - 1];
        let mut feed_x = x - 1.0;
        if self.is_from_above {
            x = tracks.x - LADDER_GAP;
            corners.push((x, y));
            y = tracks.y + 4.0;
            corners.push((x, y));
            feed_x = tracks.right();
        }
        (Track::rounded(&corners), Switch { centre: (x, y), radius: 0.0, feed_x })
    }
}
