//! The lines that divide a partitioned ring, and the button that heals the network.

use super::geometry::{Obstacles, Track, clamp_point, curve, towards};
use super::ring::Ring;
use super::state::{ClusterState, StateCanvas};
use crate::drawing::{Point, draw_centred_label, lerp, text_width};
use crate::pictures::canvas::{ClickAction, clickable, test_group};
use crate::text::Text;
use switchyard_api::ids::ReplicaId;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

const BUTTON_HEIGHT: f64 = 28.0;
/// The width of the ring's area from which the button's full label leaves space for the nodes'.
const FULL_LABEL_FROM_WIDTH: f64 = 450.0;

/// The groups of control nodes that cannot reach one another.
pub struct Partition {
    /// The group of each node.
    groups: Vec<usize>,
    /// One line around each run of neighbours in the same group, except for the largest group.
    pub lines: Vec<Track>,
}

impl Partition {
    pub fn new(state: &ClusterState, ring: &Ring) -> Self {
        let groups = state.sides();
        let count = groups.len();
        let size = |group: &&usize| groups.iter().filter(|other| other == group).count();
        let largest = groups.iter().max_by_key(size);
        let run_ends: Vec<_> =
            (0..count).filter(|index| groups[*index] != groups[(index + 1) % count]).collect();
        let runs = run_ends.iter().zip(run_ends.iter().cycle().skip(1));
        let lines = runs
            .filter(|(_, end)| groups.get(**end) != largest)
            .map(|(before, end)| dividing_line(ring, ring.gap_after(*before), ring.gap_after(*end)))
            .collect();
        Self { groups, lines }
    }

    pub fn separates(&self, a: ReplicaId, b: ReplicaId) -> bool {
        self.groups.get(a.index()) != self.groups.get(b.index())
    }

    /// Returns the point at which a straight `wire` is shown as cut: on a dividing line, or else in
    /// its middle.
    pub fn cut_point(&self, wire: &Track) -> Point {
        let (from, to) = (wire.0[0], wire.0[1]);
        self.lines.iter().find_map(|line| line.crossing(from, to)).unwrap_or(lerp(from, to, 0.5))
    }

    pub fn draw(&self, svg: &mut SvgBuilder) {
        for line in &self.lines {
            svg.with_parent(test_group("rift").with("stroke-linecap", "round"), |svg| {
                svg.polyline(&line.0, Style::line(Colour::Bad, 11.0).opacity(0.12));
                svg.polyline(&line.0, Style::line(Colour::Bad, 3.0));
            });
        }
    }
}

/// The button that mends all cuts.
pub struct HealButton {
    area: Area,
    label: &'static str,
    /// The start of the accessible name, to which the page appends the visible label.
    hidden_label: &'static str,
}

impl HealButton {
    /// Places the button if the user can heal anything: at the end of a dividing line if there is
    /// space, and otherwise at the edge or in the middle of the ring's area.
    pub fn place(
        canvas: &StateCanvas,
        partition: &Partition,
        obstacles: &mut Obstacles,
    ) -> Option<Self> {
        if !canvas.interaction.is_live || !canvas.state.can_heal {
            return None;
        }

        let lines = &partition.lines;
        let name = canvas.translate(if lines.is_empty() {
            Text::HealAll
        } else {
            Text::RingHealPartition
        });
        let (label, hidden_label) = if obstacles.bounds.width < FULL_LABEL_FROM_WIDTH {
            (canvas.translate(Text::RingHealShort), name)
        } else {
            (name, "")
        };
        let width = text_width(Self::text_style(), label) + 24.0;

        let bounds = obstacles.bounds;
        let (middle_x, middle_y) = bounds.middle();
        let ends = lines.iter().flat_map(|line| [line.0[line.0.len() - 1], line.0[0]]);
        let mut middles: Vec<_> =
            ends.map(|(x, y)| (x + (width / 2.0 + 0.5).copysign(x - middle_x), y)).collect();
        for y in [bounds.bottom(), bounds.y + 20.0, middle_y] {
            middles.extend([(bounds.x + width / 2.0 + 8.0, y), (bounds.right(), y), (middle_x, y)]);
        }
        let areas: Vec<_> = middles
            .iter()
            .map(|middle| obstacles.box_near(*middle, width, BUTTON_HEIGHT))
            .collect();

        // A button that covers a wire is better than none.
        let clear = areas.iter().find(|area| obstacles.is_clear(**area));
        let area = *clear.or_else(|| areas.iter().find(|area| obstacles.is_free(**area)))?;
        obstacles.boxes.push(area.inset(-2.0, -2.0));
        Some(Self { area, label, hidden_label })
    }

    pub fn draw(&self, svg: &mut SvgBuilder) {
        let group = clickable(ClickAction::Heal, self.hidden_label);
        let style = Style::fill(Colour::BadTint).with_outline(Colour::Bad, 1.5);
        svg.with_parent(group.with("data-testid", "heal-partition"), |svg| {
            svg.rect(self.area.inset(0.0, -8.0), 0.0, super::hit_area_style());
            svg.rect(self.area, BUTTON_HEIGHT / 2.0, style);
            draw_centred_label(svg, self.area, Self::text_style(), &[self.label]);
        });
    }

    fn text_style() -> TextStyle {
        TextStyle::new(13.0, Colour::Bad).bold()
    }
}

/// Returns a line that enters the ring at one gap between nodes and leaves it at another.
fn dividing_line(ring: &Ring, from: Point, to: Point) -> Track {
    let overshoot = 1.6 * ring.radius;
    if ring.centres.len() == 2 {
        return Track(vec![(from.0, from.1 - overshoot), (from.0, from.1 + overshoot)]);
    }
    // Bending towards the middle keeps the line away from the nodes that it cuts off.
    let control = lerp(lerp(from, to, 0.5), ring.middle(), 0.9);
    let beyond = |gap| clamp_point(towards(gap, control, -overshoot), ring.area.inset(4.0, 4.0));
    let mut points = vec![beyond(from)];
    points.extend(curve(from, control, to));
    points.push(beyond(to));
    Track(points)
}
