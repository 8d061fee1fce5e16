//! The wires between control nodes.
//!
//! Only the wires of leaders and candidates are drawn, because the others carry almost nothing. In
//! a small ring the others can still be pointed at and cut.

use super::geometry::{Obstacles, Track, distance, towards};
use super::partition::Partition;
use super::ring::Ring;
use super::state::{Node, StateCanvas};
use crate::drawing::{Point, draw_centred_label, text_width};
use crate::pictures::Parts;
use crate::pictures::canvas::{ClickAction, clickable, test_group};
use crate::text::Text;
use switchyard_api::consensus::Role;
use switchyard_diagram::svg::{Colour, Style, SvgBuilder, TextStyle};

/// The [`Wire::cuts`] of a wire that works in both directions.
const INTACT: [bool; 2] = [false; 2];
const CUT_MARK_RADIUS: f64 = 8.0;
const SCISSORS_PATH: &str =
    "M-2 -2.5L7 5M-2 2.5L7 -5M-1.5 -4a2.7 2.7 0 1 0 0 .1M-1.5 4a2.7 2.7 0 1 0 0 .1";

/// The wires of one frame.
pub struct Wires<'a> {
    canvas: &'a StateCanvas<'a>,
    ring: &'a Ring,
    partition: &'a Partition,
    wires: Vec<Wire<'a>>,
}

struct Wire<'a> {
    ends: [&'a Node; 2],
    track: Track,
    /// Whether the wire is cut from its first end to its second, and the other way.
    cuts: [bool; 2],
    is_shown: bool,
}

impl<'a> Wires<'a> {
    pub fn new(canvas: &'a StateCanvas<'a>, ring: &'a Ring, partition: &'a Partition) -> Self {
        let state = canvas.state;
        let mut wires = Vec::new();
        for (index, a) in state.nodes.iter().enumerate() {
            for b in &state.nodes[index + 1..] {
                let cuts = [state.is_cut(a.id, b.id), state.is_cut(b.id, a.id)];
                // A dividing line already stands for the idle wires that it cuts.
                let is_shown = uses_its_wires(a)
                    || uses_its_wires(b)
                    || cuts != INTACT && !partition.separates(a.id, b.id);
                if is_shown || !ring.is_crowded() {
                    wires.push(Wire { ends: [a, b], track: ring.wire(a.id, b.id), cuts, is_shown });
                }
            }
        }
        Self { canvas, ring, partition, wires }
    }

    /// Draws the lines and the marks on their cuts.
    pub fn draw(&self, svg: &mut SvgBuilder) {
        // Without any wire in use, the faint mesh shows that the nodes are still connected.
        let shows_mesh = self.canvas.interaction.shows(Parts::MESSAGES)
            && !self.canvas.state.nodes.iter().any(uses_its_wires);
        for wire in self.wires.iter().filter(|wire| wire.is_shown || shows_mesh) {
            let dash = if wire.cuts == INTACT { "" } else { "3 4" };
            let opacity = if wire.is_shown { 1.0 } else { 0.3 };
            let style = Style::line(Colour::NetworkLink, 1.2).dash(dash).opacity(opacity);
            svg.polyline(&wire.track.0, style);
        }
        let mut marks = Vec::new();
        for wire in self.wires.iter().filter(|wire| wire.is_shown && wire.cuts != INTACT) {
            self.draw_cut(svg, &wire.track, wire.cuts, &mut marks);
        }
    }

    /// Draws an invisible button for each wire. The buttons lie over the messages, so they take
    /// only the focus, and the page finds the wire under the pointer from the nodes' positions.
    pub fn draw_buttons(&self, svg: &mut SvgBuilder) {
        for wire in &self.wires {
            let [a, b] = wire.ends;
            let (state, label) = match wire.cuts {
                INTACT => ("none", Text::RingCutWireBetween),
                [true, true] => ("both", Text::RingMendWireBetween),
                _ => ("half", Text::RingMendWireBetween),
            };
            let label = self.canvas.translate_with(label, &[&a.name, &b.name]);
            let group = clickable(wire.action(), &label)
                .with("data-testid", format!("wire-{}-{}", a.name, b.name))
                .with("data-cut", state)
                .with("pointer-events", "none");
            svg.with_parent(group, |svg| {
                svg.polyline(&wire.track.0, Style::line(Colour::Panel, 8.0).opacity(0.0));
            });
        }
    }

    /// Highlights the wire that the user points at, with scissors and a tip on what a click does.
    pub fn draw_highlight(&self, svg: &mut SvgBuilder, obstacles: &Obstacles) {
        let interaction = self.canvas.interaction;
        let target = interaction.hovered.or(interaction.selected);
        let Some(wire) = self.wires.iter().find(|wire| Some(wire.action()) == target) else {
            return;
        };

        let (x, y) = self.partition.cut_point(&wire.track);
        let is_intact = wire.cuts == INTACT;
        let tip =
            self.canvas.translate(if is_intact { Text::RingCutWire } else { Text::RingMendWire });
        let style = TextStyle::new(12.0, Colour::Panel).bold();
        let tip_y = if y + 42.0 > self.ring.area.bottom() { y - 29.0 } else { y + 29.0 };
        let tip_area = obstacles.box_near((x, tip_y), text_width(style, tip) + 16.0, 22.0);

        svg.with_parent(
            test_group("wire-tip").with("data-part", "wire-tip").with("pointer-events", "none"),
            |svg| {
                svg.polyline(&wire.track.0, Style::line(Colour::Accent, 9.0).opacity(0.14));
                svg.polyline(&wire.track.0, Style::line(Colour::Accent, 2.0));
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

    /// Draws the mark on a cut wire, and an arrowhead in a direction that still works. Cuts that
    /// are close together share one of the `marks`.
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
            draw_break(svg, point);
        } else {
            draw_cut_mark(svg, point);
        }
    }
}

impl Wire<'_> {
    fn action(&self) -> ClickAction {
        ClickAction::Wire(self.ends[0].id, self.ends[1].id)
    }
}

/// Returns whether `node` sends to all other nodes, as leaders, candidates and the grantors of
/// leases do.
fn uses_its_wires(node: &Node) -> bool {
    (node.replica.role != Role::Follower || node.has_lease) && !node.is_down()
}

/// Draws the circled break on a cut wire.
pub fn draw_cut_mark(svg: &mut SvgBuilder, (x, y): Point) {
    svg.circle(
        x,
        y,
        CUT_MARK_RADIUS,
        Style::fill(Colour::StageBackground).with_outline(Colour::Bad, 1.5),
    );
    draw_break(svg, (x, y));
}

/// Draws two slashes, the sign of a break in a line. A cross would mean a lost message.
fn draw_break(svg: &mut SvgBuilder, (x, y): Point) {
    for x in [x - 2.0, x + 2.0] {
        svg.line([x - 1.6, y + 4.0, x + 1.6, y - 4.0], Style::line(Colour::Bad, 1.6));
    }
}

/// Draws an arrow along the first `length` pixels of `track`.
pub fn draw_arrow(svg: &mut SvgBuilder, track: &Track, length: f64, colour: Colour) {
    let (tip, (x, y)) = (track.point_at(length), track.point_at(length - 8.5));
    let (dx, dy) = (0.58 * (tip.0 - x), 0.58 * (tip.1 - y));
    svg.polyline(&track.prefix(length - 7.0), Style::line(colour, 1.8));
    svg.polyline(&[(x + dy, y - dx), tip, (x - dy, y + dx)], Style::fill(colour));
}
