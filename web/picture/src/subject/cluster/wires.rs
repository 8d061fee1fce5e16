//! The wires between control nodes.
//!
//! Only the wires of leaders and candidates are drawn, because the others carry almost nothing. In
//! a small ring the others can still be pointed at and cut.

use super::geometry::{Obstacles, Track, distance, towards};
use super::partition::Partition;
use super::ring::Ring;
use crate::drawing::{Point, draw_centred_label, draw_cross, text_width};
use crate::quorum::is_cut;
use crate::subject::canvas::{Canvas, ClickAction, clickable, test_group};
use crate::text::Text;
use switchyard::consensus::Role;
use switchyard::ids::ReplicaId;
use switchyard::trace::Site;
use switchyard::view::ControlView;
use switchyard_diagram::svg::{Colour, Style, SvgBuilder, TextStyle};

const CUT_MARK_RADIUS: f64 = 8.0;
const SCISSORS_PATH: &str =
    "M-2 -2.5L7 5M-2 2.5L7 -5M-1.5 -4a2.7 2.7 0 1 0 0 .1M-1.5 4a2.7 2.7 0 1 0 0 .1";

/// The wires of one frame.
pub struct Wires<'a> {
    pub canvas: &'a Canvas<'a>,
    pub ring: &'a Ring,
    pub partition: &'a Partition,
}

impl Wires<'_> {
    pub fn draw(&self, svg: &mut SvgBuilder) {
        let nodes = &self.canvas.frame.view.control;
        // Without any wire in use, the faint mesh shows that the nodes are still connected.
        let idle_opacity = if nodes.iter().any(uses_its_wires) { 0.0 } else { 0.3 };
        let mut marks = Vec::new();
        for (index, first) in nodes.iter().enumerate() {
            for second in &nodes[index + 1..] {
                self.draw_wire(svg, [first, second], idle_opacity, &mut marks);
            }
        }
    }

    /// Highlights the wire that the user points at, with scissors and a tip on what a click does.
    pub fn draw_highlight(&self, svg: &mut SvgBuilder, obstacles: &Obstacles) {
        let interaction = self.canvas.interaction;
        let Some(ClickAction::Wire(a, b)) = interaction.hovered.or(interaction.selected) else {
            return;
        };
        let wire = self.ring.wire(a, b);
        let (x, y) = self.partition.cut_point(&wire);
        let is_intact = self.cut_directions(a, b) == [false; 2];
        let tip =
            self.canvas.translate(if is_intact { Text::RingCutWire } else { Text::RingMendWire });
        let style = TextStyle::new(12.0, Colour::Panel).bold();
        let tip_y = if y + 42.0 > self.ring.area.bottom() { y - 29.0 } else { y + 29.0 };
        let tip_area = obstacles.box_near((x, tip_y), text_width(style, tip) + 16.0, 22.0);
        svg.with_parent(
            test_group("wire-tip").with("data-part", "wire-tip").with("pointer-events", "none"),
            |svg| {
                svg.polyline(&wire.0, Style::line(Colour::Accent, 9.0).opacity(0.14));
                svg.polyline(&wire.0, Style::line(Colour::Accent, 2.0));
                svg.circle(
                    x,
                    y,
                    14.0,
                    Style::fill(Colour::Panel).with_outline(Colour::Accent, 1.5),
                );
                let icon = if is_intact { SCISSORS_PATH } else { "M-6 0H6M0 -6V6" };
                svg.transformed(x, y, 1.0, |svg| svg.path(icon, Style::line(Colour::Accent, 1.5)));
                svg.rect(tip_area, 5.0, Style::fill(Colour::Text));
                draw_centred_label(svg, tip_area, style, &[tip]);
            },
        );
    }

    fn draw_wire(
        &self,
        svg: &mut SvgBuilder,
        [a, b]: [&ControlView; 2],
        idle_opacity: f64,
        marks: &mut Vec<Point>,
    ) {
        let cuts = self.cut_directions(a.id, b.id);
        let is_intact = cuts == [false; 2];
        // A dividing line already stands for the idle wires that it cuts.
        let is_shown = uses_its_wires(a)
            || uses_its_wires(b)
            || !is_intact && !self.partition.separates(a.id, b.id);
        if !is_shown && self.ring.is_crowded() {
            return;
        }
        let (state, label) = match cuts {
            [false, false] => ("none", Text::RingCutWireBetween),
            [true, true] => ("both", Text::RingMendWireBetween),
            _ => ("half", Text::RingMendWireBetween),
        };
        let label = self.canvas.translate_with(label, &[&a.name, &b.name]);
        let group = clickable(ClickAction::Wire(a.id, b.id), &label)
            .with("data-testid", format!("wire-{}-{}", a.name, b.name))
            .with("data-cut", state);
        let wire = self.ring.wire(a.id, b.id);
        svg.with_parent(group, |svg| {
            if self.canvas.interaction.is_live {
                let width = if is_shown { 16.0 } else { 8.0 };
                svg.polyline(&wire.0, Style::line(Colour::Panel, width).opacity(0.0));
            }
            let opacity = if is_shown { 1.0 } else { idle_opacity };
            let style =
                Style::line(Colour::NetworkLink, 1.2).dash(if is_intact { "" } else { "3 4" });
            if opacity > 0.0 {
                svg.polyline(&wire.0, style.opacity(opacity));
            }
            if is_shown && !is_intact {
                self.draw_cut(svg, &wire, cuts, marks);
            }
        });
    }

    /// Draws a cross on a cut wire, and an arrowhead in a direction that still works. Cuts that are
    /// close together share one of the `marks`.
    fn draw_cut(
        &self,
        svg: &mut SvgBuilder,
        wire: &Track,
        [forward, backward]: [bool; 2],
        marks: &mut Vec<Point>,
    ) {
        let point = self.partition.cut_point(wire);
        if forward != backward {
            let receiver = wire.0[usize::from(backward)];
            svg.arrowhead(point, towards(point, receiver, 22.0), Colour::Text);
        }
        if marks.iter().any(|mark| distance(*mark, point) < 2.0 * CUT_MARK_RADIUS) {
            return;
        }
        marks.push(point);
        if self.ring.is_crowded() {
            draw_cross(svg, point, 3.0, 1.5);
        } else {
            draw_cut_mark(svg, point);
        }
    }

    /// Returns whether the wire is cut from `a` to `b`, and from `b` to `a`.
    fn cut_directions(&self, a: ReplicaId, b: ReplicaId) -> [bool; 2] {
        let (view, a, b) = (&self.canvas.frame.view, Site::Control(a), Site::Control(b));
        [is_cut(view, a, b), is_cut(view, b, a)]
    }
}

/// Returns whether `node` sends to all other nodes, as leaders, candidates and the grantors of
/// leases do.
fn uses_its_wires(node: &ControlView) -> bool {
    (node.replica.role != Role::Follower || node.lease.is_some()) && !super::nodes::is_down(node)
}

/// Draws the circled cross on a cut wire.
pub fn draw_cut_mark(svg: &mut SvgBuilder, (x, y): Point) {
    svg.circle(
        x,
        y,
        CUT_MARK_RADIUS,
        Style::fill(Colour::StageBackground).with_outline(Colour::Bad, 1.5),
    );
    draw_cross(svg, (x, y), 3.0, 1.5);
}

/// Draws an arrow along the first `length` pixels of `track`.
pub fn draw_arrow(svg: &mut SvgBuilder, track: &Track, length: f64, colour: Colour) {
    let (tip, (x, y)) = (track.point_at(length), track.point_at(length - 8.5));
    let (dx, dy) = (0.58 * (tip.0 - x), 0.58 * (tip.1 - y));
    svg.polyline(&track.prefix(length - 7.0), Style::line(colour, 1.8));
    svg.polyline(&[(x + dy, y - dx), tip, (x - dy, y + dx)], Style::fill(colour));
}
