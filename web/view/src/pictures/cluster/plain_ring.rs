//! The ring as a part of another picture: a client, the control nodes, and dots for their messages.
//!
//! At full speed a message is over within three frames. So a dot leaves when its message really
//! does, and then takes longer than the message. It also stands for those that follow closely.

use super::geometry::{Obstacles, Track};
use super::layout::Layout;
use super::messages::Placement;
use super::naming::is_reply;
use super::ring::Ring;
use super::routes::{Routes, loose_style};
use super::state::{ClusterState, StateCanvas};
use super::surroundings::Surroundings;
use super::{clients, draw_ring, from_frame};
use crate::drawing::{Point, heading_style};
use crate::pictures::Canvas;
use crate::pictures::canvas::test_group;
use crate::text::Text;
use switchyard_api::clock::Duration;
use switchyard_api::consensus::REPLICAS_MAX;
use switchyard_api::ids::{ClassId, ReplicaId, TaskId};
use switchyard_api::trace::{Event, EventKind, MessageKind, Site};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The real time that a dot or a new task needs for its wire, in seconds.
const FLIGHT_SECONDS: f64 = 0.3;
/// The part of a flight by which a message must follow the one before it to get a dot of its own.
const DOT_GAP_MIN: f64 = 0.25;
/// The maximum number of recent events that are searched for things in flight.
const EVENTS_MAX: usize = 400;
/// The width of the client's column in a picture that flows to the right.
const CLIENT_WIDTH: f64 = 84.0;
/// The distance between the discs of tasks that wait for a leader, and the most that are drawn.
const HELD_PITCH: f64 = 9.0;
const HELD_DRAWN_MAX: usize = 5;

/// A function that draws a task at a point.
pub type DrawTask<'a> = &'a mut dyn FnMut(&mut SvgBuilder, (TaskId, ClassId), Point);

/// The client and the ring in one frame.
pub struct PlainRing<'a> {
    canvas: &'a Canvas<'a>,
    layout: Layout,
    ring: Ring,
    state: ClusterState,
    /// The middle of the client's screen.
    client: Point,
}

impl<'a> PlainRing<'a> {
    /// Arranges the parts in `area`. Tasks flow downwards if `is_stacked`, and else to the right.
    pub fn new(canvas: &'a Canvas<'a>, area: Area, is_stacked: bool) -> Self {
        let ring_area = if is_stacked {
            area.split_top(6.0, 0.0).1
        } else {
            area.split_left(CLIENT_WIDTH, 0.0).1
        };
        let layout = Layout { has_columns: !is_stacked, ..Layout::ring_only(ring_area) };
        let ring = Ring::new(ring_area, canvas.frame.view.control.len());
        let client_y = if is_stacked { area.y + 12.0 } else { ring.centres[0].1 };
        let state = from_frame::ring(canvas.frame, canvas.lang);
        Self { canvas, layout, ring, state, client: (area.x + 21.0, client_y) }
    }

    /// Returns the corners of the wire from the leader towards the workers, if a node leads.
    pub fn trunk(&self) -> Option<Vec<Point>> {
        let leader = self.canvas.frame.effective_leader()?;
        Some(Routes::new(&self.layout, &self.ring, None).trunk(leader.id).to_vec())
    }

    /// Draws the parts. `draw_task` draws the tasks between the client and the leader.
    pub fn draw(&self, svg: &mut SvgBuilder, draw_task: DrawTask) {
        let canvas = self.canvas;
        let base = clients::draw_computer(svg, self.client);
        if self.layout.has_columns {
            let name = canvas.translate(Text::RingClientsHeading);
            svg.text(self.client.0 - 21.0, base + 16.0, heading_style(), name);
        }

        svg.with_parent(test_group("client-wire"), |svg| match self.client_wire() {
            Some(wire) => {
                svg.polyline(&wire.0, Style::line(Colour::NetworkLink, 1.2));
                for (event, progress) in self.recent_events(1.0) {
                    if let EventKind::TaskArrived { task, class, .. } = event.kind {
                        draw_task(svg, (task, class), wire.point_at(progress * wire.length()));
                    }
                }
            }
            None => self.draw_held_tasks(svg, draw_task),
        });

        let state_canvas = StateCanvas { state: &self.state, interaction: canvas.interaction };
        svg.with_parent(test_group("ring"), |svg| draw_ring(svg, &state_canvas, &self.ring, self));
    }

    fn client_port(&self) -> Point {
        (self.client.0 + 18.0, self.client.1)
    }

    /// Returns the wire from the client to the leader, if a node leads.
    fn client_wire(&self) -> Option<Track> {
        let leader = self.canvas.frame.effective_leader()?.id;
        let port = self.client_port();
        if leader == ReplicaId(0) {
            // Nothing lies between the client and the first node.
            let (x, y) = self.ring.centre(leader);
            let turn = port.0.midpoint(x);
            let end = (x - self.ring.radius, y);
            return Some(if y == port.1 {
                Track(vec![port, end])
            } else {
                Track::rounded(&[port, (turn - 30.0, port.1), (turn, y), end])
            });
        }

        let mut corners = Routes::new(&self.layout, &self.ring, None).inbound(leader);
        let (x, _) = corners[corners.len() - 1];
        if x > port.0 {
            // From above, the route ends at the ring's top edge, which lies beyond the client.
            if !self.layout.has_columns {
                corners.pop();
            }
            corners.extend([(x, port.1), port]);
        }
        Some(Track::rounded(&corners).reversed())
    }

    /// Draws the loose end of the client's wire, with the tasks that no log has recorded yet.
    fn draw_held_tasks(&self, svg: &mut SvgBuilder, draw_task: DrawTask) {
        let frame = self.canvas.frame;
        let (x, y) = self.client_port();
        svg.line([x, y, x + 24.0, y], loose_style());
        let count = frame.view.tally.submitting;
        if count == 0 {
            return;
        }

        // Tasks are numbered in the order of their arrival, so the held ones are the newest.
        let drawn_count = (count as usize).min(HELD_DRAWN_MAX);
        for position in 0..drawn_count {
            let task = TaskId((frame.view.tally.arrived - 1 - position as u64) as _);
            let class = frame.world().class_of(task).unwrap_or_default();
            draw_task(svg, (task, class), (x + 16.0 + HELD_PITCH * position as f64, y));
        }
        let text = self.canvas.translate_with(Text::OverviewHeld, &[&count.to_string()]);
        let style = TextStyle::new(12.0, Colour::Text).bold();
        svg.text(x + 28.0 + HELD_PITCH * drawn_count as f64, y + 4.0, style, &text);
    }

    /// Returns the events of the last `count` flight times, the newest first. Each has its age in flight
    /// times, which below 1 is the fraction of its wire that it has covered.
    fn recent_events(&self, count: f64) -> Vec<(Event, f64)> {
        let frame = self.canvas.frame;
        if !frame.playing || self.canvas.interaction.reduced_motion {
            return Vec::new();
        }

        let length = FLIGHT_SECONDS * Duration(frame.speed.simulated_micros(1)).as_secs_f64();
        let mut events = Vec::new();
        for event in frame.trace().until(frame.view.next).rev().take(EVENTS_MAX) {
            let progress = frame.view.now.since(event.at).as_secs_f64() / length;
            if progress >= count {
                break;
            }
            events.push((event.clone(), progress));
        }
        events
    }
}

impl Surroundings for PlainRing<'_> {
    fn draw_background(&self, _svg: &mut SvgBuilder, obstacles: &mut Obstacles) {
        obstacles.lines.extend(self.client_wire());
        obstacles.lines.extend(self.trunk().map(|corners| Track::rounded(&corners)));
        let (x, y) = self.client;
        obstacles.boxes.push(Area::new(x - 20.0, y - 12.0, 150.0, 28.0));
    }

    /// Draws requests and votes. Other replies would seem to overtake the dot of their request.
    fn place_messages(&self, svg: &mut SvgBuilder, _obstacles: &Obstacles) -> Vec<Placement> {
        // The age of the latest message from each node to each other.
        let mut latest = [[f64::INFINITY; REPLICAS_MAX]; REPLICAS_MAX];
        for (event, progress) in self.recent_events(2.0).into_iter().rev() {
            if let Site::Control(from) = event.site
                && let EventKind::MessageSent { to: Site::Control(to), what, .. } = event.kind
                && (what == MessageKind::Vote || !is_reply(what))
                && !self.state.is_cut(from, to)
            {
                let previous = std::mem::replace(&mut latest[from.index()][to.index()], progress);
                if progress >= 1.0 || previous - progress < DOT_GAP_MIN {
                    continue;
                }

                let wire = self.ring.wire(from, to);
                let (x, y) = wire.point_at(progress * wire.length());
                let term = self.state.nodes[from.index()].replica.current_term;
                let colour = self.state.term_colour(term);
                let fill = if what == MessageKind::Vote { Colour::Panel } else { colour };
                svg.circle(x, y, 4.0, Style::fill(fill).with_outline(colour, 1.5));
            }
        }
        Vec::new()
    }
}
