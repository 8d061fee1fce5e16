//! Draws the hash ring: arcs coloured by owner, the arcs whose owner changed, the keys, and a
//! close-up of the points around the last requested key.

use super::captions::main_metric;
use super::dots::Dots;
use super::owners::{MOVED_COLOUR, Owners, RingItem, node_colour};
use crate::drawing::{draw_centred_label, draw_label, draw_straight_arrow, small_style};
use crate::pictures::Canvas;
use crate::pictures::balance::recent::RecentPicks;
use crate::pictures::canvas::keyed_group;
use crate::text::Text;
use std::f64::consts::TAU;
use std::fmt::Write as _;
use switchyard_api::balance::Key;
use switchyard_api::ids::NodeId;
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle, svg_number};

/// The number of steps in which the ring is drawn, about one per pixel.
const STEPS: usize = 1_080;
/// The maximum number of points for which each point gets a marker on the ring.
const MARKED_POINTS_MAX: usize = 24;

#[derive(Clone, Copy)]
struct RingGeometry {
    centre: (f64, f64),
    radius: f64,
}

/// Draws the ring. `owners` has each item's node before and after a membership change, and `recent`
/// has the load balancer's latest decisions.
pub fn draw(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    owners: &Owners,
    recent: &RecentPicks,
    area: Area,
) {
    let outer = area.width.min(area.height) / 2.0;
    let ring_thickness = (outer / 14.0).clamp(7.0, 18.0);
    let ring = RingGeometry { centre: area.middle(), radius: outer - 1.35 * ring_thickness - 1.0 };
    let [before, after] = owners.points.each_ref().map(|points| owners_by_step(points));
    ring.draw_arcs(svg, ring.radius, ring_thickness, &|step| Some(node_colour(*after.get(step)?)));
    let changed = |step| (before.get(step)? != after.get(step)?).then_some(MOVED_COLOUR);
    ring.draw_arcs(svg, ring.radius + ring_thickness, ring_thickness * 0.7, &changed);

    let mut dots = Dots::default();
    let dot_spacing = ring_thickness * if owners.items.len() > 120 { 0.55 } else { 0.8 };
    let dot_rows = if owners.items.len() > 120 {
        3
    } else {
        1 + usize::from(owners.item_noun == Text::RingReplicas)
    };
    for (index, item) in owners.items.iter().enumerate() {
        dots.add_item(
            ring.point_at(
                item.position,
                ring.radius
                    - ring_thickness * 0.6
                    - dot_spacing * (0.7 + (index % dot_rows) as f64),
            ),
            item,
        );
    }
    dots.draw(svg, dot_spacing);

    if owners.current_points().len() <= MARKED_POINTS_MAX {
        for (position, node) in owners.current_points() {
            let at = ring.point_at(*position, ring.radius);
            svg.circle(
                at.0,
                at.1,
                ring_thickness * 0.9,
                Style::fill(node_colour(*node)).with_outline(Colour::Panel, 2.0),
            );
        }
    }

    let inner_radius = ring.radius - ring_thickness - dot_spacing * dot_rows as f64;
    let last_requested =
        recent.shown_pick(canvas.frame).and_then(|pick| owners.item_of(canvas.frame, pick.task));
    let hot = hot_key(canvas, owners);
    for (item, style) in [
        (hot, Style::fill(Colour::Text).with_outline(Colour::Panel, 2.0)),
        (last_requested, Style::line(Colour::Text, 2.0)),
    ] {
        if let Some(at) = item.map(|item| ring.point_at(item.position, ring.radius)) {
            svg.circle(at.0, at.1, ring_thickness * 0.8, style);
        }
    }

    ring.draw_metric(svg, canvas, owners, recent, inner_radius);
    if inner_radius >= 120.0
        && let Some(item) = last_requested.or(owners.items.first())
    {
        draw_close_up(
            svg,
            canvas,
            owners,
            item,
            Area::centred_at(
                (ring.centre.0, ring.centre.1 + inner_radius * 0.36),
                inner_radius * 1.3,
                80.0,
            ),
        );
    }
    if let Some(hot) = hot
        && outer >= 110.0
    {
        let text =
            canvas.translate_with(Text::RingHotKey, &[&Key::Numbered(hot.number).to_string()]);
        svg.circle(area.x + 6.0, area.y + 8.0, 6.0, Style::fill(Colour::Text));
        svg.text(area.x + 16.0, area.y + 12.0, TextStyle::new(12.0, Colour::Text).bold(), &text);
    }
}

/// Returns the most popular key if key popularity is skewed.
fn hot_key<'a>(canvas: &Canvas, owners: &'a Owners) -> Option<&'a RingItem> {
    let is_skewed = canvas
        .frame
        .session()
        .model()
        .sources()
        .flat_map(|source| source.keys())
        .any(|keys| keys.skew > 0.0);
    if is_skewed && owners.item_noun == Text::RingKeys { owners.items.first() } else { None }
}

/// Returns the owner of each step of the ring, which is the node of the next point clockwise.
fn owners_by_step(points: &[(f64, NodeId)]) -> Vec<NodeId> {
    let next = |step: usize| {
        points.partition_point(|(position, _)| *position < (step as f64 + 0.5) / STEPS as f64)
    };
    (0..STEPS).filter_map(|step| Some(points.get(next(step)).or(points.first())?.1)).collect()
}

impl RingGeometry {
    /// Returns the point at the fraction `turn` of a full circle, clockwise from the top.
    fn point_at(self, turn: f64, radius: f64) -> (f64, f64) {
        (
            self.centre.0 + radius * libm::sin(turn * TAU),
            self.centre.1 - radius * libm::cos(turn * TAU),
        )
    }

    /// Draws the ring's arcs with one path per colour. Arcs are split at every quarter, because an
    /// SVG arc cannot be a full circle.
    fn draw_arcs(
        self,
        svg: &mut SvgBuilder,
        radius: f64,
        thickness: f64,
        colour_at: &dyn Fn(usize) -> Option<Colour>,
    ) {
        let mut paths: Vec<(Colour, String)> = Vec::new();
        let mut start = 0;
        let radius_text = svg_number(radius);
        for end in (1..=STEPS)
            .filter(|end| end % (STEPS / 4) == 0 || colour_at(*end) != colour_at(end - 1))
        {
            if let Some(colour) = colour_at(start) {
                let index = paths.iter().position(|path| path.0 == colour).unwrap_or_else(|| {
                    paths.push((colour, String::new()));
                    paths.len() - 1
                });
                let ends =
                    [start, end].map(|step| self.point_at(step as f64 / STEPS as f64, radius));
                let [[x, y], [to_x, to_y]] = ends.map(|(x, y)| [svg_number(x), svg_number(y)]);
                let _ = write!(
                    paths[index].1,
                    "M{x} {y}A{radius_text} {radius_text} 0 0 1 {to_x} {to_y}"
                );
            }
            start = end;
        }

        for (colour, path) in &paths {
            svg.path(path, Style::line(*colour, thickness));
        }
    }

    /// Draws the headline metric at the centre, within `inner_radius`.
    fn draw_metric(
        self,
        svg: &mut SvgBuilder,
        canvas: &Canvas,
        owners: &Owners,
        recent: &RecentPicks,
        inner_radius: f64,
    ) {
        let (colour, [value, metric_name, note]) =
            main_metric(canvas.frame, canvas.lang, owners, recent);
        let size = (inner_radius * 0.3).clamp(20.0, 56.0);
        let is_large = inner_radius >= 120.0;
        let x = self.centre.0;
        let y = self.centre.1 - if is_large { inner_radius * 0.36 } else { 4.0 };
        let style = TextStyle::new(if is_large { 15.0 } else { 11.0 }, Colour::Text).centred();
        keyed_group(svg, "figure", (x, y), |svg| {
            svg.text(0.0, 0.0, TextStyle::new(size, colour).bold().centred(), &value)
        });

        let font = Font::plain(style.size);
        let lines = font.wrap_evenly(&metric_name, inner_radius * 1.85, 2);
        for (line, text) in (1..).zip(&lines) {
            svg.text(x, y + size * 0.1 + (style.size + 4.0) * f64::from(line), style, text);
        }
        if inner_radius >= 75.0 {
            let below = y + size * 0.1 + (style.size + 4.0) * (lines.len() + 1) as f64;
            draw_label(
                svg,
                (x, below),
                TextStyle::new(style.size.min(13.0), Colour::MutedText).centred(),
                inner_radius * 1.85,
                &note,
            );
        }
    }
}

/// Draws the ring's points around `item` evenly spaced on a straight line.
fn draw_close_up(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    owners: &Owners,
    item: &RingItem,
    area: Area,
) {
    let points = owners.current_points();
    let next = points.partition_point(|(position, _)| *position < item.position);
    let count = if area.width < 240.0 { 3 } else { 4 };
    let spacing = area.width / count as f64;
    let y = area.y + 40.0;

    for index in (0..count).rev() {
        let (_, node) = points[(next + points.len() - 1 + index) % points.len()];
        let x = area.x + spacing * (index as f64 + 0.5);
        svg.line(
            [(x - spacing).max(area.x), y, x, y],
            Style::line(node_colour(node), 8.0).opacity(0.5),
        );
        let badge = Area::centred_at((x, y), spacing.min(64.0) * 0.8, 22.0);
        svg.rect(
            badge,
            11.0,
            Style::fill(node_colour(node))
                .with_outline(if index == 1 { Colour::Text } else { Colour::Panel }, 2.0),
        );
        let name = Font::bold(11.0).truncate(&canvas.frame.node_name(node), badge.width - 4.0);
        draw_centred_label(svg, badge, TextStyle::new(11.0, Colour::TextOnFill).bold(), &[&name]);
    }

    let x = area.x + spacing;
    svg.circle(x, y - 19.0, 5.0, Style::line(Colour::Text, 2.0));
    draw_straight_arrow(svg, (x + 7.0, y - 19.0), (x + spacing / 2.0, y - 14.0), Colour::Text);
    svg.text(
        x - 9.0,
        y - 15.0,
        TextStyle::new(12.0, Colour::Text).bold().right_aligned(),
        &owners.name_of(canvas.lang, item),
    );
    draw_label(
        svg,
        (area.middle().0, y + 28.0),
        small_style().centred(),
        area.width + 30.0,
        canvas.translate(Text::RingClockwise),
    );
}
