//! The positions of the control nodes: on an ellipse, anticlockwise from the top.

use super::geometry::{Obstacles, Track, distance, distance_to_segment, towards};
use crate::drawing::{Point, lerp};
use std::f64::consts::TAU;
use switchyard_api::ids::ReplicaId;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, svg_number};

/// The largest number of nodes that are drawn in full detail.
const DETAILED_NODES_MAX: usize = 7;
/// The height of a crown with its margins, relative to the radius of a node.
const CROWN_SPACE: f64 = 0.6;
/// The width that is left for labels on each side of the ring, if the area allows.
const LABEL_SPACE: f64 = 120.0;
/// The width below which the ellipse takes the labels' space, so that messages keep their names.
const ELLIPSE_WIDTH_MIN: f64 = 400.0;
const RADIUS_MIN: f64 = 13.0;
const LEDGER_RADIUS: f64 = 30.0;
/// The greatest distance of the ledger's centre from the top of its area.
const LEDGER_DEPTH: f64 = 56.0;

/// The discs of the control nodes, or the one disc of an unreplicated control plane.
#[derive(Debug)]
pub struct Ring {
    pub area: Area,
    /// The radius of each disc.
    pub radius: f64,
    /// The centres of the discs, indexed by ID. Invariant: there is at least one.
    pub centres: Vec<Point>,
    /// The bounding box of the ellipse.
    ellipse: Area,
}

impl Ring {
    /// Arranges `count` control nodes in `area`. An unreplicated control plane has a count of 0.
    pub fn new(area: Area, count: usize) -> Self {
        if count == 0 {
            let centres =
                vec![(area.middle().0, area.y + (area.height / 2.0 + 5.0).min(LEDGER_DEPTH))];
            return Self { area, radius: LEDGER_RADIUS, centres, ellipse: Area::default() };
        }
        let radius = (15.5 + 0.06 * area.height).min(0.15 * area.height).min(0.085 * area.width);
        let ring = Self::with_radius(area, count, radius.clamp(RADIUS_MIN, 36.0));
        // A disc leaves space for its neighbour's crown, and for the wire between its neighbours.
        let limit = |index: usize| {
            let [before, centre, after] =
                [0, 1, 2].map(|step| ring.centres[(index + step) % count]);
            (0.37 * distance(before, centre)).min(distance_to_segment(centre, before, after))
        };
        if count < 3 {
            return ring;
        }
        let radius = (0..count).map(limit).fold(ring.radius, f64::min);
        Self::with_radius(area, count, radius.floor().max(RADIUS_MIN))
    }

    /// Moves the ring to the left by `shift_max`, or as far as its labels allow.
    pub fn shifted_left(mut self, shift_max: f64) -> Self {
        let shift = (self.left_margin() - LABEL_SPACE - 1.0).floor().min(shift_max).max(0.0);
        self.ellipse.x -= shift;
        for centre in &mut self.centres {
            centre.0 -= shift;
        }
        self
    }

    /// Returns whether there is space for a label with a detail on each side of the ring.
    pub fn has_label_space(&self) -> bool {
        self.left_margin() >= LABEL_SPACE
    }

    /// Returns whether there are too many nodes to label each one and to draw each wire.
    pub fn is_crowded(&self) -> bool {
        self.centres.len() > DETAILED_NODES_MAX
    }

    pub fn middle(&self) -> Point {
        self.ellipse.middle()
    }

    pub fn centre(&self, id: ReplicaId) -> Point {
        self.centres[id.index() % self.centres.len()]
    }

    /// Returns the point halfway between the node at `index` and the next one.
    pub fn gap_after(&self, index: usize) -> Point {
        lerp(self.centres[index], self.centres[(index + 1) % self.centres.len()], 0.5)
    }

    /// Returns the bounding box of a node's disc.
    pub fn disc(&self, id: ReplicaId) -> Area {
        Area::centred_at(self.centre(id), 2.0 * self.radius, 2.0 * self.radius)
    }

    /// Returns the bounding box of the crown that a node wears while it leads.
    pub fn crown(&self, id: ReplicaId) -> Area {
        let (x, y) = self.centre(id);
        Area::centred_at((x, y - 1.28 * self.radius), 0.66 * self.radius, 0.4 * self.radius)
    }

    /// Returns the wire from the edge of one disc to the edge of another.
    pub fn wire(&self, from: ReplicaId, to: ReplicaId) -> Track {
        let (from, to) = (self.centre(from), self.centre(to));
        Track(vec![towards(from, to, self.radius), towards(to, from, self.radius)])
    }

    /// Returns the ring's area, with the discs and the wires between them taken.
    pub fn obstacles(&self) -> Obstacles {
        Obstacles {
            bounds: self.area,
            disc_centres: self.centres.clone(),
            disc_radius: self.radius + 1.0,
            boxes: Vec::new(),
            lines: self.mesh().collect(),
        }
    }

    /// Draws the pale ellipse on which three or more nodes stand.
    pub fn draw_background(&self, svg: &mut SvgBuilder) {
        if self.centres.len() >= 3 {
            let Area { x, width, height, .. } = self.ellipse;
            let [x, y, rx, ry, width] =
                [x, self.middle().1, width / 2.0, height / 2.0, width].map(svg_number);
            let outline = format!("M{x} {y}a{rx} {ry} 0 0 0 {width} 0a{rx} {ry} 0 0 0 -{width} 0");
            svg.path(&outline, Style::fill(Colour::Panel).opacity(0.6));
        }
    }

    fn left_margin(&self) -> f64 {
        self.ellipse.x - self.radius - self.area.x
    }

    /// Returns lines between all pairs of nodes.
    fn mesh(&self) -> impl Iterator<Item = Track> {
        let nodes = self.centres.iter().enumerate();
        nodes.flat_map(|(index, from)| {
            self.centres[..index].iter().map(|to| Track(vec![*from, *to]))
        })
    }

    fn with_radius(area: Area, count: usize, radius: f64) -> Self {
        let free_width = area.width - 2.0 * radius - 6.0;
        let free_height = area.height - (2.0 + CROWN_SPACE) * radius - 3.0;
        let preferred_width = 310.0 + 0.8 * free_height;
        let width = (free_width - 2.0 * LABEL_SPACE)
            .min(preferred_width)
            .max(ELLIPSE_WIDTH_MIN)
            .min(free_width);
        // With an odd count no node is at the bottom, so the ellipse may reach further down.
        let overhang = if count % 2 == 1 {
            (2.5 * free_height / (count * count) as f64).min(radius)
        } else {
            0.0
        };
        let height = free_height.min(width);
        let (x, y) = area.middle();
        let top = y + CROWN_SPACE * radius / 2.0 - 1.5 - height / 2.0;
        let ellipse = Area::new(x - width / 2.0, top, width, height + overhang);

        let (_, y) = ellipse.middle();
        let at_turn = |turn: f64| {
            let (sin, cos) = libm::sincos(TAU * turn);
            (x - sin * width / 2.0, (y - cos * ellipse.height / 2.0).min(top + height).round())
        };
        let turns = (0..count).map(|index| index as f64 / count as f64);
        let centres = match count {
            1 => vec![(x, y)],
            2 => vec![at_turn(0.25), at_turn(0.75)],
            3 => vec![at_turn(0.0), at_turn(0.37), at_turn(0.63)],
            _ => turns.map(at_turn).collect(),
        };
        Self { area, radius, centres, ellipse }
    }
}
