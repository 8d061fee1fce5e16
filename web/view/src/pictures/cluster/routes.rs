//! The wires on which tasks travel: from the gateway to the leader, and on to the workers.
//!
//! A wire runs straight from the edge of the ring's area, and turns at most once to
//! reach its node. It takes the shortest route that stays clear of the other nodes.

use super::geometry::{Track, distance, distance_to_segment, towards};
use super::layout::{BUS_GAP, Layout};
use super::ring::Ring;
use super::wires::{draw_arrow, draw_cut_mark};
use super::{clients, workers};
use crate::drawing::{Point, TASK_FLOW};
use crate::frame::Frame;
use crate::layout::card::workers_in_service;
use crate::pictures::canvas::test_group;
use crate::quorum::is_cut;
use std::cell::OnceCell;
use switchyard_api::consensus::{REPLICAS_MAX, Role};
use switchyard_api::ids::{NodeId, ReplicaId};
use switchyard_api::trace::Site;
use switchyard_api::view::{ControlView, Health};
use switchyard_diagram::svg::{Area, Style, SvgBuilder};

/// The distance from the discs at which a route counts as clear.
const CLEARANCE: f64 = 7.0;
/// The length of the loose ends that remain while no node leads.
const LOOSE_END: f64 = 16.0;

/// The routes between the control nodes and the other sites.
pub struct Routes<'a> {
    pub layout: &'a Layout,
    pub ring: &'a Ring,
    workers: Option<&'a workers::Layout<'a>>,
    /// Each node's route to the gateway and to the workers, computed on first use.
    cache: [[OnceCell<Vec<Point>>; 2]; REPLICAS_MAX],
}

impl<'a> Routes<'a> {
    pub fn new(
        layout: &'a Layout,
        ring: &'a Ring,
        workers: Option<&'a workers::Layout<'a>>,
    ) -> Self {
        Self { layout, ring, workers, cache: Default::default() }
    }

    /// Returns the track from a control node to another site, or `None` if that site is not drawn.
    /// The track to a gateway that is not drawn ends at the edge of the ring's area.
    pub fn track(&self, node: ReplicaId, site: Site) -> Option<Track> {
        match site {
            Site::Control(peer) => (peer != node).then(|| self.ring.wire(node, peer)),
            Site::Gateway => Some(self.gateway_track(node)),
            Site::Worker(id) => Some(self.branch(self.trunk(node), self.workers?.port(id))),
            Site::Client(_) => None,
        }
    }

    /// Returns the track between two workers, unless they share a port, as on the map of a large
    /// cluster.
    pub fn between_workers(&self, from: NodeId, to: NodeId) -> Option<Track> {
        let (start, end) = (self.workers?.port(from), self.workers?.port(to));
        let turn = |port| {
            let (along, across) = self.orient(port);
            self.orient((along - BUS_GAP / 2.0, across))
        };
        (start != end).then(|| Track::rounded(&[start, turn(start), turn(end), end]))
    }

    /// Draws the wires to and from the leader, and returns the tracks that labels must avoid.
    pub fn draw(&self, svg: &mut SvgBuilder, frame: &Frame) -> Vec<Track> {
        let view = &frame.view;
        let ledger = view.control.is_empty().then_some(ReplicaId(0));
        let leader = frame.leader().map(|leader| leader.id).or(ledger);
        // The gateway keeps sending to a stale leader until it learns better.
        let leads = |id: &ReplicaId| {
            frame
                .replica(*id)
                .is_some_and(|node| node.replica.role == Role::Leader && !is_down(node))
        };
        let addressed = view.gateway_leader.filter(leads).or(leader);

        let group = |test_id, node: Option<ReplicaId>| {
            test_group(test_id)
                .with("data-node", node.map_or_else(String::new, |id| frame.replica_name(id)))
        };
        let mut tracks = Vec::new();
        if self.layout.gateway.is_some() {
            svg.with_parent(group("gateway-wire", addressed), |svg| {
                tracks.extend(self.draw_gateway_wire(svg, frame, addressed));
            });
        }
        if let Some(workers) = self.workers {
            svg.with_parent(group("worker-wires", leader), |svg| {
                tracks.extend(self.draw_worker_wires(svg, frame, &workers.ports(), leader));
            });
        }

        if self.layout.has_columns {
            // Messages keep travelling to and from a node that has just crashed.
            for node in view.control.iter().filter(|node| is_down(node)) {
                tracks.extend([self.gateway_track(node.id), Track::rounded(self.trunk(node.id))]);
            }
        }
        tracks
    }

    fn draw_gateway_wire(
        &self,
        svg: &mut SvgBuilder,
        frame: &Frame,
        node: Option<ReplicaId>,
    ) -> Option<Track> {
        let track = self.gateway_track(node.unwrap_or(ReplicaId(0))).reversed();
        match node {
            None => svg.polyline(&track.prefix(LOOSE_END), loose_style()),
            Some(id) if is_cut(&frame.view, Site::Gateway, Site::Control(id)) => {
                svg.polyline(&track.0, loose_style());
                draw_cut_mark(svg, track.point_at(LOOSE_END));
            }
            Some(_) => draw_arrow(svg, &track, track.length() - 2.0, TASK_FLOW),
        }
        node.map(|_| track)
    }

    fn draw_worker_wires(
        &self,
        svg: &mut SvgBuilder,
        frame: &Frame,
        ports: &[Point],
        leader: Option<ReplicaId>,
    ) -> Option<Track> {
        let Some(leader) = leader else {
            for port in ports {
                let (along, across) = self.orient(*port);
                svg.polyline(&[*port, self.orient((along - LOOSE_END, across))], loose_style());
            }
            return None;
        };

        let view = &frame.view;
        let is_cut_off = workers_in_service(view)
            .all(|worker| is_cut(view, Site::Control(leader), Site::Worker(worker.id)));
        let trunk = self.trunk(leader);
        // Drawing the whole trunk for each worker would thicken it.
        let (before, fork) = (trunk[trunk.len() - 2], trunk[trunk.len() - 1]);
        let tail = [towards(fork, before, distance(fork, before).min(BUS_GAP)), fork];
        for (index, port) in ports.iter().enumerate() {
            let track = self.branch(if index == 0 { trunk } else { &tail[..] }, *port);
            if is_cut_off {
                svg.polyline(&track.0, loose_style());
            } else {
                draw_arrow(svg, &track, track.length(), TASK_FLOW);
            }
        }
        Some(Track::rounded(trunk))
    }

    /// Returns the corners of the route from `node` to the edge at which tasks enter the ring's area.
    pub fn inbound(&self, node: ReplicaId) -> Vec<Point> {
        let area = self.ring.area;
        self.route(node, self.orient((area.x, area.y)).0)
    }

    fn gateway_track(&self, node: ReplicaId) -> Track {
        let [route, _] = &self.cache[node.index()];
        let corners: &Vec<Point> = route.get_or_init(|| {
            let corners = self.inbound(node);
            match self.layout.gateway {
                Some(strip) if self.layout.has_client => self.on_to_client(node, corners, strip),
                _ => corners,
            }
        });
        Track::rounded(corners)
    }

    /// Continues the `corners` of a route from `node` to the client in `strip`.
    fn on_to_client(&self, node: ReplicaId, mut corners: Vec<Point>, strip: Area) -> Vec<Point> {
        let client = clients::writer_area(strip);
        let port = (client.right(), client.middle().1);
        let centre = self.ring.centre(node);
        let (x, _) = corners[corners.len() - 1];
        if node.index() == 0 && centre.0 > port.0 {
            // Nothing lies between the client and the first node.
            corners = vec![towards(centre, port, self.ring.radius), port];
        } else if x > port.0 - 4.0 {
            corners.extend([(x, port.1), port]);
        }
        corners
    }

    /// Returns the corners of the part that the wires from `node` to all workers share.
    pub fn trunk(&self, node: ReplicaId) -> &[Point] {
        let area = self.ring.area;
        let [_, route] = &self.cache[node.index()];
        route.get_or_init(|| self.route(node, self.orient((area.right(), area.bottom())).0 + 3.0))
    }

    /// Returns the track along `trunk` and on to a worker's `port`.
    fn branch(&self, trunk: &[Point], port: Point) -> Track {
        let (bus, trunk_across) = self.orient(trunk[trunk.len() - 1]);
        let (end, across) = self.orient(port);
        // A step of a few pixels would look like a mistake.
        let across = if (across - trunk_across).abs() < 8.0 { trunk_across } else { across };
        Track::rounded(&[trunk, &[self.orient((bus, across)), self.orient((end, across))]].concat())
    }

    /// Returns the corners of the best route from the edge of a node's disc to the position `edge`
    /// in the direction of flow.
    fn route(&self, node: ReplicaId, edge: f64) -> Vec<Point> {
        let ring = self.ring;
        let centre = ring.centre(node);
        let (along, across) = self.orient(centre);
        let mut turns = vec![(edge, across)];
        if ring.centres.len() > 1 {
            let reach = ring.radius + 22.0;
            for side in [-reach, reach] {
                turns.push((along, across + side));
                if (edge - along).abs() > 1.5 * reach {
                    turns
                        .push((along + (0.8 * reach).copysign(edge - along), across + 0.75 * side));
                }
            }
            for index in 0..ring.centres.len() {
                let gap = self.orient(ring.gap_after(index));
                // A turn in a gap next to the node would lead along the wire to its neighbour.
                let is_adjacent = [index, (index + 1) % ring.centres.len()].contains(&node.index());
                let near_turn = if is_adjacent { (along, gap.1) } else { gap };
                turns.extend([near_turn, (self.orient(ring.middle()).0, gap.1)]);
            }
        }

        let mut best = (f64::INFINITY, [centre; 3]);
        for turn in turns {
            let corner = self.orient(turn);
            if turn.0 != edge && distance(corner, centre) < ring.radius + LOOSE_END {
                continue;
            }
            let corners =
                [towards(centre, corner, ring.radius), corner, self.orient((edge, turn.1))];
            let cost = self.cost(node, corners);
            // The margin keeps rounding errors from choosing between routes of equal cost.
            if cost < best.0 - 1.0 {
                best = (cost, corners);
            }
        }

        let (_, [start, corner, end]) = best;
        if corner == end { vec![start, end] } else { vec![start, corner, end] }
    }

    /// Returns the length of a route, plus a penalty for each thing that it comes too close to.
    fn cost(&self, node: ReplicaId, [start, corner, end]: [Point; 3]) -> f64 {
        let ring = self.ring;
        let intrusion = |point: Point, radius: f64| {
            let nearest = distance_to_segment(point, start, corner)
                .min(distance_to_segment(point, corner, end));
            (radius + CLEARANCE - nearest).max(0.0)
        };
        let others = ring.centres.iter().filter(|centre| **centre != ring.centre(node));
        let discs: f64 = others.clone().map(|centre| intrusion(*centre, ring.radius)).sum();
        // A route that sets out along the wire to a peer would be mistaken for that wire.
        let outset = towards(start, corner, LOOSE_END);
        let closeness =
            |peer: &Point| CLEARANCE - distance_to_segment(outset, ring.centre(node), *peer);
        let wires = others.map(closeness).fold(0.0, f64::max);
        let crown = intrusion(ring.crown(node).middle(), 0.2 * ring.radius);
        // A wire must end on the gateway's card, clear of its corners.
        let card = self.layout.gateway.unwrap_or(ring.area).inset(10.0, 10.0);
        let across = self.orient(end).1;
        let outside = (self.orient((card.x, card.y)).1 - across)
            .max(across - self.orient((card.right(), card.bottom())).1);
        let length = distance(start, corner) + distance(corner, end);
        length + 12.0 * wires + 100.0 * (discs + crown + outside.max(0.0))
    }

    /// Converts a point to its positions along and across the direction of flow, or back.
    fn orient(&self, (x, y): Point) -> Point {
        if self.layout.has_columns { (x, y) } else { (y, x) }
    }
}

pub fn is_down(node: &ControlView) -> bool {
    matches!(node.health, Health::Crashed | Health::Removed)
}

/// Returns the style of a wire that carries nothing.
pub fn loose_style() -> Style {
    Style::line(TASK_FLOW, 2.0).dash("3 4").opacity(0.6)
}
